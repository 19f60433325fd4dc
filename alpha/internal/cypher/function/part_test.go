package function

import (
	"strings"
	"testing"
	"unsafe"

	"dragg/alpha/internal/cypher/value"
)

// A part of a string or list does not refer to the whole. The memory of a statement counts only the part.
func TestPartsAreCopies(t *testing.T) {
	text, one := value.OfString(" "+strings.Repeat("a,", 50)), value.OfInt(1)
	list := value.OfStrings(strings.Split(text.Str(), ","))
	address := func(v value.Value) (start, size uintptr) {
		if v.Kind() == value.List {
			return uintptr(unsafe.Pointer(unsafe.SliceData(v.List()))), uintptr(value.Size * len(v.List()))
		}
		return uintptr(unsafe.Pointer(unsafe.StringData(v.Str()))), uintptr(len(v.Str()))
	}
	for name, args := range map[string][]value.Value{
		"left": {text, one}, "right": {text, one}, "substring": {text, one, one}, "btrim": {text}, "split": {text, value.OfString(",")},
		"tail": {list},
	} {
		part, err := Lookup(name).Apply(&Context{}, args)
		if name == "split" {
			part = part.List()[1]
		}
		at, _ := address(part)
		if start, size := address(args[0]); err != nil || at >= start && at < start+size {
			t.Errorf("%s refers to its argument: %v", name, err)
		}
	}
}
