package command

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"dragg/internal/ports"
)

// asDragg is an environment variable. If it is set, the test binary runs as the program dragg. A local cluster starts its own
// executable, which is the test binary here.
const asDragg = "COMMAND_TEST_AS_DRAGG"

func TestMain(m *testing.M) {
	if os.Getenv(asDragg) != "" {
		os.Exit(Main(Root()))
	}
	os.Exit(m.Run())
}

// If the ports of a local cluster are in use, it fails before it starts a node. Otherwise its nodes would join the cluster that
// uses these ports.
func TestLocalClusterNeedsItsPorts(t *testing.T) {
	port := zeroNodePort + ports.Offset(t, 3)
	taken, err := net.Listen("tcp", fmt.Sprint("localhost:", port))
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	dir := filepath.Join(t.TempDir(), "data")
	offset := strconv.Itoa(port - zeroNodePort)
	_, err = runDragg("up", "--zeros", "3", "--data", dir, "--bind", "localhost", "--port-offset", offset)
	if want := "port " + strconv.Itoa(port) + " is taken by another process; shift all ports with --port-offset"; err == nil ||
		!strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Error("a node started")
	}
}

// If a node ends while the cluster starts, the error contains the node's last output line.
func TestLocalNodeEndsDuringStart(t *testing.T) {
	t.Setenv(asDragg, "1")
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
	t.Setenv(asDragg, "1")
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

// The environment variables that set flags of dragg up have no effect on the nodes that it starts.
func TestNodesDoNotInheritSettings(t *testing.T) {
	if got := withoutSettings([]string{"HOME=/h", "DRAGG_ZEROS=3", "PATH=/bin"}); strings.Join(got, " ") != "HOME=/h PATH=/bin" {
		t.Error(got)
	}
}

// The nodes of a local cluster, and local sites, have the same flags as dragg up. The test sets every flag that dragg up shares with dragg
// alpha, and parses the arguments of a node.
func TestNodesHaveTheFlagsOfUp(t *testing.T) {
	own := map[string]bool{"data": true, "port-offset": true, "memory-limit": true, "audit": true} // each node has its own value
	inProcess := map[string]bool{"cpu-profile": true, "report-fd": true}
	values := map[string]string{
		"bool": "true", "duration": "7m0s", "int": "7", "size": "7340032", "string": "x", "stringSlice": "a:1,b:2",
	}
	set := func() (*serverFlags, *alphaFlags, *pflag.FlagSet) {
		f, a, flags := &serverFlags{}, &alphaFlags{}, pflag.NewFlagSet("", pflag.ContinueOnError)
		f.add(flags, "data")
		a.add(flags)
		return f, a, flags
	}
	f, a, up := set()
	up.VisitAll(func(flag *pflag.Flag) {
		value, ok := values[flag.Value.Type()]
		if flag.DefValue == value {
			value = "false"
		}
		if err := up.Set(flag.Name, value); err != nil || !ok {
			t.Fatalf("--%s: %v", flag.Name, err)
		}
	})
	_, _, node := set()
	if err := node.Parse(append(f.nodeArgs("node", 1, 1<<30), changedAlphaFlags(up, a)...)); err != nil {
		t.Fatal(err)
	}
	up.VisitAll(func(flag *pflag.Flag) {
		if got := node.Lookup(flag.Name); !inProcess[flag.Name] && (!got.Changed || !own[flag.Name] && got.Value.String() != flag.Value.String()) {
			t.Errorf("--%s is %q, want %q", flag.Name, got.Value, flag.Value)
		}
	})
}
