//go:build systest

package systest

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// After all nodes of a busy cluster were killed, dragg recover copies its data from the directories that are left into a new one.
// Every transfer between the groups is complete or absent, and with a majority of each group and the Zero, no commit is lost.
func TestRecover(t *testing.T) {
	t.Parallel()
	c, clients := startCluster(t, 1, 6, 3)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	b, err := newBank(ctx, clients[0])
	if err != nil {
		t.Fatal(err)
	}
	await.Until(t, "three voters in each group", func() bool {
		groups := groupsNow(t, c, 0)
		return len(groups[1].Voters) == 3 && len(groups[2].Voters) == 3
	})
	byGroup, r := map[string][]string{}, c.roles(ctx)
	for _, n := range c.Alphas {
		byGroup[r.group[n.Name]] = append(byGroup[r.group[n.Name]], n.Data)
	}
	working, stop := context.WithCancel(ctx)
	defer stop()
	var workers sync.WaitGroup
	for p := range 4 {
		workers.Go(func() { b.runClient(working, p+1, clients, seed.Of(t)) })
	}
	await.Until(t, "transfers", func() bool { return b.transfers.Load() > 100 })
	if out, err := runDragg(t, "recover", "--dry-run", c.Alphas[0].Data); err == nil || !strings.Contains(err.Error(), "stop all nodes") {
		t.Errorf("recovery from a running node: %v\n%s", err, out)
	}
	if err := c.Kill(); err != nil {
		t.Fatal(err)
	}
	stop()
	workers.Wait()
	one, two := byGroup["1"], byGroup["2"]
	before := fingerprintOf(t, one[0])

	recoverFrom := func(wantText string, dirs ...string) *Client {
		t.Helper()
		d := start(t)
		out, err := runDragg(t, append([]string{"recover", "--alpha", d.GRPC(), "--tmp", t.TempDir()}, dirs...)...)
		if err != nil || !strings.Contains(out, wantText) {
			t.Fatalf("%v\n%s\nwant %q", err, out, wantText)
		}
		client := connect(t, d)
		reads := b.reads.Load()
		if b.checkBalances(ctx, client, 99); b.firstErr != nil || b.reads.Load() == reads {
			t.Fatalf("the accounts are wrong, or cannot be read: %v", b.firstErr)
		}
		return client
	}
	b.verify(ctx, t, "the new cluster", recoverFrom("No commit is missing", one[0], one[1], two[1], two[2], c.Zeros[0].Data))
	recoverFrom("3 of 3 voters are left", append(one, two...)...)
	recoverFrom("the lost voters may have been ahead", one[0], two[2])

	// A repeated recovery continues an interrupted one only if it yields the same content.
	var contents [2]string
	for i := range contents {
		to := t.TempDir()
		out, err := runDragg(t, "recover", one[0], two[2], c.Zeros[0].Data, "--to", to)
		files, _ := filepath.Glob(filepath.Join(to, "*", "*.changes"))
		if err != nil || len(files) != 1 {
			t.Fatalf("%v, files %q\n%s", err, files, out)
		}
		content, err := os.ReadFile(files[0])
		if contents[i] = string(content); err != nil || contents[i] != contents[0] {
			t.Errorf("two recoveries differ, error %v", err)
		}
	}
	if out, err := runDragg(t, "recover", one[0], "--to", t.TempDir()); err == nil || !strings.Contains(out, "(group 2)") {
		t.Errorf("recovery without a group: %v\n%s", err, out)
	}
	if fingerprintOf(t, one[0]) != before {
		t.Error("the recovery has changed a directory")
	}
}

// fingerprintOf returns a hash of the names, sizes and times of the files in a directory.
func fingerprintOf(t *testing.T, dir string) string {
	t.Helper()
	h := sha256.New()
	err := filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil && !info.IsDir() {
			_, err = fmt.Fprintln(h, path, info.Size(), info.ModTime())
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return string(h.Sum(nil))
}

// The encrypted directory of a killed server with access control can be exported and backed up. A single node refuses to start in it.
func TestStoppedDirectory(t *testing.T) {
	t.Parallel()
	key := newKeyFile(t)
	d := start(t, "--encryption-key", key)
	if _, err := connect(t, d).NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: []byte(`_:a <name> "Ann" .`), CommitNow: true}); err != nil {
		t.Fatal(err)
	}
	if out, err := runDragg(t, "access", "enable", "--zero", d.ZeroHTTP(), "--save-password", filepath.Join(t.TempDir(), "password")); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if err := d.Kill(); err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"zero", "alpha"} {
		out, err := runDragg(t, kind, "--data", d.Data, "--port-offset", fmt.Sprint(d.offset))
		if err == nil || !strings.Contains(err.Error(), filepath.Join(d.Data, kind)) {
			t.Errorf("dragg %s in the directory of dragg up: %v\n%s", kind, err, out)
		}
	}
	dir := t.TempDir()
	for _, args := range [][]string{
		{"export", d.Data, "--to", dir, "--format", "json"},
		{"export", d.Data, "--to", dir},
		{"recover", d.Data, "--to", filepath.Join(dir, "backup")},
		{"backup", "check", filepath.Join(dir, "backup")},
	} {
		if out, err := runDragg(t, append(args, "--encryption-key", key)...); err != nil {
			t.Fatalf("%v: %v\n%s", args, err, out)
		}
	}
	if out, err := runDragg(t, "backup", "list", filepath.Join(dir, "backup")); err != nil || !strings.Contains(out, " full ") {
		t.Errorf("backup list without the key: %v\n%s", err, out)
	}
	if _, err := os.Stat(filepath.Join(d.Data, "wal")); err == nil {
		t.Error("a refused node has left files")
	}
	if _, err := os.Stat(filepath.Join(dir, "export.json.gz")); err == nil {
		t.Error("the data of the earlier export is left")
	}
	other := start(t)
	load(t, other, "-s", filepath.Join(dir, "export.schema"), "-f", filepath.Join(dir, "export.rdf.gz"))
	r, err := connect(t, other).NewReadOnlyTxn().Query(t.Context(), "{ q(func: has(name)) { name } }")
	if err != nil || string(r.Json) != `{"q":[{"name":"Ann"}]}` {
		t.Errorf("the export has %s, %v", r.GetJson(), err)
	}
}
