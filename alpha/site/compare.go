package site

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

const (
	// restFactor limits the load of the comparisons that a site begins to about 5 %. See comparer.rest.
	restFactor = 20
	// maxListed is the maximum number of predicates in each list of a comparison.
	maxListed = 20
)

// comparison is the result of the comparisons with a neighbor. Its lists are ascending and immutable.
type comparison struct {
	Equal      graph.Timestamp `json:"equal,omitempty"`      // beginning of the last round that found all predicates equal
	Differing  []string        `json:"differing,omitempty"`  // predicates whose data differs
	Uncompared []string        `json:"uncompared,omitempty"` // predicates whose definitions differ
}

// outcome is the result of comparing one predicate.
type outcome int

const (
	equalData outcome = iota
	otherData
	otherDefinition
)

// comparer compares the data of this site with that of a neighbor, in rounds over all predicates.
//
// While clients write at several sites, no two snapshots contain the same writes. But each snapshot records up to which timestamp it has
// the commits of the other site. So a write that only one snapshot has is a later commit of that site. The comparison omits the graph nodes
// of these commits. All other graph nodes have received the same writes, and must be equal.
type comparer struct {
	l      *link
	data   sharedData
	links  int // number of links of this site
	client pb.SiteComparisonClient
	worked time.Duration // time for which this site has read data since the last pause
}

// compareRegularly compares the data with that of a neighbor until ctx ends.
func compareRegularly(ctx context.Context, l *link, links int) {
	if l.cfg.CompareInterval <= 0 { // earlier results would never be renewed
		keepTrying(ctx, l.lg, "removing the results of comparisons", func() error { return l.removeComparison(ctx) })
		return
	}
	peer, c := graph.SiteID(l.peer.Id), &comparer{l: l, data: sharedData{&l.cfg}, links: links}
	keepTrying(ctx, l.lg, "reading the results of comparisons", func() error {
		states, err := l.readStates(ctx, l.cfg.Shard.Watermark(), l.id)
		if own := states[l.id]; own != nil {
			l.setComparison(own.Compared[peer])
		}
		return err
	})
	for address, failures := 0, 0; sleep.For(ctx, l.cfg.CompareInterval) == nil; {
		conn, err := l.cfg.Pool.Conn(l.peer.Addresses[address%len(l.peer.Addresses)])
		if err == nil {
			c.client = pb.NewSiteComparisonClient(conn)
			err = c.round(ctx)
		}
		if err == nil || ctx.Err() != nil {
			failures = 0
			continue
		}
		address++
		if failures++; failures == failuresBeforeWarning {
			l.lg.Warn("comparing the data with another site keeps failing; if that site runs version 0.1.0, upgrade it", "err", err)
		}
	}
}

// round compares every predicate that one of the sites has. A predicate whose comparison fails keeps its earlier result.
func (c *comparer) round(ctx context.Context) error {
	began, l := time.Now(), c.l
	names, err := c.predicates(ctx)
	if err != nil {
		return err
	}
	var failed error
	isEqual := true
	for _, name := range names {
		if text := l.lastError(); text != "" {
			return errors.New(text)
		}
		found, err := c.compare(ctx, name, false)
		if err == nil && found != equalData { // a schema change that an operator makes at each site may be complete by now
			found, err = c.compare(ctx, name, isReconciled(l.cfg.Shard.State(), name))
		}
		if err == nil {
			err = c.record(ctx, name, found)
		}
		failed, isEqual = cmp.Or(failed, err), isEqual && err == nil && found == equalData
		if err := c.rest(ctx); err != nil {
			return err
		}
	}
	next := l.comparison()
	isDropped := func(name string) bool { return !slices.Contains(names, name) }
	next.Differing = slices.DeleteFunc(slices.Clone(next.Differing), isDropped)
	next.Uncompared = slices.DeleteFunc(slices.Clone(next.Uncompared), isDropped)
	if isEqual {
		next.Equal = graph.TimestampAt(began)
	}
	return errors.Join(failed, c.store(ctx, next))
}

// predicates returns the shared predicates of both sites.
func (c *comparer) predicates(ctx context.Context) ([]string, error) {
	version := c.l.own.Topology.Version
	theirs, err := c.client.Snapshot(ctx, &pb.SiteSnapshotRequest{Site: c.l.own.Id, Topology: version})
	if err != nil {
		return nil, fault.FromPeer(err)
	}
	own, err := c.data.snapshot(ctx, version, "")
	if err != nil {
		return nil, err
	}
	return union(own.Predicates, theirs.Predicates), nil
}

// compare compares one predicate. If reconciles is set, it also begins to remove a difference; see reconcile.
func (c *comparer) compare(ctx context.Context, name string, reconciles bool) (outcome, error) {
	l, version := c.l, c.l.own.Topology.Version
	own, err := c.data.snapshot(ctx, version, name)
	if err != nil {
		return 0, err
	}
	states, err := l.readStates(ctx, graph.Timestamp(own.At), l.id)
	if err != nil || states[l.id] == nil {
		return 0, cmp.Or(err, errBehind)
	}
	after := states[l.id].Has[graph.SiteID(l.peer.Id)]
	theirs, err := c.client.Snapshot(ctx, &pb.SiteSnapshotRequest{Site: l.own.Id, Topology: version, Predicate: name, After: uint64(after)})
	if err != nil {
		return 0, fault.FromPeer(err)
	}
	if own.Kind != "" && theirs.Kind != "" && own.Kind != theirs.Kind {
		return otherDefinition, nil
	}
	began := time.Now()
	written, err := c.data.written(ctx, name, graph.Timestamp(theirs.Has), graph.Timestamp(own.At))
	if err != nil {
		c.worked += time.Since(began)
		return 0, err
	}
	request := func(at uint64) *pb.SiteDigestRequest {
		r := &pb.SiteDigestRequest{
			Site: l.own.Id, Topology: version, Predicate: name, At: at, Type: cmp.Or(own.Type, theirs.Type), Omitted: union(written, theirs.Written),
		}
		if reconciles {
			r.Salt = own.At
		}
		return r
	}
	var here, there *pb.SiteDigest
	both, bothCtx := errgroup.WithContext(ctx) // together, so that neither snapshot is discarded while the other one is read
	both.Go(func() (err error) {
		here, err = c.data.digest(bothCtx, request(own.At))
		c.worked += time.Since(began)
		return err
	})
	both.Go(func() (err error) {
		there, err = c.client.Digest(bothCtx, request(theirs.At))
		return fault.FromPeer(err)
	})
	if err := both.Wait(); err != nil || proto.Equal(here, there) {
		return equalData, err
	}
	l.lg.Debug("the digests of a predicate differ", "predicate", name, "local", here.Elements, "remote", there.Elements)
	if reconciles {
		return otherData, c.reconcile(ctx, request(own.At), here, there)
	}
	return otherData, nil
}

// rest pauses in proportion to the time for which this site has read data.
func (c *comparer) rest(ctx context.Context) error {
	pause := c.worked * restFactor * time.Duration(c.links)
	c.worked = 0
	return sleep.For(ctx, pause)
}

// record logs and stores the outcome for a predicate.
func (c *comparer) record(ctx context.Context, name string, found outcome) error {
	next := c.l.comparison()
	switch {
	case found == otherData && isReconciled(c.l.cfg.Shard.State(), name):
		c.l.lg.Warn("a list differs from that of another site after a change of its type; each site writes the values again that the "+
			"other one lacks", "predicate", name)
	case found == otherData:
		c.l.lg.Error("the data differs from that of another site; write the right values again at the site that has them, or remove the "+
			"wrong site and add it again", "predicate", name)
	case found == equalData && slices.Contains(next.Differing, name):
		c.l.lg.Info("the data equals that of another site again", "predicate", name)
	}
	next.Uncompared = withName(next.Uncompared, name, found == otherDefinition)
	if found != otherDefinition {
		next.Differing = withName(next.Differing, name, found == otherData)
	}
	return c.store(ctx, next)
}

// store publishes a result in the state of this site, which outlives the link and reaches the other sites.
func (c *comparer) store(ctx context.Context, next comparison) error {
	l := c.l
	if old := l.comparison(); old.Equal == next.Equal && slices.Equal(old.Differing, next.Differing) &&
		slices.Equal(old.Uncompared, next.Uncompared) {
		return nil
	}
	err := l.changeState(ctx, l.id, func(s *State) {
		if s.Compared == nil {
			s.Compared = map[graph.SiteID]comparison{}
		}
		s.Compared[graph.SiteID(l.peer.Id)] = next
	})
	if err == nil {
		l.setComparison(next)
	}
	return err
}

func (l *link) comparison() comparison {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.compared
}

func (l *link) setComparison(c comparison) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.compared = c
}

// removeComparison removes the result of the comparisons with the neighbor from the state of this site.
func (l *link) removeComparison(ctx context.Context) error {
	states, err := l.readStates(ctx, l.cfg.Shard.Watermark(), l.id)
	if err != nil || states[l.id] == nil || len(states[l.id].Compared) == 0 {
		return err
	}
	return l.changeState(ctx, l.id, func(s *State) { delete(s.Compared, graph.SiteID(l.peer.Id)) })
}

// comparisonWith returns what is known about the data of another site. For a neighbor, this is the result of this site. Any other site is
// equal if all links have found equal data, and differs if it has found a difference itself.
func comparisonWith(own *pb.OwnSite, id graph.SiteID, states map[graph.SiteID]*State) (c comparison) {
	t, self := own.Topology, graph.SiteID(own.Id)
	if slices.Contains(topology.Neighbors(t, self), topology.Find(t, id)) {
		if states[self] == nil {
			return c
		}
		return states[self].Compared[id]
	}
	c.Equal = graph.MaxTimestamp
	for site, s := range states {
		for _, n := range topology.Neighbors(t, site) {
			found := s.Compared[graph.SiteID(n.Id)]
			c.Equal = min(c.Equal, found.Equal)
			if site == id {
				c.Differing, c.Uncompared = union(c.Differing, found.Differing), union(c.Uncompared, found.Uncompared)
			}
		}
	}
	if c.Equal == graph.MaxTimestamp {
		c.Equal = 0
	}
	return c
}

// withName returns a copy of a list with or without a name. A full list gets no further names.
func withName(list []string, name string, isListed bool) []string {
	list = slices.DeleteFunc(slices.Clone(list), func(other string) bool { return other == name })
	if isListed && len(list) < maxListed {
		return union(list, []string{name})
	}
	return list
}

// union returns the elements of both lists, in ascending order.
func union[T cmp.Ordered](a, b []T) []T {
	all := slices.Concat(a, b)
	slices.Sort(all)
	return slices.Compact(all)
}
