package procedure

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/query/task"
	"dragg/schema/tok"
)

func searches() []*Procedure {
	node := Field{Name: "node", Kinds: value.Nodes}
	property, count := Field{Name: "property", Kinds: value.Strings}, Field{Name: "count", Kinds: value.Ints}
	return []*Procedure{{
		Name: "search.text", Description: "Finds the nodes whose texts fit some words best, the best first. Options: labels, nodes.",
		Args:    []Field{property, {Name: "words", Kinds: value.Strings}, count, optionsArgument},
		Results: []Field{node, {Name: "score", Kinds: value.Floats}},
		Call:    ranking("search.text", textTask),
	}, {
		Name: "search.vector", Description: "Finds the nodes with the nearest vectors, the nearest first. Options: labels, nodes.",
		Args:    []Field{property, {Name: "vector", Kinds: value.Lists}, count, optionsArgument},
		Results: []Field{node, {Name: "distance", Kinds: value.Floats}},
		Call:    ranking("search.vector", vectorTask),
	}}
}

func textTask(p store.Property, words value.Value, count int) (task.Task, error) {
	if _, ok := p.Tokenizer(tok.Search); !ok {
		return task.Task{}, status.New(status.ProcedureFailed,
			"%s has no complete index for words: add @index(search) in the schema", p.Name.Name)
	}
	t := task.Task{Kind: task.Search, Predicate: p.Name, Langs: p.Langs, Func: task.Func{Name: task.SearchText, Args: []string{words.Str()}}}
	t.Page.First = count
	return t, nil
}

func vectorTask(p store.Property, list value.Value, count int) (task.Task, error) {
	vector, err := function.VectorOf(list)
	switch {
	case p.Vector == nil:
		err = status.New(status.ProcedureFailed, "%s has no index for vectors: add @index(hnsw) in the schema", p.Name.Name)
	case err == nil && len(vector) == 0:
		err = status.New(status.ProcedureFailed, "the vector is empty")
	}
	search := &task.VectorSearch{K: count, Vector: vector, MaxDistance: math.Inf(1)}
	return task.Task{Kind: task.Nearest, Predicate: p.Name, Search: search}, err
}

// ranking returns the body of a search. Its options select the nodes before it ranks them.
func ranking(name string, newTask func(store.Property, value.Value, int) (task.Task, error)) func(*Context, []value.Value, Emit) error {
	return func(c *Context, args []value.Value, emit Emit) error {
		if slices.ContainsFunc(args[:3], value.Value.IsNull) {
			return nil
		}
		p, ok := c.Graph.Property(args[0].Str())
		if !ok {
			return status.New(status.ProcedureFailed, "%s finds no property %.100s in the schema", name, args[0].Str())
		}
		if n := args[2].Int(); n < 1 || n > math.MaxInt32 {
			return status.New(status.ProcedureFailed, "%s needs a count from 1 to %d, but has %d", name, math.MaxInt32, n)
		}
		t, err := newTask(p, args[1], int(args[2].Int()))
		if err != nil {
			return err
		}
		nodes, isSelected, err := newOptions(name, args[3], "labels", "nodes").selection(c.Graph)
		if err != nil || isSelected && len(nodes) == 0 {
			return err
		}
		t.Root, t.Frontier = !isSelected, nodes
		results, err := c.Graph.Run(t)
		for i := 0; err == nil && i < len(results[0].Targets); i++ {
			err = emit(value.OfNode(results[0].Targets[i]), value.OfFloat(results[0].Values[i].Float()))
		}
		return err
	}
}
