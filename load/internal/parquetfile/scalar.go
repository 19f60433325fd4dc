package parquetfile

import (
	"encoding/hex"
	"fmt"
	"math"
	"math/big"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"
	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/format"

	"dragg/graph/types"
)

// scalar describes the values of a leaf.
type scalar struct {
	typ       types.ID
	isQuoted  bool // in JSON
	isFloat32 bool
	// format appends the text of a value; nil for bytes.
	format func(text []byte, v parquet.Value) []byte
}

func newScalar(t parquet.Type) *scalar {
	s := physicalScalar(t.Kind())
	if logical := t.LogicalType(); logical != nil {
		s.annotate(logical.Value)
	}
	s.isQuoted = s.typ == types.String || s.typ == types.DateTime
	return s
}

func physicalScalar(kind parquet.Kind) *scalar {
	switch kind {
	case parquet.Boolean:
		return &scalar{typ: types.Bool, format: func(b []byte, v parquet.Value) []byte { return strconv.AppendBool(b, v.Boolean()) }}
	case parquet.Int32, parquet.Int64:
		return &scalar{typ: types.Int, format: func(b []byte, v parquet.Value) []byte { return strconv.AppendInt(b, integer(v), 10) }}
	case parquet.Int96: // a time of Impala and Spark: the nanoseconds of a Julian day
		return &scalar{typ: types.DateTime, format: func(b []byte, v parquet.Value) []byte {
			const julianEpoch = 2440588
			n := v.Int96()
			return appendTime(b, time.Unix((int64(n[2])-julianEpoch)*secondsPerDay, int64(n[1])<<32|int64(n[0])))
		}}
	case parquet.Float:
		return &scalar{typ: types.Float, isFloat32: true, format: func(b []byte, v parquet.Value) []byte {
			return appendFloat(b, float64(v.Float()), 32)
		}}
	case parquet.Double:
		return &scalar{typ: types.Float, format: func(b []byte, v parquet.Value) []byte { return appendFloat(b, v.Double(), 64) }}
	default:
		return &scalar{typ: types.String}
	}
}

const secondsPerDay = 24 * 60 * 60

// annotate applies a logical type.
func (s *scalar) annotate(logical format.LogicalTypeValue) {
	switch t := logical.(type) {
	case *format.IntType:
		if !t.IsSigned {
			s.format = func(b []byte, v parquet.Value) []byte {
				if v.Kind() == parquet.Int32 {
					return strconv.AppendUint(b, uint64(v.Uint32()), 10)
				}
				return strconv.AppendUint(b, v.Uint64(), 10)
			}
		}
	case *format.DecimalType:
		s.typ, s.format = decimalType(t), func(b []byte, v parquet.Value) []byte { return appendDecimal(b, v, int(t.Scale)) }
	case *format.DateType:
		s.typ, s.format = types.DateTime, func(b []byte, v parquet.Value) []byte { return appendTime(b, time.Unix(integer(v)*secondsPerDay, 0)) }
	case *format.TimestampType:
		s.typ, s.format = types.DateTime, func(b []byte, v parquet.Value) []byte { return appendTime(b, timeOf(integer(v), t.Unit)) }
	case *format.TimeType:
		s.typ, s.format = types.String, func(b []byte, v parquet.Value) []byte {
			at := timeOf(integer(v), t.Unit).UTC()
			if at.Unix() < 0 {
				b, at = append(b, '-'), timeOf(-integer(v), t.Unit).UTC()
			}
			return at.AppendFormat(fmt.Appendf(b, "%02d", at.Unix()/3600), ":04:05.999999999") // a day ends at 24:00:00
		}
	case *format.UUIDType:
		s.format = func(b []byte, v parquet.Value) []byte { return append(b, uuid.UUID(v.ByteArray()).String()...) }
	case *format.Float16Type:
		s.typ, s.isFloat32 = types.Float, true
		s.format = func(b []byte, v parquet.Value) []byte { return appendFloat(b, half(v.ByteArray()), 32) }
	}
}

// append appends the text of a value. It sets isBinary if that is in hexadecimal.
func (s *scalar) append(text []byte, v parquet.Value, isBinary *bool) []byte {
	if s.format != nil {
		return s.format(text, v)
	}
	if v.Kind() == parquet.ByteArray && utf8.Valid(v.ByteArray()) {
		return append(text, v.ByteArray()...)
	}
	*isBinary = true
	return hex.AppendEncode(append(text, `\x`...), v.ByteArray())
}

func integer(v parquet.Value) int64 {
	if v.Kind() == parquet.Int32 {
		return int64(v.Int32())
	}
	return v.Int64()
}

func timeOf(n int64, unit format.TimeUnit) time.Time {
	switch unit.Value.(type) {
	case *format.MilliSeconds:
		return time.UnixMilli(n)
	case *format.MicroSeconds:
		return time.UnixMicro(n)
	}
	return time.Unix(0, n)
}

func appendTime(text []byte, t time.Time) []byte { return t.UTC().AppendFormat(text, time.RFC3339Nano) }

// appendFloat appends a float without an exponent if it is not extreme, so that it can refer to a key that is an integer.
func appendFloat(text []byte, f float64, bits int) []byte {
	if abs := math.Abs(f); abs < 1e-6 || abs >= 1e21 {
		return strconv.AppendFloat(text, f, 'g', -1, bits)
	}
	return strconv.AppendFloat(text, f, 'f', -1, bits)
}

// half returns a float of 16 bits.
func half(b []byte) float64 {
	sign, exponent, fraction := 1-2*float64(b[1]>>7), int(b[1]>>2&31), float64(int(b[1]&3)<<8|int(b[0]))
	switch {
	case exponent == 0:
		return sign * math.Ldexp(fraction, -24)
	case exponent < 31:
		return sign * math.Ldexp(1024+fraction, exponent-25)
	case fraction == 0:
		return math.Inf(int(sign))
	}
	return math.NaN()
}

// decimalType returns the narrowest type that keeps the digits of all decimals of a type.
func decimalType(t *format.DecimalType) types.ID {
	switch {
	case t.Scale == 0 && t.Precision <= 59: // larger values become bigfloats
		return types.Int
	case t.Precision <= 15:
		return types.Float
	case t.Precision <= 59:
		return types.BigFloat
	}
	return types.String
}

func appendDecimal(text []byte, v parquet.Value, scale int) []byte {
	n := new(big.Int)
	if v.Kind() == parquet.Int32 || v.Kind() == parquet.Int64 {
		n.SetInt64(integer(v))
	} else if b := v.ByteArray(); n.SetBytes(b).Bit(max(8*len(b)-1, 0)) == 1 { // two's complement
		n.Sub(n, new(big.Int).Lsh(big.NewInt(1), uint(8*len(b))))
	}
	if n.Sign() < 0 {
		text = append(text, '-')
	}
	const maxScale = 1000
	digits := n.Abs(n).String()
	if scale <= 0 || scale > maxScale {
		return append(text, digits...)
	}
	digits = strings.Repeat("0", max(0, scale+1-len(digits))) + digits
	return append(append(append(text, digits[:len(digits)-scale]...), '.'), digits[len(digits)-scale:]...)
}
