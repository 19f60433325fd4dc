package posting

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/storage"
)

// exportCursor is the position of an export in one of two joined copies.
type exportCursor struct {
	storage.Iterator
	key []byte // current key; nil at the end
}

func (c *exportCursor) advance() {
	if c.key = nil; c.Next() {
		c.key = bytes.Clone(c.Key())
	}
}

// exportSomeJoined is like exportSome, for the union of two copies; see ExportOptions.Upper.
func (s *Store) exportSomeJoined(opts ExportOptions, from []byte, visit func(storage.Op) error) (next []byte, err error) {
	r := s.engine.ReaderAt(opts.MaxTs)
	defer r.Close()
	lower := &exportCursor{Iterator: opts.iterate(r, opts.Incarnation, from)}
	upper := &exportCursor{Iterator: opts.iterate(r, opts.Upper, inCopy(from, opts.Upper))}
	defer func() { err = errors.Join(err, lower.Close(), upper.Close()) }()
	lower.advance()
	upper.advance()
	for n := 0; lower.key != nil || upper.key != nil; n++ {
		at := atLowestKey(lower, upper)
		key := inCopy(at[0].key, opts.Incarnation)
		if n == exportStep {
			return key, nil
		}
		if keys.KindOf(key) != keys.KindReverseCount {
			if err := s.exportUnion(key, opts.floorOf(key), at, visit); err != nil {
				return nil, err
			}
		}
		for _, c := range at {
			c.advance()
		}
	}
	return nil, nil
}

// inCopy returns the key of the same list in another copy.
func inCopy(key []byte, inc graph.Incarnation) []byte {
	key = bytes.Clone(key)
	keys.SetIncarnation(key, inc)
	return key
}

// atLowestKey returns the cursors that are at the next list, the lower one first. At most one cursor may be at its end.
func atLowestKey(lower, upper *exportCursor) []*exportCursor {
	order := bytes.Compare(keys.WithoutIncarnation(lower.key), keys.WithoutIncarnation(upper.key))
	switch {
	case upper.key == nil, lower.key != nil && order < 0:
		return []*exportCursor{lower}
	case lower.key == nil, order > 0:
		return []*exportCursor{upper}
	}
	return []*exportCursor{lower, upper}
}

// exportUnion visits the changes that recreate the union of the cursors' lists under key.
func (s *Store) exportUnion(key []byte, floor graph.Timestamp, cursors []*exportCursor, visit func(storage.Op) error) error {
	var commits []storage.Op
	var bases []record.Content
	for _, c := range cursors {
		list := newListExport(func(op storage.Op) error {
			// Only the lists of a graph node are replaced as a whole, and each graph node is in one copy.
			if len(cursors) > 1 && (op.Complete || op.Delete || keys.KindOf(key) == keys.KindData) {
				return fmt.Errorf("key %x at %d cannot be joined with the same list of another part", c.key, op.Ts)
			}
			commits = append(commits, op)
			return nil
		})
		if err := list.read(c, key, floor); err != nil {
			return err
		}
		base, err := s.contentAt(list, c.key)
		if err != nil {
			return err
		}
		bases = append(bases, base)
	}
	slices.SortStableFunc(commits, func(a, b storage.Op) int { return cmp.Compare(b.Ts, a.Ts) })
	for i := 0; i < len(commits); i++ {
		op := commits[i]
		if i+1 < len(commits) && commits[i+1].Ts == op.Ts { // the transaction has written to both copies
			i++
			var err error
			if op.Value, err = joinRecords(op.Value, commits[i].Value); err != nil {
				return fmt.Errorf("key %x at %d: %w", key, op.Ts, err)
			}
		}
		if err := visit(op); err != nil {
			return err
		}
	}
	return s.visitComplete(key, floor, concatenate(bases...), visit)
}

// joinRecords returns a record with the changes of two records. All elements of upper are above those of lower.
func joinRecords(lower, upper []byte) ([]byte, error) {
	a, errA := record.Decode(lower)
	b, errB := record.Decode(upper)
	if err := errors.Join(errA, errB); err != nil {
		return nil, err
	}
	added := concatenate(a.Added, b.Added)
	return record.Append(nil, false, &added, uidset.FromSorted(slices.Concat(a.Deleted.Slice(), b.Deleted.Slice()))), nil
}

// concatenate returns the elements of the contents, which must ascend.
func concatenate(contents ...record.Content) record.Content {
	if len(contents) == 1 {
		return contents[0]
	}
	var all record.Builder
	for i := range contents {
		if contents[i].Len() > 0 {
			all.AddAll(&contents[i])
		}
	}
	return all.Content()
}
