package transaction

import (
	"context"
	"errors"
	"time"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/schema"
)

// The methods in this file serve a front end that reads and writes in turns, and builds its edges itself.

// Options returns the options of the attempt. Request.Prepare may change them, for example because only the text shows that it writes.
// Request.Run may clear Writes if it has written nothing.
func (t *Txn) Options() *Options { return &t.opts }

// NewUIDs returns the first of n consecutive new uids.
func (t *Txn) NewUIDs(ctx context.Context, n int) (graph.UID, error) {
	return t.runner.uids.allocate(ctx, n)
}

// Sealer returns the seals of the request, which it sends to Zero with its next write or its commit.
func (t *Txn) Sealer() mutation.Sealer { return &t.reads }

// HasSites reports whether the cluster is a site.
func (t *Txn) HasSites() bool { return t.runner.replica.Shard.State().Site() != nil }

// Define adds predicates to the schema, as their first use in a write does. It has no effect if another request has just defined one of
// them.
func (t *Txn) Define(ctx context.Context, defs []*schema.Predicate) error {
	r := t.runner.replica
	for _, def := range defs {
		if t.user.View(r.Schema(), access.Write).Forbids(def.Name.Name) {
			return fault.New(fault.Denied, "unauthorized to mutate following predicates: %s", def.Name.Name)
		}
		if err := schema.CheckPredicateName(def.Name.Name); err != nil {
			return fault.Wrap(fault.Invalid, err)
		}
	}
	if err := r.Alterer.CreateForClient(ctx, defs); err != nil {
		return err
	}
	now, err := r.Now(ctx)
	if err != nil {
		return err
	}
	return r.Shard.WaitTimestamp(ctx, now.MaxCommitTs)
}

// CheckReadsForWrite returns an error if another request of the transaction may still change the data that this one reads.
func (t *Txn) CheckReadsForWrite() error { return t.checkSoleWriter() }

// Advance replaces the transaction by a new one, whose snapshot contains all commits so far. The request must have begun the transaction,
// and must not have written.
func (t *Txn) Advance(ctx context.Context) error {
	if !t.allocatesStartTs() || t.writes.mustAbort {
		return errors.New("this request cannot change its snapshot")
	}
	t.reads = trackedReads{}
	if err := t.begin(ctx); err != nil {
		return err
	}
	return t.openView(ctx, false)
}

func (t *Txn) withRestartableTimeout(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	timed, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(limit, func() { cancel(&timeoutError{limit}) })
	t.timeout = timer
	return timed, func() {
		timer.Stop()
		cancel(nil)
	}
}

// RestartTimeout gives the running query its whole time again, because it has completed a step; see Options.HasSteps.
func (t *Txn) RestartTimeout() {
	if t.timeout != nil {
		t.timeout.Reset(t.limits.Query.Timeout)
	}
}
