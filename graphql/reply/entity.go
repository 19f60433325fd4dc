package reply

import (
	"maps"

	"dragg/graph"
	"dragg/graphql/compile"
	"dragg/query/output"
)

// entityKey identifies the node of a representation.
type entityKey struct{ typeName, key string }

// entities appends the value of _entities: the node of each representation in the request, or null if it does not exist. A
// representation consists of a type and a key. block is nil if there are no representations.
func (w *Writer) entities(r *compile.Root, block *output.Block) bool {
	var c *columns
	var found map[entityKey]int
	if block != nil {
		c = bind(r.Nodes, &block.Root)
		found = c.findEntities(r)
	}
	w.buf = append(w.buf, '[')
	for i, e := range r.Entities {
		w.separate()
		start := len(w.buf)
		w.pushIndex(i)
		target, ok := found[entityKey{e.Type.Name, e.Key}]
		ok = ok && w.node(c, target)
		w.pop()
		if w.Failure != nil {
			return false
		}
		if !ok {
			w.buf = w.buf[:start]
			w.null()
		}
	}
	w.buf = append(w.buf, ']')
	return true
}

// findEntities returns the indexes of the targets in the block of _entities.
func (c *columns) findEntities(r *compile.Root) map[entityKey]int {
	found, keyColumns := map[entityKey]int{}, map[string]int{}
	for _, e := range r.Entities {
		keyColumns[e.Type.Name] = e.Column
	}
	from, to := rowOf(c.Field, 0)
	for i := from; i < to; i++ {
		row := int(c.Index[i])
		v := c.variantOf(row)
		if v < 0 {
			continue
		}
		k := entityKey{c.object.Variants[v].Type.Name, c.Targets[i].String()}
		if column := keyColumns[k.typeName]; column >= 0 {
			first, end := rowOf(c.numbered[column], row)
			if first == end {
				continue
			}
			k.key = c.numbered[column].Values[first].Text()
		}
		found[k] = i
	}
	return found
}

// addExternal adds the values of the fields with @external that the gateway has sent for the nodes of _entities.
func (c *columns) addExternal(to map[graph.UID]map[string]any, r *compile.Root) {
	found := c.findEntities(r)
	for i, e := range r.Entities {
		target, ok := found[entityKey{e.Type.Name, e.Key}]
		if !ok {
			continue
		}
		values := maps.Clone(r.Representations[i])
		maps.DeleteFunc(values, func(name string, _ any) bool {
			f := e.Type.Definition.Fields.ForName(name)
			return f == nil || name == e.Type.Key.Name || f.Directives.ForName("external") == nil
		})
		maps.Copy(values, to[c.Targets[target]]) // of an earlier representation of the node
		to[c.Targets[target]] = values
	}
}
