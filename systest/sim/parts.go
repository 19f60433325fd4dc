package sim

import (
	"fmt"
	"slices"

	"dragg/alpha/lookup"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// lastSplit is the highest uid at which a predicate is split. It is above all accounts, so that a last part can be empty.
const lastSplit = accounts + 1

// parts returns the tablets of a predicate in the order of their uids.
func (z *zero) parts(p graph.Predicate) []*pb.Tablet {
	all := []*pb.Tablet{z.Tablet(p)}
	for first := graph.UID(1); first <= lastSplit; first++ {
		if t := z.Tablet(graph.Pred(schema.PartName(p.Name, first))); t != nil {
			all = append(all, t)
		}
	}
	return all
}

// randomMove returns the first step of a move, a split or a join of a random part. Zero may refuse it.
func (c *cluster) randomMove(z *zero) *pb.MoveStep {
	rng := c.w.rng
	parts := z.parts(predicate(rng.IntN(predicates)))
	i := 0
	if len(parts) > 1 {
		i = rng.IntN(len(parts))
	}
	m := &pb.MoveStep{Predicate: parts[i].Predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: uint32(1 + rng.IntN(len(c.groups)))}
	switch {
	case !c.plan.Parts || c.w.chance(4):
	case len(parts) == 1 || c.w.chance(5):
		m.SplitAt = uint64(2 + rng.IntN(lastSplit-1))
	default:
		i = min(i, len(parts)-2)
		lower, upper := parts[i], parts[i+1]
		if lower.Group == upper.Group {
			return &pb.MoveStep{Predicate: lower.Predicate, Kind: pb.MoveKind_MOVE_BEGIN_JOIN}
		}
		m.Predicate, m.To = upper.Predicate, lower.Group // prepares a join, like the rebalancer
	}
	return m
}

// kindOf returns the name under which moves like m are counted.
func kindOf(m *pb.Move) string {
	switch {
	case m.GetSplitAt() != 0:
		return "splits"
	case m.GetJoinAt() != 0:
		return "joins"
	}
	return "moves"
}

// runTasks runs tasks on the parts that their predicates have in the snapshot. A task must read the value of one graph node, or be a
// search in the whole predicate.
func (x *txn) runTasks(batch []task.Task) ([]task.Result, error) {
	state := x.n.alpha.State()
	var divided []task.Task
	var origins []int // index in batch of each divided task
	for i, t := range batch {
		parts := state.Parts(t.Predicate, x.startTs)
		if !slices.Equal(parts, state.Parts(t.Predicate, graph.MaxTimestamp)) {
			x.c.counts["reads from before a split or join"]++
		}
		if t.IsPart = parts != nil; !t.IsPart {
			parts = []shard.Part{{Name: t.Predicate}}
		}
		for k, p := range parts {
			if t.Root || p.First <= t.Frontier[0] && (k+1 == len(parts) || t.Frontier[0] < parts[k+1].First) {
				t.Predicate = p.Name
				divided, origins = append(divided, t), append(origins, i)
			}
		}
	}
	found, err := x.route(divided)
	if err != nil {
		return nil, err
	}
	results := make([]task.Result, len(batch))
	for k, i := range origins {
		results[i].Values, results[i].Set = found[k].Values, uidset.Or(results[i].Set, found[k].Set)
	}
	return results, nil
}

// checkParts checks that an idle Alpha knows the same parts as Zero, and that each of its parts has exactly the accounts in its range.
func (c *cluster) checkParts(n *node) error {
	state := n.alpha.State()
	for p := range predicates {
		parts, known := c.zeros.members[0].zero.parts(predicate(p)), state.Parts(predicate(p), graph.MaxTimestamp)
		if len(parts) != max(len(known), 1) {
			return fmt.Errorf("%s knows the parts %v, but Zero has %v", n.name, known, parts)
		}
		for i, t := range parts {
			name := graph.Pred(t.Predicate)
			if group, _ := state.Route(name, graph.MaxTimestamp); uint32(group) != t.Group {
				return fmt.Errorf("%s expects %s in group %d, but it is in group %d", n.name, name, group, t.Group)
			}
			if t.Group != uint32(n.alpha.group) {
				continue
			}
			has := task.Task{Kind: task.Match, Root: true, IsPart: true, Predicate: name, Func: task.Func{Name: task.Has}}
			found, err := n.alpha.Reader(0, false, new(lookup.Scratch)).Run(c.ctx, state.Watermark(), []task.Task{has})
			if err != nil {
				return fmt.Errorf("%s: %w", n.name, err)
			}
			if got, want := found[0].Set.Slice(), accountsIn(p, parts[i:]); !slices.Equal(got, want) {
				return fmt.Errorf("%s has the accounts %v in the part %s, want %v", n.name, got, name, want)
			}
		}
	}
	return nil
}

// accountsIn returns the accounts of predicate number p that belong to the first of some consecutive parts.
func accountsIn(p int, parts []*pb.Tablet) (uids []graph.UID) {
	for a := p; a < accounts; a += predicates {
		if uid(a) >= schema.FirstUID(parts[0].Predicate) && (len(parts) == 1 || uid(a) < schema.FirstUID(parts[1].Predicate)) {
			uids = append(uids, uid(a))
		}
	}
	return uids
}
