package state

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/file"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/storage/keyring"
)

// Versions of the snapshot file; see docs/format/snapshots.md. A state with access control, rules for graph nodes, sites, or split
// predicates has a higher version. Programs that do not support these features would serve hidden or diverging data, so they must
// not read it.
const (
	snapshotVersion         = 1
	accessSnapshotVersion   = 2
	nodeRuleSnapshotVersion = 3
	siteSnapshotVersion     = 4
	splitSnapshotVersion    = 5
	uidRangeSnapshotVersion = 6 // also for pins, joins and the tracking bound
	cypherSnapshotVersion   = 7
)

func versionOf(s *pb.ZeroState) uint16 {
	if slices.ContainsFunc(s.Tablets, fsm.IsCypherTablet) || slices.ContainsFunc(s.Types, fsm.IsCypherType) {
		return cypherSnapshotVersion
	}
	isPinnedOrJoined := func(t *pb.Tablet) bool { return t.Pin != 0 || t.WantsJoin || fsm.IsJoined(t) }
	if len(s.UidBounds) > 0 || s.TrackedBelow != 0 || slices.ContainsFunc(s.Tablets, isPinnedOrJoined) {
		return uidRangeSnapshotVersion
	}
	if slices.ContainsFunc(s.Tablets, fsm.IsSplit) {
		return splitSnapshotVersion
	}
	if s.Site != nil {
		return siteSnapshotVersion
	}
	switch fsm.AccessFormatOf(s.Access) {
	case fsm.NodeRuleFormat:
		return nodeRuleSnapshotVersion
	case fsm.AccessFormat:
		return accessSnapshotVersion
	}
	return snapshotVersion
}

// snapshotFile stores Zero's state: magic ‖ version ‖ crc32c of the rest ‖ pb.ZeroState. The file is encrypted if keys is not
// nil.
type snapshotFile struct {
	dir  string
	keys *keyring.Keyring
}

const (
	snapshotName  = "zero.snapshot"
	snapshotMagic = "DRAGGZ"
	headerBytes   = len(snapshotMagic) + 2 + 4
)

// load returns the stored state, or an empty one if there is none.
func (f snapshotFile) load() (*pb.ZeroState, error) {
	path := filepath.Join(f.dir, snapshotName)
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return &pb.ZeroState{}, nil
	}
	if err != nil {
		return nil, err
	}
	if b, err = f.keys.Unseal(b, []byte(snapshotName)); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	s, err := decodeSnapshot(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return s, nil
}

func decodeSnapshot(b []byte) (*pb.ZeroState, error) {
	if len(b) < headerBytes || string(b[:len(snapshotMagic)]) != snapshotMagic {
		return nil, errors.New("not a snapshot of Zero")
	}
	if v := binary.BigEndian.Uint16(b[len(snapshotMagic):]); v < snapshotVersion || v > cypherSnapshotVersion {
		return nil, fmt.Errorf("unsupported snapshot version %d; this program reads versions up to %d", v, cypherSnapshotVersion)
	}
	body := b[headerBytes:]
	if crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)) != binary.BigEndian.Uint32(b[headerBytes-4:]) {
		return nil, errors.New("the snapshot is damaged: wrong checksum")
	}
	s := &pb.ZeroState{}
	if err := proto.Unmarshal(body, s); err != nil {
		return nil, fmt.Errorf("decoding the snapshot: %w", err)
	}
	o := s.GetOracle()
	if len(o.GetKeys()) != len(o.GetKeyTs()) || len(o.GetStartTs()) != len(o.GetCommitTs()) {
		return nil, errors.New("invalid snapshot: columns of the oracle differ in length")
	}
	return s, nil
}

func encodeSnapshot(s *pb.ZeroState) ([]byte, error) {
	body, err := proto.MarshalOptions{Deterministic: true}.Marshal(s)
	if err != nil {
		return nil, err
	}
	b := append(make([]byte, 0, headerBytes+len(body)), snapshotMagic...)
	b = binary.BigEndian.AppendUint16(b, versionOf(s))
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)))
	return append(b, body...), nil
}

// store atomically and durably replaces the stored state. If the disk is full, the old file remains.
func (f snapshotFile) store(s *pb.ZeroState) error {
	b, err := encodeSnapshot(s)
	if err != nil {
		return err
	}
	_, err = file.Replace(filepath.Join(f.dir, snapshotName), f.keys.Seal(nil, b, []byte(snapshotName)))
	if errors.Is(err, syscall.ENOSPC) {
		return fault.New(fault.Exhausted, "writing Zero's snapshot: %w", err)
	}
	return err
}

// save returns the complete state as a message.
func (c *clusterState) save() *pb.ZeroState {
	p := c.describe()
	for _, g := range slices.Sorted(maps.Keys(c.streams)) {
		s := c.streams[g]
		p.Streams = append(p.Streams, &pb.GroupStream{Group: uint32(g), NextSeq: s.next, Events: slices.Clone(s.events)})
	}
	o := &pb.OracleState{Floor: uint64(c.oracle.Floor())}
	c.oracle.Dump(func(k graph.ConflictKey, ts graph.Timestamp) {
		o.Keys, o.KeyTs = append(o.Keys, uint64(k)), append(o.KeyTs, uint64(ts))
	}, func(startTs, commitTs graph.Timestamp) {
		o.StartTs, o.CommitTs = append(o.StartTs, uint64(startTs)), append(o.CommitTs, uint64(commitTs))
	})
	p.Oracle = o
	p.CompletedAlters, p.TxnSecret, p.Access = slices.Clone(c.alters), c.txnSecret, c.access
	return p
}

// describe returns the state without the event streams and the oracle.
func (c *clusterState) describe() *pb.ZeroState {
	p := &pb.ZeroState{
		Version: snapshotVersion, Applied: c.applied, ClusterId: c.clusterID,
		TsBound: c.tsBound, Decided: c.decided, OldestSnapshot: c.oldestSnapshot, TrackedBelow: c.trackedBelow,
		UidBound: c.uids.next, MinUid: c.uids.lowest, UidBounds: c.uids.used,
		Followers: c.followers, Policy: c.policy, Access: withoutSecrets(c.access), Site: c.site,
	}
	c.members.save(p)
	c.tablets.save(p)
	for _, name := range c.sortedTypes() {
		p.Types = append(p.Types, c.types[name])
	}
	return p
}
