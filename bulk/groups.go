package bulk

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"dragg/embedded/nodes"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/zero"
)

// destination says where the lists are written.
type destination struct {
	ts     graph.Timestamp // the first of posting.MaxBulkVersions timestamps
	groups []copies
}

// emptyAlphaBytes is the memory limit of an Alpha that only receives empty tablets.
const emptyAlphaBytes = 128 << 20

// prepareGroups starts the further groups, and divides the tablets among them. The loader must have all edges.
func (c *client) prepareGroups(ctx context.Context, cfg Config, n *nodes.Nodes) (to destination, err error) {
	for _, a := range cfg.MoreGroups {
		a.MemoryBytes = min(a.MemoryBytes, emptyAlphaBytes)
		if err := n.AddGroup(ctx, a); err != nil {
			return to, err
		}
	}
	if to.groups, err = place(ctx, n, divide(c.loader.Sizes(), len(n.Alphas))); err != nil {
		return to, err
	}
	to.ts, err = c.timestamps(ctx, n.Alphas)
	return to, err
}

// divide returns the predicates of each of n groups, so that the groups have about the same size. The first one has the reserved
// predicates.
func divide(sizes map[graph.Predicate]int64, n int) [][]graph.Predicate {
	isReserved := func(p graph.Predicate) bool { return schema.IsOfSystem(p.Name) }
	groups, totals := make([][]graph.Predicate, n), make([]int64, n)
	largestFirst := slices.SortedFunc(maps.Keys(sizes), func(a, b graph.Predicate) int {
		return cmp.Or(cmp.Compare(sizes[b], sizes[a]), cmp.Compare(a.String(), b.String()))
	})
	for _, p := range largestFirst {
		if isReserved(p) {
			groups[0], totals[0] = append(groups[0], p), totals[0]+sizes[p]
		}
	}
	for _, p := range slices.DeleteFunc(largestFirst, isReserved) {
		smallest := slices.Index(totals, slices.Min(totals))
		groups[smallest], totals[smallest] = append(groups[smallest], p), totals[smallest]+sizes[p]
	}
	return groups
}

// copies are the tablet copies of one group.
type copies map[graph.Predicate]graph.Incarnation

// moveInterval is the interval at which place checks its moves.
const moveInterval = 100 * time.Millisecond

// place moves the tablets, which are still empty, to their groups.
func place(ctx context.Context, n *nodes.Nodes, groups [][]graph.Predicate) ([]copies, error) {
	all := make([]copies, len(groups))
	for i := range all {
		all[i] = copies{}
	}
	for {
		st, err := n.Zero.State(ctx)
		if err != nil {
			return nil, err
		}
		tablets := map[graph.Predicate]*pb.Tablet{}
		for _, t := range st.Tablets {
			tablets[graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate}] = t
		}
		isDone := true
		for i, predicates := range groups {
			for _, p := range predicates {
				if _, inc, err := n.Alphas[i].TabletCopy(p); err == nil {
					all[i][p] = inc
					continue
				}
				isDone = false
				if err := beginMove(ctx, n.Zero, tablets[p], uint32(i+1)); err != nil {
					return nil, fmt.Errorf("moving predicate %s to group %d: %w", p, i+1, err)
				}
			}
		}
		if isDone {
			return all, nil
		}
		if err := sleep.For(ctx, moveInterval); err != nil {
			return nil, err
		}
	}
}

// beginMove begins to move a tablet to a group, unless it is there or on its way, or must wait, as for the build of an empty index.
func beginMove(ctx context.Context, z *zero.Server, t *pb.Tablet, to uint32) error {
	if t.GetGroup() == to || t.GetMove() != nil {
		return nil
	}
	_, err := z.Move(ctx, &pb.MoveStep{Namespace: t.GetNamespace(), Predicate: t.GetPredicate(), Kind: pb.MoveKind_MOVE_BEGIN, To: to})
	if fault.ClassOf(err) == fault.Conflict {
		return nil
	}
	return err
}
