//go:build systest

package systest

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250"

	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/systest/workload"
)

// With access control, the transactions of careless clients are whole, also while Zero and the Alphas are killed. TestChaos runs the same
// clients without logins, under all faults.
func TestCarelessClientsWithLogins(t *testing.T) {
	t.Parallel()
	r := startCareless(t, true)
	stop := r.runClients()
	for range seed.Rounds(1, 3) {
		for _, n := range r.Nodes()[:2] { // Zero and an Alpha
			r.awaitCommits(50)
			if err := errors.Join(n.Kill(), n.Run()); err != nil {
				t.Fatal(err)
			}
		}
	}
	r.awaitCommits(50)
	stop()
	for _, violation := range append(r.check(), r.pool.Errors.Unexpected()...) {
		t.Error(violation)
	}
}

// The careless clients find the bug of the release 08dd9995, which committed only the groups that the client named.
func TestCarelessClientsFindHalfCommits(t *testing.T) {
	t.Parallel()
	r := startCareless(t, false)
	defer r.runClients()()
	await.Until(t, "half of a transaction to commit", func() bool {
		r.awaitCommits(20)
		return strings.Contains(strings.Join(r.check(), "\n"), "half of a transaction")
	})
}

// carelessRun is a cluster with two groups and access control, and its careless clients.
type carelessRun struct {
	*releasedCluster
	workload *workload.Careless
	pool     *workload.ClientPool
	reader   *workload.Client
}

// startCareless starts the release 08dd9995, and upgrades it if isCurrent is set.
func startCareless(t *testing.T, isCurrent bool) *carelessRun {
	r := &carelessRun{releasedCluster: startRelease(t, thirdRelease, 2, false), workload: workload.NewCareless(0)}
	if isCurrent {
		r.stop(false)
		r.startCurrent()
	}
	for i, line := range r.workload.Schema() {
		r.alter("groot", line)
		if name, _, _ := strings.Cut(line, ":"); r.otherGroup(name) == []string{"1", "2"}[i%2] {
			r.operate("cluster", "move", name, r.otherGroup(name))
		}
	}
	var alphas []*dgo.Dgraph
	for _, n := range r.Alphas {
		alphas = append(alphas, connect(t, n.Dragg).Dgraph)
	}
	web := workload.Web{URLs: r.alphaURLs(), AccessToken: r.token("groot")}
	r.pool = workload.NewClientPool([]workload.Workload{r.workload}, 4, alphas, seed.Of(t))
	r.pool.UseWeb(web)
	r.reader = &workload.Client{Process: 900_000_000, RNG: seed.Rand(t), Alphas: alphas, Errors: r.pool.Errors, Web: web}
	return r
}

func (c *Cluster) alphaURLs() (urls []string) {
	for _, n := range c.Alphas {
		urls = append(urls, n.HTTP())
	}
	return urls
}

// runClients starts the clients. stop waits for their end.
func (r *carelessRun) runClients() (stop func()) {
	ctx, cancel := context.WithCancel(r.t.Context())
	var running sync.WaitGroup
	running.Go(func() { r.pool.Run(ctx) })
	return func() {
		cancel()
		running.Wait()
	}
}

// awaitCommits waits for n more commits.
func (r *carelessRun) awaitCommits(n int64) {
	goal := r.pool.Done() + n
	await.Until(r.t, "commits of careless clients", func() error {
		if r.pool.Done() < goal {
			return errors.New("unexpected errors: " + strings.Join(r.pool.Errors.Unexpected(), "\n"))
		}
		return nil
	})
}

// check reads the data, and returns the violations.
func (r *carelessRun) check() []string {
	await.Until(r.t, "the receipts", func() error { return r.workload.Final(r.t.Context(), r.reader) })
	violations, summary := r.workload.Check()
	r.t.Logf("%s, %d violations; errors by code: %v", summary, len(violations), r.pool.Errors.Counts())
	return violations
}
