package posting

import (
	"bytes"
	"context"
	"fmt"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/storage"
)

// ExportOptions selects the versions of a tablet copy that Store.Export visits. Readers at timestamps from the floors to MaxTs
// need these versions; see Floor and DerivedFloor. The engine must not have discarded versions at the floors, and must keep
// them until Export returns.
type ExportOptions struct {
	Incarnation graph.Incarnation
	Floor       graph.Timestamp // lowest timestamp at which the exported data keys can be read
	// DerivedFloor is the lowest timestamp at which the exported derived keys can be read. It must not be below Floor. Export omits the
	// lists that index builds wrote above it, so every complete build must be at or below it.
	DerivedFloor graph.Timestamp
	// EarlierFloors lowers DerivedFloor, at most to Floor, for the derived keys of earlier index builds.
	EarlierFloors []PrefixFloor
	MaxTs         graph.Timestamp
	// Since, unless it is 0, restricts the export to changes after it. It must not be below either floor.
	Since graph.Timestamp
	From  []byte // first key to visit; nil: from the start
	// Nodes, unless it is nil, restricts the export to a range of graph nodes: their own lists, and their entries in derived lists.
	Nodes *NodeRange
	// Upper, unless it is 0, is a copy with graph nodes above those of Incarnation. The export then contains the union of both copies,
	// under the keys of Incarnation, but no counts of reverse edges. Nodes and EarlierFloors must not be set.
	Upper graph.Incarnation
}

// PrefixFloor is the timestamp from which the derived keys with a prefix are complete.
type PrefixFloor struct {
	Prefix []byte
	Floor  graph.Timestamp
}

// floorOf returns the timestamp from which Export visits the versions of a key.
func (o *ExportOptions) floorOf(key []byte) graph.Timestamp {
	switch {
	case o.Since != 0:
		return o.Since
	case keys.KindOf(key) == keys.KindData:
		return o.Floor
	}
	for _, f := range o.EarlierFloors {
		if bytes.HasPrefix(key, f.Prefix) {
			return min(max(f.Floor, o.Floor), o.DerivedFloor)
		}
	}
	return o.DerivedFloor
}

// NodeRange is the range of graph nodes from First to Last, inclusive.
type NodeRange struct{ First, Last graph.UID }

// restrict removes the graph nodes outside of the range from a change. It returns false if nothing remains.
func (r *NodeRange) restrict(op storage.Op) (storage.Op, bool, error) {
	if op.Delete || keys.KindOf(op.Key) == keys.KindData {
		return op, true, nil
	}
	rec, err := record.Decode(op.Value)
	if err != nil {
		return op, false, fmt.Errorf("key %x at %d: %w", op.Key, op.Ts, err)
	}
	added := rec.Added.Within(uint64(r.First), uint64(r.Last))
	deleted := record.NewContent(nil)
	if !rec.Deleted.IsEmpty() {
		all := record.Content{IDs: rec.Deleted}
		deleted = all.Within(uint64(r.First), uint64(r.Last))
	}
	if !rec.Complete && added.Len()+deleted.Len() == 0 {
		return op, false, nil
	}
	op.Value = record.Append(nil, rec.Complete, &added, deleted.Set())
	return op, true, nil
}

// exportStep is the number of keys that are visited with one reader. An open reader prevents the engine from freeing obsolete
// files.
const exportStep = 20_000

// Export visits the changes that recreate the lists of a tablet copy, list by list in the order of their keys. For each list,
// it first visits the commits above the floor, newest first, and then the complete list as of the floor, including its parts.
// It omits empty lists.
//
// The result does not depend on rollups: the same floors give the same changes, and lists are independent of one another. The
// visitor may keep the slices of a change.
//
// Commits above MaxTs, rollups and discarding versions below the floors may run concurrently. The copy must not be deleted.
func (s *Store) Export(ctx context.Context, opts ExportOptions, visit func(storage.Op) error) error {
	from := opts.From
	if from == nil {
		from = keys.Prefix(opts.Incarnation)
	}
	exportSome := s.exportSome
	if opts.Upper != 0 {
		exportSome = s.exportSomeJoined
	}
	for from != nil {
		if err := ctx.Err(); err != nil {
			return err
		}
		var err error
		if from, err = exportSome(opts, from, visit); err != nil {
			return err
		}
	}
	return nil
}

// exportSome visits the next exportStep lists and returns the key to continue with, or nil at the end.
func (s *Store) exportSome(opts ExportOptions, from []byte, visit func(storage.Op) error) (next []byte, err error) {
	r := s.engine.ReaderAt(opts.MaxTs)
	defer r.Close()
	it := opts.iterate(r, opts.Incarnation, from)
	list, n := newListExport(opts.restricted(visit)), 0
	for it.Next() {
		key := list.clone(it.Key())
		if n++; n > exportStep {
			return key, it.Close()
		}
		if r := opts.Nodes; r != nil && keys.KindOf(key) == keys.KindData && (keys.UID(key) < r.First || keys.UID(key) > r.Last) {
			continue
		}
		err := list.read(it, key, opts.floorOf(key))
		if err == nil {
			err = s.exportBase(list, opts.Nodes, visit)
		}
		if err != nil {
			_ = it.Close() // the error above is the cause
			return nil, err
		}
	}
	return nil, it.Close()
}

// iterate returns an iterator over the versions of a copy that the export needs, beginning with the key from.
func (o *ExportOptions) iterate(r storage.Reader, inc graph.Incarnation, from []byte) storage.Iterator {
	to := keys.KindPrefix(inc, keys.KindPart)
	if o.Since == 0 {
		return r.History(from, to, o.Floor)
	}
	return r.Changes(from, to, o.Since)
}

// restricted returns a function that calls visit with the part of each change that belongs to the exported graph nodes.
func (o *ExportOptions) restricted(visit func(storage.Op) error) func(storage.Op) error {
	if o.Nodes == nil {
		return visit
	}
	return func(op storage.Op) error {
		op, ok, err := o.Nodes.restrict(op)
		if err != nil || !ok {
			return err
		}
		return visit(op)
	}
}

// exportBase visits the complete list as of the floor, with the entries of the given graph nodes.
func (s *Store) exportBase(l *listExport, nodes *NodeRange, visit func(storage.Op) error) error {
	if nodes == nil || keys.KindOf(l.key) == keys.KindData {
		if rec := l.shortBase(s.cfg.SplitBytes); rec != nil {
			return visit(storage.Op{Key: l.key, Value: rec, Ts: l.floor, Complete: true, RolledUp: true})
		}
		nodes = nil
	}
	return s.exportDecodedBase(l, nodes, visit)
}

// exportDecodedBase is the slow way of exportBase. It is a separate function, because its variables are allocated on the heap.
func (s *Store) exportDecodedBase(l *listExport, nodes *NodeRange, visit func(storage.Op) error) error {
	if len(l.base) == 0 {
		return nil
	}
	c, err := s.contentAt(l, l.key)
	if err != nil {
		return err
	}
	if nodes != nil {
		c = c.Within(uint64(nodes.First), uint64(nodes.Last))
	}
	return s.visitComplete(l.key, l.floor, c, visit)
}

// contentAt returns the list that l has read, as of the floor. key is the key under which it is stored.
func (s *Store) contentAt(l *listExport, key []byte) (record.Content, error) {
	versions, err := l.decodeBase()
	if err != nil || len(versions) == 0 {
		return record.Content{}, err
	}
	var st *mvcc.State
	if versions[len(versions)-1].Parts != nil {
		st, _, err = s.readState(key, l.floor) // read again, because a concurrent rollup may join the parts
	} else {
		st, _, err = stateOf(nil, key, versions)
	}
	if err != nil {
		return record.Content{}, err
	}
	return st.Content(l.floor), nil
}

// visitComplete visits the changes that store a complete list at the floor, unless it is empty.
func (s *Store) visitComplete(key []byte, floor graph.Timestamp, c record.Content, visit func(storage.Op) error) error {
	if c.Len() == 0 {
		return nil
	}
	var parts, lists storage.Batch
	writeComplete(&parts, &lists, key, record.Split(&c, 0, s.cfg.SplitBytes), floor)
	for _, op := range append(lists.Ops, parts.Ops...) {
		if err := visit(op); err != nil {
			return err
		}
	}
	return nil
}

// Replace replaces the content of the engine by the changes that fill writes, and clears the cache; see storage.Engine. From
// the end of fill until Replace returns, the store must have no open views, commits or index builds. Rollups wait.
func (s *Store) Replace(ctx context.Context, note []byte, fill func(storage.Staging) error) error {
	locked := false
	defer func() {
		if locked {
			s.mu.Unlock()
		}
	}()
	err := s.engine.Replace(ctx, note, func(next storage.Staging) error {
		if err := fill(next); err != nil {
			return err
		}
		s.mu.Lock()
		locked = true
		return nil
	})
	if err != nil {
		return err
	}
	s.cache.Clear()
	s.keySets.dropAll()
	s.gaps.dropAll()
	s.vectors.dropAll()
	s.stripes.dropAll()
	clear(s.mu.retired)
	return nil
}
