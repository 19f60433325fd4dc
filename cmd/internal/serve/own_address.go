package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"syscall"
	"time"
)

// lookupTimeout limits the search for a host name. A name that takes longer counts as one that does not resolve yet.
const lookupTimeout = 2 * time.Second

// ownAddress compares the address that a node announces with the one on which it listens.
type ownAddress struct {
	announced string // host:port of --my
	listening string // host:port of the service for other nodes
	// isBindSet reports whether the user has chosen the host of listening. Then a proxy or NAT may be part of the plan.
	isBindSet bool
	// isSecured reports whether the user has passed --certs or --insecure.
	isSecured bool
	// lookup returns the addresses of a host, or none if it does not resolve.
	lookup func(ctx context.Context, host string) []net.IP
}

// checkOwnAddress returns an error if other nodes cannot reach this node at --my. port is the default port of its service for
// other nodes.
func (f *Flags) checkOwnAddress(ctx context.Context, port int, lg *slog.Logger) error {
	if f.ownAddress == "" {
		return nil
	}
	a := ownAddress{
		announced: f.ownAddress, listening: f.Port(port), lookup: lookupHost,
		isBindSet: f.Security.bindFlag.Changed, isSecured: f.Security.certs != "" || f.Security.insecure,
	}
	if a.isBindSet && usesProxy(f.ownAddress) {
		return nil
	}
	return a.check(ctx, lg)
}

// usesProxy reports whether gRPC reaches an address through the proxy in HTTPS_PROXY. That proxy resolves the name.
func usesProxy(address string) bool {
	proxy, err := http.ProxyFromEnvironment(&http.Request{URL: &url.URL{Scheme: "https", Host: address}})
	return err == nil && proxy != nil
}

func lookupHost(ctx context.Context, host string) []net.IP {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	ips, err := net.DefaultResolver.LookupIP(ctx, "ip", host)
	if err != nil {
		return nil
	}
	return ips
}

// check returns an error if the node does not listen on the announced address, unless something may forward connections from
// there. This is the case if another process listens there. It is also the case if the address is not known to belong to this
// machine, and the user has chosen --bind.
func (a ownAddress) check(ctx context.Context, lg *slog.Logger) error {
	host, port, err1 := net.SplitHostPort(a.announced)
	bind, ownPort, err2 := net.SplitHostPort(a.listening)
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	if bind == "" || net.ParseIP(bind).IsUnspecified() || host == bind && port == ownPort {
		return nil // on all interfaces, a container or NAT can map any address and port to the node
	}
	ips, own := a.lookup(ctx, host), listeningIP(a.lookup(ctx, bind))
	isSameHost := slices.ContainsFunc(ips, func(ip net.IP) bool { return ip.Equal(own) || ip.IsUnspecified() && own.IsLoopback() })
	if isSameHost && port == ownPort {
		return nil
	}
	isLocal, isTaken := probeAddresses(ips, port)
	switch {
	case isTaken || !isLocal && a.isBindSet:
		lg.Warn("this node does not listen on the address of --my; other nodes need a proxy or NAT there, or another --bind",
			"my", a.announced, "listening", a.listening)
		return nil
	case isSameHost:
		return a.failure(fmt.Sprintf("use port %s in --my, or shift the ports with --port-offset", ownPort), isLocal)
	case len(ips) > 0 && ips[0].IsLoopback():
		return a.failure("add --bind "+ips[0].String(), isLocal)
	case a.isSecured:
		return a.failure("add --bind 0.0.0.0", isLocal)
	}
	return a.failure("add --bind 0.0.0.0 with --certs DIR (see dragg cert), or with --insecure if everyone on the network may read and "+
		"change all data", isLocal)
}

// failure returns the error of check. isLocal reports whether the announced address belongs to this machine.
func (a ownAddress) failure(advice string, isLocal bool) error {
	withProxy := "add --bind localhost"
	if isLocal {
		withProxy = "start it first"
	}
	return fmt.Errorf("--my %s: this node listens only on %s, so other nodes cannot reach it; %s; if a proxy forwards the address, %s",
		a.announced, a.listening, advice, withProxy)
}

// listeningIP returns the address that net.Listen chooses among those of a host name, or nil if there is none.
func listeningIP(ips []net.IP) net.IP {
	if len(ips) == 0 {
		return nil
	}
	return ips[max(0, slices.IndexFunc(ips, func(ip net.IP) bool { return ip.To4() != nil }))]
}

// probeAddresses reports whether one of the addresses belongs to this machine, and whether a process listens on the port there. It
// sends nothing and accepts no connection.
func probeAddresses(ips []net.IP, port string) (isLocal, isTaken bool) {
	for _, ip := range ips {
		err := CheckPortsFree(net.JoinHostPort(ip.String(), port))
		if errors.Is(err, syscall.EADDRINUSE) {
			return true, true
		}
		isLocal = isLocal || err == nil
	}
	return isLocal, false
}

// LocalAddress returns the address with which clients on this machine reach a port.
func (f *Flags) LocalAddress(port int) string {
	return net.JoinHostPort(f.Host(), strconv.Itoa(port+f.Offset))
}

// Host returns the host name or address with which this machine reaches its own ports.
func (f *Flags) Host() string {
	if f.BindsAll() {
		return "localhost"
	}
	return f.Security.bind
}

// BindsAll reports whether the ports are open on all interfaces.
func (f *Flags) BindsAll() bool { return net.ParseIP(f.Security.bind).IsUnspecified() }
