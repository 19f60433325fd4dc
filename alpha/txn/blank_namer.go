package txn

import (
	"strconv"
	"sync/atomic"
)

// blankNamer numbers the blank nodes of JSON objects without a uid.
type blankNamer struct {
	node int64 // differs between nodes and their starts
	last atomic.Uint64
}

// next returns a name dg.<node>.<n> for a new blank node (docs/dql-facts.md, fact 102).
func (b *blankNamer) next() string {
	return "dg." + strconv.FormatInt(b.node, 10) + "." + strconv.FormatUint(b.last.Add(1), 10)
}
