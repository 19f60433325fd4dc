package bolt

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"runtime/debug"
	"strconv"
	"time"

	"dragg/internal/rpc"
)

// port is a Server while it serves.
type port struct {
	commits commits
	*Server
	Options
	stopping <-chan struct{} // closed when the server begins to stop
}

// client describes the other end of a connection.
type client struct {
	id     string // name of the connection, which drivers log
	host   string
	dialed string               // local address of the connection
	tls    *tls.ConnectionState // nil if the connection is not encrypted
}

// handshakeTimeout limits the time until a connection has a version. The first TLS handshake of a Java program takes seconds
// on a busy machine.
const handshakeTimeout = 30 * time.Second

// The first bytes of a connection.
const (
	boltPreamble = "\x60\x60\xB0\x17"
	httpPreamble = "GET "
)

// serve serves a connection until it or ctx ends. A client that fails the handshake is only disconnected.
func (p *port) serve(ctx context.Context, raw net.Conn) {
	p.open.Add(1)
	defer p.open.Add(-1)
	ctx, disconnect := context.WithCancel(ctx)
	defer disconnect()
	context.AfterFunc(ctx, func() { _ = raw.Close() }) // ends all reads and writes
	defer func() { p.logPanic(recover()) }()
	timeout := time.AfterFunc(handshakeTimeout, disconnect)
	defer timeout.Stop()

	from := client{
		id: "bolt-" + strconv.FormatInt(p.opened.Add(1), 10), host: rpc.HostOf(raw.RemoteAddr().String()), dialed: raw.LocalAddr().String(),
	}
	conn := raw
	if p.TLS != nil {
		secure := tls.Server(raw, p.TLS)
		if secure.HandshakeContext(ctx) != nil {
			return
		}
		conn, from.tls = secure, new(secure.ConnectionState())
	}
	serveBolt := func(conn net.Conn) {
		if minor, ok := negotiate(conn); ok && timeout.Stop() {
			newSession(p, conn, from, minor).run(ctx, disconnect)
		}
	}
	switch preamble := readPreamble(conn); {
	case preamble == boltPreamble:
		serveBolt(conn)
	case preamble == httpPreamble && p.Protect != nil:
		serveWebSocket(ctx, conn, p.Protect, serveBolt)
	}
}

// logPanic logs the result of recover, unless it is nil.
func (p *port) logPanic(cause any) {
	if cause != nil {
		p.cfg.Logger.Error("request panicked; this is a bug, please report it", "method", "Bolt", "panic", cause, "stack", string(debug.Stack()))
	}
}

// readPreamble returns the first four bytes of a connection, or "" if it fails.
func readPreamble(conn io.Reader) string {
	var b [len(boltPreamble)]byte
	if _, err := io.ReadFull(conn, b[:]); err != nil {
		return ""
	}
	return string(b[:])
}

// The newest version of the protocol.
const (
	majorVersion = 5
	maxMinor     = 4
)

// negotiate reads the four ranges of versions that a client proposes, and responds with the newest version in the first possible range.
func negotiate(conn io.ReadWriter) (minor byte, ok bool) {
	var proposals [16]byte
	if _, err := io.ReadFull(conn, proposals[:]); err != nil {
		return 0, false
	}
	var chosen [4]byte
	for rest := proposals[:]; len(rest) > 0 && !ok; rest = rest[4:] {
		older, newest, major := int(rest[1]), rest[2], rest[3]
		if major == majorVersion && int(newest)-older <= maxMinor {
			minor, ok = min(newest, maxMinor), true
			chosen[2], chosen[3] = minor, major
		}
	}
	_, err := conn.Write(chosen[:])
	return minor, ok && err == nil
}
