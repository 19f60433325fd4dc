package postgres_test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/adapter"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/servers"
)

// Each case has its own database in one server.
func TestCases(t *testing.T) {
	eachVersion(t, func(t *testing.T, start func(testing.TB) *servers.Postgres) {
		server, slots := start(t), make(chan struct{}, 6) // the server has ten replication slots
		var all []func()
		for _, c := range []struct {
			name, options, tables string
			run                   func(*shop)
			isLong                bool
		}{
			{name: "generated", tables: generatedTables, run: testGenerated},
			{name: "refusals", tables: refusalTables, run: testRefusals},
			{name: "effects", tables: effectTables, run: testEffects},
			{name: "columns", tables: joinTables, run: testJoinColumns},
			{name: "corrected", tables: joinTables, run: testCorrected},
			{name: "reverted", tables: conflictTables, run: testReverted},
			{name: "graph_first", tables: conflictTables, run: func(s *shop) { testLaterWriteWins(s, 3) }},
			{name: "database_first", tables: conflictTables, run: func(s *shop) { testLaterWriteWins(s, 0) }},
			{name: "database_between", tables: conflictTables, run: func(s *shop) { testLaterWriteWins(s, 1) }},
			{name: "earlier", tables: conflictTables, run: testEarlierThanRefused},
			{name: "former", tables: formerTables, run: testFormerValues},
			{name: "divided", tables: conflictTables, run: testDivided},
			{name: "winner", tables: conflictTables, run: testRefusedWinner},
			{name: "accepted", tables: conflictTables, run: testAcceptedAfterUpdate},
			{name: "upgraded", tables: conflictTables, run: testUpgradedRefusals},
			{name: "replaced", tables: conflictTables, run: testRefusedAndReplaced},
			{name: "reference", tables: conflictTables, run: testRefusedReference},
			{name: "rekeyed", tables: conflictTables, run: testRekeyedEnd},
			{name: "cascades", tables: conflictTables, run: testOwnCascades},
			{name: "keys", tables: keyTables, run: testKeys},
			{name: "inheritance", tables: inheritanceTables, run: testInheritance},
			{name: "moves", tables: moveTables, run: testMoves},
			{name: "taken", tables: takenTables, run: testTakenKey},
			{name: "revived", tables: revivedTables, run: testRevived},
			{name: "late", tables: lateTables, run: testLateKey},
			{name: "withheld", tables: lateTables, run: testWithheldKey},
			{name: "zone", tables: zoneTables, run: testTimeZone},
			{name: "arrays", tables: arrayTables, run: testArrays},
			{name: "unstorable", tables: unstorableTables, run: testUnstorable},
			{name: "migration", tables: migrationTables, run: testMigration},
			{name: "repair", tables: migrationTables, run: testRepair},
			{name: "locks", tables: migrationTables, run: testLocks, isLong: true},
			{name: "partitions", tables: partitionTables, run: testPartitions, isLong: true},
			{name: "large", tables: largeTables, run: testLarge, isLong: true},
			{name: "latin", options: "ENCODING LATIN1 TEMPLATE template0", tables: latinTables, run: testLatin},
			{name: "ascii", options: "ENCODING SQL_ASCII TEMPLATE template0", tables: latinTables, run: testASCII, isLong: true},
		} {
			if c.isLong && !seed.Long() {
				continue
			}
			all = append(all, func() {
				slots <- struct{}{}
				defer func() { <-slots }()
				t.Run(c.name, func(t *testing.T) {
					s := newShop(t, server.Database(t, c.name, c.options), c.name, c.tables)
					c.run(s)
					s.AwaitEqual()
					s.remove()
				})
			})
		}
		var cases sync.WaitGroup // t.Parallel would run only as many as there are processors, although they mostly wait
		for _, run := range all {
			cases.Go(run)
		}
		cases.Wait()
	})
}

const generatedTables = `CREATE TABLE g (id int PRIMARY KEY, a int, b int GENERATED ALWAYS AS (a * 2) STORED); INSERT INTO g VALUES (1, 1);
	CREATE TABLE plain (id int PRIMARY KEY, a int); INSERT INTO plain VALUES (1, 1);
	CREATE TABLE shared (id int PRIMARY KEY, a int, b int); INSERT INTO shared VALUES (1, 1); CREATE PUBLICATION other FOR TABLE shared (id, a);
	CREATE TABLE late (id int PRIMARY KEY DEFERRABLE, a int); INSERT INTO late VALUES (1, 1)`

// The updates of the application work for every table, and generated values reach the graph.
func testGenerated(s *shop) {
	s.Start()
	if s.db.Query("current_setting('server_version_num')::int >= 180000") == "true" {
		s.db.Exec("ALTER TABLE plain ADD v int GENERATED ALWAYS AS (a + 1) VIRTUAL")
	}
	s.db.Exec("UPDATE g SET a = 3; UPDATE plain SET a = 3; UPDATE shared SET a = 3; UPDATE late SET a = 3")
	s.Await(`{ q(func: has(g.id)) { g.b } l(func: has(late.id)) { late.a } }`, `{"q":[{"g.b":6}],"l":[{"late.a":3}]}`)
	s.Mutate(`g as var(func: has(g.id))`, `uid(g) <g.a> "4" .
		uid(g) <g.b> "0" .
		_:l <dgraph.type> "late" .
		_:l <late.id> "2" .`, "")
	s.Await(`{ q(func: has(g.id)) { g.b } }`, `{"q":[{"g.b":8}]}`)
	s.awaitRow("SELECT count(*) FROM late", "2")
	s.db.Exec("DELETE FROM g; DELETE FROM plain; DELETE FROM late")
}

const refusalTables = `CREATE TABLE cu (id serial PRIMARY KEY, email text UNIQUE, spouse int REFERENCES cu, age int CHECK (age >= 0));
	CREATE TABLE pu (id int PRIMARY KEY, cu_id int NOT NULL REFERENCES cu);
	CREATE TABLE kid (id int PRIMARY KEY, cu_id int REFERENCES cu ON DELETE CASCADE CHECK (cu_id <> 4));
	INSERT INTO cu (email) VALUES ('ann@x'), ('bob@x'), ('cid@x'), ('dee@x'); INSERT INTO pu VALUES (10, 1); INSERT INTO kid VALUES (20, 3)`

// A row that the database refuses is set aside, and everything else continues.
func testRefusals(s *shop) {
	s.Start()
	s.Mutate(`c as var(func: eq(cu.id, 1)) d as var(func: eq(cu.id, 4))`, `uid(d) <cu.age> "4" .`, `uid(c) * * .`)
	wantText(s.T, s.AwaitSetAside("cu 1 database")[0].Reason, "violates foreign key", "still referenced")
	s.awaitRow("SELECT age FROM cu WHERE id = 4", "4")
	s.Stop()
	s.Start()
	s.Mutate(`p as var(func: has(pu.id))`, "", `uid(p) * * .`)
	s.awaitRow("SELECT count(*) FROM cu WHERE id = 1", "0")

	s.Log("a new row takes the unique value of a deleted one, and two new rows refer to each other")
	s.Mutate(`c as var(func: eq(cu.id, 2))`, `_:a <dgraph.type> "cu" .
		_:a <cu.email> "bob@x" .
		_:a <cu.spouse> _:b .
		_:b <dgraph.type> "cu" .
		_:b <cu.spouse> _:a .`, `uid(c) * * .`)
	s.awaitRow("SELECT count(*) FROM cu a JOIN cu b ON a.spouse = b.id AND b.spouse = a.id WHERE a.email = 'bob@x'", "1")
	s.AwaitSetAside()

	s.Log("a cascade does not delete a row whose move is refused")
	s.Mutate(`k as var(func: has(kid.id)) c as var(func: eq(cu.id, 3)) d as var(func: eq(cu.id, 4))`, `uid(k) <kid.cu> uid(d) .`, `uid(c) * * .`)
	s.AwaitSetAside("cu 3 database", "kid 20 database")
	s.db.Exec("ALTER TABLE kid DROP CONSTRAINT kid_cu_id_check")
	if err := adapter.Retry(s.Context(), s.Client, "refusals"); err != nil {
		s.Fatal(err)
	}
	s.awaitRow("SELECT cu_id || ' ' || (SELECT count(*) FROM cu WHERE id = 3) FROM kid", "4 0")

	s.Log("a correction in the graph ends a refusal, and a node without a key waits for one")
	s.Mutate(`d as var(func: eq(cu.id, 4))`, `uid(d) <cu.age> "-1" .
		uid(d) <cu.email> "dora@x" .
		_:p <dgraph.type> "pu" .
		_:p <pu.cu> uid(d) .`, "")
	await.Until(s.T, "two refusals", func() bool { return len(s.Status().SetAside) == 2 })
	s.Mutate(`d as var(func: eq(cu.id, 4)) p as var(func: type(pu))`, `uid(d) <cu.age> "5" .
		uid(p) <pu.id> "11" .`, "")
	s.awaitRow("SELECT email || age || pu.id FROM cu JOIN pu ON cu_id = cu.id", "dora@x511")
	s.AwaitSetAside()
}

const effectTables = `CREATE TABLE par (id int PRIMARY KEY, email text, price numeric(8,2), at timestamp, is_gone bool);
	CREATE TABLE kid (id int PRIMARY KEY, par_id int REFERENCES par ON DELETE CASCADE);
	CREATE TABLE likes (par_id int REFERENCES par ON DELETE CASCADE, kid_id int REFERENCES kid ON DELETE CASCADE, PRIMARY KEY (par_id, kid_id));
	CREATE TABLE audit (id serial PRIMARY KEY, note text);
	INSERT INTO par VALUES (1), (2), (3); INSERT INTO kid VALUES (1, 1), (2, 2), (3, 3); INSERT INTO likes VALUES (1, 2), (2, 1), (3, 2);
	CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
		IF tg_op = 'DELETE' AND old.id = 3 THEN RETURN NULL; ELSIF tg_op = 'DELETE' THEN RETURN old; END IF;
		new.email = lower(new.email); INSERT INTO audit (note) VALUES (new.email); RETURN new; END$$;
	CREATE TRIGGER f BEFORE UPDATE OR DELETE ON par FOR EACH ROW EXECUTE FUNCTION f()`

// What the database makes of a write comes back.
func testEffects(s *shop) {
	s.Start()
	for range 2 { // the second write changes nothing in the database
		s.Mutate(`p as var(func: eq(par.id, 2))`, `uid(p) <par.email> "ANN@X" .
			uid(p) <par.price> "1.005" .
			uid(p) <par.at> "2020-06-01T12:00:00+02:00" .`, "")
		s.Await(`{ q(func: eq(par.id, 2)) { par.email par.price } }`, `{"q":[{"par.email":"ann@x","par.price":1.01}]}`)
	}
	s.awaitRow("SELECT at FROM par WHERE id = 2", "2020-06-01 10:00:00")
	s.Await(`{ q(func: has(audit.id)) { audit.note } }`, `{"q":[{"audit.note":"ann@x"},{"audit.note":"ann@x"}]}`)
	s.Mutate(`p as var(func: eq(par.id, [1, 3]))`, "", `uid(p) * * .`) // the trigger keeps row 3
	s.Await(`{ k(func: has(kid.id), orderasc: kid.id) { kid.par { par.id } } l(func: has(likes)) { kid.id likes { par.id } } }`,
		`{"k":[{"kid.par":{"par.id":2}},{"kid.par":{"par.id":3}}],"l":[{"kid.id":2,"likes":[{"par.id":3}]}]}`)
}

const keyTables = `CREATE TABLE k (c char(5) PRIMARY KEY, v text); CREATE TABLE host (ip inet PRIMARY KEY, v text, k char(3) REFERENCES k);
	CREATE TABLE u (id uuid PRIMARY KEY, v text); CREATE TABLE own (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v text);
	CREATE TABLE pay (day date, id serial, PRIMARY KEY (day, id));
	CREATE TABLE rate (r numeric PRIMARY KEY); CREATE TABLE loan (id int PRIMARY KEY, rate numeric(4,2) REFERENCES rate);
	CREATE TABLE offer (loan int REFERENCES loan, rate numeric(4,2) REFERENCES rate, PRIMARY KEY (loan, rate));
	INSERT INTO k VALUES ('ab', 'old'); INSERT INTO host VALUES ('10.0.0.1', 'old');
	INSERT INTO rate VALUES (1.5), (2); INSERT INTO loan VALUES (1, 1.5); INSERT INTO offer VALUES (1, 1.5)`

// A key has one text, although the database regards others as equal.
func testKeys(s *shop) {
	s.Start()
	s.db.Exec("UPDATE k SET v = 'new'; UPDATE host SET v = 'new', k = 'ab'")
	s.Await(`{ q(func: has(host.ip)) { host.ip host.v host.k { k.c k.v } } }`,
		`{"q":[{"host.ip":"10.0.0.1","host.v":"new","host.k":{"k.c":"ab","k.v":"new"}}]}`)
	const loans = `{ q(func: has(loan.id)) { loan.rate { rate.r } offer { rate.r } } }`
	s.Await(loans, `{"q":[{"loan.rate":{"rate.r":"1.5"},"offer":[{"rate.r":"1.5"}]}]}`)
	s.db.Exec("UPDATE loan SET rate = 2; DELETE FROM offer; INSERT INTO offer VALUES (1, 2)")
	s.Await(loans, `{"q":[{"loan.rate":{"rate.r":"2"},"offer":[{"rate.r":"2"}]}]}`)

	create := fmt.Sprintf("_:u <dgraph.type> \"u\" .\n_:u <u.id> %q .\n_:u <u.v> ", uuid("A"))
	s.Mutate("", create+`"first" .
		_:u <mine> "kept" .
		_:p <dgraph.type> "pay" .
		_:p <pay.day> "2020-06-01" .
		_:o <dgraph.type> "own" .`, "")
	s.Await(`{ q(func: has(pay.key)) { pay.key pay.id } }`, `{"q":[{"pay.key":"2020-06-01,1","pay.id":1}]}`)
	s.awaitRow("SELECT id FROM own", "1")
	s.db.Exec("UPDATE u SET v = 'second'")
	s.Await(`{ q(func: has(u.id)) { u.id u.v mine } }`, `{"q":[{"u.id":"`+uuid("a")+`","u.v":"second","mine":"kept"}]}`)
	s.Mutate("", create+`"other" .`, "")
	wantText(s.T, s.AwaitSetAside("u " + uuid("A") + " database")[0].Reason, "another row has the equal key")
	s.Mutate(fmt.Sprintf("u as var(func: eq(u.id, %q))", uuid("A")), "", "uid(u) * * .")
	s.AwaitSetAside()
	s.awaitRow("SELECT v FROM u", "second")
}

const inheritanceTables = `CREATE TABLE payment (id serial PRIMARY KEY, month int, amount int);
	CREATE TABLE payment_2 () INHERITS (payment); CREATE TABLE refund (reason text, PRIMARY KEY (id)) INHERITS (payment);
	CREATE RULE route AS ON INSERT TO payment WHERE new.month = 2 DO INSTEAD INSERT INTO payment_2 VALUES (DEFAULT, new.month, new.amount);
	INSERT INTO payment (month) VALUES (1), (2); INSERT INTO refund (month) VALUES (3)`

// The rows of a table that inherits belong to its parent, unless it is mapped. Rules apply to the writes of the graph.
func testInheritance(s *shop) {
	s.Start()
	s.db.Exec("INSERT INTO payment (month) VALUES (2); UPDATE payment SET amount = 5")
	s.Mutate("", `_:a <dgraph.type> "payment" .
		_:a <payment.month> "2" .
		_:a <payment.amount> "7" .`, "")
	s.awaitRow("SELECT sum(amount) FROM payment_2", "17")
	const sums = `{ var(func: has(payment.id)) { a as payment.amount } p() { s: sum(val(a)) } r(func: has(refund.id)) { refund.amount } }`
	s.AwaitEqual()
	s.Await(sums, `{"p":[{"s":22}],"r":[{"refund.amount":5}]}`)
	s.db.Exec("TRUNCATE payment_2")
	s.Await(sums, `{"p":[{"s":5}],"r":[{"refund.amount":5}]}`)
}

const arrayTables = `CREATE TABLE a (id int PRIMARY KEY, n int[], tags text[] NOT NULL, grid int[][], flat int[]);
	INSERT INTO a VALUES (1, '[0:4]={3,1,NULL,1,2}', '{x}', '{{1,2},{3,4}}', '{{1,2},{3,4}}')`

// A change of a list keeps the order and the repetitions of the array.
func testArrays(s *shop) {
	s.Start()
	s.Await(`{ q(func: has(a.id)) { a.grid } }`, `{"q":[{"a.grid":"{{1,2},{3,4}}"}]}`)
	s.Mutate(`a as var(func: has(a.id))`, `uid(a) <a.n> "9" .
		uid(a) <a.grid> "{{4},{3}}" .
		_:b <dgraph.type> "a" .
		_:b <a.id> "2" .`, `uid(a) <a.tags> "x" .
		uid(a) <a.n> "2" .`)
	s.awaitRow("SELECT string_agg(concat(n, tags, grid), ' ' ORDER BY id) FROM a", "[0:4]={3,1,NULL,1,9}{}{{4},{3}} {}")
	s.Mutate(`a as var(func: eq(a.id, 1))`, `uid(a) <a.flat> "5" .`, "")
	wantText(s.T, s.AwaitSetAside("a 1 database")[0].Reason, "several dimensions")
	wantText(s.T, s.Verify(true), "a 1: differs in flat")
	s.AwaitSetAside()
}

const unstorableTables = `CREATE TABLE t (id int PRIMARY KEY, f float8, at date, name text); INSERT INTO t VALUES (1, 1, 'infinity', 'a')`

// A value that the graph cannot store, or refuses, is left out and reported.
func testUnstorable(s *shop) {
	s.Start()
	if err := s.Client.Alter(s.Context(), &api.Operation{Schema: "t.name: string @index(exact) @unique ."}); err != nil {
		s.Fatal(err)
	}
	s.db.Exec("INSERT INTO t VALUES (2, 'NaN', NULL, 'b'), (3, 3, NULL, 'a'), (4, 4, NULL, 'c')")
	found := s.AwaitSetAside("t 1 graph", "t 2 graph", "t 3 graph")
	wantText(s.T, found, `column at: the graph has no datetime "infinity"`, `column f: the graph has no float "NaN"`, "column name: ")
	const all = `{ q(func: has(t.id), orderasc: t.id) { f: t.f n: t.name } }`
	s.Await(all, `{"q":[{"f":1,"n":"a"},{"n":"b"},{"f":3},{"f":4,"n":"c"}]}`)
	s.Mutate(`t as var(func: eq(t.id, 2))`, `uid(t) <t.name> "d" .`, "")
	s.awaitRow("SELECT name || f FROM t WHERE id = 2", "dNaN")
	s.db.Exec("UPDATE t SET f = 2 WHERE id = 2; UPDATE t SET name = 'e' WHERE id = 1")
	s.Await(all, `{"q":[{"f":1,"n":"e"},{"f":2,"n":"d"},{"f":3,"n":"a"},{"f":4,"n":"c"}]}`)
	s.AwaitSetAside("t 1 graph")
	s.Stop()
	s.Mapping.Tables["t"].AsText = []string{"at"}
	s.Start()
	s.Await(`{ q(func: has(t.at)) { t.at } }`, `{"q":[{"t.at":"infinity"}]}`)
	s.AwaitSetAside()
}

const migrationTables = `CREATE TABLE t (id int PRIMARY KEY, a text, b text); CREATE TABLE old (id int PRIMARY KEY);
	INSERT INTO t VALUES (1, 'a', 'b'), (2, 'a', 'b')`

// Tables and columns can be added and dropped.
func testMigration(s *shop) {
	s.Start()
	s.Stop()
	s.db.Exec(`INSERT INTO old VALUES (1); DROP TABLE old; ALTER TABLE t ADD c int DEFAULT 7, DROP b;
		CREATE TABLE fresh (id int PRIMARY KEY, t_id int REFERENCES t, next int REFERENCES fresh); INSERT INTO fresh VALUES (1, 1, 2), (2, 2, NULL)`)
	s.Start() // with the old mapping
	s.db.Exec("UPDATE t SET a = 'A' WHERE id = 1")
	s.Await(`{ q(func: eq(t.id, 1)) { t.a t.b } }`, `{"q":[{"t.a":"A","t.b":"b"}]}`)
	await.Until(s.T, "the status", func() bool { return fmt.Sprint(s.Status().Dropped) == "[table old column b of table t]" })
	s.Stop()
	s.Propose()
	s.Start()
	const all = `{ q(func: has(fresh.id), orderasc: fresh.id) { fresh.t { t.c } fresh.next { fresh.id } } }`
	s.Await(all, `{"q":[{"fresh.t":{"t.c":7},"fresh.next":{"fresh.id":2}},{"fresh.t":{"t.c":7}}]}`)
	s.db.Exec("DELETE FROM fresh WHERE id = 1")
	s.Await(all, `{"q":[{"fresh.t":{"t.c":7}}]}`)
}

// Verify finds what the log has not reported, and repairs it.
func testRepair(s *shop) {
	s.Start()
	s.AwaitEqual()
	s.db.Exec(`ALTER PUBLICATION dragg_repair DROP TABLE t`)
	s.db.Exec(`UPDATE t SET b = NULL WHERE id = 1; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (3)`)
	s.db.Exec(`ALTER PUBLICATION dragg_repair ADD TABLE t`)
	for _, repair := range []bool{false, true} {
		wantText(s.T, s.Verify(repair), "[t 1: differs in b t 2: only in the graph t 3: only in the database]")
	}
	s.Await(`{ q(func: has(t.id), orderasc: t.id) { t.id t.b } }`, `{"q":[{"t.id":1},{"t.id":3}]}`)
}

// Open transactions of the application neither end the first run nor stop the adapter.
func testLocks(s *shop) {
	commit := s.open("INSERT INTO t VALUES (3)")
	var waiter sync.WaitGroup
	defer waiter.Wait()
	waiter.Go(func() {
		defer commit()
		if err := await.Poll("a long wait for the slot", func() bool {
			return s.db.Query(`SELECT count(*) FROM pg_stat_activity WHERE datname = 'locks' AND backend_type = 'walsender'
				AND backend_start < now() - interval '2s'`) == "1"
		}); err != nil {
			s.Error(err)
		}
	})
	s.Start()
	commit2 := s.open("UPDATE t SET b = 'locked' WHERE id = 1")
	s.Mutate(`t as var(func: has(t.id))`, `uid(t) <t.a> "new" .`, "")
	s.AwaitSetAside("t 1 database")
	s.awaitRow("SELECT count(*) FROM t WHERE a = 'new'", "2")
	commit2()
	s.awaitRow("SELECT a || b FROM t WHERE id = 1", "newlocked")
}

const moveTables = `CREATE TABLE p (id int, at timestamptz, n numeric(3,1), PRIMARY KEY (at, id)) PARTITION BY RANGE (at);
	CREATE TABLE p1 PARTITION OF p FOR VALUES FROM ('2020-01-01') TO ('2021-01-01'); CREATE TABLE p2 PARTITION OF p DEFAULT;
	INSERT INTO p VALUES (1, '2020-06-01', 1)`

// A node remains if a write of the graph moves its row to another partition, also if the database spells the new key differently.
func testMoves(s *shop) {
	s.Start()
	const node = "p as var(func: has(p.id))"
	s.Mutate(node, `uid(p) <note> "kept" .`, "")
	for i, at := range [][2]string{{"2022-06-01T00:00:00Z", "2022-06-01T00:00:00Z"}, {"2020-06-01T02:00:00+02:00", "2020-06-01T00:00:00Z"}} {
		s.Mutate(node, fmt.Sprintf("uid(p) <p.at> %q .\nuid(p) <p.n> \"%d.51\" .", at[0], i), "")
		s.Await(`{ q(func: type(p)) { p.key p.n note } }`, fmt.Sprintf(`{"q":[{"p.key":"%s,1","p.n":%d.5,"note":"kept"}]}`, at[1], i))
	}
}

const takenTables = `CREATE TABLE a (id int PRIMARY KEY); CREATE TABLE b (id int PRIMARY KEY);
	CREATE TABLE j (b int REFERENCES b, a int REFERENCES a, PRIMARY KEY (b, a));
	INSERT INTO a VALUES (1), (2); INSERT INTO b VALUES (1), (2), (3); INSERT INTO j VALUES (1, 1), (2, 2)`

// While the new key of a node is set aside, the node receives the edges of the row that still has this key. They must not end with it.
func testTakenKey(s *shop) {
	s.Start()
	node := func(id int) string { return fmt.Sprintf("n as var(func: eq(a.id, %d))", id) }
	s.Mutate(node(1), "", "uid(n) * * .")
	s.AwaitSetAside("a 1 database")
	s.Mutate(node(2), `uid(n) <a.id> "1" .`, "")
	s.AwaitSetAside("a 1 database", "a 1 database")
	s.db.Exec("INSERT INTO j VALUES (3, 1)")
	s.Await(`{ q(func: eq(b.id, 3)) @filter(has(j) OR has(~j)) { b.id } }`, `{"q":[{"b.id":3}]}`)
	s.Mutate(node(1), "", "uid(n) * * .")
	s.AwaitSetAside("a 1 database", "a 2 database")
	s.Mutate("", "_:m <dgraph.type> \"a\" .\n_:m <a.id> \"1\" .\n_:n <dgraph.type> \"a\" .\n_:n <a.id> \"2\" .", "")
	s.AwaitSetAside()
}

const revivedTables = `CREATE TABLE a (id int PRIMARY KEY); CREATE TABLE b (id int PRIMARY KEY, a int REFERENCES a INITIALLY DEFERRED);
	INSERT INTO a VALUES (1); INSERT INTO b VALUES (1, 1)`

// If the database inserts a row again while the graph deletes its node, the row stays, and edges lead to its new node.
func testRevived(s *shop) {
	s.Start()
	func() {
		s.stream.Lock()
		defer s.stream.Unlock()
		s.Mutate("n as var(func: has(a.id))", "", "uid(n) * * .")
		s.db.Exec("DELETE FROM a; INSERT INTO a VALUES (1)")
		s.Await(`{ q(func: has(a.id)) { a.id } }`, `{"q":[{"a.id":1}]}`)
	}()
	s.Await(`{ q(func: has(a.id)) { count(~b.a) } }`, `{"q":[{"count(~b.a)":1}]}`)
}

const lateTables = `CREATE TABLE t (a int, b int, v text, PRIMARY KEY (a, b)); INSERT INTO t VALUES (1, 1, 'old')`

// A new node may get its key from the adapter after an earlier node with this key was deleted. That deletion must not hit its row.
func testLateKey(s *shop) {
	s.Start()
	func() {
		s.stream.Lock()
		defer s.stream.Unlock()
		s.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <t.a> \"1\" .\n_:n <t.b> \"1\" .\n_:n <t.v> \"new\" .", "")
		s.db.Exec("INSERT INTO t VALUES (2, 2, 'other')") // so that the adapter sends the two transactions separately
		s.Await(`{ q(func: has(t.key)) { count(uid) } }`, `{"q":[{"count":2}]}`)
		s.Mutate(`n as var(func: eq(t.key, "1,1"))`, "", "uid(n) * * .")
		s.Mutate(`n as var(func: eq(t.key, "2,2"))`, `uid(n) <t.v> "last" .`, "")
	}()
	s.awaitRow("SELECT string_agg(v, ' ' ORDER BY a) FROM t", "new last")
	s.AwaitSetAside()
}

// A new node does not get a key that the adapter cannot send yet. It would look like a row that the database lacks, until the next attempt.
func testWithheldKey(s *shop) {
	s.Start()
	s.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <t.a> \"1\" .\n_:n <t.b> \"1\" .\n_:n <t.v> \"new\" .", "")
	await.Until(s.T, "the duplicate is set aside", func() bool { return len(s.Status().SetAside) == 1 })
	retry := func() {
		if err := adapter.Retry(s.Context(), s.Client, s.Mapping.Name); err != nil {
			s.Fatal(err)
		}
	}
	func() {
		s.stream.Lock()
		defer s.stream.Unlock()
		s.db.Exec("DELETE FROM t")
		s.Await(`{ q(func: type(t)) { t.v } }`, `{"q":[{"t.v":"new"}]}`)
		retry()
		s.Await(`{ q(func: has(t.key)) { t.key } }`, `{"q":[]}`)
	}()
	retry()
	s.awaitRow("SELECT v FROM t", "new")
}

const zoneTables = `ALTER DATABASE zone SET timezone = 'Pacific/Kiritimati';
	CREATE TABLE note (id int PRIMARY KEY, zone text DEFAULT current_setting('timezone'), at timestamptz, seen timestamptz[]);
	CREATE FUNCTION zone() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.zone = NEW.zone || '' '' || current_setting(''timezone''); RETURN NEW; END';
	CREATE TRIGGER zone BEFORE UPDATE ON note FOR EACH ROW EXECUTE FUNCTION zone();
	CREATE FUNCTION noon() RETURNS timestamptz LANGUAGE sql AS $$SELECT timestamptz '2020-06-01 12:00Z'$$;
	CREATE TABLE event (at timestamptz DEFAULT noon(), day date DEFAULT noon(), local timestamp DEFAULT noon(), PRIMARY KEY (at, day, local))`

// Defaults and triggers have the time zone of the database, also those of keys. The times of the graph keep their meaning.
func testTimeZone(s *shop) {
	s.Start()
	s.Mutate("", `_:n <dgraph.type> "note" .
		_:n <note.id> "1" .
		_:n <note.at> "2020-06-01T12:00:00Z" .
		_:n <note.seen> "2020-06-01T12:00:00Z" .
		_:e <dgraph.type> "event" .`, "")
	s.awaitRow("SELECT concat_ws(' ', at = noon(), day, local) FROM event", "t 2020-06-02 2020-06-02 02:00:00")
	s.Mutate("n as var(func: has(note.id))", `uid(n) <note.seen> "2020-06-01T13:00:00Z" .`, "")
	s.awaitRow("SELECT concat_ws(' ', zone, at = noon(), seen = ARRAY[noon(), noon() + '1h']) FROM note", "Pacific/Kiritimati Pacific/Kiritimati t t")
}

const partitionTables = `CREATE TABLE p (id int PRIMARY KEY, a int, b int) PARTITION BY RANGE (id);
	CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10); CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20);
	INSERT INTO p VALUES (1, 1, 1), (2, 2, 2), (11, 11, 11)`

// The running adapter notices changes that the log does not contain.
func testPartitions(s *shop) {
	s.Start()
	s.db.Exec("UPDATE p SET id = 12 WHERE id = 2")
	s.db.Exec("DROP TABLE p1; ALTER TABLE p ALTER a TYPE bigint USING a * 10, DROP b")
	s.Await(`{ q(func: has(p.id), orderasc: p.id) { p.a } }`, `{"q":[{"p.a":110},{"p.a":20}]}`)
}

const largeTables = `CREATE TABLE wide (id int PRIMARY KEY, body text); CREATE TABLE many (id uuid PRIMARY KEY, n int);
	INSERT INTO wide SELECT i, repeat('x', 150000) FROM generate_series(1, 500) i`

// Large rows and large transactions are divided.
func testLarge(s *shop) {
	s.Start()
	s.db.Exec("INSERT INTO many SELECT gen_random_uuid(), 1 FROM generate_series(1, 120000); INSERT INTO wide VALUES (0, repeat('y', 70000000))")
	s.AwaitSetAside("wide 0 graph")
	s.Await(`{ m(func: has(many.n)) { count(uid) } w(func: has(wide.body)) { count(uid) } }`, `{"m":[{"count":120000}],"w":[{"count":500}]}`)
	s.db.Exec("DELETE FROM wide WHERE id = 0")
	s.Mutate(`m as var(func: has(many.id))`, `uid(m) <many.n> "2" .`, "")
	s.awaitRow("SELECT sum(n) FROM many", "240000")
}

const latinTables = `CREATE TABLE t (id int PRIMARY KEY, name text); INSERT INTO t VALUES (1, E'M\xfcller')`

func testLatin(s *shop) {
	s.Start()
	s.db.Exec(`INSERT INTO t VALUES (2, E'J\xf6rg')`)
	s.Await(`{ q(func: has(t.id), orderasc: t.id) { t.name } }`, `{"q":[{"t.name":"Müller"},{"t.name":"Jörg"}]}`)
	s.Mutate(`t as var(func: eq(t.id, 1))`, `uid(t) <t.name> "ß" .`, "")
	s.awaitRow("SELECT ascii(name) FROM t WHERE id = 1", "223")
}

// A database without an encoding can contain any bytes.
func testASCII(s *shop) {
	s.Start()
	s.db.Exec(`INSERT INTO t VALUES (2, E'J\xf6rg'), (3, E'J\xc3\xb6rg')`)
	s.Await(`{ q(func: has(t.name)) { t.name } }`, `{"q":[{"t.name":"Jörg"}]}`)
	s.AwaitSetAside("t 1 graph", "t 2 graph")
}
