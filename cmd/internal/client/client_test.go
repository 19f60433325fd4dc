package client

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/txn"
	"dragg/internal/fault"
)

// snapshotServer assigns the snapshot 7 to a query without one, and fails every second query.
type snapshotServer struct {
	api.DgraphClient
	requested []uint64
}

func (s *snapshotServer) Query(ctx context.Context, r *api.Request, _ ...grpc.CallOption) (*api.Response, error) {
	if md, _ := metadata.FromOutgoingContext(ctx); !slices.Equal(md.Get(txn.FloatFacetsWord), []string{"true"}) {
		return nil, fmt.Errorf("the metadata %v does not request the types of facets", md)
	}
	if s.requested = append(s.requested, r.StartTs); len(s.requested)%2 == 0 {
		return nil, errors.New("the page is too large")
	}
	return &api.Response{Txn: &api.TxnContext{StartTs: 7}}, nil
}

// An export that repeats a failed query continues in the same snapshot.
func TestSnapshotAfterError(t *testing.T) {
	s := &snapshotServer{}
	query := (&Client{Dgraph: s}).Snapshot()
	for i := range 4 {
		if _, err := query(t.Context(), "{}", 0); (err != nil) != (i%2 == 1) {
			t.Errorf("query %d: %v", i, err)
		}
	}
	if !slices.Equal(s.requested, []uint64{0, 7, 7, 7}) {
		t.Errorf("snapshots %d", s.requested)
	}
}

// droppedServer reports that the predicate of a query does not exist.
type droppedServer struct {
	api.DgraphClient
	predicate string
}

func (s droppedServer) Query(context.Context, *api.Request, ...grpc.CallOption) (*api.Response, error) {
	return &api.Response{Json: []byte("{}"), Hdrs: map[string]*api.ListOfString{"unknown_predicates": {Value: []string{s.predicate}}}}, nil
}

// An export fails if a predicate was dropped in the meantime, instead of writing no values.
func TestDropDuringSnapshot(t *testing.T) {
	if _, err := (&Client{Dgraph: droppedServer{predicate: "name"}}).Snapshot()(t.Context(), "{}", 0); fault.ClassOf(err) != fault.Aborted {
		t.Error(err)
	}
	if _, err := (&Client{Dgraph: droppedServer{predicate: "dgraph.graphql.schema"}}).Snapshot()(t.Context(), "{}", 0); err != nil {
		t.Errorf("a user who may not read the GraphQL schema: %v", err)
	}
}

// The input of a command comes from its argument, from a file or from the standard input. An argument together with a file is
// an error.
func TestInput(t *testing.T) {
	path := filepath.Join(t.TempDir(), "q.dql")
	if err := os.WriteFile(path, []byte("of the file"), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := &cobra.Command{}
	for _, c := range []struct {
		args []string
		file string
		want string
	}{
		{[]string{"of the argument"}, "", "of the argument"},
		{nil, path, "of the file"},
		{[]string{"-"}, "", "of the pipe"},
		{nil, "", "of the pipe"},
		{[]string{"x"}, path, "!"},
		{nil, path + ".gone", "!"},
	} {
		cmd.SetIn(strings.NewReader("of the pipe"))
		got, err := (&input{file: c.file}).read(cmd, c.args)
		if (err != nil) != (c.want == "!") || err == nil && got != c.want {
			t.Errorf("%q %q: %q %v", c.args, c.file, got, err)
		}
	}
}
