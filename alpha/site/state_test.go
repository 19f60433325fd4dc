package site

import (
	"encoding/json"
	"log/slog"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// The history must stay from the oldest commit that either of two sites lacks. Without the state of a site, all of it must stay.
func TestNeededFrom(t *testing.T) {
	states := map[graph.SiteID]*State{
		1: {Has: Vector{1: 100, 2: 80, 3: 70}},
		2: {Has: Vector{1: 90, 2: 110, 3: 60}},
		3: {Has: Vector{1: 50, 2: 95, 3: 120}},
	}
	for _, c := range []struct{ id, own graph.SiteID }{{2, 1}, {3, 1}, {3, 2}, {4, 1}} {
		want := map[graph.SiteID]graph.Timestamp{2: 60, 3: 50}[c.id]
		if got := neededFrom(states, c.id, c.own); got != want {
			t.Errorf("site %d keeps history for site %d from %d, want %d", c.own, c.id, got, want)
		}
	}
}

// Users, permissions and predicates that stay never leave a site.
func TestIsShared(t *testing.T) {
	u, err := schema.Parse("name: string .\nssn: string .")
	if err != nil {
		t.Fatal(err)
	}
	now := schema.Snapshot{}.With(u)
	for name, want := range map[string]bool{
		"name": true, "ssn": false, schema.TypePredicate: true, schema.SiteState: true, schema.SiteConflicts: true,
		"dgraph.password": false, "dgraph.xid": false,
	} {
		if got := isShared(&pb.Topology{Stay: []string{"ssn"}}, now, graph.Pred(name)); got != want {
			t.Errorf("%s is shared: %v", name, got)
		}
	}
	if isShared(nil, now, graph.Predicate{Namespace: 1, Name: "name"}) {
		t.Error("the data of a tenant is shared")
	}
}

// A site publishes its newest conflicts, and only if there are new ones.
func TestConflictLog(t *testing.T) {
	var c conflictLog
	add := func(n int) {
		var lost []posting.LostWrite
		for i := range n {
			lost = append(lost, posting.LostWrite{
				Edge: graph.Edge{Subject: 1, Predicate: graph.Pred("n"), Value: types.OfInt(int64(i)), Stamp: graph.Stamp{Ts: 5, Site: 2}},
				Won:  graph.Stamp{Ts: 7, Site: 1},
			})
		}
		c.add(slog.New(slog.DiscardHandler), &pb.Topology{Sites: []*pb.Site{{Id: 2, Name: "b"}}}, lost)
	}
	if text := c.take(); text != "" {
		t.Errorf("without conflicts: %s", text)
	}
	add(maxConflicts + 2)
	var got []Conflict
	if err := json.Unmarshal([]byte(c.take()), &got); err != nil {
		t.Fatal(err)
	}
	if len(got) != maxConflicts || got[0].Lost != "2" || got[0].Site != "b" || !got[0].WonTime.After(got[0].Time) {
		t.Errorf("%d conflicts, the oldest is %+v", len(got), got[0])
	}
	if text := c.take(); text != "" {
		t.Errorf("published again: %s", text)
	}
}

// An entry of stay covers each predicate in which Cypher stores its name.
func TestStayCoversStoredNames(t *testing.T) {
	topology := &pb.Topology{Stay: []string{"PRIV", "first name", "a%20b"}}
	for name, want := range map[string]bool{
		"first%20name": false, "first%20name%edge": false, "PRIV%value": false, "dgraph.from.PRIV%edge": false, "a%20b%value": false,
		"PRIVATE": true, "first%20names": true, "other%value": true,
	} {
		p := &schema.Predicate{Name: graph.Pred(name)}
		if isShared(topology, schema.Snapshot{}, p.Name) != want || sharesDefinition(topology, schema.Snapshot{}, p) != want {
			t.Errorf("%s: want shared = %t", name, want)
		}
	}
}
