package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// Set makes the changes of SET or REMOVE.
type Set struct{ Changes []*syntax.Change }

func (o *Set) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		if err := f.eachSequence(b, o.Changes, func(rows *batch, _ int) error { return f.change(rows, o.Changes) }); err != nil {
			return err
		}
		return out.send(b)
	}}, nil
}

// eachSequence divides a batch into sequences of rows for which some changes can be made together, and calls apply for each. start is the
// first row of the sequence.
func (x *Execution) eachSequence(b *batch, changes []*syntax.Change, apply func(rows *batch, start int) error) (err error) {
	var r independentRows
	for _, c := range changes {
		in := InputsOf(c.Inputs()...)
		if c.Op != syntax.SetProperty && c.Value != nil && c.Value.Op == syntax.Variable { // SET a = b reads b
			in.slots = append(in.slots, c.Value.Slot)
		}
		inputs, err := x.columns(b, in.slots)
		if err != nil {
			return err
		}
		r.inputs, r.isUnknown = append(r.inputs, inputs...), r.isUnknown || in.isUnknown || c.Target.Op != syntax.Variable
		if c.Target.Op == syntax.Variable {
			r.targets = append(r.targets, b.column(c.Target.Slot))
		}
	}
	for start, end := 0, 0; start < b.n && err == nil; start = end {
		mark := x.meter.Mark()
		end = r.end(start, min(b.n, start+x.BatchRows))
		if err = apply(b.span(start, end), start); err == nil {
			err = x.ctx.Err()
		}
		x.meter.ReturnTo(mark)
	}
	return err
}

// change makes changes for independent rows. Like Neo4j, it computes the values of consecutive properties of one variable before it sets
// the first: SET n.a = n.b, n.b = n.a swaps them.
func (x *Execution) change(b *batch, changes []*syntax.Change) error {
	for len(changes) > 0 {
		first, n := changes[0], 1
		targets, err := x.targets(b, first)
		switch {
		case err != nil:
		case first.Op == syntax.SetProperty:
			for n < len(changes) && changes[n].Op == syntax.SetProperty && first.Target.Slot != 0 && changes[n].Target.Slot == first.Target.Slot {
				n++
			}
			err = x.setProperties(b, targets, changes[:n])
		case first.Value != nil:
			err = x.setMap(b, targets, first)
		default:
			err = x.setLabels(b, targets, first)
		}
		if err != nil {
			return status.Near(first.Target.Pos, err)
		}
		b.forgetFields()
		changes = changes[n:]
	}
	return nil
}

func (x *Execution) targets(b *batch, c *syntax.Change) (column, error) {
	kinds := value.Entities
	if c.Labels != nil {
		kinds = value.Nodes
	}
	targets, err := x.eval(b, c.Target)
	for _, v := range targets {
		if !v.IsNull() && !kinds.Has(v.Kind()) {
			return nil, function.Mismatch("SET or REMOVE", kinds, v)
		}
	}
	return targets, err
}

func (x *Execution) setProperties(b *batch, targets column, changes []*syntax.Change) error {
	var exprs []*syntax.Expr
	for _, c := range changes {
		exprs = append(exprs, c.Key, c.Value)
	}
	columns, err := x.evalAll(b, exprs)
	if err != nil {
		return err
	}
	list := make([]store.Assignment, 0, b.n*len(changes))
	for row := range b.n {
		for i := 0; i < len(columns) && !targets.at(row).IsNull(); i += 2 {
			key := columns[i].at(row)
			if key.Kind() != value.String {
				return function.Mismatch("the key of a property", value.Strings, key)
			}
			list = append(list, store.Assignment{Target: targets.at(row), Key: key.Str(), Value: columns[i+1].at(row)})
		}
	}
	return x.assign(list, changes[0])
}

func (x *Execution) assign(list []store.Assignment, c *syntax.Change) error {
	for i := range list {
		list[i].Labels = c.TargetLabels
	}
	return x.Graph.Assign(list)
}

func (x *Execution) setMap(b *batch, targets column, c *syntax.Change) error {
	maps, err := x.eval(b, c.Value)
	if err != nil {
		return err
	}
	columns := []column{maps}
	if c.Op == syntax.ReplaceProperties {
		columns = append(columns, targets)
	}
	if err := x.resolve(store.Everything&^store.Nested, columns); err != nil {
		return err
	}
	var list []store.Assignment
	for row := range b.n {
		target, m := targets.at(row), function.PropertiesOf(columns[0].at(row))
		if target.IsNull() {
			continue
		}
		if m.Kind() != value.Map {
			return function.Mismatch("SET with = or +=", value.Maps|value.Entities, m)
		}
		keys, values := m.Entries()
		if err := x.meter.Borrow(3 * value.Size * len(keys)); err != nil {
			return err
		}
		for i, key := range keys {
			list = append(list, store.Assignment{Target: target, Key: key, Value: values[i]})
		}
		if c.Op != syntax.ReplaceProperties {
			continue
		}
		if target.Kind() == value.Node {
			x.Graph.ClaimProperties(target.UID())
		}
		old, _ := columns[1].at(row).Properties().Entries()
		for _, key := range old {
			if _, isKept := m.Get(key); !isKept {
				list = append(list, store.Assignment{Target: target, Key: key})
			}
		}
	}
	return x.assign(list, c)
}

func (x *Execution) setLabels(b *batch, targets column, c *syntax.Change) error {
	labels, err := x.labelLists(b, c.Labels)
	if err != nil {
		return err
	}
	var nodes []graph.UID
	var rows []int
	for row := range b.n {
		if v := targets.at(row); !v.IsNull() {
			nodes, rows = append(nodes, v.UID()), append(rows, row)
		}
	}
	return x.Graph.SetLabels(nodes, func(i int) []string { return labels.at(rows[i]) }, c.Op == syntax.AddLabels)
}

// labelLists has the labels for each row, or a single list for all rows. Each list is ascending without duplicates.
type labelLists [][]string

func (l labelLists) at(row int) []string { return l[min(row, len(l)-1)] }

// labelLists evaluates a list of labels, which may be nil.
func (x *Execution) labelLists(b *batch, l *syntax.Labels) (labelLists, error) {
	var exprs []*syntax.Expr
	l.EachExpr(func(e **syntax.Expr) { exprs = append(exprs, *e) })
	columns, err := x.evalAll(b, exprs)
	n, named := 1, l.AppendRequired(nil)
	for _, c := range columns {
		n = max(n, len(c))
	}
	lists := make(labelLists, n)
	for row := 0; row < n && err == nil; row++ {
		list := slices.Clone(named)
		for _, c := range columns {
			if c.at(row).IsNull() {
				return nil, function.Mismatch("a label or type from data", value.Strings, c.at(row))
			}
			for _, name := range function.Elements(c.at(row)) {
				if name.Kind() != value.String {
					return nil, function.Mismatch("a label or type from data", value.Strings, name)
				}
				if name.Str() == "" {
					return nil, status.New(status.TokenName, "a label or type cannot be empty")
				}
				list = append(list, name.Str())
			}
		}
		slices.Sort(list)
		lists[row], err = slices.Compact(list), x.meter.Borrow(value.Size*(len(list)+1))
	}
	return lists, err
}
