package serve

import (
	"context"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"testing"

	"dragg/internal/ports"
)

// A node stops if it does not listen on the address of --my, unless a proxy or NAT may forward it. In the table, OWN is the port of
// the node, FREE an unused port, and PROXY the port of another process.
func TestOwnAddress(t *testing.T) {
	proxy, err := net.Listen("tcp", ports.Address(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = proxy.Close() }) // nothing was written
	_, proxyPort, _ := strings.Cut(proxy.Addr().String(), ":")
	numbers := strings.NewReplacer("OWN", strconv.Itoa(ports.One(t)), "FREE", strconv.Itoa(ports.One(t)), "PROXY", proxyPort)
	hosts := map[string]string{"localhost": "127.0.0.1", "alias": "127.0.0.1", "elsewhere": "192.0.2.1"}
	lookup := func(_ context.Context, host string) []net.IP {
		if ip, ok := hosts[host]; ok {
			host = ip
		}
		if ip := net.ParseIP(host); ip != nil {
			return []net.IP{ip}
		}
		return nil
	}
	for _, c := range []struct{ my, bind, want string }{
		{"localhost:OWN", "", ""},
		{"alias:OWN", "", ""},
		{"localhost:OWN", "127.0.0.1", ""},
		{"localhost:PROXY", "", ""},
		{"elsewhere:FREE", "0.0.0.0", ""},
		{"unresolved:OWN", "::", ""},
		{"elsewhere:OWN", "localhost", ""},
		{"unresolved:OWN", "127.0.0.1", ""},
		{"unresolved:OWN", "", "add --bind 0.0.0.0 with --certs DIR"},
		{"elsewhere:OWN", "", "or with --insecure"},
		{"127.0.0.2:OWN", "", "add --bind 127.0.0.2"},
		{"127.0.0.1:OWN", "127.0.0.2", "add --bind 127.0.0.1"},
		{"localhost:FREE", "localhost", "use port OWN in --my"},
	} {
		a := ownAddress{announced: numbers.Replace(c.my), listening: numbers.Replace("localhost:OWN"), lookup: lookup}
		if c.bind != "" {
			a.listening, a.isBindSet = net.JoinHostPort(c.bind, numbers.Replace("OWN")), true
		}
		err := a.check(t.Context(), slog.New(slog.DiscardHandler))
		if (err != nil) != (c.want != "") || err != nil && !strings.Contains(err.Error(), numbers.Replace(c.want)) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
