package posting

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/storage"
)

// ElementChange is the change of one value or edge of a graph node in one commit.
type ElementChange struct {
	UID      graph.UID
	CommitTs graph.Timestamp
	// Element is the target of an edge, or a value id.
	Element uint64
	// Before and After are the payloads, which are empty for an edge without facets. Existed and Exists report whether the list
	// contained the element before and after the commit.
	Before, After   []byte
	Existed, Exists bool
	// Stamp identifies the write if another site made it. Otherwise it is zero.
	Stamp graph.Stamp

	after *committedList // the list after the commit
}

// Changes visits the changes that the commits above sinceTs and up to *maxTs made to the data of a tablet copy. visit may lower *maxTs to
// omit later commits. The changes of a graph node follow one another, oldest commit first. A change without an effect is omitted.
//
// Every commit up to maxTs must have been flushed. The engine must not have discarded versions above sinceTs, and must keep them
// until Changes returns. Rollups do not affect the result.
func (s *Store) Changes(
	ctx context.Context, inc graph.Incarnation, sinceTs graph.Timestamp, maxTs *graph.Timestamp, visit func(ElementChange) error,
) error {
	return s.eachWrite(ctx, inc, sinceTs, maxTs, func(w ElementChange) error {
		if w.Existed == w.Exists && (!w.Exists || bytes.Equal(w.Before, w.After)) {
			return nil
		}
		w.after = nil
		return visit(w)
	})
}

// Writes is like Changes, but includes writes without an effect at this site. Other sites need these, because their data may differ: a
// write may set a value again, or delete something that another site still has. If a commit clears a list, Writes always visits element
// 0, even if the list did not contain it.
func (s *Store) Writes(
	ctx context.Context, inc graph.Incarnation, sinceTs graph.Timestamp, maxTs *graph.Timestamp, visit func(ElementChange) error,
) error {
	return s.eachWrite(ctx, inc, sinceTs, maxTs, visit)
}

func (s *Store) eachWrite(
	ctx context.Context, inc graph.Incarnation, sinceTs graph.Timestamp, maxTs *graph.Timestamp, visit func(ElementChange) error,
) error {
	r, sinceReader := s.engine.ReaderAt(*maxTs), s.engine.ReaderAt(sinceTs)
	defer r.Close()
	defer sinceReader.Close()
	it := r.Changes(keys.KindPrefix(inc, keys.KindData), keys.KindPrefix(inc, keys.KindReverse), sinceTs)
	err := s.visitWrites(ctx, it, sinceReader, sinceTs, maxTs, visit)
	if closeErr := it.Close(); err == nil {
		err = closeErr
	}
	return err
}

// visitWrites visits the writes to the keys that the iterator returns. sinceReader reads the lists as of sinceTs.
func (s *Store) visitWrites(
	ctx context.Context, it storage.Iterator, sinceReader storage.Reader, sinceTs graph.Timestamp, maxTs *graph.Timestamp,
	visit func(ElementChange) error,
) error {
	for it.Next() {
		if err := ctx.Err(); err != nil {
			return err
		}
		key := bytes.Clone(it.Key())
		k, err := keys.Parse(key)
		if err != nil {
			return err
		}
		commits, err := commitsOf(it, key, *maxTs)
		if err != nil {
			return err
		}
		if len(commits) == 0 {
			continue
		}
		st, err := s.stateAt(sinceReader, key, sinceTs)
		if err != nil {
			return err
		}
		if err := replay(st, k.UID, commits, visit); err != nil {
			return err
		}
	}
	return nil
}

// replay visits the writes of commits to the list of a graph node, oldest first. st is the list before them; commits are newest first.
func replay(st *mvcc.State, uid graph.UID, commits []commit, visit func(ElementChange) error) error {
	for i := len(commits) - 1; i >= 0; i-- {
		c := &commits[i]
		after := &committedList{state: st.Push(&c.Record, c.Ts, c.Ts), commit: c}
		if err := eachElement(st, ElementChange{UID: uid, CommitTs: c.Ts, after: after}, c, visit); err != nil {
			return err
		}
		st = after.state
	}
	return nil
}

// commit is a version that a commit wrote. stamps contains the stamps of its record, if it has any.
type commit struct {
	mvcc.Version
	stamps []graph.Stamp
}

// commitsOf returns the versions of the current key that commits up to maxTs wrote, newest first.
func commitsOf(it storage.Iterator, key []byte, maxTs graph.Timestamp) (out []commit, err error) {
	var innerErr error
	err = it.Versions(func(ts graph.Timestamp, v storage.Version) bool {
		if v.RolledUp || v.Deleted || ts > maxTs {
			return true
		}
		c := commit{Version: mvcc.Version{Ts: ts}}
		if c.Record, c.stamps, innerErr = record.DecodeWithStamps(v.Value); innerErr != nil {
			innerErr = fmt.Errorf("key %x at %d: %w", key, ts, innerErr)
			return false
		}
		out = append(out, c)
		return true
	})
	if err == nil {
		err = innerErr
	}
	return out, err
}

// stateAt returns the list of key as of sinceTs. r must be a reader at this timestamp.
func (s *Store) stateAt(r storage.Reader, key []byte, sinceTs graph.Timestamp) (*mvcc.State, error) {
	versions, err := readVersions(r, key)
	if err != nil {
		return nil, err
	}
	st, _, err := stateOf(r, key, versions)
	if errors.Is(err, errPartMissing) { // a rollup has joined the parts of the list in the meantime
		st, _, err = s.readState(key, sinceTs)
	}
	return st, err
}

// stamp returns the stamp with number i of the record, or the zero stamp if this site has made the write.
func (c *commit) stamp(i int) graph.Stamp {
	if c.stamps == nil {
		return graph.Stamp{}
	}
	return c.stamps[i]
}

// eachElement visits the elements that a commit sets or deletes in the list old. w contains the graph node and the commit timestamp.
func eachElement(old *mvcc.State, w ElementChange, c *commit, visit func(ElementChange) error) (err error) {
	rec, next := &c.Record, 0 // next is the number of the next stamp
	report := func(id uint64, before, after []byte, existed, exists bool, stamp int) bool {
		w.Element, w.Before, w.After, w.Existed, w.Exists, w.Stamp = id, before, after, existed, exists, c.stamp(stamp)
		err = visit(w)
		return err == nil
	}
	if rec.Complete {
		next++
		_, found := rec.Added.Get(0)
		old.Each(w.CommitTs, func(e record.Element) bool {
			found = found || e.ID == 0
			if _, replaced := rec.Added.Get(e.ID); replaced {
				return true
			}
			return report(e.ID, e.Payload, nil, true, false, 0)
		})
		if !found {
			report(0, nil, nil, false, false, 0)
		}
	}
	deleted := next + rec.Added.Len()
	for id := range rec.Deleted.All() {
		if err != nil {
			return err
		}
		if _, replaced := rec.Added.Get(uint64(id)); !replaced {
			before, existed := old.Find(uint64(id), w.CommitTs)
			report(uint64(id), before, nil, existed, false, deleted)
		}
		deleted++
	}
	if err != nil {
		return err
	}
	rec.Added.Each(func(e record.Element) bool {
		before, existed := old.Find(e.ID, w.CommitTs)
		next++
		return report(e.ID, before, e.Payload, existed, true, next-1)
	})
	return err
}
