package state

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/topology"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// maxFollowers is the maximum number of named followers. Every response with the state contains all of them, so there must not
// be many.
const maxFollowers = 100

// followerList contains the named followers of the change stream, sorted by namespace and name. A change replaces the slice.
type followerList []*pb.Follower

// apply executes a change of a named follower. It returns the *pb.Follower, which is immutable, or an error.
func (l *followerList) apply(ch *pb.FollowerChange, decided uint64) any {
	if ch.Follower == nil {
		return fault.New(fault.Invalid, "the change names no follower")
	}
	list, next := *l, proto.CloneOf(ch.Follower)
	i, found := slices.BinarySearchFunc(list, next, func(a, b *pb.Follower) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	switch {
	case found && ch.Remove && kindOf(next) != kindOf(list[i]):
		return fault.New(fault.Invalid, "%s is a %s, not a %s", next.Name, kindOf(list[i]), kindOf(next))
	case (ch.Remove || ch.MustExist) && !found:
		return fault.New(fault.NotFound, "there is no %s %s in namespace %d", kindOf(next), next.Name, next.Namespace)
	case ch.Remove:
		removed := list[i]
		*l = slices.Delete(slices.Clone(list), i, i+1)
		return removed
	case !found && len(list) >= maxFollowers:
		return fault.New(fault.Exhausted, "there are already %d followers: remove one with dragg changes remove-follower", maxFollowers)
	case !found && next.Position == 0:
		next.Position = decided
	}
	next.Position = min(next.Position, decided)
	if !found {
		*l = slices.Insert(slices.Clone(list), i, next)
		return next
	}
	old := list[i]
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
	*l = slices.Replace(slices.Clone(list), i, i+1, next)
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

// lowest returns the lowest position of any follower, or 0 if there is none.
func (l *followerList) lowest() uint64 {
	if len(*l) == 0 {
		return 0
	}
	return slices.MinFunc(*l, func(a, b *pb.Follower) int { return cmp.Compare(a.Position, b.Position) }).Position
}

// indexOfSite returns the position of the follower that keeps the history for a site, or -1.
func (l *followerList) indexOfSite(s *pb.Site) int {
	return slices.IndexFunc(*l, func(f *pb.Follower) bool { return f.Namespace == 0 && f.Name == topology.Follower(s) })
}

// setSites adds a follower for each other site, so that the groups keep the history that the other site may still need. It
// removes the followers of removed sites. A new follower starts at the lowest position of the existing ones, because the new site
// copies the data as of this position.
func (l *followerList) setSites(own *pb.OwnSite, decided uint64) {
	var others []*pb.Follower
	position := decided
	for _, s := range own.Topology.GetSites() {
		i := l.indexOfSite(s)
		switch {
		case s.Id == own.Id:
		case s.Removed && i >= 0:
			*l = slices.Delete(slices.Clone(*l), i, i+1)
		case s.Removed:
		case i >= 0:
			position = min(position, (*l)[i].Position)
		default:
			others = append(others, &pb.Follower{Name: topology.Follower(s)})
		}
	}
	for _, f := range others {
		f.Position = position
		l.apply(&pb.FollowerChange{Follower: f}, decided)
	}
}
