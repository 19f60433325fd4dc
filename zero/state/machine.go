package state

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/storage/keyring"
	"dragg/zero/oracle"
)

// Machine is Zero's replicated state machine. It implements fsm.Machine.
type Machine struct {
	file   snapshotFile
	limits oracle.Limits
	// BatchEvents is the maximum number of events in a StreamBatch. It must be set before the first use.
	BatchEvents int

	saveMu sync.Mutex // held by Snapshot and Restore, so that only one of them replaces the snapshot file; acquired before mu

	mu      sync.Mutex
	state   *clusterState // guarded by mu
	changed chan struct{} // closed and replaced after every change of the state; guarded by mu
	durable uint64        // index of the last log entry in the snapshot file; guarded by mu
}

var _ fsm.Machine = (*Machine)(nil)

const defaultBatchEvents = 4096

// Open loads the snapshot file from dir, or starts with an empty state. keys encrypts the file; nil means no encryption. The
// limits must be the same on all Zeros.
func Open(dir string, keys *keyring.Keyring, limits oracle.Limits) (*Machine, error) {
	m := &Machine{file: snapshotFile{dir: dir, keys: keys}, limits: limits, BatchEvents: defaultBatchEvents, changed: make(chan struct{})}
	saved, err := m.file.load()
	if err != nil {
		return nil, err
	}
	m.state = newCluster(saved, limits)
	m.durable = m.state.applied
	return m, nil
}

// Apply implements fsm.Machine. The result of a command is *pb.AlterReply, *pb.JoinReply, []*pb.CommitReply, *pb.LeaseReply,
// *pb.RemoveReply, *pb.MoveReply or *pb.Follower, or nil if the command has no reply. If a command is rejected, the result is an error
// or an AlterReply or CommitReply with the reason.
func (m *Machine) Apply(cmds []fsm.Command) ([]any, error) {
	results := make([]any, len(cmds))
	m.mu.Lock()
	defer m.mu.Unlock()
	for i, c := range cmds {
		var e pb.ZeroEntry
		if err := proto.Unmarshal(c.Data, &e); err != nil {
			return nil, fmt.Errorf("decoding entry %d of Zero's log: %w", c.Index, err)
		}
		if err := fsm.CheckFormat(&e); err != nil {
			return nil, fmt.Errorf("applying entry %d of Zero's log: %w", c.Index, err)
		}
		results[i] = m.state.apply(&e)
		m.state.applied = c.Index
	}
	close(m.changed)
	m.changed = make(chan struct{})
	return results, nil
}

// Durable implements fsm.Machine.
func (m *Machine) Durable() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.durable
}

// Snapshot implements fsm.Machine. It writes the complete state to the snapshot file.
func (m *Machine) Snapshot() ([]byte, error) {
	m.saveMu.Lock()
	defer m.saveMu.Unlock()
	m.mu.Lock()
	applied, durable := m.state.applied, m.durable
	var saved *pb.ZeroState
	if applied != durable {
		saved = m.state.save()
	}
	m.mu.Unlock()
	if saved == nil {
		return descriptor(applied), nil
	}
	if err := m.file.store(saved); err != nil {
		return nil, err
	}
	m.mu.Lock()
	m.durable = applied
	m.mu.Unlock()
	return descriptor(applied), nil
}

// State returns a copy of the state for /state. It lacks the oracle and the event streams.
func (m *Machine) State() *pb.ZeroState {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.describe()
}

// Inspect returns the same as State, plus the event streams. It includes at most maxEvents unacknowledged events per group,
// oldest first.
func (m *Machine) Inspect(maxEvents int) *pb.ZeroState {
	m.mu.Lock()
	defer m.mu.Unlock()
	p := m.state.describe()
	for _, g := range slices.Sorted(maps.Keys(m.state.streams)) {
		s := m.state.streams[g]
		p.Streams = append(p.Streams, &pb.GroupStream{
			Group: uint32(g), NextSeq: s.next, Events: slices.Clone(s.events[:min(len(s.events), maxEvents)]),
		})
	}
	return p
}

// Established reports whether a quorum has agreed on the name of the cluster.
func (m *Machine) Established() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.clusterID != ""
}

// MovingTablets returns the tablets that are moving. The caller must not change them.
func (m *Machine) MovingTablets() []*pb.Tablet {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []*pb.Tablet
	for _, t := range m.state.tablets.unsettled {
		if placement.HasOwnMove(t) {
			out = append(out, t)
		}
	}
	slices.SortFunc(out, func(a, b *pb.Tablet) int { return cmp.Compare(a.Move.Id, b.Move.Id) })
	return out
}

// Fenced returns the tablets that are fenced because of a schema change. The caller must not change them.
func (m *Machine) Fenced() []*pb.Tablet {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []*pb.Tablet
	for _, t := range m.state.tablets.unsettled {
		if t.Fence != 0 {
			out = append(out, t)
		}
	}
	return out
}

// MoveCounts returns the number of started moves, and the numbers of ended ones, indexed by pb.MoveOutcome.
func (m *Machine) MoveCounts() (begun uint64, ended []uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.tablets.ended.started, slices.Clone(m.state.tablets.ended.counts)
}

// Tablet returns the tablet of a predicate, or nil if there is none. It is immutable.
func (m *Machine) Tablet(p graph.Predicate) *pb.Tablet {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.tablets.all[p]
}

// DecodedTypes returns the types of a namespace in the order of their names.
func (m *Machine) DecodedTypes(ns graph.Namespace) (types []*schema.Type) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, name := range m.state.sortedTypes() {
		if name.Namespace != ns {
			continue
		}
		if t, err := schema.DecodeType(m.state.types[name].Definition); err == nil { // Zero accepts no others
			types = append(types, t)
		}
	}
	return types
}

// Predicates returns the predicates of a namespace and their parts, in no particular order.
func (m *Machine) Predicates(ns graph.Namespace) []graph.Predicate {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Keys(m.state.tablets.all)), func(p graph.Predicate) bool { return p.Namespace != ns })
}

// Access returns the state of access control, or nil if it was never enabled. It is immutable.
func (m *Machine) Access() *pb.Access {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.access
}

// Followers returns the named followers of the change stream. The caller must not change them.
func (m *Machine) Followers() []*pb.Follower {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.followers
}

// Site returns this cluster as a site, or nil if it is none. The result is immutable.
func (m *Machine) Site() *pb.OwnSite {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.site
}

// Members returns the nodes of the cluster. They are immutable.
func (m *Machine) Members() []*pb.Member {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.state.members.all)
}

// Outcome returns the outcome of a transaction; see oracle.Oracle.Outcome.
func (m *Machine) Outcome(startTs graph.Timestamp) (graph.Timestamp, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state.oracle.Outcome(startTs)
}

// HasGroups reports whether all of the groups have members.
func (m *Machine) HasGroups(groups []uint32) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return !slices.ContainsFunc(groups, func(g uint32) bool { return m.state.streams[graph.GroupID(g)] == nil })
}

// HasRemovedGroupSince reports whether a group that has served a tablet after ts no longer has members.
func (m *Machine) HasRemovedGroupSince(ts graph.Timestamp) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, t := range m.state.tablets.all {
		for _, previous := range placement.PreviousCopies(t) {
			isMember := func(member *pb.Member) bool { return member.Group == previous.Group }
			if previous.CutoverTs > uint64(ts) && !slices.ContainsFunc(m.state.members.all, isMember) {
				return true
			}
		}
	}
	return false
}

// Bounds returns the first timestamp and the first uid that are not leased yet. Every commit timestamp up to decided is
// decided.
func (m *Machine) Bounds() (ts graph.Timestamp, uid graph.UID, decided graph.Timestamp) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return graph.Timestamp(m.state.tsBound), graph.UID(m.state.uids.next), graph.Timestamp(m.state.decided)
}

// TrackedBelow returns the tracking bound; see pb.ZeroState.
func (m *Machine) TrackedBelow() graph.Timestamp {
	m.mu.Lock()
	defer m.mu.Unlock()
	return graph.Timestamp(m.state.trackedBelow)
}

// Types returns the definitions of the types, in no particular order. They are immutable.
func (m *Machine) Types() []*pb.TypeChange {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Collect(maps.Values(m.state.types))
}

// ErrAcknowledged is returned by EventsAfter if events that the caller lacks were deleted, because another replica of the group
// has acknowledged them.
var ErrAcknowledged = errors.New("missing events")

// EventsAfter returns the events of the group after number seq, at most BatchEvents, and the watermark. changed is closed when
// there may be more. It returns an error if some of these events were already deleted, if seq is invalid, or if the group no
// longer exists.
func (m *Machine) EventsAfter(group graph.GroupID, seq uint64) (b *pb.StreamBatch, changed <-chan struct{}, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	st := m.state.streams[group]
	if st == nil && m.state.members.isDissolved(uint32(group)) {
		return nil, nil, fmt.Errorf("group %d no longer exists, because all its nodes were removed from cluster %s", group, m.state.clusterID)
	}
	if st == nil {
		st = &stream{next: 1} // the group has had no event yet
	}
	first := st.next - uint64(len(st.events))
	if seq+1 < first {
		return nil, nil, fmt.Errorf("%w: the event stream of group %d starts at %d, but only event %d was received",
			ErrAcknowledged, group, first, seq)
	}
	if seq >= st.next {
		return nil, nil, fmt.Errorf("the event stream of group %d ends before event %d, but event %d was requested; "+
			"check that the group belongs to this cluster",
			group, st.next, seq)
	}
	events := st.events[seq+1-first:]
	b = &pb.StreamBatch{
		MaxUid: m.state.uids.next, MinStart: uint64(m.state.oracle.Floor()), Followed: m.state.followers.lowest(), MinUid: m.state.uids.lowest,
	}
	if n := m.BatchEvents; len(events) > n {
		b.Events = events[:n:n]
		b.Watermark = watermarkBefore(events[n:], m.state.decided)
	} else {
		b.Events, b.Watermark = events[:len(events):len(events)], m.state.decided
	}
	return b, m.changed, nil
}

// watermarkBefore returns the watermark of a batch of events. later contains the events that did not fit into the batch. The
// watermark is below their timestamps.
func watermarkBefore(later []*pb.Event, decided uint64) uint64 {
	for _, e := range later {
		if ts := max(e.GetDecision().GetCommitTs(), e.GetTabletSet().GetTs(), e.GetTabletDrop().GetTs(), e.Ts); ts > 0 {
			return ts - 1
		}
	}
	return decided
}
