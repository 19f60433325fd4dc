package posting

import (
	"errors"
	"fmt"
	"math"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/storage"
)

// errPartMissing reports that a part was deleted after the directory of its split list was read, because a concurrent rollup joined the
// parts. A directory is the record that lists the parts.
var errPartMissing = errors.New("posting: part of a split list not found")

// maxReadTries is the maximum number of attempts to read a split list while rollups join its parts.
const maxReadTries = 16

// maxListBytes is the maximum size of the payloads of a list in memory, because offsets have 32 bits.
const maxListBytes = math.MaxUint32

// readVersions returns the versions of key that r sees, newest first, down to the last complete one.
func readVersions(r storage.Reader, key []byte) ([]mvcc.Version, error) {
	var (
		out      []mvcc.Version
		innerErr error
	)
	err := r.Versions(key, func(ts graph.Timestamp, v storage.Version) bool {
		var rec record.Record
		if rec, innerErr = record.Decode(v.Value); innerErr != nil {
			innerErr = fmt.Errorf("key %x at %d: %w", key, ts, innerErr)
			return false
		}
		out = append(out, mvcc.Version{Ts: ts, Record: rec})
		return !rec.Complete
	})
	if err == nil {
		err = innerErr
	}
	if err != nil && !errors.Is(err, storage.ErrNotFound) {
		return nil, err
	}
	return out, nil
}

// readState reads the list of key as of ts from disk. It also counts the changes above the last complete version.
func (s *Store) readState(key []byte, ts graph.Timestamp) (*mvcc.State, mvcc.DeltaChain, error) {
	for range maxReadTries {
		r := s.engine.ReaderAt(ts)
		versions, err := readVersions(r, key)
		var st *mvcc.State
		var ch mvcc.DeltaChain
		if err == nil {
			st, ch, err = stateOf(r, key, versions)
		}
		r.Close()
		if !errors.Is(err, errPartMissing) {
			return st, ch, err
		}
	}
	return nil, mvcc.DeltaChain{}, fmt.Errorf("key %x: %w", key, errPartMissing)
}

// stateOf merges the versions of a list, from newest to oldest, into an mvcc.State. If the list is split, it reads the parts
// from r.
func stateOf(r storage.Reader, key []byte, versions []mvcc.Version) (*mvcc.State, mvcc.DeltaChain, error) {
	var base record.Content
	var from graph.Timestamp
	if n := len(versions); n > 0 && versions[n-1].Complete {
		oldest := versions[n-1]
		versions, base, from = versions[:n-1], oldest.Added, oldest.Ts
		if oldest.Parts != nil {
			var err error
			var newest graph.Timestamp
			if base, newest, err = readParts(r, key); err != nil {
				return nil, mvcc.DeltaChain{}, err
			}
			from = max(from, newest) // a part can be newer than its directory; older readers must not use this state
		}
	}
	st, ch := mvcc.FromVersions(withContinuations(base, from, versions))
	return st, ch, nil
}

// minContinuation is the number of elements from which on withContinuations takes a version.
const minContinuation = 4096

// withContinuations adds the oldest versions to base, which is valid at from, as long as they only append many elements. A bulk load writes
// large lists in this way. As changes, each element would take 40 bytes instead of two, and would have to be sorted.
func withContinuations(
	base record.Content, from graph.Timestamp, versions []mvcc.Version,
) (record.Content, graph.Timestamp, []mvcc.Version) {
	n := len(versions)
	if n == 0 || versions[n-1].Added.Len() < minContinuation {
		return base, from, versions
	}
	var all record.Builder
	for last := base.Set(); n > 0; n-- {
		next := &versions[n-1]
		if next.Added.Len() < minContinuation || !next.Deleted.IsEmpty() || next.Added.IDs.Min() <= last.Max() {
			break
		}
		if n == len(versions) {
			all.AddAll(&base)
		}
		all.AddAll(&next.Added)
		last, from = next.Added.IDs, max(from, next.Ts)
	}
	if n == len(versions) {
		return base, from, versions
	}
	return all.Content(), from, versions[:n]
}

// readParts returns the content of a split list. It follows the links from part to part, as in a B-link tree (Lehman and Yao
// 1981), because a part may have been split after the directory was written. It reads the newest version of each part that r
// sees. This version may already contain changes that the caller will merge again. That does no harm, because only the last
// change of an element counts.
//
// newest is the newest timestamp of all parts.
func readParts(r storage.Reader, key []byte) (c record.Content, newest graph.Timestamp, err error) {
	var g record.Builder
	total := 0
	for first, more := uint64(0), true; more; {
		p, err := readPart(r, key, first)
		if err != nil {
			return record.Content{}, 0, err
		}
		newest = max(newest, p.Ts)
		if total += p.Added.PayloadBytes(); total > maxListBytes {
			return record.Content{}, 0, fmt.Errorf("key %x: the list is larger than %d bytes", key, maxListBytes)
		}
		g.AddAll(&p.Added)
		first, more = p.Next, p.Next != 0
	}
	return g.Content(), newest, nil
}

// readPart returns a part of a split list. first is the first element of the part.
func readPart(r storage.Reader, key []byte, first uint64) (mvcc.Version, error) {
	var (
		p        mvcc.Version
		innerErr error
	)
	partKey := keys.Part(key, first)
	err := r.Versions(partKey, func(ts graph.Timestamp, v storage.Version) bool {
		p.Ts = ts
		if p.Record, innerErr = record.Decode(v.Value); innerErr != nil {
			innerErr = fmt.Errorf("key %x at %d: %w", partKey, ts, innerErr)
		}
		return false
	})
	switch {
	case errors.Is(err, storage.ErrNotFound):
		return mvcc.Version{}, errPartMissing
	case err != nil:
		return mvcc.Version{}, err
	case innerErr != nil:
		return mvcc.Version{}, innerErr
	case !p.Complete || p.Parts != nil || p.Next != 0 && p.Next <= first:
		return mvcc.Version{}, fmt.Errorf("key %x: %w: not a part", partKey, record.ErrCorrupt)
	}
	return p, nil
}
