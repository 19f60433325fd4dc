// Package value defines the values of Cypher, with their equality and their order.
//
// Values are immutable, and may be copied and shared between goroutines. A node or relationship is only its identity until it is
// resolved: then it also has its labels and properties. All values in the result of a statement are resolved.
package value

import (
	"math"
	"slices"
	"strings"
	"unsafe"

	"dragg/graph/temporal"
)

// Value is a value of any kind. The zero Value is null. The operator == reports whether two values are the same in memory; use Equal to
// compare their contents.
//
// A Value has only three words, because a column holds many of them.
type Value struct {
	ptr unsafe.Pointer
	num uint64 // the number, the length, or a uid
	// meta is the kind (8 bits), the depth of nesting (8 bits), and the size of the contents in bytes. A list can contain the same list twice
	// at each level, so visiting its contents to find these could take exponential time.
	meta uint64
}

// Size is the size of a Value itself in bytes.
const Size = int(unsafe.Sizeof(Value{}))

// MaxDepth is the deepest nesting of lists and maps that a statement may create. It limits the recursion of all functions on values.
const MaxDepth = 200

const (
	depthShift = 8
	sizeShift  = 16
	maxSize    = 1 << 46
)

func meta(k Kind, depth, size int) uint64 {
	return uint64(k) | uint64(min(depth, math.MaxUint8))<<depthShift | uint64(min(size, maxSize))<<sizeShift
}

// metaOf returns the meta word of a value that contains others, and extra further bytes.
func metaOf(k Kind, contents []Value, extra int) uint64 {
	depth, size := 0, extra+Size*len(contents)
	for _, v := range contents {
		depth, size = max(depth, v.Depth()), min(size+v.HeapBytes(), maxSize)
	}
	return meta(k, depth+1, size)
}

// Kind returns the kind of v.
func (v Value) Kind() Kind { return Kind(v.meta) }

// IsNull reports whether v is null.
func (v Value) IsNull() bool { return v.Kind() == Null }

// Depth returns the number of levels of lists and maps in v.
func (v Value) Depth() int { return int(uint8(v.meta >> depthShift)) }

// HeapBytes returns the approximate size of the contents of v. Shared contents count once for each use.
func (v Value) HeapBytes() int { return int(v.meta >> sizeShift) }

// OfBool returns true or false.
func OfBool(b bool) Value {
	if b {
		return Value{num: 1, meta: uint64(Bool)}
	}
	return Value{meta: uint64(Bool)}
}

// OfInt returns an integer.
func OfInt(i int64) Value { return Value{num: uint64(i), meta: uint64(Int)} }

// OfFloat returns a float.
func OfFloat(f float64) Value { return Value{num: math.Float64bits(f), meta: uint64(Float)} }

// OfString returns a string.
func OfString(s string) Value {
	return Value{ptr: unsafe.Pointer(unsafe.StringData(s)), num: uint64(len(s)), meta: meta(String, 0, len(s))}
}

// OfBytes returns an array of bytes.
func OfBytes(b string) Value {
	return Value{ptr: unsafe.Pointer(unsafe.StringData(b)), num: uint64(len(b)), meta: meta(Bytes, 0, len(b))}
}

// OfList returns a list. The caller must not change the elements afterwards.
func OfList(elements []Value) Value {
	return Value{ptr: unsafe.Pointer(unsafe.SliceData(elements)), num: uint64(len(elements)), meta: metaOf(List, elements, 0)}
}

// OfStrings returns a list of strings.
func OfStrings(texts []string) Value {
	list := make([]Value, len(texts))
	for i, s := range texts {
		list[i] = OfString(s)
	}
	return OfList(list)
}

type entries struct {
	keys   []string
	values []Value
}

// OfSortedMap returns a map whose keys are distinct and in ascending order. The caller must not change the slices afterwards.
func OfSortedMap(keys []string, values []Value) Value {
	keyBytes := 0
	for _, k := range keys {
		keyBytes += int(unsafe.Sizeof(k)) + len(k)
	}
	return Value{ptr: unsafe.Pointer(&entries{keys, values}), meta: metaOf(Map, values, keyBytes)}
}

// OfMap returns a map. If a key occurs several times, its last value counts.
func OfMap(keys []string, values []Value) Value {
	order := make([]int, len(keys))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return strings.Compare(keys[a], keys[b]) })
	sortedKeys, sortedValues := make([]string, 0, len(keys)), make([]Value, 0, len(keys))
	for n, i := range order {
		if n+1 == len(order) || keys[order[n+1]] != keys[i] {
			sortedKeys, sortedValues = append(sortedKeys, keys[i]), append(sortedValues, values[i])
		}
	}
	return OfSortedMap(sortedKeys, sortedValues)
}

// OfInstant returns a date, a time or a datetime.
func OfInstant(t temporal.Instant) Value {
	return Value{ptr: unsafe.Pointer(&t), meta: meta(Date+Kind(t.Kind), 0, int(unsafe.Sizeof(t)))}
}

// OfDuration returns a duration.
func OfDuration(d temporal.Duration) Value {
	return Value{ptr: unsafe.Pointer(&d), meta: meta(Duration, 0, int(unsafe.Sizeof(d)))}
}

// Coordinates are the content of a point. For WGS-84, X is the longitude, Y the latitude and Z the height. Z is 0 in two dimensions.
type Coordinates struct {
	SRID    int
	X, Y, Z float64
}

// The identifiers of the systems of coordinates.
const (
	WGS84       = 4326
	WGS84In3D   = 4979
	Cartesian   = 7203
	Cartesian3D = 9157
)

// Is3D reports whether the point has a third coordinate.
func (c Coordinates) Is3D() bool { return c.SRID == WGS84In3D || c.SRID == Cartesian3D }

// OfPoint returns a point.
func OfPoint(c Coordinates) Value {
	return Value{ptr: unsafe.Pointer(&c), meta: meta(Point, 0, int(unsafe.Sizeof(c)))}
}

// Each accessor below must be called for a value of its kind, unless its comment permits others.

// IsTrue reports whether v is the boolean true. v may have any kind.
func (v Value) IsTrue() bool { return v.Kind() == Bool && v.num == 1 }

// IsFalse reports whether v is the boolean false. v may have any kind.
func (v Value) IsFalse() bool { return v.Kind() == Bool && v.num == 0 }

// IsNumber reports whether v is an integer or a float. v may have any kind.
func (v Value) IsNumber() bool { return Numbers.Has(v.Kind()) }

// Int returns the number of an integer.
func (v Value) Int() int64 { return int64(v.num) }

// Float returns the number of a float, or the nearest float to an integer.
func (v Value) Float() float64 {
	if v.Kind() == Int {
		return float64(int64(v.num))
	}
	return math.Float64frombits(v.num)
}

// Str returns the content of a string or an array of bytes, and "" for other kinds.
func (v Value) Str() string {
	if k := v.Kind(); k != String && k != Bytes {
		return ""
	}
	return unsafe.String((*byte)(v.ptr), int(v.num))
}

// List returns the elements of a list, or the alternating nodes and relationships of a path, and nil for other kinds. The caller must not
// change them.
func (v Value) List() []Value {
	if k := v.Kind(); k != List && k != Path {
		return nil
	}
	return unsafe.Slice((*Value)(v.ptr), int(v.num))
}

// Entries returns the keys of a map in ascending order with their values, and nil for other kinds. The caller must not change them.
func (v Value) Entries() (keys []string, values []Value) {
	if v.Kind() != Map {
		return nil, nil
	}
	e := (*entries)(v.ptr)
	return e.keys, e.values
}

// Get returns the value of a key in a map, and whether the map has the key. Other kinds have no keys.
func (v Value) Get(key string) (Value, bool) {
	keys, values := v.Entries()
	if i, ok := slices.BinarySearch(keys, key); ok {
		return values[i], true
	}
	return Value{}, false
}

// Instant returns the content of a date, a time or a datetime.
func (v Value) Instant() temporal.Instant { return *(*temporal.Instant)(v.ptr) }

// Duration returns the content of a duration.
func (v Value) Duration() temporal.Duration { return *(*temporal.Duration)(v.ptr) }

// Coordinates returns the content of a point.
func (v Value) Coordinates() Coordinates { return *(*Coordinates)(v.ptr) }
