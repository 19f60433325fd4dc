package transaction

import (
	"context"

	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/commit"
	"dragg/graph"
	"dragg/mutation"
	"dragg/query/task"
)

// newBuilder returns the builder for a write, without its schema.
func (t *Txn) newBuilder(m *Mutations) mutation.Builder {
	memory, reserved := t.opts.Memory, t.opts.Memory.Bytes()
	return mutation.Builder{
		Resolver: builderSource{t}, MaxEdges: t.limits.MutationEdges, MaxBytes: t.limits.MutationBytes,
		Vars: m.Vars, Skipped: m.Skipped, Sealer: &t.reads, HidesNodes: m.HidesNodes, MayRead: t.user.MayRead,
		HasRules: func(typeName string) bool { return t.runner.gate.Access.HasNodeRules(t.user, typeName) },
		Reserve: func(bytes int) error {
			if total := reserved + int64(bytes); bytes > admission.SmallRequest && total > memory.Bytes() {
				return memory.GrowTo(total)
			}
			return nil
		},
	}
}

// builderSource implements mutation.Resolver. Unlike Txn.Reader, it also reads hidden data, because constraints hold for all graph nodes.
type builderSource struct{ t *Txn }

// NewUIDs implements mutation.Resolver.
func (s builderSource) NewUIDs(ctx context.Context, n int) (graph.UID, error) {
	return s.t.runner.uids.allocate(ctx, n)
}

// CheckUID implements mutation.Resolver.
func (s builderSource) CheckUID(ctx context.Context, u graph.UID) error {
	return s.t.runner.uids.check(ctx, s.t.runner.replica, u)
}

// Read implements mutation.Resolver.
func (s builderSource) Read(ctx context.Context, batch []task.Task) ([]task.Result, error) {
	if err := s.t.checkSoleWriter(); err != nil {
		return nil, err
	}
	return s.t.recorded().Run(ctx, s.t.start.Ts, batch)
}

// counterSource reads the states of counters and sets. The read set does not need them, because their writers conflict.
type counterSource struct{ t *Txn }

// Run implements task.Runner.
func (s counterSource) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	if err := s.t.checkSoleWriter(); err != nil {
		return nil, err
	}
	return s.t.view.stored.Run(ctx, readTs, batch)
}

// checkSoleWriter returns an error if another request of the transaction may still change the data on which a write depends.
func (t *Txn) checkSoleWriter() error {
	if !t.turn.IsInherited() {
		return nil
	}
	t.writes.mustAbort = true
	return t.asClientsExpect(commit.ErrFailover)
}
