package transaction

import (
	"cmp"
	"context"

	"dragg/alpha/access"
	"dragg/alpha/internal/readset"
	"dragg/cluster"
	"dragg/graph"
	"dragg/schema"
)

// Snapshot is the state of the database when NewSnapshot was called, with the sender of the request. Several requests can read it before
// one of them begins a transaction with it.
type Snapshot struct {
	Namespace graph.Namespace
	// User is the sender; nil if access control was never enabled.
	User *access.User
	// Schema is the schema of all namespaces.
	Schema schema.Snapshot
	start  cluster.StartTimestamp
	reads  *readset.Recorder // reads of the requests that have used the snapshot; nil unless its transaction is serializable
}

// StartTs returns the timestamp of the snapshot.
func (s Snapshot) StartTs() graph.Timestamp { return s.start.Ts }

// NewSnapshot authenticates the sender of a request and waits until this node knows every change that was acknowledged before.
func (r *Runner) NewSnapshot(ctx context.Context, sender access.Identity) (s Snapshot, err error) {
	err = r.gate.WithSlot(func() error {
		session, err := r.gate.Access.Begin(ctx, sender)
		if err != nil {
			return err
		}
		if s.start, err = r.replica.Now(ctx); err != nil {
			return err
		}
		if err := r.replica.Shard.WaitTimestamp(ctx, s.start.MaxCommitTs); err != nil {
			return err
		}
		s.Schema = r.replica.Schema()
		s.User, err = r.gate.Access.User(ctx, session, s.start)
		if s.User != nil {
			s.Namespace = s.User.Namespace
		}
		return err
	})
	r.gate.NoteRefusal(sender, err)
	return s, err
}

// Isolate sets the isolation level of the transaction that begins with a snapshot. No request may have used the snapshot.
func (r *Runner) Isolate(s *Snapshot, level Isolation) {
	s.reads = nil
	if cmp.Or(level, r.limits.Isolation) == Serializable {
		s.reads = &readset.Recorder{}
	}
}
