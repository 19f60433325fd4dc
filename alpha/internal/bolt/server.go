package bolt

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
	"dragg/internal/metrics"
	"dragg/internal/sleep"
)

// Statements executes statements; see cypher.Service.
type Statements interface {
	Run(ctx context.Context, sender access.Identity, req *cypher.Request, out cypher.Output) (cypher.Summary, error)
	End(ctx context.Context, sender access.Identity, e transaction.Ending) (graph.Timestamp, error)
}

// Executor logs clients in, and begins their transactions; see txn.Executor.
type Executor interface {
	Login(ctx context.Context, creds access.Credentials) (access.Tokens, error)
	Authenticate(ctx context.Context, sender access.Identity) (*access.User, error)
	NewSnapshot(ctx context.Context, sender access.Identity) (transaction.Snapshot, error)
	RequestMemory() *admission.RequestMemory
}

// Config has the dependencies of a Server.
type Config struct {
	Statements Statements
	Executor   Executor
	Peers      Peers
	Limits     transaction.Limits
	// Watermark returns the timestamp that a best-effort transaction reads.
	Watermark func() graph.Timestamp
	// IsServing reports whether the node is ready and not in draining mode.
	IsServing        func() bool
	HasAccessControl func() bool
	// CheckAdminToken returns an error if logins need another administrative token.
	CheckAdminToken func(token string) error
	TokenLifetime   time.Duration // time for which an access token is valid
	Version         string        // of the program
	Logger          *slog.Logger
}

// Options are the settings of a port.
type Options struct {
	// Agent is the name and version of the server for drivers. The default begins with Neo4j/, which the driver for Java requires.
	Agent string
	// Advertise is the host:port at which clients reach this port. If it is "", routing tables name only the address that the client has
	// dialed.
	Advertise string
	// TLS encrypts all connections; nil if they are not encrypted.
	TLS *tls.Config
	// Protect decides which web pages may open a WebSocket. If it is nil, the port accepts none.
	Protect func(http.Handler) http.Handler
}

// Server serves Bolt.
type Server struct {
	cfg    Config
	logins logins
	router router

	opened atomic.Int64 // connections since the start
	open   atomic.Int64
}

// New returns a Server.
func New(c Config) *Server {
	s := &Server{cfg: c}
	s.logins.cfg, s.router.cfg = &s.cfg, &s.cfg
	return s
}

// AddMetrics adds the metrics of the connections. Statements and logins count like those of the other ports.
func (s *Server) AddMetrics(set *metrics.Set) {
	set.Gauge("dragg_bolt_connections", "Open connections to the Bolt port.", func() float64 { return float64(s.open.Load()) })
}

const (
	// stopTimeout is the time in which requests in flight can finish when the server stops.
	stopTimeout = time.Second
	// acceptBackoff is the pause after a connection could not be accepted, for example for lack of file descriptors.
	acceptBackoff = 100 * time.Millisecond
)

// Serve serves a port until ctx ends, and closes it. It must be called only once.
func (s *Server) Serve(ctx context.Context, listener net.Listener, opts Options) error {
	opts.Agent = cmp.Or(opts.Agent, "Neo4j/5.26.0 (compatible; Dragg/"+strings.TrimPrefix(s.cfg.Version, "v")+")")
	opts.TLS = withoutHTTP2(opts.TLS)
	p := &port{Server: s, Options: opts, stopping: ctx.Done()}
	serving, abort := context.WithCancel(context.WithoutCancel(ctx))
	defer abort()
	defer s.router.start(ctx, opts.Advertise)()
	context.AfterFunc(ctx, func() { _ = listener.Close() }) // ends Accept
	var connections sync.WaitGroup
	for ctx.Err() == nil {
		c, err := listener.Accept()
		switch {
		case err == nil:
			connections.Go(func() { p.serve(serving, c) })
		case ctx.Err() != nil:
		case errors.Is(err, net.ErrClosed):
			abort()
			connections.Wait()
			return err
		default:
			s.cfg.Logger.Warn("could not accept a Bolt connection", "err", err)
			_ = sleep.For(ctx, acceptBackoff) // the loop checks ctx
		}
	}
	defer time.AfterFunc(stopTimeout, func() { p.commits.close(abort) }).Stop()
	connections.Wait()
	return nil
}

// withoutHTTP2 returns a configuration that does not offer HTTP/2, which a browser would choose for its WebSocket. c may be nil.
func withoutHTTP2(c *tls.Config) *tls.Config {
	if c == nil {
		return nil
	}
	c = c.Clone()
	c.NextProtos = nil
	if choose := c.GetConfigForClient; choose != nil {
		c.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			chosen, err := choose(hello)
			return withoutHTTP2(chosen), err
		}
	}
	return c
}
