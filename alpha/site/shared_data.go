package site

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/dgryski/go-farm"
	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/peers"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// sharedData reads the data that this site must have in common with the others.
type sharedData struct{ cfg *Config }

// maxOmitted is the maximum number of graph nodes of one site that a comparison omits, and maxWindows that of the windows that it reads.
const (
	maxOmitted = 100_000
	maxWindows = 4
)

var (
	errBehind        = fault.New(fault.Unavailable, "too many changes are in flight between the sites")
	errOtherTopology = fault.New(fault.Unavailable, "the sites have different topologies")
)

// snapshot chooses a snapshot that contains every commit so far, and describes the predicate in it. If predicate is empty, it lists the
// predicates.
func (d sharedData) snapshot(ctx context.Context, version uint64, predicate string) (*pb.SiteSnapshot, error) {
	if err := d.checkTopology(version); err != nil {
		return nil, err
	}
	if err := d.cfg.Txns.CatchUp(ctx); err != nil {
		return nil, err
	}
	st := d.cfg.Shard.State()
	s := &pb.SiteSnapshot{At: uint64(st.Watermark())}
	if p, ok := st.Schema().Predicate(graph.Pred(predicate)); ok {
		typ := p.Type
		if typ.IsString() {
			typ = types.String
		}
		s.Type, s.Kind = uint32(typ), fmt.Sprintf("%d %t %d", typ, p.List, p.CRDT)
	}
	if predicate != "" {
		return s, nil
	}
	for _, p := range st.Schema().Predicates() {
		if isShared(st.Site().Topology, st.Schema(), p.Name) && !schema.IsOfSites(p.Name.Name) {
			s.Predicates = append(s.Predicates, p.Name.Name)
		}
	}
	return s, nil
}

// checkTopology returns an error unless the topology has the given version. The topology determines which data is shared.
func (d sharedData) checkTopology(version uint64) error {
	if d.cfg.Shard.State().Site().GetTopology().GetVersion() != version {
		return errOtherTopology
	}
	return nil
}

// written returns the graph nodes whose predicate was written above after, up to upto, in ascending order.
func (d sharedData) written(ctx context.Context, predicate string, after, upto graph.Timestamp) (nodes []uint64, _ error) {
	after = max(after, graph.Timestamp(d.cfg.Shard.State().Site().JoinedTs)) // all sites have the earlier commits
	for windows := 0; after < upto; windows++ {
		if windows == maxWindows {
			return nil, errBehind
		}
		edges, read, err := d.cfg.Changes.Writes(ctx, after, upto)
		if err != nil {
			return nil, err
		}
		for _, e := range edges {
			if predicateOf(e) == graph.Pred(predicate) {
				nodes = append(nodes, e.Subject)
			}
		}
		after = read
	}
	slices.Sort(nodes)
	if nodes = slices.Compact(nodes); len(nodes) > maxOmitted {
		return nil, errBehind
	}
	return nodes, nil
}

// digest returns the digest of a predicate in all groups. Each group reads its own data.
func (d sharedData) digest(ctx context.Context, r *pb.SiteDigestRequest) (*pb.SiteDigest, error) {
	groups := d.cfg.Peers.AllGroups()
	if err := d.cfg.Shard.State().CheckHistory(graph.Timestamp(r.At), groups); err != nil {
		return nil, err
	}
	parts := make([]*pb.SiteDigest, len(groups))
	all, ctx := errgroup.WithContext(ctx)
	for i, g := range groups {
		all.Go(func() (err error) {
			if graph.GroupID(g) == d.cfg.Group {
				parts[i], err = d.groupDigest(ctx, r)
				return err
			}
			r := proto.CloneOf(r)
			r.Group = g
			call := func(ctx context.Context, c pb.SitePeerClient) (*pb.SiteDigest, error) { return c.Digest(ctx, r) }
			parts[i], err = peers.CallSitePeer(ctx, d.cfg.Peers, graph.GroupID(g), call)
			return err
		})
	}
	if err := all.Wait(); err != nil {
		return nil, err
	}
	sum := newDigest(r)
	for _, p := range parts {
		sum.Sum, sum.Elements, sum.Found = sum.Sum+p.Sum, sum.Elements+p.Elements, append(sum.Found, p.Found...)
		for i := range min(len(sum.Buckets), len(p.Buckets)) {
			sum.Buckets[i] += p.Buckets[i]
		}
	}
	return sum, d.checkTopology(r.Topology)
}

// groupDigest returns the digest of the parts of a predicate in this group. It is a sum over the values and edges, so it does not depend on
// their order, on splits or on groups.
func (d sharedData) groupDigest(ctx context.Context, r *pb.SiteDigestRequest) (*pb.SiteDigest, error) {
	if err := d.cfg.Changes.Enter(); err != nil {
		return nil, err
	}
	defer d.cfg.Changes.Leave()
	p, sum := &schema.Predicate{Name: graph.Pred(r.Predicate), Type: types.ID(r.Type)}, newDigest(r)
	foundBytes := 0
	node, values := uint64(0), map[uint64]bool{} // earlier versions could store a value of a list twice
	err := d.cfg.Shard.ReadPredicate(ctx, graph.Timestamp(r.At), p.Name, func(batch []*pb.Change, _ []byte) error {
		for _, c := range batch {
			e, err := wire.DecodeEdge(c.Edge)
			if err != nil {
				return err
			}
			if c.Uid != node {
				node = c.Uid
				clear(values)
			}
			_, isOmitted := slices.BinarySearch(r.Omitted, c.Uid)
			h := hashOf(p, c.Uid, &e, r.Salt)
			if isOmitted || values[h] || isOwnType(p, &e) || schema.IsStandIn(e.Facets) { // each site derives its stand-ins
				continue
			}
			if e.Object == 0 {
				values[h] = true
			}
			sum.Sum, sum.Elements = sum.Sum+h, sum.Elements+1
			if r.Salt != 0 {
				sum.Buckets[h%digestBuckets] += h
			}
			if _, isWanted := slices.BinarySearch(r.Wanted, h); isWanted && foundBytes < maxFoundBytes {
				c.Edge.Subject, c.Edge.Predicate = c.Uid, r.Predicate
				sum.Found, foundBytes = append(sum.Found, c.Edge), foundBytes+proto.Size(c.Edge)
			}
		}
		return nil
	})
	return sum, err
}

const (
	digestBuckets = 4096    // number of buckets in a digest with a salt
	maxFoundBytes = 1 << 20 // size from which a group returns no further wanted values and edges
)

// newDigest returns the digest of no data.
func newDigest(r *pb.SiteDigestRequest) *pb.SiteDigest {
	if r.Salt == 0 {
		return &pb.SiteDigest{}
	}
	return &pb.SiteDigest{Buckets: make([]uint64, digestBuckets)}
}

// isOwnType reports whether e is the type of a graph node that belongs to one site, such as a user.
func isOwnType(p *schema.Predicate, e *graph.Edge) bool {
	return p.Name.Name == schema.TypePredicate && schema.IsOfSystem(e.Value.Text())
}

// hashOf returns the hash of a value or edge with its graph node, language and facets. Values count as queries of p return them.
func hashOf(p *schema.Predicate, node uint64, e *graph.Edge, salt uint64) uint64 {
	element, facets := uint64(e.Object), uint64(0)
	if e.Object == 0 {
		element = posting.Identity(p, e.Value)
	}
	for _, f := range e.Facets {
		facets += farm.Fingerprint64(binary.LittleEndian.AppendUint64([]byte(f.Key), types.Fingerprint(f.Value)))
	}
	b := make([]byte, 0, 64)
	for _, n := range [...]uint64{node, element, facets + salt} {
		b = binary.LittleEndian.AppendUint64(b, n)
	}
	return farm.Fingerprint64(append(b, e.Lang...))
}

// comparisonService serves the comparisons of other sites.
type comparisonService struct {
	pb.UnimplementedSiteComparisonServer
	service service
}

// Snapshot implements pb.SiteComparisonServer.
func (c *comparisonService) Snapshot(ctx context.Context, r *pb.SiteSnapshotRequest) (*pb.SiteSnapshot, error) {
	own, err := c.checkShared(r.Site, r.Predicate)
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	data := sharedData{&c.service.cfg}
	s, err := data.snapshot(ctx, r.Topology, r.Predicate)
	if err != nil || r.Predicate == "" {
		return s, fault.ToPeer(err)
	}
	has, err := c.service.hasAt(ctx, graph.SiteID(own.Id), graph.Timestamp(s.At))
	if err == nil {
		s.Has = has[r.Site]
		s.Written, err = data.written(ctx, r.Predicate, graph.Timestamp(r.After), graph.Timestamp(s.At))
	}
	return s, fault.ToPeer(err)
}

// Digest implements pb.SiteComparisonServer.
func (c *comparisonService) Digest(ctx context.Context, r *pb.SiteDigestRequest) (*pb.SiteDigest, error) {
	if _, err := c.checkShared(r.Site, r.Predicate); err != nil {
		return nil, fault.ToPeer(err)
	}
	d, err := sharedData{&c.service.cfg}.digest(ctx, r)
	return d, fault.ToPeer(err)
}

// checkShared returns the own site, or an error if the data of a predicate must not reach the given site.
func (c *comparisonService) checkShared(site uint32, predicate string) (*pb.OwnSite, error) {
	own, err := c.service.checkPeer(site)
	if err == nil && !isShared(own.Topology, schema.Snapshot{}, graph.Pred(predicate)) {
		err = fault.New(fault.Denied, "the data of predicate %s does not leave this site", predicate)
	}
	return own, err
}
