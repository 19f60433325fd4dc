package shard

import (
	"context"
	"errors"
	"time"

	"dragg/graph"
	"dragg/graph/geo"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/storage"
)

// eachValue calls visit for every stored value of a tablet, until visit returns an error. The values of a graph node follow one another.
func (s *Shard) eachValue(ctx context.Context, t *tablet, visit func(graph.UID, record.Posting) error) error {
	return s.eachList(t, func(key []byte, list posting.List) error { return visitList(ctx, key, list, visit) })
}

// eachList calls visit for the values or edges of every graph node in a tablet, until visit returns an error.
func (s *Shard) eachList(t *tablet, visit func(key []byte, list posting.List) error) error {
	view := s.store.View(s.Watermark(), nil)
	defer view.Close()
	prefix := keys.DataPrefix(t.incarnation())
	it := view.Scan(prefix, keys.PrefixEnd(prefix))
	for it.Next() {
		list, err := it.List()
		if err == nil {
			err = visit(it.Key(), list)
		}
		if err != nil {
			return errors.Join(err, it.Close())
		}
	}
	return it.Close()
}

// eachChanged calls visit for the values of the graph nodes that changed after sinceTs, until visit returns an error.
func (s *Shard) eachChanged(
	ctx context.Context, t *tablet, sinceTs graph.Timestamp, visit func(graph.UID, record.Posting) error,
) error {
	now := s.Watermark()
	view := s.store.View(now, nil)
	defer view.Close()
	r := s.engine.ReaderAt(now)
	defer r.Close()
	prefix := keys.DataPrefix(t.incarnation())
	it := r.Changes(prefix, keys.PrefixEnd(prefix), sinceTs)
	for it.Next() {
		changed := false
		err := it.Versions(func(graph.Timestamp, storage.Version) bool {
			changed = true
			return false
		})
		if err == nil && changed {
			var list posting.List
			if list, err = view.List(it.Key()); err == nil {
				err = visitList(ctx, it.Key(), list, visit)
			}
		}
		if err != nil {
			return errors.Join(err, it.Close())
		}
	}
	return it.Close()
}

// HasData reports whether p has any value or edge at the watermark.
func (s *Shard) HasData(p graph.Predicate) (bool, error) {
	t, ok := s.State().tablets[p]
	if !ok {
		return false, nil
	}
	if err := s.gate.enter(); err != nil {
		return false, err
	}
	defer s.gate.leave()
	view := s.store.View(s.Watermark(), nil)
	defer view.Close()
	prefix := keys.DataPrefix(t.incarnation())
	it := view.Scan(prefix, keys.PrefixEnd(prefix))
	found := it.Next()
	return found, it.Close()
}

// CheckValues checks the stored values of a predicate against its new definition. The change must not alter or hide a value; see
// lossCheck. Each value must fit every index, and a geo index needs a valid geometry. Otherwise functions would not find it.
// For a new vector index, all vectors must have the same length. For a unique predicate, CheckValues also looks for duplicates. The
// error names a graph node with an unsuitable value.
//
// If sinceTs is not 0, CheckValues reads only the graph nodes that changed after it. It searches for their values in an index. Without
// a suitable index, it looks for duplicates in all values.
func (s *Shard) CheckValues(ctx context.Context, def *schema.Predicate, sinceTs graph.Timestamp) error {
	t, ok := s.State().tablets[def.Name]
	if !ok || def.IsUID() || t.def.IsUID() {
		return nil
	}
	whole := *def // errors name the predicate, not its part
	whole.Name.Name, def = schema.PredicateOf(def.Name.Name), &whole
	return s.withEngine(ctx, func(ctx context.Context) error {
		visit, checked := s.eachValue, false
		if sinceTs > 0 {
			visit = func(ctx context.Context, t *tablet, visit func(graph.UID, record.Posting) error) error {
				return s.eachChanged(ctx, t, sinceTs, visit)
			}
		}
		length, err := 0, error(nil)
		if def.Vector != nil && def.Type != types.Any && (t.def.Vector == nil || t.def.Type == types.Any) {
			if length, err = s.storedVectorLength(t); err != nil {
				return err
			}
		}
		loss := lossCheck{old: t.def, def: def}
		err = visit(ctx, t, func(node graph.UID, p record.Posting) error {
			checked = true
			if err := loss.add(node, p); err != nil {
				return err
			}
			if err := checkValue(def, node, p); err != nil || length == 0 {
				return err
			}
			return checkVectorLength(def, node, p.Value, length)
		})
		if err != nil || !def.Unique || !checked {
			return err
		}
		if sinceTs > 0 && findsValues(t.localDef, def.Type) {
			return s.checkChangedUnique(ctx, t, def, sinceTs)
		}
		return s.checkUnique(ctx, t, def)
	})
}

// Survey counts the data of a predicate, and checks it like CheckValues. The result contains the reason if the data does not
// permit the new definition.
func (s *Shard) Survey(ctx context.Context, def *schema.Predicate) (*pb.Survey, error) {
	s, out := s, &pb.Survey{}
	t, ok := s.State().tablets[def.Name]
	if !ok {
		return out, nil
	}
	start := time.Now()
	err := s.withEngine(ctx, func(ctx context.Context) error {
		return s.eachList(t, func(_ []byte, list posting.List) error {
			out.Values += uint64(list.Len())
			return ctx.Err()
		})
	})
	out.ReadNs = time.Since(start).Nanoseconds()
	if err != nil {
		return nil, err
	}
	err = s.CheckValues(ctx, def, 0)
	if fault.ClassOf(err) != fault.Invalid {
		return out, err
	}
	out.Refusal = err.Error()
	if u, ok := errors.AsType[*unsuitableError](err); ok {
		out.UnsuitableNode = uint64(u.node)
	}
	return out, nil
}

// unsuitableError reports that the value of a graph node does not permit a schema change.
type unsuitableError struct {
	node graph.UID
	err  error
}

// Error returns the reason.
func (e *unsuitableError) Error() string { return e.err.Error() }

// Unwrap returns the reason.
func (e *unsuitableError) Unwrap() error { return e.err }

func checkValue(def *schema.Predicate, node graph.UID, p record.Posting) error {
	converted, err := types.Convert(p.Value, def.Type)
	if err != nil {
		return fault.New(fault.Invalid, "predicate %s cannot become %s: the value of node %s does not convert: %w. "+
			"Change or delete this value first", def.Name, def.Type, node, err)
	}
	if err := posting.CheckIndexed(def, p); err != nil {
		return fault.New(fault.Invalid, "predicate %s cannot have this index, because of the value of node %s: %w", def.Name, node, err)
	}
	if def.Type != types.Geo || len(def.Index) == 0 {
		return nil
	}
	if _, err := geo.New(converted.Geom()); err != nil {
		return fault.New(fault.Invalid, "predicate %s cannot have a geo index, because of the value of node %s: %w", def.Name, node, err)
	}
	return nil
}

func visitList(ctx context.Context, key []byte, list posting.List, visit func(graph.UID, record.Posting) error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	for p, err := range list.Postings() {
		if err != nil {
			return err
		}
		if err := visit(keys.UID(key), p); err != nil {
			return &unsuitableError{keys.UID(key), err}
		}
	}
	return nil
}
