//go:build systest

package systest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// dragg bulk fills three groups. dragg up runs them with a further replica each, and every Alpha has the data, with indexes and counters.
func TestBulkIntoGroups(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	offset, err := ports.Offsets(6)
	if err != nil {
		t.Fatal(err)
	}
	dir, ctx := t.TempDir(), guarded(t)
	run := func(args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(ctx, bin, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %v\n%s", args, err, out)
		}
		return string(out)
	}
	var quads strings.Builder
	for i := range 3000 {
		fmt.Fprintf(&quads, "_:n%d <name> \"n%[1]d\" .\n_:n%[1]d <knows> _:n%d .\n_:n%[1]d <age> \"%[3]d\" .\n", i, i/10, i%50)
	}
	for name, text := range map[string]string{
		"data.rdf": quads.String() + "_:n7 <likes> \"5\" .\n_:n7 <dgraph.type> \"Person\" .\n",
		"schema":   "name: string @index(exact) .\nknows: [uid] @reverse @count .\nlikes: int @crdt(counter) .\nage: int .",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run("bulk", "--groups", "3", "-f", "data.rdf", "-s", "schema")
	for _, alpha := range []string{"alpha1", "alpha2", "alpha3"} {
		run("fsck", "--data", filepath.Join("data", alpha))
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(dir, "data"), Args: []string{"--groups", "3", "--replicas", "2", "--log-level", "error"}, offset: offset}
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if _, err := d.Stop(); err != nil {
			t.Errorf("%v\n%s", err, d.Log())
		}
	}()
	await.Until(t, "the cluster", func() bool { return strings.Contains(d.Log(), "Ctrl-C stops all of them.") })
	run("mutate", "-o", strconv.Itoa(offset), `upsert { query { v as var(func: eq(name, "n8")) } mutation { delete { uid(v) <knows> * . } } }`)
	const query = `{ var(func: has(age)) { a as age } ages() { sum(val(a)) } full(func: eq(count(~knows), 10)) { count(uid) }
		q(func: type(Person)) { name likes knows { name count(~knows) } } }`
	const want = `"ages":[{"sum(val(a))":73500}],"full":[{"count":299}],"q":[{"name":"n7","likes":5,"knows":[{"name":"n0","count(~knows)":9}]}]`
	for i := range 6 {
		if got := strings.Join(strings.Fields(run("query", "-o", strconv.Itoa(offset+i), query)), ""); !strings.Contains(got, want) {
			t.Errorf("alpha%d: %s, want %s", i+1, got, want)
		}
	}
	groups := map[string]bool{}
	for line := range strings.Lines(run("cluster", "tablets", "-o", strconv.Itoa(offset))) {
		if f := strings.Fields(line); len(f) > 1 && strings.Contains("name knows age", f[0]) {
			groups[f[1]] = true
		}
	}
	if len(groups) != 3 {
		t.Errorf("the three large predicates are in the groups %v", groups)
	}
}
