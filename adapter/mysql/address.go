package mysql

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/go-mysql-org/go-mysql/client"
	protocol "github.com/go-mysql-org/go-mysql/mysql"
)

// The values of the option ssl-mode, as in the clients of MySQL.
const (
	disabled       = "DISABLED"
	preferred      = "PREFERRED"
	required       = "REQUIRED"
	verifyCA       = "VERIFY_CA"
	verifyIdentity = "VERIFY_IDENTITY"
)

// address is the parsed URL of a database.
type address struct {
	host, port, database        string
	user, password              string
	mode                        string
	ca, cert, key, passwordFile string // names of files, which are read for each connection
}

func parseAddress(text string) (*address, error) {
	u, err := url.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("the address of the database: %w", errors.Unwrap(err)) // err contains the password
	}
	a := &address{
		host: cmp.Or(u.Hostname(), "localhost"), port: cmp.Or(u.Port(), "3306"), database: strings.Trim(u.Path, "/"), user: u.User.Username(),
	}
	a.password, _ = u.User.Password()
	if a.database == "" {
		return nil, fmt.Errorf("%s: add the name of the database, as in %s://ann@db-server/shop", u.Redacted(), u.Scheme)
	}
	if err := a.setOptions(u.RawQuery); err != nil {
		return nil, fmt.Errorf("the address of the database: %w", err)
	}
	return a, nil
}

func (a *address) setOptions(query string) error {
	values, err := url.ParseQuery(query)
	if err != nil {
		return err
	}
	useTLS := ""
	fields := map[string]*string{
		"ssl-mode": &a.mode, "ssl-ca": &a.ca, "ssl-cert": &a.cert, "ssl-key": &a.key, "password-file": &a.passwordFile,
		"tls": &useTLS, "ca": &a.ca, "cert": &a.cert, "key": &a.key, // as in the addresses of Kafka
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		switch field := fields[name]; {
		case field == nil:
			return fmt.Errorf("unknown option %s; there are ssl-mode, ssl-ca, ssl-cert, ssl-key, tls and password-file", name)
		case *field != "" || len(values[name]) > 1 || values.Get(name) == "":
			return fmt.Errorf("option %s needs exactly one value", name)
		default:
			*field = values.Get(name)
		}
	}
	implied, ok := map[string]string{"": preferred, "true": verifyIdentity, "false": disabled}[useTLS]
	if !ok {
		return fmt.Errorf("tls=%s: must be true or false", useTLS)
	}
	if useTLS == "" && a.ca+a.cert != "" {
		implied = verifyIdentity
	}
	a.mode = cmp.Or(strings.ToUpper(a.mode), implied)
	switch {
	case !slices.Contains([]string{disabled, preferred, required, verifyCA, verifyIdentity}, a.mode):
		return fmt.Errorf("ssl-mode=%s: must be DISABLED, PREFERRED, REQUIRED, VERIFY_CA or VERIFY_IDENTITY", a.mode)
	case useTLS == "true" && (a.mode == disabled || a.mode == preferred), useTLS == "false" && a.mode != disabled:
		return fmt.Errorf("tls=%s contradicts ssl-mode=%s: remove one of them", useTLS, a.mode)
	case a.ca != "" && a.mode != verifyCA && a.mode != verifyIdentity, a.cert != "" && a.mode == disabled:
		return fmt.Errorf("ssl-mode=%s does not use the certificates: set it to VERIFY_IDENTITY", a.mode)
	case (a.cert == "") != (a.key == ""):
		return errors.New("ssl-cert and ssl-key are needed together")
	}
	return nil
}

func (a *address) tlsConfig() (*tls.Config, error) {
	cfg := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: a.host, InsecureSkipVerify: a.mode != verifyIdentity}
	if a.ca != "" {
		pem, err := os.ReadFile(a.ca)
		if err != nil {
			return nil, fmt.Errorf("ssl-ca: %w", err)
		}
		if cfg.RootCAs = x509.NewCertPool(); !cfg.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("ssl-ca: %s contains no certificate", a.ca)
		}
	}
	if a.cert != "" {
		pair, err := tls.LoadX509KeyPair(a.cert, a.key)
		if err != nil {
			return nil, fmt.Errorf("ssl-cert and ssl-key: %w", err)
		}
		cfg.Certificates = []tls.Certificate{pair}
	}
	if a.mode == verifyCA {
		cfg.VerifyConnection = func(s tls.ConnectionState) error {
			options := x509.VerifyOptions{Roots: cfg.RootCAs, Intermediates: x509.NewCertPool()}
			for _, c := range s.PeerCertificates[1:] {
				options.Intermediates.AddCert(c)
			}
			_, err := s.PeerCertificates[0].Verify(options)
			return err
		}
	}
	return cfg, nil
}

const connectTimeout = 10 * time.Second

// dial connects and logs in. Closing the returned socket interrupts a call of the client.
func (a *address) dial(ctx context.Context) (_ *client.Conn, _ net.Conn, err error) {
	cfg, err := a.tlsConfig()
	if err != nil {
		return nil, nil, err
	}
	password := a.password
	if a.passwordFile != "" {
		text, err := os.ReadFile(a.passwordFile)
		if err != nil {
			return nil, nil, fmt.Errorf("password-file: %w", err)
		}
		password = strings.TrimRight(string(text), "\r\n")
	}
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	target := net.JoinHostPort(a.host, a.port)
	raw, err := new(net.Dialer).DialContext(ctx, "tcp", target)
	if err != nil {
		return nil, nil, err
	}
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })()
	socket := &bufferedConn{raw, bufio.NewReaderSize(raw, 64<<10)}
	if a.mode == disabled || a.mode == preferred && !socket.offersTLS() {
		cfg = nil
	}
	dialer := func(context.Context, string, string) (net.Conn, error) { return socket, nil }
	conn, err := client.ConnectWithDialer(ctx, "tcp", target, a.user, password, a.database, dialer, func(c *client.Conn) error {
		c.SetTLSConfig(cfg)
		return c.SetCollation("utf8mb4_general_ci") // the library's default is unknown to MariaDB
	})
	if err != nil {
		_ = raw.Close()
		return nil, nil, fmt.Errorf("logging in at %s with ssl-mode=%s: %w", target, a.mode, err)
	}
	return conn, raw, nil
}

// bufferedConn is a connection whose first packet can be examined before the client reads it.
type bufferedConn struct {
	net.Conn
	in *bufio.Reader
}

func (c *bufferedConn) Read(p []byte) (int, error) { return c.in.Read(p) }

// offersTLS reports whether the greeting of the server has the capability for TLS. The client reports an invalid greeting.
func (c *bufferedConn) offersTLS() bool {
	header, err := c.in.Peek(4)
	if err != nil {
		return false
	}
	greeting, _ := c.in.Peek(4 + int(binary.LittleEndian.Uint16(header)))
	const capabilities = 4 + 8 + 1 // after the version follow the id of the connection, the salt and a zero
	_, rest, _ := bytes.Cut(greeting[4:], []byte{0})
	return len(rest) >= capabilities+2 && uint32(binary.LittleEndian.Uint16(rest[capabilities:]))&protocol.CLIENT_SSL != 0
}
