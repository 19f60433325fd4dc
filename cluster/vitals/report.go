package vitals

import (
	"context"
	"runtime"
	"runtime/metrics"
	"time"

	"dragg/internal/cputime"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/storage/diskspace"
)

// Monitor receives samples, and returns their history. cluster.Client and zero.Server implement it.
type Monitor interface {
	// RecordSample sends a sample to all Zeros. A lost sample is not sent again.
	RecordSample(ctx context.Context, s *pb.NodeSample)
	// History returns the last sample of each node, and the history of one node or of all together.
	History(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error)
}

// reportInterval is the time between two samples of a node. It is half a slot, so that no slot of a running node is empty.
const reportInterval = slotDuration / 2

// Report sends samples of this process and of the disk with dir until ctx ends. describe returns the fields that only the node knows, with
// the numbers of requests since its start.
func Report(ctx context.Context, to Monitor, dir string, describe func() *pb.NodeSample) error {
	start := time.Now()
	last, lastUsed, lastRequests := start, cputime.Used(), &pb.RequestCounts{}
	for wait := time.Second; ; wait = reportInterval {
		if err := sleep.For(ctx, wait); err != nil {
			return err
		}
		s, now, used := describe(), time.Now(), cputime.Used()
		s.UptimeMs, s.IntervalMs = now.Sub(start).Milliseconds(), now.Sub(last).Milliseconds()
		s.Processors, s.ProcessorMs = uint32(runtime.GOMAXPROCS(0)), (used - lastUsed).Milliseconds()
		s.MemoryBytes = memoryBytes()
		if free, total, err := diskspace.Usage(dir); err == nil {
			s.DiskFreeBytes, s.DiskBytes = free, total
		}
		if total := s.Requests; total != nil {
			s.Requests, lastRequests = subtract(total, lastRequests), total
		}
		last, lastUsed = now, used
		to.RecordSample(ctx, s)
	}
}

// subtract returns the requests between two readings.
func subtract(a, b *pb.RequestCounts) *pb.RequestCounts {
	out := &pb.RequestCounts{Changes: a.Changes - b.Changes, Failures: a.Failures - b.Failures}
	for i, n := range a.Queries {
		if i < len(b.Queries) {
			n -= min(n, b.Queries[i])
		}
		out.Queries = append(out.Queries, n)
	}
	return out
}

// memoryBytes returns the memory that the Go runtime holds. It omits mapped files, which the system can drop at any time.
func memoryBytes() int64 {
	s := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(s)
	return int64(s[0].Value.Uint64() - s[1].Value.Uint64())
}
