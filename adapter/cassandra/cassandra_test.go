package cassandra_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/cassandra"
	"dragg/adapter/debezium"
	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// An address needs the topics of the connector, and has no unknown option.
func TestAddress(t *testing.T) {
	for address, want := range map[string]string{
		"cassandra://ann:a%40b@a:9042,b/shop?kafka=k:9092,l/cdc&tls=true&kafka-tls=true&datacenter=east": "",
		"cassandra://a/shop":                         "topic.prefix",
		"cassandra://a/shop?kafka=k/cdc&ssl=true":    "option ssl",
		"cassandra://a/shop?kafka=k/cdc&tls=maybe":   "option tls",
		"cassandra://a/shop?kafka=k/cdc&kafka-ssl=1": "unknown option ssl",
	} {
		if _, err := cassandra.New(address, "test"); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", address, err, want)
		}
	}
}

// The adapter logs in with TLS and a password, checks the certificate, and names a missing right.
func TestLogin(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	err := errors.Join(certs.CreateCA(dir), certs.CreateCA(other), certs.CreateNode(dir, []string{"127.0.0.1"}, time.Hour))
	key, err1 := os.ReadFile(dir + "/node.key")
	cert, err2 := os.ReadFile(dir + "/node.crt")
	if err := errors.Join(err, err1, err2, os.WriteFile(dir+"/both.pem", append(key, cert...), 0o600),
		os.WriteFile(dir+"/password", []byte("secret\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	c := servers.StartCassandra(t, "authenticator: PasswordAuthenticator", "authorizer: CassandraAuthorizer",
		fmt.Sprintf("client_encryption_options: {enabled: true, optional: true, keystore: %s/both.pem, truststore: %[1]s/ca.crt, "+
			"ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}}", dir))
	c.Exec(t, "CREATE TABLE a (id int PRIMARY KEY) WITH cdc = true", "CREATE TABLE b (id int PRIMARY KEY) WITH cdc = true",
		"CREATE ROLE ann WITH LOGIN = true AND PASSWORD = 'secret'", "GRANT SELECT ON a TO ann")
	for _, one := range []struct{ name, ca, table, wantErr string }{
		{"permitted table", dir, "a", ""},
		{"missing right", dir, "b", "SELECT permission"},
		{"other authority", other, "a", "certificate"},
	} {
		t.Run(one.name, func(t *testing.T) {
			db, err := cassandra.New(fmt.Sprintf("cassandra://ann@%s/shop?kafka=%[1]s/cdc&password-file=%s/password&ca=%s/ca.crt", c.Address, dir, one.ca), "test")
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			if _, err = db.Tables(t.Context()); err == nil {
				_, err = db.Plan(t.Context(), []string{one.table}, "")
			}
			switch {
			case one.wantErr == "" && err != nil:
				t.Errorf("got %v, want no error", err)
			case !strings.Contains(fmt.Sprint(err), one.wantErr):
				t.Errorf("got %v, want an error with %q", err, one.wantErr)
			}
		})
	}
}

// cluster has Cassandra, its connector and Kafka. The tests share it, because it starts slowly.
type cluster struct {
	*servers.Cassandra
	kafka *servers.Kafka
}

// only is a database with the tables of one test.
type only struct {
	*cassandra.Database
	tables []string
}

func (o only) Tables(ctx context.Context) ([]adapter.Table, error) {
	all, err := o.Database.Tables(ctx)
	return slices.DeleteFunc(all, func(t adapter.Table) bool { return !slices.Contains(o.tables, t.Name) }), err
}

func (c *cluster) opener(tables ...string) adaptertest.Open {
	return func(name string, _ []adapter.Table) (adapter.Database, error) {
		db, err := cassandra.New("cassandra://"+c.Address+"/shop?kafka="+c.kafka.Address+"/cdc", name)
		return only{db, tables}, err
	}
}

func (c *cluster) pair(t *testing.T, table string) *adaptertest.Pair {
	return adaptertest.NewPair(t, embedded.ForTest(t).Connect(t), table, c.opener(table))
}

func (c *cluster) awaitValue(t *testing.T, query, want string) {
	t.Helper()
	await.Until(t, query, func() error {
		var got string
		err := c.Session.Query(query).ScanContext(t.Context(), &got)
		if err == nil && got != want {
			err = fmt.Errorf("got %s, want %s", got, want)
		}
		return err
	})
}

// The adapters work with a real node, the real connector and a real broker.
func TestCassandra(t *testing.T) {
	c := &cluster{kafka: servers.StartKafka(t), Cassandra: servers.StartCassandra(t)}
	const columns = " (p int, c int, v text, tags set<text>, l list<int>, PRIMARY KEY (p, c)) WITH cdc = true"
	c.Exec(t, "CREATE TABLE direct"+columns, "CREATE TABLE topics"+columns+" AND CLUSTERING ORDER BY (c DESC)", "CREATE TABLE written"+columns,
		"CREATE TABLE interrupted"+columns, "CREATE TABLE neighbors"+columns,
		"CREATE TABLE chosen (id uuid PRIMARY KEY, v text, at timestamp) WITH cdc = true", "CREATE TABLE unlogged_rows (id int PRIMARY KEY)",
		"CREATE TABLE counted (id int PRIMARY KEY, n counter) WITH cdc = true", "CREATE TYPE address (city text)",
		"CREATE TABLE pairs (p int, c int, v text, t tuple<int, text>, s text STATIC, PRIMARY KEY (p, c)) WITH cdc = true",
		"CREATE TABLE typed (id int PRIMARY KEY, a list<frozen<address>>) WITH cdc = true")
	c.StartDebezium(t, c.kafka) // it can miss the first changes of a table that is created later
	t.Run("cases", func(t *testing.T) {
		for name, test := range map[string]func(*testing.T){
			"direct": c.testDirect, "topics": c.testTopics, "writes": c.testWrites, "types": c.testTypes,
			"interrupted": c.testInterrupted, "neighbors": c.testNeighbors,
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				test(t)
			})
		}
	})
	t.Run("drawn", func(t *testing.T) {
		adaptertest.Run(t, adaptertest.Subject{
			Dialect: dialect, Store: store{c.Cassandra}, Graph: embedded.ForTest(t).Connect(t),
			Open: c.opener("ledger", "t0", "t1", "t2", "t3", "t4"),
		})
	})
}

func (c *cluster) fill(t *testing.T, table string) {
	for p := 1; p <= 2; p++ {
		for n := 1; n <= 4; n++ {
			c.Exec(t, fmt.Sprintf("INSERT INTO %s (p, c, v, tags) VALUES (%d, %d, '%[2]d%[3]d', {'x'})", table, p, n))
		}
	}
}

func awaitRows(p *adaptertest.Pair, table string, values ...string) {
	var rows []string
	for _, v := range values {
		rows = append(rows, `{"v":"`+v+`"}`)
	}
	p.Await(fmt.Sprintf(`{ q(func: has(%s.v), orderasc: %[1]s.key) { v: %[1]s.v } }`, table), `{"q":[`+strings.Join(rows, ",")+`]}`)
}

// checkDeletions tests that the deletions of partitions and ranges arrive, and that values expire, also across a restart of the adapter.
func (c *cluster) checkDeletions(t *testing.T, p *adaptertest.Pair, table string) {
	awaitRows(p, table, "11", "12", "13", "14", "21", "22", "23", "24")
	p.Stop()
	c.Exec(t, "DELETE FROM "+table+" WHERE p = 1", "DELETE FROM "+table+" WHERE p = 2 AND c > 1 AND c <= 3",
		"INSERT INTO "+table+" (p, c, v) VALUES (1, 9, '19')")
	p.Start()
	awaitRows(p, table, "19", "21", "24")
	p.Await(fmt.Sprintf(`{ q(func: has(%s.key)) { count(uid) } }`, table), `{"q":[{"count":3}]}`)
	c.Exec(t, "UPDATE "+table+" USING TTL 20 SET v = 'brief' WHERE p = 2 AND c = 1", "UPDATE "+table+" SET v = 'later' WHERE p = 2 AND c = 4")
	p.Await(fmt.Sprintf(`{ q(func: eq(%s.key, "2,4")) { v: %[1]s.v } }`, table), `{"q":[{"v":"later"}]}`)
	p.Stop()
	p.Start()
	awaitRows(p, table, "19", "later")
}

func (c *cluster) testDirect(t *testing.T) {
	c.fill(t, "direct")
	p := c.pair(t, "direct")
	p.Start()
	c.checkDeletions(t, p, "direct")
	c.Exec(t, "UPDATE direct SET tags = tags + {'z'} WHERE p = 2 AND c = 4")
	p.Await(`{ q(func: eq(direct.key, "2,4")) { n: count(direct.tags) } }`, `{"q":[{"n":2}]}`)
	p.AwaitEqual()
	c.Exec(t, "TRUNCATE direct")
	awaitRows(p, "direct")
}

// testTopics follows only the topics, with the address kafka://.
func (c *cluster) testTopics(t *testing.T) {
	c.fill(t, "topics")
	open := func(_ string, described []adapter.Table) (adapter.Database, error) {
		return debezium.New("kafka://"+c.kafka.Address+"/cdc", described)
	}
	await.Until(t, "the topic", func() bool {
		db, _ := open("", nil)
		tables, _ := db.Tables(t.Context())
		return slices.ContainsFunc(tables, func(t adapter.Table) bool { return t.Name == "shop.topics" && len(t.Key) > 0 })
	})
	p := adaptertest.NewPair(t, embedded.ForTest(t).Connect(t), "topics", open)
	maps.DeleteFunc(p.Mapping.Tables, func(name string, _ *adapter.TableMapping) bool { return name != "shop.topics" })
	p.Start()
	c.checkDeletions(t, p, "topics")
	p.AwaitSetAside()
}

// testTypes tests the types that Run does not draw, and changes of a table.
func (c *cluster) testTypes(t *testing.T) {
	c.Exec(t, "INSERT INTO pairs (p, c, v, t) VALUES (1, 1, 'a', (1, 'x'))", "INSERT INTO pairs (p, s) VALUES (2, 'only static')")
	p := c.pair(t, "pairs")
	p.Start()
	c.Exec(t, "UPDATE pairs SET v = 'b', t = (2, 'y'), s = 's' WHERE p = 1 AND c = 1")
	p.Await(`{ q(func: has(pairs.key)) { pairs.t } }`, `{"q":[{"pairs.t":"[2, \"y\"]"}]}`)
	c.Exec(t, "ALTER TABLE pairs ADD n int", "UPDATE pairs SET v = 'c', n = 1 WHERE p = 1 AND c = 1")
	awaitRows(p, "pairs", "c")
	c.Exec(t, "ALTER TABLE pairs DROP t")
	c.Exec(t, "UPDATE pairs SET v = 'd' WHERE p = 1 AND c = 1")
	awaitRows(p, "pairs", "d") // the adapter compares the table, because the connector may fail to read a change next to ALTER TABLE
	c.Exec(t, "UPDATE pairs SET v = 'e' WHERE p = 1 AND c = 1")
	awaitRows(p, "pairs", "e")
}

func (c *cluster) testWrites(t *testing.T) {
	for _, name := range []string{"unlogged_rows", "counted", "typed"} {
		if m := c.pair(t, name).Mapping; len(m.Tables) > 0 {
			t.Errorf("table %s is proposed, although the connector does not report its changes", name)
		}
	}
	c.Exec(t, "INSERT INTO written (p, c, v, l) VALUES (1, 1, 'a', [3, 1, 1, 2])", "INSERT INTO written (p, c, v) VALUES (1, 2, 'b') USING TTL 9000")
	p := adaptertest.NewPair(t, embedded.ForTest(t).Connect(t), "written", c.opener("written", "chosen"))
	p.Start()
	const first, second = `n as var(func: eq(written.key, "1,1"))`, `n as var(func: eq(written.key, "1,2"))`
	p.Mutate(first, `uid(n) <written.l> "9" .`, "")
	c.awaitValue(t, "SELECT toJson(l) FROM written WHERE p = 1 AND c = 1", "[3, 1, 1, 2, 9]")
	p.Mutate(second, `uid(n) <written.v> "c" .`, "")
	c.awaitValue(t, "SELECT v FROM written WHERE p = 1 AND c = 2", "c")
	c.awaitValue(t, "SELECT toJson(TTL(v) / 5000) FROM written WHERE p = 1 AND c = 2", "1")
	p.Mutate(first, `uid(n) <written.l> "5000000000" .`, "")
	p.AwaitSetAside("written 1,1 database")
	p.Mutate(first, "", `uid(n) <written.l> "5000000000" .`)
	p.AwaitSetAside()
	p.Mutate(first, `uid(n) <written.key> "7,1" .`+"\n"+`uid(n) <written.p> "7" .`, "")
	c.awaitValue(t, "SELECT toJson(l) FROM written WHERE p = 7", "[3, 1, 1, 2, 9]")
	c.awaitValue(t, "SELECT toJson(count(*)) FROM written WHERE p = 1", "1")
	p.Mutate("", `_:n <dgraph.type> "chosen" .`+"\n"+`_:n <chosen.v> "new" .`, "")
	c.awaitValue(t, "SELECT v FROM chosen", "new")
	c.Exec(t, "INSERT INTO chosen (id, v) VALUES ("+uuid("a")+", 'first')")
	p.Mutate("", fmt.Sprintf("_:n <dgraph.type> \"chosen\" .\n_:n <chosen.id> %q .\n_:n <chosen.v> \"second\" .", uuid("A")), "")
	p.AwaitSetAside("chosen " + uuid("A") + " database")
	c.awaitValue(t, "SELECT v FROM chosen WHERE id = "+uuid("a"), "first")
	p.Await(fmt.Sprintf("{ q(func: eq(chosen.id, %q)) { chosen.v } }", uuid("a")), `{"q":[{"chosen.v":"first"}]}`)
	p.Mutate(fmt.Sprintf("n as var(func: eq(chosen.id, %q))", uuid("A")), "", "uid(n) * * .")
	p.AwaitSetAside()
	p.Mutate(`n as var(func: has(chosen.v))`, `uid(n) <chosen.at> "1970-01-01T00:00:00.001Z" .`, "")
	c.awaitValue(t, "SELECT toJson(at) FROM chosen WHERE id = "+uuid("a"), `"1970-01-01 00:00:00.001Z"`)
	p.AwaitEqual()

	t.Log("the later write wins, also if the adapter was stopped")
	p.Stop()
	p.Mutate(second, `uid(n) <written.v> "graph" .`, "")
	c.Exec(t, "UPDATE written SET v = 'database' WHERE p = 1 AND c = 2", "UPDATE written SET v = 'database' WHERE p = 7 AND c = 1")
	p.Mutate(`n as var(func: eq(written.key, "7,1"))`, `uid(n) <written.v> "graph" .`, "")
	p.Mutate(second, `uid(n) <written.l> "4" .`, "") // it does not make the write of v later
	p.Start()
	c.awaitValue(t, "SELECT toJson(l) FROM written WHERE p = 1 AND c = 2", "[4]")
	c.awaitValue(t, "SELECT v FROM written WHERE p = 1 AND c = 2", "database")
	c.awaitValue(t, "SELECT v FROM written WHERE p = 7", "graph")
	awaitRows(p, "written", "database", "graph")
}

func uuid(digit string) string { return strings.Repeat(digit, 8) + "-0000-4000-8000-000000000000" }

var dialect = adaptertest.Dialect{
	Int: adaptertest.Type{Name: "int", Graph: "int"}, Text: adaptertest.Type{Name: "text", Graph: "string"},
	Types: []adaptertest.Type{
		{Name: "tinyint", Graph: "int", IsKey: true, Values: []string{"-128", "0", "1", "127"}, Odd: []string{"200"}},
		{Name: "bigint", Graph: "int", IsKey: true, Values: []string{"-9223372036854775808", "0", "9007199254740993"}},
		{Name: "varint", Graph: "bigfloat", Values: []string{"1", "123456789012345678901234567890"}, Odd: []string{"1.5"}},
		{Name: "decimal", Graph: "bigfloat", IsKey: true, Values: []string{"0.1", "2.25", "123456789012345678901234567890.123456789"}},
		{Name: "float", Graph: "float", Values: []string{"0.1", "3.4e+38"}, Odd: []string{"0.123456789012"}, Unstorable: []string{"NaN"}},
		{Name: "double", Graph: "float", Values: []string{"0.30000000000000004", "1e+300"}, Unstorable: []string{"NaN", "Infinity"}},
		{Name: "boolean", Graph: "bool", Values: []string{"true", "false"}},
		{Name: "date", Graph: "datetime", IsKey: true, Values: []string{"1969-12-31", "2024-02-29", "9999-12-31"}, Odd: []string{"2020-06-01T00:30:00+02:00"}},
		{Name: "timestamp", Graph: "datetime", IsKey: true, Values: []string{"2020-06-01T12:00:00Z", "1969-12-31T23:59:59.999Z"}, Odd: []string{"2020-06-01T12:00:00.1234+02:00"}},
		{Name: "time", Graph: "string", IsKey: true, Values: []string{"00:00:00.000000000", "23:59:59.500000000"}, Odd: []string{"07:05:00", "late"}},
		{Name: "duration", Graph: "string", Values: []string{"1h30m", "1y2mo"}, Odd: []string{"90m"}},
		{Name: "blob", Graph: "string", IsKey: true, Values: []string{"0x00ff", "0xffd8ffe0", "0x01"}, Odd: []string{"abc"}},
		{Name: "uuid", Graph: "string", IsKey: true, Values: []string{uuid("a"), uuid("b"), uuid("1")}, Odd: []string{uuid("D"), "none"}},
		{Name: "inet", Graph: "string", IsKey: true, Values: []string{"127.0.0.1", "127.0.0.2"}},
		{Name: "ascii", Graph: "string", Values: []string{"", "<&>\t"}, Odd: []string{"ü"}},
		{Name: "map<text, int>", Graph: "string", Values: []string{`{"a": 1, "b": 2}`}, Odd: []string{`{"b":1,"a":2}`, "{"}},
		{Name: "frozen<list<frozen<list<int>>>>", Graph: "string", Values: []string{"[[1, 2], [3]]"}},
		{Name: "list<int>", Graph: "int", IsList: true, Values: []string{"3", "1", "2"}, Odd: []string{"5000000000"}},
		{Name: "set<text>", Graph: "string", IsList: true, Values: []string{"null", `a "b", \c`, "{}"}},
	},
	HasCombinedKeys: true,
}

// store is an adaptertest.Store.
type store struct{ *servers.Cassandra }

func (s store) Create(ctx context.Context, tables []adaptertest.Table) error {
	for _, t := range tables {
		text := "CREATE TABLE " + t.Name + " ("
		for _, c := range t.Columns {
			text += c.Name + " " + c.Type.Name + ", "
		}
		if err := s.Session.Query(text + "PRIMARY KEY (" + strings.Join(t.Key, ", ") + ")) WITH cdc = true").ExecContext(ctx); err != nil {
			return err
		}
	}
	return nil
}

func isJSON(t *adaptertest.Type) bool { return !t.IsList && strings.Contains(t.Name, "<") }

func (s store) Write(ctx context.Context, tables []adaptertest.Table, rows []adapter.Row) error {
	for _, r := range rows {
		t := tables[slices.IndexFunc(tables, func(t adaptertest.Table) bool { return t.Name == r.Table })]
		values := map[string]any{}
		for _, c := range t.Columns {
			switch v, ok := r.Values[c.Name]; {
			case !ok:
			case v.Null:
				values[c.Name] = nil
			case c.Type.IsList:
				values[c.Name] = v.List
			case isJSON(c.Type):
				values[c.Name] = json.RawMessage(v.Text)
			default:
				values[c.Name] = v.Text
			}
		}
		var where []string
		var args []any
		for i, name := range t.Key {
			text, _ := json.Marshal(r.Key[i])
			values[name], where, args = r.Key[i], append(where, name+" = fromJson(?)"), append(args, string(text))
		}
		text, _ := json.Marshal(values)
		query := s.Session.Query("INSERT INTO "+t.Name+" JSON ? DEFAULT UNSET", string(text))
		if r.Op == adapter.Delete {
			query = s.Session.Query("DELETE FROM "+t.Name+" WHERE "+strings.Join(where, " AND "), args...)
		}
		if err := query.ExecContext(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (s store) Rows(ctx context.Context, t *adaptertest.Table) (out []map[string]adapter.Value, err error) {
	found := s.Session.Query("SELECT JSON * FROM " + t.Name).IterContext(ctx)
	for text := ""; found.Scan(&text); {
		var fields map[string]json.RawMessage
		if err := json.Unmarshal([]byte(text), &fields); err != nil {
			return nil, err
		}
		row := map[string]adapter.Value{}
		for _, c := range t.Columns {
			textOf := func(raw json.RawMessage) string {
				text := string(raw)
				_ = json.Unmarshal(raw, &text) // other values stay as they are
				if c.Type.Name == "timestamp" {
					return adapter.Column{Type: "datetime"}.Normal(strings.Replace(text, " ", "T", 1))
				}
				return text
			}
			v := adapter.Value{Text: textOf(fields[c.Name]), Null: string(fields[c.Name]) == "null"}
			var list []json.RawMessage
			_ = json.Unmarshal(fields[c.Name], &list) // it may be no list
			for _, raw := range list {
				v.List = append(v.List, textOf(raw))
			}
			row[c.Name] = v
		}
		out = append(out, row)
	}
	return out, found.Close()
}
