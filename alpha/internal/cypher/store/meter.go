package store

import (
	"dragg/query"
	"dragg/query/task"
)

// Meter counts the memory and the edges of a statement, and enforces their limits.
//
// Memory is either held or borrowed. An operator holds what it keeps between batches, and releases it itself. Everything that is needed
// only for one batch is borrowed, and the executor returns it after the batch.
type Meter struct {
	budget             *query.Budget
	maxBytes, maxEdges int

	held, borrowed int
	reserved       int // bytes that are reserved in the budget
	edges          int
}

// reservationStep is the size of the steps in which a meter uses the budget that all queries share.
const reservationStep = 64 << 10

// NewMeter returns a meter with the limits of a query. The caller must close it.
func NewMeter(o query.Options) *Meter {
	return &Meter{budget: o.Budget, maxBytes: o.MemoryBytes, maxEdges: o.MaxEdges}
}

// Close releases all memory.
func (m *Meter) Close() {
	m.budget.Release(m.reserved)
	m.reserved = 0
}

// Edges returns the number of edges that the statement has followed.
func (m *Meter) Edges() int { return m.edges }

// CountEdges records that the statement follows n further edges.
func (m *Meter) CountEdges(n int) error {
	err := m.limits().Edges.Check(n, task.QuotaEdges)
	m.edges += n
	return err
}

func (m *Meter) limits() task.Limits {
	return task.Limits{Edges: task.Quota{Limit: m.maxEdges, Used: m.edges}, Bytes: task.Quota{Limit: m.maxBytes, Used: m.held + m.borrowed}}
}

// CheckSize returns an error if a single value of the given size exceeds the limit.
func (m *Meter) CheckSize(bytes int) error {
	return task.Quota{Limit: m.maxBytes}.Check(bytes, task.QuotaBytes)
}

// Hold reserves memory until Release is called.
func (m *Meter) Hold(bytes int) error {
	err := m.reserve(bytes)
	if err == nil {
		m.held += bytes
	}
	return err
}

// Release releases memory that Hold has reserved.
func (m *Meter) Release(bytes int) {
	m.held -= bytes
	m.shrink()
}

// Borrow reserves memory until ReturnTo is called with an earlier mark.
func (m *Meter) Borrow(bytes int) error {
	err := m.reserve(bytes)
	if err == nil {
		m.borrowed += bytes
	}
	return err
}

// Mark returns the argument for ReturnTo that releases all memory which is borrowed from now on.
func (m *Meter) Mark() int { return m.borrowed }

// ReturnTo releases the memory that was borrowed since a mark.
func (m *Meter) ReturnTo(mark int) {
	m.borrowed = mark
	m.shrink()
}

func (m *Meter) reserve(bytes int) error {
	if err := m.limits().Bytes.Check(bytes, task.QuotaBytes); err != nil {
		return err
	}
	lacking := m.held + m.borrowed + bytes - m.reserved
	if lacking <= 0 {
		return nil
	}
	step := max(lacking, min(m.reserved, reservationStep)) // a small statement reserves little
	err := m.budget.Reserve(step)
	if err == nil {
		m.reserved += step
	}
	return err
}

func (m *Meter) shrink() {
	if unused := m.reserved - m.held - m.borrowed; unused > 2*reservationStep {
		m.budget.Release(unused)
		m.reserved -= unused
	}
}

// ForgetEdges makes the limit of edges apply anew, for a further transaction of the statement.
func (m *Meter) ForgetEdges() { m.edges = 0 }
