package site

import (
	"context"
	"slices"
	"time"

	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// reconcileTime is the time after the change of a list's type in which its differences are removed. It exceeds the default of the time for
// which a site may be away.
const reconcileTime = 7 * 24 * time.Hour

// isReconciled reports whether the sites remove differences of a predicate by themselves.
//
// The type of a list determines which values are the same: "02" and "2" are two texts, but one number. So if a value is deleted and added
// concurrently while the type changes, a site may decide the conflict under the old type, and another one differently under the new type.
// No rule for single writes prevents this. Other differences have no known cause, and are left to the operator.
func isReconciled(st *shard.State, name string) bool {
	p, ok := st.Schema().Predicate(graph.Pred(name))
	return ok && p.List && p.CRDT == schema.LastWriterWins && !schema.IsReserved(name) &&
		st.RetypedAt(p.Name) > graph.Timestamp(st.Site().GetJoinedTs()) && time.Since(st.RetypedAt(p.Name).Time()) < reconcileTime
}

// reconcile writes values and edges again that this site has and the neighbor lacks, so that they stay at all sites. here and there are the
// digests of both sites for the request r.
//
// If only one element of a bucket differs, the difference of the sums is its hash. Elements that share a bucket are found in later rounds,
// which have other salts.
func (c *comparer) reconcile(ctx context.Context, r *pb.SiteDigestRequest, here, there *pb.SiteDigest) error {
	for i := range min(len(here.Buckets), len(there.Buckets)) {
		if here.Buckets[i] != there.Buckets[i] {
			r.Wanted = append(r.Wanted, here.Buckets[i]-there.Buckets[i])
		}
	}
	slices.Sort(r.Wanted)
	began := time.Now()
	surplus, err := c.data.digest(ctx, r)
	c.worked += time.Since(began)
	if err != nil || len(surplus.Found) == 0 {
		return err
	}
	_, err = c.l.cfg.Txns.Merge(ctx, txn.MergeOptions{}, func(ctx context.Context, _ graph.Timestamp, _ task.Runner) ([]graph.Edge, error) {
		// A deletion after the compared snapshot must stay. One after the start of this transaction conflicts with it.
		st := c.l.cfg.Shard.State()
		written, err := c.data.written(ctx, r.Predicate, graph.Timestamp(r.At), st.Watermark())
		if err != nil || st.TabletChangedAt(graph.Pred(r.Predicate)) > graph.Timestamp(r.At) || !isReconciled(st, r.Predicate) {
			return nil, err
		}
		var edges []graph.Edge
		for _, m := range surplus.Found {
			e, err := wire.DecodeEdge(m)
			if err != nil {
				return nil, err
			}
			if _, isWritten := slices.BinarySearch(written, m.Subject); !isWritten {
				e.Accepted = true
				edges = append(edges, e)
			}
		}
		return edges, nil
	})
	return err
}
