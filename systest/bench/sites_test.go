//go:build systest

package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/admin"
	"dragg/cluster/topology"
	"dragg/internal/netfault"
	"dragg/systest"
)

// siteRig has databases that replicate to one another through a network with latency.
type siteRig struct {
	b       *testing.B
	network *netfault.Network
	sites   []*systest.Dragg
}

const siteLatency = 80 * time.Millisecond // round trip

func siteName(i int) string { return fmt.Sprint("site", i+1) }

func newSiteRig(b *testing.B, n int) *siteRig {
	b.Helper()
	r := &siteRig{b: b, network: netfault.New(context.Background())}
	b.Cleanup(func() { must(b, r.network.Close()) })
	for range n {
		r.add()
	}
	r.apply()
	return r
}

// add starts a database that can become a site.
func (r *siteRig) add() {
	r.b.Helper()
	bin, err := systest.Binary(2)
	must(r.b, err)
	name := siteName(len(r.sites))
	proxy, err := r.network.Join(name)
	must(r.b, err)
	d := &systest.Dragg{Bin: bin, Data: filepath.Join(r.b.TempDir(), name), Env: []string{"HTTPS_PROXY=" + proxy}}
	must(r.b, d.Start(context.Background()))
	r.b.Cleanup(func() { _ = d.Kill() }) // fails if it has ended
	r.sites = append(r.sites, d)
	r.network.Publish(name, name+".dragg.test:7080", d.NodeAddress())
	r.connect(false)
}

// connect sets the latency between the sites. If cutLast is true, it also cuts the links of the last site.
func (r *siteRig) connect(cutLast bool) {
	for i := range r.sites {
		for j := range r.sites {
			last := len(r.sites) - 1
			r.network.Set(siteName(i), siteName(j), netfault.Condition{Delay: siteLatency / 2, Cut: cutLast && (i == last || j == last)})
		}
	}
}

// apply connects all sites, and waits until they have joined.
func (r *siteRig) apply() {
	r.b.Helper()
	d := topology.Document{}
	for i := range r.sites {
		d.Sites = append(d.Sites, topology.Site{ID: uint32(i + 1), Name: siteName(i), Address: []string{siteName(i) + ".dragg.test:7080"}})
	}
	text, err := json.Marshal(d)
	must(r.b, err)
	req, err := http.NewRequest(http.MethodPut, r.sites[0].ZeroHTTP()+"/v1/topology?site="+siteName(0), bytes.NewReader(text))
	must(r.b, err)
	req.Header.Set("Content-Type", "application/json")
	resp, err := http.DefaultClient.Do(req)
	must(r.b, err)
	must(r.b, resp.Body.Close())
	if resp.StatusCode != http.StatusOK {
		r.b.Fatalf("connecting the sites: %s", resp.Status)
	}
	for i, s := range r.sites {
		await(r.b, siteName(i), func() bool {
			var state admin.Sites
			resp, err := http.Get(s.ZeroHTTP() + "/v1/topology")
			if err != nil {
				return false
			}
			defer func() { _ = resp.Body.Close() }()
			return json.NewDecoder(resp.Body).Decode(&state) == nil && state.Joined
		})
	}
}

// count returns the number of graph nodes with a name at a site.
func count(b *testing.B, c *systest.Client) int {
	b.Helper()
	resp, err := c.NewReadOnlyTxn().Query(context.Background(), `{ q(func: has(name)) { n: count(uid) } }`)
	must(b, err)
	var out struct{ Q []struct{ N int } }
	must(b, json.Unmarshal(resp.Json, &out))
	if len(out.Q) == 0 {
		return 0
	}
	return out.Q[0].N
}

// BenchmarkSites measures three sites that are 80 ms apart: what the exchange costs local commits, when writes are visible at another
// site, and how fast a site catches up or joins.
func BenchmarkSites(b *testing.B) {
	ctx := context.Background()
	alone, r := start(b), newSiteRig(b, 3)
	servers := [2]*systest.Dragg{alone, r.sites[0]}
	cs := [2][]*systest.Client{clients(b, alone, 64), clients(b, r.sites[0], 64)}
	for _, c := range cs {
		must(b, c[0].Alter(ctx, &api.Operation{Schema: "name: string @index(exact) .\nage: int @index(int) .\nemail: string ."}))
	}
	b.Run("commits_beside_two_sites", func(b *testing.B) { compare(b, servers, cs, 64, [2]call{commitThree, commitThree}) })
	there := clients(b, r.sites[1], 1)[0]
	await(b, "the other site", func() bool { return count(b, there) == count(b, cs[1][0]) })

	b.Run("visible_elsewhere", func(b *testing.B) {
		var seen latencies
		for i := range 100 {
			name := fmt.Sprint("seen", i)
			_, err := cs[1][0].NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`_:x <name> "` + name + `" .`), CommitNow: true})
			must(b, err)
			began := time.Now()
			for {
				resp, err := there.NewReadOnlyTxn().Query(ctx, `{ q(func: eq(name, "`+name+`")) { uid } }`)
				must(b, err)
				if len(resp.Json) > len(`{"q":[]}`) {
					break
				}
			}
			seen.add(time.Since(began))
			time.Sleep(time.Duration(i%10) * 10 * time.Millisecond)
		}
		seen.report(b, "delay")
	})

	const nodes = 100_000 // with two values each
	b.Run("catching_up", func(b *testing.B) {
		last := clients(b, r.sites[2], 1)[0]
		before := count(b, last)
		r.connect(true)
		seed(b, cs[1][0], nodes)
		target := count(b, cs[1][0])
		r.connect(false)
		began := time.Now()
		await(b, "the last site", func() bool { return count(b, last) == target })
		b.ReportMetric(float64(2*(target-before))/time.Since(began).Seconds(), "values/s")
	})
	b.Run("joining", func(b *testing.B) {
		values := 3*count(b, cs[1][0]) - nodes // commitThree writes three values for a graph node, and seed two
		r.add()
		began := time.Now()
		r.apply()
		b.ReportMetric(float64(values)/time.Since(began).Seconds(), "values/s")
	})
}
