package serve

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	// gcPercent is the minimum of the garbage collector's percentage (GOGC). It can be low, because collections are cheap: most
	// of the long-lived memory contains no pointers.
	gcPercent = 50
	// minGCBytes is the minimum number of bytes that the process allocates between two collections. If an eighth of the memory limit
	// is less, that is the minimum. Without it, a server with 20 MiB of live data would run a dozen collections per second under load.
	minGCBytes = 128 << 20
	// gcInterval is the time between two adjustments of the percentage.
	gcInterval = time.Second
)

// tuneGC adjusts the percentage of the garbage collector to the amount of live data, until ctx ends.
func tuneGC(ctx context.Context, limit int64) {
	room := min(minGCBytes, limit/8)
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	now := gcPercent
	debug.SetGCPercent(now)
	ticker := time.NewTicker(gcInterval)
	defer ticker.Stop()
	for {
		metrics.Read(live)
		if p := gcPercentFor(room, int64(live[0].Value.Uint64())); p*10 < now*9 || p*10 > now*11 {
			now = p
			debug.SetGCPercent(now) // only after a considerable change, because this briefly stops all goroutines
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
	}
}

// gcPercentFor returns the percentage of the garbage collector for the given number of bytes of live data. room is the minimum
// number of bytes to allocate between two collections.
func gcPercentFor(room, live int64) int {
	const least = 1 << 20 // before the first collection, live is 0
	return max(gcPercent, int(100*room/max(live, least)))
}
