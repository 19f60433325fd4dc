package loader

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

func TestStoppedExportHasOneNamespace(t *testing.T) {
	definitions := []*pb.SchemaChange{{Predicate: "zip", Definition: "zip: string ."}, {Namespace: 2, Predicate: "zip", Definition: "zip: int ."}}
	changes := []*pb.Change{{Predicate: "zip", Uid: 1}, {Namespace: 2, Predicate: "zip", Uid: 2}}
	target := defaultNamespace{omitted: map[uint64]bool{}}
	got := target.filter(&pb.BackupPart{Access: &pb.Access{}, Transactions: []*pb.Transaction{{Schema: definitions, Changes: changes}}})
	want := &pb.BackupPart{Transactions: []*pb.Transaction{{Schema: definitions[:1], Changes: changes[:1]}}}
	if !proto.Equal(got, want) || len(target.omitted) != 1 || !target.omitted[2] {
		t.Errorf("got %v and the omitted namespaces %v", got, target.omitted)
	}
}
