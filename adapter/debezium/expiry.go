package debezium

import (
	"strings"
	"time"

	"dragg/adapter"
	"dragg/adapter/internal/expiry"
)

// expiring contains the values of Cassandra that have a TTL, until they expire or are replaced. The position contains the offset of the
// oldest one in each partition, so that the next reader finds them again.
type expiring struct {
	schedule expiry.Schedule[*expiringValue]
	byRow    map[writtenRow]map[string]*expiringValue // by column
	inOrder  map[*partition][]*expiringValue
}

type expiringValue struct {
	row    writtenRow
	column string
	offset int64
}

// record records a change that is valid.
func (x *expiring) record(e *event, r *adapter.Row) {
	id := writtenRow{r.Table, strings.Join(r.Key, "\x00")}
	if r.Op == adapter.Delete {
		delete(x.byRow, id)
	}
	for column := range r.Values {
		due, ok := e.expires[column]
		if !ok {
			x.remove(id, column)
			continue
		}
		if x.byRow == nil {
			x.byRow, x.inOrder = map[writtenRow]map[string]*expiringValue{}, map[*partition][]*expiringValue{}
		}
		if x.byRow[id] == nil {
			x.byRow[id] = map[string]*expiringValue{}
		}
		v := &expiringValue{id, column, e.offset}
		x.byRow[id][column], x.inOrder[e.from] = v, append(x.inOrder[e.from], v)
		x.schedule.Add(v, due)
	}
}

func (x *expiring) remove(id writtenRow, column string) {
	if delete(x.byRow[id], column); len(x.byRow[id]) == 0 {
		delete(x.byRow, id)
	}
}

func (x *expiring) isPending(v *expiringValue) bool { return x.byRow[v.row][v.column] == v }

// oldest returns the offset of the first message of a partition whose value has yet to expire. It returns false if there is none.
func (x *expiring) oldest(p *partition) (int64, bool) {
	for ; len(x.inOrder[p]) > 0; x.inOrder[p] = x.inOrder[p][1:] {
		if v := x.inOrder[p][0]; x.isPending(v) {
			return v.offset, true
		}
	}
	return 0, false
}

// take returns the changes that remove the expired values.
func (x *expiring) take(now time.Time) (rows []adapter.Row) {
	for _, v := range x.schedule.Take(now) {
		if x.isPending(v) {
			x.remove(v.row, v.column)
			rows = append(rows, adapter.Row{
				Table: v.row.table, Key: strings.Split(v.row.key, "\x00"), Op: adapter.Update, Values: map[string]adapter.Value{v.column: {Null: true}},
			})
		}
	}
	return rows
}
