package request

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/vektah/gqlparser/v2/ast"
)

// CheckFilter returns an error if the filter of a field, or that in its argument input, selects more nodes than its text suggests: a
// variable has no value, or a part has no condition. Queries ignore such parts. Mutations and rules must not. The empty filter is valid.
func (o *Operation) CheckFilter(f *ast.Field) error {
	c := filterCheck{o.Schema}
	for _, a := range f.Arguments {
		def := f.Definition.Arguments.ForName(a.Name)
		if def == nil || a.Name != "filter" && a.Name != "input" || def.Type.Elem != nil {
			continue
		}
		t := def.Type
		v, err := literal(o.Schema, t, a.Value, o.varsWithGaps())
		if err != nil {
			return err
		}
		if input, ok := v.(map[string]any); ok && a.Name == "input" {
			filter := o.Schema.Types[t.Name()].Fields.ForName("filter")
			if filter == nil {
				continue
			}
			t, v = filter.Type, input["filter"]
		}
		if err := c.filter(t, v, "filter", false).lost; errors.Is(err, errEmptyNot) {
			return err
		} else if err != nil {
			return fmt.Errorf("%w, so the filter would select too much: complete it, or remove this part; only {} selects all", err)
		}
	}
	return nil
}

// CheckFilters is like CheckFilter for all fields of a query. The variables of a template count as given.
func (o *Operation) CheckFilters() error {
	return o.checkFilters(o.SelectionSet, map[*ast.FragmentDefinition]bool{})
}

func (o *Operation) checkFilters(set ast.SelectionSet, seen map[*ast.FragmentDefinition]bool) (err error) {
	for _, s := range set {
		switch s := s.(type) {
		case *ast.Field:
			err = cmp.Or(err, o.CheckFilter(s), o.checkFilters(s.SelectionSet, seen))
		case *ast.InlineFragment:
			err = cmp.Or(err, o.checkFilters(s.SelectionSet, seen))
		case *ast.FragmentSpread:
			if !seen[s.Definition] {
				seen[s.Definition] = true
				err = cmp.Or(err, o.checkFilters(s.Definition.SelectionSet, seen))
			}
		}
	}
	return err
}

var errEmptyNot = errors.New(`the filter "not" needs a condition`)

// gap stands for a variable that is null or was not sent.
type gap struct {
	name   string
	isNull bool
}

// unknown stands for a variable of a template.
type unknown struct{}

// varsWithGaps returns the variables, with a gap for each one without a value.
func (o *Operation) varsWithGaps() map[string]any {
	vars := make(map[string]any, len(o.VariableDefinitions))
	for _, def := range o.VariableDefinitions {
		v, isGiven := o.vars[def.Variable]
		switch {
		case o.vars == nil:
			v = unknown{}
		case v == nil:
			v = gap{def.Variable, isGiven}
		}
		vars[def.Variable] = v
	}
	return vars
}

// findGap returns an error if a value contains a gap.
func findGap(v any) (err error) {
	switch v := v.(type) {
	case gap:
		return fmt.Errorf("the variable $%s has no value", v.name)
	case []any:
		for _, x := range v {
			err = cmp.Or(err, findGap(x))
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			err = cmp.Or(err, findGap(v[key]))
		}
	}
	return err
}

// filterCheck searches the filters of a schema for lost conditions.
type filterCheck struct{ schema *ast.Schema }

// filterPart describes a part of a filter.
type filterPart struct {
	hasCondition bool
	lost         error // names a condition that is missing; nil if there is none
}

func (p filterPart) join(other filterPart) filterPart {
	return filterPart{p.hasCondition || other.hasCondition, cmp.Or(p.lost, other.lost)}
}

// filter checks a value of the filter type t. path is its place, for errors. isNegated reports whether it is below an odd number of "not".
func (c filterCheck) filter(t *ast.Type, v any, path string, isNegated bool) filterPart {
	fields, ok := v.(map[string]any)
	if !ok {
		return filterPart{v == unknown{}, findGap(v)}
	}
	var all filterPart
	var alternatives []filterPart
	for _, def := range c.schema.Types[t.Name()].Fields {
		for _, x := range elements(fields[def.Name]) {
			part := c.field(def, x, path+"."+def.Name, isNegated != (def.Name == "not"))
			if text, ok := x.(string); ok && isNegated && c.isUID(t, def) {
				if _, err := strconv.ParseUint(text, 0, 64); err != nil {
					part.lost = fmt.Errorf("%q in %s.%s is not an ID", text, path, def.Name)
				}
			}
			if def.Name == "not" && !part.hasCondition && part.lost == nil {
				part.lost = errEmptyNot
			}
			if c.isNested(def) && !part.hasCondition && part.lost == nil {
				part.lost = fmt.Errorf("%s.%s has no condition", path, def.Name)
			}
			if def.Name == "or" {
				alternatives = append(alternatives, part)
			} else {
				all = all.join(part)
			}
		}
		if list, ok := fields[def.Name].([]any); ok && (def.Type.Name() == "ID" || def.Name == "memberTypes") {
			all.hasCondition = all.hasCondition || findGap(list) == nil // the empty list selects nothing
		}
	}
	whole := joinAlternatives(append(alternatives, all), isNegated)
	if !whole.hasCondition && whole.lost == nil && len(fields) > 0 {
		whole.lost = fmt.Errorf("%s has no condition", path)
	}
	return whole
}

// isFilter reports whether t is the filter of a type, interface or union.
func (c filterCheck) isFilter(t *ast.Type) bool {
	fields := c.schema.Types[t.Name()].Fields
	return fields.ForName("not") != nil || fields.ForName("memberTypes") != nil
}

// isNested reports whether a field of a filter tests the nodes at the end of an edge, or one member of a union.
func (c filterCheck) isNested(def *ast.FieldDefinition) bool {
	return c.isFilter(def.Type) && !slices.Contains([]string{"and", "or", "not"}, def.Name)
}

// isUID reports whether a field of the filter type t contains uids. An ID that "has" can name is stored, and may be any text.
func (c filterCheck) isUID(t *ast.Type, def *ast.FieldDefinition) bool {
	has := c.schema.Types[t.Name()].Fields.ForName("has")
	return def.Type.Name() == "ID" && (has == nil || c.schema.Types[has.Type.Name()].EnumValues.ForName(def.Name) == nil)
}

// joinAlternatives joins the parts of "or". If others remain, an alternative that is lost as a whole only narrows the filter.
func joinAlternatives(parts []filterPart, isNegated bool) (whole filterPart) {
	narrows := !isNegated && slices.ContainsFunc(parts, func(p filterPart) bool { return p.hasCondition })
	for _, p := range parts {
		if p.hasCondition || !narrows {
			whole = whole.join(p)
		}
	}
	return whole
}

// elements returns the elements of a list, or a single value as a list.
func elements(v any) []any {
	if list, ok := v.([]any); ok || v == nil {
		return list
	}
	return []any{v}
}

// field checks the value of a field of a filter, or one element of it.
func (c filterCheck) field(def *ast.FieldDefinition, v any, path string, isNegated bool) filterPart {
	if c.isFilter(def.Type) {
		return c.filter(def.Type, v, path, isNegated)
	}
	switch v := v.(type) {
	case nil:
		return filterPart{}
	case gap:
		return filterPart{lost: findGap(v)}
	case map[string]any:
		return checkFunction(v, path)
	}
	return filterPart{hasCondition: true}
}

// checkFunction checks the filter of one field, such as {eq: 1}. Only eq has a meaning for null.
func checkFunction(functions map[string]any, path string) (p filterPart) {
	for _, name := range slices.Sorted(maps.Keys(functions)) {
		arg := functions[name]
		if g, ok := arg.(gap); name == "eq" && (arg == nil || ok && g.isNull) {
			p.hasCondition = true
			continue
		}
		_, isGap := arg.(gap)
		p = p.join(filterPart{arg != nil && !isGap, findGap(arg)})
	}
	if !p.hasCondition && p.lost == nil {
		p.lost = fmt.Errorf("%s has no condition", path)
	}
	return p
}
