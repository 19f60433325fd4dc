package command

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"dragg/cluster/admin"
	"dragg/cluster/topology"
	"dragg/protos/pb"
)

// A site is "ok" only if no comparison has found a difference.
func TestSiteState(t *testing.T) {
	for want, p := range map[string]admin.SiteProgress{
		"ok":                                 {},
		"the data of a, b differs: write":    {Differing: &[]string{"a", "b"}},
		"cut; also, the data of a differs: ": {Differing: &[]string{"a"}, Error: "cut"},
		"the definition of a differs: ":      {Uncompared: &[]string{"a"}},
	} {
		p.Sent = time.Unix(1, 0)
		if got := siteState(&admin.Sites{Site: "here"}, topology.Site{Name: "there"}, p); !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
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
