package backups

import (
	"testing"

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
