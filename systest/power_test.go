//go:build systest && linux

package systest

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/diskfault"
)

var powerCuts = flag.Int("power", seed.Rounds(3, 10), "number of power losses of a single server; a cluster has half as many")

// powerEnv is set in the process that has its own mount namespace.
const powerEnv = "SYSTEST_POWER"

// Acknowledged transactions survive a power loss, and every node restarts. A server and then a cluster of three replicas run on an
// ext4 file system that loses its unsynced data at random times. In every second round a part of that data survives. With a disk
// that ignores syncs, the test must detect lost data.
func TestPowerLoss(t *testing.T) {
	t.Parallel()
	if os.Getenv(powerEnv) == "" {
		inMountNamespace(t)
		return
	}
	t.Run("server", func(t *testing.T) {
		p := newPowerTest(t, 1)
		for round := range *powerCuts {
			if err := p.losePower(round); err != nil {
				t.Fatalf("round %d: %v", round, err)
			}
		}
		p.disk.Set(diskfault.Condition{Ignored: true})
		if err := p.losePower(0); err == nil || !strings.Contains(err.Error(), "is lost although it was acknowledged") {
			t.Errorf("data loss not detected on a disk that ignores syncs: %v", err)
		}
	})
	t.Run("cluster", func(t *testing.T) {
		p := newPowerTest(t, 3)
		for round := range *powerCuts / 2 {
			if err := p.losePower(round); err != nil {
				t.Fatalf("round %d: %v", round, err)
			}
		}
		if seed.Long() {
			if err := p.losePowerDuringSnapshot(); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// inMountNamespace runs this test again in a process with its own mount namespace. The mounts end with that process.
func inMountNamespace(t *testing.T) {
	if _, err := exec.LookPath("mkfs.ext4"); err != nil || os.Geteuid() != 0 {
		t.Skipf("simulating a power loss needs root and mkfs.ext4: %v", err)
	}
	if err := exec.Command("losetup", "-f").Run(); err != nil {
		t.Skipf("simulating a power loss needs a loop device: %v", err)
	}
	cmd := exec.Command(os.Args[0], "-test.run", "^"+t.Name()+"$", "-test.v", "-power", strconv.Itoa(*powerCuts))
	cmd.Env = append(os.Environ(), powerEnv+"=1", fmt.Sprint("SEED=", seed.Of(t)))
	cmd.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGTERM}
	out, err := cmd.CombinedOutput()
	if errors.Is(err, syscall.EPERM) {
		t.Skipf("simulating a power loss needs a mount namespace: %v", err)
	}
	t.Logf("%s", out)
	if err != nil {
		t.Error(err)
	}
}

// powerTest is a server or cluster on a file system with simulated power losses.
type powerTest struct {
	*testing.T
	fs      *diskfault.Volatile
	disk    *diskfault.Disk // shared by all nodes
	rng     *rand.Rand
	cluster *Cluster
	nodes   []*Node
	alphas  []*Node
	batches *batches
}

// newPowerTest starts a single server, or a cluster with the given number of replicas.
func newPowerTest(t *testing.T, replicas int) *powerTest {
	p := &powerTest{T: t, rng: seed.Rand(t)}
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	if p.fs, err = diskfault.NewVolatile(t.TempDir(), 8<<30, p.rng); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := p.fs.Close(); err != nil {
			t.Error(err)
		}
	})
	if p.disk, err = diskfault.New(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.disk.Close)
	c, err := NewCluster(bin, p.fs.Dir, 1, replicas, replicas)
	if err != nil {
		t.Fatal(err)
	}
	if replicas == 1 { // a single process instead of a cluster
		n := c.Alphas[0]
		n.args = []string{"up", "--data", n.Data, "--bind", "127.0.0.1", "--port-offset", strconv.Itoa(n.offset)}
		c.Zeros = nil
	}
	p.cluster, p.nodes, p.alphas = c, c.Nodes(), c.Alphas
	for _, n := range p.nodes {
		n.start = p.disk.Start
	}
	endCluster(t, c)
	ctx := guarded(t)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "a schema", func() error {
		client, err := p.alphas[0].Client()
		if err != nil {
			return err
		}
		defer client.Close()
		p.batches, err = newBatches(ctx, client)
		return err
	})
	return p
}

// losePower simulates a power loss while clients write, restores the power, and checks every batch. In odd rounds a part of the
// unsynced data reaches the disk. In every third round an index build is in progress.
func (p *powerTest) losePower(round int) error {
	var stops []func()
	for _, n := range p.alphas {
		stop, err := p.batches.run(n.Dragg, 4/len(p.alphas), nil)
		if err != nil {
			return err
		}
		stops = append(stops, stop)
	}
	if round%3 == 2 {
		building := startBuild(p.T, p.alphas[0].Dragg, round%4)
		stops = append(stops, func() { <-building })
	}
	p.batches.awaitMore(p.T, 10+p.rng.IntN(100))
	ranges, err := p.cutPower(round%2 == 1, stops...)
	if err != nil {
		return err
	}
	start, before := time.Now(), p.batches.counts()
	if err := p.restart(); err != nil {
		return err
	}
	elapsed := time.Since(start)
	err = p.verify(p.alphas[round%len(p.alphas)])
	p.Logf("round %d: %d batches acknowledged, %d unknown, of which %d exist; %d unsynced ranges written; ready after %v", round,
		before[present], before[completeOrAbsent], p.batches.counts()[present]-before[present], ranges, elapsed.Round(time.Millisecond))
	return err
}

// cutPower ends all nodes by a power loss, calls stops, and restores the power. With writeSome, some ranges of unsynced data survive.
func (p *powerTest) cutPower(writeSome bool, stops ...func()) (ranges int, err error) {
	if writeSome {
		if ranges, err = p.fs.WriteSome(); err != nil {
			return 0, err
		}
	}
	if err := p.fs.CutPower(); err != nil {
		return 0, err
	}
	for _, n := range p.nodes {
		if n.Kill() != nil { // the process has ended because its disk fails
			<-n.done
		}
	}
	for _, stop := range stops {
		stop()
	}
	return ranges, p.fs.RestorePower()
}

// losePowerDuringSnapshot simulates a power loss when a lagging replica has persisted a part of a Raft snapshot, and another one when it
// has all of it. The replica must then have the same data as the others.
func (p *powerTest) losePowerDuringSnapshot() error {
	ctx, late := guarded(p.T), p.alphas[2]
	if err := late.Kill(); err != nil {
		return err
	}
	longTexts(ctx, p.T, connect(p.T, p.alphas[0].Dragg), 100<<20)
	const message = "restored a snapshot from another replica"
	earlier := strings.Count(late.Log(), message)
	restores := func() int { return strings.Count(late.Log(), message) - earlier }
	if err := late.Run(); err != nil {
		return err
	}
	await.Until(p, "a persisted part of the snapshot", func() bool {
		_, err := os.Stat(filepath.Join(late.Data, "p", "kept"))
		return err == nil || restores() > 0
	})
	for round := range 2 {
		p.Logf("power loss after %d complete snapshots", restores())
		if _, err := p.cutPower(round == 0); err != nil {
			return err
		}
		if err := p.restart(); err != nil {
			return err
		}
		await.Until(p, "the snapshot", func() bool { return restores() > 0 })
	}
	sameReplicas(ctx, p.T, p.cluster)
	return p.verify(late)
}

// restart starts every node and waits until all Alphas are ready.
func (p *powerTest) restart() error {
	ctx := guarded(p.T)
	for _, n := range p.nodes {
		if err := n.Run(); err != nil {
			return err
		}
	}
	for _, n := range p.alphas {
		for !n.Healthy(ctx) {
			select {
			case err := <-n.done:
				n.done <- err
				return fmt.Errorf("start %s: %w\n%s", n.Name, err, lastLine(n.Log()))
			case <-ctx.Done():
				return fmt.Errorf("%s is not ready\n%s", n.Name, lastLine(n.Log()))
			case <-time.After(20 * time.Millisecond):
			}
		}
	}
	return nil
}

// verify checks all batches on one node.
func (p *powerTest) verify(n *Node) (err error) {
	client, err := n.Client()
	if err != nil {
		return err
	}
	defer client.Close()
	ctx := guarded(p.T)
	return p.batches.verify(ctx, client)
}
