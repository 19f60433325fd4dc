package cluster

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
)

// ClientConfig configures a Client. Zero values select the defaults.
type ClientConfig struct {
	// Addresses holds the address of at least one Zero. The client discovers the others.
	Addresses []string
	Pool      *rpc.Pool
	// LeaderTimeout is the time for which a call searches for the leading Zero. Default 5 s.
	LeaderTimeout time.Duration
	Logger        *slog.Logger
}

// Client calls the leading Zero over gRPC. It tries one Zero after the other until it finds the leader. It is safe for
// concurrent use.
type Client struct {
	cfg          ClientConfig
	picker       NodePicker
	witnesses    witnesses
	trackedBelow atomic.Uint64
	turns        turnSupport

	mu        sync.Mutex
	addresses []string // guarded by mu
}

var (
	_ Zero         = (*Client)(nil)
	_ DemandStream = (*Client)(nil)
)

// NewClient returns a client. The caller must close the pool.
func NewClient(cfg ClientConfig) *Client {
	if cfg.LeaderTimeout == 0 {
		cfg.LeaderTimeout = 5 * time.Second
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	return &Client{cfg: cfg, addresses: slices.Clone(cfg.Addresses)}
}

// AddAddress adds the address of another Zero.
func (c *Client) AddAddress(address string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if address != "" && !slices.Contains(c.addresses, address) {
		c.addresses = append(c.addresses, address)
	}
}

// knownAddresses returns the addresses of the known Zeros.
func (c *Client) knownAddresses() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.addresses)
}

// Limits of the delay before the Zeros are called again after all of them have failed.
const (
	minBackoff = 10 * time.Millisecond
	maxBackoff = 300 * time.Millisecond
)

// callOptions configures one call to the leading Zero.
type callOptions struct {
	timeout       time.Duration // time to find the leader; each Zero is tried at least once
	reportUnknown bool          // return an error of class Unknown if the call may have been executed
}

func (c *Client) defaultCall() callOptions { return callOptions{timeout: c.cfg.LeaderTimeout} }

// callLeader calls the leading Zero. It may repeat any call: Zero makes a repeated change only once, and timestamps or uids that were
// lost with a response are never used.
func callLeader[T any](
	ctx context.Context, c *Client, m callOptions, call func(ctx context.Context, z pb.ZeroClient) (T, error),
) (T, error) {
	return callLeaderAt(ctx, c, m, func(ctx context.Context, address string) (T, error) { return callAt(ctx, c, address, call) })
}

// callLeaderAt is like callLeader, for any service of Zero.
func callLeaderAt[T any](ctx context.Context, c *Client, m callOptions, call func(context.Context, string) (T, error)) (T, error) {
	how := CallPolicy{Timeout: m.timeout, InitialBackoff: minBackoff, MaxBackoff: maxBackoff}
	r, err := CallAny(ctx, &c.picker, how, c.knownAddresses, call)
	if u, ok := errors.AsType[*NoResponseError](err); ok {
		c.discoverZeros(ctx)
		err = leaderError(ctx, u.MaybeExecuted && m.reportUnknown, u.Err)
	}
	return r, err
}

// discoverTimeout limits one request to a Zero for the addresses of all Zeros.
const discoverTimeout = 500 * time.Millisecond

// discoverZeros requests the addresses of all Zeros from the known Zeros. So the client finds a leader that is not in the
// client's configuration, because it joined later.
func (c *Client) discoverZeros(ctx context.Context) {
	for _, address := range c.knownAddresses() {
		r, err := callAt(ctx, c, address, func(ctx context.Context, z pb.ZeroClient) (*pb.IdentifyReply, error) {
			ctx, cancel := context.WithTimeout(ctx, discoverTimeout)
			defer cancel()
			return z.Identify(ctx, &pb.IdentifyRequest{})
		})
		if err != nil {
			continue // this Zero is unavailable; try the next one
		}
		for _, m := range r.Zeros {
			c.AddAddress(m.Address)
		}
	}
}

func callAt[T any](ctx context.Context, c *Client, address string, call func(ctx context.Context, z pb.ZeroClient) (T, error)) (T, error) {
	conn, err := c.cfg.Pool.Conn(address)
	if err != nil {
		var none T
		return none, fault.Wrap(fault.Unavailable, err)
	}
	r, err := call(ctx, pb.NewZeroClient(conn))
	return r, fault.FromPeer(err)
}

// leaderError returns the error of a call if no leading Zero responded in time. unknown reports that the call may have been
// executed.
func leaderError(ctx context.Context, unknown bool, err error) error {
	switch {
	case unknown:
		return fault.New(fault.Unknown, "no response from the leading Zero: %w", err)
	case ctx.Err() != nil:
		return ctx.Err()
	}
	return fault.New(fault.Unavailable, "no leading Zero found: %w", err)
}

// Timestamps implements Allocator.
func (c *Client) Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error) {
	r, err := c.timestamps(ctx, n)
	raise(&c.trackedBelow, r.GetTrackedBelow())
	c.turns.record(r)
	return graph.Timestamp(r.GetFirst()), graph.Timestamp(r.GetMaxCommitTs()), err
}

// LeaseUIDs implements Allocator.
func (c *Client) LeaseUIDs(ctx context.Context, n uint64) (graph.UID, error) {
	r, err := callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.LeaseReply, error) {
		return z.LeaseUids(ctx, &pb.LeaseRequest{Count: n})
	})
	return graph.UID(r.GetFirst()), err
}

// Commit implements CommitOracle.
func (c *Client) Commit(ctx context.Context, req *pb.CommitRequest) (*pb.CommitReply, error) {
	return callLeader(ctx, c, callOptions{c.cfg.LeaderTimeout, true}, func(ctx context.Context, z pb.ZeroClient) (*pb.CommitReply, error) {
		return z.Commit(ctx, req)
	})
}

// Outcome implements CommitOracle.
func (c *Client) Outcome(ctx context.Context, startTs graph.Timestamp) (graph.Timestamp, bool, error) {
	r, err := callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.OutcomeReply, error) {
		return z.Outcome(ctx, &pb.OutcomeRequest{StartTs: uint64(startTs)})
	})
	return graph.Timestamp(r.GetCommitTs()), r.GetKnown(), err
}

// JoinAlpha implements Catalog. It calls each Zero only once, because the joining Alpha repeats the call itself and logs that
// it is waiting.
func (c *Client) JoinAlpha(ctx context.Context, j *pb.JoinRequest) (*pb.JoinReply, error) {
	return callLeader(ctx, c, callOptions{}, func(ctx context.Context, z pb.ZeroClient) (*pb.JoinReply, error) {
		return z.Connect(ctx, j)
	})
}

// ChangeSchema implements Catalog. If the response is lost, the call is repeated with the same request id, so that Zero makes
// the change only once.
func (c *Client) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	a = proto.CloneOf(a)
	a.RequestId = rand.Uint64() | 1 // 0 means no id
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.AlterReply, error) {
		return z.ChangeSchema(ctx, a)
	})
}

// State implements Catalog.
func (c *Client) State(ctx context.Context) (*pb.ZeroState, error) {
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.ZeroState, error) {
		return z.State(ctx, &pb.StateRequest{})
	})
}

// Stream implements EventStream. It returns an error if the leading Zero fails or loses its leadership. The next call then
// finds the new leader.
func (c *Client) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	return c.stream(ctx, &pb.StreamRequest{Group: uint32(g), AfterSeq: seq}, send)
}

// StreamOnDemand implements DemandStream.
func (c *Client) StreamOnDemand(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	return c.stream(ctx, &pb.StreamRequest{Group: uint32(g), AfterSeq: seq, OnDemand: true}, send)
}

// Demand implements DemandStream.
func (c *Client) Demand(ctx context.Context, g graph.GroupID) error {
	_, err := CallAny(ctx, &c.picker, CallPolicy{}, c.knownAddresses, func(ctx context.Context, address string) (*pb.AckReply, error) {
		conn, err := c.cfg.Pool.Conn(address)
		if err != nil {
			return nil, fault.Wrap(fault.Unavailable, err)
		}
		reply, err := pb.NewZeroReadsClient(conn).Demand(ctx, &pb.DemandRequest{Group: uint32(g)})
		return reply, fault.FromPeer(err)
	})
	return err
}

func (c *Client) stream(ctx context.Context, r *pb.StreamRequest, send func(*pb.StreamBatch) error) error {
	address := c.picker.Pick(c.knownAddresses())
	conn, err := c.cfg.Pool.Conn(address)
	if err != nil {
		return fault.Wrap(fault.Unavailable, err)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, err := pb.NewZeroClient(conn).Stream(ctx, r)
	if err == nil {
		q, ended := eventQueue{make(chan *pb.StreamBatch, 1024)}, make(chan error, 1)
		go func() { ended <- q.receive(ctx, in.Recv) }() // this goroutine ends with the stream, or when ctx ends
		for b, rest := q.joinWaiting(nil); b != nil; b, rest = q.joinWaiting(rest) {
			if err := send(b); err != nil {
				return err
			}
		}
		err = <-ended
	}
	c.picker.Skip(address, c.knownAddresses())
	if err = fault.FromPeer(err); fault.ClassOf(err) == fault.Unknown {
		return fault.New(fault.Unavailable, "%w", err)
	}
	return err
}

// Acknowledge implements EventStream.
func (c *Client) Acknowledge(ctx context.Context, a *pb.StreamAck) error {
	_, err := callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.AckReply, error) {
		return z.Acknowledge(ctx, a)
	})
	return err
}

// RemoveMember implements Catalog. If the response is lost, the call is repeated. The repeated call changes nothing, but returns an error
// of class fault.NotFound, because the node is already removed.
func (c *Client) RemoveMember(ctx context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error) {
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.RemoveReply, error) {
		return z.RemoveMember(ctx, r)
	})
}

// TransferLeader implements Catalog.
func (c *Client) TransferLeader(ctx context.Context, r *pb.TransferLeaderRequest) error {
	_, err := callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.TransferLeaderReply, error) {
		return z.Promote(ctx, r)
	})
	return err
}

// Move implements Catalog.
func (c *Client) Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error) {
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.MoveReply, error) { return z.Move(ctx, m) })
}

// Report implements EventStream.
func (c *Client) Report(ctx context.Context, r *pb.GroupReport) error {
	_, err := callLeader(ctx, c, callOptions{}, func(ctx context.Context, z pb.ZeroClient) (*pb.AckReply, error) {
		return z.Report(ctx, r)
	})
	return err
}

// SetDrain implements Catalog.
func (c *Client) SetDrain(ctx context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error) {
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.RemoveReply, error) {
		return z.SetDrain(ctx, d)
	})
}

// SetPolicy implements Catalog.
func (c *Client) SetPolicy(ctx context.Context, p *pb.RebalancePolicy) error {
	_, err := callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.AckReply, error) {
		return z.SetPolicy(ctx, p)
	})
	return err
}

// SetFollower implements Catalog.
func (c *Client) SetFollower(ctx context.Context, ch *pb.FollowerChange) (*pb.Follower, error) {
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.Follower, error) {
		return z.SetFollower(ctx, ch)
	})
}

// JoinZero implements Catalog.
func (c *Client) JoinZero(ctx context.Context, m *pb.Member) (*pb.ZeroState, error) {
	return callLeader(ctx, c, c.defaultCall(), func(ctx context.Context, z pb.ZeroClient) (*pb.ZeroState, error) {
		return z.JoinZero(ctx, m)
	})
}
