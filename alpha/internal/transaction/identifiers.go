package transaction

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

// Identifier is a value that only one graph node of a type may have.
type Identifier struct {
	Type, Predicate string
	Langs           []string
	Text            string
	// Node is the graph node that is about to get the value; 0 for a new one.
	Node graph.UID
}

// HidesNodes reports whether rules may hide graph nodes from Reader.
func (t *Txn) HidesNodes() bool { return t.user.HasNodeRules() }

// FirstTaken returns the index of the first identifier that another graph node has, or -1. It also reads hidden graph nodes. So, as with
// Written.Violation, the front end may reveal the result only after a write of these values has been authorized.
func (t *Txn) FirstTaken(ctx context.Context, ids []Identifier) (int, error) {
	r, err := t.Reader(ctx)
	if err != nil {
		return -1, err
	}
	eq := func(predicate, text string) task.Task {
		return task.Task{Kind: task.Match, Predicate: r.Schema.Resolve(predicate), Func: task.Func{Name: task.Eq, Args: []string{text}}}
	}
	batch := make([]task.Task, len(ids))
	for i, id := range ids {
		batch[i] = eq(id.Predicate, id.Text)
		batch[i].Root, batch[i].Optional, batch[i].Langs = true, true, id.Langs
	}
	holders, err := t.recorded().Run(ctx, t.start.Ts, batch)
	if err != nil {
		return -1, err
	}
	var suspects []int // the identifier of each of the tasks
	var ofType []task.Task
	for i, id := range ids {
		match := eq(schema.TypePredicate, id.Type)
		match.Frontier = slices.DeleteFunc(holders[i].Set.AppendTo(nil), func(u graph.UID) bool { return u == id.Node })
		if len(match.Frontier) > 0 {
			suspects, ofType = append(suspects, i), append(ofType, match)
		}
	}
	if len(ofType) == 0 {
		return -1, nil
	}
	members, err := t.recorded().Run(ctx, t.start.Ts, ofType)
	if err != nil {
		return -1, err
	}
	for k, i := range suspects {
		if len(members[k].Set.AppendTo(nil)) > 0 {
			return i, nil
		}
	}
	return -1, nil
}
