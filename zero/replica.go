package zero

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
	"dragg/raftgroup"
	"dragg/raftgroup/raftlog"
	"dragg/raftgroup/transport"
	"dragg/storage/keyring"
	"dragg/zero/state"
)

// replica is this Zero's member of the Zeros' Raft group, with its copy of the state. All other parts of a Server build on it. Its
// fields never change.
type replica struct {
	id         raftlog.Identity
	lg         *slog.Logger
	machine    *state.Machine
	group      *raftgroup.Group
	raftSender *transport.Sender // nil if no other Zero can join
	status     chan struct{}     // capacity 1; signals that the leadership may have changed
}

// openReplica opens the Raft group of machine. It keeps the current term in term.
func openReplica(j *joiner, id raftlog.Identity, keys *keyring.Keyring, machine *state.Machine, term *atomic.Uint64) (*replica, error) {
	cfg := j.cfg
	r := &replica{id: id, lg: j.lg, machine: machine, status: make(chan struct{}, 1)}
	group := raftgroup.Config{
		Dir: j.walDir(), Identity: id, Keys: keys, TickInterval: cfg.TickInterval, Logger: r.lg,
		Members: slices.Sorted(maps.Keys(cfg.Zeros)), Join: len(cfg.JoinAddresses) > 0,
		OnStatus: func(st raftgroup.Status) {
			term.Store(st.Term)
			select {
			case r.status <- struct{}{}:
			default:
			}
		},
	}
	if len(cfg.Zeros) > 1 || cfg.Pool != nil && cfg.My != "" {
		r.raftSender = transport.NewSender(transport.Config{
			Cluster: id.Cluster, Pool: cfg.Pool, Unreachable: func(uint64) {}, Logger: r.lg,
			Address: func(id uint64) (string, bool) { return j.address(machine.Members(), id) },
		})
		group.Transport, group.Fetch = r.raftSender, r.raftSender.Fetch
	}
	var err error
	r.group, err = raftgroup.Open(group, machine)
	return r, err
}

// propose replicates and applies an entry. If the state machine refuses it, the error is the refusal.
func (r *replica) propose(ctx context.Context, e *pb.ZeroEntry) (any, error) {
	b, err := proto.Marshal(e)
	if err != nil {
		return nil, err
	}
	var res any
	if len(e.Commits.GetRequests()) > 0 { // only the leader acts on decisions
		res, err = r.group.ProposeLazy(ctx, b, nil)
	} else {
		res, err = r.group.Propose(ctx, b)
	}
	if refusal, ok := res.(error); ok && err == nil {
		return nil, refusal
	}
	return res, err
}

// confirmLeadership returns nil if a quorum has confirmed that this node is still the leader in the given term.
func (r *replica) confirmLeadership(ctx context.Context, term uint64) error {
	if r.isSoleMember() {
		return nil
	}
	if _, err := r.group.ReadIndex(ctx); err != nil {
		return err
	}
	if st := r.group.Status(); !st.IsLeader || st.Term != term {
		return errNoLeader
	}
	return nil
}

// isSoleMember reports whether this Zero is the only voter of its Raft group.
func (r *replica) isSoleMember() bool {
	if r.raftSender == nil {
		return true
	}
	m := r.group.Status().Members
	return len(m.GetVoters()) == 1 && len(m.GetVotersOutgoing()) == 0
}

// member returns this Zero as the receiver of Raft messages from other Zeros.
func (r *replica) member(group uint32) (name string, id uint64, m transport.Member, ok bool) {
	return r.id.Cluster, r.id.Node, r.group, group == 0 && r.raftSender != nil
}

// unresponsiveZeros returns the ids of the Zeros from which this leader receives no messages.
func (r *replica) unresponsiveZeros() (ids []uint64) {
	for _, p := range r.group.Status().Progress {
		if !p.Active && p.ID != r.id.Node {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// transferTimeout is the time for which a stopping leader waits for another Zero to become the leader.
const transferTimeout = time.Second

// transferLeadership transfers the leadership to another Zero, so that the others need not wait for an election timeout.
func (r *replica) transferLeadership(ctx context.Context) {
	if r.isSoleMember() || !r.group.Status().IsLeader {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	if err := r.group.TransferLeadership(ctx, 0); err != nil {
		r.lg.Warn("transferring leadership before stopping failed", "err", err)
	}
}
