package procedure

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
)

// writingProcedures returns the procedures that frameworks call to write with names from their data.
func writingProcedures() []*Procedure {
	arg := func(name string, kinds value.Kinds) Field { return Field{Name: name, Kinds: kinds} }
	optionalMap := func(name string) Field { return optional(name, value.Maps, value.OfSortedMap(nil, nil)) }
	node, rel := fields(value.Nodes, "node"), fields(value.Relationships, "rel")
	labels, nodes, key := arg("labels", value.Lists), arg("nodes", value.Nodes|value.Lists), arg("key", value.Strings)
	typ, identity, vector := arg("relType", value.Strings), arg("identProps", value.Maps), arg("vector", value.Lists)
	list := []*Procedure{{
		Name: "apoc.merge.node", Description: "Is MERGE for a node whose labels and keys are values.", Results: node, Call: mergeNode,
		Args: []Field{labels, identity, optionalMap("onCreateProps"), optionalMap("onMatchProps")},
	}, {
		Name: "apoc.merge.relationship", Description: "Is MERGE for a relationship whose type and keys are values.", Results: rel,
		Args: []Field{
			arg("startNode", value.Nodes), typ, identity, arg("onCreateProps", value.Maps), arg("endNode", value.Nodes), optionalMap("onMatchProps"),
		},
		Call: mergeRelationship,
	}, {
		Name: "apoc.create.node", Description: "Creates a node.", Args: []Field{labels, arg("props", value.Maps)}, Results: node,
		Call: createNode,
	}, {
		Name: "apoc.create.relationship", Description: "Creates a relationship.", Results: rel, Call: createRelationship,
		Args: []Field{arg("from", value.Nodes), typ, arg("props", value.Maps), arg("to", value.Nodes)},
	}, {
		Name: "apoc.create.addLabels", Description: "Adds labels to nodes.", Args: []Field{nodes, labels}, Results: node,
		Call: changeLabels(true),
	}, {
		Name: "apoc.create.removeLabels", Description: "Removes labels from nodes.", Args: []Field{nodes, labels}, Results: node,
		Call: changeLabels(false),
	}, {
		Name: "db.create.setNodeVectorProperty", Description: "Sets a property of a node to a vector with 32 bits for each number.",
		Args: []Field{arg("node", value.Nodes), key, vector}, Call: setVector,
	}, {
		Name: "db.create.setRelationshipVectorProperty", Description: "Sets a property of a relationship to a vector.",
		Args: []Field{arg("relationship", value.Relationships), key, vector}, Call: setVector,
	}}
	for _, p := range list {
		p.Writes, p.Call = true, uncounted(p.Call)
	}
	return list
}

// uncounted returns a body whose changes are missing from the counters of the statement, as those of procedures are in Neo4j.
func uncounted(call func(*Context, []value.Value, Emit) error) func(*Context, []value.Value, Emit) error {
	return func(c *Context, args []value.Value, emit Emit) error {
		var rows [][]value.Value // emit may run later clauses, whose changes count
		before := c.Graph.Counters
		err := call(c, args, func(row ...value.Value) error {
			rows = append(rows, slices.Clone(row))
			return nil
		})
		c.Graph.Counters = before
		for i := 0; i < len(rows) && err == nil; i++ {
			err = emit(rows[i]...)
		}
		return err
	}
}

// labelsIn returns the distinct labels of a list in ascending order.
func labelsIn(list value.Value) ([]string, error) {
	labels := make([]string, len(list.List()))
	for i, v := range list.List() {
		labels[i] = v.Str()
		if v.Kind() != value.String || v.Str() == "" {
			return nil, status.New(status.ProcedureFailed, "a label must be a string that is not empty, but is %.60s", v)
		}
	}
	slices.Sort(labels)
	return slices.Compact(labels), nil
}

// checkIdentity returns an error unless an element can equal each value of a map.
func checkIdentity(identity value.Value) error {
	keys, values := identity.Entries()
	for i, v := range values {
		if _, err := store.Stored(v); err != nil || !value.Equal(v, v).IsTrue() {
			return status.New(status.ProcedureFailed,
				"cannot merge by the property %.100s, because its value is %.40s: filter such rows", keys[i], v)
		}
	}
	return nil
}

func assign(g *store.Graph, target, properties value.Value) error {
	keys, values := properties.Entries()
	list := make([]store.Assignment, len(keys))
	for i, key := range keys {
		list[i] = store.Assignment{Target: target, Key: key, Value: values[i]}
	}
	return g.Assign(list)
}

// assignAndEmit sets properties of nodes or relationships, and returns each one as a row.
func assignAndEmit(g *store.Graph, targets []value.Value, properties value.Value, emit Emit) (err error) {
	for i := 0; i < len(targets) && err == nil; i++ {
		if err = assign(g, targets[i], properties); err == nil {
			err = emit(targets[i])
		}
	}
	return err
}

func createNode(c *Context, args []value.Value, emit Emit) error {
	labels, err := labelsIn(args[0])
	if err != nil {
		return err
	}
	u, err := c.Graph.NewUIDs(1)
	if err == nil {
		err = c.Graph.CreateNode(u, labels, args[1])
	}
	if err != nil {
		return err
	}
	return emit(value.OfNode(u))
}

func mergeNode(c *Context, args []value.Value, emit Emit) error {
	g, identity := c.Graph, args[1]
	labels, err := labelsIn(args[0])
	if err == nil {
		err = checkIdentity(identity)
	}
	if err == nil {
		err = g.CheckFindable(identity)
	}
	if keys, _ := identity.Entries(); err == nil && len(keys) == 0 {
		err = status.New(status.ProcedureFailed, "apoc.merge.node needs at least one property that identifies the node")
	}
	if err != nil {
		return err
	}
	found, err := findNodes(g, labels, identity)
	if err != nil {
		return err
	}
	if len(found) > 0 {
		return assignAndEmit(g, found, args[3], emit)
	}
	g.Claim(store.ElementHash(labels, identity))
	return createNode(c, args, func(row ...value.Value) error { return assignAndEmit(g, row, args[2], emit) })
}

// findNodes returns the nodes with all of some labels and properties. There must be a property.
func findNodes(g *store.Graph, labels []string, properties value.Value) (found []value.Value, err error) {
	keys, values := properties.Entries()
	best := max(0, slices.IndexFunc(keys, func(key string) bool {
		p, exists := g.Property(key)
		return !exists || p.HasIndexForEquality()
	}))
	set, _, err := g.Find(keys[best], values[best:best+1], false, labels[:min(1, len(labels))])
	if err != nil || set.IsEmpty() {
		return nil, err
	}
	nodes, wanted := set.Slice(), slices.Clone(values)
	var reads []store.Read
	for _, key := range keys {
		reads = append(reads, store.Read{Field: store.Field{Name: key}, Nodes: nodes})
	}
	for _, label := range labels {
		reads = append(reads, store.Read{Field: store.Field{Name: label, IsLabel: true}, Nodes: nodes})
		wanted = append(wanted, value.OfBool(true))
	}
	if err := g.ReadFields(reads); err != nil {
		return nil, err
	}
	for i, u := range nodes {
		if slices.EqualFunc(reads, wanted, func(r store.Read, v value.Value) bool { return value.Equal(r.Values[i], v).IsTrue() }) {
			found = append(found, value.OfNode(u))
		}
	}
	return found, nil
}

func checkRelationship(start, typ, end value.Value) error {
	if start.IsNull() || end.IsNull() || typ.Str() == "" {
		return status.New(status.ProcedureFailed, "a relationship needs two nodes and a type that is not empty: filter the rows that lack one")
	}
	return nil
}

func createRelationship(c *Context, args []value.Value, emit Emit) error {
	if err := checkRelationship(args[0], args[1], args[3]); err != nil {
		return err
	}
	created, err := c.Graph.CreateRelationships(args[1].Str(),
		[]store.NewRelationship{{Start: args[0].UID(), End: args[3].UID(), Properties: args[2]}})
	if err != nil {
		return err
	}
	return emit(created[0])
}

func mergeRelationship(c *Context, args []value.Value, emit Emit) error {
	g, start, typ, identity, end := c.Graph, args[0], args[1], args[2], args[4]
	if err := checkRelationship(start, typ, end); err != nil {
		return err
	}
	if err := checkIdentity(identity); err != nil {
		return err
	}
	found, err := findRelationships(g, start.UID(), typ.Str(), identity, end.UID())
	if err != nil {
		return err
	}
	if len(found) > 0 {
		return assignAndEmit(g, found, args[5], emit)
	}
	g.Claim(store.LinkHash(store.Hash(start), store.Hash(end), store.ElementHash([]string{typ.Str()}, identity)))
	return createRelationship(c, []value.Value{start, typ, identity, end}, func(row ...value.Value) error {
		return assignAndEmit(g, row, args[3], emit)
	})
}

// findRelationships returns the relationships of a pair that have some properties.
func findRelationships(g *store.Graph, start graph.UID, typ string, properties value.Value, end graph.UID) (found []value.Value, _ error) {
	g.NoteUnknownType(typ)
	lists, err := g.Edges([]graph.UID{start}, &store.Relationships{Types: []string{typ}, Direction: syntax.Outgoing, WithProperties: true},
		&store.Hints{Among: uidset.FromSorted([]graph.UID{end})})
	keys, values := properties.Entries()
	for _, a := range lists {
		for i, target := range a.Targets {
			if target == end {
				found = append(found, relationshipIn(&a, start, i))
			}
		}
	}
	if err != nil || len(found) == 0 {
		return nil, err
	}
	present, err := g.Present(store.RelationshipProperties, found)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(present[0], func(r value.Value) bool {
		return !slices.EqualFunc(keys, values, func(key string, wanted value.Value) bool {
			v, _ := r.Properties().Get(key)
			return value.Equal(v, wanted).IsTrue()
		})
	}), nil
}

// relationshipIn returns the i-th relationship of an adjacency, which belongs to a node.
func relationshipIn(a *store.Adjacency, node graph.UID, i int) value.Value {
	half := &value.Half{Type: a.Type, Node: node, IsIncoming: a.IsIncoming}
	if a.Facets != nil {
		half.Properties = new(store.PropertyMaps).Of(a.Facets[i])
	}
	if a.Further != nil {
		half.Further = a.Further[i]
	}
	return half.To(a.Targets[i])
}

func changeLabels(adds bool) func(*Context, []value.Value, Emit) error {
	return func(c *Context, args []value.Value, emit Emit) error {
		labels, err := labelsIn(args[1])
		if err != nil || args[0].IsNull() {
			return err
		}
		for _, node := range function.Elements(args[0]) {
			if node.Kind() != value.Node {
				return function.Mismatch("the argument nodes", value.Nodes, node)
			}
			if err := c.Graph.SetLabels([]graph.UID{node.UID()}, func(int) []string { return labels }, adds); err != nil {
				return err
			}
			if err := emit(node); err != nil {
				return err
			}
		}
		return nil
	}
}

func setVector(c *Context, args []value.Value, _ Emit) error {
	vector, err := function.VectorOf(args[2])
	switch {
	case err != nil:
		return status.New(status.ProcedureFailed, "%v", err)
	case args[0].IsNull() || args[1].IsNull() || len(vector) == 0:
		return status.New(status.ProcedureFailed, "setting a vector needs an element, a key and at least one number: filter the other rows")
	}
	rounded := make([]value.Value, len(vector))
	for i, f := range vector {
		rounded[i] = value.OfFloat(float64(f))
	}
	return c.Graph.Assign([]store.Assignment{{Target: args[0], Key: args[1].Str(), Value: value.OfList(rounded)}})
}
