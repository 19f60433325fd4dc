package live

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/internal/seed"
)

// The table agrees with a map, also for an empty id and for ids that are larger than a chunk.
func TestIDTableAgreesWithMap(t *testing.T) {
	rnd, want := rand.New(rand.NewPCG(seed.Of(t), 0)), map[string]uint64{}
	var table idTable
	for i := range 200_000 {
		id := strconv.Itoa(rnd.IntN(100_000))
		if i%20_000 == 0 {
			id = strings.Repeat("x", rnd.IntN(3)<<idOffsetBits)
		}
		if got := table.get([]byte(id)); got != want[id] {
			t.Fatalf("id %.20q has uid %d, want %d", id, got, want[id])
		}
		want[id] = 1 + rnd.Uint64N(1<<63)
		table.set([]byte(id), want[id])
	}
	if table.len != len(want) || !slices.Equal(slices.Sorted(table.uids()), slices.Sorted(maps.Values(want))) {
		t.Errorf("the table has %d ids, want %d, or other uids", table.len, len(want))
	}
}
