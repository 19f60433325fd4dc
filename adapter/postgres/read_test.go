package postgres

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"dragg/adapter"
	"dragg/systest/servers"
)

// Changes of a partition are changes of its table, also if the partition is new, or if an older adapter has created the publication.
func TestPartitions(t *testing.T) {
	server := servers.StartPostgres(t)
	server.Exec(`CREATE TABLE orders (id int, year int, note text, PRIMARY KEY (id, year)) PARTITION BY LIST (year);
		CREATE TABLE orders_2025 PARTITION OF orders FOR VALUES IN (2025); INSERT INTO orders VALUES (1, 2025, 'a');
		ALTER TABLE orders REPLICA IDENTITY FULL; ALTER TABLE orders_2025 REPLICA IDENTITY FULL`)
	db := New(server.Address(), "test")
	if _, err := db.Tables(t.Context()); err != nil {
		t.Fatal(err)
	}
	errEnd := errors.New("all rows were read")
	var position string
	if err := db.Read(t.Context(), []string{"orders"}, "", func(copied *adapter.Transaction) error {
		if position = copied.Position; position == "" {
			return nil
		}
		return errEnd
	}); !errors.Is(err, errEnd) {
		t.Fatal(err)
	}
	server.Exec("ALTER PUBLICATION dragg_test SET (publish_via_partition_root = false)")
	var got []string
	err := db.Read(t.Context(), []string{"orders"}, position, func(received *adapter.Transaction) error {
		if received.Position == "" {
			server.Exec(`UPDATE orders SET note = 'b';
				CREATE TABLE orders_2026 PARTITION OF orders FOR VALUES IN (2026);
				INSERT INTO orders VALUES (2, 2026, 'c');
				UPDATE orders SET note = '' WHERE id = 2;
				DELETE FROM orders WHERE id = 2`)
			return nil
		}
		for _, r := range received.Rows {
			got = append(got, fmt.Sprint(r.Op, r.Table, r.Key, r.OldKey, r.Changed, r.Values["note"]))
		}
		return errEnd
	})
	want := []string{
		fmt.Sprint(adapter.Update, "orders", []string{"1", "2025"}, []string{}, []string{"note"}, adapter.Value{Text: "b"}),
		fmt.Sprint(adapter.Insert, "orders", []string{"2", "2026"}, []string{}, []string{}, adapter.Value{Text: "c"}),
		fmt.Sprint(adapter.Update, "orders", []string{"2", "2026"}, []string{}, []string{}, adapter.Value{}), // all columns have changed
		fmt.Sprint(adapter.Delete, "orders", []string{"2", "2026"}, []string{}, []string{}, adapter.Value{}),
	}
	if !errors.Is(err, errEnd) || !slices.Equal(got, want) {
		t.Errorf("%v\ngot  %q\nwant %q", err, got, want)
	}
}

func TestArrayElements(t *testing.T) {
	for text, want := range map[string][]string{
		`{}`: nil, `{a,NULL,"NULL",""}`: {"a", "NULL", ""}, `{"a \"b\", \\c"}`: {`a "b", \c`}, `{{1,2},{3,4}}`: {"1", "2", "3", "4"},
		`[0:1]={7,8}`: {"7", "8"}, `1 2`: {"1 2"},
	} {
		if got := elements(text); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
