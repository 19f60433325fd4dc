//go:build systest

package systest

import (
	"fmt"
	"strings"
	"testing"

	"dragg/protos/pb"
)

// A moved predicate keeps its data when it moves again after the cluster has become a site. The copy from the first move has only one version
// of each list, which is newer than the position of a follower that has received nothing for a long time.
func TestMoveAfterClusterBecomesSite(t *testing.T) {
	t.Parallel() // the test mostly waits
	w := newSiteTest(t)
	s, c := w.addCluster()
	w.want(`{ q(func: has(color)) { count(uid) } }`, `{"q":[{"count":0}]}`, s)
	if out, err := runDragg(t, "changes", "--follower", "shop", "--port-offset", fmt.Sprint(c.Alphas[0].offset)); err != nil {
		t.Fatal(err, out)
	}
	var set strings.Builder
	for i := range 200 {
		fmt.Fprintf(&set, "_:n%d <color> \"green %d\" .\n", i, i)
	}
	w.write(s, set.String(), "")
	const count, all = `{ q(func: has(color)) { count(uid) } }`, `{"q":[{"count":200}]}`
	move := func() {
		t.Helper()
		st, err := c.Zero().State(w.ctx)
		if err != nil {
			t.Fatal(err)
		}
		var at *pb.Tablet
		if at = tabletOf(st, "color"); at == nil {
			t.Fatal("there is no predicate color")
		}
		if out, err := runDragg(t, "cluster", "move", "color", fmt.Sprint(3-at.Group), "--zero", c.Zeros[0].ZeroHTTP()); err != nil {
			t.Fatal(err, out)
		}
		w.want(count, all, s)
	}
	move()
	w.add()
	w.apply(s, 2)
	w.want(count, all, s)
	move()
}
