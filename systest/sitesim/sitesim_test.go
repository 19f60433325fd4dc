package sitesim

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/systest/siteload"
)

var seeds = flag.Int("seeds", seed.Rounds(1, 8), "number of seeds to run, beginning with that of -seed")

// Sites that write the same data are equal in the end, and the last write of each value and edge has won. To debug one seed, run with
// -seed N -seeds 1 -v.
func TestSeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	first := seed.Of(t)
	for seed := first; seed < first+uint64(*seeds) && !t.Failed(); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			dir := t.TempDir()
			synctest.Test(t, func(t *testing.T) { run(t, dir, seed) })
		})
	}
}

// A dropped predicate does not return, even if another site changes the topology at the same time, or joins and has copied the predicate.
func TestDrop(t *testing.T) {
	for name, also := range map[string]func(*simulation){
		"another change": func(w *simulation) {
			w.changeTopology(w.sites[1], func(d *topology.Document) error { d.Stay = []string{"secret"}; return nil })
		},
		"a site joins": func(w *simulation) {
			s := w.add()
			w.changeTopology(w.sites[1], w.addMissing)
			w.awaitJoined(s)
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			synctest.Test(t, func(t *testing.T) {
				w := newSimulation(t, dir, 1)
				w.drop(w.sites[0])
				also(w)
				w.settle()
				w.checkDropped()
			})
		})
	}
}

// If a client deletes an element of a set, and the same element arrives from another site before the client commits, both sites have the same
// set afterwards.
func TestDeleteAndAdd(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		w := newSimulation(t, dir, 31)
		a, b := w.sites[0], w.sites[1]
		element := []byte(`<0x1> <pool> "x" .`)
		commit := func(s *site, r *api.Request) {
			t.Helper()
			if _, err := s.query(t.Context(), r); err != nil {
				t.Fatal(err)
			}
		}
		w.net.setCut(a.id, b.id, true)
		commit(a, &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: element}}})
		open, err := a.query(t.Context(), &api.Request{Mutations: []*api.Mutation{{DelNquads: element}}})
		if err != nil {
			t.Fatal(err)
		}
		commit(b, &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: element}}})
		w.net.heal()
		time.Sleep(4 * time.Second)
		if _, err = a.alphas[0].clients.CommitOrAbort(t.Context(), open.Txn); status.Code(err) != codes.Aborted {
			t.Errorf("committing the deletion: %v", err)
		}
		w.settle()
		query := &api.Request{ReadOnly: true, Query: `{ q(func: uid(1)) { pool dgraph.crdt.pool } }`}
		for _, s := range w.sites {
			r, err := s.query(t.Context(), query)
			if err != nil || !strings.HasPrefix(string(r.Json), `{"q":[{"pool":["x"],"dgraph.crdt.pool":["`) {
				t.Errorf("%s has %s, %v", s.name(), r.GetJson(), err)
			}
		}
	})
}

// If two clusters were each started as the first site, they exchange nothing and report an error.
func TestTwoFirstSites(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		w := &simulation{T: t, dir: dir, rng: rand.New(rand.NewPCG(1, 1)), net: newNetwork()}
		t.Cleanup(w.stop)
		a, b := w.add(), w.add()
		if _, err := a.query(t.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:n <name> "x" .`)}}}); err != nil {
			t.Fatal(err)
		}
		w.changeTopology(b, w.addMissing)
		time.Sleep(time.Second)
		w.changeTopology(a, w.addMissing)
		for _, s := range w.sites {
			retry(t, s.name()+" shows the error", func() (any, error) {
				st, err := s.zero.State(t.Context())
				if err == nil && !slices.ContainsFunc(st.Followers, func(f *pb.Follower) bool { return strings.Contains(f.Error, "each started as the first site") }) {
					err = fmt.Errorf("%v", st.Followers)
				}
				return nil, err
			})
		}
	})
}

// A site is interrupted while it copies the data of one site, and then copies another site. It keeps its own users, but no data of the
// first copy that was deleted in the meantime.
func TestInterruptedJoin(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		w := newSimulation(t, dir, 31)
		a, b := w.sites[0], w.sites[1]
		if len(w.sites) != 2 || a.skew-b.skew < time.Second {
			t.Fatal("the seed must start two sites, and the clock of the first must be ahead, so that snapshots of the second lack its writes")
		}
		const nodes, interval = 200, 150 * time.Millisecond
		edges := func(node int) []byte {
			return fmt.Appendf(nil, "<%d> <pool> \"a\" .\n<%[1]d> <dgraph.type> \"A\" .\n", node)
		}
		var all []byte
		for i := range nodes {
			all = append(all, edges(i+1)...)
		}
		if _, err := a.query(t.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: all}}}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute) // a new site copies the newest snapshot that all sites are known to have
		w.workers.Go(func() {
			for i := range nodes {
				time.Sleep(interval)
				if _, err := a.query(t.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{DelNquads: edges(i + 1)}}}); err != nil {
					t.Error(err)
				}
			}
		})
		w.hasAccessControl = true
		c := w.add()
		files, err := filepath.Glob(filepath.Join(c.dir, "*", "groot-password")) // one of the Alphas has written it
		if err != nil || len(files) != 1 {
			t.Fatalf("files with the password: %q, %v", files, err)
		}
		password, err := os.ReadFile(files[0])
		if err != nil {
			t.Fatal(err)
		}
		login := &api.LoginRequest{Userid: "groot", Password: strings.TrimSpace(string(password))}
		if _, err := c.alphas[0].clients.Login(t.Context(), login); err != nil { // creates groot
			t.Fatal(err)
		}
		time.Sleep(nodes / 2 * interval)
		w.net.setCut(a.id, c.id, true)
		w.changeTopology(a, w.addMissing)
		// The cut must follow the schema closely, so this loop has shorter pauses than await.
		for !slices.ContainsFunc(c.state().Tablets, func(t *pb.Tablet) bool { return t.Predicate == "pool" }) {
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(siteDelay)
		if c.hasJoined(t.Context()) {
			t.Fatal("the site has joined before its copy could be interrupted")
		}
		w.net.setCut(b.id, c.id, true)
		w.net.setCut(a.id, c.id, false)
		w.awaitJoined(c)
		w.workers.Wait()
		w.net.heal()
		w.settle()
		r, err := c.query(t.Context(), &api.Request{ReadOnly: true, Query: `{
			q(func: has(pool)) { uid } types(func: type(A)) { uid } additions(func: has(dgraph.crdt.pool)) { uid }
			users(func: type(dgraph.type.User)) { dgraph.xid } groups(func: type(dgraph.type.Group)) { dgraph.xid }
		}`})
		const want = `{"q":[],"types":[],"additions":[],"users":[{"dgraph.xid":"groot"}],"groups":[{"dgraph.xid":"guardians"}]}`
		if err != nil || string(r.Json) != want {
			t.Errorf("got %s, %v, want %s", r.GetJson(), err, want)
		}
	})
}

// A new site joins although the site that has invited it is lost before any other one knows of the new site, also if the lost site
// was its only neighbor.
func TestInviterIsLost(t *testing.T) {
	for name, links := range map[string][]topology.Link{"mesh": nil, "chain": {{"s1", "s2"}, {"s2", "s3"}}} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			synctest.Test(t, func(t *testing.T) {
				w := newSimulation(t, dir, 31)
				a, b := w.sites[0], w.sites[1]
				if links != nil {
					w.changeTopology(a, func(d *topology.Document) error { d.Links = links[:1]; return nil })
					time.Sleep(time.Minute)
				}
				c := w.add()
				w.net.setCut(a.id, b.id, true)
				w.net.setCut(a.id, c.id, true)
				w.changeTopology(b, func(d *topology.Document) error { d.Links = links; return w.addMissing(d) })
				await.Until(t, "the invitation", func() bool { return c.knows(c.id) })
				w.lose(b)
				w.net.heal()
				w.awaitJoined(c)
				w.settle()
			})
		})
	}
}

func run(t *testing.T, dir string, seed uint64) {
	w := newSimulation(t, dir, seed)
	working, stop := context.WithCancel(t.Context())
	defer stop()
	for _, s := range w.sites {
		w.work(working, s)
	}
	const rounds = 10
	join, lose, drop := w.rng.IntN(2*rounds), w.rng.IntN(2*rounds), w.rng.IntN(rounds)
	dropping := graph.SiteID(0) // site at which the operator begins to drop a predicate
	for i := range rounds {
		if i == join {
			w.join(working)
		}
		if i == lose && len(w.sites) > 2 {
			w.lose(w.sites[w.rng.IntN(len(w.sites))])
		}
		if i == drop {
			at := w.sites[w.rng.IntN(len(w.sites))]
			for !at.hasJoined(t.Context()) { // it may not have the predicate yet, and may wait for a cut link
				at = w.sites[w.rng.IntN(len(w.sites))]
			}
			dropping = at.id
			w.drop(at)
		}
		w.disturb()
	}
	stop()
	w.workers.Wait()
	w.net.heal()
	began := time.Now()
	for _, s := range w.sites {
		w.awaitJoined(s)
	}
	w.settle()
	var responses []string
	for _, s := range w.sites {
		responses = append(responses, retry(t, "reading all data of "+s.name(), func() (string, error) {
			r, err := s.query(t.Context(), &api.Request{Query: siteload.Everything, ReadOnly: true})
			return string(r.GetJson()), err
		}))
	}
	if err := w.load.Check(responses, w.lost); err != nil {
		t.Errorf("seed %d: %v", seed, err)
	}
	w.awaitEqual()
	if w.lost != dropping { // otherwise, the other sites may not know of the drop
		w.checkDropped()
	}
	t.Logf("%d sites, equal after %v: %v", len(w.sites), time.Since(began), w.load)
}

// settle waits until every site has all commits of the others.
func (w *simulation) settle() {
	w.Helper()
	for _, s := range w.sites {
		retry(w.T, "the last write of "+s.name(), func() (any, error) {
			text := fmt.Sprintf(`_:m <marker> %q .`, s.name())
			return s.query(w.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(text)}}})
		})
	}
	for _, s := range w.sites {
		for _, from := range w.sites {
			retry(w.T, "the last write of "+from.name()+" at "+s.name(), func() (any, error) {
				text := fmt.Sprintf(`{ q(func: eq(marker, %q)) { marker } }`, from.name())
				r, err := s.query(w.Context(), &api.Request{Query: text, ReadOnly: true})
				if err == nil && string(r.Json) == `{"q":[]}` {
					err = errors.New("it has not arrived")
				}
				return nil, err
			})
		}
	}
}
