package mysql

import (
	"errors"
	"testing"

	"dragg/adapter"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// Read notices a restored server, also after it has written the same statements again, so that its files, offsets and GTIDs fit.
func TestRestored(t *testing.T) {
	longOnly(t)
	eachServer(t, func(t *testing.T, server *servers.MySQL) {
		f := newFixture(t, server)
		f.exec("CREATE TABLE t (id int PRIMARY KEY)")
		f.copy("t")
		restore := server.Backup()
		f.app = f.connect()
		f.wantChanges("INSERT INTO t VALUES (1)", "insert t 1")
		restore()
		f.app = f.connect()
		f.exec("SET timestamp = UNIX_TIMESTAMP() + 1") // the log has whole seconds, and a restart may take less
		for _, statements := range []string{"DO 0", "INSERT INTO t VALUES (2)", "INSERT INTO t VALUES (3); FLUSH BINARY LOGS; INSERT INTO t VALUES (4)"} {
			f.exec(statements)
			err := f.db.Read(t.Context(), f.tables, f.position, func(*adapter.Transaction) error { return errEnd })
			if !errors.Is(err, adapter.ErrRewound) {
				t.Errorf("after %s: %v", statements, err)
			}
		}
	})
}

// The adapter harms neither a table with the name of its own, nor an adapter of another cluster. It notices a dump that was loaded again.
func testNeighbors(f *fixture) {
	f.exec(`CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE dragg_adapter (name varchar(9) PRIMARY KEY, position text, note text);
		INSERT INTO dragg_adapter VALUES ('test', 'a', 'b')`)
	_, err := f.db.Plan(f.Context(), []string{"t"}, "")
	f.wantError(err, "not that of an adapter")
	_, err = f.db.Remove(f.Context())
	f.wantError(err, "not that of an adapter")
	f.wantRows("SELECT * FROM dragg_adapter", "test a b")
	f.exec("DROP TABLE dragg_adapter")

	p := f.pair()
	p.Stop()
	mark := f.Query("SELECT position FROM dragg_adapter")
	p.CheckNamesake(embedded.ForTest(f.T).Connect(f.T))
	p.Start()
	p.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <t.id> \"1\" .", "")
	f.awaitRows("SELECT id FROM t", "1")
	f.exec("INSERT INTO t VALUES (2)")
	p.Await(`{ q(func: has(t.id)) { count(uid) } }`, `{"q":[{"count":2}]}`)
	p.Stop()
	f.exec("UPDATE dragg_adapter SET position = " + quoteText(mark))
	p.Start()
	p.AwaitError("gone back in time")
}
