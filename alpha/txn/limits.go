package txn

import (
	"fmt"
	"strconv"
	"time"

	"dragg/alpha/internal/transaction"
)

type (
	// Limits are the limits for client requests.
	Limits = transaction.Limits
	// QueryLimits limits the cost of one query. In a request, zero means that the server's limit applies; in a Config, it means the default.
	QueryLimits = transaction.QueryLimits
)

// ReadQueryLimits reads the limits that a client has set for its request. They are URL parameters or gRPC metadata with the
// same names.
func ReadQueryLimits(param func(name string) string) (l QueryLimits, err error) {
	if text := param("query-timeout"); text != "" {
		if l.Timeout, err = time.ParseDuration(text); err != nil || l.Timeout <= 0 {
			return l, fmt.Errorf("query-timeout=%q must be a duration above zero, for example 500ms", text)
		}
	}
	for _, number := range [...]struct {
		name  string
		limit *int
	}{
		{"query-edges", &l.Edges},
		{"query-memory", &l.MemoryBytes},
		{"response-size", &l.ResponseBytes},
		{"query-recurse-depth", &l.RecurseDepth},
		{"query-depth", &l.Depth},
		{"query-text", &l.TextBytes},
	} {
		text := param(number.name)
		if text == "" {
			continue
		}
		if *number.limit, err = strconv.Atoi(text); err != nil || *number.limit <= 0 {
			return l, fmt.Errorf("%s=%q must be a number above zero", number.name, text)
		}
	}
	return l, nil
}
