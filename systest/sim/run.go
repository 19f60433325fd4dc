package sim

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"dragg/systest/history"
)

// Result is the result of a simulation.
type Result struct {
	Steps  int
	Counts map[string]int
	Report *history.Report
}

// String formats the result.
func (r Result) String() string {
	var out []string
	for _, what := range slices.Sorted(maps.Keys(r.Counts)) {
		out = append(out, fmt.Sprintf("%d %s", r.Counts[what], what))
	}
	return fmt.Sprintf("%d steps: %s; %v", r.Steps, strings.Join(out, ", "), r.Report)
}

// idleTimeout is the maximum simulated time until the cluster is idle after all faults are healed.
const idleTimeout = 30 * time.Second

// Run runs a simulation. The same plan always has the same result. An error describes the violation.
func Run(ctx context.Context, p Plan) (Result, error) {
	if p.Lasting == 0 {
		p.Lasting = 3 * time.Second
	}
	w := &scheduler{onTrace: p.Trace, rng: rand.New(rand.NewPCG(p.Seed, 0xd7a66)), links: map[[2]*node]bool{}}
	defer w.end()
	c, err := newCluster(ctx, w, p)
	if err != nil {
		return Result{}, err
	}
	c.bank = &bank{}
	w.start("the bank", func(t *fiber) {
		c.bank.deposit(c, t)
		for i := range clients {
			w.start(fmt.Sprintf("client %d", i+1), func(t *fiber) { c.bank.runClient(c, t, i+1) })
		}
		until := w.now + p.Lasting
		w.start("faults", func(t *fiber) { c.injectFaults(t, until) })
		w.start("moves", func(t *fiber) { c.moveTablets(t, until) })
		w.start("upkeep", func(t *fiber) { c.runMaintenance(t) })
		w.start("drops", func(t *fiber) { c.dropNotes(t, until) })
		w.start("notes", func(t *fiber) { c.writeNotes(t) })
		if p.Removals {
			w.start("drains", func(t *fiber) { c.drainGroups(t, until) })
			w.start("removals", func(t *fiber) { c.removeNodes(t, until) })
			w.start("removed groups", c.stopRemovedGroups)
		}
	})
	w.run(p.Lasting + time.Second)
	if w.err == nil {
		c.heal()
		acked := c.bank.acked
		w.run(w.now + time.Second + c.consts.horizon) // longer than checkBalances may sleep
		if w.err == nil && c.bank.acked == acked {
			w.fail("no transaction succeeded after all faults were healed")
		}
	}
	if w.err == nil {
		c.closed = true
		for end := w.now + idleTimeout; w.err == nil && !c.isIdle(); {
			if w.now > end {
				w.fail("the cluster did not become idle")
			}
			w.run(w.now + 100*time.Millisecond)
		}
	}
	r := Result{Steps: w.steps, Counts: c.counts}
	if w.err != nil {
		return r, w.err
	}
	r.Report, err = c.check()
	return r, err
}
