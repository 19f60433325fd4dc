package embedded_test

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/embedded"
)

func Example() {
	ctx := context.Background()
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = os.RemoveAll(dir) }()

	db, err := embedded.Open(ctx, dir, embedded.Options{})
	if err != nil {
		log.Print(err)
		return
	}
	defer db.Close()
	_, err = db.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`_:a <name> "Ann" .`), CommitNow: true})
	fmt.Println(err)
	resp, err := db.NewTxn().Query(ctx, `{ q(func: has(name)) { name } }`)
	fmt.Println(string(resp.GetJson()), err)
	// Output:
	// <nil>
	// {"q":[{"name":"Ann"}]} <nil>
}

// The data survives a restart, also for the HTTP API, and a directory cannot be opened twice.
func TestReopen(t *testing.T) {
	dir := t.TempDir()
	for _, want := range []string{`{"count":1}`, `{"count":2}`} {
		db, err := embedded.Open(t.Context(), dir, embedded.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := embedded.Open(t.Context(), dir, embedded.Options{}); err == nil || !strings.Contains(err.Error(), dir) {
			t.Errorf("a second Open: %v", err)
		}
		if _, err := db.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: []byte(`_:a <name> "Ann" .`), CommitNow: true}); err != nil {
			t.Error(err)
		}
		request, reply := httptest.NewRequest("POST", "/query", strings.NewReader(`{ q(func: has(name)) { count(uid) } }`)), httptest.NewRecorder()
		request.Header.Set("Content-Type", "application/dql")
		db.Handler().ServeHTTP(reply, request)
		if got, _ := io.ReadAll(reply.Body); !strings.Contains(string(got), want) {
			t.Errorf("got %s, want %s", got, want)
		}
		for range 2 {
			if err := db.Close(); err != nil {
				t.Error(err)
			}
		}
	}
}
