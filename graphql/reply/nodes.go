package reply

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/twpayne/go-geom"
	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/compile"
	"dragg/query/arith"
	"dragg/query/output"
)

// columns contains the columns of the query result for a block or edge, and the description of its objects.
type columns struct {
	*output.Field
	object *compile.Object
	// types is the column with the types of each node; nil if all have the same.
	types    *output.Field
	secret   *output.Field
	numbered map[int]*output.Field
	variants [][]column
}

// column is a field of the response with its column in the result.
type column struct {
	*compile.Field
	data  *output.Field // nil if the result has no such column
	below *columns      // for edges and aggregates
}

// bind connects the description of the objects with the columns of the result.
func bind(o *compile.Object, f *output.Field) *columns {
	c := &columns{Field: f, object: o}
	numbered := map[int]*output.Field{}
	c.numbered = numbered
	for i := range f.Children {
		if n, err := strconv.Atoi(f.Children[i].Key); err == nil {
			numbered[n] = &f.Children[i]
		}
	}
	if o.TypeColumn >= 0 {
		c.types = numbered[o.TypeColumn]
	}
	if o.Secret >= 0 {
		c.secret = numbered[o.Secret]
	}
	for i := range o.Variants {
		v := &o.Variants[i]
		list := make([]column, len(v.Fields))
		for j := range v.Fields {
			d := &v.Fields[j]
			list[j] = column{Field: d}
			if d.Column < 0 {
				continue
			}
			list[j].data = numbered[d.Column]
			if d.Nodes != nil && list[j].data != nil {
				list[j].below = bind(d.Nodes, list[j].data)
			}
		}
		c.variants = append(c.variants, list)
	}
	return c
}

func rowOf(f *output.Field, row int) (from, to int) {
	if f == nil || row+1 >= len(f.Offsets) {
		return 0, 0
	}
	return int(f.Offsets[row]), int(f.Offsets[row+1])
}

// Root writes a root field from its block; block is nil if the result has none.
func (w *Writer) Root(r *compile.Root, block *output.Block) bool {
	return w.field(r.Key, r.Field, func() bool {
		if r.Err != nil {
			w.Fail(r.Field, r.Err)
			return false
		}
		if r.Kind == compile.Entities {
			return w.entities(r, block)
		}
		if block == nil {
			return false
		}
		c := bind(r.Nodes, &block.Root)
		switch r.Kind {
		case compile.Nodes:
			return w.nodes(c, r.Field, 0)
		case compile.Counted:
			return w.aggregates(c, 0)
		}
		from, to := rowOf(c.Field, 0)
		for i := from; i < to; i++ {
			if c.passes(int(c.Index[i])) {
				return w.node(c, i)
			}
		}
		return false
	})
}

// passes reports whether the password of a node is right, if the request contains one.
func (c *columns) passes(row int) bool {
	if c.object.Secret < 0 {
		return true
	}
	from, to := rowOf(c.secret, row)
	return from < to && c.secret.Values[from].Bool()
}

// nodes appends the nodes of a row as a list.
func (w *Writer) nodes(c *columns, f *ast.Field, row int) bool {
	from, to := rowOf(c.Field, row)
	w.buf = append(w.buf, '[')
	index := 0
	for i := from; i < to; i++ {
		if c.variantOf(int(c.Index[i])) < 0 {
			continue
		}
		w.separate()
		start := len(w.buf)
		w.pushIndex(index)
		ok := w.node(c, i)
		w.pop()
		index++
		if ok {
			continue
		}
		if w.Failure != nil || f.Definition.Type.Elem.NonNull {
			return false
		}
		w.buf = w.buf[:start]
		w.null()
	}
	w.buf = append(w.buf, ']')
	return true
}

// variantOf returns the index of the variant for a node, or -1 if the node has no type of the schema.
func (c *columns) variantOf(row int) int {
	if c.object.TypeColumn < 0 {
		return 0
	}
	from, to := rowOf(c.types, row)
	if from == to {
		return -1
	}
	for i := range c.object.Variants {
		name := c.object.Variants[i].Type.StoredName
		if slices.ContainsFunc(c.types.Values[from:to], func(v types.Value) bool { return v.Str() == name }) {
			return i
		}
	}
	return -1
}

// node appends the object of target i. It returns false if the object is null.
func (w *Writer) node(c *columns, i int) bool {
	if !w.checkSize() {
		return false
	}
	row := int(c.Index[i])
	v := c.variantOf(row)
	if v < 0 {
		return false
	}
	w.buf = append(w.buf, '{')
	fields := c.variants[v]
	for j := range fields {
		f := &fields[j]
		start := len(w.buf)
		w.key(f.Key)
		value := len(w.buf)
		w.push(f.Key)
		before := len(w.Errors)
		ok := w.column(c, f, v, i, row)
		if !ok {
			if f.Source.Definition.Type.NonNull {
				if len(w.Errors) == before && w.Failure == nil {
					w.Fail(f.Source, fmt.Errorf("%s.%s has no value, but must not be null", c.object.Variants[v].Type.Name, f.Source.Name))
				}
				w.pop()
				w.buf = w.buf[:start]
				return false
			}
			w.buf = w.buf[:value]
			w.null()
		}
		w.pop()
	}
	w.buf = append(w.buf, '}')
	return true
}

// column appends the value of a field. It returns false for null.
func (w *Writer) column(c *columns, f *column, variant, target, row int) bool {
	switch f.Kind {
	case compile.TypeName:
		w.buf = types.AppendQuoted(w.buf, c.object.Variants[variant].Type.Name)
		return true
	case compile.ID:
		w.uid(uint64(c.Targets[target]))
		return true
	case compile.RemoteField:
		value, err := w.Remote(f.Field, c.Targets[target])
		return w.fetched(f.Selected, value, err)
	case compile.Failed:
		w.Fail(f.Source, f.Err)
		return false
	case compile.Facet:
		if f.Column < 0 {
			return w.facet(f, c.Field, target)
		}
		from, to := rowOf(f.data, row)
		return from < to && w.facet(f, f.data, from)
	case compile.Distance, compile.Cursor:
		from, to := rowOf(f.data, row)
		return from < to && w.json(f.data.Values[from])
	case compile.Aggregate:
		if f.below == nil {
			w.raw(`{"count":0}`)
			return true
		}
		return w.aggregates(f.below, row)
	case compile.Edge:
		if f.Stored.List {
			if f.below == nil {
				w.raw("[]")
				return true
			}
			return w.nodes(f.below, f.Source, row)
		}
		if f.below == nil {
			return false
		}
		from, to := rowOf(f.data, row)
		for i := from; i < to; i++ {
			if f.below.variantOf(int(f.below.Index[i])) >= 0 {
				return w.node(f.below, i)
			}
		}
		return false
	}
	return w.values(f, row)
}

// facet appends a facet of the edge or value i of a column.
func (w *Writer) facet(f *column, data *output.Field, i int) bool {
	if data.Facets == nil {
		return false
	}
	at := slices.IndexFunc(data.Facets[i], func(facet graph.Facet) bool { return facet.Key == f.Stored.Predicate })
	if at < 0 {
		return false
	}
	v := data.Facets[i][at].Value // facets have no schema, so it may have any type
	converted, err := types.Convert(v, f.Stored.Stored)
	if err != nil || v.Type() == types.Float && converted.Type() == types.Int && float64(converted.Int()) != v.Float() {
		w.Fail(f.Source, fmt.Errorf("%s cannot represent the stored facet %.100s", f.Stored.Type, v.Text()))
		return false
	}
	return w.stored(f, converted)
}

// values appends a value or list of values.
func (w *Writer) values(f *column, row int) bool {
	from, to := rowOf(f.data, row)
	if !f.Stored.List {
		return from < to && w.stored(f, f.data.Values[from])
	}
	if f.Stored.Vector != nil && from < to {
		return w.stored(f, f.data.Values[from]) // a vector is one value
	}
	w.buf = append(w.buf, '[')
	var list []types.Value
	if from < to {
		list = f.data.Values[from:to]
	}
	if f.Kind == compile.Shape {
		list = sortedShapes(list)
	}
	for i, v := range list {
		w.separate()
		start := len(w.buf)
		w.pushIndex(i)
		ok := w.stored(f, v)
		w.pop()
		if ok {
			continue
		}
		if f.Source.Definition.Type.Elem.NonNull {
			return false
		}
		w.buf = w.buf[:start]
		w.null()
	}
	w.buf = append(w.buf, ']')
	return true
}

// stored appends a stored value. If the value does not fit the type of the field, it records an error and returns false.
func (w *Writer) stored(f *column, v types.Value) bool {
	switch {
	case f.Kind == compile.Shape:
		return w.value(f.Selected, ast.NamedType(f.Stored.Type, nil), shapeOf(v.Geom()))
	case f.Stored.Enum != nil && f.Stored.Enum.EnumValues.ForName(v.Str()) == nil, !fits(f.Stored.Type, v):
		w.Fail(f.Source, fmt.Errorf("%s cannot represent the stored value %.100s", f.Stored.Type, v.Text()))
		return false
	}
	return w.json(v)
}

// fits reports whether a GraphQL type can represent a value if it is a number.
func fits(typeName string, v types.Value) bool {
	switch v.Type() {
	case types.Int:
		return typeName != "Int" || v.Int() >= math.MinInt32 && v.Int() <= math.MaxInt32
	case types.Float: // also the sum of integers that exceeds 64 bits
		return typeName != "Int" && typeName != "Int64"
	}
	return true
}

// sortedShapes returns shapes in the order of their first coordinates. The order in the database depends on hashes.
func sortedShapes(list []types.Value) []types.Value {
	list = slices.Clone(list)
	slices.SortFunc(list, func(a, b types.Value) int { return slices.Compare(a.Geom().FlatCoords(), b.Geom().FlatCoords()) })
	return list
}

// shapeOf returns a shape as a value of type Point, Polygon or MultiPolygon, or nil.
func shapeOf(g geom.T) any {
	point := func(c geom.Coord) any { return Map{"longitude": c.X(), "latitude": c.Y()} }
	polygon := func(rings [][]geom.Coord) any {
		var lists []any
		for _, ring := range rings {
			var points []any
			for _, c := range ring {
				points = append(points, point(c))
			}
			lists = append(lists, Map{"points": points})
		}
		return Map{"coordinates": lists}
	}
	switch g := g.(type) {
	case *geom.Point:
		return point(g.Coords())
	case *geom.Polygon:
		return polygon(g.Coords())
	case *geom.MultiPolygon:
		var all []any
		for _, p := range g.Coords() {
			all = append(all, polygon(p))
		}
		return Map{"polygons": all}
	}
	return nil
}

// aggregates appends the aggregates of the nodes in a row.
func (w *Writer) aggregates(c *columns, row int) bool {
	from, to := rowOf(c.Field, row)
	w.buf = append(w.buf, '{')
	for _, f := range c.variants[0] {
		w.key(f.Key)
		switch {
		case f.Kind == compile.TypeName:
			w.buf = types.AppendQuoted(w.buf, c.object.Type.Name+"AggregateResult")
		case f.Function == "count":
			w.buf = strconv.AppendInt(w.buf, int64(to-from), 10)
		default:
			w.push(f.Key)
			w.aggregate(c, f, from, to)
			w.pop()
		}
	}
	w.buf = append(w.buf, '}')
	return true
}

func (w *Writer) aggregate(c *columns, f column, from, to int) {
	agg := arith.Aggregate{Op: f.Function}
	for _, at := range c.Index[from:to] {
		if i, end := rowOf(f.data, int(at)); i < end {
			agg.Add(f.data.Values[i])
		}
	}
	v, ok := agg.Value()
	if typeName := f.Source.Definition.Type.Name(); ok && !fits(typeName, v) {
		w.Fail(f.Source, fmt.Errorf("%s cannot represent the %s %s", typeName, f.Function, v.Text()))
		ok = false
	}
	if !ok || !w.json(v) {
		w.null()
	}
}

// json appends a value. It returns false if JSON cannot represent it.
func (w *Writer) json(v types.Value) (shown bool) {
	w.buf, shown = types.AppendJSON(w.buf, v)
	return shown
}
