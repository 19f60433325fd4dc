package posting

import (
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/schema/tok"
)

// edit is the change that a mutation makes to one value of a graph node. valueID identifies the value; see record.Posting.
type edit struct {
	valueID uint64
	old     *record.Posting // the previous value, if it was read
	set     *graph.Edge     // the new value, or nil to delete the value
}

// edits contains the edits of one graph node's values. Each value has at most one edit.
type edits []edit

func (es *edits) edit(valueID uint64) *edit {
	for i := range *es {
		if (*es)[i].valueID == valueID {
			return &(*es)[i]
		}
	}
	*es = append(*es, edit{valueID: valueID})
	return &(*es)[len(*es)-1]
}

func (es edits) has(valueID uint64) bool {
	return slices.ContainsFunc(es, func(e edit) bool { return e.valueID == valueID })
}

// deriveScalar derives the changes of a graph node's values, at most one per language. Without an index, a set does not read the
// store.
func (d *Deriver) deriveScalar(edges []graph.Edge) error {
	subject := edges[0].Subject
	key := d.dataKey(subject)
	d.addConflict(onSubject, subject, 0, nil)
	readsOld := len(d.p.Index) > 0
	// Other sites must know which languages were deleted, because a value in one of these languages may have been added there in
	// the meantime. They must also know of the deletion of a value that does not exist at this site, because the value may still
	// arrive.
	listsDeleted := d.Site != 0 && d.p.Lang
	for i := range edges {
		readsOld = readsOld || edges[i].Op == graph.Delete || edges[i].Op == graph.DeleteAll && listsDeleted
	}
	var old []record.Posting
	if readsOld {
		l, err := d.v.ListIfStored(key)
		if err != nil {
			return err
		}
		if old, err = l.AppendValues(nil); err != nil {
			return err
		}
	}
	es := d.edits[:0]
	replacesAll := d.scalarEdits(&es, edges, old)
	d.edits = es
	for i := range old {
		if replacesAll || es.has(old[i].ValueID) {
			es.edit(old[i].ValueID).old = &old[i]
		}
	}
	if replacesAll && listsDeleted {
		replacesAll = false
		es.edit(record.Untagged)
	}
	if len(es) == 0 && (readsOld && d.Site == 0 || !replacesAll) {
		return nil
	}
	if replacesAll {
		d.out.add(key, clearAll, 0, nil)
	}
	for _, e := range es {
		switch {
		case e.set == nil && e.old == nil && readsOld && d.Site == 0: // there is nothing to delete
		case e.set != nil:
			d.out.add(key, setElement, e.valueID, d.encodeValue(e.set))
		case !replacesAll:
			d.out.add(key, delElement, e.valueID, nil)
		}
		if err := d.scalarIndex(subject, e); err != nil {
			return err
		}
	}
	return nil
}

// scalarEdits adds the edits that edges make to the values of a scalar. replacesAll reports that no value remains except those that
// the edits set.
func (d *Deriver) scalarEdits(es *edits, edges []graph.Edge, old []record.Posting) (replacesAll bool) {
	for i := range edges {
		e := &edges[i]
		valueID := record.LangValueID(e.Lang)
		switch {
		case e.Op == graph.DeleteAll && e.Lang == "":
			replacesAll = true
		case e.Op == graph.DeleteAll:
			es.edit(valueID).set = nil
		case e.Op == graph.Delete:
			for j := range old {
				if old[j].ValueID == valueID && types.Equal(inTypeOf(d.p, old[j].Value), inTypeOf(d.p, e.Value)) {
					es.edit(valueID).old = &old[j]
				}
			}
		}
	}
	// Without languages, a graph node has at most one value. Its versions are then complete and need no rollup.
	isOnlyValue := !d.p.Lang && !slices.ContainsFunc(edges, func(e graph.Edge) bool { return e.Lang != "" }) &&
		!slices.ContainsFunc(old, func(p record.Posting) bool { return p.Lang != "" })
	for i := range edges {
		if edges[i].Op == graph.Set {
			es.edit(record.LangValueID(edges[i].Lang)).set = &edges[i]
		}
	}
	return replacesAll || isOnlyValue && len(*es) > 0
}

// scalarIndex moves a graph node from the index lists of the old value's tokens to those of the new value's tokens. Index keys
// contain the language, so values in different languages share no index lists.
func (d *Deriver) scalarIndex(subject graph.UID, e edit) error {
	for _, t := range d.p.Index {
		var oldTokens, newTokens []string
		lang := ""
		if e.old != nil {
			lang = e.old.Lang
			if tokens, err := tokensOf(nil, t, e.old.Value, lang); err == nil { // otherwise the value was not indexed
				oldTokens = tokens
			}
		}
		if e.set != nil {
			lang = e.set.Lang
			var err error
			if newTokens, err = d.newTokens(nil, t, e.set); err != nil {
				return err
			}
		}
		for _, token := range oldTokens {
			d.addTokenConflicts(t, lang, token, subject)
			if !slices.Contains(newTokens, token) {
				d.changeIndex(t, lang, token, delElement, subject)
			}
		}
		for _, token := range newTokens {
			d.addTokenConflicts(t, lang, token, subject)
			if !slices.Contains(oldTokens, token) {
				d.changeIndex(t, lang, token, setElement, subject)
			}
		}
	}
	return nil
}

// deriveValueList derives the changes of a graph node's values in a list predicate.
func (d *Deriver) deriveValueList(edges []graph.Edge) error {
	subject := edges[0].Subject
	key := d.dataKey(subject)
	values := valueList{p: d.p}
	// The definitions of built-in predicates never change, so adding a type to a graph node need not read the store.
	if !schema.IsReserved(d.p.Name.Name) || slices.ContainsFunc(edges, func(e graph.Edge) bool { return e.Op != graph.Set }) {
		var err error
		if values, err = d.readValueList(key); err != nil {
			return err
		}
	}
	writes, err := d.effects(edges, values.list)
	if err != nil {
		return err
	}
	es := d.edits[:0]
	for _, w := range writes {
		d.addConflict(onElement, subject, w.identity, nil)
		if es, err = values.appendEdits(es, w.identity, w.set); err != nil {
			return err
		}
		if last := &es[len(es)-1]; last.old == nil && w.deleted != nil {
			last.old = &record.Posting{Value: w.deleted.Value} // a concurrent transaction may add the value and its tokens
		}
	}
	d.edits = es
	for i := range es {
		if e := &es[i]; e.set != nil {
			d.out.add(key, setElement, e.valueID, d.encodeValue(e.set))
		} else {
			d.out.add(key, delElement, e.valueID, nil)
		}
	}
	return d.listIndex(subject, es, values.list)
}

// valueEffect is the effect of a mutation on one value of a list. If set is nil, the value is deleted.
type valueEffect struct {
	identity     uint64
	set, deleted *graph.Edge
}

// effects returns the effect of edges on each value of a list. Deleting all values deletes the values of the snapshot one by one, so
// that concurrently added values and their index entries stay.
func (d *Deriver) effects(edges []graph.Edge, old List) ([]valueEffect, error) {
	index := make(map[uint64]int, len(edges))
	var writes []valueEffect
	writeOf := func(v types.Value) *valueEffect {
		identity := Identity(d.p, v)
		i, ok := index[identity]
		if !ok {
			i, writes = len(writes), append(writes, valueEffect{identity: identity})
			index[identity] = i
		}
		return &writes[i]
	}
	if slices.ContainsFunc(edges, func(e graph.Edge) bool { return e.Op == graph.DeleteAll && e.Lang == "" }) {
		for v, err := range old.Postings() {
			if err != nil {
				return nil, err
			}
			writeOf(v.Value)
		}
	}
	for i := range edges {
		switch e := &edges[i]; e.Op {
		case graph.Set:
			writeOf(e.Value).set = e
		case graph.Delete:
			writeOf(e.Value).deleted = e
		case graph.DeleteAll:
		}
	}
	return writes, nil
}

// listIndex adds the tokens of new values, and removes the tokens of removed values unless a remaining value has them too. stored is the
// list before the edits.
func (d *Deriver) listIndex(subject graph.UID, es edits, stored List) (err error) {
	var old []record.Posting
	removes := slices.ContainsFunc(es, func(e edit) bool { return e.set == nil && e.old != nil })
	if removes && slices.ContainsFunc(d.p.Index, tok.Tokenizer.Lossy) {
		if old, err = stored.AppendValues(nil); err != nil {
			return err
		}
	}
	for _, t := range d.p.Index {
		var needed map[string]bool
		if removes && t.Lossy() {
			needed = d.neededTokens(t, es, old)
		}
		for i := range es {
			kind := setElement
			switch e := &es[i]; {
			case e.set != nil:
				if d.tokens, err = d.newTokens(d.tokens[:0], t, e.set); err != nil {
					return err
				}
			case e.old != nil:
				kind = delElement
				if d.tokens, err = tokensOf(d.tokens[:0], t, e.old.Value, ""); err != nil {
					continue // the value was not indexed
				}
			default:
				continue
			}
			for _, token := range d.tokens {
				d.addTokenConflicts(t, "", token, subject)
				if kind == setElement || !needed[token] {
					d.changeIndex(t, "", token, kind, subject)
				}
			}
		}
	}
	return nil
}

// neededTokens returns the tokens of the values that remain after the edits.
func (d *Deriver) neededTokens(t tok.Tokenizer, es edits, old []record.Posting) map[string]bool {
	edited := make(map[uint64]bool, len(es))
	needed := make(map[string]bool)
	need := func(v types.Value) {
		tokens, err := tokensOf(d.tokens[:0], t, v, "")
		if d.tokens = tokens; err != nil {
			return // the value is not indexed
		}
		for _, token := range tokens {
			needed[token] = true
		}
	}
	for i := range es {
		edited[es[i].valueID] = true
		if es[i].set != nil {
			need(es[i].set.Value)
		}
	}
	for i := range old {
		if !edited[old[i].ValueID] {
			need(old[i].Value)
		}
	}
	return needed
}
