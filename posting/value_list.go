package posting

import (
	"slices"
	"sync"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/record"
	"dragg/schema"
)

// Identity returns the number that identifies a value in the list predicate p: the fingerprint of the value in the type of p. It is the
// id under which the value is stored, unless it was written when p had a single value or another type.
func Identity(p *schema.Predicate, v types.Value) uint64 {
	return types.Fingerprint(inTypeOf(p, v))
}

// inTypeOf returns a stored value as queries return it. It returns v if the value does not convert.
func inTypeOf(p *schema.Predicate, v types.Value) types.Value {
	if v.Type() == p.Type || p.Type == types.Password {
		return v
	}
	if converted, err := types.Convert(v, p.Type); err == nil {
		return converted
	}
	return v
}

// isFormer reports whether a value of the list predicate p is stored as an earlier definition of p required it.
func isFormer(p *schema.Predicate, v *record.Posting) bool {
	return v.Value.Type() != p.Type || v.ValueID != types.Fingerprint(v.Value)
}

// SortValues sorts the values of a graph node in the list predicate p by their identity. The order then does not depend on the definitions
// under which they were written. The values must be in the order of their ids.
func SortValues(p *schema.Predicate, values []record.Posting) {
	if len(values) < 2 || !slices.ContainsFunc(values, func(v record.Posting) bool { return isFormer(p, &v) }) {
		return
	}
	byIdentity := make(map[uint64][]record.Posting, len(values))
	identities := make([]uint64, 0, len(values))
	for _, v := range values {
		id := Identity(p, v.Value)
		byIdentity[id], identities = append(byIdentity[id], v), append(identities, id)
	}
	slices.Sort(identities)
	values = values[:0]
	for _, id := range slices.Compact(identities) {
		values = append(values, byIdentity[id]...)
	}
}

// valueList finds the values of a graph node in a list predicate by their identity. A change of the definition does not rewrite the
// values, so their ids may be those of any earlier definition.
type valueList struct {
	p      *schema.Predicate
	list   List
	former map[uint64][]record.Posting // values for which isFormer is true, by their identity
}

// readValueList reads the values of a data key of the current predicate.
func (d *Deriver) readValueList(key []byte) (valueList, error) {
	l, err := d.v.ListIfStored(key)
	if err != nil {
		return valueList{}, err
	}
	values := valueList{p: d.p, list: l}
	// In a snapshot from before the definition, later commits may still add values of the earlier definition.
	memoize := l.Len() >= minMemoizedValues && d.DefinedTs != 0 && d.v.ts >= d.DefinedTs
	if memoize && d.v.s.plainLists.has(d.p, key, d.v.ts) {
		return values, nil
	}
	for v, err := range l.Postings() {
		if err != nil {
			return valueList{}, err
		}
		if isFormer(d.p, &v) {
			if values.former == nil {
				values.former = map[uint64][]record.Posting{}
			}
			id := Identity(d.p, v.Value)
			values.former[id] = append(values.former[id], v)
		}
	}
	if memoize && values.former == nil && l.ownChanges == nil {
		d.v.s.plainLists.add(d.p, key, d.v.ts)
	}
	return values, nil
}

// find returns the stored values with an identity. There are several only if an earlier version of the program has stored the value again.
// free is an id under which the value can be stored without replacing another one.
func (l valueList) find(identity uint64) (found []record.Posting, free uint64, err error) {
	found = l.former[identity]
	for free = identity; ; free++ {
		v, ok, err := l.list.Get(free)
		if err != nil {
			return nil, 0, err
		}
		if ok && Identity(l.p, v.Value) != identity {
			continue
		}
		if ok && !slices.ContainsFunc(found, func(o record.Posting) bool { return o.ValueID == free }) {
			found = append(slices.Clip(found), v)
		}
		return found, free, nil
	}
}

// appendEdits appends the edits after which the value with an identity is stored once, as set specifies it. If set is nil, they delete the
// value.
func (l valueList) appendEdits(es edits, identity uint64, set *graph.Edge) (edits, error) {
	found, id, err := l.find(identity)
	if err != nil {
		return es, err
	}
	if set != nil && len(found) > 0 && found[0].ValueID == record.Untagged {
		id = record.Untagged // so that the change stream shows no removal if the former single value is set again
	}
	last := edit{valueID: id, set: set}
	for i := range found {
		if found[i].ValueID == id {
			last.old = &found[i]
		} else {
			es = append(es, edit{valueID: found[i].ValueID, old: &found[i]})
		}
	}
	return append(es, last), nil
}

const (
	minMemoizedValues = 256  // length from which a list is added to plainLists
	maxPlainLists     = 4096 // maximum number of lists in plainLists
)

// plainLists remembers long lists in which the id of each value is its identity, so that a write need not decode all values. Writes keep
// this property until the definition changes.
type plainLists struct {
	mu    sync.Mutex
	since map[plainList]graph.Timestamp // timestamp from which a list has the property; guarded by mu
}

// plainList is a data key under one definition of its predicate.
type plainList struct {
	p   *schema.Predicate
	key string
}

func (m *plainLists) has(p *schema.Predicate, key []byte, ts graph.Timestamp) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	since, ok := m.since[plainList{p, string(key)}]
	return ok && since <= ts
}

func (m *plainLists) add(p *schema.Predicate, key []byte, ts graph.Timestamp) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.since == nil || len(m.since) >= maxPlainLists {
		m.since = map[plainList]graph.Timestamp{}
	}
	m.since[plainList{p, string(key)}] = ts
}
