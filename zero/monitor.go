package zero

import (
	"context"
	"time"

	"dragg/cluster/vitals"
	"dragg/protos/pb"
)

var _ vitals.Monitor = (*Server)(nil)

// RecordSample implements vitals.Monitor.
func (s *Server) RecordSample(ctx context.Context, sample *pb.NodeSample) {
	s.monitors().RecordSample(ctx, sample)
}

// History implements vitals.Monitor.
func (s *Server) History(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error) {
	return s.monitors().History(ctx, r)
}

// monitors returns all Zeros, including this one.
func (s *Server) monitors() vitals.Zeros {
	z := vitals.Zeros{Pool: s.cfg.Pool, Local: s.samples}
	for _, m := range s.machine.Members() {
		if m.Group == 0 && m.Id != s.cfg.ID {
			z.Addresses = append(z.Addresses, m.Address)
		}
	}
	return z
}

// sample returns the measurements of this Zero for vitals.Report.
func (s *Server) sample() *pb.NodeSample {
	st := s.group.Status()
	return &pb.NodeSample{
		ClusterId: s.id.Cluster, Id: s.cfg.ID, Version: s.cfg.Version, Unapplied: st.Commit - min(st.Commit, st.Applied),
		Leader: st.Leader, Term: st.Term,
	}
}

// monitorService implements the gRPC service for samples. It calls no other Zero.
type monitorService struct {
	pb.UnimplementedZeroMonitorServer
	samples *vitals.Store
}

func (v monitorService) Record(_ context.Context, s *pb.NodeSample) (*pb.AckReply, error) {
	v.samples.Add(s, time.Now())
	return &pb.AckReply{}, nil
}

func (v monitorService) History(_ context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error) {
	return v.samples.History(r, time.Now()), nil
}
