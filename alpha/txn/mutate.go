package txn

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"go.opentelemetry.io/otel/attribute"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/dql"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/query"
	"dragg/schema"
)

// parsedMutation contains the parsed statements of one mutation.
type parsedMutation mutation.Step

// variables returns the variables that the mutation uses.
func (q parsedMutation) variables() []string {
	var out []string
	for _, list := range [][]nquad.Quad{q.Set, q.Delete} {
		for i := range list {
			for _, node := range []nquad.Node{list[i].Subject, list[i].Object} {
				if node.Kind == nquad.Variable {
					out = append(out, node.Name)
				}
			}
			if v := list[i].ValueOf; v != "" {
				out = append(out, v)
			}
		}
	}
	return out
}

// locateIn converts an error about N-Quads or JSON, so that its position is the one in the whole document. origin maps positions
// in the N-Quads or JSON to the document.
func locateIn(origin dql.Origin, err error) error {
	if e := (*nquad.Error)(nil); errors.As(err, &e) {
		at := origin.Position(dql.Pos{Line: e.Line, Col: e.Column})
		return &nquad.Error{Line: at.Line, Column: at.Col, Text: e.Text}
	}
	if e := (*nquad.JSONError)(nil); errors.As(err, &e) {
		at := origin.Position(dql.Pos{Line: e.Line, Col: e.Column})
		return &nquad.JSONError{Line: at.Line, Column: at.Col, Err: e.Err}
	}
	return err
}

// readMutation parses the statements of a mutation in all formats that the API allows.
func (r *request) readMutation(i int) (q parsedMutation, err error) {
	m := r.req.Mutations[i]
	if q.Set, err = nquad.ReadRDF(m.SetNquads); err != nil {
		return q, locateIn(r.origins(i).set, err)
	}
	if q.Delete, err = nquad.ReadRDF(m.DelNquads); err != nil {
		return q, locateIn(r.origins(i).del, err)
	}
	add := func(dst *[]nquad.Quad, quads []nquad.Quad, err error) error {
		*dst = append(*dst, quads...)
		return err
	}
	if len(m.SetJson) > 0 {
		more, err := nquad.ReadJSON(m.SetJson, r.exec.newBlank)
		if err := add(&q.Set, more, err); err != nil {
			return q, locateIn(r.origins(i).set, err)
		}
	}
	if len(m.DeleteJson) > 0 {
		more, err := nquad.ReadJSONDelete(m.DeleteJson)
		if err := add(&q.Delete, more, err); err != nil {
			return q, locateIn(r.origins(i).del, err)
		}
	}
	more, err := fromWire(m.Set)
	if err := add(&q.Set, more, err); err != nil {
		return q, err
	}
	more, err = fromWire(m.Del)
	if err := add(&q.Delete, more, err); err != nil {
		return q, err
	}
	if len(q.Set)+len(q.Delete) > r.exec.limits.MutationEdges {
		return q, fmt.Errorf("the mutation has %d N-Quads; the limit is %d", len(q.Set)+len(q.Delete), r.exec.limits.MutationEdges)
	}
	if r.opts.session.Sender().IsSystem() {
		return q, nil
	}
	for _, list := range [][]nquad.Quad{q.Set, q.Delete} {
		for i := range list {
			if p := list[i].Predicate; schema.ShowsGraphQL(p) {
				return q, fmt.Errorf("Cannot mutate graphql reserved predicate %s", p)
			}
		}
	}
	return q, nil
}

// maxBuildAttempts is the maximum number of times that the edges of a request are built. They are built again after new predicates were
// created, because another request may have created one of them with a different schema.
const maxBuildAttempts = 10

// derivedFactor is the approximate ratio of the memory that derived changes need until they are replicated, to the size of the
// written values.
const derivedFactor = 3

// mutate executes the mutations whose @if conditions are true.
func (r *request) mutate(ctx context.Context) error {
	steps, skipped, err := r.steps()
	if err != nil {
		return err
	}
	b := &mutation.Builder{
		Resolver: builderSource{r}, MaxEdges: r.exec.limits.MutationEdges, MaxBytes: r.exec.limits.MutationBytes, Vars: r.variables(),
		Skipped: skipped,
	}
	result, err := r.build(ctx, b, steps)
	if err != nil {
		return err
	}
	if r.leaseEnd, err = r.exec.sites.checkEdges(ctx, r.newest.MaxCommitTs, result.Steps); err != nil {
		return err
	}
	if err := r.exec.access.CheckWrite(ctx, r.user, r.newest, result.Steps); err != nil {
		return err
	}
	if r.nodes == nil {
		r.nodes = r.visibleNodes(&r.reader)
	}
	if r.nodes != nil {
		if err := r.nodes.CheckWrite(ctx, r.start.Ts, result.Steps); err != nil {
			return err
		}
	}
	if r.opts.predicates != nil {
		r.opts.predicates.addEdges(result.Steps)
	}
	if r.user != nil {
		if users := usersIn(result.Steps); users != "" {
			return r.auditUsers(users, func() error { return r.write(ctx, result) })
		}
	}
	return r.write(ctx, result)
}

// write writes the built edges, and commits them if CommitNow is set.
func (r *request) write(ctx context.Context, result *mutation.Result) (err error) {
	if result.Bytes > SmallRequest {
		if err := r.opts.Memory.Grow(derivedFactor * int64(result.Bytes)); err != nil {
			return err
		}
	}
	written := peers.WriteSet{}
	if result.Edges > 0 {
		if err := r.exec.shard.State().CheckSplitVectors(ctx, r.start.Ts, &r.reader, result.Steps); err != nil {
			return err
		}
		steps, err := addCRDTs(ctx, r.exec.shard.State(), r.exec.alterer, r.start.Ts, &r.reader, result.Steps)
		if err != nil {
			return err
		}
		w := shard.PrewriteRequest{StartTs: r.start.Ts, MaxCommitTs: r.start.MaxCommitTs, Steps: steps, Final: r.req.CommitNow}
		// CommitAsync commits only the changes of this request, so the transaction must have no earlier changes. It leaves no time
		// to check the changes against rules for graph nodes.
		if r.req.CommitNow && r.req.StartTs == 0 && r.nodes == nil {
			w.CommitAsync = r.exec.asyncCommit(r.start.Ts, r.leaseEnd)
		}
		if !r.req.CommitNow {
			bytes := int64(result.Bytes + result.Edges*edgeBytes)
			if err := r.exec.usage.addPending(r.user, r.start.Ts, bytes, time.Now()); err != nil {
				return err
			}
		}
		writing, end := telemetry.Span(ctx, "write", attribute.Int("edges", result.Edges))
		written, err = r.exec.peers.Write(writing, w)
		end(err)
		if err != nil {
			r.abort()
			r.retryable = r.allocatesStartTs() && fault.ClassOf(err) == fault.Aborted
			return r.writeError(err)
		}
		if err := r.checkWritten(ctx, result); err != nil {
			r.abort()
			return err
		}
	}
	r.resp.Uids = make(map[string]string, len(result.UIDs))
	for name, uid := range result.UIDs {
		r.resp.Uids[name] = uid.String()
	}
	if r.resp.Metrics == nil {
		r.resp.Metrics = &r.reply.metrics
		r.resp.Metrics.NumUids = map[string]uint64{}
	}
	r.resp.Metrics.NumUids["mutation_cost"] = uint64(result.Edges)
	if !r.req.CommitNow || r.opts.ReturnPredicates {
		r.resp.Txn.Preds = r.exec.predsToWire(result.Steps)
	}
	if r.req.CommitNow {
		defer r.exec.usage.endTxn(r.user, r.start.Ts)
		return r.commitNow(ctx, written)
	}
	r.setToken(mergeGroups(r.earlierGroups, written.Groups))
	r.resp.Txn.Keys = keysToWire(written.Keys)
	return nil
}

// edgeBytes is the approximate memory of an uncommitted edge without its value.
const edgeBytes = 64

// abort aborts the transaction after a failed write.
func (r *request) abort() {
	r.exec.abortTxn(r.start.Ts)
	r.exec.usage.endTxn(r.user, r.start.Ts)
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

// writeError gives a write error the class that clients expect. For a request that does not commit, it changes Aborted to Conflict (a
// failed precondition in gRPC).
func (r *request) writeError(err error) error {
	if fault.ClassOf(err) == fault.Aborted && !r.req.CommitNow {
		return fault.New(fault.Conflict, "%w", err)
	}
	return err
}

// steps returns the mutations whose @if conditions are true, and the others as skipped.
func (r *request) steps() (steps, skipped []mutation.Step, err error) {
	for i, q := range r.quads {
		holds, err := r.holds(r.conds[i])
		if err != nil {
			return nil, nil, err
		}
		if holds {
			steps = append(steps, mutation.Step(q))
		} else {
			skipped = append(skipped, mutation.Step(q))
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

// build converts the mutations to edges. It creates predicates on their first use.
func (r *request) build(ctx context.Context, b *mutation.Builder, steps []mutation.Step) (*mutation.Result, error) {
	reserved := r.opts.Memory.Bytes()
	b.Reserve = func(bytes int) error {
		if total := reserved + int64(bytes); bytes > SmallRequest && total > r.opts.Memory.Bytes() {
			return r.opts.Memory.GrowTo(total)
		}
		return nil
	}
	for range maxBuildAttempts {
		known := r.exec.shard.State()
		b.Schema = r.user.View(known.Schema(), access.Write)
		result, err := b.Build(ctx, steps)
		if err != nil && known.Watermark() < r.newest.MaxCommitTs {
			// Mutations do not wait for the newest commits. One of them may have changed the schema so that this mutation is valid.
			if err := r.exec.shard.WaitTimestamp(ctx, r.newest.MaxCommitTs); err != nil {
				return nil, err
			}
			continue
		}
		if err != nil || len(result.NewPredicates) == 0 {
			return result, err
		}
		if err := r.exec.alterer.CreatePredicates(ctx, result.NewPredicates); err != nil {
			return nil, err
		}
	}
	return nil, fault.New(fault.Unavailable, "the schema keeps changing under this mutation. Please retry")
}

func uniqueSorted(names []string) []string {
	slices.Sort(names)
	return slices.Compact(names)
}
