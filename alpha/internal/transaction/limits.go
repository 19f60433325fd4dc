package transaction

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"dragg/alpha/access"
	"dragg/query"
)

// Limits are the limits for client requests.
type Limits struct {
	// Query limits each query. A request may lower these limits for itself.
	Query QueryLimits
	// MutationEdges is the maximum number of N-Quads in one request. Default 1 million.
	MutationEdges int
	// MutationBytes is the maximum size of the values that one request writes. Default a sixteenth of the process's memory, at
	// most 64 MiB.
	MutationBytes int
	// RequestBytes is the maximum size of a request. Default 64 MiB.
	RequestBytes int
	// InFlight is the maximum number of concurrent requests. Default 10,000.
	InFlight int
	// SlowQuery is the duration from which a query is logged with its plan; 0 for none. Unless it is 0, the costs of all queries
	// are recorded.
	SlowQuery time.Duration
	// Isolation is the isolation level of the transactions that choose none. Default SnapshotIsolation.
	Isolation Isolation
	// Strict turns the warnings of all requests into errors.
	Strict bool
	// ImportDir is the directory in which LOAD CSV may read files. ImportHosts lists the hosts from which it may download them, with commas.
	// By default, it may read nothing.
	ImportDir, ImportHosts string
}

// SetDefaults sets the limits that are 0, for a process with memoryBytes of memory.
func (l *Limits) SetDefaults(memoryBytes int64) {
	l.Query.SetDefaults(memoryBytes)
	l.MutationEdges = cmp.Or(l.MutationEdges, 1_000_000)
	l.MutationBytes = cmp.Or(l.MutationBytes, int(min(memoryBytes/16, 64<<20)))
	l.RequestBytes = cmp.Or(l.RequestBytes, 64<<20)
	l.InFlight = cmp.Or(l.InFlight, 10_000)
	l.Isolation = cmp.Or(l.Isolation, SnapshotIsolation)
}

// QueryLimits limits the cost of one query. In a request, zero means that the server's limit applies; in a Config, it means the
// default.
type QueryLimits struct {
	// Timeout limits the duration of the query. Default 1 min, which is longer than an election; negative for no limit.
	Timeout time.Duration
	// Edges is the maximum number of edges that the query traverses. Default 10 million.
	Edges int
	// MemoryBytes limits the intermediate results. Default a quarter of Config.MemoryBytes, which all queries share.
	MemoryBytes int
	// ResponseBytes is the maximum size of the response. Default an eighth of Config.MemoryBytes, at most 256 MiB.
	ResponseBytes int
	// RecurseDepth is the maximum number of levels of @recurse. Default 10,000.
	RecurseDepth int
	// Depth is the maximum nesting of blocks, filters, formulas and lists in the query text. Default 64.
	Depth int
	// TextBytes is the maximum length of the query text. Default 4 MiB, enough for a polygon with the border of a country.
	TextBytes int
}

// maxResponseBytes is the maximum default of ResponseBytes.
const maxResponseBytes = 256 << 20

// SetDefaults sets the limits that are 0, for a process with memoryBytes of memory.
func (l *QueryLimits) SetDefaults(memoryBytes int64) {
	l.Timeout = cmp.Or(l.Timeout, time.Minute)
	l.Edges = cmp.Or(l.Edges, 10_000_000)
	l.MemoryBytes = cmp.Or(l.MemoryBytes, int(memoryBytes/4))
	l.ResponseBytes = cmp.Or(l.ResponseBytes, int(min(memoryBytes/8, maxResponseBytes)))
	l.RecurseDepth = cmp.Or(l.RecurseDepth, 10_000)
	l.Depth = cmp.Or(l.Depth, 64)
	l.TextBytes = cmp.Or(l.TextBytes, 4<<20)
}

// cappedBy returns the lower one of each limit in l and other.
func (l QueryLimits) cappedBy(other QueryLimits) QueryLimits {
	return QueryLimits{
		Timeout: access.Lowest(l.Timeout, other.Timeout), Edges: access.Lowest(l.Edges, other.Edges),
		MemoryBytes: access.Lowest(l.MemoryBytes, other.MemoryBytes), ResponseBytes: access.Lowest(l.ResponseBytes, other.ResponseBytes),
		RecurseDepth: access.Lowest(l.RecurseDepth, other.RecurseDepth), Depth: access.Lowest(l.Depth, other.Depth),
		TextBytes: access.Lowest(l.TextBytes, other.TextBytes),
	}
}

// ResponseBytes returns the maximum size of the response to a request with the given limits.
func (r *Runner) ResponseBytes(given QueryLimits) int {
	return r.limits.Query.cappedBy(given).ResponseBytes
}

func (l QueryLimits) queryOptions(b *query.Budget) query.Options {
	return query.Options{MaxEdges: l.Edges, MemoryBytes: l.MemoryBytes, RecurseDepth: l.RecurseDepth, Budget: b}
}

// timeoutError reports that a query exceeded its timeout.
type timeoutError struct{ limit time.Duration }

func (e *timeoutError) Error() string {
	return fmt.Sprintf("the query exceeds the limit of %v: %v", e.limit, context.DeadlineExceeded)
}

// Unwrap makes errors.Is match context.DeadlineExceeded.
func (e *timeoutError) Unwrap() error { return context.DeadlineExceeded }
