package transaction

import (
	"context"

	"dragg/alpha/access"
	"dragg/alpha/internal/readset"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/query/task"
	"dragg/schema"
)

// view is the data that a request reads: the snapshot of its transaction, with or without the pending changes.
type view struct {
	stored peers.Reader
	// nodes limits stored to the graph nodes that the user may see. It is nil until it is needed, and if there is no limit.
	nodes   *access.Nodes
	isStale bool           // the request has written since stored was set
	memory  lookup.Scratch // memory for the results of the local group
}

// openView sets the data that the request reads from now on.
func (t *Txn) openView(ctx context.Context, withOwnWrites bool) error {
	p := t.runner.replica.Peers
	if withOwnWrites {
		if err := p.WaitReadIndex(ctx); err != nil { // the leader may have the changes earlier than this replica
			return err
		}
	}
	t.view.stored, t.view.nodes, t.view.isStale = p.NewReader(t.start.MaxCommitTs, withOwnWrites, &t.view.memory), nil, false
	return nil
}

// refreshView makes the earlier writes of the request visible.
func (t *Txn) refreshView(ctx context.Context) error {
	if !t.view.isStale {
		return nil
	}
	return t.openView(ctx, true)
}

// Reader is the data of a transaction as its user may see it.
type Reader struct {
	// Schema has the predicates that the user may read. A lookup of a predicate that does not exist counts as a read of it.
	Schema schema.Snapshot
	// Runner executes tasks at Txn.StartTs.
	Runner task.Runner
	// User is the sender; nil if access control was never enabled.
	User *access.User
}

// Reader returns the snapshot of the transaction, with its writes so far. The result is valid until the next call of Write.
func (t *Txn) Reader(ctx context.Context) (_ Reader, err error) {
	r := t.runner.replica
	ts := t.start.MaxCommitTs
	if t.opts.StartTs != 0 && !t.opts.ReadOnly { // an earlier request may have created the predicates of its writes through another Alpha
		ts = t.schemaTs()
	}
	if err := r.Shard.WaitTimestamp(ctx, ts); err != nil {
		return Reader{}, err
	}
	// Access control may have been enabled before the request began, although this replica had not applied the change at that time.
	if t.user == nil && r.Shard.State().Access() != nil {
		if t.user, err = t.runner.gate.Access.User(ctx, t.session, t.newest); err != nil {
			return Reader{}, err
		}
	}
	if err := t.refreshView(ctx); err != nil {
		return Reader{}, err
	}
	visible := t.user.View(t.recordedSchema(), access.Read)
	runner := t.recorded()
	if nodes := t.visibleNodes(); nodes != nil {
		runner = nodes
	}
	if t.user != nil {
		runner = &access.Guard{User: t.user, Schema: visible, Runner: runner, Logger: r.Logger}
	}
	return Reader{Schema: visible, Runner: t.sample.Watch(t.predicates.Watch(runner)), User: t.user}, nil
}

// Estimates returns a reader for the statistics of a planner. Its tasks are not in the read set, so their results must influence only the
// speed of a query. For a user with rules it has no Runner: counting under rules is slow, and a plan from other counts would reveal hidden
// graph nodes. The request must have called Reader.
func (t *Txn) Estimates() Reader {
	r := Reader{Schema: t.user.View(t.runner.replica.Schema(), access.Read), User: t.user}
	switch {
	case t.user == nil:
		r.Runner = &t.view.stored
	case !t.user.HasNodeRules():
		r.Runner = &access.Guard{User: t.user, Schema: r.Schema, Runner: &t.view.stored, Logger: t.runner.replica.Logger}
	}
	return r
}

// CheckFinds returns an error if a query that selects the targets of a write has not found the named predicates because the user may not
// read them. The write would change other graph nodes than intended.
func (t *Txn) CheckFinds(unknown []string) error { return t.user.CheckUpsert(unknown) }

// recorded returns a runner for all data, also hidden data, that adds its tasks to the read set.
func (t *Txn) recorded() task.Runner {
	if t.reads.all == nil {
		return &t.view.stored
	}
	return &readset.Runner{Runner: &t.view.stored, Recorder: t.reads.all, Schema: t.runner.replica.Schema}
}

// recordedSchema returns the schema of all namespaces. It adds the predicates that a lookup misses to the read set: no task reads them, but
// a concurrent transaction can create them.
func (t *Txn) recordedSchema() schema.Snapshot {
	s := t.runner.replica.Schema()
	if t.reads.all == nil {
		return s
	}
	return s.ReportingMisses(t.reads.all)
}

// visibleNodes returns a runner for the graph nodes that the user may see, or nil if the user may see all of them.
func (t *Txn) visibleNodes() *access.Nodes {
	if t.view.nodes != nil || !t.user.HasNodeRules() {
		return t.view.nodes
	}
	r := t.runner.replica
	var present *access.Present
	if t.newest.MaxCommitTs > t.start.Ts {
		now := r.Peers.NewReader(t.newest.MaxCommitTs, false, &t.view.memory)
		past := r.Peers.NewReader(t.start.MaxCommitTs, false, &t.view.memory)
		present = &access.Present{Runner: &now, Ts: t.newest.Ts, Past: &past}
	}
	t.view.nodes = t.user.Nodes(access.NodesConfig{
		Runner: t.recorded(), Present: present, Schema: t.recordedSchema(),
		Options: t.runner.limits.Query.queryOptions(t.runner.queryMemory), Logger: r.Logger,
	})
	return t.view.nodes
}
