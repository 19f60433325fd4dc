package workload

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
)

// transaction is a transaction of the standard client, with its connection.
type transaction struct {
	*dgo.Txn
	route       *route
	isCommitted bool // whether a mutation has requested the commit
}

// setter writes N-Quads.
type setter func(ctx context.Context, format string, args ...any) error

// setter returns the setter for a step. In the last step of half of the serializable transactions, it also commits.
func (x *transaction) setter(isLast bool) setter {
	return func(ctx context.Context, format string, args ...any) error {
		if x.isCommitted = isLast && x.route.level != "" && x.route.client.RNG.IntN(2) == 0; x.isCommitted {
			return setNow(ctx, x.Txn, format, args...)
		}
		return set(ctx, x.Txn, format, args...)
	}
}

// end commits the transaction, unless a setter has done so. Without writes, the standard client sends nothing, but other clients request a
// commit. So do half of the serializable transactions.
func (x *transaction) end(ctx context.Context) error {
	switch {
	case x.isCommitted:
		return nil
	case x.route.mayWrite:
		return x.Commit(ctx)
	case x.route.level == "" || x.route.client.RNG.IntN(2) == 0:
		return nil
	}
	_, err := x.route.CommitOrAbort(ctx, x.route.last)
	return notCommitted(err)
}

// query runs a query and decodes the response. Its errors are marked as not committed.
func query(ctx context.Context, x *dgo.Txn, text string, result any) error {
	resp, err := x.Query(ctx, text)
	if err == nil {
		err = json.Unmarshal(resp.Json, result)
	}
	return notCommitted(err)
}

// set writes N-Quads in an open transaction.
func set(ctx context.Context, x *dgo.Txn, format string, args ...any) error {
	_, err := x.Mutate(ctx, mutation(false, format, args...))
	return notCommitted(err)
}

// setNow writes N-Quads and commits the transaction in the same request.
func setNow(ctx context.Context, x *dgo.Txn, format string, args ...any) error {
	_, err := x.Mutate(ctx, mutation(true, format, args...))
	return err
}

// discard ends a transaction that may still be open. It ignores errors.
func discard(ctx context.Context, x *dgo.Txn) { _ = x.Discard(ctx) }

// row is one graph node in the response to a query named q.
type row struct {
	UID string `json:"uid"`
	Key *int64 `json:"k"`
	Val *int64 `json:"v"`
}

// rows is the response to a query named q.
type rows struct {
	Q []row `json:"q"`
}

// mutation returns a mutation that sets N-Quads.
func mutation(commit bool, format string, args ...any) *api.Mutation {
	return &api.Mutation{SetNquads: fmt.Appendf(nil, format, args...), CommitNow: commit}
}
