//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/admin"
	"dragg/internal/await"
	"dragg/internal/netfault"
	"dragg/internal/ports"
)

// cutOff separates a site from all others.
func (w *siteTest) cutOff(s *testSite) {
	for _, other := range w.sites {
		w.net.Set(s.name, other.name, netfault.Condition{Cut: true})
		w.net.Set(other.name, s.name, netfault.Condition{Cut: true})
	}
}

// twoSites starts two sites with a schema and a graph node, whose uid it returns. options has further lines for the topology.
func twoSites(t *testing.T, schema, quads, options string) (w *siteTest, uid string) {
	t.Helper()
	w = newSiteTest(t)
	w.options = options
	a, b := w.add(), w.add()
	alter(t, a.client.Dgraph, &api.Operation{Schema: schema})
	resp, err := a.client.API.Query(w.ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}, CommitNow: true})
	if err != nil {
		t.Fatal(err)
	}
	w.apply(a, 2)
	uid = resp.Uids["n"]
	w.want(fmt.Sprintf(`{ q(func: uid(%s)) { uid } n(func: has(dgraph.site.state)) { count(uid) } }`, uid),
		fmt.Sprintf(`{"q":[{"uid":%q}],"n":[{"count":2}]}`, uid), a, b)
	return w, "<" + uid + ">"
}

// Counters and sets keep the additions of both sites. If both sites create the same unique value, both graph nodes remain, and
// dragg site conflicts reports them.
func TestSiteCounters(t *testing.T) {
	t.Parallel() // the test mostly waits
	w, uid := twoSites(t, `
		likes: int @crdt(counter) @index(int) .
		size: float @crdt(gcounter) .
		tags: [string] @crdt(orset) @index(exact) .
		friend: [uid] @crdt(orset) @reverse .
		email: string @unique @index(exact) .`, `
		_:n <likes> "10" .
		_:n <tags> "x" .
		_:n <friend> _:m (since=1999) .`, "")
	a, b := w.sites[0], w.sites[1]
	const all = `{ q(func: ge(likes, 0)) { likes size tags friend @facets { n: count(~friend) } } }`
	w.want(all, `{"q":[{"likes":10,"tags":["x"],"friend":[{"n":1,"friend|since":1999}]}]}`, a, b)
	w.cutOff(a)
	w.write(a, uid+` <likes> "11" .`+"\n"+uid+` <size> "1.5" .`, "")
	w.write(a, `_:a <email> "ann@example.com" .`, "")
	w.write(b, `_:b <email> "ann@example.com" .`, "")
	w.write(a, "", uid+` <tags> "x" .`+"\n"+uid+` <friend> * .`)
	w.write(b, uid+` <likes> "13" .`+"\n"+uid+` <size> "2" .`+"\n"+uid+` <tags> "x" .`+"\n"+uid+` <tags> "y" .`, "")
	if _, err := b.client.API.Query(w.ctx, &api.Request{
		Mutations: []*api.Mutation{{SetNquads: []byte(uid + ` <size> "1" .`)}}, CommitNow: true,
	}); err == nil || !strings.Contains(err.Error(), "only grows") {
		t.Errorf("a growing counter was decreased: %v", err)
	}
	w.net.Heal()
	for _, s := range w.sites {
		await.Until(t, s.name, func() error {
			got := s.query(w.ctx, all)
			for _, part := range []string{`"likes":14`, `"size":3.5`, `"x"`, `"y"`} {
				if !strings.Contains(got, part) || strings.Contains(got, "friend") {
					return fmt.Errorf("got %s, want %s and no friend", got, part)
				}
			}
			return nil
		})
	}
	w.want(`{ q(func: eq(email, "ann@example.com")) { count(uid) } }`, `{"q":[{"count":2}]}`, a, b)
	w.eventuallyPrints(a, "but must be unique", "conflicts")
}

// A site can join through a link to another new site. It receives the data that this site has just copied.
func TestSiteChain(t *testing.T) {
	t.Parallel() // the test mostly waits
	w := newSiteTest(t)
	w.options = "links: [[site1, site2], [site2, site3]]\n"
	a, b, c := w.add(), w.add(), w.add()
	w.write(a, `_:ann <name> "Ann" .`, "")
	began := time.Now()
	w.apply(a, 3)
	w.want(`{ q(func: has(name)) { name } }`, `{"q":[{"name":"Ann"}]}`, b, c)
	t.Logf("the last site has joined after %v", time.Since(began))
}

// Sites that cannot reach each other exchange their changes through Kafka, even after the broker was unavailable.
func TestSitesThroughKafka(t *testing.T) { eachBroker(t, testSitesThroughKafka) }

func testSitesThroughKafka(t *testing.T, b *broker) {
	w := newSiteTest(t)
	topology := "sites:\n"
	for i, name := range []string{"site1", "site2"} {
		address := "kafka://" + b.address() + "/" + name
		w.add("--insecure", "--site-address", address)
		topology += fmt.Sprintf("  - {id: %d, name: %s, address: [%q]}\n", i+1, name, address)
	}
	first, second := w.sites[0], w.sites[1]
	w.write(first, `_:ann <name> "Ann" .`, "")
	file := filepath.Join(w.dir, "sites.yaml")
	if err := os.WriteFile(file, []byte(topology), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := w.command(first, "apply", file, "--site", "site1"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	w.want(`{ q(func: has(name)) { name } }`, `{"q":[{"name":"Ann"}]}`, second)
	b.stop()
	w.write(first, `_:bob <old> "Bob" .`, "")
	w.write(second, `_:cid <new> "Cid" .`, "")
	b.start()
	w.want(`{ q(func: has(old)) { old } p(func: has(new)) { new } }`, `{"q":[{"old":"Bob"}],"p":[{"new":"Cid"}]}`, first, second)
}

// A site that restarts with an older copy of its data is removed. The other site keeps the changes that it had received before.
func TestSiteWithOldData(t *testing.T) {
	t.Parallel() // the test mostly waits
	w, _ := twoSites(t, "name: string @index(exact) .", `_:n <name> "first" .`, "home: site2\n")
	a, b := w.sites[0], w.sites[1]
	restart := func(data string) {
		w.must(b.Kill())
		if data != "" {
			w.must(os.RemoveAll(b.Data))
			w.must(os.CopyFS(b.Data, os.DirFS(data)))
		}
		w.must(b.Start(w.ctx))
	}
	w.must(b.Kill())
	old := filepath.Join(w.dir, "old")
	w.must(os.CopyFS(old, os.DirFS(b.Data)))
	w.must(b.Start(w.ctx))
	w.write(b, `_:n <name> "second" .`, "")
	w.want(`{ q(func: eq(name, "second")) { name } }`, `{"q":[{"name":"second"}]}`, a)
	restart("")
	w.write(b, `_:n <name> "third" .`, "")
	w.want(`{ q(func: eq(name, "third")) { name } }`, `{"q":[{"name":"third"}]}`, a)
	if out, err := w.command(a, "status"); err != nil || strings.Contains(out, "removed") {
		t.Fatalf("a site that only restarts was removed: %v\n%s", err, out)
	}
	w.cutOff(b)
	restart(old)
	w.eventuallyPrints(b, "unresponsive", "status") // the links are running, but no other site has noticed the old copy yet
	w.must(b.Kill())
	w.net.Heal()
	w.must(b.Start(w.ctx))
	w.eventuallyPrints(a, "removed", "status")
	w.eventuallyPrints(b, "removed", "status")
	w.write(a, `_:n <name> "fourth" .`, "") // site1 is the home of all predicates now
	w.want(`{ q(func: has(name), orderasc: name) { name } }`,
		`{"q":[{"name":"first"},{"name":"fourth"},{"name":"second"},{"name":"third"}]}`, a)
}

// A site that is removed while clients write first sends every acknowledged write to the other site. The other site then becomes
// the home of predicates whose home was the removed site, and accepts writes of them.
func TestRemoveSite(t *testing.T) {
	t.Parallel() // the test mostly waits
	w, _ := twoSites(t, "name: string @index(exact) .\nfinal: string .", `_:n <name> "first" .`, "homes: {final: site2}\n")
	a, b := w.sites[0], w.sites[1]
	for _, pair := range [][2]string{{a.name, b.name}, {b.name, a.name}} {
		w.net.Set(pair[0], pair[1], netfault.Condition{Delay: 100 * time.Millisecond})
	}
	var writers sync.WaitGroup
	var written atomic.Int64
	for range 8 {
		writers.Go(func() {
			for w.ctx.Err() == nil {
				switch err := b.set(w.ctx, `_:n <name> "last" .`); {
				case err == nil:
					written.Add(1)
				case strings.Contains(err.Error(), "removed"):
					return
				}
			}
		})
	}
	await.Until(t, "writes", func() bool { return written.Load() > 100 })
	if out, err := w.command(a, "remove", "site2"); err != nil || !strings.Contains(out, "only site1 takes writes of predicate final") {
		t.Fatalf("%v\n%s", err, out)
	}
	writers.Wait()
	w.eventuallyPrints(a, "removed", "status")
	w.eventuallyPrints(b, "removed", "status")
	want := fmt.Sprintf(`{"q":[{"count":%d}]}`, written.Load())
	if got := a.query(w.ctx, `{ q(func: eq(name, "last")) { count(uid) } }`); written.Load() == 0 || got != want {
		t.Errorf("the other site has %s, want %s", got, want)
	}
	w.write(a, `_:n <final> "x" .`, "")
}

// If two sites define a predicate as an edge and as a value, the exchange stops until one of them follows the advice in the status.
func TestSiteDefinitionsDiffer(t *testing.T) {
	t.Parallel() // the test mostly waits
	w, uid := twoSites(t, "name: string .", `_:n <name> "x" .`, "")
	a, b := w.sites[0], w.sites[1]
	w.cutOff(b)
	alter(t, a.client.Dgraph, &api.Operation{Schema: "p: int ."})
	w.write(a, uid+` <p> "5" .`, "")
	alter(t, b.client.Dgraph, &api.Operation{Schema: "p: uid ."})
	w.write(b, uid+" <p> "+uid+" .", "")
	w.net.Heal()
	for _, s := range w.sites {
		w.eventuallyPrints(s, "Change the schema of one site", "status")
	}
	w.write(b, "", uid+" <p> * .")
	alter(t, b.client.Dgraph, &api.Operation{Schema: "p: int ."})
	w.write(b, uid+` <name> "y" .`, "")
	w.want(`{ q(func: has(p)) { p name } }`, `{"q":[{"p":5,"name":"y"}]}`, a, b)
}

// A predicate is dropped at all sites, including a site that was cut off. Afterwards, it can be used again.
func TestSiteDrop(t *testing.T) {
	t.Parallel() // the test mostly waits
	w, uid := twoSites(t, "name: string .\nold: string @index(exact) .", `_:n <old> "x" .`, "")
	a, b := w.sites[0], w.sites[1]
	w.cutOff(b)
	w.write(b, uid+` <old> "y" .`, "")
	if out, err := w.command(a, "drop", "old"); err != nil || !strings.Contains(out, "drop predicate old") {
		t.Fatalf("%v\n%s", err, out)
	}
	await.Until(t, "a refused write", func() error {
		if got := a.set(w.ctx, uid+` <old> "z" .`); got == nil || !strings.Contains(got.Error(), "is being dropped") {
			return fmt.Errorf("got %v", got)
		}
		return nil
	})
	w.net.Heal()
	w.want(`schema(pred: [old]) { type }`, `{}`, a, b)
	await.Until(t, "the end of the drop", func() error { return a.set(w.ctx, uid+` <old> "new" .`) })
	w.want(`{ q(func: has(old)) { old } }`, `{"q":[{"old":"new"}]}`, a, b)
}

// set commits N-Quads once.
func (s *testSite) set(ctx context.Context, quads string) error {
	_, err := s.client.API.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}, CommitNow: true})
	return err
}

// If most sites do not reach the home of a predicate, another site becomes its home. The old home learns of this when it is
// connected again.
func TestSiteHome(t *testing.T) {
	t.Parallel()
	w := newSiteTest(t)
	w.options = "homes: {email: site1}\n"
	a, b, c := w.add(), w.add(), w.add()
	alter(t, a.client.Dgraph, &api.Operation{Schema: "email: string @index(exact) ."})
	w.apply(a, 3)
	w.write(a, `_:n <email> "first" .`, "")
	w.want(`{ q(func: has(email)) { email } }`, `{"q":[{"email":"first"}]}`, b, c)
	w.want(`{ q(func: has(dgraph.site.state)) { count(uid) } }`, `{"q":[{"count":3}]}`, a)
	if err := b.set(w.ctx, `_:n <email> "x" .`); err == nil || !strings.Contains(err.Error(), "home") {
		t.Errorf("a write away from the home: %v", err)
	}
	w.cutOff(a)
	began := time.Now()
	await.Until(t, "a refusal by the isolated home", func() error {
		if err := a.set(w.ctx, `_:n <name> "x" .`); err != nil {
			t.Errorf("the isolated site refuses a predicate without a home: %v", err)
		}
		if err := a.set(w.ctx, `_:n <email> "first" .`); err == nil || !strings.Contains(err.Error(), "majority") {
			return fmt.Errorf("got %v", err)
		}
		return nil
	})
	t.Logf("the old home refuses writes after %v", time.Since(began).Round(time.Second))
	if b.set(w.ctx, `_:n <email> "early" .`) == nil || c.set(w.ctx, `_:n <email> "early" .`) == nil {
		t.Error("two sites were the home at the same time")
	}
	await.Until(t, "a new home", func() error {
		if b.set(w.ctx, `_:n <email> "second" .`) == nil {
			return nil
		}
		return c.set(w.ctx, `_:n <email> "second" .`)
	})
	t.Logf("the home moved after %v", time.Since(began).Round(time.Second))
	out, err := w.command(a, "status", "--json")
	var status admin.Sites
	if err == nil {
		err = json.Unmarshal([]byte(out), &status)
	}
	if err != nil || len(status.Progress) != 2 || status.Progress[1].Waiting == 0 || status.Progress[1].Error == "" {
		t.Errorf("status of the isolated site: %v\n%s", err, out)
	}
	w.net.Heal()
	w.want(`{ q(func: eq(email, ["second", "early"])) { email } }`, `{"q":[{"email":"second"}]}`, a, b, c)
	await.Until(t, "a refusal by the old home", func() error {
		if err := a.set(w.ctx, `_:n <email> "third" .`); err == nil || !strings.Contains(err.Error(), "home") {
			return fmt.Errorf("got %v", err)
		}
		return nil
	})
}

// A site that was away for longer than the others keep their history must not bring back data that they have deleted. The others continue.
// After an operator has removed the site, it refuses writes.
func TestSiteAwayForTooLong(t *testing.T) {
	t.Parallel()
	w := newSiteTest(t)
	short := []string{"--txn-abort-after", "2s", "--max-history", "4s"}
	a, b, c := w.add(short...), w.add(short...), w.add(short...)
	w.write(a, "_:n <tags> \"x\" .\n_:n <tags> \"y\" .", "")
	alter(t, a.client.Dgraph, &api.Operation{Schema: "tags: [string] @index(exact) .\nname: string @index(exact) ."})
	w.apply(a, 3)
	const all = `{ q(func: has(tags)) { tags } }`
	w.same(all, a, b, c)
	w.write(b, `_:n <name> "from b" .`, "")
	w.want(`{ q(func: eq(name, "from b")) { name } }`, `{"q":[{"name":"from b"}]}`, a, c)
	uid := "<" + strings.Split(a.query(w.ctx, `{ q(func: has(tags)) { uid } }`), `"`)[5] + ">"
	w.cutOff(b)
	w.write(b, uid+` <tags> "b" .`, "")
	for end := time.Now().Add(15 * time.Second); time.Now().Before(end); time.Sleep(200 * time.Millisecond) {
		w.write(a, "_:n <name> \"new\" .", uid+" <tags> * .")
	}
	w.net.Heal()
	w.eventuallyPrints(a, "was away for longer", "status")
	w.eventuallyPrints(b, "was away for longer", "status")
	if got := a.query(w.ctx, all); got != `{"q":[]}` {
		t.Errorf("deleted data is back: %s", got)
	}
	w.write(a, `_:n <name> "from a" .`, "")
	w.write(c, `_:n <name> "from c" .`, "")
	w.want(`{ q(func: eq(name, ["from a", "from c"])) { count(uid) } }`, `{"q":[{"count":2}]}`, a, c)
	d := w.add(short...) // joins as soon as the other site is removed
	w.apply(a, 4)
	if out, err := w.command(a, "remove", "site2", "--lost"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	await.Until(t, "a refusal by the removed site", func() error {
		if err := b.set(w.ctx, `_:n <name> "lost" .`); err == nil || !strings.Contains(err.Error(), "this site was removed") {
			return fmt.Errorf("got %v", err)
		}
		return nil
	})
	w.write(a, `_:n <name> "last" .`, "")
	w.want(`{ q(func: eq(name, ["from a", "from c", "last"])) { count(uid) } }`, `{"q":[{"count":3}]}`, a, c, d)
}

// The backup of a site can be restored into a new cluster. New sites can join this cluster, although they have the ids of the old
// sites.
func TestRestoreSite(t *testing.T) {
	t.Parallel()
	w, _ := twoSites(t, "name: string @index(exact) .", `_:n <name> "Ann" .`, "")
	dir := filepath.Join(t.TempDir(), "backup")
	if out, err := runDragg(t, "backup", "--to", dir, "--alpha", w.sites[0].GRPC()); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	restored := newSiteTest(t)
	a, b := restored.add(), restored.add()
	if out, err := runDragg(t, "restore", "--from", dir, "--alpha", a.GRPC()); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	restored.apply(a, 2)
	restored.write(a, `_:m <name> "Bob" .`, "")
	restored.want(`{ q(func: eq(name, ["Ann", "Bob"]), orderasc: name) { name } }`, `{"q":[{"name":"Ann"},{"name":"Bob"}]}`, a, b)
	restored.write(b, `_:m <name> "Cid" .`, "")
	restored.want(`{ q(func: eq(name, "Cid")) { name } }`, `{"q":[{"name":"Cid"}]}`, a, b)
}

// startService runs a service and returns its address.
func startService(t *testing.T, command func(address string) *exec.Cmd) string {
	t.Helper()
	address := ports.Address(t)
	cmd := command(address)
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // fails if the process has ended
		_ = cmd.Wait()         // returns that it was killed
	})
	await.Until(t, "the service", func() bool {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			err = conn.Close()
		}
		return err == nil
	})
	return address
}

// A resolver, which is a service of the user, decides conflicts between sites.
func TestSiteResolver(t *testing.T) {
	t.Parallel() // the test mostly waits
	bin := filepath.Join(t.TempDir(), "resolver")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", bin, "../examples/resolver").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	address := startService(t, func(address string) *exec.Cmd { return exec.Command(bin, "--listen", address) })
	checkResolver(t, address, "7", "5", "7")
}

// The resolver in examples/resolver-js joins both values.
func TestSiteResolverInJavaScript(t *testing.T) {
	longOnly(t, "installs packages with npm")
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("..", "examples", "resolver-js"))); err != nil {
		t.Fatal(err)
	}
	install := exec.CommandContext(t.Context(), "npm", "install", "--no-package-lock", "--no-audit", "--no-fund", "--ignore-scripts")
	install.Dir = dir
	if out, err := install.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	proto, err := filepath.Abs(filepath.Join("..", "protos", "resolver", "resolver.proto"))
	if err != nil {
		t.Fatal(err)
	}
	address := startService(t, func(address string) *exec.Cmd {
		cmd := exec.Command("node", "resolver.js", address)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "RESOLVER_PROTO="+proto)
		return cmd
	})
	checkResolver(t, address, "tea", "coffee", "coffee / tea")
}

// checkResolver lets two sites write a value at the same time. It checks that both sites then have the value that the resolver
// chooses.
func checkResolver(t *testing.T, address, early, late, want string) {
	t.Helper()
	w, uid := twoSites(t, "offer: string .", `_:n <offer> "0" .`, fmt.Sprintf("resolvers: {offer: %q}\n", address))
	a, b := w.sites[0], w.sites[1]
	w.cutOff(a)
	w.write(a, fmt.Sprintf("%s <offer> %q .", uid, early), "")
	w.write(b, fmt.Sprintf("%s <offer> %q .", uid, late), "")
	w.net.Heal()
	w.want(`{ q(func: has(offer)) { offer } }`, fmt.Sprintf(`{"q":[{"offer":%q}]}`, want), a, b)
}
