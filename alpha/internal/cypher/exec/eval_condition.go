package exec

import (
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// The expressions in this file evaluate an operand only for the rows that need it. Other rows then cause neither reads nor errors.

// condition is like eval, and checks that all values are true, false or null.
func (x *Execution) condition(b *batch, e *syntax.Expr) (column, error) {
	c, err := x.eval(b, e)
	for i := 0; i < len(c) && err == nil; i++ {
		if c[i].Kind() > value.Bool {
			err = status.Near(e.Pos, function.CheckCondition(c[i]))
		}
	}
	return c, err
}

// where returns the rows for which a condition is true.
func (x *Execution) where(b *batch, e *syntax.Expr) (*batch, error) {
	c, err := x.condition(b, e)
	if err != nil || len(c) == 1 && c[0].IsTrue() {
		return b, err
	}
	rows := make([]int32, 0, len(c))
	for i, v := range c {
		if v.IsTrue() {
			rows = append(rows, int32(i))
		}
	}
	return b.subset(rows), nil
}

// junction evaluates AND or OR.
func (x *Execution) junction(b *batch, e *syntax.Expr) (column, error) {
	result, err := x.newColumn(b.n)
	if err != nil {
		return nil, err
	}
	deciding := value.OfBool(e.Op == syntax.Or)
	for i := range result {
		result[i] = value.OfBool(e.Op == syntax.And)
	}
	open, mark := sequence(b.n), x.meter.Mark()
	for _, operand := range e.Args {
		c, err := x.condition(b.subset(open), operand)
		if err != nil {
			return nil, err
		}
		still := open[:0]
		for i, row := range open {
			v := c.at(i)
			if v == deciding || v.IsNull() {
				result[row] = v
			}
			if v != deciding {
				still = append(still, row)
			}
		}
		open = still
		x.meter.ReturnTo(mark)
		if len(open) == 0 {
			break
		}
	}
	return result, nil
}

func (x *Execution) cases(b *batch, e *syntax.Expr) (column, error) {
	result, err := x.newColumn(b.n)
	if err != nil {
		return nil, err
	}
	open := sequence(b.n)
	for args := e.Args; len(open) > 0; {
		chosen, outcome := open, args[0]
		open = nil
		if len(args) > 1 {
			c, err := x.condition(b.subset(chosen), args[0])
			if err != nil {
				return nil, err
			}
			chosen, open = partition(chosen, c, value.Value.IsTrue)
			outcome, args = args[1], args[2:]
		}
		if len(chosen) == 0 {
			continue
		}
		c, err := x.eval(b.subset(chosen), outcome)
		if err != nil {
			return nil, err
		}
		for i, row := range chosen {
			result[row] = c.at(i)
		}
	}
	return result, nil
}

// partition divides rows by a test of their values, which c has in the same order.
func partition(rows []int32, c column, test func(value.Value) bool) (passed, others []int32) {
	for i, row := range rows {
		if test(c.at(i)) {
			passed = append(passed, row)
		} else {
			others = append(others, row)
		}
	}
	return passed, others
}

func (x *Execution) coalesce(b *batch, e *syntax.Expr) (column, error) {
	result, err := x.newColumn(b.n)
	if err != nil {
		return nil, err
	}
	for open, args := sequence(b.n), e.Args; len(open) > 0 && len(args) > 0; args = args[1:] {
		c, err := x.eval(b.subset(open), args[0])
		if err != nil {
			return nil, err
		}
		for i, row := range open {
			result[row] = c.at(i)
		}
		open, _ = partition(open, c, value.Value.IsNull)
	}
	return result, nil
}
