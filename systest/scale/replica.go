package scale

import (
	"context"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/storage/memkv"
)

// replica is the real replicated state of a group with one Alpha. It has no log: it applies each command immediately, and counts the
// commands.
type replica struct {
	group graph.GroupID
	shard *shard.Writer
	index uint64
}

func newReplica(group graph.GroupID) (*replica, error) {
	s, err := shard.Open(shard.Config{Group: group}, memkv.New(memkv.Config{}))
	if err != nil {
		return nil, err
	}
	r := &replica{group: group}
	r.shard = s.Writer(r)
	return r, nil
}

// ProposeWithContinuation implements shard.Proposer. It applies the command immediately.
func (r *replica) ProposeWithContinuation(_ context.Context, cmd []byte, _ func(any, func(any)) bool) (any, error) {
	r.index++
	res, err := r.shard.Apply([]fsm.Command{{Index: r.index, Data: cmd}})
	if err != nil {
		return nil, err
	}
	return res[0], nil
}

// receive applies the event stream of the group until the replica has n tablets.
func (r *replica) receive(ctx context.Context, c *modelCluster, n int) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	err := c.zero.Stream(ctx, r.group, r.shard.State().Seq(), func(b *pb.StreamBatch) error {
		c.streamBytes.Add(int64(proto.Size(b)))
		if err := r.shard.ProposeEvents(ctx, b); err != nil {
			return err
		}
		if r.shard.State().Schema().Len() >= n {
			cancel()
		}
		return ctx.Err()
	})
	if r.shard.State().Schema().Len() >= n {
		return nil
	}
	return err
}
