package exec

import (
	"cmp"
	"math"
	"slices"

	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Sort produces a page of the rows in the order of some keys. Rows with the same keys keep their order. With a limit, it keeps only the
// rows that can be on the page.
type Sort struct {
	Keys []syntax.SortKey
	Page
	// Slots are the variables that are needed afterwards.
	Slots []int
	Fetch Fetch
}

// sorter is the state of a Sort.
type sorter struct {
	*Sort
	*frame
	start, end int // the page

	// rows has the keys and then the slots of each row, one row after the other.
	rows    []value.Value
	origins []int32
	bytes   int // held for rows
	// trimAt is the number of rows at which those after the page are removed.
	trimAt int
	// firstKeys has the lowest values of the first key so far: at least end, at most twice as many. cutoff is the highest of them.
	firstKeys []value.Value
	cutoff    value.Value
	hasCutoff bool
}

// minTrimmedRows is the least number of rows for which removing some is worth a sort.
const minTrimmedRows = 256

func (o *Sort) open(f *frame, out *outlet) (_ stage, err error) {
	f.satisfied = nil
	s := &sorter{Sort: o, frame: f, trimAt: math.MaxInt}
	s.start, s.end, err = o.bounds(f.Execution)
	if s.end < math.MaxInt32 {
		s.trimAt = max(2*s.end, minTrimmedRows)
	}
	return stage{push: s.push, finish: func() error { return s.finish(out) }}, err
}

func (s *sorter) width() int { return len(s.Keys) + len(s.Slots) }

func (s *sorter) push(b *batch) (err error) {
	if s.end == 0 {
		return s.frame
	}
	columns := make([]column, s.width())
	if s.outer.n == 1 && s.end < math.MaxInt32 && (s.hasCutoff || b.n > 4*s.end) {
		if b, columns[0], err = s.candidates(b); err != nil || b.n == 0 {
			return err
		}
	}
	if err := s.fetch(b, s.Fetch.names); err != nil {
		return err
	}
	bytes := b.n * (4 + value.Size*len(columns))
	for i := range columns {
		if i >= len(s.Keys) {
			columns[i], err = s.column(b, columnName{slot: s.Slots[i-len(s.Keys)]})
		} else if columns[i] == nil {
			columns[i], err = s.eval(b, s.Keys[i].Expr)
		}
		if err != nil {
			return err
		}
		bytes += heapBytes(columns[i])
	}
	if err := s.hold(bytes); err != nil {
		return err
	}
	s.bytes += bytes
	s.rows, s.origins = slices.Grow(s.rows, b.n*len(columns)), slices.Grow(s.origins, b.n)
	origins := s.frame.origins(b)
	for row := range b.n {
		s.origins = append(s.origins, int32(origins.at(row)))
		for _, c := range columns {
			s.rows = append(s.rows, c.at(row))
		}
	}
	if len(s.origins) < s.trimAt {
		return nil
	}
	return s.trim()
}

// candidates returns the rows that can be on the page according to the first key, with this key. The other keys of most rows are then
// never read.
func (s *sorter) candidates(b *batch) (*batch, column, error) {
	keys, err := s.eval(b, s.Keys[0].Expr)
	if err != nil || len(keys) < b.n {
		return b, keys, err
	}
	sign := 1
	if s.Keys[0].IsDescending {
		sign = -1
	}
	compare := func(a, b value.Value) int {
		if s.ctx.Err() != nil { // a comparison of long lists takes long
			return 0
		}
		return sign * value.Order(a, b)
	}
	tighten := func() {
		slices.SortFunc(s.firstKeys, compare)
		s.firstKeys = s.firstKeys[:s.end]
		s.cutoff, s.hasCutoff = s.firstKeys[s.end-1], true
	}
	var rows []int32
	for row, v := range keys {
		order := -1
		if s.hasCutoff {
			order = compare(v, s.cutoff)
		}
		if order <= 0 {
			rows = append(rows, int32(row))
		}
		if order < 0 {
			s.firstKeys = append(s.firstKeys, v)
		}
		if len(s.firstKeys) >= 2*s.end {
			tighten()
		}
	}
	if len(s.firstKeys) >= s.end {
		tighten()
		rows = slices.DeleteFunc(rows, func(row int32) bool { return compare(keys[row], s.cutoff) > 0 })
	}
	if len(rows) == 0 {
		return &batch{}, nil, nil
	}
	return b.subset(rows), gather(keys, rows), nil
}

// page returns the indexes of the rows from a position to the end of the page, for each origin, in their order.
func (s *sorter) page(start int) ([]int32, error) {
	order, width := sequence(len(s.origins)), s.width()
	var err error
	slices.SortFunc(order, func(a, b int32) int {
		if err = cmp.Or(err, s.ctx.Err()); err != nil {
			return 0
		}
		if s.origins[a] != s.origins[b] {
			return cmp.Compare(s.origins[a], s.origins[b])
		}
		for i := range s.Keys {
			if c := value.Order(s.rows[int(a)*width+i], s.rows[int(b)*width+i]); c != 0 && s.Keys[i].IsDescending {
				return -c
			} else if c != 0 {
				return c
			}
		}
		return cmp.Compare(a, b)
	})
	kept, origin, position := order[:0], int32(-1), 0
	for _, i := range order {
		if s.origins[i] != origin {
			origin, position = s.origins[i], 0
		}
		if position >= start && position < s.end {
			kept = append(kept, i)
		}
		position++
	}
	return kept, err
}

// trim removes the rows after the page.
func (s *sorter) trim() error {
	kept, err := s.page(0)
	if err != nil {
		return err
	}
	width := s.width()
	rows, origins, bytes := make([]value.Value, 0, len(kept)*width), make([]int32, len(kept)), 0
	for n, i := range kept {
		rows, origins[n] = append(rows, s.rows[int(i)*width:][:width]...), s.origins[i]
	}
	for _, v := range rows {
		bytes += value.Size + v.HeapBytes()
	}
	released := max(0, s.bytes-bytes)
	s.rows, s.origins, s.bytes, s.trimAt = rows, origins, s.bytes-released, max(s.trimAt, 2*len(kept))
	return s.hold(-released)
}

func (s *sorter) finish(out *outlet) error {
	kept, err := s.page(s.start)
	c := newCollector(out, s.outer, s.Slots...)
	if err == nil {
		err = c.expect(len(kept))
	}
	for n := 0; n < len(kept) && err == nil; n++ {
		i := int(kept[n])
		err = c.add(int(s.origins[i]), s.rows[i*s.width()+len(s.Keys):][:len(s.Slots)]...)
	}
	return c.close(err)
}
