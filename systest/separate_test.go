//go:build systest

package systest

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// run starts a node and kills it at the end of the test.
func run(t *testing.T, n *Node) {
	t.Helper()
	if err := n.Run(); err != nil {
		t.Fatal(err)
	}
	cmd := n.cmd
	t.Cleanup(func() { _ = cmd.Process.Signal(syscall.SIGKILL) }) // the node may have ended
}

// Zero and Alpha work as separate processes. Either can start first, and both survive a crash of the other. An Alpha that waits for
// Zero logs this only once. An open transaction survives a restart of Zero.
func TestSeparateProcesses(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	offset, err := ports.Offsets(1)
	if err != nil {
		t.Fatal(err)
	}
	dir, shift := t.TempDir(), strconv.Itoa(offset)
	folder := filepath.Dir(bin)
	zero := &Node{Dragg: &Dragg{Bin: filepath.Join(folder, "zero"), offset: offset}, args: []string{
		"--data", filepath.Join(dir, "zero"), "--port-offset", shift, "--bind", "127.0.0.1",
	}}
	alpha := &Node{Dragg: &Dragg{Bin: filepath.Join(folder, "alpha"), offset: offset}, args: []string{
		"--data", filepath.Join(dir, "alpha"), "--port-offset", shift, "--bind", "127.0.0.1",
		"--zero", "127.0.0.1:" + strconv.Itoa(5080+offset), "--log-format", "json",
	}}
	run(t, alpha)
	await.Until(t, "the Alpha to wait for Zero", func() bool { return strings.Contains(alpha.Log(), "waiting for a peer") })
	time.Sleep(time.Second) // the Alpha tries again
	if n := strings.Count(alpha.Log(), "waiting for a peer"); n != 1 {
		t.Errorf("Alpha logged %d times that it waits for Zero, want once:\n%s", n, alpha.Log())
	}
	run(t, zero)
	ctx := guarded(t)
	awaitReady(t, alpha.Dragg)

	dg := connect(t, alpha.Dragg)
	if err := dg.Alter(ctx, &api.Operation{Schema: "name: string @index(exact) ."}); err != nil {
		t.Fatal(err)
	}
	set := func(txn *dgo.Txn, name string, now bool) error {
		_, err := txn.Mutate(ctx, &api.Mutation{SetNquads: fmt.Appendf(nil, "_:n <name> %q .", name), CommitNow: now})
		return err
	}
	if err := set(dg.NewTxn(), "before", true); err != nil {
		t.Fatal(err)
	}
	open := dg.NewTxn()
	if err := set(open, "across", false); err != nil {
		t.Fatal(err)
	}

	if err := zero.Kill(); err != nil {
		t.Fatal(err)
	}
	r, err := dg.NewReadOnlyTxn().BestEffort().Query(ctx, `{ q(func: eq(name, "before")) { name } }`)
	if err != nil || string(r.Json) != `{"q":[{"name":"before"}]}` {
		t.Errorf("a best-effort read without Zero: %s %v", r.GetJson(), err)
	}
	run(t, zero)
	await.Until(t, "a write after the restart of Zero", func() error { return set(dg.NewTxn(), "after", true) })
	if err := open.Commit(ctx); err != nil {
		t.Errorf("commit of a transaction that was open during a crash of Zero: %v", err)
	}

	if err := alpha.Kill(); err != nil {
		t.Fatal(err)
	}
	run(t, alpha)
	awaitReady(t, alpha.Dragg)
	for _, name := range []string{"before", "across", "after"} {
		await.Until(t, "a read of "+name, func() error {
			r, err := dg.NewReadOnlyTxn().Query(ctx, fmt.Sprintf(`{ q(func: eq(name, %q)) { count(uid) } }`, name))
			if err == nil && string(r.Json) == `{"q":[{"count":0}]}` {
				t.Errorf("%s is lost", name)
			}
			return err
		})
	}
}

// awaitReady waits until the node is ready.
func awaitReady(t *testing.T, d *Dragg) {
	t.Helper()
	await.Until(t, "readiness", func() error {
		resp, err := http.Get(d.HTTP() + "/health")
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		if resp.StatusCode != http.StatusOK {
			return fmt.Errorf("status %s\n%s", resp.Status, d.Log())
		}
		return nil
	})
}
