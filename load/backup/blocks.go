package backup

import (
	"google.golang.org/protobuf/proto"

	"dragg/cluster/wire"
	"dragg/protos/pb"
)

// changeBytes is about the size that a value or edge saves in a block.
const changeBytes = 32

// sizeOf returns about the size that a part has without blocks. The sizes of files and stages and the limit of the rate refer to this size.
// They limit the work of the cluster, which depends on the number of edges.
func sizeOf(part *pb.BackupPart) int {
	return proto.Size(part) + changeBytes*wire.CountEdges(part.Blocks)
}

// expand replaces the blocks of a part by transactions.
func expand(part *pb.BackupPart) error {
	more, err := wire.ExpandBlocks(part.Blocks)
	part.Transactions, part.Blocks = append(part.Transactions, more...), nil
	return err
}

// writeExpanded writes the blocks of a part as transactions, in pieces that a cluster accepts. It does not change the part.
func writeExpanded(part *pb.BackupPart, write func(*pb.BackupPart) error) error {
	all, err := wire.ExpandBlocks(part.Blocks)
	if err != nil {
		return err
	}
	for _, piece := range wire.TransactionPieces(all) {
		if err := write(&pb.BackupPart{Transactions: piece, Step: part.Step}); err != nil {
			return err
		}
	}
	return nil
}
