package postgres_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"sync"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/adapter"
	"dragg/internal/await"
)

// Because of the publication, the log has no old values in any version. Writes to the table clock show how far the adapter is.
const conflictTables = `CREATE TABLE cart (id int PRIMARY KEY, n int CHECK (n >= 0), w int); CREATE TABLE part (id int PRIMARY KEY);
	CREATE TABLE item (id int REFERENCES cart ON UPDATE CASCADE, part_id int REFERENCES part ON DELETE CASCADE, n int CHECK (n >= 0), w int,
		PRIMARY KEY (id, part_id));
	CREATE TABLE wheel (id int PRIMARY KEY, cart_id int REFERENCES cart ON UPDATE CASCADE);
	CREATE TABLE clock (id int PRIMARY KEY); CREATE PUBLICATION other FOR TABLE cart, item, wheel; INSERT INTO part VALUES (1)`

// addCarts inserts the carts from first to last, each with an item.
func (s *shop) addCarts(first, last int) {
	s.db.Exec(fmt.Sprintf(`INSERT INTO cart SELECT i, 1, 1 FROM generate_series(%d, %d) i;
		INSERT INTO item SELECT i, 1, 1, 1 FROM generate_series(%[1]d, %d) i`, first, last))
}

// updateBoth returns the statements that make the same update in cart and item.
func updateBoth(format string, args ...any) string {
	return fmt.Sprintf("UPDATE cart SET %s; UPDATE item SET %[1]s;", fmt.Sprintf(format, args...))
}

// setBoth sets the values of carts and the facets of their items in the graph. x has no column.
func (s *shop) setBoth(carts map[int]map[string]int) {
	query, set := "p as var(func: eq(part.id, 1))", ""
	for id, v := range carts {
		query += fmt.Sprintf(" c%d as var(func: eq(cart.id, %[1]d))", id)
		set += fmt.Sprintf("uid(c%d) <item> uid(p) (n=%d, w=%d, x=%d) .\n", id, v["n"], v["w"], v["x"])
		set += fmt.Sprintf("uid(c%d) <cart.n> \"%d\" .\nuid(c%[1]d) <cart.w> \"%[3]d\" .\n", id, v["n"], v["w"])
	}
	s.Mutate(query, set, "")
}

// awaitReceived waits until the graph has all changes of the database. Each call needs another tick.
func (s *shop) awaitReceived(tick int) {
	s.Helper()
	s.db.Exec(fmt.Sprintf("INSERT INTO clock VALUES (%d)", tick))
	s.Await(fmt.Sprintf("{ q(func: eq(clock.id, %d)) { count(uid) } }", tick), `{"q":[{"count":1}]}`)
}

// awaitSent is like awaitReceived for the other direction.
func (s *shop) awaitSent(tick int) {
	s.Helper()
	s.Mutate("", tickQuads(tick), "")
	s.awaitRow(fmt.Sprintf("SELECT count(*) FROM clock WHERE id = %d", tick), "1")
}

func tickQuads(tick int) string {
	return fmt.Sprintf("_:c <dgraph.type> \"clock\" .\n_:c <clock.id> \"%d\" .", tick)
}

func holding(lock *sync.RWMutex, do func()) {
	lock.Lock()
	defer lock.Unlock()
	do()
}

// Each row gets one of all sequences of three writes while the adapter is stopped, after one of four changes just before the stop.
// The adapter then sends the first early transactions of the graph, receives those of the database, and sends the rest.
func testLaterWriteWins(s *shop, early int) {
	writes := []string{"graph n", "graph w", "graph x", "database n", "database w", "revert n"}
	const sequences = 6 * 6 * 6
	writesOf := func(id int) []string { return []string{writes[id%6], writes[id/6%6], writes[id/36%6]} }
	s.addCarts(0, 2*sequences-1)
	s.addCarts(4*sequences, 5*sequences-1)
	s.Start()
	s.db.Exec(updateBoth("n = 2 WHERE id >= %d", sequences))
	s.addCarts(2*sequences, 3*sequences-1)
	s.db.Exec(fmt.Sprintf("UPDATE cart SET id = id - %d WHERE id >= %d", sequences, 4*sequences))
	s.awaitReceived(1)
	s.Stop()

	var inGraph, inDatabase, want [4 * sequences]map[string]int
	for id := range want {
		want[id] = map[string]int{"n": 1 + id/sequences%2, "w": 1}
		inGraph[id], inDatabase[id] = maps.Clone(want[id]), maps.Clone(want[id])
	}
	for step := range 3 {
		carts, statements := map[int]map[string]int{}, ""
		for id := range want {
			kind, column, _ := strings.Cut(writesOf(id)[step], " ")
			side, value := inDatabase[id], 10+step
			if kind == "revert" {
				value = 1
			}
			if kind == "graph" {
				side, carts[id] = inGraph[id], inGraph[id]
			} else {
				statements += updateBoth("%s = %d WHERE id = %d", column, value, id)
			}
			if side[column] != value {
				side[column], want[id][column] = value, value
			}
		}
		s.setBoth(carts)
		if step == early-1 {
			r, err := s.Client.Query(s.Context(), &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(tickQuads(9))}}, CommitNow: true})
			if err != nil {
				s.Fatal(err)
			}
			s.free.Store(r.Txn.CommitTs)
		}
		s.db.Exec(statements)
	}

	holding(s.stream, func() {
		holding(s.log, func() {
			s.Start()
			s.awaitRow("SELECT count(*) FROM clock WHERE id = 9", fmt.Sprint(min(early, 1)))
		})
		s.awaitReceived(2)
	})
	s.awaitSent(3)
	s.awaitReceived(4)
	for _, table := range []string{"cart", "item"} {
		await.Until(s.T, "the later writes in "+table, func() error {
			for id, got := range strings.Split(s.db.Query("SELECT string_agg(n || ' ' || w, ',' ORDER BY id) FROM "+table), ",") {
				if got != fmt.Sprint(want[id]["n"], want[id]["w"]) {
					return fmt.Errorf("row %d after %q: got %s, want %v", id, writesOf(id), got, want[id])
				}
			}
			return nil
		})
	}
}

// The database overwrites a column of a refused change, and returns to its first value while the adapter is stopped.
func testReverted(s *shop) {
	s.addCarts(1, 2)
	s.Start()
	s.setBoth(map[int]map[string]int{1: {"n": -1, "w": 5}, 2: {"n": -1, "w": 5}})
	s.awaitSent(1)
	s.db.Exec(updateBoth("w = 8 WHERE id = 1") + updateBoth("w = 5 WHERE id = 2"))
	s.awaitReceived(2)
	s.Stop()
	s.db.Exec(updateBoth("w = 1"))
	s.Start()
	s.awaitReceived(3)
	s.acceptRefused()
	s.awaitRow(bothTables, "-1 1, -1 1, -1 1, -1 1")
}

const bothTables = "SELECT string_agg(n || ' ' || w, ', ' ORDER BY id) FROM (SELECT id, n, w FROM cart UNION ALL SELECT id, n, w FROM item) t"

// acceptRefused drops the checks, and waits until the database has the rows that were set aside.
func (s *shop) acceptRefused() {
	s.Helper()
	s.db.Exec("ALTER TABLE cart DROP CONSTRAINT cart_n_check; ALTER TABLE item DROP CONSTRAINT item_n_check")
	if err := adapter.Retry(s.Context(), s.Client, s.Mapping.Name); err != nil {
		s.Fatal(err)
	}
	s.AwaitSetAside()
}

// A refused change wins against an earlier write of the database, and loses against a later one, also if it includes a new key.
func testEarlierThanRefused(s *shop) {
	s.addCarts(1, 2)
	s.Start()
	holding(s.log, func() {
		s.db.Exec(updateBoth("w = 7 WHERE id = 1"))
		s.setBoth(map[int]map[string]int{1: {"n": -1, "w": 9}, 2: {"n": -1, "w": 9}})
		s.awaitSent(1)
	})
	s.Mutate("c as var(func: eq(cart.id, 2))", `uid(c) <cart.id> "20" .`, "")
	s.AwaitSetAside("cart 1 database", "cart 20 database", "item 1,1 database", "item 20,1 database")
	s.db.Exec(updateBoth("w = 42 WHERE id = 2"))
	s.awaitReceived(2)
	s.acceptRefused()
	s.awaitRow(bothTables, "-1 9, -1 9, -1 42, -1 42")
}

// A write wins a conflict but is refused. It survives a further write that has seen the losing value, a restart, and a new key.
func testRefusedWinner(s *shop) {
	s.addCarts(1, 1)
	s.Start()
	s.Stop()
	s.db.Exec(updateBoth("w = 40"))
	s.setBoth(map[int]map[string]int{1: {"n": -1, "w": 22}})
	holding(s.stream, func() {
		s.Start()
		s.awaitReceived(1)
		s.setBoth(map[int]map[string]int{1: {"n": -2, "w": 40}}) // it changes only n
	})
	s.awaitSent(2)
	s.awaitSent(3) // it follows the adapter's own writes
	s.Stop()
	s.db.Exec("UPDATE cart SET id = 70")
	holding(s.log, func() {
		s.Start()
		s.AwaitSetAside("item 1,1 database") // the retry of the cart has missed its row
	})
	s.AwaitSetAside("cart 70 database", "item 70,1 database")
	s.acceptRefused()
	s.awaitRow(bothTables, "-2 22, -2 22")
}

// The database accepts a corrected change before the adapter receives an update that still shows the former values.
func testAcceptedAfterUpdate(s *shop) {
	s.addCarts(1, 1)
	s.Start()
	s.setBoth(map[int]map[string]int{1: {"n": -1, "w": 1}})
	s.awaitSent(1)
	s.Stop()
	s.setBoth(map[int]map[string]int{1: {"n": 31, "w": 1}})
	s.db.Exec(updateBoth("w = 42"))
	holding(s.log, func() { s.Start(); s.awaitSent(2) })
	s.awaitReceived(3)
	s.awaitRow(bothTables, "31 42, 31 42")
}

// The refused changes that 08dd9995 has stored give way to a later write of their columns, and to no other.
func testUpgradedRefusals(s *shop) {
	s.addCarts(1, 2)
	s.Start()
	s.setBoth(map[int]map[string]int{1: {"n": -1, "w": 10}, 2: {"n": -1, "w": 10}})
	s.awaitSent(1)
	s.Stop()
	var found struct{ Q []struct{ UID, Text string } }
	r, err := s.Client.Query(s.Context(), &api.Request{Query: "{ q(func: has(adapter.refusal)) { uid text: adapter.refusal } }"})
	if err != nil || json.Unmarshal(r.Json, &found) != nil || len(found.Q) != 4 {
		s.Fatal(r, err)
	}
	for _, n := range found.Q {
		var stored map[string]any
		if err := json.Unmarshal([]byte(n.Text), &stored); err != nil {
			s.Fatal(err)
		}
		for _, field := range []string{"update", "columns", "times", "former"} {
			delete(stored["change"].(map[string]any), field)
		}
		text, _ := json.Marshal(stored)
		s.Mutate("", fmt.Sprintf("<%s> <adapter.refusal> %q .", n.UID, text), "")
	}
	s.Start()
	s.setBoth(map[int]map[string]int{1: {"n": -1, "w": 11}})
	s.awaitSent(2)
	s.db.Exec(updateBoth("n = n WHERE id = 1") + updateBoth("n = 7 WHERE id = 2"))
	s.awaitReceived(3)
	s.acceptRefused()
	s.awaitRow(bothTables, "-1 11, -1 11, 7 10, 7 10")
}

// The refused change of an edge survives an earlier replacement of its row, and a later row that takes its former key.
func testRefusedAndReplaced(s *shop) {
	s.addCarts(1, 1)
	s.Start()
	holding(s.log, func() {
		s.db.Exec("DELETE FROM item; INSERT INTO item VALUES (1, 1, 11, 11)")
		s.setItem(1, "n=-1, w=1")
		s.awaitSent(1)
	})
	s.db.Exec("UPDATE cart SET id = 100; INSERT INTO cart VALUES (1); INSERT INTO item VALUES (1, 1, 4, 4)")
	s.awaitReceived(2)
	s.acceptRefused()
	s.awaitRow("SELECT string_agg(n || ' ' || w, ', ' ORDER BY id) FROM item", "4 4, -1 11")
}

// A cascade that the adapter has caused is no later write of a refused reference.
func testRefusedReference(s *shop) {
	s.addCarts(1, 2)
	s.db.Exec("INSERT INTO wheel VALUES (1, 1); ALTER TABLE wheel ADD CONSTRAINT full_cart CHECK (cart_id <> 2)")
	s.Start()
	s.Mutate("w as var(func: has(wheel.id)) c as var(func: eq(cart.id, 2))", "uid(w) <wheel.cart> uid(c) .", "")
	s.awaitSent(1)
	s.Mutate("c as var(func: eq(cart.id, 1))", `uid(c) <cart.id> "100" .`, "")
	s.awaitSent(2)
	s.awaitReceived(3)
	s.Stop()
	s.Start()
	s.db.Exec("UPDATE wheel SET id = id")
	s.awaitReceived(4)
	s.db.Exec("ALTER TABLE wheel DROP CONSTRAINT full_cart")
	s.acceptRefused()
	s.awaitRow("SELECT cart_id FROM wheel", "2")
}

const formerTables = conflictTables + `; ALTER TABLE cart ADD note text, ADD ratio float8;
	INSERT INTO cart VALUES (1, 1, 1, repeat('a', 70000), 'NaN')`

// The adapter sees which columns of a refused change the database writes, also if their former values were large or left out.
func testFormerValues(s *shop) {
	s.Start()
	s.Mutate("c as var(func: has(cart.id))", "uid(c) <cart.n> \"-1\" .\nuid(c) <cart.note> \"graph\" .\nuid(c) <cart.ratio> \"5\" .", "")
	s.awaitSent(1)
	s.db.Exec("UPDATE cart SET note = 'later'")
	s.awaitReceived(2)
	s.acceptRefused()
	s.awaitRow("SELECT concat_ws(' ', n, note, ratio) FROM cart", "-1 later 5")
}

// After a restart, the adapter knows that the database has the first part of a transaction whose last part it has refused.
func testDivided(s *shop) {
	s.addCarts(0, 40)
	s.Start()
	s.Mutate("a as var(func: eq(cart.id, 0)) b as var(func: gt(cart.id, 0))", "uid(a) <cart.n> \"10\" .\nuid(b) <cart.n> \"-1\" .", "")
	s.awaitRow("SELECT n FROM cart WHERE id = 0", "10")
	s.awaitReceived(1) // this write may precede the last part
	s.awaitReceived(2)
	s.Stop()
	s.Mutate("a as var(func: eq(cart.id, 0))", `uid(a) <cart.n> "11" .`, "")
	s.db.Exec("UPDATE cart SET w = 52 WHERE id = 0")
	s.Start()
	s.awaitReceived(3)
	s.acceptRefused()
	s.awaitRow("SELECT n || ' ' || w FROM cart WHERE id = 0", "11 52")
}

// The graph changes an edge before it receives the new key of its start.
func testRekeyedEnd(s *shop) {
	s.addCarts(1, 1)
	s.Start()
	s.Stop()
	s.db.Exec("UPDATE cart SET id = 70")
	s.setItem(1, "n=777, w=1")
	holding(s.stream, func() { s.Start(); s.awaitReceived(1) })
	s.awaitRow("SELECT id || ' ' || n FROM item", "70 777")
}

// When the cascades of the graph's own changes come back, their keys name other nodes. The edges of these nodes keep their facets.
func testOwnCascades(s *shop) {
	s.addCarts(2, 3)
	s.db.Exec("INSERT INTO wheel VALUES (1, 2)")
	s.Start()
	s.setBoth(map[int]map[string]int{2: {"x": 2}, 3: {"x": 3}})
	s.Mutate("w as var(func: has(wheel.id)) c as var(func: eq(cart.id, 2))", "uid(w) <wheel.cart> uid(c) (x=4) .", "")
	holding(s.log, func() {
		s.Mutate("a as var(func: eq(cart.id, 2)) b as var(func: eq(cart.id, 3))", "uid(a) <cart.id> \"20\" .\nuid(b) <cart.id> \"2\" .", "")
		s.awaitSent(1)
		s.stream.Lock()
		s.Mutate("a as var(func: eq(cart.id, 20))", `uid(a) <cart.id> "30" .`, "")
	})
	func() {
		defer s.stream.Unlock()
		s.awaitReceived(2)
	}()
	s.awaitRow("SELECT cart_id FROM wheel", "30")
	s.AwaitEqual()
	s.Await(`{ q(func: has(cart.id), orderasc: cart.id) { id: cart.id item @facets(x: x) { part.id } ~wheel.cart @facets(x: x) { wheel.id } } }`,
		`{"q":[{"id":2,"item":[{"part.id":1,"x":3}]},{"id":30,"item":[{"part.id":1,"x":2}],"~wheel.cart":[{"wheel.id":1,"x":4}]}]}`)
}
