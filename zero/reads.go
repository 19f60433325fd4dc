package zero

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/zero/validate"
)

// trackingLead is the number of timestamps by which the leader sets the tracking bound ahead: those of ten seconds.
const trackingLead = 10 * leaseTimestamps

// KeepReads implements cluster.ReadKeeper.
func (s *Server) KeepReads(ctx context.Context, r *pb.ReadSet) error {
	// A former leader must not keep the reads of a transaction that a newer leader has started, because that one would not miss them.
	term := s.timestamps.termInUse()
	if !s.timestamps.hasAllocated(term, r.StartTs) {
		return errNoLeader
	}
	if err := s.commits.track(ctx, graph.Timestamp(r.StartTs)); err != nil {
		return err
	}
	s.commits.validator.Keep(r)
	if !s.timestamps.hasAllocated(term, r.StartTs) { // a new term may have deleted the reads, and missed the new bound
		return errNoLeader
	}
	return nil
}

// TrackedBelow implements cluster.ReadKeeper.
func (s *Server) TrackedBelow() graph.Timestamp {
	return graph.Timestamp(max(s.commits.trackedBelow.Load(), 1))
}

// track raises the tracking bound above ts. A later leader then aborts the transactions that started up to ts.
func (q *commitQueue) track(ctx context.Context, ts graph.Timestamp) error {
	if uint64(ts) < q.trackedBelow.Load() {
		return nil
	}
	q.trackMu.Lock()
	defer q.trackMu.Unlock()
	if uint64(ts) < q.trackedBelow.Load() {
		return nil
	}
	if q.trackedBelow.Load() == 0 && q.group.LogFormat() < fsm.TrackingFormat {
		return fault.New(fault.Disabled, "this transaction needs the validation of its reads, which a Zero of this cluster may lack: "+
			"check that all Zeros run, and upgrade them")
	}
	_, err := q.propose(ctx, &pb.ZeroEntry{Lease: &pb.Lease{TrackedBelow: uint64(ts) + trackingLead}, Format: fsm.TrackingFormat})
	if err != nil {
		return fault.New(fault.Unavailable, "replicating the tracking bound: %w", err)
	}
	q.trackedBelow.Store(uint64(q.machine.TrackedBelow()))
	return nil
}

// beginValidation begins to validate the commits of a term, whose timestamps begin at since.
func (q *commitQueue) beginValidation(since graph.Timestamp) {
	q.trackMu.Lock()
	defer q.trackMu.Unlock()
	bound := q.machine.TrackedBelow()
	q.trackedBelow.Store(uint64(bound))
	q.validator.Reset(since, bound)
}

// validate validates the requests of a log entry, whose commit timestamps begin at first.
func (q *commitQueue) validate(ctx context.Context, requests []*pb.CommitRequest, first graph.Timestamp) ([]validate.Result, error) {
	results := q.validator.Check(requests)
	for i := range results {
		if !results[i].HasSeals() {
			continue
		}
		if err := q.track(ctx, first+graph.Timestamp(i)); err != nil {
			return nil, err
		}
	}
	return results, nil
}

// marksOf returns the data whose reads a schema change can invalidate. Only a drop of everything affects other namespaces.
func (r *replica) marksOf(a *pb.AlterRequest) (marks mark.Set) {
	if a.DropAll {
		return mark.Set{uint64(mark.Everything)}
	}
	whole := map[graph.Namespace]bool{} // the namespaces in which the change may affect any read
	if a.DropData {
		whole[graph.Namespace(a.Namespace)] = true
	}
	types := r.machine.Types()
	for _, ch := range a.Types {
		if changesFields(types, ch) {
			whole[graph.Namespace(ch.Namespace)] = true
		}
	}
	for _, ch := range a.Predicates {
		p := graph.Predicate{Namespace: graph.Namespace(ch.Namespace), Name: schema.PredicateOf(ch.Predicate)}
		switch {
		case r.machine.Tablet(p) != nil:
			marks = append(marks, uint64(mark.Of(p)))
		case slices.Contains(slices.Concat(fieldsOf(types)...), p): // expand has skipped the field without a read
			whole[p.Namespace] = true
		}
		if r.machine.Tablet(p) == nil {
			marks = append(marks, uint64(mark.Of(schema.PredicateList(p.Namespace))))
		}
	}
	for ns := range whole { // marks.Add would replace too many predicates by mark.Everything
		marks = append(marks, uint64(mark.Of(schema.TypeDefinitions(ns))))
		for _, p := range r.machine.Predicates(ns) {
			marks = append(marks, uint64(mark.Of(p)))
		}
	}
	return marks
}

// changesFields reports whether a change gives a type other fields than it has in current. A type that does not exist has none.
func changesFields(current []*pb.TypeChange, ch *pb.TypeChange) bool {
	var old []graph.Predicate
	if i := slices.IndexFunc(current, func(t *pb.TypeChange) bool { return t.Namespace == ch.Namespace && t.Name == ch.Name }); i >= 0 {
		old = slices.Concat(fieldsOf(current[i : i+1])...)
	}
	return !slices.Equal(old, slices.Concat(fieldsOf([]*pb.TypeChange{ch})...))
}
