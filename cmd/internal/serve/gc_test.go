package serve

import "testing"

// If there is little live data, the garbage collector runs after a minimum number of allocated bytes. Otherwise, it runs when
// the new data has half the size of the live data.
func TestGCPercentFor(t *testing.T) {
	for _, c := range []struct {
		room, live int64
		want       int
	}{
		{128 << 20, 0, 12800}, {128 << 20, 16 << 20, 800}, {128 << 20, 256 << 20, 50}, {128 << 20, 4 << 30, 50}, {64 << 20, 64 << 20, 100},
	} {
		if got := gcPercentFor(c.room, c.live); got != c.want {
			t.Errorf("room %d, live %d: %d %%, want %d", c.room, c.live, got, c.want)
		}
	}
}
