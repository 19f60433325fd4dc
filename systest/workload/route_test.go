package workload

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/systest/depgraph"
)

// fakeAlpha responds to every request with err, and records the levels of isolation that the requests name.
type fakeAlpha struct {
	api.DgraphClient
	err    error
	levels []string
}

func (a *fakeAlpha) Query(ctx context.Context, _ *api.Request, _ ...grpc.CallOption) (*api.Response, error) {
	md, _ := metadata.FromOutgoingContext(ctx)
	a.levels = append(a.levels, fmt.Sprint(md.Get("isolation")))
	return &api.Response{Txn: &api.TxnContext{StartTs: 1}}, a.err
}

// The first request of a transaction names its level, and the later ones only if the route repeats it.
func TestRouteNamesTheLevel(t *testing.T) {
	for repeats, want := range map[bool][]string{false: {"[serializable]", "[]"}, true: {"[serializable]", "[serializable]"}} {
		a := &fakeAlpha{}
		r := &route{DgraphClient: a, level: depgraph.Serializable, repeatsLevel: repeats}
		for range 2 {
			if _, err := r.Query(t.Context(), &api.Request{}); err != nil {
				t.Fatal(err)
			}
		}
		if !slices.Equal(a.levels, want) {
			t.Errorf("levels %q, want %q", a.levels, want)
		}
	}
}

// An abort is unexpected if the transaction cannot have written. A snapshot that is too old is no such abort.
func TestAbortWithoutWritesIsUnexpected(t *testing.T) {
	conflict := status.Error(codes.Aborted, "conflict: "+dgo.ErrAborted.Error())
	failover := status.Error(codes.Aborted, dgo.ErrAborted.Error()+" (the leader of the Zeros has changed)")
	for _, c := range []struct {
		mutations []*api.Mutation
		err       error
		want      int
	}{
		{nil, conflict, 1},
		{[]*api.Mutation{{Cond: neverTrue}}, conflict, 1},
		{[]*api.Mutation{{}}, conflict, 0},
		{nil, failover, 1},
		{[]*api.Mutation{{Cond: neverTrue}}, failover, 0},
		{nil, status.Error(codes.Aborted, "the snapshot at 1 is too old to be read"), 0},
	} {
		r := &route{DgraphClient: &fakeAlpha{err: c.err}, client: &Client{Errors: NewErrors()}}
		_, err := r.Query(t.Context(), &api.Request{Mutations: c.mutations})
		if got := r.client.Errors.Unexpected(); err == nil || len(got) != c.want {
			t.Errorf("%v with the mutations %v: unexpected errors %q, want %d", err, c.mutations, got, c.want)
		}
	}
}
