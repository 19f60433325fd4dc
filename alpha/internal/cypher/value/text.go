package value

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode"
)

// String returns v as it would be written in a statement: 'text', [1, 2], {a: 1} or (:Person {name: 'Ada'}).
func (v Value) String() string {
	var b strings.Builder
	v.write(&b)
	return b.String()
}

var quoteEscapes = strings.NewReplacer(`\`, `\\`, `'`, `\'`)

func (v Value) write(b *strings.Builder) {
	switch v.Kind() {
	case Null, Trail:
		b.WriteString("null")
	case String:
		b.WriteString("'" + quoteEscapes.Replace(v.Str()) + "'")
	case List:
		b.WriteByte('[')
		for i, e := range v.List() {
			if i > 0 {
				b.WriteString(", ")
			}
			e.write(b)
		}
		b.WriteByte(']')
	case Map:
		v.writeMap(b)
	case Node:
		v.writeEntity(b, "(", v.Labels(), ")")
	case Relationship:
		v.writeEntity(b, "[", []string{v.Type()}, "]")
	case Path:
		v.writePath(b)
	default:
		b.WriteString(v.Text())
	}
}

func (v Value) writeMap(b *strings.Builder) {
	keys, values := v.Entries()
	b.WriteByte('{')
	for i, k := range keys {
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(QuoteName(k) + ": ")
		values[i].write(b)
	}
	b.WriteByte('}')
}

func (v Value) writeEntity(b *strings.Builder, open string, names []string, end string) {
	b.WriteString(open)
	for _, name := range names {
		b.WriteString(":" + QuoteName(name))
	}
	if keys, _ := v.Properties().Entries(); len(keys) > 0 {
		if len(names) > 0 {
			b.WriteByte(' ')
		}
		v.Properties().writeMap(b)
	}
	b.WriteString(end)
}

func (v Value) writePath(b *strings.Builder) {
	elements := v.List()
	b.WriteByte('<')
	elements[0].write(b)
	for i := 1; i < len(elements); i += 2 {
		before, after := "-", "->"
		if start, _ := elements[i].Ends(); start != elements[i-1].UID() {
			before, after = "<-", "-"
		}
		b.WriteString(before)
		elements[i].write(b)
		b.WriteString(after)
		elements[i+1].write(b)
	}
	b.WriteByte('>')
}

// QuoteName returns a name in backticks, unless a statement can contain it without them.
func QuoteName(name string) string {
	for i, r := range name {
		if r != '_' && !unicode.IsLetter(r) && (i == 0 || !unicode.IsDigit(r)) {
			return "`" + strings.ReplaceAll(name, "`", "``") + "`"
		}
	}
	if name == "" {
		return "``"
	}
	return name
}

// Text returns the result of the function toString. For the kinds that toString refuses, it is the result of String.
func (v Value) Text() string {
	switch v.Kind() {
	case Bool:
		return strconv.FormatBool(v.IsTrue())
	case Int:
		return strconv.FormatInt(v.Int(), 10)
	case Float:
		return formatFloat(v.Float())
	case String:
		return v.Str()
	case Bytes:
		return fmt.Sprintf("0x%x", v.Str())
	case Point:
		return v.Coordinates().String()
	case Duration:
		return v.Duration().String()
	case Date, LocalTime, Time, LocalDateTime, DateTime:
		return v.Instant().String()
	}
	return v.String()
}

// formatFloat returns the shortest text that identifies f, with at least one decimal: 1.0, 0.001, 1.0E-4 or 1.0E7.
func formatFloat(f float64) string {
	switch size := math.Abs(f); {
	case math.IsNaN(f):
		return "NaN"
	case math.IsInf(f, 1):
		return "Infinity"
	case math.IsInf(f, -1):
		return "-Infinity"
	case size == 0 || size >= 1e-3 && size < 1e7:
		return withDecimal(strconv.FormatFloat(f, 'f', -1, 64))
	}
	digits, exponent, _ := strings.Cut(strconv.FormatFloat(f, 'E', -1, 64), "E")
	n, _ := strconv.Atoi(exponent)
	return withDecimal(digits) + "E" + strconv.Itoa(n)
}

func withDecimal(number string) string {
	if strings.Contains(number, ".") {
		return number
	}
	return number + ".0"
}

// System returns the name of the system of coordinates.
func (c Coordinates) System() string {
	switch c.SRID {
	case WGS84:
		return "wgs-84"
	case WGS84In3D:
		return "wgs-84-3d"
	case Cartesian3D:
		return "cartesian-3d"
	}
	return "cartesian"
}

// String returns a call of the function point that creates the point.
func (c Coordinates) String() string {
	z := ""
	if c.Is3D() {
		z = ", z: " + formatFloat(c.Z)
	}
	return fmt.Sprintf("point({x: %s, y: %s%s, crs: '%s'})", formatFloat(c.X), formatFloat(c.Y), z, c.System())
}
