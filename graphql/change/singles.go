package change

import (
	"fmt"
	"slices"

	"dragg/graph/types"
	"dragg/graphql/model"
	"dragg/mutation/nquad"
)

// singles records the single values and edges that an input gives to existing nodes. Several of its objects can name the same node.
type singles struct {
	texts map[singleKey]string
	// disputed contains the fields that get different values for one node.
	disputed []*model.Field
}

// singleKey identifies a value or edge of a node. An interface and its types can have different fields for it.
type singleKey struct {
	subject         nquad.Node
	predicate, lang string
}

func (s *singles) add(subject nquad.Node, f *model.Field, text string) {
	key := singleKey{subject, f.Predicate, langOf(f)}
	if old, ok := s.texts[key]; ok && old != text && !slices.Contains(s.disputed, f) {
		s.disputed = append(s.disputed, f)
	}
	if s.texts == nil {
		s.texts = map[singleKey]string{}
	}
	s.texts[key] = text
}

// isSingle reports whether singles must record a field of a node.
func (c *Change) isSingle(subject nquad.Node, f *model.Field) bool {
	return (c.options.Upsert || c.options.UpdateNested) && subject.Kind == nquad.Named && (!f.List || f.Vector != nil)
}

// setDefault sets the default of an update, unless another object has given the field a value. A later object replaces the default.
func (c *Change) setDefault(s *stored, f *model.Field, v types.Value) {
	subject := named(s.uid)
	if _, ok := c.singles.texts[singleKey{subject, f.Predicate, langOf(f)}]; ok {
		return
	}
	c.clearList(s, f)
	c.step.Set = append(c.step.Set, nquad.Quad{Subject: subject, Predicate: f.Predicate, Value: v, Lang: langOf(f)})
}

// Warnings describes the parts of the input that have no effect. It is complete after Step. The warnings reveal that nodes exist.
func (c *Change) Warnings() (list []string) {
	for _, t := range c.Ignored() {
		list = append(list, fmt.Sprintf(
			"the fields of an existing nested %s were ignored: set them with the argument updateNested: true", t.Name))
	}
	for _, f := range c.singles.disputed {
		list = append(list, fmt.Sprintf(
			"the input gives an existing node different values for %s.%s, and only one is kept: describe the node once", f.Owner.Name, f.Name))
	}
	return list
}
