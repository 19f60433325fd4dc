//go:build systest

package systest

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// A removed node stops and cannot rejoin, even if it was the leader. A new node replaces it and receives all data. The test
// removes the leader of three replicas and checks the data on all remaining replicas.
func TestRemoveNode(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewCluster(bin, t.TempDir(), 1, 4, 3)
	if err != nil {
		t.Fatal(err)
	}
	endCluster(t, c)
	spare := c.Alphas[3]
	c.Alphas = c.Alphas[:3]
	ctx := guarded(t)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	clients := map[string]*Client{}
	for _, n := range c.Alphas {
		clients[n.Name] = connect(t, n.Dragg)
	}
	b, err := newBank(ctx, clients["alpha1"])
	if err != nil {
		t.Fatal(err)
	}
	for i := range 200 {
		b.insert(ctx, clients[c.Alphas[i%3].Name], 1)
	}
	await.Until(t, "three voters", func() bool {
		st, err := c.Zero().State(ctx)
		return err == nil && len(groupState(t, c)) == 3 && len(st.Joining) == 0
	})

	var gone *Node
	for id, m := range groupState(t, c) {
		for _, n := range c.Alphas {
			if m.Leader && m.Addr == n.address(7080) {
				gone = n
				removeNode(t, without(c.Alphas, gone)[0], id)
			}
		}
	}
	if gone == nil {
		t.Fatalf("no leader: %v", groupState(t, c))
	}
	select {
	case <-gone.done:
		gone.done <- nil
	case <-time.After(await.Limit):
		t.Fatalf("%s is still running after its removal", gone.Name)
	}
	c.Alphas = append([]*Node{spare}, without(c.Alphas, gone)...)
	if err := spare.Run(); err != nil {
		t.Fatal(err)
	}
	awaitReady(t, spare.Dragg)
	clients[spare.Name] = connect(t, spare.Dragg)
	for i := range 100 {
		b.insert(ctx, clients[c.Alphas[i%3].Name], 1)
	}
	for _, n := range c.Alphas {
		b.verify(ctx, t, n.Name, clients[n.Name])
	}
	if n := b.inserts.Load(); n < 250 {
		t.Errorf("only %d of 300 inserts succeeded", n)
	}
	b.check(ctx, t, c)
	if err := gone.Run(); err != nil {
		t.Fatal(err)
	}
	select {
	case err := <-gone.done:
		gone.done <- err
		if err == nil {
			t.Error("the removed node started and ended without an error")
		}
	case <-time.After(await.Limit):
		t.Error("the removed node keeps running after a restart")
	}
}

func without(nodes []*Node, gone *Node) (left []*Node) {
	for _, n := range nodes {
		if n != gone {
			left = append(left, n)
		}
	}
	return left
}

// stateMember is a node in the response to /state.
type stateMember struct {
	Addr   string
	Leader bool
}

// groupState returns the members of group 1 by id.
func groupState(t *testing.T, c *Cluster) map[string]stateMember {
	t.Helper()
	var st struct {
		Groups map[string]struct{ Members map[string]stateMember }
	}
	if err := json.Unmarshal(get(t, c.Zeros[0].ZeroHTTP()+"/state"), &st); err != nil {
		t.Fatal(err)
	}
	return st.Groups["1"].Members
}

// removeNode removes a node of group 1 with a request to another node.
func removeNode(t *testing.T, at *Node, id string) {
	t.Helper()
	got := adminClient{t, at.HTTP()}.send(`mutation { removeNode(input: {nodeId: ` + id + `, groupId: 1}) { response { code message } } }`)
	if !strings.Contains(got, `"code":"Success"`) {
		t.Fatal(got)
	}
}

func get(t *testing.T, url string) []byte {
	t.Helper()
	body, err := tryGet(url)
	if err != nil {
		t.Fatal(err)
	}
	return body
}

// Crashed nodes cannot be removed from a group that has lost its majority, not even while its last report is still valid. The group could
// not apply the removal, and the nodes could not return.
func TestRemoveFromGroupWithoutMajority(t *testing.T) {
	t.Parallel()
	c, _ := startCluster(t, 1, 3, 3)
	ctx := guarded(t)
	var members []*pb.Member
	await.Until(t, "three voters", func() bool {
		st, err := c.Zero().State(ctx)
		members = st.GetMembers()
		return err == nil && len(members) == 4 && len(st.Joining)+len(st.Unresponsive) == 0
	})
	for _, n := range c.Alphas[1:] {
		if err := n.Kill(); err != nil {
			t.Fatal(err)
		}
	}
	for _, m := range members {
		if m.Group != 1 {
			continue
		}
		if _, err := c.Zero().RemoveMember(ctx, &pb.RemoveNodeRequest{Id: m.Id, Group: 1}); fault.ClassOf(err) != fault.Conflict {
			t.Errorf("the removal of node %d: got %v, want a refusal", m.Id, err)
		}
	}
}
