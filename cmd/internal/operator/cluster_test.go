package operator

import (
	"slices"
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

// The problems of a cluster distinguish a Zero from an Alpha with the same id.
func TestProblemsNameKindOfNode(t *testing.T) {
	got := problems(admin.Cluster{}, admin.Groups{}, admin.Nodes{Nodes: []admin.Node{
		{ID: 1, Address: "z:5080", Unresponsive: true}, {ID: 1, Group: 1, Address: "a:7080", Unresponsive: true},
	}})
	want := []string{"Zero 1 of group 0 at z:5080 is unresponsive.", "Alpha 1 of group 1 at a:7080 is unresponsive."}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
