//go:build systest

package bench

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/systest"
)

var (
	transferRounds  = flag.Int("transfer-rounds", 15, "number of rounds of BenchmarkTransfer")
	transferClients = flag.Int("transfer-clients", 64, "number of clients of BenchmarkTransfer")
)

const (
	accountCount   = 10_000
	initialBalance = 100
	transferWindow = time.Second // duration of one kind of transfers in a round
)

// accountSchema has two predicates, so that half of the transfers in a cluster involve two groups.
const accountSchema = "balance0: int .\nbalance1: int ."

// BenchmarkTransfer measures transfers between random accounts under snapshot isolation, and as serializable transactions. With -old, it
// also measures snapshot isolation on an older program. Each round measures all kinds, in changing order. The rates count only commits.
// They and their ratios are the medians of the rounds.
func BenchmarkTransfer(b *testing.B) {
	onLayouts(b, accountSchema, []layout{oneProcess, twoReplicatedGroups}, func(b *testing.B, d deployment) {
		cs := d.clients(b, *transferClients)
		uids := openAccounts(b, cs[0])
		snapshot := &transfers{name: "snapshot", clients: cs, accounts: uids}
		serializable := &transfers{name: "serializable", clients: cs, accounts: uids, isSerializable: true}
		kinds := []*transfers{snapshot, serializable}
		if *old != "" {
			before := deployProgram(b, *old, d.layout)
			before.define(b, accountSchema)
			cs := before.clients(b, *transferClients)
			kinds = append(kinds, &transfers{name: "old", clients: cs, accounts: openAccounts(b, cs[0])})
			runTimed(b, cs, transferWindow, kinds[2].transfer) // both programs warm up equally long
		}
		for _, k := range kinds {
			runTimed(b, k.clients, transferWindow, k.transfer)
		}
		for b.Loop() {
			for round := range *transferRounds {
				for i := range kinds {
					kinds[(round+i)%len(kinds)].measure(b)
				}
			}
		}
		b.ReportMetric(0, "ns/op")
		for _, k := range kinds {
			b.ReportMetric(median(slices.Clone(k.rates)), k.name+"/s")
			b.ReportMetric(100*float64(k.aborts.Load())/float64(k.attempts.Load()), k.name+"-abort-%")
			checkTotal(b, k.clients[0])
		}
		b.ReportMetric(serializable.relativeTo(snapshot), "serializable/snapshot")
		if *old != "" {
			b.ReportMetric(snapshot.relativeTo(kinds[2]), "snapshot/old")
			b.ReportMetric(serializable.relativeTo(kinds[2]), "serializable/old")
		}
	})
}

// transfers are the transfers of one kind.
type transfers struct {
	name             string
	clients          []*systest.Client
	accounts         []string // uids
	isSerializable   bool
	attempts, aborts atomic.Int64
	rates            []float64 // commits per second, by round
}

// openAccounts creates the accounts and returns their uids. Account i has its balance in the predicate with the number i%2.
func openAccounts(b *testing.B, c *systest.Client) []string {
	b.Helper()
	var text strings.Builder
	for i := range accountCount {
		fmt.Fprintf(&text, "_:a%d <balance%d> \"%d\" .\n", i, i%2, initialBalance)
	}
	r, err := c.NewTxn().Mutate(context.Background(), &api.Mutation{SetNquads: []byte(text.String()), CommitNow: true})
	must(b, err)
	uids := make([]string, accountCount)
	for i := range uids {
		uids[i] = r.Uids[fmt.Sprint("a", i)]
	}
	return uids
}

// measure runs the transfers of one round.
func (t *transfers) measure(b *testing.B) {
	b.Helper()
	start := time.Now()
	done := runTimed(b, t.clients, transferWindow, t.transfer)
	t.rates = append(t.rates, float64(len(done))/time.Since(start).Seconds())
}

// relativeTo returns the median ratio of the rates in the same round.
func (t *transfers) relativeTo(other *transfers) float64 {
	ratios := make([]float64, len(t.rates))
	for i := range ratios {
		ratios[i] = t.rates[i] / other.rates[i]
	}
	return median(ratios)
}

// transfer is a call that moves money between two random accounts. It repeats the transaction until it commits.
func (t *transfers) transfer(c *systest.Client, _, _ int) error {
	ctx := context.Background()
	if t.isSerializable {
		ctx = metadata.AppendToOutgoingContext(ctx, "isolation", "serializable")
	}
	from := rand.IntN(accountCount)
	to := (from + 1 + rand.IntN(accountCount-1)) % accountCount
	for {
		t.attempts.Add(1)
		err := t.attempt(ctx, c.NewTxn(), from, to)
		if !errors.Is(err, dgo.ErrAborted) && status.Code(err) != codes.Aborted {
			return err
		}
		t.aborts.Add(1)
	}
}

// attempt reads two balances in one request. A second request writes both and commits.
func (t *transfers) attempt(ctx context.Context, x *dgo.Txn, from, to int) error {
	r, err := x.Query(ctx, fmt.Sprintf("{ from(func: uid(%s)) { b: balance%d } to(func: uid(%s)) { b: balance%d } }",
		t.accounts[from], from%2, t.accounts[to], to%2))
	if err != nil {
		return err
	}
	var read struct{ From, To []struct{ B int } }
	if err := json.Unmarshal(r.Json, &read); err != nil || len(read.From) != 1 || len(read.To) != 1 {
		return errors.Join(fmt.Errorf("unexpected response: %s", r.Json), err)
	}
	_, err = x.Mutate(ctx, &api.Mutation{CommitNow: true, SetNquads: fmt.Appendf(nil, "<%s> <balance%d> \"%d\" .\n<%s> <balance%d> \"%d\" .",
		t.accounts[from], from%2, read.From[0].B-1, t.accounts[to], to%2, read.To[0].B+1)})
	return err
}

// checkTotal checks that the transfers have kept the sum of the balances.
func checkTotal(b *testing.B, c *systest.Client) {
	b.Helper()
	r, err := c.NewReadOnlyTxn().Query(context.Background(), "{ a(func: has(balance0)) { b: balance0 } b(func: has(balance1)) { b: balance1 } }")
	must(b, err)
	var read struct{ A, B []struct{ B int } }
	must(b, json.Unmarshal(r.Json, &read))
	total := 0
	for _, account := range slices.Concat(read.A, read.B) {
		total += account.B
	}
	if total != accountCount*initialBalance {
		b.Errorf("the sum of the balances is %d, want %d", total, accountCount*initialBalance)
	}
}
