package leader

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/internal/sleep"
)

// firstGroupInterval is the interval at which a leader checks whether its group is the first one.
const firstGroupInterval = 250 * time.Millisecond

// runClusterDuties runs the duties that exist once in a cluster, while this node is ready and its group is the first one. These are feeds,
// scheduled backups and the links to other sites.
func (l *Leader) runClusterDuties(ctx context.Context) error {
	for {
		if err := l.awaitFirstGroup(ctx, true); err != nil {
			return err
		}
		duties, running := errgroup.WithContext(ctx)
		duties.Go(func() error { return cmp.Or(l.awaitFirstGroup(running, false), errNotFirst) })
		duties.Go(func() error { return l.cfg.Feeds.Run(running) })
		duties.Go(func() error { return l.cfg.Sites.Run(running) })
		if err := duties.Wait(); !errors.Is(err, errNotFirst) {
			return err
		}
	}
}

var errNotFirst = errors.New("the group is no longer the first one")

// awaitFirstGroup waits until this node is ready and in the first group, or, if want is false, until this has ended.
func (l *Leader) awaitFirstGroup(ctx context.Context, want bool) error {
	for want != (l.peers.Ready() && uint32(l.group) == slices.Min(l.peers.AllGroups())) {
		if err := sleep.For(ctx, firstGroupInterval); err != nil {
			return err
		}
	}
	return nil
}
