package shard

import (
	"slices"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/schema/tok"
)

// withMarks returns w with the marks of its changes.
func (st *State) withMarks(w WriteSet) WriteSet {
	if w.changes != nil {
		w.Marks, w.changes = st.marksOf(w.changes), nil
	}
	return w
}

// marksOf returns the marks of the data that pending changes write. It must include every change that alters the result of a task with
// the marks of package readset.
func (st *State) marksOf(changes *posting.Pending) mark.Set {
	marks := make(mark.Set, 0, min(changes.Len()+1, mark.MaxSet))
	var w tabletMarker
	for key, rec := range changes.All() {
		if inc := keys.IncarnationOf(key); w.t == nil || w.t.incarnation() != inc {
			t := st.byIncarnation[inc]
			if t == nil { // Zero will refuse the epoch
				return mark.Set{uint64(mark.Everything)}
			}
			name := graph.Predicate{Namespace: t.def.Name.Namespace, Name: schema.PredicateOf(t.def.Name.Name)}
			w = tabletMarker{t: t, whole: mark.Of(name), newEdges: mark.NewEdges(name.Namespace), anyField: mark.Of(mark.AnyField(name.Namespace))}
		}
		w.add(&marks, key, rec)
	}
	if len(marks) > mark.MaxSet {
		marks.Compact()
	}
	return marks
}

// tabletMarker marks the changes of one tablet.
type tabletMarker struct {
	t               *tablet
	whole, newEdges mark.Mark
	anyField        mark.Mark
	nodes           int // number of marked graph nodes
	keys, edges     int // numbers of marked keys and new edges; above mark.MaxSet, the whole predicate is marked
}

func (w *tabletMarker) add(marks *mark.Set, key, rec []byte) {
	switch keys.KindOf(key) {
	case keys.KindData:
		addPart(marks, w.whole.Node(keys.UID(key)), &w.keys)
		addPart(marks, w.anyField.Node(keys.UID(key)), &w.nodes)
		if w.t.def.IsUID() && w.edges <= mark.MaxSet {
			w.addEdges(marks, keys.UID(key), rec)
		}
	case keys.KindReverse:
		addPart(marks, w.whole.Reverse(keys.UID(key)), &w.keys)
	default:
		k, err := keys.Parse(key)
		if err != nil {
			marks.Add(w.whole)
		} else if slices.ContainsFunc(w.t.def.Index, func(t tok.Tokenizer) bool { return t.ID() == k.Tokenizer && !t.Lossy() }) {
			addPart(marks, w.whole.Token(k.Token), &w.keys) // a search in another index reads the whole predicate
		}
	}
}

// addEdges marks the targets of the edges that a record adds to a subject. A further relationship leads to the subject of its edge in
// the second companion.
func (w *tabletMarker) addEdges(marks *mark.Set, subject graph.UID, rec []byte) {
	r, err := record.Decode(rec)
	if err != nil {
		marks.Add(w.newEdges)
		return
	}
	isIncoming := schema.IsToCompanion(w.t.def.Name.Name)
	r.Added.Each(func(e record.Element) bool {
		if isIncoming {
			addPart(marks, w.newEdges.Reverse(subject), &w.edges)
			return false
		}
		addPart(marks, w.newEdges.Reverse(graph.UID(e.ID)), &w.edges)
		return w.edges <= mark.MaxSet
	})
}

// addPart adds a mark, or that of its predicate if count marks are too many.
func addPart(marks *mark.Set, m mark.Mark, count *int) {
	switch *count++; {
	case *count <= mark.MaxSet:
		marks.Add(m)
	case *count == mark.MaxSet+1:
		marks.Add(m.Predicate())
	}
}
