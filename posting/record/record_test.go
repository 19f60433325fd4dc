package record

import (
	"bytes"
	"encoding/hex"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting/uidset"
)

func setOf(uids ...graph.UID) uidset.Set { return uidset.FromSorted(uids) }

// TestGoldenRecords compares records with the bytes that docs/format/posting.md specifies. A change of these bytes needs a new
// record version.
func TestGoldenRecords(t *testing.T) {
	facets := AppendFacets(nil, []graph.Facet{{Key: "w", Value: types.OfInt(7)}})
	scalar := NewContent([]Element{{ID: Untagged, Payload: AppendValue(nil, "", types.OfString("Jena"), nil)}})
	tagged := NewContent([]Element{
		{ID: Untagged, Payload: AppendValue(nil, "", types.OfInt(-2), nil)},
		{ID: LangValueID("de"), Payload: AppendValue(nil, "de", types.OfBool(true), facets)},
	})
	plain := NewContent([]Element{{ID: 3}, {ID: 5}, {ID: 300}})
	one := NewContent([]Element{{ID: 3, Payload: facets}})
	some := NewContent([]Element{{ID: 3}, {ID: 5, Payload: facets}})
	none := Content{}
	for _, c := range []struct {
		name string
		got  []byte
		want string
	}{
		{"empty list", Append(nil, true, &none, uidset.Set{}), "01 01 00"},
		{"scalar", Append(nil, true, &scalar, uidset.Set{}), "01 05 01 00 05 01 4a656e61"},
		{
			"value in a language, with a facet", Append(nil, false, &tagged, uidset.Set{}),
			"01 04 02 00 " + packedValueID(t, "de") + " 02 02 03 0c c4 02 6465 06 01 01 77 02 02 0e 01",
		},
		{"edges added", Append(nil, false, &plain, uidset.Set{}), "01 00 03 03 01 a602"},
		{"an edge removed", Append(nil, false, &none, setOf(9)), "01 02 00 01 09"},
		{"the only edge, with a facet", Append(nil, true, &one, uidset.Set{}), "01 05 01 03 06 01 01 77 02 02 0e"},
		{
			"one of two edges with a facet, one removed", Append(nil, false, &some, setOf(9)),
			"01 0a 02 03 01 01 05 06 01 01 77 02 02 0e 01 09",
		},
		{
			"directory", AppendDirectory(nil, []Part{{First: 0, Elements: 2}, {First: 0x1234, Elements: 1000}}),
			"01 11 02 0000000000000000 02 0000000000001234 e807",
		},
		{"part", AppendPart(nil, &plain, 0x1234), "01 21 0000000000001234 03 03 01 a602"},
		{"last part, with a facet", AppendPart(nil, &some, 0), "01 29 0000000000000000 02 03 01 01 05 06 01 01 77 02 02 0e"},
	} {
		if want := strings.ReplaceAll(c.want, " ", ""); hex.EncodeToString(c.got) != want {
			t.Errorf("%s:\n got %x\nwant %s", c.name, c.got, want)
		}
		if _, err := Decode(c.got); err != nil {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

// packedValueID returns the value id of a language, encoded as the gap after id 0.
func packedValueID(t *testing.T, lang string) string {
	t.Helper()
	b := setOf(0, graph.UID(LangValueID(lang))).AppendBinary(nil)
	return hex.EncodeToString(b[2:])
}

func randomContent(rng *rand.Rand) Content {
	var elems []Element
	id, mode := uint64(0), rng.IntN(3)
	for range rng.IntN(200) {
		id += 1 + rng.Uint64N(1<<rng.IntN(20))
		e := Element{ID: id}
		if mode == 1 || mode == 2 && rng.IntN(2) == 0 {
			e.Payload = bytes.Repeat([]byte{byte(id)}, 1+rng.IntN(5))
		}
		elems = append(elems, e)
	}
	return NewContent(elems)
}

func elements(c *Content) (out []Element) {
	c.Each(func(e Element) bool {
		out = append(out, Element{ID: e.ID, Payload: slices.Clone(e.Payload)})
		return true
	})
	return out
}

func TestContentRoundTrip(t *testing.T) {
	rng := seed.Rand(t)
	for range 500 {
		c := randomContent(rng)
		rec := Append(nil, true, &c, uidset.Set{})
		r, err := Decode(rec)
		if err != nil {
			t.Fatal(err)
		}
		same := func(a, b Element) bool { return a.ID == b.ID && bytes.Equal(a.Payload, b.Payload) }
		if !slices.EqualFunc(elements(&c), elements(&r.Added), same) || r.Added.Len() != c.Len() {
			t.Fatalf("%d elements were decoded as %d", c.Len(), r.Added.Len())
		}
		for _, e := range elements(&c) {
			if payload, ok := r.Added.Get(e.ID); !ok || !bytes.Equal(payload, e.Payload) {
				t.Fatalf("element %d: got payload %x, found %v", e.ID, payload, ok)
			}
			if _, ok := r.Added.Get(e.ID + 1<<50); ok {
				t.Fatalf("found element %d, which was not added", e.ID+1<<50)
			}
		}
		total := 0
		pieces := Split(&c, 0, 64)
		for i, p := range pieces {
			n := len(Append(nil, true, &p.Content, uidset.Set{}))
			if n > 64 && p.Content.Len() > 1 || i > 0 && (p.Content.Len() == 0 || p.First <= pieces[i-1].First) {
				t.Fatalf("piece %d of %d: %d bytes, %d elements", i, len(pieces), n, p.Content.Len())
			}
			total += p.Content.Len()
		}
		if total != c.Len() {
			t.Fatalf("the pieces of %d elements have %d", c.Len(), total)
		}
	}
}

func TestFacetsAreSortedAndUnique(t *testing.T) {
	got := SortFacets([]graph.Facet{
		{Key: "b", Value: types.OfInt(1)}, {Key: "a", Value: types.OfInt(2)}, {Key: "b", Value: types.OfInt(3)},
	})
	if len(got) != 2 || got[0].Key != "a" || got[1].Key != "b" || got[1].Value.Int() != 3 {
		t.Errorf("got facets %v", got)
	}
}
