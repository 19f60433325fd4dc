package shard

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/RoaringBitmap/roaring/v2/roaring64"
	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// descriptor identifies a Raft snapshot. Its horizon and watermark select the versions that belong to the snapshot.
type descriptor struct {
	group     graph.GroupID
	applied   uint64          // Raft index of the last applied entry
	horizon   graph.Timestamp // oldest readable timestamp
	watermark graph.Timestamp // the snapshot contains the commits up to it
}

const (
	streamMagic     = "DRAGGS"
	streamVersion   = 2 // version 1 had no resume points
	descriptorBytes = len(streamMagic) + 2 + 4 + 8 + 8 + 8 + 4
)

// appendBinary appends magic ‖ version ‖ group ‖ applied ‖ horizon ‖ watermark ‖ CRC-32C; see docs/format/snapshots.md.
func (d descriptor) appendBinary(b []byte) []byte {
	start := len(b)
	b = binary.BigEndian.AppendUint16(append(b, streamMagic...), streamVersion)
	b = binary.BigEndian.AppendUint32(b, uint32(d.group))
	b = binary.BigEndian.AppendUint64(b, d.applied)
	b = binary.BigEndian.AppendUint64(b, uint64(d.horizon))
	b = binary.BigEndian.AppendUint64(b, uint64(d.watermark))
	return binary.BigEndian.AppendUint32(b, checksum(b[start:]))
}

func decodeDescriptor(b []byte) (descriptor, error) {
	if len(b) != descriptorBytes || string(b[:len(streamMagic)]) != streamMagic {
		return descriptor{}, fmt.Errorf("invalid snapshot descriptor of %d bytes", len(b))
	}
	rest := b[len(streamMagic):]
	if v := binary.BigEndian.Uint16(rest); v != streamVersion {
		return descriptor{}, fmt.Errorf("snapshot descriptor has version %d, this program reads version %d", v, streamVersion)
	}
	end := len(b) - 4
	if checksum(b[:end]) != binary.BigEndian.Uint32(b[end:]) {
		return descriptor{}, errors.New("snapshot descriptor is damaged: checksum mismatch")
	}
	return descriptor{
		group: graph.GroupID(binary.BigEndian.Uint32(rest[2:])), applied: binary.BigEndian.Uint64(rest[6:]),
		horizon: graph.Timestamp(binary.BigEndian.Uint64(rest[14:])), watermark: graph.Timestamp(binary.BigEndian.Uint64(rest[22:])),
	}, nil
}

// capture is the state of the replica between two batches of log entries. It shares immutable data with the current state.
type capture struct {
	descriptor
	meta    *pb.ShardMeta // state of the replica without its transactions
	pending []pendingTxn
	ended   *roaring64.Bitmap       // start timestamps of ended transactions
	copies  []posting.ExportOptions // tablet copies, ordered by incarnation
	streams int                     // guarded by captureSet.mu: number of transfers of this capture in progress
}

// capture captures the state between two batches. It also advances the timestamp below which versions may be discarded once the capture
// is durable.
func (s *Shard) capture() *capture {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	s.horizon.discardBelow(s.discardableAt(s.State()))
	return s.collect()
}

// collect returns a capture of the current state. The caller holds logState.mu.
func (s *Shard) collect() *capture {
	v, discardTs := s.State(), s.horizon.discardedBelow()
	c := &capture{
		descriptor: descriptor{s.cfg.Group, s.log.applied, discardTs, v.watermark},
		meta: &pb.ShardMeta{
			Version: openMetaVersion, Access: v.access, Applied: s.log.applied, Seq: v.seq, Watermark: uint64(v.watermark),
			MaxUid:  uint64(v.firstUnleasedUID),
			Retired: s.captures.retiredCopies(), Horizon: uint64(discardTs), Members: v.members, MinStart: uint64(s.log.ended.minStart),
			SchemaChanges: v.schemaChanges, Followed: uint64(v.minFollowerTs), MinUid: uint64(v.minUID), Site: v.site,
			SchemaSince: uint64(v.schemaSince),
		},
	}
	switch fsm.AccessFormatOf(v.access) {
	case fsm.AccessFormat:
		c.meta.Version = accessMetaVersion
	case fsm.NodeRuleFormat:
		c.meta.Version = nodeRuleMetaVersion
	}
	if v.site != nil {
		c.meta.Version = siteMetaVersion
	}
	for _, t := range v.tablets {
		c.meta.Tablets = append(c.meta.Tablets, t.source)
		if b := t.saveLocal(); b != nil {
			c.meta.Builds = append(c.meta.Builds, b)
		}
		c.addCopy(t.incarnation(), graph.Timestamp(t.source.Tablet.Base), t.builtTs, t.earlierFloors()...)
	}
	for _, in := range v.incoming {
		c.meta.Incoming = append(c.meta.Incoming, &pb.IncomingTablet{
			Namespace: uint64(in.name.Namespace), Predicate: in.name.Name, CompleteTs: uint64(in.complete),
			RoundTs: uint64(in.roundEnd), Next: in.next,
		})
		c.addCopy(in.incarnation(), in.base, 0)
	}
	for _, f := range v.movedAway {
		c.meta.MovedCopies = append(c.meta.MovedCopies, &pb.TabletSet{
			Tablet: f.source.Tablet, Ts: uint64(f.cutoverTs), DerivedSince: f.source.DerivedSince,
		})
		if b := f.saveLocal(); b != nil {
			c.meta.Builds = append(c.meta.Builds, b)
		}
		c.addCopy(f.incarnation(), graph.Timestamp(f.source.Tablet.Base), f.builtTs, f.earlierFloors()...)
	}
	for _, t := range v.remote {
		c.meta.Tablets = append(c.meta.Tablets, t.source)
	}
	if slices.ContainsFunc(c.meta.Tablets, func(t *pb.TabletSet) bool { return fsm.IsSplit(t.Tablet) }) {
		c.meta.Version = splitMetaVersion
	}
	needsJoinVersion := func(t *pb.TabletSet) bool {
		return fsm.IsJoined(t.Tablet) || fsm.HasPreciseIndex(t.Tablet.Schema) || fsm.HasOwns(t.Tablet.Schema)
	}
	if slices.ContainsFunc(c.meta.Tablets, needsJoinVersion) {
		c.meta.Version = joinMetaVersion
	}
	for _, t := range s.log.types {
		if c.meta.Types = append(c.meta.Types, t); fsm.HasUniqueRule(t) {
			c.meta.Version = joinMetaVersion
		}
	}
	isCypherTablet := func(t *pb.TabletSet) bool { return fsm.IsCypherTablet(t.Tablet) }
	if slices.ContainsFunc(c.meta.Tablets, isCypherTablet) || slices.ContainsFunc(c.meta.Types, fsm.IsCypherType) {
		c.meta.Version = metaVersion
	}
	c.pending = s.pending.list()
	c.ended = s.log.ended.starts.Clone()
	c.sort()
	return c
}

type pendingTxn struct {
	startTs graph.Timestamp
	*txn
}

// record returns the replica's record, which contains everything but the posting lists.
func (c *capture) record() (*pb.ShardMeta, error) {
	meta := proto.CloneOf(c.meta)
	var err error
	if meta.EndedStarts, err = c.ended.ToBytes(); err != nil {
		return nil, err
	}
	for _, t := range c.pending {
		meta.Pending = append(meta.Pending, &pb.Prewrite{
			StartTs: uint64(t.startTs), Pending: t.pending.AppendBinary(nil), Epochs: t.epochs, Keys: t.keys, Final: t.closed, Groups: t.groups,
		})
	}
	return meta, nil
}

// fingerprint returns bytes that change when the record must be written again. The horizon is included: the engine discards
// versions below it, so readers below it must be refused after a restart.
func (c *capture) fingerprint() []byte {
	b := binary.BigEndian.AppendUint64(nil, c.applied)
	b = binary.BigEndian.AppendUint64(b, uint64(c.horizon))
	for _, l := range c.meta.Builds {
		b = fmt.Appendf(b, " %v", l)
	}
	return b
}

// holds reports whether the capture contains a tablet copy.
func (c *capture) holds(inc graph.Incarnation) bool {
	return slices.ContainsFunc(c.copies, func(e posting.ExportOptions) bool { return e.Incarnation == inc })
}

// addCopy adds a tablet copy to the capture. Its data is complete from timestamp base on. Its derived keys (indexes, reverse edges
// and counts) are complete from sinceTs on, some of them earlier. The snapshot omits the keys of later index builds, which are pending.
func (c *capture) addCopy(inc graph.Incarnation, base, sinceTs graph.Timestamp, earlier ...posting.PrefixFloor) {
	minTs := max(c.horizon, base)
	c.copies = append(c.copies, posting.ExportOptions{
		Incarnation: inc, Floor: minTs, DerivedFloor: max(minTs, sinceTs), EarlierFloors: earlier, MaxTs: c.watermark,
	})
}

// sort orders the elements that come from maps, so that the record is deterministic.
func (c *capture) sort() {
	slices.SortFunc(c.meta.Incoming, func(a, b *pb.IncomingTablet) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Predicate, b.Predicate))
	})
	slices.SortFunc(c.meta.MovedCopies, func(a, b *pb.TabletSet) int { return cmp.Compare(a.Tablet.Incarnation, b.Tablet.Incarnation) })
	slices.SortFunc(c.meta.Tablets, func(a, b *pb.TabletSet) int {
		return cmp.Compare(a.Tablet.Incarnation, b.Tablet.Incarnation)
	})
	slices.SortFunc(c.meta.Builds, func(a, b *pb.LocalBuild) int { return cmp.Compare(a.Incarnation, b.Incarnation) })
	slices.SortFunc(c.copies, func(a, b posting.ExportOptions) int { return cmp.Compare(a.Incarnation, b.Incarnation) })
	slices.SortFunc(c.meta.Types, func(a, b *pb.TypeChange) int { return cmp.Compare(a.Name, b.Name) })
}
