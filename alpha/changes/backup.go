package changes

import (
	"context"
	"encoding/binary"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// BackupRange is the part of the history that a backup contains.
type BackupRange struct {
	After  graph.Timestamp // end of the previous backup; 0 for all data
	Upto   graph.Timestamp
	Resume []byte // resume point of the last part that the client has; nil for the beginning
	Blocks bool   // the parts of a backup of all data may have blocks instead of transactions
}

// BeginBackup returns the first part of a backup of the changes above sinceTs, or of all data if sinceTs is 0. The backup ends at the
// newest commit that this replica has applied. The first part contains the settings of access control and, in a backup of all data, the
// definitions as of this moment.
func (s *Source) BeginBackup(cluster string, sinceTs graph.Timestamp) *pb.BackupPart {
	st := s.Shard.State()
	part := &pb.BackupPart{
		Begin: &pb.BackupBegin{Cluster: cluster, After: uint64(sinceTs), Upto: uint64(st.Watermark()), UidBound: uint64(st.FirstUnleasedUID())},
	}
	if a := st.Access(); a != nil {
		part.Access = proto.CloneOf(a)
		part.Access.Keys, part.Access.Revocations = nil, nil
	}
	if sinceTs == 0 {
		t := &pb.Transaction{CommitTs: uint64(st.Watermark())}
		for _, p := range st.Schema().Predicates() {
			t.Schema = append(t.Schema, &pb.SchemaChange{
				Namespace: uint64(p.Name.Namespace), Predicate: p.Name.Name, Definition: string(p.AppendText(nil)),
			})
		}
		for _, d := range st.Schema().Types() {
			t.Schema = append(t.Schema, &pb.SchemaChange{Namespace: uint64(d.Namespace), Type: d.Name, Definition: string(d.AppendText(nil))})
		}
		part.Transactions = append(part.Transactions, t)
	}
	return part
}

// Backup sends the parts of a backup that follow the part from BeginBackup.
func (s *Source) Backup(ctx context.Context, r BackupRange, send func(*pb.BackupPart) error) error {
	if r.After == 0 {
		return s.backupContents(ctx, r, send)
	}
	sinceTs := r.After
	if len(r.Resume) == 8 {
		sinceTs = graph.Timestamp(binary.BigEndian.Uint64(r.Resume))
	}
	for sinceTs < r.Upto {
		txns, maxTs, err := s.read(ctx, sinceTs, r.Upto, shard.ChangeOptions{MaxBytes: s.maxBytes(), Edges: true})
		if err != nil {
			return err
		}
		if err := sendTransactions(txns, binary.BigEndian.AppendUint64(nil, uint64(maxTs)), send); err != nil {
			return err
		}
		sinceTs = maxTs
	}
	return nil
}

// sendTransactions sends transactions in parts of limited size. The last part has the resume point resume.
func sendTransactions(txns []*pb.Transaction, resume []byte, send func(*pb.BackupPart) error) error {
	pieces := wire.TransactionPieces(txns)
	for i, piece := range pieces {
		part := &pb.BackupPart{Transactions: piece}
		if i == len(pieces)-1 {
			part.Resume = resume
		}
		if err := send(part); err != nil {
			return err
		}
	}
	return nil
}

// backupContents sends all data as of the end of the range, one group after another. A resume point consists of the number of a
// group and the last key that was sent.
func (s *Source) backupContents(ctx context.Context, r BackupRange, send func(*pb.BackupPart) error) error {
	if err := s.Enter(); err != nil {
		return err
	}
	defer s.Leave()
	var firstGroup uint32
	var from []byte
	if len(r.Resume) >= 4 {
		firstGroup, from = binary.BigEndian.Uint32(r.Resume), r.Resume[4:]
	}
	groups := slices.Sorted(slices.Values(s.Peers.AllGroups()))
	if firstGroup != 0 && !slices.Contains(groups, firstGroup) {
		return fault.New(fault.Aborted, "group %d, which the backup had begun to read, was removed: start a new backup", firstGroup)
	}
	if err := s.Shard.State().CheckHistory(r.Upto, groups); err != nil {
		return err
	}
	for _, g := range groups {
		if g < firstGroup {
			continue
		}
		if err := s.backupGroup(ctx, graph.GroupID(g), r, from, send); err != nil {
			return err
		}
		from = nil
	}
	return nil
}

// backupGroup sends the data of one group after the key from.
func (s *Source) backupGroup(ctx context.Context, g graph.GroupID, r BackupRange, from []byte, send func(*pb.BackupPart) error) error {
	sendList := func(list *pb.ChangeList) error {
		part := &pb.BackupPart{Blocks: list.Blocks}
		if len(list.Blocks) == 0 {
			part.Transactions = []*pb.Transaction{{CommitTs: uint64(r.Upto), Changes: list.Changes}}
		}
		if len(list.Last) > 0 {
			part.Resume = append(binary.BigEndian.AppendUint32(nil, uint32(g)), list.Last...)
		}
		return send(part)
	}
	if r.Blocks {
		return s.Peers.Blocks(ctx, g, r.Upto, from, sendList)
	}
	return s.Peers.Contents(ctx, g, r.Upto, from, func(list []*pb.Change, lastKey []byte) error {
		return sendList(&pb.ChangeList{Changes: list, Last: lastKey})
	})
}
