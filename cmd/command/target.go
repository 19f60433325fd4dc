package command

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"strconv"
	"strings"

	"dragg/internal/certs"

	"github.com/spf13/pflag"
)

// target contains the flags with the addresses of a cluster. If an address has no port, it gets the default port plus
// --port-offset.
type target struct {
	alpha  string
	creds  userCredentials
	zeros  []string
	offset int
	certs  string
	user   string
}

func (t *target) addOffset(f *pflag.FlagSet) {
	f.StringVar(&t.certs, "certs", "", "directory with ca.crt and, if the server requires it, a client certificate")
	f.StringVar(&t.user, "client-cert", "", "name of the client certificate, if --certs has several")
	f.IntVarP(&t.offset, "port-offset", "o", 0, "number added to default ports, as for the servers; not added to ports in addresses")
}

func (t *target) addAlpha(f *pflag.FlagSet) {
	f.StringVarP(&t.alpha, "alpha", "a", "localhost", "host or host:port of an Alpha's gRPC service (port 9080); several with commas")
	f.Var(&t.creds, "creds", `login for access control: "user=NAME;password=PASSWORD;namespace=NUMBER"`)
}

func (t *target) addZero(f *pflag.FlagSet, value []string, use string) {
	f.StringSliceVarP(&t.zeros, "zero", "z", value, "host or host:port of the gRPC service (port 5080) of one or more Zeros"+use)
}

// tls returns the TLS configuration for connections to servers, or nil if there are no certificates.
func (t *target) tls() (*tls.Config, error) {
	if t.certs == "" {
		return nil, nil //nolint:nilnil // plain connections need no configuration
	}
	store, err := certs.OpenClient(t.certs, t.user)
	if err != nil {
		return nil, fmt.Errorf("--certs: %w", err)
	}
	return store.DialServer(), nil
}

// alphaAddress returns the addresses of the Alphas' gRPC services, with commas.
func (t *target) alphaAddress() string {
	var all []string
	for one := range strings.SplitSeq(strings.Trim(t.alpha, ", "), ",") {
		all = append(all, withPort(strings.TrimSpace(one), alphaGRPCPort+t.offset))
	}
	return strings.Join(all, ",")
}

// zeroAddresses returns the addresses of the Zeros' gRPC services.
func (t *target) zeroAddresses() (addresses []string) {
	for _, z := range t.zeros {
		addresses = append(addresses, withPort(z, zeroNodePort+t.offset))
	}
	return addresses
}

// zeroURL returns the URL of a Zero's HTTP service. zero may be an address or URL of this service, which is used unchanged, or
// the address of the gRPC service. From the address of the gRPC service, zeroURL derives the HTTP port, because the difference
// between the two ports is constant.
func (t *target) zeroURL(ctx context.Context, zero string) string {
	if strings.Contains(zero, "://") {
		return strings.TrimSuffix(zero, "/")
	}
	if t.certs != "" { // with certificates, only nodes can connect to the gRPC service, so a client cannot test it
		return "https://" + withPort(zero, zeroHTTPPort+t.offset)
	}
	host, text, err := net.SplitHostPort(zero)
	if err != nil {
		return "http://" + withPort(zero, zeroHTTPPort+t.offset)
	}
	if port, err := strconv.Atoi(text); err == nil && speaksGRPC(ctx, zero) {
		return "http://" + net.JoinHostPort(host, strconv.Itoa(port+zeroHTTPPort-zeroNodePort))
	}
	return "http://" + zero
}

func speaksGRPC(ctx context.Context, address string) bool {
	conn, err := dial(address, nil)
	if err != nil {
		return false
	}
	defer func() { _ = conn.Close() }() // an error does not matter, because nothing was sent
	return isReachable(ctx, conn, false)
}

// withPort returns address with the given port, unless it already has a port.
func withPort(address string, port int) string {
	if _, _, err := net.SplitHostPort(address); err == nil {
		return address
	}
	return net.JoinHostPort(strings.Trim(address, "[]"), strconv.Itoa(port))
}
