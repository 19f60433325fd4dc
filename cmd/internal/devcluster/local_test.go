package devcluster

import (
	"bytes"
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dragg/cmd/internal/serve"
)

// If a node ends while the cluster starts, the error contains the node's last output line.
func TestLocalNodeEndsDuringStart(t *testing.T) {
	var out bytes.Buffer
	n := &localNode{name: "alpha1", args: []string{"alpha", "--zero", "nowhere"}}
	err := startLocal(t.Context(), nil, []*localNode{n}, &lineMux{to: &out})
	if err == nil || !strings.HasPrefix(err.Error(), "alpha1 ended before it was ready (exit status 1): ") ||
		!strings.Contains(err.Error(), `--zero: "nowhere" is not host:port`) {
		t.Error(err)
	}
}

// When a node ends, the printed command that starts it again is correctly quoted for a shell.
func TestEndedLocalNodeCanBeStartedAgain(t *testing.T) {
	n := &localNode{name: "alpha2", args: []string{"alpha", "--data", "it's here", "--zero", "x"}}
	if err := n.start(&lineMux{to: &bytes.Buffer{}}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := writerFunc(func(p []byte) (int, error) {
		if !strings.Contains(string(p), ` alpha --data 'it'\''s here' --zero x`+"\n") {
			t.Errorf("%s", p)
		}
		cancel()
		return len(p), nil
	})
	watchNodes(ctx, []*localNode{n}, slog.New(slog.DiscardHandler), out)
}

type writerFunc func(p []byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }

// dragg up refuses a directory with data of another kind of cluster, or of a cluster with more nodes.
func TestUpChecksDataDir(t *testing.T) {
	in := func(names ...string) string {
		dir := t.TempDir()
		for _, name := range names {
			if err := os.Mkdir(filepath.Join(dir, name), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	three := &localFlags{zeros: 3, groups: 1, replicas: 3}
	for _, c := range []struct {
		what string
		err  error
		want string // expected error; "" if the directory is accepted
	}{
		{"new", checkSingleNodeDir(in()), ""},
		{"its own", checkSingleNodeDir(in("zero", "alpha")), ""},
		{"that is not there", checkSingleNodeDir(filepath.Join(in(), "no")), ""},
		{"of a node", checkSingleNodeDir(in("wal", "p")), "a single node"},
		{"of a cluster", checkSingleNodeDir(in("zero1", "alpha1")), "start it with the same --zeros"},
		{"new, for a cluster", three.checkClusterDir(in()), ""},
		{"of that cluster", three.checkClusterDir(in("zero1", "zero2", "zero3", "alpha1", "alpha2", "alpha3")), ""},
		{"of fewer", three.checkClusterDir(in("zero1", "alpha1")), ""},
		{"of more Alphas", three.checkClusterDir(in("zero1", "alpha1", "alpha4")), "must be at least 4"},
		{"of more Zeros", three.checkClusterDir(in("zero1", "zero4")), "--zeros must be at least 4"},
		{"of one process", three.checkClusterDir(in("zero", "alpha")), "omit --zeros"},
		{"of a cluster, by name", checkSingleNodeDir(in("zero1")), "zero1 shows that"},
		{"of both, for one process", checkSingleNodeDir(in("zero", "alpha", "zero1", "alpha1", "wal")), ""},
		{"of both, for the cluster", three.checkClusterDir(in("zero", "alpha", "zero1", "alpha1", "wal")), ""},
		{"of both, for too few Zeros", three.checkClusterDir(in("zero", "alpha", "zero1", "zero4")), "--zeros must be at least 4"},
	} {
		if c.want == "" && c.err != nil || c.want != "" && (c.err == nil || !strings.Contains(c.err.Error(), c.want)) {
			t.Errorf("directory with %s: error %v, want %q", c.what, c.err, c.want)
		}
	}
}

// Of the flags that the user has set for a local cluster, ChangedAlphaFlags returns those that only Alphas have.
func TestLocalClusterPassesFlagsOn(t *testing.T) {
	cmd := Up()
	if err := cmd.ParseFlags([]string{"--max-staleness", "7s", "--limit-request-size", "1500000", "--log-level", "warn", "--groups", "2"}); err != nil {
		t.Fatal(err)
	}
	got := serve.ChangedAlphaFlags(cmd.Flags())
	slices.Sort(got)
	if want := []string{"--limit-request-size=1500000", "--max-staleness=7s"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// TestMain lets the test binary run as an Alpha, because a local cluster starts its own executable.
func TestMain(m *testing.M) {
	if len(os.Args) < 2 || os.Args[1] != "alpha" {
		os.Exit(m.Run())
	}
	cmd := serve.Alpha()
	cmd.SilenceUsage = true
	cmd.SetArgs(os.Args[2:])
	if cmd.Execute() != nil {
		os.Exit(1)
	}
}
