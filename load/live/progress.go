package live

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// counters holds the statistics of a running load.
type counters struct {
	began   time.Time
	writing time.Time // when the load began to write
	total   int64     // records of all files; set before writing

	checked                           atomic.Int64 // records read before writing
	quads, nodes, matched, aborts     atomic.Int64
	records, loaded, skipped, resumed atomic.Int64
}

func (t *counters) summary() Summary {
	return Summary{
		Quads: t.quads.Load(), Nodes: t.nodes.Load(), Matched: t.matched.Load(), Aborts: t.aborts.Load(), Loaded: t.loaded.Load(),
		Skipped: t.skipped.Load(), Resumed: t.resumed.Load(), Records: t.records.Load(), Duration: time.Since(t.began),
	}
}

// line returns the progress line. last is the number of N-Quads at the previous line, and ago the time since then. It counts finished
// records, because the position in a compressed file is far ahead of them.
func (t *counters) line(now time.Time, last int64, ago time.Duration) string {
	s := t.summary()
	rate, done := float64(s.Quads-last)/max(ago.Seconds(), 1e-9), s.Loaded+s.Skipped
	left := "?"
	if done > 0 {
		left = time.Duration(float64(now.Sub(t.writing)) * float64(t.total-s.Resumed-done) / float64(done)).Round(time.Second).String()
	}
	return fmt.Sprintf("%8s  %d N-Quads  %.0f/s  %d%% read  %s left  %d aborts  %d skipped",
		now.Sub(t.began).Round(time.Second), s.Quads, rate, 100*(done+s.Resumed)/max(t.total, 1), left, s.Aborts, s.Skipped)
}

// every calls fn in intervals until stop is called.
func every(interval time.Duration, fn func(now time.Time)) (stop func()) {
	done := make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case now := <-ticker.C:
				fn(now)
			}
		}
	})
	return func() {
		close(done)
		running.Wait()
	}
}

// tracker records up to which line each file is loaded. Lines are read in order, but committed in any order. A nil
// tracker records nothing.
type tracker struct {
	mu    sync.Mutex
	files map[string]*fileTrack // guarded by mu
}

type fileTrack struct {
	pending map[int]int // number of pending statements by line
	order   []int       // pending lines, in the order of the file
	loaded  int         // all lines up to this one are loaded
}

func newTracker() *tracker { return &tracker{files: map[string]*fileTrack{}} }

// begin records that n statements of a line are pending. Lines must begin in order.
func (t *tracker) begin(file string, line, n int) {
	if t == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	f := t.files[file]
	if f == nil {
		f = &fileTrack{pending: map[int]int{}}
		t.files[file] = f
	}
	f.pending[line] = n
	f.order = append(f.order, line)
}

// end records that one statement of a line was loaded or skipped.
func (t *tracker) end(file string, line int) {
	if t == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	f := t.files[file]
	if f.pending[line]--; f.pending[line] > 0 {
		return
	}
	delete(f.pending, line)
	for len(f.order) > 0 {
		if _, open := f.pending[f.order[0]]; open {
			return
		}
		f.loaded = f.order[0]
		f.order = f.order[1:]
	}
}

// loadedLines returns the last line up to which each file is loaded. earlier contains the positions of earlier runs.
func (t *tracker) loadedLines(earlier map[string]int) map[string]int {
	if t == nil {
		return earlier
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	out := map[string]int{}
	for file, line := range earlier {
		out[file] = line
	}
	for file, f := range t.files {
		out[file] = max(out[file], f.loaded)
	}
	return out
}
