package posting

import (
	"encoding/binary"

	"github.com/cespare/xxhash/v2"

	"dragg/graph"
	"dragg/schema"
)

// conflicts computes the conflict keys of one predicate (docs/dql-facts.md, fact 124). A conflict key is a hash of the namespace, the
// predicate and the changed data. It does not include the incarnation, so that it stays the same when the tablet moves. The parts of a
// split predicate count as one predicate.
//
//	scalar value, single edge:   uid                two writes of one graph node conflict, in any language
//	value or edge of a list:     uid, element       two writes of the same value or edge conflict
//	list with a lossy index:     uid, token         two changes of values with the same token conflict
//	@upsert, @unique:            token              two graph nodes that add or remove the same value conflict
//	@noconflict, unless @unique: none
//
// An index is lossy if different values can have the same token. @count adds no conflict keys, because counts are derived at commit, in
// log order.
type conflicts struct {
	disabled bool
	base     xxhash.Digest
}

// The kinds of conflict key, which are part of the hash.
const (
	onSubject byte = iota + 1
	onElement
	onSubjectToken
	onToken
)

func newConflicts(p graph.Predicate) conflicts {
	var c conflicts
	c.base.Reset()
	var b [8]byte
	name := schema.PredicateOf(p.Name)
	c.write(&c.base, binary.BigEndian.AppendUint64(b[:0], uint64(p.Namespace)))
	c.write(&c.base, binary.BigEndian.AppendUint64(b[:0], uint64(len(name))))
	c.write(&c.base, []byte(name))
	return c
}

func (c *conflicts) write(d *xxhash.Digest, b []byte) {
	_, _ = d.Write(b) // a Digest never returns an error
}

func (c *conflicts) key(kind byte, uid graph.UID, element uint64, tokenKey []byte) graph.ConflictKey {
	d := c.base
	var b [17]byte
	b[0] = kind
	binary.BigEndian.PutUint64(b[1:], uint64(uid))
	binary.BigEndian.PutUint64(b[9:], element)
	c.write(&d, b[:])
	c.write(&d, tokenKey)
	return graph.ConflictKey(d.Sum64())
}
