package zero

import (
	"context"
	"sync"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Each batch of the event stream costs its group a log entry. A group whose replicas report their demand gets every change at once only
// while it has readers. Otherwise, these are the least times between two batches. They affect only how long a reader waits.
const (
	eventInterval     = 20 * time.Millisecond
	watermarkInterval = 250 * time.Millisecond // for batches in which only the watermark is new
	demandLifetime    = time.Second
)

// demands records which groups have readers. It is safe for concurrent use.
type demands struct {
	mu     sync.Mutex
	groups map[graph.GroupID]*demand // guarded by mu
}

type demand struct {
	until   time.Time
	renewed chan struct{} // closed when the demand is replaced
}

// renew records that a group has readers.
func (d *demands) renew(g graph.GroupID) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if old := d.groups[g]; old != nil {
		close(old.renewed)
	} else if d.groups == nil {
		d.groups = map[graph.GroupID]*demand{}
	}
	d.groups[g] = &demand{time.Now().Add(demandLifetime), make(chan struct{})}
}

// of returns the last demand of a group. renew must have been called for it.
func (d *demands) of(g graph.GroupID) *demand {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.groups[g]
}

// Stream implements cluster.EventStream. It ends when this Zero loses the leadership. A former leader may lag behind the new
// one, and the group's readers would wait for its events.
func (s *Server) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	return s.stream(ctx, g, seq, false, send)
}

// stream is like Stream. If onDemand is set, it sends fewer batches while the group has no readers.
func (s *Server) stream(ctx context.Context, g graph.GroupID, seq uint64, onDemand bool, send func(*pb.StreamBatch) error) error {
	termOver, leading := s.leadership.leadingUntil()
	if !leading {
		return errNoLeader
	}
	if onDemand = onDemand && g <= graph.MaxGroups; onDemand {
		s.demands.renew(g) // readers may have told an earlier leader
	}
	var last *pb.StreamBatch
	var lastTime time.Time
	for {
		b, changed, err := s.machine.EventsAfter(g, seq)
		if err != nil && !s.IsLeader() {
			return fault.New(fault.Unavailable, "this Zero has not caught up: %w", err)
		}
		if err != nil {
			return fault.Wrap(fault.Invalid, err)
		}
		var due <-chan time.Time
		var demanded <-chan struct{}
		if interval, isNew := intervalBefore(b, last); isNew {
			delay := time.Duration(0)
			if onDemand {
				if d := s.demands.of(g); time.Now().After(d.until) {
					delay, demanded = interval-time.Since(lastTime), d.renewed
				}
			}
			if delay <= 0 {
				if err := send(b); err != nil {
					return err
				}
				last, lastTime = b, time.Now()
				seq += uint64(len(b.Events))
				continue
			}
			changed, due = nil, time.After(min(delay, eventInterval))
		}
		select {
		case <-changed:
		case <-due:
		case <-demanded:
		case <-termOver:
			return errNoLeader
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// intervalBefore returns the least time between the batches last and b for a group without readers. isNew is false if b need not be sent.
func intervalBefore(b, last *pb.StreamBatch) (interval time.Duration, isNew bool) {
	if len(b.Events) > 0 || last == nil || b.MaxUid != last.MaxUid || b.Followed != last.Followed || b.MinUid != last.MinUid {
		return eventInterval, true
	}
	return watermarkInterval, b.Watermark != last.Watermark
}
