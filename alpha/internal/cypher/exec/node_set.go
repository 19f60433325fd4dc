package exec

import (
	"math/bits"
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// nodeSet contains the distinct nodes of a column, as the frontier of a task.
type nodeSet struct {
	uids []graph.UID // ascending
	// positions has the index in uids for each row, or -1 if its value is not a node.
	positions rowMap
	// other is a value of the column that is neither a node nor null, or null if there is none.
	other value.Value
}

// nodes returns the nodes in the column of a variable.
func (b *batch) nodes(slot int) *nodeSet {
	c := b.find(columnName{slot: slot})
	if c.nodes == nil {
		c.nodes = newNodeSet(c.values)
	}
	return c.nodes
}

// patternNodes is like nodes, for a variable that a pattern uses as a node.
func (b *batch) patternNodes(slot int) (*nodeSet, error) {
	s := b.nodes(slot)
	if !s.other.IsNull() {
		return nil, function.Mismatch("a pattern", value.Nodes, s.other)
	}
	return s, nil
}

// wordsPerNode is the number of words of a bitmap that can be visited in the time that sorting takes for each node.
const wordsPerNode = 16

func newNodeSet(c column) *nodeSet {
	s := &nodeSet{uids: make([]graph.UID, 0, len(c))}
	lowest, highest, isAscending := graph.MaxUID, graph.UID(0), true
	for _, v := range c {
		switch u := v.UID(); {
		case v.Kind() != value.Node:
			if !v.IsNull() {
				s.other = v
			}
		case len(s.uids) == 0 || u != s.uids[len(s.uids)-1]:
			isAscending = isAscending && u > highest
			s.uids, lowest, highest = append(s.uids, u), min(lowest, u), max(highest, u)
		}
	}
	switch {
	case len(c) == 1 && len(s.uids) == 1:
		s.positions = firstRow
	case isAscending && len(s.uids) == len(c):
	case !isAscending && (highest-lowest)/64 < graph.UID(wordsPerNode*len(s.uids)):
		s.rankInBitmap(c, lowest, highest)
	default:
		slices.Sort(s.uids)
		s.uids = slices.Compact(s.uids)
		s.setPositions(c, func(u graph.UID) int {
			i, _ := slices.BinarySearch(s.uids, u)
			return i
		})
	}
	return s
}

// rankInBitmap sorts the uids with a bitmap. The position of a uid is the number of bits before it.
func (s *nodeSet) rankInBitmap(c column, lowest, highest graph.UID) {
	words := make([]uint64, (highest-lowest)/64+1)
	for _, u := range s.uids {
		words[(u-lowest)/64] |= 1 << ((u - lowest) % 64)
	}
	before := make([]int32, len(words))
	s.uids = s.uids[:0]
	for i, word := range words {
		before[i] = int32(len(s.uids))
		for ; word != 0; word &= word - 1 {
			s.uids = append(s.uids, lowest+graph.UID(64*i+bits.TrailingZeros64(word)))
		}
	}
	s.setPositions(c, func(u graph.UID) int {
		i, bit := (u-lowest)/64, (u-lowest)%64
		return int(before[i]) + bits.OnesCount64(words[i]&(1<<bit-1))
	})
}

func (s *nodeSet) setPositions(c column, positionOf func(graph.UID) int) {
	s.positions = make(rowMap, len(c))
	for i, v := range c {
		switch {
		case v.Kind() != value.Node:
			s.positions[i] = -1
		case i > 0 && v == c[i-1]:
			s.positions[i] = s.positions[i-1]
		default:
			s.positions[i] = int32(positionOf(v.UID()))
		}
	}
}
