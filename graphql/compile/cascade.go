package compile

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
)

// noPredicate is a name that no predicate has. It makes the names of a cascade non-empty, because an empty list requires all fields.
const noPredicate = "\x00"

// cascade compiles @cascade of a field whose nodes have the given columns. It may narrow filter, the condition for these nodes.
func (c *Compiler) cascade(f *ast.Field, o *Object, columns []*dql.Field, filter **dql.Filter) (*dql.Cascade, error) {
	args, ok := c.Operation.Directive(f, "cascade")
	if !ok {
		return nil, nil
	}
	var wanted []string
	for _, x := range list(args["fields"]) {
		name, _ := x.(string)
		if o.Type.Field(name) == nil && name != "__typename" {
			return nil, requestError(f.Position, "@cascade: %s has no field %q", o.Type.Name, name)
		}
		wanted = append(wanted, name)
	}
	return require(o, columns, wanted, filter), nil
}

// payloadCascades checks @cascade of a mutation, and reports whether it applies to the nodes of the payload. If it names fields, these are
// fields of the payload, which always have values.
func (c *Compiler) payloadCascades(f *ast.Field) (bool, error) {
	args, ok := c.Operation.Directive(f, "cascade")
	payload := c.Operation.Schema.Types[f.Definition.Type.Name()]
	for _, x := range list(args["fields"]) {
		if name, _ := x.(string); payload.Fields.ForName(name) == nil && name != "__typename" {
			return false, fmt.Errorf("@cascade: %s has no field %q; to require fields of its nodes, put the directive on their list",
				payload.Name, name)
		}
	}
	return ok && len(list(args["fields"])) == 0, nil
}

// require returns the cascade for the requested fields among wanted, so that a node need not have values in columns that the response does
// not show. Without wanted, it applies to all requested fields, at all levels. A cascade is the same for all nodes, and for all columns
// of a predicate. So it names the fields of partialKeys by their alias if all nodes need them, and the others become part of filter.
func require(o *Object, columns []*dql.Field, wanted []string, filter **dql.Filter) *dql.Cascade {
	required := make([][]int, len(o.Variants)) // the columns of each variant
	for i, v := range o.Variants {
		for _, f := range v.Fields {
			if f.Kind == Aggregate { // its nodes would inherit the cascade
				columns[f.Column].Cascade = &dql.Cascade{Names: []string{noPredicate}}
			}
			if f.Kind != Value && f.Kind != Shape && f.Kind != Edge {
				continue
			}
			switch d := columns[f.Column]; {
			case f.Kind != Edge || d.Cascade != nil:
			case wanted == nil:
				d.Cascade = require(f.Nodes, d.Fields, nil, &d.Filter)
			default:
				d.Cascade = &dql.Cascade{Names: []string{noPredicate}}
			}
			if wanted == nil || slices.Contains(wanted, f.Stored.Name) {
				required[i] = append(required[i], f.Column)
			}
		}
	}
	isPartial := partialKeys(columns, required)
	cascade := &dql.Cascade{Names: []string{noPredicate}}
	var members []*dql.Filter
	for i, v := range o.Variants {
		member := hasStoredType(v.Type)
		for _, column := range required[i] {
			isCommon := !slices.ContainsFunc(required, func(own []int) bool { return !slices.Contains(own, column) })
			switch d := columns[column]; {
			case !isPartial[d.Attr.Key()]:
				cascade.Names = append(cascade.Names, d.Attr.Key())
			case isCommon:
				cascade.Aliases = append(cascade.Aliases, d.Alias)
			default:
				member = and(member, shows(d))
			}
		}
		members = append(members, member)
	}
	if len(isPartial) > 0 {
		*filter = and(*filter, Or(members...))
	}
	return cascade
}

// partialKeys returns the keys of the required columns that a cascade cannot name: some variants do not require the column, or another
// column has the same key, and may be empty.
func partialKeys(columns []*dql.Field, required [][]int) map[string]bool {
	keys := map[string]bool{}
	for _, column := range slices.Concat(required...) {
		d := columns[column]
		for i, other := range columns {
			if other.Kind != dql.PredicateField || other.Attr.Key() != d.Attr.Key() || i != column && covers(other, d) {
				continue
			}
			if slices.ContainsFunc(required, func(own []int) bool { return !slices.Contains(own, i) }) {
				keys[d.Attr.Key()] = true
			}
		}
	}
	return keys
}

// covers reports whether the column wide certainly contains all edges of the column narrow, which has the same key.
func covers(wide, narrow *dql.Field) bool {
	hasCursor := len(wide.Order) > 0 && wide.Order[0].Cursor != ""
	if !wide.Braces || hasCursor || wide.Page != (dql.Page{}) || wide.Cascade == nil ||
		len(wide.Cascade.Names)+len(wide.Cascade.Aliases) > 1 ||
		wide.FacetFilter != nil && !reflect.DeepEqual(wide.FacetFilter, narrow.FacetFilter) {
		return false
	}
	return !slices.ContainsFunc(operands(wide.Filter), func(f *dql.Filter) bool {
		return !slices.ContainsFunc(operands(narrow.Filter), func(other *dql.Filter) bool { return reflect.DeepEqual(f, other) })
	})
}

// shows returns the condition that a column contains a value for a node, or an edge to a node that its filter and cascade keep.
func shows(d *dql.Field) *dql.Filter {
	switch {
	case d.Braces:
		where := d.Filter
		for _, below := range d.Fields {
			if d.Cascade != nil && (slices.Contains(d.Cascade.Names, below.Attr.Key()) || slices.Contains(d.Cascade.Aliases, below.Alias)) {
				where = and(where, shows(below))
			}
		}
		return function(&dql.Func{Name: dql.LeadsTo, Subject: dql.OnPredicate, Attr: d.Attr, Where: where})
	case len(d.Attr.Langs) > 1:
		var languages []*dql.Filter
		for _, lang := range d.Attr.Langs {
			languages = append(languages, shows(&dql.Field{Attr: dql.Attr{Name: d.Attr.Name, Langs: []string{lang}}}))
		}
		return Or(languages...)
	}
	return function(&dql.Func{Name: "has", Subject: dql.OnPredicate, Attr: d.Attr})
}
