package devcluster

import (
	"slices"
	"testing"
)

func TestSitesAlwaysUseTheirProxy(t *testing.T) {
	t.Setenv("NO_PROXY", "*")
	t.Setenv("no_proxy", "example.com, *")
	want := []string{"HTTPS_PROXY=http://localhost:1", "NO_PROXY=", "no_proxy=example.com"}
	if got := proxySettings("http://localhost:1"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
