package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// mergeKeys contains what the pattern of a MERGE compares, for each row of a batch.
type mergeKeys struct {
	path     *syntax.Path
	elements []mergeElement // in the order of Path.Elements
}

type mergeElement struct {
	*syntax.Element
	labels     labelLists
	properties column
	bound      column // nil unless it is a node that is bound before the clause
}

// haveSameLabelCounts reports that the labels of no row are a part of those of another row.
func (k *mergeKeys) haveSameLabelCounts() bool {
	return !slices.ContainsFunc(k.elements, func(e mergeElement) bool {
		return slices.ContainsFunc(e.labels, func(labels []string) bool { return len(labels) != len(e.labels[0]) })
	})
}

// keepsLabels reports whether the labels that a change adds cannot make a further node match e.
func (e *mergeElement) keepsLabels(c *syntax.Change, isTarget bool) bool {
	if len(e.labels) > 1 || !isTarget && len(c.Inputs()) > 0 {
		return false
	}
	return isTarget || !slices.ContainsFunc(c.Labels.AppendRequired(nil), func(l string) bool { return slices.Contains(e.labels[0], l) })
}

// appendTuple appends values that are equivalent for two rows if the pattern that one creates matches the other.
func (k *mergeKeys) appendTuple(tuple []value.Value, row int) []value.Value {
	for i := range k.elements {
		switch e := &k.elements[i]; {
		case e.bound != nil:
			tuple = append(tuple, e.bound.at(row))
		case len(e.labels) > 1:
			tuple = append(tuple, e.properties.at(row), value.OfStrings(e.labels[row]))
		default:
			tuple = append(tuple, e.properties.at(row))
		}
	}
	links := k.path.Links
	if len(links) == 1 && links[0].Direction == syntax.Either && k.elements[0].bound != nil && k.elements[1].bound != nil {
		if tuple[0].UID() > tuple[1].UID() {
			tuple[0], tuple[1] = tuple[1], tuple[0]
		}
	}
	return tuple
}

// hash returns the conflict key of a row. It does not depend on the direction in which the statement writes the pattern.
func (k *mergeKeys) hash(row int) (sum uint64) {
	nodes := len(k.path.Nodes)
	if nodes == 1 {
		return k.elements[0].hash(row)
	}
	for i := range k.path.Links {
		left, right := k.elements[i].hash(row), k.elements[i+1].hash(row)
		sum += store.LinkHash(left, right, k.elements[nodes+i].hash(row))
	}
	return sum
}

func (e *mergeElement) hash(row int) uint64 {
	if e.bound != nil {
		return store.Hash(e.bound.at(row))
	}
	return store.ElementHash(e.labels.at(row), e.properties.at(row))
}
