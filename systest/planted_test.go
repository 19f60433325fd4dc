//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/systest/workload"
)

// plantedBug is a change of one source file, with the workload that must detect it.
type plantedBug struct {
	name, file string
	old, new   string // new replaces old, and can call planted.Is
	workload   string
	violation  string // regular expression for the violation that the workload reports
	replicas   int    // size of the cluster; 0 means a single server
}

// plantedBugs contains bugs that each violate one guarantee.
var plantedBugs = []plantedBug{
	{
		name: "repeated drop", file: "alpha/alter/alter.go", old: `	reply, err := a.zero.ChangeSchema(ctx, r)
`, new: `	reply, err := a.zero.ChangeSchema(ctx, r)
	if planted.Is("repeated drop") && len(r.Predicates) > 0 && len(r.Predicates[0].Schema) == 0 {
		time.Sleep(200 * time.Millisecond)
		r.Predicates[0].Force = true
		reply, err = a.zero.ChangeSchema(ctx, r)
	}
`, workload: "drop", violation: "was missing|no moment",
	},
	{
		name: "lost index entry", file: "posting/derive.go", old: `kind changeKind, uid graph.UID) {
	key := d.out.keep(keys.AppendIndex(`, new: `kind changeKind, uid graph.UID) {
	if planted.Is("lost index entry") && uid%4 == 0 {
		return
	}
	key := d.out.keep(keys.AppendIndex(`, workload: "index", violation: "the index found",
	},
	{
		name: "ignored conflict", file: "zero/oracle/oracle.go", old: `		if last, ok := o.writes.get(k); ok && last > startTs {
`, new: `		if last, ok := o.writes.get(k); ok && last > startTs && !planted.Is("ignored conflict") {
`, workload: "upsert", violation: "was created . times|had . graph nodes",
	},
	{
		name: "changing snapshot", file: "alpha/shard/read.go", old: `	ownChanges, state := (*posting.Pending)(nil), s.State()
`, new: `	if planted.Is("changing snapshot") {
		readTs = max(readTs, s.Watermark())
	}
	ownChanges, state := (*posting.Pending)(nil), s.State()
`, workload: "long", violation: "a transaction read",
	},
	{
		name: "stale read", file: "alpha/shard/shard.go", old: `func (s *Shard) WaitTimestamp(ctx context.Context, ts graph.Timestamp) error {
`, new: `func (s *Shard) WaitTimestamp(ctx context.Context, ts graph.Timestamp) error {
	if planted.Is("stale read") {
		return nil
	}
`, workload: "linearizable-register", violation: "register", replicas: 3,
	},
}

// plantedSiteBugs contains bugs in the exchange between sites. Their workloads are tests of the simulation in systest/sitesim.
var plantedSiteBugs = []plantedBug{
	{
		name: "clock behind stamps", file: "alpha/internal/merge/merge.go", old: `	for err == nil && start.Ts <= o.Newest {
`, new: `	for err == nil && start.Ts <= o.Newest && !planted.Is("clock behind stamps") {
`,
		workload: "Seeds",
	},
	{
		name: "early discard", file: "alpha/shard/horizon.go", old: `	if followed == 0 ||`, new: `	if planted.Is("early discard") || followed == 0 ||`,
		workload: "Seeds",
	},
	{
		name: "state too new", file: "alpha/site/link.go", old: `	has[graph.SiteID(l.peer.Id)] = graph.Timestamp(w.Upto)
`, new: `	has[graph.SiteID(l.peer.Id)] = graph.Timestamp(w.Upto)
	if planted.Is("state too new") {
		has[graph.SiteID(l.peer.Id)] += 1000
	}
`,
		workload: "Seeds",
	},
	{
		name: "newer vector in a window", file: "alpha/site/service.go", old: `	states, err := s.readStates(ctx, ts, id)
`, new: `	readTs := ts
	if planted.Is("newer vector in a window") {
		readTs = s.cfg.Shard.Watermark()
	}
	states, err := s.readStates(ctx, readTs, id)
`,
		workload: "Seeds",
	},
	{
		name: "copied as new", file: "alpha/site/service.go", old: `c.Predicate, copiedTs
`, new: `c.Predicate, copiedTs
				if planted.Is("copied as new") {
					e.StampTs, e.StampSite = uint64(s.cfg.Shard.Watermark()), own.Id
				}
`,
		workload: "Seeds",
	},
	{
		name: "old changes passed on", file: "alpha/site/service.go", old: `	after := max(graph.Timestamp(r.After), graph.Timestamp(own.JoinedTs))
`, new: `	after := max(graph.Timestamp(r.After), graph.Timestamp(own.JoinedTs))
	if planted.Is("old changes passed on") {
		after = graph.Timestamp(r.After)
	}
`,
		workload: "InterruptedJoin",
	},
	{
		name: "interrupted copy kept", file: "alpha/site/join.go", old: `	if hasData(l.cfg.Shard.State().Schema()) {`,
		new:      `	if hasData(l.cfg.Shard.State().Schema()) && !planted.Is("interrupted copy kept") {`,
		workload: "InterruptedJoin",
	},
}

// plantedCallBugs contains bugs in the calls between nodes. Each workload is a directory and one of its tests.
var plantedCallBugs = []plantedBug{
	{
		name: "sent call repeated", file: "internal/rpc/call_stream.go", old: `		if id > s.lastSent {`,
		new: `		if id > s.lastSent || planted.Is("sent call repeated") {`, workload: "internal/rpc TestCrashDuringCall",
	},
	{
		name: "witness of any term", file: "zero/witness.go", old: `w.Term != r.group.Term() {`,
		new: `w.Term != r.group.Term() && !planted.Is("witness of any term") {`, workload: "zero TestWitnessesRefuse",
	},
	{
		name: "probe omitted", file: "raftgroup/commit_notices.go", old: `|| slices.Contains(s.notices.probed, m.GetTo()) {`,
		new: `|| slices.Contains(s.notices.probed, m.GetTo()) && !planted.Is("probe omitted") {`, workload: "raftgroup TestLostEntryIsSentAgain",
	},
	{
		name: "read ahead for other nodes", file: "query/task/task.go", old: `&& slices.Equal(a.Frontier, b.Frontier)`,
		new: `&& (slices.Equal(a.Frontier, b.Frontier) || planted.Is("read ahead for other nodes"))`, workload: "systest/reference TestRulesHideNodes",
	},
	{
		name: "forwarded without own writes", file: "alpha/internal/transaction/start.go", old: `t.openView(ctx, isContinued)`,
		new:      `t.openView(ctx, isContinued && (t.origin == nil || !planted.Is("forwarded without own writes")))`,
		workload: "systest/reference TestEngineAgreesWithReference",
	},
}

// plantedSource is a package that exists only in the executable with bugs.
const plantedSource = `package planted

import "os"

var bug = os.Getenv("DRAGG_PLANTED_BUG")

// Is reports whether a bug is planted.
func Is(name string) bool { return bug == name }
`

// plantBugs returns the source files that change if all bugs are planted: their new texts, by path.
func plantBugs(t *testing.T, root string) map[string]string {
	t.Helper()
	sources := map[string]string{"internal/planted/planted.go": plantedSource}
	for _, b := range slices.Concat(plantedBugs, plantedSiteBugs, plantedCallBugs) {
		text := sources[b.file]
		if text == "" {
			all, err := os.ReadFile(filepath.Join(root, b.file))
			if err != nil {
				t.Fatal(err)
			}
			text = strings.Replace(string(all), "import (\n", "import (\n\t\"dragg/internal/planted\"\n", 1)
		}
		if strings.Count(text, b.old) != 1 {
			t.Fatalf("%s: %s must contain this text exactly once:\n%s", b.name, b.file, b.old)
		}
		sources[b.file] = strings.Replace(text, b.old, b.new, 1)
	}
	return sources
}

// Every text that a planted bug replaces still exists. This test finds outdated bugs quickly, because TestPlantedBugs is too slow
// to run after each change.
func TestPlantBugs(t *testing.T) { plantBugs(t, "..") }

// buildWithBugs builds an executable that contains all bugs with a go command. An environment variable activates one of them. The build
// uses an overlay (go build -overlay), so no source file changes.
func buildWithBugs(t *testing.T, command ...string) string {
	t.Helper()
	dir := t.TempDir()
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	replace := map[string]string{}
	for file, text := range plantBugs(t, root) {
		path := filepath.Join(dir, strings.ReplaceAll(file, "/", "_"))
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		replace[filepath.Join(root, file)] = path
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	list, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "program")
	if err := os.WriteFile(list, overlay, 0o644); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("go", append(command, "-overlay", list, "-o", program)...)
	cmd.Dir = root
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

// startWithBug starts a server or cluster with an active bug, and returns a client for each Alpha.
func startWithBug(ctx context.Context, t *testing.T, program string, bug plantedBug) (alphas []*dgo.Dgraph) {
	t.Helper()
	env := []string{"DRAGG_PLANTED_BUG=" + bug.name}
	d := &Dragg{Bin: program, Data: filepath.Join(t.TempDir(), "data"), Env: env}
	if bug.replicas == 0 {
		startConfigured(t, d)
		alphas = append(alphas, connect(t, d).Dgraph)
	} else {
		c, err := NewCluster(program, t.TempDir(), 1, bug.replicas, bug.replicas)
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range c.Nodes() {
			n.Env = env
		}
		for _, client := range runCluster(t, c) {
			alphas = append(alphas, client.Dgraph)
		}
		d = c.Zeros[0].Dragg
	}
	await.Until(t, "uids", func() error { return d.AssignUIDs(ctx, leased) })
	return alphas
}

// Each workload detects the violations for which it was written. The test activates one bug at a time. The corresponding
// workload must report the expected violation and no other.
func TestPlantedBugs(t *testing.T) {
	longOnly(t, "builds a program with bugs")
	program := buildWithBugs(t, "build", "-C", filepath.Join("cmd", "dragg"))
	for _, bug := range plantedBugs {
		t.Run(bug.name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
			defer cancel()
			alphas := startWithBug(ctx, t, program, bug)
			var w workload.Workload
			for _, one := range workload.All(firstOwnUID) {
				if one.Name() == bug.workload {
					w = one
				}
			}
			for _, line := range w.Schema() {
				if err := alphas[0].Alter(ctx, &api.Operation{Schema: line}); err != nil {
					t.Fatal(err)
				}
			}
			crowd := workload.NewClientPool([]workload.Workload{w}, 6, alphas, 1)
			for start := time.Now(); ctx.Err() == nil; {
				some, cancel := context.WithTimeout(ctx, time.Second)
				crowd.Run(some)
				cancel()
				wrong, _ := w.Check()
				for _, text := range wrong {
					if !regexp.MustCompile(bug.violation).MatchString(text) {
						t.Fatalf("the violation does not match the bug: %s", text)
					}
				}
				if len(wrong) > 0 {
					t.Logf("found after %v: %s", time.Since(start).Round(time.Second), short(wrong[0]))
					return
				}
			}
			t.Errorf("workload %s did not detect the bug", bug.workload)
		})
	}
}

// The simulation of several sites detects each bug in their exchange.
func TestPlantedSiteBugs(t *testing.T) {
	longOnly(t, "builds a program with bugs")
	program := buildWithBugs(t, "test", "-C", filepath.Join("systest", "sitesim"), "-c", "-vet=off")
	for _, bug := range plantedSiteBugs {
		t.Run(bug.name, func(t *testing.T) {
			t.Parallel()
			cmd := exec.CommandContext(t.Context(), program, "-test.failfast", "-test.run", "^Test"+bug.workload+"$", "-seeds", "40")
			cmd.Env = append(os.Environ(), "DRAGG_PLANTED_BUG="+bug.name)
			out, err := cmd.CombinedOutput()
			found := regexp.MustCompile(`sitesim_test.go:\d+: .*`).Find(out)
			if err == nil || found == nil {
				t.Fatalf("the simulation did not detect the bug: %v\n%s", err, short(string(out)))
			}
			t.Logf("found: %s", short(string(found)))
		})
	}
}

// The tests of the calls between nodes detect each bug in them.
func TestPlantedCallBugs(t *testing.T) {
	longOnly(t, "builds programs with bugs")
	for _, bug := range plantedCallBugs {
		t.Run(bug.name, func(t *testing.T) {
			dir, test, _ := strings.Cut(bug.workload, " ")
			cmd := exec.CommandContext(t.Context(), buildWithBugs(t, "test", "-C", dir, "-c", "-vet=off"), "-test.run", "^"+test+"$")
			cmd.Dir, cmd.Env = filepath.Join("..", dir), append(os.Environ(), "DRAGG_PLANTED_BUG="+bug.name)
			if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "--- FAIL: "+test) {
				t.Fatalf("the test did not detect the bug: %v\n%s", err, short(string(out)))
			}
		})
	}
}
