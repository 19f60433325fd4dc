package convert

import (
	"io"
	"strings"
	"testing"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/mutation/nquad"
)

// Escapes can make a permitted value too large for a load. The export says so.
func TestNoticeOfLargeRecord(t *testing.T) {
	o := NewOutput(io.Discard)
	for _, n := range []int{1, textfile.MaxRecordBytes / 2} {
		q := nquad.Quad{Subject: nquad.Node{Kind: nquad.Named, Name: "0x1"}, Predicate: "text", Value: types.OfString(strings.Repeat(`"`, n))}
		if err := o.write(&q); err != nil {
			t.Fatal(err)
		}
	}
	if err := o.Finish(); err != nil {
		t.Fatal(err)
	}
	if len(o.Notices) != 1 || !strings.Contains(o.Notices[0], "<0x1> <text>") {
		t.Errorf("got the notices %q, want one that names the value", o.Notices)
	}
}
