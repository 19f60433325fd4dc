package transport

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// Config configures a Sender.
type Config struct {
	Cluster string
	Group   uint32 // number of the group; 0 for the Zeros
	Pool    *rpc.Pool
	// Address returns the address of a member. ok is false if the address is unknown or the member was removed. Messages then
	// go to its last known address, because the member may not know that it was removed.
	Address func(id uint64) (string, bool)
	// Unreachable is called when messages to a member were lost. It must not block.
	Unreachable func(id uint64)
	Logger      *slog.Logger
}

// Limits for each peer. Raft itself limits the messages that a peer has not acknowledged.
const (
	queueBatches = 256     // number of calls of Send whose messages can wait in the queue
	batchBytes   = 4 << 20 // size at which a batch accepts no further messages
)

// Sender sends the messages of one member to its peers. It is safe for concurrent use.
type Sender struct {
	cfg Config

	mu      sync.Mutex
	peers   map[uint64]chan []*raftpb.Message // guarded by mu
	senders *errgroup.Group                   // goroutines that send; nil before and after Run; guarded by mu
	runCtx  context.Context                   // guarded by mu
}

// NewSender returns a Sender. It queues messages, but does not send them before Run is called.
func NewSender(cfg Config) *Sender {
	return &Sender{cfg: cfg, peers: map[uint64]chan []*raftpb.Message{}}
}

// Run sends messages until ctx ends. It must be called only once.
func (l *Sender) Run(ctx context.Context) error {
	senders, life := errgroup.WithContext(ctx)
	l.mu.Lock()
	l.senders, l.runCtx = senders, life
	for id, queue := range l.peers {
		senders.Go(func() error { return l.send(life, id, queue) })
	}
	l.mu.Unlock()
	<-ctx.Done()
	l.mu.Lock()
	l.senders = nil
	l.mu.Unlock()
	if err := senders.Wait(); err != nil && !errors.Is(err, context.Canceled) {
		return err
	}
	return ctx.Err()
}

// Send queues messages for their receivers. It never blocks. The messages to one receiver remain in order. If the queue of a
// receiver is full, its messages are dropped.
func (l *Sender) Send(messages []*raftpb.Message) {
	for len(messages) > 0 {
		to := messages[0].GetTo()
		n := 1
		for n < len(messages) && messages[n].GetTo() == to {
			n++
		}
		select {
		case l.queue(to) <- messages[:n:n]:
		default:
			l.cfg.Unreachable(to)
		}
		messages = messages[n:]
	}
}

// queue returns the queue of messages for a peer. If it is new, queue also starts the goroutine that sends them, unless Run was
// not called yet.
func (l *Sender) queue(id uint64) chan []*raftpb.Message {
	l.mu.Lock()
	defer l.mu.Unlock()
	q := l.peers[id]
	if q == nil {
		q = make(chan []*raftpb.Message, queueBatches)
		l.peers[id] = q
		if l.senders != nil {
			life := l.runCtx
			l.senders.Go(func() error { return l.send(life, id, q) })
		}
	}
	return q
}

// reopenDelay is the time between the failure of a stream and the next stream. Messages in the meantime are dropped.
const reopenDelay = 50 * time.Millisecond

// send sends the messages in a queue to a peer. If the stream fails, it opens a new one after reopenDelay. It drops the
// messages that were queued in the meantime, because they are outdated.
func (l *Sender) send(ctx context.Context, id uint64, queue chan []*raftpb.Message) error {
	reachable, address := true, ""
	for {
		err := l.stream(ctx, id, &address, queue, func() {
			if !reachable {
				reachable = true
				l.cfg.Logger.Info("group member reachable again", "member", id)
			}
		})
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err == nil {
			continue // no message was lost
		}
		if reachable {
			reachable = false
			l.cfg.Logger.Warn("group member unreachable", "member", id, "err", err)
		}
		l.cfg.Unreachable(id)
		t := time.NewTimer(reopenDelay)
		for waiting := true; waiting; {
			select {
			case <-ctx.Done():
				t.Stop()
				return ctx.Err()
			case <-queue:
			case <-t.C:
				waiting = false
			}
		}
	}
}

// stream sends messages over one stream until it fails. It calls onSent after each batch. last is the last known address of the
// peer.
//
// If the connection ends while no message is queued, stream returns nil, because no message was lost. So after a restart of the
// peer, the next message is sent over a new stream. This matters because followers exchange no messages until an election, which
// depends on the first messages.
func (l *Sender) stream(ctx context.Context, id uint64, last *string, queue chan []*raftpb.Message, onSent func()) error {
	var first []*raftpb.Message
	select {
	case <-ctx.Done():
		return ctx.Err()
	case first = <-queue:
	}
	if address, ok := l.cfg.Address(id); ok {
		*last = address
	}
	if *last == "" {
		return errors.New("unknown address")
	}
	conn, err := l.cfg.Pool.Conn(*last)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	out, err := pb.NewRaftClient(conn).Messages(ctx)
	if err != nil {
		return err
	}
	broken := make(chan error, 1)
	go func() { broken <- out.RecvMsg(new(pb.RaftAck)) }() // returns when the stream ends, or when ctx ends
	for {
		batch, err := l.batch(id, first, queue)
		if err != nil {
			return err
		}
		if err := out.Send(batch); err != nil {
			return cmp.Or(<-broken, errStreamClosed) // this error is the cause of the failure
		}
		onSent()
		select {
		case err := <-broken:
			if err == nil || status.Code(err) == codes.Unavailable {
				return nil // the next message shows whether the peer is reachable
			}
			return err
		case first = <-queue:
		}
	}
}

// errStreamClosed is returned if the peer closed the stream without an error.
var errStreamClosed = errors.New("the peer closed the stream")

// batch returns a message with first and further messages from the queue, up to batchBytes.
func (l *Sender) batch(id uint64, first []*raftpb.Message, queue chan []*raftpb.Message) (*pb.RaftBatch, error) {
	b, bytes := &pb.RaftBatch{ClusterId: l.cfg.Cluster, Group: l.cfg.Group, To: id, LogFormat: fsm.LogFormat}, 0
	for messages := first; ; {
		for _, m := range messages {
			data, err := proto.Marshal(m)
			if err != nil {
				return nil, err
			}
			b.Messages = append(b.Messages, data)
			bytes += len(data)
		}
		if bytes >= batchBytes {
			return b, nil
		}
		select {
		case messages = <-queue:
		default:
			return b, nil
		}
	}
}
