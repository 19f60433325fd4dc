package record

import (
	"fmt"
	"testing"

	"dragg/posting/uidset"
)

// Whatever AppendAdded accepts, Decode reads in the same way.
func FuzzAppendAdded(f *testing.F) {
	for _, elems := range [][]Element{nil, {{0, []byte("v")}}, {{ID: 3}, {ID: 4}, {ID: 1 << 60}}, {{1, []byte("a")}, {9, []byte("bc")}}} {
		c := NewContent(elems)
		b := Append(nil, true, &c, uidset.Set{})
		if _, ok := AppendAdded(nil, b); !ok {
			f.Errorf("%v is not accepted", elems)
		}
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		got, ok := AppendAdded(nil, b)
		if !ok {
			return
		}
		var want []Element
		r, err := Decode(b)
		r.Added.Each(func(e Element) bool {
			want = append(want, e)
			return true
		})
		if err != nil || !r.Deleted.IsEmpty() || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("got %v, want %v; %v", got, want, err)
		}
	})
}
