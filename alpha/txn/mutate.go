package txn

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"go.opentelemetry.io/otel/attribute"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/dql"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/mutation"
	"dragg/protos/pb"
	"dragg/query"
)

// mutate executes the mutations whose @if conditions are true, in stages.
func (r *request) mutate(ctx context.Context) (err error) {
	w := write{request: r}
	if err := w.build(ctx); err != nil {
		return err
	}
	if err := w.authorize(ctx); err != nil {
		return err
	}
	if w.changedUsers != "" {
		defer func() { w.auditUsers(err) }()
	}
	if w.reads.all != nil {
		w.reads.all.AddDeletions(w.exec.shard.State().Schema(), w.built.Steps)
	}
	if err := w.expand(ctx); err != nil {
		return err
	}
	// Another request may commit the pending changes, so Zero must have their reads first.
	if r.req.StartTs != 0 {
		if err := r.keepReads(ctx); err != nil {
			return err
		}
	}
	if err := w.prewrite(ctx); err != nil {
		return err
	}
	if err := w.commit(ctx); err != nil {
		return err
	}
	w.respond()
	return nil
}

// write has the results of the stages through which the mutations of a request pass.
type write struct {
	*request

	// Set by build.
	built    *mutation.Result
	schemaTs graph.Timestamp // see shard.PrewriteRequest

	// Set by authorize.
	leaseEnd     graph.Timestamp // last timestamp at which the transaction may commit, because it writes as a home; 0 for no limit
	changedUsers string          // see usersIn

	expanded [][]graph.Edge // set by expand
	written  peers.WriteSet // set by prewrite
}

// maxBuildAttempts is the maximum number of times that the edges of a request are built. They are built again after new predicates were
// created, because another request may have created one of them with a different schema.
const maxBuildAttempts = 10

// build converts the mutations to edges. It creates predicates on their first use.
func (w *write) build(ctx context.Context) error {
	steps, skipped, err := w.steps()
	if err != nil {
		return err
	}
	if slices.ContainsFunc(steps, mutation.Step.DependsOnSchema) {
		if err := w.exec.shard.WaitTimestamp(ctx, w.start.MaxCommitTs); err != nil {
			return err
		}
	}
	memory, reserved := w.opts.Memory, w.opts.Memory.Bytes()
	b := &mutation.Builder{
		Resolver: builderSource{w.request}, MaxEdges: w.exec.limits.MutationEdges, MaxBytes: w.exec.limits.MutationBytes,
		Vars: w.variables(), Skipped: skipped, Sealer: &w.reads,
		Reserve: func(bytes int) error {
			if total := reserved + int64(bytes); bytes > admission.SmallRequest && total > memory.Bytes() {
				return memory.GrowTo(total)
			}
			return nil
		},
	}
	for range maxBuildAttempts {
		known := w.exec.shard.State()
		b.Schema, w.schemaTs = w.user.View(known.Schema(), access.Write), min(w.start.Ts, known.Watermark())
		w.built, err = b.Build(ctx, steps)
		if err != nil && known.Watermark() < w.newest.MaxCommitTs {
			// Mutations do not wait for the newest commits. One of them may have changed the schema so that this mutation is valid.
			if err := w.exec.shard.WaitTimestamp(ctx, w.newest.MaxCommitTs); err != nil {
				return err
			}
			continue
		}
		if err != nil || len(w.built.NewPredicates) == 0 {
			return err
		}
		if err := w.exec.alterer.CreatePredicates(ctx, w.built.NewPredicates); err != nil {
			return err
		}
	}
	return fault.New(fault.Unavailable, "the schema keeps changing under this mutation. Please retry")
}

// authorize returns an error unless this site and the user may write the edges. It refuses a change of users, groups or permissions if the
// audit log cannot be written.
func (w *write) authorize(ctx context.Context) (err error) {
	edges := w.built.Steps
	if w.leaseEnd, err = w.exec.commits.sites.checkEdges(ctx, w.newest.MaxCommitTs, edges); err != nil {
		return err
	}
	if err := w.exec.access.CheckWrite(ctx, w.user, w.newest, edges); err != nil {
		return err
	}
	if w.nodes == nil {
		w.nodes = w.visibleNodes(&w.reader)
	}
	if w.nodes != nil {
		if err := w.nodes.CheckWrite(ctx, w.start.Ts, edges); err != nil {
			return w.built.Implied.Conceal(err)
		}
	}
	if w.opts.predicates != nil {
		w.opts.predicates.addEdges(edges)
	}
	if w.user != nil {
		if w.changedUsers = usersIn(edges); w.changedUsers != "" {
			return w.exec.audit.check()
		}
	}
	return nil
}

// derivedFactor is the approximate ratio of the memory that derived changes need until they are replicated, to the size of the
// written values.
const derivedFactor = 3

// expand adds the edges that follow from those of the client, which are the states of counters and sets. It first reserves the memory for
// all derived changes, and checks the vectors of split predicates, because no single group can.
func (w *write) expand(ctx context.Context) (err error) {
	if w.built.Edges == 0 {
		return nil
	}
	if w.built.Bytes > admission.SmallRequest {
		if err := w.opts.Memory.Grow(derivedFactor * int64(w.built.Bytes)); err != nil {
			return err
		}
	}
	if err := w.exec.shard.State().CheckSplitVectors(ctx, w.start.Ts, &w.reader, w.built.Steps); err != nil {
		return err
	}
	w.expanded, err = addCRDTs(ctx, w.exec.shard.State(), w.exec.alterer, w.start.Ts, &w.reader, w.built.Steps)
	return err
}

// edgeBytes is the approximate memory of an uncommitted edge without its value.
const edgeBytes = 64

// prewrite replicates the edges as pending changes in their groups. If this fails, or the user may not see the result, it aborts the
// transaction.
func (w *write) prewrite(ctx context.Context) (err error) {
	if w.built.Edges == 0 {
		return nil
	}
	request := shard.PrewriteRequest{StartTs: w.start.Ts, MaxCommitTs: w.start.MaxCommitTs, Steps: w.expanded, Final: w.req.CommitNow}
	request.SchemaTs, request.Keys = w.schemaTs, w.built.Keys
	// CommitAsync commits only the changes of this request, so the transaction must have no earlier changes. It leaves no time
	// to check the changes against rules for graph nodes.
	if w.req.CommitNow && w.req.StartTs == 0 && w.nodes == nil && w.opts.forwarded == nil {
		terms, err := w.terms()
		if err != nil {
			return err
		}
		request.CommitAsync = w.exec.commits.asyncCommit(terms)
	}
	if !w.req.CommitNow {
		if err := w.exec.usage.AddPending(w.user, w.start.Ts, int64(w.built.Bytes+w.built.Edges*edgeBytes), time.Now()); err != nil {
			return err
		}
	}
	w.opts.sample.AddEdges(w.expanded)
	writing, end := telemetry.Span(ctx, "write", attribute.Int("edges", w.built.Edges))
	w.written, err = w.exec.peers.Write(writing, request)
	end(err)
	switch {
	case err == nil:
		err = w.checkWritten(ctx, w.built)
	case fault.ClassOf(err) == fault.Aborted:
		w.retryable, err = w.allocatesStartTs(), w.asClientsExpect(err)
	}
	if err != nil {
		w.abort()
	}
	return err
}

// asClientsExpect returns the error for a write to an aborted transaction. Clients expect a failed precondition in gRPC, unless they commit.
func (r *request) asClientsExpect(aborted error) error {
	if r.req.CommitNow {
		return aborted
	}
	return fault.New(fault.Conflict, "%w", aborted)
}

// endTurn lets the next request of the transaction write, and tells Zero the groups that this one has written to.
func (w *write) endTurn() (err error) {
	if w.req.StartTs == 0 {
		err = w.exec.commits.recordFirstWrite(w.start.Ts, w.written.Groups)
	} else {
		err = w.exec.commits.endTurn(w.turn, w.written.Groups)
	}
	if err != nil {
		w.abort()
		return w.asClientsExpect(err)
	}
	return nil
}

// commit commits the transaction if CommitNow is set, and otherwise ends the turn. If the transaction began with an earlier request, commit adds its write sets in
// other groups.
func (w *write) commit(ctx context.Context) error {
	if !w.req.CommitNow {
		return w.endTurn()
	}
	c := w.exec.commits
	defer w.exec.usage.EndTxn(w.user, w.start.Ts)
	var refusal error
	if w.req.StartTs != 0 {
		others := mergeGroups(w.earlier.groups, w.written.KnownGroups)
		more, err := c.peers.CloseTxnIn(ctx, peers.Subtract(others, w.written.Groups), w.start.Ts, 0)
		if err != nil { // the client learns that nothing was executed, so a later commit must not include this request
			w.abort()
			return err
		}
		w.written.Add(more)
		if err := checkPending(c.shard.State(), w.user, w.start.Ts, w.written); err != nil {
			w.abort()
			return err
		}
		w.leaseEnd, refusal = c.sites.checkPending(ctx, w.written)
		refusal = cmp.Or(refusal, w.turn.checkComplete(&w.written))
		if refusal != nil {
			w.written.Epochs = append(w.written.Epochs, endedEpoch) // see committer.commit
		}
	}
	terms, err := w.terms()
	if err != nil {
		w.abort()
		return err
	}
	reply, err := c.decision(ctx, terms, &w.written)
	w.turn.giveUp()                           // a decision has ended the turn; without one, no later request may commit the changes of this one
	if fault.ClassOf(err) == fault.Disabled { // Zero cannot validate the transaction
		w.abort()
	}
	switch {
	case err != nil:
		return err
	case reply.CommitTs == 0 && refusal != nil:
		return refusal
	case reply.CommitTs == 0:
		// Clients do not expect that a merge of another site's changes aborts a transaction of a single request, so the request is
		// repeated.
		isRepeatable := reply.Reason == pb.AbortReason_STALE_TABLET || reply.Reason == pb.AbortReason_UNTRACKED ||
			reply.Reason == pb.AbortReason_CONFLICT && c.shard.State().Site() != nil
		w.retryable = w.allocatesStartTs() && isRepeatable
		return c.conflicts.explain(w.user, reply)
	case reply.Repeated: // also if the first request was executed, but its response was lost
		err = c.checkRepeated(ctx, w.written.CommitRequest(w.start.Ts), graph.Timestamp(reply.CommitTs))
	}
	w.resp.Txn.CommitTs = reply.CommitTs
	return err
}

// terms returns the terms of the commit.
func (w *write) terms() (commitTerms, error) {
	reads, err := w.readSet()
	terms := commitTerms{startTs: w.start.Ts, leaseEnd: w.leaseEnd, reads: reads}
	if w.turn != nil {
		terms.turn = w.turn.id
	}
	return terms, err
}

// respond adds the new uids and the state of the transaction to the response.
func (w *write) respond() {
	w.resp.Uids = make(map[string]string, len(w.built.UIDs))
	for name, uid := range w.built.UIDs {
		w.resp.Uids[name] = uid.String()
	}
	if w.resp.Metrics == nil {
		w.resp.Metrics = &w.resp.metrics
		w.resp.Metrics.NumUids = map[string]uint64{}
	}
	w.resp.Metrics.NumUids["mutation_cost"] = uint64(w.built.Edges)
	if !w.req.CommitNow || w.opts.ReturnPredicates {
		w.resp.Txn.Preds = predsToWire(w.exec.shard.State(), w.built.Steps)
	}
	if !w.req.CommitNow {
		w.setToken(mergeGroups(w.earlier.groups, w.written.Groups))
		w.resp.Txn.Keys = keysToWire(w.written.Keys)
	}
}

// abort aborts the transaction after a failed write.
func (r *request) abort() {
	r.turn.giveUp()
	r.exec.commits.abortTxn(r.start.Ts)
	r.exec.usage.EndTxn(r.user, r.start.Ts)
}

// checkWritten returns an error if the user may no longer see one of the graph nodes that the request has changed.
func (r *request) checkWritten(ctx context.Context, result *mutation.Result) error {
	if r.nodes == nil {
		return nil
	}
	if err := r.exec.peers.WaitReadIndex(ctx); err != nil { // the leader may have the changes earlier than this replica
		return err
	}
	after := r.exec.peers.NewReader(r.start.MaxCommitTs, true, &r.memory)
	return r.visibleNodes(&after).CheckWritten(ctx, r.start.Ts, result.Steps)
}

// steps returns the mutations whose @if conditions are true, and the others as skipped.
func (r *request) steps() (steps, skipped []mutation.Step, err error) {
	for _, q := range r.quads {
		holds, err := r.holds(q.cond)
		if err != nil {
			return nil, nil, err
		}
		if holds {
			steps = append(steps, q.Step)
		} else {
			skipped = append(skipped, q.Step)
		}
	}
	return steps, skipped, nil
}

func (r *request) holds(c *dql.Cond) (bool, error) {
	if c.Filter == nil {
		return true, nil
	}
	if r.result == nil {
		return false, fmt.Errorf("a condition needs a query that defines its variables")
	}
	return query.Holds(c, r.result.Vars)
}
