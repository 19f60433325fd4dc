package zero

import (
	"encoding/json"
	"net/http"
	"testing"

	"dragg/cluster/admin"
	"dragg/internal/await"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// If a group has lost its quorum, only the nodes that are down are listed as unresponsive. The test uses a group of three without a
// leader, of which one node responds.
func TestNodesOfALeaderlessGroup(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 1)
		z := w.startAll()[1].Server
		await.Until(t, "Zero to lead", z.IsLeader)
		w.alpha("alpha2", false)
		for i, address := range []string{"alpha1", "alpha2", "alpha3"} {
			if _, err := z.JoinAlpha(t.Context(), &pb.JoinRequest{Address: address, Group: 1, Nonce: uint64(i + 1)}); err != nil {
				t.Fatal(err)
			}
		}
		_, body := operate(z, http.MethodGet, "/v1/nodes", "")
		var nodes admin.Nodes
		if err := json.Unmarshal([]byte(body), &nodes); err != nil {
			t.Fatal(err)
		}
		for _, n := range nodes.Nodes {
			if n.Kind == "alpha" && n.Unresponsive != (n.Address != "alpha2") {
				t.Errorf("%s: unresponsive is %v", n.Address, n.Unresponsive)
			}
		}
	})
}
