package client

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"maps"
	"net"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"dragg/alpha/txn"
	"dragg/cmd/internal/cli"
	"dragg/internal/certs"
)

// Target contains the flags with the addresses of a cluster. If an address has no port, it gets the default port plus
// --port-offset.
type Target struct {
	Alpha  string
	Creds  userCredentials
	Zeros  []string
	Offset int
	Certs  string
	user   string
	token  string // the secret of the Alpha's flag --security

	isolation *txn.Isolation // nil if the command has no flag for it
	strict    bool
}

// AddOffset adds the flags that all connections share: the port offset and the certificates.
func (t *Target) AddOffset(f *pflag.FlagSet) {
	f.StringVar(&t.Certs, "certs", "", "directory with ca.crt and, if the server requires it, a client certificate")
	f.StringVar(&t.user, "client-cert", "", "name of the client certificate, if --certs has several")
	f.IntVarP(&t.Offset, "port-offset", "o", 0, "number added to default ports, as for the servers; not added to ports in addresses")
}

// AddAlpha adds the flags for the address of an Alpha and the login.
func (t *Target) AddAlpha(f *pflag.FlagSet) {
	f.StringVarP(&t.Alpha, "alpha", "a", "localhost", "host or host:port of an Alpha's gRPC service (port 9080); several with commas")
	f.Var(&t.Creds, "creds", `login for access control: "user=NAME;password=PASSWORD;namespace=NUMBER"`)
	f.StringVar(&t.token, "auth-token", "", "administrative token, if the Alpha has one (--security)")
}

// AddIsolation adds the flag for the isolation level of mutations.
func (t *Target) AddIsolation(f *pflag.FlagSet) {
	t.isolation = new(txn.Isolation)
	f.Var(t.isolation, "isolation", "isolation level of mutations: snapshot or serializable (default: that of the Alpha)")
}

// AddStrict adds the flag that turns the warnings of requests into errors.
func (t *Target) AddStrict(f *pflag.FlagSet) {
	f.BoolVar(&t.strict, "strict", false, "fail instead of warning, for example if a list or a number is cut")
}

// AddZero adds --zero with a default value. use is the end of its help text.
func (t *Target) AddZero(f *pflag.FlagSet, value []string, use string) {
	f.StringSliceVarP(&t.Zeros, "zero", "z", value, "host or host:port of the gRPC service (port 5080) of one or more Zeros"+use)
}

// TLS returns the TLS configuration for connections to servers, or nil if there are no certificates.
func (t *Target) TLS() (*tls.Config, error) {
	if t.Certs == "" {
		return nil, nil // plain connections need no configuration
	}
	store, err := certs.OpenClient(t.Certs, t.user)
	if err != nil {
		return nil, fmt.Errorf("--certs: %w", err)
	}
	return store.DialServer(), nil
}

// alphaAddress returns the addresses of the Alphas' gRPC services, with commas.
func (t *Target) alphaAddress() string {
	var all []string
	for one := range strings.SplitSeq(strings.Trim(t.Alpha, ", "), ",") {
		all = append(all, WithPort(strings.TrimSpace(one), cli.AlphaGRPCPort+t.Offset))
	}
	return strings.Join(all, ",")
}

// ZeroAddresses returns the addresses of the Zeros' gRPC services.
func (t *Target) ZeroAddresses() (addresses []string) {
	for _, z := range t.Zeros {
		addresses = append(addresses, WithPort(z, cli.ZeroNodePort+t.Offset))
	}
	return addresses
}

// ZeroURL returns the URL of a Zero's HTTP service. zero may be an address or URL of this service, which is used unchanged, or
// the address of the gRPC service. From the address of the gRPC service, zeroURL derives the HTTP port, because the difference
// between the two ports is constant.
func (t *Target) ZeroURL(ctx context.Context, zero string) string {
	if strings.Contains(zero, "://") {
		return strings.TrimSuffix(zero, "/")
	}
	if t.Certs != "" { // with certificates, only nodes can connect to the gRPC service, so a client cannot test it
		return "https://" + WithPort(zero, cli.ZeroHTTPPort+t.Offset)
	}
	host, text, err := net.SplitHostPort(zero)
	if err != nil {
		return "http://" + WithPort(zero, cli.ZeroHTTPPort+t.Offset)
	}
	if port, err := strconv.Atoi(text); err == nil && speaksGRPC(ctx, zero) {
		return "http://" + net.JoinHostPort(host, strconv.Itoa(port+cli.ZeroHTTPPort-cli.ZeroNodePort))
	}
	return "http://" + zero
}

// adviceForTLS returns advice if the server at an address cannot be reached because it uses TLS and the client does not, otherwise "".
func (t *Target) adviceForTLS(ctx context.Context, address string) string {
	if t.Certs != "" {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, ReachTimeout)
	defer cancel()
	first, _, _ := strings.Cut(address, ",")
	conn, err := (&tls.Dialer{}).DialContext(ctx, "tcp", first)
	if err == nil {
		_ = conn.Close() // nothing was sent
	} else if _, hasCertificate := errors.AsType[*tls.CertificateVerificationError](err); !hasCertificate {
		return ""
	}
	return NeedsCerts(first)
}

// NeedsCerts returns the message for a server with TLS, for a client without certificates.
func NeedsCerts(server string) string {
	return "the server at " + server + " uses TLS: pass the directory of its ca.crt with --certs, or set DRAGG_CERTS"
}

// metadata returns the metadata that the flags add to every call.
func (t *Target) metadata() callMetadata {
	level := txn.SnapshotIsolation // loads and adapters read large batches, which would conflict with one another
	if t.isolation != nil {
		level = *t.isolation
	}
	m := callMetadata{"auth-token": t.token, txn.IsolationWord: level.String()}
	if t.strict {
		m[txn.StrictWord] = "true"
	}
	maps.DeleteFunc(m, func(_, value string) bool { return value == "" })
	return m
}

// callMetadata implements credentials.PerRPCCredentials.
type callMetadata map[string]string

func (m callMetadata) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	return m, nil
}

func (callMetadata) RequireTransportSecurity() bool { return false }

func speaksGRPC(ctx context.Context, address string) bool {
	conn, err := Dial(address, nil)
	if err != nil {
		return false
	}
	defer func() { _ = conn.Close() }() // an error does not matter, because nothing was sent
	return IsReachable(ctx, conn, false)
}

// WithPort returns address with the given port, unless it already has a port.
func WithPort(address string, port int) string {
	if _, _, err := net.SplitHostPort(address); err == nil {
		return address
	}
	return net.JoinHostPort(strings.Trim(address, "[]"), strconv.Itoa(port))
}
