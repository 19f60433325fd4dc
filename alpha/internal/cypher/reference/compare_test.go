package reference

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/alpha/internal/cypher/value"
)

// comparison specifies the differences between two results that do not matter. The identities of nodes never do.
type comparison struct {
	ignoresRowOrder, ignoresListOrder bool
	// roundsFloats reports that only nine digits of a float count.
	roundsFloats bool
}

// bagPrefix begins the name of a column whose lists have no particular order.
const bagPrefix = "bag"

// difference describes how two results differ, or returns "".
func (c comparison) difference(got, want Result) string {
	if !slices.Equal(got.Columns, want.Columns) {
		return fmt.Sprintf("got the columns %q, want %q", got.Columns, want.Columns)
	}
	gotLines, wantLines := c.lines(got), c.lines(want)
	if slices.Equal(gotLines, wantLines) {
		return ""
	}
	first := 0
	for first < min(len(gotLines), len(wantLines)) && gotLines[first] == wantLines[first] {
		first++
	}
	excerpt := func(lines []string) string { return strings.Join(lines[first:min(first+3, len(lines))], "; ") }
	return fmt.Sprintf("got %d rows, want %d; from row %d:\n got %.600s\nwant %.600s",
		len(gotLines), len(wantLines), first+1, excerpt(gotLines), excerpt(wantLines))
}

func (c comparison) lines(r Result) (lines []string) {
	for _, values := range r.Rows {
		texts := make([]string, len(values))
		for i, v := range values {
			column := c
			column.ignoresListOrder = c.ignoresListOrder || strings.HasPrefix(r.Columns[i], bagPrefix)
			texts[i] = column.normalize(v).String()
		}
		lines = append(lines, strings.Join(texts, " | "))
	}
	if c.ignoresRowOrder {
		slices.Sort(lines)
	}
	return lines
}

// normalize returns a value that has the same text as all others that differ from v only in ways that do not matter.
func (c comparison) normalize(v value.Value) value.Value {
	return transform(v, func(v value.Value) value.Value {
		switch {
		case v.Kind() == value.Float && v.Float() == 0:
			return value.OfFloat(0)
		case v.Kind() == value.Float && c.roundsFloats:
			rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v.Float(), 'g', 9, 64), 64)
			return value.OfFloat(rounded)
		case v.Kind() == value.List && c.ignoresListOrder:
			byText := func(a, b value.Value) int { return strings.Compare(a.String(), b.String()) }
			return value.OfList(slices.SortedFunc(slices.Values(v.List()), byText))
		}
		return v
	})
}

// transform replaces v and all values inside it by the results of replace, the innermost first.
func transform(v value.Value, replace func(value.Value) value.Value) value.Value {
	all := func(values []value.Value) (replaced []value.Value) {
		for _, element := range values {
			replaced = append(replaced, transform(element, replace))
		}
		return replaced
	}
	switch v.Kind() {
	case value.List:
		v = value.OfList(all(v.List()))
	case value.Path:
		v = value.OfPath(all(v.List()))
	case value.Map:
		keys, values := v.Entries()
		v = value.OfSortedMap(keys, all(values))
	case value.Node:
		v = value.OfResolvedNode(v.UID(), v.Labels(), transform(v.Properties(), replace))
	case value.Relationship:
		start, end := v.Ends()
		v = value.OfRelationship(v.Type(), start, end, transform(v.Properties(), replace))
	}
	return replace(v)
}

// transformed returns the result with transform applied to all its values.
func (r Result) transformed(replace func(value.Value) value.Value) Result {
	out := Result{Columns: r.Columns}
	for _, values := range r.Rows {
		var row []value.Value
		for _, v := range values {
			row = append(row, transform(v, replace))
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}
