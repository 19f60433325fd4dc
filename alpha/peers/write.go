package peers

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
)

// WriteSet is the write set of a transaction in all groups.
type WriteSet struct {
	shard.WriteSet
	Groups []uint32 // groups to which the transaction has written
}

// NewWriteSet returns the write set of a transaction that has written to one group.
func NewWriteSet(part shard.WriteSet, group graph.GroupID) WriteSet {
	return WriteSet{part, []uint32{uint32(group)}}
}

// Add adds the write set of the transaction in other groups.
func (w *WriteSet) Add(other WriteSet) {
	w.Epochs, w.Keys, w.Groups = append(w.Epochs, other.Epochs...), append(w.Keys, other.Keys...), append(w.Groups, other.Groups...)
	w.Marks.AddAll(other.Marks)
	w.Shares.Add(other.Shares)
}

// merge adds the write set of one group, and the other groups to which, according to this group, the transaction has written.
func (w *WriteSet) merge(part shard.WriteSet, group uint32) {
	w.Add(NewWriteSet(part, graph.GroupID(group)))
	w.KnownGroups = append(w.KnownGroups, part.KnownGroups...)
	w.Lost = append(w.Lost, part.Lost...)
}

// CommitRequest returns the commit request of the transaction with the given start timestamp.
func (w WriteSet) CommitRequest(startTs graph.Timestamp) *pb.CommitRequest {
	return &pb.CommitRequest{StartTs: uint64(startTs), Keys: w.Keys, Epochs: w.Epochs, Groups: w.Groups, Marks: w.Marks, HasMarks: true}
}

// Write prewrites the edges in the groups that serve their predicates, concurrently. After an error, the caller must abort the
// transaction.
func (p *Peers) Write(ctx context.Context, w shard.PrewriteRequest) (WriteSet, error) {
	w.Steps = p.shard.State().Locate(w.Steps)
	if p.shard.State().ServesAll(graph.MaxTimestamp) {
		w.TabletTs = p.tabletTs(w.Steps)
		if p.pool == nil || p.IsLeader() {
			part, err := p.shard.Prewrite(ctx, w)
			if p.pool == nil || fault.ClassOf(err) != fault.Unavailable {
				return NewWriteSet(part, p.group), err
			}
		}
		part, err := p.prewrite(ctx, w)
		return NewWriteSet(part, p.group), err
	}
	parts, err := p.split(w.Steps)
	if err != nil {
		return WriteSet{}, err
	}
	groups := slices.Sorted(maps.Keys(parts))
	if len(groups) > 1 {
		w.CommitAsync = nil // the transaction also writes to other groups, so the decision must wait for these groups
		for _, group := range groups {
			w.Groups = append(w.Groups, uint32(group))
		}
	}
	written, shares := make([]shard.WriteSet, len(groups)), shard.NewShares(len(groups))
	err = p.fanOut(ctx, len(groups), func(ctx context.Context, i int) (err error) {
		part := w
		part.Steps, part.TabletTs, part.Share = parts[groups[i]], p.tabletTs(parts[groups[i]]), shares[i]
		written[i], err = p.writeTo(ctx, groups[i], part)
		return err
	})
	var all WriteSet
	for i, group := range groups {
		all.merge(written[i], uint32(group))
		all.Decision = written[i].Decision
	}
	return all, err
}

func (p *Peers) writeTo(ctx context.Context, group graph.GroupID, w shard.PrewriteRequest) (shard.WriteSet, error) {
	if group == p.group {
		return p.prewrite(ctx, w)
	}
	r := encodePrewrite(group, &w)
	reply, err := callGroup(ctx, p, group, true, func(ctx context.Context, c pb.PeerClient) (*pb.WriteReply, error) {
		return c.Prewrite(ctx, r)
	})
	return decodeWriteSet(reply), err
}

func encodePrewrite(group graph.GroupID, w *shard.PrewriteRequest) *pb.WriteRequest {
	return &pb.WriteRequest{
		Group: uint32(group), StartTs: uint64(w.StartTs), MaxCommitTs: uint64(w.MaxCommitTs), Steps: wire.EncodeSteps(w.Steps), Final: w.Final,
		TabletTs: uint64(w.TabletTs), Groups: w.Groups, Claim: w.Claim, SeenTs: uint64(w.SeenTs), SchemaTs: uint64(w.SchemaTs), Keys: w.Keys,
		Share: w.Share,
	}
}

// split returns the steps for each group.
func (p *Peers) split(steps [][]graph.Edge) (map[graph.GroupID][][]graph.Edge, error) {
	parts := map[graph.GroupID][][]graph.Edge{}
	for i, edges := range steps {
		for _, e := range edges {
			group, ok := p.shard.State().Route(e.Predicate, graph.MaxTimestamp)
			if !ok {
				return nil, fault.New(fault.Aborted, "predicate %s no longer exists. Please retry", e.Predicate)
			}
			if parts[group] == nil {
				parts[group] = make([][]graph.Edge, len(steps))
			}
			parts[group][i] = append(parts[group][i], e)
		}
	}
	return parts, nil
}

// tabletTs returns the timestamp of the newest change to the edges' tablets that this node has applied.
func (p *Peers) tabletTs(steps [][]graph.Edge) (ts graph.Timestamp) {
	var last graph.Predicate
	for _, edges := range steps {
		for i := range edges {
			if pred := edges[i].Predicate; pred != last {
				last = pred
				ts = max(ts, p.shard.State().TabletChangedAt(pred))
			}
		}
	}
	return ts
}

// CloseTxnIn ends the writes of a transaction in the given groups, and in all other groups to which, according to these, the
// transaction has written. Each group first applies every commit up to minTs. CloseTxnIn returns the write set of the pending
// changes.
func (p *Peers) CloseTxnIn(ctx context.Context, groups []uint32, startTs, minTs graph.Timestamp) (WriteSet, error) {
	var all WriteSet
	groups = slices.Clone(groups)
	for i := 0; i < len(groups); i++ {
		w, ok, err := p.closeTxnInGroup(ctx, graph.GroupID(groups[i]), startTs, minTs)
		if err != nil {
			return WriteSet{}, fmt.Errorf("ending the transaction in group %d: %w", groups[i], err)
		}
		if ok {
			all.merge(w, groups[i])
			groups = append(groups, Subtract(w.KnownGroups, groups)...)
		}
	}
	return all, nil
}

func (p *Peers) closeTxnInGroup(ctx context.Context, group graph.GroupID, startTs, minTs graph.Timestamp) (shard.WriteSet, bool, error) {
	if group == p.group {
		return p.CloseTxn(ctx, startTs, minTs)
	}
	reply, err := callGroup(ctx, p, group, false, func(ctx context.Context, c pb.PeerClient) (*pb.WriteReply, error) {
		return c.Close(ctx, &pb.CloseTxnRequest{Group: uint32(group), StartTs: uint64(startTs), MinTs: uint64(minTs)})
	})
	return decodeWriteSet(reply), err == nil && !reply.GetEmpty(), err
}

// encodeWriteSet encodes a write set without its lost writes.
func encodeWriteSet(w *shard.WriteSet) *pb.WriteReply {
	reply := &pb.WriteReply{Epochs: w.Epochs, Keys: w.Keys, Groups: w.KnownGroups, Marks: w.Marks, HasMarks: true}
	if !w.Shares.IsLost {
		reply.Shares = new(w.Shares.Sum)
	}
	return reply
}

func decodeWriteSet(r *pb.WriteReply) shard.WriteSet {
	w := shard.WriteSet{Epochs: r.GetEpochs(), Keys: r.GetKeys(), KnownGroups: r.GetGroups(), Marks: DecodeMarks(r)}
	w.Shares = shard.Shares{Sum: r.GetShares(), IsLost: len(w.KnownGroups) > 0 && r.Shares == nil}
	for _, l := range r.GetLost() {
		if e, err := wire.DecodeEdge(l.GetEdge()); err == nil { // a write that cannot be decoded is not reported
			w.Lost = append(w.Lost, posting.LostWrite{
				Edge: e, Won: graph.Stamp{Ts: graph.Timestamp(l.WonTs), Site: graph.SiteID(l.WonSite)},
				DuplicateOf: graph.UID(l.DuplicateOf), Unindexed: l.Unindexed,
			})
		}
	}
	return w
}

// MarkedReply is a response of another Alpha with the marks of its writes.
type MarkedReply interface {
	GetEpochs() []uint64
	GetMarks() []uint64
	GetHasMarks() bool
}

// DecodeMarks returns the marks of a response. An Alpha of an earlier version sends none, and may have written everything.
func DecodeMarks(r MarkedReply) mark.Set {
	if !r.GetHasMarks() && len(r.GetEpochs()) > 0 {
		return mark.Set{uint64(mark.Everything)}
	}
	return r.GetMarks()
}

// Subtract returns the groups of a that are not in b.
func Subtract(a, b []uint32) []uint32 {
	return slices.DeleteFunc(slices.Clone(a), func(g uint32) bool { return slices.Contains(b, g) })
}
