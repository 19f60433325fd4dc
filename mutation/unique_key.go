package mutation

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema"
)

// UniqueKey is a hash of the values that a graph node has in the fields of a schema.UniqueRule. The zero UniqueKey stands for a graph node
// to which the rule does not apply, because it lacks the type or a value.
type UniqueKey [16]byte

// UniqueKeyOf returns the key of one value for each field. Values that eq treats as equal have the same key.
func UniqueKeyOf(values []types.Value) UniqueKey {
	if values == nil {
		return UniqueKey{}
	}
	var all []byte
	for _, v := range values {
		if v.Type() == types.DateTime {
			v = types.OfTime(v.Time().UTC())
		}
		text := v.Text()
		if text == "-0" && !v.Type().Textual() {
			text = "0"
		}
		all = append(binary.AppendUvarint(all, uint64(len(text))), text...)
	}
	sum := sha256.Sum256(all)
	return UniqueKey(sum[:len(UniqueKey{})])
}

// boundRule is a rule with the definitions of its fields.
type boundRule struct {
	schema.UniqueRule
	defs []*schema.Predicate
}

// storedRows contains the stored fields of a rule for some graph nodes, and then their types.
type storedRows struct {
	rule    boundRule
	nodes   []graph.UID
	columns []task.Result
}

// read returns the rows of graph nodes in ascending order.
func (r boundRule) read(ctx context.Context, from Reader, nodes []graph.UID) (storedRows, error) {
	batch := make([]task.Task, 0, len(r.defs)+1)
	for _, p := range r.defs {
		batch = append(batch, fieldTask(p, nodes))
	}
	columns, err := from.Read(ctx, append(batch, task.Task{Kind: task.Values, Predicate: r.Predicate(schema.TypePredicate), Frontier: nodes}))
	return storedRows{r, nodes, columns}, err
}

// members returns the task that finds the graph nodes with the type of the rule.
func (r boundRule) members() task.Task { return eqTask(r.Predicate(schema.TypePredicate), r.Type.Name) }

// eqTask returns the task that finds the graph nodes with a value, also if the index is incomplete.
func eqTask(p graph.Predicate, text string) task.Task {
	return task.Task{Kind: task.Match, Root: true, Optional: true, Predicate: p, Func: task.Func{Name: task.Eq, Args: []string{text}}}
}

// values returns the values that graph node i has after the changes, or nil if the rule does not apply to it.
func (s storedRows) values(i int, changes overlay) ([]types.Value, error) {
	uid, defs := s.nodes[i], s.rule.defs
	names := changes.apply(nodeField{s.rule.Predicate(schema.TypePredicate), uid}, true, rowOf(&s.columns[len(defs)], i))
	if !slices.ContainsFunc(names, func(v types.Value) bool { return v.Text() == s.rule.Type.Name }) {
		return nil, nil
	}
	values := make([]types.Value, len(defs))
	for k, p := range defs {
		row := changes.apply(nodeField{p.Name, uid}, false, rowOf(&s.columns[k], i))
		if len(row) == 0 {
			return nil, nil
		}
		if values[k] = row[0]; row[0].Type() == p.Type {
			continue
		}
		if p.Type == types.Any { // as a text, it has the right key, and is the right argument of a search
			values[k] = types.OfString(p.EqArgument(row[0]))
			continue
		}
		var err error
		if values[k], err = types.Convert(row[0], p.Type); err != nil { // a schema change is about to give it that type
			return nil, fmt.Errorf("predicate %s of node %s: %w", p.Name, uid, err)
		}
	}
	return values, nil
}

// eachKey calls visit with the key that each graph node has after the changes, until it returns an error.
func (r boundRule) eachKey(
	ctx context.Context, from Reader, nodes []graph.UID, changes overlay, visit func(graph.UID, UniqueKey) error,
) error {
	rows, err := r.read(ctx, from, nodes)
	if err != nil {
		return err
	}
	for i, uid := range nodes {
		values, err := rows.values(i, changes)
		if err != nil {
			return err
		}
		if err := visit(uid, UniqueKeyOf(values)); err != nil {
			return err
		}
	}
	return nil
}
