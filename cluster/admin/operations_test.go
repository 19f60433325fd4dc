package admin

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

func tablet(name string, group uint32, incarnation uint64) *pb.Tablet {
	p := &schema.Predicate{Name: graph.Pred(name), Type: types.String}
	return &pb.Tablet{Predicate: name, Group: group, Incarnation: incarnation, Schema: p.AppendBinary(nil)}
}

// twoGroups returns a state of Zero with two groups of one voter each. The first group has two tablets of the same size.
func twoGroups() *pb.ZeroState {
	return &pb.ZeroState{
		TsBound: 1, UidBound: 1, Replicas: 1, Policy: &pb.RebalancePolicy{MinGain: 30},
		Members: []*pb.Member{{Id: 1, Address: "z:5080"}, {Id: 1, Group: 1}, {Id: 2, Group: 2}},
		Tablets: []*pb.Tablet{tablet("a", 1, 3), tablet("b", 1, 4)},
		Loads:   []*pb.TabletLoad{{Incarnation: 3, Bytes: 100, Reports: 1}, {Incarnation: 4, Bytes: 100, Reports: 1}},
		Leaders: map[uint32]uint64{1: 1, 2: 2},
	}
}

// Running operations come first. The ended ones follow, newest first.
func TestOperationsInOrder(t *testing.T) {
	st := someZeros().st
	st.Members[0].Draining = true
	got := ""
	for _, o := range operationsOf(st).Operations {
		got += fmt.Sprintf("%s %s %s; ", o.ID, o.State, o.Outcome)
	}
	if got != "20 running ; drain-2 running ; 17 failed cancelled; 16 done done; " {
		t.Error(got)
	}
}

// If the whole group is draining, the drain of a node is done when the group has no tablets. Otherwise it is done when the node
// no longer leads the group. Until then, the operation contains a reason.
func TestDrainOperationEnds(t *testing.T) {
	for _, c := range []struct {
		what   string
		change func(st *pb.ZeroState)
		state  string
		why    string
	}{
		{"group with two tablets", func(*pb.ZeroState) {}, StateRunning, "2 tablets remain"},
		{"group without tablets", func(st *pb.ZeroState) { st.Tablets = nil }, StateDone, ""},
		{"group that receives a tablet", func(st *pb.ZeroState) { st.Tablets = []*pb.Tablet{{Group: 2, Move: &pb.Move{To: 1}}} }, StateRunning, "1 tablets remain"},
		{"no other group", func(st *pb.ZeroState) { st.Members = st.Members[:2] }, StateRunning, "no other group can accept the 2 tablets of group 1"},
		{"unresponsive node", func(st *pb.ZeroState) { st.Unresponsive = st.Members[2:] }, StateRunning, "2 tablets remain; they cannot move while node 2 of group 2 is unresponsive"},
		{"another voter could lead", func(st *pb.ZeroState) { st.Members = append(st.Members, &pb.Member{Id: 3, Group: 1}) }, StateRunning, "the node still leads group 1"},
		{"another voter leads", func(st *pb.ZeroState) {
			st.Members, st.Leaders[1] = append(st.Members, &pb.Member{Id: 3, Group: 1}), 3
		}, StateDone, ""},
	} {
		st := twoGroups()
		st.Members[1].Draining = true
		c.change(st)
		if o := drainOf(st, st.Members[1]); o.State != c.state || o.Reason != c.why {
			t.Errorf("%s: %+v", c.what, o)
		}
	}
}

// The plan contains the moves that would rebalance the groups. A request to run it starts the first move, even if automatic
// moves are disabled.
func TestPlanIsRun(t *testing.T) {
	z := &zeros{st: twoGroups()}
	z.st.Policy.Off = true
	_, body := request(z, slog.New(slog.DiscardHandler), elsewhere, "GET", "/v1/rebalance/plan", "")
	var p RebalancePlan
	if err := json.Unmarshal([]byte(body), &p); err != nil || !p.Off || len(p.Blocked) != 0 || len(p.Moves) != 1 || p.Moves[0].Predicate != "a" || p.Moves[0].To != 2 {
		t.Errorf("%v %s", err, body)
	}
	if code, body := request(z, slog.New(slog.DiscardHandler), here, "POST", "/v1/rebalance/run", "{}"); code != 202 || len(z.requests) != 1 {
		t.Errorf("status %d, body %s, requests %q", code, body, z.requests)
	}
	z.st.Tablets[0].Group = 2
	if code, body := request(z, slog.New(slog.DiscardHandler), here, "POST", "/v1/rebalance/run", "{}"); code != 409 || len(z.requests) != 1 {
		t.Errorf("balanced groups: status %d, body %s, requests %q", code, body, z.requests)
	}
}

// The response for a new node is the command that starts it, or an error if its group is full.
func TestAddNode(t *testing.T) {
	const open = ` The cluster has no certificates, so everyone who reaches the ports can read and change all data."}`
	for body, want := range map[string]string{
		`{}`:                         `200 {"command":"dragg alpha --zero z:5080 --my HOST:7080 --data DIR --bind 0.0.0.0 --insecure","note":"Replace HOST with the name of the new machine that other nodes can resolve, and DIR with an empty directory.` + open,
		`{"group":3}`:                `200 {"command":"dragg alpha --zero z:5080 --my HOST:7080 --data DIR --bind 0.0.0.0 --insecure --group 3","note":"Replace HOST with the name of the new machine that other nodes can resolve, and DIR with an empty directory.` + open,
		`{"group":1,"learner":true}`: `200 {"command":"dragg alpha --zero z:5080 --my HOST:7080 --data DIR --bind 0.0.0.0 --insecure --learner --group 1","note":"Replace HOST with the name of the new machine that other nodes can resolve, and DIR with an empty directory.` + open,
		`{"group":1}`:                `409 {"code":"conflict","message":"group: group 1 is full: it has 1 of 1 voters; remove a voter, add a learner, or choose another group"}`,
		`{"group":4}`:                `400 {"code":"invalid","message":"group: there is no group 4; the next new group is 3"}`,
	} {
		code, got := request(&zeros{st: twoGroups()}, slog.New(slog.DiscardHandler), here, "POST", "/v1/nodes", body)
		if got = fmt.Sprint(code, " ", got); got != want {
			t.Errorf("%s: %s", body, got)
		}
	}
}
