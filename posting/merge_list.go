package posting

import (
	"cmp"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/schema"
)

// Edges returns the write as edges that another site can merge under the definition p, which may be newer than the write. They have the
// stamp of w, which must be set. w must come from Store.Writes.
//
// The ids of the values in a list differ between sites. So a deletion contains the Identity of the value, and a write that has replaced a
// single value also deletes the previous one.
func (w *ElementChange) Edges(p *schema.Predicate) ([]graph.Edge, error) {
	e, err := w.Edge(p)
	switch {
	case err != nil:
		return nil, err
	case p.List && p.IsUID():
		return w.withoutStandIn(e), nil
	case !p.List || !w.Existed && (w.Exists || w.Element != record.Untagged):
		return []graph.Edge{e}, nil
	case !w.Existed:
		return nil, nil // the deletion of a single value that did not exist
	}
	before, err := record.DecodePosting(w.Element, w.Before)
	if err != nil || before.Lang != "" {
		return []graph.Edge{e}, err
	}
	var out []graph.Edge
	if !w.Exists || Identity(p, e.Value) != Identity(p, before.Value) {
		if out, err = w.removal(p, before.Value); err != nil {
			return nil, err
		}
	}
	if w.Exists {
		out = append(out, e)
	}
	return out, nil
}

// removal returns the edges that report the removal of v from a list. If the list still has a value with the same identity, they set it
// instead. For example, "7" remains after "07" was deleted from a list that contains numbers now.
func (w *ElementChange) removal(p *schema.Predicate, v types.Value) ([]graph.Edge, error) {
	identity := Identity(p, v)
	id, payload, err := w.after.find(p, identity)
	if err != nil {
		return nil, err
	}
	if payload != nil {
		remaining := ElementChange{UID: w.UID, Element: id, After: payload, Exists: true, Stamp: w.Stamp}
		e, err := remaining.Edge(p)
		return []graph.Edge{e}, err
	}
	var out []graph.Edge
	for _, id := range deletedBy(p, v) {
		out = append(out, graph.Edge{Subject: w.UID, Predicate: p.Name, Op: graph.Delete, Object: graph.UID(id), Stamp: w.Stamp})
	}
	return out, nil
}

// deletedBy returns the ids with which a write of a site can delete v: its identity, and the identity that it had when it was written.
func deletedBy(p *schema.Predicate, v types.Value) []uint64 {
	return slices.Compact([]uint64{Identity(p, v), types.Fingerprint(v)})
}

// committedList is a list after a commit.
type committedList struct {
	state  *mvcc.State
	commit *commit
	former map[uint64]uint64 // ids of the values for which isFormer is true, by their identity; nil before the first call of find
}

// find returns the id and the payload of the value with an identity. The payload is nil if there is no such value. All calls must pass the
// same definition.
func (l *committedList) find(p *schema.Predicate, identity uint64) (id uint64, payload []byte, err error) {
	if l.former == nil {
		l.former = map[uint64]uint64{}
		l.state.Each(l.commit.Ts, func(e record.Element) bool {
			var v record.Posting
			if v, err = record.DecodePosting(e.ID, e.Payload); err == nil && v.Lang == "" && isFormer(p, &v) {
				l.former[Identity(p, v.Value)] = e.ID
			}
			return err == nil
		})
	}
	id, ok := l.former[identity]
	if !ok {
		id = identity
	}
	if payload, ok = l.state.Find(id, l.commit.Ts); !ok || err != nil {
		return 0, nil, err
	}
	if v, err := record.DecodePosting(id, payload); err != nil || Identity(p, v.Value) != identity {
		return 0, nil, err
	}
	return id, payload, nil
}

// listWrites contains the last write of each element of a list predicate, under each of its ids.
type listWrites map[uint64]graph.Edge

// idsOf returns the ids of the element that a write of a site sets or deletes in the list predicate p.
func idsOf(p *schema.Predicate, e *graph.Edge) []uint64 {
	if p.IsUID() || e.Op != graph.Set {
		return []uint64{uint64(e.Object)}
	}
	return deletedBy(p, e.Value)
}

// readListWrites returns the recent writes to a data key of the current predicate, in the form in which other sites receive them. Of a
// list of edges, only the elements of merged are certain to be right.
func (d *Deriver) readListWrites(history *stampReader, key []byte, merged []graph.Edge, recent recentWrites) (listWrites, error) {
	if len(recent) == 0 || len(merged) == 0 {
		return listWrites{}, nil
	}
	// The earlier content is needed only for values that were removed or replaced, for replaced single edges, and for stand-ins.
	removes := func(c commit) bool {
		return c.Record.Complete || !d.p.IsUID() && (!c.Record.Deleted.IsEmpty() || c.stampOf(record.Untagged) >= 0)
	}
	since, needsState := history.since, slices.ContainsFunc(recent, removes)
	if d.p.IsUID() && slices.ContainsFunc(recent, func(c commit) bool { return c.mayChangeStandIn(merged) }) {
		since, needsState = recent[len(recent)-1].Ts-1, true // a tablet that has moved may lack the list as of history.since
	}
	st := mvcc.NewState(record.NewContent(nil), 0)
	if needsState {
		r := d.v.s.engine.ReaderAt(since)
		defer r.Close()
		var err error
		if st, err = d.v.s.stateAt(r, key, since); err != nil {
			return nil, err
		}
	}
	out := listWrites{}
	return out, replay(st, merged[0].Subject, recent, func(w ElementChange) error {
		if w.Stamp == (graph.Stamp{}) {
			w.Stamp = graph.Stamp{Ts: w.CommitTs, Site: d.Site}
		}
		edges, err := w.Edges(d.p)
		for i := range edges {
			for _, id := range append(idsOf(d.p, &edges[i]), w.Element) {
				if !w.Stamp.Before(out[id].Stamp) { // under an earlier type, an older write may have been merged as one of another value
					out[id] = edges[i]
				}
			}
		}
		return err
	})
}

// last returns the last write of the element that e sets or deletes. Its stamp is zero if there is none.
func (ws listWrites) last(p *schema.Predicate, e *graph.Edge) (last graph.Edge) {
	for _, id := range idsOf(p, e) {
		if w, ok := ws[id]; ok && last.Stamp.Before(w.Stamp) {
			last = w
		}
	}
	return last
}

// mergeList merges writes to a list predicate. It finds the last write of each element by replaying the recent commits, because they may
// have been made under an earlier definition. derived contains results of StandInEdge.
func (d *Deriver) mergeList(history *stampReader, key []byte, recent recentWrites, edges, derived []graph.Edge) error {
	writes, err := d.readListWrites(history, key, edges, recent)
	if err != nil {
		return err
	}
	won := edges[:0]
	for _, e := range edges {
		local := writes.last(d.p, &e)
		isOwn := local.Stamp.Site == d.Site && local.Stamp.Ts != 0 && (e.Op == graph.Set || e.Object != 0)
		if !local.Stamp.Before(e.Stamp) {
			if isOwn {
				d.lost = append(d.lost, LostWrite{Edge: e, Won: local.Stamp})
			}
			continue
		}
		if isOwn && local.Stamp.Ts > d.SeenTs {
			d.lost = append(d.lost, LostWrite{Edge: local, Won: e.Stamp})
		}
		won = append(won, e)
	}
	if len(derived) > 0 && d.p.IsUID() {
		if won, err = d.withStandIns(key, won, derived); err != nil {
			return err
		}
	}
	switch {
	case len(won) == 0:
		return nil
	case d.p.IsUID():
		return d.mergeEdges(key, won)
	}
	return d.mergeValueList(key, won)
}

// mergeValueList applies writes of other sites to the values of one graph node in a list predicate.
func (d *Deriver) mergeValueList(key []byte, edges []graph.Edge) error {
	subject := edges[0].Subject
	values, err := d.readValueList(key)
	if err != nil {
		return err
	}
	var m mergedRecord
	var es edits
	for identity, e := range values.newestByIdentity(edges) {
		d.addConflict(onElement, subject, identity, nil)
		set, first := e, len(es)
		if e.Op != graph.Set {
			set = nil
		}
		if es, err = values.appendEdits(es, identity, set); err != nil {
			return err
		}
		for _, change := range es[first:] {
			if change.set != nil {
				m.sets = append(m.sets, stampedElement{record.Element{ID: change.valueID, Payload: d.encodeValue(e)}, e.Stamp})
			} else {
				m.dels = append(m.dels, stampedElement{record.Element{ID: change.valueID}, e.Stamp})
			}
		}
	}
	d.write(key, m, false)
	slices.SortFunc(es, func(a, b edit) int { return cmp.Compare(a.valueID, b.valueID) })
	if err := d.listIndex(subject, es, values.list); err != nil {
		return err
	}
	return d.reportDuplicates(es)
}

// newestByIdentity returns the newest of the writes of each value. A deletion may name the value by an id that it had earlier.
func (l valueList) newestByIdentity(edges []graph.Edge) map[uint64]*graph.Edge {
	identityOf := map[uint64]uint64{}
	for identity, found := range l.former {
		for _, v := range found {
			for _, id := range []uint64{v.ValueID, types.Fingerprint(v.Value)} {
				identityOf[id] = max(identityOf[id], identity)
			}
		}
	}
	for identity := range l.former {
		identityOf[identity] = identity
	}
	for i := range edges {
		if e := &edges[i]; e.Op == graph.Set {
			for _, id := range deletedBy(l.p, e.Value) {
				identityOf[id] = Identity(l.p, e.Value)
			}
		}
	}
	newest := map[uint64]*graph.Edge{}
	for i := range edges {
		e := &edges[i]
		identity := elementOf(l.p, e)
		if id, ok := identityOf[identity]; ok {
			identity = id
		}
		if other := newest[identity]; other == nil || other.Stamp.Before(e.Stamp) || other.Stamp == e.Stamp && e.Op == graph.Set {
			newest[identity] = e
		}
	}
	return newest
}
