package value

import (
	"math/bits"
	"strings"
)

// Kind is the type of a Value.
type Kind uint8

// The kinds of value. The five kinds of instant are in the order of temporal.Kind.
const (
	Null Kind = iota
	Bool
	Int
	Float
	String
	Bytes
	List
	Map
	Node
	Relationship
	Path
	Point
	Date
	LocalTime
	Time
	LocalDateTime
	DateTime
	Duration
	// Trail is the path so far of a pattern of variable length. No expression has this kind.
	Trail
)

var kindNames = [...]string{
	"NULL", "BOOLEAN", "INTEGER", "FLOAT", "STRING", "BYTES", "LIST", "MAP", "NODE", "RELATIONSHIP", "PATH", "POINT",
	"DATE", "LOCAL TIME", "ZONED TIME", "LOCAL DATETIME", "ZONED DATETIME", "DURATION", "TRAIL",
}

// String returns the name of the type in Cypher.
func (k Kind) String() string { return kindNames[k] }

// Kinds is a set of kinds. It never contains Null, because every expression can be null.
type Kinds uint32

// Sets of kinds.
const (
	Bools         Kinds = 1 << Bool
	Ints          Kinds = 1 << Int
	Floats        Kinds = 1 << Float
	Strings       Kinds = 1 << String
	Lists         Kinds = 1 << List
	Maps          Kinds = 1 << Map
	Nodes         Kinds = 1 << Node
	Relationships Kinds = 1 << Relationship
	Paths         Kinds = 1 << Path
	Points        Kinds = 1 << Point
	Durations     Kinds = 1 << Duration
	Instants      Kinds = 1<<Date | 1<<LocalTime | 1<<Time | 1<<LocalDateTime | 1<<DateTime
	Numbers             = Ints | Floats
	Entities            = Nodes | Relationships
	Any           Kinds = 1<<Trail - 2
)

// Set returns the set that contains only k.
func (k Kind) Set() Kinds { return 1 << k & Any }

// Has reports whether the set contains k.
func (s Kinds) Has(k Kind) bool { return s&(1<<k) != 0 }

// String lists the kinds, as in "INTEGER, FLOAT or STRING".
func (s Kinds) String() string {
	if s == Any {
		return "ANY"
	}
	var b strings.Builder
	for ; s != 0; s &= s - 1 {
		b.WriteString(Kind(bits.TrailingZeros32(uint32(s))).String())
		switch left := bits.OnesCount32(uint32(s)) - 1; {
		case left > 1:
			b.WriteString(", ")
		case left == 1:
			b.WriteString(" or ")
		}
	}
	return b.String()
}
