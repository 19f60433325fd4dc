package postgres_test

import (
	"fmt"

	"dragg/adapter"
)

// Because of the publication, the log has no old values in any version.
const joinTables = `CREATE TABLE cart (id int PRIMARY KEY, size int CHECK (size >= 0), note text); CREATE TABLE part (id int PRIMARY KEY);
	CREATE TABLE item (cart_id int REFERENCES cart, part_id int REFERENCES part, n int CHECK (n >= 0), w float8, PRIMARY KEY (cart_id, part_id));
	CREATE PUBLICATION other FOR TABLE cart, item;
	INSERT INTO cart VALUES (1, 1), (2, 1); INSERT INTO part SELECT generate_series(1, 6); INSERT INTO item SELECT 1, id, 1 FROM part`

const allItems = "SELECT string_agg(concat_ws(' ', part_id, n, w), ', ' ORDER BY part_id) FROM item"

// setItem replaces the facets of the edge from cart 1 to a part.
func (s *shop) setItem(part int, facets string) {
	s.Helper()
	s.Mutate(fmt.Sprintf("c as var(func: eq(cart.id, 1)) p as var(func: eq(part.id, %d))", part), "uid(c) <item> uid(p) ("+facets+") .", "")
}

// The columns of a join table conflict one by one, and a facet without a column is no change of the row.
func testJoinColumns(s *shop) {
	s.Start()
	s.setItem(6, `n=2, note="of the old row"`)
	s.awaitRow("SELECT n FROM item WHERE part_id = 6", "2")
	s.AwaitEqual()
	s.Stop()
	s.setItem(1, "n=1, w=1.5")
	s.db.Exec("UPDATE item SET n = 9 WHERE part_id <= 4; DELETE FROM item WHERE part_id >= 5; INSERT INTO item VALUES (1, 6, 7)")
	s.setItem(2, "n=1, w=2.5")
	s.setItem(3, `n=1, note="x"`)
	s.setItem(4, "n=4")
	s.setItem(5, `n=1, note="y"`)
	s.Start()
	s.Await(`{ q(func: has(item)) { item(orderasc: part.id) @facets(n: n, note: note, w: w) { id: part.id } } }`,
		`{"q":[{"item":[{"id":1,"n":9,"w":1.5},{"id":2,"n":9,"w":2.5},{"id":3,"n":9,"note":"x"},{"id":4,"n":4},{"id":6,"n":7}]}]}`)
	s.awaitRow(allItems, "1 9 1.5, 2 9 2.5, 3 9, 4 4, 6 7")
}

// A refused value gives way to a later write of its column in the database, but not to a write of another column.
func testCorrected(s *shop) {
	s.Start()
	s.Mutate("c as var(func: has(cart.id))", `uid(c) <cart.size> "-1" .`, "")
	s.setItem(1, "n=-1")
	s.setItem(2, "n=-1")
	s.setItem(3, "n=3")
	s.awaitRow("SELECT n FROM item WHERE part_id = 3", "3")
	s.AwaitSetAside("cart 1 database", "cart 2 database", "item 1,1 database", "item 1,2 database")
	s.Stop()
	s.Start()
	s.db.Exec(`UPDATE cart SET size = 8 WHERE id = 1; UPDATE cart SET note = 'x' WHERE id = 2;
		UPDATE item SET n = 8 WHERE part_id = 1; UPDATE item SET w = 0.5 WHERE part_id = 2`)
	s.Await(`{ q(func: has(cart.id), orderasc: cart.id) { cart.size } }`, `{"q":[{"cart.size":8},{"cart.size":-1}]}`)
	s.db.Exec("ALTER TABLE cart DROP CONSTRAINT cart_size_check; ALTER TABLE item DROP CONSTRAINT item_n_check")
	if err := adapter.Retry(s.Context(), s.Client, s.Mapping.Name); err != nil {
		s.Fatal(err)
	}
	s.AwaitSetAside()
	s.awaitRow("SELECT string_agg(size::text, ' ' ORDER BY id) FROM cart", "8 -1")
	s.awaitRow(allItems, "1 8, 2 -1 0.5, 3 3, 4 1, 5 1, 6 1")
}
