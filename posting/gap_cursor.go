package posting

import (
	"bytes"

	"dragg/graph"
)

// gapCursor accompanies a walk over the keys of a range. It tells the walk which keys to skip, and records the new gaps that the walk
// passes. A bound is a position between keys: the first key above it.
type gapCursor struct {
	v    *View
	down bool
	end  []byte // bound at which the walk ends

	at      []byte // bound after the last visited or skipped key
	runFrom []byte // bound after the last key with a list
	runCost int    // number of empty lists and of skips since then
	nextGap string // bound at which to look for a gap; "" if there is none ahead
	err     error
}

// newGapCursor returns a cursor for the keys in [from, to). The walk must begin at the bound in its field at.
func (v *View) newGapCursor(from, to []byte, down bool) *gapCursor {
	if down {
		from, to = to, from
	}
	c := &gapCursor{v: v, down: down, end: to, at: bytes.Clone(from), runFrom: bytes.Clone(from)}
	if v.s.gaps.active.Load() {
		c.skip(0)
	}
	return c
}

// isDone reports whether the walk has reached the end of its range.
func (c *gapCursor) isDone() bool {
	order := bytes.Compare(c.at, c.end)
	return order == 0 || order < 0 == c.down
}

// visit records a key of the walk. If it returns true, the walk must continue at the bound in the field at.
func (c *gapCursor) visit(key []byte, isEmpty bool) (skips bool) {
	if c.runCost > 0 && !isEmpty {
		c.at = append(c.at[:0], key...)
		if c.down {
			c.at = append(c.at, 0)
		}
		c.endRun()
	}
	if c.at = append(c.at[:0], key...); !c.down {
		c.at = append(c.at, 0)
	}
	minKeys := 0
	if isEmpty {
		c.runCost++
	} else {
		c.runFrom, minKeys = append(c.runFrom[:0], c.at...), minGapKeys
	}
	if c.nextGap == "" || !c.down && string(c.at) < c.nextGap || c.down && string(c.at) > c.nextGap {
		return false
	}
	return c.skip(minKeys)
}

// skip moves over the gaps at the current bound, if they have at least minKeys keys. It stops at a key that the transaction has changed.
func (c *gapCursor) skip(minKeys int) bool {
	end, skipped, next := c.v.s.gaps.follow(string(c.at), c.v.ts, c.down)
	if end == string(c.at) {
		c.nextGap = next
		return false
	}
	if c.nextGap = string(c.at); skipped < minKeys {
		return false
	}
	from, to := c.at, []byte(end)
	if c.down {
		from, to = to, from
	}
	c.at, c.runCost = []byte(end), c.runCost+1
	for key := range c.v.OwnKeys(from, to) {
		if c.at, next = bytes.Clone(key), c.nextGap; !c.down {
			break
		}
		c.at = append(c.at, 0)
	}
	if c.nextGap = next; c.isDone() {
		c.at = bytes.Clone(c.end)
	}
	return true
}

// close ends the walk. isComplete reports that it has visited the last key of its range.
func (c *gapCursor) close(isComplete bool) error {
	if isComplete {
		c.at = c.end
	}
	c.endRun()
	return c.err
}

// endRun records the empty lists before the current bound, if they are many.
func (c *gapCursor) endRun() {
	if c.runCost >= int(c.v.s.gaps.minKeys.Load()) && c.err == nil {
		from, to := string(c.runFrom), string(c.at)
		c.err = c.v.s.findGaps(min(from, to), max(from, to))
	}
	c.runCost = 0
}

// maxListsInGaps is the number of lists with elements after which findGaps gives up: the reader has seen a much older snapshot.
const maxListsInGaps = 64

// findGaps records the gaps in a range. It reads the newest versions, because a gap must be empty for all later readers, too.
func (s *Store) findGaps(from, to string) (err error) {
	check, unknown := s.gaps.startCheck(from, to)
	if check == nil {
		return nil
	}
	var found []gap
	defer func() { s.gaps.finishCheck(check, found, s.oldest()) }()
	lists := 0
	for _, g := range unknown {
		err := s.eachStoredKey(g.from, g.to, func(key []byte, ts graph.Timestamp, isEmpty bool) bool {
			if isEmpty {
				if g.last = string(key); g.first == "" {
					g.first = g.last
				}
				g.keys, g.since, g.sweepAt = g.keys+1, max(g.since, ts), max(g.since, ts)
				return true
			}
			end := g.to
			if g.to = string(key); g.keys > 0 {
				found = append(found, g)
			}
			g, lists = gap{from: string(key) + "\x00", to: end}, lists+1
			return lists < maxListsInGaps
		})
		if err != nil || lists == maxListsInGaps {
			return err
		}
		if g.from < g.to {
			found = append(found, g)
		}
	}
	return nil
}

// eachStoredKey calls visit for the keys in [from, to) with the timestamps of their newest versions, until it returns false.
func (s *Store) eachStoredKey(from, to string, visit func(key []byte, ts graph.Timestamp, isEmpty bool) bool) error {
	v := s.View(graph.MaxTimestamp, nil)
	defer v.Close()
	it := v.Scan([]byte(from), []byte(to))
	for it.hasDiskKey {
		hasElements := it.loadDiskKey(it.diskKey())
		if it.err != nil || len(it.raw) > 0 && !visit(it.key, it.raw[0].ts, !hasElements) {
			break
		}
	}
	return it.Close()
}

// sweepKeys is the number of keys that one step of a sweep reads.
const sweepKeys = 1024

// sweep reads the next keys of gaps whose keys are below the horizon, which queues them for the rollup that deletes them. Queries no longer
// read these keys. It returns the rest of the gaps.
func (s *Store) sweep(due []gap) (rest []gap, err error) {
	g, n := &due[0], 0
	err = s.eachStoredKey(g.first, g.last+"\x00", func(key []byte, _ graph.Timestamp, _ bool) bool {
		g.first, n = string(key)+"\x00", n+1
		return n < sweepKeys
	})
	if n < sweepKeys {
		return due[1:], err
	}
	return due, err
}

// ScanPresent is like Scan, but skips long runs of empty lists without reading them, if an earlier reader has passed them. Like List, it
// relies on Store.EvictCopy after direct writes to the engine. to must not be nil, and Iterator.SeekGE ends the skipping.
func (v *View) ScanPresent(from, to []byte) *Iterator {
	if err := v.await(); err != nil {
		it := v.Scan(from, to)
		it.err = err
		return it
	}
	c := v.newGapCursor(from, to, false)
	it := v.Scan(bytes.Clone(c.at), to)
	it.gaps = c
	return it
}
