package workload

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/dgraph-io/dgo/v250"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/systest/history"
)

// notCommitted marks an error of a request that cannot have committed anything, because the request was a read or did not request
// a commit.
func notCommitted(err error) error {
	if err == nil {
		return nil
	}
	return notCommittedError{err}
}

type notCommittedError struct{ error }

// Unwrap returns the original error.
func (s notCommittedError) Unwrap() error { return s.error }

// errDeclined is the error of an operation that the client ended without a commit, because its precondition did not hold.
var errDeclined = errors.New("declined")

// Errors counts the errors that clients received by code, and collects unexpected errors. It is safe for concurrent use.
type Errors struct {
	mu         sync.Mutex
	counts     map[codes.Code]int // guarded by mu
	unexpected map[string]int     // guarded by mu
}

// NewErrors returns empty Errors.
func NewErrors() *Errors { return &Errors{counts: map[codes.Code]int{}, unexpected: map[string]int{}} }

// Counts returns the number of errors by code.
func (e *Errors) Counts() map[codes.Code]int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return maps.Clone(e.counts)
}

// Unexpected returns the unexpected errors with their numbers.
func (e *Errors) Unexpected() []string {
	e.mu.Lock()
	defer e.mu.Unlock()
	var out []string
	for _, text := range slices.Sorted(maps.Keys(e.unexpected)) {
		out = append(out, fmt.Sprintf("%d times: %s", e.unexpected[text], text))
	}
	return out
}

// addUnexpected records an unexpected error.
func (e *Errors) addUnexpected(text string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.unexpected) < 50 {
		e.unexpected[text]++
	}
}

// classify records an error and returns the outcome of the operation.
func (e *Errors) classify(err error) history.Outcome {
	if err == nil {
		return history.OK
	}
	if errors.Is(err, errDeclined) {
		return history.Fail
	}
	code, known := codeOf(err)
	e.mu.Lock()
	e.counts[code]++
	e.mu.Unlock()
	if !known {
		e.addUnexpected(err.Error())
	}
	var s notCommittedError
	if errors.As(err, &s) || code == codes.Aborted || code == codes.FailedPrecondition || code == codes.ResourceExhausted {
		return history.Fail
	}
	return history.Unknown
}

// codeOf returns the code of an error, and whether clients of a cluster with faults must expect it.
func codeOf(err error) (code codes.Code, known bool) {
	switch {
	case errors.Is(err, dgo.ErrAborted):
		return codes.Aborted, true
	case errors.Is(err, context.DeadlineExceeded):
		return codes.DeadlineExceeded, true
	case errors.Is(err, context.Canceled):
		return codes.Canceled, true
	}
	var s interface{ GRPCStatus() *status.Status }
	if !errors.As(err, &s) {
		return codes.Unknown, false
	}
	switch code = s.GRPCStatus().Code(); code {
	case codes.Aborted, codes.FailedPrecondition, codes.ResourceExhausted, codes.Unavailable, codes.DeadlineExceeded, codes.Canceled:
		return code, true
	}
	return code, false
}

// refused reports whether the database rejected a request as invalid.
func refused(err error) bool { return err != nil && status.Code(err) == codes.InvalidArgument }
