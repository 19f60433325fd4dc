package state

import (
	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// A move can split a tablet. Its destination then receives two copies, one for the graph nodes below Move.SplitAt and one for the others.
// At the cutover, the first copy replaces the tablet, and the other one becomes a new tablet. See schema.PartName.

// checkSplit returns an error if a part of a predicate cannot be split at a uid.
func (m *tabletMap) checkSplit(part graph.Predicate, def *schema.Predicate, at graph.UID) error {
	name := schema.PredicateOf(part.Name)
	switch {
	case !def.IsDivisible():
		return fault.New(fault.Invalid, "predicate %s cannot be split, because it belongs to the system or has the directive @crdt", part)
	case m.all[graph.Predicate{Namespace: part.Namespace, Name: name}].GetWantsJoin():
		return fault.New(fault.Conflict, "the parts of predicate %s are being joined; split it afterwards", name)
	case at <= schema.FirstUID(part.Name):
		return fault.New(fault.Invalid, "%s begins with %s: split it at a higher uid", part, schema.FirstUID(part.Name))
	}
	for _, other := range m.partsOf(graph.Predicate{Namespace: part.Namespace, Name: name}) {
		if first := schema.FirstUID(other.Name); first > schema.FirstUID(part.Name) && first <= at {
			return fault.New(fault.Invalid, "the uid %s belongs to %s: split that part", at, other)
		}
	}
	return nil
}

// addUpperPart adds the tablet with the upper part of old. lower is the tablet with the other part.
func (c *clusterState) addUpperPart(old, lower *pb.Tablet) {
	t := proto.CloneOf(lower)
	t.Predicate = schema.PartName(old.Predicate, graph.UID(old.Move.SplitAt))
	t.Schema = partDefinition(old.Schema, t.Predicate)
	t.Incarnation, t.Epoch = old.Move.Id+1, c.tablets.newID()
	t.Since, t.PreviousCopies, t.FormerParts = c.decided, nil, nil
	t.Pin, t.WantsJoin = 0, false
	c.setTablet(t)
}

// partDefinition returns the definition of a part after a split or a join. If the predicate has @count and @reverse, the index of the
// counts of reverse edges must be built again, because the copies do not contain it.
func partDefinition(definition []byte, name string) []byte {
	def, err := schema.DecodePredicate(definition)
	if err != nil { // beginMove has decoded it before
		return definition
	}
	def.Name.Name = name
	if def.Count && def.Reverse {
		def.Building = []string{schema.BuildingCount}
	}
	return def.AppendBinary(nil)
}
