package adapter

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"dragg/graph/types"
)

// maxDigits is the number of significant decimal digits that a bigfloat always keeps.
const maxDigits = 59

// Check returns an error if the graph cannot store a text as a value of the column, or as an element of its list, without a loss.
func (c Column) Check(text string) error {
	id, known := types.ParseID(c.Type)
	if !known || id.IsString() {
		if !utf8.ValidString(text) {
			return errors.New("the text is not valid UTF-8")
		}
		return nil
	}
	if id == types.BigFloat {
		digits, isPlain := significantDigits(text)
		if digits > maxDigits {
			return fmt.Errorf("%.40q… has more than %d digits", text, maxDigits)
		}
		if isPlain {
			return nil
		}
	}
	if v, err := types.Parse(text, id); err != nil || id == types.Float && math.IsInf(v.Float(), 0) {
		return fmt.Errorf("the graph has no %s %.40q", c.Type, text)
	}
	return nil
}

// significantDigits returns the number of significant digits of a decimal number. isPlain is set for a short number without an exponent.
func significantDigits(text string) (n int, isPlain bool) {
	first, digits, points := -1, 0, 0
	for i, c := range []byte(strings.TrimPrefix(text, "-")) {
		switch {
		case c == '.':
			points++
			continue
		case c < '0' || c > '9':
			return n, false
		case c != '0':
			if first < 0 {
				first = i - points
			}
			n = i - points - first + 1
		}
		digits++
	}
	return n, digits > 0 && digits < 100 && points < 2
}

// Normal returns the text with which the graph stores a value of the column. Texts of the same value, such as 1.50 and 1.5, have the same
// result. A text that the graph cannot store is returned unchanged.
func (c Column) Normal(text string) string {
	id, known := types.ParseID(c.Type)
	if !known || id.Textual() {
		return text
	}
	v, err := types.Parse(text, id)
	switch {
	case err != nil:
		return text
	case id == types.DateTime:
		v = types.OfTime(v.Time().UTC())
	case id == types.Float && v.Float() == 0:
		return "0"
	}
	return v.Text()
}

// same reports whether two values are equal in the graph, where a list has no order and an empty list is null.
func (c *Column) same(a, b Value) bool {
	if !c.List {
		return a.Null == b.Null && (a.Null || a.Text == b.Text || c.Normal(a.Text) == c.Normal(b.Text))
	}
	return slices.Equal(a.List, b.List) || slices.Equal(c.normalSet(a.List), c.normalSet(b.List))
}

// normalSet returns the distinct results of Normal for some texts, in ascending order.
func (c *Column) normalSet(texts []string) (out []string) {
	for _, text := range texts {
		out = append(out, c.Normal(text))
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// storable returns the part of a value that the graph can store, and the reason if that is not all of it.
func (c *Column) storable(v Value) (Value, error) {
	if v.Null {
		return v, nil
	}
	if !c.List {
		if err := c.Check(v.Text); err != nil {
			return Value{Null: true}, err
		}
		return v, nil
	}
	for _, text := range v.List {
		if err := c.Check(text); err != nil {
			return Value{List: slices.DeleteFunc(slices.Clone(v.List), func(text string) bool { return c.Check(text) != nil })}, err
		}
	}
	return v, nil
}

// quadBytes is the usual size of an N-Quad without its value.
const quadBytes = 48

func (v *Value) size() int {
	n := quadBytes + len(v.Text)
	for _, text := range v.List {
		n += quadBytes + len(text)
	}
	return n
}

// Size returns the approximate number of bytes that the row needs in a request.
func (r *Row) Size() int {
	n := quadBytes
	for _, text := range r.Key {
		n += len(text)
	}
	for _, v := range r.Values {
		n += v.size()
	}
	return n
}

func sizeOf(rows []Row) (n int) {
	for i := range rows {
		n += rows[i].Size()
	}
	return n
}

// leading returns the number of items at the start of a list that have at most maxBytes together. It is at least 1, unless there are none.
func leading(items int, size func(i int) int, maxBytes int) int {
	for i, sum := 0, 0; i < items; i++ {
		if sum += size(i); sum > maxBytes {
			return max(i, 1)
		}
	}
	return items
}

func leadingRows(rows []Row, maxBytes int) int {
	return leading(len(rows), func(i int) int { return rows[i].Size() }, maxBytes)
}

// id returns the row's identity after the change.
func (r *Row) id() rowID { return rowID{r.Table, keyText(r.Key)} }

// oldID returns the row's identity before the change.
func (r *Row) oldID() rowID {
	if r.OldKey == nil {
		return r.id()
	}
	return rowID{r.Table, keyText(r.OldKey)}
}

// hasChanged reports whether the change includes a column.
func (r *Row) hasChanged(column string) bool {
	return r.Changed == nil || slices.Contains(r.Changed, column)
}

// keyIn returns the values of some columns as the text of a key. It returns false if a value is missing or null.
func keyIn(values map[string]Value, columns []string) (string, bool) {
	if len(columns) == 1 {
		v, ok := values[columns[0]]
		return v.Text, ok && !v.Null
	}
	texts := make([]string, len(columns))
	for i, name := range columns {
		v, ok := values[name]
		if !ok || v.Null {
			return "", false
		}
		texts[i] = v.Text
	}
	return keyText(texts), true
}
