package mutation

import (
	"context"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema"
)

// Violation is a violation of @owns or of @unique of a type that a merge has caused.
type Violation struct {
	Cause     graph.Edge // the merged write
	Duplicate graph.UID  // the graph node with the same values as the subject of Cause; 0 for @owns
	Text      string
}

// Merged describes the committed merge of another site's writes. These cannot be refused, so their violations are reported.
type Merged struct {
	Schema        schema.Snapshot
	Edges         []graph.Edge // the last write of each value and edge
	Before, After Reader       // the snapshots without and with the edges
}

// maxViolations is the maximum number of violations that are reported for one rule, or for @owns, in a merge.
const maxViolations = 100

// Violations returns the violations that the merge has caused.
func (m Merged) Violations(ctx context.Context) (all []Violation, err error) {
	if m.Schema.HasUniqueRules() {
		for _, c := range touchedRules(m.Schema, m.Edges) {
			if c.defs, err = m.Schema.UniqueFields(c.UniqueRule); err != nil {
				continue // the rule is not violated while it lacks a field, and the writes of clients report an unsuitable one
			}
			found, err := m.duplicates(ctx, c.boundRule, distinct(c.nodes))
			all = append(all, found...)
			if err != nil {
				return all, err
			}
		}
	}
	if !m.Schema.HasOwners() {
		return all, nil
	}
	found, err := m.survivors(ctx)
	return append(all, found...), err
}

// duplicates returns a violation for each graph node that has the same values as one of the written ones.
func (m Merged) duplicates(ctx context.Context, r boundRule, written []graph.UID) (found []Violation, err error) {
	rows, err := r.read(ctx, m.After, written)
	if err != nil {
		return nil, err
	}
	holders, wanted := map[UniqueKey]graph.UID{}, [][]types.Value(nil)
	for i, uid := range written {
		values, err := rows.values(i, overlay{})
		if err != nil {
			return nil, err
		}
		if values != nil {
			holders[UniqueKeyOf(values)], wanted = uid, append(wanted, values)
		}
	}
	candidates, err := r.search(ctx, m.After, wanted)
	if err != nil {
		return nil, err
	}
	predicates := r.Predicates()
	for piece := range pieces(candidates, scanNodes) {
		err := r.eachKey(ctx, m.After, piece, overlay{}, func(other graph.UID, key UniqueKey) error {
			if own, ok := holders[key]; ok && own != other && len(found) < maxViolations {
				i := slices.IndexFunc(m.Edges, func(e graph.Edge) bool { return e.Subject == own && slices.Contains(predicates, e.Predicate) })
				found = append(found, Violation{m.Edges[i], other, fmt.Sprintf("%s: nodes %s and %s have the same values", r, own, other)})
			}
			return nil
		})
		if err != nil {
			return found, err
		}
	}
	return found, nil
}

// survivors returns a violation for each value or edge that a merged deletion would have deleted if its site had known it.
func (m Merged) survivors(ctx context.Context) (found []Violation, err error) {
	d := deletionsIn(m.Edges)
	owners, owned, err := m.deletedNodes(ctx, d)
	if err != nil || len(owners)+len(owned) == 0 {
		return nil, err
	}
	report := func(deleted graph.UID, format string, args ...any) {
		if len(found) < maxViolations {
			found = append(found, Violation{Cause: *d[deleted][0], Text: "@owns: " + fmt.Sprintf(format, args...)})
		}
	}
	e := expansion{b: &Builder{Schema: m.Schema, Resolver: onlyReads{m.After}, MaxEdges: maxSurvivors}, schema: m.Schema}
	left, err := owningEdges(ctx, m.After, e.predicatesWhere(func(p *schema.Predicate) bool { return p.Owns }), owners)
	for _, x := range left {
		report(x.Subject, "node %s is deleted, but still owns node %s in %s", x.Subject, x.Object, x.Predicate)
	}
	if err != nil || len(owned) == 0 {
		return found, err
	}
	fields, err := e.fieldsWithData(ctx, owned, e.allPredicates())
	if err != nil {
		return found, err
	}
	for _, f := range fields {
		report(f.uid, "the owned node %s is deleted, but still has %s", f.uid, f.predicate)
	}
	err = e.deleteEdgesTo(ctx, owned, e.predicatesWhere((*schema.Predicate).IsUID))
	for _, x := range e.implied.Edges {
		report(x.Object, "the owned node %s is deleted, but node %s still points to it in %s", x.Object, x.Subject, x.Predicate)
	}
	return found, err
}

// maxSurvivors is the maximum number of values and edges that the search for survivors reads.
const maxSurvivors = 1 << 20

// deletedNodes returns the graph nodes that the merge deletes, in ascending order: those that no deleted node owns, and the others.
//
// A merge has only values and edges, and no statements. A graph node counts as deleted if one transaction has deleted its last type
// and something else of it. It counts as owned if one transaction has deleted an owning edge to it and something of it, and that
// transaction has deleted one of the two graph nodes.
func (m Merged) deletedNodes(ctx context.Context, d deletions) (owners, owned []graph.UID, err error) {
	if owners, err = m.withoutTypes(ctx, d); err != nil {
		return nil, nil, err
	}
	var subjects []graph.UID
	var owning []*schema.Predicate
	for u, edges := range d {
		for _, e := range edges {
			if p, ok := m.Schema.Predicate(e.Predicate); ok && p.Owns {
				subjects = append(subjects, u)
				if !slices.Contains(owning, p) {
					owning = append(owning, p)
				}
			}
		}
	}
	former, err := owningEdges(ctx, m.Before, owning, distinct(subjects))
	if err != nil {
		return nil, nil, err
	}
	targets, level := map[graph.UID][]graph.UID{}, []graph.UID(nil)
	isRoot := map[graph.UID]bool{}
	for _, u := range owners {
		isRoot[u] = true
	}
	removed := d.stampsOfEdges()
	for _, x := range former {
		stamp, ok := removed[edgeID{nodeField{x.Predicate, x.Subject}, x.Object}]
		if !ok {
			stamp, ok = removed[edgeID{nodeField{x.Predicate, x.Subject}, 0}]
		}
		// A kept node loses its edges to a deleted one too, by * * O.
		isOwnData := func(e *graph.Edge) bool { return e.Stamp == stamp && !m.mayPointTo(e, isRoot) }
		if !ok || !slices.ContainsFunc(d[x.Object], isOwnData) {
			continue
		}
		targets[x.Subject] = append(targets[x.Subject], x.Object)
		if isRoot[x.Subject] && d.removesType(x.Subject, stamp) || isRoot[x.Object] && d.removesType(x.Object, stamp) {
			level = append(level, x.Object)
		}
	}
	for i := 0; i < len(level); i++ {
		u := level[i]
		level = append(level, targets[u]...)
		delete(targets, u)
	}
	owned = distinct(level)
	return distinct(slices.DeleteFunc(owners, func(u graph.UID) bool { return contains(owned, u) })), owned, nil
}

// withoutTypes returns the graph nodes that the merge removes and leaves without a type, in ascending order.
func (m Merged) withoutTypes(ctx context.Context, d deletions) (nodes []graph.UID, err error) {
	var candidates []graph.UID
	var typePredicate graph.Predicate
	for u, edges := range d {
		if d.removesNode(u) {
			candidates = append(candidates, u)
			typePredicate = graph.Predicate{Namespace: edges[0].Predicate.Namespace, Name: schema.TypePredicate}
		}
	}
	if len(candidates) == 0 {
		return nil, nil
	}
	slices.Sort(candidates)
	res, err := m.After.Read(ctx, []task.Task{{Kind: task.Values, Predicate: typePredicate, Frontier: candidates}})
	if err != nil {
		return nil, err
	}
	for i, u := range candidates {
		if len(rowOf(&res[0], i)) == 0 {
			nodes = append(nodes, u)
		}
	}
	return nodes, nil
}

// mayPointTo reports whether a deletion may concern an edge to one of the graph nodes. The deletion of a single edge names no object.
func (m Merged) mayPointTo(e *graph.Edge, nodes map[graph.UID]bool) bool {
	p, ok := m.Schema.Predicate(e.Predicate)
	return ok && p.IsUID() && (e.Object == 0 || nodes[e.Object])
}

// owningEdges returns the edges that graph nodes in ascending order have in the predicates.
func owningEdges(ctx context.Context, from Reader, owning []*schema.Predicate, nodes []graph.UID) (edges []graph.Edge, err error) {
	if len(nodes) == 0 {
		return nil, nil
	}
	var batch []task.Task
	for _, p := range owning {
		batch = append(batch, fieldTask(p, nodes))
	}
	res, err := read(ctx, from, batch)
	if err != nil {
		return nil, err
	}
	for i, p := range owning {
		for k, u := range nodes {
			for _, v := range rowOf(&res[i], k) {
				edges = append(edges, graph.Edge{Subject: u, Predicate: p.Name, Object: graph.UID(v.UID())})
			}
		}
	}
	return edges, nil
}

// deletions contains the deletions of a merge by their subjects. It omits the graph nodes that the merge sets or links to after their last
// deletion, because their site still uses them.
type deletions map[graph.UID][]*graph.Edge

func deletionsIn(edges []graph.Edge) deletions {
	d, last := deletions{}, map[graph.UID]graph.Stamp{}
	for i := range edges {
		if e := &edges[i]; e.Op != graph.Set {
			d[e.Subject] = append(d[e.Subject], e)
			if last[e.Subject].Before(e.Stamp) {
				last[e.Subject] = e.Stamp
			}
		}
	}
	for i := range edges {
		if e := &edges[i]; e.Op == graph.Set {
			if !e.Stamp.Before(last[e.Subject]) {
				delete(d, e.Subject)
			}
			if last[e.Object].Before(e.Stamp) { // the deleting transaction itself may link a record to the graph node
				delete(d, e.Object)
			}
		}
	}
	return d
}

// removesNode reports whether one transaction has deleted a type and something else of a graph node.
func (d deletions) removesNode(u graph.UID) bool {
	isType := func(e *graph.Edge) bool { return e.Predicate.Name == schema.TypePredicate }
	i := slices.IndexFunc(d[u], isType)
	return i >= 0 && slices.ContainsFunc(d[u], func(e *graph.Edge) bool { return !isType(e) && e.Stamp == d[u][i].Stamp })
}

// removesType reports whether the transaction with the stamp has deleted a type of a graph node.
func (d deletions) removesType(u graph.UID, stamp graph.Stamp) bool {
	return slices.ContainsFunc(d[u], func(e *graph.Edge) bool { return e.Predicate.Name == schema.TypePredicate && e.Stamp == stamp })
}

// edgeID identifies an edge. The object 0 stands for all edges of the field.
type edgeID struct {
	nodeField
	object graph.UID
}

// stampsOfEdges returns the stamps of the deletions.
func (d deletions) stampsOfEdges() map[edgeID]graph.Stamp {
	stamps := map[edgeID]graph.Stamp{}
	for u, edges := range d {
		for _, e := range edges {
			stamps[edgeID{nodeField{e.Predicate, u}, e.Object}] = e.Stamp
		}
	}
	return stamps
}
