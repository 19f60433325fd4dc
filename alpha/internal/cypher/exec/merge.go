package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Merge extends each row by the matches of a pattern, and creates the pattern if there is none.
//
// A row also matches what earlier rows have created. For a pattern with at most one relationship, these are exactly the earlier rows with
// the same values, so one search serves the whole batch. Otherwise, and if ON CREATE or ON MATCH may change what the pattern compares,
// Merge treats one row at a time.
type Merge struct {
	Pattern
	// Values are computed first. The pattern uses their variables, so that the search and the creation have the same values.
	Values []*syntax.Item
	Inputs Inputs // of Values
	Match  *Plan
	// Path is the whole pattern, with the nodes that are already bound.
	Path              *syntax.Path
	OnCreate, OnMatch []*syntax.Change
	IsRowByRow        bool
}

// merger is the state of a Merge for one batch.
type merger struct {
	*Merge
	*frame
	slots   []int
	changes []*syntax.Change // of both ON clauses
}

// merged contains the rows that result from some rows of the input.
type merged struct {
	from      []int32
	columns   []column // for merger.slots
	isCreated []bool
}

func (o *Merge) open(f *frame, out *outlet) (stage, error) {
	m := &merger{Merge: o, frame: f, slots: o.slots(), changes: slices.Concat(o.OnCreate, o.OnMatch)}
	return stage{push: func(b *batch) error {
		all := merged{columns: make([]column, len(m.slots))}
		for start := 0; start < b.n; start += f.BatchRows {
			if err := m.mergeRows(b, start, min(start+f.BatchRows, b.n), &all); err != nil {
				return status.Near(o.Path.Pos, err)
			}
		}
		return out.send(all.batch(b, m.slots))
	}}, nil
}

func (r *merged) batch(parent *batch, slots []int) *batch {
	b := &batch{n: len(r.from), parent: parent, from: r.from}
	for i, slot := range slots {
		b.set(slot, r.columns[i])
	}
	return b
}

// mergeRows merges the rows [start, end) of a batch, and adds the results to all.
func (m *merger) mergeRows(input *batch, start, end int, all *merged) error {
	b, mark := input.span(start, end), m.meter.Mark()
	isTogether := b.n == 1 || !m.IsRowByRow && !m.Inputs.isUnknown && (len(m.changes) == 0 || !m.Inputs.readsGraph(b))
	var keys *mergeKeys
	var err error
	if isTogether {
		if keys, err = m.keysOf(b); err != nil {
			return err
		}
		isTogether = b.n == 1 || keys.haveSameLabelCounts() && m.keepsPattern(b, keys)
	}
	if !isTogether {
		for row := start; row < end && err == nil; row++ {
			err = m.mergeRows(input, row, row+1, all)
		}
		return err
	}
	rows, err := m.findOrCreate(b, keys)
	if err == nil {
		err = m.applyChanges(rows.batch(b, m.slots), rows.isCreated)
	}
	if err != nil {
		return err
	}
	m.meter.ReturnTo(mark)
	bytes := len(rows.from) * (4 + value.Size*len(m.slots))
	for _, row := range rows.from {
		all.from = append(all.from, int32(start)+row)
	}
	for i, c := range rows.columns {
		all.columns[i], bytes = append(all.columns[i], c...), bytes+heapBytes(c)
	}
	return m.hold(bytes)
}

// findOrCreate returns the results of rows that depend on each other only if their keys are equal.
func (m *merger) findOrCreate(b *batch, keys *mergeKeys) (*merged, error) {
	found, err := m.search(b)
	if err != nil {
		return nil, err
	}
	var table value.Table
	var creators []int32
	var tuple []value.Value
	creatorOf := make([]int, b.n)
	for row := range b.n {
		if found[row] != nil {
			continue
		}
		tuple = keys.appendTuple(tuple[:0], row)
		number, isNew := table.Add(tuple...)
		if isNew {
			creators = append(creators, int32(row))
			m.Graph.Claim(keys.hash(row))
		}
		creatorOf[row] = number
	}
	created := b.subset(creators).view()
	if len(creators) > 0 {
		if err := m.create(created, &m.Pattern); err != nil {
			return nil, err
		}
	}
	r := &merged{columns: make([]column, len(m.slots))}
	for row, matches := range found {
		for ; len(matches) > 0; matches = matches[len(m.slots):] {
			r.from, r.isCreated = append(r.from, int32(row)), append(r.isCreated, false)
			for i := range m.slots {
				r.columns[i] = append(r.columns[i], matches[i])
			}
		}
		if found[row] == nil {
			r.from, r.isCreated = append(r.from, int32(row)), append(r.isCreated, creators[creatorOf[row]] == int32(row))
			for i, slot := range m.slots {
				r.columns[i] = append(r.columns[i], created.column(slot)[creatorOf[row]])
			}
		}
	}
	return r, nil
}

// search returns the values of the slots in all matches of each row, one match after the other.
func (m *merger) search(b *batch) ([][]value.Value, error) {
	found, bytes := make([][]value.Value, b.n), 0
	return found, m.run(m.Match, b, func(matches *batch) error {
		origins := matches.rowsIn(b)
		columns, err := m.columns(matches, m.slots)
		if err != nil {
			return err
		}
		for row := range matches.n {
			for _, c := range columns {
				found[origins.at(row)] = append(found[origins.at(row)], c.at(row))
			}
		}
		bytes += value.Size * len(columns) * matches.n
		return m.meter.CheckSize(bytes)
	})
}

func (m *merger) applyChanges(b *batch, isCreated []bool) error {
	if len(m.changes) == 0 {
		return nil
	}
	return m.eachSequence(b, m.changes, func(rows *batch, start int) error {
		var created, matched []int32
		for row := range int32(rows.n) {
			if isCreated[start+int(row)] {
				created = append(created, row)
			} else {
				matched = append(matched, row)
			}
		}
		if len(created) > 0 {
			if err := m.change(rows.subset(created), m.OnCreate); err != nil {
				return err
			}
		}
		if len(matched) == 0 {
			return nil
		}
		return m.change(rows.subset(matched), m.OnMatch)
	})
}

// keepsPattern reports whether the ON clauses certainly change nothing that the pattern compares. It may compute their values in advance.
func (m *merger) keepsPattern(b *batch, keys *mergeKeys) bool {
	for _, c := range m.changes {
		for i := range keys.elements {
			e := &keys.elements[i]
			isTarget := c.Target.Slot == e.Variable.Slot
			switch {
			case c.Labels != nil:
				if e.Labels != nil && (c.Op == syntax.RemoveLabels || !e.keepsLabels(c, isTarget)) {
					return false
				}
			case e.Properties == nil:
			case c.Key != nil && c.Key.Op == syntax.Literal && !slices.Contains(e.Properties.Keys, c.Key.Value.Str()):
			case !isTarget || !m.keepsValues(b, c, e):
				return false
			}
		}
	}
	return true
}

// keepsValues reports whether a change gives each property in the pattern of its target the value that it has there.
func (m *merger) keepsValues(b *batch, c *syntax.Change, e *mergeElement) bool {
	if c.Key != nil && c.Key.Op != syntax.Literal || InputsOf(c.Value).readsGraph(b) || !hasSlots(b, c.Value) || IsVolatile(c.Value) {
		return false
	}
	values, err := m.eval(b, c.Value)
	for row := 0; row < b.n && err == nil; row++ {
		keys, wanted := e.properties.at(row).Entries()
		for i, key := range keys {
			v, isSet := values.at(row), c.Key != nil && c.Key.Value.Str() == key
			if c.Key == nil {
				if v.Kind() != value.Map {
					return false
				}
				v, isSet = v.Get(key)
			}
			if (isSet || c.Op == syntax.ReplaceProperties) && !value.Equal(v, wanted[i]).IsTrue() {
				return false
			}
		}
	}
	return err == nil
}

func hasSlots(b *batch, e *syntax.Expr) bool {
	return !slices.ContainsFunc(e.Slots(), func(slot int) bool { return !b.has(columnName{slot: slot}) })
}

// IsVolatile reports whether an expression may have different values for the same row.
func IsVolatile(e *syntax.Expr) (found bool) {
	e.Walk(func(part *syntax.Expr) bool {
		f, ok := part.Binding.(*function.Function)
		found = found || ok && f.IsVolatile || part.Query != nil
		return !found
	})
	return found
}

// keysOf adds the columns of m.Values to a batch, and returns what the pattern compares.
func (m *merger) keysOf(b *batch) (*mergeKeys, error) {
	for _, item := range m.Values {
		c, err := m.eval(b, item.Expr)
		if err != nil {
			return nil, err
		}
		b.set(item.Variable.Slot, c)
	}
	keys := &mergeKeys{path: m.Path}
	for i, e := range m.Path.Elements() {
		element := mergeElement{Element: e}
		var err error
		if element.labels, element.properties, err = m.describe(b, &Element{Element: e}); err != nil {
			return nil, err
		}
		if !slices.Contains(m.slots, e.Variable.Slot) {
			element.bound = b.column(e.Variable.Slot)
		}
		for _, properties := range element.properties {
			err := checkMergeable(properties)
			if err == nil && i < len(m.Path.Nodes) {
				err = m.Graph.CheckFindable(properties)
			}
			if err != nil {
				return nil, status.Near(e.Variable.Pos, err)
			}
		}
		keys.elements = append(keys.elements, element)
	}
	return keys, nil
}

func checkMergeable(properties value.Value) error {
	keys, values := properties.Entries()
	for i, v := range values {
		if v.Depth() > 0 {
			if _, err := store.Stored(v); err != nil {
				return err
			}
		}
		if !value.Equal(v, v).IsTrue() {
			return status.New(status.Semantic, "MERGE cannot compare the property %.100s, because its value is %.40s: "+
				"filter such rows, or set the property with ON CREATE SET", keys[i], v)
		}
	}
	return nil
}
