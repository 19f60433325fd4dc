package cache

import (
	"slices"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting/record"
)

// AppendValues returns the values that were added, up to the first row that needs its list. The wanted rows are often exactly those with
// a list, which it reads in another way.
func TestStripeAppendsValues(t *testing.T) {
	rnd := seed.Rand(t)
	for range 500 {
		typ := []types.ID{types.Int, types.String, types.Float}[rnd.IntN(3)]
		var b StripeBuilder
		var skip RowSet
		var nodes []graph.UID
		want, wantEnds, hasStopped := []types.Value{types.OfInt(7)}, []uint32{1}, false
		isRare := func() bool { return rnd.IntN(300) == 0 }
		for row := rnd.IntN(20); row < StripeRows; row += 1 + rnd.IntN(20) {
			x := rnd.Int64() >> rnd.IntN(64) * int64(1-2*rnd.IntN(2))
			v := map[types.ID]types.Value{
				types.Int: types.OfInt(x), types.String: types.OfString("abc"[:x&3]), types.Float: types.OfFloat(float64(x)),
			}[typ]
			elems, isPlain := []record.Element{{Payload: types.AppendBinary([]byte{byte(typ)}, v)}}, false
			switch {
			case isRare():
				skip.Add(row)
			case isRare():
				elems[0].ID = 5
			case isRare():
				elems[0].Payload[0] = byte(types.Binary)
			case isRare():
				elems, isPlain = nil, true
			default:
				isPlain = true
			}
			if b.Add(row, elems); isRare() {
				continue
			}
			nodes = append(nodes, 3*StripeRows+graph.UID(row))
			if hasStopped = hasStopped || !isPlain; !hasStopped {
				want = append(want, []types.Value{v}[:len(elems)]...)
				wantEnds = append(wantEnds, uint32(len(want)))
			}
		}
		s := b.Finish()
		got, ends := s.AppendValues(nodes, &skip, typ, []types.Value{types.OfInt(7)}, []uint32{1})
		if !slices.EqualFunc(got, want, types.Equal) || !slices.Equal(ends, wantEnds) {
			t.Fatalf("%s: %d values that end at %v, want %d that end at %v", typ, len(got), ends, len(want), wantEnds)
		}
	}
}
