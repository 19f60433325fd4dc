package cluster

import (
	"context"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

var _ ReadKeeper = (*Client)(nil)

// KeepReads implements ReadKeeper.
func (c *Client) KeepReads(ctx context.Context, r *pb.ReadSet) error {
	_, err := callLeaderAt(ctx, c, c.defaultCall(), func(ctx context.Context, address string) (*pb.AckReply, error) {
		conn, err := c.cfg.Pool.Conn(address)
		if err != nil {
			return nil, fault.Wrap(fault.Unavailable, err)
		}
		reply, err := pb.NewZeroReadsClient(conn).KeepReads(ctx, r)
		return reply, fault.FromPeer(err)
	})
	return err
}

// TrackedBelow implements ReadKeeper.
func (c *Client) TrackedBelow() graph.Timestamp { return graph.Timestamp(c.trackedBelow.Load()) }
