package posting

import (
	"crypto/sha256"
	"encoding/binary"
	"math/bits"

	"dragg/posting/keys"
	"dragg/storage"
)

// Digest is a checksum of a set of changes. It does not depend on their order or on the tablet copy, so that two copies of a tablet can
// be compared. It consists of the number of changes and the sum of their hashes modulo 2^128 (Bellare and Micciancio, "A New Paradigm for
// Collision-free Hashing", 1997). The zero Digest is the digest of no changes.
type Digest struct {
	Changes   uint64
	High, Low uint64
}

// Add adds a change.
func (d *Digest) Add(op storage.Op) {
	var buf [512]byte // avoids an allocation for most changes
	b := binary.BigEndian.AppendUint64(buf[:0], uint64(op.Ts))
	var flags byte
	if op.Complete {
		flags |= 1
	}
	if op.Delete {
		flags |= 2
	}
	key := keys.WithoutIncarnation(op.Key)
	b = binary.AppendUvarint(append(b, flags), uint64(len(key)))
	sum := sha256.Sum256(append(append(b, key...), op.Value...))
	d.add(1, binary.BigEndian.Uint64(sum[:]), binary.BigEndian.Uint64(sum[8:]))
}

// AddDigest adds the changes of e.
func (d *Digest) AddDigest(e Digest) { d.add(e.Changes, e.High, e.Low) }

func (d *Digest) add(changes, high, low uint64) {
	var carry uint64
	d.Low, carry = bits.Add64(d.Low, low, 0)
	d.High, _ = bits.Add64(d.High, high, carry)
	d.Changes += changes
}
