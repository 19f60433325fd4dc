package zero

import (
	"context"
	"regexp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// followerName matches the valid names of followers. The names appear in URL paths.
var followerName = regexp.MustCompile(`^[A-Za-z0-9_.:-]{1,100}$`)

// maxNamespaceFollowers is the maximum number of followers that the clients of a namespace other than 0 can add. Without it, one
// namespace could use up the followers of the cluster. Only the leader checks it, so that replicas with an older program stay equal.
const maxNamespaceFollowers = 10

// maxFollowerDelay is the maximum duration of adding a follower in such a namespace.
const maxFollowerDelay = 10 * time.Second

// addsToNamespace reports whether a client of a namespace other than 0 adds a follower. Feeds and backups belong to operators.
func addsToNamespace(ch *pb.FollowerChange, all []*pb.Follower) bool {
	f := ch.Follower
	return f.Namespace != 0 && f.Feed == nil && f.Backup == nil && !ch.Remove && !ch.MustExist &&
		!slices.ContainsFunc(all, func(o *pb.Follower) bool { return o.Namespace == f.Namespace && o.Name == f.Name })
}

func checkNamespaceFollowers(all []*pb.Follower, ns uint64) error {
	n := 0
	for _, f := range all {
		if f.Namespace == ns && f.Feed == nil && f.Backup == nil {
			n++
		}
	}
	if n < maxNamespaceFollowers {
		return nil
	}
	return fault.New(fault.Exhausted, "namespace %d already has %d followers: use one of them, or ask an operator to remove one with "+
		"dragg changes remove-follower", ns, n)
}

// siteOfFollower returns the other site for which a follower keeps the history, or nil if there is none.
func siteOfFollower(own *pb.OwnSite, f *pb.Follower) *pb.Site {
	for _, s := range own.GetTopology().GetSites() {
		if f.Namespace == 0 && f.Name == topology.Follower(s) && !s.Removed && s.Id != own.Id {
			return s
		}
	}
	return nil
}

// SetFollower implements cluster.Catalog.
func (s *Server) SetFollower(ctx context.Context, ch *pb.FollowerChange) (*pb.Follower, error) {
	if !followerName.MatchString(ch.GetFollower().GetName()) {
		return nil, fault.New(fault.Invalid, "follower %q: a name has 1 to 100 letters, digits or characters of _.:-", ch.GetFollower().GetName())
	}
	site := siteOfFollower(s.machine.Site(), ch.Follower)
	if site != nil && (ch.Remove || !ch.MustExist) { // the exchange itself sets MustExist
		return nil, fault.New(fault.Invalid, "the follower %s keeps the history for site %s, and only the sites change it: use another name, "+
			"or dragg site remove %[2]s if you no longer need the site", ch.Follower.Name, site.Name)
	}
	if addsToNamespace(ch, s.machine.Followers()) {
		// The number of followers must not change between the check and the end of the proposal, even if the client disconnects.
		s.followerMu.Lock()
		defer s.followerMu.Unlock()
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), maxFollowerDelay)
		defer cancel()
		if err := checkNamespaceFollowers(s.machine.Followers(), ch.Follower.Namespace); err != nil {
			return nil, err
		}
	}
	ch = proto.CloneOf(ch)
	ch.Follower.AtMs = s.clock.now().UnixMilli()
	format := uint32(fsm.FollowerFormat)
	if ch.Follower.Site != nil {
		format = fsm.SiteFormat
	}
	res, err := s.propose(ctx, &pb.ZeroEntry{Follower: ch, Format: format})
	if err != nil {
		return nil, err
	}
	f := res.(*pb.Follower)
	if ch.Remove {
		age := s.clock.now().Sub(graph.Timestamp(f.Position).Time())
		s.lg.Info("follower removed", "namespace", f.Namespace, "follower", f.Name, "position_age", age)
	}
	return f, nil
}
