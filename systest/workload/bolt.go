package workload

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/systest/depgraph"
)

// Cypher returns the workloads that use Neo4j's driver. Their clients need Drivers, and Prepare must run first.
func Cypher() []Workload {
	r := func() log { return log{depgraph.NewRecorder()} }
	return []Workload{
		&Merge{Upsert: Upsert{r()}, name: "merge", label: "Scanned", key: "scanned_key"},
		&Merge{Upsert: Upsert{r()}, name: "merge-indexed", label: "Indexed", key: "indexed_key", isIndexed: true},
		&Merge{Upsert: Upsert{r()}, name: "constraint", label: "Unique", key: "unique_key", isUnique: true},
		&Detach{log: r()},
		&Payments{log: r()},
	}
}

// Prepare runs the statements of Cypher that a workload needs before its first operation. It can be repeated.
func Prepare(ctx context.Context, w Workload, c *Client) error {
	if w, ok := w.(interface{ statements() []string }); ok {
		for _, text := range w.statements() {
			if _, err := c.write(ctx, text, nil); err != nil {
				return fmt.Errorf("%s: %w", text, err)
			}
		}
	}
	return nil
}

type parameters = map[string]any

// result is the response to a statement.
type result struct {
	rows     []*neo4j.Record
	counters neo4j.Counters
}

// integers returns a list in the first row. Any element that is no integer becomes -1.
func (r result) integers(column int) []int64 {
	list := []int64{}
	if len(r.rows) == 0 {
		return list
	}
	values, _ := r.rows[0].Values[column].([]any)
	for _, v := range values {
		n, ok := v.(int64)
		if !ok {
			n = -1
		}
		list = append(list, n)
	}
	return list
}

func collect(ctx context.Context, stream neo4j.ResultWithContext, err error) (result, error) {
	rows, err := neo4j.CollectWithContext(ctx, stream, err)
	if err != nil {
		return result{}, err
	}
	summary, err := stream.Consume(ctx)
	if err != nil {
		return result{}, err
	}
	return result{rows, summary.Counters()}, nil
}

// session returns a session with a random Alpha, and the function that closes it.
func (c *Client) session(ctx context.Context, mode neo4j.AccessMode) (neo4j.SessionWithContext, func()) {
	s := c.Drivers[c.RNG.IntN(len(c.Drivers))].NewSession(ctx, neo4j.SessionConfig{AccessMode: mode})
	return s, func() { _ = s.Close(ctx) } // the outcome is already known
}

// read runs a statement that changes nothing.
func (c *Client) read(ctx context.Context, text string, p parameters) (result, error) {
	s, end := c.session(ctx, neo4j.AccessModeRead)
	defer end()
	stream, err := s.Run(ctx, text, p)
	r, err := collect(ctx, stream, err)
	return r, notCommitted(ofDriver(err))
}

// write runs a statement either on its own, so that the server repeats it, or in a transaction function, which the driver repeats.
func (c *Client) write(ctx context.Context, text string, p parameters) (r result, err error) {
	s, end := c.session(ctx, neo4j.AccessModeWrite)
	defer end()
	if c.RNG.IntN(2) == 0 {
		stream, err := s.Run(ctx, text, p)
		r, err = collect(ctx, stream, err)
		return r, ofDriver(err)
	}
	// The driver repeats only what has failed for certain, so only the last attempt can have committed.
	isCommitting := false
	r, err = neo4j.ExecuteWrite(ctx, s, func(tx neo4j.ManagedTransaction) (result, error) {
		stream, err := tx.Run(ctx, text, p)
		r, err := collect(ctx, stream, err)
		isCommitting = err == nil
		return r, err
	})
	if !isCommitting {
		return r, notCommitted(ofDriver(err))
	}
	return r, ofDriver(err)
}

// errViolation is the error of a statement that a constraint has refused.
var errViolation = errors.New("a constraint is violated")

// ofDriver gives an error of the driver the code of gRPC with the same meaning. It leaves unexpected errors as they are.
func ofDriver(err error) error {
	if e, ok := errors.AsType[*neo4j.Neo4jError](err); ok {
		switch name := e.Code[strings.LastIndexByte(e.Code, '.')+1:]; {
		case name == "TransactionCommitFailed":
			return status.Error(codes.Unavailable, e.Msg)
		case name == "ConstraintValidationFailed":
			return notCommitted(fmt.Errorf("%w: %s", errViolation, e.Msg))
		case name == "Outdated":
			return status.Error(codes.Aborted, e.Msg)
		case e.IsRetriable(), name == "TransactionTimedOut", name == "Terminated":
			return notCommitted(status.Error(codes.Unavailable, e.Msg))
		}
	}
	if err != nil && strings.HasSuffix(err.Error(), context.Canceled.Error()) { // the driver does not wrap it
		return context.Canceled
	}
	if neo4j.IsConnectivityError(err) || neo4j.IsTransactionExecutionLimit(err) {
		return status.Error(codes.Unavailable, err.Error())
	}
	return err
}

// declinedIfViolation is for statements that may violate a constraint.
func declinedIfViolation(err error) error {
	if errors.Is(err, errViolation) {
		return errDeclined
	}
	return err
}
