package placement

import (
	"slices"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// PreviousCopies returns the copies that have stored data of a tablet before: its own, and those of the parts that were joined into it.
// The caller must not change the result.
func PreviousCopies(t *pb.Tablet) []*pb.PreviousCopy {
	all := slices.Clip(t.PreviousCopies)
	for _, part := range t.FormerParts {
		all = append(all, part.PreviousCopies...)
	}
	return all
}

// IsAbsorbed reports whether a tablet is being joined into the previous part. Both have the same move, which belongs to that part.
func IsAbsorbed(t *pb.Tablet) bool {
	at := t.GetMove().GetJoinAt()
	return at != 0 && graph.UID(at) == schema.FirstUID(t.Predicate)
}

// HasOwnMove reports whether a tablet is moving, and is not only absorbed by the move of another one.
func HasOwnMove(t *pb.Tablet) bool { return t.Move != nil && !IsAbsorbed(t) }
