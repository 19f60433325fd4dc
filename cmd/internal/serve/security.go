package serve

import (
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"dragg/internal/certs"
	"dragg/internal/metrics"
)

// securityFlags are the flags that determine who can connect to a server.
type securityFlags struct {
	bind        string
	insecure    bool
	certs       string
	clientCerts string
	hosts       []string
	origins     []string

	bindFlag *pflag.Flag
	store    *certs.Store // set by open; nil if there is no flag --certs
}

func (f *securityFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.bind, "bind", "localhost", "address to listen on, such as 0.0.0.0 for all interfaces; needs --certs or --insecure")
	f.bindFlag = flags.Lookup("bind")
	flags.BoolVar(&f.insecure, "insecure", false, "let everyone who reaches the ports read and change all data")
	flags.StringVar(&f.certs, "certs", "", "directory with ca.crt, node.crt and node.key; encrypts all connections; see dragg cert")
	flags.StringVar(&f.clientCerts, "client-certs", "required", "with --certs, whether clients need a certificate: required or optional")
	flags.StringSliceVar(&f.hosts, "allow-host", nil, "further host names under which clients reach the HTTP ports, or Bolt with a WebSocket")
	flags.StringSliceVar(&f.origins, "allow-origin", nil, "web pages that may call the HTTP and Bolt ports, such as https://example.com")
}

// check validates the flags.
func (f *securityFlags) check() error {
	if f.clientCerts != "required" && f.clientCerts != "optional" {
		return fmt.Errorf("--client-certs %s: must be required or optional", f.clientCerts)
	}
	if f.certs != "" && f.insecure {
		return errors.New("--certs and --insecure exclude each other")
	}
	if !IsLoopback(f.bind) && f.certs == "" && !f.insecure {
		return fmt.Errorf("--bind %s: everyone on the network could read and change all data; create certificates with dragg cert and pass "+
			"them with --certs, or accept this with --insecure", f.bind)
	}
	return nil
}

// ListenCertsHelp is the help text of the flag --listen-certs.
const ListenCertsHelp = "directory with ca.crt, node.crt and node.key, to serve --listen over TLS; see dragg cert"

// ListenTLS returns the TLS configuration for the flags --listen and --listen-certs of a client command, or nil without certificates.
func ListenTLS(listen, dir string, lg *slog.Logger) (*tls.Config, error) {
	if dir == "" {
		return nil, nil // plain connections need no configuration
	}
	if listen == "" {
		return nil, errors.New("--listen-certs needs --listen")
	}
	store, err := certs.Open(dir, lg)
	if err != nil {
		return nil, fmt.Errorf("--listen-certs: %w", err)
	}
	return store.ForClients(false), nil
}

// IsLoopback reports whether a host is this machine only.
func IsLoopback(host string) bool {
	return host == "localhost" || net.ParseIP(host).IsLoopback()
}

// open loads the certificates of a server.
func (f *securityFlags) open(lg *slog.Logger) (err error) {
	if f.certs != "" {
		if f.store, err = certs.Open(f.certs, lg); err != nil {
			return fmt.Errorf("--certs: %w", err)
		}
		return nil
	}
	if IsLoopback(f.bind) {
		lg.Info("serving only this machine; --bind opens the ports to others")
	} else {
		lg.Warn("everyone who reaches the ports can read and change all data", "bind", f.bind)
	}
	return nil
}

// clientTLS returns the TLS configuration of the ports for clients, or nil if there are no certificates.
func (f *securityFlags) clientTLS() *tls.Config {
	if f.store == nil {
		return nil
	}
	return f.store.ForClients(f.clientCerts == "required")
}

// nodeTLS returns the TLS configuration of the ports for other nodes, or nil if there are no certificates.
func (f *securityFlags) nodeTLS() *tls.Config {
	if f.store == nil {
		return nil
	}
	return f.store.ForNodes()
}

// dialTLS returns the TLS configuration for connections to other nodes, or nil if there are no certificates.
func (f *securityFlags) dialTLS() *tls.Config {
	if f.store == nil {
		return nil
	}
	return f.store.DialNodes()
}

// withTLS returns the server option for a TLS configuration, which may be nil.
func withTLS(c *tls.Config) grpc.ServerOption {
	if c == nil {
		return grpc.Creds(insecure.NewCredentials())
	}
	return grpc.Creds(credentials.NewTLS(c))
}

// WebGuard returns the WebGuard that these flags configure.
func (f *securityFlags) webGuard() *WebGuard {
	g := &WebGuard{hosts: slices.Clone(f.hosts), origins: f.origins, off: f.insecure}
	if f.store != nil {
		g.hosts = append(g.hosts, f.store.Names()...)
	}
	return g
}

// args returns the arguments that give a node of a local cluster the same settings.
func (f *securityFlags) args() (args []string) {
	args = append(args, "--bind", f.bind, "--client-certs", f.clientCerts)
	if f.insecure {
		args = append(args, "--insecure")
	}
	if f.certs != "" {
		args = append(args, "--certs", f.certs)
	}
	for _, h := range f.hosts {
		args = append(args, "--allow-host", h)
	}
	for _, o := range f.origins {
		args = append(args, "--allow-origin", o)
	}
	return args
}

// expiryWarning is the remaining lifetime of a certificate below which /ready contains a warning.
const expiryWarning = 30 * 24 * time.Hour

// warnings returns the problems of the certificate for /ready.
func (f *securityFlags) warnings() []string {
	if f.store == nil {
		return nil
	}
	left := time.Until(f.store.Expires())
	switch {
	case left <= 0:
		return []string{"the certificate of this node has expired, so all connections fail; renew it with dragg cert renew node"}
	case left < expiryWarning:
		return []string{fmt.Sprintf("the certificate of this node expires in %d days; renew it with dragg cert renew node", int(left.Hours()/24))}
	}
	return nil
}

// register adds the metric of the certificate.
func (f *securityFlags) register(r *metrics.Registry) error {
	if f.store == nil {
		return nil
	}
	s := metrics.NewSet(nil)
	s.Gauge("dragg_certificate_expiry_timestamp_seconds", "Unix time at which the certificate of the node expires.", func() float64 {
		return float64(f.store.Expires().Unix())
	})
	return r.Register(s)
}
