package transaction

import (
	"context"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/commit"
	"dragg/alpha/internal/gate"
	"dragg/alpha/peers"
	"dragg/graph"
	"dragg/internal/fault"
)

// Ending is a request that only ends a transaction.
type Ending struct {
	StartTs graph.Timestamp
	Token   string
	Aborts  bool
	// Groups contains groups in which the client expects pending changes. If one has none, the commit fails. The commit includes all other
	// groups too.
	Groups []uint32
}

// End commits or aborts a transaction. It returns the commit timestamp, also if an earlier request has committed the transaction.
func (r *Runner) End(ctx context.Context, sender access.Identity, e Ending) (commitTs graph.Timestamp, err error) {
	startTime := time.Now()
	err = r.gate.WithSlot(func() error {
		commitTs, err = r.end(ctx, sender, e)
		return err
	})
	r.gate.Finish(sender, gate.Commit, startTime, nil, err)
	return commitTs, err
}

func (r *Runner) end(ctx context.Context, sender access.Identity, e Ending) (graph.Timestamp, error) {
	user, err := r.gate.User(ctx, sender)
	if err != nil {
		return 0, err
	}
	if e.StartTs == 0 {
		return 0, fault.New(fault.Invalid, "StartTs cannot be zero while committing a transaction")
	}
	if err := r.commits.CheckStartTs(ctx, e.StartTs); err != nil {
		return 0, err
	}
	earlier, err := r.tokens.verify(user, e.StartTs, e.Token)
	if err != nil {
		return 0, err
	}
	defer r.usage.EndTxn(user, e.StartTs)
	if e.Aborts {
		return 0, r.commits.Abort(ctx, e.StartTs)
	}
	if unknown := peers.Subtract(e.Groups, r.replica.Peers.AllGroups()); len(unknown) > 0 {
		return 0, fault.New(fault.Invalid, "the transaction refers to group %d, which does not exist", unknown[0])
	}
	turn, err := r.commits.TakeTurn(ctx, e.StartTs, 0)
	if err != nil {
		return 0, err
	}
	result, err := r.commits.Commit(ctx, &commit.Request{StartTs: e.StartTs, User: user, Turn: turn, Listed: earlier.groups, Named: e.Groups})
	_ = r.commits.EndTurn(turn, nil) // lets the client repeat a commit that was not decided; if it fails, the transaction is aborted later
	return result.CommitTs, err
}
