package admin

import (
	"context"
	"net/http"
	"time"

	"dragg/internal/fault"
)

// Alpha contains the requests that only an Alpha can serve.
type Alpha interface {
	// LoadExample loads the film example into the database.
	LoadExample(ctx context.Context) (LoadedExample, error)
	// Queries returns the running queries of the node, the oldest first.
	Queries() []RunningQuery
	// CancelQuery cancels a running query of the node.
	CancelQuery(id uint64) error
}

// LoadedExample is the response of POST /v1/example.
type LoadedExample struct {
	Facts int64 `json:"facts"` // number of N-Quads
	Nodes int64 `json:"nodes"` // number of new graph nodes
}

// RunningQuery is a query that an Alpha executes.
type RunningQuery struct {
	ID          uint64 `json:"id"`
	User        string `json:"user"` // "" if the sender has no name
	AgeMs       int64  `json:"age_ms"`
	Text        string `json:"text"` // the first kilobyte
	MemoryBytes int64  `json:"memory_bytes"`
}

// RunningQueries is the response of GET /v1/queries.
type RunningQueries struct {
	Queries []RunningQuery `json:"queries"`
}

// QueryShape sums up the queries of an Alpha that differ only in their values.
type QueryShape struct {
	Shape     string    `json:"shape"` // the text, with ? for values
	Count     int64     `json:"count"`
	Failures  int64     `json:"failures"`
	Edges     int64     `json:"edges"` // traversed edges
	TotalMs   float64   `json:"total_ms"`
	MaxMs     float64   `json:"max_ms"`
	LastAt    time.Time `json:"last_at"`
	Estimated bool      `json:"estimated"` // the numbers come from a sample of the queries
}

// QueryShapes is the response of GET /v1/queries/shapes.
type QueryShapes struct {
	Shapes []QueryShape `json:"shapes"`
}

// CanceledQuery is the response of DELETE /v1/queries/{id}.
type CanceledQuery struct {
	ID uint64 `json:"id"`
}

// alphaHandler returns a handler that fails at a Zero.
func (v *V1) alphaHandler(handle func(r *http.Request) (any, error)) func(*http.Request) (any, error) {
	return func(r *http.Request) (any, error) {
		if v.alpha == nil {
			return nil, fault.New(fault.Disabled, "a Zero stores no data; send the request to the HTTP port of an Alpha")
		}
		return handle(r)
	}
}

// checkDataAccess returns an error if the sender of a request may not see the data of all namespaces. The roles of operators do not
// permit it.
func (v *V1) checkDataAccess(r *http.Request) error {
	if v.authorizer.Access().GetEnabled() && !v.authorizer.IsSuperadmin(r) {
		return fault.New(fault.Denied, "this concerns stored data, so it needs the login of a guardian of namespace 0")
	}
	return nil
}

func (v *V1) addExample(r *http.Request) (any, error) {
	if err := v.checkDataAccess(r); err != nil {
		return nil, err
	}
	return v.alpha.LoadExample(r.Context())
}

func (v *V1) queries(r *http.Request) (any, error) {
	if err := v.checkDataAccess(r); err != nil {
		return nil, err
	}
	return RunningQueries{v.alpha.Queries()}, nil
}

func (v *V1) queryShapes(r *http.Request) (any, error) {
	if err := v.checkDataAccess(r); err != nil {
		return nil, err
	}
	a, ok := v.alpha.(interface{ QueryShapes() []QueryShape })
	if !ok {
		return nil, fault.New(fault.Disabled, "this node does not sum up its queries")
	}
	return QueryShapes{a.QueryShapes()}, nil
}

func (v *V1) cancelQuery(r *http.Request) (any, error) {
	if err := v.checkDataAccess(r); err != nil {
		return nil, err
	}
	id, err := pathNumber(r, "id", 64)
	if err != nil {
		return nil, err
	}
	return CanceledQuery{id}, v.alpha.CancelQuery(id)
}
