package dql

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// queryParams contains the query variables of a document.
type queryParams struct {
	params map[string]string   // values of the declared query variables
	lists  map[string][]string // elements of those that are lists
	unset  map[string]bool     // declared numbers, booleans and lists without a value
	// vectorParams contains the declared query variables of type float32vector, and vectors those that formulas use.
	vectorParams map[string]bool
	vectors      []VectorParam
	omitted      omittedParams
	warnings     []string
	hasEmptyList bool // an argument of the present function was an empty list
}

func sorted(set map[string]bool) []string { return slices.Sorted(maps.Keys(set)) }

// parseQueryHead parses the name and the declared variables between the word query and the brace.
func (p *parser) parseQueryHead(doc *Document) error {
	if t := p.peek(); t.kind == tName {
		doc.Name = t.text
		p.i++
	}
	t := p.peek()
	if !p.accept("(") {
		return nil
	}
	if doc.Name == "" {
		return p.failAt(t, "Variables can be defined only in named queries")
	}
	for !p.accept(")") {
		if err := p.parseParam(); err != nil {
			return err
		}
		if !p.accept(",") && !p.peek().is(")") {
			return p.failAt(p.peek(), "Expected a comma or a right round bracket. Got: %s", p.peek().quoted())
		}
	}
	return nil
}

// parseParam parses $name: type! = default and determines the value of the variable.
func (p *parser) parseParam() error {
	name := p.next()
	if name.kind != tVar {
		return p.failAt(name, "Expected a variable that starts with $. Got: %s", name.quoted())
	}
	if _, ok := p.params[name.text]; ok {
		return p.failAt(name, "Variable %s declared multiple times", name.text)
	}
	if err := p.expect(":"); err != nil {
		return err
	}
	typ, isList, err := p.parseParamType(name)
	if err != nil {
		return err
	}
	mandatory := p.accept("!")
	value, given := p.vars[name.text]
	if eq := p.peek(); p.accept("=") {
		def, err := p.parseParamDefault()
		if err != nil {
			return err
		}
		if mandatory {
			return p.failAt(eq, "Type ending with ! can't have default value: Got: %s", def)
		}
		if !given {
			value = def
		}
	} else if !given {
		p.omitted.declare(name.text)
	}
	if mandatory && value == "" {
		return p.failAt(name, "Variable %s should be initialised", name.text)
	}
	if isList {
		err = p.declareList(name.text, typ, value)
	} else if value != "" || typ != "int" && typ != "float" && typ != "bool" {
		err = checkParam(typ, value)
	}
	if err != nil {
		return &SyntaxError{Pos: name.pos, Msg: fmt.Sprintf("variable %s: %v", name.text, err), Err: err}
	}
	if value == "" && (isList || typ == "int" || typ == "float" || typ == "bool") {
		if p.unset == nil {
			p.unset = map[string]bool{}
		}
		p.unset[name.text] = true
	}
	if p.params == nil {
		p.params = map[string]string{}
	}
	p.params[name.text] = value
	if typ == "float32vector" {
		if p.vectorParams == nil {
			p.vectorParams = map[string]bool{}
		}
		p.vectorParams[name.text] = true
	}
	return nil
}

func (p *parser) parseParamDefault() (string, error) {
	t := p.next()
	switch {
	case t.kind == tString || t.kind == tName || t.kind == tNumber:
		return t.text, nil
	case t.is("["):
		return p.parseRawList(t)
	case t.kind == tRegexp:
		return t.quoted(), nil
	}
	return "", p.failAt(t, "Expected a default value. Got: %s", t.quoted())
}

// checkParam returns an error if the value does not have the declared type.
func checkParam(typ, value string) error {
	var err error
	switch typ {
	case "int":
		_, err = strconv.ParseInt(value, 0, 64)
	case "float":
		_, err = strconv.ParseFloat(value, 64)
	case "bool":
		_, err = strconv.ParseBool(value)
	case "string", "uid":
	case "float32vector":
		if s := strings.TrimSpace(value); s != "" && (!strings.HasPrefix(s, "[") || !strings.HasSuffix(s, "]")) {
			return fmt.Errorf("cannot convert %q to a vector", value)
		}
	default:
		return fmt.Errorf("type %q not supported", typ)
	}
	return err
}

// parseValue returns the value of a declared query variable that is no list.
func (p *parser) parseValue(t *token) (string, error) {
	if _, isList := p.lists[t.text]; isList {
		return "", p.failAt(t, "Variable %s is a list, which only eq, uid and uid_in accept", t.text)
	}
	return p.parseText(t)
}

// parseText returns the text of a declared query variable.
func (p *parser) parseText(t *token) (string, error) {
	v, ok := p.params[t.text]
	if !ok {
		return "", p.failAt(t, "Variable not defined %s", t.text)
	}
	if p.unset[t.text] {
		return "", p.failAt(t, "Variable %s has no value: pass one, or declare a default", t.text)
	}
	p.omitted.use(t)
	return v, nil
}

// parseLiteral parses a string, number or unquoted word, or returns the value of a query variable.
func (p *parser) parseLiteral(expected ...string) (string, error) {
	t := p.next()
	switch t.kind {
	case tString, tNumber, tName:
		return t.text, nil
	case tVar:
		return p.parseValue(t)
	}
	return "", p.failAt(t, "Expected %s. Got: %s", strings.Join(expected, ""), t.quoted())
}

// parseNumber parses an integer.
func (p *parser) parseNumber(key string) (int, error) {
	t := p.peek()
	s, err := p.parseLiteral("a value for ", key)
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseInt(s, 0, 32)
	if err != nil {
		return 0, &SyntaxError{Pos: t.pos, Msg: fmt.Sprintf("%s: %v", key, err), Err: err}
	}
	return int(n), nil
}
