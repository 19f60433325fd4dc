package site

import (
	"cmp"
	"context"
	"slices"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/changes"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/cluster/topology"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// service serves the requests of other sites. Any Alpha can serve them.
type service struct {
	pb.UnimplementedSiteExchangeServer
	*Exchange
}

// Register adds the service for other sites to a gRPC server.
func (x *Exchange) Register(r grpc.ServiceRegistrar) {
	pb.RegisterSiteExchangeServer(r, &service{Exchange: x})
	pb.RegisterSiteComparisonServer(r, &comparisonService{service: service{Exchange: x}})
}

// Greet implements pb.SiteExchangeServer.
func (s *service) Greet(ctx context.Context, g *pb.Greeting) (*pb.Greeting, error) {
	if !s.cfg.Peers.Ready() {
		return nil, fault.ToPeer(peers.ErrNotReady)
	}
	isStale := g.Newest && !s.hasNewestTopology(ctx)
	own := s.cfg.Shard.State().Site()
	reply := &pb.Greeting{
		Cluster: s.cfg.Cluster, Site: own.GetId(), Topology: own.GetTopology(), Joined: own.GetJoinedTs() != 0, Stale: isStale,
	}
	if g.Receiver == 0 {
		return reply, nil
	}
	if err := s.check(own, g); err != nil {
		return nil, fault.ToPeer(err)
	}
	if own != nil {
		states, err := s.states(ctx, own.Topology)
		if err != nil {
			return nil, fault.ToPeer(err)
		}
		zero, err := s.cfg.Zero.State(ctx)
		if err != nil {
			return nil, fault.ToPeer(err)
		}
		reply.UidBounds = zero.UidBounds
		sender := states[graph.SiteID(g.Site)]
		if sender == nil && g.ReceiverCluster == "" && g.Joined && own.JoinedTs != 0 && len(states) <= 1 {
			return nil, fault.ToPeer(fault.New(fault.Invalid, "sites %d and %d were each started as the first site, so neither has copied the data "+
				"of the other: keep one, start the other again with an empty --data directory, and apply the topology only at the one that you keep",
				g.Site, own.Id))
		}
		if sender != nil && sender.Cluster == g.Cluster {
			reply.Known = uint64(sender.Has[graph.SiteID(g.Site)])
		}
	}
	switch {
	case own == nil:
		s.cfg.Logger.Info("becoming a site", "site", g.Receiver, "invited_by", g.Site)
		if err := s.cfg.Alterer.ChangeSite(ctx, &pb.OwnSite{Id: g.Receiver, Topology: g.Topology}); err != nil {
			return nil, fault.ToPeer(err)
		}
		reply.Site = g.Receiver
	case g.Topology.GetVersion() > own.Topology.Version:
		if err := s.adopt(ctx, g.Topology); err != nil {
			return nil, fault.ToPeer(err)
		}
	}
	return reply, nil
}

// hasNewestTopology waits a moment until this replica has every change that Zero has made so far, and reports whether it has them.
func (s *service) hasNewestTopology(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, probeInterval)
	defer cancel()
	return s.cfg.Txns.CatchUp(ctx) == nil
}

// check returns an error unless this cluster is, or can become, the site that the sender expects.
func (s *service) check(own *pb.OwnSite, g *pb.Greeting) error {
	name := topology.Find(g.Topology, graph.SiteID(g.Receiver)).GetName()
	switch {
	case g.Cluster == s.cfg.Cluster:
		return fault.New(fault.Invalid, "the address of site %s leads to the sender's own cluster", name)
	case own != nil && own.Id != g.Receiver:
		return fault.New(fault.Invalid, "this cluster is site %d, not site %d: correct the addresses in the topology", own.Id, g.Receiver)
	case g.ReceiverCluster != "" && g.ReceiverCluster != s.cfg.Cluster:
		return fault.New(fault.Invalid, "site %s was another cluster (%s): remove it with dragg site remove %s --lost, and add this one "+
			"with a new id", name, g.ReceiverCluster, name)
	case own == nil && hasData(s.cfg.Shard.State().Schema()):
		return fault.New(fault.Invalid, "the cluster of site %s has data, but a site joins with an empty one: "+
			"start it with an empty --data directory", name)
	}
	return nil
}

// hasData reports whether a schema has predicates of clients.
func hasData(s schema.Snapshot) bool {
	return slices.ContainsFunc(s.Predicates(), func(p *schema.Predicate) bool { return !schema.IsReserved(p.Name.Name) })
}

// adopt replaces the topology by a newer one of another site.
func (x *Exchange) adopt(ctx context.Context, t *pb.Topology) error {
	own := x.cfg.Shard.State().Site()
	if own == nil || t.Version <= own.Topology.Version {
		return nil
	}
	t = proto.CloneOf(t)
	changed := topology.KeepSites(own.Topology, t)
	changed = topology.Reconnect(t) || changed
	if own.Topology.DroppingSince > t.DroppingSince { // the topologies were changed at the same time at different sites
		t.Dropping, t.DroppingSince, changed = own.Topology.Dropping, own.Topology.DroppingSince, true
	}
	if changed {
		t.Version = topology.NextVersion(t)
	}
	x.cfg.Logger.Info("another site has a newer topology", "version", graph.Timestamp(t.Version).Time(),
		"changes", topology.Differences(own.Topology, t))
	return x.cfg.Alterer.ChangeSite(ctx, &pb.OwnSite{
		Id: own.Id, Topology: t, JoinedTs: own.JoinedTs, Isolated: own.Isolated,
	})
}

const (
	// quietInterval is the time for which Pull waits for changes of data. After this time, it also returns changes of the sites'
	// states. Each merge changes a state, so if Pull returned these changes immediately, the sites would exchange them without end.
	quietInterval = 10 * time.Second
	pollInterval  = 10 * time.Millisecond // interval at which Pull checks for changes
)

// checkPeer returns the own site, or an error if this site does not exchange changes with the given one.
func (s *service) checkPeer(id uint32) (*pb.OwnSite, error) {
	own := s.cfg.Shard.State().Site()
	if own == nil || own.JoinedTs == 0 || !s.cfg.Peers.Ready() {
		return nil, fault.New(fault.Unavailable, "this site does not serve others yet")
	}
	if !slices.ContainsFunc(topology.Neighbors(own.Topology, graph.SiteID(own.Id)), func(n *pb.Site) bool { return n.Id == id }) {
		return nil, fault.New(fault.Denied, "site %d exchanges no changes with site %d, according to the topology here", own.Id, id)
	}
	return own, nil
}

// Pull implements pb.SiteExchangeServer.
func (s *service) Pull(r *pb.PullRequest, out pb.SiteExchange_PullServer) error {
	own, err := s.checkPeer(r.Site)
	if err != nil {
		return fault.ToPeer(err)
	}
	w, err := s.window(out.Context(), own, r)
	if err != nil {
		return fault.ToPeer(err)
	}
	return sendWindow(w, out.Send)
}

// sendWindow sends a window in parts of limited size.
func sendWindow(w *pb.Window, send func(*pb.Window) error) error {
	var parts []*pb.Window
	for definitions := range wire.Pieces(w.Definitions) {
		parts = append(parts, &pb.Window{Definitions: definitions})
	}
	w.Definitions = nil
	edges := slices.Collect(wire.Pieces(w.Edges))
	for i, piece := range edges {
		if w.Edges = piece; i < len(edges)-1 {
			parts = append(parts, &pb.Window{Edges: piece})
		}
	}
	for _, part := range append(parts, w) {
		if err := send(part); err != nil {
			return err
		}
	}
	return nil
}

// window waits for changes and returns them.
func (s *service) window(ctx context.Context, own *pb.OwnSite, r *pb.PullRequest) (*pb.Window, error) {
	has, began, quiet := vectorOf(r.Has), time.Now(), quietInterval
	joins := slices.ContainsFunc(own.Topology.Sites, func(o *pb.Site) bool { return !o.Removed && has[graph.SiteID(o.Id)] == 0 })
	hasNewHomes := hasHomes(own.Topology) && time.Since(graph.Timestamp(own.Topology.Version).Time()) < quietInterval
	if joins || hasNewHomes || len(own.Topology.Dropping) > 0 || isLeaving(own.Topology) { // the sites wait for one another's states
		quiet = statesInterval
	}
	after := max(graph.Timestamp(r.After), graph.Timestamp(own.JoinedTs))
	read := after                   // everything up to here was read
	states := map[uint64]*pb.Edge{} // changes of the sites' states that were read and not sent
	var definitions []*pb.SchemaChange
	for {
		st := s.cfg.Shard.State()
		head, before := st.Watermark(), st.Schema()
		if head <= read && !r.Once && time.Since(began) < quiet {
			if err := sleep.For(ctx, pollInterval); err != nil {
				return nil, err
			}
			continue
		}
		w := &pb.Window{Upto: uint64(max(head, read)), Topology: own.Topology.Version}
		if head > read {
			scan := time.Now()
			edges, upto, err := s.cfg.Changes.Writes(ctx, read, head)
			if fault.ClassOf(err) == fault.Aborted {
				return nil, errApart(own.Topology, graph.SiteID(r.Site), graph.SiteID(own.Id))
			}
			if err != nil {
				return nil, err
			}
			now := s.cfg.Shard.State().Schema()
			if slices.ContainsFunc(edges, func(e *pb.Edge) bool { return isRedefined(before, now, predicateOf(e)) }) {
				continue // the edges may not fit the definitions that the window would contain
			}
			// The topology determines which predicates are exchanged. If it has changed, the window begins again.
			if current := s.cfg.Shard.State().Site(); current.Topology.Version != own.Topology.Version {
				own, read = current, after
				clear(states)
				continue
			}
			w.Upto, w.More, read = uint64(upto), upto < head, upto
			for _, e := range edges {
				stamp := graph.Stamp{Ts: graph.Timestamp(e.StampTs), Site: graph.SiteID(e.StampSite)}
				switch {
				case !isShared(own.Topology, now, predicateOf(e)) || has.covers(stamp):
				case e.Predicate == schema.SiteState:
					states[e.Subject] = e
				default:
					w.Edges = append(w.Edges, e)
				}
			}
			definitions = s.definitions(own.Topology, after, read)
			if len(w.Edges)+len(definitions) == 0 && !r.Once && time.Since(began) < quiet {
				if err := sleep.For(ctx, max(pollInterval, 4*time.Since(scan))); err != nil { // reads at most a fifth of the time
					return nil, err
				}
				continue
			}
		}
		for _, e := range states {
			w.Edges = append(w.Edges, e)
		}
		w.Definitions = append(definitions, definitionsOf(before, w.Edges)...)
		var err error
		w.Has, err = s.hasAt(ctx, graph.SiteID(own.Id), graph.Timestamp(w.Upto))
		return w, err
	}
}

// hasAt returns the vector of this site in the snapshot at ts.
func (s *service) hasAt(ctx context.Context, id graph.SiteID, ts graph.Timestamp) (map[uint32]uint64, error) {
	states, err := s.readStates(ctx, ts, id)
	if err != nil {
		return nil, err
	}
	has := Vector{}
	if states[id] != nil {
		has = states[id].Has
	}
	has[id] = ts
	return has.message(), nil
}

// readStates returns the states of sites in the snapshot at ts.
func (x *Exchange) readStates(ctx context.Context, ts graph.Timestamp, ids ...graph.SiteID) (out map[graph.SiteID]*State, err error) {
	if !x.cfg.Shard.State().Schema().Has(graph.Pred(schema.SiteState)) {
		return map[graph.SiteID]*State{}, nil
	}
	err = x.withReader(ts, func(r task.Runner) error {
		out, err = readStates(ctx, ts, r, ids...)
		return err
	})
	return out, err
}

// readTexts returns the values of a predicate for sites in the snapshot at ts.
func (x *Exchange) readTexts(
	ctx context.Context, ts graph.Timestamp, predicate string, ids ...graph.SiteID,
) (out map[graph.SiteID]string, err error) {
	if !x.cfg.Shard.State().Schema().Has(graph.Pred(predicate)) {
		return nil, nil
	}
	err = x.withReader(ts, func(r task.Runner) error {
		out, err = readTexts(ctx, ts, r, predicate, ids)
		return err
	})
	return out, err
}

// withReader calls read with a reader of the snapshot at ts.
func (x *Exchange) withReader(ts graph.Timestamp, read func(task.Runner) error) error {
	if err := x.cfg.Changes.Enter(); err != nil {
		return err
	}
	defer x.cfg.Changes.Leave()
	r := x.cfg.Peers.NewReader(ts, false, new(lookup.Scratch))
	return read(&r)
}

func predicateOf(e *pb.Edge) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(e.Namespace), Name: e.Predicate}
}

// copiedTs is the timestamp in the stamps of copied data. It is older than every write that can still arrive.
const copiedTs = 1

// Copy implements pb.SiteExchangeServer.
func (s *service) Copy(r *pb.SiteCopyRequest, out pb.SiteExchange_CopyServer) error {
	own, err := s.checkPeer(r.Site)
	if err == nil {
		err = s.copyTo(out.Context(), own, graph.SiteID(r.Site), out.Send)
	}
	return fault.ToPeer(err)
}

func (s *service) copyTo(ctx context.Context, own *pb.OwnSite, joining graph.SiteID, send func(*pb.Window) error) error {
	upto, err := s.copyTimestamp(ctx, own, joining)
	if err != nil {
		return err
	}
	st := s.cfg.Shard.State()
	first := &pb.Window{}
	for _, p := range st.Schema().Predicates() {
		if sharesDefinition(own.Topology, st.Schema(), p) {
			first.Definitions = append(first.Definitions, definitionOf(p))
		}
	}
	for _, t := range st.Schema().Types() {
		if t.Namespace == 0 && !schema.IsReserved(t.Name) {
			first.Definitions = append(first.Definitions, &pb.SchemaChange{
				Namespace: uint64(t.Namespace), Type: t.Name, Definition: string(t.AppendText(nil)),
			})
		}
	}
	if err := sendWindow(first, send); err != nil {
		return err
	}
	dropped := map[graph.Predicate]bool{} // the snapshot still has their data, and no later window would delete it
	later, _ := st.SchemaChanges(upto, st.Watermark())
	for _, c := range later {
		if c.Predicate != "" && c.Definition == "" {
			dropped[graph.Predicate{Namespace: graph.Namespace(c.Namespace), Name: c.Predicate}] = true
		}
	}
	err = s.cfg.Changes.Backup(ctx, changes.BackupRange{Upto: upto}, func(part *pb.BackupPart) error {
		w := &pb.Window{}
		for _, t := range part.Transactions {
			for _, c := range t.Changes {
				e := c.Edge
				e.Subject, e.Namespace, e.Predicate, e.StampTs = c.Uid, c.Namespace, c.Predicate, copiedTs
				if isShared(own.Topology, st.Schema(), predicateOf(e)) && !dropped[predicateOf(e)] {
					w.Edges = append(w.Edges, e)
				}
			}
		}
		return sendWindow(w, send)
	})
	if err != nil {
		return err
	}
	has, err := s.hasAt(ctx, graph.SiteID(own.Id), upto)
	if err != nil {
		return err
	}
	return send(&pb.Window{Upto: uint64(upto), Has: has})
}

// copyTimestamp returns the timestamp of the snapshot that a new site copies. All sites have the commits up to there, so that no
// deletion is missing. Each site must know the new one, because it keeps its history for the new site from then on.
func (s *service) copyTimestamp(ctx context.Context, own *pb.OwnSite, joining graph.SiteID) (graph.Timestamp, error) {
	states, err := s.states(ctx, own.Topology)
	if err != nil {
		return 0, err
	}
	for id, other := range states {
		if other.Topology < own.Topology.Version {
			return 0, fault.New(fault.Unavailable, "site %s does not have the newest topology yet", topology.Find(own.Topology, id).Name)
		}
	}
	zero, err := s.cfg.Zero.State(ctx)
	if err != nil {
		return 0, err
	}
	upto := graph.MaxTimestamp
	for _, n := range own.Topology.Sites {
		for _, f := range zero.Followers {
			if f.Namespace == 0 && f.Name == topology.Follower(n) {
				upto = min(upto, graph.Timestamp(f.Position))
			}
		}
	}
	if upto == graph.MaxTimestamp {
		return 0, fault.New(fault.Unavailable, "this site keeps no history for others yet")
	}
	// Up to the timestamp at which this site has joined, it only has commits that all sites had before.
	upto = max(upto, graph.Timestamp(own.JoinedTs))
	if has, err := s.hasHistory(ctx, upto); has || err != nil {
		return upto, err
	}
	// The new site has waited for too long. The history that the others need suffices for it, too.
	upto = s.cfg.Shard.Watermark()
	for id := range states {
		for other := range states {
			if id != other {
				upto = min(upto, states[id].Has[other])
			}
		}
	}
	if has, err := s.hasHistory(ctx, upto); !has || err != nil {
		return 0, cmp.Or(err, fault.New(fault.Unavailable,
			"a site was away for longer than the history is kept: remove it before another one joins"))
	}
	_, err = s.cfg.Zero.SetFollower(ctx, &pb.FollowerChange{MustExist: true, Follower: &pb.Follower{
		Name: topology.Follower(topology.Find(own.Topology, joining)), Position: uint64(upto),
	}})
	return upto, err
}

// hasHistory reports whether this site still has all versions since ts.
func (x *Exchange) hasHistory(ctx context.Context, ts graph.Timestamp) (bool, error) {
	_, _, err := x.cfg.Changes.Writes(ctx, ts, ts)
	if fault.ClassOf(err) == fault.Aborted {
		return false, nil
	}
	return err == nil, err
}
