package lookup

import (
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/slab"
	"dragg/posting"
	"dragg/query/task"
)

// maxScratchNodes is the maximum number of graph nodes in a task whose result is allocated from a Scratch.
const maxScratchNodes = 16

// Scratch holds the results of small batches and the buffers to compute them, to avoid many small allocations. The zero value
// is ready to use. Only one Run may use it at a time. Results are valid until Reset.
type Scratch struct {
	results slab.Slab[task.Result]
	offsets slab.Slab[uint32]
	values  slab.Slab[types.Value]
	view    posting.View
	runner  runner
	// spare is a large result that is no longer needed. The next one takes its memory.
	spare task.Result
}

// Limits of the buffers that Reset keeps.
const (
	keptBytes  = 8 << 10
	keptValues = 128
)

// Reset invalidates all results.
func (m *Scratch) Reset() {
	m.results.Reset()
	m.offsets.Reset()
	m.values.Reset()
	m.spare = task.Result{}
	r := runner{key: m.runner.key, vals: m.runner.vals}
	if cap(r.key) > keptBytes {
		r.key = nil
	}
	if cap(r.vals) > keptValues {
		r.vals = nil
	}
	clear(r.vals[:cap(r.vals)])
	m.runner = r
}

// View returns a view of a store for a Run with m, like posting.Store.View. Close it before the next call.
func (m *Scratch) View(s *posting.Store, readTs graph.Timestamp, ownChanges *posting.Pending) *posting.View {
	m.view.Reset(s, readTs, ownChanges)
	return &m.view
}

// newRunner returns the runner of a batch. The next call reuses it.
func (m *Scratch) newRunner(view *posting.View) *runner {
	m.runner = runner{view: view, scratch: m, key: m.runner.key[:0], vals: m.runner.vals[:0]}
	return &m.runner
}

func (m *Scratch) takeOffsets(n int) []uint32 {
	if n > maxScratchNodes+1 {
		return takeSpare(&m.spare.Offsets, n)
	}
	return m.offsets.Alloc(n)
}

func (m *Scratch) takeValues(n int) []types.Value {
	if n > maxScratchNodes {
		return takeSpare(&m.spare.Values, n)
	}
	return m.values.Alloc(n)
}

// takeSpare returns n elements of which the first is zero. It uses the memory of spare if that suffices.
func takeSpare[T any](spare *[]T, n int) []T {
	if cap(*spare) < n {
		return make([]T, n)
	}
	taken := (*spare)[:n]
	*spare = nil
	clear(taken[:1])
	return taken
}
