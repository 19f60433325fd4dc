package postgres_test

import (
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"dragg/adapter"
	"dragg/adapter/adaptertest"
	"dragg/adapter/postgres"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

const (
	oneTable = "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)"
	allIDs   = `{ q(func: has(t.id), orderasc: t.id) { id: t.id } }`
)

func (s *shop) awaitIDs(ids ...int) {
	s.Helper()
	var rows []string
	for _, id := range ids {
		rows = append(rows, fmt.Sprintf(`{"id":%d}`, id))
	}
	s.Await(allIDs, `{"q":[`+strings.Join(rows, ",")+`]}`)
}

// refusal returns the error of Plan.
func (s *shop) refusal() error {
	c, done := s.Config()
	defer done()
	_, err := adapter.Plan(s.Context(), c)
	return err
}

// The adapter harms no object of another client. Each case has its own database in one server.
func TestNeighbors(t *testing.T) {
	eachVersion(t, func(t *testing.T, start func(testing.TB) *servers.Postgres) {
		server := start(t)
		for name, test := range map[string]func(*shop){
			"subscriber": testSubscriber, "names": testEqualNames, "namesake": testNamesake, "predicates": testSharedPredicates,
		} {
			t.Run(name, func(t *testing.T) { test(newShop(t, server.Database(t, name, ""), name, oneTable)) })
		}
	})
}

// The adapter refuses to create its table in a publication of all tables. After the printed statement, it and a subscriber both work.
func testSubscriber(s *shop) {
	s.db.Exec("CREATE SCHEMA other; CREATE PUBLICATION elsewhere FOR TABLES IN SCHEMA other")
	if err := s.refusal(); err != nil {
		s.Error(err)
	}
	s.db.Exec("CREATE PUBLICATION everything FOR ALL TABLES; CREATE PUBLICATION most FOR TABLES IN SCHEMA public")
	s.db.Exec("SELECT pg_create_logical_replication_slot('replica', 'pgoutput')")
	replica := &shop{Pair: s.Pair, T: s.T, db: s.db.Database(s.T, "replica", "")}
	address, _ := url.Parse(s.db.Address())
	replica.db.Exec("CREATE TABLE t (id int PRIMARY KEY)")
	replica.db.Exec(fmt.Sprintf("CREATE SUBSCRIPTION replica CONNECTION 'host=%s dbname=subscriber user=test' PUBLICATION everything "+
		"WITH (create_slot = false, copy_data = false)", address.Query().Get("host")))
	c, done := s.Config()
	defer done()
	err := adapter.Run(s.Context(), c)
	wantText(s.T, err, "publication everything or most")
	s.awaitRow("SELECT to_regclass('dragg_adapter')", "null")
	statement := regexp.MustCompile(`CREATE TABLE .*\)`).FindString(err.Error())
	replica.db.Exec(statement)
	s.db.Exec(statement)
	s.Start()
	s.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <t.id> \"2\" .", "")
	replica.awaitRow("SELECT max(id) FROM t", "2")
	wantText(s.T, s.remove(), "drop the publication dragg_subscriber", "keep the table dragg_adapter", statement)
	s.db.Exec("INSERT INTO t VALUES (3)")
	replica.awaitRow("SELECT max(id) FROM t", "3")
}

// The adapter neither uses nor removes a table, a publication or a slot that only has the name of its own. Check keeps a present row.
func testEqualNames(s *shop) {
	for _, c := range [][2]string{
		{"CREATE TABLE dragg_adapter (name text PRIMARY KEY, position text, note text)", "DROP TABLE dragg_adapter"},
		{"CREATE PUBLICATION dragg_names FOR TABLE t", "DROP PUBLICATION dragg_names"},
		{"SELECT pg_create_logical_replication_slot('dragg_names', 'pgoutput')", "SELECT pg_drop_replication_slot('dragg_names')"},
	} {
		s.db.Exec(c[0])
		wantText(s.T, s.refusal(), "an adapter")
		s.remove()
		s.db.Exec(c[1]) // fails if the object is missing
	}
	s.db.Exec("CREATE TABLE note (id int PRIMARY KEY, v text); INSERT INTO note VALUES (1999999999, 'mine')")
	db := postgres.New(s.db.Address(), "names")
	defer func() { _ = db.Close(s.Context()) }()
	wantText(s.T, adapter.Check(s.Context(), db, "note", func(string, error) {}), "would replace and delete the row")
	s.awaitRow("SELECT v FROM note", "mine")

	s.Log("a publication that a client has created later keeps its replica identity, whatever its name is")
	s.Start()
	s.db.Exec("CREATE PUBLICATION dragg_reports FOR TABLE t")
	s.Stop()
	wantText(s.T, adapter.Check(s.Context(), db, "note", func(string, error) {}), "would replace the position")
	identity := s.db.Query("SELECT relreplident FROM pg_class WHERE relname = 't'")
	s.remove()
	s.awaitRow("SELECT relreplident FROM pg_class WHERE relname = 't'", identity)
}

// An adapter of another cluster leaves the slot of one with the same name alone. The objects and positions of a release keep working.
func testNamesake(s *shop) {
	s.Start()
	s.Stop()
	s.db.Exec("INSERT INTO t VALUES (2)")
	s.CheckNamesake(embedded.ForTest(s.T).Connect(s.T))
	s.db.Exec("COMMENT ON PUBLICATION dragg_namesake IS NULL; UPDATE dragg_adapter SET position = split_part(position, ' ', 1) WHERE name = 'dragg_namesake'")
	s.CheckNamesake(embedded.ForTest(s.T).Connect(s.T))
	s.Start()
	s.awaitIDs(1, 2)
	wantText(s.T, s.remove(), "drop the replication slot", "drop the publication", "drop the table")
}

// TRUNCATE and a repair delete neither the rows of another adapter with the same predicates, nor other nodes with the same type.
func testSharedPredicates(s *shop) {
	graph := embedded.ForTest(s.T).Connect(s.T)
	own := s.db
	first := adaptertest.NewPair(s.T, graph, "first", opener(s.db))
	other := s.db.Database(s.T, "second", "")
	other.Exec("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (2)")
	s = &shop{Pair: adaptertest.NewPair(s.T, graph, "second", opener(other)), T: s.T, db: other}
	s.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <mine> \"x\" .", "")
	first.Start()
	first.Stop()
	s.Start()
	c, done := s.Config()
	defer done()
	_, err := adapter.Verify(s.Context(), c, true, func(adapter.Difference) {})
	wantText(s.T, err, "may belong to adapter first")
	other.Exec("TRUNCATE t; INSERT INTO t VALUES (3)")
	s.awaitIDs(1, 2, 3)

	s.Stop()
	s.Pair, s.db = first, own
	s.Start()
	s.awaitRow("SELECT count(*) FROM t", "3")
	s.db.Exec("TRUNCATE t")
	s.Await(`{ q(func: type(t)) { mine } }`, `{"q":[{"mine":"x"}]}`)
	s.Await(`{ q(func: type(t)) { count(uid) } }`, `{"q":[{"count":1}]}`)
}

// The adapter notices a restored server: also if its log has grown again, on another timeline, and while the adapter runs.
func TestRestored(t *testing.T) {
	eachVersion(t, func(t *testing.T, start func(testing.TB) *servers.Postgres) {
		const grow = "CREATE TABLE other AS SELECT generate_series(1, 20000); INSERT INTO t VALUES (3)"
		server := start(t)
		s := newShop(t, server, "shop", oneTable)
		s.Start()
		s.Stop()
		c, done := s.Config()
		defer done()
		// read returns the position of the last transaction. It does not store a mark, so only the log shows a restore.
		read := func(after string) (last string, err error) {
			if _, err := c.Database.Tables(t.Context()); err != nil {
				t.Fatal(err)
			}
			err = c.Database.Read(t.Context(), []string{"t"}, after, func(received *adapter.Transaction) error {
				if received.Position == "" {
					return errors.ErrUnsupported
				}
				last = received.Position
				return nil
			})
			return last, err
		}
		wantRewound := func(position, reason string) {
			t.Helper()
			if _, err := read(position); !errors.Is(err, adapter.ErrRewound) || !strings.Contains(err.Error(), reason) {
				t.Errorf("got %v, want %q", err, reason)
			}
		}
		restore := server.Backup()
		server.Exec("CREATE TABLE lost AS SELECT generate_series(1, 2000); INSERT INTO t VALUES (2)")
		lost, _ := read(s.Status().Position)
		restore()
		wantRewound(lost, "the log ends at")
		server.Promote()
		server.Exec(grow)
		wantRewound(lost, "no longer has the transaction")
		kept, _ := read(s.Status().Position)
		lsn, _, _ := strings.Cut(kept, "@")
		wantRewound(lsn+"@1", "no longer has the transaction")
		if _, err := read(lsn); !errors.Is(err, errors.ErrUnsupported) {
			t.Errorf("the position of a release: %v", err)
		}

		t.Log("a new timeline with all transactions is no problem; an earlier state of the tables is one")
		s.Start()
		s.awaitIDs(1, 3)
		mark := server.Query("SELECT position FROM dragg_adapter WHERE name = 'dragg_shop'")
		s.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <t.id> \"4\" .", "")
		s.awaitRow("SELECT max(id) FROM t", "4")
		server.Exec("INSERT INTO t VALUES (5)")
		s.awaitIDs(1, 3, 4, 5)
		server.Exec("UPDATE dragg_adapter SET position = '" + mark + "' WHERE name = 'dragg_shop'")
		server.Stop()
		server.Start()
		s.Mutate("", "_:n <dgraph.type> \"t\" .\n_:n <t.id> \"6\" .", "")
		s.AwaitError("gone back in time")
		s.awaitRow("SELECT max(id) FROM t", "5")
	})
}

// The adapter accepts the options of libpq that pgx does not know, and names those that it cannot follow.
func TestOptions(t *testing.T) {
	t.Parallel()
	server := servers.StartPostgres(t)
	port := server.Listen()
	for options, want := range map[string]string{
		"hostaddr=127.0.0.1": "", "host=db.invalid&hostaddr=127.0.0.1": "", "host=a.invalid,b.invalid&hostaddr=127.0.0.1,127.0.0.1": "",
		"host=127.0.0.1&keepalives=1&keepalives_idle=30&keepalives_interval=5&keepalives_count=3":                         "",
		"host=127.0.0.1&gssencmode=disable&sslcompression=0&ssl_min_protocol_version=TLSv1.3&fallback_application_name=x": "",
		"host=127.0.0.1&keepalives=0&tcp_user_timeout=1000&load_balance_hosts=random&TimeZone=Asia/Tokyo":                 "",
		"host=127.0.0.1&gssencmode=require": "option gssencmode", "host=127.0.0.1&sslcrl=file": "option sslcrl",
		"host=127.0.0.1&keepalives_idle=soon": "must be a number", "host=127.0.0.1&ssl_max_protocol_version=3": "TLSv1.3",
		"host=a.invalid,b.invalid&hostaddr=127.0.0.1": "2 hosts",
	} {
		_, err := postgres.New(fmt.Sprintf("postgres:///postgres?user=test&port=%d&%s", port, options), "test").Tables(t.Context())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", options, err, want)
		}
	}
}
