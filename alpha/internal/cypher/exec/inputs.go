package exec

import (
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Inputs describe the part of the graph on which some expressions depend. A writing clause treats its rows one after the other, and can
// treat several together only if none of them changes the inputs of another.
type Inputs struct {
	// slots are the variables whose nodes and relationships the expressions may read.
	slots []int
	// isUnknown reports that the expressions can reach other nodes and relationships.
	isUnknown bool
}

// InputsOf returns the inputs of some expressions.
func InputsOf(list ...*syntax.Expr) (in Inputs) {
	for _, e := range list {
		if e.Op != syntax.Variable {
			in.slots = append(in.slots, e.Slots()...)
		}
		e.Walk(func(part *syntax.Expr) bool {
			reachesNodes := part.Op == syntax.Function && (part.Name == "startnode" || part.Name == "endnode")
			in.isUnknown = in.isUnknown || part.Query != nil || reachesNodes
			return true
		})
	}
	return in
}

// readsGraph reports whether the expressions may read the graph for some row of a batch.
func (in Inputs) readsGraph(b *batch) bool {
	for _, slot := range in.slots {
		if !b.has(columnName{slot: slot}) {
			return true
		}
	}
	return in.isUnknown || len(entitiesIn(b, in.slots)) > 0
}

// independentRows finds sequences of rows in which no row reads or changes what another one changes.
type independentRows struct {
	targets, inputs []column
	isUnknown       bool
	read, written   map[entityID]bool
	plain           []value.Value // for each input, its last value that has no nodes or relationships
}

// end returns the end of the longest sequence that begins with a row, and ends before limit.
func (r *independentRows) end(start, limit int) int {
	if r.isUnknown || limit == start+1 {
		return start + 1
	}
	r.read, r.written = map[entityID]bool{}, map[entityID]bool{}
	if r.plain == nil {
		r.plain = make([]value.Value, len(r.inputs))
	}
	var reads, writes []entityID
	for row := start; row < limit; row++ {
		reads, writes = r.appendReads(reads[:0], row), writes[:0]
		for _, c := range r.targets {
			if v := c.at(row); value.Entities.Has(v.Kind()) {
				writes = append(writes, idOf(v))
			}
		}
		if !r.admit(reads, writes) {
			return row
		}
	}
	return limit
}

func (r *independentRows) appendReads(reads []entityID, row int) []entityID {
	for i, c := range r.inputs {
		v, before := c.at(row), len(reads)
		if v == r.plain[i] {
			continue
		}
		store.EachEntity(v, func(e value.Value) { reads = append(reads, idOf(e)) })
		if len(reads) == before {
			r.plain[i] = v
		}
	}
	return reads
}

// admit adds a row to the sequence, unless it depends on an earlier one.
func (r *independentRows) admit(reads, writes []entityID) bool {
	for _, id := range reads {
		if r.written[id] {
			return false
		}
	}
	for _, id := range writes {
		if r.written[id] || r.read[id] {
			return false
		}
	}
	for _, id := range reads {
		r.read[id] = true
	}
	for _, id := range writes {
		r.written[id] = true
	}
	return true
}
