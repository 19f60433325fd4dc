package graphql

import (
	"context"
	"strconv"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/dql"
	"dragg/graph"
	gql "dragg/graphql"
	"dragg/mutation"
	"dragg/query"
)

// database implements the database of GraphQL operations for one sender.
type database struct {
	txns      *txn.Executor
	watchers  *watchers
	identity  access.Identity
	namespace graph.Namespace
	isolation txn.Isolation
}

// Begin implements gql.Database.
func (d database) Begin(ctx context.Context) (gql.Txn, error) {
	s, err := d.txns.NewSnapshot(ctx, d.identity)
	if err != nil {
		return nil, err
	}
	return d.begin(s), nil
}

// begin returns a transaction that reads a snapshot.
func (d database) begin(s txn.Snapshot) *transaction {
	d.txns.Isolate(&s, d.isolation)
	return &transaction{database: d, start: s}
}

// Watch implements gql.Database.
func (d database) Watch(_ context.Context, predicates []string) (changed <-chan struct{}, stop func()) {
	return d.watchers.watch(d.namespace, predicates)
}

// transaction implements gql.Txn. It begins a transaction in the database only for its first write.
type transaction struct {
	database
	start    txn.Snapshot
	context  *api.TxnContext // nil before the first write
	commitTs graph.Timestamp
}

// execute executes a program in the transaction. Before the first write, queries only share the snapshot.
func (t *transaction) execute(ctx context.Context, p *txn.Program, commit bool) (*api.Response, error) {
	req := &api.Request{CommitNow: commit}
	if t.context != nil {
		req.StartTs, req.Hash = t.context.StartTs, t.context.Hash
	} else {
		p.Start = t.start
		req.ReadOnly = len(p.Steps) == 0
	}
	resp, err := t.txns.Execute(ctx, t.identity, req, txn.Options{Program: p})
	if err == nil && len(p.Steps) > 0 {
		t.context = resp.Txn
		if commit {
			t.context, t.commitTs = nil, graph.Timestamp(resp.Txn.GetCommitTs())
		}
	}
	return resp, err
}

// Query implements gql.Txn.
func (t *transaction) Query(ctx context.Context, doc *dql.Document, encode gql.Encode) error {
	return t.query(ctx, &txn.Program{Document: doc}, encode)
}

// Find implements gql.Txn.
func (t *transaction) Find(ctx context.Context, doc *dql.Document, encode gql.Encode) error {
	return t.query(ctx, &txn.Program{Document: doc, FindsChanges: true}, encode)
}

func (t *transaction) query(ctx context.Context, p *txn.Program, encode gql.Encode) error {
	p.Encode = func(r *query.Result, maxBytes int, reserve func(int) error) error {
		return encode(r, maxBytes, reserve)
	}
	_, err := t.execute(ctx, p, false)
	return err
}

// QueryText implements gql.Txn.
func (t *transaction) QueryText(ctx context.Context, text string, vars map[string]string) ([]byte, error) {
	resp, err := t.txns.Execute(ctx, t.identity, &api.Request{Query: text, Vars: vars, ReadOnly: true}, txn.Options{})
	if err != nil {
		return nil, err
	}
	return resp.Json, nil
}

// Write implements gql.Txn.
func (t *transaction) Write(ctx context.Context, step mutation.Step, commit bool) (map[string]graph.UID, error) {
	resp, err := t.execute(ctx, &txn.Program{Steps: []mutation.Step{step}}, commit)
	if err != nil {
		return nil, err
	}
	uids := make(map[string]graph.UID, len(resp.Uids))
	for name, text := range resp.Uids {
		uid, err := strconv.ParseUint(text, 0, 64)
		if err != nil {
			return nil, err
		}
		uids[name] = graph.UID(uid)
	}
	return uids, nil
}

// Commit implements gql.Txn.
func (t *transaction) Commit(ctx context.Context) error {
	if t.context == nil {
		return nil
	}
	ended, err := t.txns.CommitOrAbort(ctx, t.identity, t.context)
	t.context, t.commitTs = nil, graph.Timestamp(ended.GetCommitTs())
	return err
}

// CommitTs implements gql.Committed.
func (t *transaction) CommitTs() graph.Timestamp { return t.commitTs }

// Discard implements gql.Txn.
func (t *transaction) Discard(ctx context.Context) {
	if t.context == nil {
		return
	}
	t.context.Aborted = true
	// If the abort fails, the transaction is aborted when it is idle for too long.
	_, _ = t.txns.CommitOrAbort(ctx, t.identity, t.context)
	t.context = nil
}
