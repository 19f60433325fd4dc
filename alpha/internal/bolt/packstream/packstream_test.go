package packstream

import (
	"bytes"
	"encoding/hex"
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	"dragg/alpha/internal/cypher/value"
)

func noLimit(int64) error { return nil }

// request returns a message whose only field is given in hexadecimal digits.
func request(t testing.TB, field string) string {
	b, err := hex.DecodeString("b110" + strings.ReplaceAll(field, " ", ""))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// examples has values in their shortest encodings, most of them from the specification, with their texts in Cypher.
var examples = map[string]string{
	"c0": "null", "c3": "true", "f0": "-16", "7f": "127", "c8ef": "-17", "c90080": "128", "caffff7fff": "-32769",
	"cb8000000000000000": "-9223372036854775808", "c13ff3ae147ae147ae": "1.23", "93010203": "[1, 2, 3]", "a1836f6e6501": "{one: 1}",
	"b144ff": "1969-12-31", "b349 c91194 2a c90e10": "1970-01-01T02:15:00.000000042+01:00",
	"b369 c91194 2a 8c4575726f70652f5061726973": "1970-01-01T02:15:00.000000042+01:00[Europe/Paris]",
	"b254 01 c9f1f0": "00:00:00.000000001-01:00", "b445 01 02 03 00": "P1M2DT3S",
}

func TestExamples(t *testing.T) {
	for field, text := range examples {
		data := request(t, field)
		m, err := Decode(data, noLimit)
		if err != nil || !strings.Contains(m.Fields[0].String(), text) {
			t.Errorf("%s is decoded to %v, %v; want %s", field, m.Fields[0], err, text)
		}
		if again := Append(nil, m.Fields[0]); string(again) != data[2:] {
			t.Errorf("%s is encoded as %x", field, again)
		}
	}
}

func TestInvalidValues(t *testing.T) {
	for field, want := range map[string]string{
		"": "ends within", "d6ffffffff": "ends within", "d2ffffffff41": "ends within", "92 01": "ends within", "01 01": "continues",
		"c4": "not defined", "81ff": "UTF-8", "a1 81ff 01": "UTF-8", "a1 01 01": "not a string",
		strings.Repeat("91", value.MaxDepth+1) + "01": "nested deeper", strings.Repeat("b144", 1000) + "01": "must have the type",
		"b34e 01 90 a0": "element id", "b346 00 00 00": "no structure", "b244 00 00": "no structure",
		"b144 cb7fffffffffffffff": "the day", "b174 ff": "nanosecond", "b264 00 ff": "nanosecond", "b254 00 ca7fffffff": "offset",
		"b264 cb7fffffffffffffff 00": "second", "b369 00 00 854c6f63616c": "time zone", "b445 00 00 cb8000000000000000 ff": "seconds",
		"b358 01 c10000000000000000 c10000000000000000":     "SRID",
		"b358 c910e6 c10000000000000000 c14059000000000000": "latitude",
		"b358 c91c23 c17ff8000000000000 c10000000000000000": "finite",
	} {
		if _, err := Decode(request(t, field), noLimit); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.50s: the error is %v, want %q", field, err, want)
		}
	}
}

func TestLimitsOfTemporalValues(t *testing.T) {
	first, last := time.Unix(minDay*secondsPerDay, 0).UTC(), time.Unix(maxDay*secondsPerDay, 0).UTC()
	if first.Year() != -999_999_999 || first.YearDay() != 1 || last.Year() != 999_999_999 || last.YearDay() != 365 {
		t.Errorf("the dates are from %v to %v", first, last)
	}
	m, err := Decode(request(t, "b445 00 00 01 ff"), noLimit)
	if d := m.Fields[0].Duration(); err != nil || d.Seconds != 0 || d.Nanos != 999_999_999 {
		t.Errorf("a second minus a nanosecond is %v, %v", d, err)
	}
}

// A message whose memory is refused allocates nothing.
func TestReservationPrecedesDecoding(t *testing.T) {
	data, refusal := request(t, "d5ffff"+strings.Repeat("a0", math.MaxUint16)), errors.New("refused")
	var reserved int64
	allocations := testing.AllocsPerRun(1, func() {
		if _, err := Decode(data, func(bytes int64) error { reserved = bytes; return refusal }); !errors.Is(err, refusal) {
			t.Error(err)
		}
	})
	if allocations > 2 || reserved < math.MaxUint16*int64(value.Size+mapBytes) {
		t.Errorf("%v allocations, and %d reserved bytes", allocations, reserved)
	}
}

// Decode never panics, keeps its limits, and returns values that encode to the same values.
func FuzzDecode(f *testing.F) {
	for field := range examples {
		f.Add(request(f, field))
	}
	f.Add(request(f, "a2 8162 cc0100 8161 b459 c923c5 c10000000000000000 c10000000000000000 c10000000000000000"))
	f.Fuzz(func(t *testing.T, data string) {
		var reserved int64
		m, err := Decode(data, func(bytes int64) error { reserved = bytes; return nil })
		if err != nil {
			return
		}
		for _, v := range m.Fields[:m.Len] {
			if v.Depth() > value.MaxDepth || int64(v.HeapBytes()) > reserved+int64(len(data)) {
				t.Fatalf("the value has %d levels and %d bytes, of which %d were reserved", v.Depth(), v.HeapBytes(), reserved)
			}
			encoded := Append(AppendStructHeader(nil, m.Tag, 1), v)
			again, err := Decode(string(encoded), noLimit)
			if err != nil || again.Fields[0].String() != v.String() || !bytes.Equal(Append(nil, again.Fields[0]), encoded[2:]) {
				t.Fatalf("%v has become %v, %v", v, again.Fields[0], err)
			}
		}
	})
}
