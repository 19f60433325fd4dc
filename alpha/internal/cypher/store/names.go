package store

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/schema"
)

func suffixFor(isEdge bool) string {
	if isEdge {
		return storedname.EdgeSuffix
	}
	return storedname.ValueSuffix
}

// lookUp returns the predicate for a type of relationships or for a key without a language, or nil.
// The name with the suffix comes first, because its data must stay visible if another language defines the plain name later.
func (g *Graph) lookUp(name string, isEdge bool) *schema.Predicate {
	stored := storedname.Of(name)
	if p := g.predicate(stored + suffixFor(isEdge)); p != nil && p.IsUID() == isEdge {
		return p
	}
	if p := g.predicate(stored); p != nil && p.IsUID() == isEdge {
		return p
	}
	return nil
}

// isShadowed reports whether a predicate with a suffix takes the place of p; see lookUp.
func (g *Graph) isShadowed(p *schema.Predicate) bool {
	other := g.predicate(p.Name.Name + suffixFor(p.IsUID()))
	return other != nil && other.IsUID() == p.IsUID()
}

// NewName returns the name of the predicate for a key or a type of relationships that has none yet.
func (g *Graph) NewName(name string, isEdge bool) string {
	stored := storedname.Of(name)
	if p, ok := g.Schema.Attr(stored, false); ok && p.IsUID() != isEdge {
		return stored + suffixFor(isEdge)
	}
	return stored
}

// maxDefinitions is the number of attempts to define a predicate. A concurrent request can define the name for the other use.
const maxDefinitions = 10

// define creates the predicate for a key or a type of relationships.
func (g *Graph) define(name string, isEdge bool) (*schema.Predicate, error) {
	if name == "" {
		return nil, status.New(status.TokenName, "a key or type cannot be empty")
	}
	for range maxDefinitions {
		def := &schema.Predicate{Name: g.Schema.Resolve(g.NewName(name, isEdge)), Type: types.Any}
		if isEdge {
			def.Type, def.List, def.Reverse = types.UID, true, true
		}
		if _, ok := g.Schema.Attr(def.Name.Name, false); ok {
			return nil, status.New(status.Type, "Cypher cannot write to the predicate %.100s, which has passwords or another use", def.Name.Name)
		}
		if err := g.create(def); err != nil {
			return nil, err
		}
		if p := g.lookUp(name, isEdge); p != nil {
			return p, nil
		}
	}
	return nil, status.New(status.Unavailable, "the schema keeps changing while the statement defines %.100s: repeat it", name)
}

// create adds predicates to the schema.
func (g *Graph) create(defs ...*schema.Predicate) error {
	for _, def := range defs {
		g.noteUnreadable(def.Name.Name)
	}
	if err := g.CheckNames(); err != nil {
		return err
	}
	if err := g.Writer.Define(g.ctx, defs); err != nil {
		return err
	}
	return g.Refresh()
}

// noteUnreadable records that a statement which writes has not found a predicate, if the reason may be a missing permission.
func (g *Graph) noteUnreadable(stored string) {
	if g.Writer != nil && g.Schema.Forbids(stored) && len(g.changes.unreadable) < maxNotifications {
		g.changes.unreadable = append(g.changes.unreadable, stored)
	}
}

// NoteKey records that the statement looks for a computed key among the properties of a node.
func (g *Graph) NoteKey(key string) {
	if g.Writer == nil || !g.Schema.IsLimited() {
		return
	}
	if _, ok := g.Property(key); !ok {
		g.noteUnreadable(g.NewName(key, false))
	}
}

// NoteLabels records that the statement computes with all labels of a node.
func (g *Graph) NoteLabels() { g.noteUnreadable(schema.TypePredicate) }

// CheckNames returns an error if a statement that writes has named a predicate that its user may not read. The statement has taken that
// data for absent, so it could change the wrong nodes.
func (g *Graph) CheckNames() error { return g.Writer.CheckFinds(g.changes.unreadable) }

// spellings returns the values of dgraph.type that stand for some labels. DQL can store a type without its escapes.
func spellings(labels []string) []string {
	if !slices.ContainsFunc(labels, func(label string) bool { return storedname.Of(label) != label }) {
		return labels
	}
	var all []string
	for _, label := range labels {
		all = append(all, storedname.Of(label))
		if storedname.Of(label) != label && storedname.Name(label) == label && !schema.IsReserved(label) {
			all = append(all, label)
		}
	}
	return all
}

// Property is the place of the values with one key.
type Property struct {
	*schema.Predicate
	Langs []string // the language of the key, or nil
}

// Property returns the place of a key, and false if no node can have the key.
func (g *Graph) Property(key string) (Property, bool) {
	if p := g.lookUp(key, false); p != nil {
		return Property{Predicate: p}, true
	}
	i := strings.LastIndexByte(key, '@')
	if i < 0 || !isLanguage(key[i+1:]) {
		return Property{}, false
	}
	if p := g.lookUp(key[:i], false); p != nil && p.Lang {
		return Property{Predicate: p, Langs: []string{key[i+1:]}}, true
	}
	return Property{}, false
}

func isLanguage(tag string) bool {
	return tag != "" && !strings.ContainsFunc(tag, func(r rune) bool {
		return r != '-' && r != '_' && (r < '0' || r > '9') && (r|' ' < 'a' || r|' ' > 'z')
	})
}

// Types returns the predicates of some types of relationships, without those that do not exist. If names is nil, it returns all.
func (g *Graph) Types(names []string) (list []*schema.Predicate) {
	if names == nil {
		return slices.DeleteFunc(slices.Clone(g.Predicates()), func(p *schema.Predicate) bool { return !p.IsUID() })
	}
	for _, name := range names {
		if p := g.lookUp(name, true); p != nil {
			list = append(list, p)
		}
	}
	return list
}
