package store

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/query/task"
)

// CreateNode creates a node with a uid from NewUIDs. properties is a map, or null. The labels must be distinct.
func (g *Graph) CreateNode(u graph.UID, labels []string, properties value.Value) error {
	g.Counters.NodesCreated++
	g.Counters.LabelsAdded += int64(len(labels))
	if len(labels) == 0 {
		if err := g.setType(u, Unlabeled, true); err != nil {
			return err
		}
	}
	for _, label := range labels {
		if err := g.setType(u, storedname.Of(label), true); err != nil {
			return err
		}
	}
	keys, values := properties.Entries()
	for i, v := range values {
		if v.IsNull() {
			continue
		}
		g.noteField(labels, keys[i], false)
		if err := g.setProperty(u, keys[i], v); err != nil {
			return err
		}
	}
	return nil
}

// Assignment sets a property of a node or relationship. The value null removes the property.
type Assignment struct {
	Target value.Value
	Key    string
	Value  value.Value
	// Labels contains the labels that the statement names for the target. It may be nil.
	Labels []string
}

// Assign makes assignments in their order.
func (g *Graph) Assign(list []Assignment) error {
	stored, err := g.readRemoved(list)
	if err != nil {
		return err
	}
	var relationships []value.Value
	for _, a := range list {
		if a.Target.Kind() == value.Relationship {
			relationships = append(relationships, a.Target)
		}
	}
	resolved, err := g.Present(RelationshipProperties, relationships)
	if err != nil {
		return err
	}
	relationships = resolved[0]
	for len(list) > 0 && err == nil {
		n := 1
		if list[0].Target.Kind() == value.Node {
			err = g.assign(list[0], stored)
		} else {
			for n < len(list) && list[n].Target == list[0].Target {
				n++
			}
			err, relationships = g.assignFacets(relationships[0], list[:n]), relationships[n:]
		}
		list = list[n:]
	}
	return err
}

// nodeKey is a property of a node.
type nodeKey struct {
	node graph.UID
	key  string
}

// readRemoved returns the properties of nodes that some assignments remove, and whether each one exists.
func (g *Graph) readRemoved(list []Assignment) (map[nodeKey]bool, error) {
	var byKey ordered[string, []graph.UID]
	for _, a := range list {
		if a.Value.IsNull() && a.Target.Kind() == value.Node {
			nodes, _ := byKey.get(a.Key)
			byKey.set(a.Key, append(nodes, a.Target.UID()))
		}
	}
	reads := make([]Read, len(byKey.keys))
	for i, key := range byKey.keys {
		reads[i] = Read{Field: Field{Name: key}, Nodes: sorted(byKey.values[i])}
	}
	if err := g.ReadFields(reads); err != nil {
		return nil, err
	}
	exists := map[nodeKey]bool{}
	for _, r := range reads {
		for i, u := range r.Nodes {
			exists[nodeKey{u, r.Name}] = !r.Values[i].IsNull()
		}
	}
	return exists, nil
}

// assign changes a property of a node. exists is the result of readRemoved, which it keeps up to date.
func (g *Graph) assign(a Assignment, exists map[nodeKey]bool) error {
	u := a.Target.UID()
	if g.changes.deletedNodes[u] {
		return deletedError(a.Target)
	}
	existed, isRemoved := exists[nodeKey{u, a.Key}]
	if isRemoved {
		exists[nodeKey{u, a.Key}] = !a.Value.IsNull()
	}
	if !a.Value.IsNull() {
		g.noteWritten(u, a.Labels, a.Key, false)
		return g.setProperty(u, a.Key, a.Value)
	}
	if !existed {
		return nil
	}
	g.Counters.PropertiesSet++
	p, _ := g.Property(a.Key)
	if p.Lang && p.Langs == nil {
		return g.removeUntagged(p, u)
	}
	return g.setValues(p, u, nil)
}

// removeUntagged removes the value without a language. The deletion must name the value, or else it would delete all languages.
func (g *Graph) removeUntagged(p Property, u graph.UID) error {
	results, err := g.Run(task.Task{Kind: task.Values, Predicate: p.Name, Frontier: []graph.UID{u}}) // flushes an earlier change
	if err != nil || len(results[0].Values) == 0 {
		return err
	}
	entryOf(&g.changes.values, p.Name.Name).set(valueKey{node: u, removed: new(results[0].Values[0])}, nil)
	return g.account(0)
}

func (g *Graph) setProperty(u graph.UID, key string, v value.Value) error {
	stored, err := Stored(v)
	if err != nil {
		return err
	}
	p, ok := g.Property(key)
	if !ok {
		if p.Predicate, err = g.define(key, false); err != nil {
			return err
		}
	}
	values := []types.Value{stored}
	if p.Type != types.Any {
		if values, ok = p.fit(v); !ok {
			return status.New(status.Type, "the property %.100s cannot have the %s %.60s, because its predicate has the type %s: "+
				"convert the value, or change the type to any", key, v.Kind(), v, p.typeText())
		}
	}
	g.Counters.PropertiesSet++
	return g.setValues(p, u, values)
}

// CheckFindable returns an error if a predicate would store a property of a node as another value, which MERGE would not find again.
func (g *Graph) CheckFindable(properties value.Value) error {
	keys, values := properties.Entries()
	for i, v := range values {
		p, ok := g.Property(keys[i])
		if !ok || p.Type == types.Any {
			continue
		}
		stored, fits := p.fit(v)
		if !fits {
			continue // the creation fails
		}
		var found value.Value
		switch {
		case len(stored) == 0:
		case p.List:
			found = listOf(stored)
		default:
			found = valueOf(stored[0])
		}
		hasDuplicates := p.List && len(slices.CompactFunc(slices.Clone(found.List()), isEqual)) < len(stored)
		if hasDuplicates || !isEqual(found, v) {
			return status.New(status.Type, "MERGE cannot compare the property %.100s, because the type %s of its predicate would change "+
				"the value %.60s: set the property with ON CREATE SET, or change the type to any", keys[i], p.typeText(), v)
		}
	}
	return nil
}

func isEqual(a, b value.Value) bool { return value.Equal(a, b).IsTrue() }

func (p Property) typeText() string {
	if p.List {
		return "[" + p.Type.String() + "]"
	}
	return p.Type.String()
}

// fit returns the values with which a predicate that has a type stores v, and whether there are any that lose nothing.
func (p Property) fit(v value.Value) (values []types.Value, ok bool) {
	elements := []value.Value{v}
	if p.List {
		elements = v.List()
	}
	for _, element := range elements {
		stored, ok := fitScalar(element, p.Type)
		if !ok {
			return nil, false
		}
		values = append(values, stored)
	}
	return values, !p.List || v.Kind() == value.List
}

func fitScalar(v value.Value, t types.ID) (types.Value, bool) {
	switch t {
	case types.Float:
		return types.OfFloat(v.Float()), v.IsNumber()
	case types.Default:
		return types.OfDefault(v.Str()), v.Kind() == value.String
	case types.Vector:
		vector := make([]float32, len(v.List()))
		for i, element := range v.List() {
			vector[i] = float32(element.Float())
			if f := float64(vector[i]); !element.IsNumber() || math.IsNaN(f) || math.IsInf(f, 0) {
				return types.Value{}, false
			}
		}
		converted, err := types.Convert(types.OfString(types.OfVector(vector).Text()), t) // applies the limits of vectors
		return converted, err == nil && len(vector) > 0
	case types.BigFloat:
		converted, err := types.Convert(types.OfString(v.Text()), t)
		return converted, err == nil && v.IsNumber()
	}
	stored, err := Stored(v)
	return stored, err == nil && stored.Type() == t
}

// SetLabels adds labels to nodes, or removes them. labelsOf returns the labels for the i-th node.
func (g *Graph) SetLabels(nodes []graph.UID, labelsOf func(i int) []string, adds bool) error {
	var byLabel ordered[string, []graph.UID]
	for i, u := range nodes {
		if g.changes.deletedNodes[u] {
			return deletedError(value.OfNode(u))
		}
		for _, label := range labelsOf(i) {
			others, _ := byLabel.get(label)
			byLabel.set(label, append(others, u))
		}
	}
	reads := make([]Read, len(byLabel.keys))
	for i, label := range byLabel.keys {
		reads[i] = Read{Field: Field{Name: label, IsLabel: true}, Nodes: sorted(byLabel.values[i])}
	}
	err := g.ReadFields(reads)
	for _, r := range reads {
		for i := 0; i < len(r.Nodes) && err == nil; i++ {
			if r.Values[i].IsTrue() != adds {
				err = g.setLabel(r.Nodes[i], r.Name, adds)
			}
		}
	}
	return err
}

func (g *Graph) setLabel(u graph.UID, label string, adds bool) error {
	if adds {
		g.Counters.LabelsAdded++
		g.noteLabeled(u, label)
		return g.setType(u, storedname.Of(label), true)
	}
	g.Counters.LabelsRemoved++
	g.changes.unlabeled = append(g.changes.unlabeled, u)
	for _, name := range spellings([]string{label}) {
		if err := g.setType(u, name, false); err != nil {
			return err
		}
	}
	return g.setType(u, Unlabeled, true)
}
