package mysql

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/adapter"
	"dragg/internal/await"
	"dragg/systest/servers"
)

// Read returns the committed changes of the database's own tables, however the server logs them.
func testTransactions(f *fixture) {
	f.exec(`CREATE TABLE orders (id int PRIMARY KEY, a int, b int DEFAULT 7); CREATE TABLE notes (id int PRIMARY KEY) ENGINE=MyISAM;
		CREATE TABLE bücher (id int PRIMARY KEY); CREATE DATABASE archive; CREATE TABLE archive.orders (id int PRIMARY KEY);
		CREATE TABLE twice (id int PRIMARY KEY, a int, v int AS (a * 2) VIRTUAL, s int AS (a + 1) STORED, i int INVISIBLE DEFAULT 3,
			e enum('x', '😎') CHARACTER SET utf8mb4, j json)`)
	f.copy("orders", "notes", "bücher", "twice")
	const all = "reload bücher, reload notes, reload orders, reload twice"
	f.wantChanges("INSERT INTO notes VALUES (1), (2)", "insert notes 1, insert notes 2") // MyISAM has no transactions
	f.wantChanges("TRUNCATE archive.orders; USE archive; TRUNCATE orders; INSERT INTO orders VALUES (1)")
	f.wantChanges("TRUNCATE TABLE `shop` . orders; USE shop; /* all */ TRUNCATE bücher", "truncate orders", "truncate bücher")
	f.wantChanges("BEGIN; INSERT INTO bücher VALUES (1); SAVEPOINT a; UPDATE bücher SET id = 2; COMMIT", "insert bücher 1, update bücher 1 2")
	f.wantChanges(`BEGIN; INSERT INTO notes VALUES (3); INSERT INTO bücher VALUES (3); SAVEPOINT a; INSERT INTO bücher VALUES (4);
		ROLLBACK TO A; INSERT INTO bücher VALUES (5); COMMIT`, "insert notes 3", "insert bücher 3, insert bücher 5")
	if f.IsMariaDB() { // MySQL refuses this with GTIDs
		f.wantChanges("BEGIN; INSERT INTO bücher VALUES (6); CREATE TEMPORARY TABLE t (id int); INSERT INTO notes VALUES (4); ROLLBACK; DROP TABLE t",
			"insert notes 4")
	}

	f.Log("distributed transactions")
	xa := func(id int, end string) string {
		return strings.ReplaceAll(fmt.Sprintf("XA START ?; INSERT INTO bücher VALUES (%d); XA END ?; %s", id, end), "?", "'a b'")
	}
	f.wantChanges(xa(10, "XA PREPARE ?; XA COMMIT ?"), "insert bücher 10")
	f.wantChanges(xa(11, "XA PREPARE ?; XA ROLLBACK ?"))
	f.wantChanges(xa(12, "XA COMMIT ? ONE PHASE"), "insert bücher 12")
	f.wantChanges(xa(13, "XA PREPARE ?"))
	f.wantChanges("XA COMMIT 'a b'", "reload orders, reload notes, reload bücher, reload twice")

	f.Log("generated and invisible columns")
	f.wantChanges("INSERT INTO twice (id, a) VALUES (1, 1); UPDATE twice SET a = 2; UPDATE twice SET i = 4",
		"insert twice 1 a=1 i=3 s=2 v=2", "update twice 1 a=2 s=3 v=4", "update twice 1 i=4")
	f.wantChanges("UPDATE twice SET e = '😎'; UPDATE twice SET e = NULL", "update twice 1, reload twice 1", "update twice 1")

	f.Log("sessions with other settings")
	f.wantChanges("SET binlog_row_image = MINIMAL; INSERT INTO orders (id) VALUES (1); UPDATE orders SET a = 1; DELETE FROM orders",
		"insert orders 1, reload orders 1", "update orders 1 a=1, reload orders 1", "delete orders 1")
	f.wantChanges("SET binlog_row_image = FULL, binlog_format = STATEMENT; UPDATE twice SET a = 3; USE archive; DELETE FROM orders; "+
		"UPDATE shop.twice SET a = 4; USE shop; SET binlog_format = ROW", all, all)
	if f.IsMariaDB() {
		f.exec("SET GLOBAL log_bin_compress = 1, GLOBAL log_bin_compress_min_len = 10")
		defer f.exec("SET GLOBAL log_bin_compress = 0")
	} else {
		f.exec("SET binlog_transaction_compression = 1, binlog_row_value_options = PARTIAL_JSON")
	}
	long := `{"a": 1, "b": "` + strings.Repeat("x", 200) + `"}`
	f.wantChanges("UPDATE twice SET j = '"+long+"'; TRUNCATE TABLE orders", "update twice 1 j="+long, "truncate orders")
	if !f.IsMariaDB() {
		f.wantChanges("UPDATE twice SET i = 5, j = JSON_REMOVE(JSON_SET(j, '$.a', 2), '$.b')", "update twice 1 i=5, reload twice 1")
	}
	if got := f.scan("twice", []string{"1"}); !f.IsMariaDB() && got[0].Values["j"].Text != `{"a": 2}` {
		f.Errorf("Scan has %v", got)
	}
}

// Read never decodes a row with the columns of another time, and reloads the tables that a statement may have changed.
func testDefinitions(f *fixture) {
	f.exec(`CREATE TABLE t (id int PRIMARY KEY, a varchar(9), b varchar(9)); CREATE TABLE u (id int PRIMARY KEY);
		CREATE TABLE parts (id int PRIMARY KEY) PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (9), PARTITION p1 VALUES LESS THAN (99))`)
	f.copy("t", "u", "parts")
	f.wantChanges(`INSERT INTO t VALUES (1, 'A', 'B'); INSERT INTO u VALUES (1); ALTER TABLE t MODIFY b varchar(9) AFTER id;
		UPDATE t SET a = 'A2'`, "reload t", "insert u 1", "reload t", "update t 1 a=A2")
	f.wantChanges("ALTER TABLE parts TRUNCATE PARTITION p0; CREATE TABLE IF NOT EXISTS t (id int); CREATE TABLE v LIKE t", "reload parts")
	f.wantChanges("INSERT INTO u VALUES (2); DROP TABLE u; UPDATE t SET b = 'B2'", "reload u", "reload u", "update t 1 b=B2")

	f.Log("while Read runs")
	before, err := f.db.Versions(f.Context(), f.tables)
	f.check(err)
	var got []string
	f.wantError(f.db.Read(f.Context(), f.tables, f.position, func(t *adapter.Transaction) error {
		if t.Position == "" {
			f.exec("ALTER TABLE v ADD c int FIRST; RENAME TABLE t TO old, v TO t; INSERT INTO t VALUES (3, 2, 'B', 'A')")
		} else if len(t.Rows) > 0 {
			got = append(got, describe([][]adapter.Row{t.Rows})...)
		}
		if len(got) == 2 {
			return errEnd
		}
		return nil
	}), errEnd.Error())
	if want := []string{"reload t", "insert t 2 a=A b=B c=3"}; !slices.Equal(got, want) {
		f.Errorf("got %q, want %q", got, want)
	}
	after, err := f.db.Versions(f.Context(), f.tables)
	if err != nil || after["t"] == before["t"] || after["parts"] != before["parts"] {
		f.Errorf("the versions %q have become %q: %v", before, after, err)
	}
	if f.IsMariaDB() {
		f.exec(`CREATE TABLE hidden (id int PRIMARY KEY, a int, url text UNIQUE) WITH SYSTEM VERSIONING; CREATE TABLE shown (id int PRIMARY KEY,
			e timestamp(6) AS ROW END, s timestamp(6) AS ROW START, PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING;
			INSERT INTO shown (id) VALUES (1); SET system_versioning_alter_history = KEEP; ALTER TABLE hidden ADD b int`)
		f.copy("hidden", "shown")
		f.wantChanges("INSERT INTO hidden (id) VALUES (1); UPDATE hidden SET b = 2; DELETE FROM hidden; DELETE FROM shown; DELETE HISTORY FROM hidden",
			"insert hidden 1", "update hidden 1 b=2", "delete hidden 1", "delete shown 1")
	} else {
		f.exec("CREATE TABLE hidden (id int PRIMARY KEY, a int, KEY ((a + 1))); ALTER TABLE hidden ADD b int")
		f.copy("hidden")
		f.wantChanges("INSERT INTO hidden VALUES (1, 2, 7); UPDATE hidden SET b = 2", "insert hidden 1 a=2 b=7", "update hidden 1 b=2")
	}
}

// Tables reports the actions of foreign keys. Read reloads a table if they change it by a path that the adapter cannot see.
func testCascades(f *fixture) {
	f.exec(`CREATE DATABASE archive; CREATE TABLE archive.far (id int PRIMARY KEY, note int);
		CREATE TABLE a (id int PRIMARY KEY, code int UNIQUE, note int);
		CREATE TABLE plain (id int PRIMARY KEY, a int, FOREIGN KEY (a) REFERENCES a (id) ON DELETE SET NULL ON UPDATE CASCADE);
		CREATE TABLE coded (id int PRIMARY KEY, a int, FOREIGN KEY (a) REFERENCES a (code) ON UPDATE CASCADE);
		CREATE TABLE middle (id int PRIMARY KEY, a int, FOREIGN KEY (a) REFERENCES a (id) ON DELETE CASCADE);
		CREATE TABLE leaf (id int PRIMARY KEY, m int, far int, FOREIGN KEY (m) REFERENCES middle (id) ON DELETE CASCADE,
			FOREIGN KEY (far) REFERENCES archive.far (id) ON UPDATE CASCADE);
		INSERT INTO archive.far VALUES (1, 1); INSERT INTO a VALUES (1, 1, 1), (2, 2, 2); INSERT INTO coded VALUES (1, 1);
		INSERT INTO middle VALUES (1, 2); INSERT INTO leaf VALUES (1, 1, 1)`)
	tables, err := f.db.Tables(f.Context())
	f.check(err)
	if got := fmt.Sprint(tables[len(tables)-1].References); got != fmt.Sprintf("[{[a] a %d %d}]", adapter.SetNull, adapter.Cascade) {
		f.Errorf("the references of plain are %s", got)
	}
	f.copy("a", "plain", "coded", "leaf")
	f.wantChanges("UPDATE a SET note = 5 WHERE id = 1; UPDATE archive.far SET note = 5", "update a 1 note=5")
	want := []string{"update a 1 code=3, reload coded", "reload leaf", "delete a 2, reload leaf"}
	if strings.HasPrefix(f.app.GetServerVersion(), "9.") { // it logs the changed rows
		want = []string{"update coded 1 a=3, update a 1 code=3", "update leaf 1 far=2", "delete leaf 1, delete a 2"}
	}
	f.wantChanges("UPDATE a SET code = 3 WHERE id = 1; UPDATE archive.far SET id = 2; DELETE FROM a WHERE id = 2", want...)
}

// Read continues at the position of an earlier release, reaches the end of a log that grows, and reports a deleted log.
func testPositions(f *fixture) {
	f.exec("CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE busy (id int AUTO_INCREMENT PRIMARY KEY)")
	f.copy("t")
	first := f.position
	f.position, _, _ = strings.Cut(first, "/")
	f.wantChanges("INSERT INTO t VALUES (1); FLUSH BINARY LOGS; INSERT INTO t VALUES (2)", "reload t", "insert t 1", "insert t 2")
	if strings.Count(f.position, "/") != strings.Count(first, "/") {
		f.Errorf("the position %s has another form than %s", f.position, first)
	}

	f.exec("INSERT INTO busy VALUES ()")
	f.wantError(f.db.Read(f.Context(), f.tables, f.position, func(t *adapter.Transaction) error {
		if f.exec("INSERT INTO busy VALUES ()"); t.Position == "" {
			return errEnd
		}
		return nil
	}), errEnd.Error())

	await.Until(f, "the log is deleted", func() error {
		f.exec("FLUSH BINARY LOGS; PURGE BINARY LOGS BEFORE NOW() + INTERVAL 1 DAY")
		if err := f.db.Read(f.Context(), f.tables, first, func(*adapter.Transaction) error { return errEnd }); !errors.Is(err, adapter.ErrHistoryDeleted) {
			return fmt.Errorf("got %w", err)
		}
		return nil
	})
}

// With GTIDs, Read continues on a replica that has become the primary. Without them, it refuses that. A server can stop during Read.
func TestFailover(t *testing.T) {
	longOnly(t)
	mysql := func(version string, settings ...string) func(*testing.T, string) *servers.MySQL {
		return func(t *testing.T, id string) *servers.MySQL {
			return servers.StartMySQL(t, version, append(settings, id)...)
		}
	}
	for name, start := range map[string]func(*testing.T, string) *servers.MySQL{
		"MariaDB": func(t *testing.T, id string) *servers.MySQL {
			return servers.StartMariaDB(t, id, "--log-slave-updates")
		},
		"MySQL9":   mysql("9"),
		"MySQL8":   mysql("8", "--gtid-mode=ON", "--enforce-gtid-consistency"),
		"MySQLOff": mysql("9", "--gtid-mode=OFF"),
	} {
		t.Run(name, func(t *testing.T) {
			primary, replica := start(t, "--server-id=1"), start(t, "--server-id=2")
			source := fmt.Sprintf("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %d, SOURCE_USER = 'root'", primary.Port())
			reset := "RESET BINARY LOGS AND GTIDS; "
			if primary.IsMariaDB() {
				source, reset = strings.NewReplacer("REPLICATION SOURCE", "MASTER", "SOURCE", "MASTER").Replace(source), "RESET MASTER; "
			}
			primary.Exec(reset)
			replica.Exec(reset + source + "; START REPLICA")
			f := newFixture(t, primary)
			f.exec("CREATE TABLE t (id int PRIMARY KEY)")
			f.copy("t")
			f.wantChanges("INSERT INTO t VALUES (1)", "insert t 1")
			if !primary.IsMariaDB() && name != "MySQLOff" {
				f.wantChanges("SET gtid_next = 'AUTOMATIC:tag'; DELETE FROM t; SET gtid_next = AUTOMATIC", "delete t 1")
			}
			f.exec("INSERT INTO t VALUES (2)")
			await.Until(t, "the replica has the row", func() bool { return replica.Query("SELECT max(id) FROM t") == "2" })
			f.wantError(f.db.Read(t.Context(), f.tables, f.position, func(received *adapter.Transaction) error {
				if received.Position == "" {
					primary.Stop()
				}
				return nil
			}), "binary log")

			_, err := f.open(replica.Address()).Plan(t.Context(), f.tables, "")
			f.wantError(err, "is a replica")
			replica.Exec("STOP REPLICA")
			_, err = f.open(replica.Address()).Plan(t.Context(), f.tables, "")
			f.check(err)
			f.MySQL = replica
			f.app, f.db = f.connect(), f.open(replica.Address())
			if name == "MySQLOff" {
				f.wantError(f.db.Read(t.Context(), f.tables, f.position, nil), "gtid_mode=ON")
				return
			}
			f.wantChanges("INSERT INTO t VALUES (3)", "insert t 2", "insert t 3")
			f.wantChanges("INSERT INTO t VALUES (4)", "insert t 4")
		})
	}
}
