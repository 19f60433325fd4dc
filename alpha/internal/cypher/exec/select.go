package exec

import (
	"cmp"
	"slices"

	"dragg/alpha/internal/cypher/value"
)

// Select extends each row by the shortest paths that an inner plan finds for it. The plan may be any pattern with any condition, so
// Select enumerates the paths: it runs the plan with a growing limit of their length, until it has enough or the limit has cut none.
type Select struct {
	Plan *Plan
	// Slots are the variables of the plan that are needed afterwards. The first one is the path.
	Slots []int
	// Count is the number of paths for each row, or of their different lengths if CountsLengths is set.
	Count         int
	CountsLengths bool
	KeepsOrder    bool
}

// lengthBound limits the number of relationships that each Repeat of a plan follows.
type lengthBound struct {
	length int
	// isCut reports for each outer row that it may have further paths, which are longer than length.
	isCut []bool
}

// stops reports whether paths must not be extended to a length, and records their origins if so. b may be nil.
func (b *lengthBound) stops(f *frame, paths *batch, length int) bool {
	if b == nil || length <= b.length {
		return false
	}
	origins := f.origins(paths)
	for row := range paths.n {
		b.isCut[origins.at(row)] = true
	}
	return true
}

// candidate is a result of the inner plan.
type candidate struct {
	origin, length int
	values         []value.Value
}

func (o *Select) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		c := newCollector(out, b, o.Slots...)
		c.keepsOrder = o.KeepsOrder && b.n > 1
		return c.close(o.search(f.Execution, b, func(found *candidate) error { return c.addOwned(found.origin, found.values...) }))
	}}, nil
}

// search calls emit for the selected paths of all rows.
func (o *Select) search(x *Execution, b *batch, emit func(*candidate) error) error {
	counts, lastLength := make([]int, b.n), make([]int, b.n)
	for length, open := 0, sequence(b.n); len(open) > 0; length++ {
		if err := x.checkLength(length); err != nil {
			return err
		}
		mark, bound := x.meter.Mark(), &lengthBound{length: length, isCut: make([]bool, len(open))}
		found, err := o.candidates(x, b.subset(open), bound)
		if err != nil {
			return err
		}
		for i := range found {
			c := &found[i]
			if bound.isCut[c.origin] && c.length > length { // a later run finds it again, with all others of its length
				continue
			}
			c.origin = int(open[c.origin])
			if !o.CountsLengths || counts[c.origin] == 0 || c.length != lastLength[c.origin] {
				counts[c.origin], lastLength[c.origin] = counts[c.origin]+1, c.length
			}
			if counts[c.origin] > o.Count {
				continue
			}
			if err := emit(c); err != nil {
				return err
			}
		}
		var still []int32
		for i, row := range open {
			if bound.isCut[i] && counts[row] < o.Count {
				still = append(still, row)
			}
		}
		open = still
		x.meter.ReturnTo(mark)
	}
	return nil
}

// candidates runs the plan, and returns its paths that are not shorter than the bound, the shortest first. Their memory is borrowed.
func (o *Select) candidates(x *Execution, b *batch, bound *lengthBound) (found []candidate, err error) {
	held, ofBound := 0, make([]int, b.n)
	f := &frame{Execution: x, outer: b, bound: bound}
	err = f.execute(o.Plan, func(results *batch) error {
		origins, paths, bytes := f.origins(results), results.column(o.Slots[0]), 0
		for row := range results.n {
			c := candidate{origin: origins.at(row), length: len(paths.at(row).List()) / 2}
			if c.length < bound.length || !o.CountsLengths && ofBound[c.origin] >= o.Count {
				continue
			}
			if c.length == bound.length {
				ofBound[c.origin]++
			}
			for _, slot := range o.Slots {
				v := results.column(slot).at(row)
				c.values, bytes = append(c.values, v), bytes+2*value.Size+v.HeapBytes()
			}
			found = append(found, c)
		}
		if err := x.meter.Hold(bytes); err != nil {
			return err
		}
		held += bytes
		return nil
	})
	x.meter.Release(held)
	slices.SortStableFunc(found, func(a, b candidate) int { return cmp.Compare(a.length, b.length) })
	return found, cmp.Or(err, x.meter.Borrow(held))
}
