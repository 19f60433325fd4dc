package mysql

import (
	"fmt"
	"strings"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/internal/await"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

func opener(server *servers.MySQL) adaptertest.Open {
	return func(name string, _ []adapter.Table) (adapter.Database, error) { return New(server.Address(), name) }
}

// pair starts an adapter for all tables, with a graph.
func (f *fixture) pair() *adaptertest.Pair {
	p := adaptertest.NewPair(f.T, embedded.ForTest(f.T).Connect(f.T), "shop", opener(f.MySQL))
	p.Start()
	return p
}

func (f *fixture) awaitRows(query, want string) {
	f.Helper()
	await.Until(f, query, func() error {
		if got := f.Query(query); got != want {
			return fmt.Errorf("got %q, want %q", got, want)
		}
		return nil
	})
}

// The graph follows cascades, collations and binary keys. A node that the database refuses changes no row, and stops no other.
func testShop(f *fixture) {
	f.exec(`CREATE TABLE land (code char(2) PRIMARY KEY);
		CREATE TABLE usr (id bigint unsigned AUTO_INCREMENT PRIMARY KEY, email varchar(50) UNIQUE, name varchar(50) NOT NULL CHECK (name <> ''),
			big bigint unsigned, flag tinyint(1), land char(2), FOREIGN KEY (land) REFERENCES land (code) ON DELETE SET NULL);
		CREATE TABLE file (id binary(2) PRIMARY KEY, data blob, usr bigint unsigned, FOREIGN KEY (usr) REFERENCES usr (id) ON DELETE CASCADE);
		CREATE TABLE tag (file binary(2), n int, PRIMARY KEY (file, n), FOREIGN KEY (file) REFERENCES file (id) ON DELETE CASCADE ON UPDATE CASCADE);
		INSERT INTO land VALUES ('DE'); INSERT INTO usr VALUES (1, 'ann@x', 'Ann', 18446744073709551615, 1, 'de');
		INSERT INTO file VALUES (x'ff01', x'ffd8ffe0', 1), (x'fe01', 'text', 1); INSERT INTO tag VALUES (x'ff01', 1)`)
	p := f.pair()
	const users = `{ q(func: has(usr.id), orderasc: usr.id) { usr.name usr.big usr.land { land.code } } }`
	p.Await(users, `{"q":[{"usr.name":"Ann","usr.big":"18446744073709551615","usr.land":{"land.code":"DE"}}]}`)
	p.Await(`{ q(func: has(file.id), orderasc: file.id) { file.id file.data } }`,
		`{"q":[{"file.id":"\\xfe01","file.data":"text"},{"file.id":"\\xff01","file.data":"\\xffd8ffe0"}]}`)

	p.Mutate("", `_:m <dgraph.type> "usr" .
		_:m <usr.email> "ann@x" .
		_:m <usr.name> "Max" .`, "")
	f.exec("UPDATE usr SET flag = 5; UPDATE file SET id = x'fd' WHERE id = x'ff01'")
	await.Until(f, "two rows are set aside", func() bool { return len(p.Status().SetAside) == 2 })
	f.wantRows("SELECT id, name FROM usr", "1 Ann")
	p.Await(`{ q(func: has(tag.n)) { tag.key } }`, `{"q":[{"tag.key":"\\\\xfd00,1"}]}`)
	p.Mutate(`var(func: type(usr)) @filter(eq(usr.name, "Max")) { m as uid } l as var(func: has(land.code))`, `uid(m) <usr.email> "max@x" .
		uid(m) <usr.land> uid(l) .`, "")
	f.awaitRows("SELECT group_concat(name, land ORDER BY id) FROM usr", "Annde,MaxDE")

	f.exec("DELETE FROM land; DELETE FROM usr WHERE id = 1")
	p.Await(users, `{"q":[{"usr.name":"Max"}]}`)
	p.Await(`{ f(func: has(file.id)) { uid } t(func: has(tag.n)) { uid } }`, `{"f":[],"t":[]}`)
	p.AwaitSetAside()
}

// The graph follows a cascade although the key that has caused it is in use again when the adapter reads the transaction. Each case has its
// own tables, so that none profits from the comparisons of another.
func testReusedKeys(f *fixture) {
	cases := []struct{ action, statements string }{
		{"DELETE CASCADE", "INSERT INTO a# VALUES (3); INSERT INTO b# VALUES (3, 3); DELETE FROM a# WHERE id = 3; INSERT INTO a# VALUES (3)"},
		{"UPDATE CASCADE", "INSERT INTO a# VALUES (3); INSERT INTO b# VALUES (3, 3); UPDATE a# SET id = 4 WHERE id = 3; INSERT INTO a# VALUES (3)"},
		{"UPDATE SET NULL", "UPDATE a# SET id = 3 WHERE id = 1; UPDATE a# SET id = 1 WHERE id = 3"},
		{"DELETE CASCADE", "DELETE FROM a# WHERE id = 1; INSERT INTO b# VALUES (1, 2)"},
		{"DELETE CASCADE", "INSERT INTO b# VALUES (3, 2); INSERT INTO c# VALUES (3, 3); DELETE FROM a# WHERE id = 2; INSERT INTO b# VALUES (3, 1)"},
	}
	exec := func(n int, statements string) { f.exec(strings.ReplaceAll(statements, "#", fmt.Sprint(n))) }
	for n, c := range cases {
		exec(n, `CREATE TABLE a# (id int PRIMARY KEY);
			CREATE TABLE b# (id int PRIMARY KEY, a int, FOREIGN KEY (a) REFERENCES a# (id) ON `+c.action+`);
			CREATE TABLE c# (id int PRIMARY KEY, b int, FOREIGN KEY (b) REFERENCES b# (id) ON DELETE CASCADE);
			INSERT INTO a# VALUES (1), (2); INSERT INTO b# VALUES (1, 1); INSERT INTO c# VALUES (1, 1)`)
	}
	p := f.pair()
	for n, c := range cases {
		exec(n, "BEGIN; "+c.statements+"; COMMIT")
	}
	p.AwaitEqual()
}

// A table without transactions gets new nodes without keys, and loses no write of the graph to the report of an earlier one. A refusal
// does not make the trigger of another row run twice.
func testNoTransactions(f *fixture) {
	f.exec("CREATE TABLE old (id int AUTO_INCREMENT PRIMARY KEY, n decimal(4,1) DEFAULT 0) ENGINE=MyISAM; INSERT INTO old VALUES (1, 0)")
	hasTriggers := f.permitsMixedEngines()
	if hasTriggers {
		f.exec(`CREATE TABLE film (id int AUTO_INCREMENT PRIMARY KEY); CREATE TABLE film_text (id int PRIMARY KEY) ENGINE=MyISAM;
			CREATE TRIGGER copy AFTER INSERT ON film FOR EACH ROW INSERT INTO film_text VALUES (NEW.id);
			CREATE TABLE shelf (id int PRIMARY KEY, n int NOT NULL)`)
	}
	p := f.pair()
	for n := range 3 {
		p.Mutate("", `_:n <dgraph.type> "old" .`, "")
		f.awaitRows("SELECT count(*) FROM old", fmt.Sprint(2+2*n))
		f.exec("INSERT INTO old VALUES ()")
	}
	for round := range 5 {
		for n := range 10 {
			p.Mutate("o as var(func: eq(old.id, 1))", fmt.Sprintf(`uid(o) <old.n> "%d%d.01" .`, round, n), "")
		}
		f.awaitRows("SELECT n FROM old WHERE id = 1", fmt.Sprint(10*round+9, ".0"))
	}
	p.AwaitEqual()
	f.wantRows("SELECT count(*), sum(n) FROM old", "7 49.0")
	if hasTriggers {
		p.Mutate("", `_:f <dgraph.type> "film" .
			_:s <dgraph.type> "shelf" .
			_:s <shelf.id> "1" .`, "")
		p.AwaitSetAside("shelf 1 database")
		f.awaitRows("SELECT id FROM film UNION ALL SELECT id FROM film_text", "1\n1")
		p.Mutate("s as var(func: has(shelf.id))", `uid(s) <shelf.n> "1" .`, "")
		p.AwaitEqual()
	}
}

// Columns and tables can be moved, added, changed and dropped, whether the adapter runs or not.
func testMigration(f *fixture) {
	longOnly(f.T)
	f.exec("CREATE TABLE t (id int PRIMARY KEY, a varchar(9), b varchar(9), n int); INSERT INTO t VALUES (1, 'A', 'B', 1)")
	p := f.pair()
	const all = `{ q(func: has(t.id), orderasc: t.id) { t.a t.b t.c t.n } }`
	f.exec("ALTER TABLE t MODIFY b varchar(9) AFTER id; UPDATE t SET a = 'A2'")
	p.Await(all, `{"q":[{"t.a":"A2","t.b":"B","t.n":1}]}`)

	p.Stop()
	f.exec(`INSERT INTO t (id, a) VALUES (2, 'new'); ALTER TABLE t ADD c int DEFAULT 7 FIRST; CREATE TABLE u (id int PRIMARY KEY);
		INSERT INTO u VALUES (1)`)
	p.Propose()
	p.Start()
	p.Await(all, `{"q":[{"t.a":"A2","t.b":"B","t.c":7,"t.n":1},{"t.a":"new","t.c":7}]}`)
	p.Await(`{ q(func: has(u.id)) { u.id } }`, `{"q":[{"u.id":1}]}`)

	f.exec("DROP TABLE u; ALTER TABLE t DROP c, MODIFY n decimal(4,1); UPDATE t SET n = 1.5, a = 'A3'")
	p.Await(`{ q(func: eq(t.id, 1)) { t.a t.n } }`, `{"q":[{"t.a":"A3","t.n":1.5}]}`)
	p.Mutate(`r as var(func: eq(t.id, 2))`, `uid(r) <t.b> "graph" .`, "")
	f.awaitRows("SELECT b FROM t WHERE id = 2", "graph")
	p.AwaitSetAside()
	if status := p.Status(); status.Error != "" {
		f.Errorf("%+v", status)
	}
}
