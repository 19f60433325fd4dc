package sitesim

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/cluster/topology"
	"dragg/internal/await"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// withSites runs a test with n connected sites that have no data.
func withSites(t *testing.T, n int, configure func(*alpha.Config), test func(*simulation)) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		w := &simulation{T: t, dir: dir, net: newNetwork(), configure: configure}
		w.rng = w.newRNG(0)
		t.Cleanup(w.stop)
		for range n {
			w.add()
		}
		w.define(w.sites[0], "marker: string @index(exact) .\nemail: string @index(exact) @unique .")
		w.commit(w.sites[0], `_:n <name> "first" .`)
		if n > 1 {
			w.changeTopology(w.sites[0], w.addMissing)
			for _, s := range w.sites {
				w.awaitJoined(s)
			}
		}
		test(w)
	})
}

func (s *site) set(ctx context.Context, quads string) error {
	_, err := s.query(ctx, &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}})
	return err
}

func (w *simulation) commit(s *site, quads string) {
	w.Helper()
	await.Until(w.T, "a commit at "+s.name(), func() error { return s.set(w.Context(), quads) })
}

func (w *simulation) define(s *site, definitions string) {
	w.Helper()
	retry(w.T, "a schema change", func() (any, error) {
		return s.alphas[0].clients.Alter(w.Context(), &api.Operation{Schema: definitions})
	})
}

// setHome makes the first site the home of email. Each of its Alphas must accept the next write.
func (w *simulation) setHome() {
	w.Helper()
	w.settle()
	w.changeTopology(w.sites[0], func(d *topology.Document) error { d.Homes = map[string]string{"email": "s1"}; return nil })
	for i := range groups {
		if err := w.sites[0].set(w.Context(), fmt.Sprintf(`_:n <email> "first%d" .`, i)); err != nil {
			w.Fatal(err)
		}
	}
}

func (w *simulation) isolate(s *site) {
	for _, other := range w.sites {
		w.net.setCut(s.id, other.id, other != s)
	}
}

// After another site has replaced a home, no Alpha of the former home commits a write of its predicate: not in a transaction that was
// open, and not after a restart without a connection.
func TestReplacedHome(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		t.Run(fmt.Sprint("restart=", restarts), func(t *testing.T) {
			withSites(t, 3, func(c *alpha.Config) { c.TxnAbortAfter = time.Hour }, func(w *simulation) { replaceHome(w, restarts) })
		})
	}
}

func replaceHome(w *simulation, restarts bool) {
	const write = `_:n <email> "ann" .`
	home, ctx := w.sites[0], w.Context()
	w.setHome()
	var open [2]*api.Response
	for i := range open {
		open[i] = retry(w.T, "a mutation", func() (*api.Response, error) {
			return home.query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, `_:n <email> "open%d" .`, i)}}})
		})
	}
	w.isolate(home)
	if restarts {
		home.stop()
	}
	await.Until(w.T, "a new home", func() bool { return w.sites[1].set(ctx, write) == nil || w.sites[2].set(ctx, write) == nil })
	if restarts {
		home.restart()
	}
	for range groups {
		if err := home.set(ctx, write); err == nil || !strings.Contains(err.Error(), "majority") {
			w.Errorf("a write at the former home: %v", err)
		}
	}
	if _, err := home.alphas[1].clients.CommitOrAbort(ctx, open[0].Txn); err == nil || !restarts && !strings.Contains(err.Error(), "majority") {
		w.Errorf("a commit at the former home: %v", err)
	}
	other := []*api.Mutation{{SetNquads: []byte(`_:n <name> "x" .`)}}
	if _, err := home.query(ctx, &api.Request{StartTs: open[1].Txn.StartTs, Hash: open[1].Txn.Hash, CommitNow: true, Mutations: other}); err == nil {
		w.Error("the former home commits an open transaction with a mutation of another predicate")
	}
	if err := home.set(ctx, `_:n <name> "x" .`); err != nil {
		w.Errorf("a predicate without a home: %v", err)
	}
}

// If an operator moves a home while the former one is cut off, the new one begins only after the former one has stopped.
func TestHomesNeverOverlap(t *testing.T) {
	withSites(t, 3, nil, func(w *simulation) {
		former, next := w.sites[0], w.sites[1]
		w.setHome()
		w.isolate(former)
		w.changeTopology(next, func(d *topology.Document) error { d.Homes["email"] = next.name(); return nil })
		w.commit(next, `_:n <email> "ann" .`)
		if former.set(w.Context(), `_:n <email> "ann" .`) == nil {
			w.Error("both sites write")
		}
	})
}

// One of two sites is never replaced, so it stays writable. Zero refuses a commit after the end of its lease, as if the process was frozen
// after all checks.
func TestHomeOfTwoSites(t *testing.T) {
	withSites(t, 2, nil, func(w *simulation) {
		home := w.sites[0]
		w.setHome()
		w.isolate(home)
		home.restart()
		time.Sleep(12 * time.Second)
		if err := home.set(w.Context(), `_:n <email> "ann" .`); err != nil {
			w.Error(err)
		}
		for frozen, commits := range map[time.Duration]bool{0: true, 2 * time.Second: false} {
			start, _, err := home.zero.Timestamps(w.Context(), 1)
			if err != nil {
				w.Fatal(err)
			}
			time.Sleep(frozen)
			reply, err := home.zero.Commit(w.Context(), &pb.CommitRequest{StartTs: uint64(start), LeaseEnd: uint64(start) + 1e6})
			if err != nil || (reply.CommitTs != 0) != commits {
				w.Errorf("a commit %v into a lease of a second: %v, %v", frozen, reply, err)
			}
		}
	})
}

// If the other sites cannot merge the changes of a home, all sites report it, and the home stays. At one site, the definitions
// differ. At the other one, each attempt is aborted.
func TestFailingMergeKeepsHome(t *testing.T) {
	withSites(t, 3, nil, func(w *simulation) {
		home := w.sites[0]
		w.define(home, "body: string .")
		w.setHome()
		w.define(w.sites[1], "body: [string] .")
		w.sites[2].hasConflicts.Store(true)
		w.commit(home, `_:n <body> "x" .`)
		time.Sleep(15 * time.Second)
		for s, want := range map[*site]string{w.sites[1]: "predicate body differs", w.sites[2]: "keeps failing"} {
			await.Until(w.T, "reports of the merge", func() bool {
				return strings.Contains(s.follower(home).Error, want) && strings.Contains(home.follower(s).Error, want)
			})
			if got := s.state().Site.Topology.Homes["email"]; got != uint32(home.id) {
				w.Errorf("at %s, the home is site %d", s.name(), got)
			}
		}
		if err := home.set(w.Context(), `_:n <email> "ann" .`); err != nil {
			w.Error(err)
		}
	})
}

// If a site was away for too long, every site advises to remove that one.
func TestAdviceAfterLongOutage(t *testing.T) {
	short := func(c *alpha.Config) { c.MaxHistory, c.TxnAbortAfter = 4*time.Second, 2*time.Second }
	withSites(t, 3, short, func(w *simulation) {
		a, away := w.sites[0], w.sites[2]
		w.settle()
		w.isolate(away)
		for range 10 {
			for _, s := range w.sites {
				w.commit(s, `_:n <name> "x" .`)
			}
			time.Sleep(time.Second)
		}
		w.net.heal()
		await.Until(w.T, "the advice", func() error {
			w.commit(a, `_:n <name> "x" .`)
			w.commit(w.sites[1], `_:n <name> "x" .`)
			for _, text := range []string{a.follower(away).Error, away.follower(a).Error} {
				if strings.Contains(text, "remove s1") {
					w.Fatal(text)
				}
				if !strings.Contains(text, "dragg site remove s3 --lost") {
					return fmt.Errorf("got %q", text)
				}
			}
			return nil
		})
	})
}

// While there is another site, its follower belongs to the exchange, and data cannot be dropped. After its removal, data can be dropped,
// and a new site can join.
func TestLastOtherSite(t *testing.T) {
	withSites(t, 2, nil, func(w *simulation) {
		a, b, ctx := w.sites[0], w.sites[1], w.Context()
		for _, remove := range []bool{true, false} {
			_, err := a.zero.SetFollower(ctx, &pb.FollowerChange{Remove: remove, Follower: &pb.Follower{Name: "site-2", Position: 1 << 62}})
			if err == nil || !strings.Contains(err.Error(), "dragg site remove s2") {
				w.Errorf("a change of the follower: %v", err)
			}
		}
		if _, err := a.alphas[0].clients.Alter(ctx, &api.Operation{DropAll: true}); err == nil {
			w.Error("all data was dropped at one site")
		}
		b.stop()
		w.sites = slices.Delete(w.sites, 1, 2)
		w.changeTopology(a, func(d *topology.Document) error { return d.Remove(b.name(), "", true) })
		for _, op := range []*api.Operation{{DropAttr: "name"}, {DropOp: api.Operation_DATA}, {DropAll: true}} {
			if _, err := a.alphas[0].clients.Alter(ctx, op); err != nil {
				w.Fatalf("%v: %v", op, err)
			}
		}
		w.define(a, "marker: string @index(exact) .")
		c := w.add()
		w.changeTopology(a, w.addMissing)
		w.awaitJoined(c)
		w.settle()
		w.awaitEqual()
	})
}

// A commit request of the former home that is still in flight does not commit after the new home has begun.
func TestSlowCommitAtFormerHome(t *testing.T) {
	withSites(t, 3, nil, func(w *simulation) {
		former, next := w.sites[0], w.sites[1]
		w.setHome()
		former.delaysCommit.Store(true)
		done := make(chan error, 1)
		go func() { done <- former.set(w.Context(), `_:n <email> "ann" .`) }()
		time.Sleep(50 * time.Millisecond)
		if len(done) > 0 {
			w.Fatalf("the slow commit has ended before the change of the topology: %v", <-done)
		}
		w.changeTopology(former, func(d *topology.Document) error { d.Homes["email"] = next.name(); return nil })
		w.commit(next, `_:n <email> "bob" .`)
		if len(done) > 0 {
			w.Fatalf("the slow commit has ended before the new home has committed: %v", <-done)
		}
		if err := <-done; err == nil {
			w.Error("the former home has committed after the new one")
		}
		const want = `{"q":[{"email":"bob"}]}`
		await.Until(w.T, "only the write of the new home", func() error {
			r, err := former.query(w.Context(), &api.Request{Query: `{ q(func: has(email)) @filter(eq(email, ["ann", "bob"])) { email } }`, ReadOnly: true})
			if got := string(r.GetJson()); got != want {
				return errors.Join(fmt.Errorf("got %s, want %s", got, want), err)
			}
			return nil
		})
	})
}

// A home that was replaced while it was cut off waits for a handover, even if its own next topology has the same homes.
func TestChangeAtReplacedHome(t *testing.T) {
	withSites(t, 3, nil, func(w *simulation) {
		former, next, third := w.sites[0], w.sites[1], w.sites[2]
		w.setHome()
		w.isolate(former)
		w.changeTopology(next, func(d *topology.Document) error { d.Homes["email"] = next.name(); return nil })
		w.commit(next, `_:n <email> "bob" .`)
		w.changeTopology(former, func(d *topology.Document) error { d.Stay = []string{"ssn"}; return nil })
		w.net.setCut(next.id, third.id, true)
		w.net.setCut(former.id, third.id, false)
		w.commit(former, `_:n <email> "ann" .`)
		if next.set(w.Context(), `_:n <email> "ann" .`) == nil {
			w.Error("both sites write")
		}
	})
}
