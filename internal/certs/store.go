package certs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"dragg/internal/file"
)

// checkInterval is the minimum time between two checks of whether the files have changed.
const checkInterval = time.Second

// Store holds the certificates of one node or client program. It is safe for concurrent use.
type Store struct {
	dir  string
	name string // name of the certificate's file without the extension; "" for a client without a certificate
	lg   *slog.Logger

	mu          sync.Mutex
	checked     time.Time // time of the last check of the files; guarded by mu
	fingerprint string    // sizes and modification times of the loaded files; guarded by mu
	loaded      *loaded   // the loaded certificates, replaced as a whole; guarded by mu
}

// loaded contains the certificates from the files, and the TLS configurations of servers that use them. All connections share a
// configuration, so that clients can resume their TLS sessions.
type loaded struct {
	cert  *tls.Certificate // nil for a client without a certificate
	roots *x509.CertPool

	nodes, optional, required *tls.Config
}

// Open loads the certificate of a node from dir.
func Open(dir string, lg *slog.Logger) (*Store, error) { return open(dir, nodeName, lg) }

// OpenClient loads the certificates for a client program from dir: the authority and, if there is one, a client certificate. If
// there are several, name selects one.
func OpenClient(dir, name string) (*Store, error) {
	if name != "" {
		return open(dir, "client."+name, slog.New(slog.DiscardHandler))
	}
	found, err := file.Glob(dir, "client.*.crt")
	if err != nil {
		return nil, err
	}
	if len(found) > 1 {
		return nil, fmt.Errorf("%s has %d client certificates: select one with --client-cert NAME", dir, len(found))
	}
	if len(found) == 1 {
		base := filepath.Base(found[0])
		name = base[:len(base)-len(".crt")]
	}
	return open(dir, name, slog.New(slog.DiscardHandler))
}

func open(dir, name string, lg *slog.Logger) (*Store, error) {
	s := &Store{dir: dir, name: name, lg: lg}
	now, err := s.load()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w; dragg cert creates certificates", err)
	}
	if err != nil {
		return nil, err
	}
	s.loaded, s.fingerprint, s.checked = now, s.fingerprintFiles(), time.Now()
	return s, nil
}

// load reads the files.
func (s *Store) load() (*loaded, error) {
	text, err := os.ReadFile(certPath(s.dir, caName))
	if err != nil {
		return nil, fmt.Errorf("cannot read the authority: %w", err)
	}
	l := &loaded{roots: x509.NewCertPool()}
	if !l.roots.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s holds no certificate", certPath(s.dir, caName))
	}
	if s.name == "" {
		return l, nil
	}
	c, err := tls.LoadX509KeyPair(certPath(s.dir, s.name), keyPath(s.dir, s.name))
	if err != nil {
		return nil, fmt.Errorf("cannot load the certificate %s: %w", certPath(s.dir, s.name), err)
	}
	l.cert = &c
	server := func(auth tls.ClientAuthType) *tls.Config {
		return &tls.Config{
			Certificates: []tls.Certificate{c}, ClientCAs: l.roots, ClientAuth: auth, MinVersion: tls.VersionTLS12,
			NextProtos: []string{"h2", "http/1.1"},
		}
	}
	l.optional, l.required = server(tls.VerifyClientCertIfGiven), server(tls.RequireAndVerifyClientCert)
	l.nodes = server(tls.RequireAndVerifyClientCert)
	l.nodes.MinVersion, l.nodes.VerifyConnection = tls.VersionTLS13, requireNode
	return l, nil
}

// requireNode returns an error unless the peer's certificate has the role of a node.
func requireNode(c tls.ConnectionState) error {
	if role := RoleOf(c.PeerCertificates[0]); role != NodeRole {
		return fmt.Errorf("the certificate has the role %q; only nodes may connect here", role)
	}
	return nil
}

// fingerprintFiles returns a text that changes when one of the files changes.
func (s *Store) fingerprintFiles() (fingerprint string) {
	for _, path := range []string{certPath(s.dir, caName), certPath(s.dir, s.name), keyPath(s.dir, s.name)} {
		if st, err := os.Stat(path); err == nil {
			fingerprint += fmt.Sprint(st.Size(), st.ModTime().UnixNano(), " ")
		}
	}
	return fingerprint
}

// current returns the certificates. If the files have changed, it reads them again. If the new certificates are invalid, for
// example because only one of two files is replaced so far, it keeps the old ones.
func (s *Store) current() *loaded {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.checked) < checkInterval {
		return s.loaded
	}
	s.checked = time.Now()
	fingerprint := s.fingerprintFiles()
	if fingerprint == s.fingerprint {
		return s.loaded
	}
	next, err := s.load()
	if err != nil {
		s.lg.Warn("new certificates are invalid; still using the old ones", "err", err)
		return s.loaded
	}
	s.loaded, s.fingerprint = next, fingerprint
	s.lg.Info("certificates replaced", "expires", s.loaded.expires())
	return s.loaded
}

func (l *loaded) expires() time.Time {
	if l.cert == nil {
		return time.Time{}
	}
	return l.cert.Leaf.NotAfter
}

// Expires returns the time at which the certificate expires.
func (s *Store) Expires() time.Time { return s.current().expires() }

// Names returns the host names in the certificate.
func (s *Store) Names() []string { return s.current().cert.Leaf.DNSNames }

// ForClients returns the TLS configuration of a port for clients. If required is set, clients need a certificate from the
// authority of the cluster.
func (s *Store) ForClients(required bool) *tls.Config {
	return s.server(func(l *loaded) *tls.Config {
		if required {
			return l.required
		}
		return l.optional
	})
}

// ForNodes returns the TLS configuration of a port that only other nodes may use.
func (s *Store) ForNodes() *tls.Config {
	return s.server(func(l *loaded) *tls.Config { return l.nodes })
}

func (s *Store) server(choose func(*loaded) *tls.Config) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"},
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return choose(s.current()), nil },
	}
}

// DialNodes returns the TLS configuration for connections to other nodes. The peer must have the role of a node. Its host name
// is not checked, because nodes may be called at addresses that their certificates do not contain.
func (s *Store) DialNodes() *tls.Config {
	c := s.dial()
	c.MinVersion = tls.VersionTLS13
	c.InsecureSkipVerify = true // VerifyConnection checks the chain and the role
	c.VerifyConnection = func(st tls.ConnectionState) error {
		if err := s.verify(st, ""); err != nil {
			return err
		}
		return requireNode(st)
	}
	return c
}

// DialServer returns the TLS configuration with which a client connects to servers.
func (s *Store) DialServer() *tls.Config {
	c := s.dial()
	c.InsecureSkipVerify = true // VerifyConnection checks the chain and the host, with the newest authority
	c.VerifyConnection = func(st tls.ConnectionState) error { return s.verify(st, st.ServerName) }
	return c
}

func (s *Store) dial() *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS12, GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
		if c := s.current().cert; c != nil {
			return c, nil
		}
		return new(tls.Certificate), nil // the client has no certificate
	}}
}

// verify checks that the authority has signed a server's certificate, and that the certificate is for the given host, unless
// host is empty.
func (s *Store) verify(st tls.ConnectionState, host string) error {
	between := x509.NewCertPool()
	for _, c := range st.PeerCertificates[1:] {
		between.AddCert(c)
	}
	_, err := st.PeerCertificates[0].Verify(x509.VerifyOptions{Roots: s.current().roots, Intermediates: between, DNSName: host})
	return err
}
