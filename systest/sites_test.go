//go:build systest

package systest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/netfault"
)

// testSite is a cluster that exchanges changes with others through a simulated network.
type testSite struct {
	*Dragg  // the database, or the first Alpha of a cluster with several nodes
	name    string
	client  *Client
	clients []*Client // one for each Alpha
	nodes   []*Node   // nodes of a cluster with several nodes; otherwise empty
}

// siteTest has the sites of a test and the network between them. sites[i] has the id i+1.
type siteTest struct {
	*testing.T
	ctx   context.Context
	bin   string
	dir   string
	net   *netfault.Network
	sites []*testSite
	// options has further lines for the topology.
	options string
}

func newSiteTest(t *testing.T) *siteTest {
	t.Helper()
	ctx := guarded(t)
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	w := &siteTest{T: t, ctx: ctx, bin: bin, dir: t.TempDir(), net: netfault.New(ctx)}
	t.Cleanup(func() {
		if err := w.net.Close(); err != nil {
			t.Error(err)
		}
	})
	return w
}

// join returns the environment of the processes of a site, which connect to other sites through the simulated network.
func (w *siteTest) join(name string) []string {
	w.Helper()
	url, err := w.net.Join(name)
	if err != nil {
		w.Fatal(err)
	}
	return []string{"HTTPS_PROXY=" + url, "NO_PROXY=", "no_proxy=", "DRAGG_MAX_HISTORY_DISK=99"}
}

// add starts a database that can become the next site.
func (w *siteTest) add(args ...string) *testSite {
	w.Helper()
	name := fmt.Sprint("site", len(w.sites)+1)
	s := &testSite{name: name, Dragg: &Dragg{Bin: w.bin, Data: filepath.Join(w.dir, name), Args: args, Env: w.join(name)}}
	if err := s.Start(w.ctx); err != nil {
		w.Fatal(err)
	}
	w.Cleanup(func() {
		_ = s.Kill() // fails if the test has stopped it
		w.logEnd(name, s.Log())
	})
	w.publish(s)
	return s
}

// addCluster starts a cluster of one Zero and two groups that can become the next site.
func (w *siteTest) addCluster() (*testSite, *Cluster) {
	w.Helper()
	name := fmt.Sprint("site", len(w.sites)+1)
	c, err := NewCluster(w.bin, filepath.Join(w.dir, name), 1, 2, 1)
	if err != nil {
		w.Fatal(err)
	}
	env := w.join(name)
	for _, n := range c.Nodes() {
		n.Env = env
	}
	s := &testSite{name: name, Dragg: c.Alphas[0].Dragg, clients: runCluster(w.T, c), nodes: c.Nodes()}
	w.publish(s)
	return s, c
}

func (w *siteTest) publish(s *testSite) {
	w.Helper()
	w.net.Publish(s.name, s.name+".dragg.test:7080", fmt.Sprint("127.0.0.1:", 7080+s.offset))
	if s.clients == nil {
		s.clients = []*Client{connect(w.T, s.Dragg)}
	}
	s.client = s.clients[0]
	w.sites = append(w.sites, s)
}

// logEnd logs the last output of a process if the test has failed.
func (w *siteTest) logEnd(name, log string) {
	if strings.Contains(log, "panic") {
		w.Errorf("%s panicked", name)
	}
	if w.Failed() {
		lines := strings.Split(log, "\n")
		w.Logf("%s:\n%s", name, strings.Join(lines[max(0, len(lines)-25):], "\n"))
	}
}

// topology returns a file with the first n sites.
func (w *siteTest) topology(n int) string {
	w.Helper()
	text := "sites:\n"
	for i, s := range w.sites[:n] {
		text += fmt.Sprintf("  - {id: %d, name: %s, address: [\"%s.dragg.test:7080\"]}\n", i+1, s.name, s.name)
	}
	file := filepath.Join(w.dir, "sites.yaml")
	if err := os.WriteFile(file, []byte(text+w.options), 0o600); err != nil {
		w.Fatal(err)
	}
	return file
}

// command runs dragg site at a site.
func (w *siteTest) command(s *testSite, args ...string) (string, error) {
	port := s
	if len(s.nodes) > 0 {
		port = &testSite{Dragg: s.nodes[0].Dragg}
	}
	return runDragg(w.T, append(append([]string{"site"}, args...), "--port-offset", fmt.Sprint(port.offset))...)
}

// apply connects the first n sites with a command that it runs at site s. It reports whether another site has received
// the topology.
func (w *siteTest) apply(s *testSite, n int) (isShared bool) {
	w.Helper()
	file := w.topology(n)
	await.Until(w.T, "dragg site apply", func() error {
		out, err := w.command(s, "apply", file, "--site", s.name)
		if err != nil {
			return fmt.Errorf("%w\n%s", err, out)
		}
		isShared = !strings.Contains(out, "No other site has the new topology yet")
		return nil
	})
	return isShared
}

// query returns the response of a site, or the error as text.
func (s *testSite) query(ctx context.Context, q string) string {
	ctx, cancel := context.WithTimeout(ctx, await.Limit)
	defer cancel()
	r, err := s.client.API.Query(ctx, &api.Request{Query: q, ReadOnly: true})
	if err != nil {
		return err.Error()
	}
	return string(r.Json)
}

// write commits N-Quads at a site.
func (w *siteTest) write(s *testSite, set, del string) {
	w.Helper()
	await.Until(w.T, "a write at "+s.name, func() error {
		_, err := s.client.API.Query(w.ctx, &api.Request{
			Mutations: []*api.Mutation{{SetNquads: []byte(set), DelNquads: []byte(del)}}, CommitNow: true,
		})
		return err
	})
}

// want waits until each of the sites returns the JSON response want to the query q.
func (w *siteTest) want(q, want string, sites ...*testSite) {
	w.Helper()
	for _, s := range sites {
		await.Until(w.T, s.name, func() error {
			if got := s.query(w.ctx, q); got != want {
				return fmt.Errorf("%s\ngot  %s\nwant %s", q, got, want)
			}
			return nil
		})
	}
}

// same waits until the other sites return the same response to a query as the first one.
func (w *siteTest) same(q string, first *testSite, others ...*testSite) {
	w.Helper()
	w.want(q, first.query(w.ctx, q), others...)
}

// eventuallyPrints waits until a command at a site prints a text.
func (w *siteTest) eventuallyPrints(s *testSite, text string, args ...string) {
	w.Helper()
	await.Until(w.T, text, func() error {
		out, err := w.command(s, args...)
		if err != nil || !strings.Contains(out, text) {
			return fmt.Errorf("%v\n%s", err, out)
		}
		return nil
	})
}

// people queries the data that all sites share in TestSites.
const people = `{ q(func: type(Person), orderasc: name) { uid dgraph.type name name@de born tags friend @facets { name } ~friend { name } } }`

// Three sites take writes and hold the same data. Of two concurrent writes, the later one wins everywhere. Operations after which
// the sites would differ are refused.
func TestSites(t *testing.T) {
	t.Parallel() // the test mostly waits
	w := newSiteTest(t)
	a, b, c := w.add(), w.add(), w.add()
	alter(t, a.client.Dgraph, &api.Operation{Schema: `
		name: string @index(exact, term) @lang .
		born: datetime @index(year) .
		tags: [string] @index(exact) .
		friend: [uid] @reverse @count .
		ssn: string @index(exact) .
		email: string .
		type Person {
			name
			born
			tags
			friend
		}`})
	w.write(a, `
		_:ann <name> "Ann" .
		_:ann <name> "Anna"@de .
		_:ann <born> "1990-05-01" .
		_:ann <tags> "x" .
		_:ann <tags> "y" .
		_:ann <ssn> "123" .
		_:ann <friend> _:bob (since=2001) .
		_:ann <dgraph.type> "Person" .
		_:bob <name> "Bob" .
		_:bob <dgraph.type> "Person" .`, "")
	alter(t, c.client.Dgraph, &api.Operation{Schema: "old: string ."})
	w.options = "homes: {email: site1}\nstay: [ssn]\n"
	w.apply(a, 3)

	t.Log("site2 copies the data, and site3 is refused until it is empty")
	w.same(people, a, b)
	w.eventuallyPrints(a, "the cluster of site site3 has data", "status")
	alter(t, c.client.Dgraph, &api.Operation{DropAll: true})
	w.same(people, a, c)
	w.want(`{ q(func: has(ssn)) { ssn } }`, `{"q":[]}`, b, c)

	t.Log("writes at each site reach the others, with their indexes")
	uid := map[string]string{}
	for _, name := range []string{"Ann", "Bob"} {
		got := b.query(w.ctx, fmt.Sprintf(`{ q(func: eq(name, %q)) { uid } }`, name))
		uid[name] = "<" + strings.Split(got, `"`)[5] + ">"
	}
	w.write(b, uid["Bob"]+` <friend> _:cid (since=2002, close=true) .
		_:cid <name> "Cid" .
		_:cid <name> "Zyd"@de .
		_:cid <tags> "z" .
		_:cid <dgraph.type> "Person" .`, uid["Ann"]+` <tags> "x" .`)
	w.write(c, uid["Ann"]+` <born> "1991-01-01" .`, uid["Ann"]+` <name@de> * .`)
	w.want(`{
		term(func: anyofterms(name@de, "zyd")) { name }
		gone(func: eq(tags, "x")) { name }
		left(func: eq(tags, ["y", "z"]), orderasc: name) { tags }
		year(func: eq(born, "1991-01-01")) { name name@de }
		from(func: eq(name, "Cid")) { ~friend @facets { name } }
		count(func: eq(count(friend), 1), orderasc: name) { name }
	}`, `{"term":[{"name":"Cid"}],"gone":[],"left":[{"tags":["y"]},{"tags":["z"]}],"year":[{"name":"Ann"}],`+
		`"from":[{"~friend":[{"name":"Bob","~friend|close":true,"~friend|since":2002}]}],"count":[{"name":"Ann"},{"name":"Bob"}]}`, a, b, c)
	w.write(c, "", uid["Bob"]+" <friend> * .\n"+uid["Ann"]+" <tags> * .")
	w.want(`{ q(func: has(tags)) { tags } p(func: has(friend)) { name } r(func: has(~friend)) { name } }`,
		`{"q":[{"tags":["z"]}],"p":[{"name":"Ann"}],"r":[{"name":"Bob"}]}`, a, b, c)

	t.Log("of two concurrent writes, the later one wins")
	for _, s := range []*testSite{b, c} {
		w.net.Set(a.name, s.name, netfault.Condition{Cut: true})
		w.net.Set(s.name, a.name, netfault.Condition{Cut: true})
	}
	w.write(a, uid["Ann"]+` <name> "early" .`, "")
	w.write(b, uid["Ann"]+` <name> "late" .`, "")
	w.net.Heal()
	w.want(`{ q(func: eq(name, ["early", "late"])) { name } }`, `{"q":[{"name":"late"}]}`, a, b, c)
	w.eventuallyPrints(c, `"early" of site site1 lost`, "conflicts")

	t.Log("what would let the sites differ is refused")
	for _, op := range []*api.Operation{{DropAll: true}, {DropOp: api.Operation_DATA}, {DropAttr: "name"}} {
		if err := b.client.Alter(w.ctx, op); err == nil || !strings.Contains(err.Error(), "other sites") {
			t.Errorf("%v: got %v, want a refusal", op, err)
		}
	}
	_, err := b.client.NewTxn().Mutate(w.ctx, &api.Mutation{SetNquads: []byte(`_:x <email> "x" .`), CommitNow: true})
	if err == nil || !strings.Contains(err.Error(), "site site1") {
		t.Errorf("a write away from the home of a predicate: got %v", err)
	}
	for _, n := range []int{1, 2} {
		if out, err := w.command(b, "apply", w.topology(n)); err == nil {
			t.Errorf("a topology with %d of three sites was accepted:\n%s", n, out)
		}
	}
	w.same(people, a, b, c)
}

// dragg site apply says if the new topology exists only at its own site, and returns as soon as the others have it.
func TestTopologyAtOneSite(t *testing.T) {
	t.Parallel()
	w, _ := twoSites(t, "name: string .", `_:n <name> "Ann" .`, "")
	a := w.sites[0]
	w.cutOff(a)
	w.options = "stay: [ssn]\n"
	if w.apply(a, 2) {
		t.Error("no warning at a site that reaches no other one")
	}
	w.eventuallyPrints(a, `"lacks_topology": true`, "status", "--json")
	w.net.Heal()
	await.Until(t, "the other site to have the topology", func() bool {
		out, err := w.command(a, "status", "--json")
		return err == nil && !strings.Contains(out, "lacks_topology")
	})
	w.eventuallyPrints(w.sites[1], "ssn", "topology")
}
