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
	"dragg/protos/pb"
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

// dragg up refuses a cluster in which a node was lost or replaced, unless a new Alpha has a place. It accepts one that is new or grows.
func TestUpChecksMembers(t *testing.T) {
	zero := func(id uint64) *pb.Member { return &pb.Member{Id: id, Started: true} }
	voter, learner := &pb.Member{Group: 1}, &pb.Member{Group: 1, Learner: true}
	members := func(m ...*pb.Member) *pb.ZeroState { return &pb.ZeroState{Members: m} }
	const all = "zero1/wal zero2/wal zero3/wal alpha1/wal"
	for _, c := range []struct {
		name, dirs string
		state      *pb.ZeroState
		want       string // beginning of the error; "" for none
	}{
		{"new", "", nil, ""},
		{"unchanged", all + " alpha2/wal", members(zero(1), zero(2), zero(3), voter, voter), ""},
		{"extended by hand", all + " alpha2/wal", members(voter, voter, voter), ""},
		{"growing, or Alpha removed", all, members(voter, learner), ""},
		{"interrupted join", all + " alpha2/join", members(voter, voter), ""},
		{"Zero that never ran", "zero1/wal zero2/wal", members(zero(1), zero(2), &pb.Member{Id: 3}), ""},
		{"Alpha lost or replaced", all + " alpha2/audit", members(voter, voter), "alpha2 has no data"},
		{"Zero lost", "zero1/wal zero3/wal", members(zero(1), zero(2), zero(3)), "zero2 was removed"},
		{"Zero removed", all, &pb.ZeroState{Removed: []*pb.Member{zero(1)}}, "zero1 was removed"},
	} {
		f := &serve.Flags{Data: t.TempDir()}
		for dir := range strings.FieldsSeq(c.dirs) {
			if err := os.MkdirAll(filepath.Join(f.Data, dir), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		zeros, alphas := (&localFlags{zeros: 3, groups: 2, replicas: 1}).nodes(f)
		err := checkMembers(c.state, zeros, alphas)
		if (err != nil) != (c.want != "") || err != nil && !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: error %v, want %q", c.name, err, c.want)
		}
	}
}

// The summary describes the groups that the Alphas are in.
func TestDescribeGroups(t *testing.T) {
	for groups, want := range map[string]string{
		"1": "1 group of 1 Alpha", "1 1 1 2 2 2": "2 groups of 3 Alphas", "1 1 3 2 2 2": "6 Alphas in 3 groups of different sizes",
	} {
		var alphas []*localNode
		for g := range strings.FieldsSeq(groups) {
			alphas = append(alphas, &localNode{group: g})
		}
		if got := describeGroups(alphas); got != want {
			t.Errorf("groups %s: got %q, want %q", groups, got, want)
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
