package survey

import (
	"cmp"
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// usage describes the statements of one predicate.
type usage struct {
	name string
	naming
	def *schema.Predicate
	// exists is set if def is the definition in the database, and isDefined if Decide has chosen it.
	exists, isDefined bool
	isUsed            bool
	refusal           error
	parts             map[string]*usage // predicates for some of the statements, by the end of their names

	comparisons
	types                 uint32 // a bit for the type of each value
	langs                 map[string]bool
	hasPlain              bool // whether a value has no language
	hasEdges, isConverted bool
	hasFacets             bool // whether an edge has facets
	quoted                quotedValues
	needsBigFloat         bool // whether a float would round one of the numbers
	list                  listCheck
}

// comparisons contains the series of a predicate.
type comparisons struct {
	values, edges multiplicity
	parallel      series // edges between the same graph nodes with different facets
	owners        series // graph nodes with the same value of a predicate with @unique
}

// multiplicity finds out whether a graph node has several values, or several edges.
type multiplicity struct {
	isList bool // whether a statement is written as an element of a list
	series
}

// quotedValues finds out whether all values are numbers, or all are times, in quotes in JSON.
type quotedValues struct{ hasNoNumber, hasNoTime bool }

func (q *quotedValues) add(st *record.Statement, isConverted bool) {
	if !st.Value.Type().IsString() || st.Origin == nquad.FromRDF || isConverted {
		*q = quotedValues{true, true}
	}
	if !q.hasNoNumber {
		_, ok := cell.Number(st.Value.Str(), '.', false)
		q.hasNoNumber = !ok
	}
	if !q.hasNoTime {
		_, ok := cell.ISOTime(st.Value.Str())
		q.hasNoTime = !ok
	}
}

func (u *usage) setPart(suffix string, part *usage) {
	if u.parts == nil {
		u.parts = map[string]*usage{}
	}
	u.parts[suffix] = part
}

func (u *usage) add(st *record.Statement, isConverted bool, seed maphash.Seed, all *repeats) {
	u.isUsed, u.isConverted = true, u.isConverted || isConverted
	m, hashOf := &u.values, func(n nquad.Node) uint64 { return maphash.String(seed, n.Name) + uint64(n.Kind) }
	if st.HasValue() {
		u.addValue(st)
	} else {
		m, u.hasEdges = &u.edges, true
		if u.hasFacets = u.hasFacets || len(st.Facets) > 0; u.hasFacets { // an edge without facets also replaces those of an earlier one
			all.add(&u.parallel, hashOf(st.Subject)*31+hashOf(st.Object), hashFacets(st.Facets, seed))
		}
	}
	m.isList = m.isList || st.Origin == nquad.FromArray || st.Origin == nquad.FromRDF && !st.HasValue() && !u.exists
	if u.exists && u.def.List || !u.exists && (m.isList || m.hasRepeat) {
		return
	}
	if record.IsAnonymous(st.Subject) && st.Origin == nquad.FromObject {
		return // only a list can repeat the predicate, and that of a large object spans several records
	}
	if st.HasValue() {
		all.add(&m.series, hashOf(st.Subject)*31+maphash.String(seed, st.Lang), maphash.Comparable(seed, types.Fingerprint(st.Value)))
	} else {
		all.add(&m.series, hashOf(st.Subject), hashOf(st.Object))
	}
}

func hashFacets(facets []graph.Facet, seed maphash.Seed) (hash uint64) {
	for _, f := range facets {
		hash += maphash.String(seed, f.Key) * (types.Fingerprint(f.Value) | 1)
	}
	return hash
}

func (u *usage) addValue(st *record.Statement) {
	if st.Origin == nquad.FromArray && len(st.Facets) == 0 {
		u.list.add(st)
	}
	if u.exists {
		return
	}
	v := st.Value
	u.types |= 1 << v.Type()
	u.quoted.add(st, u.isConverted)
	if u.hasPlain = u.hasPlain || st.Lang == ""; st.Lang != "" && !u.langs[st.Lang] {
		if u.langs == nil {
			u.langs = map[string]bool{}
		}
		u.langs[strings.Clone(st.Lang)] = true
	}
	const exactInts = 1 << 53
	switch {
	case v.Type() == types.Int:
		u.needsBigFloat = u.needsBigFloat || v.Int() > exactInts || v.Int() < -exactInts
	case st.Digits != "" && st.Origin != nquad.FromRDF && !types.IsLossless(types.OfString(st.Digits), v):
		u.types |= 1 << types.BigFloat
	}
}

// decide chooses the definition of a new predicate, and reports what a predicate cannot keep.
func (s *Survey) decide(u *usage, out *Result) {
	notes := s.cfg.Notes.About("", u.name)
	if u.owners.replaced > 0 {
		out.Duplicated = append(out.Duplicated, u.name)
	}
	keepsAll := s.cfg.ParallelEdges && (!u.exists || u.def.List)
	if n := u.parallel.replaced; n > 0 && !keepsAll {
		s.cfg.Notes.Lost("%s: at least %d edges connect the same nodes as another one, with other facets; only the last one remains, "+
			"unless a list is loaded with --parallel-edges", u.name, n)
	}
	if u.list.hasRepeats || u.list.isUnordered || u.list.hasSeveral && !u.exists && !u.isConverted {
		notes.Lost("%s: a list keeps neither the order nor the repetitions of its elements; for vectors, define it as float32vector", u.name)
	}
	values, edges := u.values.replaced, u.edges.replaced
	if u.exists {
		if values+edges > 0 && (u.values.isList || u.edges.isList) {
			out.Overwritten = append(out.Overwritten, u.name)
		}
		if values+edges > 0 {
			s.cfg.Notes.Lost("%s is no list, so later statements replace %d earlier ones of the same node", u.name, values+edges)
		}
		return
	}
	target := u
	if u.hasEdges {
		u.define(types.UID, u.edges.isList || edges > 0 || keepsAll)
		if u.def.Reverse = u.isConverted; u.types == 0 {
			return
		}
		target = s.newPart(u, valuesSuffix)
		notes.Add("%s has both edges and values; the values are stored in %s", u.name, target.name)
	}
	typ, isList := u.widestType(), u.values.isList || values > 0
	if typ == types.String && u.types&^(1<<types.String|1<<types.Default) != 0 {
		s.cfg.Notes.Add("%s has values of the types %s, so it stores all as text", target.name, u.typeNames())
	} else if isList && (typ == types.Bool || typ == types.Password || typ == types.Any) {
		notes.Add("%s has several values for a node, and there are no lists of %s, so it stores them as text", target.name, typ)
		typ = types.String
	}
	if u.types != 0 && !u.quoted.hasNoNumber && u.name != s.cfg.KeyPredicate {
		notes.Guess("%s has only numbers in quotes, so it stores and sorts them as text; for numbers, give it a type with --schema", target.name)
	} else if u.types != 0 && !u.quoted.hasNoTime {
		notes.Guess("%s has only dates in quotes, so it stores them as text; --schema can give it the type datetime", target.name)
	}
	if len(u.langs) > 0 && isList {
		for lang := range u.langs {
			s.newPart(target, lang).define(types.String, true)
		}
		notes.Add("%s has several values in one language, so each language has a list of its own, such as %[1]s.%s",
			target.name, slices.Min(slices.Collect(maps.Keys(u.langs))))
		if !u.hasPlain {
			return
		}
	}
	target.define(typ, isList)
	target.def.Lang = len(u.langs) > 0 && !isList
}

func (u *usage) define(typ types.ID, isList bool) {
	u.def.Type, u.def.List, u.isDefined = typ, isList, true
}

// newPart returns a new predicate for some of the statements of u.
func (s *Survey) newPart(u *usage, suffix string) *usage {
	if part := u.parts[suffix]; part != nil && part != u {
		return part
	}
	name := u.name + "." + suffix
	for s.usages[name] != nil || s.cfg.Predicates[name] != nil {
		name += "_"
	}
	part := &usage{name: name, def: &schema.Predicate{Name: graph.Pred(name)}, isUsed: true}
	s.usages[name] = part
	u.setPart(suffix, part)
	return part
}

// widestType returns the narrowest type that keeps all values.
func (u *usage) widestType() types.ID {
	const numbers = 1<<types.Int | 1<<types.Float | 1<<types.BigFloat
	if u.types >= 1<<types.List && len(u.langs) == 0 {
		return types.Any
	}
	for typ := types.Default; typ.Valid() && len(u.langs) == 0; typ++ {
		if u.types == 1<<typ {
			return typ
		}
	}
	switch {
	case u.types&^numbers != 0 || len(u.langs) > 0: // only a text can have a language
		return types.String
	case u.needsBigFloat || u.types&(1<<types.BigFloat) != 0:
		return types.BigFloat
	}
	return types.Float
}

func (u *usage) typeNames() string {
	var names []string
	for typ := types.Default; typ.Valid(); typ++ {
		if u.types&(1<<typ) != 0 {
			names = append(names, cmp.Or(map[types.ID]string{types.Default: "string"}[typ], typ.String()))
		}
	}
	return strings.Join(slices.Compact(names), ", ")
}

// listCheck finds arrays that are more than a set: they repeat an element, or have numbers that do not ascend.
type listCheck struct {
	subject                 nquad.Node
	seen                    map[uint64]bool
	previous                float64
	hasRepeats, isUnordered bool
	hasSeveral              bool // whether an array has more than one element
	isSet                   bool // whether the order of the current array has no meaning
}

func (c *listCheck) add(st *record.Statement) {
	if c.hasRepeats || c.isUnordered || c.isSet {
		return
	}
	if c.subject != st.Subject {
		c.subject, c.seen = st.Subject, map[uint64]bool{}
	}
	if t := st.Value.Type(); t == types.Int || t == types.Float {
		number, _ := types.Convert(st.Value, types.Float)
		c.isUnordered, c.previous = len(c.seen) > 0 && number.Float() < c.previous, number.Float()
	}
	hash := types.Fingerprint(st.Value)
	c.hasSeveral = c.hasSeveral || len(c.seen) > 0
	c.hasRepeats, c.seen[hash] = c.seen[hash] && st.Predicate != schema.TypePredicate, true
}
