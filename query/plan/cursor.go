package plan

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
)

// Cursor is a position in an order. It contains the values that a graph node had, so that it remains valid if the graph node is changed
// or deleted.
//
// Its text is dql.CursorPrefix, followed by these fields in base 64:
//
//	uid (uvarint) │ for each sort key: 0, or length + 1 (uvarint) │ type (1) │ value │ checksum (4)
//
// The checksum also covers the sort keys, so that a cursor of another order is refused.
type Cursor struct {
	UID graph.UID
	// Values has an element for each sort key. It is nil if the graph node had no value.
	Values []*types.Value
}

var (
	errCursor = errors.New("after: the cursor is damaged, or belongs to another order. " +
		"Pass the result of cursor() unchanged, with the same orderasc and orderdesc")
	errCursorField = errors.New("cursor() needs orderasc or orderdesc, and is not possible in @recurse. " +
		"Without an order, pass the last uid to after")
)

// OrderChecksum returns the checksum of the sort keys of n, for Cursor.Text.
func (n *Node) OrderChecksum() uint32 {
	var text []byte
	for _, k := range n.Order {
		text = fmt.Appendln(text, k.Pred.Name, k.Langs, k.Desc, uint8(k.valueType))
	}
	return crc32.ChecksumIEEE(text)
}

// Text returns the text of a cursor in the order with the given checksum.
func (c *Cursor) Text(order uint32) string {
	data := binary.AppendUvarint(nil, uint64(c.UID))
	for _, v := range c.Values {
		if v == nil {
			data = append(data, 0)
			continue
		}
		encoded := types.AppendBinary(nil, *v)
		data = binary.AppendUvarint(data, uint64(len(encoded))+1)
		data = append(append(data, byte(v.Type())), encoded...)
	}
	data = binary.BigEndian.AppendUint32(data, crc32.Update(order, crc32.IEEETable, data))
	return dql.CursorPrefix + base64.RawURLEncoding.EncodeToString(data)
}

// Cursor returns the position in the order after which the list begins, or nil.
func (n *Node) Cursor() *Cursor {
	if len(n.Order) == 0 {
		return nil
	}
	return n.Order[0].cursor
}

// planCursor sets the cursor of a node whose order is planned. src is the order in the document.
func (n *Node) planCursor(src []dql.Order) error {
	if len(src) == 0 || src[0].Cursor == "" {
		return nil
	}
	data, err := base64.RawURLEncoding.DecodeString(strings.TrimPrefix(src[0].Cursor, dql.CursorPrefix))
	end := len(data) - crc32.Size
	if err != nil || end < 0 || crc32.Update(n.OrderChecksum(), crc32.IEEETable, data[:end]) != binary.BigEndian.Uint32(data[end:]) {
		return errCursor
	}
	c, ok := decodeCursor(data[:end], n.Order)
	switch {
	case !ok:
		return errCursor
	case n.Kind == dql.CountField:
		return errors.New("after: count(...) of a predicate takes no cursor. Use count(uid) in the braces of the edge")
	case len(n.Order) == 0: // the user may read none of the sort keys
		n.Page.After = c.UID
	default:
		n.Order[0].cursor = c
	}
	return nil
}

func decodeCursor(data []byte, order []OrderKey) (c *Cursor, ok bool) {
	uid, size := binary.Uvarint(data)
	if size <= 0 {
		return nil, false
	}
	c, data = &Cursor{UID: graph.UID(uid), Values: make([]*types.Value, len(order))}, data[size:]
	for i, k := range order {
		length, size := binary.Uvarint(data)
		if size <= 0 || length > uint64(len(data)-size) {
			return nil, false
		}
		field := data[size : size+int(length)]
		data = data[size+len(field):]
		if length == 0 {
			continue
		}
		id := types.ID(field[0])
		if k.VarName == "" && id != k.valueType && k.valueType != types.Any {
			return nil, false
		}
		v, err := types.Decode(id, field[1:])
		if err != nil {
			return nil, false
		}
		c.Values[i] = &v
	}
	return c, len(data) == 0
}

// checkCursorField returns an error if cursor() is among the fields of a list that has no order.
func (b *Builder) checkCursorField(fields []*dql.Field, order []dql.Order) error {
	if (len(order) == 0 || b.Recurse) && slices.ContainsFunc(fields, func(f *dql.Field) bool { return f.Kind == dql.CursorField }) {
		return errCursorField
	}
	return nil
}
