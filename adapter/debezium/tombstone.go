package debezium

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"dragg/adapter"
)

// tombstone is the deletion of a partition of Cassandra, or of a range of its rows. The message does not name these rows.
type tombstone struct {
	Start *bound `json:"_range_start"`
	End   *bound `json:"_range_end"`
}

// bound is an end of a range of rows, in the order of the table.
type bound struct {
	Method string // such as INCL_START_BOUND
	Values []struct{ Name, Value, Type string }
}

// admits reports whether a key is on the inner side of the bound. side is 1 for the start, and -1 for the end.
func (b *bound) admits(t *adapter.Table, key []string, side int) (bool, error) {
	if b == nil {
		return true, nil
	}
	for i, name := range t.Key {
		for _, v := range b.Values {
			if strings.Trim(v.Name, `"`) != name {
				continue
			}
			order, ok := compareAs(v.Type, key[i], v.Value)
			if !ok {
				return false, fmt.Errorf("a range was deleted, and the adapter cannot compare column %s with %q; use cassandra://", name, v.Value)
			}
			if order != 0 {
				return order == side, nil
			}
		}
	}
	return !strings.HasPrefix(b.Method, "EXCL"), nil
}

// compareAs compares the text of a key column with that of a bound, as a class of Cassandra does. It returns false if it cannot.
func compareAs(class, key, bound string) (order int, ok bool) {
	if inner, isReversed := strings.CutPrefix(class, "org.apache.cassandra.db.marshal.ReversedType("); isReversed {
		order, ok = compareAs(strings.TrimSuffix(inner, ")"), key, bound)
		return -order, ok
	}
	switch class = strings.TrimPrefix(class, "org.apache.cassandra.db.marshal."); class {
	case "UTF8Type", "AsciiType", "BooleanType":
		return strings.Compare(key, bound), true
	case "ByteType", "ShortType", "Int32Type", "LongType", "IntegerType", "DecimalType", "FloatType", "DoubleType":
		a, ok1 := new(big.Rat).SetString(key)
		b, ok2 := new(big.Rat).SetString(bound)
		if ok1 && ok2 {
			return a.Cmp(b), true
		}
	case "TimestampType", "SimpleDateType":
		a, ok1 := timeOf(key, class)
		b, ok2 := timeOf(bound, class)
		return a.Compare(b), ok1 && ok2
	case "BytesType":
		a, err1 := base64.StdEncoding.DecodeString(key)
		b, err2 := hex.DecodeString(bound)
		return bytes.Compare(a, b), err1 == nil && err2 == nil
	case "UUIDType", "TimeUUIDType":
		a, err1 := uuid.Parse(key)
		b, err2 := uuid.Parse(bound)
		if order = cmp.Compare(a.Version(), b.Version()); order == 0 && a.Version() == 1 {
			order = cmp.Compare(a.Time(), b.Time())
		}
		for i := 8; class == "TimeUUIDType" && i < len(a); i++ { // this class compares signed bytes
			a[i], b[i] = a[i]^0x80, b[i]^0x80
		}
		return cmp.Or(order, bytes.Compare(a[:], b[:])), err1 == nil && err2 == nil
	}
	return 0, false
}

func timeOf(text, class string) (time.Time, bool) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil { // the messages have no schemas
		return time.UnixMilli(n), class == "TimestampType"
	}
	for _, layout := range []string{time.RFC3339Nano, time.DateOnly} {
		if at, err := time.Parse(layout, text); err == nil {
			return at, true
		}
	}
	return time.Time{}, false
}

// deletions returns a deletion for each row that a tombstone covers. The graph has these rows, or the reader has recently sent them.
func (r *reader) deletions(ctx context.Context, e *event) (rows []adapter.Row, err error) {
	table, prefix := e.from.table, e.row.Key
	var keys [][]string
	if r.findKeys != nil {
		if keys, err = r.findKeys(ctx, table.Name, prefix); err != nil {
			return nil, err
		}
	}
	keys = append(keys, r.latest.keys(table.Name, prefix)...)
	slices.SortFunc(keys, slices.Compare)
	for _, key := range slices.CompactFunc(keys, slices.Equal) {
		if len(key) != len(table.Key) { // a value contains the separator of latestWrites; the graph has the right key
			continue
		}
		isAfter, err1 := e.tombstone.Start.admits(table, key, 1)
		isBefore, err2 := e.tombstone.End.admits(table, key, -1)
		if err := cmp.Or(err1, err2); err != nil {
			rows = append(rows, adapter.Row{Table: table.Name, Key: key, Op: adapter.Update, Problem: err.Error()})
		} else if isAfter && isBefore {
			rows = append(rows, adapter.Row{Table: table.Name, Key: key, Op: adapter.Delete})
		}
	}
	return rows, nil
}
