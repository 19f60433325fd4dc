package query

import (
	"sync"

	"dragg/internal/slab"
	"dragg/query/output"
)

// executionMemory allocates the blocks and levels of an execution.
type executionMemory struct {
	blocks   slab.Slab[blockExecution]
	levels   slab.Slab[level]
	children slab.Slab[*level]
}

// executionPool pools executions.
var executionPool = sync.Pool{New: func() any { return new(execution) }}

func newExecution() *execution { return executionPool.Get().(*execution) }

// release returns a finished execution to the pool. A failed execution is not reused, because the runner may still read its
// tasks.
func (r *execution) release() {
	m := r.memory
	m.blocks.Reset()
	m.levels.Reset()
	m.children.Reset()
	*r = execution{memory: m, rounds: r.rounds.emptied()}
	executionPool.Put(r)
}

// fieldMemory allocates the fields of a result.
type fieldMemory = slab.Slab[output.Field]

// outputPool pools fieldMemory.
var outputPool = sync.Pool{New: func() any { return new(fieldMemory) }}
