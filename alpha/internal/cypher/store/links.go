package store

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/internal/storedname"
	"dragg/mutation/nquad"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// This file creates, changes and deletes relationships. Decision 29 describes first and further relationships, companions and stand-ins.

// relationshipID identifies a relationship.
type relationshipID struct {
	edge
	typ     string
	further graph.UID
}

func idOf(r value.Value) relationshipID {
	start, end := r.Ends()
	return relationshipID{edge{start, end}, r.Type(), r.Further()}
}

// edgeState is the state of the edge of a pair.
type edgeState uint8

const (
	noEdge edgeState = iota
	firstRelationship
	standIn
)

func stateOf(facets []graph.Facet) edgeState {
	if schema.IsStandIn(facets) {
		return standIn
	}
	return firstRelationship
}

// edgeStates returns the states of the edges of some pairs, without a flush. The result may contain further pairs.
func (g *Graph) edgeStates(p *schema.Predicate, pairs []edge) (map[edge]edgeState, error) {
	if len(g.changes.cleared) > 0 {
		if err := g.flush(); err != nil {
			return nil, err
		}
	}
	states, buffered := map[edge]edgeState{}, g.changes.edges[p.Name.Name]
	if err := g.readPairs(p, pairs, func(e edge, facets []graph.Facet) { states[e] = stateOf(facets) }); err != nil {
		return nil, err
	}
	for i := 0; buffered != nil && i < len(pairs); i++ {
		switch change, ok := buffered.get(pairs[i]); {
		case change.isDeleted:
			states[pairs[i]] = noEdge
		case ok:
			states[pairs[i]] = stateOf(change.facets)
		}
	}
	return states, nil
}

// readPairs calls visit for the edges of some pairs, and possibly for others. It ignores the buffer.
func (g *Graph) readPairs(p *schema.Predicate, pairs []edge, visit func(edge, []graph.Facet)) error {
	var starts, ends []graph.UID
	for _, e := range pairs {
		if !g.changes.isFresh(e.start) && !g.changes.isFresh(e.end) {
			starts, ends = append(starts, e.start), append(ends, e.end)
		}
	}
	if starts == nil {
		return nil
	}
	t := task.Task{Kind: task.Edges, Predicate: p.Name, Frontier: sorted(starts), Within: uidset.FromUnsorted(ends), Facets: allFacets}
	t.Limits.Bytes = g.Meter.limits().Bytes
	g.Rounds++
	results, err := g.Runner.Run(g.ctx, g.ReadTs, []task.Task{t})
	if err == nil {
		eachEdge(&t, &results[0], visit)
	}
	return err
}

func eachEdge(t *task.Task, res *task.Result, visit func(edge, []graph.Facet)) {
	for row, start := range t.Frontier {
		for i := res.Offsets[row]; i < res.Offsets[row+1]; i++ {
			var facets []graph.Facet
			if res.Facets != nil {
				facets = res.Facets[i]
			}
			visit(edge{start, res.Targets[i]}, facets)
		}
	}
}

// NewRelationship describes a relationship for CreateRelationships.
type NewRelationship struct {
	Start, End graph.UID
	Properties value.Value // a map, or null
	// StartLabels contains the labels that the statement names for the start. It may be nil.
	StartLabels []string
}

// CreateRelationships creates relationships of one type, and returns them.
func (g *Graph) CreateRelationships(typ string, list []NewRelationship) (created []value.Value, err error) {
	p := g.lookUp(typ, true)
	if p == nil {
		if p, err = g.define(typ, true); err != nil {
			return nil, err
		}
	}
	pairs := make([]edge, len(list))
	for i, r := range list {
		pairs[i] = edge{r.Start, r.End}
		g.noteWritten(r.Start, r.StartLabels, typ, true)
		for _, u := range []graph.UID{r.Start, r.End} {
			if g.changes.deletedNodes[u] {
				return nil, deletedError(value.OfNode(u))
			}
		}
	}
	if err := g.checkRoom(p, pairs); err != nil {
		return nil, err
	}
	states, err := g.edgeStates(p, pairs)
	created = make([]value.Value, len(list))
	for i := 0; i < len(list) && err == nil; i++ {
		id := relationshipID{edge: pairs[i], typ: typ}
		_, hasPredecessor := g.changes.relationships[id]
		if id.further, err = g.place(p, id, states); err != nil {
			break
		}
		properties := withoutNulls(list[i].Properties)
		keys, _ := properties.Entries()
		g.Counters.RelationshipsCreated++
		g.Counters.PropertiesSet += int64(len(keys))
		properties, err = g.writeRelationship(p, id, properties)
		if hasPredecessor {
			g.noteRewrite(id, properties)
		}
		created[i] = value.OfFurther(typ, id.start, id.end, id.further, properties)
	}
	return created, err
}

// checkRoom returns an error if new edges would replace others, because their predicate has room for one target.
func (g *Graph) checkRoom(p *schema.Predicate, pairs []edge) error {
	if p.List {
		return nil
	}
	starts := make([]graph.UID, len(pairs))
	for i, e := range pairs {
		starts[i] = e.start
	}
	starts = sorted(starts)
	if err := g.flush(); err != nil { // the deletion of such an edge must not share a step with its replacement
		return err
	}
	g.Rounds++
	isTaken, err := g.Writer.HasEdges(g.ctx, p.Name, starts)
	if err == nil && (len(starts) < len(pairs) || isTaken) {
		return status.New(status.Constraint, "a node can have only one relationship of the type %.100s, because its predicate has the type uid: "+
			"delete the other one, or change the type to [uid]", p.Name.Name)
	}
	return err
}

// place returns the uid for a new relationship of a pair, or 0 if it is the first one. It updates states.
func (g *Graph) place(p *schema.Predicate, first relationshipID, states map[edge]edgeState) (graph.UID, error) {
	pair := first.edge
	isFirst := states[pair] == noEdge
	if isFirst && p.NoConflict {
		g.claimPair(p, pair)
	}
	// No other site can write to the pair before it knows both nodes.
	isContested := g.Writer.HasSites() && !g.changes.isFresh(pair.start) && !g.changes.isFresh(pair.end)
	// A variable may still have the deleted first relationship. Deleting it again must not delete the new one.
	_, wasDeleted := g.changes.relationships[first]
	if isFirst && (!p.List || !isContested && !(wasDeleted && g.DeletesLate)) {
		delete(g.changes.relationships, first)
		delete(g.changes.replaced, first)
		states[pair] = firstRelationship
		return 0, nil
	}
	if err := g.defineCompanions(p); err != nil {
		return 0, err
	}
	if isFirst {
		states[pair] = standIn
		if err := g.setEdge(p.Name.Name, pair, edgeChange{facets: schema.StandIn()}); err != nil {
			return 0, err
		}
	}
	u, err := g.NewUIDs(1)
	if err != nil {
		return 0, err
	}
	return u, g.writeIncoming(p, relationshipID{edge: pair, further: u})
}

// writeIncoming writes the edge that leads from the end of a further relationship to its uid.
func (g *Graph) writeIncoming(p *schema.Predicate, id relationshipID) error {
	facets := []graph.Facet{schema.UIDFacet(schema.StartFacet, id.start)}
	return g.setEdge(schema.ToName(p.Name.Name), edge{id.end, id.further}, edgeChange{facets: facets})
}

func (g *Graph) defineCompanions(p *schema.Predicate) error {
	from, to := schema.Companions(p.Name)
	for range maxDefinitions {
		missing := slices.DeleteFunc([]*schema.Predicate{from, to}, func(c *schema.Predicate) bool { return g.Schema.Has(c.Name) })
		if len(missing) == 0 {
			return nil
		}
		if err := g.create(missing...); err != nil {
			return err
		}
	}
	return status.New(status.Unavailable, "the schema keeps changing while the statement prepares %.100s: repeat it", p.Name.Name)
}

// withoutNulls returns a map without its entries that have the value null. m may be null.
func withoutNulls(m value.Value) value.Value {
	keys, values := m.Entries()
	if !m.IsNull() && !slices.ContainsFunc(values, value.Value.IsNull) {
		return m
	}
	var keptKeys []string
	var kept []value.Value
	for i, v := range values {
		if !v.IsNull() {
			keptKeys, kept = append(keptKeys, keys[i]), append(kept, v)
		}
	}
	return value.OfSortedMap(keptKeys, kept)
}

// writeRelationship writes the edge that has the properties of a relationship. It returns the properties as they are stored.
func (g *Graph) writeRelationship(p *schema.Predicate, id relationshipID, properties value.Value) (value.Value, error) {
	keys, values := properties.Entries()
	if len(keys) >= nquad.MaxFacets { // an export could not be loaded; a further relationship has one more facet
		return properties, status.New(status.Argument, "a relationship can have at most %d properties: store the others in a node",
			nquad.MaxFacets-1)
	}
	facets, shown := make([]graph.Facet, len(keys), len(keys)+1), make([]value.Value, len(keys))
	for i, key := range keys {
		stored, err := Stored(values[i])
		if key == "" {
			err = status.New(status.TokenName, "a key cannot be empty")
		}
		if err != nil {
			return properties, err
		}
		facets[i], shown[i] = graph.Facet{Key: storedname.OfFacet(key), Value: stored}, valueOf(stored)
	}
	predicate, e := p.Name.Name, id.edge
	if id.further != 0 {
		predicate, e.end, facets = schema.FromName(predicate), id.further, append(facets, schema.UIDFacet(schema.EndFacet, id.end))
	}
	slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	return value.OfSortedMap(keys, shown), g.setEdge(predicate, e, edgeChange{facets: facets})
}

// assignFacets changes the properties of a resolved relationship.
func (g *Graph) assignFacets(r value.Value, list []Assignment) (err error) {
	id, p := idOf(r), g.lookUp(r.Type(), true)
	properties, ok := g.changes.relationships[id]
	if !ok {
		properties = r.Properties()
	}
	if properties.IsNull() || p == nil {
		return deletedError(r)
	}
	keys, values := properties.Entries()
	keys, values = slices.Clone(keys), slices.Clone(values)
	before := g.Counters.PropertiesSet
	for _, a := range list {
		switch i, exists := slices.BinarySearch(keys, a.Key); {
		case a.Value.IsNull() && !exists:
			continue
		case a.Value.IsNull():
			keys, values = slices.Delete(keys, i, i+1), slices.Delete(values, i, i+1)
		case exists:
			values[i] = a.Value
		default:
			keys, values = slices.Insert(keys, i, a.Key), slices.Insert(values, i, a.Value)
		}
		g.Counters.PropertiesSet++
	}
	if g.Counters.PropertiesSet == before {
		return nil
	}
	if err := g.checkNotReplaced(r); err != nil {
		return err
	}
	if id.further == 0 && p.NoConflict {
		g.claimPair(p, id.edge)
	}
	if properties, err = g.writeRelationship(p, id, value.OfSortedMap(keys, values)); err != nil {
		return err
	}
	g.noteRewrite(id, properties)
	if id.further != 0 && g.Writer.HasSites() { // an earlier deletion at another site must lose against both edges
		if err := g.writeIncoming(p, id); err != nil {
			return err
		}
	}
	return g.remember(id, properties)
}

// remember records the present properties of a relationship, or null if it is deleted.
func (g *Graph) remember(id relationshipID, properties value.Value) error {
	if g.changes.relationships == nil {
		g.changes.relationships = map[relationshipID]value.Value{}
	}
	old, ok := g.changes.relationships[id]
	g.changes.relationships[id] = properties
	bytes := max(0, properties.HeapBytes()-old.HeapBytes())
	if !ok {
		bytes += 4 * value.Size
	}
	if err := g.Meter.Hold(bytes); err != nil {
		return err
	}
	g.changes.remembered += bytes
	return nil
}

func (g *Graph) isDeleted(id relationshipID) bool {
	properties, ok := g.changes.relationships[id]
	return ok && properties.IsNull()
}

// DeleteRelationships deletes relationships. It ignores those that are already deleted.
func (g *Graph) DeleteRelationships(list []value.Value) error {
	for _, r := range list {
		if err := g.checkNotReplaced(r); err != nil {
			return err
		}
	}
	return g.deleteRelationships(list)
}

func (g *Graph) deleteRelationships(list []value.Value) error {
	var byType ordered[string, []relationshipID]
	for _, r := range list {
		id := idOf(r)
		if g.isDeleted(id) {
			continue
		}
		if err := g.remember(id, value.Value{}); err != nil {
			return err
		}
		others, _ := byType.get(id.typ)
		byType.set(id.typ, append(others, id))
	}
	for i, typ := range byType.keys {
		if p := g.lookUp(typ, true); p != nil {
			if err := g.deleteOfType(p, byType.values[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

func (g *Graph) deleteOfType(p *schema.Predicate, list []relationshipID) error {
	g.Counters.RelationshipsDeleted += int64(len(list))
	vacated, err := g.vacatedPairs(p, list)
	if err != nil {
		return err
	}
	remaining, err := g.pairsWithFurther(p, list[0].typ, vacated)
	if err != nil {
		return err
	}
	name, deletion := p.Name.Name, edgeChange{isDeleted: true}
	for _, id := range list {
		if id.further == 0 && p.NoConflict {
			g.claimPair(p, id.edge)
		}
		if id.further == 0 {
			continue
		}
		if err := g.setEdge(schema.FromName(name), edge{id.start, id.further}, deletion); err != nil {
			return err
		}
		if err := g.setEdge(schema.ToName(name), edge{id.end, id.further}, deletion); err != nil {
			return err
		}
	}
	for i := 0; i < len(vacated.keys) && err == nil; i++ {
		switch pair := vacated.keys[i]; {
		case !remaining[pair]:
			err = g.setEdge(name, pair, deletion)
		case vacated.values[i] == firstRelationship:
			err = g.setEdge(name, pair, edgeChange{facets: schema.StandIn()})
		}
	}
	return err
}

// vacatedPairs returns the pairs whose edges are no relationships after some deletions, with the present states of these edges.
func (g *Graph) vacatedPairs(p *schema.Predicate, deleted []relationshipID) (*ordered[edge, edgeState], error) {
	var pairs []edge
	for _, id := range deleted {
		if id.further != 0 {
			pairs = append(pairs, id.edge)
		}
	}
	states, err := g.edgeStates(p, pairs)
	vacated := &ordered[edge, edgeState]{}
	for _, id := range deleted {
		if id.further == 0 {
			vacated.set(id.edge, firstRelationship)
		} else if states[id.edge] == standIn {
			vacated.set(id.edge, standIn)
		}
	}
	return vacated, err
}

// pairsWithFurther returns those of some pairs that have further relationships which are not deleted. No concurrent transaction can then
// add or delete one.
func (g *Graph) pairsWithFurther(p *schema.Predicate, typ string, pairs *ordered[edge, edgeState]) (map[edge]bool, error) {
	t := task.Task{Kind: task.Edges, Predicate: g.Schema.Resolve(schema.FromName(p.Name.Name)), Facets: allFacets}
	for _, pair := range pairs.keys {
		t.Frontier = append(t.Frontier, pair.start)
	}
	t.Frontier = sorted(t.Frontier)
	g.Writer.SealOutgoing(t.Predicate, t.Frontier)
	if len(t.Frontier) == 0 || !g.Schema.Has(t.Predicate) {
		return nil, nil
	}
	results, err := g.run(task.Limits{Bytes: g.Meter.limits().Bytes}, []task.Task{t})
	if err != nil {
		return nil, err
	}
	found := map[edge]bool{}
	eachEdge(&t, &results[0], func(e edge, facets []graph.Facet) {
		id := relationshipID{edge{e.start, schema.UIDInFacets(facets, schema.EndFacet)}, typ, e.end}
		if !g.isDeleted(id) {
			found[id.edge] = true
		}
	})
	return found, nil
}
