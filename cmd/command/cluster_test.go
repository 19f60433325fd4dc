package command

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/ports"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/zero"
)

// someZero starts a Zero with an HTTP service. Its state has three Alphas in groups of at most two, and two tablets.
func someZero(t *testing.T) (address string) {
	t.Helper()
	return watchedZero(t, func(*http.Request) {})
}

// watchedZero is like someZero, and calls served after each request.
func watchedZero(t *testing.T, served func(*http.Request)) (address string) {
	t.Helper()
	z, err := zero.Open(context.Background(), zero.Config{Dir: t.TempDir(), My: "z:5080", Replicas: 2})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- z.Run(ctx) }()
	<-z.Ready()
	for i, address := range []string{"a1:7080", "a2:7080", "a3:7080"} {
		if _, err := z.JoinAlpha(ctx, &pb.JoinRequest{Address: address, Nonce: uint64(i + 1)}); err != nil {
			t.Fatal(err)
		}
	}
	define := func(name string) *pb.PredicateChange {
		p := &schema.Predicate{Name: graph.Pred(name), Type: types.String}
		return &pb.PredicateChange{Predicate: name, Schema: p.AppendBinary(nil), Group: 1}
	}
	r, err := z.ChangeSchema(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{define("name"), define("film")}})
	if err != nil {
		t.Fatal(err)
	}
	report := &pb.GroupReport{Group: 1, Leader: 2, Tablets: []*pb.TabletLoad{{Incarnation: r.Tablets[0].Incarnation, Bytes: 3 << 19}}}
	report.LogFormat = fsm.LogFormat
	if err := z.Report(ctx, report); err != nil {
		t.Fatal(err)
	}
	st, err := z.State(ctx)
	if err != nil {
		t.Fatal(err)
	}
	z.RecordSample(ctx, &pb.NodeSample{ClusterId: st.ClusterId, Group: 1, Id: 1, Version: "v7", IntervalMs: 1})
	h := z.Handler()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { h.ServeHTTP(w, r); served(r) }))
	t.Cleanup(func() {
		s.Close()
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return s.URL
}

// runDragg runs a command and returns its output.
func runDragg(args ...string) (string, error) {
	cmd, out := Root(), &bytes.Buffer{}
	cmd.SetArgs(args)
	cmd.SetOut(out)
	cmd.SetErr(out)
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	err := cmd.ExecuteContext(context.Background())
	return out.String(), err
}

// The cluster commands print their results. If an argument is invalid, the error names it. The commands call a Zero in this
// process.
func TestClusterCommands(t *testing.T) {
	at := someZero(t)
	for _, c := range []struct {
		args  string
		want  []string // parts of the expected output or, if empty is set, of the expected error with the prefix "!"
		empty bool     // the command fails and prints nothing
	}{
		{"status", []string{
			": 1 Zero, 2 groups of up to 2 voters, 3 Alphas, 2 tablets.", "GROUP  LEADER  VOTERS  LEARNERS  TABLETS  SIZE\n",
			"0      1       1       -         0        0 B\n", "1      2       1,2     -         2        1.5 MiB or more\n",
			"2      -       3       -         0        0 B\n", "! Group 1 has 2 voters", "! Alpha 3 of group 2 at a3:7080 is unresponsive.",
			"0 B\n\n! Group 2 has no leader. It has no majority, so its writes and strong reads fail. Start 1 of its unresponsive voters (3)",
		}, false},
		{"nodes", []string{"ID  KIND   GROUP  ADDRESS  ROLE      VERSION  NOTES\n", "1   zero   0      z:5080   leader    unknown  -\n", "3   alpha  2      a3:7080  follower  unknown  unresponsive\n"}, false},
		{"nodes", []string{"a1:7080  follower  v7       -\n"}, false},
		{"nodes --json", []string{`"version": "v7"`}, false},
		{"events", []string{"TIME ", "Alpha 1 started with version v7\n"}, false},
		{"groups", []string{"1      2       1,2     -         2        1.5 MiB or more\n"}, false},
		{"tablets", []string{"PREDICATE  GROUP  SIZE     LOAD  EPOCH  MOVING-TO  PINNED-TO\n", "name       1      1.5 MiB  ", "film       1      -        "}, false},
		{"remove 9", []string{"!there is no Alpha 9", "!(not_found)"}, true},
		{"remove 1 --kind zero", []string{"!(invalid)"}, true},
		{"remove 1 --kind one", []string{"!kind: must be alpha or zero"}, true},
		{"remove x", []string{`!NODE: "x" is not a number`}, true},
		{"remove 3", []string{"Alpha 3 at a3:7080 was removed from group 2.\n"}, false},
		{"nodes", []string{"3   alpha  2      a3:7080  removed   unknown  -\n"}, false},
		{"transfer-leader 0 1", []string{"Node 1 leads group 0.\n"}, false},
		{"transfer-leader 1 1", []string{"!(disabled)"}, true},
		{"transfer-leader x y", []string{"!GROUP: \"x\"", "!NODE: \"y\""}, true},
		{"transfer-leader 1", []string{"!accepts 2 arg(s)"}, true},
		{"join-command", []string{"dragg alpha --zero z:5080 --my HOST:7080 --data DIR --bind 0.0.0.0 --insecure\n", "an empty directory."}, false},
		{"join-command --group 1", []string{"!group: group 1 is full"}, true},
		{"moves", []string{"MOVE  PREDICATE  FROM  TO  PHASE  STEP  RECEIVED  TRIES  SINCE\n"}, false},
		{"rebalance policy", []string{"STATE  INTERVAL  MIN-GAIN  MIN-BYTES  SPLIT  TOGETHER  MAX-MOVES\n", "on     8m0s      3.0 %     64.0 MiB   false  true      8\n"}, false},
		{"rebalance policy --off --interval 90s --min-gain 50 --min-bytes 1GiB", []string{"off    1m30s     50.0 %    1.0 GiB    false  true      8\n"}, false},
		{"rebalance policy --min-gain 0.7% --split --together=false --max-moves 2", []string{"off    1m30s     0.7 %     1.0 GiB    true   false     2\n"}, false},
		{"rebalance policy --min-gain 101", []string{"!such as 5%"}, true},
		{"rebalance policy --on --off", []string{"!none of the others can be"}, true},
		{"rebalance policy --interval 1ms", []string{"!interval_ms: must be between 1000 and"}, true},
		{"rebalance plan", []string{
			"PREDICATE  FROM  TO  SIZE  GAIN  REASON\n",
			"! the policy is off; only dragg cluster rebalance run starts moves, apart from drains, pins and joins\n",
			"! fewer than two groups can receive tablets\n",
		}, false},
		{"rebalance run", []string{"!no tablet can be moved now: ", "!(conflict)"}, true},
		{"drain 1", []string{"Draining node 1 of group 1; dragg cluster operations drain-1 shows the progress.\n"}, false},
		{"operations", []string{"ID       KIND   OBJECT             STATE  DURATION  REASON\n", "drain-1  drain  node 1 of group 1  done"}, false},
		{"undrain 1", []string{"Node 1 of group 1 is no longer draining.\n"}, false},
		{"undrain x", []string{`!NODE: "x" is not a number; dragg cluster nodes`}, true},
		{"drain 9", []string{"!there is no Alpha 9"}, true},
		{"move name 9", []string{"!group: there is no group 9"}, true},
		{"move name x", []string{`!GROUP: "x" is not a number`}, true},
		{"move nobody 1", []string{"!name: there is no predicate nobody"}, true},
		{"move a/b 1", []string{"!name: there is no predicate a/b"}, true},
		{"move name 1", []string{"!(invalid)"}, true},
		{"pin name age 1", []string{"!there is no predicate age, so no pin was changed"}, true},
		{"pin name film 1", []string{"Predicate name is pinned to group 1.\nPredicate film is pinned to group 1.\n"}, false},
		{"tablets", []string{"-          group 1\n"}, false},
		{"unpin name", []string{"Predicate name is not pinned.\n"}, false},
		{"pin name 9", []string{"!group: there is no group 9"}, true},
		{"pin name film", []string{`!GROUP: "film" is not a number`}, true},
		{"unpin nobody", []string{"!name: there is no predicate nobody"}, true},
		{"join name", []string{"!predicate name is not split"}, true},
		{"cancel-move 99", []string{"!id: there is no move 99"}, true},
		{"operations 99", []string{"!no operation"}, true},
		{"statu", []string{"!unknown command \"statu\" for \"dragg cluster\""}, true},
		{"rebalance plans", []string{"!unknown command \"plans\" for \"dragg cluster rebalance\""}, true},
	} {
		out, err := runDragg(append(append([]string{"cluster"}, strings.Fields(c.args)...), "--zero", at)...)
		for _, want := range c.want {
			text, where := want, out
			if wrong, ok := strings.CutPrefix(want, "!"); ok && c.empty {
				text, where = wrong, ""
				if err != nil {
					where = err.Error()
				}
			}
			if !strings.Contains(where, text) {
				t.Errorf("%s: no %q in\n%s%v", c.args, text, out, err)
			}
		}
		if (err != nil) != c.empty || (out == "") != c.empty {
			t.Errorf("%s: %v\n%s", c.args, err, out)
		}
	}
}

// With --json, the commands print the response as JSON.
func TestClusterJSON(t *testing.T) {
	at := someZero(t)
	out, err := runDragg("cluster", "nodes", "--zero", at, "--json")
	var nodes admin.Nodes
	if err != nil || json.Unmarshal([]byte(out), &nodes) != nil || len(nodes.Nodes) != 4 {
		t.Errorf("%v %s", err, out)
	}
	out, err = runDragg("cluster", "remove", "3", "--zero", at, "--json")
	var node admin.Node
	if err != nil || json.Unmarshal([]byte(out), &node) != nil || node.Address != "a3:7080" {
		t.Errorf("%v %s", err, out)
	}
}

// The commands can start a move, wait for it, list it and cancel it. A command that waits for a move prints its outcome.
func TestClusterMoves(t *testing.T) {
	var moves, polls atomic.Int64 // polls counts the requests after the second request for a move
	at := watchedZero(t, func(r *http.Request) {
		if r.Method != http.MethodGet {
			moves.Add(1)
		} else if moves.Load() >= 2 {
			polls.Add(1)
		}
	})
	run := func(args ...string) (string, error) {
		return runDragg(append(append([]string{"cluster"}, args...), "--zero", at)...)
	}
	out, err := run("move", "name", "2", "--background")
	var id uint64
	if _, scan := fmt.Sscanf(out, "Move %d has started", &id); err != nil || scan != nil {
		t.Fatalf("%v %s", err, out)
	}
	if out, err := run("moves"); err != nil || !strings.Contains(out, fmt.Sprintf("%d     name       1     2   copy   -     0 B       0      2", id)) {
		t.Errorf("%v %s", err, out)
	}
	waiting := make(chan error, 1)
	go func() {
		_, err := run("move", "name", "2") // the same move is already running, so it is returned
		waiting <- err
	}()
	await.Until(t, "the command waits for the move", func() bool { return polls.Load() >= 2 || len(waiting) > 0 })
	if len(waiting) > 0 {
		t.Fatalf("the command did not wait: %v", <-waiting)
	}
	if out, err := run("cancel-move", fmt.Sprint(id), "--reason", "enough is enough"); err != nil || out != fmt.Sprintf("Move %d was cancelled. Predicate name stays in group 1.\n", id) {
		t.Errorf("%v %s", err, out)
	}
	if err := <-waiting; err == nil || err.Error() != "predicate name stays in group 1: enough is enough (cancelled)" {
		t.Error(err)
	}
	if out, err := run("operations", fmt.Sprint(id)); err != nil || !strings.Contains(out, "name: 1 to 2  failed") || !strings.Contains(out, "enough is enough\n") {
		t.Errorf("%v %s", err, out)
	}
	if _, err := run("cancel-move", fmt.Sprint(id)); err == nil || !strings.Contains(err.Error(), "has already ended: cancelled (conflict)") {
		t.Error(err)
	}
}

// If a Zero is unavailable, the command uses the next one in the list.
func TestClusterTriesNextZero(t *testing.T) {
	if out, err := runDragg("cluster", "status", "--zero", ports.Address(t)+","+someZero(t)); err != nil || !strings.HasPrefix(out, "Cluster ") {
		t.Error(err, out)
	}
}

// If the first part cannot move back because another site is away, a split ends with the reason and the next step.
func TestSplitWhileSiteIsAway(t *testing.T) {
	zero := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var response any = admin.Operation{ID: "2", Outcome: admin.OutcomeName(pb.MoveOutcome_ENDED_BASE_TOO_OLD), State: admin.StateFailed}
		switch r.URL.Path {
		case "/v1/tablets/friend/split", "/v1/operations/1":
			response = admin.Operation{ID: "1", From: 1, State: admin.StateDone}
		case "/v1/topology":
			response = admin.Sites{Progress: []admin.SiteProgress{{Site: "far", Error: "cut"}}}
		}
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(response); err != nil {
			t.Error(err)
		}
	}))
	defer zero.Close()
	_, err := runDragg("cluster", "split", "friend", "0x100", "2", "--zero", zero.URL)
	if err == nil || !strings.Contains(err.Error(), "site far") || !strings.Contains(err.Error(), "dragg cluster move friend 1") {
		t.Errorf("got %v", err)
	}
}
