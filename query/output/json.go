package output

import (
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
)

// AppendJSON appends the data as one JSON object, which is the value of "data" in an HTTP response and the whole content of a
// gRPC response. The error is a *fault.LimitError or comes from Options.ReserveBytes. The appended text is then incomplete.
func (a *Data) AppendJSON(dst []byte, opts Options) ([]byte, error) {
	if a.Schema != nil {
		return append(dst, a.Schema...), nil
	}
	e := &encoder{buf: slices.Grow(dst, minBufferBytes), opts: opts.withDefaults()}
	e.limit = len(dst) + e.opts.MaxBytes
	e.byte('{')
	for i := range a.Blocks {
		e.block(&a.Blocks[i])
		if e.err != nil {
			return dst, e.err
		}
	}
	if len(a.Paths) > 0 {
		e.key("_path_")
		e.paths(a.Paths)
	}
	e.byte('}')
	return e.buf, e.err
}

// minBufferBytes is the initial capacity of the buffer, so that small responses need no further allocation.
const minBufferBytes = 256

// encoder writes JSON. After an error, its output is invalid.
type encoder struct {
	objectCount   int // number of objects; determines when ReserveBytes is called
	reservedBytes int // size in the last call of ReserveBytes
	buf           []byte
	limit         int
	opts          Options
	err           error
	// ancestors contains the uids from the root to the current object if the block has @ignorereflex.
	ancestors []graph.UID
	reflex    bool
}

func (e *encoder) byte(c byte) { e.buf = append(e.buf, c) }

// sep appends a comma, except after an opening bracket.
func (e *encoder) sep() {
	if c := e.buf[len(e.buf)-1]; c != '{' && c != '[' {
		e.buf = append(e.buf, ',')
	}
}

// key appends a comma if needed, the key and a colon.
func (e *encoder) key(k string) {
	e.sep()
	e.buf = append(types.AppendQuoted(e.buf, k), ':')
}

// suffixKey appends the key k@lang or k|facet.
func (e *encoder) suffixKey(k string, separator byte, suffix string) {
	e.sep()
	e.buf = types.AppendQuoted(e.buf, k)
	e.buf = append(e.buf[:len(e.buf)-1], separator)
	end := len(e.buf)
	e.buf = types.AppendQuoted(e.buf, suffix)
	e.buf = append(e.buf[:end], e.buf[end+1:]...) // remove the opening quote of the suffix
	e.byte(':')
}

func (e *encoder) uid(u graph.UID) {
	e.buf = append(e.buf, '"')
	e.buf = append(u.AppendText(e.buf), '"')
}

func (e *encoder) block(b *Block) {
	switch b.Kind {
	case Grouped:
		at := len(e.buf)
		e.key(b.Key)
		e.byte('[')
		if !e.groupObject(&b.Root, 0) {
			e.buf = e.buf[:at] // a block without groups is omitted (docs/dql-facts.md, fact 68)
			return
		}
		e.byte(']')
	case Aggregates:
		e.key(b.Key)
		e.byte('[')
		for i := range b.Root.Children {
			if c := &b.Root.Children[i]; c.Aliased || !b.Normalize {
				e.aggregate(c)
			}
		}
		e.byte(']')
	default:
		e.key(b.Key)
		e.byte('[')
		e.reflex, e.ancestors = b.IgnoreReflex, e.ancestors[:0]
		e.countObjects(&b.Root, 0, b.Normalize)
		if b.Normalize {
			e.normalized(&b.Root, 0)
		} else {
			e.objects(&b.Root, 0)
		}
		e.byte(']')
	}
}

// aggregate appends the object of one aggregate of a block without a root function. A missing value becomes null
// (docs/dql-facts.md, fact 19).
func (e *encoder) aggregate(n *Field) {
	e.sep()
	e.byte('{')
	e.key(n.Key)
	shown := false
	if from, to := n.row(0); from < to {
		e.buf, shown = types.AppendJSON(e.buf, n.Values[from])
	}
	if !shown {
		e.buf = append(e.buf, "null"...)
	}
	e.byte('}')
}

// countObjects appends an object for each count(uid) below n. The count is the number of edges in the given row, which belongs
// to one graph node. With @normalize, only counts with an alias are included.
func (e *encoder) countObjects(n *Field, row int, normalize bool) {
	for i := range n.Children {
		c := &n.Children[i]
		if c.Kind != CountUID || normalize && !c.Aliased {
			continue
		}
		count := int64(e.countShown(n, row))
		if c.Counts != nil {
			count = c.Counts[row]
		}
		e.sep()
		e.byte('{')
		e.key(c.Key)
		e.buf = strconv.AppendInt(e.buf, count, 10)
		e.byte('}')
	}
}

// objects appends the objects of one row of an edge, separated by commas.
func (e *encoder) objects(n *Field, row int) {
	if !n.hasFields() {
		return
	}
	for i := range e.shown(n, row) {
		at := len(e.buf)
		e.sep()
		if !e.object(n, i) {
			e.buf = e.buf[:at]
		}
	}
}

// hasFields reports whether the objects of an edge can have fields.
func (n *Field) hasFields() bool {
	for i := range n.Children {
		c := &n.Children[i]
		if c.Kind != CountUID {
			return true
		}
	}
	return false
}

// object appends the object of target i of an edge. It returns false if the object has no fields; the caller must then truncate
// the buffer.
func (e *encoder) object(n *Field, i int) bool {
	if !e.reflex {
		return e.wholeObject(n, i)
	}
	e.ancestors = append(e.ancestors, n.Targets[i])
	shown := e.wholeObject(n, i)
	e.ancestors = e.ancestors[:len(e.ancestors)-1]
	return shown
}

// objectsPerCheck is the number of objects between calls of Options.ReserveBytes.
const objectsPerCheck = 1024

// checkLimits sets an error if the text is too long or if ReserveBytes fails.
func (e *encoder) checkLimits() {
	e.objectCount++
	switch {
	case e.err != nil:
	case len(e.buf) > e.limit:
		e.err = fault.Limit(e.opts.MaxBytes, "the response is larger than the limit of %d bytes")
	case e.opts.ReserveBytes != nil && (cap(e.buf) != e.reservedBytes || e.objectCount%objectsPerCheck == 0):
		e.reservedBytes = cap(e.buf)
		e.err = e.opts.ReserveBytes(e.reservedBytes)
	}
}

func (e *encoder) wholeObject(n *Field, i int) bool {
	u := n.Targets[i]
	e.checkLimits()
	e.byte('{')
	at := len(e.buf)
	withUID := e.fields(n.Children, int(n.Index[i]), u)
	if len(e.buf) == at || e.err != nil {
		return false
	}
	if n.Facets != nil {
		e.facets(n, n.Facets[i])
	}
	if e.opts.Debug && !withUID {
		e.key("uid")
		e.uid(u)
	}
	e.byte('}')
	return true
}

// fields appends the fields of one object and reports whether they include the uid.
func (e *encoder) fields(children []Field, row int, u graph.UID) (withUID bool) {
	for i := range children {
		c := &children[i]
		switch c.Kind {
		case UID:
			e.key(c.Key)
			e.uid(u)
			withUID = withUID || c.Key == "uid"
		case Scalar:
			e.scalar(c, row)
		case Count:
			e.key(c.Key)
			e.buf = strconv.AppendInt(e.buf, c.Counts[row], 10)
		case Edge:
			e.edge(c, row)
		case Groups:
			at := len(e.buf)
			e.key(c.Key)
			e.byte('[')
			if !e.groupObject(c, row) {
				e.buf = e.buf[:at]
				continue
			}
			e.byte(']')
		}
	}
	return withUID
}

// edge appends the field of a uid predicate: an array of objects, or one object for a predicate with a single edge
// (docs/dql-facts.md, facts 8 and 9).
func (e *encoder) edge(n *Field, row int) {
	isEmpty := e.countShown(n, row) == 0
	if isEmpty && n.Groups == nil {
		return
	}
	at := len(e.buf)
	e.key(n.Key)
	start := len(e.buf)
	single := !n.List && !n.Normalize && !n.hasCountUID() && n.Groups == nil
	if !single {
		e.byte('[')
		start++
	}
	if n.GroupsFirst {
		e.groupObject(n, row)
	}
	switch {
	case n.Normalize:
		e.normalized(n, row)
	case single:
		for i := range e.shown(n, row) {
			if e.object(n, i) {
				break
			}
			e.buf = e.buf[:start]
		}
	default:
		e.objects(n, row)
	}
	if !isEmpty {
		e.countObjects(n, row, n.Normalize)
	}
	if !n.GroupsFirst {
		e.groupObject(n, row)
	}
	if len(e.buf) == start {
		e.buf = e.buf[:at]
		return
	}
	if !single {
		e.byte(']')
	}
}

// hasCountUID reports whether the field contains count(uid).
func (n *Field) hasCountUID() bool {
	for i := range n.Children {
		c := &n.Children[i]
		if c.Kind == CountUID {
			return true
		}
	}
	return false
}

// scalar appends one value field with its facets.
func (e *encoder) scalar(n *Field, row int) {
	from, to := n.row(row)
	if from == to {
		return
	}
	if n.Langs != nil {
		e.languages(n, from, to)
		return
	}
	at := len(e.buf)
	e.key(n.Key)
	if !n.List {
		if !e.storedValue(n, n.Values[from]) {
			e.buf = e.buf[:at]
			return
		}
		if n.Facets != nil {
			e.facets(n, n.Facets[from])
		}
		return
	}
	if !e.values(n, from, to) {
		e.buf = e.buf[:at]
		return
	}
	if n.Facets != nil {
		e.listFacets(n, from, to)
	}
}

// values appends an array of the values [from, to) that JSON can represent. If there are none, it appends nothing and returns
// false.
func (e *encoder) values(n *Field, from, to int) bool {
	start := len(e.buf)
	e.byte('[')
	for i := from; i < to; i++ {
		at := len(e.buf)
		e.sep()
		if !e.storedValue(n, n.Values[i]) {
			e.buf = e.buf[:at]
		}
	}
	if len(e.buf) == start+1 {
		e.buf = e.buf[:start]
		return false
	}
	e.byte(']')
	return true
}

// languages appends a value field with one key per language (docs/dql-facts.md, fact 21).
func (e *encoder) languages(n *Field, from, to int) {
	for i := from; i < to; i++ {
		at, shown := len(e.buf), false
		if n.Langs[i] == "" {
			e.key(n.Key)
		} else {
			e.suffixKey(n.Key, '@', n.Langs[i])
		}
		if e.buf, shown = types.AppendJSON(e.buf, n.Values[i]); !shown {
			e.buf = e.buf[:at]
			continue
		}
		if n.Facets != nil {
			key := n.Key
			if n.Langs[i] != "" {
				key += "@" + n.Langs[i]
			}
			e.facetsOf(key, n.FacetKeys, n.Facets[i])
		}
	}
}

// groupObject appends {"@groupby":[...]} for one row. It returns false if there are no groups.
func (e *encoder) groupObject(n *Field, row int) bool {
	if row >= len(n.Groups) || len(n.Groups[row]) == 0 {
		return false
	}
	e.sep()
	e.byte('{')
	e.key("@groupby")
	e.byte('[')
	for _, g := range n.Groups[row] {
		e.sep()
		e.byte('{')
		for _, m := range g.Members {
			at, shown := len(e.buf), false
			e.key(m.Key)
			if e.buf, shown = types.AppendJSON(e.buf, finiteOrText(m.Value)); !shown {
				e.buf = e.buf[:at]
			}
		}
		e.byte('}')
		if e.checkLimits(); e.err != nil {
			return true
		}
	}
	e.byte(']')
	e.byte('}')
	return true
}
