package posting

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/storage"
)

// LostWrite is a write that a merge discards because a concurrent write wins. One of the two writes was made by this site, the other one
// by another site.
type LostWrite struct {
	Edge graph.Edge  // the write, with its stamp
	Won  graph.Stamp // stamp of the other write
	// If DuplicateOf is set, no write was lost. Instead, Edge sets a value of a @unique predicate that the graph node DuplicateOf already
	// has.
	DuplicateOf graph.UID
	// If Unindexed is set, no write was lost. It names an index of this site that cannot contain the value. Edge has the beginning of its
	// text.
	Unindexed string
}

// merge derives the changes by which the writes of other sites to one graph node take effect. Each write has a stamp. It wins if the last
// write of the same value or edge at this site has a smaller stamp. The record of a merge contains the stamps of its elements. Every
// write that wins is recorded, even if it has no effect at this site, because further sites must receive it from this site.
func (d *Deriver) merge(history *stampReader, edges []graph.Edge) error {
	subject := edges[0].Subject
	key := d.dataKey(subject)
	recent, err := history.read(key)
	if err != nil {
		return err
	}
	edges, derived := cutDerived(edges)
	if edges, err = d.newestOfEach(edges); err != nil {
		return err
	}
	if d.p.List {
		return d.mergeList(history, key, recent, edges, derived)
	}
	var won []graph.Edge
	var overruled *graph.Edge // deletion of a value or edge that has lost, with the stamp of the winner
	for i := range edges {
		e := &edges[i]
		id := elementOf(d.p, e)
		local, own := recent.last(id, d.p.IsUID(), d.Site)
		switch {
		case !local.Before(e.Stamp):
			if own != nil {
				d.lost = append(d.lost, LostWrite{Edge: *e, Won: local})
			}
			if local != e.Stamp && e.Op == graph.Set && e.Lang == "" && !schema.IsOfSystem(d.p.Name.Name) {
				overruled = &graph.Edge{Subject: subject, Op: graph.Delete, Object: e.Object, Value: e.Value, Stamp: local}
			}
			continue
		case own != nil && local.Ts > d.SeenTs:
			lost, err := own.edge(d.p, subject, id, local)
			if err != nil {
				return err
			}
			d.lost = append(d.lost, LostWrite{Edge: lost, Won: e.Stamp})
		}
		won = append(won, *e)
	}
	if len(won) == 0 && overruled == nil {
		return nil
	}
	old, err := d.v.List(key)
	if err != nil {
		return err
	}
	// A write that has lost is recorded as a deletion from a list. This has no effect on a single value or edge. But if the predicate
	// becomes a list before the other site has the winner, the winner no longer replaces the write there.
	switch {
	case d.p.IsUID() && overruled != nil:
		d.overruleEdge(key, overruled, old)
		return nil
	case d.p.IsUID():
		return d.mergeSingleEdge(key, &won[0], old)
	case overruled != nil:
		if won, err = d.overruleValue(won, overruled, old); err != nil || len(won) == 0 {
			return err
		}
	}
	return d.mergeValues(key, won, old)
}

// overruleEdge records the deletion e of an edge that the graph node does not have. The record repeats its only edge, if it has one.
func (d *Deriver) overruleEdge(key []byte, e *graph.Edge, old List) {
	if old.Contains(e.Object) {
		return
	}
	d.addConflict(onSubject, e.Subject, 0, nil)
	m := mergedRecord{clear: e.Stamp, dels: []stampedElement{{record.Element{ID: uint64(e.Object)}, e.Stamp}}}
	old.each(func(only record.Element) bool {
		m.sets = append(m.sets, stampedElement{only, e.Stamp})
		return true
	})
	d.write(key, m, true)
}

// overruleValue appends the deletion e of a value to won, unless the graph node has this value.
func (d *Deriver) overruleValue(won []graph.Edge, e *graph.Edge, old List) ([]graph.Edge, error) {
	v, ok, err := old.Value("")
	if err != nil || ok && Identity(d.p, v) == Identity(d.p, e.Value) {
		return won, err
	}
	e.Object = graph.UID(types.Fingerprint(e.Value))
	if old.Contains(e.Object) || slices.ContainsFunc(won, func(o graph.Edge) bool { return elementOf(d.p, &o) == uint64(e.Object) }) {
		return won, nil // old has a translation whose language tag has this id
	}
	return append(won, *e), nil
}

// newestOfEach checks the edges, and returns a copy with only the newest write of each element.
func (d *Deriver) newestOfEach(edges []graph.Edge) ([]graph.Edge, error) {
	edges = slices.Clone(edges)
	for i := range edges {
		e := &edges[i]
		if e.Op == graph.DeleteAll || e.Stamp == (graph.Stamp{}) || e.Op == graph.Set && (e.Object != 0) != d.p.IsUID() {
			return nil, fmt.Errorf("%w: write of another site", errEdge)
		}
		if err := record.CheckLang(e.Lang); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(edges, func(a, b graph.Edge) int {
		return cmp.Or(cmp.Compare(MergedElement(d.p, &a), MergedElement(d.p, &b)), compareStamps(b.Stamp, a.Stamp), cmp.Compare(a.Op, b.Op))
	})
	return slices.CompactFunc(edges, func(a, b graph.Edge) bool { return MergedElement(d.p, &a) == MergedElement(d.p, &b) }), nil
}

// Edge returns the write as an edge that another site can merge. It has the stamp of w, which must be set.
func (w *ElementChange) Edge(p *schema.Predicate) (graph.Edge, error) {
	e := graph.Edge{Subject: w.UID, Predicate: p.Name, Stamp: w.Stamp}
	if !w.Exists {
		e.Op, e.Object = graph.Delete, graph.UID(w.Element)
		return e, nil
	}
	var err error
	if p.IsUID() {
		e.Object = graph.UID(w.Element)
		if len(w.After) > 0 {
			e.Facets, err = record.DecodeFacets(w.After)
		}
		return e, err
	}
	v, err := record.DecodePosting(w.Element, w.After)
	e.Value, e.Lang, e.Facets = v.Value, v.Lang, v.Facets
	return e, err
}

// MergedElement returns a number that identifies the value or edge that e, a write of another site, sets or deletes. Of the writes with
// the same subject, predicate and number, only the one with the largest stamp has an effect.
func MergedElement(p *schema.Predicate, e *graph.Edge) uint64 {
	if p.IsUID() && !p.List {
		return 0
	}
	return elementOf(p, e)
}

// elementOf returns the element of the posting list that an edge of another site sets or deletes.
func elementOf(p *schema.Predicate, e *graph.Edge) uint64 {
	switch {
	case p.IsUID() || e.Op == graph.Delete:
		return uint64(e.Object)
	case p.List:
		return Identity(p, e.Value)
	}
	return record.LangValueID(e.Lang)
}

// mergedRecord collects the elements that a merge writes to a data key.
type mergedRecord struct {
	sets  []stampedElement
	dels  []stampedElement
	clear graph.Stamp // only for a complete record: stamp of the removal of all other elements
}

type stampedElement struct {
	record.Element
	stamp graph.Stamp
}

// write adds m to the changes of d, as the record of a data key. If complete is true, the record is a complete version.
func (d *Deriver) write(key []byte, m mergedRecord, complete bool) {
	byID := func(a, b stampedElement) int { return cmp.Compare(a.ID, b.ID) }
	slices.SortFunc(m.sets, byID)
	slices.SortFunc(m.dels, byID)
	var sets []record.Element
	var dels []graph.UID
	var stamps []graph.Stamp
	if complete {
		stamps = append(stamps, m.clear)
	}
	for _, e := range m.sets {
		sets, stamps = append(sets, e.Element), append(stamps, e.stamp)
	}
	for _, e := range m.dels {
		dels, stamps = append(dels, graph.UID(e.ID)), append(stamps, e.stamp)
	}
	d.out.add(key, replaceRecord, 0, record.AppendStamps(encodeChanges(nil, complete, sets, dels), stamps))
}

// mergeEdges merges edges of a list predicate.
func (d *Deriver) mergeEdges(key []byte, edges []graph.Edge) error {
	var m mergedRecord
	for i := range edges {
		e := &edges[i]
		d.addConflict(onElement, e.Subject, uint64(e.Object), nil)
		facets := d.encodeFacets(e.Facets)
		kind := setElement
		if e.Op == graph.Set {
			m.sets = append(m.sets, stampedElement{record.Element{ID: uint64(e.Object), Payload: facets}, e.Stamp})
		} else {
			kind, facets = delElement, nil
			m.dels = append(m.dels, stampedElement{record.Element{ID: uint64(e.Object)}, e.Stamp})
		}
		if d.p.Reverse {
			d.out.add(d.reverseKey(e.Object), kind, uint64(e.Subject), facets)
		}
	}
	d.write(key, m, false)
	return nil
}

// mergeSingleEdge merges a write of the only edge of a graph node.
func (d *Deriver) mergeSingleEdge(key []byte, e *graph.Edge, old List) error {
	d.addConflict(onSubject, e.Subject, 0, nil)
	m := mergedRecord{clear: e.Stamp}
	if d.p.Reverse {
		for u := range old.UIDs().All() {
			if e.Op != graph.Set || u != e.Object {
				d.out.add(d.reverseKey(u), delElement, uint64(e.Subject), nil)
			}
		}
	}
	if e.Op == graph.Set {
		facets := d.encodeFacets(e.Facets)
		m.sets = []stampedElement{{record.Element{ID: uint64(e.Object), Payload: facets}, e.Stamp}}
		if d.p.Reverse {
			d.out.add(d.reverseKey(e.Object), setElement, uint64(e.Subject), facets)
		}
	}
	d.write(key, m, true)
	return nil
}

func compareStamps(a, b graph.Stamp) int {
	return cmp.Or(cmp.Compare(a.Ts, b.Ts), cmp.Compare(a.Site, b.Site))
}

// mergeValues merges writes of the values of one graph node, at most one per language. Each value keeps the type in which it was written,
// so that it is the same at all sites after any change of the definition.
func (d *Deriver) mergeValues(key []byte, edges []graph.Edge, old List) error {
	subject := edges[0].Subject
	d.addConflict(onSubject, subject, 0, nil)
	var m mergedRecord
	var es edits
	for i := range edges {
		e := &edges[i]
		id := elementOf(d.p, e)
		change := edit{valueID: id}
		if posting, ok, err := old.Get(id); err != nil {
			return err
		} else if ok {
			change.old = &posting
		}
		if e.Op == graph.Set {
			change.set = e
			m.sets = append(m.sets, stampedElement{record.Element{ID: id, Payload: d.encodeValue(e)}, e.Stamp})
		} else {
			m.dels = append(m.dels, stampedElement{record.Element{ID: id}, e.Stamp})
		}
		if change.old != nil || change.set != nil {
			es = append(es, change)
		}
	}
	// Without languages, the record of a scalar is complete, like that of a local write, and needs no rollup.
	complete := !d.p.Lang && len(edges) == 1 && elementOf(d.p, &edges[0]) == record.Untagged && !hasLangs(old)
	if complete {
		m.clear, m.dels = edges[0].Stamp, nil
	}
	d.write(key, m, complete)
	for _, change := range es {
		if err := d.scalarIndex(subject, change); err != nil {
			return err
		}
	}
	return d.reportDuplicates(es)
}

// reportDuplicates adds a LostWrite for each value of a @unique predicate that a merge sets, and that another graph node already has.
func (d *Deriver) reportDuplicates(es edits) error {
	for _, change := range es {
		if d.p.Unique && change.set != nil {
			if err := d.reportDuplicate(change.set); err != nil {
				return err
			}
		}
	}
	return nil
}

func (d *Deriver) reportDuplicate(e *graph.Edge) error {
	for _, t := range d.p.Index {
		tokens, err := tokensOf(nil, t, e.Value, e.Lang)
		if t.Lossy() || err != nil { // newTokens reports a value that is not indexed
			continue
		}
		for _, token := range tokens {
			same, err := d.v.List(keys.AppendIndex(nil, d.inc, t.ID(), e.Lang, token))
			if err != nil {
				return err
			}
			for other := range same.UIDs().All() {
				if other != e.Subject {
					d.lost = append(d.lost, LostWrite{Edge: *e, DuplicateOf: other})
					return nil
				}
			}
		}
	}
	return nil
}

// hasLangs reports whether a list has values with a language tag.
func hasLangs(l List) bool {
	if _, untagged := l.find(record.Untagged); untagged {
		return l.Len() > 1
	}
	return !l.IsEmpty()
}

// stampReader reads the newest writes of values and edges of one tablet copy.
//
// A merge needs only the writes with a larger stamp than those that it merges, and those that the sender has not seen. The commit
// timestamp of a write is at least that of its stamp, so the reader skips older versions.
type stampReader struct {
	view     *View
	since    graph.Timestamp
	needed   graph.Timestamp // the merge is wrong if versions above it were discarded
	base     graph.Timestamp // see Deriver.Base
	from, to []byte          // range of the data keys

	reader storage.Reader
	it     storage.Iterator
	isAt   bool // the iterator is at a key whose versions were not read
	ended  bool
}

// ErrDiscarded is the error of a merge that needs discarded versions. Without them, the merge could bring back deleted data.
var ErrDiscarded = errors.New("the history that the merge needs was discarded")

// newStampReader returns a reader for merging edges into the current predicate of d.
func newStampReader(d *Deriver, edges []graph.Edge) *stampReader {
	oldest := slices.MinFunc(edges, func(a, b graph.Edge) int { return cmp.Compare(a.Stamp.Ts, b.Stamp.Ts) }).Stamp.Ts
	return &stampReader{
		view: d.v, since: max(min(oldest-1, d.SeenTs), graph.Timestamp(d.v.s.discardTs.Load())),
		needed: max(oldest-1, d.SeenTs), base: d.Base,
		from: keys.KindPrefix(d.inc, keys.KindData), to: keys.KindPrefix(d.inc, keys.KindReverse),
	}
}

// check returns an error if the reader may have missed a write that decides the merge. Call it after the last read.
//
// If the sender has seen a write of this site, it has already decided between this write and its own. A write that is older than all
// merged ones loses.
func (r *stampReader) check() error {
	if max(r.base, graph.Timestamp(r.view.s.discardTs.Load())) > r.needed {
		return ErrDiscarded
	}
	return nil
}

func (r *stampReader) close() {
	if r.it != nil {
		_ = r.it.Close() // Versions has returned its errors
		r.reader.Close()
	}
}

// read returns the recent commits to a key, newest first. The keys of consecutive calls must ascend.
func (r *stampReader) read(key []byte) (recentWrites, error) {
	if r.since >= r.view.ts {
		return nil, nil
	}
	if r.it == nil {
		if err := r.view.await(); err != nil {
			return nil, err
		}
		r.reader = r.view.s.engine.ReaderAt(r.view.ts)
		r.it = r.reader.Changes(r.from, r.to, r.since)
	}
	if !r.ended && !(r.isAt && bytes.Compare(r.it.Key(), key) >= 0) {
		r.it.SeekGE(key)
		r.isAt = r.it.Next()
		r.ended = !r.isAt
	}
	if !r.isAt || !bytes.Equal(r.it.Key(), key) {
		return nil, nil
	}
	r.isAt = false
	return commitsOf(r.it, key, r.view.ts)
}

// recentWrites contains commits to a key, newest first.
type recentWrites []commit

// last returns the stamp of the last write of an element, or the zero stamp if there is none. site is the id of this site. If it made the
// write, last also returns its commit. If isOnlyEdge is true, each write to the list counts, because the list has at most one edge.
func (w recentWrites) last(id uint64, isOnlyEdge bool, site graph.SiteID) (s graph.Stamp, own *commit) {
	for i := range w {
		c := &w[i]
		n := c.stampOf(id)
		if n < 0 && !isOnlyEdge {
			continue
		}
		if c.stamps == nil {
			return graph.Stamp{Ts: c.Ts, Site: site}, c
		}
		if s = c.stamps[max(n, 0)]; s.Site == site { // see overruleEdge
			return s, c
		}
		return s, nil
	}
	return graph.Stamp{}, nil
}

// edge returns the write of an element as an edge with the given stamp.
func (c *commit) edge(p *schema.Predicate, subject graph.UID, id uint64, stamp graph.Stamp) (graph.Edge, error) {
	if p.IsUID() && !p.List {
		for only := range c.Record.Added.Set().All() {
			id = uint64(only)
		}
	}
	w := ElementChange{UID: subject, Element: id, Stamp: stamp}
	w.After, w.Exists = c.Record.Added.Get(id)
	return w.Edge(p)
}

// stampOf returns the index in c.stamps of the stamp for an element, or -1 if the commit does not change the element. A complete record
// also removes the value without a language, unless it sets it; the first stamp applies to this removal. Removals of values with a
// language are listed one by one.
func (c *commit) stampOf(id uint64) int {
	n := 0
	if c.Record.Complete {
		n = 1
	}
	if _, ok := c.Record.Added.Get(id); ok {
		set := c.Record.Added.Set()
		return n + set.Rank(graph.UID(id)) - 1
	}
	if c.Record.Deleted.Contains(graph.UID(id)) {
		return n + c.Record.Added.Len() + c.Record.Deleted.Rank(graph.UID(id)) - 1
	}
	if id == record.Untagged {
		return n - 1
	}
	return -1
}
