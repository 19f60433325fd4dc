package zero

import (
	"context"
	"sync"
	"time"

	"dragg/protos/pb"
)

// leadership knows whether this Zero serves requests as the leader. It begins and ends the terms of the timestamps.
type leadership struct {
	*replica
	timestamps *timestampAllocator
	commits    *commitQueue

	mu       sync.Mutex
	ready    chan struct{} // closed while this node is the leader and serves requests; replaced when it no longer is; guarded by mu
	termOver chan struct{} // closed when this node loses the leadership; created when it becomes the leader; guarded by mu
}

// beginTermDelay is the delay after which a leader tries again to begin its term.
const beginTermDelay = 200 * time.Millisecond

// lead starts serving requests when this node becomes the leader, and stops when it loses the leadership. bootstrap
// returns the first entry of a term.
func (l *leadership) lead(ctx context.Context, bootstrap func() *pb.Bootstrap) error {
	var term uint64
	for {
		var retry <-chan time.Time
		if st := l.group.Status(); st.IsLeader && st.Term != term {
			if err := l.beginTerm(ctx, st.Term, bootstrap()); err != nil {
				if ctx.Err() != nil {
					return ctx.Err()
				}
				l.lg.Warn("beginning a term as the leader failed; retrying", "term", st.Term, "err", err)
				retry = time.After(beginTermDelay)
			} else {
				term = st.Term
				l.lg.Info("became the leader of the cluster", "cluster", l.id.Cluster, "term", term)
			}
		} else if !st.IsLeader && term != 0 {
			term = 0
			l.timestamps.endTerm()
			l.setReady(false)
			l.lg.Info("lost the leadership", "term", st.Term)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-l.status:
		case <-retry:
		}
	}
}

func (l *leadership) beginTerm(ctx context.Context, term uint64, bootstrap *pb.Bootstrap) error {
	l.timestamps.endTerm() // this node may also have led the previous term
	if _, err := l.propose(ctx, &pb.ZeroEntry{Bootstrap: bootstrap}); err != nil {
		return err
	}
	// This node has now applied all entries of earlier terms, because they precede the bootstrap entry.
	next, _, _ := l.machine.Bounds()
	leaseEnd := max(uint64(next), uint64(l.timestamps.clock().UnixMicro())) + leaseTimestamps
	if _, err := l.propose(ctx, &pb.ZeroEntry{Term: &pb.Term{TsBound: leaseEnd}}); err != nil {
		return err
	}
	l.commits.beginValidation(next)
	l.commits.turns.Reset(next)
	l.commits.leasesFrom.Store(uint64(next))
	l.timestamps.startTerm(term, uint64(next), leaseEnd)
	l.setReady(true)
	return nil
}

func (l *leadership) setReady(ready bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.ready:
		if !ready {
			l.ready = make(chan struct{})
			close(l.termOver)
		}
	default:
		if ready {
			close(l.ready)
			l.termOver = make(chan struct{})
		}
	}
}

// leadingUntil returns a channel that is closed when this node loses the leadership. It returns false if this node is not the
// leader.
func (l *leadership) leadingUntil() (termOver <-chan struct{}, leading bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.ready:
		return l.termOver, true
	default:
		return nil, false
	}
}

func (l *leadership) isLeader() bool {
	_, leading := l.leadingUntil()
	return leading
}

func (l *leadership) whenReady() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.ready
}
