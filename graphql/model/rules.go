package model

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/parser"
)

var errNoValue = errors.New("the type has no such value")

// Rules contains the rules of @auth for the operations of a type; nil for operations without a rule.
type Rules struct{ Query, Add, Update, Delete, Password *Rule }

// Rule is a tree. A leaf has a Text, which is a query of the type itself, or a test of a claim in the token of the user.
type Rule struct {
	And, Or  []*Rule
	Not      *Rule
	Text     string
	Position *ast.Position
}

// rulesOf reads the directives @auth of a type and its extensions, all of which apply.
func rulesOf(list []*ast.Directive) *Rules {
	if len(list) == 0 {
		return nil
	}
	read := func(name string) (all *Rule) {
		for _, d := range list {
			switch rule := ruleOf(argument(d, name)); {
			case all == nil:
				all = rule
			case rule != nil:
				all = &Rule{And: []*Rule{all, rule}, Position: rule.Position}
			}
		}
		return all
	}
	return &Rules{Query: read("query"), Add: read("add"), Update: read("update"), Delete: read("delete"), Password: read("password")}
}

func ruleOf(v *ast.Value) *Rule {
	if v == nil {
		return nil
	}
	list := func(v *ast.Value) (rules []*Rule) {
		if v == nil {
			return nil
		}
		if v.Kind != ast.ListValue {
			return []*Rule{ruleOf(v)}
		}
		for _, c := range v.Children {
			if r := ruleOf(c.Value); r != nil {
				rules = append(rules, r)
			}
		}
		return rules
	}
	return &Rule{
		And: list(member(v, "and")), Or: list(member(v, "or")), Not: ruleOf(member(v, "not")), Text: textOf(member(v, "rule")),
		Position: v.Position,
	}
}

// checkIgnoredRules refuses @auth on types that are not stored, because rules select stored nodes. If a stored schema has such a rule, the
// custom fields that it should protect fail.
func (b *builder) checkIgnoredRules(defs ast.DefinitionList) {
	for _, def := range defs {
		if def.Directives.ForName("auth") == nil || b.byName[def.Name] != nil {
			continue
		}
		err := fmt.Errorf("type %s is not stored, so @auth cannot protect it: remove the directive from the schema", def.Name)
		b.refuse(def.Position, "%v", err)
		for _, c := range b.Customs() {
			if c.Parent.Name == def.Name || canContain(defs, c.Definition.Type.Name(), def, map[string]bool{}) {
				c.Refusal = err
			}
		}
	}
}

// canContain reports whether a value of the type called name can contain one of the type part.
func canContain(defs ast.DefinitionList, name string, part *ast.Definition, seen map[string]bool) bool {
	def := defs.ForName(name)
	if def == nil || seen[name] {
		return false
	}
	seen[name] = true
	below := slices.Clone(def.Types)
	for _, f := range def.Fields {
		if !isCustom(f) {
			below = append(below, f.Type.Name())
		}
	}
	for _, other := range defs {
		if slices.Contains(other.Interfaces, name) {
			below = append(below, other.Name)
		}
	}
	return def == part || slices.Contains(def.Interfaces, part.Name) ||
		slices.ContainsFunc(below, func(name string) bool { return canContain(defs, name, part, seen) })
}

// hostPattern matches addresses whose host is fixed, so that clients cannot choose it.
var hostPattern = regexp.MustCompile(`^https?://[^/?#$@]+([/?#]|$)`)

var placeholderPattern = regexp.MustCompile(`\$(\w+)`)

// checkHTTP checks the description of a remote endpoint. Its URL and body can only use existing arguments or fields.
func (b *builder) checkHTTP(c *Custom, mode string) {
	atRoot := c.Parent.Name == "Query" || c.Parent.Name == "Mutation"
	if methods := []string{"GET", "POST", "PUT", "PATCH", "DELETE"}; !slices.Contains(methods, c.HTTP.Method) {
		b.refuse(c.Definition.Position, "%s.%s: the method of @custom must be one of %s, not %q",
			c.Parent.Name, c.Name, strings.Join(methods, ", "), c.HTTP.Method)
	}
	if mode != "" && mode != "BATCH" && mode != "SINGLE" {
		b.refuse(c.Definition.Position, "%s.%s: the mode of @custom must be BATCH or SINGLE, not %q", c.Parent.Name, c.Name, mode)
	}
	if !hostPattern.MatchString(c.HTTP.URL) {
		b.fail(c.Definition.Position, "%s.%s: the url of @custom must begin with http:// or https:// and a host without arguments",
			c.Parent.Name, c.Name)
	}
	for _, text := range []string{c.HTTP.URL, c.HTTP.Body} {
		for _, m := range placeholderPattern.FindAllStringSubmatch(text, -1) {
			name := m[1]
			if atRoot && c.Definition.Arguments.ForName(name) == nil || !atRoot && c.Parent.Fields.ForName(name) == nil {
				b.fail(c.Definition.Position, "%s.%s: @custom uses $%s, which is not defined", c.Parent.Name, c.Name, name)
			}
		}
	}
	for _, h := range c.HTTP.SecretHeaders {
		_, key := SplitHeader(h)
		if _, ok := b.Settings.Secrets[key]; !ok {
			b.fail(c.Definition.Position, "%s.%s: add a line # Dgraph.Secret %s \"value\" for the header", c.Parent.Name, c.Name, key)
		}
	}
	if !atRoot && len(c.HTTP.Uses()) == 0 {
		b.fail(c.Definition.Position, "%s.%s: the url, body or graphql of @custom must use a field of the type that identifies a node",
			c.Parent.Name, c.Name)
	}
	isID := func(f *ast.FieldDefinition) bool {
		return f.Type.Name() == "ID" || f.Directives.ForName("id") != nil || isExternalKey(c.Parent, f)
	}
	if !atRoot && !slices.ContainsFunc(c.Parent.Fields, isID) {
		b.refuse(c.Definition.Position, "%s.%s: a type with @custom(http:) needs a field of type ID or with @id", c.Parent.Name, c.Name)
	}
	if err := checkOperation(c.HTTP.GraphQL); err != nil {
		b.refuse(c.Definition.Position, "%s.%s: the graphql of @custom is invalid: %v", c.Parent.Name, c.Name, err)
	}
	if c.HTTP.Batch && c.HTTP.GraphQL != "" && (c.HTTP.Body == "" || !placeholderPattern.MatchString(c.HTTP.GraphQL)) {
		b.fail(c.Definition.Position, "%s.%s: with the mode BATCH, graphql needs a variable for the list of nodes, and body their values",
			c.Parent.Name, c.Name)
	}
}

// checkOperation returns an error unless the operation for a GraphQL endpoint is empty, or a query or mutation with one field.
func checkOperation(text string) error {
	if text == "" {
		return nil
	}
	doc, err := parser.ParseQueryWithTokenLimit(&ast.Source{Input: text}, maxTokens)
	if err != nil {
		return errors.New(listOf(err)[0].Message) // its position is not one of the schema
	}
	if ops := doc.Operations; len(ops) == 1 && ops[0].Operation != ast.Subscription && len(ops[0].SelectionSet) == 1 {
		if _, ok := ops[0].SelectionSet[0].(*ast.Field); ok {
			return nil
		}
	}
	return errors.New("write one query or mutation with one field")
}

// Uses returns the names after $ in the URL, the body and the GraphQL operation. In the mode BATCH, the variable of the operation is
// the list of the bodies.
func (h *HTTP) Uses() (names []string) {
	texts := []string{h.URL, h.Body}
	if !h.Batch {
		texts = append(texts, h.GraphQL)
	}
	for _, text := range texts {
		for _, m := range placeholderPattern.FindAllStringSubmatch(text, -1) {
			if !slices.Contains(names, m[1]) {
				names = append(names, m[1])
			}
		}
	}
	return names
}
