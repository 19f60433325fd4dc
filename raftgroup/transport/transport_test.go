package transport

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"

	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/internal/simtime"
	"dragg/raftgroup/fsm"
)

// inbox is a Member that records the messages that it receives.
type inbox struct {
	mu       sync.Mutex
	received []uint64    // indexes of the messages in the order of their arrival; guarded by mu
	formats  [][2]uint64 // ids of the senders and the formats that they have reported; guarded by mu
	data     []byte      // data of the Raft snapshot that it sends
}

func (m *inbox) Step(_ context.Context, msg *raftpb.Message) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.received = append(m.received, msg.GetIndex())
	return nil
}

func (m *inbox) RecordLogFormat(member uint64, format uint32) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.formats = append(m.formats, [2]uint64{member, uint64(format)})
}

func (m *inbox) WriteSnapshot(_ context.Context, desc, resumePoint []byte, w io.Writer) error {
	if string(desc) != "desc" {
		return fault.New(fault.NotFound, "no such snapshot")
	}
	rest, ok := bytes.CutPrefix(m.data, resumePoint)
	if !ok {
		return fault.New(fault.Invalid, "no such part")
	}
	for len(rest) > 0 {
		n := min(len(rest), 300_000)
		if _, err := w.Write(rest[:n]); err != nil {
			return err
		}
		rest = rest[n:]
	}
	return nil
}

func (m *inbox) seen() []uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.received)
}

// testNetwork consists of a Sender, and of a receiving process that can be stopped and started again.
type testNetwork struct {
	t      *testing.T
	member *inbox
	links  *Sender

	mu          sync.Mutex
	wire        *bufconn.Listener // nil while the process is stopped; guarded by mu
	server      *grpc.Server      // guarded by mu
	unreachable int               // guarded by mu
	removed     bool              // the member was removed from the group; guarded by mu
}

func newTestNetwork(t *testing.T, cluster string) *testNetwork {
	w := &testNetwork{t: t, member: &inbox{}}
	pool := rpc.NewPool(rpc.Config{Dial: func(ctx context.Context, _ string) (net.Conn, error) {
		w.mu.Lock()
		wire := w.wire
		w.mu.Unlock()
		if wire == nil {
			return nil, errors.New("nobody there")
		}
		return wire.DialContext(ctx)
	}})
	w.links = NewSender(Config{
		Cluster: cluster, Group: 3, Pool: pool, Logger: slog.New(slog.DiscardHandler),
		Address: func(id uint64) (string, bool) {
			w.mu.Lock()
			defer w.mu.Unlock()
			return "peer", id == 2 && !w.removed
		},
		Unreachable: func(uint64) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.unreachable++
		},
	})
	w.start()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- w.links.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
		w.stop()
		if err := pool.Close(); err != nil {
			t.Error(err)
		}
	})
	return w
}

func (w *testNetwork) start() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.wire, w.server = bufconn.Listen(1<<20), grpc.NewServer()
	NewServer(func(group uint32) (string, uint64, Member, bool) { return "c", 2, w.member, group == 3 }).Register(w.server)
	s, wire := w.server, w.wire
	go func() { _ = s.Serve(wire) }() // this goroutine ends after stop
}

func (w *testNetwork) stop() {
	w.mu.Lock()
	s := w.server
	w.wire, w.server = nil, nil
	w.mu.Unlock()
	if s != nil {
		s.Stop()
	}
}

func message(to, index uint64) *raftpb.Message {
	typ := raftpb.MsgApp
	return &raftpb.Message{Type: &typ, To: &to, Index: &index}
}

func TestOrder(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestNetwork(t, "c")
		const n = 2000
		for i := range uint64(n) {
			w.links.Send([]*raftpb.Message{message(2, 2*i), message(2, 2*i+1)})
			if i%100 == 99 { // Raft would not send more messages without a response
				await.Until(t, "messages", func() bool { return len(w.member.seen()) == int(2*i+2) })
			}
		}
		for i, got := range w.member.seen() {
			if got != uint64(i) {
				t.Fatalf("message %d has number %d", i, got)
			}
		}
		if got, want := w.member.formats[0], [2]uint64{message(2, 0).GetFrom(), fsm.LogFormat}; got != want {
			t.Errorf("reported member and log format %v, want %v", got, want)
		}
	})
}

// If a peer is stopped, Send does not block, and Unreachable is called. After a restart, the peer receives new messages.
func TestPeerGoesAway(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestNetwork(t, "c")
		w.links.Send([]*raftpb.Message{message(2, 1)})
		await.Until(t, "the first message", func() bool { return len(w.member.seen()) == 1 })
		w.stop()
		start := time.Now()
		for range 10 * queueBatches {
			w.links.Send([]*raftpb.Message{message(2, 2)})
		}
		if elapsed := time.Since(start); elapsed > 0 {
			t.Errorf("Send blocked for %v", elapsed)
		}
		await.Until(t, "the peer to be reported as unreachable", func() bool { w.mu.Lock(); defer w.mu.Unlock(); return w.unreachable > 0 })
		w.start()
		await.Until(t, "the peer to be reached again", func() bool {
			w.links.Send([]*raftpb.Message{message(2, 7)})
			return slices.Contains(w.member.seen(), 7)
		})
	})
}

// A member that was removed while it was stopped still receives the message that informs it of its removal.
func TestRemovedWhileAway(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestNetwork(t, "c")
		w.links.Send([]*raftpb.Message{message(2, 1)})
		await.Until(t, "a message", func() bool { return len(w.member.seen()) == 1 })
		w.stop()
		w.mu.Lock()
		w.removed = true
		w.mu.Unlock()
		w.start()
		await.Until(t, "another message", func() bool {
			w.links.Send([]*raftpb.Message{message(2, 2)})
			return len(w.member.seen()) > 1
		})
	})
}

// The first message after the restart of an idle peer must not be lost, because an election may depend on it.
func TestFirstMessageAfterARestart(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestNetwork(t, "c")
		w.links.Send([]*raftpb.Message{message(2, 1)})
		await.Until(t, "the first message", func() bool { return len(w.member.seen()) == 1 })
		w.stop()
		time.Sleep(2 * reopenDelay) // wait until the stream has failed
		w.start()
		w.links.Send([]*raftpb.Message{message(2, 2)})
		await.Until(t, "the second message", func() bool { return slices.Contains(w.member.seen(), 2) })
	})
}

// Messages for another cluster or member are refused.
func TestWrongReceiver(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestNetwork(t, "another")
		for range 3 {
			w.links.Send([]*raftpb.Message{message(2, 1), message(9, 1)})
			time.Sleep(reopenDelay)
		}
		if got := w.member.seen(); len(got) > 0 {
			t.Errorf("unexpected messages were received: %v", got)
		}
		if _, err := NewServer(func(uint32) (string, uint64, Member, bool) { return "c", 2, nil, true }).member("c", 3, 4); fault.ClassOf(err) != fault.Invalid {
			t.Errorf("message for another member: error %v, want class Invalid", err)
		}
	})
}

// A Raft snapshot arrives unchanged, both complete and from a resume point on. Errors arrive with their text.
func TestSnapshot(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestNetwork(t, "c")
		w.member.data = make([]byte, 5<<20+17)
		rng := rand.NewChaCha8([32]byte{1})
		if _, err := rng.Read(w.member.data); err != nil {
			t.Fatal(err)
		}
		r, err := w.links.Fetch(t.Context(), 2, []byte("desc"), nil)
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(r)
		if err := errors.Join(err, r.Close()); err != nil {
			t.Fatal(err)
		}
		if sha256.Sum256(got) != sha256.Sum256(w.member.data) || !bytes.Equal(got, w.member.data) {
			t.Errorf("the %d received bytes differ from the sent ones", len(got))
		}
		r, err = w.links.Fetch(t.Context(), 2, []byte("desc"), got[:10_000])
		if err != nil {
			t.Fatal(err)
		}
		rest, err := io.ReadAll(r)
		if err := errors.Join(err, r.Close()); err != nil || !bytes.Equal(rest, got[10_000:]) {
			t.Errorf("resumed transfer has %d of %d bytes, want all after the first 10,000; error %v", len(rest), len(got), err)
		}
		r, err = w.links.Fetch(t.Context(), 2, []byte("gone"), nil)
		if err == nil {
			_, err = io.ReadAll(r)
		}
		if err == nil || !strings.Contains(err.Error(), "no such snapshot") {
			t.Errorf("fetch of a missing snapshot: unexpected error %v", err)
		}
		if _, err := w.links.Fetch(t.Context(), 5, nil, nil); err == nil {
			t.Error("fetch from a member without an address succeeded")
		}
	})
}
