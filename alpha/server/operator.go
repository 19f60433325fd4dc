package server

import (
	"time"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster/admin"
)

// operator implements admin.Alpha.
type operator struct {
	exampleLoader
	txns   *txn.Executor
	access *access.Control
}

// Queries implements admin.Alpha.
func (o *operator) Queries() []admin.RunningQuery {
	all := []admin.RunningQuery{} // JSON clients expect a list
	for _, q := range o.txns.Running.List() {
		all = append(all, admin.RunningQuery{
			ID: q.ID, User: o.access.Event(q.Sender).User, AgeMs: time.Since(q.Start).Milliseconds(), Text: q.Text, MemoryBytes: q.MemoryBytes,
		})
	}
	return all
}

// CancelQuery implements admin.Alpha.
func (o *operator) CancelQuery(id uint64) error { return o.txns.Running.Cancel(id) }

// QueryShapes returns the sums of the node's queries by shape.
func (o *operator) QueryShapes() []admin.QueryShape {
	all := []admin.QueryShape{}
	for _, s := range o.txns.Shapes() {
		all = append(all, admin.QueryShape{
			Shape: s.Shape, Count: s.Count, Failures: s.Failures, Edges: s.Edges, TotalMs: s.Total.Seconds() * 1000,
			MaxMs: s.Max.Seconds() * 1000, LastAt: s.Last.UTC(), Estimated: s.IsEstimated,
		})
	}
	return all
}
