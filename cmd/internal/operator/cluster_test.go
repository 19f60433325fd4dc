package operator

import (
	"testing"

	"dragg/cluster/admin"
)

func TestDrainedGroupNeedsNoVoters(t *testing.T) {
	for _, c := range []struct {
		draining      bool
		tablets, want int
	}{{false, 0, 1}, {true, 1, 1}, {true, 0, 0}} {
		groups := admin.Groups{Groups: []admin.GroupInfo{{ID: 2, Leader: 4, Voters: []uint64{4}, Tablets: c.tablets}}}
		nodes := admin.Nodes{Nodes: []admin.Node{{ID: 1, Group: 1}, {ID: 4, Group: 2, Draining: c.draining}}}
		if got := problems(admin.Cluster{Replicas: 3}, groups, nodes); len(got) != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
