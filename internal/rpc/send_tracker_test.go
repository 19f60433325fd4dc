package rpc

import (
	"context"
	"net"
	"strings"
	"testing"

	"google.golang.org/grpc"

	"dragg/internal/fault"
	"dragg/internal/ports"
	"dragg/protos/pb"
)

// dropping is a Zero that closes its connections as soon as it receives a call.
type dropping struct {
	pb.UnimplementedZeroServer
	heard chan struct{}
	stop  func()
}

func (d *dropping) Identify(ctx context.Context, _ *pb.IdentifyRequest) (*pb.IdentifyReply, error) {
	d.heard <- struct{}{}
	go d.stop()
	<-ctx.Done() // the connection is closed
	return &pb.IdentifyReply{}, nil
}

// A call that was never sent was certainly not executed. If a call was received but not answered, its outcome is unknown.
func TestUnsentCall(t *testing.T) {
	on, err := net.Listen("tcp", ports.Address(t))
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer()
	d := &dropping{heard: make(chan struct{}, 1), stop: s.Stop}
	pb.RegisterZeroServer(s, d)
	served := make(chan error, 1)
	go func() { served <- s.Serve(on) }()
	pool := NewPool(Config{})
	defer func() {
		if err := pool.Close(); err != nil {
			t.Error(err)
		}
	}()
	call := func() fault.Class {
		conn, err := pool.Conn(on.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		_, err = pb.NewZeroClient(conn).Identify(t.Context(), &pb.IdentifyRequest{})
		if err = fault.FromPeer(err); strings.Contains(err.Error(), scheme) {
			t.Errorf("error contains the internal address scheme: %v", err)
		}
		return fault.ClassOf(err)
	}
	if class := call(); class != fault.Unknown || len(d.heard) != 1 {
		t.Errorf("received call: class %d, received %d times", class, len(d.heard))
	}
	if err := <-served; err != nil {
		t.Fatal(err)
	}
	for range 3 {
		if class := call(); class != fault.Unavailable {
			t.Errorf("call to a stopped server: class %d", class)
		}
	}
}
