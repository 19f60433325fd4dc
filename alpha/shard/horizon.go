package shard

import (
	"sync"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
)

// horizon determines the oldest readable snapshot. It also counts the readers of each snapshot.
type horizon struct {
	mu         sync.Mutex
	watermarks []timedWatermark        // guarded by mu: history of the watermark, oldest first
	expired    graph.Timestamp         // newest watermark that is older than the time for which snapshots stay readable; guarded by mu
	minReadTs  graph.Timestamp         // guarded by mu: readers below it are refused
	reading    map[graph.Timestamp]int // guarded by mu: number of readers by timestamp
	// discardTs is the horizon of the newest capture. It never decreases.
	discardTs graph.Timestamp // guarded by mu

	oldestReaderTs atomic.Uint64 // lowest timestamp that a reader uses, as of the last call of Shard.publishOldestReader
}

type timedWatermark struct {
	time time.Time
	ts   graph.Timestamp
}

// enter registers a reader of the snapshot at ts until leave is called. It returns an error if the snapshot is too old.
func (h *horizon) enter(ts graph.Timestamp) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if ts < h.minReadTs {
		return fault.New(fault.Aborted, "the snapshot at %d is too old to be read, the oldest is %d: begin a new transaction",
			ts, h.minReadTs)
	}
	if h.reading == nil {
		h.reading = map[graph.Timestamp]int{}
	}
	h.reading[ts]++
	return nil
}

func (h *horizon) leave(ts graph.Timestamp) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.reading[ts]--; h.reading[ts] == 0 {
		delete(h.reading, ts)
	}
}

// reset clears the history of the watermark and refuses readers below floor. It returns the new result of discardedBelow.
func (h *horizon) reset(floor graph.Timestamp) graph.Timestamp {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.discardTs = max(h.discardTs, floor)
	h.watermarks, h.expired, h.minReadTs = nil, 0, max(h.minReadTs, h.discardTs)
	return h.discardTs
}

// discardBelow raises the result of discardedBelow to ts.
func (h *horizon) discardBelow(ts graph.Timestamp) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.discardTs = max(h.discardTs, ts)
}

// discardedBelow returns the timestamp below which versions may be discarded.
func (h *horizon) discardedBelow() graph.Timestamp {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.discardTs
}

// advance records the current watermark. It raises minReadTs to the newest watermark that is older than retention, but at most to
// followerTs.
func (h *horizon) advance(now time.Time, watermark graph.Timestamp, retention time.Duration, followerTs graph.Timestamp) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if n := len(h.watermarks); n == 0 || now.Sub(h.watermarks[n-1].time) >= retention/64 {
		h.watermarks = append(h.watermarks, timedWatermark{now, watermark})
	}
	for len(h.watermarks) > 0 && now.Sub(h.watermarks[0].time) >= retention {
		h.expired = h.watermarks[0].ts
		h.watermarks = h.watermarks[1:]
	}
	h.minReadTs = max(h.minReadTs, min(h.expired, followerTs))
}

// historyStart returns the timestamp from which the history is kept for named followers. It returns graph.MaxTimestamp if there is
// no follower, or if the disk lacks space.
func (s *Shard) historyStart(now time.Time) graph.Timestamp {
	followed := s.State().minFollowerTs
	if followed == 0 || s.cfg.MaxHistory == 0 || !s.cfg.HasHistorySpace() {
		return graph.MaxTimestamp
	}
	if newest := s.Watermark().Time(); newest.Before(now) { // the clock of this machine may have jumped ahead
		now = newest
	}
	return max(followed, graph.TimestampAt(now.Add(-s.cfg.MaxHistory)))
}

// OldestSnapshot returns the timestamp below which readers are refused.
func (s *Shard) OldestSnapshot() graph.Timestamp { return s.horizon.oldestReadable() }

// oldestReadable returns the timestamp below which readers are refused. It never decreases.
func (h *horizon) oldestReadable() graph.Timestamp {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.minReadTs
}

// active returns the lowest timestamp that is being read, or limit if none is lower.
func (h *horizon) active(limit graph.Timestamp) graph.Timestamp {
	h.mu.Lock()
	defer h.mu.Unlock()
	for ts := range h.reading {
		limit = min(limit, ts)
	}
	return limit
}

// publishOldestReader publishes the lowest timestamp that a running query, an open transaction or an index build uses. Rollups
// merge changes up to it. A later reader of an older snapshot still finds its versions on disk, because versions above the horizon
// are not discarded.
func (s *Shard) publishOldestReader() {
	view := s.State()
	low := s.horizon.active(view.watermark)
	low = view.oldestBuildTs(low)
	s.horizon.oldestReaderTs.Store(uint64(s.pending.oldest(low)))
}

// oldestBuildTs returns the lowest timestamp that a pending index build needs, or limit if none is lower.
func (st *State) oldestBuildTs(limit graph.Timestamp) graph.Timestamp {
	for _, t := range st.tablets {
		for _, o := range t.pendingBuilds {
			limit = min(limit, o.ts)
		}
	}
	return limit
}

// discardableAt returns the timestamp below which versions may be discarded once the state v is durable.
func (s *Shard) discardableAt(v *State) graph.Timestamp {
	return v.retainFrom(v.oldestBuildTs(min(v.watermark, s.horizon.oldestReadable(), graph.Timestamp(s.horizon.oldestReaderTs.Load()))))
}
