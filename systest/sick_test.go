//go:build systest && linux

package systest

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sys/unix"

	"dragg/internal/await"
	"dragg/systest/diskfault"
)

func TestMain(m *testing.M) {
	if err := diskfault.ExecTarget(); err != nil {
		fmt.Println(err)
		return
	}
	m.Run()
}

// startOnDisks starts three Zeros and three Alphas with simulated disks, which it returns by node.
func startOnDisks(ctx context.Context, t *testing.T) (c *Cluster, clients map[*Node]*Client, disks map[*Node]*diskfault.Disk) {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	if c, err = NewCluster(bin, t.TempDir(), 3, 3, 3); err != nil {
		t.Fatal(err)
	}
	clients, disks = map[*Node]*Client{}, map[*Node]*diskfault.Disk{}
	for _, n := range c.Nodes() {
		d, err := diskfault.New(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(d.Close) // runs after the processes have ended
		disks[n], n.start = d, d.Start
	}
	endCluster(t, c)
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	for _, n := range c.Alphas {
		clients[n] = connect(t, n.Dragg)
	}
	await.Until(t, "a schema", func() error {
		return clients[c.Alphas[0]].Alter(ctx, &api.Operation{Schema: "name: string @index(exact) ."})
	})
	await.Until(t, "three voters", func() bool { return metric(c.Alphas[0], `dragg_raft_members{group="1",role="voter"}`) == 3 })
	return c, clients, disks
}

// writeTen commits ten writes, one after the other.
func writeTen(ctx context.Context, t *testing.T, c *Client) {
	t.Helper()
	for i := range 10 {
		await.Until(t, "a write", func() error { return insertName(ctx, c, fmt.Sprint("ten", i)) })
	}
}

// One slow disk does not make a group slow. A follower with a slow disk delays no writes, and a leader with a slow disk
// transfers its leadership. This applies to Alphas and Zeros. The test delays the syncs of one process by one second. Writes
// that waited for this disk would need a sync each.
func TestSlowDisk(t *testing.T) {
	t.Parallel() // the test mostly waits
	ctx := guarded(t)
	c, clients, disks := startOnDisks(ctx, t)
	for _, role := range []string{"follower", "alpha", "zero"} {
		kind := role
		if role == "follower" {
			kind = "alpha"
		}
		sick := c.leading(ctx, t, kind)
		if role == "follower" {
			sick = without(c.Alphas, sick)[0]
		}
		at := without(c.Alphas, sick)[0]
		disks[sick].Set(diskfault.Condition{Delay: time.Second})
		if role != "follower" {
			await.Until(t, "another "+kind+" to become the leader", func() bool {
				_ = insertName(ctx, clients[at], "more") // only writes reveal a slow disk
				r := c.roles(ctx)
				return len(r.leaders) == 2 && !slices.Contains(r.leaders, sick)
			})
		}
		await.Until(t, "ten writes that do not wait for the slow "+role, func() error {
			before := disks[sick].Syncs()
			writeTen(ctx, t, clients[at])
			if n := disks[sick].Syncs() - before; n >= 5 {
				return fmt.Errorf("the slow disk began %d syncs during the writes", n)
			}
			return nil
		})
		disks[sick].Set(diskfault.Condition{})
	}
	sameReplicas(ctx, t, c)
}

// A stalled disk stops only its own process. The other nodes serve writes and reads after an election, and the process
// continues when the disk recovers. The test stalls the syncs of the leader of the group, then of the leader of the Zeros.
func TestStalledDisk(t *testing.T) {
	t.Parallel() // the test mostly waits
	ctx := guarded(t)
	c, clients, disks := startOnDisks(ctx, t)
	for _, kind := range []string{"alpha", "zero"} {
		sick := c.leading(ctx, t, kind)
		disks[sick].Set(diskfault.Condition{Delay: time.Hour})
		start := time.Now()
		for _, n := range without(c.Alphas, sick) {
			await.Until(t, "a write at "+n.Name, func() error { return insertName(ctx, clients[n], "x") })
			if _, err := counter(ctx, clients[n], false); err != nil {
				t.Errorf("a read at %s: %v", n.Name, err)
			}
		}
		t.Logf("stalled disk of the leading %s: the other nodes continued after %v", kind, time.Since(start).Round(time.Millisecond))
		if kind == "alpha" {
			if _, err := counter(briefly(ctx, t), clients[sick], false); err == nil {
				t.Error("a strong read succeeded on a replica with a stalled disk")
			}
		}
		for _, n := range without(c.Alphas, sick) {
			writeTen(ctx, t, clients[n])
		}
		disks[sick].Set(diskfault.Condition{})
		for _, n := range c.Alphas {
			await.Until(t, "a write at "+n.Name, func() error { return insertName(ctx, clients[n], "y") })
		}
	}
	sameReplicas(ctx, t, c)
}

// A process ends if a sync fails, because a repeated sync does not guarantee that the data is on disk. The other nodes continue.
// After a restart the process has all acknowledged data. While clients write, the test makes the syncs of a follower fail, then
// those of the group's leader, and then those of the leader of the Zeros.
func TestFailingSync(t *testing.T) {
	t.Parallel()
	ctx := guarded(t)
	c, clients, disks := startOnDisks(ctx, t)
	writing, stop := context.WithCancel(ctx)
	defer stop()
	var writers sync.WaitGroup
	var acked atomic.Int64
	for i, n := range c.Alphas {
		writers.Go(func() {
			for k := 0; writing.Err() == nil; k++ {
				if insertName(writing, clients[n], fmt.Sprintf("w%d-%d", i, k)) == nil {
					acked.Add(1)
				}
				wait(writing, 5*time.Millisecond) // a node that is down refuses immediately
			}
		})
	}
	more := func(what string) {
		t.Helper()
		before := acked.Load()
		await.Until(t, "writes "+what, func() bool { return acked.Load() > before+50 })
	}
	for _, role := range []string{"follower", "alpha", "zero"} {
		more("before")
		kind := role
		if role == "follower" {
			kind = "alpha"
		}
		sick := c.leading(ctx, t, kind)
		if role == "follower" {
			sick = without(c.Alphas, sick)[0]
		}
		disks[sick].Set(diskfault.Condition{Error: unix.EIO})
		select {
		case err := <-sick.done:
			sick.done <- err
			if err == nil {
				t.Errorf("%s: the process ended without an error", role)
			}
		case <-time.After(await.Limit):
			t.Fatalf("%s: %s keeps running although its disk fails", role, sick.Name)
		}
		more("without " + sick.Name)
		disks[sick].Set(diskfault.Condition{})
		if err := sick.Run(); err != nil {
			t.Fatal(err)
		}
		if kind == "alpha" {
			awaitReady(t, sick.Dragg)
			want := acked.Load()
			await.Until(t, "a read", func() error {
				got, err := counter(ctx, clients[sick], false)
				if err == nil && int64(got) < want {
					t.Errorf("%s: %d writes were acknowledged, %s has %d", role, want, sick.Name, got)
				}
				return err
			})
		}
		more("with " + sick.Name)
	}
	stop()
	writers.Wait()
	t.Logf("%d writes", acked.Load())
	sameReplicas(ctx, t, c)
}
