package zero

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"dragg/cluster"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/raftlog"
)

// joiner determines the cluster and the id of a Zero when it starts.
type joiner struct {
	cfg            Config
	lg             *slog.Logger
	initialMembers []*pb.Member // members of the joined cluster; set by joinCluster
}

// identity returns the cluster and the id from the log. Without a log, it joins the configured cluster or determines the name
// of a new one.
func (s *joiner) identity(ctx context.Context) (raftlog.Identity, error) {
	id, exists, err := raftlog.ReadIdentity(s.walDir())
	if err != nil {
		return id, err
	}
	if exists {
		return id, s.checkIdentity(ctx, id)
	}
	id = raftlog.Identity{Node: s.cfg.ID}
	if len(s.cfg.JoinAddresses) > 0 {
		id.Cluster, err = s.joinCluster(ctx)
		return id, err
	}
	if len(s.cfg.Zeros) < 2 {
		id.Cluster = newClusterID()
		return id, nil
	}
	if _, ok := s.cfg.Zeros[s.cfg.ID]; !ok {
		return id, fault.New(fault.Invalid, "Zero %d is not in the list of initial Zeros", s.cfg.ID)
	}
	if s.cfg.ID == slices.Min(slices.Collect(maps.Keys(s.cfg.Zeros))) {
		if name := clusterIDIn(s.identifyPeers(ctx)); name != "" {
			return id, fault.New(fault.Invalid, "the other Zeros already belong to cluster %s, but Zero %d has no log in %s: if its data is lost, "+
				"remove it from the cluster and start a new Zero with another id (--idx) and --peer", name, s.cfg.ID, s.walDir())
		}
		id.Cluster = newClusterID()
		return id, nil
	}
	p := cluster.Retrier{Peer: "the first Zero, which names the cluster", Logger: s.lg}
	err = p.Do(ctx, func(ctx context.Context) error {
		replies := s.identifyPeers(ctx)
		if id.Cluster = clusterIDIn(replies); id.Cluster == "" {
			return fault.New(fault.Unavailable, "no other Zero knows the name of the cluster yet")
		}
		return s.checkNotStarted(replies)
	})
	return id, err
}

// checkIdentity returns an error if the log belongs to another node, or if the other Zeros belong to another cluster.
func (s *joiner) checkIdentity(ctx context.Context, id raftlog.Identity) error {
	switch {
	case id.Group != 0:
		return fault.New(fault.Invalid, "%s holds the log of Alpha %d of group %d, not of a Zero", s.cfg.Dir, id.Node, id.Group)
	case id.Node != s.cfg.ID:
		return fault.New(fault.Invalid, "%s holds the log of Zero %d, not of Zero %d; check --idx and --data", s.cfg.Dir, id.Node, s.cfg.ID)
	}
	if name := establishedIn(s.identifyPeers(ctx)); name != "" && name != id.Cluster {
		return errOtherCluster(s.cfg.Dir, id, name)
	}
	return nil
}

func errOtherCluster(dir string, id raftlog.Identity, name string) error {
	return fault.New(fault.Invalid, "%s holds the log of a Zero of cluster %s, but the other Zeros belong to %s: "+
		"if the data of Zero %d was lost, remove it from the cluster, delete %s, and start it with another id (--idx) and --peer",
		dir, id.Cluster, name, id.Node, dir)
}

// membership adds and removes members of the Zeros' Raft group until they match the Zeros that the replicated state lists.
type membership struct {
	*replica
	cfg          Config
	joiner       *joiner
	leadership   *leadership
	leaderClient *cluster.Client // client for the other Zeros; nil if no other Zero can join
}

func newMembership(j *joiner, l *leadership) *membership {
	s := &membership{replica: l.replica, cfg: j.cfg, joiner: j, leadership: l}
	if s.raftSender != nil {
		s.leaderClient = cluster.NewClient(cluster.ClientConfig{Addresses: j.otherZeros(), Pool: s.cfg.Pool, Logger: s.lg})
	}
	return s
}

// awaitEstablished waits until a quorum has agreed on the name of the cluster. It returns an error if the other Zeros belong to
// another cluster. This happens after an outage if the first Zero has lost its log and starts before the others: it creates a
// new cluster, while the others continue the old one.
func (s *membership) awaitEstablished(ctx context.Context) error {
	for range ticks(ctx, reconcileInterval) {
		if s.machine.Established() {
			return nil
		}
		if name := establishedIn(s.joiner.identifyPeers(ctx)); name != "" && name != s.id.Cluster {
			return errOtherCluster(s.cfg.Dir, s.id, name)
		}
	}
	return ctx.Err()
}

// checkNotStarted returns an error if another Zero remembers that this Zero had a log. This Zero has then lost the log, and could
// vote twice in a term.
func (s *joiner) checkNotStarted(replies []*pb.IdentifyReply) error {
	for _, r := range replies {
		for _, m := range r.Zeros {
			if m.Id == s.cfg.ID && m.Started {
				return fault.New(fault.Invalid, "Zero %d of cluster %s has lost its log in %s: remove it from the cluster and start a new one "+
					"with another id (--idx) and --peer", s.cfg.ID, r.ClusterId, s.walDir())
			}
		}
	}
	return nil
}

// announce informs the leading Zero of this Zero's address, and that it has a log.
func (s *membership) announce(ctx context.Context, leader func() cluster.Zero) error {
	if s.cfg.My == "" {
		return nil
	}
	self := &pb.Member{Id: s.id.Node, Address: s.cfg.My, Started: true, ClusterId: s.id.Cluster}
	for range ticks(ctx, reconcileInterval) {
		_, err := leader().JoinZero(ctx, self)
		if err == nil {
			return nil
		}
		if fault.ClassOf(err) == fault.Invalid {
			return err
		}
	}
	return ctx.Err()
}

// joinCluster adds this new Zero to a running cluster and returns the name of the cluster. It retries until a Zero responds,
// and returns an error if the request is rejected.
func (s *joiner) joinCluster(ctx context.Context) (name string, err error) {
	z := cluster.NewClient(cluster.ClientConfig{Addresses: s.cfg.JoinAddresses, Pool: s.cfg.Pool, Logger: s.lg})
	p := cluster.Retrier{Peer: "the Zeros at " + strings.Join(s.cfg.JoinAddresses, ", "), Logger: s.lg}
	err = p.Do(ctx, func(ctx context.Context) error {
		st, err := z.JoinZero(ctx, &pb.Member{Id: s.cfg.ID, Address: s.cfg.My})
		if err != nil {
			return err
		}
		name, s.initialMembers = st.ClusterId, st.Members
		return nil
	})
	return name, err
}

// JoinZero implements cluster.Catalog.
func (s *Server) JoinZero(ctx context.Context, m *pb.Member) (*pb.ZeroState, error) {
	if !s.IsLeader() {
		return nil, errNoLeader
	}
	if s.raftSender == nil {
		return nil, fault.New(fault.Disabled, "this Zero shares a process with an Alpha, so no other Zero can join it")
	}
	if _, err := s.propose(ctx, &pb.ZeroEntry{JoinZero: m}); err != nil {
		return nil, err
	}
	if m.Started {
		s.lg.Info("Zero started", "zero", m.Id, "address", m.Address)
	} else {
		s.lg.Info("Zero joined the cluster", "zero", m.Id, "address", m.Address)
	}
	return s.overview.describe(), nil
}

// reconcileInterval is the time between two comparisons of the Raft group's members with the replicated state.
const reconcileInterval = 200 * time.Millisecond

// reconcile changes the members of the Zeros' Raft group until they match the replicated state, one change at a time.
func (s *membership) reconcile(ctx context.Context) error {
	for range ticks(ctx, reconcileInterval) {
		desired := map[uint64]bool{}
		for _, m := range s.machine.Members() {
			if m.Group != 0 {
				continue
			}
			desired[m.Id] = m.Learner
			if m.Id != s.id.Node {
				s.leaderClient.AddAddress(m.Address)
			}
		}
		if s.leadership.isLeader() && len(desired) > 0 {
			s.changeMembers(ctx, desired)
		}
	}
	return ctx.Err()
}

// changeMembers makes the next change towards the desired members. desired contains their ids, and whether they are learners.
func (s *membership) changeMembers(ctx context.Context, desired map[uint64]bool) {
	st := s.group.Status()
	if _, isMember := desired[s.id.Node]; !isMember && len(st.Members.GetVoters()) > 1 {
		if err := s.group.TransferLeadership(ctx, 0); err != nil && ctx.Err() == nil {
			s.lg.Warn("removed Zero could not transfer its leadership; will retry", "err", err)
		}
		return
	}
	change, description := st.NextMemberChange(s.id.Node, desired)
	if change == nil {
		return
	}
	err := s.group.ChangeMembers(ctx, change)
	switch {
	case err == nil:
		s.lg.Info("changed the Zeros of the Raft group", "change", description)
	case ctx.Err() == nil && fault.ClassOf(err) != fault.Unavailable:
		s.lg.Warn("changing the Zeros of the Raft group failed; will retry", "change", description, "err", err)
	}
}

// identifyTimeout is the timeout for requests that ask other Zeros for the name of their cluster.
const identifyTimeout = time.Second

// clusterIDIn returns the name of the cluster to which the other Zeros belong, or "" if none has responded with a name.
func clusterIDIn(replies []*pb.IdentifyReply) string {
	for _, r := range replies {
		if r.ClusterId != "" {
			return r.ClusterId
		}
	}
	return ""
}

// establishedIn returns the name of the cluster if a response reports that a quorum has agreed on it. Otherwise it returns "".
func establishedIn(replies []*pb.IdentifyReply) string {
	return clusterIDIn(slices.DeleteFunc(slices.Clone(replies), func(r *pb.IdentifyReply) bool { return !r.Established }))
}

// otherZeros returns the configured addresses of the other Zeros.
func (s *joiner) otherZeros() []string {
	others := slices.Clone(s.cfg.JoinAddresses)
	for _, id := range slices.Sorted(maps.Keys(s.cfg.Zeros)) {
		if id != s.cfg.ID {
			others = append(others, s.cfg.Zeros[id])
		}
	}
	return others
}

// identifyPeers returns the responses of the other Zeros to an Identify request. Zeros that do not respond are omitted.
func (s *joiner) identifyPeers(ctx context.Context) []*pb.IdentifyReply {
	others := s.otherZeros()
	replies := make([]*pb.IdentifyReply, len(others))
	var wg sync.WaitGroup
	for i, address := range others {
		wg.Go(func() {
			if r, err := s.identify(ctx, address); err == nil {
				replies[i] = r
			}
		})
	}
	wg.Wait()
	return slices.DeleteFunc(replies, func(r *pb.IdentifyReply) bool { return r == nil })
}

func (s *joiner) identify(ctx context.Context, address string) (*pb.IdentifyReply, error) {
	conn, err := s.cfg.Pool.Conn(address)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, identifyTimeout)
	defer cancel()
	return pb.NewZeroClient(conn).Identify(ctx, &pb.IdentifyRequest{})
}

// newClusterID returns a random name for a cluster.
func newClusterID() string {
	var b [16]byte
	if _, err := rand.Read(b[:]); err != nil {
		panic(err) // rand.Read never returns an error
	}
	return hex.EncodeToString(b[:])
}

// address returns the address of another Zero. An address that the Zero announced has precedence over the configured one.
func (s *joiner) address(members []*pb.Member, id uint64) (string, bool) {
	for _, m := range members {
		if m.Group == 0 && m.Id == id && m.Address != "" {
			return m.Address, true
		}
	}
	for _, m := range s.initialMembers {
		if m.Group == 0 && m.Id == id {
			return m.Address, true
		}
	}
	address, ok := s.cfg.Zeros[id]
	return address, ok
}

// txnSecretBytes is the length of the secret that signs transaction states. Clients receive a transaction's state and return it
// with their next request.
const txnSecretBytes = 32

// bootstrap returns the first log entry of a leader's term. It contains this Zero's address. The configured addresses of the
// others are only included if these Zeros are not in the replicated state yet, because each Zero announces its own address.
func (s *membership) bootstrap() *pb.Bootstrap {
	b := &pb.Bootstrap{ClusterId: s.id.Cluster, Replicas: uint32(s.cfg.Replicas), TxnSecret: make([]byte, txnSecretBytes)}
	if _, err := rand.Read(b.TxnSecret); err != nil {
		panic(err) // rand.Read never returns an error
	}
	known := map[uint64]bool{}
	for _, m := range s.machine.Members() {
		known[m.Id] = known[m.Id] || m.Group == 0
	}
	for _, id := range slices.Sorted(maps.Keys(s.cfg.Zeros)) {
		if !known[id] && id != s.id.Node {
			b.Zeros = append(b.Zeros, &pb.Member{Id: id, Address: s.cfg.Zeros[id]})
		}
	}
	if s.cfg.My != "" {
		b.Zeros = append(b.Zeros, &pb.Member{Id: s.id.Node, Address: s.cfg.My})
	}
	return b
}

// leader returns the leading Zero: this one, or a client for the others.
func (s *Server) leader() cluster.Zero {
	if s.IsLeader() || s.isSoleMember() {
		return s
	}
	return s.members.leaderClient
}
