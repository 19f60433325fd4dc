package bolt

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/bolt/packstream"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
	"dragg/internal/fault"
)

// fixture is a Server whose statements are the names of scripts, so that tests control when they produce rows, fail and end. The system
// tests run real statements.
type fixture struct {
	t       *testing.T
	server  *Server
	address string
	stop    func()
	memory  *admission.RequestMemory

	running, rows, logins, renewals, writes atomic.Int64

	mu       sync.Mutex
	last     cypher.Request
	sender   access.Identity
	password string // "" if there is no access control
	result   value.Value
	summary  cypher.Summary
}

func newFixture(t *testing.T, configure ...func(*fixture, *Config, *Options)) *fixture {
	f := &fixture{t: t, memory: admission.NewRequestMemory(64 << 20)}
	cfg := Config{
		Statements: f, Executor: f, Version: "v1.2.3", TokenLifetime: time.Hour, Logger: slog.New(slog.DiscardHandler),
		Watermark: func() graph.Timestamp { return 77 }, IsServing: func() bool { return true },
		HasAccessControl: func() bool { return f.currentPassword() != "" }, CheckAdminToken: func(string) error { return nil },
	}
	cfg.Limits.SetDefaults(256 << 20)
	opts := Options{Protect: func(h http.Handler) http.Handler { return h }}
	for _, c := range configure {
		c(f, &cfg, &opts)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	f.server, f.address = New(cfg), l.Addr().String()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- f.server.Serve(ctx, countingListener{l, &f.writes}, opts) }()
	f.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil || f.running.Load() != 0 || f.memory.Used() != 0 {
			t.Errorf("the server has ended with the error %v, %d statements and %d reserved bytes", err, f.running.Load(), f.memory.Used())
		}
	})
	t.Cleanup(f.stop)
	return f
}

type countingListener struct {
	net.Listener
	writes *atomic.Int64
}

func (l countingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return countingConn{c, l.writes}, err
}

type countingConn struct {
	net.Conn
	writes *atomic.Int64
}

func (c countingConn) Write(p []byte) (int, error) {
	c.writes.Add(1)
	return c.Conn.Write(p)
}

func (f *fixture) locked(fn func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	fn()
}

func (f *fixture) currentPassword() (p string) {
	f.locked(func() { p = f.password })
	return p
}

func (f *fixture) lastOptions() (o transaction.Options) {
	f.locked(func() { o = f.last.Options })
	return o
}

// Run implements Statements.
func (f *fixture) Run(ctx context.Context, sender access.Identity, req *cypher.Request, out cypher.Output) (s cypher.Summary, err error) {
	f.running.Add(1)
	defer f.running.Add(-1)
	row := entry(req.Parameters, "x")
	f.locked(func() {
		f.last, f.sender, s = *req, sender, f.summary
		if !f.result.IsNull() {
			row = f.result
		}
	})
	if _, err := f.Authenticate(ctx, sender); err != nil {
		return s, err
	}
	if limit := req.Options.Limits.Timeout; limit > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	switch req.Text {
	case "invalid":
		return s, status.New(status.Syntax, "no such word")
	case "panic":
		panic("planted")
	case "wait":
		<-ctx.Done()
		return s, ctx.Err()
	}
	if err := out.Columns([]string{"x"}); err != nil {
		return s, err
	}
	if !strings.Contains(req.Text, "count") {
		return s, out.Row(ctx, []value.Value{row})
	}
	for i := range row.Int() {
		f.rows.Add(1)
		if err := out.Row(ctx, []value.Value{value.OfInt(i)}); errors.Is(err, cypher.ErrEnough) {
			break
		} else if err != nil {
			return s, fmt.Errorf("counting: %w", err)
		}
	}
	if req.Text == "count and fail" {
		return s, status.New(status.Arithmetic, "/ by zero")
	}
	return s, nil
}

// End implements Statements.
func (f *fixture) End(context.Context, access.Identity, transaction.Ending) (graph.Timestamp, error) {
	return 1, nil
}

// Login implements Executor. A token contains the password.
func (f *fixture) Login(_ context.Context, c access.Credentials) (access.Tokens, error) {
	if c.RefreshToken != "" {
		f.renewals.Add(1)
		c.Password = c.RefreshToken
	} else {
		f.logins.Add(1)
	}
	if c.Password != f.currentPassword() {
		return access.Tokens{}, fault.New(fault.Unauthenticated, "invalid username or password")
	}
	return access.Tokens{Access: fmt.Sprintf("%s.%s.%d", c.Password, c.User, c.Namespace), Refresh: c.Password}, nil
}

// Authenticate implements Executor.
func (f *fixture) Authenticate(_ context.Context, sender access.Identity) (*access.User, error) {
	if p := f.currentPassword(); p != "" && !strings.HasPrefix(sender.Token(), p+".") {
		return nil, fault.New(fault.Unauthenticated, "invalid token")
	}
	return nil, nil
}

// NewSnapshot implements Executor.
func (*fixture) NewSnapshot(context.Context, access.Identity) (transaction.Snapshot, error) {
	return transaction.Snapshot{}, nil
}

// RequestMemory implements Executor.
func (f *fixture) RequestMemory() *admission.RequestMemory { return f.memory }

func (f *fixture) driver(scheme string, auth neo4j.AuthToken) neo4j.DriverWithContext {
	d, err := neo4j.NewDriverWithContext(scheme+"://"+f.address, auth)
	if err != nil {
		f.t.Fatal(err)
	}
	f.t.Cleanup(func() { _ = d.Close(context.WithoutCancel(f.t.Context())) })
	return d
}

// rawClient sends messages that no driver sends, and controls which ones are pipelined.
type rawClient struct {
	t    *testing.T
	conn net.Conn
	in   *bufio.Reader
}

func handshake(major, minor, older byte) []byte {
	return append([]byte(boltPreamble), 0, older, minor, major, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)
}

func (f *fixture) dial() *rawClient {
	conn, err := net.Dial("tcp", f.address)
	if err != nil {
		f.t.Fatal(err)
	}
	return newRawClient(f.t, conn)
}

func newRawClient(t *testing.T, conn net.Conn) *rawClient {
	t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(2 * time.Minute)) // only ends a test that hangs
	return &rawClient{t, conn, bufio.NewReader(conn)}
}

// negotiate returns the version that the server chooses.
func (c *rawClient) negotiate(major, minor, older byte) string {
	c.send(handshake(major, minor, older))
	var v [4]byte
	if _, err := io.ReadFull(c.in, v[:]); err != nil {
		c.t.Fatal(err)
	}
	return fmt.Sprintf("%d.%d", v[3], v[2])
}

// greet logs in without credentials.
func (c *rawClient) greet() *rawClient {
	c.negotiate(5, 4, 0)
	c.send(message(tagHello, mapOf()), message(tagLogon, mapOf("scheme", "none")))
	c.expect("SUCCESS", "SUCCESS")
	return c
}

func (c *rawClient) send(messages ...[]byte) {
	var all []byte
	for _, m := range messages {
		all = append(all, m...)
	}
	if _, err := c.conn.Write(all); err != nil {
		c.t.Fatal(err)
	}
}

// receive returns the next message as a text: its name, with the value of a record, the end of the code of a failure, or "more".
func (c *rawClient) receive() string {
	var data []byte
	for {
		var size uint16
		if binary.Read(c.in, binary.BigEndian, &size) != nil {
			return "closed"
		}
		if size == 0 {
			break
		}
		data = append(data, make([]byte, size)...)
		if _, err := io.ReadFull(c.in, data[len(data)-int(size):]); err != nil {
			return "closed"
		}
	}
	m, err := packstream.Decode(string(data), func(int64) error { return nil })
	switch {
	case err != nil:
		return err.Error()
	case m.Tag == tagRecord:
		return fmt.Sprint("RECORD ", m.Fields[0].List()[0].Int())
	case m.Tag == tagFailure:
		code := entry(m.Fields[0], "code").Str()
		return "FAILURE " + code[strings.LastIndexByte(code, '.')+1:]
	case m.Tag == tagIgnored:
		return "IGNORED"
	case entry(m.Fields[0], "has_more").IsTrue():
		return "more"
	}
	return "SUCCESS"
}

func (c *rawClient) expect(responses ...string) {
	c.t.Helper()
	for i, want := range responses {
		if got := c.receive(); got != want {
			c.t.Fatalf("response %d is %s, want %s", i+1, got, want)
		}
	}
}

// skipTo receives records until another message, and returns it with their number.
func (c *rawClient) skipTo() (response string, records int) {
	for ; ; records++ {
		if response = c.receive(); !strings.HasPrefix(response, "RECORD") {
			return response, records
		}
	}
}

func message(tag byte, fields ...value.Value) []byte {
	b := beginMessage(nil, tag, len(fields))
	for _, f := range fields {
		b = packstream.Append(b, f)
	}
	return endMessage(b, 0)
}

func run(text string, x any, extra ...any) []byte {
	return message(tagRun, value.OfString(text), mapOf("x", x), mapOf(extra...))
}

func pull(n int, extra ...any) []byte { return message(tagPull, mapOf(append(extra, "n", n)...)) }

// mapOf returns a map with alternating keys and values.
func mapOf(entries ...any) value.Value {
	var keys []string
	var values []value.Value
	for i := 0; i < len(entries); i += 2 {
		v, _ := entries[i+1].(value.Value)
		switch x := entries[i+1].(type) {
		case string:
			v = value.OfString(x)
		case int:
			v = value.OfInt(int64(x))
		}
		keys, values = append(keys, entries[i].(string)), append(values, v)
	}
	return value.OfMap(keys, values)
}
