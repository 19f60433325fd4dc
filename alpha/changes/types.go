package changes

import (
	"context"
	"slices"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// withTypes removes the changes of graph nodes that have none of the filter's types. A node counts as having a type if it has
// the type at maxTs, or if one of the transactions adds or removes the type. Changes of the schema remain.
func (s *Source) withTypes(ctx context.Context, txns []*pb.Transaction, f *Filter, maxTs graph.Timestamp) ([]*pb.Transaction, error) {
	if len(f.Types) == 0 {
		return txns, nil
	}
	if err := s.Enter(); err != nil {
		return nil, err
	}
	defer s.Leave()
	var types []string
	for _, name := range f.Types {
		types = append(types, storedname.Spellings(name)...)
	}
	var uids []graph.UID
	selected := map[graph.UID]bool{}
	for _, t := range txns {
		for _, c := range t.Changes {
			if graph.Namespace(c.Namespace) != f.Namespace {
				continue
			}
			uids = append(uids, graph.UID(c.Uid))
			if c.Predicate == schema.TypePredicate &&
				(slices.Contains(types, c.Before.GetText()) || slices.Contains(types, c.After.GetText())) {
				selected[graph.UID(c.Uid)] = true
			}
		}
	}
	slices.Sort(uids)
	if uids = slices.Compact(uids); len(uids) == 0 {
		return txns, nil
	}
	r := s.Peers.NewReader(maxTs, false, new(lookup.Scratch))
	res, err := r.Run(ctx, maxTs, []task.Task{{
		Kind: task.Values, Predicate: graph.Predicate{Namespace: f.Namespace, Name: schema.TypePredicate}, Frontier: uids,
	}})
	if err != nil {
		return nil, err
	}
	for i, uid := range uids {
		for _, v := range res[0].Values[res[0].Offsets[i]:res[0].Offsets[i+1]] {
			selected[uid] = selected[uid] || slices.Contains(types, v.Text())
		}
	}
	for _, t := range txns {
		t.Changes = slices.DeleteFunc(t.Changes, func(c *pb.Change) bool { return !selected[graph.UID(c.Uid)] })
	}
	return txns, nil
}
