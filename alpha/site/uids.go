package site

import (
	"context"
	"errors"

	"dragg/alpha/alter"
	"dragg/graph"
)

// reserveUIDs reserves the uids that the data of another site uses, because it was restored or loaded. Some may be in the range of this
// site.
func (l *link) reserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	err := l.cfg.Alterer.ReserveUIDRanges(ctx, used)
	if errors.Is(err, alter.ErrUIDRanges) { // the own range is reserved; a greeting after the upgrade adds the others
		return nil
	}
	return err
}

// moveUsers moves the users of a joining site into its own range. Until then, they have the uids of the first graph nodes of other sites.
func (l *link) moveUsers(ctx context.Context) error {
	return l.cfg.Txns.MoveBuiltInNodes(ctx, 0, func(u graph.UID) bool { return u.Site() != l.id })
}
