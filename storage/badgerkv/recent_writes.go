package badgerkv

import (
	"sync"

	"dragg/storage"
)

// recentWrites counts the bytes of the newest writes by key prefix. They stand for the memtables, whose content Badger does not show.
type recentWrites struct {
	largeValue int // size from which a value is stored in the value log

	mu       sync.Mutex
	segments []writeSegment // oldest first; guarded by mu
	logBytes int64          // sum for all segments; guarded by mu
	sizes    prefixSizes    // sums for all segments; guarded by mu
}

// writeSegment describes consecutive writes.
type writeSegment struct {
	logBytes int64 // their size in the log of a memtable, which lacks the large values
	sizes    prefixSizes
}

const (
	segmentBytes  = 64 << 10
	entryOverhead = 18 // header, version and checksum of an entry in the log of a memtable
	// maxMemtableLogs is the maximum size of the logs of all memtables.
	maxMemtableLogs = (memtables + 2) * maxMemtable
)

func (w *recentWrites) add(ops []storage.Op) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for i := range ops {
		if n := len(w.segments); n == 0 || w.segments[n-1].logBytes >= segmentBytes {
			w.trim(maxMemtableLogs)
			w.segments = append(w.segments, writeSegment{sizes: prefixSizes{}})
		}
		s, n := &w.segments[len(w.segments)-1], int64(len(ops[i].Key)+len(ops[i].Value)+entryOverhead)
		s.sizes.add(ops[i].Key, n)
		w.sizes.add(ops[i].Key, n)
		if len(ops[i].Value) >= w.largeValue {
			n -= int64(len(ops[i].Value))
		}
		s.logBytes, w.logBytes = s.logBytes+n, w.logBytes+n
	}
}

// keep forgets the oldest writes, as long as the others fill logs of the given size.
func (w *recentWrites) keep(logBytes int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.trim(logBytes)
}

func (w *recentWrites) trim(logBytes int64) {
	for ; len(w.segments) > 0 && w.logBytes-w.segments[0].logBytes >= logBytes; w.segments = w.segments[1:] {
		w.logBytes -= w.segments[0].logBytes
		for prefix, n := range w.segments[0].sizes {
			if w.sizes[prefix] -= n; w.sizes[prefix] == 0 {
				delete(w.sizes, prefix)
			}
		}
	}
}

func (w *recentWrites) of(prefix []byte) int64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.sizes.of(prefix)
}
