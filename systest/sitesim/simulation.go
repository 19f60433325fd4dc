package sitesim

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/systest/siteload"
)

// simulation is one run. Its methods inject faults, which derive from the seed.
type simulation struct {
	*testing.T
	dir              string
	seed             uint64
	rng              *rand.Rand
	net              *network
	load             *siteload.Load
	sites            []*site
	newestID         graph.SiteID        // id of the newest site
	lost             graph.SiteID        // the site that was lost for good, or 0
	hasAccessControl bool                // new clusters have access control
	hasExactClocks   bool                // the clocks of new clusters do not deviate
	configure        func(*alpha.Config) // changes the settings of their Alphas, unless it is nil
	launch           func(*site)         // starts the nodes of a site as other processes, unless it is nil
	workers          sync.WaitGroup
}

// oldPredicate is dropped at all sites during the run.
const oldPredicate = "old"

// newSimulation starts two to four sites with the same data.
func newSimulation(t *testing.T, dir string, seed uint64) *simulation {
	t.Helper()
	w := &simulation{T: t, dir: dir, seed: seed, net: newNetwork()}
	w.rng = w.newRNG(0)
	t.Cleanup(w.stop)
	s := w.add()
	definitions := siteload.Schema + "\n" + oldPredicate + ": string ."
	if _, err := s.alphas[0].clients.Alter(t.Context(), &api.Operation{Schema: definitions}); err != nil {
		t.Fatal(err)
	}
	var err error
	if w.load, err = siteload.New(t.Context(), s.query); err != nil {
		t.Fatal(err)
	}
	for range 1 + w.rng.IntN(3) {
		w.add()
	}
	w.changeTopology(s, w.addMissing)
	for _, s := range w.sites {
		w.awaitJoined(s)
	}
	return w
}

func (w *simulation) stop() {
	for _, s := range w.sites {
		s.stop()
	}
	if w.launch == nil {
		time.Sleep(time.Minute) // until all goroutines have ended
	}
}

func (w *simulation) newRNG(purpose uint64) *rand.Rand { return rand.New(rand.NewPCG(w.seed, purpose)) }

// add starts a cluster that is not yet a site.
func (w *simulation) add() *site {
	w.Helper()
	w.newestID++
	s := &site{
		T: w.T, net: w.net, id: w.newestID, dir: w.dir, skew: time.Duration(w.rng.IntN(2000)-1000) * time.Millisecond,
		hasAccessControl: w.hasAccessControl, configure: w.configure,
	}
	if w.hasExactClocks {
		s.skew = 0
	}
	if w.launch != nil {
		w.launch(s)
	} else {
		s.start()
	}
	w.sites = append(w.sites, s)
	return s
}

// addMissing adds the sites that are missing in a topology.
func (w *simulation) addMissing(d *topology.Document) error {
	for _, s := range w.sites {
		if !slices.ContainsFunc(d.Sites, func(o topology.Site) bool { return o.Name == s.name() }) {
			d.Sites = append(d.Sites, topology.Site{ID: uint32(s.id), Name: s.name(), Address: []string{s.address(0), s.address(1)}})
		}
	}
	return nil
}

// changeTopology changes the topology at a site, as an operator would do.
func (w *simulation) changeTopology(at *site, change func(*topology.Document) error) {
	w.Helper()
	time.Sleep(time.Millisecond) // the version of a topology is its time, so two must not be from the same simulated instant
	retry(w.T, "changing the topology", func() (any, error) {
		st, err := at.control.State(w.Context())
		if err != nil {
			return nil, err
		}
		d := &topology.Document{}
		if st.Site != nil {
			d = topology.NewDocument(st.Site.Topology)
		}
		if err := change(d); err != nil {
			return nil, err
		}
		text, err := json.Marshal(d)
		if err != nil {
			return nil, err
		}
		r := httptest.NewRequestWithContext(w.Context(), http.MethodPut, "/v1/topology?site="+at.name(), bytes.NewReader(text))
		r.RemoteAddr = "127.0.0.1:1"
		r.Header.Set("Content-Type", "application/json")
		if at.hasAccessControl {
			token, err := os.ReadFile(filepath.Join(at.dir, at.name(), "zero", "operator-token"))
			if err != nil {
				return nil, err
			}
			r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(token)))
		}
		out := httptest.NewRecorder()
		at.control.Handler().ServeHTTP(out, r)
		if out.Code != http.StatusOK {
			return nil, errors.New(out.Body.String())
		}
		return nil, nil
	})
}

func (w *simulation) awaitJoined(s *site) {
	w.Helper()
	retry(w.T, s.name()+" joins", func() (any, error) {
		st, err := s.control.State(w.Context())
		if err == nil && st.Site.GetJoinedTs() == 0 {
			err = errors.New("it has not joined")
		}
		return nil, err
	})
}

// work lets clients write and read at a site, and moves its tablets, until ctx ends.
func (w *simulation) work(ctx context.Context, s *site) {
	repeat := func(purpose uint64, maxDelay time.Duration, do func(*rand.Rand)) {
		rng := w.newRNG(100*uint64(s.id) + purpose)
		w.workers.Go(func() {
			for ctx.Err() == nil {
				do(rng)
				time.Sleep(time.Duration(rng.Int64N(int64(maxDelay))))
			}
		})
	}
	for n := range uint64(2) {
		repeat(n, 50*time.Millisecond, func(rng *rand.Rand) { w.load.Write(ctx, s.id, s.query, rng) })
	}
	repeat(2, 100*time.Millisecond, func(*rand.Rand) {
		if err := w.load.Read(ctx, s.query); err != nil {
			w.Errorf("%s returns %v", s.name(), err)
		}
	})
	repeat(3, time.Second, func(rng *rand.Rand) { s.move(ctx, rng) })
}

// hasJoined reports whether the site has copied the data of another one.
func (s *site) hasJoined(ctx context.Context) bool {
	st, err := s.zero.State(ctx)
	return err == nil && st.Site.GetJoinedTs() != 0
}

// move begins to move, to split or to join a random predicate.
func (s *site) move(ctx context.Context, rng *rand.Rand) {
	st, err := s.zero.State(ctx)
	if err != nil || len(st.Tablets) == 0 {
		return
	}
	t := st.Tablets[rng.IntN(len(st.Tablets))]
	step := &pb.MoveStep{Namespace: t.Namespace, Predicate: t.Predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - t.Group}
	switch {
	case schema.FirstUID(t.Predicate) != 0 && rng.IntN(2) == 0:
		step.Kind = pb.MoveKind_MOVE_WANT_JOIN
	case rng.IntN(2) == 0 && !schema.IsReserved(t.Predicate):
		step.SplitAt = 1 + rng.Uint64N(10)
	}
	_, _ = s.zero.Move(ctx, step) // it may be moving already, or have a @crdt
}

// join adds a site while the others are in use.
func (w *simulation) join(ctx context.Context) {
	at := w.sites[w.rng.IntN(len(w.sites))]
	s := w.add()
	w.changeTopology(at, w.addMissing)
	w.workers.Go(func() {
		for ctx.Err() == nil {
			if s.hasJoined(ctx) {
				w.work(ctx, s)
				return
			}
			time.Sleep(50 * time.Millisecond)
		}
	})
}

// lose destroys a site, and removes it from the topology.
func (w *simulation) lose(s *site) {
	w.lost, w.sites = s.id, slices.DeleteFunc(w.sites, func(o *site) bool { return o == s })
	s.stop()
	members := slices.DeleteFunc(slices.Clone(w.sites), func(o *site) bool { return !o.hasJoined(w.Context()) })
	at := members[w.rng.IntN(len(members))]
	w.changeTopology(at, func(d *topology.Document) error { return d.Remove(s.name(), "", true) })
	// If no other site had received a topology with the newest site, dragg site apply has asked the operator to repeat it.
	if !slices.ContainsFunc(w.sites, func(o *site) bool { return o.knows(w.newestID) }) {
		w.changeTopology(at, w.addMissing)
	}
}

// knows reports whether the topology of s has the site with the given id.
func (s *site) knows(id graph.SiteID) bool {
	return topology.Find(s.state().Site.GetTopology(), id) != nil
}

// drop begins to drop a predicate at all sites.
func (w *simulation) drop(at *site) {
	w.changeTopology(at, func(d *topology.Document) error {
		d.Dropping = append(d.Dropping, oldPredicate)
		return nil
	})
}

// checkDropped checks that no site has the dropped predicate.
func (w *simulation) checkDropped() {
	w.Helper()
	for _, s := range w.sites {
		retry(w.T, "dropping a predicate at "+s.name(), func() (any, error) {
			st, err := s.zero.State(w.Context())
			if err == nil && (len(st.Site.Topology.Dropping) > 0 ||
				slices.ContainsFunc(st.Tablets, func(t *pb.Tablet) bool { return schema.PredicateOf(t.Predicate) == oldPredicate })) {
				err = fmt.Errorf("it is still there, with the topology %v", st.Site.Topology)
			}
			return nil, err
		})
	}
}

// disturb cuts or restores a link, or crashes an Alpha.
func (w *simulation) disturb() {
	a, b := w.sites[w.rng.IntN(len(w.sites))], w.sites[w.rng.IntN(len(w.sites))]
	switch w.rng.IntN(4) {
	case 0:
		w.net.setCut(a.id, b.id, a != b)
	case 1:
		w.net.heal()
	default:
		a.crash(w.rng)
	}
	time.Sleep(time.Duration(w.rng.IntN(1000)) * time.Millisecond)
}
