package compile

import (
	"fmt"
	"regexp/syntax"
	"slices"
	"strconv"
	"strings"

	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/generate"
	"dragg/graphql/model"
)

// and joins filters. A nil filter is true.
func and(list ...*dql.Filter) *dql.Filter { return joinFilters(dql.FilterAnd, list) }

func joinFilters(op dql.FilterOp, list []*dql.Filter) *dql.Filter {
	var parts []*dql.Filter
	for _, f := range list {
		switch {
		case f == nil:
		case f.Op == op:
			parts = append(parts, f.Children...)
		default:
			parts = append(parts, f)
		}
	}
	switch len(parts) {
	case 0:
		return nil
	case 1:
		return parts[0]
	}
	return &dql.Filter{Op: op, Children: parts}
}

func not(f *dql.Filter) *dql.Filter {
	return &dql.Filter{Op: dql.FilterNot, Children: []*dql.Filter{f}}
}

func function(f *dql.Func) *dql.Filter { return &dql.Filter{Op: dql.FilterFunc, Func: f} }

func textArgs(texts ...string) []dql.Arg {
	args := make([]dql.Arg, len(texts))
	for i, t := range texts {
		args[i] = dql.Arg{Kind: dql.TextArg, Text: t}
	}
	return args
}

// compare returns a function on the values of a field.
func compare(name string, f *model.Field, args ...string) *dql.Filter {
	return function(&dql.Func{Name: name, Subject: dql.OnPredicate, Attr: attr(f), Args: textArgs(args...)})
}

// typeFilter returns the condition that a node has a type. A node of an interface or union must also have one of its object types, because
// data remains when the schema no longer contains its type.
func typeFilter(t *model.Type) *dql.Filter {
	if t.IsInterface() {
		return and(hasStoredType(t), hasStoredType(t.Objects...))
	}
	return hasStoredType(t.Objects...)
}

// hasStoredType returns the condition that a node has one of the names of the types.
func hasStoredType(list ...*model.Type) *dql.Filter {
	if len(list) == 0 {
		return uidFilter()
	}
	f := &dql.Func{Name: "type"}
	for _, t := range list {
		f.Args = append(f.Args, textArgs(t.StoredName)...)
	}
	return function(f)
}

// uidFilter selects the given nodes. Without uids, it selects none.
func uidFilter(uids ...graph.UID) *dql.Filter {
	f := &dql.Func{Name: "uid"}
	for _, u := range uids {
		f.Args = append(f.Args, dql.Arg{Kind: dql.UIDArg, UID: u})
	}
	return function(f)
}

// splitRoot splits a filter into the function that probably finds the fewest nodes with an index, and the rest. root is nil if there
// is no such function.
func splitRoot(f *dql.Filter) (root *dql.Func, rest *dql.Filter) {
	parts := operands(f)
	best, at := 0, -1
	for i, p := range parts {
		if p.Op != dql.FilterFunc {
			continue
		}
		if r := selectivity(p.Func); r > best {
			best, at = r, i
		}
	}
	if at < 0 {
		return nil, f
	}
	rest = and(slices.Concat(parts[:at], parts[at+1:])...)
	return parts[at].Func, rest
}

// operands returns the filters that f joins by "and".
func operands(f *dql.Filter) []*dql.Filter {
	switch {
	case f == nil:
		return nil
	case f.Op == dql.FilterAnd:
		return f.Children
	}
	return []*dql.Filter{f}
}

// selectivity returns a higher number for a function that probably finds fewer nodes, or 0 for one that must not be at the root.
func selectivity(f *dql.Func) int {
	switch f.Name {
	case "uid":
		return 4
	case "eq":
		return 3
	case "allofterms", "alloftext", "near", "within", "contains", "ngram":
		return 2
	case "anyofterms", "anyoftext", "between", "intersects":
		return 1
	}
	return 0
}

// filter compiles a filter of the request. A nil result is true.
func (c *Compiler) filter(t *model.Type, f map[string]any) (*dql.Filter, error) {
	if len(f) > 0 && t.IsUnion() {
		return c.unionFilter(t, f)
	}
	return FilterTree(t.Name, f, func(f map[string]any) ([]*dql.Filter, error) { return c.conditions(t, f) })
}

// conditions compiles the fields of a filter, except for "and", "or" and "not".
func (c *Compiler) conditions(t *model.Type, f map[string]any) ([]*dql.Filter, error) {
	var all []*dql.Filter
	add := func(part *dql.Filter, err error) error {
		all = append(all, part)
		return err
	}
	if t.ID != nil && f[t.ID.Name] != nil {
		all = append(all, idFilter(f[t.ID.Name]))
	}
	for _, field := range t.Fields {
		var err error
		switch v := f[field.Name]; {
		case v == nil:
		case len(field.Search) > 0:
			err = add(c.fieldFilter(field, v))
		case generate.HasNestedFilter(field):
			err = add(c.nestedFilter(field, v))
		}
		if err != nil {
			return nil, err
		}
	}
	for _, name := range list(f["has"]) {
		if name == nil {
			continue
		}
		if err := add(c.hasVisible(t.Field(name.(string)))); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// FilterTree compiles a filter. A nil result is true. The fields of a filter are joined by "and"; the list "or" contains alternatives to
// all of them. conditions compiles the other fields of the filter, and of each nested one. name is that of the type in errors, or "".
func FilterTree(name string, f map[string]any, conditions func(map[string]any) ([]*dql.Filter, error)) (*dql.Filter, error) {
	if len(f) == 0 {
		return nil, nil
	}
	all, err := conditions(f)
	if err != nil {
		return nil, err
	}
	for _, x := range list(f["and"]) {
		part, _ := x.(map[string]any)
		compiled, err := FilterTree(name, part, conditions)
		if err != nil {
			return nil, err
		}
		all = append(all, compiled)
	}
	if x, ok := f["not"].(map[string]any); ok {
		part, err := FilterTree(name, x, conditions)
		if err != nil {
			return nil, err
		}
		if part == nil {
			return nil, failField("the filter %s needs a condition", strings.TrimSuffix(`"not" of `+name, " of "))
		}
		all = append(all, not(part))
	}
	alternatives := []*dql.Filter{and(all...)}
	for _, x := range list(f["or"]) {
		part, _ := x.(map[string]any)
		compiled, err := FilterTree(name, part, conditions)
		if err != nil {
			return nil, err
		}
		alternatives = append(alternatives, compiled)
	}
	return joinFilters(dql.FilterOr, alternatives), nil
}

func list(v any) []any {
	l, _ := v.([]any)
	return l
}

func has(f *model.Field) *dql.Filter { return compare("has", f) }

// hasVisible returns the condition that the response shows a value for a field: an edge must lead to a node that still exists, and that
// the sender may see.
// f is nil for the generated field vector_distance. Only results of a vector search have it, so no node fulfils the condition.
func (c *Compiler) hasVisible(f *model.Field) (*dql.Filter, error) {
	if f == nil {
		return uidFilter(), nil
	}
	if f.Target == nil {
		return has(f), nil
	}
	allowed, err := c.allowed(Query, f.Target)
	if err != nil {
		return nil, err
	}
	return hasEdgeTo(f, allowed), nil
}

// nestedFilter returns the condition that an edge f leads to a node that matches a filter, and that the sender may see.
func (c *Compiler) nestedFilter(f *model.Field, v any) (*dql.Filter, error) {
	c.filterDepth, c.visited = c.filterDepth+1, c.visited+1
	defer func() { c.filterDepth-- }()
	if limits := c.Operation.Limits; c.filterDepth > limits.Depth || c.visited > limits.Nodes {
		return nil, requestError(c.Operation.Position, "filters follow more than %d edges in a row, or the operation has more than %d fields",
			limits.Depth, limits.Nodes)
	}
	filter, _ := v.(map[string]any)
	where, err := c.filter(f.Target, filter)
	if err != nil || where == nil {
		return nil, err
	}
	allowed, err := c.allowed(Query, f.Target)
	if err != nil {
		return nil, err
	}
	return hasEdgeTo(f, and(where, allowed)), nil
}

// idFilter selects nodes by their ids. It ignores texts that are no ids.
func idFilter(v any) *dql.Filter {
	var uids []graph.UID
	for _, x := range list(v) {
		text, _ := x.(string)
		if u, err := strconv.ParseUint(text, 0, 64); err == nil {
			uids = append(uids, graph.UID(u))
		}
	}
	return uidFilter(uids...)
}

// unionFilter compiles a filter of a union: a node matches if its type is listed and the filter of its type permits it.
// Without a list, the argument of a field stands for all types, as in Dgraph. A filter on related nodes stands only for the types that it
// names, because others would select nodes that have nothing to do with it.
func (c *Compiler) unionFilter(t *model.Type, f map[string]any) (*dql.Filter, error) {
	listed, limited := f["memberTypes"].([]any)
	var members []*dql.Filter
	restricted := limited
	for _, o := range t.Objects {
		if limited && !slices.Contains(listed, any(o.Name)) {
			continue
		}
		own, isNamed := f[generate.LowerFirst(o.Name)+"Filter"].(map[string]any)
		if !limited && !isNamed && c.filterDepth > 0 {
			continue
		}
		where, err := c.filter(o, own)
		if err != nil {
			return nil, err
		}
		restricted = restricted || where != nil
		members = append(members, and(typeFilter(o), where))
	}
	switch {
	case !restricted:
		return nil, nil
	case len(members) == 0:
		return uidFilter(), nil
	}
	return joinFilters(dql.FilterOr, members), nil
}

// fieldFilter compiles the filter of one field.
func (c *Compiler) fieldFilter(f *model.Field, v any) (*dql.Filter, error) {
	if f.Type == "Boolean" {
		return compare("eq", f, TextOf(v)), nil
	}
	if ids, ok := v.([]any); ok { // external IDs
		return functionFilter(f, "in", ids)
	}
	functions, _ := v.(map[string]any)
	if len(functions) > 1 {
		return nil, gqlerror.Errorf("the filter of %s.%s has %d functions: join several filters by \"and\"", f.Owner.Name, f.Name, len(functions))
	}
	for name, arg := range functions {
		if arg == nil {
			if name == "eq" {
				return not(has(f)), nil
			}
			return nil, nil
		}
		return functionFilter(f, name, arg)
	}
	return nil, nil
}

func functionFilter(f *model.Field, name string, arg any) (*dql.Filter, error) {
	switch name {
	case "in":
		var texts []string
		for _, x := range list(arg) {
			if x != nil {
				texts = append(texts, TextOf(x))
			}
		}
		if len(texts) == 0 {
			return uidFilter(), nil
		}
		return compare("eq", f, texts...), nil
	case "between":
		limits, ok := arg.(map[string]any)
		if !ok {
			return nil, failField("%s.%s: between needs a range, which enums do not have: use ge and le", f.Owner.Name, f.Name)
		}
		return compare("between", f, TextOf(limits["min"]), TextOf(limits["max"])), nil
	case "regexp":
		return regexpFilter(f, TextOf(arg))
	case "near", "within", "contains", "intersects":
		return geoFilter(f, name, arg.(map[string]any))
	}
	return compare(name, f, TextOf(arg)), nil
}

// regexpFilter compiles /expression/flags.
func regexpFilter(f *model.Field, text string) (*dql.Filter, error) {
	end := strings.LastIndexByte(text, '/')
	if end < 1 || text[0] != '/' {
		return nil, failField("the regular expression %q must be between slashes, such as \"/^a/i\"", text)
	}
	expression, flags := text[1:end], text[end+1:]
	if strings.Trim(flags, "i") != "" {
		return nil, failField("the regular expression %q has unknown flags: only i is allowed", text)
	}
	if _, err := syntax.Parse(expression, syntax.Perl); err != nil {
		return nil, failField("the regular expression %q is invalid: %v", text, err)
	}
	return function(&dql.Func{
		Name: "regexp", Subject: dql.OnPredicate, Attr: attr(f), Args: []dql.Arg{{Kind: dql.RegexpArg, Text: expression, Flags: flags}},
	}), nil
}

func geoFilter(f *model.Field, name string, arg map[string]any) (*dql.Filter, error) {
	if name == "near" {
		return compare(name, f, pointText(arg["coordinate"].(map[string]any)), TextOf(arg["distance"])), nil
	}
	for _, shape := range []string{"polygon", "multiPolygon", "point"} {
		if v, ok := arg[shape].(map[string]any); ok {
			return compare(name, f, shapeText(v)), nil
		}
	}
	return nil, failField("%s.%s: %s needs a shape", f.Owner.Name, f.Name, name)
}

func pointText(p map[string]any) string {
	return "[" + TextOf(p["longitude"]) + "," + TextOf(p["latitude"]) + "]"
}

// shapeText returns the coordinates of a shape in the format of GeoJSON.
func shapeText(v map[string]any) string {
	var parts []string
	switch {
	case v["polygons"] != nil:
		for _, p := range list(v["polygons"]) {
			parts = append(parts, shapeText(p.(map[string]any)))
		}
	case v["coordinates"] != nil:
		for _, ring := range list(v["coordinates"]) {
			parts = append(parts, shapeText(ring.(map[string]any)))
		}
	case v["points"] != nil:
		for _, p := range list(v["points"]) {
			parts = append(parts, pointText(p.(map[string]any)))
		}
	default:
		return pointText(v)
	}
	return "[" + strings.Join(parts, ",") + "]"
}

// TextOf returns a scalar as the text of an argument.
func TextOf(v any) string {
	switch v := v.(type) {
	case string:
		return v
	case int64:
		return strconv.FormatInt(v, 10)
	case float64:
		return strconv.FormatFloat(v, 'g', -1, 64)
	case bool:
		return strconv.FormatBool(v)
	}
	return fmt.Sprint(v)
}
