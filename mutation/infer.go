package mutation

import (
	"maps"
	"slices"

	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// infer returns definitions for unknown predicates that the request sets, sorted by name (docs/dql-facts.md, fact 107).
func (b *Builder) infer(steps []Step) ([]*schema.Predicate, error) {
	usages := map[string]*usage{}
	for _, s := range steps {
		for i := range s.Set {
			q := &s.Set[i]
			if of, ok := schema.Accompanied(q.Predicate); ok && !b.Schema.Has(b.Schema.Resolve(schema.ToName(of))) {
				usages[schema.ToName(of)] = &usage{subjects: map[nquad.Node]bool{}} // see mirrorFurther
			}
			for _, name := range b.missingCompanions(q) {
				usages[name] = &usage{subjects: map[nquad.Node]bool{}}
			}
			if _, known := b.Schema.Predicate(b.Schema.Resolve(q.Predicate)); known {
				continue
			}
			if usages[q.Predicate] == nil {
				usages[q.Predicate] = &usage{subjects: map[nquad.Node]bool{}, first: b.usageOf(q)}
				if len(b.Schema.UniqueRulesOf(b.Schema.Resolve(q.Predicate))) > 0 { // a field of @unique must not become a list by default
					usages[q.Predicate].first.Multiple = false
				}
			}
			usages[q.Predicate].add(q)
		}
	}
	var defs []*schema.Predicate
	for _, name := range slices.Sorted(maps.Keys(usages)) {
		def, err := schema.Infer(b.Schema.Resolve(name), usages[name].first)
		if err != nil {
			return nil, err
		}
		defs = append(defs, def)
	}
	return defs, nil
}

// usage describes how a request uses an unknown predicate.
type usage struct {
	first    schema.Usage
	subjects map[nquad.Node]bool
}

func (s *usage) add(q *nquad.Quad) {
	if s.subjects[q.Subject] || q.Origin == nquad.FromArray {
		s.first.Multiple = true
	}
	s.subjects[q.Subject] = true
	s.first.HasLang = s.first.HasLang || q.Lang != ""
}

// usageOf returns the usage by a single statement.
func (b *Builder) usageOf(q *nquad.Quad) schema.Usage {
	switch {
	case q.Object.Kind != nquad.Absent:
		return schema.Usage{Type: types.UID, Multiple: q.Origin != nquad.FromObject}
	case q.ValueOf != "":
		return schema.Usage{Type: b.typeOfVariable(q)}
	}
	id := q.Value.Type()
	if id == types.String && q.Origin != nquad.FromRDF {
		if _, isVector := types.ParseVector(q.Value.Str()); isVector {
			id = types.Vector
		}
	}
	return schema.Usage{Type: id}
}

// typeOfVariable returns the type of the variable's first value or of its constant, or Default if it has none.
func (b *Builder) typeOfVariable(q *nquad.Quad) types.ID {
	uids, _ := b.uidsOf(q.ValueOf)
	for _, u := range uids {
		if v, ok := b.Vars.Value(q.ValueOf, u); ok {
			return v.Type()
		}
	}
	if v, ok := b.Vars.Value(q.ValueOf, 0); ok { // a constant has a value for every uid
		return v.Type()
	}
	return types.Default
}
