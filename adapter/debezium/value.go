package debezium

import (
	"crypto/md5" // see placeholders
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/big"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"dragg/adapter"
	"dragg/adapter/document"
)

// connectSchema is a schema of Kafka Connect, as its JSON converter writes it.
type connectSchema struct {
	Type       string            `json:"type"`
	Name       string            `json:"name"` // of a logical type
	Field      string            `json:"field"`
	Fields     []connectSchema   `json:"fields"`
	Items      *connectSchema    `json:"items"`
	Parameters map[string]string `json:"parameters"`
}

// child returns the schema of a field of a struct, or nil.
func (s *connectSchema) child(name string) *connectSchema {
	if s == nil {
		return nil
	}
	for i := range s.Fields {
		if s.Fields[i].Field == name {
			return &s.Fields[i]
		}
	}
	return nil
}

// column returns the schema of the values of a column, or nil. s is the schema of the row.
func (s *connectSchema) column(name, connector string) *connectSchema {
	c := s.child(name)
	if connector == cassandra {
		return c.child("value")
	}
	return c
}

// unavailable is the value of a column that the connector does not know, because it has not changed.
const unavailable = "__debezium_unavailable_value"

// isUnavailable reports whether a value is missing in the message. The connector writes the placeholder in the type of the column.
func isUnavailable(raw json.RawMessage) bool { return placeholders()[string(raw)] }

var placeholders = sync.OnceValue(func() map[string]bool {
	id := uuid.UUID(md5.Sum([]byte(unavailable))) // as UUID.nameUUIDFromBytes of Java
	id[6], id[8] = id[6]&0x0f|0x30, id[8]&0x3f|0x80
	var numbers []string
	for _, b := range []byte(unavailable) {
		numbers = append(numbers, strconv.Itoa(int(b)))
	}
	text := strconv.Quote(unavailable)
	pair := "{" + text + ":" + text + "}"
	out := map[string]bool{
		pair: true, strconv.Quote(pair): true, "[" + strings.Join(numbers, ",") + "]": true, "[" + strings.Join(numbers, ".0,") + ".0]": true,
	}
	for _, one := range []string{text, strconv.Quote(base64.StdEncoding.EncodeToString([]byte(unavailable))), strconv.Quote(id.String())} {
		out[one], out["["+one+"]"] = true, true
	}
	return out
})

// fieldOf returns a value in the form that the graph reads. s is nil if the messages have no schema.
func (s *connectSchema) fieldOf(raw json.RawMessage) document.Field {
	if s == nil {
		return withoutSchema(raw)
	}
	typ := s.graphType()
	if len(raw) == 0 || string(raw) == "null" {
		return document.Field{Value: adapter.Value{Null: true}, Type: typ, IsList: s.isList()}
	}
	if s.isList() {
		var list []json.RawMessage
		f := document.Field{Type: typ, IsList: true}
		if json.Unmarshal(raw, &list) != nil {
			return document.Field{Value: adapter.Value{Null: true}}
		}
		for _, one := range list {
			if text, ok := s.Items.text(one); ok {
				f.List = append(f.List, text)
			}
		}
		return f
	}
	text, ok := s.text(raw)
	return document.Field{Value: adapter.Value{Text: text, Null: !ok}, Type: typ}
}

func (s *connectSchema) isList() bool {
	return s.Type == "array" && s.Items != nil && s.Items.Type != "struct" && s.Items.Type != "array"
}

// graphType returns the type that the values, or the elements of a list, have in the graph.
func (s *connectSchema) graphType() string {
	if s.isList() {
		return s.Items.graphType()
	}
	switch name := s.Name[strings.LastIndex(s.Name, ".")+1:]; name {
	case "Date", "Timestamp", "MicroTimestamp", "NanoTimestamp", "ZonedTimestamp", "IsoDate", "IsoTimestamp":
		return "datetime"
	case "Decimal", "VariableScaleDecimal":
		return "bigfloat"
	case "Time", "MicroTime", "NanoTime":
		return "string"
	}
	switch s.Type {
	case "int8", "int16", "int32", "int64":
		return "int"
	case "float", "double", "float32", "float64":
		return "float"
	case "boolean":
		return "bool"
	}
	return "string"
}

// text returns a value as text. It returns false for null. It leaves a value unchanged if it cannot decode it.
func (s *connectSchema) text(raw json.RawMessage) (string, bool) {
	if string(raw) == "null" {
		return "", false
	}
	text := textOf(raw)
	n, err := strconv.ParseInt(text, 10, 64)
	isNumber := err == nil
	switch name := s.Name[strings.LastIndex(s.Name, ".")+1:]; {
	case name == "Date" && isNumber:
		return formatTime(time.Unix(0, 0).AddDate(0, 0, int(n)), time.DateOnly)
	case name == "Timestamp" && isNumber:
		return formatTime(time.UnixMilli(n), time.RFC3339Nano)
	case name == "MicroTimestamp" && isNumber:
		return formatTime(time.UnixMicro(n), time.RFC3339Nano)
	case name == "NanoTimestamp" && isNumber:
		return formatTime(time.Unix(0, n), time.RFC3339Nano)
	case name == "Time" && isNumber:
		return formatClock(time.Duration(n) * time.Millisecond), true
	case name == "MicroTime" && isNumber:
		return formatClock(time.Duration(n) * time.Microsecond), true
	case name == "NanoTime" && isNumber:
		return formatClock(time.Duration(n) * time.Nanosecond), true
	case name == "IsoDate":
		return strings.TrimSuffix(text, "Z"), true
	case name == "Decimal" && raw[0] == '"': // otherwise the converter has decimal.format=NUMERIC
		return decimal(text, s.Parameters["scale"])
	case name == "VariableScaleDecimal":
		var v struct {
			Scale json.Number
			Value string
		}
		if json.Unmarshal(raw, &v) != nil {
			return text, true
		}
		return decimal(v.Value, v.Scale.String())
	}
	return text, true
}

// formatTime returns a time as text, also if the graph cannot store its year.
func formatTime(at time.Time, layout string) (string, bool) { return at.UTC().Format(layout), true }

// formatClock returns a time of day. That of MySQL can be negative, and can have more than 24 hours.
func formatClock(d time.Duration) string {
	sign := ""
	if d < 0 {
		sign, d = "-", -d
	}
	return fmt.Sprintf("%s%02d%s", sign, d/time.Hour, time.Time{}.Add(d%time.Hour).Format(":04:05.999999999"))
}

// decimal returns a decimal number as text. unscaled is the number without the decimal point, as a big-endian integer in two's complement
// and Base64. scale is the number of digits after the point.
func decimal(unscaled, scale string) (string, bool) {
	digits, err := base64.StdEncoding.DecodeString(unscaled)
	if err != nil {
		return unscaled, true
	}
	n := new(big.Int).SetBytes(digits)
	if len(digits) > 0 && digits[0] >= 0x80 {
		n.Sub(n, new(big.Int).Lsh(big.NewInt(1), uint(8*len(digits))))
	}
	places, err := strconv.Atoi(scale)
	if err != nil || places <= 0 {
		return n.String() + strings.Repeat("0", max(0, -places)), err == nil
	}
	text := new(big.Int).Abs(n).String()
	if missing := places + 1 - len(text); missing > 0 {
		text = strings.Repeat("0", missing) + text
	}
	text = text[:len(text)-places] + "." + text[len(text)-places:]
	if n.Sign() < 0 {
		text = "-" + text
	}
	return text, true
}

// textOf returns a JSON value as text.
func textOf(raw json.RawMessage) string {
	var s string
	if json.Unmarshal(raw, &s) == nil {
		return s
	}
	return string(raw)
}

// withoutSchema returns a JSON value, whose type follows from its form.
func withoutSchema(raw json.RawMessage) document.Field {
	v, err := document.ParseJSON(string(raw))
	if err != nil {
		return document.Field{Value: adapter.Value{Text: string(raw)}, Type: "string"}
	}
	f := document.FieldOf(v)
	if f.Type == "float" && !f.IsList && len(raw) > 17 && raw[0] != '{' { // a float may lose digits
		f.Text = string(raw)
	}
	return f
}
