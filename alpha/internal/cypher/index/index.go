// Package index presents the schema as the indexes and constraints of Cypher, and derives the changes that their commands need.
//
// An index of Cypher has a name and covers one label. A tokenizer has no name and covers the whole predicate. So the type of the label
// keeps the declaration (schema.Named), and several declarations share a tokenizer. The tokenizers and directives @unique that no
// declaration explains appear with names such as name(exact). All functions are pure.
package index

import (
	"cmp"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/schema"
	"dragg/schema/tok"
)

// Lookup is the kind of the two indexes for labels and types, which always exist.
const Lookup = "lookup"

// Index is an index, or a uniqueness constraint with its index.
type Index struct {
	// Named has the name as Cypher writes it. Its fields are predicates, or the stored keys of relationships.
	schema.Named
	// Labels contains the labels or types in ascending order. It is nil if the index covers all.
	Labels             []string
	IsForRelationships bool

	tokenizer    string // set for a tokenizer without a declaration
	isUndeclared bool
}

// IsConstraint reports whether x is a constraint.
func (x *Index) IsConstraint() bool { return x.Kind == schema.NamedUnique }

// IsDeclared reports whether a command of Cypher has created x.
func (x *Index) IsDeclared() bool { return !x.isUndeclared }

// Keys returns the keys of the properties.
func (x *Index) Keys() (keys []string) {
	for _, f := range x.Fields {
		keys = append(keys, storedname.Name(f))
	}
	return keys
}

// Declared returns the indexes and constraints that have names, in the order of these.
func Declared(s schema.Snapshot) (list []*Index) {
	for _, t := range s.Types() {
		label := storedname.Name(t.Name)
		for _, n := range t.Named {
			n.Name = storedname.Name(n.Name)
			if i := slices.IndexFunc(list, func(x *Index) bool { return x.Kind == schema.NamedFullText && x.Equal(n) }); i >= 0 {
				list[i].Labels = append(list[i].Labels, label)
				slices.Sort(list[i].Labels)
				continue
			}
			list = append(list, &Index{Named: n, Labels: []string{label}, IsForRelationships: t.Name == typeName(label, true)})
		}
	}
	return sortedByName(list)
}

// typeName returns the name of the type that keeps the declarations for a label, or for a type of relationships.
func typeName(label string, isForRelationships bool) string {
	if isForRelationships {
		return storedname.Of(label) + storedname.EdgeSuffix
	}
	return storedname.Of(label)
}

func sortedByName(list []*Index) []*Index {
	slices.SortStableFunc(list, func(a, b *Index) int { return cmp.Compare(a.Name, b.Name) })
	return list
}

// All returns all indexes and constraints in the order of their names.
func All(s schema.Snapshot) []*Index {
	declared := Declared(s)
	list := append(slices.Clone(declared), // tools know the names that these two have in Neo4j
		&Index{Named: schema.Named{Name: "index_343aff4e", Kind: Lookup}},
		&Index{Named: schema.Named{Name: "index_f7700477", Kind: Lookup}, IsForRelationships: true})
	addUnique := func(prefix string, labels, fields []string) {
		n := schema.Named{Name: prefix + "@unique(" + strings.Join(fields, ", ") + ")", Kind: schema.NamedUnique, Fields: fields}
		if x := (&Index{Named: n, Labels: labels, isUndeclared: true}); !slices.ContainsFunc(declared, x.isLike) {
			list = append(list, x)
		}
	}
	for _, p := range s.Predicates() {
		if schema.IsReserved(p.Name.Name) {
			continue
		}
		if p.Unique {
			addUnique("", nil, []string{p.Name.Name})
		}
		for _, name := range tokenizersOf(p) {
			if !isUsed(declared, p, name) {
				n := schema.Named{Name: p.Name.Name + "(" + name + ")", Kind: kindOf(name), Fields: []string{p.Name.Name}}
				list = append(list, &Index{Named: n, tokenizer: name, isUndeclared: true})
			}
		}
	}
	for _, t := range s.Types() {
		for i := 0; i < len(t.Unique) && !schema.IsReserved(t.Name); i++ {
			addUnique(t.Name+" ", []string{storedname.Name(t.Name)}, t.Unique[i])
		}
	}
	return sortedByName(list)
}

// covers reports whether x and y are for the same labels and properties.
func (x *Index) covers(y *Index) bool {
	ignoresOrder := x.Kind == y.Kind && (x.IsConstraint() || x.Kind == schema.NamedFullText)
	return x.IsForRelationships == y.IsForRelationships && slices.Equal(x.Labels, y.Labels) &&
		(slices.Equal(x.Fields, y.Fields) || ignoresOrder && isSameSet(x.Fields, y.Fields))
}

func (x *Index) isLike(y *Index) bool { return x.Kind == y.Kind && x.covers(y) }

// hnsw stands for the vector index among the tokenizers of a predicate.
const hnsw = "hnsw"

func tokenizersOf(p *schema.Predicate) []string {
	names := p.TokenizerNames()
	if p.Vector != nil {
		names[len(names)-1] = hnsw
	}
	return names
}

// kindOf returns the nearest kind of index for a tokenizer.
func kindOf(tokenizer string) string {
	switch tokenizer {
	case tok.Term, tok.FullText, tok.Search, tok.Ngram:
		return schema.NamedFullText
	case tok.Trigram:
		return schema.NamedText
	case tok.Geo:
		return schema.NamedPoint
	case hnsw:
		return schema.NamedVector
	}
	return schema.NamedRange
}

// isUsed reports whether one of some indexes uses a tokenizer of a predicate.
func isUsed(list []*Index, p *schema.Predicate, tokenizer string) bool {
	return slices.ContainsFunc(list, func(x *Index) bool { return slices.Contains(x.Fields, p.Name.Name) && x.Tokenizer(p) == tokenizer })
}

// Tokenizer returns the tokenizer that x needs in one of its predicates, or "" if none fits.
func (x *Index) Tokenizer(p *schema.Predicate) string {
	isAny := p.Type == types.Any
	switch {
	case x.tokenizer != "" || x.IsForRelationships:
		return x.tokenizer
	case x.Kind == schema.NamedVector && (isAny || p.Type == types.Vector && !p.List):
		return hnsw
	case x.Kind == schema.NamedFullText && (isAny || p.Type == types.String):
		if x.Options[Analyzer] == English {
			return tok.FullText
		}
		return tok.Term
	case x.Kind == schema.NamedVector, x.Kind == schema.NamedFullText:
		return ""
	}
	for _, k := range p.Index {
		if k.Sortable() || x.IsConstraint() && k.Name() == tok.Hash {
			return k.Name()
		}
	}
	return map[types.ID]string{
		types.Any: tok.Value, types.String: tok.Exact, types.Int: tok.Int, types.Float: tok.Float, types.BigFloat: tok.BigFloat,
		types.Bool: tok.Bool, types.DateTime: tok.Hour, types.Geo: tok.Geo,
	}[p.Type]
}

// The states of an index.
const (
	Online     = "ONLINE"
	Populating = "POPULATING"
	Failed     = "FAILED"
)

// State returns the state of x, and the reason for Failed. A change through DQL can remove what an index needs.
func (x *Index) State(s schema.Snapshot) (state, reason string) {
	state = Online
	for i := 0; i < len(x.Fields) && !x.IsForRelationships; i++ {
		p, exists := s.Attr(x.Fields[i], false)
		if !exists {
			return Failed, "the predicate " + x.Fields[i] + " was dropped: drop the index, and create it again"
		}
		name := x.Tokenizer(p)
		k, isBuilt := p.Tokenizer(name)
		switch {
		case k != nil && !isBuilt:
			state = Populating
		case name == "" && x.isSearch(), name != "" && !x.IsConstraint() && !slices.Contains(tokenizersOf(p), name):
			return Failed, "the predicate " + x.Fields[i] + " has lost its index or its type: drop the index, and create it again"
		}
	}
	return state, ""
}

// isSearch reports whether statements name x to search with it. The other indexes change only the speed.
func (x *Index) isSearch() bool {
	return x.Kind == schema.NamedVector || x.Kind == schema.NamedFullText
}
