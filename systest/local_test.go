//go:build systest

package systest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// dragg up with several groups starts a cluster that is easy to operate. alpha2 has the node id 2, and the command that dragg
// prints restarts it after a crash. A second cluster on the same ports fails instead of joining the first.
func TestLocalCluster(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	offset, err := ports.Offsets(3)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(t.TempDir(), "data"), Args: []string{"--groups", "3", "--log-level", "error"}, offset: offset}
	ctx := guarded(t)
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if _, err := d.Stop(); err != nil {
			t.Errorf("%v\n%s", err, d.Log())
		}
	}()
	await.Until(t, "the cluster", func() bool { return strings.Contains(d.Log(), "Ctrl-C stops all of them.") })
	silent := func() (ids []int) {
		t.Helper()
		show := exec.CommandContext(ctx, bin, "cluster", "nodes", "--json")
		show.Env = append(os.Environ(), "DRAGG_PORT_OFFSET="+strconv.Itoa(offset))
		out, err := show.Output()
		var a struct {
			Nodes []struct {
				ID            int
				Kind, Address string
				Unresponsive  bool
			}
		}
		if err != nil || json.Unmarshal(out, &a) != nil || len(a.Nodes) != 4 {
			t.Fatalf("%v %s", err, out)
		}
		for _, n := range a.Nodes {
			if want := "127.0.0.1:" + strconv.Itoa(7080+offset+n.ID-1); n.Kind == "alpha" && n.Address != want {
				t.Errorf("node %d has the address %s, want that of alpha%d: %s", n.ID, n.Address, n.ID, want)
			}
			if n.Unresponsive {
				ids = append(ids, n.ID)
			}
		}
		return ids
	}
	await.Until(t, "all nodes to respond", func() bool { return len(silent()) == 0 })

	second := exec.CommandContext(ctx, bin, "up", "--groups", "2", "--bind", "127.0.0.1", "--port-offset", strconv.Itoa(offset+2), "--data", t.TempDir())
	if out, err := second.CombinedOutput(); err == nil || !strings.Contains(string(out), "is taken by another process") {
		t.Errorf("a second cluster: %v %s", err, out)
	}

	pid, err := strconv.Atoi(regexp.MustCompile(`alpha2 +pid (\d+)`).FindStringSubmatch(d.Log())[1])
	if err == nil {
		err = syscall.Kill(pid, syscall.SIGKILL)
	}
	if err != nil {
		t.Fatal(err)
	}
	printed := regexp.MustCompile(`(?m)^alpha2 has ended.*\n  (.*)$`)
	await.Until(t, "the command that restarts alpha2", func() bool { return printed.MatchString(d.Log()) })
	again := exec.CommandContext(ctx, "sh", "-c", "exec "+printed.FindStringSubmatch(d.Log())[1])
	again.Dir = t.TempDir()
	if err := again.Start(); err != nil {
		t.Fatal(err)
	}
	alpha2 := &Dragg{offset: offset + 1}
	await.Until(t, "alpha2 to be ready again", func() bool { return alpha2.Healthy(ctx) })
	if err := again.Process.Signal(syscall.SIGINT); err != nil {
		t.Error(err)
	}
	if err := again.Wait(); err != nil {
		t.Error(err)
	}
}

// If the directory of a member is missing, dragg up fails with advice, instead of starting an Alpha that forms another group. After the
// advice is followed, the cluster starts.
func TestLocalClusterWithoutDirectory(t *testing.T) {
	t.Parallel()
	const up, summary = "dragg up --groups 2 --data data\n", "1 Zero and 2 groups of 1 Alpha are running:\n…"
	term := newTerminal(t, ports.Offset(t, 2), "")
	term.serve(t, up, summary)
	term.press(t, "")
	if err := term.try(t, "mv data/alpha2 replacement; "+up, "dragg: alpha2 has no data…move its directory to …/data/alpha2,…", true); err != nil {
		t.Fatal(err)
	}
	term.serve(t, "mv replacement data/alpha2\n"+up, summary)
}
