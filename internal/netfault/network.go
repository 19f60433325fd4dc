package netfault

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// link is the direction from one node to another.
type link struct{ from, to string }

// destination is the node and the address that Publish assigned to a name.
type destination struct{ node, address string }

// Network is the network of one cluster.
type Network struct {
	cancel  context.CancelFunc
	ctx     context.Context // parent of the contexts of all connections
	workers sync.WaitGroup
	pieces  atomic.Int64 // number of pieces since the start

	mu           sync.Mutex
	listeners    []net.Listener         // guarded by mu
	destinations map[string]destination // guarded by mu; by name
	flows        map[link]*flow         // guarded by mu
	tunnels      map[*tunnel]link       // guarded by mu
	connections  int                    // guarded by mu; number of connections since the start
}

// New returns a network without nodes. It works until ctx ends or Close is called.
func New(ctx context.Context) *Network {
	m := &Network{destinations: map[string]destination{}, flows: map[link]*flow{}, tunnels: map[*tunnel]link{}}
	m.ctx, m.cancel = context.WithCancel(ctx)
	return m
}

// Join starts a proxy for a node and returns its URL, which belongs into HTTPS_PROXY in the node's environment.
func (m *Network) Join(node string) (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	url := "http://" + l.Addr().String()
	m.mu.Lock()
	m.listeners = append(m.listeners, l)
	m.mu.Unlock()
	m.workers.Go(func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			m.workers.Go(func() { m.connect(node, conn) })
		}
	})
	return url, nil
}

// Publish maps a name (host:port), under which other nodes reach a node, to the address on which the node listens.
func (m *Network) Publish(node, name, address string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.destinations[name] = destination{node, address}
}

// Resolve returns the address of a published name. It returns any other name unchanged.
func (m *Network) Resolve(name string) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	if p, ok := m.destinations[name]; ok {
		return p.address
	}
	return name
}

// Messages returns the number of messages since the start. A message is what arrives from a node at once, and has at most 32 KiB.
func (m *Network) Messages() int64 { return m.pieces.Load() }

// Carried returns the number of connections since the start.
func (m *Network) Carried() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.connections
}

// flow returns the flow from one node to another, and creates it if necessary.
func (m *Network) flow(from, to string) *flow {
	m.mu.Lock()
	defer m.mu.Unlock()
	w := link{from, to}
	if m.flows[w] == nil {
		m.flows[w] = newFlow()
	}
	return m.flows[w]
}

// Set changes the condition of the flow from one node to another. It has no effect if both are the same node.
func (m *Network) Set(from, to string, c Condition) {
	if from == to {
		return
	}
	m.flow(from, to).set(c)
	if !c.Refuse {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for t, w := range m.tunnels {
		if w == (link{from, to}) || w == (link{to, from}) {
			t.reset()
		}
	}
}

// Get returns the condition of the flow from one node to another.
func (m *Network) Get(from, to string) Condition {
	c, _ := m.flow(from, to).get()
	return c
}

// Heal removes all faults.
func (m *Network) Heal() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, f := range m.flows {
		f.set(Condition{})
	}
}

// connectTimeout is the timeout for the CONNECT request of a new connection.
const connectTimeout = 10 * time.Second

// connect serves one connection from a node.
func (m *Network) connect(from string, near net.Conn) {
	defer near.Close()
	ctx, cancel := context.WithCancel(m.ctx)
	defer cancel()
	stop := context.AfterFunc(ctx, func() { near.Close() })
	defer stop()
	_ = near.SetDeadline(time.Now().Add(connectTimeout)) // if this fails, the read fails, too
	req, err := http.ReadRequest(bufio.NewReader(near))
	if err != nil || req.Method != http.MethodConnect {
		return
	}
	_ = near.SetDeadline(time.Time{})
	m.mu.Lock()
	to, ok := m.destinations[req.Host]
	m.mu.Unlock()
	if !ok {
		respond(near, http.StatusNotFound)
		return
	}
	t := &tunnel{near: near, forward: m.flow(from, to.node), backward: m.flow(to.node, from), cancel: cancel, pieces: &m.pieces}
	if t.far, err = dial(ctx, t, to.address); err != nil {
		respond(near, http.StatusBadGateway)
		return
	}
	defer t.far.Close()
	m.keep(t, link{from, to.node})
	defer m.forget(t)
	if respond(near, http.StatusOK) {
		t.run(ctx)
	}
}

// dial connects to the destination. It first waits until both flows pass traffic, as a TCP handshake does.
func dial(ctx context.Context, t *tunnel, address string) (net.Conn, error) {
	for _, f := range []*flow{t.forward, t.backward} {
		if c, _ := f.get(); c.Refuse {
			return nil, errors.New("connection refused")
		}
		if !f.passable(ctx) {
			return nil, context.Cause(ctx)
		}
		c, _ := f.get()
		pause(ctx, c.Delay)
	}
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

// respond sends the response to a CONNECT request. It reports whether that succeeded.
func respond(near net.Conn, status int) bool {
	_, err := fmt.Fprintf(near, "HTTP/1.1 %d %s\r\n\r\n", status, http.StatusText(status))
	return err == nil
}

func (m *Network) keep(t *tunnel, w link) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.tunnels[t] = w
	m.connections++
}

func (m *Network) forget(t *tunnel) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.tunnels, t)
}

// Close ends all connections and waits for their goroutines.
func (m *Network) Close() error {
	m.cancel()
	m.mu.Lock()
	var errs []error
	for _, l := range m.listeners {
		errs = append(errs, l.Close())
	}
	m.listeners = nil
	m.mu.Unlock()
	m.workers.Wait()
	return errors.Join(errs...)
}
