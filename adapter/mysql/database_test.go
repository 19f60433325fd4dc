package mysql

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/go-mysql-org/go-mysql/client"
	protocol "github.com/go-mysql-org/go-mysql/mysql"

	"dragg/adapter"
	"dragg/internal/seed"
	"dragg/systest/servers"
)

// eachServer runs a test for each kind of server. MySQL 8 has no GTIDs by default, and MySQL 9 has them.
func eachServer(t *testing.T, test func(*testing.T, *servers.MySQL)) {
	t.Helper()
	for name, start := range map[string]func(*testing.T) *servers.MySQL{
		"MariaDB": func(t *testing.T) *servers.MySQL { return servers.StartMariaDB(t) },
		"MySQL9":  func(t *testing.T) *servers.MySQL { return servers.StartMySQL(t, "9") },
		"MySQL8":  func(t *testing.T) *servers.MySQL { longOnly(t); return servers.StartMySQL(t, "8") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, start(t))
		})
	}
}

// TestServers runs the tests that can share a server, each with an empty database.
func TestServers(t *testing.T) {
	eachServer(t, func(t *testing.T, server *servers.MySQL) {
		for _, test := range []struct {
			name string
			run  func(*fixture)
		}{
			{"Conformance", testConformance},
			{"Values", testValues},
			{"CharacterSets", testCharacterSets},
			{"Pages", testPages},
			{"Transactions", testTransactions},
			{"Definitions", testDefinitions},
			{"Cascades", testCascades},
			{"Positions", testPositions},
			{"Refusals", testRefusals},
			{"Locks", testLocks},
			{"Keys", testKeys},
			{"TimeZone", testTimeZone},
			{"Plan", testPlan},
			{"Neighbors", testNeighbors},
			{"Shop", testShop},
			{"ReusedKeys", testReusedKeys},
			{"NoTransactions", testNoTransactions},
			{"Migration", testMigration},
		} {
			t.Run(test.name, func(t *testing.T) { test.run(newFixture(t, server)) })
		}
	})
}

func longOnly(t *testing.T) {
	t.Helper()
	if !seed.Long() {
		t.Skip("runs in make test-long, or with TEST_LONG=1")
	}
}

// fixture is a database with an application and an adapter.
type fixture struct {
	*testing.T
	*servers.MySQL
	app      *client.Conn
	db       *Database
	tables   []string
	position string
	applied  int
}

func newFixture(t *testing.T, server *servers.MySQL) *fixture {
	f := &fixture{T: t, MySQL: server}
	f.app = f.connect()
	f.exec("DROP DATABASE IF EXISTS shop; DROP DATABASE IF EXISTS archive; CREATE DATABASE shop; USE shop")
	f.db = f.open(server.Address())
	return f
}

func (f *fixture) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) open(address string) *Database {
	f.Helper()
	db, err := New(address, "test")
	f.check(err)
	f.Cleanup(func() { _ = db.Close() })
	return db
}

func (f *fixture) connect() *client.Conn {
	f.Helper()
	conn, err := client.Connect(fmt.Sprint("127.0.0.1:", f.Port()), "root", "", "shop", func(c *client.Conn) error {
		return errors.Join(c.SetCapability(protocol.CLIENT_MULTI_STATEMENTS), c.SetCollation("utf8mb4_general_ci"))
	})
	f.check(err)
	f.Cleanup(func() { _ = conn.Close() })
	return conn
}

// exec executes statements of the application.
func (f *fixture) exec(statements string) {
	f.Helper()
	var failed error
	_, err := f.app.ExecuteMultiple(statements, func(_ *protocol.Result, err error) { failed = errors.Join(failed, err) })
	if err = errors.Join(err, failed); err != nil {
		f.Fatalf("%.300s: %v", statements, err)
	}
}

// wantRows checks the result of a query, with spaces between values and commas between rows.
func (f *fixture) wantRows(query, want string) {
	f.Helper()
	rows, err := (&session{conn: f.app}).rows(query)
	f.check(err)
	var list []string
	for _, v := range rows {
		list = append(list, strings.Join(v, " "))
	}
	if got := strings.Join(list, ", "); got != want {
		f.Errorf("%s\ngot  %s\nwant %s", query, got, want)
	}
}

var errEnd = errors.New("all rows were read")

// copy returns the rows of the first copy of some tables.
func (f *fixture) copy(tables ...string) (rows []adapter.Row) {
	f.Helper()
	_, err := f.db.Tables(f.Context())
	f.check(err)
	f.tables = tables
	err = f.db.Read(f.Context(), tables, "", func(t *adapter.Transaction) error {
		if rows, f.position = append(rows, t.Rows...), t.Position; t.Position == "" {
			return nil
		}
		return errEnd
	})
	if !errors.Is(err, errEnd) {
		f.Fatal(err)
	}
	return rows
}

// read returns the further transactions that have rows.
func (f *fixture) read() (out [][]adapter.Row) {
	f.Helper()
	err := f.db.Read(f.Context(), f.tables, f.position, func(t *adapter.Transaction) error {
		if len(t.Rows) > 0 {
			out = append(out, t.Rows)
		}
		if t.Position == "" {
			return errEnd
		}
		f.position = t.Position
		return nil
	})
	if !errors.Is(err, errEnd) {
		f.Fatal(err)
	}
	return out
}

// wantChanges executes statements, and checks the transactions that Read then sends.
func (f *fixture) wantChanges(statements string, want ...string) {
	f.Helper()
	f.exec(statements)
	if got := describe(f.read()); !slices.Equal(got, want) {
		f.Errorf("%s\ngot  %q\nwant %q", statements, got, want)
	}
}

// describe returns a text for each transaction.
func describe(transactions [][]adapter.Row) (out []string) {
	for _, rows := range transactions {
		var list []string
		for _, r := range rows {
			words := slices.Concat([]string{[]string{"insert", "update", "delete", "truncate", "reload"}[r.Op], r.Table}, r.OldKey, r.Key)
			for _, name := range slices.Sorted(maps.Keys(r.Values)) {
				if name != "id" && !r.Values[name].Null && (r.Changed == nil || slices.Contains(r.Changed, name)) {
					words = append(words, name+"="+r.Values[name].Text)
				}
			}
			list = append(list, strings.Join(words, " "))
		}
		out = append(out, strings.Join(list, ", "))
	}
	return out
}

func (f *fixture) scan(table string, keys ...[]string) (rows []adapter.Row) {
	f.Helper()
	f.check(f.db.Scan(f.Context(), table, keys, func(part []adapter.Row) error {
		rows = append(rows, part...)
		return nil
	}))
	return rows
}

func (f *fixture) apply(rows ...adapter.Row) error {
	f.applied++
	_, err := f.db.Apply(context.WithoutCancel(f.Context()), &adapter.Transaction{Position: fmt.Sprint(f.applied), Rows: rows})
	return err
}

// row returns a change. pairs has the names and texts of its values.
func row(op adapter.Op, table, key string, pairs ...string) adapter.Row {
	r := adapter.Row{Table: table, Op: op, Key: strings.Split(key, ","), Values: map[string]adapter.Value{}}
	for i := 0; i < len(pairs); i += 2 {
		r.Values[pairs[i]] = adapter.Value{Text: pairs[i+1]}
	}
	return r
}

func (f *fixture) wantError(err error, parts ...string) {
	f.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			f.Errorf("got the error %v, want one with %q", err, part)
		}
	}
}

// The adapter passes the tests for plugins.
func testConformance(f *fixture) {
	f.exec(`CREATE TABLE note (a int unsigned, b varchar(50), body text, size decimal(8,1), done tinyint(1), paid bit(1), flags bit(31),
		at timestamp NULL, day datetime(6), weight double, PRIMARY KEY (a, b));
		INSERT INTO note (a, b, body) VALUES (1, 'x', 'first'), (4000000000, 'y', 'second')`)
	f.check(adapter.Check(f.Context(), f.db, "note", func(string, error) {}))
}

// Plan names each wrong setting and missing right, and changes nothing. The rights of the guide suffice. Remove undoes the plan.
func testPlan(f *fixture) {
	f.exec(`CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY, a int); CREATE USER ann@localhost IDENTIFIED BY 's@cret';
		GRANT SELECT (id) ON shop.t TO ann@localhost; SET GLOBAL binlog_format = MIXED, GLOBAL binlog_row_image = MINIMAL, GLOBAL read_only = 1`)
	f.db = f.open(strings.Replace(f.Address(), "root", "ann:s%40cret", 1))
	_, err := f.db.Plan(f.Context(), []string{"t"}, "")
	f.exec("SET GLOBAL binlog_format = ROW, GLOBAL binlog_row_image = FULL, GLOBAL read_only = 0")
	f.wantError(err, "binlog_format=ROW", "binlog_row_image=FULL", "read_only", "GRANT REPLICATION SLAVE", "GRANT SELECT ON `shop`.`t`",
		"GRANT CREATE")

	f.exec(`GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO ann@localhost; GRANT SELECT, INSERT, UPDATE, DELETE, TRIGGER ON shop.* TO
		ann@localhost; GRANT CREATE, DROP ON shop.dragg_adapter TO ann@localhost`)
	changes, err := f.db.Plan(f.Context(), []string{"t"}, "")
	if err != nil || len(changes) != 1 {
		f.Fatalf("the plan is %q: %v", changes, err)
	}
	f.wantRows("SHOW TABLES", "t")
	f.copy("t")
	key, err := f.db.NewKey(f.Context(), "t")
	f.check(err)
	f.check(f.apply(row(adapter.Insert, "t", key[0], "a", "7")))
	f.wantChanges("DO 0", "insert t 1 a=7")
	if changes, err := f.db.Plan(f.Context(), f.tables, f.position); err != nil || len(changes) > 0 {
		f.Errorf("the second plan is %q: %v", changes, err)
	}

	f.exec("INSERT INTO dragg_adapter VALUES ('other', '1')")
	for _, want := range []string{"dragg_adapter, t", "t", "t"} {
		_, err = f.db.Remove(f.Context())
		f.check(err)
		if f.wantRows("SHOW TABLES", want); want != "t" {
			f.wantRows("SELECT name FROM dragg_adapter", "other")
			f.exec("DELETE FROM dragg_adapter")
		}
	}
}
