package client

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"google.golang.org/grpc"
)

// A name server that loses requests must not keep commands from reaching this machine.
func TestLocalhostNeedsNoNameServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer()
	go func() { _ = s.Serve(l) }()
	defer s.Stop()
	var lookups atomic.Int32
	defer func(old *net.Resolver) { net.DefaultResolver = old }(net.DefaultResolver)
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		lookups.Add(1)
		return nil, errors.New("no name server")
	}}
	conn, err := Dial(strings.Replace(l.Addr().String(), "127.0.0.1", "localhost", 1), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if !IsReachable(t.Context(), conn, true) || lookups.Load() > 0 {
		t.Errorf("the connection is %s after %d requests to the name server", conn.GetState(), lookups.Load())
	}
}
