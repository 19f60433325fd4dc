package workload

import (
	"context"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/systest/depgraph"
)

// route is the connection of one transaction. It chooses the Alpha of each request, and adds the level of isolation.
type route struct {
	api.DgraphClient
	client       *Client
	level        depgraph.Isolation // empty for the default of the server
	isRoaming    bool
	repeatsLevel bool
	last         *api.TxnContext // from the last response
	mayWrite     bool            // whether a request had a mutation that can have an effect
	hasMutated   bool            // whether a request had any mutation
}

// neverTrue is the condition of a mutation that has no effect. Its query must define the variable v.
const neverTrue = "@if(gt(len(v), 1000))"

// Query implements api.DgraphClient.
func (r *route) Query(ctx context.Context, req *api.Request, opts ...grpc.CallOption) (*api.Response, error) {
	r.mayWrite = r.mayWrite || slices.ContainsFunc(req.Mutations, func(m *api.Mutation) bool { return m.Cond != neverTrue })
	r.hasMutated = r.hasMutated || len(req.Mutations) > 0
	ctx = r.prepare(ctx)
	resp, err := r.DgraphClient.Query(ctx, req, opts...)
	if err == nil {
		r.last = resp.Txn
	}
	r.checkAbort(err)
	return resp, err
}

// CommitOrAbort implements api.DgraphClient.
func (r *route) CommitOrAbort(ctx context.Context, txn *api.TxnContext, opts ...grpc.CallOption) (*api.TxnContext, error) {
	ctx = r.prepare(ctx)
	resp, err := r.DgraphClient.CommitOrAbort(ctx, txn, opts...)
	if !txn.Aborted {
		r.checkAbort(err)
	}
	return resp, err
}

// prepare chooses the Alpha for a request, and returns its context.
func (r *route) prepare(ctx context.Context) context.Context {
	if r.isRoaming {
		r.DgraphClient = r.client.alpha().GetAPIClients()[0]
	}
	if r.level == "" || r.last != nil && !r.repeatsLevel {
		return ctx
	}
	return metadata.AppendToOutgoingContext(ctx, "isolation", string(r.level))
}

// checkAbort records the abort of a transaction without writes as an unexpected error. Only the text distinguishes it from a snapshot that
// is no longer readable, which has the same code.
//
// A mutation needs the turn of its transaction, even if it has no effect. The turn is lost if the leader of the Zeros changes meanwhile,
// or if the Alpha cannot return it to Zero.
func (r *route) checkAbort(err error) {
	text := status.Convert(err).Message()
	hasLostTurn := r.hasMutated &&
		(strings.Contains(text, "the leader of the Zeros has changed") || strings.Contains(text, "Zero has not recorded this mutation"))
	if !r.mayWrite && !hasLostTurn && strings.Contains(text, dgo.ErrAborted.Error()) {
		r.client.Errors.addUnexpected("a transaction without writes was aborted: " + text)
	}
}
