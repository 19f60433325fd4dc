package state

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

// An empty cluster can join other sites. A cluster with data cannot, but it can be the first site, whose data the other sites
// copy.
func TestClusterWithDataCannotJoinSites(t *testing.T) {
	joining := &pb.OwnSite{Id: 2, Topology: &pb.Topology{Version: 1}}
	if r := drive(t).alter(&pb.AlterRequest{Site: joining}); r.Stale {
		t.Error("an empty cluster was refused")
	}
	d := drive(t)
	d.claim("name")
	if r := d.alter(&pb.AlterRequest{Site: joining}); !r.Stale {
		t.Error("a cluster with data joins other sites")
	}
	if r := d.alter(&pb.AlterRequest{Site: &pb.OwnSite{Id: 1, Topology: joining.Topology, JoinedTs: 5}}); r.Stale {
		t.Error("the first site was refused")
	}
}

// A Zero of a site can read its snapshots.
func TestSnapshotKeepsSites(t *testing.T) {
	c := newCluster(nil, small)
	c.alter(&pb.AlterRequest{Site: &pb.OwnSite{Id: 1, Topology: &pb.Topology{Version: 1}, JoinedTs: 5}})
	text, err := encodeSnapshot(c.save())
	if err != nil {
		t.Fatal(err)
	}
	state, err := decodeSnapshot(text)
	if err != nil {
		t.Fatal(err)
	}
	if !proto.Equal(newCluster(state, small).site, c.site) {
		t.Errorf("got %v", state.Site)
	}
}

// The copy of a moved tablet has every version that another site may need, but the move needs no versions that the groups no longer have.
func TestMoveBase(t *testing.T) {
	topology := &pb.Topology{Sites: []*pb.Site{{Id: 1}, {Id: 2}, {Id: 3}}}
	follower := func(name string, position uint64) *pb.Follower { return &pb.Follower{Name: name, Position: position} }
	followers := []*pb.Follower{follower("backup", 10), follower("site-2", 50), follower("site-3", 70)}
	for _, c := range []struct {
		name         string
		site         *pb.OwnSite
		oldest, copy uint64
		want         uint64
	}{
		{"without other sites", nil, 0, 0, 100},
		{"the site that is behind", &pb.OwnSite{Id: 1, Topology: topology}, 1, 0, 50},
		{"the history of one site was discarded", &pb.OwnSite{Id: 1, Topology: topology}, 60, 0, 70},
		{"the history of all sites was discarded", &pb.OwnSite{Id: 1, Topology: topology}, 80, 0, 100},
		{"the tablet is a newer copy", &pb.OwnSite{Id: 1, Topology: topology}, 1, 90, 90},
		{"an older version leads", &pb.OwnSite{Id: 1, Topology: topology}, 0, 90, 10},
	} {
		t.Run(c.name, func(t *testing.T) {
			state := &clusterState{decided: 100, site: c.site, followers: followers}
			if got := state.moveBase(&pb.Tablet{Base: c.copy}, &pb.MoveStep{OldestSnapshot: c.oldest}); got != c.want {
				t.Errorf("got %d, want %d", got, c.want)
			}
		})
	}
}
