package txn

import (
	"context"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/alpha/internal/gate"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
)

// Execute executes one request of the client API: a query, mutations, or an upsert (both).
func (e *Executor) Execute(ctx context.Context, identity access.Identity, req *api.Request, opts Options) (*api.Response, error) {
	return e.execute(ctx, identity, req, opts, transactionOptions(req, &opts))
}

// QueryForExport is like Execute, but its response keeps the types of facets. If maxBytes is not 0, it limits the size of the response.
// withPasswords is Options.PasswordHashes.
func (e *Executor) QueryForExport(
	ctx context.Context, identity access.Identity, req *api.Request, maxBytes int, withPasswords bool,
) (*api.Response, error) {
	opts := Options{FloatFacets: true, PasswordHashes: withPasswords, Limits: QueryLimits{ResponseBytes: maxBytes}}
	return e.Execute(ctx, identity, req, opts)
}

// executeNested executes a request that the node itself makes, as a part of a client's request that was already admitted.
func (e *Executor) executeNested(ctx context.Context, ns graph.Namespace, req *api.Request) (*api.Response, error) {
	opts := Options{Isolation: SnapshotIsolation}
	nested := transactionOptions(req, &opts)
	nested.IsNested = true
	return e.execute(ctx, access.System(ns), req, opts, nested)
}

func (e *Executor) execute(
	ctx context.Context, identity access.Identity, req *api.Request, opts Options, txnOpts transaction.Options,
) (*api.Response, error) {
	r := e.newRequest(req, opts, identity.IsSystem())
	out, err := e.runner.Do(ctx, identity, txnOpts, r)
	if err != nil {
		return nil, err
	}
	resp := &r.resp.Response
	resp.Txn.StartTs, resp.Txn.CommitTs, resp.Txn.Hash = uint64(out.StartTs), uint64(out.CommitTs), out.Token
	resp.Latency.AssignTimestampNs, resp.Latency.TotalNs = uint64(out.StartLatency), uint64(time.Since(r.startTime))
	r.release()
	return resp, nil
}

// transactionOptions returns the part of a request that does not depend on its language.
func transactionOptions(req *api.Request, opts *Options) transaction.Options {
	o := transaction.Options{
		StartTs: graph.Timestamp(req.StartTs), Token: req.Hash, AsOf: opts.AsOf, Isolation: opts.Isolation, Writes: len(req.Mutations) > 0,
		Commits: req.CommitNow, ReadOnly: req.ReadOnly, BestEffort: req.BestEffort, Limits: opts.Limits, Memory: opts.Memory,
		Strict: opts.Strict,
	}
	if p := opts.Program; p != nil {
		o.Snapshot, o.Writes = &p.Start, len(p.Steps) > 0
	}
	if req.CommitNow && req.StartTs != 0 && !req.ReadOnly { // commits the earlier writes, even if it has only a query
		o.Writes, o.Digest = true, digestOf(req)
	}
	return o
}

// digestOf returns a hash of the query and the mutations of a request, which is never 0.
func digestOf(req *api.Request) uint64 {
	content := &api.Request{Query: req.Query, Vars: req.Vars, Mutations: req.Mutations}
	b, _ := proto.MarshalOptions{Deterministic: true}.Marshal(content) // text that is not UTF-8 only makes the hash less specific
	return xxhash.Sum64(b) | 1
}

// CommitOrAbort commits a transaction, or aborts it if t.Aborted is set (docs/dql-facts.md, facts 126 to 128).
func (e *Executor) CommitOrAbort(ctx context.Context, identity access.Identity, t *api.TxnContext) (*api.TxnContext, error) {
	ending, err := endingFromWire(t)
	if err != nil {
		e.gate.Finish(identity, gate.Commit, time.Now(), nil, err)
		return nil, err
	}
	commitTs, err := e.runner.End(ctx, identity, ending)
	if err != nil {
		return nil, err
	}
	return &api.TxnContext{StartTs: t.StartTs, CommitTs: uint64(commitTs), Aborted: t.Aborted}, nil
}

func endingFromWire(t *api.TxnContext) (e transaction.Ending, err error) {
	e = transaction.Ending{StartTs: graph.Timestamp(t.StartTs), Token: t.Hash, Aborts: t.Aborted}
	if t.Aborted {
		return e, nil
	}
	// The client sends conflict keys, which are only checked for their form. Zero receives the keys that the groups have stored.
	// Keys that a client invents would replace those of other transactions in Zero's limited memory.
	if _, err := keysFromWire(t.Keys); err != nil {
		return e, err
	}
	e.Groups, err = groupsFromWire(t.Preds)
	return e, err
}
