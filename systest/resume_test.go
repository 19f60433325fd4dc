//go:build systest

package systest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/netfault"
)

// longTexts writes incompressible values with the given total size.
func longTexts(ctx context.Context, t *testing.T, c *Client, bytes int) {
	t.Helper()
	rng := rand.New(rand.NewPCG(1, 2))
	for written := 0; written < bytes; {
		var b strings.Builder
		for range 500 {
			text := make([]byte, 1000)
			for i := range text {
				text[i] = byte('!' + 2 + rng.IntN(57)) // no quotes or backslashes
			}
			fmt.Fprintf(&b, "_:n%d <text> \"%s\" .\n", written, text)
			written += len(text)
		}
		nquads := b.String()
		await.Until(t, "a load", func() error {
			_, err := c.API.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(nquads)}}, CommitNow: true})
			return err
		})
	}
}

// A new replica receives each part of the Raft snapshot about once over an unreliable network. The transfer resumes after a
// reset, a silent failure or a crash of the replica. The snapshot has about 40 MiB and the network is slow, while other clients
// write. The test compares the number of sent bytes with the size of the snapshot.
func TestSnapshotResumes(t *testing.T) {
	t.Parallel() // the test mostly waits
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	c, err := NewMeshCluster(t.Context(), bin, t.TempDir(), Size{Zeros: 1, Alphas: 3, Replicas: 3})
	if err != nil {
		t.Fatal(err)
	}
	endCluster(t, c)
	spare, all := c.Alphas[2], c.Alphas
	ctx := guarded(t)
	c.Alphas = all[:2]
	if err := c.Run(ctx); err != nil {
		t.Fatal(err)
	}
	client := connect(t, c.Alphas[0].Dragg)
	await.Until(t, "a schema", func() error {
		return client.Alter(ctx, &api.Operation{Schema: "name: string @index(exact) .\ntext: string ."})
	})
	longTexts(ctx, t, client, 40<<20)

	writing, stop := context.WithCancel(ctx)
	defer stop()
	var writers sync.WaitGroup
	var written atomic.Int64
	for i := range 2 {
		client := connect(t, all[i].Dragg)
		writers.Go(func() {
			for n := 0; writing.Err() == nil; n++ {
				if insertName(writing, client, fmt.Sprintf("w%d-%d", i, n)) == nil {
					written.Add(1)
				}
				wait(writing, 20*time.Millisecond)
			}
		})
	}
	ways := func(condition netfault.Condition) {
		for _, n := range c.Alphas {
			c.Mesh.Set(n.Name, spare.Name, condition)
		}
	}
	narrow := netfault.Condition{BytesPerSecond: 4 << 20}
	ways(narrow)
	if err := spare.Run(); err != nil {
		t.Fatal(err)
	}
	sent := func() (sum int64) {
		for _, n := range all[:2] {
			sum += metric(n, `dragg_raft_snapshot_sent_bytes_total{group="1"}`)
		}
		return sum
	}
	received := func() int64 { return metric(spare, `dragg_raft_snapshot_received_bytes_total{group="1"}`) }
	restored := func() bool { return strings.Contains(spare.Log(), "restored a snapshot from another replica") }
	breaks := []func(){
		func() { ways(netfault.Condition{Refuse: true}); time.Sleep(time.Second); ways(narrow) },
		func() { ways(netfault.Condition{Cut: true}); time.Sleep(4 * time.Second); ways(narrow) },
		func() { ways(netfault.Condition{Refuse: true}); time.Sleep(4 * time.Second); ways(narrow) },
		func() {
			ways(netfault.Condition{Refuse: true})
			time.Sleep(time.Second)
			if err := spare.Kill(); err != nil {
				t.Fatal(err)
			}
			ways(narrow)
			if err := spare.Run(); err != nil {
				t.Fatal(err)
			}
		},
	}
	for i, breakIt := range breaks {
		await.Until(t, fmt.Sprintf("part %d of the snapshot", i), func() bool { return restored() || received() > int64(i+1)*8<<20 })
		if restored() {
			t.Fatalf("the snapshot was complete after only %d failures", i)
		}
		breakIt()
	}
	await.Until(t, "the snapshot", restored)
	ways(netfault.Condition{})
	c.Alphas = all
	awaitReady(t, spare.Dragg)
	await.Until(t, "three voters", func() bool { return metric(all[0], `dragg_raft_members{group="1",role="voter"}`) == 3 })
	stop()
	writers.Wait()
	size, total := stateBytes(t, spare.Log()), sent()
	wentOn := strings.Count(spare.Log(), "resumed=true")
	t.Logf("sent %.1f MiB for a snapshot of %.1f MiB, with %d resumed transfers; %d concurrent writes",
		float64(total)/(1<<20), float64(size)/(1<<20), wentOn, written.Load())
	// Data in flight is lost in each of the four failures and sent again. It can be several MiB, because the slow network has
	// buffers. Without resuming, the replica would receive everything again after each failure.
	if withoutResume := size + (8+16+24+32)<<20; total > size+4*8<<20 || total > withoutResume*2/3 {
		t.Errorf("sent %d bytes for a snapshot of %d bytes; without resuming it would be %d", total, size, withoutResume)
	}
	if resumed := metric(spare, `dragg_raft_snapshots_resumed_total{group="1"}`); resumed < 1 || wentOn < 3 || written.Load() < 50 {
		t.Errorf("the last process resumed %d times, all processes %d times, %d concurrent writes", resumed, wentOn, written.Load())
	}
	sameReplicas(ctx, t, c)
}

var tookOver = regexp.MustCompile(`restored a snapshot from another replica.* bytes=(\d+)`)

// stateBytes returns the size of the snapshot in the log of the node that restored it.
func stateBytes(t *testing.T, log string) int64 {
	t.Helper()
	m := tookOver.FindStringSubmatch(log)
	if m == nil {
		t.Fatal("the log does not contain the size of the snapshot")
	}
	n, err := strconv.ParseInt(m[1], 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	return n
}
