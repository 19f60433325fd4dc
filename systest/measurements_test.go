//go:build systest

package systest

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"time"

	"dragg/cluster/admin"
	"dragg/internal/await"
)

// fetchJSON decodes the response to a GET request, and reports whether that succeeded.
func fetchJSON(t *testing.T, url string, result any) bool {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		return false
	}
	defer resp.Body.Close()
	return resp.StatusCode == http.StatusOK && json.NewDecoder(resp.Body).Decode(result) == nil
}

// awaitReports waits until the node at url has reports of n nodes that are newer than this call.
func awaitReports(t *testing.T, url string, n int) {
	t.Helper()
	start := time.Now()
	await.Until(t, "the reports of the nodes", func() bool {
		var m admin.Measurements
		isOld := func(r admin.NodeMeasurements) bool { return r.ReportedAt.Before(start) }
		return fetchJSON(t, url+"/v1/measurements", &m) && len(slices.DeleteFunc(m.Nodes, isOld)) >= n
	})
}

// startDamagedCluster starts a Zero and three Alphas, and kills Alpha 3 after its first report. It returns the URL of another Alpha,
// and the process id of the third.
func startDamagedCluster(t *testing.T) (url string, pid int) {
	t.Helper()
	c, _ := startCluster(t, 1, 3, 3)
	awaitReports(t, c.Alphas[0].HTTP(), 4)
	var all admin.Nodes
	await.Until(t, "three voters", func() bool {
		return fetchJSON(t, c.Alphas[0].HTTP()+"/v1/nodes", &all) && !slices.ContainsFunc(all.Nodes, func(n admin.Node) bool { return n.Learner })
	})
	i := slices.IndexFunc(c.Alphas, func(n *Node) bool { return n.address(7080) == all.Nodes[3].Address })
	if i < 0 {
		t.Fatalf("no process has the address of %+v", all.Nodes[3])
	}
	if err := c.Alphas[i].Kill(); err != nil {
		t.Fatal(err)
	}
	return c.Alphas[(i+1)%3].HTTP(), c.Alphas[(i+2)%3].PID()
}

// Nodes still report, and their reports can be read, after the Zeros have lost their quorum.
func TestMeasurementsNeedNoQuorum(t *testing.T) {
	t.Parallel() // it mostly waits
	c, _ := startCluster(t, 3, 1, 1)
	awaitReports(t, c.Alphas[0].HTTP(), 4)
	for _, z := range c.Zeros[:2] {
		if err := z.Kill(); err != nil {
			t.Fatal(err)
		}
	}
	awaitReports(t, c.Alphas[0].HTTP(), 2)
	awaitReports(t, c.Zeros[2].ZeroHTTP(), 2)
	await.Until(t, "the outage of the Zeros", func() bool {
		var found struct {
			Outages []struct{ Group, Voters int }
		}
		return fetchJSON(t, c.Alphas[0].HTTP()+"/outages", &found) && len(found.Outages) == 1 && found.Outages[0].Group == 0
	})
	var all admin.ClusterEvents
	if !fetchJSON(t, c.Alphas[0].HTTP()+"/v1/events", &all) || len(all.Events) < 4 {
		t.Errorf("the events lack the starts of the nodes: %v", all)
	}
}
