package alpha_test

import (
	"crypto/sha256"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/internal/readset"
	"dragg/alpha/internal/runnertest"
	"dragg/alpha/internal/sampling"
	"dragg/alpha/lookup"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/systest/embedded"
)

// Every runner keeps the contract of package runnertest, wherever the tablets are. The snapshot has pending changes of its own transaction,
// and a later commit that it must not see.
func TestRunners(t *testing.T) {
	for name, layout := range map[string]func(*runnerWorld){
		"one group": func(*runnerWorld) {},
		"another group": func(w *runnerWorld) { // the other group reads ahead
			w.place(func(int) uint32 { return 2 })
		},
		"three groups": func(w *runnerWorld) {
			w.place(func(i int) uint32 { return uint32(1 + i%3) })
		},
		"split predicates": func(w *runnerWorld) {
			w.split(2*runnertest.Nodes/3, 3, 2)
			w.split(runnertest.Nodes/3, 2, 3)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newRunnerWorld(t)
			layout(w)
			w.begin()
			for runner, s := range w.subjects() {
				// The shard reads only its own group. The wrapper "request" contains the others.
				if name == "one group" || slices.Contains([]string{"committed", "peers", "request"}, runner) {
					t.Run(runner, func(t *testing.T) { runnertest.Run(t, s) })
				}
			}
		})
	}
}

// runnerWorld is a cluster with the data of package runnertest, and a user who may read all predicates but no graph node of the type Secret.
type runnerWorld struct {
	*embedded.Groups
	t                  *testing.T
	start              cluster.StartTimestamp
	committed, pending runnertest.Data
}

const readerToken = "token"

func newRunnerWorld(t *testing.T) *runnerWorld {
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	w := &runnerWorld{t: t, Groups: embedded.GroupsForTest(t, alpha.Config{Access: true, RootPasswordFile: password}, 3, nil)}
	_, err := w.Lease(t.Context(), 2*runnertest.Nodes)
	w.must(err)
	w.must(w.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: runnertest.Schema}))
	w.place(func(int) uint32 { return 1 })
	w.committed = runnertest.NewData(seed.Stream(t, 1))
	w.write(0, nil, w.committed)

	quads := []byte(`_:g <dgraph.xid> "readers" .`)
	for _, p := range runnertest.Predicates() {
		quads = fmt.Appendf(quads, `
			_:g <dgraph.acl.rule> _:%s .
			_:%[1]s <dgraph.rule.predicate> %[1]q .
			_:%[1]s <dgraph.rule.permission> "4" .`, p)
	}
	w.execute(&api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: quads}}})
	hash := sha256.Sum256([]byte(readerToken))
	end := time.Now().Add(24 * time.Hour).UnixMilli()
	w.must(w.ChangeAccess(t.Context(), &pb.AccessChange{
		AddProgram: &pb.ProgramToken{Name: "reader", Hash: hash[:], Groups: []string{"readers"}, EndMs: end},
	}))
	w.must(w.ChangeAccess(t.Context(), &pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "readers", Type: "Secret", Filter: "lt(age, 0)"}}))
	return w
}

func (w *runnerWorld) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *runnerWorld) execute(r *api.Request) {
	w.t.Helper()
	_, err := w.Executor().Execute(w.t.Context(), access.System(0), r, txn.Options{})
	w.must(err)
}

// write changes the data in an open transaction, or commits the change if startTs is 0.
func (w *runnerWorld) write(startTs graph.Timestamp, before, after runnertest.Data) {
	w.t.Helper()
	deletions, additions := after.NQuads(before)
	w.execute(&api.Request{
		StartTs: uint64(startTs), CommitNow: startTs == 0, Mutations: []*api.Mutation{{DelNquads: deletions, SetNquads: additions}},
	})
}

// place moves each predicate to the group that groupOf returns for its index.
func (w *runnerWorld) place(groupOf func(int) uint32) {
	w.Place(w.t, func(p string) uint32 {
		if i := slices.Index(runnertest.Predicates(), p); i >= 0 {
			return groupOf(i)
		}
		return 0
	})
}

// split moves the graph nodes from a uid on from the first part of each predicate to a group, and waits for the number of parts.
func (w *runnerWorld) split(at uint64, to uint32, parts int) {
	shard, _ := w.Parts()
	for _, p := range runnertest.Predicates() {
		_, err := w.Zero().Move(w.t.Context(), &pb.MoveStep{Predicate: p, Kind: pb.MoveKind_MOVE_BEGIN, To: to, SplitAt: at})
		w.must(err)
	}
	for _, p := range runnertest.Predicates() {
		await.Until(w.t, "the split of "+p, func() bool { return len(shard.State().Parts(graph.Pred(p), graph.MaxTimestamp)) == parts })
	}
}

// begin begins the transaction whose snapshot the runners read.
func (w *runnerWorld) begin() {
	var err error
	w.start, err = cluster.NewTimestampBatcher(w.Zero()).Next(w.t.Context())
	w.must(err)
	shard, _ := w.Parts()
	w.must(shard.WaitTimestamp(w.t.Context(), w.start.MaxCommitTs)) // as when an Alpha begins it: this one then knows of all moves
	w.pending = w.committed.Changed(seed.Stream(w.t, 2))
	w.write(w.start.Ts, w.committed, w.pending)
	w.write(0, w.committed, w.committed.Changed(seed.Stream(w.t, 3)))
}

// reader returns the user with the rule.
func (w *runnerWorld) reader() *access.User {
	shard, peers := w.Parts()
	control := access.New(access.Config{
		State: func() *pb.Access { return shard.State().Access() }, WaitTimestamp: shard.WaitTimestamp,
		Reader: func(maxCommitTs graph.Timestamp) task.Runner {
			return new(peers.NewReader(maxCommitTs, false, new(lookup.Scratch)))
		},
	})
	session, err := control.Begin(w.t.Context(), access.Program(readerToken))
	w.must(err)
	user, err := control.User(w.t.Context(), session, w.start)
	w.must(err)
	return user
}

// subjects returns each runner, and all wrappers together in the order of a request.
func (w *runnerWorld) subjects() map[string]runnertest.Subject {
	shard, peers := w.Parts()
	user, schema, lg := w.reader(), shard.State().Schema(), slog.New(slog.DiscardHandler)
	local := func() task.Runner { return shard.Reader(w.start.MaxCommitTs, true, new(lookup.Scratch)) }
	committed := func() task.Runner { return new(peers.NewReader(w.start.MaxCommitTs, false, new(lookup.Scratch))) }
	all := func() task.Runner { return new(peers.NewReader(w.start.MaxCommitTs, true, new(lookup.Scratch))) }
	recorded := func(r task.Runner) task.Runner {
		return &readset.Runner{Runner: r, Recorder: new(readset.Recorder), Schema: w.Schema}
	}
	hidden := func(r task.Runner) task.Runner {
		return user.Nodes(access.NodesConfig{Runner: r, Schema: schema, Logger: lg})
	}
	guarded := func(r task.Runner) task.Runner {
		return &access.Guard{User: user, Schema: user.View(schema, access.Read), Runner: r, Logger: lg}
	}
	sampled := func(r task.Runner) task.Runner { return new(sampling.Sample).Watch(r) }

	forms := []runnertest.Form{runnertest.TopN, runnertest.Summary}
	visible, ts := w.pending.WithoutSecrets(), w.start.Ts
	return map[string]runnertest.Subject{
		"shard":     {New: local, ReadTs: ts, Data: w.pending, Forms: append(forms, runnertest.Distinct, runnertest.Selected, runnertest.Prefix)},
		"committed": {New: committed, ReadTs: ts, Data: w.committed, Forms: forms},
		"peers":     {New: all, ReadTs: ts, Data: w.pending, Forms: forms},
		"read set":  {New: func() task.Runner { return recorded(all()) }, ReadTs: ts, Data: w.pending, Forms: forms},
		"sample":    {New: func() task.Runner { return sampled(all()) }, ReadTs: ts, Data: w.pending, Forms: forms},
		"guard":     {New: func() task.Runner { return guarded(all()) }, ReadTs: ts, Data: w.pending, Forms: forms},
		"rules":     {New: func() task.Runner { return hidden(all()) }, ReadTs: ts, Data: visible},
		"request":   {New: func() task.Runner { return sampled(guarded(hidden(recorded(all())))) }, ReadTs: ts, Data: visible},
	}
}
