package store

import (
	"math"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// A tablet compares in the type of its predicate, and Cypher in the types of the values. So the searches in this file promise only to
// find every node that Cypher's comparison accepts. The executor tests the nodes again, unless a search reports that it is exact.

// HasIndexForEquality reports whether the tablet finds the nodes with a value without reading all values.
func (p Property) HasIndexForEquality() bool {
	return p.isSearchable() && slices.ContainsFunc(p.Index, func(k tok.Tokenizer) bool {
		return p.IsBuilt(k) && schema.FindsValues(k)
	})
}

// HasIndexForOrder reports whether the tablet finds the nodes with values in a range without reading all values.
func (p Property) HasIndexForOrder() bool {
	return p.isSearchable() && slices.ContainsFunc(p.Index, func(k tok.Tokenizer) bool { return p.IsBuilt(k) && k.Sortable() })
}

// isSearchable reports whether the tablet's comparison of the values agrees with that of Cypher.
func (p Property) isSearchable() bool {
	switch p.Type {
	case types.Default, types.String, types.Int, types.Float, types.Bool, types.DateTime, types.Any:
		return true
	}
	return false
}

// search returns a search in the whole predicate. Without an index, the tablet tests all values.
func (p Property) search(f task.Func) task.Task {
	return task.Task{Kind: task.Match, Root: true, Optional: true, Predicate: p.Name, Langs: p.Langs, Func: f}
}

// Seek returns the nodes whose property equals one of some values, and perhaps others unless isExact is set. With inList, it returns those
// whose list contains one of the values. If the property has no index, Seek tests the nodes with one of the labels, if there are any.
func (g *Graph) Seek(key string, values []value.Value, inList bool, labels []string) (nodes uidset.Set, isExact bool, err error) {
	p, ok := g.Property(key)
	if !ok {
		g.noteUnknownKey(key)
		return nodes, true, nil
	}
	f := task.Func{Name: task.Has}
	if p.isSearchable() && (inList || !p.List) && !(inList && p.Type == types.Any) {
		f.Name, isExact = task.Eq, p.Type != types.Float && p.Type != types.DateTime
		for _, v := range values {
			if text, ok := p.argument(v); ok {
				f.Args = append(f.Args, text)
			}
		}
		if len(f.Args) == 0 {
			return nodes, true, nil
		}
		if slices.ContainsFunc(f.Args, isUnsearchable) {
			f, isExact = task.Func{Name: task.Has}, false
		}
	}
	t := p.search(f)
	if len(labels) > 0 && (f.Name == task.Has || !p.HasIndexForEquality()) {
		if nodes, err = g.WithLabel(labels, 0); err != nil || nodes.IsEmpty() {
			return nodes, true, err
		}
		t.Root, t.Frontier = false, nodes.Slice()
	}
	nodes, err = g.union(t)
	if err == nil && nodes.IsEmpty() {
		g.noteLanguages(p, t)
	}
	return nodes, isExact, err
}

// unsearchable is the result of argument for a value that may be stored, but that a task cannot carry.
const unsearchable = "\xff"

func isUnsearchable(arg string) bool { return !utf8.ValidString(arg) }

// argument returns a value as the argument of eq. It returns false if no value of the predicate can equal it.
func (p Property) argument(v value.Value) (string, bool) {
	k := v.Kind()
	switch p.Type {
	case types.Any:
		return anyArgument(v)
	case types.Int:
		if k == value.Float && math.Abs(v.Float()) <= math.MaxInt64 {
			whole := value.OfInt(int64(v.Float()))
			return whole.Text(), value.Equivalent(whole, v)
		}
		return strconv.FormatInt(v.Int(), 10), k == value.Int
	case types.Float:
		if math.IsInf(v.Float(), 0) || v.Float() == 0 { // an index can have different keys for 0 and -0
			return unsearchable, v.IsNumber()
		}
		return strconv.FormatFloat(v.Float(), 'g', -1, 64), v.IsNumber() && !math.IsNaN(v.Float())
	case types.Bool:
		return strconv.FormatBool(v.IsTrue()), k == value.Bool
	case types.DateTime:
		if k != value.DateTime {
			return "", false
		}
		if t := v.Instant().T.UTC(); t.Year() >= 0 && t.Year() <= 9999 {
			return t.Format(time.RFC3339Nano), true
		}
		return unsearchable, true
	}
	return v.Str(), k == value.String
}

// anyArgument is argument for a predicate of the type any.
func anyArgument(v value.Value) (string, bool) {
	isList, parts := v.Kind() == value.List, []value.Value{v}
	if isList { // DQL can store lists that Stored refuses
		parts = v.List()
	}
	elements := make([]types.Value, len(parts))
	for i, e := range parts {
		var err error
		if elements[i], err = Stored(e); err != nil || e.Kind() == value.Float && math.IsNaN(e.Float()) {
			return "", false
		}
	}
	if !isList {
		return tok.Argument(elements[0]), true
	}
	list, err := types.NewList(elements)
	return tok.Argument(list), err == nil
}

// Bounds limit the values of a property. Each row of a batch may have its own, so a value must only satisfy one of each list. An empty
// list means no limit. All bounds are inclusive.
type Bounds struct {
	Lower, Upper []value.Value
	// ArePrefixes reports that the value is a string that begins with one of Lower.
	ArePrefixes bool
}

// SeekRange returns the nodes whose property is within bounds, and perhaps other nodes with the property.
func (g *Graph) SeekRange(key string, b Bounds) (uidset.Set, error) {
	p, ok := g.Property(key)
	if !ok {
		g.noteUnknownKey(key)
		return uidset.Set{}, nil
	}
	if b.ArePrefixes {
		b.Upper = make([]value.Value, len(b.Lower))
		for i, prefix := range b.Lower {
			b.Upper[i] = successor(prefix.Str())
		}
	}
	f := task.Func{Name: task.Has}
	if p.HasIndexForOrder() && !p.List && p.Type != types.Bool {
		lower, hasLower := p.widest(b.Lower, -1)
		upper, hasUpper := p.widest(b.Upper, 1)
		switch {
		case hasLower && hasUpper:
			f = task.Func{Name: task.Between, Args: []string{lower, upper}}
		case hasLower:
			f = task.Func{Name: task.Ge, Args: []string{lower}}
		case hasUpper:
			f = task.Func{Name: task.Le, Args: []string{upper}}
		}
	}
	return g.union(p.search(f))
}

// successor returns a string that is greater than all strings with a prefix, or null.
func successor(prefix string) value.Value {
	last, size := utf8.DecodeLastRuneInString(prefix)
	if last == utf8.RuneError || !utf8.ValidRune(last+1) {
		return value.Value{}
	}
	return value.OfString(prefix[:len(prefix)-size] + string(last+1))
}

// widest returns the lowest of some bounds for the direction -1, or the highest for 1, as the argument of a task. It returns false if the
// search must do without a bound.
func (p Property) widest(bounds []value.Value, direction int) (widest string, ok bool) {
	var best value.Value
	for i, v := range bounds {
		if p.Type == types.Int && v.Kind() == value.Float {
			v = value.OfFloat(math.Trunc(v.Float())) // no integer lies between a number and its integer part
		}
		text, ok := p.argument(v)
		if p.Type == types.Float && v.IsNumber() && v.Float() == 0 {
			text = strconv.FormatFloat(float64(direction)*math.SmallestNonzeroFloat64, 'g', -1, 64)
		}
		isMixed := v.Kind() != bounds[0].Kind() && !(v.IsNumber() && bounds[0].IsNumber())
		if !ok || isUnsearchable(text) || isMixed || v.Kind() == value.List { // an index orders lists of datetimes differently
			return "", false
		}
		if i == 0 || value.Order(v, best) == direction {
			best, widest = v, text
		}
	}
	return widest, len(bounds) > 0
}

// UIDOf returns the uid for which id or elementId returns a value, and whether there is one.
func UIDOf(v value.Value, isElementID bool) (graph.UID, bool) {
	u := graph.UID(v.Int())
	switch {
	case isElementID:
		n, err := strconv.ParseUint(v.Str(), 0, 64)
		u = graph.UID(n)
		return u, err == nil && u != 0 && u <= graph.MaxUID && v.Kind() == value.String && u.String() == v.Str()
	case v.Kind() == value.Float:
		u = graph.UID(int64(v.Float()))
	}
	return u, u != 0 && u <= graph.MaxUID && value.Equivalent(v, value.OfInt(int64(u)))
}
