package backups

import (
	"context"
	"slices"
	"testing"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// A cluster with access control accepts only plain data, so that a restore cannot replace its users. Blocks are no exception.
func TestBlocksOfUsersAreNotPlain(t *testing.T) {
	for predicate, want := range map[string]bool{"name": true, schema.TypePredicate: true, schema.UserPassword: false} {
		part := &pb.BackupPart{Blocks: []*pb.EdgeBlock{{Predicate: "age"}, {Predicate: predicate}}}
		if got := isPlainData(part); got != want {
			t.Errorf("a block of %s: got %t", predicate, got)
		}
	}
}

// The graph nodes at both ends of each block keep their conflict keys, because their lists may continue in a concurrent request.
func TestEndsOfBlocksConflict(t *testing.T) {
	var w wire.BlockWriter
	for _, subject := range []graph.UID{3, 3, 4, 5, 5, 6, 6, 1, 2, 7} { // a lower subject begins a new block
		w.Add(graph.Pred("friend"), 1, subject, 9, nil)
	}
	var got []graph.UID
	err := writeBlocks(t.Context(), w.Take(), func(_ context.Context, steps [][]graph.Edge) error {
		decoded, err := wire.DecodeSteps(wire.EncodeSteps(steps)) // as for another group
		for _, e := range slices.Concat(decoded...) {
			if !e.NoConflict {
				got = append(got, e.Subject)
			}
		}
		return err
	})
	if want := []graph.UID{3, 3, 6, 6, 1, 7}; !slices.Equal(got, want) || err != nil {
		t.Errorf("the edges of %v have conflict keys, want %v; error %v", got, want, err)
	}
}
