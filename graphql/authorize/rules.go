package authorize

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
	"github.com/vektah/gqlparser/v2/parser"

	"dragg/dql"
	"dragg/graphql/compile"
	"dragg/graphql/model"
	"dragg/graphql/request"
)

// Rules contains the rules of @auth in a schema.
type Rules struct {
	model *model.Model
	// parser parses the queries in rules. Its schema has a query for each type, even if the API has none.
	parser *request.Parser
	tests  map[string]*claimTest // by text
}

// New returns the rules of a model, or the errors that they contain. schema must have a query for each type.
func New(m *model.Model, schema *ast.Schema) (*Rules, gqlerror.List) {
	r := &Rules{model: m, parser: &request.Parser{Schema: schema, Limits: request.DefaultLimits()}, tests: map[string]*claimTest{}}
	var errs gqlerror.List
	for _, t := range m.Types {
		if t.Rules == nil {
			continue
		}
		for _, rule := range []*model.Rule{t.Rules.Query, t.Rules.Add, t.Rules.Update, t.Rules.Delete, t.Rules.Password} {
			errs = append(errs, r.check(t, rule)...)
		}
	}
	return r, errs
}

// check returns the errors in a rule.
func (r *Rules) check(t *model.Type, rule *model.Rule) (errs gqlerror.List) {
	if rule == nil {
		return nil
	}
	fail := func(err error) gqlerror.List {
		return gqlerror.List{gqlerror.ErrorPosf(rule.Position, "type %s: @auth: %v", t.Name, err)}
	}
	for _, child := range slices.Concat(rule.And, rule.Or, []*model.Rule{rule.Not}) {
		errs = append(errs, r.check(t, child)...)
	}
	kinds := 0
	for _, given := range []bool{rule.And != nil, rule.Or != nil, rule.Not != nil, rule.Text != ""} {
		if given {
			kinds++
		}
	}
	if kinds != 1 {
		return append(errs, fail(fmt.Errorf("a rule needs one of rule, and, or, not"))...)
	}
	if rule.Text == "" {
		return errs
	}
	if !isQuery(rule.Text) {
		test, err := parseTest(rule.Text)
		if err != nil {
			return fail(err)
		}
		if test.flaw != nil && !r.model.IsStored {
			return fail(test.flaw)
		}
		r.tests[rule.Text] = test
		return errs
	}
	op, parseErrs := r.parser.Template(rule.Text)
	if len(parseErrs) > 0 {
		return fail(parseErrs)
	}
	root, ok := op.SelectionSet[0].(*ast.Field)
	if !ok || len(op.SelectionSet) != 1 || op.Operation != ast.Query || root.Name != "query"+t.Name {
		return fail(fmt.Errorf("the rule must be a query with the only field query%s", t.Name))
	}
	if err := op.CheckFilters(); err != nil && !r.model.IsStored {
		return fail(err)
	}
	return errs
}

func isQuery(rule string) bool { return strings.HasPrefix(strings.TrimSpace(rule), "query") }

// claimTest is a test such as { $ROLE: { eq: "ADMIN" } }.
type claimTest struct {
	claim, operator string
	values          []string
	objects         []string // in the form of objectText
	pattern         *regexp.Regexp
	// flaw is the reason why the test cannot work; nil if there is none. Such a test permits nobody, even if it is negated.
	flaw error
}

var claimPattern = regexp.MustCompile(`^\s*\{\s*\$(\w+)\s*:`)

func parseTest(text string) (*claimTest, error) {
	m := claimPattern.FindStringSubmatchIndex(text)
	if m == nil {
		return nil, fmt.Errorf("%q is neither a query nor a test of a claim, such as { $ROLE: { eq: \"ADMIN\" } }", text)
	}
	if t := parseObjectTest(text); t != nil {
		return t, nil
	}
	// The test has the syntax of a GraphQL object, except for the dollar sign.
	doc, err := parser.ParseQuery(&ast.Source{Input: "{ test(of: {" + text[m[2]:] + ") }"})
	if err != nil {
		return nil, err
	}
	object := doc.Operations[0].SelectionSet[0].(*ast.Field).Arguments[0].Value
	if len(object.Children) != 1 || len(object.Children[0].Value.Children) != 1 {
		return nil, fmt.Errorf("a test needs one claim with one of eq, in, regexp")
	}
	condition := object.Children[0].Value.Children[0]
	t := &claimTest{claim: object.Children[0].Name, operator: condition.Name}
	switch t.operator {
	case "eq":
		t.addValue(condition.Value)
	case "in":
		for _, c := range condition.Value.Children {
			t.addValue(c.Value)
		}
		if condition.Value.Kind != ast.ListValue || len(t.values) == 0 {
			t.flaw = fmt.Errorf("the test of $%s by in needs a list of values, such as [\"ADMIN\"], not %s", t.claim, condition.Value)
		}
	case "regexp":
		if err := t.setPattern(condition.Value); err != nil {
			return nil, err
		}
	default:
		return nil, fmt.Errorf("a claim can be tested by eq, in and regexp, not by %s", t.operator)
	}
	return t, nil
}

// addValue adds a value that the claim may have.
func (t *claimTest) addValue(v *ast.Value) {
	switch v.Kind {
	case ast.NullValue, ast.ListValue, ast.ObjectValue, ast.Variable:
		t.flaw = fmt.Errorf("the claim $%s cannot be compared with %s: use a text, a number, true or false", t.claim, v)
	case ast.FloatValue:
		t.values = append(t.values, v.Raw, numberText(v.Raw))
	default:
		t.values = append(t.values, v.Raw)
	}
}

// setPattern sets the regular expression, which may be between slashes, and then have the flag i.
func (t *claimTest) setPattern(v *ast.Value) (err error) {
	if v.Kind != ast.StringValue && v.Kind != ast.BlockValue {
		t.flaw = fmt.Errorf("the test of $%s by regexp needs a text, such as \"/^a/\", not %s", t.claim, v)
	}
	expression, hasSlash := strings.CutPrefix(v.Raw, "/")
	if inner, ok := strings.CutSuffix(expression, "/i"); ok && hasSlash {
		expression = "(?i)" + inner + "/"
	}
	t.pattern, err = regexp.Compile(strings.TrimSuffix(expression, "/"))
	return err
}

// holds applies the test to a claim. A list holds if one of its elements does.
func (t *claimTest) holds(v any) bool {
	if list, ok := v.([]any); ok {
		return slices.ContainsFunc(list, t.holds)
	}
	if _, ok := v.(map[string]any); ok && t.pattern == nil {
		return slices.Contains(t.objects, objectText(v))
	}
	text := claimText(v)
	if t.pattern != nil {
		return t.pattern.MatchString(text)
	}
	return slices.Contains(t.values, text)
}

// claimText returns a claim of a token in the form in which rules compare it. Equal numbers have the same text.
func claimText(v any) string {
	switch v := v.(type) {
	case string:
		return v
	case json.Number:
		return numberText(string(v))
	}
	return fmt.Sprint(v)
}

// numberText returns a number without exponent and trailing zeros, if possible, so that 1e3 equals 1000. It does not round whole numbers.
func numberText(text string) string {
	if !strings.ContainsAny(text, ".eE") {
		return text
	}
	f, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return text
	}
	return strconv.FormatFloat(f, 'f', -1, 64)
}

// verdict is the result of a rule for one user: a filter, or all or no nodes.
type verdict struct {
	filter *dql.Filter // nil for all or none
	none   bool
}

// Guard implements compile.Guard for one user.
type Guard struct {
	*Rules
	Claims *Claims
}

// IsLimited reports whether a type or one of its interfaces has a rule for an action.
func (r *Rules) IsLimited(action compile.Action, t *model.Type) bool {
	return slices.ContainsFunc(append([]*model.Type{t}, t.Interfaces...), func(o *model.Type) bool { return ruleFor(action, t, o) != nil })
}

// ruleFor returns the rule of owner that limits an action on the nodes of t. owner is t or one of its interfaces. If neither has a rule for
// an update or deletion, the query rule takes its place. For an interface t, its object types decide this.
func ruleFor(action compile.Action, t, owner *model.Type) *model.Rule {
	rule := ruleOf(action, owner)
	if rule == nil && (action == compile.Update || action == compile.Delete) && !t.IsAbstract() && ruleOf(action, t) == nil {
		return ruleOf(compile.Query, owner)
	}
	return rule
}

func ruleOf(action compile.Action, t *model.Type) *model.Rule {
	if t.Rules == nil {
		return nil
	}
	switch action {
	case compile.Query:
		return t.Rules.Query
	case compile.Add:
		return t.Rules.Add
	case compile.Update:
		return t.Rules.Update
	case compile.Delete:
		return t.Rules.Delete
	}
	return t.Rules.Password
}

// Filter implements compile.Guard.
func (g *Guard) Filter(c *compile.Compiler, action compile.Action, t *model.Type) (*dql.Filter, error) {
	if g.Claims.err != nil {
		return nil, compile.FailField(g.Claims.err)
	}
	v, err := g.forType(c, action, t)
	switch {
	case err != nil:
		return nil, err
	case v.none:
		return compile.None(), nil
	}
	return v.filter, nil
}

// forType returns the verdict for a type. It combines the rules of the type and of its interfaces. For an interface or union, it
// also combines the verdicts of the object types.
func (g *Guard) forType(c *compile.Compiler, action compile.Action, t *model.Type) (verdict, error) {
	all := []verdict{}
	for _, o := range append([]*model.Type{t}, t.Interfaces...) {
		if rule := ruleFor(action, t, o); rule != nil {
			v, err := g.rule(c, o, rule, false)
			if err != nil {
				return v, err
			}
			all = append(all, v)
		}
	}
	if t.IsAbstract() && slices.ContainsFunc(t.Objects, func(o *model.Type) bool { return g.IsLimited(action, o) }) {
		var members []verdict
		for _, o := range t.Objects {
			v, err := g.forType(c, action, o)
			if err != nil {
				return v, err
			}
			members = append(members, both(verdict{filter: compile.HasType(o)}, v))
		}
		all = append(all, either(members...))
	}
	return both(all...), nil
}

// rule returns the verdict of a rule, or of its negation.
func (g *Guard) rule(c *compile.Compiler, t *model.Type, rule *model.Rule, negated bool) (verdict, error) {
	list, join := rule.And, both
	switch {
	case rule.Not != nil:
		return g.rule(c, t, rule.Not, !negated)
	case rule.Text != "" && isQuery(rule.Text):
		return g.query(c, t, rule.Text, negated)
	case rule.Text != "":
		test := g.tests[rule.Text]
		v := g.Claims.values[test.claim]
		denies := test.flaw != nil || (v != nil && test.holds(v)) == negated
		return verdict{none: denies}, nil //nolint:nilerr // a rule with a flaw denies, also if it is negated
	case rule.Or != nil:
		list, join = rule.Or, either
	}
	if negated && rule.Or != nil {
		join = both
	} else if negated {
		join = either
	}
	var verdicts []verdict
	for _, child := range list {
		v, err := g.rule(c, t, child, negated)
		if err != nil {
			return v, err
		}
		verdicts = append(verdicts, v)
	}
	return join(verdicts...), nil
}

// query translates a rule that is a query.
func (g *Guard) query(c *compile.Compiler, t *model.Type, text string, negated bool) (verdict, error) {
	op, errs := g.parser.Template(text)
	if len(errs) > 0 {
		return verdict{}, errs
	}
	vars := map[string]any{}
	for _, def := range op.VariableDefinitions {
		v := g.Claims.values[def.Variable]
		if v == nil && def.DefaultValue == nil { // a condition with null would permit everything
			return verdict{none: true}, nil
		}
		if v != nil {
			vars[def.Variable] = claimValue(def.Type, v)
		}
	}
	bound, errs := g.parser.Parse(request.Request{Query: text, Variables: vars})
	if len(errs) > 0 || bound.CheckFilters() != nil { // the claim has another type than the variable, or a filter lacks a condition
		return verdict{none: true}, nil
	}
	f, err := c.Rule(bound, t)
	if err != nil {
		return verdict{}, err
	}
	switch {
	case f == nil:
		return verdict{none: negated}, nil
	case negated:
		return verdict{filter: compile.Not(f)}, nil
	}
	return verdict{filter: f}, nil
}

// claimValue converts a claim to the type of a variable.
func claimValue(t *ast.Type, v any) any {
	if list, ok := v.([]any); ok && t.Elem != nil {
		out := make([]any, len(list))
		for i, x := range list {
			out[i] = claimValue(t.Elem, x)
		}
		return out
	}
	if t.NamedType == "String" || t.NamedType == "ID" {
		return claimText(v)
	}
	if n, ok := v.(json.Number); ok {
		return json.Number(numberText(string(n)))
	}
	return v
}

// both returns the verdict that permits what all of the given ones permit.
func both(list ...verdict) verdict {
	var filters []*dql.Filter
	for _, v := range list {
		if v.none {
			return v
		}
		filters = append(filters, v.filter)
	}
	return verdict{filter: compile.And(filters...)}
}

// either returns the verdict that permits what one of the given ones permits.
func either(list ...verdict) verdict {
	var filters []*dql.Filter
	for _, v := range list {
		switch {
		case v.none:
		case v.filter == nil:
			return verdict{}
		default:
			filters = append(filters, v.filter)
		}
	}
	if len(filters) == 0 {
		return verdict{none: true}
	}
	return verdict{filter: compile.Or(filters...)}
}
