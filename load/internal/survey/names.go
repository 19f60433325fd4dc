package survey

import (
	"fmt"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/load/internal/record"
	"dragg/schema"
)

// maxPredicates is the maximum number of the predicates of a load.
const maxPredicates = 100_000

// naming relates the name of a predicate to the invalid names in the files.
type naming struct {
	alias     string // the name in the files if it is not valid, or ""
	namesakes int    // number of the invalid names that would have become this one
}

// usageOfName returns the usage for a name in the files. An invalid name gets a valid one that no other name in the files has.
func (s *Survey) usageOfName(written string) (*usage, error) {
	u := s.usages[written]
	if u != nil && u.alias != "" {
		if err := s.rename(u); err != nil {
			return nil, err
		}
	}
	return s.usage(written)
}

// usage returns the usage of a predicate. It replaces the characters that names cannot contain.
func (s *Survey) usage(name string) (*usage, error) {
	if u := s.usages[name]; u != nil {
		return u, nil
	}
	if u := s.aliases[name]; u != nil {
		return u, nil
	}
	name = strings.Clone(name)
	if err := schema.CheckPredicateName(name); err != nil {
		if name == "" || name[0] == '~' || name == "uid" || schema.CheckName(schema.NameFrom(name)) != nil {
			return nil, err
		}
		u, err := s.usage(s.freeName(name))
		if err == nil {
			u.alias, s.aliases[name] = name, u
		}
		return u, err
	}
	known := s.cfg.Predicates[name]
	if known == nil && schema.IsCompanion(name) { // its first edge creates it
		known, _ = schema.Infer(graph.Pred(name), schema.Usage{}) // a companion has no error
	}
	if known == nil && schema.IsReserved(name) {
		return nil, fmt.Errorf("the name %s is reserved for the system", name)
	}
	if known == nil && len(s.usages) >= maxPredicates {
		return nil, fmt.Errorf("the files have more names of predicates than the limit of %d: if keys such as %.60q are ids, "+
			"write the objects as an array with the id as a field", maxPredicates, name)
	}
	u := &usage{name: name, exists: known != nil, def: &schema.Predicate{Name: graph.Pred(name)}}
	if u.exists {
		u.def = known
	}
	s.usages[name] = u
	return u, nil
}

// freeName returns a valid name that no usage has.
func (s *Survey) freeName(written string) string {
	name := schema.NameFrom(written)
	taken := s.usages[name]
	for base := name; s.usages[name] != nil; {
		taken.namesakes++
		name = base + "_" + strconv.Itoa(taken.namesakes+1)
	}
	return name
}

// rename gives the usage of an invalid name another predicate, because the files also have the name that it got.
func (s *Survey) rename(u *usage) error {
	name := s.freeName(u.alias)
	known := s.cfg.Predicates[name]
	if u.exists != (known != nil) || u.exists && (known.Type != u.def.Type || known.List != u.def.List) {
		return fmt.Errorf("the names %q and %q would become one predicate: rename one of them", u.alias, u.name)
	}
	delete(s.usages, u.name)
	u.name, u.def, s.usages[name] = name, known, u
	if known == nil {
		u.def = &schema.Predicate{Name: graph.Pred(name)}
	}
	return nil
}

// explainNames reports the names that have changed, and those that look like the ends of edges but have values.
func (s *Survey) explainNames() {
	isPlainValue := func(u *usage) bool { return u != nil && u.isUsed && !u.exists && !u.hasEdges && !u.isConverted }
	for _, u := range s.sorted() {
		if u.alias != "" {
			s.cfg.Notes.About("", u.name).Add("%q is no valid name of a predicate, and becomes %s", u.alias, u.name)
		}
		for _, end := range record.OtherEnds(u.name) {
			if isPlainValue(u) && isPlainValue(s.usages[end]) {
				s.cfg.Notes.Guess("%s and %s are read as values, so they give no edge; for edges, write them as a table, "+
					`or as node-link JSON with "nodes" and "links"`, u.name, end)
			}
		}
	}
}
