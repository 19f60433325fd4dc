package analytics

import (
	"context"
	"sync"
	"sync/atomic"
)

// blockNodes is the number of nodes that a worker takes together, and between two checks of the context. Sums over all nodes are sums of
// blocks, so it must not depend on the number of workers.
const blockNodes = 1024

// isCanceled reports whether the context has ended. It only checks once in blockNodes steps.
func isCanceled[N Node | int](ctx context.Context, step N) bool {
	return step%blockNodes == 0 && ctx.Err() != nil
}

// blocksOf returns the number of blocks of n nodes.
func blocksOf(n int) int { return (n + blockNodes - 1) / blockNodes }

// inBlocks calls work for each block of the nodes from 0 to n-1. Concurrent calls have different numbers of workers, below workers.
func inBlocks(ctx context.Context, workers, n int, work func(worker int, from, to Node)) error {
	var taken atomic.Int64
	inParallel(min(workers, blocksOf(n)), func(worker int) {
		for ctx.Err() == nil {
			from := int(taken.Add(1)-1) * blockNodes
			if from >= n {
				return
			}
			work(worker, Node(from), Node(min(from+blockNodes, n)))
		}
	})
	return context.Cause(ctx)
}

// inParallel calls work concurrently with each number from 0 to workers-1, and waits for the calls.
func inParallel(workers int, work func(worker int)) {
	var wg sync.WaitGroup
	for worker := 1; worker < workers; worker++ {
		wg.Go(func() { work(worker) })
	}
	if workers > 0 {
		work(0)
	}
	wg.Wait()
}

// maxWorkersWithMemory limits the workers that need arrays of their own, so that one query does not exhaust the budget of all.
const maxWorkersWithMemory = 8

// reserveWorkers reserves memory for each of up to wanted workers, and returns their number. A small budget only reduces it.
func (g *Graph) reserveWorkers(wanted, bytesEach int) (int, error) {
	if err := g.budget.Reserve(bytesEach); err != nil {
		return 0, err
	}
	workers := 1
	for workers < min(wanted, g.workers, maxWorkersWithMemory) && g.budget.Reserve(bytesEach) == nil {
		workers++
	}
	return workers, nil
}
