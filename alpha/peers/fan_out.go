package peers

import (
	"context"
	"sync"
)

// fanOut calls fn concurrently for the indexes below n, and returns the first error, which cancels the other calls. The call with index 0
// runs in the goroutine of the caller.
func (p *Peers) fanOut(ctx context.Context, n int, fn func(ctx context.Context, i int) error) error {
	switch n {
	case 0:
		return nil
	case 1:
		return fn(ctx, 0)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var all struct {
		sync.WaitGroup
		failed sync.Once
		err    error
	}
	call := func(i int) {
		defer all.Done()
		if err := fn(ctx, i); err != nil {
			all.failed.Do(func() { all.err = err })
			cancel()
		}
	}
	all.Add(n)
	for i := 1; i < n; i++ {
		p.pool.Go(func() { call(i) })
	}
	call(0)
	all.Wait()
	return all.err
}
