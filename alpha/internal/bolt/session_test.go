package bolt

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"dragg/alpha/internal/cypher/value"
	"dragg/internal/await"
)

// endless is a number of rows that no test reads.
const endless = 1 << 50

func (f *fixture) awaitRunning(n int64) {
	f.t.Helper()
	await.Until(f.t, fmt.Sprint(n, " statements run"), func() bool { return f.running.Load() == n })
}

func TestVersions(t *testing.T) {
	f := newFixture(t)
	for proposal, want := range map[[3]byte]string{{5, 8, 8}: "5.4", {5, 2, 0}: "5.2", {5, 8, 3}: "0.0", {4, 4, 4}: "0.0", {6, 0, 0}: "0.0"} {
		if got := f.dial().negotiate(proposal[0], proposal[1], proposal[2]); got != want {
			t.Errorf("%v: the version is %s, want %s", proposal, got, want)
		}
	}
	c := f.dial()
	c.negotiate(5, 0, 0)
	c.send(message(tagHello, mapOf("scheme", "none")), run("echo", 1), pull(-1), message(tagLogoff))
	c.expect("SUCCESS", "SUCCESS", "RECORD 1", "SUCCESS", "FAILURE Invalid")
}

func TestNothingWorksBeforeLogin(t *testing.T) {
	f := newFixture(t)
	for _, request := range [][]byte{run("echo", 1), message(tagReset), message(tagRoute, mapOf(), value.OfList(nil), mapOf())} {
		c := f.dial()
		c.negotiate(5, 4, 0)
		c.send(message(tagHello, mapOf()), request)
		c.expect("SUCCESS", "FAILURE Invalid", "closed")
	}
	large := strings.Repeat("x", 100_000)
	c := f.dial()
	c.negotiate(5, 4, 0)
	_, _ = c.conn.Write(message(tagHello, mapOf("user_agent", large))) // the server may close the connection first
	c.expect("closed")

	c = f.dial()
	c.negotiate(5, 4, 0)
	c.send(message(tagHello, mapOf()), message(tagLogon, mapOf()), run(large, 1), pull(-1), message(tagLogoff), run("echo", 1))
	c.expect("SUCCESS", "SUCCESS", "SUCCESS", "RECORD 1", "SUCCESS", "SUCCESS", "FAILURE Invalid", "closed")
}

func TestPipelinedRequestsNeedOneWrite(t *testing.T) {
	f := newFixture(t)
	c := f.dial().greet()
	before := f.writes.Load()
	c.send(message(tagBegin, mapOf()), run("count", 2), pull(1000), []byte{0, 0})
	c.expect("SUCCESS", "SUCCESS", "RECORD 0", "RECORD 1", "SUCCESS")
	if n := f.writes.Load() - before; n != 1 {
		t.Errorf("the responses took %d writes", n)
	}
}

func TestSeveralOpenResults(t *testing.T) {
	c := newFixture(t).dial().greet()
	c.send(message(tagBegin, mapOf("mode", "r")), run("count", endless), run("count", 3), pull(2), pull(1, "qid", 0),
		message(tagDiscard, mapOf("n", 50_000, "qid", 0)), pull(1, "qid", 0), pull(1, "qid", 1),
		message(tagDiscard, mapOf("n", -1, "qid", 0)), run("count", endless), message(tagCommit))
	c.expect("SUCCESS", "SUCCESS", "SUCCESS", "RECORD 0", "RECORD 1", "more", "RECORD 0", "more",
		"more", "RECORD 50001", "more", "RECORD 2", "SUCCESS",
		"SUCCESS", "SUCCESS", "SUCCESS")
}

// Rows arrive once and in their order, however the requests divide them.
func TestLongResult(t *testing.T) {
	c := newFixture(t).dial().greet()
	const rows = 60_000
	c.send(run("count and fail", rows))
	c.expect("SUCCESS")
	for next, n := 0, 1; next < rows; n *= 3 {
		c.send(pull(n))
		for end := min(next+n, rows); next < end; next++ {
			c.expect(fmt.Sprint("RECORD ", next))
		}
		if next < rows {
			c.expect("more")
		}
	}
	c.expect("FAILURE ArithmeticError")
}

// A statement ends without waiting for the client if its result fits in the buffer. Otherwise it pauses, within the budget.
func TestStatementsRunAhead(t *testing.T) {
	f := newFixture(t)
	c := f.dial().greet()
	c.send(run("count", 100_000), pull(1))
	c.expect("SUCCESS", "RECORD 0", "more")
	f.awaitRunning(0)
	if f.memory.Used() == 0 {
		t.Error("the buffer is not reserved")
	}
	f.rows.Store(0)
	c.send(message(tagReset), run("count", endless))
	c.expect("SUCCESS", "SUCCESS")
	const minRecordBytes, maxRecordBytes = 8, 12
	await.Until(t, "the buffer is full", func() bool { return f.rows.Load() > maxAheadBytes/maxRecordBytes })
	c.send(message(tagReset))
	c.expect("SUCCESS")
	if n := f.rows.Load(); n > maxAheadBytes/minRecordBytes || f.memory.Used() != 0 {
		t.Errorf("%d rows were produced, and %d bytes remain reserved", n, f.memory.Used())
	}

	others := f.memory.NewReservation("others")
	defer others.Release()
	if err := others.Grow(f.memory.Limit()); err != nil {
		t.Fatal(err)
	}
	c.send(run("count", 50_000), pull(-1))
	c.expect("SUCCESS")
	if end, records := c.skipTo(); end != "SUCCESS" || records != 50_000 {
		t.Errorf("without free memory, the result has %d records and ends with %s", records, end)
	}
}

func TestResetAndDisconnectionCancel(t *testing.T) {
	f := newFixture(t)
	c := f.dial().greet()
	c.send(run("wait", 0), pull(-1))
	f.awaitRunning(1)
	c.send(message(tagReset), run("echo", 1), pull(-1))
	c.expect("FAILURE Terminated", "IGNORED", "SUCCESS", "SUCCESS", "RECORD 1", "SUCCESS")

	c.send(run("count", endless), pull(-1))
	c.expect("SUCCESS", "RECORD 0")
	c.send(message(tagReset))
	if end, _ := c.skipTo(); end != "FAILURE Terminated" {
		t.Fatal(end)
	}
	c.expect("SUCCESS")

	for _, text := range []string{"wait", "count"} {
		c := f.dial().greet()
		c.send(run(text, endless))
		f.awaitRunning(1)
		_ = c.conn.Close()
		f.awaitRunning(0)
	}
}

// A client that stops reading does not keep the slot of its statement beyond the timeout.
func TestTimeoutEndsPausedStatement(t *testing.T) {
	f := newFixture(t)
	c := f.dial().greet()
	c.send(run("count", endless, "tx_timeout", 200), pull(-1))
	c.expect("SUCCESS")
	f.awaitRunning(0)
	if end, _ := c.skipTo(); end != "FAILURE TransactionTimedOut" {
		t.Error(end)
	}
}

// After each bad request, the connection ignores further ones, and works again after RESET.
func TestBadRequests(t *testing.T) {
	f := newFixture(t, func(_ *fixture, c *Config, _ *Options) { c.Limits.RequestBytes = 4 << 20 })
	c := f.dial().greet()
	nested := value.OfInt(1)
	for range value.MaxDepth {
		nested = value.OfList([]value.Value{nested})
	}
	for i, bad := range []struct {
		request []byte
		want    string
	}{
		{run("invalid", 0), "SyntaxError"},
		{run("panic", 0), "ExecutionFailed"},
		{run("echo", nested), "Invalid"},
		{run("echo", value.OfResolvedNode(1, nil, mapOf())), "Invalid"},
		{bytes.Replace(run("echo", "text"), []byte("text"), []byte("te\xfft"), 1), "Invalid"},
		{run("echo", strings.Repeat("x", 4<<20)), "LimitExceeded"},
		{run("echo", value.OfList(make([]value.Value, 3<<20))), "LimitExceeded"}, // needs more than the whole budget when it is decoded
		{message(tagRun, value.OfInt(1), mapOf(), mapOf()), "Invalid"},
		{message(tagRun), "Invalid"},
		{message(0x55), "Invalid"},
		{pull(1), "Invalid"},
		{message(tagCommit), "Invalid"},
		{message(tagLogon, mapOf()), "Invalid"},
	} {
		t.Log("request", i)
		c.send(bad.request, pull(-1), bad.request)
		c.expect("FAILURE "+bad.want, "IGNORED", "IGNORED")
		c.send(message(tagReset), run("echo", 1), pull(-1))
		c.expect("SUCCESS", "SUCCESS", "RECORD 1", "SUCCESS")
	}
	c.send(run("echo", strings.Repeat("x", 2000), "tx_metadata", mapOf("response-size", 1000)), pull(-1))
	c.expect("SUCCESS", "FAILURE LimitExceeded")
}

func TestLargeRequestsShareTheBudget(t *testing.T) {
	f := newFixture(t)
	others := f.memory.NewReservation("others")
	if err := others.Grow(f.memory.Limit()); err != nil {
		t.Fatal(err)
	}
	c, large := f.dial().greet(), run(strings.Repeat("x", 1<<20), 1)
	c.send(large)
	c.expect("FAILURE MemoryPoolOutOfMemoryError")
	others.Release()
	c.send(message(tagReset), large, pull(-1))
	c.expect("SUCCESS", "SUCCESS", "RECORD 1", "SUCCESS")
}

// Small requests count too if they wait behind others.
func TestQueuedRequestsAreCounted(t *testing.T) {
	f := newFixture(t)
	c, small := f.dial().greet(), run(strings.Repeat("x", 10<<10), 1)
	c.send(run("wait", 0))
	f.awaitRunning(1)
	c.send(small, small, small)
	await.Until(t, "the requests are counted", func() bool { return f.memory.Used() >= 20<<10 })
	c.send(message(tagReset))
}

// A server that stops closes its idle connections, and lets the others finish.
func TestStop(t *testing.T) {
	f := newFixture(t)
	idle, busy := f.dial().greet(), f.dial().greet()
	busy.send(run("wait", 0), pull(-1))
	f.awaitRunning(1)
	f.stop()
	idle.expect("closed")
	busy.expect("closed")
}

func TestWebSocket(t *testing.T) {
	f := newFixture(t, func(_ *fixture, _ *Config, o *Options) {
		o.Protect = func(next http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Header.Get("Origin") != "https://tools.example" {
					http.Error(w, "refused", http.StatusForbidden)
					return
				}
				next.ServeHTTP(w, r)
			})
		}
	})
	dial := func(origin string) (*websocket.Conn, *http.Response, error) {
		return websocket.Dial(t.Context(), "ws://"+f.address, &websocket.DialOptions{HTTPHeader: http.Header{"Origin": {origin}}})
	}
	if _, response, err := dial("https://other.example"); err == nil || response.StatusCode != http.StatusForbidden {
		t.Fatalf("another origin: %v", err)
	}
	socket, _, err := dial("https://tools.example")
	if err != nil {
		t.Fatal(err)
	}
	c := newRawClient(t, websocket.NetConn(t.Context(), socket, websocket.MessageBinary)).greet()
	c.send(run(strings.Repeat("x", 2*maxHeaderBytes), 5), pull(-1), message(tagTelemetry, value.OfInt(1)))
	c.expect("SUCCESS", "RECORD 5", "SUCCESS", "SUCCESS")
	_ = socket.CloseNow()
}

// Messages of every size around the limits of chunks are divided correctly.
func TestChunks(t *testing.T) {
	for _, size := range []int{2, maxChunkBytes - 1, maxChunkBytes, maxChunkBytes + 1, 2 * maxChunkBytes, 2*maxChunkBytes + 1} {
		body := make([]byte, size)
		for i := range body {
			body[i] = byte(i % 251)
		}
		want := []byte("before")
		for rest := body; len(rest) > 0; {
			n := min(len(rest), maxChunkBytes)
			want, rest = append(append(want, byte(n>>8), byte(n)), rest[:n]...), rest[n:]
		}
		want = append(want, 0, 0)
		if got := endMessage(append([]byte("before\x00\x00"), body...), 6); !bytes.Equal(got, want) || messageBytes(got[6:]) != len(got)-6 {
			t.Errorf("a message of %d bytes is divided wrongly", size)
		}
	}
}

// inputConn is a connection whose client sends some bytes, and leaves after a session has handled them.
type inputConn struct {
	net.Conn
	input  *bytes.Reader
	reader *reader
}

func (c *inputConn) Read(p []byte) (int, error) {
	if c.input.Len() == 0 {
		reached := make(chan struct{})
		c.reader.inputs <- input{reached: reached}
		<-reached
	}
	return c.input.Read(p)
}

func (*inputConn) Write(p []byte) (int, error) { return len(p), nil }

// No sequence of bytes makes a session panic, hang or keep memory.
func FuzzSession(f *testing.F) {
	f.Add(bytes.Join([][]byte{run("echo", 1, "tx_metadata", mapOf("be", "true")), pull(-1), message(tagReset)}, nil))
	f.Add(bytes.Join([][]byte{message(tagBegin, mapOf()), run("echo", 1), run("invalid", 2), pull(1, "qid", 0), message(tagCommit)}, nil))
	f.Add(bytes.Join([][]byte{message(tagRoute, mapOf(), value.OfList(nil), mapOf()), message(tagLogoff), message(tagLogon, mapOf())}, nil))
	f.Fuzz(func(t *testing.T, data []byte) {
		if bytes.Contains(data, []byte("wait")) || bytes.Contains(data, []byte("count")) {
			return // these scripts need not end
		}
		ctx, cancel := context.WithCancel(t.Context())
		conn := &inputConn{input: bytes.NewReader(append(message(tagHello, mapOf()), append(message(tagLogon, mapOf()), data...)...))}
		conn.Conn, _ = net.Pipe()
		s := newSession(&port{Server: newFixture(t).server}, conn, client{}, maxMinor)
		conn.reader = s.reader
		s.run(ctx, cancel)
	})
}
