package model

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
	"dragg/schema/tok"
)

// SplitHeader splits "X-Key:KEY" into the name of the header to send and the name of its value, which is a secret of the schema or
// a header of the client. Without a colon, both names are the same.
func SplitHeader(text string) (header, value string) {
	header, value, ok := strings.Cut(text, ":")
	if !ok {
		return header, header
	}
	return strings.TrimSpace(header), strings.TrimSpace(value)
}

// Update returns the predicates and types in which the data is stored. If @dgraph names a predicate that exists in current with the
// same type, the predicate keeps its directives, because other programs may need them. Other predicates keep the directives that the
// GraphQL schema in current has not caused.
func (m *Model) Update(ns graph.Namespace, current schema.Snapshot) (u schema.Update, err error) {
	preds, stored := map[string]*schema.Predicate{}, map[*Type]*schema.Type{}
	define := func(f *Field) error {
		def := preds[f.Predicate]
		if def == nil {
			def = &schema.Predicate{Name: graph.Predicate{Namespace: ns, Name: f.Predicate}, Type: f.Stored}
			if old, ok := current.Predicate(def.Name); ok && f.Named && old.Type == f.Stored {
				def.Index, def.Reverse, def.Count, def.Lang, def.CRDT = slices.Clone(old.Index), old.Reverse, old.Count, old.Lang, old.CRDT
				def.Upsert, def.Unique, def.NoConflict = old.Upsert, old.Unique, old.NoConflict
			}
			preds[f.Predicate] = def
			u.Predicates = append(u.Predicates, def)
		}
		if old, ok := current.Predicate(def.Name); ok && old.Type == f.Stored && keepsList(old, f) {
			def.List, def.Reverse = true, def.Reverse || old.Reverse
		}
		return extend(def, f)
	}
	defer func() {
		caused := causedBy(ns, current)
		for _, def := range u.Predicates {
			if old, ok := current.Predicate(def.Name); ok && old.Type == def.Type && old.List == def.List {
				keepAdded(def, old, caused)
			}
			sortIndex(def, current)
		}
		u.Predicates = append(u.Predicates, withoutOwns(preds, current, caused)...)
		own := &schema.View{Namespace: ns}
		for _, t := range u.Types {
			keepAddedUnique(t, current.In(own), caused.In(own))
		}
	}()
	for _, t := range m.Types {
		if t.IsUnion() {
			continue
		}
		typ := &schema.Type{Name: t.StoredName, Namespace: ns}
		for _, f := range append(slices.Clip(t.Fields), t.Secret) {
			if f == nil {
				continue
			}
			if err := define(f); err != nil {
				return u, err
			}
			if !f.Reverse && !slices.Contains(typ.Fields, f.Predicate) {
				typ.Fields = append(typ.Fields, f.Predicate)
			}
		}
		u.Types, stored[t] = append(u.Types, typ), typ
	}
	for _, t := range m.Types { // when the predicates have the indexes of all their fields
		defineUnique(t, stored[t], preds)
	}
	return u, nil
}

// causedBy returns the predicates that the GraphQL schema in current would define in an empty database.
func causedBy(ns graph.Namespace, current schema.Snapshot) (caused schema.Snapshot) {
	if m, errs := ParseStored(current.GraphQL(ns).GraphQLText()); len(errs) == 0 {
		if u, err := m.Update(ns, caused); err == nil {
			return caused.With(u)
		}
	}
	return caused
}

// keepAdded gives def the indexes and directives of old that the query language has added to those in caused.
func keepAdded(def, old *schema.Predicate, caused schema.Snapshot) {
	before, ok := caused.Predicate(def.Name)
	if !ok {
		before = &schema.Predicate{}
	}
	def.Count, def.CRDT, def.Unique = old.Count, old.CRDT, old.Unique
	def.Lang = def.Lang || old.Lang && !before.Lang
	def.Reverse = def.Reverse || old.Reverse && !before.Reverse
	def.Owns = def.Owns || old.Owns && !before.Owns
	def.Upsert = def.Upsert || old.Upsert && (!before.Upsert || old.Unique)
	def.NoConflict = old.NoConflict && !def.Upsert
	if def.Vector == nil && before.Vector == nil {
		def.Vector = old.Vector
	}
	needsIndex := def.Unique || def.Upsert && len(def.Index) == 0
	for _, t := range old.Index {
		isSame := func(o tok.Tokenizer) bool { return o.Name() == t.Name() }
		isReplaced := slices.ContainsFunc(def.Index, func(o tok.Tokenizer) bool { return isSame(o) || o.Sortable() && t.Sortable() })
		if !isReplaced && (needsIndex || !slices.ContainsFunc(before.Index, isSame)) {
			def.Index = append(def.Index, t)
		}
	}
}

// WithCommonPredicates returns the text of the schema, in which @dgraph specifies one predicate for each field that the types of an
// interface would otherwise store in several ones, because some inherit it from another interface. Filters of an interface need a single
// one. Predicates of the types in current do not change, even if there are several of them, because they may contain data.
func (m *Model) WithCommonPredicates(ns graph.Namespace, current schema.Snapshot) string {
	current = current.In(&schema.View{Namespace: ns})
	canChange := func(f *Field) bool {
		return f.Owner.IsInterface() && !f.Named && !slices.ContainsFunc(f.Owner.Objects, func(o *Type) bool {
			return slices.Contains(current.FieldsOf(o.StoredName), f.Predicate)
		})
	}
	for _, t := range m.Types {
		if !t.IsInterface() {
			continue
		}
		for _, f := range t.Fields {
			for _, o := range t.Objects {
				other := o.Field(f.Name)
				switch {
				case other == nil || other.Predicate == f.Predicate:
				case canChange(f):
					return withDirective(m.Text, f.Definition.Type, fmt.Sprintf("@dgraph(pred: %q)", other.Predicate))
				case canChange(other):
					return withDirective(m.Text, other.Definition.Type, fmt.Sprintf("@dgraph(pred: %q)", f.Predicate))
				}
			}
		}
	}
	return m.Text
}

// withDirective inserts a directive after the type of a field.
func withDirective(text string, typ *ast.Type, directive string) string {
	runes := []rune(text)
	end := typ.Position.Start
	for rest := len(typ.String()); rest > 0 && end < len(runes); end++ {
		if !unicode.IsSpace(runes[end]) && runes[end] != ',' {
			rest--
		}
	}
	return string(runes[:end]) + " " + directive + string(runes[end:])
}

// sortIndex sorts the indexes by name, unless the existing predicate has the same indexes in another order.
func sortIndex(def *schema.Predicate, current schema.Snapshot) {
	slices.SortFunc(def.Index, byName)
	if old, ok := current.Predicate(def.Name); ok {
		sorted := slices.SortedFunc(slices.Values(old.Index), byName)
		if slices.EqualFunc(sorted, def.Index, func(a, b tok.Tokenizer) bool { return a.Name() == b.Name() }) {
			def.Index = old.Index
		}
	}
}

func byName(a, b tok.Tokenizer) int { return strings.Compare(a.Name(), b.Name()) }

// keepsList reports whether an existing list remains one, even if f has a single value. With @dgraph, other programs may need the list.
// Version 0.1 also used lists for single edges if another field contained their reverse edges.
func keepsList(old *schema.Predicate, f *Field) bool {
	return old.List && (f.Named && !f.Reverse || f.Target != nil && old.Reverse)
}

// extend adds what a field needs to the definition of its predicate.
func extend(def *schema.Predicate, f *Field) error {
	def.Lang = def.Lang || len(f.Langs) > 0
	def.Upsert = def.Upsert || f.XID
	def.Owns = def.Owns || f.Owns()
	if f.Reverse {
		def.Reverse, def.Type = true, types.UID
		return nil
	}
	def.List = def.List || f.List && f.Vector == nil
	if f.Vector != nil && f.Vector.Index != "" {
		index, err := f.Vector.parseIndex()
		if err != nil {
			return err
		}
		def.Vector = index
	}
	for _, name := range f.Search {
		t, ok := tok.Lookup(tokenizer(name))
		if ok && !slices.ContainsFunc(def.Index, func(o tok.Tokenizer) bool { return o.Name() == t.Name() }) {
			def.Index = append(def.Index, t)
		}
	}
	return nil
}

// parseIndex parses the definition of the index. Its options are sorted by key.
func (v *Vector) parseIndex() (*schema.VectorIndex, error) {
	parsed, err := schema.Parse("x: float32vector @index(" + bareOption.ReplaceAllString(v.Index, `: "$1"`) + ") .")
	if syntax, ok := errors.AsType[*schema.SyntaxError](err); ok {
		return nil, syntax.Err // its position is not one of the GraphQL schema
	}
	if err != nil {
		return nil, err
	}
	index := parsed.Predicates[0].Vector
	slices.SortFunc(index.Options, func(a, b schema.Option) int { return strings.Compare(a.Key, b.Key) })
	return index, nil
}

// tokenizer returns the name of the index for an argument of @search.
func tokenizer(search string) string {
	switch search {
	case "int64":
		return tok.Int
	case "regexp":
		return tok.Trigram
	case "point", "polygon", "multiPolygon":
		return tok.Geo
	}
	return search
}

// bareOption matches the value of an option without quotes, as in `hnsw(metric: euclidean)`.
var bareOption = regexp.MustCompile(`:\s*([\w.]+)`)
