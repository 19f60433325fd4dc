package parquetfile

import (
	"encoding/base64"
	"strings"

	flatbuffers "github.com/google/flatbuffers/go"
)

// Positions of the fields in the tables of Arrow's Message.fbs and Schema.fbs, and the number of its type Duration.
const (
	messageHeader = 8
	schemaFields  = 6
	fieldName     = 4
	fieldTypeKind = 8
	fieldType     = 10
	fieldChildren = 14
	durationUnit  = 4
	durationKind  = 18
)

// explainDurations adds a note for each column with durations. Only the schema of Arrow has their unit.
func (f *File) explainDurations() {
	const prefixBytes = 8 // a marker and the length
	text, _ := f.file.Lookup("ARROW:schema")
	data, err := base64.StdEncoding.DecodeString(text)
	if err != nil || len(data) <= prefixBytes {
		return
	}
	data = data[prefixBytes:]
	budget := len(data) // damaged offsets may form a cycle
	var visit func(parent flatbuffers.Table, slot flatbuffers.VOffsetT, column string, depth int)
	visit = func(parent flatbuffers.Table, slot flatbuffers.VOffsetT, column string, depth int) {
		const maxDepth = 64
		list := flatbuffers.UOffsetT(parent.Offset(slot))
		for i := 0; list != 0 && i < parent.VectorLen(list) && budget > 0 && depth < maxDepth; i++ {
			field := flatbuffers.Table{Bytes: data, Pos: parent.Indirect(parent.Vector(list) + flatbuffers.UOffsetT(4*i))}
			name := column
			if at := field.Offset(fieldName); at != 0 {
				name = strings.TrimPrefix(column+"."+field.String(field.Pos+flatbuffers.UOffsetT(at)), ".")
			}
			budget -= 1 + len(name)/maxDepth
			if field.GetByteSlot(fieldTypeKind, 0) == durationKind {
				unit := []string{"seconds", "milliseconds", "microseconds", "nanoseconds"}[child(field, fieldType).GetInt16Slot(durationUnit, 1)]
				f.notes.Lost("%s: column %s has durations, which are stored as numbers of %s without the unit", f.name, name, unit)
			}
			visit(field, fieldChildren, name, depth+1)
		}
	}
	_ = guard(func() error { // the values can be read without this schema
		visit(*child(flatbuffers.Table{Bytes: data, Pos: flatbuffers.GetUOffsetT(data)}, messageHeader), schemaFields, "", 0)
		return nil
	})
}

// child returns the table in a field of another one.
func child(parent flatbuffers.Table, slot flatbuffers.VOffsetT) *flatbuffers.Table {
	return &flatbuffers.Table{Bytes: parent.Bytes, Pos: parent.Indirect(parent.Pos + flatbuffers.UOffsetT(parent.Offset(slot)))}
}
