package mutation

import (
	"context"
	"errors"
	"slices"

	"dragg/graph"
	"dragg/schema"
)

// CheckRules checks edges that no Builder has built, such as those of a backup. It returns an error if they would violate @unique of a
// type. Otherwise it returns the conflict keys that their transaction needs.
func CheckRules(ctx context.Context, s schema.Snapshot, from Reader, steps [][]graph.Edge) (keys []uint64, err error) {
	b := Builder{Schema: s, Resolver: onlyReads{from}}
	return b.checkRules(ctx, s, slices.Concat(steps...))
}

// onlyReads is the Resolver for edges that already have their uids.
type onlyReads struct{ Reader }

func (onlyReads) NewUIDs(context.Context, int) (graph.UID, error) { return 0, errors.ErrUnsupported }
func (onlyReads) CheckUID(context.Context, graph.UID) error       { return nil }
