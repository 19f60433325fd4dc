package command

import (
	"net"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/internal/ports"
)

// Every client command accepts addresses with and without a port, and the port offset of the servers.
func TestTargets(t *testing.T) {
	_, grpc := fakeAlpha(t) // an Alpha suffices, because only a gRPC server is needed
	host, port, err := net.SplitHostPort(grpc)
	n, perr := strconv.Atoi(port)
	if err != nil || perr != nil {
		t.Fatal(err, perr)
	}
	for _, c := range []struct {
		at                target
		alpha, zero, http string
	}{
		{target{alpha: "localhost", zeros: []string{"localhost"}}, "localhost:9080", "localhost:5080", "http://localhost:6080"},
		{target{alpha: "::1", zeros: []string{"[::1]"}, offset: 7}, "[::1]:9087", "[::1]:5087", "http://[::1]:6087"},
		{target{alpha: "a:1", zeros: []string{grpc}, offset: 7}, "a:1", grpc, "http://" + net.JoinHostPort(host, strconv.Itoa(n+1000))},
		{target{alpha: "a:1", zeros: []string{"localhost:1"}}, "a:1", "localhost:1", "http://localhost:1"},
		{target{alpha: "a:1", zeros: []string{"https://z:1/"}}, "a:1", "https://z:1/", "https://z:1"},
	} {
		if got := c.at.alphaAddress(); got != c.alpha {
			t.Errorf("%+v: %s", c.at, got)
		}
		if got := c.at.zeroURL(t.Context(), c.at.zeros[0]); got != c.http {
			t.Errorf("%+v: %s", c.at, got)
		}
		if got := c.at.zeroAddresses()[0]; got != c.zero && !strings.Contains(c.zero, "://") {
			t.Errorf("%+v: %s", c.at, got)
		}
	}
}

// If an address is wrong, the command fails within seconds, and the error contains the next step. The test uses a port on which
// no server runs, and the port of another service.
func TestWrongAddress(t *testing.T) {
	other := httptest.NewServer(nil)
	defer other.Close()
	http := strings.TrimPrefix(other.URL, "http://")
	schema := filepath.Join("..", "..", "examples", "film", "film.schema")
	closed := ports.Address(t)
	for _, address := range []string{closed, http} {
		for _, args := range [][]string{{"query", "{ q(func: uid(1)) { uid } }"}, {"mutate", "{}"}, {"schema"}} {
			_, err := runDragg(append(args, "--alpha", address)...)
			if err == nil || !strings.HasPrefix(err.Error(), "no Alpha responds at "+address+": check that") {
				t.Errorf("%v at %s: %v", args, address, err)
			}
		}
	}
	_, alpha := fakeAlpha(t)
	_, err := runDragg("live", "--schema", schema, "--alpha", alpha, "--zero", closed)
	if err == nil || !strings.HasPrefix(err.Error(), "no Zero responds at "+closed+": give the address") {
		t.Error(err)
	}
	if _, err := runDragg("cluster", "nodes", "--zero", other.URL); err == nil || !strings.Contains(err.Error(), "not from a Zero") {
		t.Error(err)
	}
	if _, err := runDragg("cluster", "nodes", "--zero", closed); err == nil ||
		!strings.HasPrefix(err.Error(), "no Zero responds at http://"+closed+"/v1/nodes: check that") {
		t.Error(err)
	}
}

// If a Zero is unavailable, the command uses the next one in the list.
func TestClusterTriesNextZero(t *testing.T) {
	if out, err := runDragg("cluster", "status", "--zero", ports.Address(t)+","+someZero(t)); err != nil || !strings.HasPrefix(out, "Cluster ") {
		t.Error(err, out)
	}
}

// An environment variable sets flags of the same type in all commands.
func TestEnvironmentVariablesAreConsistent(t *testing.T) {
	kinds := map[string][]string{}
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if kind := f.Value.Type(); !slices.Contains(kinds[flagVariable(f)], kind) {
				kinds[flagVariable(f)] = append(kinds[flagVariable(f)], kind)
			}
		})
		for _, c := range cmd.Commands() {
			visit(c)
		}
	}
	visit(Root())
	for name, k := range kinds {
		if len(k) > 1 {
			t.Errorf("%s sets flags of the types %v", name, k)
		}
	}
}

// FuzzCredentials checks that parsing any text as credentials returns an error or a user, and that String returns only the name
// of the user.
func FuzzCredentials(f *testing.F) {
	f.Add("user=groot;password=secret;namespace=0x1")
	f.Add("user=;password==;")
	f.Add("namespace=-1")
	f.Add(";;=")
	f.Fuzz(func(t *testing.T, text string) {
		var c userCredentials
		if err := c.Set(text); err == nil && (c.user == "" || c.String() != c.user) {
			t.Errorf("%q has the user %q", text, c.user)
		}
	})
}
