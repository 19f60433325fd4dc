package change

import (
	"cmp"
	"slices"

	"dragg/graph"
	"dragg/graphql/model"
)

// Claim is a value of a field with @id that a change gives to a node.
type Claim struct {
	Field *model.Field
	// Scope is the type among whose nodes the value must be unique.
	Scope *model.Type
	Text  string
	// Node is 0 for a new node.
	Node graph.UID
}

// Taken returns the error for a value that another node has.
func (c Claim) Taken() error { return errTaken(c.Text, c.Scope, c.Field) }

// Claims returns the identifiers that the change sets. It is complete after Step.
func (c *Change) Claims() (list []Claim) {
	for x, n := range c.xids {
		if !n.isRoot && !n.isWritten {
			continue
		}
		claim := Claim{Field: x.field, Scope: x.scope, Text: x.text}
		if n.stored != nil {
			claim.Node = n.stored.uid
		}
		list = append(list, claim)
	}
	slices.SortFunc(list, func(a, b Claim) int {
		return cmp.Or(cmp.Compare(a.Scope.Name, b.Scope.Name), cmp.Compare(a.Field.Name, b.Field.Name), cmp.Compare(a.Text, b.Text))
	})
	return list
}
