//go:build systest

package systest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/jackc/pgx/v5"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/servers"
)

const shop = `
	CREATE TABLE customer (id serial PRIMARY KEY, name text NOT NULL, born date, tags text[], seen timestamptz DEFAULT '2026-01-01',
		invited_by int REFERENCES customer);
	CREATE TABLE product (sku text PRIMARY KEY, title text, price numeric(8,2), sold boolean);
	CREATE TABLE purchase (id bigserial PRIMARY KEY, customer_id int NOT NULL REFERENCES customer, note text);
	CREATE TABLE item (purchase_id bigint REFERENCES purchase, sku text REFERENCES product, quantity int, PRIMARY KEY (purchase_id, sku));
	INSERT INTO customer (name, born, tags) VALUES ('Ann', '1990-05-01', '{"b \"c"}'), ('Bob', NULL, NULL);
	UPDATE customer SET invited_by = 1 WHERE id = 2;
	INSERT INTO product VALUES ('tea', 'Green tea', 4.50, true), ('cup', 'Cup', 12, false);
	INSERT INTO purchase (customer_id, note) VALUES (2, 'first');
	INSERT INTO item VALUES (1, 'tea', 3), (1, 'cup', 1);`

// otherDatabase is a server of another database system, whose data an adapter exchanges with the graph.
type otherDatabase interface {
	Address() string
	Exec(statements string)
	Query(q string) string
	Start()
	Kill()
}

// adapterTest has a Dragg database, a shop in another database, and an adapter that keeps both equal.
type adapterTest struct {
	testing.TB
	ctx     context.Context
	db      *Dragg
	client  *Client
	shop    otherDatabase
	mapping string
	adapter *exec.Cmd
	log     bytes.Buffer
}

// newAdapterGraph returns a test with only the graph.
func newAdapterGraph(t testing.TB) *adapterTest {
	t.Helper()
	return newAdapterGraphOf(t, &Dragg{})
}

// newAdapterGraphOf is like newAdapterGraph for a database with further flags, which it starts.
func newAdapterGraphOf(t testing.TB, db *Dragg) *adapterTest {
	t.Helper()
	ctx := guarded(t)
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	db.Bin, db.Data = bin, t.TempDir()
	a := &adapterTest{TB: t, ctx: ctx, db: db}
	if err := a.db.Start(ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = a.db.Kill() })
	a.client = connect(t, a.db)
	a.mapping = filepath.Join(t.TempDir(), "shop.yaml")
	t.Cleanup(func() {
		if mapping, _ := os.ReadFile(a.mapping); t.Failed() {
			t.Logf("mapping:\n%s\nadapter:\n%s", mapping, a.log.String())
		}
	})
	return a
}

func newAdapterTest(t testing.TB, other otherDatabase, statements string) *adapterTest {
	t.Helper()
	a := newAdapterGraph(t)
	a.propose(other, statements)
	a.start()
	return a
}

// propose creates tables in the other database, and writes their mapping file.
func (a *adapterTest) propose(other otherDatabase, statements string) {
	a.Helper()
	a.shop = other
	a.shop.Exec(statements)
	out, err := runDragg(a.TB, "adapter", "init", a.shop.Address(), "--name", "shop")
	if err != nil {
		a.Fatalf("%v\n%s", err, out)
	}
	if err := os.WriteFile(a.mapping, []byte(out), 0o600); err != nil {
		a.Fatal(err)
	}
}

// start starts the adapter.
func (a *adapterTest) start(flags ...string) {
	a.Helper()
	a.adapter = exec.Command(a.db.Bin, append([]string{"adapter", "run", a.mapping, "--port-offset", fmt.Sprint(a.db.offset)}, flags...)...)
	a.adapter.Stdout, a.adapter.Stderr = &a.log, &a.log
	if err := a.adapter.Start(); err != nil {
		a.Fatal(err)
	}
	a.Cleanup(a.kill)
}

func (a *adapterTest) kill() {
	_ = a.adapter.Process.Kill()
	_ = a.adapter.Wait()
}

// want waits until the query q returns the JSON response want.
func (a *adapterTest) want(q, want string) {
	a.Helper()
	await.Until(a.TB, q, func() error {
		r, err := a.client.API.Query(a.ctx, &api.Request{Query: q, ReadOnly: true})
		if err == nil && string(r.Json) != want {
			err = fmt.Errorf("got  %s\nwant %s", r.Json, want)
		}
		return err
	})
}

// wantRow waits until the SQL query q returns the text want.
func (a *adapterTest) wantRow(q, want string) {
	a.Helper()
	await.Until(a.TB, q, func() error {
		if got := a.shop.Query(q); got != want {
			return fmt.Errorf("got  %s\nwant %s", got, want)
		}
		return nil
	})
}

func (a *adapterTest) mutate(set, del string) map[string]string {
	a.Helper()
	r, err := a.client.API.Query(a.ctx, &api.Request{
		Mutations: []*api.Mutation{{SetNquads: []byte(set), DelNquads: []byte(del)}}, CommitNow: true,
	})
	if err != nil {
		a.Fatal(err)
	}
	return r.Uids
}

// A PostgreSQL database is copied into the graph. After that, each side receives the changes of the other one.
func TestAdapter(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), shop)
	a.want(`{ q(func: eq(purchase.id, 1)) { purchase.note purchase.customer { customer.name customer.invited_by { customer.name customer.tags customer.born } }
		item(orderasc: product.sku) @facets { product.title product.price product.sold } } }`,
		`{"q":[{"purchase.note":"first","purchase.customer":{"customer.name":"Bob","customer.invited_by":{"customer.name":"Ann",`+
			`"customer.tags":["b \"c"],"customer.born":"1990-05-01T00:00:00Z"}},"item":[{"product.title":"Cup","product.price":12,"product.sold":false,`+
			`"item|quantity":1},{"product.title":"Green tea","product.price":4.5,"product.sold":true,"item|quantity":3}]}]}`)

	t.Log("changes of the database reach the graph")
	a.shop.Exec(`UPDATE customer SET name = 'Anna', tags = '{c}' WHERE id = 1; DELETE FROM item WHERE sku = 'cup'; DELETE FROM product WHERE sku = 'cup';
		UPDATE item SET quantity = 5; INSERT INTO customer (name, invited_by) VALUES ('Cid', 2); UPDATE customer SET invited_by = NULL WHERE id = 2`)
	a.want(`{ c(func: has(customer.id), orderasc: customer.id) { customer.name customer.tags customer.invited_by { customer.name } }
		p(func: has(product.sku)) { product.sku ~item @facets { purchase.note } } }`,
		`{"c":[{"customer.name":"Anna","customer.tags":["c"]},{"customer.name":"Bob"},{"customer.name":"Cid","customer.invited_by":{"customer.name":"Bob"}}],`+
			`"p":[{"product.sku":"tea","~item":[{"purchase.note":"first","~item|quantity":5}]}]}`)

	t.Log("changes of the graph reach the database")
	r, err := a.client.API.Query(a.ctx, &api.Request{ReadOnly: true, Query: `{ tea(func: eq(product.sku, "tea")) { uid } bob(func: eq(customer.id, 2)) { uid } }`})
	var found struct{ Tea, Bob []struct{ UID string } }
	if err == nil {
		err = json.Unmarshal(r.Json, &found)
	}
	if err != nil {
		t.Fatal(err)
	}
	bob, tea := found.Bob[0].UID, found.Tea[0].UID
	a.mutate(fmt.Sprintf(`<%s> <customer.name> "Bobby" .
		<%s> <product.price> "5.25" .
		_:dee <dgraph.type> "customer" .
		_:dee <customer.name> "Dee" .
		_:dee <customer.invited_by> <%s> .
		_:p <dgraph.type> "purchase" .
		_:p <purchase.customer> _:dee .
		_:p <item> <%s> (quantity=7) .`, bob, tea, bob, tea), "")
	a.wantRow(`SELECT string_agg(c.name || coalesce(' by ' || i.name, '') || coalesce(' bought ' || quantity || ' for ' || price, ''), ', ' ORDER BY c.id)
		FROM customer c LEFT JOIN customer i ON c.invited_by = i.id LEFT JOIN purchase p ON p.customer_id = c.id
		LEFT JOIN item ON purchase_id = p.id LEFT JOIN product USING (sku)`,
		"Anna, Bobby bought 5 for 5.25, Cid by Bobby, Dee by Bobby bought 7 for 5.25")
	a.want(`{ q(func: eq(customer.id, 4)) { customer.name customer.seen } }`, `{"q":[{"customer.name":"Dee","customer.seen":"2026-01-01T00:00:00Z"}]}`)

	t.Log("truncated tables are empty in the graph")
	a.shop.Exec("TRUNCATE purchase, item; INSERT INTO purchase (id, customer_id) VALUES (100, 4)")
	a.want(`{ p(func: has(purchase.id)) { purchase.id purchase.customer { customer.name } } i(func: has(item)) { uid } }`,
		`{"p":[{"purchase.id":100,"purchase.customer":{"customer.name":"Dee"}}],"i":[]}`)
}

// If the database fails during the first copy, the adapter begins the copy again.
func TestAdapterCopyAgain(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), "CREATE TABLE n (id int PRIMARY KEY); INSERT INTO n SELECT generate_series(1, 30000)")
	await.Until(t, "the first rows", func() error {
		r, err := a.client.API.Query(a.ctx, &api.Request{Query: "{ q(func: has(n.id), first: 1) { uid } }", ReadOnly: true})
		if err == nil && !bytes.Contains(r.Json, []byte("uid")) {
			err = fmt.Errorf("got %s", r.Json)
		}
		return err
	})
	a.shop.Kill()
	time.Sleep(1500 * time.Millisecond) // long enough for the adapter to try to connect and fail
	a.shop.Start()
	a.want("{ q(func: has(adapter.position)) { count(uid) } n(func: has(n.id)) { count(uid) } }", `{"q":[{"count":1}],"n":[{"count":30000}]}`)
	if log := a.log.String(); !strings.Contains(log, "tries again") {
		t.Errorf("the copy was complete before the database failed:\n%s", log)
	}
}

// While the database is unavailable, the graph gets a row, and then a reference from this row to a newer one. The database receives
// both rows and the reference when it is available again.
func TestAdapterOutage(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), shop)
	a.want(`{ q(func: has(adapter.position)) { count(uid) } }`, `{"q":[{"count":1}]}`) // the first copy is complete
	a.shop.Kill()
	create := func(name string) string {
		return "<" + a.mutate(fmt.Sprintf("_:n <dgraph.type> \"customer\" .\n_:n <customer.id> \"%d\" .\n_:n <customer.name> %q .", 100+len(name), name), "")["n"] + ">"
	}
	first := create("Eve")
	time.Sleep(1500 * time.Millisecond) // long enough for the adapter to try to write the row and fail
	a.mutate(first+" <customer.invited_by> "+create("Fritz")+" .", "")
	a.shop.Start()
	a.wantRow("SELECT string_agg(c.name, ' by ' ORDER BY c.id) FROM customer c WHERE id > 100 AND (SELECT invited_by FROM customer WHERE id = 103) = 105",
		"Eve by Fritz")
}

// The graph and a MariaDB database exchange changes like the graph and PostgreSQL in TestAdapter. Types of MariaDB are converted.
func TestAdapterMariaDB(t *testing.T) {
	t.Parallel() // the test mostly waits
	testMySQLShop(t, servers.StartMariaDB(t))
}

// TestAdapterMySQL is TestAdapterMariaDB for MySQL. The gate has the tests of adapter/mysql instead.
func TestAdapterMySQL(t *testing.T) {
	longOnly(t, "it starts two more servers")
	for _, version := range []string{"8", "9"} {
		t.Run(version, func(t *testing.T) { testMySQLShop(t, servers.StartMySQL(t, version)) })
	}
}

func testMySQLShop(t *testing.T, server *servers.MySQL) {
	t.Helper()
	a := newAdapterTest(t, server, `
		CREATE TABLE customer (id int unsigned AUTO_INCREMENT PRIMARY KEY, name varchar(50) NOT NULL, level enum('new', 'old') DEFAULT 'new',
			active tinyint(1), seen datetime(3), balance decimal(10,2), invited_by int unsigned, FOREIGN KEY (invited_by) REFERENCES customer (id));
		CREATE TABLE product (sku varchar(20) PRIMARY KEY, title text);
		CREATE TABLE likes (customer_id int unsigned, sku varchar(20), stars int, PRIMARY KEY (customer_id, sku),
			FOREIGN KEY (customer_id) REFERENCES customer (id), FOREIGN KEY (sku) REFERENCES product (sku));
		INSERT INTO customer (name, active, seen, balance) VALUES ('Ann', 1, '2026-01-02 03:04:05.5', 1.50);
		INSERT INTO product VALUES ('tea', 'Grüner Tee');
		INSERT INTO likes VALUES (1, 'tea', 4)`)
	const all = `{ q(func: has(customer.id), orderasc: customer.id) { customer.name customer.level customer.active customer.seen customer.balance
		customer.invited_by { customer.name } likes @facets { product.title } } }`
	a.want(all, `{"q":[{"customer.name":"Ann","customer.level":"new","customer.active":true,"customer.seen":"2026-01-02T03:04:05.5Z","customer.balance":1.5,`+
		`"likes":[{"product.title":"Grüner Tee","likes|stars":4}]}]}`)
	a.shop.Exec(`INSERT INTO customer (name, invited_by, level) VALUES ('Bob', 1, 'old'); UPDATE customer SET active = 0, seen = NULL WHERE id = 1; DELETE FROM likes`)
	a.want(all, `{"q":[{"customer.name":"Ann","customer.level":"new","customer.active":false,"customer.balance":1.5},`+
		`{"customer.name":"Bob","customer.level":"old","customer.invited_by":{"customer.name":"Ann"}}]}`)
	cid := a.mutate(`_:c <dgraph.type> "customer" .
		_:c <customer.name> "Cid" .
		_:c <customer.active> "true" .
		_:c <customer.seen> "2026-05-06T07:08:09+02:00" .`, "")["c"]
	a.wantRow("SELECT group_concat(name, ' ', level, ' ', coalesce(active, '-'), ' ', coalesce(seen, '-') ORDER BY id) FROM customer",
		"Ann new 0 -,Bob old - -,Cid new 1 2026-05-06 05:08:09.000")
	a.want(`{ q(func: eq(customer.id, 3)) { customer.level } }`, `{"q":[{"customer.level":"new"}]}`)
	a.shop.Exec("INSERT INTO likes VALUES (2, 'tea', 5); TRUNCATE TABLE likes; INSERT INTO likes VALUES (3, 'tea', 1)")
	a.want(`{ q(func: has(likes)) { customer.id } }`, `{"q":[{"customer.id":3}]}`)

	t.Log("after a restart, the adapter recognizes its own writes behind other transactions")
	rename := func(name string) {
		a.mutate(fmt.Sprintf("<%s> <customer.name> %q .", cid, name), "")
	}
	a.shop.Exec("CREATE TABLE other (id int PRIMARY KEY); INSERT INTO other VALUES (1)")
	rename("Cyd")
	a.wantRow("SELECT name FROM customer WHERE id = 3", "Cyd")
	a.kill()
	rename("Sid")
	a.start()
	a.wantRow("SELECT name FROM customer WHERE id = 3", "Sid")
	a.shop.Exec("UPDATE customer SET name = 'Anna' WHERE id = 1")
	a.want(`{ q(func: has(customer.id), orderasc: customer.id) { customer.name } }`, `{"q":[{"customer.name":"Anna"},{"customer.name":"Bob"},{"customer.name":"Sid"}]}`)
}

// The plugin in examples/plugin-ts passes the tests of dragg adapter check, and its notes become graph nodes.
func TestPluginInTypeScript(t *testing.T) {
	longOnly(t, "installs packages with npm")
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("..", "examples", "plugin-ts"))); err != nil {
		t.Fatal(err)
	}
	install := exec.CommandContext(t.Context(), "npm", "install", "--no-package-lock", "--no-audit", "--no-fund", "--ignore-scripts")
	install.Dir = dir
	if out, err := install.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	proto, err := filepath.Abs(filepath.Join("..", "protos", "dataplane", "dataplane.proto"))
	if err != nil {
		t.Fatal(err)
	}
	var notes io.WriteCloser
	address := startService(t, func(address string) *exec.Cmd {
		cmd := exec.Command("node", "--import", "tsx", "notes.ts", address)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "DATAPLANE_PROTO="+proto)
		if notes, err = cmd.StdinPipe(); err != nil {
			t.Fatal(err)
		}
		return cmd
	})
	if out, err := runDragg(t, "adapter", "check", "grpc://"+address, "note"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	a := newAdapterTest(t, plugin{"grpc://" + address}, "")
	if _, err := fmt.Fprintln(notes, "buy tea"); err != nil {
		t.Fatal(err)
	}
	a.want(`{ q(func: has(note.id)) { note.id note.text } }`, `{"q":[{"note.id":1,"note.text":"buy tea"}]}`)
	a.mutate(`_:n <dgraph.type> "note" .
		_:n <note.text> "buy milk" .`, "")
	a.want(`{ q(func: has(note.id), orderasc: note.id) { note.id note.text } }`, `{"q":[{"note.id":1,"note.text":"buy tea"},{"note.id":2,"note.text":"buy milk"}]}`)
}

// plugin is a database behind a plugin that is already running, at the given address.
type plugin struct{ address string }

func (p plugin) Address() string   { return p.address }
func (plugin) Exec(string)         {}
func (plugin) Query(string) string { return "" }
func (plugin) Start()              {}
func (plugin) Kill()               {}

// rows returns all data of the shop as text, from the database and from the graph.
func (a *adapterTest) rows() (database, graph string, err error) {
	database = a.shop.Query(`SELECT coalesce(json_agg(r ORDER BY r->>'k'), '[]') FROM (
		SELECT json_build_object('k', 'c' || id, 'name', name, 'born', born, 'tags', array_length(tags, 1), 'by', invited_by) FROM customer UNION ALL
		SELECT json_build_object('k', 'p' || id, 'note', note, 'by', customer_id) FROM purchase UNION ALL
		SELECT json_build_object('k', 'i' || purchase_id || sku, 'n', quantity) FROM item UNION ALL
		SELECT json_build_object('k', 't' || sku, 'title', title, 'price', price::float8) FROM product) AS all_rows (r)`)
	r, err := a.client.API.Query(a.ctx, &api.Request{ReadOnly: true, Query: `{
		c(func: has(customer.id)) { k: customer.id name: customer.name born: customer.born tags: customer.tags by: customer.invited_by { k: customer.id } }
		p(func: has(purchase.id)) { k: purchase.id note: purchase.note by: purchase.customer { k: customer.id } item @facets { k: product.sku } }
		t(func: has(product.sku)) { k: product.sku title: product.title price: product.price }
	}`})
	if err != nil {
		return "", "", err
	}
	type node struct {
		K                 any
		Name, Born, Title any
		Note              any
		Tags              []string
		By                *struct{ K any }
		Price             any
		Item              []map[string]any
	}
	var found struct{ C, P, T []node }
	if err := json.Unmarshal(r.Json, &found); err != nil {
		return "", "", err
	}
	var all []map[string]any
	by := func(n node) any {
		if n.By == nil {
			return nil
		}
		return n.By.K
	}
	for _, n := range found.C {
		row := map[string]any{"k": fmt.Sprint("c", n.K), "name": n.Name, "born": n.Born, "tags": nil, "by": by(n)}
		if text, ok := n.Born.(string); ok {
			row["born"], _, _ = strings.Cut(text, "T")
		}
		if len(n.Tags) > 0 {
			row["tags"] = len(n.Tags)
		}
		all = append(all, row)
	}
	for _, n := range found.P {
		all = append(all, map[string]any{"k": fmt.Sprint("p", n.K), "note": n.Note, "by": by(n)})
		for _, i := range n.Item {
			all = append(all, map[string]any{"k": fmt.Sprint("i", n.K, i["k"]), "n": i["item|quantity"]})
		}
	}
	for _, n := range found.T {
		all = append(all, map[string]any{"k": fmt.Sprint("t", n.K), "title": n.Title, "price": n.Price})
	}
	slices.SortFunc(all, func(a, b map[string]any) int { return strings.Compare(a["k"].(string), b["k"].(string)) })
	text, err := json.Marshal(all)
	if err != nil {
		return "", "", err
	}
	var sorted []map[string]any // json.Marshal sorts the keys of maps, as in the text of the graph
	if err := json.Unmarshal([]byte(database), &sorted); err != nil {
		return "", "", fmt.Errorf("%s: %w", database, err)
	}
	again, err := json.Marshal(sorted)
	return string(again), string(text), err
}

// changeShop changes random rows in the database.
func (a *adapterTest) changeShop(rng *rand.Rand) {
	conn, err := pgx.Connect(a.ctx, a.shop.Address())
	if err != nil {
		return // the server is being restarted
	}
	defer func() { _ = conn.Close(a.ctx) }()
	for range 20 {
		n := rng.IntN(1000)
		some := fmt.Sprintf("(SELECT id FROM customer ORDER BY (id * 7919 + %d) %% 101 LIMIT 1)", n)
		_, _ = conn.Exec(a.ctx, [...]string{ // any outcome is fine
			fmt.Sprintf("INSERT INTO customer (name, invited_by) VALUES ('new%d', %s)", n, some),
			fmt.Sprintf("UPDATE customer SET name = 'd%d' WHERE id = %s", n, some),
			fmt.Sprintf("UPDATE customer SET born = '2000-01-01'::date + %d WHERE id = %s", n, some),
			fmt.Sprintf("UPDATE customer SET invited_by = %s WHERE id = 1 + %d %% 5", some, n),
			fmt.Sprintf("WITH p AS (INSERT INTO purchase (customer_id, note) VALUES (%s, 'd%d') RETURNING id) INSERT INTO item SELECT id, 'tea', %d FROM p", some, n, n),
			fmt.Sprintf("UPDATE item SET quantity = %d WHERE purchase_id = (SELECT max(purchase_id) FROM item)", n),
			"DELETE FROM item WHERE purchase_id = (SELECT min(purchase_id) FROM item)",
		}[rng.IntN(7)])
	}
}

// changeGraph changes random nodes in the graph.
func (a *adapterTest) changeGraph(rng *rand.Rand) {
	for range 20 {
		n := rng.IntN(1000)
		ctx, cancel := context.WithTimeout(a.ctx, 5*time.Second)
		_, _ = a.client.API.Query(ctx, &api.Request{ // any outcome is fine
			CommitNow: true,
			Query: fmt.Sprintf(`{ c as var(func: has(customer.id), first: 1, offset: %d) p as var(func: has(purchase.id), first: 1, offset: %d)
				t as var(func: eq(product.sku, "cup")) }`, n%9, n%7),
			Mutations: []*api.Mutation{{SetNquads: []byte([...]string{
				fmt.Sprintf(`uid(c) <customer.name> "g%d" .`, n),
				fmt.Sprintf(`uid(c) <customer.born> "1990-01-%02d" .`, 1+n%28),
				fmt.Sprintf("_:n <dgraph.type> \"customer\" .\n_:n <customer.name> \"made%d\" .\n_:n <customer.invited_by> uid(c) .", n),
				fmt.Sprintf(`uid(p) <item> uid(t) (quantity=%d) .`, n),
				fmt.Sprintf(`uid(t) <product.price> "%d.5" .`, n),
			}[rng.IntN(5)])}},
		})
		cancel()
	}
}

// No change is lost while clients change both sides, and the adapter, the database and the graph are killed. At the end, both sides
// are equal.
func TestAdapterChaos(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), shop)
	seed := seed.Of(t)
	a.want(`{ q(func: has(product.sku)) { count(uid) } }`, `{"q":[{"count":2}]}`)
	ctx, stop := context.WithCancel(a.ctx)
	defer stop()
	var writers sync.WaitGroup
	for i, change := range []func(*rand.Rand){a.changeShop, a.changeGraph} {
		writers.Go(func() {
			for rng := newRNG(seed, i); ctx.Err() == nil; {
				change(rng)
			}
		})
	}
	rng := newRNG(seed, 9)
	for range *chaosRounds {
		wait(ctx, time.Duration(rng.IntN(3000))*time.Millisecond)
		switch rng.IntN(4) {
		case 0:
			a.shop.Kill()
			a.shop.Start()
		case 1:
			if err := a.db.Kill(); err != nil {
				t.Fatal(err)
			}
			if err := a.db.Start(a.ctx); err != nil {
				t.Fatal(err)
			}
		default:
			a.kill()
			a.start()
		}
	}
	stop()
	writers.Wait()
	a.kill() // an adapter ends if the database does not respond while the adapter starts
	a.start()
	began := time.Now()
	var database, graph string
	await.Until(t, "equal data", func() (err error) {
		if database, graph, err = a.rows(); err == nil && database != graph {
			n := 0
			for n < min(len(database), len(graph)) && database[n] == graph[n] {
				n++
			}
			from := max(0, n-100)
			err = fmt.Errorf("database %.300s\ngraph    %.300s", database[from:], graph[from:])
		}
		return err
	})
	t.Logf("%d bytes of rows are equal after %v", len(database), time.Since(began).Round(time.Millisecond))
}
