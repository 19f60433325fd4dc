package procedure

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
)

// optionsArgument is the last argument of a procedure with options.
var optionsArgument = Field{Name: "options", Kinds: value.Maps, IsOptional: true, Default: value.OfSortedMap(nil, nil)}

// options reads the map with the options of a procedure. It keeps the first error, and then returns defaults.
type options struct {
	procedure string
	given     value.Value
	err       error
}

// newOptions checks that a map has only known keys.
func newOptions(procedure string, given value.Value, known ...string) *options {
	o := &options{procedure: procedure, given: given}
	keys, _ := given.Entries()
	for _, key := range keys {
		if !slices.Contains(known, key) {
			o.fail("has no option %.40s: its options are %s", key, strings.Join(known, ", "))
		}
	}
	return o
}

func (o *options) fail(format string, args ...any) {
	if o.err == nil {
		o.err = status.New(status.ProcedureFailed, o.procedure+" "+format, args...)
	}
}

// get returns an option. ok is false if it is missing or invalid. An option that is null is invalid, because the default for labels or
// nodes would select more than the user has meant.
func (o *options) get(key, expected string, accepts func(value.Value) bool) (v value.Value, ok bool) {
	v, ok = o.given.Get(key)
	if ok && !accepts(v) {
		o.fail("needs %s for the option %s, but has %.60s", expected, key, v)
		return v, false
	}
	return v, ok
}

func (o *options) flag(key string, otherwise bool) bool {
	if v, ok := o.get(key, "true or false", func(v value.Value) bool { return v.Kind() == value.Bool }); ok {
		return v.IsTrue()
	}
	return otherwise
}

func (o *options) integer(key string, otherwise, least, most int64) int {
	expected := "an integer from " + value.OfInt(least).Text() + " to " + value.OfInt(most).Text()
	if v, ok := o.get(key, expected, func(v value.Value) bool { return v.Kind() == value.Int && v.Int() >= least && v.Int() <= most }); ok {
		return int(v.Int())
	}
	return int(otherwise)
}

func (o *options) number(key string, otherwise, least, most float64) float64 {
	expected := "a number from " + value.OfFloat(least).Text() + " to " + value.OfFloat(most).Text()
	if v, ok := o.get(key, expected, func(v value.Value) bool { return v.IsNumber() && v.Float() >= least && v.Float() <= most }); ok {
		return v.Float()
	}
	return otherwise
}

func (o *options) text(key string) string {
	v, _ := o.get(key, "a string", func(v value.Value) bool { return v.Kind() == value.String })
	return v.Str()
}

// list returns an option that is a value of a kind, or a list of them.
func (o *options) list(key string, kind value.Kind) (list []value.Value, ok bool) {
	v, ok := o.get(key, "a "+kind.String()+" or a list of them", func(v value.Value) bool {
		return !v.IsNull() && !slices.ContainsFunc(function.Elements(v), func(e value.Value) bool { return e.Kind() != kind })
	})
	if !ok {
		return nil, false
	}
	return function.Elements(v), true
}

// names returns an option with strings without duplicates, or nil if it is missing.
func (o *options) names(key string) []string {
	list, ok := o.list(key, value.String)
	if !ok {
		return nil
	}
	names := make([]string, len(list))
	for i, v := range list {
		names[i] = v.Str()
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// nodes returns an option with nodes, in ascending order without duplicates.
func (o *options) nodes(key string) (uids []graph.UID, ok bool) {
	list, ok := o.list(key, value.Node)
	for _, v := range list {
		uids = append(uids, v.UID())
	}
	slices.Sort(uids)
	return slices.Compact(uids), ok
}

// selection returns the nodes that satisfy both of the options labels and nodes. ok is false if neither is given.
func (o *options) selection(g *store.Graph) (uids []graph.UID, ok bool, err error) {
	labels := o.names("labels")
	uids, ok = o.nodes("nodes")
	if labels == nil || o.err != nil {
		return uids, ok, o.err
	}
	set, err := g.WithLabel(labels, 0)
	if ok {
		set = uidset.And(set, uidset.FromSorted(uids))
	}
	if err == nil {
		err = g.Meter.Borrow(8 * set.Len())
	}
	return set.Slice(), true, err
}
