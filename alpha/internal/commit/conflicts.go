package commit

import (
	"slices"
	"strings"
	"sync"

	"dragg/alpha/access"
	"dragg/alpha/internal/crdt"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/internal/metrics"
	"dragg/protos/pb"
	"dragg/schema"
)

// ErrAborted reports an aborted transaction. Clients recognize it by this text.
var ErrAborted = fault.New(fault.Aborted, "Transaction has been aborted. Please retry")

// ErrLateIsolation reports that a later request of a transaction has asked for serializability, but the first one has not.
var ErrLateIsolation = fault.New(fault.Invalid, "the transaction is not serializable, because its first request was read-only or did not "+
	"ask for it: begin a new one with isolation=serializable, or send isolation=snapshot with each request")

// abortError returns ErrAborted with a prefix for the reason, which clients read.
func abortError(reason pb.AbortReason) error {
	category := ""
	switch reason {
	case pb.AbortReason_CONFLICT, pb.AbortReason_READ_CONFLICT, pb.AbortReason_SEALED:
		category = "conflict"
	case pb.AbortReason_STALE_TABLET:
		category = "predicate-move"
	case pb.AbortReason_TOO_OLD:
		category = "stale-startts"
	case pb.AbortReason_UNTRACKED:
		return fault.New(fault.Aborted, "stale-startts: %w (the leader of the Zeros has changed, or has too many open transactions)", ErrAborted)
	case pb.AbortReason_NOT_SERIALIZABLE:
		return ErrLateIsolation
	default:
		return ErrAborted
	}
	return fault.New(fault.Aborted, "%s: %w", category, ErrAborted)
}

// conflicts names and counts the predicates that cause aborts.
type conflicts struct {
	shard *shard.Shard

	mu     sync.Mutex
	names  map[mark.Mark]graph.Predicate // cache of the predicates of marks; guarded by mu
	counts map[conflictLabels]int64      // guarded by mu
}

// conflictLabels are the labels of the metric. The predicate is "" if it is unknown or must stay hidden.
type conflictLabels struct{ kind, predicate string }

// maxConflictNames is the maximum number of cached predicates, and of those in the metric.
const maxConflictNames = 1000

// explain returns the error for an abort. It names the predicate of a conflict if the user may read it.
func (c *conflicts) explain(user *access.User, reply *pb.CommitReply) error {
	err, kind, cause := abortError(reply.Reason), "", ""
	marks := mark.Set(reply.Conflicts)
	switch reply.Reason {
	case pb.AbortReason_CONFLICT:
		kind, cause = "write", "another transaction has written the same data of "
	case pb.AbortReason_READ_CONFLICT:
		kind, cause = "read", "another transaction has changed data that this one has read in "
	case pb.AbortReason_SEALED:
		kind, cause = "deletion", "another transaction has deleted a node that this one changes in "
	default:
		return err
	}
	state, ns := c.shard.State(), graph.Namespace(0)
	if user != nil {
		ns = user.Namespace
	}
	isOfAllNodes := len(marks) == 1 && (mark.Mark(marks[0]) == mark.NewEdges(ns) || mark.Mark(marks[0]) == mark.Of(mark.AnyField(ns)))
	if kind != "write" && isOfAllNodes {
		c.count(conflictLabels{kind: "deletion"})
		return fault.New(fault.Aborted, "%w (one transaction deletes nodes while another one writes, and one of them has more than %d nodes: "+
			"divide it into smaller ones)", err, mark.MaxSet)
	}
	if kind != "write" && len(marks) == 1 && mark.Mark(marks[0]).Predicate() == mark.NewEdges(ns) {
		c.count(conflictLabels{kind: "deletion"})
		return fault.New(fault.Aborted, "%w (one transaction deletes a node, and another adds an edge to it)", err)
	}
	if kind != "write" && len(marks) == 1 && mark.Mark(marks[0]).Predicate() == mark.Of(mark.AnyField(ns)) {
		c.count(conflictLabels{kind: "deletion"})
		return fault.New(fault.Aborted, "%w (one transaction deletes a node or its owner, and another changes it)", err)
	}
	names := c.predicatesOf(state.Schema(), ns, marks, kind == "write")
	labels := conflictLabels{kind: kind}
	if len(names) == 1 && !state.Access().GetEnabled() { // everybody may read the metrics
		labels.predicate = names[0]
	}
	c.count(labels)
	if len(names) == 0 || slices.ContainsFunc(names, func(name string) bool { return !user.MayRead(name) }) {
		return err
	}
	return fault.New(fault.Aborted, "%w (%spredicate %s)", err, cause, strings.Join(names[:min(len(names), maxNamed)], " or "))
}

// maxNamed is the maximum number of predicates in an error.
const maxNamed = 8

// predicatesOf returns the names of the predicates of marks. If isWrite is set, two transactions have written the marks, which alone is no
// conflict; predicatesOf then returns the predicates in which they can have a common conflict key.
func (c *conflicts) predicatesOf(s schema.Snapshot, ns graph.Namespace, marks mark.Set, isWrite bool) []string {
	var certain, possible []string
	for _, n := range marks {
		m := mark.Mark(n)
		def := c.definition(s, ns, m.Predicate())
		if def == nil {
			continue
		}
		name := def.Name.Name
		if source := crdt.MergedPredicate(s, def.Name); source != nil {
			name = source.Name.Name
		}
		switch kind := m.Kind(); {
		case !isWrite, kind == mark.Node && !def.List && !def.NoConflict, kind == mark.Token && def.Upsert && !def.NoConflict:
			certain = append(certain, name)
		case kind == mark.Node || kind == mark.Whole, name != schema.TypePredicate && len(s.UniqueRulesOf(def.Name)) > 0:
			possible = append(possible, name)
		}
	}
	if len(certain) > 0 {
		possible = certain
	}
	slices.Sort(possible)
	return slices.Compact(possible)
}

// definition returns the predicate of a namespace with the mark m, or nil.
func (c *conflicts) definition(s schema.Snapshot, ns graph.Namespace, m mark.Mark) *schema.Predicate {
	if m == mark.Everything || m == mark.NewEdges(ns) {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if def, ok := s.Predicate(c.names[m]); ok && def.Name.Namespace == ns {
		return def
	}
	if c.names == nil || len(c.names) >= maxConflictNames {
		c.names = map[mark.Mark]graph.Predicate{}
	}
	for _, def := range s.Predicates() {
		if def.Name.Namespace == ns && mark.Of(def.Name) == m {
			c.names[m] = def.Name
			return def
		}
	}
	return nil
}

func (c *conflicts) count(l conflictLabels) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.counts == nil {
		c.counts = map[conflictLabels]int64{}
	}
	if c.counts[l] == 0 && len(c.counts) >= maxConflictNames {
		l.predicate = ""
	}
	c.counts[l]++
}

// emit emits the numbers of conflicts. With access control, it also hides the predicates that were counted before.
func (c *conflicts) emit(emit metrics.Emit) {
	c.mu.Lock()
	defer c.mu.Unlock()
	shown := map[conflictLabels]int64{}
	for l, n := range c.counts {
		if c.shard.State().Access().GetEnabled() {
			l.predicate = ""
		}
		shown[l] += n
	}
	for l, n := range shown {
		emit(float64(n), l.kind, l.predicate)
	}
}
