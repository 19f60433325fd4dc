package dql

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"dragg/internal/fault"
)

// arity is the allowed number of arguments after the subject.
type arity struct{ min, max int }

const unbounded = 1 << 30

// functionArity returns the arity of a function by its lower-case name.
func functionArity(name string) (a arity, ok bool) {
	switch name {
	case "has":
		return arity{0, 0}, true
	case "eq", "uid_in":
		return arity{1, unbounded}, true
	case "le", "lt", "ge", "gt", "regexp", "anyofterms", "allofterms", "anyoftext", "alloftext", "ngram",
		"within", "contains", "intersects":
		return arity{1, 1}, true
	case "between", "match", "near", "anyof", "allof", SimilarTo, Nearest, Search:
		return arity{2, 2}, true
	case "type", "uid", Fuse:
		return arity{0, unbounded}, true
	}
	return arity{0, unbounded}, isAlgorithm(name)
}

// isListFunction reports whether an argument in brackets is a list of arguments. For the other functions, it is a single shape.
func isListFunction(name string) bool {
	switch name {
	case "near", "within", "contains", "intersects":
		return false
	}
	return true
}

func isComparison(name string) bool {
	switch name {
	case "eq", "le", "lt", "ge", "gt", "between":
		return true
	}
	return false
}

// parseFunction parses name(subject, arguments).
func (p *parser) parseFunction(root bool) (*Func, error) {
	if err := p.node(); err != nil {
		return nil, err
	}
	t := p.next()
	if t.kind != tName {
		return nil, p.failAt(t, "Expected a function name. Got: %s", t.quoted())
	}
	f := p.tree.function()
	f.Pos, f.Name = t.pos, strings.ToLower(t.text)
	if f.Name == "checkpwd" {
		return nil, p.failAt(t, "Function name: checkpwd is not valid here: request it as a field")
	}
	if _, ok := functionArity(f.Name); !ok {
		if name := algorithmKnownAs(f.Name); name != "" {
			return nil, p.failAt(t, "Invalid function name. Function name: %s is not valid: this algorithm is called %s", t.text, name)
		}
		return nil, p.failAt(t, "Invalid function name. Function name: %s is not valid", t.text)
	}
	if root && f.Name == "uid_in" {
		return nil, p.failAt(t, "uid_in function not allowed at root")
	}
	if !root && f.IsRanking() {
		return nil, p.failAt(t, "%s is only possible at the root of a block. Write x as var(func: %s(...)), and then @filter(uid(x))",
			f.Name, f.Name)
	}
	if isAlgorithm(f.Name) {
		return f, p.parseAlgorithm(f, t)
	}
	p.omitted.isInEquality = f.Name == "eq" || f.Name == "uid"
	defer func() { p.omitted.isInEquality = false }()
	var err error
	switch f.Name {
	case "uid":
		f.Args, err = p.parseUIDArgs()
		return f, err
	case "type":
		return f, p.parseTypeArg(f, t)
	case Fuse:
		return f, p.parseFuse(f, t)
	}
	if err := p.expect("("); err != nil {
		return nil, err
	}
	if p.peek().is(")") {
		return nil, p.failAt(t, "Got empty attr for function: [%s]", f.Name)
	}
	if err := p.parseSubject(f); err != nil {
		return nil, err
	}
	if f.Attr.Name == "uid" { // queries such as ge(uid, 0x10) should use the argument after instead
		return nil, p.failAt(t, "Argument cannot be \"uid\"")
	}
	for p.hasEmptyList = false; !p.accept(")"); {
		if err := p.expect(","); err != nil {
			return nil, err
		}
		if err := p.parseFunctionArg(f); err != nil {
			return nil, err
		}
	}
	if p.hasEmptyList && len(f.Args) == 0 { // no value is in an empty list, and no graph node in uid()
		*f = Func{Pos: f.Pos, Name: "uid"}
		return f, nil
	}
	return f, p.checkArity(f, t)
}

// parseTypeArg parses (T).
func (p *parser) parseTypeArg(f *Func, t *token) error {
	if err := p.expect("("); err != nil {
		return err
	}
	if p.peek().is(")") {
		return p.failAt(t, "Got empty attr for function: [type]")
	}
	if iri := p.peek(); iri.kind == tIRI {
		p.i++
		f.Args = []Arg{{Kind: TextArg, Text: iri.text}}
		return p.expect(")")
	}
	s, err := p.parseLiteral("the name of a type")
	if err != nil {
		return err
	}
	f.Args = []Arg{{Kind: TextArg, Text: s}}
	return p.expect(")")
}

// parseSubject parses the first argument: a predicate, count(predicate), val(x), score() or len(v).
func (p *parser) parseSubject(f *Func) error {
	if isComparison(f.Name) && p.acceptScore() {
		f.Subject, f.Var = OnVal, ScoreVar
		return nil
	}
	t := p.peek()
	if t.kind != tName || !p.peekAt(1).is("(") {
		attr, err := p.attr()
		if err != nil {
			return err
		}
		if len(attr.Langs) > 0 && attr.Langs[0] == "*" {
			return p.failAt(t, "The * symbol cannot be used as a valid language inside functions")
		}
		f.Subject, f.Attr = OnPredicate, attr
		return nil
	}
	p.i++
	var err error
	switch strings.ToLower(t.text) {
	case "val":
		f.Subject = OnVal
		f.Var, err = p.bracketVar()
	case "len":
		f.Subject = OnLen
		f.Var, err = p.bracketVar()
	case "count":
		f.Subject = OnCount
		if err := p.expect("("); err != nil {
			return err
		}
		if f.Attr, err = p.attr(); err == nil {
			err = p.expect(")")
		}
	default:
		return p.failAt(t, "Only val, count and len can be the subject of a function. Got: %s", t.text)
	}
	if err == nil && !isComparison(f.Name) {
		return p.failAt(t, "%s(...) can only be compared by eq, le, lt, ge, gt and between. Got: %s",
			t.text, f.Name)
	}
	return err
}

// parseFunctionArg parses one argument after the subject, or a list of arguments.
func (p *parser) parseFunctionArg(f *Func) error {
	t := p.peek()
	if f.SearchesVectors() && t.kind == tName && p.peekAt(1).is(":") {
		p.i += 2
		return p.parseVectorOption(f, t)
	}
	if f.SearchesVectors() && len(f.Args) >= 2 {
		return p.failAt(t, "Expected named parameter in %s options (e.g. ef: 64). Got: %s", f.Name, t.quoted())
	}
	if !t.is("[") {
		return p.parseOneArg(f)
	}
	p.i++
	if !isListFunction(f.Name) {
		raw, err := p.parseRawList(t)
		if err != nil {
			return err
		}
		return p.addArg(f, Arg{Kind: TextArg, Text: raw})
	}
	if p.peek().is("]") {
		return p.failAt(t, "Empty Argument: a list needs a value")
	}
	for !p.accept("]") {
		if p.accept(",") {
			continue
		}
		if err := p.parseOneArg(f); err != nil {
			return err
		}
	}
	return nil
}

func (p *parser) addArg(f *Func, a Arg) error {
	if f.Args == nil {
		f.Args = p.tree.oneArg()
	}
	f.Args = append(f.Args, a)
	return p.countArg()
}

// parseOneArg parses a literal, val(x), uid(v), a query variable or a regular expression.
func (p *parser) parseOneArg(f *Func) error {
	t := p.peek()
	switch {
	case f.Name == "regexp":
		return p.parseRegexpArg(f)
	case f.Name == "uid_in":
		return p.parseUIDInArg(f)
	case f.Name == "eq" && t.kind == tVar:
		return p.parseEqParam(f)
	case t.kind == tName && p.peekAt(1).is("("):
		if !strings.EqualFold(t.text, "val") {
			return p.failAt(t, "Only val(x) can be an argument of %s. Got: %s(", f.Name, t.text)
		}
		p.i++
		v, err := p.bracketVar()
		if err != nil {
			return err
		}
		return p.addArg(f, Arg{Kind: ValVarArg, Text: v})
	case t.is(")") || t.is(",") || t.is("]"):
		return p.failAt(t, "Empty Argument in function %s", f.Name)
	}
	s, err := p.parseLiteral("an argument of ", f.Name)
	if err != nil {
		return err
	}
	return p.addArg(f, Arg{Kind: TextArg, Text: s})
}

// parseRegexpArg parses /re/flags, or a query variable with such a value.
func (p *parser) parseRegexpArg(f *Func) error {
	t := p.next()
	if t.kind == tVar || t.kind == tString {
		s := t.text
		if t.kind == tVar {
			var err error
			if s, err = p.parseValue(t); err != nil {
				return err
			}
		}
		l := &lexer{text: s, line: 1, mathAt: -1}
		if !strings.HasPrefix(s, "/") || l.regexp() != nil || l.off != len(s) {
			return p.failAt(t, "Expected a regular expression in slashes. Got: %s", quote(s))
		}
		t = &token{kind: tRegexp, text: l.toks[0].text, flags: l.toks[0].flags, pos: t.pos}
	}
	if t.kind != tRegexp {
		return p.failAt(t, "Expected a regular expression in slashes. Got: %s", t.quoted())
	}
	if t.flags != "" && t.flags != "i" {
		return p.failAt(t, "Unknown flag of a regular expression: %s: only i is", t.flags)
	}
	if t.text == "" {
		return p.failAt(t, "Empty regular expression")
	}
	return p.addArg(f, Arg{Kind: RegexpArg, Text: t.text, Flags: t.flags})
}

// parseUIDInArg parses 0x1, uid(v), uid(0x1, 0x2) or $x.
func (p *parser) parseUIDInArg(f *Func) error {
	t := p.peek()
	if t.kind == tName && strings.EqualFold(t.text, "uid") && p.peekAt(1).is("(") {
		p.i++
		args, err := p.parseUIDArgs()
		f.Args = append(f.Args, args...)
		return err
	}
	if t.kind == tVar {
		p.i++
		args, err := p.parseUIDValue(t)
		_, isList := p.lists[t.text]
		f.Args, p.hasEmptyList = append(f.Args, args...), p.hasEmptyList || isList && len(args) == 0
		return err
	}
	s, err := p.parseLiteral("a uid")
	if err != nil {
		return err
	}
	uid, err := parseUID(t, s)
	if err != nil {
		return err
	}
	return p.addArg(f, Arg{Kind: UIDArg, UID: uid})
}

// parseUIDArgs parses (0x1, v, $x).
func (p *parser) parseUIDArgs() ([]Arg, error) {
	if err := p.expect("("); err != nil {
		return nil, err
	}
	var args []Arg
	for !p.accept(")") {
		if p.accept(",") {
			continue
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
		t := p.next()
		kind := t.kind
		if t.isVariableName() {
			kind = tName
		}
		switch kind {
		case tName:
			p.useVar(t.text)
			args = append(args, Arg{Kind: UIDVarArg, Text: t.text})
		case tNumber, tString:
			uid, err := parseUID(t, t.text)
			if err != nil {
				return nil, err
			}
			args = append(args, Arg{Kind: UIDArg, UID: uid})
		case tVar:
			more, err := p.parseUIDValue(t)
			if err != nil {
				return nil, err
			}
			args = append(args, more...)
		default:
			return nil, p.failAt(t, "Unexpected character %s while parsing uid()", t.quoted())
		}
	}
	return args, nil
}

// parseUIDValue parses the value of a query variable: a uid or a list of uids in brackets.
func (p *parser) parseUIDValue(t *token) ([]Arg, error) {
	s, err := p.parseText(t)
	if err != nil {
		return nil, err
	}
	s = strings.TrimSpace(s)
	if inner, ok := strings.CutPrefix(s, "["); ok {
		if s, ok = strings.CutSuffix(inner, "]"); !ok {
			return nil, p.failAt(t, "The list of uids in %s is not closed", t.text)
		}
	}
	var args []Arg
	for word := range strings.SplitSeq(s, ",") {
		word = strings.Trim(strings.TrimSpace(word), `"`)
		if word == "" {
			continue
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
		uid, err := parseUID(t, word)
		if err != nil {
			return nil, err
		}
		args = append(args, Arg{Kind: UIDArg, UID: uid})
	}
	return args, nil
}

// parseRawList returns the text of a nested list without white space. The opening bracket is already consumed.
func (p *parser) parseRawList(open *token) (string, error) {
	b := []byte{'['}
	for level := 1; level > 0; {
		t := p.next()
		switch {
		case t.is("["):
			level++
			if level > p.opts.Depth {
				return "", fault.Limit(p.opts.Depth, "the query is too large: more than %d levels of nesting")
			}
		case t.is("]"):
			level--
		case t.is(","), t.kind == tNumber, t.kind == tName:
		case t.kind == tString:
			b = appendQuoted(b, t.text)
			continue
		case t.kind == tVar:
			v, err := p.parseValue(t)
			if err != nil {
				return "", err
			}
			if _, err := strconv.ParseFloat(v, 64); err != nil {
				return "", p.failAt(t, "Expected a number in a list. Got: %s = %s", t.text, quote(v))
			}
			b = append(b, v...)
			continue
		default:
			return "", p.failAt(t, "Unexpected %s in the list that starts at line %d column %d", t.quoted(),
				open.pos.Line, open.pos.Col)
		}
		b = append(b, t.text...)
		if t.kind != tPunct && (p.peek().kind == tNumber || p.peek().kind == tName) {
			b = append(b, ' ')
		}
	}
	return string(b), nil
}

// checkArity checks the number of arguments of a function.
func (p *parser) checkArity(f *Func, t *token) error {
	a, _ := functionArity(f.Name)
	n := len(f.Args)
	switch {
	case n >= a.min && n <= a.max:
		return p.checkArgs(f, t)
	case f.Name == "eq":
		return p.failAt(t, "eq expects atleast 1 argument")
	case f.Name == "uid_in":
		return p.failAt(t, "uid_in function expects an argument, got none")
	case f.SearchesVectors():
		texts := make([]string, n)
		for i, a := range f.Args {
			texts[i] = a.Text
		}
		return &SyntaxError{Pos: t.pos, Msg: VectorArityError(f.Name, texts).Error()}
	case isComparison(f.Name) && a.max == 1:
		return p.failAt(t, "function %s expects only 1 argument, but got %d", f.Name, n)
	}
	return p.failAt(t, "Function '%s' requires %d arguments, but got %d", f.Name, a.max, n)
}

// checkArgs checks arguments whose type does not depend on the schema.
func (p *parser) checkArgs(f *Func, t *token) error {
	number := func(i int) (int64, error) {
		n, err := strconv.ParseInt(f.Args[i].Text, 0, 64)
		if err != nil {
			return 0, &SyntaxError{Pos: t.pos, Msg: fmt.Sprintf("function %s: %v", f.Name, err), Err: err}
		}
		return n, nil
	}
	switch {
	case f.SearchesVectors():
		return p.checkVectorArgs(f, t)
	case f.Name == Search:
		return p.checkSearchArgs(f, t)
	case f.Name == "match":
		n, err := number(1)
		if err == nil && n < 0 {
			err = p.failAt(t, "Levenshtein distance must be greater than 0, got %d", n)
		}
		return err
	case f.Subject == OnLen:
		for i, a := range f.Args {
			if a.Kind != TextArg {
				return p.failAt(t, "len(%s) can only be compared with a number", f.Var)
			}
			if _, err := number(i); err != nil {
				return err
			}
		}
	case f.Subject == OnCount:
		for i, a := range f.Args {
			if a.Kind != TextArg {
				continue
			}
			if x, err := strconv.ParseFloat(a.Text, 64); err == nil && x != math.Trunc(x) && !math.IsNaN(x) {
				continue // the query rounds a fraction in the direction of the comparison
			}
			if _, err := number(i); err != nil {
				return err
			}
		}
	}
	return nil
}
