package compile

import (
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/dql"
	"dragg/graphql/model"
	"dragg/graphql/request"
	"dragg/schema"
)

// requestError returns an error that concerns the whole request.
func requestError(pos *ast.Position, format string, args ...any) error {
	return gqlerror.ErrorPosf(pos, format, args...)
}

// level collects the fields of a block or edge in the document. Fields that several parts of the request need are added once.
type level struct {
	fields []*dql.Field
	edges  []edge
	// facets contains the keys of the requested facets of the edges that lead to the nodes.
	facets []string
	// hasDistances reports whether the nodes were found by their vectors.
	hasDistances bool
	// order contains the sort keys of the nodes. hasFacetOrder reports that they are sorted by facets instead.
	order         []dql.Order
	hasFacetOrder bool
}

// edge is an edge that was added to a level.
type edge struct {
	fields []*ast.Field
	stored *model.Field
	column int
	nodes  *Object
}

// add adds a field and returns its column.
func (l *level) add(f *dql.Field) int {
	column := len(l.fields)
	f.Alias = alias(column)
	l.fields = append(l.fields, f)
	return column
}

// value returns the column of a predicate with values.
func (l *level) value(a dql.Attr) int {
	for i, f := range l.fields {
		if f.Kind == dql.PredicateField && !f.Braces && f.Attr.Name == a.Name && slices.Equal(f.Attr.Langs, a.Langs) {
			return i
		}
	}
	return l.add(&dql.Field{Kind: dql.PredicateField, Attr: a})
}

// distance returns the column of the distances, or -1 if there are none.
func (l *level) distance() int {
	if !l.hasDistances {
		return -1
	}
	if i := slices.IndexFunc(l.fields, func(f *dql.Field) bool { return f.Kind == dql.MathField }); i >= 0 {
		return i
	}
	return l.add(&dql.Field{Kind: dql.MathField, Math: &dql.Math{Op: dql.Distance}})
}

// cursor compiles the field with the position of a node in its list. Without an order, that is its ID.
func (l *level) cursor(f *Field) error {
	switch {
	case l.hasDistances || l.hasFacetOrder:
		return failField("%s is not possible in an order by distance or by facets: use offset", model.CursorField)
	case len(l.order) == 0:
		f.Kind = ID
	default:
		f.Kind, f.Column = Cursor, l.add(&dql.Field{Kind: dql.CursorField})
	}
	return nil
}

func attr(f *model.Field) dql.Attr {
	return dql.Attr{Name: f.Predicate, Reverse: f.Reverse, Langs: f.Langs}
}

// object compiles the selection sets of a node. It adds the columns to l. A fieldError becomes the error of the field.
func (c *Compiler) object(l *level, t *model.Type, sets []ast.SelectionSet, depth int) (*Object, error) {
	if depth > c.Operation.Limits.Depth {
		return nil, requestError(c.Operation.Position, "the operation is nested more than %d levels deep", c.Operation.Limits.Depth)
	}
	o := &Object{Type: t, TypeColumn: -1, Secret: -1}
	if t.IsAbstract() {
		o.TypeColumn = l.value(dql.Attr{Name: schema.TypePredicate})
	}
	for _, concrete := range t.Objects {
		selected, err := c.Operation.Select(concrete.Name, sets, &c.visited)
		if err != nil {
			return nil, err
		}
		v := Variant{Type: concrete, Fields: make([]Field, 0, len(selected))}
		for _, s := range selected {
			f, err := c.field(l, concrete, s, depth)
			if e, ok := err.(fieldError); ok { //nolint:errorlint // the compiler does not wrap it
				f, err = Field{Kind: Failed, Key: s.Key, Source: s.Field(), Column: -1, Err: e.error}, nil
			}
			if err != nil {
				return nil, err
			}
			v.Fields = append(v.Fields, f)
		}
		o.Variants = append(o.Variants, v)
	}
	return o, nil
}

// field compiles a field of a node.
func (c *Compiler) field(l *level, t *model.Type, s request.Selected, depth int) (Field, error) {
	f := Field{Key: s.Key, Source: s.Field(), Selected: s, Column: -1}
	name := s.Field().Name
	if name == "__typename" {
		f.Kind = TypeName
		return f, nil
	}
	if f.Custom = c.Model.Custom(t.Name, name); f.Custom != nil {
		if f.Custom.Refusal != nil {
			return f, fieldError{f.Custom.Refusal}
		}
		f.Kind = RemoteField
		c.hasRemoteFields = true
		c.hasLambdaFields = c.hasLambdaFields || f.Custom.IsLambda
		for _, used := range usedBy(f.Custom, t) {
			switch stored := t.Field(used); {
			case stored == nil || stored.Target != nil:
			case stored == t.ID:
				f.Uses = append(f.Uses, Use{used, -1, false})
			default:
				f.Uses = append(f.Uses, Use{used, l.value(attr(stored)), stored.List})
			}
		}
		return f, nil
	}
	if facet := t.Facet(name); facet != nil {
		f.Kind, f.Stored, f.Column = Facet, facet.Field, l.facet(facet)
		return f, nil
	}
	f.Stored = t.Field(name)
	if f.Stored == nil && name == model.DistanceField {
		f.Kind, f.Column = Distance, l.distance()
		return f, nil
	}
	switch {
	case f.Stored == nil && name == model.CursorField:
		return f, l.cursor(&f)
	case f.Stored == nil: // such as crewAggregate
		f.Stored = t.Field(strings.TrimSuffix(name, "Aggregate"))
		f.Kind = Aggregate
		return f, c.aggregateEdge(l, &f, s)
	case f.Stored == t.ID:
		f.Kind = ID
		return f, nil
	case f.Stored.Target != nil:
		f.Kind = Edge
		return f, c.edge(l, &f, s, depth)
	case f.Stored.IsGeo():
		f.Kind = Shape
	default:
		f.Kind = Value
	}
	f.Column = l.value(attr(f.Stored))
	return f, nil
}

// usedBy returns the names of the fields of t that a custom field sends. The lambda server receives all scalars and enums.
func usedBy(custom *model.Custom, t *model.Type) (names []string) {
	if !custom.IsLambda {
		return custom.HTTP.Uses()
	}
	if t.ID != nil {
		names = append(names, t.ID.Name)
	}
	for _, f := range t.Fields {
		if !f.IsGeo() {
			names = append(names, f.Name)
		}
	}
	return names
}

// edge compiles a field that leads to other nodes.
func (c *Compiler) edge(l *level, f *Field, s request.Selected, depth int) error {
	for _, e := range l.edges { // types of an interface share its fields
		if e.stored == f.Stored && slices.Equal(e.fields, s.Fields) {
			f.Column, f.Nodes = e.column, e.nodes
			return nil
		}
	}
	d, err := c.edgeTo(f.Stored, s.Field())
	if err != nil {
		return err
	}
	below := &level{order: d.Order, hasFacetOrder: d.Facets != nil && len(d.Facets.Order) > 0}
	if f.Nodes, err = c.object(below, f.Stored.Target, s.Sets(), depth+1); err != nil {
		return err
	}
	if d.Cascade, err = c.cascade(s.Field(), f.Nodes, below.fields, &d.Filter); err != nil {
		return err
	}
	if len(below.fields) == 0 { // only the ID is requested
		below.add(&dql.Field{Kind: dql.UIDField})
	}
	d.Fields = below.fields
	selectFacets(d, below.facets...)
	f.Column = l.add(d)
	l.edges = append(l.edges, edge{s.Fields, f.Stored, f.Column, f.Nodes})
	return nil
}

// edgeTo returns the field of the document for the edges of f, with the filter, order and page of the request.
func (c *Compiler) edgeTo(f *model.Field, source *ast.Field) (*dql.Field, error) {
	d := &dql.Field{Kind: dql.PredicateField, Attr: attr(f), Braces: true}
	args := c.Operation.Arguments(source)
	filter, _ := args["filter"].(map[string]any)
	where, err := c.filter(f.Target, filter)
	if err != nil {
		return nil, err
	}
	allowed, err := c.allowed(Query, f.Target)
	if err != nil {
		return nil, err
	}
	d.Filter = and(typeFilter(f.Target), where, allowed) // deleted nodes have no type, but edges may still lead to them
	if err := c.page(&d.Page, &d.Order, f.Target, args); err != nil {
		return nil, err
	}
	return d, c.facetArguments(d, f.Target, args)
}

// aggregateEdge compiles a field such as crewAggregate.
func (c *Compiler) aggregateEdge(l *level, f *Field, s request.Selected) error {
	d, err := c.edgeTo(f.Stored, s.Field())
	if err != nil {
		return err
	}
	f.Nodes, d.Fields, err = c.aggregates(f.Stored.Target, s)
	f.Column = l.add(d)
	return err
}

// aggregates compiles the fields of an aggregate result. They need the values of all nodes.
func (c *Compiler) aggregates(t *model.Type, s request.Selected) (*Object, []*dql.Field, error) {
	typeName := t.Name + "AggregateResult"
	selected, err := c.Operation.Select(typeName, s.Sets(), &c.visited)
	if err != nil {
		return nil, nil, err
	}
	o := &Object{Type: t, TypeColumn: -1, Secret: -1, Variants: []Variant{{Type: t}}}
	l := &level{}
	for _, s := range selected {
		f := Field{Kind: Aggregate, Key: s.Key, Source: s.Field(), Column: -1}
		switch name := s.Field().Name; name {
		case "__typename":
			f.Kind = TypeName
		case "count":
			f.Function = "count"
		default: // such as lengthMin
			at := len(name) - len("Min")
			f.Function = strings.ToLower(name[at:])
			f.Stored = t.Field(name[:at])
			f.Column = l.value(attr(f.Stored))
		}
		o.Variants[0].Fields = append(o.Variants[0].Fields, f)
	}
	if len(l.fields) == 0 {
		l.add(&dql.Field{Kind: dql.UIDField})
	}
	return o, l.fields, nil
}
