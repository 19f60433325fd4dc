package zero

import (
	"testing"
	"time"

	"dragg/protos/pb"
)

// A member that is still receiving the data does not permit the removal of the members that have it.
func TestOnlyVotersInRaftCount(t *testing.T) {
	for _, c := range []struct {
		name           string
		voters, silent []uint64
		remove         uint64
		isRefused      bool
	}{
		{name: "the only one with data", voters: []uint64{1}, remove: 1, isRefused: true},
		{name: "the other one with data is silent", voters: []uint64{1, 2}, silent: []uint64{2}, remove: 1, isRefused: true},
		{name: "another one has the data", voters: []uint64{1, 2}, remove: 1},
		{name: "a new one", voters: []uint64{1}, remove: 3},
		{name: "an older leader", remove: 1},
	} {
		st := &pb.ZeroState{
			Tablets: []*pb.Tablet{{Predicate: "p", Group: 1}}, Members: []*pb.Member{{Group: 1, Id: 1}, {Group: 1, Id: 2}, {Group: 1, Id: 3}},
		}
		p, now := newReports(), time.Now()
		p.add(&pb.GroupReport{Group: 1, Leader: 1, Voters: c.voters, Unresponsive: c.silent}, now)
		p.describe(st, nil, now)
		st.Joining = p.joining(st, nil)
		if err := checkRemovable(st, &pb.RemoveNodeRequest{Group: 1, Id: c.remove}, 1); (err != nil) != c.isRefused {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}
