package types

import (
	"encoding/binary"
	"math"

	"github.com/dgryski/go-farm"
)

// Fingerprint returns a 64-bit hash of v. Lists of values are stored and returned in the order of their fingerprints
// (docs/dql-facts.md, fact 23). It is the FarmHash of the text of textual values, or of a normal form of other values. Equal
// values have equal fingerprints: -0 is treated as 0, and a datetime as its instant. Fingerprints are on disk, so they must
// never change.
func Fingerprint(v Value) uint64 {
	var buf [64]byte
	switch v.typ {
	case Default, String, Password, Binary:
		return farm.Fingerprint64([]byte(v.Str()))
	case Float:
		if v.Float() == 0 {
			v.num = math.Float64bits(0)
		}
		return farm.Fingerprint64(binary.LittleEndian.AppendUint64(buf[:0], v.num))
	case Int, UID, Bool:
		return farm.Fingerprint64(binary.LittleEndian.AppendUint64(buf[:0], v.num))
	case DateTime:
		t := v.Time()
		b := binary.LittleEndian.AppendUint64(buf[:0], uint64(t.Unix()))
		return farm.Fingerprint64(binary.LittleEndian.AppendUint32(b, uint32(t.Nanosecond())))
	default:
		return farm.Fingerprint64(AppendBinary(buf[:0], v))
	}
}

// AppendCanonical appends a form of v that is the same for all values of its type that are Equal: for one instant in any time zone, and
// for 0 and -0. It cannot be decoded.
func AppendCanonical(dst []byte, v Value) []byte {
	switch {
	case v.typ == DateTime:
		v = OfTime(v.Time().UTC())
	case v.typ == Float && v.Float() == 0, v.typ == BigFloat && v.BigFloat().Sign() == 0:
		return dst
	}
	return AppendBinary(dst, v)
}
