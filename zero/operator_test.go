package zero

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"

	"dragg/cluster/admin"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// alphaPeer simulates an Alpha that receives requests to transfer leadership.
type alphaPeer struct {
	pb.UnimplementedPeerServer
	isLeader bool

	mu               sync.Mutex
	requestedLeaders []uint64 // ids of the nodes that were to become the leader; guarded by mu
}

func (p *alphaPeer) Promote(_ context.Context, r *pb.TransferLeaderRequest) (*pb.TransferLeaderReply, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requestedLeaders = append(p.requestedLeaders, r.Id)
	if !p.isLeader {
		return nil, fault.ToPeer(fault.New(fault.Unavailable, "this Alpha does not lead its group"))
	}
	return &pb.TransferLeaderReply{}, nil
}

// alpha starts a simulated Alpha at an address. isLeader is whether it leads its group.
func (w *testZeros) alpha(address string, isLeader bool) *alphaPeer {
	p, server, wire := &alphaPeer{isLeader: isLeader}, grpc.NewServer(), bufconn.Listen(1<<20)
	pb.RegisterPeerServer(server, p)
	w.mu.Lock()
	w.listeners[address] = wire
	w.mu.Unlock()
	go func() { _ = server.Serve(wire) }() // this goroutine ends at the end of the test
	w.t.Cleanup(server.Stop)
	return p
}

// operate sends a local request to the REST API of a Zero.
func operate(s *Server, method, path, body string) (int, string) {
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.RemoteAddr = "127.0.0.1:9"
	r.Header.Set("Content-Type", "application/json")
	w := httptest.NewRecorder()
	s.Handler().ServeHTTP(w, r)
	return w.Code, w.Body.String()
}

// Operators can send requests to any Zero, including transfers of leadership in a group and among the Zeros. Invalid requests
// return an error. The test uses a Zero that is not the leader, three Alphas of which the last is the leader, and a learner.
func TestOperatorCallsAnyZero(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		follower := all[leader%3+1].Server
		await.Until(t, "the follower to know the leader", follower.Healthy)
		alphas := map[int]*alphaPeer{}
		for i := 1; i <= 4; i++ {
			address := fmt.Sprintf("alpha%d", i)
			alphas[i] = w.alpha(address, i == 3)
			if _, err := all[leader].JoinAlpha(t.Context(), &pb.JoinRequest{Address: address, Group: 1, Learner: i == 4, Nonce: uint64(i)}); err != nil {
				t.Fatal(err)
			}
		}
		if err := all[leader].Report(t.Context(), &pb.GroupReport{Group: 1, Leader: 3, Tablets: nil}); err != nil {
			t.Fatal(err)
		}
		for _, c := range []struct {
			body string
			code int
			text string
		}{
			{`{"node":1}`, 200, `{"node":1}`},
			{`{"node":4}`, 400, "is a learner"},
			{`{"node":9}`, 404, "not a member of group 1"},
		} {
			if code, body := operate(follower, "POST", "/v1/groups/1/leader", c.body); code != c.code || !strings.Contains(body, c.text) {
				t.Errorf("request %s: status %d, body %s", c.body, code, body)
			}
		}
		if len(alphas[3].requestedLeaders) != 1 || len(alphas[1].requestedLeaders)+len(alphas[2].requestedLeaders)+len(alphas[4].requestedLeaders) != 0 {
			t.Errorf("requests to the Alphas: %v %v %v %v, want one to Alpha 3", alphas[1].requestedLeaders, alphas[2].requestedLeaders, alphas[3].requestedLeaders, alphas[4].requestedLeaders)
		}
		// Zero assumes now that node 1 is the leader, but it is not. Zero must try the other members.
		if code, body := operate(follower, "POST", "/v1/groups/1/leader", `{"node":2}`); code != 200 || len(alphas[1].requestedLeaders) != 1 || len(alphas[3].requestedLeaders) != 2 {
			t.Errorf("status %d, body %s, requests to Alpha 1 %v and Alpha 3 %v", code, body, alphas[1].requestedLeaders, alphas[3].requestedLeaders)
		}
		if code, body := operate(follower, "POST", "/v1/groups/7/leader", `{"node":2}`); code != 404 || !strings.Contains(body, "no group 7") {
			t.Errorf("unknown group: status %d, body %s", code, body)
		}
		if code, body := operate(follower, "DELETE", "/v1/nodes/4", ""); code != 200 || !strings.Contains(body, `"learner":true`) {
			t.Errorf("removal of a learner: status %d, body %s", code, body)
		}
		var groups admin.Groups
		if code, body := operate(follower, "GET", "/v1/groups", ""); code != 200 || json.Unmarshal([]byte(body), &groups) != nil ||
			len(groups.Groups) != 2 || groups.Groups[0].Leader != leader || groups.Groups[1].Leader != 2 || len(groups.Groups[1].Voters) != 3 {
			t.Errorf("unexpected groups: status %d, body %s", code, body)
		}
		transferLeadershipTo(t, all, follower)
	})
}

// transferLeadershipTo makes the given follower the leader of the Zeros.
func transferLeadershipTo(t *testing.T, all map[uint64]*running, follower *Server) {
	t.Helper()
	code, body := operate(follower, "POST", "/v1/groups/0/leader", fmt.Sprintf(`{"node":%d}`, follower.id.Node))
	if code != 200 && code != 504 { // 504: the old leader may not know the outcome
		t.Fatalf("transfer of the leadership: status %d, body %s", code, body)
	}
	await.Until(t, "the follower to lead", follower.IsLeader)
	var c admin.Cluster
	for id, r := range all {
		await.Until(t, "every Zero to say who leads", func() bool {
			code, body := operate(r.Server, "GET", "/v1/cluster", "")
			return code == 200 && json.Unmarshal([]byte(body), &c) == nil && c.Leader == follower.id.Node
		})
		if c.Zeros != 3 || c.Alphas != 3 || c.Groups != 1 || c.Replicas != 3 {
			t.Errorf("Zero %d reports unexpected counts %+v", id, c)
		}
	}
}

// If no member of the group responds, the error asks the operator to try again.
func TestTransferLeaderOfADownGroup(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		z := all[leaderOf(t, all)]
		for i := range 2 {
			if _, err := z.JoinAlpha(t.Context(), &pb.JoinRequest{Address: fmt.Sprintf("nowhere%d", i), Group: 1, Nonce: uint64(i + 1)}); err != nil {
				t.Fatal(err)
			}
		}
		if code, body := operate(z.Server, "POST", "/v1/groups/1/leader", `{"node":2}`); code != 503 || !strings.Contains(body, "no member of group 1") {
			t.Errorf("group without reachable members: status %d, body %s", code, body)
		}
	})
}
