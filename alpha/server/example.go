package server

import (
	"context"
	"sync"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/graphql"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/examples/film"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/live"
)

// Loader is a live.Client that loads data into namespace 0 through this node, with all permissions.
type Loader struct {
	txns    *txn.Executor
	zero    cluster.Zero
	graphql *graphql.Service
}

// Loader returns the Loader of this node.
func (s *Server) Loader() Loader { return Loader{s.txns, s.cfg.Zero, s.graphql} }

// Query implements live.Client.
func (l Loader) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	return l.txns.Execute(ctx, access.System(0), r, txn.Options{})
}

// Alter implements live.Client.
func (l Loader) Alter(ctx context.Context, op *api.Operation) error {
	return l.txns.Alter(ctx, access.System(0), op)
}

// UploadGraphQL implements live.GraphQLUploader.
func (l Loader) UploadGraphQL(ctx context.Context, text string) error {
	return l.graphql.Upload(ctx, access.System(0), text)
}

// LeaseUIDs implements live.Client.
func (l Loader) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	first, err := l.zero.LeaseUIDs(ctx, n)
	return uint64(first), err
}

// ReserveUIDs implements live.UIDReserver.
func (l Loader) ReserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	return l.txns.ReserveUIDs(ctx, 0, used)
}

// exampleLoader loads the film example at the request of an operator.
type exampleLoader struct {
	loader Loader
	runCtx context.Context // ends when the node stops
	mu     sync.Mutex      // held during a load
}

// LoadExample loads the film example into a database without films. It continues if the operator disconnects, because a database with a
// part of the films would refuse the next attempt.
func (e *exampleLoader) LoadExample(ctx context.Context) (out admin.LoadedExample, err error) {
	if !e.mu.TryLock() {
		return out, fault.New(fault.Conflict, "the example is being loaded by another request")
	}
	defer e.mu.Unlock()
	r, err := e.loader.Query(ctx, &api.Request{Query: `{ films(func: has(director.film), first: 1) { uid } }`, ReadOnly: true})
	if err != nil {
		return out, err
	}
	if string(r.Json) != `{"films":[]}` {
		return out, fault.New(fault.Conflict, "the database already has films; drop the predicate director.film to load the example again")
	}
	s, err := live.Run(e.runCtx, live.Config{Files: film.Files, Paths: []string{"."}, Schema: "film.schema"}, e.loader)
	return admin.LoadedExample{Facts: s.Quads, Nodes: s.Nodes}, err
}
