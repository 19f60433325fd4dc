package reference

import "slices"

// normalizeLimit is the maximum number of objects that @normalize may create for a block (docs/dql-facts.md, fact 44).
const normalizeLimit = 10_000

// tooMany reports whether a block of a query exceeds normalizeLimit.
func tooMany(g *triples, q *query) bool {
	e := newEvaluator(g, q)
	for _, b := range q.blocks {
		if !b.normalize || b.alias == "var" {
			continue
		}
		if _, made := e.countRows(b, e.rows(b, 0), nil); made > normalizeLimit {
			return true
		}
	}
	return false
}

// countRows returns the number of rows that @normalize returns for a list of graph nodes, and the total number of objects that it
// creates. A graph node without edges counts as one object. Otherwise each edge field adds the number of
// combinations of the rows of all edge fields up to this one.
func (e *evaluator) countRows(n *node, nodes, path []uid) (rows, made int) {
	for _, u := range nodes {
		below := append(path[:len(path):len(path)], u)
		list, branches, own := 1, false, false
		for _, k := range e.fieldsOf(n) {
			if k.kind != edge {
				own = own || aliased(e.field(k, u, below))
				continue
			}
			if len(k.kids) == 0 {
				continue
			}
			r, m := e.countRows(k, e.rowsAt(k, below), below)
			made += m
			if r > 0 {
				list *= r
				made += list
				branches = true
			}
			if made > normalizeLimit {
				return rows, made
			}
		}
		if !branches {
			made++
		}
		if branches || own {
			rows += list
		}
	}
	return rows, made
}

// aliased reports whether @normalize keeps any member of an object.
func aliased(o object) bool {
	return slices.ContainsFunc(o, func(m member) bool { return m.alias })
}
