package schema

import (
	"fmt"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// UniqueRule is a directive @unique of a type: no two graph nodes of the type have the same values in all of the fields.
type UniqueRule struct {
	Type   *Type
	Fields []string
}

// String returns the rule as messages name it.
func (r UniqueRule) String() string {
	return fmt.Sprintf("%s of type %s", appendUnique(nil, r.Fields), r.Type.Name)
}

// Predicate returns the predicate called name in the namespace of the rule.
func (r UniqueRule) Predicate(name string) graph.Predicate {
	return graph.Predicate{Namespace: r.Type.Namespace, Name: name}
}

// Predicates returns the predicates on which the rule depends: its fields, and then the type predicate.
func (r UniqueRule) Predicates() []graph.Predicate {
	var all []graph.Predicate
	for _, f := range r.Fields {
		all = append(all, r.Predicate(f))
	}
	return append(all, r.Predicate(TypePredicate))
}

// UniqueRules returns the rules of t.
func (t *Type) UniqueRules() []UniqueRule {
	var rules []UniqueRule
	for _, fields := range t.Unique {
		rules = append(rules, UniqueRule{t, fields})
	}
	return rules
}

// HasUnique reports whether t has a rule with the given fields, in any order.
func (t *Type) HasUnique(fields []string) bool {
	return slices.ContainsFunc(t.Unique, func(own []string) bool { return len(own) == len(fields) && containsAll(own, fields) })
}

func containsAll(list, names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(list, name) })
}

// UniqueRulesOf returns the rules that depend on p, sorted by type. A view has no effect. The caller must not modify the result.
func (s Snapshot) UniqueRulesOf(p graph.Predicate) []UniqueRule { return s.rules[p] }

// HasUniqueRules reports whether any type has @unique.
func (s Snapshot) HasUniqueRules() bool { return len(s.rules) > 0 }

func indexRules(all map[graph.Predicate]*Type) map[graph.Predicate][]UniqueRule {
	index := map[graph.Predicate][]UniqueRule{}
	for _, t := range all {
		for _, r := range t.UniqueRules() {
			for _, p := range r.Predicates() {
				index[p] = append(index[p], r)
			}
		}
	}
	for _, rules := range index {
		slices.SortStableFunc(rules, func(a, b UniqueRule) int { return strings.Compare(a.Type.Name, b.Type.Name) })
	}
	return index
}

// UniqueFields returns the definitions of the fields of a rule, or an error if one is missing or unsuitable. A view has no effect.
func (s Snapshot) UniqueFields(r UniqueRule) ([]*Predicate, error) {
	defs := make([]*Predicate, len(r.Fields))
	for i, name := range r.Fields {
		p := s.predicates[r.Predicate(name)]
		if p == nil {
			return nil, fmt.Errorf("%s needs the predicate %s: define it, or remove the directive first", r, name)
		}
		if err := r.CheckField(p); err != nil {
			return nil, err
		}
		defs[i] = p
	}
	return defs, nil
}

// CheckField returns an error if p is unsuitable as a field of r.
func (r UniqueRule) CheckField(p *Predicate) error {
	if p.List || p.CRDT != LastWriterWins || !p.IsUID() && p.Type != types.Bool && !types.Comparable(p.Type) {
		return fmt.Errorf("%s needs a single text, number, time, bool or uid without @crdt in %s: change the predicate or the directive",
			r, p.Name.Name)
	}
	return nil
}

// CheckUniqueRule returns an error unless the fields of a rule are suitable, and an index finds the graph nodes with given values.
func (s Snapshot) CheckUniqueRule(r UniqueRule) error {
	defs, err := s.UniqueFields(r)
	if err == nil && !slices.ContainsFunc(defs, func(p *Predicate) bool { return p.Reverse || slices.ContainsFunc(p.Index, FindsValues) }) {
		err = fmt.Errorf("%s needs an index to find duplicates: give one of its predicates @reverse, or an index such as exact, hash or int", r)
	}
	return err
}

// FindsValues reports whether eq can use an index. Trigrams do not suffice.
func FindsValues(t tok.Tokenizer) bool {
	if t.Type() == types.Any {
		return t.Name() == tok.Value
	}
	return t.Name() != tok.Trigram && t.Name() != tok.Geo
}

// EqArgument returns the argument with which eq finds a value that has the type of p. Values that @unique forbids together have the same.
func (p *Predicate) EqArgument(v types.Value) string {
	if p.Type == types.Any {
		return tok.Argument(v)
	}
	return v.Text()
}

// typeDirectives parses the directives of a type and the opening brace.
func (p *parser) typeDirectives(def *Type) error {
	for {
		it, err := p.next()
		switch {
		case err != nil || it.is("{"):
			return err
		case !it.is("@"):
			return fmt.Errorf("expected { after type %s, got %s", def.Name, it)
		}
		if it, err = p.next(); err != nil {
			return err
		}
		switch {
		case it.kind == itemName && it.text == "unique":
			err = p.unique(def)
		case it.kind == itemName && it.text == "named":
			err = p.named(def)
		default:
			err = fmt.Errorf(`a type has no directives except @unique and @named; to drop it, send {"drop_op": "TYPE", "drop_value": %q}`, def.Name)
		}
		if err != nil {
			return err
		}
	}
}

// unique parses "(room, day)".
func (p *parser) unique(def *Type) error {
	if err := p.expect("("); err != nil {
		return fmt.Errorf("@unique of type %s needs fields, as in @unique(a, b): %w", def.Name, err)
	}
	var fields []string
	for {
		it, err := p.next()
		switch {
		case err != nil:
			return err
		case it.kind != itemName:
			return fmt.Errorf("@unique of type %s: expected a field, got %s", def.Name, it)
		case slices.Contains(fields, it.text):
			return fmt.Errorf("@unique of type %s lists %s twice", def.Name, it.text)
		case strings.HasPrefix(it.text, "~") || IsReserved(it.text):
			return fmt.Errorf("@unique of type %s cannot list %s, which is a reverse edge or reserved", def.Name, it.text)
		}
		fields = append(fields, it.text)
		last, err := p.atListEnd()
		if err != nil {
			return err
		}
		if last {
			break
		}
		if err := p.expect(","); err != nil {
			return err
		}
	}
	if def.HasUnique(fields) {
		return fmt.Errorf("type %s has %s twice", def.Name, appendUnique(nil, fields))
	}
	def.Unique = append(def.Unique, fields)
	return nil
}

// checkUniqueFields returns an error if @unique names a predicate that the type does not list.
func checkUniqueFields(t *Type) error {
	for _, r := range t.UniqueRules() {
		for _, f := range r.Fields {
			if !slices.Contains(t.Fields, f) {
				return fmt.Errorf("%s lists %s, which is not a field: add it to the type", r, f)
			}
		}
	}
	return checkNamed(t)
}

// appendUnique appends the directive with the given fields.
func appendUnique(dst []byte, fields []string) []byte {
	return appendNames(append(dst, "@unique"...), fields)
}

// appendNames appends a list in parentheses.
func appendNames(dst []byte, fields []string) []byte {
	dst = append(dst, '(')
	for i, f := range fields {
		if i > 0 {
			dst = append(dst, ", "...)
		}
		dst = appendName(dst, f)
	}
	return append(dst, ')')
}
