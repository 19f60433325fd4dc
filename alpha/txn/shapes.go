package txn

import (
	"time"

	"dragg/alpha/internal/shapes"
	"dragg/dql"
)

// Shapes returns the sums of the queries that clients have sent to this node, the shape with the most total time first.
func (e *Executor) Shapes() []shapes.Sums { return e.requests.shapes.List() }

// countShape adds a query that has ended to the sums of its shape. A forwarded query counts on the node that the client called.
func (r *request) countShape(startTime time.Time, took time.Duration, err error) {
	if r.opts.forwarded != nil || r.opts.Explain || r.opts.session.IsSystem() {
		return
	}
	weight := r.exec.shapes.Weigh(startTime.Add(took), took)
	if weight == 0 {
		return
	}
	text := r.req.Query
	if p := r.opts.Program; p != nil && p.Document != nil {
		text = p.Document.String()
	}
	if shape := dql.Shape(text); shape != "" {
		edges := int64(r.resp.GetMetrics().GetNumUids()["_total"])
		r.exec.shapes.Add(shapes.Query{Shape: shape, Start: startTime, Duration: took, Edges: edges, Failed: err != nil}, weight)
	}
}
