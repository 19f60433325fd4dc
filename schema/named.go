package schema

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Named is a directive @named of a type: an index or constraint as Cypher has declared it. It has no effect on the data. The tokenizers of
// the predicates and the directive @unique do the work.
type Named struct {
	Name    string            `json:"name"`
	Kind    string            `json:"kind"`
	Fields  []string          `json:"fields"`
	Options map[string]string `json:"options,omitempty"`
}

// The kinds of Named.
const (
	NamedRange    = "range"
	NamedText     = "text"
	NamedPoint    = "point"
	NamedFullText = "fulltext"
	NamedVector   = "vector"
	NamedUnique   = "unique" // names the directive @unique with the same fields
)

func namedKinds() []string {
	return []string{NamedRange, NamedText, NamedPoint, NamedFullText, NamedVector, NamedUnique}
}

// Equal reports whether n and m are the same declaration.
func (n Named) Equal(m Named) bool {
	return n.Name == m.Name && n.Kind == m.Kind && slices.Equal(n.Fields, m.Fields) && maps.Equal(n.Options, m.Options)
}

// Clone returns a copy of t whose lists can be changed.
func (t *Type) Clone() *Type {
	c := *t
	c.Fields, c.Unique, c.Named = slices.Clone(t.Fields), slices.Clone(t.Unique), slices.Clone(t.Named)
	return &c
}

// AddFields adds the fields that t lacks.
func (t *Type) AddFields(fields ...string) {
	for _, f := range fields {
		if !slices.Contains(t.Fields, f) {
			t.Fields = append(t.Fields, f)
		}
	}
}

// AddNamed adds a declaration. For a constraint, it also adds the directive @unique with its fields.
func (t *Type) AddNamed(n Named) {
	t.Named = append(t.Named, n)
	if n.Kind == NamedUnique && !t.HasUnique(n.Fields) {
		t.AddFields(n.Fields...)
		t.Unique = append(t.Unique, n.Fields)
	}
}

// KeepingNamed returns u with the directives @named that its types have in s. Schema text is usually written without them, and must not
// remove the indexes and constraints of an application.
func (s Snapshot) KeepingNamed(u Update) Update {
	u.Types = slices.Clone(u.Types)
	for i, t := range u.Types {
		old, exists := s.In(&View{Namespace: t.Namespace}).Type(t.Name)
		if !exists || len(old.Named) == 0 {
			continue
		}
		u.Types[i] = t.Clone()
		for _, n := range old.Named {
			if !slices.ContainsFunc(t.Named, func(m Named) bool { return m.Name == n.Name }) {
				u.Types[i].AddNamed(n)
			}
		}
	}
	return u
}

// TypeDigest returns a hash of what a change of types depends on: all directives @named, and the whole definitions of the types for
// which isWhole returns true. types are those of one namespace, in the order of their names.
func TypeDigest(types []*Type, isWhole func(name string) bool) []byte {
	var all []byte
	for _, t := range types {
		if isWhole(t.Name) {
			all = appendString(all, string(t.AppendBinary(nil)))
		} else if len(t.Named) > 0 {
			all = appendString(all, string((&Type{Name: t.Name, Named: t.Named}).AppendBinary(nil)))
		}
	}
	sum := sha256.Sum256(all)
	return sum[:]
}

// named parses `(by_name: range(name), key: "value")`.
func (p *parser) named(def *Type) error {
	var n Named
	var err error
	if n.Name, err = p.nameBetween("(", ":"); err == nil {
		n.Kind, err = p.nameBetween("", "(")
	}
	for isLast, mark := false, ""; err == nil && !isLast; mark = "," {
		var field string
		if field, err = p.nameBetween(mark, ""); err == nil {
			n.Fields = append(n.Fields, field)
			isLast, err = p.atListEnd()
		}
	}
	if err == nil {
		err = p.namedOptions(&n)
	}
	switch {
	case err != nil:
		return fmt.Errorf("@named of type %s must be like @named(by_name: range(name)): %w", def.Name, err)
	case !slices.Contains(namedKinds(), n.Kind):
		return fmt.Errorf("@named of type %s has the kind %s: the kinds are %s", def.Name, n.Kind, strings.Join(namedKinds(), ", "))
	case slices.ContainsFunc(def.Named, func(m Named) bool { return m.Name == n.Name }):
		return fmt.Errorf("type %s has @named with %s twice", def.Name, n.Name)
	}
	def.Named = append(def.Named, n)
	return nil
}

// nameBetween parses a name with the marks before and after it, each of which may be "".
func (p *parser) nameBetween(before, after string) (string, error) {
	if before != "" {
		if err := p.expect(before); err != nil {
			return "", err
		}
	}
	it, err := p.next()
	if err != nil || it.kind != itemName {
		return "", cmp.Or(err, fmt.Errorf("expected a name, got %s", it))
	}
	if after != "" {
		err = p.expect(after)
	}
	return it.text, err
}

func (p *parser) namedOptions(n *Named) error {
	for {
		if isLast, err := p.atListEnd(); isLast || err != nil {
			return err
		}
		key, err := p.nameBetween(",", ":")
		if err != nil {
			return err
		}
		value, err := p.next()
		if err != nil || value.kind != itemString {
			return cmp.Or(err, fmt.Errorf("expected quoted text as the value of %s, got %s", key, value))
		}
		if n.Options == nil {
			n.Options = map[string]string{}
		}
		n.Options[key] = strings.ToValidUTF8(value.text, "?")
	}
}

// checkNamed returns an error if t names a constraint that it does not have.
func checkNamed(t *Type) error {
	for _, n := range t.Named {
		if t.lacksRuleOf(n) {
			return fmt.Errorf("type %s has the constraint %s, but not %s: add the directive, "+
				"or remove the constraint with DROP CONSTRAINT in Cypher",
				t.Name, n.Name, appendUnique(nil, n.Fields))
		}
	}
	return nil
}

func (t *Type) lacksRuleOf(n Named) bool { return n.Kind == NamedUnique && !t.HasUnique(n.Fields) }

// appendNamedText appends the directives @named, each after a blank. It omits the name of a constraint that the caller has removed.
func (t *Type) appendNamedText(dst []byte) []byte {
	for _, n := range t.Named {
		if t.lacksRuleOf(n) {
			continue
		}
		dst = fmt.Appendf(dst, " @named(%s: %s", appendName(nil, n.Name), n.Kind)
		dst = appendNames(dst, n.Fields)
		for _, key := range slices.Sorted(maps.Keys(n.Options)) {
			dst = fmt.Appendf(dst, `, %s: "%s"`, appendName(nil, key), n.Options[key])
		}
		dst = append(dst, ')')
	}
	return dst
}

// appendNamedBinary appends the end of the stored form of a type with @named.
func appendNamedBinary(dst []byte, list []Named) []byte {
	dst = binary.AppendUvarint(append(dst, 0), uint64(len(list)))
	for _, n := range list {
		dst = appendStrings(appendString(appendString(dst, n.Name), n.Kind), n.Fields)
		dst = binary.AppendUvarint(dst, uint64(len(n.Options)))
		for _, key := range slices.Sorted(maps.Keys(n.Options)) {
			dst = appendString(appendString(dst, key), n.Options[key])
		}
	}
	return dst
}

// named reads the result of appendNamedBinary after its first byte.
func (r *reader) named() (list []Named) {
	for range r.length() {
		n := Named{Name: r.text(), Kind: r.text(), Fields: r.texts()}
		for i := range r.length() {
			if i == 0 {
				n.Options = map[string]string{}
			}
			key := r.text()
			n.Options[key] = r.text()
		}
		list = append(list, n)
		if len(n.Fields) == 0 || !slices.Contains(namedKinds(), n.Kind) {
			r.fail("@named without fields, or of an unknown kind")
			break
		}
	}
	if len(list) == 0 {
		r.fail("@unique without fields")
	}
	return list
}
