package raftgroup

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// When an entry is committed, Raft sends each follower a notice: an append without entries, to which the follower responds. That would be
// half of all messages of an entry. But nothing depends on the response, and the next append or heartbeat has the commit index, too.
// So notices are not answered, and are only sent if followers need the entries soon. To Raft, both look like lost messages.

// noReply is the context of a notice. Older versions ignore it, and respond.
const noReply = "no reply"

// commitNotices is the state of a stepper that concerns notices.
type commitNotices struct {
	lazy []uint64 // indexes of this leader's uncommitted entries that followers do not need soon, ascending
	// urgent is the index of the last committed entry that followers need soon, and told the highest commit index that each has been sent.
	urgent uint64
	told   map[uint64]uint64
	// probed contains the followers that have answered a heartbeat since the last batch of messages. An empty append for one of them
	// may be no notice, but Raft's way to find out that entries were lost.
	probed []uint64
	// unanswered contains the indexes of the notices that were received since the last batch of messages.
	unanswered []uint64
}

// receive must be called for each message from another member, with the current commit index.
func (n *commitNotices) receive(m *raftpb.Message, commit uint64) {
	switch {
	case m.GetType() == raftpb.MsgReadIndex: // the follower is going to wait for all committed entries
		n.urgent = commit
	case m.GetType() == raftpb.MsgHeartbeatResp:
		n.probed = append(n.probed, m.GetFrom())
	case m.GetType() == raftpb.MsgApp && len(m.GetEntries()) == 0 && string(m.GetContext()) == noReply:
		n.unanswered = append(n.unanswered, m.GetIndex())
	}
}

// advance must be called with the commit index before rd, and after it.
func (n *commitNotices) advance(from, to uint64) {
	done, _ := slices.BinarySearch(n.lazy, to+1)
	for i := done - 1; i >= 0 && n.lazy[i] == to; i-- {
		to--
	}
	if n.lazy = n.lazy[done:]; to > from {
		n.urgent = max(n.urgent, to)
	}
}

// omitNotices returns the messages of rd that must be sent.
func (s *stepper) omitNotices(rd *raft.Ready) []*raftpb.Message {
	n := &s.notices
	if rd.SoftState != nil || n.told == nil {
		n.lazy, n.told = nil, map[uint64]uint64{}
	}
	n.advance(s.view.commit, max(s.view.commit, rd.HardState.GetCommit()))
	kept := make([]*raftpb.Message, 0, len(rd.Messages))
	for _, m := range rd.Messages {
		switch m.GetType() {
		case raftpb.MsgAppResp:
			if k := slices.Index(n.unanswered, m.GetIndex()); k >= 0 && !m.GetReject() {
				n.unanswered = slices.Delete(n.unanswered, k, k+1)
				continue
			}
		case raftpb.MsgApp:
			if s.isNotice(m) {
				if n.told[m.GetTo()] >= n.urgent {
					continue
				}
				m.Context = []byte(noReply)
			}
			n.told[m.GetTo()] = min(m.GetCommit(), m.GetIndex()+uint64(len(m.GetEntries())))
		default:
		}
		kept = append(kept, m)
	}
	n.probed, n.unanswered = n.probed[:0], n.unanswered[:0]
	return kept
}

// isNotice reports whether an append only has the purpose to tell the commit index.
func (s *stepper) isNotice(m *raftpb.Message) (ok bool) {
	if len(m.GetEntries()) > 0 || slices.Contains(s.notices.probed, m.GetTo()) {
		return false
	}
	s.node.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		ok = ok || id == m.GetTo() && pr.State == tracker.StateReplicate
	})
	return ok
}

// proposeLazy is like propose, for entries that followers do not need soon.
func (s *stepper) proposeLazy(entries []*raftpb.Entry) error {
	last, _ := s.tail.LastIndex() // never fails
	err := s.propose(entries)
	for i := 0; i < len(entries) && err == nil; i++ {
		s.notices.lazy = append(s.notices.lazy, last+1+uint64(i))
	}
	return err
}
