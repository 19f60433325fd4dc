package raftgroup

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"dragg/internal/fault"
	"dragg/raftgroup/raftlog"
)

// electionTicks is the number of ticks without a leader after which a follower starts an election.
const electionTicks = 10

// heartbeatTicks is the number of ticks between two heartbeats of a leader. It is not 1, because heartbeats cause most of the load of
// an idle cluster: each wakes about ten goroutines in two processes. A follower misses three heartbeats before it starts an election.
const heartbeatTicks = 3

// stepper contains the logic of a member: Raft, its log in memory, and the extensions of this package. It does no I/O and has
// no clock. Its input consists of ticks, messages and requests. next returns the data to write and the messages to send. After
// the data is written, the caller must call stored. Only one goroutine may use the stepper, but its fields tail and term are
// safe for concurrent use.
type stepper struct {
	id   uint64
	node *raft.RawNode
	tail *tail
	term atomic.Uint64 // set before the messages of the term are returned

	view       view
	conf       *raftpb.ConfState // members after the last membership change that took effect
	extensions []*raftpb.Message // messages that are not from Raft itself, but from this package
	peers      peers
	removed    []removedMember
	idleTicks  int // ticks since the last message from any member
	reads      readQueue
	notices    commitNotices
	transfer   *leaderTransfer
	fetching   *raftpb.Message // message that offers a Raft snapshot, while its data is being fetched
}

// view describes the group as this member sees it, as of the last call of stored.
type view struct {
	term    uint64
	leader  uint64 // 0 if unknown
	leading bool
	commit  uint64
}

// memberWork is what the caller of next must do. The order is: send sendFirst, write the checkpoint (if any), the hard state and the
// entries, sync, call stored, send sendSynced.
type memberWork struct {
	rd                    raft.Ready
	sendFirst, sendSynced []*raftpb.Message
	// checkpoint with which the log begins again after a snapshot; the machine already has the data of the snapshot
	checkpoint *raftlog.Checkpoint
	sync       bool // the hard state must be synced, even if Raft does not require this
}

// committedEntry is a committed entry that must be applied. It can also be a Raft snapshot that must be restored.
type committedEntry struct {
	entry       *raftpb.Entry
	conf        *raftpb.ConfState // only for a membership change: the members after it
	proposal    proposalID        // only for a membership change: the id of its proposal; empty for the second of two entries
	removesSelf bool              // the membership change has removed this member
	snapshot    *raftpb.Message   // message that offers a Raft snapshot, which must be fetched and restored; entry is nil then
}

// newStepper initializes Raft from the state of the log. attempt is the first number of a read request. It must be random, so
// that the requests differ from those of earlier processes of this member.
//
// Raft returns all entries after the checkpoint again, including those that the machine contains. Membership changes among them
// must take effect again, because the checkpoint contains the older members.
func newStepper(id uint64, st *raftlog.State, attempt uint64, lg *slog.Logger) (*stepper, error) {
	tail, err := newTail(st)
	if err != nil {
		return nil, err
	}
	node, err := raft.NewRawNode(&raft.Config{
		ID:                        id,
		ElectionTick:              electionTicks,
		HeartbeatTick:             heartbeatTicks,
		Storage:                   tail,
		MaxSizePerMsg:             1 << 20,
		MaxCommittedSizePerReady:  16 << 20,
		MaxUncommittedEntriesSize: 256 << 20,
		MaxInflightMsgs:           256,
		MaxInflightBytes:          64 << 20,
		CheckQuorum:               true,
		PreVote:                   true,
		ReadOnlyOption:            raft.ReadOnlySafe,
		Logger:                    raftLogger{lg},
		DisableProposalForwarding: true,
		StepDownOnRemoval:         true,
	})
	if err != nil {
		return nil, err
	}
	s := &stepper{id: id, node: node, tail: tail, conf: raftpb.EnsureConfState(st.Checkpoint.ConfState), reads: readQueue{attempt: attempt}}
	s.view = view{term: st.HardState.GetTerm(), commit: max(st.HardState.GetCommit(), st.Checkpoint.Index)}
	s.term.Store(s.view.term)
	return s, nil
}

// isSoleVoter reports whether this member is the only voter.
func (s *stepper) isSoleVoter() bool {
	return len(s.conf.Voters) == 1 && s.conf.Voters[0] == s.id && len(s.conf.VotersOutgoing) == 0
}

// isSoleMember reports whether this member is the only one.
func (s *stepper) isSoleMember() bool { return s.isSoleVoter() && len(s.conf.Learners) == 0 }

// tick advances the clocks of Raft and of this package.
func (s *stepper) tick() {
	s.node.Tick()
	s.reads.tick()
	s.sendReadIndex()
	s.tickTransfer()
	if !s.isSoleMember() || len(s.peers)+len(s.removed) > 0 {
		s.tickPeers()
	}
	if s.idleTicks++; s.idleTicks%(2*electionTicks) == 0 {
		s.probeMembership()
	}
	if m := s.fetching; m != nil {
		s.sendExtension(&raftpb.Message{Type: raftpb.MsgSnapStatus.Enum(), To: m.From})
	}
}

// sendExtension sends a message that Raft itself does not send; see receive.
func (s *stepper) sendExtension(m *raftpb.Message) {
	m.From = &s.id
	s.extensions = append(s.extensions, m)
}

// errDropped is returned if Raft refuses a proposal although this member is the leader.
var errDropped = fault.New(fault.Exhausted, "too many unreplicated proposals; try again")

// propose proposes entries to Raft, which appends either all of them to the log or none.
func (s *stepper) propose(entries []*raftpb.Entry) error {
	err := s.node.Step(&raftpb.Message{Type: raftpb.MsgProp.Enum(), From: new(uint64), Entries: entries})
	if !errors.Is(err, raft.ErrProposalDropped) {
		return err
	}
	if b := s.node.BasicStatus(); b.RaftState == raft.StateLeader && b.LeadTransferee == raft.None && s.member(s.id) {
		return errDropped
	}
	return ErrNotLeader
}

// member reports whether id is a voter or learner of the group.
func (s *stepper) member(id uint64) bool { return isMember(s.conf, id) }

func isMember(c *raftpb.ConfState, id uint64) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.Learners, id) || slices.Contains(c.VotersOutgoing, id)
}

// receive handles a message from another member. covered is the index up to which the machine is durable. An error means that
// this member must stop.
//
// If fetch is not nil, the message offers a Raft snapshot. The caller must first fetch its data, and then call snapshotFetched,
// which passes the message to Raft.
//
// Two types of messages that Raft never sends to other members have a special meaning here. MsgSnapStatus comes from a member
// that is fetching a snapshot. The leader receives it at every tick, and once with Reject if the transfer has failed.
// MsgUnreachable informs its receiver that it was removed from the group.
func (s *stepper) receive(m *raftpb.Message, covered uint64) (fetch *raftpb.Message, err error) {
	from := m.GetFrom()
	s.idleTicks = 0
	switch m.GetType() {
	case raftpb.MsgUnreachable:
		return nil, ErrRemoved
	case raftpb.MsgSnapStatus:
		s.snapshotStatus(from, m.GetReject())
		return nil, nil
	case raftpb.MsgSnap:
		if s.needsSnapshot(m, covered) {
			if s.fetching != nil {
				return nil, nil // a transfer is in progress; the leader offers the Raft snapshot again later
			}
			s.fetching = m
			return m, nil
		}
	}
	s.peers.recordContact(from)
	s.replyRemoved(from)
	s.notices.receive(m, s.node.BasicStatus().GetCommit())
	// Raft returns an error for messages that it cannot use, such as responses from removed members. These errors are ignored, as
	// if the network had lost the messages.
	_ = s.node.Step(m)
	return nil, nil
}

// needsSnapshot reports whether this member needs the data of the Raft snapshot that m offers, because neither its machine nor
// its log contains that state.
func (s *stepper) needsSnapshot(m *raftpb.Message, covered uint64) bool {
	meta := m.GetSnapshot().GetMetadata()
	return meta.GetIndex() > max(covered, s.view.commit) && m.GetTerm() >= s.view.term
}

// snapshotFetched must be called when the transfer of a Raft snapshot has ended. ok reports that the machine durably contains
// its data.
func (s *stepper) snapshotFetched(ok bool) {
	m := s.fetching
	s.fetching = nil
	if !ok {
		s.sendExtension(&raftpb.Message{Type: raftpb.MsgSnapStatus.Enum(), To: m.From, Reject: new(true)})
		return
	}
	// If there is a newer leader, its log contains everything in this Raft snapshot, because committed entries are never lost.
	// So this member acknowledges the snapshot to the newer leader. That leader continues from there if its log still contains
	// the next entry.
	//
	// If no newer leader is known yet, Raft ignores the message. Then the machine has a newer state than the log. This does no
	// harm: entries that the machine contains are not applied again, and the next snapshot needs no data.
	if b := s.node.BasicStatus(); m.GetTerm() < b.GetTerm() && b.Lead != raft.None {
		m = proto.Clone(m).(*raftpb.Message)
		m.From, m.Term = &b.Lead, new(b.GetTerm())
	}
	_ = s.node.Step(m)
}

// hasWork reports whether next would return any work.
func (s *stepper) hasWork() bool { return len(s.extensions) > 0 || s.node.HasReady() }

// next returns the work to do. After that, the stepper accepts only ticks and messages until stored is called.
func (s *stepper) next() memberWork {
	rd := s.node.Ready()
	w := memberWork{rd: rd, sendFirst: s.extensions}
	s.extensions = nil
	for _, e := range rd.CommittedEntries {
		w.sync = w.sync || isChange(e)
	}
	if rd.HardState != nil {
		s.term.Store(rd.HardState.GetTerm())
	}
	for _, m := range s.omitNotices(&rd) {
		switch m.GetType() {
		case raftpb.MsgApp, raftpb.MsgHeartbeat, raftpb.MsgSnap:
			// A leader may send entries before its own disk has synced them, because its disk counts for only one voter. So the
			// followers write the entries at the same time.
			if !w.sync {
				w.sendFirst = append(w.sendFirst, m)
				continue
			}
		}
		w.sendSynced = append(w.sendSynced, m)
	}
	if meta := rd.Snapshot.GetMetadata(); meta.GetIndex() > 0 {
		w.checkpoint = &raftlog.Checkpoint{Index: meta.GetIndex(), Term: meta.GetTerm(), ConfState: meta.GetConfState()}
	}
	return w
}

// concernsNobodyElse reports whether w only appends and commits commands in a group with one member.
func (s *stepper) concernsNobodyElse(w memberWork) bool {
	hard := w.rd.HardState
	return s.isSoleMember() && s.view.leading && w.rd.SoftState == nil && (hard == nil || hard.GetTerm() == s.view.term) &&
		len(w.sendFirst)+len(w.sendSynced) == 0 && w.checkpoint == nil && !w.sync && !slices.ContainsFunc(w.rd.Entries, isChange)
}

// isChange reports whether an entry changes the members of the group. The commit index of such an entry is synced before the
// change takes effect and before messages are sent. Otherwise, after a crash the member could have an older configuration,
// whose other members may no longer exist.
func isChange(e *raftpb.Entry) bool { return e.GetType() != raftpb.EntryNormal }

// stored must be called after w is on disk. It returns the entries that are now committed.
func (s *stepper) stored(w memberWork) ([]committedEntry, error) {
	if w.checkpoint != nil {
		if err := s.tail.replace(*w.checkpoint); err != nil {
			return nil, fmt.Errorf("restarting the log in memory at %d: %w", w.checkpoint.Index, err)
		}
		s.setConf(w.checkpoint.ConfState)
	}
	if w.rd.HardState != nil {
		if err := s.tail.SetHardState(w.rd.HardState); err != nil {
			return nil, err
		}
	}
	if err := s.tail.Append(w.rd.Entries); err != nil {
		return nil, err
	}
	s.updateView(w.rd)
	commits := make([]committedEntry, len(w.rd.CommittedEntries))
	for i, e := range w.rd.CommittedEntries {
		commits[i].entry = e
		if isChange(e) {
			if err := s.applyChange(&commits[i]); err != nil {
				return nil, err
			}
		}
	}
	s.node.Advance(w.rd)
	for _, r := range w.rd.ReadStates {
		s.reads.complete(r)
	}
	s.sendReadIndex()
	s.checkTransfer()
	return commits, nil
}

// updateView updates the leader, the term and the commit index.
func (s *stepper) updateView(rd raft.Ready) {
	was := s.view
	if rd.HardState != nil {
		s.view.term, s.view.commit = rd.HardState.GetTerm(), rd.HardState.GetCommit()
	}
	if rd.SoftState != nil {
		s.view.leader, s.view.leading = rd.SoftState.Lead, rd.SoftState.RaftState == raft.StateLeader
	}
	if was.term != s.view.term || was.leader != s.view.leader {
		s.reads.requeue()
		s.peers = peers{}
		s.tail.setNeededFrom(0)
	}
}

// applyChange makes a committed membership change take effect.
func (s *stepper) applyChange(c *committedEntry) error {
	var cc raftpb.ConfChangeI
	if v1, v2 := (&raftpb.ConfChange{}), (&raftpb.ConfChangeV2{}); c.entry.GetType() == raftpb.EntryConfChange {
		if err := proto.Unmarshal(c.entry.GetData(), v1); err != nil {
			return fmt.Errorf("the change of the membership at %d: %w", c.entry.GetIndex(), err)
		}
		cc = v1
	} else {
		if err := proto.Unmarshal(c.entry.GetData(), v2); err != nil {
			return fmt.Errorf("the change of the membership at %d: %w", c.entry.GetIndex(), err)
		}
		cc = v2
	}
	c.proposal = decodeProposalID(cc.AsV2().GetContext())
	was := s.member(s.id)
	state := s.node.ApplyConfChange(cc)
	s.setConf(state)
	s.tail.addConf(c.entry.GetIndex(), state)
	c.conf, c.removesSelf = state, was && !s.member(s.id)
	return nil
}

// setConf sets the members of the group, and remembers which members were removed.
func (s *stepper) setConf(state *raftpb.ConfState) {
	was := s.conf
	s.conf = raftpb.EnsureConfState(state)
	for _, ids := range [][]uint64{was.Voters, was.VotersOutgoing, was.Learners} {
		for _, id := range ids {
			if !s.member(id) {
				s.remove(id)
			}
		}
	}
}
