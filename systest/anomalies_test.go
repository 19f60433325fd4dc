//go:build systest

package systest

import (
	"context"
	"slices"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/depgraph"
	"dragg/systest/workload"
)

// Under snapshot isolation, the checker finds write skew, and phantoms with every kind of search. With serializable transactions, the same
// workloads have no cycle. They run without faults on two groups. The workload phantom first forces its transactions to overlap. The others
// run until write skew was found, and then as often with serializable transactions.
func TestAnomaliesOnlyUnderSnapshotIsolation(t *testing.T) {
	t.Parallel()
	c, clients := startCluster(t, 1, 2, 1)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, leased) })
	all := workload.All(firstOwnUID)
	for _, w := range workload.Serializable(firstOwnUID) {
		twin := all[slices.IndexFunc(all, func(s workload.Workload) bool { return s.Name()+"-"+serializable == w.Name() })]
		snapshot, serial := newCheckedRun(ctx, t, twin, clients), newCheckedRun(ctx, t, w, clients)
		if p, ok := twin.(*workload.Phantom); ok {
			snapshot.overlap(ctx)
			serial.overlap(ctx)
			for name, txns := range p.Tables() {
				want := depgraph.G2
				if name == "uid" { // has reads instead of searches
					want = depgraph.G2Item
				}
				if r, err := depgraph.CheckRegister(txns, depgraph.Serializable); err != nil || r.Kinds()[want] != overlaps {
					t.Errorf("table %s: want %d times %s, found %v, %v", name, overlaps, want, r, err)
				}
			}
			for range 3 {
				serial.round(ctx)
			}
			continue
		}
		check := map[string]func([]*depgraph.Txn, depgraph.Isolation) (*depgraph.Report, error){
			"wr": depgraph.CheckRegister, "list-append": depgraph.CheckAppend,
		}[twin.Name()]
		await.Until(t, "write skew in "+twin.Name(), func() bool {
			snapshot.round(ctx)
			serial.round(ctx)
			r, err := check(twin.Txns(), depgraph.Serializable)
			return err == nil && r.Kinds()[depgraph.G2Item] > 0
		})
	}
}

// overlaps is the number of pairs of overlapping transactions in each table.
const overlaps = 4

// checkedRun runs a workload in parts, and checks its history after each.
type checkedRun struct {
	t       *testing.T
	w       workload.Workload
	clients []*workload.Client
	errs    *workload.Errors
}

func newCheckedRun(ctx context.Context, t *testing.T, w workload.Workload, clients []*Client) *checkedRun {
	t.Helper()
	for _, line := range w.Schema() {
		if err := clients[0].Alter(ctx, &api.Operation{Schema: line}); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	r := &checkedRun{t: t, w: w, errs: workload.NewErrors()}
	alphas := []*dgo.Dgraph{clients[0].Dgraph, clients[1].Dgraph}
	for p := range 4 {
		r.clients = append(r.clients, &workload.Client{Process: p + 1, RNG: newRNG(seed.Of(t), p), Alphas: alphas, Errors: r.errs})
	}
	return r
}

// round runs 20 operations of each client, concurrently and without pauses.
func (r *checkedRun) round(ctx context.Context) {
	var running sync.WaitGroup
	for _, c := range r.clients {
		running.Go(func() {
			for range 20 {
				r.w.Step(ctx, c)
			}
		})
	}
	running.Wait()
	r.check()
}

// overlap runs the overlapping transactions of the workload phantom.
func (r *checkedRun) overlap(ctx context.Context) {
	for range overlaps {
		if err := r.w.(*workload.Phantom).Overlap(ctx, r.clients[0], r.clients[1]); err != nil {
			r.t.Fatalf("%s: %v", r.w.Name(), err)
		}
	}
	r.check()
}

// check fails the test if the history violates the level of its workload, or has no committed write.
func (r *checkedRun) check() {
	wrong, summary := r.w.Check()
	if committed, _ := workload.Writers(r.w.Txns()); committed == 0 || len(wrong)+len(r.errs.Unexpected()) > 0 {
		r.t.Fatalf("%s: %s; %q; unexpected errors: %q", r.w.Name(), summary, wrong[:min(len(wrong), 3)], r.errs.Unexpected())
	}
	r.t.Logf("%s: %s", r.w.Name(), summary)
}
