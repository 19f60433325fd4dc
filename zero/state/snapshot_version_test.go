package state

import (
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

// Older programs keep reading the snapshots of a database until it has a stored form of Cypher.
func TestOnlyCypherFormsRaiseTheSnapshotVersion(t *testing.T) {
	tablet := func(name string, typ types.ID) *pb.ZeroState {
		def := &schema.Predicate{Name: graph.Pred(name), Type: typ}
		return &pb.ZeroState{Tablets: []*pb.Tablet{{Predicate: name, Schema: def.AppendBinary(nil)}}}
	}
	typ := func(named ...schema.Named) *pb.ZeroState {
		return &pb.ZeroState{Types: []*pb.TypeChange{{Definition: (&schema.Type{Name: "T", Named: named}).AppendBinary(nil)}}}
	}
	for want, states := range map[uint16][]*pb.ZeroState{
		versionOf(&pb.ZeroState{}): {tablet("name", types.String), tablet("knows", types.UID), typ()},
		cypherSnapshotVersion: {
			tablet("name", types.Any), tablet(schema.FromName("knows"), types.UID),
			typ(schema.Named{Name: "i", Kind: schema.NamedRange, Fields: []string{"name"}}),
		},
	} {
		for _, s := range states {
			if got := versionOf(s); got != want {
				t.Errorf("%v: got version %d, want %d", s, got, want)
			}
		}
	}
}
