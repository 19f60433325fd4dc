package procedure

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/value"
	"dragg/schema"
	"dragg/schema/tok"
)

func schemaProcedures() []*Procedure {
	const text, list = value.Strings, value.Lists
	return []*Procedure{{
		Name: "db.labels", Description: "Lists the labels that nodes have.", Results: fields(text, "label"),
		Call: func(c *Context, _ []value.Value, emit Emit) error {
			labels, err := c.Graph.Labels()
			for i := 0; i < len(labels) && err == nil; i++ {
				err = emit(value.OfString(labels[i]))
			}
			return err
		},
	}, {
		Name: "db.relationshipTypes", Description: "Lists the types that relationships have.", Results: fields(text, "relationshipType"),
		Call: predicatesInUse(true),
	}, {
		Name: "db.propertyKeys", Description: "Lists the properties that nodes have, without languages.", Results: fields(text, "propertyKey"),
		Call: predicatesInUse(false),
	}, {
		Name: "show indexes", Call: showIndexes,
		Results: slices.Concat(fields(text, "name", "state", "type", "entityType"), fields(list, "labelsOrTypes", "properties")),
	}, {
		Name: "show constraints", Call: showConstraints,
		Results: slices.Concat(fields(text, "name", "type", "entityType"), fields(list, "labelsOrTypes", "properties")),
	}}
}

func predicatesInUse(isUID bool) func(*Context, []value.Value, Emit) error {
	return func(c *Context, _ []value.Value, emit Emit) error {
		list, err := c.Graph.InUse()
		for i := 0; i < len(list) && err == nil; i++ {
			if list[i].IsUID() == isUID {
				err = emit(value.OfString(list[i].Name.Name))
			}
		}
		return err
	}
}

var ofNodes = value.OfString("NODE")

// indexTypes contains the nearest type of Neo4j for the tokenizers that are not RANGE.
var indexTypes = map[string]string{
	tok.Term: "FULLTEXT", tok.FullText: "FULLTEXT", tok.Search: "FULLTEXT", tok.Ngram: "FULLTEXT", tok.Trigram: "TEXT", tok.Geo: "POINT",
}

// showIndexes lists each tokenizer of each predicate. An index covers the nodes with any label, so labelsOrTypes is null.
func showIndexes(c *Context, _ []value.Value, emit Emit) error {
	for _, p := range c.Graph.Predicates() {
		for _, name := range p.TokenizerNames() {
			typ, state := "RANGE", "ONLINE"
			if k, isBuilt := p.Tokenizer(name); k == nil {
				name, typ = p.Vector.Name, "VECTOR"
			} else if !isBuilt {
				state = "POPULATING"
			}
			if other, ok := indexTypes[name]; ok {
				typ = other
			}
			id, properties := value.OfString(p.Name.Name+"("+name+")"), value.OfStrings([]string{p.Name.Name})
			if err := emit(id, value.OfString(state), value.OfString(typ), ofNodes, value.Value{}, properties); err != nil {
				return err
			}
		}
	}
	return nil
}

func showConstraints(c *Context, _ []value.Value, emit Emit) (err error) {
	add := func(name string, labels value.Value, properties ...string) {
		if err == nil {
			name += "@unique(" + strings.Join(properties, ", ") + ")"
			err = emit(value.OfString(name), value.OfString("UNIQUENESS"), ofNodes, labels, value.OfStrings(properties))
		}
	}
	for _, p := range c.Graph.Predicates() {
		if p.Unique {
			add("", value.Value{}, p.Name.Name)
		}
	}
	for _, t := range c.Graph.Schema.Types() {
		for i := 0; i < len(t.Unique) && !schema.IsReserved(t.Name); i++ {
			add(t.Name+" ", value.OfStrings([]string{t.Name}), t.Unique[i]...)
		}
	}
	return err
}
