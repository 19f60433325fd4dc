package shard

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
)

// ContentsSender sends a batch of a group's data. last is the key of the last posting list that ends in this batch, or nil if none
// does.
type ContentsSender func(batch []*pb.Change, last []byte) error

const (
	contentsChanges = 1000    // maximum number of changes in a batch
	contentsBytes   = 1 << 20 // size at which a batch ends, in memory
)

// ReadContents sends the data of all tablets that the group served at a timestamp, as edges, in the order of the keys. from is the
// key after which it begins. Predicates that were moved or dropped after the timestamp are included. An error of class
// fault.Aborted means that the data as of that timestamp no longer exists.
func (s *Shard) ReadContents(ctx context.Context, ts graph.Timestamp, from []byte, send ContentsSender) error {
	return s.scanContents(ctx, ts, from, func(*tablet) bool { return true }, &contentsReader{ts: ts, send: send})
}

// ReadPredicate is like ReadContents, but sends only the data of one predicate, in all its parts.
func (s *Shard) ReadPredicate(ctx context.Context, ts graph.Timestamp, p graph.Predicate, send ContentsSender) error {
	return s.scanContents(ctx, ts, nil, func(t *tablet) bool {
		return t.def.Name.Namespace == p.Namespace && schema.PredicateOf(t.def.Name.Name) == p.Name
	}, &contentsReader{ts: ts, send: send})
}

// listReader converts posting lists to messages, and sends them.
type listReader interface {
	// read adds the posting lists of predicate p.
	read(ctx context.Context, p *schema.Predicate, it *posting.Iterator) error
	// flush sends the current message.
	flush(ctx context.Context) error
}

// scanContents passes the data of the selected tablets to c.
func (s *Shard) scanContents(ctx context.Context, ts graph.Timestamp, from []byte, selects func(*tablet) bool, c listReader) error {
	return s.withEngine(ctx, func(ctx context.Context) error {
		if err := s.WaitTimestamp(ctx, ts); err != nil {
			return err
		}
		if err := s.horizon.enter(ts); err != nil { // keeps the versions of this snapshot
			return historyLost(ts)
		}
		defer s.horizon.leave(ts)
		copies := copiesAt(s.State(), ts)
		view := s.store.View(ts, nil)
		defer view.Close()
		for _, t := range copies {
			end := keys.KindPrefix(t.incarnation(), keys.KindReverse)
			if bytes.Compare(from, end) >= 0 || !selects(t) {
				continue
			}
			begin := keys.KindPrefix(t.incarnation(), keys.KindData)
			if bytes.Compare(from, begin) >= 0 {
				begin = append(bytes.Clone(from), 0)
			}
			it := view.Scan(begin, end)
			err := c.read(ctx, t.def, it)
			if closed := it.Close(); err == nil {
				err = closed
			}
			if err != nil {
				return err
			}
		}
		return c.flush(ctx)
	})
}

// copiesAt returns the copies that this group serves to readers at a timestamp, in the order of their keys.
func copiesAt(st *State, ts graph.Timestamp) (out []*tablet) {
	for _, t := range st.tablets {
		if ts >= t.servedSince() {
			out = append(out, t)
		}
	}
	for _, f := range st.movedAway { // contains the copies of dropped predicates, too
		if ts >= f.servedSince() && ts < f.cutoverTs {
			out = append(out, f.tablet)
		}
	}
	slices.SortFunc(out, func(a, b *tablet) int { return cmp.Compare(a.incarnation(), b.incarnation()) })
	return out
}

// contentsReader converts posting lists to batches of limited size.
type contentsReader struct {
	ts    graph.Timestamp
	send  ContentsSender
	batch []*pb.Change
	bytes int
	last  []byte
}

func (c *contentsReader) read(ctx context.Context, p *schema.Predicate, it *posting.Iterator) error {
	for it.Next() {
		list, err := it.List()
		if err != nil {
			return err
		}
		if err := c.add(ctx, p, keys.UID(it.Key()), list); err != nil {
			return err
		}
		c.last = bytes.Clone(it.Key())
	}
	return nil
}

// add adds the elements of a list.
func (c *contentsReader) add(ctx context.Context, p *schema.Predicate, subject graph.UID, l posting.List) error {
	add := func(e graph.Edge) error {
		change := changeWithEdge(p, subject, c.ts, e)
		c.batch = append(c.batch, change)
		if c.bytes += sizeOf(change); len(c.batch) < contentsChanges && c.bytes < contentsBytes {
			return nil
		}
		return c.flush(ctx)
	}
	if !p.IsUID() {
		for v, err := range l.Postings() {
			if err == nil {
				err = add(graph.Edge{Value: v.Value, Lang: v.Lang, Facets: v.Facets})
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
	for target := range l.UIDs().All() {
		facets, err := l.FacetsOf(target)
		if err == nil {
			err = add(graph.Edge{Object: target, Facets: facets})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (c *contentsReader) flush(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	err := c.send(c.batch, c.last)
	c.batch, c.bytes, c.last = nil, 0, nil
	return err
}

// edgeOf converts a change of a posting list to an edge, which a restore from a backup can write.
func edgeOf(p *schema.Predicate, e posting.ElementChange) (*pb.Change, error) {
	edge, payload := graph.Edge{}, e.After
	if !e.Exists {
		edge.Op, payload = graph.Delete, e.Before
	}
	var err error
	if p.IsUID() {
		edge.Object = graph.UID(e.Element)
		if len(payload) > 0 {
			edge.Facets, err = record.DecodeFacets(payload)
		}
	} else {
		var v record.Posting
		v, err = record.DecodePosting(e.Element, payload)
		edge.Value, edge.Lang, edge.Facets = v.Value, v.Lang, v.Facets
	}
	return changeWithEdge(p, e.UID, e.CommitTs, edge), err
}

// writesOf converts a write to edges, which other sites can merge. site is the id of this site.
func writesOf(site graph.SiteID, p *schema.Predicate, w posting.ElementChange) ([]*pb.Change, error) {
	if w.Stamp == (graph.Stamp{}) {
		w.Stamp = graph.Stamp{Ts: w.CommitTs, Site: site}
	}
	edges, err := w.Edges(p)
	if err != nil {
		return nil, err
	}
	var out []*pb.Change
	needsStoredID := !w.Exists && !p.IsUID()
	for _, e := range edges {
		out = append(out, changeWithEdge(p, w.UID, w.CommitTs, e))
		needsStoredID = needsStoredID && e.Op != graph.Set && uint64(e.Object) != w.Element
	}
	if needsStoredID {
		c := changeWithEdge(p, w.UID, w.CommitTs, graph.Edge{
			Subject: w.UID, Predicate: p.Name, Op: graph.Delete, Object: graph.UID(w.Element), Stamp: w.Stamp,
		})
		c.Edge.ByStoredId = true
		out = append(out, c)
	}
	return out, nil
}

func changeWithEdge(p *schema.Predicate, subject graph.UID, ts graph.Timestamp, e graph.Edge) *pb.Change {
	return &pb.Change{
		CommitTs: uint64(ts), Namespace: uint64(p.Name.Namespace), Predicate: schema.PredicateOf(p.Name.Name), Uid: uint64(subject),
		Edge: wire.EncodeEdge(&e),
	}
}
