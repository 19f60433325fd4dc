package schema

import (
	"fmt"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
)

// CRDT determines how concurrent writes of several sites to the same value or list are merged. It is a conflict-free replicated data type.
type CRDT uint8

// The kinds of CRDT.
const (
	LastWriterWins CRDT = iota // of two writes of the same value or edge, the later one wins
	Counter                    // @crdt(counter): all additions and subtractions count
	GrowingCounter             // @crdt(gcounter): a Counter that refuses subtractions
	ObservedSet                // @crdt(orset): a removal from a list removes only the additions that its site knew
	crdtEnd
)

var crdtNames = [...]string{Counter: "counter", GrowingCounter: "gcounter", ObservedSet: "orset"}

// String returns the name in the schema.
func (c CRDT) String() string { return crdtNames[c] }

// crdt parses "(counter)".
func (p *parser) crdt(def *Predicate) error {
	if err := p.expect("("); err != nil {
		return err
	}
	it, err := p.next()
	if err != nil {
		return err
	}
	i := slices.Index(crdtNames[:], it.text)
	if i <= 0 {
		return fmt.Errorf("@crdt of %s: expected counter, gcounter or orset, got %s", def.Name.Name, it)
	}
	def.CRDT = CRDT(i)
	return p.expect(")")
}

func (p *parser) expect(text string) error {
	it, err := p.next()
	if err == nil && !it.is(text) {
		err = fmt.Errorf("expected %s, got %s", text, it)
	}
	return err
}

// checkCRDT checks that the type of a predicate fits its CRDT.
func checkCRDT(p *Predicate) error {
	switch isNumber := p.Type == types.Int || p.Type == types.Float; {
	case (p.CRDT == Counter || p.CRDT == GrowingCounter) && (!isNumber || p.List):
		return fmt.Errorf("@crdt(%s) needs the type int or float, but %s has the type %s", p.CRDT, p.Name.Name, p.typeText())
	case p.CRDT == ObservedSet && (!p.List || p.Type == types.Password || p.Type == types.Binary):
		return fmt.Errorf("@crdt(orset) needs a list, but %s has the type %s", p.Name.Name, p.typeText())
	}
	return nil
}

// mergePrefix is the prefix of the predicates that contain what sites exchange for a predicate with a CRDT.
const mergePrefix = graph.Reserved + "crdt."

// MergePredicate returns the predicate that contains what sites exchange for p: the additions of each site to a counter, or all
// additions to a set. The data of p follows from it. It returns nil if p has no CRDT.
func (p *Predicate) MergePredicate() *Predicate {
	m := &Predicate{Name: graph.Predicate{Namespace: p.Name.Namespace, Name: mergePrefix + p.Name.Name}}
	switch p.CRDT {
	case LastWriterWins:
		return nil
	case ObservedSet:
		m.Type, m.List = types.String, true
	default:
		m.Type, m.Lang = p.Type, true // the language tag of a value names its site
	}
	return m
}

// MergeName returns the name of the MergePredicate of a predicate.
func MergeName(name string) string { return mergePrefix + name }

// MergedPredicate returns the name of the predicate whose MergePredicate has the given name. It returns false if there is none.
func MergedPredicate(name string) (string, bool) { return strings.CutPrefix(name, mergePrefix) }

// HasCRDTs reports whether any predicate has a CRDT.
func (s Snapshot) HasCRDTs() bool { return s.crdts > 0 }

func countCRDTs(predicates map[graph.Predicate]*Predicate) (n int) {
	for _, p := range predicates {
		if p.CRDT != LastWriterWins {
			n++
		}
	}
	return n
}
