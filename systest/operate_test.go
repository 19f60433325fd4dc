//go:build systest

package systest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
)

// runOperator runs dragg cluster on the Zero with the given index, and decodes the JSON output.
func runOperator(t *testing.T, c *Cluster, zero int, result any, args ...string) {
	t.Helper()
	runOperatorAt(t, c.Zeros[zero].ZeroHTTP(), result, args...)
}

// runOperatorAt runs dragg cluster on the node with the given URL, and decodes the JSON output.
func runOperatorAt(t *testing.T, url string, result any, args ...string) {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(bin, append(append([]string{"cluster"}, args...), "--zero", url, "--json")...).CombinedOutput()
	if err != nil {
		t.Fatalf("dragg cluster %v: %v: %s", args, err, out)
	}
	if err := json.Unmarshal(out, result); err != nil {
		t.Fatalf("dragg cluster %v: %v: %s", args, err, out)
	}
}

// groupInfo is a group in the output of dragg cluster groups.
type groupInfo struct {
	ID, Leader uint64
	Voters     []uint64
}

func groupsNow(t *testing.T, c *Cluster, zero int) map[uint64]groupInfo {
	t.Helper()
	var a struct{ Groups []groupInfo }
	runOperator(t, c, zero, &a, "groups")
	out := map[uint64]groupInfo{}
	for _, g := range a.Groups {
		out[g.ID] = g
	}
	return out
}

// statusCode returns the status code of a GET request, or 0 if it fails.
func statusCode(t *testing.T, url string) int {
	t.Helper()
	resp, err := http.Get(url)
	if err != nil {
		return 0
	}
	if err := resp.Body.Close(); err != nil {
		t.Error(err)
	}
	return resp.StatusCode
}

// Operators can transfer leadership while clients write, and detect nodes that are not ready. The test makes each member of a group
// the leader, and then another Zero the leader of the Zeros. It sends these requests to different nodes. Then it kills two of three
// Alphas.
func TestOperator(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewCluster(bin, t.TempDir(), 3, 3, 3)
	if err != nil {
		t.Fatal(err)
	}
	endCluster(t, c)
	ctx := guarded(t)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	client := connect(t, c.Alphas[0].Dragg)
	b, err := newBank(ctx, client)
	if err != nil {
		t.Fatal(err)
	}
	var g groupInfo
	await.Until(t, "three voters and a leader", func() bool {
		g = groupsNow(t, c, 0)[1]
		vote := strings.Contains(string(get(t, c.Alphas[0].HTTP()+"/metrics")), "\ndragg_raft_members{group=\"1\",role=\"voter\"} 3\n")
		return len(g.Voters) == 3 && g.Leader != 0 && vote
	})
	await.Until(t, "every node to be ready", func() bool {
		return !slices.ContainsFunc(c.Zeros, func(n *Node) bool { return statusCode(t, n.ZeroHTTP()+"/ready") != 200 }) &&
			!slices.ContainsFunc(c.Alphas, func(n *Node) bool { return statusCode(t, n.HTTP()+"/ready") != 200 })
	})
	for i, id := range g.Voters {
		var done struct{ Node uint64 }
		at := []string{c.Zeros[0].ZeroHTTP(), c.Alphas[1].HTTP(), c.Zeros[2].ZeroHTTP()}[i]
		runOperatorAt(t, at, &done, "transfer-leader", "1", fmt.Sprint(id))
		b.insert(ctx, client, 1)
		if now := groupsNow(t, c, i)[1]; now.Leader != id || done.Node != id {
			t.Errorf("promoted %d: %+v %+v", id, done, now)
		}
	}
	if n := b.inserts.Load(); n != 3 {
		t.Errorf("only %d of 3 inserts succeeded after the leadership transfers", n)
	}
	before := groupsNow(t, c, 0)[0]
	next := before.Leader%3 + 1
	if out, err := exec.Command(bin, "cluster", "transfer-leader", "0", fmt.Sprint(next), "--zero", c.Zeros[0].ZeroHTTP()).CombinedOutput(); err != nil {
		t.Logf("promoting a Zero: %v: %s", err, out) // the old leader may not know the outcome
	}
	await.Until(t, "the other Zero to lead", func() bool { return groupsNow(t, c, 2)[0].Leader == next })
	b.check(ctx, t, c)
	checkShown(t, c)
	for _, n := range c.Alphas[1:] {
		if err := n.Kill(); err != nil {
			t.Fatal(err)
		}
		n.done <- nil
	}
	await.Until(t, "an Alpha without a quorum to report that it is not ready", func() bool {
		return statusCode(t, c.Alphas[0].HTTP()+"/ready") == 503
	})
	if statusCode(t, c.Alphas[0].HTTP()+"/health?live") != 200 {
		t.Error("/health?live fails on a running Alpha")
	}
}

// checkShown checks the health and the metrics of a healthy cluster.
func checkShown(t *testing.T, c *Cluster) {
	t.Helper()
	// A deposed Zero knows no leader until it receives a message from the new one.
	await.Until(t, "every node to report that it is healthy", func() bool {
		type node struct{ Instance, Status, Version string }
		var nodes []node
		if err := json.Unmarshal(get(t, c.Alphas[1].HTTP()+"/health?all"), &nodes); err != nil || len(nodes) != 6 {
			t.Errorf("%+v %v", nodes, err)
		}
		return !slices.ContainsFunc(nodes, func(n node) bool { return n.Status != "healthy" || n.Version == "" })
	})
	leaders := map[string]int{}
	for url, group := range map[string]string{
		c.Zeros[0].ZeroHTTP(): "0", c.Zeros[1].ZeroHTTP(): "0", c.Zeros[2].ZeroHTTP(): "0",
		c.Alphas[0].HTTP(): "1", c.Alphas[1].HTTP(): "1", c.Alphas[2].HTTP(): "1",
	} {
		text := string(get(t, url+"/metrics"))
		if strings.Contains(text, fmt.Sprintf("\ndragg_raft_is_leader{group=%q} 1\n", group)) {
			leaders[group]++
		}
		if !strings.Contains(text, "\ngo_goroutines ") || !strings.Contains(text, "\ndragg_disk_free_bytes") {
			t.Errorf("missing metrics at %s:\n%s", url, text)
		}
	}
	if leaders["0"] != 1 || leaders["1"] != 1 {
		t.Errorf("leaders: %v", leaders)
	}
}
