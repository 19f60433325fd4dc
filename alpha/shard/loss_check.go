package shard

import (
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/schema"
)

// lossCheck finds stored values that queries would no longer return, or return altered, if def replaced old.
type lossCheck struct {
	old, def *schema.Predicate
	node     graph.UID
	seen     map[uint64]types.Value // values of node in a list, by their identity under def
}

// add checks one value. The values of a graph node must follow one another. It accepts a value that does not convert; see checkValue.
func (c *lossCheck) add(node graph.UID, p record.Posting) error {
	if p.Lang != "" && !c.def.Lang && (c.old.Lang || c.def.List && !c.old.List) {
		return fault.New(fault.Invalid, "predicate %s needs @lang: node %s has the value %.100q@%s, which would be hidden. "+
			"Keep @lang, or delete the values with a language tag first", c.def.Name, node, p.Value.Text(), p.Lang)
	}
	if c.old.Type == c.def.Type {
		return nil
	}
	if c.old.CRDT == schema.ObservedSet && !(c.old.Type.IsString() && c.def.Type.IsString()) { // sites identify its values by their text
		return fault.New(fault.Invalid, "predicate %s has @crdt(orset), and cannot become [%s] while there is data, such as %.100q of node %s: "+
			"use a new predicate, and copy the data", c.def.Name, c.def.Type, p.Value.Text(), node)
	}
	if was := p.Value.Type(); c.def.Type == types.Any && was != c.old.Type && !(was.IsString() && c.old.Type.IsString()) {
		return fault.New(fault.Invalid, "predicate %s cannot become any: the value %.100q of node %s was written as %s, and would get this "+
			"type back. Write the values again first, for example with an upsert", c.def.Name, p.Value.Text(), node, was)
	}
	if p.Value.Type() == types.List && c.def.List {
		return fault.New(fault.Invalid, "predicate %s cannot become [%s]: the value %.100s of node %s is one ordered list, and would become "+
			"one element. Use a new predicate, and copy the data with Cypher", c.def.Name, c.def.Type, p.Value.Text(), node)
	}
	if converted, err := types.Convert(p.Value, c.def.Type); err == nil && !c.keeps(p.Value, converted) {
		return fault.New(fault.Invalid, "predicate %s cannot become %s: the value %.100s of node %s would become %.100s. "+
			"Change or delete this value first", c.def.Name, c.def.Type, p.Value.Text(), node, converted.Text())
	}
	if !c.old.List {
		return nil
	}
	if node != c.node {
		c.node, c.seen = node, map[uint64]types.Value{}
	}
	identity := posting.Identity(c.def, p.Value)
	if other, ok := c.seen[identity]; ok && posting.Identity(c.old, other) != posting.Identity(c.old, p.Value) {
		return fault.New(fault.Invalid, "predicate %s cannot become [%s]: the values %.100q and %.100q of node %s would become one. "+
			"Delete one of them first", c.def.Name, c.def.Type, other.Text(), p.Value.Text(), node)
	}
	c.seen[identity] = p.Value
	return nil
}

// keeps reports whether a conversion loses nothing. A text in another predicate is often just the spelling of a number, because N-Quads
// need no types. In a predicate of the type any, the writer has chosen a text, so the zeros of "00501" count.
func (c *lossCheck) keeps(v, converted types.Value) bool {
	isNumber := c.def.Type == types.Int || c.def.Type == types.Float || c.def.Type == types.BigFloat
	if c.old.Type == types.Any && v.Type().IsString() && isNumber && converted.Text() != v.Text() {
		return false
	}
	return types.IsLossless(v, converted)
}
