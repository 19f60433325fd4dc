package exec

import (
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
)

// column has a value for each row of a batch, or a single value for all of them. It is immutable.
type column []value.Value

func (c column) at(row int) value.Value {
	if len(c) == 1 {
		return c[0]
	}
	return c[row]
}

// rowMap has an index for each row of a batch, or a single index for all of them. If it is nil, each row is its own index.
type rowMap []int32

// firstRow maps all rows to the first one.
var firstRow = rowMap{0}

func (m rowMap) at(row int) int {
	switch len(m) {
	case 0:
		return row
	case 1:
		return int(m[0])
	}
	return int(m[row])
}

// sequence returns the numbers from 0 to below n.
func sequence(n int) []int32 {
	rows := make([]int32, n)
	for i := range rows {
		rows[i] = int32(i)
	}
	return rows
}

// gather returns the values of a column at the indexes of a map. A negative index stands for null.
func gather(c column, m rowMap) column {
	if m == nil {
		return c
	}
	gathered := make(column, len(m))
	for i, index := range m {
		if index >= 0 {
			gathered[i] = c[index]
		}
	}
	return gathered
}

// batch contains rows. Each row extends a row of the parent by further columns.
type batch struct {
	n       int
	parent  *batch
	from    rowMap // the row of the parent for each row
	columns []namedColumn
}

// columnName is a variable, or a field of the nodes in a variable.
type columnName struct {
	slot    int
	isField bool
	field   store.Field
}

type namedColumn struct {
	columnName
	values column
	nodes  *nodeSet // the distinct nodes in values; nil until they are needed
}

// view returns a batch with the same rows, to which columns can be added without changing b.
func (b *batch) view() *batch { return &batch{n: b.n, parent: b} }

// subset returns a batch with some of the rows, which are in ascending order without duplicates.
func (b *batch) subset(rows []int32) *batch {
	if len(rows) == b.n {
		return b
	}
	return &batch{n: len(rows), parent: b, from: rows}
}

// set adds the column of a variable.
func (b *batch) set(slot int, values column) { b.add(columnName{slot: slot}, values) }

func (b *batch) add(name columnName, values column) {
	if b.columns == nil {
		b.columns = make([]namedColumn, 0, 3)
	}
	b.columns = append(b.columns, namedColumn{columnName: name, values: values})
}

// column returns the values of a variable, which the batch or one of its ancestors must have.
func (b *batch) column(slot int) column { return b.find(columnName{slot: slot}).values }

// has reports whether b or one of its ancestors has a column.
func (b *batch) has(name columnName) bool {
	owner, _ := b.locate(name)
	return owner != nil
}

func (b *batch) locate(name columnName) (owner *batch, c *namedColumn) {
	for ; b != nil; b = b.parent {
		for i := range b.columns {
			if b.columns[i].slot == name.slot && b.columns[i].columnName == name {
				return b, &b.columns[i]
			}
		}
	}
	return nil, nil
}

// find returns a column for the rows of b, or nil if neither b nor an ancestor has it. The result is valid until a column is added.
func (b *batch) find(name columnName) *namedColumn {
	owner, c := b.locate(name)
	if owner == nil || owner == b || len(c.values) == 1 {
		return c
	}
	rows := b.rowsIn(owner)
	if rows == nil {
		return c
	}
	b.add(name, gather(c.values, rows))
	return &b.columns[len(b.columns)-1]
}

// rowsIn returns the row of an ancestor that each row of b extends.
func (b *batch) rowsIn(ancestor *batch) (rows rowMap) {
	if ancestor.n == 1 {
		return firstRow
	}
	isOwned := false
	for ; b != ancestor; b = b.parent {
		switch {
		case b.from == nil:
		case rows == nil, len(b.from) == 1:
			rows, isOwned = b.from, false
		default:
			composed := rows
			if !isOwned {
				composed = make(rowMap, len(rows))
			}
			for i, row := range rows {
				composed[i] = b.from[row]
			}
			rows, isOwned = composed, true
		}
	}
	return rows
}
