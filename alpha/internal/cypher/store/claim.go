package store

import (
	"encoding/binary"
	"math"

	"github.com/cespare/xxhash/v2"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/schema"
)

// Claim makes the transaction conflict with every concurrent one that claims the same hash. It must be followed by a change. Hashes are
// compared between Alphas, so the functions in this file must not change.
func (g *Graph) Claim(hash uint64) {
	g.changes.keys = append(g.changes.keys, Combine(uint64(g.Schema.Resolve("").Namespace), hash))
}

// ClaimProperties makes two transactions conflict that replace all properties of a node. Otherwise, the node could get the keys of both.
func (g *Graph) ClaimProperties(u graph.UID) {
	if !g.changes.isFresh(u) {
		g.Claim(Hash(value.OfNode(u)))
	}
}

// claimPair protects the edge of a pair in a predicate whose edges have no conflict keys.
func (g *Graph) claimPair(p *schema.Predicate, pair edge) {
	if !p.List {
		pair.end = 0
	}
	g.Claim(Combine(xxhash.Sum64String(p.Name.Name), uint64(pair.start), uint64(pair.end)))
}

// ElementHash returns the hash of a node or relationship in a pattern to merge. The labels must be in ascending order.
func ElementHash(labels []string, properties value.Value) (h uint64) {
	for _, label := range labels {
		h = Combine(h, Hash(value.OfString(label)))
	}
	if keys, _ := properties.Entries(); len(keys) > 0 {
		h = Combine(h, Hash(properties))
	}
	return h
}

// LinkHash returns the hash of a relationship with its nodes, from those of the three. It does not depend on the direction.
func LinkHash(left, right, link uint64) uint64 {
	return Combine(min(left, right), max(left, right), link)
}

// Combine returns the hash of a sequence of hashes.
func Combine(hashes ...uint64) uint64 {
	b := make([]byte, 0, 32)
	for _, h := range hashes {
		b = binary.LittleEndian.AppendUint64(b, h)
	}
	return xxhash.Sum64(b)
}

// Hash returns a hash that is the same for equal values of properties, or for the same node, in every process.
func Hash(v value.Value) uint64 {
	switch k := v.Kind(); k {
	case value.Int:
		return Combine(uint64(v.Int()))
	case value.Float:
		f := v.Float()
		if f == math.Trunc(f) && f >= math.MinInt64 && f < math.MaxInt64 {
			return Combine(uint64(int64(f)))
		}
		return Combine(uint64(k), math.Float64bits(f))
	case value.String, value.Bytes:
		return xxhash.Sum64String(v.Str())
	case value.Point:
		c := v.Coordinates()
		return Combine(uint64(c.SRID), Hash(value.OfFloat(c.X)), Hash(value.OfFloat(c.Y)), Hash(value.OfFloat(c.Z)))
	case value.Node:
		return Combine(uint64(k), uint64(v.UID()))
	case value.List, value.Map:
		h := uint64(k)
		keys, _ := v.Entries()
		for _, key := range keys {
			h = Combine(h, xxhash.Sum64String(key))
		}
		for _, part := range partsOf(v) {
			h = Combine(h, Hash(part))
		}
		return h
	}
	return xxhash.Sum64String(v.String())
}
