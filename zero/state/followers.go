package state

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// maxFollowers is the maximum number of named followers. Every response with the state contains all of them, so there must not
// be many.
const maxFollowers = 100

// applyFollower executes a change of a named follower. It returns the *pb.Follower, which is immutable, or an error.
func applyFollower(c *clusterState, ch *pb.FollowerChange) any {
	if ch.Follower == nil {
		return fault.New(fault.Invalid, "the change names no follower")
	}
	next := proto.CloneOf(ch.Follower)
	i, found := slices.BinarySearchFunc(c.followers, next, func(a, b *pb.Follower) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	c.followers = slices.Clone(c.followers) // readers may use the old slice
	switch {
	case found && ch.Remove && kindOf(next) != kindOf(c.followers[i]):
		return fault.New(fault.Invalid, "%s is a %s, not a %s", next.Name, kindOf(c.followers[i]), kindOf(next))
	case (ch.Remove || ch.MustExist) && !found:
		return fault.New(fault.NotFound, "there is no %s %s in namespace %d", kindOf(next), next.Name, next.Namespace)
	case ch.Remove:
		removed := c.followers[i]
		c.followers = slices.Delete(c.followers, i, i+1)
		return removed
	case !found && len(c.followers) >= maxFollowers:
		return fault.New(fault.Exhausted, "there are already %d followers: remove one with dragg changes remove-follower", maxFollowers)
	case !found && next.Position == 0:
		next.Position = c.decided
	}
	next.Position = min(next.Position, c.decided)
	if !found {
		c.followers = slices.Insert(c.followers, i, next)
		return next
	}
	old := c.followers[i]
	isNew := ch.Follower.Feed != nil && !proto.Equal(ch.Follower.Feed, old.Feed) ||
		ch.Follower.Backup != nil && !proto.Equal(ch.Follower.Backup, old.Backup)
	// A client of the stream must not move the position of a feed, which would lose transactions. The feed itself sets MustExist.
	if (isNew || !ch.MustExist && old.Feed != nil) && kindOf(next) != kindOf(old) {
		return fault.New(fault.Invalid, "the name %s is in use by a %s: choose another one", next.Name, kindOf(old))
	}
	if next.Site == nil {
		next.Site = old.Site
	}
	if next.Position <= old.Position && !isNew && !(ch.SetError && next.Error != old.Error) && proto.Equal(next.Site, old.Site) {
		return old
	}
	if next.Position <= old.Position {
		next.Position, next.AtMs = old.Position, old.AtMs
	}
	if !isNew {
		next.Feed, next.Backup = old.Feed, old.Backup
	}
	if !isNew && !ch.SetError {
		next.Error = old.Error
	}
	c.followers[i] = next
	return next
}

func kindOf(f *pb.Follower) string {
	switch {
	case f.Feed != nil:
		return "feed"
	case f.Backup != nil:
		return "backup schedule"
	}
	return "follower"
}

// followed returns the lowest position of any follower, or 0 if there is none.
func followed(list []*pb.Follower) uint64 {
	if len(list) == 0 {
		return 0
	}
	return slices.MinFunc(list, func(a, b *pb.Follower) int { return cmp.Compare(a.Position, b.Position) }).Position
}
