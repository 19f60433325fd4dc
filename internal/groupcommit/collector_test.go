package groupcommit

import (
	"runtime"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func never(int) bool { return false }

// onOneProcessor makes the goroutines of a test run only when the collector yields, however the system schedules threads.
func onOneProcessor(t *testing.T) {
	old := runtime.GOMAXPROCS(1)
	t.Cleanup(func() { runtime.GOMAXPROCS(old) })
}

// A single request is not delayed. Requests that are already in the channel are included.
func TestSingleRequestDoesNotWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := make(chan int, 10)
		g := New(in, 10)
		start := time.Now()
		for i := range 1000 {
			if got := g.Collect(i, never); !slices.Equal(got, []int{i}) {
				t.Fatalf("got %v", got)
			}
		}
		if elapsed := time.Since(start); elapsed > 0 {
			t.Errorf("single requests waited %v", elapsed)
		}
		in <- 8
		in <- 9
		if got := g.Collect(7, never); !slices.Equal(got, []int{7, 8, 9}) {
			t.Errorf("got %v", got)
		}
	})
}

// Requests from goroutines that are ready to run are included.
func TestWaitsForReadyCallers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		onOneProcessor(t)
		const askers, rounds = 20, 50
		in := make(chan int)
		g := New(in, askers)
		together := 0
		for range rounds {
			for i := range askers {
				go func() { in <- i }() // this goroutine ends when its request is collected
			}
			for left := askers; left > 0; {
				left -= len(g.Collect(<-in, never))
				together++
			}
		}
		if together > rounds*askers/4 {
			t.Errorf("%d requests came in %d batches", rounds*askers, together)
		}
	})
}

// A goroutine that continues to send requests does not delay the collector for long.
func TestDoesNotWaitForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		onOneProcessor(t)
		in := make(chan int, 1)
		got := New(in, 1000).Collect(0, func(int) bool {
			time.Sleep(maxWait / 10)
			go func() { in <- 1 }() // this goroutine runs when the collector yields
			return false
		})
		if len(got) < 5 || len(got) > 20 {
			t.Errorf("collected %d requests, want the 10 or so that arrive within %v", len(got), maxWait)
		}
	})
}

// Collect returns when full returns true, or when the batch has its maximum length.
func TestBounds(t *testing.T) {
	in := make(chan int, 10)
	for i := range 9 {
		in <- i
	}
	g := New(in, 4)
	if got := g.Collect(100, never); len(got) != 4 {
		t.Errorf("got %v", got)
	}
	if got := g.Collect(200, func(v int) bool { return v == 4 }); !slices.Equal(got, []int{200, 3, 4}) {
		t.Errorf("got %v", got)
	}
	if got := g.Collect(300, func(int) bool { return true }); !slices.Equal(got, []int{300}) {
		t.Errorf("got %v", got)
	}
}
