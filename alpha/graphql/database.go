package graphql

import (
	"context"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/dqlquery"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/dql"
	"dragg/graph"
	gql "dragg/graphql"
	"dragg/graphql/change"
	"dragg/internal/fault"
	"dragg/mutation"
)

// database implements the database of GraphQL operations for one sender.
type database struct {
	txns      *txn.Executor
	watchers  *watchers
	identity  access.Identity
	namespace graph.Namespace
	options   SessionOptions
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
func (d database) begin(s txn.Snapshot) *operationTxn {
	d.txns.Isolate(&s, d.options.Isolation)
	return &operationTxn{database: d, start: s}
}

// Watch implements gql.Database.
func (d database) Watch(_ context.Context, predicates []string) (changed <-chan struct{}, stop func()) {
	return d.watchers.watch(d.namespace, predicates)
}

// operationTxn implements gql.Txn. It begins a transaction in the database only for its first write.
type operationTxn struct {
	database
	start    transaction.Snapshot
	open     transaction.Outcome // of the last write; zero before the first write and after the end
	commitTs graph.Timestamp
	// violation is the error of a constraint in the pending changes. The caller asks for it after it has checked the rules of @auth.
	violation error
	// hidesNodes reports that rules for graph nodes have limited a query.
	hidesNodes bool
	warnings   []string
}

// do executes one step of the transaction. Before the first write, queries only share the snapshot.
func (t *operationTxn) do(ctx context.Context, o transaction.Options, step transaction.Func) (transaction.Outcome, error) {
	o.StartTs, o.Token, o.Strict = t.open.StartTs, t.open.Token, t.options.Strict
	if o.StartTs == 0 {
		o.Snapshot, o.ReadOnly = &t.start, !o.Writes
	}
	return t.txns.Runner().Do(ctx, t.identity, o, transaction.Func(func(ctx context.Context, tx *transaction.Txn) error {
		err := step(ctx, tx)
		t.warnings = append(t.warnings, tx.Warnings()...)
		return err
	}))
}

// Warn implements gql.Warner.
func (t *operationTxn) Warn(ctx context.Context, warnings []string) error {
	_, err := t.do(ctx, transaction.Options{}, func(_ context.Context, tx *transaction.Txn) error { return tx.Warn(warnings...) })
	return err
}

// Warnings implements gql.Warner.
func (t *operationTxn) Warnings() []string { return t.warnings }

// HasLanguages implements change.Schema.
func (t *operationTxn) HasLanguages(predicate string) bool {
	def, ok := t.start.Schema.Predicate(graph.Predicate{Namespace: t.namespace, Name: predicate})
	return ok && def.Lang
}

// MayRead implements compile.Permissions.
func (t *operationTxn) MayRead(predicate string) bool { return t.start.User.MayRead(predicate) }

// Query implements gql.Txn.
func (t *operationTxn) Query(ctx context.Context, doc *dql.Document, encode gql.Encode) error {
	return t.query(ctx, &dqlquery.Query{Document: doc, Encode: encode})
}

// Find implements gql.Txn.
func (t *operationTxn) Find(ctx context.Context, doc *dql.Document, encode gql.Encode) error {
	return t.query(ctx, &dqlquery.Query{Document: doc, Encode: encode, FindsChanges: true})
}

func (t *operationTxn) query(ctx context.Context, q *dqlquery.Query) error {
	_, err := t.do(ctx, transaction.Options{}, func(ctx context.Context, tx *transaction.Txn) error {
		defer q.Release()
		err := q.Run(ctx, tx, q)
		t.hidesNodes = t.hidesNodes || tx.HidesNodes()
		return err
	})
	return err
}

// QueryText implements gql.Txn.
func (t *operationTxn) QueryText(ctx context.Context, text string, vars map[string]string) ([]byte, error) {
	resp, err := t.txns.Execute(ctx, t.identity, &api.Request{Query: text, Vars: vars, ReadOnly: true}, txn.Options{Strict: t.options.Strict})
	if err != nil {
		return nil, err
	}
	t.warnings = append(t.warnings, resp.Hdrs[txn.WarningsKey].GetValue()...)
	return resp.Json, nil
}

// Write implements gql.Txn.
func (t *operationTxn) Write(ctx context.Context, step mutation.Step, commit bool) (map[string]graph.UID, error) {
	if t.violation != nil {
		return nil, t.violation
	}
	var written transaction.Written
	out, err := t.do(ctx, transaction.Options{Writes: true, Commits: commit}, func(ctx context.Context, tx *transaction.Txn) (err error) {
		// Only the GraphQL layer knows which graph nodes @auth hides, and which changes it forbids.
		written, err = tx.Write(ctx, transaction.Mutations{Steps: []mutation.Step{step}, IsLast: true, HidesNodes: true, DefersViolation: true})
		return err
	})
	if err != nil {
		return nil, err
	}
	if commit {
		t.open, t.commitTs = transaction.Outcome{}, out.CommitTs
	} else {
		t.open, t.violation = out, fault.Wrap(fault.Invalid, written.Violation)
	}
	return written.UIDs, nil
}

// CheckClaims implements gql.Constrained.
func (t *operationTxn) CheckClaims(ctx context.Context, claims []change.Claim) (taken, err error) {
	if !t.hidesNodes || len(claims) == 0 {
		return nil, nil
	}
	ids := make([]transaction.Identifier, len(claims))
	for i, c := range claims {
		ids[i] = transaction.Identifier{Type: c.Scope.StoredName, Predicate: c.Field.Predicate, Langs: c.Field.Langs, Text: c.Text, Node: c.Node}
	}
	_, err = t.do(ctx, transaction.Options{}, func(ctx context.Context, tx *transaction.Txn) error {
		i, err := tx.FirstTaken(ctx, ids)
		if i >= 0 {
			taken = claims[i].Taken()
		}
		return err
	})
	return taken, err
}

// Violation implements gql.Constrained.
func (t *operationTxn) Violation() error { return t.violation }

// Commit implements gql.Txn.
func (t *operationTxn) Commit(ctx context.Context) (err error) {
	if t.violation != nil {
		t.Discard(ctx)
		return t.violation
	}
	if t.open.StartTs != 0 {
		t.commitTs, err = t.end(ctx, false)
	}
	return err
}

// CommitTs implements gql.Committed.
func (t *operationTxn) CommitTs() graph.Timestamp { return t.commitTs }

// Discard implements gql.Txn.
func (t *operationTxn) Discard(ctx context.Context) {
	if t.open.StartTs != 0 {
		_, _ = t.end(ctx, true) // if the abort fails, the transaction is aborted when it is idle for too long
	}
}

func (t *operationTxn) end(ctx context.Context, aborts bool) (graph.Timestamp, error) {
	ending := transaction.Ending{StartTs: t.open.StartTs, Token: t.open.Token, Aborts: aborts}
	t.open = transaction.Outcome{}
	return t.txns.Runner().End(ctx, t.identity, ending)
}
