package task

import "dragg/graph/types"

// ValueIndex numbers distinct values from 0, in the order in which they first occur. Values are the same if they have the same type and
// are equal. The zero ValueIndex is ready to use. It refers to the texts of the values.
type ValueIndex struct {
	byText   map[string]int // values of type String
	byInt    map[int64]int
	byUID    map[uint64]int
	byBinary map[string]int // other values, by their type and canonical form
	key      []byte         // buffer for a key of byBinary
	n        int
}

// Number returns the number of v. isNew reports that v has not occurred before.
func (x *ValueIndex) Number(v types.Value) (number int, isNew bool) {
	switch v.Type() {
	case types.String:
		return numberIn(x, &x.byText, v.Str())
	case types.Int:
		return numberIn(x, &x.byInt, v.Int())
	case types.UID:
		return numberIn(x, &x.byUID, v.UID())
	}
	x.key = types.AppendCanonical(append(x.key[:0], byte(v.Type())), v)
	if i, ok := x.byBinary[string(x.key)]; ok { // without a copy of the key
		return i, false
	}
	return numberIn(x, &x.byBinary, string(x.key))
}

func numberIn[K comparable](x *ValueIndex, numbers *map[K]int, key K) (number int, isNew bool) {
	if i, ok := (*numbers)[key]; ok {
		return i, false
	}
	if *numbers == nil {
		*numbers = map[K]int{}
	}
	(*numbers)[key] = x.n
	x.n++
	return x.n - 1, true
}
