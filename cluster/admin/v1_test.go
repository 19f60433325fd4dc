package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"dragg/cluster/placement"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// zeros is an Operator that returns a fixed state and records the requests.
type zeros struct {
	st       *pb.ZeroState
	err      error // returned by every method
	requests []string
}

func (z *zeros) State(context.Context) (*pb.ZeroState, error) { return z.st, z.err }

func (z *zeros) RemoveMember(_ context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error) {
	z.requests = append(z.requests, r.String())
	return &pb.RemoveReply{}, z.err
}

func (z *zeros) TransferLeader(_ context.Context, r *pb.TransferLeaderRequest) error {
	z.requests = append(z.requests, r.String())
	if r.Id == 99 {
		return fault.New(fault.NotFound, "node 99 is not a member of group 1")
	}
	return z.err
}

func (z *zeros) SetDrain(_ context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error) {
	z.requests = append(z.requests, d.String())
	return &pb.RemoveReply{}, z.err
}

func (z *zeros) Move(_ context.Context, m *pb.MoveStep) (*pb.MoveReply, error) {
	z.requests = append(z.requests, m.String())
	return &pb.MoveReply{Tablet: &pb.Tablet{
		Predicate: m.Predicate, Namespace: m.Namespace, Group: 1, Move: &pb.Move{Id: 30, To: m.To, StartedMs: 1},
	}}, z.err
}

func (z *zeros) ChangeAccess(_ context.Context, c *pb.AccessChange) error {
	z.requests = append(z.requests, c.String())
	return nil
}

func (z *zeros) ChangeSite(_ context.Context, s *pb.OwnSite) error {
	z.requests = append(z.requests, fmt.Sprintf("site %d of %d", s.Id, len(s.Topology.Sites)))
	return nil
}

func (z *zeros) SetPolicy(_ context.Context, p *pb.RebalancePolicy) error {
	z.requests = append(z.requests, p.String())
	if p.MinGain > 1000 {
		return fault.New(fault.Invalid, "min_gain: too much")
	}
	return z.err
}

func (z *zeros) SetFollower(_ context.Context, c *pb.FollowerChange) (*pb.Follower, error) {
	z.requests = append(z.requests, c.String())
	return c.Follower, z.err
}

// twoSites returns a topology of two sites, the first of which has the given address.
func twoSites(address string) string {
	return `{"sites":[{"id":1,"name":"east","address":["` + address + `"]},{"id":2,"name":"west","address":["b1:7080"]}]}`
}

func someZeros() *zeros {
	return &zeros{st: &pb.ZeroState{
		ClusterId: "c", TsBound: 101, UidBound: 11, Replicas: 3, LogFormat: fsm.LogFormat, Busy: map[uint32]float64{1: 0.25},
		Members: []*pb.Member{
			{Id: 2, Group: 1, Address: "a2:7080"},
			{Id: 1, Group: 1, Address: "a1:7080"},
			{Id: 1, Address: "z1:5080"},
			{Id: 3, Group: 2, Address: "a3:7080", Learner: true},
		},
		Removed: []*pb.Member{{Id: 4, Group: 1, Address: "a4:7080"}},
		Tablets: []*pb.Tablet{
			{Predicate: "name", Group: 1, Incarnation: 7, Epoch: 8},
			{Predicate: "knows", Group: 1, Incarnation: 9, Epoch: 10, Pin: 2, Move: &pb.Move{Id: 20, To: 2, Fence: 5, FenceAttempts: 1, StartedMs: 1000}},
		},
		Progress: []*pb.MoveProgress{{Id: 20, Step: "cutover", Bytes: 4096}},
		EndedMoves: []*pb.EndedMove{
			{Id: 16, Predicate: "name", From: 1, To: 2, Outcome: pb.MoveOutcome_ENDED_DONE},
			{Id: 17, Predicate: "name", From: 2, To: 1, Outcome: pb.MoveOutcome_ENDED_CANCELLED, Reason: "enough", StartedMs: 1000, EndedMs: 2500},
		},
		Policy:       &pb.RebalancePolicy{Off: true, IntervalMs: 5000, MinGain: 30, MinBytes: 100},
		Leaders:      map[uint32]uint64{0: 1, 1: 2},
		Unresponsive: []*pb.Member{{Id: 3, Group: 2}},
		Access:       &pb.Access{Namespaces: []*pb.AccessNamespace{{}}, NodeRules: []*pb.NodeRule{{Group: "staff", Type: "Image"}}},
		Loads:        []*pb.TabletLoad{{Incarnation: 7, Bytes: 1000, Rate: 2.5, Reports: 3}},
	}}
}

// request sends a request from the given remote address.
func request(z Operator, lg *slog.Logger, from, method, path, body string) (int, string) {
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.RemoteAddr = from
	if body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	w := httptest.NewRecorder()
	mux := http.NewServeMux()
	for _, one := range NewV1(z, &Authorizer{Access: func() *pb.Access { return nil }}, Auditor{Logger: lg}, nil).Routes() {
		mux.Handle(one.Pattern, one.Handler)
	}
	mux.ServeHTTP(w, r)
	return w.Code, strings.TrimSpace(w.Body.String())
}

const here, elsewhere = "127.0.0.1:9", "192.0.2.1:9"

// /state has the names and formats of Dgraph's documentation.
func TestMembershipJSON(t *testing.T) {
	b, err := MembershipJSON(someZeros().st)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`"3":{"id":"3","groupId":2,"addr":"a3:7080","learner":true,"amDead":true}`, `"addr":"a1:7080","amDead":false}`,
		`"removed":[{"id":"4","groupId":1,"addr":"a4:7080","amDead":true}]`,
		`"predicate":"name","incarnation":"7","epoch":"8","space":"1000"}`, `"predicate":"knows","incarnation":"9","epoch":"10","space":"0","pinnedTo":2}`,
	} {
		if !strings.Contains(string(b), want) {
			t.Errorf("%s is missing in %s", want, b)
		}
	}
}

func TestV1Reads(t *testing.T) {
	blocked, err := json.Marshal(placement.BlockingReasons(someZeros().st))
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"/v1/cluster": `{"id":"c","leader":1,"replicas":3,"zeros":1,"alphas":3,"groups":2,"tablets":2,"leased_uids":10,"leased_timestamps":100}`,
		"/v1/nodes": `{"nodes":[{"id":1,"kind":"zero","group":0,"address":"z1:5080","leader":true,"learner":false,"unresponsive":false,"draining":false,"joining":false,"silent":false},` +
			`{"id":1,"kind":"alpha","group":1,"address":"a1:7080","leader":false,"learner":false,"unresponsive":false,"draining":false,"joining":false,"silent":false},` +
			`{"id":2,"kind":"alpha","group":1,"address":"a2:7080","leader":true,"learner":false,"unresponsive":false,"draining":false,"joining":false,"silent":false},` +
			`{"id":3,"kind":"alpha","group":2,"address":"a3:7080","leader":false,"learner":true,"unresponsive":true,"draining":false,"joining":false,"silent":true}],` +
			`"removed":[{"id":4,"kind":"alpha","group":1,"address":"a4:7080","leader":false,"learner":false,"unresponsive":false,"draining":false,"joining":false,"silent":false}]}`,
		"/v1/groups": `{"groups":[{"id":0,"leader":1,"voters":[1],"learners":[],"tablets":0,"bytes":0,"busy":0},` +
			`{"id":1,"leader":2,"voters":[1,2],"learners":[],"tablets":2,"bytes":1000,"busy":0.25,"unknown_sizes":1},` +
			`{"id":2,"leader":0,"voters":[],"learners":[3],"tablets":0,"bytes":0,"busy":0}]}`,
		"/v1/tablets": `{"tablets":[{"namespace":0,"predicate":"knows","group":1,"incarnation":9,"epoch":10,"bytes":null,"load":null,"moving_to":2,"pinned_to":2},` +
			`{"namespace":0,"predicate":"name","group":1,"incarnation":7,"epoch":8,"bytes":1000,"load":2.5,"moving_to":0,"pinned_to":0}]}`,
		"/v1/moves": `{"moves":[{"id":20,"namespace":0,"predicate":"knows","from":1,"to":2,"phase":"fenced","step":"cutover","bytes":4096,"fence_attempts":1,` +
			`"started_at":"1970-01-01T00:00:01Z","tries":1,"since":"1970-01-01T00:00:01Z"}]}`,
		"/v1/operations/17": `{"id":"17","kind":"move","state":"failed","reason":"enough","namespace":0,"predicate":"name","from":2,"to":1,"node":0,` +
			`"outcome":"cancelled","started_at":"1970-01-01T00:00:01Z","ended_at":"1970-01-01T00:00:02.5Z",` +
			`"why":"enough","began":"1970-01-01T00:00:01Z","ended":"1970-01-01T00:00:02.5Z"}`,
		"/v1/rebalance/policy": `{"off":true,"interval_ms":5000,"min_gain":30,"min_bytes":100,"split":false,"together":true,"max_moves":8,"least_gain":30,"least_bytes":100}`,
		"/v1/rebalance/plan":   `{"off":true,"blocked":` + string(blocked) + `,"moves":[],"notes":["fewer than two groups can receive tablets"],"waiting":[]}`,
	} {
		if code, body := request(someZeros(), slog.New(slog.DiscardHandler), elsewhere, "GET", path, ""); code != 200 || body != want {
			t.Errorf("%s: %d\n%s\n%s", path, code, body, want)
		}
	}
	empty := &zeros{st: &pb.ZeroState{TsBound: 1, UidBound: 1}}
	if code, body := request(empty, slog.New(slog.DiscardHandler), elsewhere, "GET", "/v1/nodes", ""); code != 200 || body != `{"nodes":[],"removed":[]}` {
		t.Errorf("empty cluster: status %d, body %s", code, body)
	}
}

// Changes are accepted only from this machine. An error names the invalid argument. Every change is logged.
func TestV1Changes(t *testing.T) {
	for _, c := range []struct {
		from, method, path, body string
		code                     int
		says, requests           string
	}{
		{here, "DELETE", "/v1/nodes/2", "", 200, `"address":"a2:7080"`, "id:2 group:1"},
		{elsewhere, "DELETE", "/v1/nodes/2", "", 403, `"code":"denied"`, ""},
		{here, "DELETE", "/v1/nodes/x", "", 400, `id: \"x\" is not a number`, ""},
		{here, "DELETE", "/v1/nodes/9", "", 404, `id: there is no Alpha 9; GET /v1/nodes lists the nodes`, ""},
		{here, "DELETE", "/v1/nodes/1?kind=zero", "", 200, `"address":"z1:5080"`, "id:1"},
		{here, "DELETE", "/v1/nodes/2?kind=zero", "", 404, `id: there is no Zero 2`, ""},
		{here, "DELETE", "/v1/nodes/1?kind=one", "", 400, `kind: must be alpha or zero`, ""},
		{here, "POST", "/v1/groups/1/leader", `{"node":1}`, 200, `{"node":1}`, "group:1 id:1"},
		{here, "POST", "/v1/groups/0/leader", `{"node":2}`, 200, `{"node":2}`, "id:2"},
		{here, "POST", "/v1/groups/1/leader", `{"node":99}`, 404, `"code":"not_found","message":"node 99`, "group:1 id:99"},
		{here, "POST", "/v1/groups/1/leader", `{}`, 400, `node: specify the new leader`, ""},
		{here, "POST", "/v1/groups/1/leader", `{"nod":1}`, 400, `unknown field`, ""},
		{here, "POST", "/v1/groups/1/leader", `{"node":1}{"node":2}`, 400, `it contains more than one value`, ""},
		{here, "POST", "/v1/groups/1/leader", `{"node":1} x`, 400, `it contains more than one value`, ""},
		{here, "POST", "/v1/groups/1/leader", `{"node":"` + strings.Repeat("x", maxBodyBytes) + `"}`, 400, `cannot read the request body`, ""},
		{here, "POST", "/v1/groups/1/leader", "", 400, `Content-Type`, ""},
		{here, "POST", "/v1/groups/4294967296/leader", `{"node":1}`, 400, `is not a number`, ""},
		{elsewhere, "POST", "/v1/groups/1/leader", `{"node":1}`, 403, `use localhost there`, ""},
		{here, "POST", "/v1/nodes/2/drain", "{}", 202, `"id":"drain-2"`, "id:2 group:1 draining:true"},
		{here, "POST", "/v1/nodes/2/undrain", "{}", 200, `"address":"a2:7080"`, "id:2 group:1"},
		{here, "POST", "/v1/nodes/9/drain", "{}", 404, `id: there is no Alpha 9`, ""},
		{here, "POST", "/v1/nodes/2/drain", "", 400, `Content-Type`, ""},
		{elsewhere, "POST", "/v1/nodes/2/drain", "{}", 403, `use localhost there`, ""},
		{here, "POST", "/v1/tablets/name/move", `{"group":2}`, 202, `"id":"30","kind":"move","state":"running"`, `predicate:"name" kind:MOVE_BEGIN to:2`},
		{here, "POST", "/v1/tablets/name/move", `{}`, 400, `group: specify the destination`, ""},
		{here, "POST", "/v1/tablets/name/move", `{"group":7}`, 404, `group: there is no group 7`, ""},
		{here, "POST", "/v1/tablets/a%2Fb/move", `{"group":2}`, 404, `name: there is no predicate a/b`, ""},
		{here, "POST", "/v1/tablets/name/move", `{"group":2,"namespace":3}`, 404, `name: there is no predicate`, ""},
		{elsewhere, "POST", "/v1/tablets/name/move", `{"group":2}`, 403, `use localhost there`, ""},
		{here, "PUT", "/v1/tablets/name/pin", `{"group":2}`, 200, `"predicate":"name","group":1`, `predicate:"name" kind:MOVE_PIN to:2`},
		{here, "PUT", "/v1/tablets/name/pin", `{}`, 400, `group: specify the destination`, ""},
		{elsewhere, "PUT", "/v1/tablets/name/pin", `{"group":2}`, 403, `use localhost there`, ""},
		{here, "DELETE", "/v1/tablets/name/pin", "", 200, `"pinned_to":0`, `predicate:"name" kind:MOVE_PIN`},
		{here, "DELETE", "/v1/tablets/name/pin?namespace=3", "", 404, `name: there is no predicate`, ""},
		{here, "DELETE", "/v1/tablets/name/pin?namespace=x", "", 400, `is not a number`, ""},
		{here, "POST", "/v1/tablets/name/join", `{}`, 202, `"id":"join-0-name","kind":"join"`, `predicate:"name" kind:MOVE_WANT_JOIN`},
		{here, "DELETE", "/v1/tablets/name/join", "", 200, `"id":"join-0-name"`, `predicate:"name" kind:MOVE_WANT_JOIN outcome:ENDED_CANCELLED`},
		{here, "GET", "/v1/operations/join-0-name", "", 200, `"state":"done"`, ""},
		{here, "GET", "/v1/operations/join-0-nobody", "", 404, `there is no operation`, ""},
		{here, "PUT", "/v1/rebalance/policy", `{"together":false,"max_moves":2}`, 200, `"together":false`, "off:true interval_ms:5000 min_gain:30 min_bytes:100 apart:true max_moves:2"},
		{here, "PUT", "/v1/rebalance/policy", `{"max_moves":0}`, 400, `max_moves: must be at least 1`, ""},
		{here, "DELETE", "/v1/moves/20?reason=late", "", 200, `"id":"20"`, `predicate:"knows" id:20 kind:MOVE_ABORT reason:"late"`},
		{here, "DELETE", "/v1/moves/20", "", 200, `"id":"20"`, `predicate:"knows" id:20 kind:MOVE_ABORT reason:"cancelled by an operator"`},
		{here, "DELETE", "/v1/moves/17", "", 409, `id: move 17 has already ended: cancelled`, ""},
		{here, "DELETE", "/v1/moves/5", "", 404, `id: there is no move 5`, ""},
		{here, "DELETE", "/v1/moves/0", "", 404, `id: there is no move 0`, ""},
		{elsewhere, "DELETE", "/v1/moves/20", "", 403, `use localhost there`, ""},
		{here, "PUT", "/v1/rebalance/policy", `{"off":false}`, 200, `{"off":false,"interval_ms":5000,`, "interval_ms:5000 min_gain:30 min_bytes:100"},
		{here, "PUT", "/v1/rebalance/policy", `{"min_gain":2000}`, 400, `min_gain: `, "off:true interval_ms:5000 min_gain:2000 min_bytes:100"},
		{here, "PUT", "/v1/rebalance/policy", `{"interval":"1m"}`, 400, `unknown field`, ""},
		{elsewhere, "PUT", "/v1/rebalance/policy", `{"off":false}`, 403, `use localhost there`, ""},
		{here, "POST", "/v1/rebalance/run", `{}`, 409, `no tablet can be moved now: `, ""},
		{elsewhere, "POST", "/v1/rebalance/run", `{}`, 403, `use localhost there`, ""},
		{
			here, "PUT", "/v1/access/rules", `{"group":"staff","type":"Document","filter":"eq(owner, $user)"}`, 200, `"type":"Document"`,
			`set_node_rule:{group:"staff" type:"Document" filter:"eq(owner, $user)"}`,
		},
		{here, "PUT", "/v1/access/rules", `{"group":"staff","type":"Document","filter":"eq(owner"}`, 400, `rule of group staff for type Document`, ""},
		{here, "PUT", "/v1/access/rules", `{"group":"staff","type":"Document","filter":"le(owner, $groups)"}`, 400, `$groups can only be`, ""},
		{here, "PUT", "/v1/access/rules", `{"group":"staff","type":"Document","filter":"","variables":"q(func: uid(1)) { uid }"}`, 400, `only var blocks`, ""},
		{here, "PUT", "/v1/access/rules", `{"group":"guardians","type":"Document","filter":""}`, 400, `who see all graph nodes`, ""},
		{here, "PUT", "/v1/access/rules", `{"namespace":7,"group":"staff","type":"Document","filter":""}`, 404, `namespace: 7 does not exist`, ""},
		{elsewhere, "PUT", "/v1/access/rules", `{"group":"staff","type":"Document","filter":""}`, 403, `use localhost there`, ""},
		{
			here, "DELETE", "/v1/access/rules/0/staff/Image", "", 200, `"type":"Image"`,
			`remove_node_rule:{group:"staff" type:"Image"}`,
		},
		{here, "DELETE", "/v1/access/rules/0/staff/Document", "", 404, `group staff has no rule for type Document`, ""},
		{
			here, "PUT", "/v1/access/limits", `{"group":"staff","requests":4,"query_timeout_ms":500}`, 200, `"requests":4`,
			`set_group_limits:{group:"staff" requests:4 query_timeout_ms:500}`,
		},
		{here, "PUT", "/v1/access/limits", `{"group":"staff","query_timeout_ms":-1}`, 400, `query_timeout_ms must be`, ""},
		{here, "GET", "/v1/topology", "", 200, `"sites":[]`, ""},
		{here, "PUT", "/v1/topology", twoSites("a1:7080"), 200, `"differences":["add site east (id 1) at a1:7080"`, "site 1 of 2"},
		{here, "PUT", "/v1/topology?preview=true", twoSites("a1:7080"), 200, `"link east with west"`, ""},
		{here, "PUT", "/v1/topology?site=west", twoSites("proxy:7080"), 200, `"site":"west"`, "site 2 of 2"},
		{here, "PUT", "/v1/topology", twoSites("proxy:7080"), 400, `no site has the address of an Alpha of this cluster (a2:7080, a1:7080, a3:7080)`, ""},
		{here, "PUT", "/v1/topology", `{"sites":[{"id":1,"name":"east","address":["a1:7080"]}]}`, 400, `a topology has at least two`, ""},
		{here, "POST", "/v1/example", "{}", 501, `send the request to the HTTP port of an Alpha`, ""},
		{elsewhere, "POST", "/v1/example", "{}", 403, `use localhost`, ""},
		{here, "GET", "/v1/queries", "", 501, `send the request to the HTTP port of an Alpha`, ""},
		{elsewhere, "GET", "/v1/queries", "", 403, `use localhost`, ""},
		{elsewhere, "DELETE", "/v1/queries/1", "", 403, `use localhost`, ""},
		{here, "GET", "/v1/operations/99", "", 404, `id: there is no operation`, ""},
		{here, "GET", "/v1/groups/1/leader", "", 404, `there is no GET /v1/groups/1/leader; /v1/openapi.json lists`, ""},
		{here, "GET", "/v1/nothing", "", 404, `"code":"not_found"`, ""},
	} {
		var log bytes.Buffer
		z := someZeros()
		code, body := request(z, slog.New(slog.NewTextHandler(&log, nil)), c.from, c.method, c.path, c.body)
		asked := strings.Join(strings.Fields(strings.Join(z.requests, ";")), " ") // the number of spaces in the text form of messages varies
		if code != c.code || !strings.Contains(body, c.says) || asked != c.requests {
			t.Errorf("%s %s %s from %s: status %d, body %s, requests %q", c.method, c.path, c.body, c.from, code, body, asked)
		}
		if logged := strings.Contains(log.String(), "from="+rpc.HostOf(c.from)); logged != (c.method != "GET") {
			t.Errorf("%s %s: log %q", c.method, c.path, log.String())
		}
		if strings.HasPrefix(c.body, `{"node":9`) && !strings.Contains(log.String(), `body="{\"node\":99}"`) {
			t.Errorf("the request body is not in the log %s", log.String())
		}
		var e Error
		if code/100 != 2 && (json.Unmarshal([]byte(body), &e) != nil || e.Code == "" || e.Message == "") {
			t.Errorf("%s %s: %s", c.method, c.path, body)
		}
	}
}

// Each error class has an HTTP error status.
func TestV1Errors(t *testing.T) {
	for c := fault.Internal; c <= fault.NotFound; c++ {
		z := &zeros{err: fault.New(c, "so it is")}
		if code, body := request(z, slog.New(slog.DiscardHandler), here, "GET", "/v1/nodes", ""); code < 400 || !strings.Contains(body, "so it is") {
			t.Errorf("%s: %d %s", c, code, body)
		}
	}
	if code, _ := request(&zeros{err: errors.New("plain")}, slog.New(slog.DiscardHandler), here, "GET", "/v1/nodes", ""); code != 500 {
		t.Errorf("error without a class: status %d", code)
	}
}

// document contains the parts of an OpenAPI document that the tests check.
type document struct {
	OpenAPI string
	Info    struct{ Title, Version string }
	Paths   map[string]map[string]struct {
		OperationID string
		Summary     string
		Parameters  []struct{ Name, In string }
		Responses   map[string]struct {
			Description string
			Content     map[string]struct {
				Schema struct {
					Ref string `json:"$ref"`
				}
			}
		}
	}
	Components struct {
		Schemas map[string]any
	}
}

func readDocument(t *testing.T) document {
	t.Helper()
	code, body := request(someZeros(), slog.New(slog.DiscardHandler), elsewhere, "GET", "/v1/openapi.json", "")
	var d document
	if err := json.Unmarshal([]byte(body), &d); err != nil || code != 200 || !strings.HasPrefix(d.OpenAPI, "3.") || d.Info.Title == "" || d.Info.Version == "" {
		t.Fatalf("%d %v %+v", code, err, d)
	}
	return d
}

// The OpenAPI document describes exactly the served routes. Each path declares its parameters, and each response refers to an
// existing schema.
func TestDocumentHasTheRoutes(t *testing.T) {
	d, described, ids := readDocument(t), map[string]bool{}, map[string]bool{}
	for path, operations := range d.Paths {
		for method, op := range operations {
			described[strings.ToUpper(method)+" "+path] = true
			if op.OperationID == "" || ids[op.OperationID] || op.Summary == "" {
				t.Errorf("%s %s: operation id %q, summary %q", method, path, op.OperationID, op.Summary)
			}
			ids[op.OperationID] = true
			inPath := 0
			for _, p := range op.Parameters {
				switch {
				case p.In == "path" && strings.Contains(path, "{"+p.Name+"}"):
					inPath++
				case p.In != "query":
					t.Errorf("%s: unexpected parameter %+v", path, p)
				}
			}
			if strings.Count(path, "{") != inPath {
				t.Errorf("%s: %d path parameters declared", path, inPath)
			}
			for status, r := range op.Responses {
				if _, ok := r.Content["application/jsonl"]; ok { // a response with lines of JSON has no schema
					continue
				}
				ref := r.Content["application/json"].Schema.Ref
				name, ok := strings.CutPrefix(ref, "#/components/schemas/")
				if _, there := d.Components.Schemas[name]; !ok || !there || r.Description == "" || status[0] != '2' && name != "Error" {
					t.Errorf("%s %s: response %s has schema %q", method, path, status, ref)
				}
			}
		}
	}
	routes := map[string]bool{}
	for _, r := range NewV1(nil, nil, Auditor{}, nil).Routes() {
		if r.Pattern != "/v1/" && r.Pattern != "GET /v1/openapi.json" {
			routes[r.Pattern] = true
		}
	}
	if !maps.Equal(described, routes) {
		t.Errorf("described: %v\nserved: %v", slices.Sorted(maps.Keys(described)), slices.Sorted(maps.Keys(routes)))
	}
}
