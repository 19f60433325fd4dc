package plugin

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"slices"
	"strconv"
)

// ParseAddress returns the host and port of an address such as grpc://plugin-server:7200?tls=true, and its TLS configuration, or nil. The
// options are tls, and the files ca, cert and key, each of which implies tls.
func ParseAddress(address string) (host string, secure *tls.Config, err error) {
	u, err := url.Parse(address)
	if err != nil {
		return "", nil, err
	}
	if u.Host == "" || u.User != nil {
		return "", nil, errors.New("write the address of a plugin as grpc://host:port, without a user")
	}
	options, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return "", nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if !slices.Contains([]string{"tls", "ca", "cert", "key"}, name) {
			return "", nil, fmt.Errorf("unknown option %s; there are tls, ca, cert and key", name)
		}
	}
	hasFiles := options.Has("ca") || options.Has("cert") || options.Has("key")
	isSecure := hasFiles
	if options.Has("tls") {
		if isSecure, err = strconv.ParseBool(options.Get("tls")); err != nil || hasFiles && !isSecure {
			return "", nil, fmt.Errorf("tls=%s: must be true, or false without ca, cert and key", options.Get("tls"))
		}
	}
	if !isSecure {
		return u.Host, nil, nil
	}
	secure = &tls.Config{MinVersion: tls.VersionTLS12}
	if options.Has("ca") {
		pem, err := os.ReadFile(options.Get("ca"))
		if err != nil {
			return "", nil, fmt.Errorf("ca: %w", err)
		}
		if secure.RootCAs = x509.NewCertPool(); !secure.RootCAs.AppendCertsFromPEM(pem) {
			return "", nil, fmt.Errorf("ca: %s contains no certificate", options.Get("ca"))
		}
	}
	if options.Has("cert") || options.Has("key") {
		pair, err := tls.LoadX509KeyPair(options.Get("cert"), options.Get("key"))
		if err != nil {
			return "", nil, fmt.Errorf("cert and key: %w", err)
		}
		secure.Certificates = []tls.Certificate{pair}
	}
	return u.Host, secure, nil
}
