package cluster

import (
	"context"

	"dragg/cluster/vitals"
	"dragg/protos/pb"
)

var _ vitals.Monitor = (*Client)(nil)

// RecordSample implements vitals.Monitor.
func (c *Client) RecordSample(ctx context.Context, s *pb.NodeSample) {
	vitals.Zeros{Pool: c.cfg.Pool, Addresses: c.knownAddresses()}.RecordSample(ctx, s)
}

// History implements vitals.Monitor.
func (c *Client) History(ctx context.Context, r *pb.HistoryRequest) (*pb.HistoryReply, error) {
	return vitals.Zeros{Pool: c.cfg.Pool, Addresses: c.knownAddresses()}.History(ctx, r)
}
