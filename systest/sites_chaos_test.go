//go:build systest

package systest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/netfault"
	"dragg/internal/seed"
	"dragg/systest/siteload"
)

// siteChaos has clients that write the same data at all sites.
type siteChaos struct {
	*siteTest
	load *siteload.Load
	lost graph.SiteID // the site that was lost for good; its last writes may be missing
}

// clientOf returns a function that sends requests to a random Alpha of a site.
func (k *siteChaos) clientOf(s *testSite, rng *rand.Rand) siteload.Query {
	return func(ctx context.Context, r *api.Request) (*api.Response, error) {
		return s.clients[rng.IntN(len(s.clients))].API.Query(ctx, r)
	}
}

// run writes at a site until ctx ends.
func (k *siteChaos) run(ctx context.Context, s *testSite, id graph.SiteID, rng *rand.Rand) {
	for ctx.Err() == nil {
		k.load.Write(ctx, id, k.clientOf(s, rng), rng)
		wait(ctx, time.Duration(rng.IntN(20))*time.Millisecond)
	}
}

// watch reads at a site until ctx ends.
func (k *siteChaos) watch(ctx context.Context, s *testSite, rng *rand.Rand) {
	for ctx.Err() == nil {
		wait(ctx, 50*time.Millisecond)
		if err := k.load.Read(ctx, k.clientOf(s, rng)); err != nil {
			k.Errorf("%s returns %v", s.name, err)
		}
	}
}

// disturb injects a random fault into the network, or kills a process and starts it again.
func (k *siteChaos) disturb(ctx context.Context, rng *rand.Rand) {
	s := k.sites[rng.IntN(len(k.sites))]
	other := k.sites[rng.IntN(len(k.sites))]
	both := func(c netfault.Condition) {
		k.net.Set(s.name, other.name, c)
		k.net.Set(other.name, s.name, c)
	}
	switch rng.IntN(6) {
	case 0:
		both(netfault.Condition{Cut: true})
	case 1:
		both(netfault.Condition{Refuse: true})
	case 2:
		both(netfault.Condition{Delay: time.Duration(rng.IntN(300)) * time.Millisecond, BytesPerSecond: rng.IntN(2) * 100_000})
	case 3:
		both(netfault.Condition{})
	case 4:
		k.net.Heal()
	default:
		k.kill(ctx, s, rng)
	}
	wait(ctx, time.Duration(rng.IntN(1000))*time.Millisecond)
}

func (k *siteChaos) kill(ctx context.Context, s *testSite, rng *rand.Rand) {
	pause := time.Duration(rng.IntN(1000)) * time.Millisecond
	if len(s.nodes) == 0 {
		k.must(s.Kill())
		wait(ctx, pause)
		k.must(s.Start(k.ctx))
		return
	}
	n := s.nodes[rng.IntN(len(s.nodes))]
	k.must(n.Kill())
	wait(ctx, pause)
	k.must(n.Run())
}

func (w *siteTest) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// awaitJoined waits until a new site has the graph nodes of the others, or ctx ends.
func (k *siteChaos) awaitJoined(ctx context.Context, s *testSite) {
	for ctx.Err() == nil && !strings.Contains(s.query(ctx, `{ q(func: has(node), first: 1) { uid } }`), "0x") {
		wait(ctx, 20*time.Millisecond)
	}
}

// lose kills the second site for good, and removes it from the topology.
func (k *siteChaos) lose() {
	k.Helper()
	lost := k.sites[1]
	k.must(lost.Kill())
	k.sites = slices.Delete(k.sites, 1, 2)
	await.Until(k.T, "removing "+lost.name, func() error {
		out, err := k.command(k.sites[0], "remove", lost.name, "--lost")
		if err != nil {
			return fmt.Errorf("%w\n%s", err, out)
		}
		return nil
	})
	k.lost = 2
}

// settle waits until every site has all commits of the others.
func (k *siteChaos) settle() {
	k.Helper()
	for _, s := range k.sites {
		k.awaitJoined(k.ctx, s) // a cluster with data could not join
	}
	began := time.Now()
	for _, s := range k.sites {
		k.write(s, fmt.Sprintf(`_:m <marker> %q .`, s.name), "")
	}
	for _, s := range k.sites {
		k.want(`{ q(func: has(marker)) { count(uid) } }`, fmt.Sprintf(`{"q":[{"count":%d}]}`, len(k.sites)), s)
	}
	k.Logf("the sites exchanged their last changes within %v", time.Since(began).Round(time.Millisecond))
}

// checkEqual checks that all sites have the same data, and that the last write of each element has won.
func (k *siteChaos) checkEqual() {
	k.Helper()
	var responses []string
	for _, s := range k.sites {
		await.Until(k.T, s.name, func() error {
			resp, err := s.client.API.Query(k.ctx, &api.Request{Query: siteload.Everything, ReadOnly: true})
			if err == nil {
				responses = append(responses, string(resp.Json))
			}
			return err
		})
	}
	if err := k.load.Check(responses, k.lost); err != nil {
		k.Error(err)
	}
	k.Log(k.load)
}

// At the end, sites that write the same data are equal, and the last write of each value and edge has won, although links are cut,
// processes are killed, tablets move, a site joins and one is lost. No site ever shows a part of a transaction, or an answer
// without its question.
func TestSitesChaos(t *testing.T) {
	t.Parallel() // the test mostly waits
	seed := seed.Of(t)
	k := &siteChaos{
		siteTest: newSiteTest(t),
	}
	a := k.add("--txn-abort-after", "5s") // deletes old versions soon
	k.add()
	_, c := k.addCluster()
	alter(t, a.client.Dgraph, &api.Operation{Schema: siteload.Schema})
	var err error
	k.load, err = siteload.New(k.ctx, k.clientOf(a, newRNG(seed, 0)))
	k.must(err)
	k.apply(a, 3)

	working, stop := context.WithCancel(k.ctx)
	defer stop()
	var workers sync.WaitGroup
	work := func(s *testSite, id int) {
		for n := range 2 {
			workers.Go(func() { k.run(working, s, graph.SiteID(id), newRNG(seed, 100*id+n)) })
		}
		workers.Go(func() { k.watch(working, s, newRNG(seed, 100*id+99)) })
	}
	for i, s := range k.sites {
		k.same(`{ q(func: has(node)) { uid } }`, a, s)
		work(s, i+1)
	}
	m := &mover{z: c.Zero(), groups: []uint32{1, 2}, splitUpto: 20}
	workers.Go(func() { m.run(working, newRNG(seed, 1), time.Second, "") })
	rng, isShared := newRNG(seed, 0), true
	for i := range *chaosRounds {
		if i == *chaosRounds/2 {
			s := k.add()
			isShared = k.apply(k.sites[rng.IntN(3)], 4)
			workers.Go(func() {
				k.awaitJoined(working, s)
				work(s, 4)
			})
		}
		if i == *chaosRounds*3/4 {
			if !isShared { // dragg site apply has asked for this
				k.apply(a, 4)
			}
			k.lose()
		}
		k.disturb(working, rng)
	}
	stop()
	workers.Wait()
	k.net.Heal()
	k.settle()
	k.checkEqual()
	t.Log(m)
}
