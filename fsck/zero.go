package fsck

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/storage"
	"dragg/zero/state"
)

// check is like Check, and also compares the replica with Zero's state, unless z is nil.
func check(
	ctx context.Context, cfg Config, s *shard.Shard, engine storage.Engine, z *state.Machine, group graph.GroupID,
) (Summary, error) {
	c := newChecker(cfg, s, engine)
	if err := c.everything(ctx); err != nil {
		return c.sum, err
	}
	if z == nil {
		c.sum.Skipped = append(c.sum.Skipped, "decisions on pending transactions, because Zero's data is not available")
		return c.sum, nil
	}
	c.zero(z, group)
	return c.sum, nil
}

// zero compares the replica with Zero's state. It takes into account the events that the replica has not received yet.
func (c *checker) zero(z *state.Machine, group graph.GroupID) {
	served := map[graph.Predicate]graph.Incarnation{}
	for _, t := range c.s.State().Copies() {
		served[t.Predicate.Name] = t.Incarnation
	}
	undelivered := map[graph.Timestamp]bool{}
	for seq := c.s.State().Seq(); ; {
		b, _, err := z.EventsAfter(group, seq)
		if errors.Is(err, state.ErrAcknowledged) && hasReplicas(z.State(), group) {
			// The group has acknowledged events that this replica lacks. Other replicas may have them, so this is not damage. After a
			// crash, the replica's log does not show which of its last entries are committed, so this check did not apply them.
			c.sum.Skipped = append(c.sum.Skipped, "the comparison with Zero, because only other replicas have the last events")
			return
		}
		if err != nil {
			c.addFinding(Finding{Damage: ZeroMismatch, Detail: err.Error()})
			return
		}
		for _, e := range b.Events {
			switch {
			case e.Decision != nil:
				undelivered[graph.Timestamp(e.Decision.StartTs)] = true
			case e.TabletSet != nil && graph.GroupID(e.TabletSet.Tablet.Group) != group: // the event is also sent for tablets of other groups
				delete(served, nameOf(e.TabletSet.Tablet))
			case e.TabletSet != nil:
				served[nameOf(e.TabletSet.Tablet)] = graph.Incarnation(e.TabletSet.Tablet.Incarnation)
			case e.TabletDrop != nil:
				delete(served, graph.Predicate{Namespace: graph.Namespace(e.TabletDrop.Namespace), Name: e.TabletDrop.Predicate})
			}
			seq = e.Seq
		}
		if len(b.Events) == 0 {
			break
		}
	}
	pending, _ := c.s.UndecidedTxns()
	for _, startTs := range pending {
		// An abort reaches only the groups that its sender knows of. The others delete their changes when the transaction is idle.
		if commitTs, _ := z.Outcome(startTs); commitTs != 0 && !undelivered[startTs] {
			c.addFinding(Finding{Damage: StalePending, Detail: fmt.Sprintf(
				"%s is pending, but Zero has committed it at %d and the group received the decision",
				transaction(startTs), commitTs)})
		}
	}
	c.tablets(z.State(), group, served)
}

// hasReplicas reports whether a group has several replicas.
func hasReplicas(z *pb.ZeroState, group graph.GroupID) bool {
	n := 0
	for _, m := range z.Members {
		if graph.GroupID(m.Group) == group {
			n++
		}
	}
	return n > 1
}

func nameOf(t *pb.Tablet) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate}
}

// tablets compares copies, the tablet copies of the replica, with the copies that Zero assigns to the group.
func (c *checker) tablets(z *pb.ZeroState, group graph.GroupID, copies map[graph.Predicate]graph.Incarnation) {
	for _, t := range z.Tablets {
		if graph.GroupID(t.Group) != group {
			continue
		}
		name := nameOf(t)
		if got, ok := copies[name]; !ok || got != graph.Incarnation(t.Incarnation) {
			c.addFinding(Finding{Damage: ZeroMismatch, Predicate: name, Detail: fmt.Sprintf(
				"incarnation is %d according to Zero, but %d in the replica", t.Incarnation, got)})
		}
		delete(copies, name)
	}
	for _, name := range slices.SortedFunc(maps.Keys(copies), graph.Predicate.Compare) {
		c.addFinding(Finding{Damage: ZeroMismatch, Predicate: name, Detail: fmt.Sprintf(
			"the replica has incarnation %d, which is unknown to Zero", copies[name])})
	}
}

func transaction(startTs graph.Timestamp) string {
	return fmt.Sprintf("the transaction that started at %d", startTs)
}
