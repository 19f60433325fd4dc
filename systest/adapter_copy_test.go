package systest

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/adapter"
	"dragg/internal/await"
	"dragg/systest/embedded"
)

// notes is a read-only database with one table, as an adapter sees it.
type notes struct {
	keys     []string
	position string // position at the end of the first copy; "" if the copy does not end
}

func (*notes) Tables(context.Context) ([]adapter.Table, error) {
	return []adapter.Table{{Name: "note", Key: []string{"id"}, Columns: []adapter.Column{{Name: "id", Type: "string"}}}}, nil
}

func (n *notes) Read(ctx context.Context, _ []string, after string, send func(*adapter.Transaction) error) error {
	if after == "" {
		t := &adapter.Transaction{Position: n.position, Time: time.Now()}
		for range 500 { // the adapter writes 500 rows of a first copy at a time
			for _, key := range n.keys {
				t.Rows = append(t.Rows, adapter.Row{Table: "note", Key: []string{key}, Values: map[string]adapter.Value{"id": {Text: key}}})
			}
		}
		if err := send(t); err != nil {
			return err
		}
	}
	<-ctx.Done()
	return ctx.Err()
}

func (*notes) Apply(context.Context, *adapter.Transaction) (string, error) {
	return "", adapter.ErrReadOnly
}

func (*notes) NewKey(context.Context, string) ([]string, error) { return nil, adapter.ErrReadOnly }

// If the first copy is interrupted, the next one also removes the rows that the database has deleted in the meantime.
func TestInterruptedCopy(t *testing.T) {
	t.Parallel() // the test mostly waits
	checkCopies(t, noteCopy{"notes", notes{keys: []string{"a", "b"}}, `{"q":[{"note.id":"a"},{"note.id":"b"}]}`},
		noteCopy{"notes", notes{keys: []string{"b"}, position: "1"}, `{"q":[{"note.id":"b"}]}`})
}

// The copy after an interrupted one keeps the rows that another adapter has written to the same predicates in the meantime.
func TestInterruptedCopyKeepsNeighbor(t *testing.T) {
	t.Parallel() // the test mostly waits
	const both = `{"q":[{"note.id":"a"},{"note.id":"b"}]}`
	checkCopies(t, noteCopy{"notes", notes{keys: []string{"a"}}, `{"q":[{"note.id":"a"}]}`},
		noteCopy{"other", notes{keys: []string{"b"}, position: "1"}, both}, noteCopy{"notes", notes{keys: []string{"a"}, position: "1"}, both})
}

// noteCopy is the first copy of an adapter, and the notes that the graph has after it.
type noteCopy struct {
	name string
	db   notes
	want string
}

// checkCopies makes copies into one graph, one after the other.
func checkCopies(t *testing.T, runs ...noteCopy) {
	connection, err := grpc.NewClient(serveTCP(t, embedded.ForTest(t)), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = connection.Close() }()
	client := graphClient{api.NewDgraphClient(connection)}
	expect := func(want string) {
		t.Helper()
		ctx := guarded(t)
		await.Until(t, want, func() error {
			r, err := client.Query(ctx, &api.Request{ReadOnly: true, Query: "{ q(func: has(note.id), orderasc: note.id) { note.id } }"})
			if err == nil && string(r.Json) != want {
				err = fmt.Errorf("got %s", r.Json)
			}
			return err
		})
	}
	for _, run := range runs {
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() {
			m, _ := adapter.Propose(run.name, "test", []adapter.Table{{Name: "note", Key: []string{"id"}, Columns: []adapter.Column{{Name: "id", Type: "string"}}}})
			done <- adapter.Run(ctx, adapter.Config{Client: client, Database: &run.db, Mapping: m, Logger: slog.New(slog.DiscardHandler)})
		}()
		await.Until(t, "the position", func() bool {
			all, _ := adapter.Statuses(ctx, client)
			return slices.ContainsFunc(all, func(s adapter.Status) bool { return s.Name == run.name && s.Position == run.db.position })
		})
		expect(run.want)
		stop()
		<-done
	}
}
