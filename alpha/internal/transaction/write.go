package transaction

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"go.opentelemetry.io/otel/attribute"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/crdt"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/mutation"
	"dragg/schema"
)

// Mutations are the changes of one call of Write.
type Mutations struct {
	// Steps are applied in this order.
	Steps []mutation.Step
	// Skipped contains the mutations whose conditions are false. The user needs the permissions for them, too.
	Skipped []mutation.Step
	// Vars contains the variables that the steps use. It may be nil.
	Vars mutation.Variables
	// Keys contains further conflict keys. They count only if the steps have edges.
	Keys []uint64
	// IsLast promises that the request writes nothing afterwards. It saves a log entry if the request commits.
	IsLast bool
	// HidesNodes keeps stored values and the uids of other graph nodes out of errors. Set it if the front end has permissions of its own.
	HidesNodes bool
	// DefersViolation lets the front end authorize the pending changes before it reveals a duplicate; see Written.Violation. It has no
	// effect if the request commits.
	DefersViolation bool
}

// Written describes the changes that Write has made.
type Written struct {
	UIDs  map[string]graph.UID // see mutation.Result
	Steps [][]graph.Edge       // the edges of each step
	Edges int                  // number of edges
	Keys  []uint64             // conflict keys
	// Violation is the error of a constraint, if Mutations.DefersViolation is set. The front end must then abort the transaction.
	Violation error
}

// writes contains the effects of all writes of a request.
type writes struct {
	open         []uint32        // groups whose pending changes are not closed
	closed       peers.WriteSet  // write set of the final prewrite
	leaseEnd     graph.Timestamp // last timestamp at which the transaction may commit, because it writes as a home; 0 for no limit
	changedUsers []string        // see usersIn
	isFinal      bool            // the request may write no more
	// mustAbort reports that the transaction cannot continue if the request fails, for example because a part of its changes is pending.
	mustAbort bool
}

// write has the results of the stages through which one call of Write passes.
type write struct {
	t *Txn
	Mutations
	builder      mutation.Builder
	built        *mutation.Result // set by build
	schemaTs     graph.Timestamp  // set by build; see shard.PrewriteRequest
	changedUsers []string         // set by authorize; see usersIn
	violation    error            // set by checkConstraints
	expanded     [][]graph.Edge   // set by expand
	keys         []uint64         // set by prewrite
}

// Write makes changes, which stay pending until the commit. Later reads and writes of the transaction see them.
func (t *Txn) Write(ctx context.Context, m Mutations) (Written, error) {
	if !t.opts.Writes || t.opts.ReadOnly || t.opts.AsOf != 0 || t.writes.isFinal {
		return Written{}, errors.New("this request may not write")
	}
	t.writes.isFinal = m.IsLast
	w := write{t: t, Mutations: m}
	if err := w.prepare(ctx); err != nil {
		return Written{}, err
	}
	if t.origin != nil && (len(t.reads.seals.Marks()) > 0 || w.violation != nil) { // a deletion without edges can have seals too
		return Written{}, errors.New("only the client's Alpha can end this mutation")
	}
	if w.built.Edges > 0 {
		if err := w.apply(ctx); err != nil {
			return Written{}, err
		}
	}
	if w.violation != nil && !w.defersToCaller() {
		return Written{}, w.violation
	}
	return Written{UIDs: w.built.UIDs, Steps: w.built.Steps, Edges: w.built.Edges, Keys: w.keys, Violation: w.violation}, nil
}

// check passes the stages that change nothing. A stage whose result or error depends on the data must follow the authorization of that
// data: authorizeSearches covers the reads of build, and authorize those of all later stages.
func (w *write) check(ctx context.Context) error {
	if err := w.authorizeSearches(ctx); err != nil {
		return err
	}
	if err := w.build(ctx); err != nil {
		return err
	}
	if err := w.authorize(ctx); err != nil {
		return err
	}
	if err := w.t.Warn(w.built.Warnings...); err != nil {
		return err
	}
	return w.checkConstraints(ctx)
}

// checkConstraints checks @unique. If a part of the authorization needs the pending changes, the error waits for it in w.violation: a user
// must not learn of a duplicate by a write that is forbidden.
func (w *write) checkConstraints(ctx context.Context) error {
	w.violation = nil
	err := w.builder.Check(ctx, w.built)
	if fault.ClassOf(err) == fault.Internal && (w.defersToCaller() || w.t.user.HasNodeRules()) { // others are failures of the cluster
		w.violation, err = err, nil
	}
	if err != nil {
		return err
	}
	return w.built.HashPasswords(ctx)
}

// defersToCaller reports whether Write returns a violation in Written.
func (w *write) defersToCaller() bool { return w.DefersViolation && !w.t.opts.Commits }

// apply passes the stages that make the checked edges pending.
func (w *write) apply(ctx context.Context) error {
	if err := w.expand(ctx); err != nil {
		return err
	}
	if err := w.recordReads(ctx); err != nil {
		return err
	}
	if err := w.prewrite(ctx); err != nil {
		return err
	}
	return w.checkStillVisible(ctx)
}

// maxBuildAttempts is the maximum number of times that the edges of a write are built. They are built again after new predicates were
// created, because another request may have created one of them with a different schema.
const maxBuildAttempts = 10

// prepare repeats check until it has used a schema with all predicates of the write. It creates predicates on their first use.
func (w *write) prepare(ctx context.Context) error {
	t, r := w.t, w.t.runner.replica
	if err := t.refreshView(ctx); err != nil {
		return err
	}
	if slices.ContainsFunc(w.Steps, mutation.Step.DependsOnSchema) {
		if err := r.Shard.WaitTimestamp(ctx, t.schemaTs()); err != nil {
			return err
		}
	}
	w.builder = t.newBuilder(&w.Mutations)
	for range maxBuildAttempts {
		known := r.Shard.State()
		w.builder.Schema, w.schemaTs = t.user.View(known.Schema(), access.Write), min(t.start.Ts, known.Watermark())
		err := w.check(ctx)
		unknown := w.unknownDeletions(known.Schema())
		switch {
		case known.Watermark() < t.schemaTs() && (err != nil || w.violation != nil || len(unknown) > 0 || w.lacksStates(known.Schema())):
			// Writes do not wait for the newest commits. One of them may have changed the schema so that this write is valid, or may have
			// created a predicate from which it deletes, or that with the states of its counters.
			err = r.Shard.WaitTimestamp(ctx, t.schemaTs())
		case err == nil && len(w.built.NewPredicates) > 0:
			err = r.Alterer.CreateForClient(ctx, w.built.NewPredicates)
		case err == nil:
			t.reads.addMisses(unknown)
			return nil
		}
		if err != nil {
			return err
		}
	}
	return fault.New(fault.Unavailable, "the schema keeps changing under this mutation. Please retry")
}

// authorizeSearches returns an error if a deletion with a wildcard names a graph node that the user may not see. The edges and errors of
// such a deletion depend on the data of the graph node.
func (w *write) authorizeSearches(ctx context.Context) error {
	nodes := w.t.visibleNodes()
	if nodes == nil {
		return nil
	}
	return nodes.CheckVisible(ctx, w.t.start.Ts, w.builder.SearchedNodes(w.Steps))
}

// build converts the mutations to edges.
func (w *write) build(ctx context.Context) (err error) {
	w.built, err = w.builder.Expand(ctx, w.Steps)
	return err
}

// authorize returns an error unless this site and the user may write the edges. It refuses a change of users, groups or permissions if the
// audit log cannot be written.
func (w *write) authorize(ctx context.Context) error {
	t, edges := w.t, w.built.Steps
	leaseEnd, err := t.runner.commits.CheckHomes(ctx, t.newest.MaxCommitTs, edges)
	if err != nil {
		return err
	}
	if leaseEnd != 0 {
		t.writes.leaseEnd = min(cmp.Or(t.writes.leaseEnd, leaseEnd), leaseEnd)
	}
	if err := t.runner.gate.Access.CheckWrite(ctx, t.user, t.newest, edges); err != nil {
		return err
	}
	if nodes := t.visibleNodes(); nodes != nil {
		if err := nodes.CheckWrite(ctx, t.start.Ts, edges); err != nil {
			return w.built.Implied.Conceal(err)
		}
	}
	t.predicates.AddEdges(edges)
	if t.user == nil {
		return nil
	}
	changed := usersIn(edges)
	if len(changed) == 0 {
		return nil
	}
	if t.origin != nil {
		return errors.New("the client's Alpha must audit this mutation")
	}
	if err := t.runner.gate.Audit.Check(); err != nil {
		return err
	}
	w.changedUsers = changed
	return nil
}

// lacksStates reports whether the write changes a counter or set whose merge predicate does not exist.
func (w *write) lacksStates(all schema.Snapshot) bool {
	if !all.HasCRDTs() {
		return false
	}
	return slices.ContainsFunc(w.built.Steps, func(edges []graph.Edge) bool {
		return slices.ContainsFunc(edges, func(e graph.Edge) bool {
			p, ok := all.Predicate(e.Predicate)
			return ok && p.CRDT != schema.LastWriterWins && !all.Has(p.MergePredicate().Name)
		})
	})
}

// unknownDeletions returns the predicates whose deletion has no effect because they do not exist. The deletion of an edge includes a
// companion of its predicate.
func (w *write) unknownDeletions(all schema.Snapshot) (unknown []graph.Predicate) {
	for _, s := range w.Steps {
		for i := range s.Delete {
			p := w.builder.Schema.Resolve(s.Delete[i].Predicate)
			if def, ok := all.Predicate(p); ok && def.IsUID() && !s.KeepsFurther {
				p.Name = schema.FromName(p.Name)
			}
			if !s.Delete[i].StarPredicate && !all.Has(p) && (len(unknown) == 0 || unknown[len(unknown)-1] != p) {
				unknown = append(unknown, p)
			}
		}
	}
	return unknown
}

// derivedFactor is the approximate ratio of the memory that derived changes need until they are replicated, to the size of the
// written values.
const derivedFactor = 3

// expand adds the edges that follow from those of the client, which are the states of counters and sets. It first reserves the memory for
// all derived changes, and checks the vectors of split predicates, because no single group can.
func (w *write) expand(ctx context.Context) (err error) {
	t, r := w.t, w.t.runner.replica
	t.writes.changedUsers = append(t.writes.changedUsers, w.changedUsers...)
	if w.built.Bytes > admission.SmallRequest {
		if err := t.opts.Memory.Grow(derivedFactor * int64(w.built.Bytes)); err != nil {
			return err
		}
	}
	if err := r.Alterer.PermitValues(ctx, w.built.Steps); err != nil {
		return err
	}
	state := r.Shard.State()
	if err := state.CheckSplitVectors(ctx, t.start.Ts, &t.view.stored, w.built.Steps); err != nil {
		return err
	}
	w.expanded = w.built.Steps
	if state.Schema().HasCRDTs() {
		counted := crdt.Write{StartTs: t.start.Ts, Steps: w.built.Steps, Owned: w.built.Implied.Owned, MayRead: t.user.MayRead}
		if w.HidesNodes {
			counted.MayRead = func(string) bool { return false }
		}
		w.expanded, err = crdt.Expand(ctx, state, r.Alterer, counterSource{t}, counted)
	}
	return err
}

// recordReads completes the read set with the values that deletions depend on.
func (w *write) recordReads(ctx context.Context) error {
	t := w.t
	if t.reads.all != nil {
		t.reads.all.AddDeletions(t.runner.replica.Schema(), w.built.Steps)
	}
	if t.origin == nil && t.opts.StartTs != 0 { // an older Alpha does not wait for the turn, and may commit the changes at any time
		return t.keepReads(ctx)
	}
	return nil
}

// edgeBytes is the approximate memory of an uncommitted edge without its value.
const edgeBytes = 64

// prewrite replicates the edges as pending changes in their groups.
func (w *write) prewrite(ctx context.Context) error {
	t, all := w.t, &w.t.writes
	request := shard.PrewriteRequest{
		StartTs: t.start.Ts, MaxCommitTs: t.start.MaxCommitTs, Steps: w.expanded, SchemaTs: w.schemaTs, Keys: append(w.built.Keys, w.Keys...),
		Final: w.IsLast && t.opts.Commits,
	}
	// CommitAsync commits only this prewrite, so the transaction must have no earlier changes. It leaves no time for checkStillVisible.
	if request.Final && t.opts.StartTs == 0 && len(all.open) == 0 && !t.user.HasNodeRules() && t.origin == nil {
		reads, err := t.readSet()
		if err != nil {
			return err
		}
		request.CommitAsync = t.runner.commits.Async(t.start.Ts, all.leaseEnd, reads)
	}
	if !request.Final {
		if err := t.runner.usage.AddPending(t.user, t.start.Ts, int64(w.built.Bytes+w.built.Edges*edgeBytes), time.Now()); err != nil {
			return err
		}
	}
	t.sample.AddEdges(w.expanded)
	all.mustAbort, t.view.isStale = true, true
	writing, end := telemetry.Span(ctx, "write", attribute.Int("edges", w.built.Edges))
	written, err := t.runner.replica.Peers.Write(writing, request)
	end(err)
	if fault.ClassOf(err) == fault.Aborted {
		t.isRetryable = t.allocatesStartTs()
		return t.asClientsExpect(err)
	}
	w.keys = written.Keys
	all.add(written, request.Final)
	return err
}

// add records the write set of a prewrite.
func (w *writes) add(written peers.WriteSet, isFinal bool) {
	if isFinal {
		w.closed = written
	} else {
		w.open = mergeGroups(w.open, written.Groups)
	}
}

// checkStillVisible returns an error if the user may no longer see one of the graph nodes that the write has changed.
func (w *write) checkStillVisible(ctx context.Context) error {
	t := w.t
	if !t.user.HasNodeRules() {
		return nil
	}
	if err := t.refreshView(ctx); err != nil {
		return err
	}
	return t.visibleNodes().CheckWritten(ctx, t.start.Ts, w.built.Steps)
}
