//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

const (
	bankAccounts = 20
	bankBalance  = 100 // initial balance of each account in each of the two predicates
)

// transfer moves money between random accounts until ctx ends. It subtracts 1 from the predicate left of one account and adds 1
// to the predicate right of another. Different groups may serve the two predicates.
func transfer(ctx context.Context, client *dgo.Dgraph, rng *rand.Rand, committed func(ts uint64)) {
	for ctx.Err() == nil {
		a, b := 1+rng.IntN(bankAccounts), 1+rng.IntN(bankAccounts)
		r, err := client.RunDQL(ctx, fmt.Sprintf(`upsert {
			query { q1(func: uid(%#x)) { l as left  m as math(l - 1) } q2(func: uid(%#x)) { r as right  n as math(r + 1) } }
			mutation { set {
				uid(m) <left> val(m) .
				uid(n) <right> val(n) .
			} } }`, a, b))
		if err == nil && r.Txn.GetCommitTs() != 0 {
			committed(r.Txn.CommitTs)
		}
	}
}

func totalOf(ctx context.Context, t *testing.T, client *dgo.Dgraph) (total, moved int) {
	t.Helper()
	r, err := client.NewReadOnlyTxn().Query(ctx, `{ q(func: has(left)) { left right } }`)
	if err != nil {
		t.Fatal(err)
	}
	var all struct{ Q []struct{ Left, Right int } }
	if err := json.Unmarshal(r.Json, &all); err != nil {
		t.Fatal(err)
	}
	for _, account := range all.Q {
		total, moved = total+account.Left+account.Right, moved+account.Right-bankBalance
	}
	return total, moved
}

// Backups are consistent while predicates move between two groups and clients transfer money. A restore to the time of a random
// transfer equals the original data at that time, and the accounts have the initial total. The restored cluster has one group.
func TestBackupOfCluster(t *testing.T) {
	t.Parallel()
	c, _ := startCluster(t, 1, 2, 1, keepHistory)
	ctx := guarded(t)
	address := c.Alphas[0].GRPC()
	client, original := openBackupsAt(t, address)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 1000) })
	alter(t, client, &api.Operation{Schema: "left: int @index(int) .\nright: int ."})
	var accounts strings.Builder
	for i := range bankAccounts {
		fmt.Fprintf(&accounts, "<%#x> <left> \"%d\" .\n<%#x> <right> \"%d\" .\n", i+1, bankBalance, i+1, bankBalance)
	}
	commit(t, client, accounts.String())
	working, stop := context.WithCancel(ctx)
	defer stop()
	var mu sync.Mutex
	var commits []uint64
	var workers sync.WaitGroup
	for i := range 3 {
		workers.Go(func() {
			transfer(working, client, seed.Stream(t, uint64(1+i)), func(ts uint64) { mu.Lock(); commits = append(commits, ts); mu.Unlock() })
		})
	}
	m := &mover{z: c.Zero(), groups: []uint32{1, 2}, splitUpto: 20}
	workers.Go(func() { m.run(working, seed.Rand(t), 200*time.Millisecond, "left", "right") })
	committed := func() int {
		mu.Lock()
		defer mu.Unlock()
		return len(commits)
	}
	dir, first := t.TempDir(), 0
	for round := range 3 {
		before, moves := committed(), m.successes.Load()
		await.Until(t, "transfers and a move", func() bool { return committed() > before+50 && m.successes.Load() > moves })
		if out, err := runDragg(t, "backup", "--to", dir, "--alpha", address); err != nil {
			t.Fatal(out, err)
		}
		if round == 0 {
			first = committed()
		}
	}
	stop()
	workers.Wait()
	mu.Lock()
	defer mu.Unlock()
	at := commits[first+seed.Rand(t).IntN((len(commits)-first)/2)]
	copyAddress := serveTCP(t, embedded.ForTest(t))
	copied, restored := openBackupsAt(t, copyAddress)
	if out, err := runDragg(t, "restore", "--from", dir, "--at", fmt.Sprint(at), "--alpha", copyAddress); err != nil {
		t.Fatal(out, err)
	}
	want, _ := contentsAt(ctx, t, original, at)
	got, _ := contentsAt(ctx, t, restored, 0)
	compareContents(t, got, want)
	total, moved := totalOf(ctx, t, copied)
	t.Logf("%v; %d commits, %d moved from left to right", m, len(commits), moved)
	if total != 2*bankAccounts*bankBalance || moved == 0 {
		t.Errorf("the restored accounts have %d", total)
	}
}
