package systest

import (
	"context"
	"fmt"
	"log/slog"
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
	for _, run := range []struct {
		db   notes
		want string
	}{
		{notes{keys: []string{"a", "b"}}, `{"q":[{"note.id":"a"},{"note.id":"b"}]}`},
		{notes{keys: []string{"b"}, position: "1"}, `{"q":[{"note.id":"b"}]}`},
	} {
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() {
			m, _ := adapter.Propose("notes", "test", []adapter.Table{{Name: "note", Key: []string{"id"}, Columns: []adapter.Column{{Name: "id", Type: "string"}}}})
			done <- adapter.Run(ctx, adapter.Config{Client: client, Database: &run.db, Mapping: m, Logger: slog.New(slog.DiscardHandler)})
		}()
		expect(run.want)
		stop()
		<-done
	}
}
