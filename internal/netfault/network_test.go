package netfault

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"dragg/internal/await"
)

// rig has two nodes: a connects through a proxy, and b echoes lines.
type rig struct {
	*testing.T
	m     *Network
	proxy string // address of the proxy that node a uses
}

func newRig(t *testing.T) *rig {
	t.Helper()
	m := New(t.Context())
	t.Cleanup(func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() { // ends with the listener
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() { _, _ = io.Copy(c, c); c.Close() }() // ends with the connection
		}
	}()
	m.Publish("b", "b.test:1", l.Addr().String())
	url, err := m.Join("a")
	if err != nil {
		t.Fatal(err)
	}
	return &rig{t, m, strings.TrimPrefix(url, "http://")}
}

// dial opens a connection through the proxy of a.
func (r *rig) dial(name string, timeout time.Duration) (net.Conn, *bufio.Reader, error) {
	c, err := net.Dial("tcp", r.proxy)
	if err != nil {
		return nil, nil, err
	}
	r.Cleanup(func() { c.Close() })
	if err := c.SetDeadline(time.Now().Add(timeout)); err != nil {
		return nil, nil, err
	}
	fmt.Fprintf(c, "CONNECT %s HTTP/1.1\r\nHost: %s\r\n\r\n", name, name)
	in := bufio.NewReader(c)
	resp, err := http.ReadResponse(in, &http.Request{Method: http.MethodConnect})
	if err != nil {
		return nil, nil, err
	}
	if resp.StatusCode != http.StatusOK {
		return nil, nil, fmt.Errorf("%s", resp.Status)
	}
	return c, in, nil
}

func (r *rig) connected() (net.Conn, *bufio.Reader) {
	r.Helper()
	c, in, err := r.dial("b.test:1", patient)
	if err != nil {
		r.Fatal(err)
	}
	return c, in
}

// echo sends a line and waits until it returns.
func (r *rig) echo(c net.Conn, in *bufio.Reader, line string, timeout time.Duration) error {
	if err := c.SetDeadline(time.Now().Add(timeout)); err != nil {
		return err
	}
	if _, err := fmt.Fprintln(c, line); err != nil {
		return err
	}
	got, err := in.ReadString('\n')
	if err == nil && got != line+"\n" {
		err = fmt.Errorf("sent %q, received %q", line, got)
	}
	return err
}

// patient is the timeout for an event that must occur, and impatient for an event that must not.
const patient, impatient = await.Limit, 100 * time.Millisecond

// The network delivers data and rejects connections to unknown names.
func TestForwardsData(t *testing.T) {
	r := newRig(t)
	c, in := r.connected()
	if err := r.echo(c, in, strings.Repeat("x", 300_000), patient); err != nil {
		t.Error(err)
	}
	if _, _, err := r.dial("c.test:1", patient); err == nil {
		t.Error("connected to an unknown name")
	}
	if n := r.m.Carried(); n != 1 {
		t.Errorf("%d connections, want 1", n)
	}
}

// A cut in either direction blocks data and new connections. The blocked data arrives after the cut is healed.
func TestCut(t *testing.T) {
	for _, w := range []link{{"a", "b"}, {"b", "a"}} {
		r := newRig(t)
		c, in := r.connected()
		r.m.Set(w.from, w.to, Condition{Cut: true})
		if err := r.echo(c, in, "while cut", impatient); err == nil {
			t.Errorf("%v: data passed the cut", w)
		}
		if _, _, err := r.dial("b.test:1", impatient); err == nil {
			t.Errorf("%v: connected through the cut", w)
		}
		r.m.Heal()
		if err := c.SetDeadline(time.Now().Add(patient)); err != nil {
			t.Fatal(err)
		}
		if got, err := in.ReadString('\n'); err != nil || got != "while cut\n" {
			t.Errorf("%v: after healing: %q %v", w, got, err)
		}
		r.connected()
	}
}

// A cut hides that the peer has closed the connection.
func TestHalfOpen(t *testing.T) {
	m := New(t.Context())
	defer m.Close()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	m.Publish("b", "b.test:1", l.Addr().String())
	url, err := m.Join("a")
	if err != nil {
		t.Fatal(err)
	}
	r := &rig{t, m, strings.TrimPrefix(url, "http://")}
	accepted := make(chan net.Conn, 1)
	go func() { // ends with the first connection
		c, err := l.Accept()
		if err == nil {
			accepted <- c
		}
	}()
	c, in := r.connected()
	m.Set("b", "a", Condition{Cut: true})
	(<-accepted).Close()
	if err := c.SetDeadline(time.Now().Add(impatient)); err != nil {
		t.Fatal(err)
	}
	_, err = in.ReadByte()
	if timeout, ok := err.(net.Error); !ok || !timeout.Timeout() {
		t.Errorf("while cut: %v", err)
	}
	m.Heal()
	if err := c.SetDeadline(time.Now().Add(patient)); err != nil {
		t.Fatal(err)
	}
	if _, err := in.ReadByte(); err == nil {
		t.Error("connection still open after healing, though the peer closed it")
	}
}

// A refused flow resets connections and rejects new ones.
func TestRefuse(t *testing.T) {
	r := newRig(t)
	c, in := r.connected()
	r.m.Set("b", "a", Condition{Refuse: true})
	if err := r.echo(c, in, "x", patient); err == nil {
		t.Error("data passed a refused flow")
	}
	if _, _, err := r.dial("b.test:1", patient); err == nil {
		t.Error("connected through a refused flow")
	}
	r.m.Heal()
	c, in = r.connected()
	if err := r.echo(c, in, "x", patient); err != nil {
		t.Error(err)
	}
}

// A flow applies the configured delay and throughput limit.
func TestSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, near := net.Pipe()
		far, peer := net.Pipe()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		way := &tunnel{pieces: new(atomic.Int64), near: near, far: far, forward: newFlow(), backward: newFlow(), cancel: cancel}
		go way.run(ctx)
		go func() { _, _ = io.Copy(peer, peer) }() // ends with the tunnel
		r, in := &rig{T: t}, bufio.NewReader(c)
		for condition, want := range map[Condition]time.Duration{
			{}: 0, {Delay: 150 * time.Millisecond}: 150 * time.Millisecond, {BytesPerSecond: 100_000}: 300 * time.Millisecond,
		} {
			way.forward.set(condition)
			start := time.Now()
			if err := r.echo(c, in, strings.Repeat("x", 29_999), patient); err != nil || time.Since(start) != want {
				t.Errorf("%+v: error %v after %v, want an echo after %v", condition, err, time.Since(start), want)
			}
		}
	})
}
