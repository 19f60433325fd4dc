package leader

import (
	"context"
	"maps"
	"sync"
	"time"

	"dragg/graph"
	"dragg/internal/sleep"
)

const (
	middlesInterval = 10 * time.Second // interval at which findMiddles checks the sizes of the tablets
	// minSplitBytes is the size from which a tablet is worth a split.
	minSplitBytes = 64 << 20
)

// middles contains the graph nodes at which large tablets can be split into halves.
type middles struct {
	mu    sync.Mutex
	found map[graph.Incarnation]middle // guarded by mu
}

type middle struct {
	node  graph.UID
	bytes int64 // size of the tablet when node was found
}

func (m *middles) of(inc graph.Incarnation) middle {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.found[inc]
}

// findMiddles looks for the middle of each tablet that stores at least half of this group's data. It looks again when the tablet has
// grown by half.
func (l *Leader) findMiddles(ctx context.Context) error {
	for {
		total, next := int64(0), map[graph.Incarnation]middle{}
		loads, definitions := l.shard.TabletLoads(), l.shard.State().Schema()
		for _, load := range loads {
			total += load.Bytes
		}
		for _, load := range loads {
			if def, ok := definitions.Predicate(load.Predicate); !ok || load.Bytes < max(minSplitBytes, total/2) || !def.IsDivisible() {
				continue
			}
			m := l.middles.of(load.Incarnation)
			if load.Bytes > m.bytes/2*3 {
				node, err := l.shard.Middle(ctx, load.Incarnation)
				if err != nil {
					l.lg.Debug("could not find the middle of a tablet", "predicate", load.Predicate.String(), "err", err)
					continue // the next round tries again
				}
				m = middle{node, load.Bytes}
			}
			next[load.Incarnation] = m
		}
		l.middles.mu.Lock()
		l.middles.found = maps.Clone(next)
		l.middles.mu.Unlock()
		if err := sleep.For(ctx, middlesInterval); err != nil {
			return err
		}
	}
}
