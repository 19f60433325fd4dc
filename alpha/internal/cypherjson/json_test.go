package cypherjson

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
)

// encode returns the JSON of a value.
func encode(t *testing.T, v value.Value) string {
	t.Helper()
	e := &Encoder{MaxBytes: 1 << 30, Reserve: func(int) error { return nil }}
	e.value(v)
	if e.err != nil || !json.Valid(e.buf) {
		t.Fatalf("%v: %s, %v", v, e.buf, e.err)
	}
	return string(e.buf)
}

// exact contains the JSON of parameters that are written back unchanged.
var exact = []string{
	`null`, `true`, `1`, `1.0`, `-0.0`, `0.1`, `1e+15`, `5e-324`, `9223372036854775807`, `-9223372036854775808`, `[]`, `{}`,
	`"é\"\\\n\u001b\u009b\ufffd<"`, `[1,[2.0,{"a":null,"b":"c"}]]`,
	`{"$type":"float","value":"NaN"}`, `{"$type":"float","value":"-Infinity"}`, `{"$type":"bytes","value":"AP8="}`,
	`{"$type":"map","value":{"$type":"node","id":{"$type":"map","value":{"$type":1}}}}`,
	`{"$type":"date","value":"1961-04-25"}`, `{"$type":"localtime","value":"10:15:30.000000001"}`, `{"$type":"time","value":"10:15:00+02:00"}`,
	`{"$type":"localdatetime","value":"1961-04-25T10:15:00"}`, `{"$type":"duration","value":"P1Y2M3DT4H0.5S"}`,
	`{"$type":"datetime","value":"2024-10-27T02:30:00+02:00[Europe/Berlin]"}`, // this time of day occurs twice
	`{"$type":"datetime","value":"2024-10-27T02:30:00+01:00[Europe/Berlin]"}`,
	`{"$type":"point","srid":4326,"x":13.4,"y":52.0}`, `{"$type":"point","srid":9157,"x":1.0,"y":2.0,"z":3.0}`,
}

func TestValuesSurviveBothDirections(t *testing.T) {
	for _, text := range exact {
		if v, err := decode(text); err != nil || encode(t, v) != text {
			t.Errorf("%s became %s, %v", text, encode(t, v), err)
		}
	}
}

// A parameter that cannot be read exactly is an error that names it.
func TestWrongParametersAreRefused(t *testing.T) {
	for _, text := range []string{
		``, `Ada`, `1 2`, "\"\xff\"", `9223372036854775808`, `1e400`, `{"$type":1}`, `{"$type":"node","id":"0x1"}`, `{"$type":"map","value":1}`,
		`{"$type":"date","value":"soon"}`, `{"$type":"date","value":"2020-01-01","a":1}`, `{"$type":"integer","value":"1.5"}`,
		`{"$type":"point","srid":1,"x":1,"y":1}`, `{"$type":"point","srid":4326,"x":1,"y":91}`, `{"$type":"point","srid":7203,"x":1,"y":1,"z":1}`,
		strings.Repeat("[", value.MaxDepth) + strings.Repeat("]", value.MaxDepth),
	} {
		if v, err := Parameters(map[string]string{"$p": text}); err == nil || !strings.HasPrefix(err.Error(), "parameter $p: ") {
			t.Errorf("%.60s: got %v, %v", text, v, err)
		}
	}
}

func TestPathsHaveTheirNodesAndRelationships(t *testing.T) {
	properties := value.OfMap([]string{typeKey}, []value.Value{value.OfInt(1)})
	path := value.OfPath([]value.Value{
		value.OfResolvedNode(1, []string{"A"}, properties), value.OfRelationship("T", 2, 1, value.OfMap(nil, nil)), value.OfNode(2),
	})
	want := `{"$type":"path","nodes":[{"$type":"node","id":"0x1","labels":["A"],"properties":{"$type":1}},` +
		`{"$type":"node","id":"0x2","labels":[],"properties":{}}],` +
		`"relationships":[{"$type":"relationship","id":"0x2:0x1:T","type":"T","start":"0x2","end":"0x1","properties":{}}]}`
	if got := encode(t, path); got != want {
		t.Errorf("got %s", got)
	}
}

// A small value whose text is huge ends at the limit, or when the memory is refused.
func TestEncoderStopsAtItsLimits(t *testing.T) {
	huge := value.OfInt(1)
	for range 60 {
		huge = value.OfList([]value.Value{huge, huge})
	}
	for _, refusal := range []error{nil, errors.New("no memory")} {
		reserved := 0
		e := &Encoder{MaxBytes: 1 << 20, Reserve: func(bytes int) error {
			reserved = bytes
			return refusal
		}}
		err := errors.Join(e.Columns([]string{"a"}), e.Row(t.Context(), []value.Value{huge}))
		_, isLimit := errors.AsType[*fault.LimitError](err)
		if err == nil || isLimit != (refusal == nil) || len(e.buf) > min(e.MaxBytes, reserved) {
			t.Errorf("%d bytes, %d reserved, error %v", len(e.buf), reserved, err)
		}
	}
}

// Every parameter that is accepted is written as JSON that gives the same value again.
func FuzzParameter(f *testing.F) {
	for _, text := range exact {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		v, err := decode(text)
		if err != nil {
			return
		}
		written := encode(t, v)
		if again, err := decode(written); err != nil || again.String() != v.String() || encode(t, again) != written {
			t.Errorf("%s became %s, and then %v, %v", text, written, again, err)
		}
	})
}
