package zero

import (
	"encoding/json"
	"net/http/httptest"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/simtime"
)

// get sends an HTTP request to a Zero.
func get(s *Server, path string) (int, string) {
	w := httptest.NewRecorder()
	s.Handler().ServeHTTP(w, httptest.NewRequest("GET", path, nil))
	return w.Code, w.Body.String()
}

// A Zero is ready when it has caught up and knows a leader. Otherwise /ready returns the reasons. It always reports that it is
// live. The test stops two of three Zeros, and sets a disk reserve that exceeds any disk.
func TestReadiness(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		var left *running
		for id, r := range all {
			await.Until(t, "every Zero to be ready", func() bool { code, _ := get(r.Server, "/ready"); return code == 200 })
			if code, body := get(r.Server, "/health"); code != 200 || body != "OK\n" {
				t.Errorf("health of a ready Zero: status %d, body %s", code, body)
			}
			if id != leader {
				left = r
			}
		}
		reserve := left.cfg.DiskReserveBytes
		left.cfg.DiskReserveBytes = 1 << 60
		if code, body := get(left.Server, "/ready"); code != 503 || !strings.Contains(body, "less than its reserve") {
			t.Errorf("readiness with a full disk: status %d, body %s", code, body)
		}
		left.cfg.DiskReserveBytes = reserve
		for _, r := range all {
			if r != left {
				r.kill()
			}
		}
		await.Until(t, "a Zero that is left alone to say so", func() bool { code, _ := get(left.Server, "/ready"); return code == 503 })
		_, body := get(left.Server, "/ready")
		var response struct {
			Ready   bool
			Reasons []string
		}
		if err := json.Unmarshal([]byte(body), &response); err != nil || response.Ready || len(response.Reasons) != 1 ||
			!strings.Contains(response.Reasons[0], "knows no leader") {
			t.Errorf("unexpected readiness %s, error %v", body, err)
		}
		if code, _ := get(left.Server, "/health"); code != 503 {
			t.Errorf("health of a Zero without a leader: status %d, want 503", code)
		}
		if code, _ := get(left.Server, "/health?live"); code != 200 {
			t.Errorf("liveness of a running Zero: status %d, want 200", code)
		}
	})
}
