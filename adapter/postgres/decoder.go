package postgres

import (
	"fmt"
	"slices"

	"github.com/jackc/pglogrepl"

	"dragg/adapter"
)

// decoder collects the messages of a transaction.
type decoder struct {
	name      string            // of the adapter in the state table
	owners    map[string]*table // see catalog.owners
	relations map[uint32]*relation
	txn       *adapter.Transaction
	xid       uint32   // of the last transaction
	end       position // position after it
}

// relation is a table as it was at the present position of the log.
type relation struct {
	isState bool
	table   *table // nil if it is not mapped
	columns []int  // for each column, its index in table, or -1
	hasKey  bool   // it has all columns of the table's key
}

// next handles a message. It returns the transaction that is now complete, or nil.
func (r *decoder) next(data []byte) (*adapter.Transaction, error) {
	m, err := pglogrepl.Parse(data)
	if err != nil {
		return nil, err
	}
	switch m := m.(type) {
	case *pglogrepl.RelationMessage:
		r.describe(m)
	case *pglogrepl.BeginMessage:
		r.txn, r.xid = &adapter.Transaction{Time: m.CommitTime}, m.Xid
	case *pglogrepl.InsertMessage:
		return nil, r.change(m.RelationID, adapter.Insert, nil, m.Tuple, false)
	case *pglogrepl.UpdateMessage:
		return nil, r.change(m.RelationID, adapter.Update, m.OldTuple, m.NewTuple, m.OldTupleType == pglogrepl.UpdateMessageTupleTypeOld)
	case *pglogrepl.DeleteMessage:
		return nil, r.change(m.RelationID, adapter.Delete, m.OldTuple, nil, false)
	case *pglogrepl.TruncateMessage:
		for _, relation := range m.RelationIDs {
			if err := r.change(relation, adapter.Truncate, nil, nil, false); err != nil {
				return nil, err
			}
		}
	case *pglogrepl.CommitMessage:
		t := r.txn
		r.txn, r.end = nil, position{m.TransactionEndLSN, m.CommitTime.UnixMicro()}
		t.Position = r.end.String()
		return t, nil
	}
	return nil, nil
}

func (r *decoder) describe(m *pglogrepl.RelationMessage) {
	rel := &relation{isState: m.RelationName == stateTable, table: r.owners[nameOf(m.Namespace, m.RelationName)]}
	if r.relations[m.RelationID] = rel; rel.table == nil {
		return
	}
	for _, c := range m.Columns {
		rel.columns = append(rel.columns, rel.table.index(c.Name))
	}
	rel.hasKey = !slices.ContainsFunc(rel.table.Key, func(name string) bool { return !slices.Contains(rel.columns, rel.table.index(name)) })
}

// change adds the change of a row to the transaction. isFull is set if before has all old values, and not only those of the key.
func (r *decoder) change(id uint32, op adapter.Op, before, after *pglogrepl.TupleData, isFull bool) error {
	rel := r.relations[id]
	if rel == nil {
		return fmt.Errorf("the server has not described relation %d", id)
	}
	if rel.isState && after != nil && len(after.Columns) > 1 && string(after.Columns[0].Data) == r.name {
		r.txn.Applied = string(after.Columns[1].Data)
	}
	t := rel.table
	if t == nil {
		return nil
	}
	row := adapter.Row{Table: t.Name, Op: op}
	was, _ := rel.values(before)
	is, unchanged := rel.values(after)
	switch {
	case op == adapter.Truncate && !r.hasChildren(t):
	case op == adapter.Truncate || !rel.hasKey:
		row.Op = adapter.Reload
	case op == adapter.Delete:
		row.Key = t.keyOf(was)
	default:
		if isFull {
			row.Changed = []string{}
			for column, v := range is {
				if old := was[column]; v.Text != old.Text || v.Null != old.Null {
					row.Changed = append(row.Changed, column)
				}
			}
		}
		for _, column := range unchanged {
			if v, ok := was[column]; ok && !v.Null {
				is[column] = v
			}
		}
		if row.Key, row.Values = t.keyOf(is), is; before != nil && !slices.Equal(t.keyOf(was), row.Key) {
			row.OldKey = t.keyOf(was)
		}
	}
	r.txn.Rows = append(r.txn.Rows, row)
	return nil
}

// hasChildren reports whether the rows of other tables count as rows of a table.
func (r *decoder) hasChildren(t *table) bool {
	for name, owner := range r.owners {
		if owner == t && name != t.Name {
			return true
		}
	}
	return false
}

// values returns the columns of a tuple. unchanged contains the names of large columns whose values the server omits.
func (rel *relation) values(tuple *pglogrepl.TupleData) (values map[string]adapter.Value, unchanged []string) {
	if tuple == nil {
		return nil, nil
	}
	values = make(map[string]adapter.Value, len(tuple.Columns))
	for n, v := range tuple.Columns {
		i := rel.columns[n]
		if i < 0 {
			continue // it was dropped, or added since the adapter has started
		}
		switch c := &rel.table.Columns[i]; v.DataType {
		case pglogrepl.TupleDataTypeNull:
			values[c.Name] = adapter.Value{Null: true}
		case pglogrepl.TupleDataTypeToast:
			unchanged = append(unchanged, c.Name)
		default:
			values[c.Name] = valueOf(c, rel.table.details[i].base, string(v.Data))
		}
	}
	return values, unchanged
}
