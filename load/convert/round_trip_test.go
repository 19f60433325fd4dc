package convert_test

import (
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// Values and names that responses or N-Quads cannot show plainly are the same after an export and a load, in both formats.
func TestUnusualData(t *testing.T) {
	const defs = "limit: float .\nlimits: [float] .\nrates: [bigfloat] .\nvectors: [float32vector] .\nparcel: [string] .\nkeeper: uid .\n" +
		"<a{b}^`c>: string .\n<d\\e>: string ."
	const data = `<0x1> <a\u007Bb\u007D\u005E\u0060c> "x" .
<0x1> <d\u005Ce> "x" .
<0x1> <keeper> <0x2> (<>=1, <a\u0020b=(c)>="spring", text="2020-01-02T00:00:00Z") .
<0x1> <limit> "+Inf" .
<0x1> <limits> "-Inf" .
<0x1> <parcel> "P" (batch="2031-07", date=2020-01-02T00:00:00Z, zip="8004") .
<0x1> <rates> "1.00000000000000000000000001" .
<0x1> <rates> "2.25" .
<0x1> <vectors> "[1,2]" .
<0x1> <vectors> "[3,4]" .
`
	first := load(t, defs, &api.Mutation{SetNquads: []byte(data + `<0x3> <dgraph.type> "dgraph.type.User" .`)})
	want, schemaText := read(t, first, false)
	for _, line := range strings.SplitAfter(data, "\n")[:6] {
		if !strings.Contains(want, line) {
			t.Errorf("the export lacks %s", line)
		}
	}
	if strings.Count(want, "\n") != strings.Count(data, "\n") {
		t.Errorf("the export is\n%s", want)
	}
	objects, _ := read(t, first, true)
	for name, m := range map[string]*api.Mutation{"rdf": {SetNquads: []byte(want)}, "json": {SetJson: []byte(objects)}} {
		if got, _ := read(t, load(t, schemaText, m), false); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
	}
}
