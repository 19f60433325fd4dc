// Package rpc pools the gRPC connections between the nodes of a cluster. There is one connection for each address, which all
// callers share. An address is host:port, or a topic of Kafka through which the peer is reached.
//
// A connection is opened on first use and reconnects automatically. While it is disconnected, calls fail immediately. If the
// peer is connected but unresponsive, calls fail within a few seconds, so that callers can try another node. Client programs do
// not use this package for their connections.
//
// A unary call of gRPC costs more than most calls between nodes need for their work. So the frequent ones share a call stream, in which
// the requests or replies that are waiting travel as one message (docs/decisions/0023-calls-share-streams.md). Callers do not notice
// this. A call is unary if its request is large, if the peer is called rarely, or if the peer's version has no call streams.
//
// The pool owns the goroutines that probe its peers and run its call streams. Close waits for them.
package rpc

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"

	"dragg/internal/kafkanet"
)

// Config configures a Pool. Zero values select the defaults.
type Config struct {
	// MaxMessageBytes is the maximum size of one message in either direction. Default 64 MiB.
	MaxMessageBytes int
	// ProbeTimeout is the time in which a peer must respond to a probe. Default 2 s.
	ProbeTimeout time.Duration
	// TLS is the configuration of encrypted connections; nil if connections are not encrypted.
	TLS *tls.Config
	// IsDistant reports that the peers are in other sites. gRPC then adapts its flow control to each connection.
	IsDistant bool
	// Options are further options of every connection.
	Options []grpc.DialOption
	// Dial opens a connection; nil selects TCP. Tests use it to simulate a network.
	Dial func(ctx context.Context, address string) (net.Conn, error)
}

// Delays between attempts to reconnect, and the keepalive settings that detect a lost peer.
const (
	minBackoff     = 50 * time.Millisecond
	maxBackoff     = time.Second
	connectTimeout = 2 * time.Second
	kafkaTimeout   = 20 * time.Second // to connect through Kafka, which takes many more round trips
	keepaliveTime  = 10 * time.Second
	keepaliveWait  = 5 * time.Second
)

// windowBytes is the flow-control window of a stream. Without a fixed size, gRPC would send a ping for nearly every
// reply, to measure the connection. It permits 200 MB/s if a round trip takes 10 ms.
const windowBytes = 2 << 20

// Pool holds the connections of one process. It is safe for concurrent use.
type Pool struct {
	options         []grpc.DialOption
	probeTimeout    time.Duration
	maxMessageBytes int
	goroutines      sync.WaitGroup
	workers         *workers
	ctx             context.Context // ends when the pool is closed
	cancel          context.CancelFunc

	mu    sync.Mutex
	conns map[string]*peerConn // guarded by mu; nil when closed
}

// NewPool returns a pool without connections.
func NewPool(cfg Config) *Pool {
	if cfg.MaxMessageBytes == 0 {
		cfg.MaxMessageBytes = 64 << 20
	}
	if cfg.ProbeTimeout == 0 {
		cfg.ProbeTimeout = 2 * time.Second
	}
	secure := insecure.NewCredentials()
	if cfg.TLS != nil {
		secure = credentials.NewTLS(cfg.TLS)
	}
	options := []grpc.DialOption{
		grpc.WithTransportCredentials(secure),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(cfg.MaxMessageBytes), grpc.MaxCallSendMsgSize(cfg.MaxMessageBytes)),
		grpc.WithConnectParams(connectParams(connectTimeout)),
		grpc.WithStatsHandler(sendTracker{}),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: keepaliveTime, Timeout: keepaliveWait, PermitWithoutStream: true}),
	}
	if !cfg.IsDistant {
		options = append(options, grpc.WithStaticStreamWindowSize(windowBytes), grpc.WithStaticConnWindowSize(4*windowBytes))
	}
	options = append(options, cfg.Options...)
	if cfg.Dial != nil {
		options = append(options, grpc.WithContextDialer(cfg.Dial))
	}
	p := &Pool{options: options, probeTimeout: cfg.ProbeTimeout, maxMessageBytes: cfg.MaxMessageBytes, conns: map[string]*peerConn{}}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	p.workers = newWorkers(p.ctx, func(fn func()) {
		if !p.start(func(context.Context) { fn() }) {
			fn() // its calls fail at once
		}
	})
	return p
}

// Go runs fn, which makes calls through the pool, in another goroutine. This is cheaper than a new goroutine.
func (p *Pool) Go(fn func()) { p.workers.run(fn) }

// start runs fn in a goroutine for which Close waits. It returns false if the pool is closed.
func (p *Pool) start(fn func(ctx context.Context)) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conns != nil {
		p.goroutines.Go(func() { fn(p.ctx) })
	}
	return p.conns != nil
}

func connectParams(timeout time.Duration) grpc.ConnectParams {
	return grpc.ConnectParams{
		Backoff:           backoff.Config{BaseDelay: minBackoff, Multiplier: 1.6, Jitter: 0.2, MaxDelay: maxBackoff},
		MinConnectTimeout: timeout,
	}
}

// scheme makes gRPC use an address without resolving it.
const scheme = "passthrough:///"

var errClosed = errors.New("connection pool is closed")

// Conn returns the connection to address. The pool keeps ownership of it.
func (p *Pool) Conn(address string) (*grpc.ClientConn, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conns == nil {
		return nil, errClosed
	}
	if l := p.conns[address]; l != nil {
		return l.conn, nil
	}
	l, streamer := &peerConn{pool: p, calls: map[*call]struct{}{}}, &callStreamer{pool: p}
	options := append(slices.Clone(p.options),
		grpc.WithChainUnaryInterceptor(streamer.invoke, l.unary, classifyUnsent), grpc.WithStreamInterceptor(l.stream))
	if strings.HasPrefix(address, kafkanet.Scheme) {
		options = append(options, grpc.WithConnectParams(connectParams(kafkaTimeout)),
			grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return kafkanet.Dial(ctx, address) }))
	}
	c, err := grpc.NewClient(scheme+address, options...)
	if err != nil {
		return nil, fmt.Errorf("address %q: %w", address, err)
	}
	l.conn = c
	p.conns[address] = l
	return c, nil
}

// Close closes all connections and fails the calls on them.
func (p *Pool) Close() error {
	p.mu.Lock()
	links := p.conns
	p.conns = nil
	p.mu.Unlock()
	if links == nil {
		return nil
	}
	p.cancel()
	var errs []error
	for _, l := range links {
		errs = append(errs, l.conn.Close())
	}
	p.goroutines.Wait()
	return errors.Join(errs...)
}
