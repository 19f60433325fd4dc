package shard

import (
	"cmp"
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
)

// servedCopy is a tablet copy that contains this group's commits above sinceTs, up to maxTs.
type servedCopy struct {
	*tablet
	sinceTs, maxTs graph.Timestamp
}

// copiesIn returns the tablet copies that contain this group's commits above sinceTs, up to maxTs. If dropped is set, these include
// the copies of predicates that were dropped since.
func (st *State) copiesIn(sinceTs, maxTs graph.Timestamp, dropped bool) (out []servedCopy) {
	add := func(t *tablet, maxTs graph.Timestamp) {
		if from := max(sinceTs, t.servedSince()); from < maxTs { // commits up to the cutover are in the previous copy
			out = append(out, servedCopy{t, from, maxTs})
		}
	}
	for _, t := range st.tablets {
		add(t, maxTs)
	}
	for _, f := range st.movedAway {
		if !dropped && !st.hasMoved(f) {
			continue
		}
		add(f.tablet, min(maxTs, f.cutoverTs))
	}
	return out
}

// hasMoved reports whether the data of a copy is now in another copy. Otherwise, it was dropped.
func (st *State) hasMoved(c *movedCopy) bool {
	t := st.tablet(c.def.Name)
	return t != nil && cutoverOf(t.source.Tablet, c.tablet) != 0 || st.former.hadCopy(c.tablet) && st.tablet(wholeOf(c.def.Name)) != nil
}

// ChangeOptions determine the result of ReadChanges.
type ChangeOptions struct {
	MaxBytes int  // maximum size of the changes, in memory
	Edges    bool // return the changes as edges, for a backup
	// Writes is set for other sites: return every write to data that was not dropped, as an edge with its stamp, even if the write changed
	// nothing.
	Writes bool
}

// ReadChanges returns the changes that the commits above sinceTs, up to maxTs, made to the group's tablets, in commit order. If the
// changes exceed o.MaxBytes, it returns only the oldest ones that fit. The result is complete up to the returned timestamp. An
// error of class fault.Aborted means that some of these changes were already discarded.
func (s *Shard) ReadChanges(ctx context.Context, sinceTs, maxTs graph.Timestamp, o ChangeOptions) ([]*pb.Change, graph.Timestamp, error) {
	w := changeCollector{maxTs: maxTs, maxBytes: o.MaxBytes, convert: changeOf}
	read := (*posting.Store).Changes
	switch {
	case o.Edges:
		w.convert = edgeOf
	case o.Writes:
		read = (*posting.Store).Writes
	}
	err := s.withEngine(ctx, func(ctx context.Context) error {
		if err := s.WaitTimestamp(ctx, maxTs); err != nil {
			return err
		}
		if err := s.horizon.enter(sinceTs); err != nil { // keeps the versions above this timestamp
			return historyLost(sinceTs)
		}
		defer s.horizon.leave(sinceTs)
		st := s.State()
		for _, t := range st.copiesIn(sinceTs, maxTs, !o.Writes) {
			maxTs := min(t.maxTs, w.maxTs)
			err := read(s.store, ctx, t.incarnation(), t.sinceTs, &maxTs, func(e posting.ElementChange) (err error) {
				if o.Writes { // a moved copy may have an earlier definition, or be that of a former part
					err = w.addWrite(graph.SiteID(st.Site().GetId()), cmp.Or(st.tablet(t.def.Name), st.tablet(wholeOf(t.def.Name))).def, e)
				} else {
					err = w.add(t.def, e)
				}
				maxTs = min(maxTs, w.maxTs)
				return err
			})
			if err != nil {
				return err
			}
		}
		return nil
	})
	w.sort()
	return w.changes, w.maxTs, err
}

// CheckHistory returns an error of class fault.Aborted if commits above sinceTs were only in copies of groups that were removed. groups
// contains the existing groups.
func (st *State) CheckHistory(sinceTs graph.Timestamp, groups []uint32) error {
	if sinceTs >= st.lastCutoverTs {
		return nil
	}
	for _, tablets := range []map[graph.Predicate]*tablet{st.tablets, st.remote} {
		for _, t := range tablets {
			for _, p := range placement.PreviousCopies(t.source.Tablet) {
				if graph.Timestamp(p.CutoverTs) > sinceTs && !slices.Contains(groups, p.Group) {
					return historyLost(sinceTs)
				}
			}
		}
	}
	return nil
}

func historyLost(ts graph.Timestamp) error {
	return fault.New(fault.Aborted, "the history no longer contains all changes after %d (%s): start again from a copy of the data, "+
		"such as a backup", ts, ts.Time().Format(time.RFC3339))
}

// changeCollector collects changes up to a maximum size. If they exceed it, it drops the newest commits.
type changeCollector struct {
	changes  []*pb.Change
	maxTs    graph.Timestamp // later commits are dropped
	bytes    int
	maxBytes int
	convert  func(*schema.Predicate, posting.ElementChange) (*pb.Change, error)
}

func (w *changeCollector) add(p *schema.Predicate, e posting.ElementChange) error {
	if e.CommitTs > w.maxTs {
		return nil
	}
	c, err := w.convert(p, e)
	if err != nil {
		return err
	}
	w.collect(c)
	return nil
}

// addWrite is like add, for a write that another site merges.
func (w *changeCollector) addWrite(site graph.SiteID, p *schema.Predicate, e posting.ElementChange) error {
	changes, err := writesOf(site, p, e)
	for _, c := range changes {
		if e.CommitTs <= w.maxTs {
			w.collect(c)
		}
	}
	return err
}

func (w *changeCollector) collect(c *pb.Change) {
	w.changes = append(w.changes, c)
	if w.bytes += sizeOf(c); w.bytes > w.maxBytes {
		w.dropNewerHalf()
	}
}

// dropNewerHalf drops the newer half of the changes, but keeps at least the oldest commit.
func (w *changeCollector) dropNewerHalf() {
	w.sort()
	upto := w.changes[len(w.changes)/2].CommitTs - 1
	if upto < w.changes[0].CommitTs {
		upto = w.changes[0].CommitTs
	}
	keep, _ := slices.BinarySearchFunc(w.changes, upto+1, func(c *pb.Change, ts uint64) int { return cmp.Compare(c.CommitTs, ts) })
	clear(w.changes[keep:])
	w.changes, w.maxTs, w.bytes = w.changes[:keep], graph.Timestamp(upto), 0
	for _, c := range w.changes {
		w.bytes += sizeOf(c)
	}
	if w.bytes > w.maxBytes { // a large commit, which is kept; a higher limit avoids a call for each of its changes
		w.maxBytes = 2 * w.bytes
	}
}

func (w *changeCollector) sort() {
	slices.SortStableFunc(w.changes, func(a, b *pb.Change) int {
		return cmp.Or(cmp.Compare(a.CommitTs, b.CommitTs), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Uid, b.Uid),
			cmp.Compare(a.Predicate, b.Predicate))
	})
}

// sizeOf returns the approximate memory of a change.
func sizeOf(c *pb.Change) int {
	const facetBytes = 100
	facets := len(c.Before.GetFacets()) + len(c.After.GetFacets()) + len(c.Edge.GetFacets())
	return 350 + facets*facetBytes + proto.Size(c)
}

func changeOf(p *schema.Predicate, e posting.ElementChange) (*pb.Change, error) {
	c := &pb.Change{
		CommitTs: uint64(e.CommitTs), Namespace: uint64(p.Name.Namespace), Predicate: schema.PredicateOf(p.Name.Name), Uid: uint64(e.UID),
	}
	var err error
	if e.Existed {
		if c.Before, c.Lang, err = objectOf(p, e.Element, e.Before); err != nil {
			return nil, err
		}
	}
	if e.Exists {
		c.After, c.Lang, err = objectOf(p, e.Element, e.After)
	}
	return c, err
}

// objectOf decodes an element of a posting list of p. lang is the language of a text.
func objectOf(p *schema.Predicate, id uint64, payload []byte) (o *pb.Object, lang string, err error) {
	if p.IsUID() {
		o = &pb.Object{Type: p.Type.String(), Text: graph.UID(id).String()}
		if len(payload) == 0 {
			return o, "", nil
		}
		facets, err := record.DecodeFacets(payload)
		o.Facets = facetsOf(facets)
		return o, "", err
	}
	v, err := record.DecodePosting(id, payload)
	if err != nil {
		return nil, "", err
	}
	return &pb.Object{Type: v.Value.Type().String(), Text: v.Value.Text(), Facets: facetsOf(v.Facets)}, v.Lang, nil
}

func facetsOf(facets []graph.Facet) (out []*pb.ObjectFacet) {
	for _, f := range facets {
		out = append(out, &pb.ObjectFacet{Key: f.Key, Type: f.Value.Type().String(), Text: f.Value.Text()})
	}
	return out
}

// SchemaChanges returns the changes of predicates and types at timestamps above sinceTs, up to maxTs, in order. The watermark must
// have reached maxTs. complete is false if there were further changes, or if the group did not exist yet at sinceTs.
func (st *State) SchemaChanges(sinceTs, maxTs graph.Timestamp) (list []*pb.SchemaChange, complete bool) {
	return st.schemaChanges[countUpTo(st.schemaChanges, sinceTs):countUpTo(st.schemaChanges, maxTs)], sinceTs >= st.schemaSince
}

// ReadSchemaChanges is like State.SchemaChanges, but waits for the watermark. An incomplete result is an error of class fault.Aborted.
func (s *Shard) ReadSchemaChanges(ctx context.Context, sinceTs, maxTs graph.Timestamp) ([]*pb.SchemaChange, error) {
	if err := s.WaitTimestamp(ctx, maxTs); err != nil {
		return nil, err
	}
	list, complete := s.State().SchemaChanges(sinceTs, maxTs)
	if !complete {
		return nil, historyLost(sinceTs)
	}
	return list, nil
}

// countUpTo returns the number of changes up to ts.
func countUpTo(list []*pb.SchemaChange, ts graph.Timestamp) int {
	n, _ := slices.BinarySearchFunc(list, uint64(ts)+1, func(c *pb.SchemaChange, ts uint64) int { return cmp.Compare(c.Ts, ts) })
	return n
}

// recordSchemaChange adds a change of a predicate or type to the history. It also removes the changes below the oldest readable
// snapshot.
func (b *applyBatch) recordSchemaChange(c *pb.SchemaChange) {
	if schema.FirstUID(c.Predicate) != 0 {
		return // the definition of a part is that of its predicate
	}
	list := b.next.schemaChanges
	old := countUpTo(list, b.s.horizon.oldestReadable())
	if old > 0 {
		b.next.schemaSince = max(b.next.schemaSince, graph.Timestamp(list[old-1].Ts))
	}
	b.next.schemaChanges = append(list[old:], c) // readers of earlier states do not see the new element of the shared array
}

// recordPredicate adds t's definition to the history of the schema, if it differs from the previous one or the predicate's data
// was dropped.
func (b *applyBatch) recordPredicate(t *tablet) {
	if old := b.next.tablet(t.def.Name); old != nil {
		switch {
		case old.incarnation() != t.incarnation() && cutoverOf(t.source.Tablet, old) == 0:
			b.recordSchemaChange(&pb.SchemaChange{Ts: t.source.Ts, Namespace: uint64(t.def.Name.Namespace), Predicate: t.def.Name.Name})
		case old.def.SameDefinition(t.def), t.def.HasPreciseIndex() && string(old.def.AppendText(nil)) == string(t.def.AppendText(nil)):
			return
		}
	}
	b.recordSchemaChange(&pb.SchemaChange{
		Ts: t.source.Ts, Namespace: uint64(t.def.Name.Namespace), Predicate: t.def.Name.Name, Definition: string(t.def.AppendText(nil)),
	})
}
