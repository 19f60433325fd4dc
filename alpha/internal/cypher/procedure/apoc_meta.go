package procedure

import (
	"maps"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/index"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/schema"
)

// metaProcedures returns the procedures of the library APOC with which frameworks describe a graph to a language model.
func metaProcedures() []*Procedure {
	const text, list, flag, number = value.Strings, value.Lists, value.Bools, value.Ints
	config := []Field{optionsArgument}
	all := []*Procedure{{
		Name: "apoc.meta.data", Description: "Lists the properties and relationships of each label, from a sample.", Args: config, Call: metaData,
		Results: slices.Concat(fields(text, "label", "property"), fields(number, "count"), fields(flag, "unique", "index", "existence"),
			fields(text, "type"), fields(flag, "array"), fields(list, "sample"), fields(number, "left", "right"),
			fields(list, "other", "otherLabels"), fields(text, "elementType")),
	}, {
		Name: "apoc.schema.nodes", Description: "Lists the indexes and constraints of nodes.", Args: config, Call: schemaNodes,
		Results: slices.Concat(fields(text, "name"), fields(text|list, "label"), fields(list, "properties"),
			fields(text, "status", "type", "failure"), fields(value.Floats, "populationProgress"), fields(number, "size"),
			fields(value.Floats, "valuesSelectivity"), fields(text, "userDescription")),
	}, {
		Name: "apoc.schema.properties.distinct", Description: "Returns the distinct values of a property in the nodes with a label.",
		Args: fields(text, "label", "key"), Results: fields(list, "value"), Call: distinctProperty,
	}}
	for _, name := range []string{"graph", "graphSample", "subGraph"} {
		all = append(all, &Procedure{
			Name: "apoc.meta." + name, Description: "Returns the labels and the types between them as maps, with their counts.",
			Args: config, Results: fields(list, "nodes", "relationships"), Call: metaGraph,
		})
	}
	return all
}

func mapOf(entries map[string]value.Value) value.Value {
	keys := slices.Sorted(maps.Keys(entries))
	values := make([]value.Value, len(keys))
	for i, key := range keys {
		values[i] = entries[key]
	}
	return value.OfSortedMap(keys, values)
}

func metaData(c *Context, args []value.Value, emit Emit) error {
	s, err := newSurvey(c.Graph, args[0])
	if err != nil {
		return err
	}
	indexes := index.All(c.Graph.Schema)
	of, none, zero := value.OfString, value.OfList(nil), value.OfInt(0)
	put := func(owner, key, typ, element string, l *linkSample) {
		isOn := func(x *index.Index) bool {
			return element == "node" && !x.IsForRelationships && (x.Labels == nil || slices.Contains(x.Labels, owner)) &&
				slices.Contains(x.Keys(), key)
		}
		isUnique := slices.ContainsFunc(indexes, func(x *index.Index) bool { return isOn(x) && x.IsConstraint() })
		row := []value.Value{
			of(owner), of(key), zero, value.OfBool(isUnique), value.OfBool(slices.ContainsFunc(indexes, isOn)), value.OfBool(false), of(typ),
			value.OfBool(typ == "LIST"),
			{},
			zero, zero, none, none, of(element),
		}
		if l != nil {
			row[2], row[7], row[9] = value.OfInt(l.starts), value.OfBool(l.count > l.starts), value.OfInt(l.count/l.starts)
			row[11] = value.OfStrings(slices.Sorted(maps.Keys(l.ends)))
		}
		if err == nil {
			err = emit(row...)
		}
	}
	for _, label := range s.labels {
		for _, typ := range slices.Sorted(maps.Keys(label.links)) {
			put(label.name, typ, "RELATIONSHIP", "node", label.links[typ])
			put(typ, label.name, "RELATIONSHIP", "relationship", label.links[typ])
		}
		for _, key := range slices.Sorted(maps.Keys(label.properties)) {
			put(label.name, key, label.properties[key], "node", nil)
		}
	}
	for _, typ := range slices.Sorted(maps.Keys(s.properties)) {
		for _, key := range slices.Sorted(maps.Keys(s.properties[typ])) {
			put(typ, key, s.properties[typ][key], "relationship", nil)
		}
	}
	return err
}

// metaGraph returns maps where APOC has virtual nodes and relationships. The counts of relationships are estimates if a label is sampled.
func metaGraph(c *Context, args []value.Value, emit Emit) error {
	s, err := newSurvey(c.Graph, args[0])
	if err != nil {
		return err
	}
	var nodes, relationships []value.Value
	for _, label := range s.labels {
		name := value.OfString(label.name)
		nodes = append(nodes, mapOf(map[string]value.Value{"name": name, "count": value.OfInt(label.count)}))
		for _, typ := range slices.Sorted(maps.Keys(label.links)) {
			l := label.links[typ]
			for _, end := range slices.Sorted(maps.Keys(l.ends)) {
				relationships = append(relationships, mapOf(map[string]value.Value{
					"type": value.OfString(typ), "start": name, "end": value.OfString(end), "count": value.OfInt(l.count * label.count / label.sampled),
				}))
			}
		}
	}
	return emit(value.OfList(nodes), value.OfList(relationships))
}

func schemaNodes(c *Context, _ []value.Value, emit Emit) error {
	of := value.OfString
	for _, x := range index.Declared(c.Graph.Schema) {
		if x.IsForRelationships {
			continue
		}
		label, kinds := of(x.Labels[0]), []string{strings.ToUpper(x.Kind)}
		if x.Kind == schema.NamedFullText {
			label = value.OfStrings(x.Labels)
		}
		if x.IsConstraint() {
			kinds = []string{"RANGE", "UNIQUENESS"}
		}
		size, selectivity, err := selectivityOf(c.Graph, x)
		state, failure := x.State(c.Graph.Schema)
		if failure == "" {
			failure = "NO FAILURE"
		}
		name := ":" + strings.Join(x.Labels, ",") + "(" + strings.Join(x.Keys(), ",") + ")"
		for i := 0; i < len(kinds) && err == nil; i++ {
			err = emit(of(name), label, value.OfStrings(x.Keys()), of(state), of(kinds[i]),
				of(failure), value.OfFloat(100), value.OfInt(size), value.OfFloat(selectivity), of(x.Statement()))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// selectivityOf estimates from a sample how many nodes are in an index, and which share of their values is distinct.
func selectivityOf(g *store.Graph, x *index.Index) (size int64, selectivity float64, err error) {
	set, err := g.WithLabel(x.Labels, 0)
	if err != nil || set.IsEmpty() {
		return 0, 1, err
	}
	limit := defaultSample
	if x.Kind == schema.NamedVector || x.Kind == schema.NamedFullText { // their values are large
		limit = surveyNodes
	}
	defer g.Meter.ReturnTo(g.Meter.Mark())
	nodes := sampleOf(set.Slice(), limit)
	distinct, holders, err := distinctValues(g, nodes, x.Keys()[0])
	return int64(holders * set.Len() / len(nodes)), float64(max(1, len(distinct))) / float64(max(1, holders)), err
}

func distinctProperty(c *Context, args []value.Value, emit Emit) error {
	set, err := c.Graph.WithLabel([]string{args[0].Str()}, 0)
	if err != nil {
		return err
	}
	distinct, _, err := distinctValues(c.Graph, set.Slice(), args[1].Str())
	if err != nil {
		return err
	}
	return emit(value.OfList(distinct))
}

// distinctValues returns the distinct values of a property in some nodes, and the number of those that have one.
func distinctValues(g *store.Graph, nodes []graph.UID, key string) (distinct []value.Value, holders int, err error) {
	reads := []store.Read{{Field: store.Field{Name: key}, Nodes: nodes}}
	if err := g.ReadFields(reads); err != nil {
		return nil, 0, err
	}
	distinct = slices.DeleteFunc(reads[0].Values, value.Value.IsNull)
	slices.SortFunc(distinct, value.Order)
	return slices.CompactFunc(distinct, value.Equivalent), len(distinct), nil
}
