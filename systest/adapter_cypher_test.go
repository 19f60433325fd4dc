//go:build systest

package systest

import (
	"fmt"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/systest/servers"
)

// A row describes one relationship of its pair. The other relationships, and the properties without a column, stay as they are.
func TestAdapterRelationships(t *testing.T) {
	t.Parallel() // the test mostly waits
	a := newAdapterTest(t, servers.StartPostgres(t), shop+"DELETE FROM item WHERE sku = 'cup'")
	a.want(`{ q(func: has(adapter.position)) { count(uid) } }`, `{"q":[{"count":1}]}`)
	d := driverOf(t, a.db)
	const (
		items    = "MATCH (p:purchase)-[r:item]->(product) "
		buyer    = "MATCH ()-[r:`purchase.customer`]->() "
		quantity = "SELECT coalesce(quantity, 0) FROM item"
		notes    = "{day: date('2024-02-29'), list: [3, 1, 3], whole: 1.0, text: '2024-02-29T00:00:00Z', `a|b c`: 'x\\n\"y', far: 1.0 / 0, " +
			"at: datetime('2024-02-29T12:00[Europe/Oslo]'), span: duration('P1M'), place: point({x: 1, y: 2})}"
		hasNotes = "WITH r, " + notes + " AS m WHERE all(k IN keys(m) WHERE r[k] = m[k]) AND toString(r.whole) = '1.0' RETURN count(r)"
	)
	rounds := 0
	change := func(statements string) { // returns when the graph has the change
		t.Helper()
		rounds++
		a.shop.Exec(fmt.Sprintf("%s; UPDATE purchase SET note = '%d'", statements, rounds))
		a.want(`{ q(func: has(purchase.id)) { purchase.note } }`, fmt.Sprintf(`{"q":[{"purchase.note":"%d"}]}`, rounds))
	}
	verify := func() {
		t.Helper()
		if out, err := runDragg(t, "adapter", "verify", a.mapping, "--port-offset", fmt.Sprint(a.db.offset)); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	expectRows(t, d, "MATCH (n) WHERE labels(n) = [] RETURN count(n)", "[0]") // the state of the adapter is hidden

	t.Log("the row is the first relationship")
	queryCypher(t, d, buyer+"SET r = "+notes)
	queryCypher(t, d, items+"DELETE r CREATE (p)-[n:item "+notes+"]->(product) SET n.quantity = 4")
	a.wantRow(quantity, "4")
	queryCypher(t, d, items+"SET r.quantity = 5 WITH * UNWIND [10, 200] AS q CREATE (p)-[n:item "+notes+"]->(product) SET n.quantity = q")
	a.wantRow(quantity, "5")
	change("UPDATE item SET quantity = 6")
	change("WITH p AS (UPDATE product SET sku = 'green' WHERE sku = 'tea') UPDATE item SET sku = 'green'")
	change("WITH c AS (UPDATE customer SET id = 20 WHERE id = 2) UPDATE purchase SET customer_id = 20")
	expectRows(t, d, items+"RETURN sum(r.quantity)", "[216]")
	expectRows(t, d, items+hasNotes, "[3]")
	expectRows(t, d, buyer+hasNotes, "[1]")

	t.Log("without a first relationship, the row is the next one")
	queryCypher(t, d, items+"WHERE r.quantity = 6 DELETE r")
	a.wantRow(quantity, "10")
	queryCypher(t, d, items+"SET r.quantity = r.quantity + 1")
	a.wantRow(quantity, "11")
	verify()
	change("UPDATE item SET quantity = NULL")
	expectRows(t, d, items+"RETURN sum(r.quantity)", "[201]")

	t.Log("a later change of another relationship does not win against the database")
	a.kill()
	queryCypher(t, d, items+"WHERE r.quantity IS NULL SET r.quantity = 7")
	a.shop.Exec("UPDATE item SET quantity = 12")
	queryCypher(t, d, items+"WHERE r.quantity = 201 SET r.quantity = 300")
	a.start()
	change("SELECT 1")
	verify()
	expectRows(t, d, items+"RETURN sum(r.quantity)", "[312]")

	t.Log("a new copy keeps them too")
	a.kill()
	await.Until(t, "the removal of the adapter", func() error {
		out, err := runDragg(t, "adapter", "remove", a.mapping, "--port-offset", fmt.Sprint(a.db.offset))
		if err != nil {
			return fmt.Errorf("%w: %s", err, strings.TrimSpace(out))
		}
		return nil
	})
	a.shop.Exec("UPDATE item SET quantity = 13")
	a.start()
	a.want(`{ q(func: has(adapter.position)) { count(uid) } }`, `{"q":[{"count":1}]}`)
	expectRows(t, d, items+"RETURN sum(r.quantity)", "[313]")
	expectRows(t, d, items+hasNotes, "[2]")
	expectRows(t, d, buyer+hasNotes, "[1]")
	queryCypher(t, d, items+"WHERE r.quantity = 13 DELETE r")
	a.wantRow(quantity, "300")

	t.Log("the deletion of the row deletes all relationships")
	queryCypher(t, d, items+"CREATE (p)-[:item]->(product)")
	change("DELETE FROM item")
	expectRows(t, d, items+"RETURN count(r)", "[0]")
}
