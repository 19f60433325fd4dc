//go:build systest && linux

package systest

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"dragg/internal/await"
	"dragg/systest/diskfault"
)

// A group with a slow disk applies the commits of other groups without accumulating a delay. The syncs of one of two groups
// take 50 ms longer, while clients commit 2,000 writes in the other. A strong read on the slow group must then need few syncs.
func TestSlowGroupKeepsUp(t *testing.T) {
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewCluster(bin, t.TempDir(), 1, 2, 1)
	if err != nil {
		t.Fatal(err)
	}
	d, err := diskfault.New(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(d.Close)
	c.Alphas[1].start = d.Start
	clients := runCluster(t, c)
	ctx := guarded(t)
	slow, fast := servedBy(ctx, t, c, clients, c.Alphas[1]), servedBy(ctx, t, c, clients, c.Alphas[0])
	d.Set(diskfault.Condition{Delay: 50 * time.Millisecond})
	var writers sync.WaitGroup
	for range 8 {
		writers.Go(func() {
			for range 250 {
				if err := await.Poll("a write", func() error { return insert(ctx, clients[0], fmt.Sprintf("_:n <%s> \"x\" .", fast)) }); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	writers.Wait()
	before := d.Syncs()
	if _, err := clients[1].NewReadOnlyTxn().Query(ctx, fmt.Sprintf(`{ q(func: has(%s)) { uid } }`, slow)); err != nil {
		t.Fatal(err)
	}
	if n := d.Syncs() - before; n > 20 {
		t.Errorf("a strong read at the slow group waited for %d syncs", n)
	}
}
