package client

import (
	"net"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"google.golang.org/grpc"
)

// Every client command accepts addresses with and without a port, and the port offset of the servers.
func TestTargets(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server, grpc := grpc.NewServer(), l.Addr().String()
	go func() { _ = server.Serve(l) }() // the checks below fail if it does not serve
	defer server.Stop()
	host, port, err := net.SplitHostPort(grpc)
	n, perr := strconv.Atoi(port)
	if err != nil || perr != nil {
		t.Fatal(err, perr)
	}
	for _, c := range []struct {
		at                Target
		alpha, zero, http string
	}{
		{Target{Alpha: "localhost", Zeros: []string{"localhost"}}, "localhost:9080", "localhost:5080", "http://localhost:6080"},
		{Target{Alpha: "::1", Zeros: []string{"[::1]"}, Offset: 7}, "[::1]:9087", "[::1]:5087", "http://[::1]:6087"},
		{Target{Alpha: "a:1", Zeros: []string{grpc}, Offset: 7}, "a:1", grpc, "http://" + net.JoinHostPort(host, strconv.Itoa(n+1000))},
		{Target{Alpha: "a:1", Zeros: []string{"localhost:1"}}, "a:1", "localhost:1", "http://localhost:1"},
		{Target{Alpha: "a:1", Zeros: []string{"https://z:1/"}}, "a:1", "https://z:1/", "https://z:1"},
	} {
		if got := c.at.alphaAddress(); got != c.alpha {
			t.Errorf("%+v: %s", c.at, got)
		}
		if got := c.at.ZeroURL(t.Context(), c.at.Zeros[0]); got != c.http {
			t.Errorf("%+v: %s", c.at, got)
		}
		if got := c.at.ZeroAddresses()[0]; got != c.zero && !strings.Contains(c.zero, "://") {
			t.Errorf("%+v: %s", c.at, got)
		}
	}
}

// A command with --isolation sends the chosen level, or none. Other commands, such as loads, always send snapshot.
func TestIsolationMetadata(t *testing.T) {
	var loader, plain, strict Target
	plain.AddIsolation(pflag.NewFlagSet("", pflag.ContinueOnError))
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	strict.AddIsolation(flags)
	if err := flags.Parse([]string{"--isolation", "serializable"}); err != nil {
		t.Fatal(err)
	}
	for want, target := range map[string]*Target{"snapshot": &loader, "": &plain, "serializable": &strict} {
		if got, ok := target.metadata()["isolation"]; got != want || ok != (want != "") {
			t.Errorf("the level is %q, want %q", got, want)
		}
	}
}
