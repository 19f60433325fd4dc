package operator

import (
	"strings"
	"testing"
	"time"

	"dragg/cluster/admin"
	"dragg/cluster/topology"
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
