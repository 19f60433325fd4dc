//go:build systest

package bench

import (
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/netfault"
	"dragg/systest"
)

var (
	profiles = flag.String("profiles", "", "directory into which BenchmarkCost, BenchmarkCopies and BenchmarkGrowth write profiles of the servers")
	settle   = flag.Duration("settle", time.Minute, "time of load after which BenchmarkCost measures the placement by the rebalancer")
)

const (
	costPeople = 5000
	costWindow = 500 * time.Millisecond // duration of one measurement
	costTurns  = 5                      // number of measurements of each layout
)

// costRequest is a kind of request whose cost is measured.
type costRequest struct {
	name string
	call func(w World) call
}

func costRequests() []costRequest {
	return []costRequest{
		{"by_key", func(w World) call { return askShape(points()[1], w) }},
		{"two_hops", func(w World) call { return askShape(points()[3], w) }},
		{"commit", func(World) call { return commitPerson }},
		{"upsert", func(World) call { return upsertEdge }},
	}
}

// serial makes the requests of all measurements differ.
var serial atomic.Int64

// commitPerson commits a new graph node with three values, of which one has an index.
func commitPerson(c *systest.Client, _, _ int) error {
	n := serial.Add(1)
	text := fmt.Sprintf("_:n <handle> \"new%d\" .\n_:n <karma> \"%d\" .\n_:n <email> \"m%d@example.org\" .\n", n, n, n)
	_, err := c.NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text), CommitNow: true})
	return err
}

// upsertEdge finds two people by their keys, and connects them. Concurrent requests have different people.
func upsertEdge(c *systest.Client, _, _ int) error {
	n := serial.Add(1)
	_, err := c.NewTxn().Do(context.Background(), &api.Request{
		Query: fmt.Sprintf(`{ a as var(func: eq(handle, "user%d")) b as var(func: eq(handle, "user%d")) }`,
			n%costPeople, (n*7+n/costPeople)%costPeople),
		Mutations: []*api.Mutation{{SetNquads: []byte("uid(a) <follows> uid(b) .")}}, CommitNow: true,
	})
	return err
}

// costSchema adds the predicates that only the writing requests use.
const costSchema = SocialSchema + "email: string .\nfollows: [uid] .\n"

// apart gives each of three groups one predicate of two hops and of a commit, and at least one of a read by key.
var apart = map[string]uint32{"handle": 1, "knows": 1, "name": 2, "karma": 2, "born": 2, "follows": 2, "age": 3, "email": 3}

// loaded is a deployment with the social graph.
type loaded struct {
	deployment
	name    string
	clients []*systest.Client
	world   World
}

func loadSocial(b *testing.B, name string, d deployment, data string) loaded {
	b.Helper()
	l := loaded{deployment: d, name: name, clients: d.clients(b, 64)}
	must(b, l.clients[0].Alter(context.Background(), &api.Operation{Schema: costSchema}))
	if d.groups() > 1 {
		d.place(b, apart)
	}
	runLive(b, d.alphas[0], "-f", data)
	l.world = surveyOf(b, l.clients[0], costPeople)
	return l
}

// letRebalance turns the rebalancer on, and sends all kinds of requests for the time of the flag -settle.
func (l loaded) letRebalance(b *testing.B) {
	b.Helper()
	l.setRebalancing(b, true)
	kinds := costRequests()[:2]
	runTimed(b, l.clients, *settle, func(c *systest.Client, worker, i int) error { return kinds[i%len(kinds)].call(l.world)(c, worker, i) })
	b.Logf("after %v of reads, the groups of the predicates are %v", *settle, l.placement(b))
}

// BenchmarkCost measures the processor time that all servers together need for a request of one of 64 clients. It reports the time in
// one process, and for each other layout its ratio to that time. The layouts take turns, so that other load affects all of them.
func BenchmarkCost(b *testing.B) {
	_, data := writeSocial(b, costPeople)
	all := []loaded{
		loadSocial(b, "one", deploy(b, oneProcess), data), loadSocial(b, "apart", deploy(b, threeGroups), data),
		loadSocial(b, "placed", deploy(b, threeGroups), data), loadSocial(b, "replicated", deploy(b, replicated), data),
	}
	all[2].letRebalance(b)
	for _, r := range costRequests() {
		b.Run(r.name, func(b *testing.B) {
			costs := make([][]float64, len(all))
			for turn := range 1 + costTurns {
				for i, l := range all {
					before := l.processorTime(b)
					calls := len(runTimed(b, l.clients, costWindow, r.call(l.world)))
					if turn > 0 { // the first turn fills the caches
						costs[i] = append(costs[i], float64((l.processorTime(b)-before).Microseconds())/float64(calls))
					}
				}
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(costs[0]), "one-µs")
			for i, l := range all[1:] {
				b.ReportMetric(median(costs[1+i])/median(costs[0]), l.name+"-ratio")
			}
			for _, l := range all {
				l.profile(b, r)
			}
		})
	}
}

// processorTime returns the time for which the threads of all servers have run.
func (d deployment) processorTime(b *testing.B) (total time.Duration) {
	b.Helper()
	for _, server := range d.servers() {
		threads, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", server.PID()))
		must(b, err)
		for _, path := range threads {
			text, err := os.ReadFile(path)
			must(b, err)
			ns, err := strconv.ParseInt(strings.Fields(string(text))[0], 10, 64)
			must(b, err)
			total += time.Duration(ns)
		}
	}
	return total
}

// profile writes a profile of each server under the request, if the flag -profiles is set.
func (l loaded) profile(b *testing.B, r costRequest) {
	if *profiles == "" {
		return
	}
	const seconds = 3
	var fetches sync.WaitGroup
	for i, url := range l.httpAddresses() {
		fetches.Go(func() {
			resp, err := http.Get(fmt.Sprintf("%s/debug/pprof/profile?seconds=%d", url, seconds))
			if err != nil {
				b.Error(err)
				return
			}
			defer resp.Body.Close()
			profile, err := io.ReadAll(resp.Body)
			if err == nil {
				err = os.WriteFile(filepath.Join(*profiles, fmt.Sprintf("%s-%s-%d.pprof", r.name, l.name, i)), profile, 0o600)
			}
			if err != nil {
				b.Error(err)
			}
		})
	}
	runTimed(b, l.clients, seconds*time.Second, r.call(l.world))
	fetches.Wait()
}

// BenchmarkMessages measures what requests need of the network between the nodes. With one client, it reports the latency if each message
// takes 1 ms, the number of round trips that follow one another, and the number of messages. With 64 clients, it reports the number of
// messages. Each write to a connection counts as one message, including heartbeats.
func BenchmarkMessages(b *testing.B) {
	_, data := writeSocial(b, costPeople)
	for _, layout := range []layout{threeGroups, replicated} {
		b.Run(layout.name, func(b *testing.B) {
			l := loadSocial(b, layout.name, deployOnMesh(b, layout), data)
			for _, r := range costRequests() {
				b.Run(r.name, func(b *testing.B) { l.reportMessages(b, r.call(l.world)) })
			}
		})
	}
}

func (l loaded) reportMessages(b *testing.B, request call) {
	mesh := l.cluster.Mesh
	inTurn := func(_ *systest.Client, _, i int) error { return request(l.clients[i%len(l.alphas)], 0, i) }
	measure := func(delay time.Duration, cs []*systest.Client, fn call) (latency time.Duration, messages float64) {
		for _, from := range l.cluster.Nodes() {
			for _, to := range l.cluster.Nodes() {
				mesh.Set(from.Name, to.Name, netfault.Condition{Delay: delay})
			}
		}
		before := mesh.Messages()
		times := runTimed(b, cs, 2*costWindow, fn)
		middle := slices.Clip(times[len(times)/10 : len(times)-len(times)/10]) // Alphas differ, so the median would hide some of them
		for _, t := range middle {
			latency += t / time.Duration(len(middle))
		}
		return latency, float64(mesh.Messages()-before) / float64(len(times))
	}
	const long = 6 * time.Millisecond
	measure(0, l.clients, request) // fills the caches
	_, shared := measure(0, l.clients, request)
	direct, alone := measure(0, l.clients[:1], inTurn)
	near, _ := measure(time.Millisecond, l.clients[:1], inTurn)
	far, _ := measure(long, l.clients[:1], inTurn)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(direct.Seconds()*1000, "ms")
	b.ReportMetric(near.Seconds()*1000, "ms-at-1ms")
	b.ReportMetric(float64(far-near)/float64(2*(long-time.Millisecond)), "round-trips")
	b.ReportMetric(alone, "messages-1")
	b.ReportMetric(shared, "messages-64")
}
