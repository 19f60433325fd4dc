package changes

import (
	"context"
	"slices"
	"sync"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Gaps knows up to where the history is incomplete, because a removed group had the only copies of predicates that were dropped. Only Zero
// remembers those. Gaps is safe for concurrent use.
type Gaps struct {
	Zero interface {
		State(ctx context.Context) (*pb.ZeroState, error)
	}

	mu      sync.Mutex
	members []*pb.Member    // those of the Alpha when it last asked Zero; guarded by mu
	lastTs  graph.Timestamp // newest commit that may be missing; guarded by mu
}

// check returns an error of class fault.Aborted if commits above sinceTs may be missing. It asks Zero only after the members have changed.
// A nil Gaps has none.
func (g *Gaps) check(ctx context.Context, sinceTs graph.Timestamp, members []*pb.Member) error {
	if g == nil {
		return nil
	}
	g.mu.Lock()
	isKnown := len(members) > 0 && len(g.members) > 0 && &members[0] == &g.members[0] // each change replaces the slice
	lastTs := g.lastTs
	g.mu.Unlock()
	if !isKnown {
		st, err := g.Zero.State(ctx)
		if err != nil {
			return err
		}
		for group, ts := range st.LastDrops {
			if !slices.ContainsFunc(st.Members, func(m *pb.Member) bool { return m.Group == group }) {
				lastTs = max(lastTs, graph.Timestamp(ts))
			}
		}
		g.mu.Lock()
		g.members, g.lastTs = members, max(g.lastTs, lastTs)
		g.mu.Unlock()
	}
	if sinceTs < lastTs {
		return fault.New(fault.Aborted, "the history no longer contains all changes after %d (%s), because a group was removed: start again "+
			"from a copy of the data, such as a backup", sinceTs, sinceTs.Time().Format(time.RFC3339))
	}
	return nil
}
