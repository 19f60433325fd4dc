// Package cores spreads the work of one request over the processors.
package cores

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
)

// Count returns the number of processors that the process may use.
func Count() int { return runtime.GOMAXPROCS(0) }

// Each calls fn concurrently for the indexes below n, and waits for all calls. It returns the error with the lowest index. A panic
// continues in the goroutine of the caller, where the server recovers it, so that it ends only the request.
func Each(n int, fn func(i int) error) error {
	if n == 1 {
		return fn(0)
	}
	errs, panics := make([]error, n), make([]string, n)
	var running sync.WaitGroup
	for i := range n {
		running.Go(func() {
			defer func() {
				if p := recover(); p != nil {
					panics[i] = fmt.Sprintf("%v\n\n%s", p, debug.Stack())
				}
			}()
			errs[i] = fn(i)
		})
	}
	running.Wait()
	if p := cmp.Or(panics...); p != "" {
		panic(p)
	}
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}
