package mysql

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"dragg/adapter"
)

// wantRefusal checks that Apply refuses the last of some rows.
func (f *fixture) wantRefusal(isBusy bool, reason string, rows ...adapter.Row) {
	f.Helper()
	err := f.apply(rows...)
	if refusal, ok := errors.AsType[*adapter.RefusedError](err); !ok || refusal.Row != len(rows)-1 || refusal.Busy != isBusy {
		f.Errorf("got %#v, want a refusal with %q", err, reason)
	}
	f.wantError(err, reason)
}

// Apply changes no row with another key, and stores no value that it has cut or replaced.
func testRefusals(f *fixture) {
	f.exec(`CREATE TABLE usr (id int AUTO_INCREMENT PRIMARY KEY, email varchar(9) UNIQUE, name varchar(5) CHARACTER SET latin1, big longtext);
		CREATE TABLE land (code varchar(2) CHARACTER SET latin1 PRIMARY KEY, name text); CREATE TABLE old (id int PRIMARY KEY) ENGINE=MyISAM;
		INSERT INTO usr VALUES (1, 'ann@x', 'Ann', NULL); INSERT INTO land VALUES ('DE', 'Germany'), ('?', 'unknown')`)
	f.copy("usr", "land")
	rename := row(adapter.Update, "usr", "1", "name", "Anna")
	f.wantRefusal(false, "Duplicate", rename, row(adapter.Insert, "usr", "2", "email", "ann@x", "name", "Max"))
	f.wantRefusal(false, "Duplicate", row(adapter.Insert, "land", "de", "name", "other"))
	f.wantRefusal(false, "too long", row(adapter.Update, "usr", "1", "name", "Annabelle"))
	f.wantRefusal(false, "lacks", row(adapter.Update, "usr", "1", "name", "中"))
	f.wantRefusal(false, "no column", row(adapter.Update, "usr", "1", "age", "1"))
	f.wantRefusal(false, "no value of the type", row(adapter.Insert, "usr", "1 OR 1"))
	if f.IsMariaDB() {
		f.wantRefusal(false, "max_allowed_packet", row(adapter.Update, "usr", "1", "big", strings.Repeat("x", 16<<20)))
	}
	f.check(f.apply(row(adapter.Insert, "usr", "0", "name", "Zero"), row(adapter.Delete, "usr", "x"), row(adapter.Delete, "land", "de"),
		row(adapter.Delete, "land", "中"), row(adapter.Update, "land", "de", "name", "other")))
	f.wantRows("SELECT id, name FROM usr UNION ALL SELECT * FROM land", "0 Zero, 1 Ann, ? unknown, DE Germany")
	if rows := f.scan("land", []string{"de"}, []string{"中"}); len(rows) != 1 || rows[0].Key[0] != "DE" {
		f.Errorf("Scan has %v", rows)
	}

	moved := row(adapter.Update, "land", "de")
	moved.OldKey = []string{"DE"}
	f.check(f.apply(row(adapter.Insert, "old", "1"), moved, row(adapter.Insert, "usr", "1", "name", "Anna")))
	f.wantRows("SELECT email, name FROM usr WHERE id = 1 UNION ALL SELECT * FROM land", "ann@x Anna, ? unknown, de Germany")
}

// Apply and NewKey do not wait for the locks of the application, and the application does not wait for the first copy.
func testLocks(f *fixture) {
	f.exec(`CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY, a int, up int, FOREIGN KEY (up) REFERENCES t (id));
		CREATE TABLE old (id int PRIMARY KEY) ENGINE=MyISAM; INSERT INTO t (id) VALUES (1), (2); INSERT INTO old VALUES (1)`)
	f.copy("t")
	f.exec("SET lock_wait_timeout = 60; BEGIN; UPDATE t SET a = 1 WHERE id = 1")
	f.wantRefusal(true, "", row(adapter.Update, "t", "2", "a", "5"), row(adapter.Update, "t", "1", "a", "5"))
	f.wantRefusal(true, "", row(adapter.Update, "t", "2", "up", "1"))
	if key, err := f.db.NewKey(f.Context(), "t"); err != nil || key[0] != "3" {
		f.Errorf("the new key is %v: %v", key, err)
	}
	f.exec("UPDATE t SET a = 1 WHERE id = 2; INSERT INTO t (a) VALUES (1); COMMIT")
	f.wantRows("SELECT id, a FROM t", "1 1, 2 1, 4 1")

	f.wantError(f.db.Read(f.Context(), []string{"t", "old"}, "", func(t *adapter.Transaction) error {
		if t.Position != "" {
			return errEnd
		}
		f.exec("DELETE FROM " + t.Rows[0].Table + "; ALTER TABLE " + t.Rows[0].Table + " ADD b int")
		return nil
	}), errEnd.Error())
}

// permitsMixedEngines reports whether a statement may change tables with and without transactions.
func (f *fixture) permitsMixedEngines() bool {
	return f.Query("SELECT @@enforce_gtid_consistency") != "ON"
}

// New keys come from AUTO_INCREMENT or a default, and leave no trace.
func testKeys(f *fixture) {
	f.exec(`CREATE TABLE audit (n int); CREATE TABLE old (id int AUTO_INCREMENT PRIMARY KEY) ENGINE=MyISAM;
		CREATE TABLE t (id bigint unsigned AUTO_INCREMENT PRIMARY KEY, age int NOT NULL CHECK (age > 0), name varchar(9) NOT NULL);
		CREATE TRIGGER note AFTER INSERT ON t FOR EACH ROW INSERT INTO audit VALUES (NEW.id);
		CREATE TABLE mail (id int AUTO_INCREMENT, day date, address varchar(9) UNIQUE, PRIMARY KEY (id, day));
		INSERT INTO mail VALUES (7, '2020-01-01', 'a');
		CREATE TABLE loud (id int AUTO_INCREMENT PRIMARY KEY); CREATE TRIGGER keep AFTER INSERT ON loud FOR EACH ROW INSERT INTO old VALUES ();
		CREATE TABLE big (id int AUTO_INCREMENT PRIMARY KEY, v longtext) ENGINE=MyISAM; INSERT INTO big (v) VALUES (repeat('x', 9000000));
		CREATE TABLE grouped (a int, id int AUTO_INCREMENT, PRIMARY KEY (a, id)) ENGINE=MyISAM;
		CREATE TABLE named (id char(36) DEFAULT (uuid()) PRIMARY KEY);
		CREATE TABLE bytes (id binary(16) DEFAULT (unhex(replace(uuid(), '-', ''))) PRIMARY KEY); CREATE TABLE bare (id int PRIMARY KEY)`)
	f.copy("t")
	keyFor := func(table string, pairs ...string) ([]string, error) {
		return f.db.KeyFor(f.Context(), table, row(adapter.Insert, table, "", pairs...).Values)
	}
	if key, err := keyFor("t", "age", "3"); err != nil || key[0] != "1" {
		f.Errorf("the key is %v: %v", key, err)
	}
	if key, err := keyFor("mail", "day", "2020-01-02", "address", "a"); err != nil || !slices.Equal(key, []string{"9", "2020-01-02"}) {
		f.Errorf("the key is %v: %v", key, err)
	}
	for table, reason := range map[string]string{"big": "8 MiB", "grouped": "separately", "bare": "set id"} {
		_, err := f.db.KeyFor(f.Context(), table, map[string]adapter.Value{"a": {Text: "1"}})
		f.wantError(err, reason)
	}
	counted := []string{"old"}
	if f.permitsMixedEngines() {
		counted = append(counted, "loud")
	}
	for _, table := range counted {
		last := 0
		for range 4 {
			key, err := keyFor(table)
			if f.check(err); number(key[0]) <= last {
				f.Errorf("table %s has the key %s after %d", table, key, last)
			}
			last = number(key[0])
		}
		f.wantRows(fmt.Sprintf("SELECT auto_increment > %d FROM information_schema.tables WHERE table_name = '%s'", last, table), "1")
	}
	f.exec("BEGIN; SELECT * FROM old")
	f.db.counter = counter{}
	_, err := keyFor("old")
	f.wantError(err, "no transactions", "timeout")
	f.exec("COMMIT")
	for _, table := range []string{"named", "bytes"} {
		key, err := keyFor(table)
		f.check(err)
		f.check(f.apply(row(adapter.Insert, table, key[0])))
		if rows := f.scan(table); len(rows) != 1 || rows[0].Key[0] != key[0] || len(key[0]) < 32 {
			f.Errorf("the key %q has become %v", key, rows)
		}
	}
	f.wantRefusal(false, "default value", row(adapter.Insert, "t", "1", "age", "3")) // the session is strict again
	f.wantRows("SELECT n FROM audit UNION SELECT id FROM t UNION SELECT id FROM old", "")
	f.wantChanges("INSERT INTO t (age, name) VALUES (1, 'a')", "insert t 2 age=1 name=a")
}

// A timestamp keeps its moment, also in the hour that a time zone repeats. Defaults have the local time, as for other clients.
func testTimeZone(f *fixture) {
	f.exec(`INSERT INTO mysql.time_zone VALUES (9000, 'N'); INSERT INTO mysql.time_zone_name VALUES ('Test/Zone', 9000);
		INSERT INTO mysql.time_zone_transition_type VALUES (9000, 0, 7200, 1, 'S'), (9000, 1, 3600, 0, 'W');
		INSERT INTO mysql.time_zone_transition VALUES (9000, 1585443600, 0), (9000, 1603587600, 1); SET GLOBAL time_zone = 'Test/Zone';
		CREATE TABLE t (id int PRIMARY KEY, at timestamp NULL, plain datetime, day date, made datetime DEFAULT CURRENT_TIMESTAMP)`)
	defer f.exec("SET GLOBAL time_zone = SYSTEM")
	f.copy("t")
	const summer = "2020-06-01T00:30:00+02:00"
	f.check(f.apply(row(adapter.Insert, "t", "1", "at", "2020-10-25T00:30:00Z"), row(adapter.Insert, "t", "2", "at", "2020-10-25T01:30:00Z"),
		row(adapter.Insert, "t", "3", "at", summer, "plain", summer, "day", summer)))
	f.exec("SET time_zone = '+00:00'")
	f.wantRows("SELECT at FROM t", "2020-10-25 00:30:00, 2020-10-25 01:30:00, 2020-05-31 22:30:00")
	f.wantRows("SELECT plain, day, made > NOW() FROM t WHERE id = 3", "2020-05-31 22:30:00 2020-06-01 1")
}
