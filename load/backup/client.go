package backup

import (
	"context"
	"errors"
	"io"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Client is a Source and ResumableTarget that uses the services of an Alpha.
type Client struct {
	Backups pb.BackupClient
	Changes pb.ChangeStreamClient
}

// Backup implements Source.
func (c Client) Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, err := c.Backups.Read(ctx, r)
	for err == nil {
		var part *pb.BackupPart
		if part, err = in.Recv(); err == nil {
			if err := onPart(part); err != nil {
				return err
			}
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return fault.FromGRPC(err)
}

// Write implements Target. An Alpha of an earlier version ignores blocks, and then receives their content as transactions. Each reply
// decides, because the requests of one connection may reach several Alphas.
func (c Client) Write(ctx context.Context, part *pb.BackupPart) error {
	reply, err := c.Backups.Write(ctx, part)
	if err != nil || len(part.Blocks) == 0 || reply.HasBlocks {
		return fault.FromGRPC(err)
	}
	return writeExpanded(part, func(piece *pb.BackupPart) error { return c.Write(ctx, piece) })
}

// BeginRestore implements ResumableTarget.
func (c Client) BeginRestore(ctx context.Context, part *pb.BackupPart) (*pb.RestoreReply, error) {
	reply, err := c.Backups.Write(ctx, part)
	return reply, fault.FromGRPC(err)
}

// Confirm implements Source.
func (c Client) Confirm(ctx context.Context, follower string, position graph.Timestamp) error {
	_, err := c.Changes.Confirm(ctx, &pb.ConfirmRequest{Follower: follower, Position: uint64(position)})
	return fault.FromGRPC(err)
}
