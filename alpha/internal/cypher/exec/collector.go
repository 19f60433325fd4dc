package exec

import (
	"cmp"
	"slices"

	"dragg/alpha/internal/cypher/value"
)

// collector builds the batches in which an operator extends the rows of its input by further columns. The operator must close it.
type collector struct {
	out    *outlet
	parent *batch
	slots  []int // a column with the slot 0 is not wanted
	// keepsOrder makes the collector wait for all rows, and send them in the order of the input. Otherwise, only each batch has this order.
	keepsOrder bool

	from    []int32
	columns []column
	// buffers and heap are the bytes that are held for the capacity of the slices, and for the contents of the values.
	buffers, heap int
}

func newCollector(out *outlet, parent *batch, slots ...int) *collector {
	return &collector{out: out, parent: parent, slots: slots, columns: make([]column, len(slots))}
}

// expect makes space for n further rows, as far as they fit into the next batch.
func (c *collector) expect(n int) error {
	if !c.keepsOrder {
		n = min(n, c.out.rows-len(c.from))
	}
	if len(c.from)+n <= cap(c.from) {
		return nil
	}
	capacity := max(len(c.from)+n, 2*len(c.from))
	bytes := capacity*(4+value.Size*len(c.slots)) - c.buffers
	if err := c.out.x.meter.Hold(bytes); err != nil {
		return err
	}
	c.buffers += bytes
	c.from = append(make([]int32, 0, capacity), c.from...)
	for i, slot := range c.slots {
		if slot != 0 {
			c.columns[i] = append(make(column, 0, capacity), c.columns[i]...)
		}
	}
	return nil
}

// add adds a row that extends a row of the parent. It has a value for each slot.
func (c *collector) add(row int, values ...value.Value) error {
	if len(c.from) == cap(c.from) {
		if err := c.expect(max(len(c.from), 4)); err != nil {
			return err
		}
	}
	c.from = append(c.from, int32(row))
	for i, slot := range c.slots {
		if slot != 0 {
			c.columns[i] = append(c.columns[i], values[i])
		}
	}
	if len(c.from) < c.out.rows || c.keepsOrder {
		return nil
	}
	return c.flush()
}

// addOwned is like add, for values whose contents are not counted anywhere else while the collector keeps them.
func (c *collector) addOwned(row int, values ...value.Value) error {
	bytes := 0
	for i, v := range values {
		if previous := c.columns[i]; c.slots[i] != 0 && (len(previous) == 0 || previous[len(previous)-1] != v) {
			bytes += v.HeapBytes()
		}
	}
	if bytes == 0 {
		return c.add(row, values...)
	}
	if err := c.out.x.meter.Hold(bytes); err != nil {
		return err
	}
	c.heap += bytes
	if err := c.add(row, values...); err != nil || c.heap < maxBatchHeap || c.keepsOrder {
		return err
	}
	return c.flush()
}

// maxBatchHeap is the size of the contents of its values from which a batch is sent, although it has space for more rows.
const maxBatchHeap = 16 << 20

// addBatch adds all rows of a descendant of the parent, which has the columns of all slots.
func (c *collector) addBatch(b *batch) error {
	origins, values := b.rowsIn(c.parent), make([]value.Value, len(c.slots))
	columns, err := c.out.x.columns(b, c.slots)
	if err == nil {
		err = c.expect(b.n)
	}
	for row := 0; row < b.n && err == nil; row++ {
		for i := range columns {
			values[i] = columns[i].at(row)
		}
		err = c.addOwned(origins.at(row), values...)
	}
	return err
}

// flush sends the rows so far.
func (c *collector) flush() (err error) {
	if !slices.IsSorted(c.from) {
		order := sequence(len(c.from))
		slices.SortFunc(order, func(a, b int32) int { return cmp.Or(cmp.Compare(c.from[a], c.from[b]), cmp.Compare(a, b)) })
		slices.Sort(c.from)
		for i, slot := range c.slots {
			if slot != 0 {
				copy(c.columns[i], gather(c.columns[i], order))
			}
		}
	}
	for start := 0; start < len(c.from) && err == nil; {
		end := min(start+c.out.rows, len(c.from))
		b := &batch{n: end - start, parent: c.parent, from: c.from[start:end]}
		for i, slot := range c.slots {
			if slot != 0 {
				b.set(slot, c.columns[i][start:end])
			}
		}
		err, start = c.out.send(b), end
	}
	c.from = c.from[:0]
	for i := range c.columns {
		c.columns[i] = c.columns[i][:0]
	}
	c.out.x.meter.Release(c.heap)
	c.heap = 0
	return err
}

// close sends the remaining rows unless the operator has failed, and releases the memory. It returns the first error.
func (c *collector) close(failure error) error {
	if failure == nil {
		failure = c.flush()
	}
	c.out.x.meter.Release(c.buffers + c.heap)
	return failure
}
