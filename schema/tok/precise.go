package tok

import (
	"encoding/binary"
	"math"
	"math/big"
	"strings"

	"dragg/graph/types"
)

// The names float and bigfloat each have two tokenizers. The coarse ones keep only the integer part. They remain for the indexes that older
// programs have built, and for clusters in which such programs still run.
const (
	coarseFloatID     = 2
	coarseBigFloatID  = 3
	preciseFloatID    = 18
	preciseBigFloatID = 19
)

// IsCoarse reports whether k is a tokenizer for float or bigfloat that keeps only the integer part.
func IsCoarse(k Tokenizer) bool { return k.ID() == coarseFloatID || k.ID() == coarseBigFloatID }

// IsPrecise reports whether k is a tokenizer for float or bigfloat that separates fractions.
func IsPrecise(k Tokenizer) bool { return k.ID() == preciseFloatID || k.ID() == preciseBigFloatID }

// Precise returns the tokenizer that replaces a coarse one. It returns any other one unchanged.
func Precise(k Tokenizer) Tokenizer {
	if IsCoarse(k) {
		k, _ = Lookup(k.Name())
	}
	return k
}

// Coarse is the inverse of Precise.
func Coarse(k Tokenizer) Tokenizer {
	switch k.ID() {
	case preciseFloatID:
		k, _ = ByID(coarseFloatID)
	case preciseBigFloatID:
		k, _ = ByID(coarseBigFloatID)
	}
	return k
}

const precisePrefix = "precise "

// BuildName returns the name of k in the state of index builds. Unlike Name, it is different for each tokenizer.
func BuildName(k Tokenizer) string {
	if IsPrecise(k) {
		return precisePrefix + k.Name()
	}
	return k.Name()
}

// NamesOfBuilds replaces the results of BuildName in a list by those of Name, for users.
func NamesOfBuilds(builds []string) (names []string) {
	for _, name := range builds {
		names = append(names, strings.TrimPrefix(name, precisePrefix))
	}
	return names
}

// preciseFloatTokens appends the bits of the number, changed so that they sort like the numbers.
func preciseFloatTokens(dst []string, v types.Value, _ string) []string {
	var bits uint64 // NaN is the least number
	switch f := v.Float(); {
	case f < 0:
		bits = ^math.Float64bits(f)
	case f >= 0: // also -0, which equals 0
		bits = math.Float64bits(f) | 1<<63
	}
	return append(dst, string(binary.BigEndian.AppendUint64(nil, bits)))
}

// preciseBigFloatTokens appends the sign, the binary exponent and the leading 64 bits of the mantissa. The last two are inverted for
// negative numbers.
func preciseBigFloatTokens(dst []string, v types.Value, _ string) []string {
	b := [13]byte{1}
	if f := v.BigFloat(); f != nil && f.Sign() != 0 {
		mantissa := new(big.Float)
		exponent := f.MantExp(mantissa)
		lead, _ := mantissa.SetMantExp(mantissa.Abs(mantissa), 64).Uint64()
		b[0] = byte(1 + f.Sign())
		binary.BigEndian.PutUint32(b[1:], uint32(int32(exponent))^1<<31)
		binary.BigEndian.PutUint64(b[5:], lead)
		for i := 1; i < len(b) && f.Sign() < 0; i++ {
			b[i] = ^b[i]
		}
	}
	return append(dst, string(b[:]))
}
