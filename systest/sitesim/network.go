package sitesim

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"google.golang.org/grpc/test/bufconn"

	"dragg/graph"
	"dragg/internal/simtime"
)

// siteDelay is the time that a message takes from one site to another.
const siteDelay = 40 * time.Millisecond

// network connects the nodes of all sites.
type network struct {
	mu        sync.Mutex
	listeners map[string]*listener            // by address; guarded by mu
	cut       map[[2]graph.SiteID]bool        // pairs of sites whose link is cut, the lower id first; guarded by mu
	conns     map[[2]graph.SiteID][]io.Closer // open connections between two sites; guarded by mu
}

type listener struct {
	*bufconn.Listener
	site graph.SiteID
}

var errUnreachable = errors.New("unreachable")

func newNetwork() *network {
	return &network{listeners: map[string]*listener{}, cut: map[[2]graph.SiteID]bool{}, conns: map[[2]graph.SiteID][]io.Closer{}}
}

// listen opens the address of a node.
func (n *network) listen(site graph.SiteID, address string) net.Listener {
	l := &listener{bufconn.Listen(1 << 20), site}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.listeners[address] = l
	return l
}

func pair(a, b graph.SiteID) [2]graph.SiteID { return [2]graph.SiteID{min(a, b), max(a, b)} }

// dial returns a function that connects nodes of a site to an address.
func (n *network) dial(site graph.SiteID) func(ctx context.Context, address string) (net.Conn, error) {
	return func(ctx context.Context, address string) (net.Conn, error) {
		n.mu.Lock()
		l := n.listeners[address]
		reachable := l != nil && !n.cut[pair(site, l.site)]
		n.mu.Unlock()
		if !reachable {
			return nil, errUnreachable
		}
		c, err := l.DialContext(ctx)
		if err != nil || l.site == site {
			return c, err
		}
		own := simtime.Delay(c, siteDelay)
		n.mu.Lock()
		defer n.mu.Unlock()
		n.conns[pair(site, l.site)] = append(n.conns[pair(site, l.site)], c, own)
		return own, nil
	}
}

// setCut cuts or restores the link between two sites. A cut closes the open connections.
func (n *network) setCut(a, b graph.SiteID, cut bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.cut[pair(a, b)] = cut
	if !cut {
		return
	}
	for _, c := range n.conns[pair(a, b)] {
		_ = c.Close() // it may be closed already
	}
	n.conns[pair(a, b)] = nil
}

// heal restores all links.
func (n *network) heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.cut)
}
