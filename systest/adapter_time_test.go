package systest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"dragg/adapter"
	"dragg/alpha"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// journal is a database in memory. Its table also has texts.
type journal struct {
	notes
	mu       sync.Mutex
	commits  []adapter.Transaction // the position of a transaction is its index plus 1
	position string                // in the graph
	failure  error                 // of Read
	isBusy   bool                  // Read never reports that there are no further transactions
	refused  string                // Apply fails for a row with this key, with a plain error
	lost     bool                  // the response of the next Apply with rows is lost
}

func (j *journal) Tables(ctx context.Context) ([]adapter.Table, error) {
	tables, err := j.notes.Tables(ctx)
	tables[0].Columns = append(tables[0].Columns, adapter.Column{Name: "text", Type: "string"})
	return tables, err
}

func (j *journal) Read(ctx context.Context, _ []string, after string, send func(*adapter.Transaction) error) error {
	n := 0
	if after == "" { // the table is empty
		if err := send(&adapter.Transaction{Position: "0", Time: time.Now()}); err != nil {
			return err
		}
	} else if _, err := fmt.Sscan(after, &n); err != nil {
		return err
	}
	for {
		j.mu.Lock()
		next, err := slices.Clone(j.commits[n:]), j.failure
		j.mu.Unlock()
		if err != nil {
			return err
		}
		for i := range next {
			if err := send(&next[i]); err != nil {
				return err
			}
		}
		if !j.isBusy {
			if err := send(&adapter.Transaction{}); err != nil {
				return err
			}
		}
		n += len(next)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}

func (j *journal) commit(t adapter.Transaction) {
	t.Position, t.Time = fmt.Sprint(len(j.commits)+1), time.Now()
	j.commits = append(j.commits, t)
}

func (j *journal) Apply(_ context.Context, t *adapter.Transaction) (string, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if t != nil && slices.ContainsFunc(t.Rows, func(r adapter.Row) bool { return r.Key[0] == j.refused }) {
		return "", errors.New("this key is reserved")
	}
	if t != nil {
		j.position = t.Position
		j.commit(adapter.Transaction{Applied: t.Position, Rows: t.Rows})
		if len(t.Rows) > 0 && j.lost {
			j.lost = false
			return "", errors.New("the connection was lost")
		}
	}
	return j.position, nil
}

func (j *journal) fail(err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.failure = err
}

// wantRows checks how many rows the graph has sent.
func (j *journal) wantRows(t *testing.T, want int) {
	t.Helper()
	j.mu.Lock()
	defer j.mu.Unlock()
	n := 0
	for _, c := range j.commits {
		n += len(c.Rows)
	}
	if n != want {
		t.Errorf("the database has received %d rows, want %d", n, want)
	}
}

// timeTest has a graph and an adapter for a journal, whose clock advances when all wait.
type timeTest struct {
	*testing.T
	db         journal
	connection *grpc.ClientConn
	client     graphClient
}

func newTimeTest(t *testing.T) *timeTest {
	graph := embedded.ForTestWith(t, alpha.Config{MaxHistoryDisk: 100})
	listener, server := bufconn.Listen(1<<20), grpc.NewServer(graph.Server().ServerOptions()...)
	graph.Server().Register(server)
	go func() { _ = server.Serve(listener) }() // ends with Stop
	t.Cleanup(server.Stop)
	connection, err := grpc.NewClient("passthrough:///", grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return listener.DialContext(ctx) }))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = connection.Close() })
	return &timeTest{T: t, connection: connection, client: graphClient{api.NewDgraphClient(connection)}}
}

// config returns the configuration of the adapter.
func (t *timeTest) config() adapter.Config {
	tables, _ := t.db.Tables(t.Context())
	m, _ := adapter.Propose("notes", "test", tables)
	return adapter.Config{
		Client: t.client, Changes: pb.NewChangeStreamClient(t.connection), Database: &t.db, Mapping: m,
		Logger: slog.New(slog.NewTextHandler(t.Output(), nil)),
	}
}

// run runs the adapter for a time.
func (t *timeTest) run(d time.Duration) {
	ctx, stop := context.WithTimeout(t.Context(), d)
	defer stop()
	if err := adapter.Run(ctx, t.config()); err != nil && ctx.Err() == nil {
		t.Error(err)
	}
}

// create creates a note for each key, in one transaction of the graph.
func (t *timeTest) create(keys ...string) {
	t.Helper()
	var set []byte
	for _, k := range keys {
		set = fmt.Appendf(set, "_:%s <dgraph.type> \"note\" .\n_:%[1]s <note.id> %[1]q .\n", k)
	}
	if _, err := t.client.Query(t.Context(), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: set}}}); err != nil {
		t.Fatal(err)
	}
}

// An adapter that was stopped for longer than the graph keeps its history by default continues where it has ended.
func TestAdapterStoppedForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newTimeTest(t)
		a.run(35 * time.Second)
		a.create("a")
		time.Sleep(10 * time.Minute)
		a.run(10 * time.Second)
		a.db.wantRows(t, 1)
	})
}

// The status shows a clean stop and the next start immediately. A command that needs the adapter reports that it waits, and another one
// does not wait.
func TestAdapterRecordsItsStop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newTimeTest(t)
		wantState := func(want string) {
			t.Helper()
			if all, err := adapter.Statuses(t.Context(), a.client); err != nil || len(all) != 1 || all[0].State() != want {
				t.Errorf("got %+v, %v, want %s", all, err, want)
			}
		}
		for range 2 {
			var running sync.WaitGroup
			running.Go(func() { a.run(2 * time.Second) })
			time.Sleep(time.Second)
			wantState("running")
			running.Wait()
			wantState("stopped")
		}
		var printed strings.Builder
		c := a.config()
		c.Progress = &printed
		const want = "Waiting up to 25s for a response of adapter notes, which may have stopped.\n"
		if err := adapter.RetryWith(t.Context(), c); !errors.Is(err, adapter.ErrNotRunning) || printed.String() != want {
			t.Errorf("the retry returns %v, and prints %q", err, &printed)
		}
		if _, err := adapter.Remove(t.Context(), c); err != nil || printed.String() != want {
			t.Errorf("the removal returns %v, and prints %q", err, &printed)
		}
	})
}

// If the response to a write to the database is lost, the adapter still recognizes its write in the changes of the database. It does not
// replace a newer value in the graph.
func TestAdapterLosesResponse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newTimeTest(t)
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			a.run(20 * time.Second)
		}()
		time.Sleep(5 * time.Second)
		a.create("a")
		time.Sleep(5 * time.Second)
		a.db.mu.Lock()
		a.db.lost = true
		a.db.mu.Unlock()
		a.db.fail(errors.New("busy")) // so that the adapter reads its write late
		for _, text := range []string{"old", "new"} {
			if _, err := a.client.Query(t.Context(), &api.Request{
				Query:     `{ n as var(func: eq(note.id, "a")) }`,
				Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "uid(n) <note.text> %q .", text)}}, CommitNow: true,
			}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(2 * time.Second)
		}
		a.db.fail(nil)
		<-ended
		r, err := a.client.Query(t.Context(), &api.Request{ReadOnly: true, Query: `{ q(func: has(note.text)) { note.text } }`})
		if err != nil || string(r.Json) != `{"q":[{"note.text":"new"}]}` {
			t.Errorf("the graph has %s, %v", r.GetJson(), err)
		}
		if last := a.db.commits[len(a.db.commits)-1].Rows; a.db.lost || len(last) == 0 || last[0].Values["text"].Text != "new" {
			t.Errorf("the last rows of the database are %v", last)
		}
	})
}

// While the adapter cannot read the changes of the database, the graph contains the error and the time of the last change. The adapter then
// sends a limited number of changes to the database, because it must remember them.
func TestAdapterCannotRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newTimeTest(t)
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			a.run(4 * time.Minute)
		}()
		wantState := func(message string, age time.Duration) {
			t.Helper()
			time.Sleep(time.Minute)
			r, err := a.client.Query(t.Context(), &api.Request{ReadOnly: true, Query: `{ q(func: has(adapter.name)) { time: adapter.time error: adapter.error } }`})
			var found struct {
				Q []struct {
					Time  time.Time
					Error string
				}
			}
			if err == nil {
				err = json.Unmarshal(r.Json, &found)
			}
			if err != nil {
				t.Fatal(err)
			}
			if got := time.Since(found.Q[0].Time); found.Q[0].Error != message || got < age || got > age+40*time.Second {
				t.Errorf("error %q, last change %v ago; want error %q, last change %v ago", found.Q[0].Error, got, message, age)
			}
		}
		wantState("", 0)
		a.db.fail(errors.New("the log was deleted"))
		time.Sleep(time.Second)
		many := make([]string, 10_001)
		for i := range many {
			many[i] = fmt.Sprint("n", i)
		}
		a.create(many...)
		time.Sleep(time.Second)
		a.create("last")
		wantState("reading changes of the database: the log was deleted", time.Minute)
		a.db.wantRows(t, 10_001)
		a.db.fail(nil)
		wantState("", 0)
		a.db.wantRows(t, 10_002)
		<-ended
		a.db.fail(errors.New("the log was deleted"))
		a.run(10 * time.Second)
		wantState("the log was deleted", time.Minute)
	})
}

// After a restart, the adapter continues although the database is never idle.
func TestAdapterBusyDatabase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newTimeTest(t)
		a.db.isBusy = true
		a.run(5 * time.Second)
		a.create("a")
		a.run(5 * time.Second)
		a.db.wantRows(t, 1)
	})
}

// A database with only the four methods does not name the row that it refuses. The adapter finds it, and tries it again later.
func TestAdapterFindsRefusedRow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newTimeTest(t)
		a.db.refused = "c"
		a.run(time.Second)
		a.create("a", "b", "c", "d", "e")
		a.run(5 * time.Second)
		a.db.wantRows(t, 4)
		all, err := adapter.Statuses(t.Context(), a.client)
		if err != nil || len(all[0].SetAside) != 1 || all[0].SetAside[0].Key != "c" || all[0].SetAside[0].Reason != "this key is reserved" {
			t.Errorf("%+v, %v", all, err)
		}
		a.db.refused = ""
		a.run(5 * time.Second)
		a.db.wantRows(t, 5)
	})
}
