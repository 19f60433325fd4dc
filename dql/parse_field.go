package dql

import (
	"slices"
	"strings"
)

// bodyContext determines which fields a body may contain.
type bodyContext struct {
	empty bool // the block has no function: only aggregates and formulas
	group bool // the body of @groupby: only count(uid) and aggregates
}

// fields parses a body up to its closing brace.
func (p *parser) fields(ctx bodyContext) ([]*Field, error) {
	from := len(p.read)
	if err := p.readFields(ctx); err != nil {
		return nil, err
	}
	if from == len(p.read) {
		return nil, nil
	}
	list := p.tree.lists.Alloc(len(p.read) - from)
	copy(list, p.read[from:])
	clear(p.read[from:])
	p.read = p.read[:from]
	return list, checkKeys(list)
}

// fewFields is the maximum number of fields whose keys are compared individually, because creating a map costs more.
const fewFields = 8

// checkKeys returns an error if two fields would have the same key in the result.
func checkKeys(list []*Field) error {
	few := make([]string, 0, fewFields)
	var many map[string][]*Field
	if len(list) > fewFields {
		many = make(map[string][]*Field, len(list))
	}
	for _, f := range list {
		key, clash := f.Key(), false
		if many != nil {
			clash = slices.ContainsFunc(many[key], f.clashes)
			many[key] = append(many[key], f)
		} else {
			for i, k := range few {
				clash = clash || k == key && f.clashes(list[i])
			}
			few = append(few, key)
		}
		if clash {
			return &SyntaxError{Pos: f.Pos, Msg: key + " not allowed multiple times in same sub-query."}
		}
	}
	return nil
}

// clashes reports whether a body must not contain both fields, which have the same key.
func (f *Field) clashes(g *Field) bool {
	switch {
	case (f.Kind == CountUIDField) != (g.Kind == CountUIDField):
		return false // the count is in a separate object
	case f.Alias != "" || g.Alias != "":
		return true
	case (len(f.GroupBy) > 0) != (len(g.GroupBy) > 0):
		return false // the result combines an edge with and without groups in one list
	}
	return f.Var == g.Var // several variables may be defined by one predicate
}

// readFields parses the body of a field or fragment up to its closing brace.
func (p *parser) readFields(ctx bodyContext) error {
	if err := p.enter(); err != nil {
		return err
	}
	defer p.leave()
	for !p.accept("}") {
		switch {
		case p.accept(","):
		case p.peek().kind == tSpread:
			p.i++
			if err := p.insertFragment(ctx); err != nil {
				return err
			}
		default:
			f, err := p.field(ctx)
			if err != nil {
				return err
			}
			p.read = append(p.read, f)
		}
	}
	return nil
}

// insertFragment inserts the fields of a fragment for ...name.
func (p *parser) insertFragment(ctx bodyContext) error {
	if err := p.node(); err != nil {
		return err
	}
	t := p.next()
	at, ok := p.fragments[t.text]
	if t.kind != tName || !ok {
		return p.failAt(t, "Missing fragment: %s", t.quoted())
	}
	if slices.Contains(p.expanding, t.text) {
		return p.failAt(t, "Cycle detected: %s", strings.Join(append(p.expanding, t.text), " -> "))
	}
	p.expanding = append(p.expanding, t.text)
	back := p.i
	p.i = at + 1
	if err := p.readFields(ctx); err != nil {
		return err
	}
	p.i = back
	p.expanding = p.expanding[:len(p.expanding)-1]
	return nil
}

// field parses a field with its alias, variable, arguments and body.
func (p *parser) field(ctx bodyContext) (*Field, error) {
	if err := p.node(); err != nil {
		return nil, err
	}
	f := &p.tree.fields.Alloc(1)[0]
	f.Pos = p.peek().pos
	if err := p.fieldNames(f); err != nil {
		return nil, err
	}
	t := p.peek()
	if t.kind != tName && t.kind != tIRI && !t.is("~") {
		return nil, p.failAt(t, "Expected a field. Got: %s", t.quoted())
	}
	if err := p.fieldHead(f, ctx); err != nil {
		return nil, err
	}
	if err := f.allowedIn(ctx); err != nil {
		return nil, err
	}
	if f.Kind == PredicateField || f.Kind == ExpandField {
		if err := p.fieldTail(f); err != nil {
			return nil, err
		}
	}
	return f, p.checkField(f)
}

// fieldNames parses the variable (v as) and the alias (alias:) in either order.
func (p *parser) fieldNames(f *Field) error {
	for range 2 {
		t := p.peek()
		switch {
		case t.kind != tName && t.kind != tIRI:
			return nil
		case p.peekAt(1).is(":") && f.Alias == "":
			f.Alias = t.text
			p.i += 2
		case t.isVariableName() && p.peekAt(1).isAs() && f.Var == "":
			if err := p.define(t); err != nil {
				return err
			}
			f.Var = t.text
			p.i += 2
		default:
			return nil
		}
	}
	return nil
}

// fieldHead parses what a field requests, for example name@en, count(friend) or math(a + 1). The arguments, directives and body
// follow.
func (p *parser) fieldHead(f *Field, ctx bodyContext) (err error) {
	t := p.peek()
	call := t.kind == tName && p.peekAt(1).is("(")
	low := ""
	if call {
		low = strings.ToLower(t.text)
	}
	switch {
	case t.kind == tName && t.text == "uid" && !call:
		p.i++
		f.Kind = UIDField
	case low == "val":
		p.i++
		f.Kind = ValField
		f.ValVar, err = p.bracketVar()
	case low == "count":
		p.i++
		err = p.countField(f)
	case low == "min" || low == "max" || low == "sum" || low == "avg":
		p.i++
		err = p.aggregate(f, low, ctx)
	case low == "math":
		p.i++
		f.Kind = MathField
		f.Math, err = p.parseMath()
	case (low == Distance || low == Score) && p.peekAt(2).is(")"): // the same as distance: math(distance())
		f.Kind, f.Math = MathField, &Math{Pos: t.pos, Op: low}
		if f.Alias == "" {
			f.Alias = low
		}
		p.i += 3
	case p.isCursor(low):
		p.i += 3
		f.Kind = CursorField
	case p.isHighlight(low):
		p.i++
		err = p.highlightField(f)
	case low == "expand":
		p.i++
		f.Kind = ExpandField
		f.Expand, err = p.expand()
	case low == "checkpwd":
		p.i++
		err = p.checkPwd(f)
	default:
		f.Kind = PredicateField
		if call && ctx.empty {
			f.Attr.Name = t.text // allowedIn rejects the field later
			break
		}
		f.Attr, err = p.attr()
	}
	return err
}

// allowedIn returns an error if the field is not allowed in a body.
func (f *Field) allowedIn(ctx bodyContext) error {
	onVal := f.Kind == AggregateField && f.ValVar != ""
	switch {
	case ctx.empty && !onVal && f.Kind != MathField && f.Kind != ValField:
		return &SyntaxError{Pos: f.Pos, Msg: "Only aggregation/math functions allowed inside empty blocks. Got: " +
			f.Key()}
	case ctx.group && f.Kind != CountUIDField && (f.Kind != AggregateField || onVal):
		return &SyntaxError{Pos: f.Pos, Msg: "Only aggregator/count functions allowed inside @groupby. Got: " +
			f.Key()}
	}
	return nil
}

// countField parses (uid) or a predicate with filter and facets in parentheses.
func (p *parser) countField(f *Field) error {
	if err := p.expect("("); err != nil {
		return err
	}
	t := p.peek()
	if t.is(")") {
		return p.failAt(t, "Cannot use count(), please use count(uid)")
	}
	if t.kind == tName && t.text == "uid" && p.peekAt(1).is(")") {
		p.i += 2
		f.Kind = CountUIDField
		return nil
	}
	f.Kind = CountField
	var err error
	if f.Attr, err = p.attr(); err != nil {
		return err
	}
	if err := p.fieldTail(f); err != nil {
		return err
	}
	if err := p.expect(")"); err != nil {
		return err
	}
	// The filter and facets may also follow the parentheses.
	return p.fieldTail(f)
}

// aggregate parses (val(x)), or (predicate) within @groupby.
func (p *parser) aggregate(f *Field, agg string, ctx bodyContext) error {
	f.Kind, f.Agg = AggregateField, agg
	if err := p.expect("("); err != nil {
		return err
	}
	t := p.peek()
	if t.kind == tName && strings.EqualFold(t.text, "val") && p.peekAt(1).is("(") {
		p.i++
		v, err := p.bracketVar()
		if err != nil {
			return err
		}
		f.ValVar = v
		return p.expect(")")
	}
	if !ctx.group {
		return p.failAt(t, "Only val(variable) can be the argument of %s outside @groupby. Got: %s", agg, t.quoted())
	}
	var err error
	if f.Attr, err = p.attr(); err != nil {
		return err
	}
	return p.expect(")")
}

// expand parses (_all_), (TypeA, TypeB) or (val(x)).
func (p *parser) expand() (*Expand, error) {
	if err := p.expect("("); err != nil {
		return nil, err
	}
	e := &Expand{}
	for !p.accept(")") {
		if p.accept(",") {
			continue
		}
		t := p.next()
		switch {
		case t.kind == tName && strings.EqualFold(t.text, "val") && p.peek().is("("):
			v, err := p.bracketVar()
			if err != nil {
				return nil, err
			}
			e.Var = v
		case t.kind == tName && t.text == "_all_":
			e.All = true
		case t.kind == tName || t.kind == tIRI:
			e.Types = append(e.Types, t.text)
		default:
			return nil, p.failAt(t, "Expected _all_, val(x) or types in expand(). Got: %s", t.quoted())
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
	}
	ways := 0
	for _, given := range []bool{e.All, e.Var != "", len(e.Types) > 0} {
		if given {
			ways++
		}
	}
	if ways != 1 {
		return nil, p.failAt(p.peek(), "expand() takes _all_, one val(x) or a list of types")
	}
	return e, nil
}

// checkPwd parses (predicate, "text").
func (p *parser) checkPwd(f *Field) (err error) {
	f.Kind, p.tree.doc.HasPassword = CheckPwdField, true
	if err := p.expect("("); err != nil {
		return err
	}
	if f.Attr, err = p.attr(); err != nil {
		return err
	}
	if t := p.peek(); t.is(")") {
		return p.failAt(t, "Function 'checkpwd' requires 2 arguments, but got 1 ([%s])", f.Attr.Key())
	}
	if err := p.expect(","); err != nil {
		return err
	}
	if f.Password, err = p.parseLiteral("a password"); err != nil {
		return err
	}
	return p.expect(")")
}

// fieldTail parses the arguments, directives and body of a field. The arguments may be in several pairs of parentheses, before
// and after directives.
func (p *parser) fieldTail(f *Field) error {
	seen := map[string]bool(nil) // arguments parsed so far
	for {
		var err error
		switch {
		case p.accept("("):
			if seen == nil {
				seen = map[string]bool{}
			}
			err = p.fieldArgs(f, seen)
		case p.accept("@"):
			err = p.fieldAt(f)
		default:
			return p.fieldBody(f)
		}
		if err != nil {
			return err
		}
	}
}

// fieldAt parses a directive or languages after an @.
func (p *parser) fieldAt(f *Field) error {
	ok, err := p.parseFieldDirective(f)
	if ok || err != nil {
		return err
	}
	if len(f.Attr.Langs) > 0 || f.Kind == ExpandField {
		return p.failAt(p.peek(), "Unknown directive [%s]", p.peek().quoted())
	}
	return p.langs(&f.Attr)
}

// fieldBody parses the optional body of a field.
func (p *parser) fieldBody(f *Field) error {
	if f.Kind == CountField {
		if p.peek().is("{") {
			return p.failAt(p.peek(), "Cannot have children for attribute %s when asking for count", f.Attr.Name)
		}
		return nil
	}
	if !p.accept("{") {
		return nil
	}
	f.Braces = true
	var err error
	f.Fields, err = p.fields(bodyContext{group: len(f.GroupBy) > 0})
	return err
}

// fieldArgs parses (first: 1, orderasc: name) after the opening parenthesis. seen contains the arguments in earlier
// parentheses.
func (p *parser) fieldArgs(f *Field, seen map[string]bool) error {
	order := orderKeys{keys: f.Order}
	for !p.accept(")") {
		if p.accept(",") {
			continue
		}
		key := p.next()
		if key.kind != tName {
			return p.failAt(key, "Expecting argument name. Got: %s", key.quoted())
		}
		k := strings.ToLower(key.text)
		switch k {
		case "orderasc", "orderdesc", "first", "offset", "after":
		default:
			return p.failAt(key, "Got invalid keyword: %s at child", key.text)
		}
		if err := p.expectColon(key); err != nil {
			return err
		}
		if k == "orderasc" || k == "orderdesc" {
			if err := p.orderKey(&order, k == "orderdesc"); err != nil {
				return err
			}
			continue
		}
		if seen[k] {
			return p.failAt(key, "Repeated key %q at child", key.text)
		}
		seen[k] = true
		if err := p.pageArg(&f.Page, &order.cursor, k); err != nil {
			return err
		}
	}
	f.Order = order.keys
	return order.attachCursor(f.Pos)
}

// checkField checks the combination of the parts of a field.
func (p *parser) checkField(f *Field) error {
	fail := func(msg string) error { return &SyntaxError{Pos: f.Pos, Msg: msg} }
	if f.Facets != nil && len(f.Facets.Order) > 0 && len(f.Order) > 0 {
		return fail("Cannot specify order at both args and facets")
	}
	switch f.Kind {
	case MathField:
		if f.Alias == "" && f.Var == "" {
			return fail("Function math should be used with a variable or have an alias")
		}
	case HighlightField, CursorField:
		if f.Var != "" {
			return fail(f.Key() + " cannot define a variable")
		}
	case ExpandField:
		if f.Alias != "" {
			return fail("expand() cannot have an alias")
		}
		if f.Var != "" {
			return fail("expand() cannot define a variable")
		}
		if !onlyTypes(f.Filter) {
			return fail("expand is only compatible with type filters")
		}
	case PredicateField:
		if f.Braces && len(f.Attr.Langs) > 0 {
			return fail("Cannot have children for attr: " + f.Attr.Name + " with lang tags: " +
				strings.Join(f.Attr.Langs, ":"))
		}
		if len(f.GroupBy) > 0 && !f.Braces {
			return fail("@groupby needs a body with count(uid) or aggregates")
		}
	}
	return nil
}

// onlyTypes reports whether a filter contains only the function type().
func onlyTypes(f *Filter) bool {
	if f == nil {
		return true
	}
	if f.Op == FilterFunc {
		return f.Func.Name == "type"
	}
	for _, c := range f.Children {
		if !onlyTypes(c) {
			return false
		}
	}
	return true
}
