//go:build systest

package systest

import (
	"context"
	"flag"
	"testing"
	"time"

	"dragg/systest/workload"
)

var oldProgram = flag.String("old", "", "path of the old dragg executable to upgrade from; empty for the releases")

// A cluster can be upgraded while it is in use. Nodes of two versions work together, and no data is lost. All workloads for snapshot
// isolation run on two groups of the old version, while each node is restarted with the new version in random order.
func TestUpgrade(t *testing.T) {
	if *oldProgram == "" {
		longOnly(t, "TestRollingUpgrade is the short form")
	}
	t.Parallel()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	if *oldProgram != "" {
		testUpgrade(t, *oldProgram, bin)
		return
	}
	for _, release := range UpgradedReleases() {
		t.Run(release, func(t *testing.T) { testUpgrade(t, BinaryOf(release, bin), bin) })
	}
}

func testUpgrade(t *testing.T, old, bin string) {
	c, err := NewCluster(old, t.TempDir(), 3, 6, 3)
	if err != nil {
		t.Fatal(err)
	}
	runChaos(t, c, runCluster(t, c), workload.All(firstOwnUID), func(k *chaos, ctx context.Context) {
		nodes := c.Nodes()
		newRNG(k.seed, 2).Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
		for _, n := range nodes {
			wait(ctx, 2*time.Second)
			if _, err := n.Stop(); err != nil {
				t.Fatalf("%s: %v", n.Name, err)
			}
			n.Bin = bin
			if err := n.Run(); err != nil {
				t.Fatal(err)
			}
			t.Logf("%v: %s runs the new version", time.Since(k.began).Round(100*time.Millisecond), n.Name)
			k.recover(ctx)
		}
	})
}
