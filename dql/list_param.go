package dql

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
)

// parseParamType parses the type of a query variable, such as int or [int!]. For a list, it returns the type of the elements.
func (p *parser) parseParamType(name *token) (typ string, isList bool, err error) {
	isList = p.accept("[")
	t := p.next()
	if t.kind != tName {
		return "", false, p.failAt(t, "Expected the type of variable %s. Got: %s", name.text, t.quoted())
	}
	if isList {
		p.accept("!") // an element is never null
		err = p.expect("]")
	}
	return t.text, isList, err
}

// declareList records a query variable whose value is a JSON array. typ is the type of its elements.
func (p *parser) declareList(name, typ, value string) error {
	elements, ok := listElements(value)
	switch {
	case typ == "float32vector" || checkParam(typ, "0") != nil:
		return fmt.Errorf("type [%s] not supported: a list has ints, floats, bools, strings or uids", typ)
	case !ok && value != "":
		return fmt.Errorf(`the value must be a JSON array of numbers, booleans or strings, such as ["a", "b"]. Got: %.80s`, value)
	}
	for _, e := range elements {
		if err := checkParam(typ, e); err != nil {
			return err
		}
	}
	if p.lists == nil {
		p.lists = map[string][]string{}
	}
	p.lists[name] = elements
	return nil
}

// listElements returns the elements of a JSON array of scalars as texts. ok is false for any other text.
func listElements(text string) (elements []string, ok bool) {
	var raw []json.RawMessage
	if !strings.HasPrefix(strings.TrimSpace(text), "[") || json.Unmarshal([]byte(text), &raw) != nil {
		return nil, false
	}
	for _, r := range raw {
		e := string(r)
		if e == "null" || bytes.ContainsAny(r[:1], "[{") || r[0] == '"' && json.Unmarshal(r, &e) != nil {
			return nil, false
		}
		elements = append(elements, e)
	}
	return elements, true
}

// parseEqParam parses a query variable as the arguments of eq. A list stands for its elements. A string never does, because its text may
// come from a user of the application.
func (p *parser) parseEqParam(f *Func) error {
	t := p.next()
	value, err := p.parseText(t)
	if err != nil {
		return err
	}
	elements, isList := p.lists[t.text]
	if !isList {
		if _, looksLikeList := listElements(value); looksLikeList {
			p.warnings = append(p.warnings, fmt.Sprintf("eq compares with the whole text of %s, although it looks like a list: "+
				"to compare with its elements, declare it as %[1]s: [string]", t.text))
		}
		elements = []string{value}
	}
	p.hasEmptyList = p.hasEmptyList || len(elements) == 0
	for _, e := range elements {
		if err := p.addArg(f, Arg{Kind: TextArg, Text: e}); err != nil {
			return err
		}
	}
	return nil
}
