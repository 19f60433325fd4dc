package mvcc

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/record"
	"dragg/posting/uidset"
)

// State is the content of one list at the timestamp From and all later changes. It is immutable: a commit creates a new state
// that shares most of its memory with the old one.
//
// Changes are kept in runs. When there are many in relation to the content, they are folded into it, so that a change costs O(log n)
// amortized time. The field older links to the states that readers below From need.
type State struct {
	From         graph.Timestamp
	Last         graph.Timestamp // timestamp of the newest change, or From
	content      record.Content
	runs         []run
	ops          int // number of changes in runs
	Elements     int // number of elements at Last
	ContentBytes int // bytes of content and of the payloads in runs
	older        *State
	// memo caches the set of elements at Last.
	memo atomic.Pointer[uidset.Set]
}

const (
	// Changes are folded into the content if there are more than foldOps of them and more than 1/foldShare of the content.
	foldOps   = 64
	foldShare = 8
	// If a list has at most foldSmall elements and changes, and no reader needs the older versions, the next change folds it, because runs
	// take several times the memory of a set.
	foldSmall = 64
	// maxOlder is the maximum number of older states that a list keeps for readers below the last fold.
	maxOlder = 4
)

// NewState returns the state of a list with content c from ts on.
func NewState(c record.Content, ts graph.Timestamp) *State {
	return &State{From: ts, Last: ts, content: c, Elements: c.Len(), ContentBytes: c.Bytes()}
}

// Version is one decoded version of a key.
type Version struct {
	Ts graph.Timestamp
	record.Record
}

// FromVersions returns the state of a list that has the content base at baseTs, and the given later versions, newest first. It
// also counts the changes in these versions.
func FromVersions(base record.Content, baseTs graph.Timestamp, versions []Version) (*State, DeltaChain) {
	st := NewState(base, baseTs)
	if len(versions) == 0 {
		return st, DeltaChain{}
	}
	all := run{min: versions[len(versions)-1].Ts, max: versions[0].Ts}
	var ch DeltaChain
	for i := range versions {
		ch = ch.Add(&versions[i].Record)
		all.changes = append(all.changes, runOf(&versions[i].Record, versions[i].Ts).changes...)
		st.ContentBytes += versions[i].Added.PayloadBytes()
	}
	if len(versions) > 1 {
		slices.SortFunc(all.changes, func(a, b Change) int {
			return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(b.version>>1, a.version>>1))
		})
	}
	for i := range all.changes {
		if i > 0 && all.changes[i-1].ID == all.changes[i].ID {
			continue
		}
		switch _, found := base.Get(all.changes[i].ID); {
		case found && all.changes[i].deleted():
			st.Elements--
		case !found && !all.changes[i].deleted():
			st.Elements++
		}
	}
	st.runs, st.ops, st.Last = []run{all}, len(all.changes), max(baseTs, all.max)
	return st, ch
}

// Changes returns the newest change of each element at or below ts, sorted by element.
func (s *State) Changes(ts graph.Timestamp) []Change { return visible(s.runs, ts) }

// HasPayloads reports whether an element of s may have a payload.
func (s *State) HasPayloads() bool {
	return s.content.PayloadForm() != record.PayloadsNone || slices.ContainsFunc(s.runs, func(r run) bool { return anyPayload(r.changes) })
}

// Each visits the elements as of ts in order, with their payloads.
func (s *State) Each(ts graph.Timestamp, fn func(record.Element) bool) {
	if len(s.runs) == 0 {
		s.content.Each(fn)
		return
	}
	s.eachMerged(ts, fn) // a separate function, because its loop would move fn to the heap
}

// eachMerged is Each for a list with changes.
func (s *State) eachMerged(ts graph.Timestamp, fn func(record.Element) bool) {
	for u := range s.Set(ts).All() {
		payload, _ := s.Find(uint64(u), ts)
		if !fn(record.Element{ID: uint64(u), Payload: payload}) {
			return
		}
	}
}

// ApplyChanges returns c after the given changes, all of which are at or below ts.
func ApplyChanges(c *record.Content, changes []Change, ts graph.Timestamp) record.Content {
	st := NewState(*c, 0)
	st.runs = []run{{changes, 0, ts}}
	return st.Content(ts)
}

// Push returns s with a newer record added. It keeps the states that readers at or above oldest need, but at most maxOlder older ones.
func (s *State) Push(r *record.Record, ts, oldest graph.Timestamp) *State {
	if r.Complete {
		next := NewState(r.Added, ts)
		if ts > oldest {
			next.older = s.trimTo(oldest, maxOlder)
		}
		return next
	}
	if s.ops > 0 && s.Last <= oldest && s.content.Len()+s.ops <= foldSmall {
		s = s.fold(oldest)
	}
	added := runOf(r, ts)
	n := s.Elements
	for i := range added.changes {
		_, found := s.Find(added.changes[i].ID, MaxTimestamp)
		if found == added.changes[i].deleted() {
			if found {
				n--
			} else {
				n++
			}
		}
	}
	next := &State{
		From: s.From, Last: ts, content: s.content, runs: pushRun(s.runs, added), ops: s.ops + len(added.changes), Elements: n,
		ContentBytes: s.ContentBytes + r.Added.PayloadBytes(),
	}
	if s.From > oldest {
		next.older = s.older.trimTo(oldest, maxOlder)
	}
	if next.ops > foldOps && next.ops > next.content.Len()/foldShare {
		return next.fold(oldest)
	}
	return next
}

// fold returns a state that contains the newest content of s and no runs. It links to s if a reader at or above oldest may need
// older versions.
func (s *State) fold(oldest graph.Timestamp) *State {
	next := NewState(s.Content(s.Last), s.Last)
	if s.Last > oldest {
		next.older = s.trimTo(oldest, maxOlder)
	}
	return next
}

// Compact returns s without runs if its last change is at or below ts. Otherwise it folds the runs into the content if they contain many
// changes.
func (s *State) Compact(oldest, ts graph.Timestamp) *State {
	switch {
	case s.ops > 0 && s.Last <= ts:
		return NewState(s.Content(s.Last), s.Last)
	case s.ops > foldOps && s.ops > s.content.Len()/foldShare:
		return s.fold(oldest)
	}
	return s
}

// Settled returns s without the versions that only readers below ts need. It returns nil if the others need more than one version.
func (s *State) Settled(ts graph.Timestamp) *State {
	switch {
	case len(s.runs) == 0 && s.older == nil:
		return s
	case s.Last > ts:
		return nil
	}
	return NewState(s.Content(s.Last), s.Last)
}

// Base returns the content of the list at From, without the later changes. The caller must not modify it.
func (s *State) Base() *record.Content { return &s.content }

// trimTo returns s without the older states that no reader at or above oldest needs. It keeps at most depth states.
func (s *State) trimTo(oldest graph.Timestamp, depth int) *State {
	if s == nil || depth == 0 {
		return nil
	}
	var prev *State
	if s.From > oldest {
		prev = s.older.trimTo(oldest, depth-1)
	}
	if prev == s.older {
		return s
	}
	return &State{
		From: s.From, Last: s.Last, content: s.content, runs: s.runs, ops: s.ops, Elements: s.Elements, ContentBytes: s.ContentBytes, older: prev,
	}
}

// At returns the state for a reader at ts, or nil if s has no version that old.
func (s *State) At(ts graph.Timestamp) *State {
	for s != nil && s.From > ts {
		s = s.older
	}
	return s
}

// Find returns the payload of an element as of ts and reports whether the list contains it. ts must not be below From.
func (s *State) Find(id uint64, ts graph.Timestamp) (payload []byte, ok bool) {
	for i := len(s.runs) - 1; i >= 0; i-- {
		if o, ok := s.runs[i].find(id, ts); ok {
			return o.payload, !o.deleted()
		}
	}
	return s.content.Get(id)
}

// Set returns the elements as of ts.
func (s *State) Set(ts graph.Timestamp) uidset.Set {
	if len(s.runs) == 0 {
		return s.content.Set()
	}
	if ts < s.Last {
		return applyOps(s.content.Set(), visible(s.runs, ts))
	}
	if m := s.memo.Load(); m != nil {
		return *m
	}
	m := applyOps(s.content.Set(), visible(s.runs, ts))
	s.memo.Store(&m)
	return m
}

// AppendAfter appends the first n elements above after, as of ts. Unlike Set, it does not copy the other elements.
func (s *State) AppendAfter(dst []graph.UID, ts graph.Timestamp, after graph.UID, n int) []graph.UID {
	if len(s.runs) == 0 {
		return s.content.Set().AppendAfter(dst, after, n)
	}
	for end, size := len(dst)+n, n; len(dst) < end && after < math.MaxUint64; size *= 2 { // repeats if elements were deleted
		base, through := s.content.Set().AppendAfter(nil, after, size), graph.UID(math.MaxUint64)
		if len(base) == size {
			through = base[size-1]
		}
		changes := visible(within(s.runs, uint64(after), uint64(through)), ts)
		dst, after = applyOps(uidset.OfSlice(base), changes).AppendAfter(dst, after, end-len(dst)), through
	}
	return dst
}

// Len returns the number of elements as of ts.
func (s *State) Len(ts graph.Timestamp) int {
	n := s.Elements
	if ts >= s.Last {
		return n
	}
	first := sort.Search(len(s.runs), func(i int) bool { return s.runs[i].max > ts })
	for _, o := range visible(s.runs[first:], MaxTimestamp) {
		if o.ts() <= ts {
			continue
		}
		switch _, found := s.Find(o.ID, ts); {
		case found && o.deleted():
			n++
		case !found && !o.deleted():
			n--
		}
	}
	return n
}

// Content returns the elements with their payloads as of ts.
func (s *State) Content(ts graph.Timestamp) record.Content {
	changes := visible(s.runs, ts)
	if len(changes) == 0 {
		return s.content
	}
	if s.content.PayloadForm() == record.PayloadsNone && !anyPayload(changes) {
		return record.Content{IDs: applyOps(s.content.IDs, changes)}
	}
	elems := make([]record.Element, 0, s.content.Len()+len(changes))
	s.content.Each(func(e record.Element) bool {
		for len(changes) > 0 && changes[0].ID < e.ID {
			elems = appendSet(elems, &changes[0])
			changes = changes[1:]
		}
		if len(changes) > 0 && changes[0].ID == e.ID {
			elems = appendSet(elems, &changes[0])
			changes = changes[1:]
			return true
		}
		elems = append(elems, e)
		return true
	})
	for i := range changes {
		elems = appendSet(elems, &changes[i])
	}
	return record.NewContent(elems)
}

func appendSet(elems []record.Element, o *Change) []record.Element {
	if o.deleted() {
		return elems
	}
	return append(elems, record.Element{ID: o.ID, Payload: o.payload})
}

func anyPayload(ops []Change) bool {
	for i := range ops {
		if ops[i].payload != nil {
			return true
		}
	}
	return false
}

// applyOps applies changes to a set of elements. ops contains at most one change per element.
func applyOps(base uidset.Set, ops []Change) uidset.Set {
	if len(ops) == 0 {
		return base
	}
	var sets, dels []graph.UID
	for i := range ops {
		if ops[i].deleted() {
			dels = append(dels, graph.UID(ops[i].ID))
		} else {
			sets = append(sets, graph.UID(ops[i].ID))
		}
	}
	return uidset.Or(uidset.AndNot(base, uidset.FromSorted(dels)), uidset.FromSorted(sets))
}

// Bytes returns the approximate memory of s, including its older states.
func (s *State) Bytes() int {
	n := 0
	for ; s != nil; s = s.older {
		n += 200 + s.ContentBytes + 40*s.ops
		if s.ops > 0 && s.content.Payloads == nil {
			n += s.ContentBytes // memory of memo, which may be built later
		}
		n += 40 * len(s.runs)
	}
	return n
}
