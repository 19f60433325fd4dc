package sitesim

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/protos/pb"
)

// differenceWatcher is a log handler that fails the test if a site reports a difference that the test has not planted.
type differenceWatcher struct{ site *site }

func (differenceWatcher) Enabled(_ context.Context, l slog.Level) bool { return l >= slog.LevelError }
func (d differenceWatcher) WithAttrs([]slog.Attr) slog.Handler         { return d }
func (d differenceWatcher) WithGroup(string) slog.Handler              { return d }

func (d differenceWatcher) Handle(_ context.Context, r slog.Record) error {
	if strings.HasPrefix(r.Message, "the data differs") && !d.site.mayDiffer.Load() {
		r.Attrs(func(a slog.Attr) bool {
			d.site.Errorf("%s reports a difference from another site: %v", d.site.name(), a)
			return false
		})
	}
	return nil
}

// follower returns what s reports about another site.
func (s *site) follower(other *site) *pb.Follower {
	for _, f := range s.state().Followers {
		if f.Name == topology.Follower(&pb.Site{Id: uint32(other.id)}) {
			return f
		}
	}
	return nil
}

// awaitEqual waits until every site has found its data equal to that of all others, in comparisons that begin after the call.
func (w *simulation) awaitEqual() {
	w.Helper()
	now := uint64(graph.TimestampAt(time.Now()))
	await.Until(w.T, "comparisons that find equal data", func() error {
		for _, s := range w.sites {
			for _, other := range w.sites {
				if f := s.follower(other); other != s && (f.GetSite().GetEqual() < now || len(f.Site.Differing) > 0) {
					return fmt.Errorf("%s reports %v", s.name(), f)
				}
			}
		}
		return nil
	})
}
