package postgres_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"dragg/adapter"
	"dragg/adapter/postgres"
	"dragg/internal/seed"
	"dragg/systest/servers"
)

// objects describes what an adapter may change in a database.
const objects = `SELECT concat((SELECT string_agg(relname || relreplident::text, ' ' ORDER BY relname) FROM pg_class
	WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'), ' ', (SELECT count(*) FROM pg_publication), ' ',
	(SELECT count(*) FROM pg_replication_slots))`

// The adapter checks the server before it changes it, announces its changes, lets it shut down, notices lost history, and leaves no trace.
func TestServer(t *testing.T) {
	eachVersion(t, func(t *testing.T, start func(testing.TB) *servers.Postgres) {
		server := start(t)
		s := newShop(t, server, "shop", `CREATE TABLE t (id int PRIMARY KEY, a int NOT NULL); CREATE UNIQUE INDEX "by 'a'" ON t (a);
			ALTER TABLE t REPLICA IDENTITY USING INDEX "by 'a'"; CREATE TABLE secret (id int PRIMARY KEY); ALTER TABLE secret ENABLE ROW LEVEL SECURITY;
			CREATE UNLOGGED TABLE cache (id int PRIMARY KEY); CREATE ROLE ann LOGIN`)
		before := server.Query(objects)
		if s.Mapping.Tables["cache"] != nil {
			t.Error("the mapping has an unlogged table")
		}
		c, done := s.Config()
		defer done()
		changes, err := adapter.Plan(t.Context(), c)
		wantText(t, fmt.Sprint(changes, err), "create the table dragg_adapter", "set REPLICA IDENTITY FULL for table t",
			"create the publication dragg_shop for the tables secret, t", "create the replication slot dragg_shop")
		limited := c
		limited.Database = postgres.New(strings.Replace(server.Address(), "user=test", "user=ann", 1), "shop")
		wantText(t, adapter.Run(t.Context(), limited), "ALTER ROLE ann REPLICATION", "GRANT CREATE ON DATABASE", "does not own table t",
			"GRANT SELECT ON t", "row-level security hides rows of table secret")
		if got := server.Query(objects); got != before || s.Status().Name != "" {
			t.Errorf("the checks have changed %s to %s, or the graph", before, got)
		}

		s.Start()
		position := s.Status().Position
		server.Exec("INSERT INTO t VALUES (1, 1)")
		s.Await(`{ q(func: has(t.id)) { t.id } }`, `{"q":[{"t.id":1}]}`)
		server.Exec("INSERT INTO cache VALUES (1); CREATE TABLE other (); DROP TABLE other")
		server.Stop()
		server.Start()
		s.Mutate(`t as var(func: has(t.id))`, `uid(t) <t.a> "2" .`, "")
		s.awaitRow("SELECT a FROM t", "2")
		s.Stop()

		t.Log("the graph is older than the slot, as after a restore")
		s.awaitRow("SELECT end_lsn IS NOT NULL FROM pg_replication_slot_advance('dragg_shop', pg_current_wal_lsn())", "true")
		err = c.Database.Read(t.Context(), []string{"t", "secret"}, position, func(*adapter.Transaction) error { return errors.New("it continues") })
		if !errors.Is(err, adapter.ErrHistoryDeleted) {
			t.Error(err)
		}

		wantText(t, s.remove(), "drop the replication slot", `set REPLICA IDENTITY USING INDEX "by 'a'" for table t`)
		if got, again := server.Query(objects), s.remove(); got != before || len(again) > 0 {
			t.Errorf("got %s, want %s; removed again: %q", got, before, again)
		}
	})
}

// The server can shut down while the receiver of the stream is blocked, as if the graph is unavailable.
func TestShutdownWhileBlocked(t *testing.T) {
	if !seed.Long() {
		t.Skip("waits for a timeout; make test-long runs it")
	}
	eachVersion(t, func(t *testing.T, start func(testing.TB) *servers.Postgres) {
		server := start(t)
		server.Exec("CREATE TABLE t (id int PRIMARY KEY)")
		db, errEnd := postgres.New(server.Address(), "test"), errors.New("the server has shut down")
		if _, err := db.Tables(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := db.Read(t.Context(), []string{"t"}, "", func(received *adapter.Transaction) error {
			if received.Position != "" {
				return nil
			}
			server.Exec("INSERT INTO t VALUES (1)")
			server.Stop()
			return errEnd
		}); !errors.Is(err, errEnd) {
			t.Error(err)
		}
	})
}
