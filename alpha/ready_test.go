package alpha

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"path/filepath"
	"strings"
	"testing"

	"dragg/alpha/server"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/zero"
)

// A node that is not ready reports the reasons. At the same time, it reports that its process runs.
func TestReadiness(t *testing.T) {
	w := newHTTPClient(t, Config{})
	if out := w.send("GET", "/ready", ""); out.Code != 200 || strings.TrimSpace(out.Body.String()) != `{"ready":true}` {
		t.Errorf("%d %s", out.Code, out.Body)
	}
	reasons := func() []string {
		t.Helper()
		out := w.send("GET", "/ready", "")
		var a struct {
			Ready   bool
			Reasons []string
		}
		if err := json.Unmarshal(out.Body.Bytes(), &a); err != nil || a.Ready || out.Code != 503 {
			t.Errorf("%d %s %v", out.Code, out.Body, err)
		}
		return a.Reasons
	}
	w.n.peers.SetReady(false)
	if got := reasons(); len(got) != 1 || !strings.Contains(got[0], "catching up") {
		t.Errorf("%q", got)
	}
	for path, code := range map[string]int{"/health": 503, "/health?live": 200, "/health?all": 200} {
		if out := w.send("GET", path, ""); out.Code != code || !strings.Contains(out.Body.String(), `"status":"not ready"`) {
			t.Errorf("%s: %d %s", path, out.Code, out.Body)
		}
	}
	w.n.peers.SetReady(true)
	w.n.kill()
	if got := reasons(); len(got) == 0 || !strings.Contains(strings.Join(got, "\n"), "catching up") {
		t.Errorf("stopped node: %q", got)
	}
}

// A node with a full disk is not ready, because it refuses writes. But /health reports it as healthy, because it serves reads.
func TestFullDiskIsNotReady(t *testing.T) {
	w := newHTTPClient(t, Config{})
	w.n.cfg.DiskReserveBytes = 1 << 60
	out := w.send("GET", "/ready", "")
	if out.Code != 503 || !strings.Contains(out.Body.String(), "disk of this server is full") {
		t.Errorf("%d %s", out.Code, out.Body)
	}
	if out := w.send("GET", "/health", ""); out.Code != 200 {
		t.Errorf("health: %d %s", out.Code, out.Body)
	}
	// Exports and backups must not use the rest of the disk.
	if err := server.CheckSpace(w.n.server, filepath.Join(w.n.cfg.Dir, "export"), 0); fault.ClassOf(err) != fault.Exhausted {
		t.Errorf("space for an export: %v", err)
	}
}

// /health?all reports every node. The test has a Zero in the same process, and one that does not respond.
func TestHealthOfAllNodes(t *testing.T) {
	for pooled, want := range map[bool]string{false: "healthy", true: "unhealthy"} {
		cfg := Config{Address: "here:7080", Version: "v9"}
		if pooled {
			cfg.Pool = rpc.NewPool(rpc.Config{Dial: func(context.Context, string) (net.Conn, error) { return nil, errors.New("connection refused") }})
			defer func() {
				if err := cfg.Pool.Close(); err != nil {
					t.Error(err)
				}
			}()
		}
		n := testConfig{onDisk: true, cfg: cfg, zeroCfg: zero.Config{My: "there:5080"}}.start(t)
		await.Until(t, "the stream to name the Zero", func() bool { return len(n.shard.State().Members()) > 1 })
		var nodes []struct{ Instance, Address, Status, Group, Version string }
		unmarshal(t, (&httpClient{n: n, h: n.server.Handler()}).send("GET", "/health?all", "").Body.Bytes(), &nodes)
		if len(nodes) != 2 || nodes[0].Instance != "alpha" || nodes[0].Status != "healthy" ||
			nodes[1].Instance != "zero" || nodes[1].Address != "there:5080" || nodes[1].Status != want ||
			(nodes[1].Version == "v9") != (want == "healthy") {
			t.Errorf("pooled %v: %+v", pooled, nodes)
		}
	}
}
