package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"math/big"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"dragg/internal/file"
)

// Names of the files in a certificate directory, without extension.
const (
	caName   = "ca"
	nodeName = "node"
)

// Lifetimes of new certificates. New certificates are valid from one hour before their creation, because the clocks of other
// machines may be slow.
const (
	caLifetime = 10 * 365 * 24 * time.Hour
	Lifetime   = 365 * 24 * time.Hour
)

func certPath(dir, name string) string { return filepath.Join(dir, name+".crt") }
func keyPath(dir, name string) string  { return filepath.Join(dir, name+".key") }

// CreateCA creates the certificate authority of a cluster in dir. It does not replace an existing one, because all certificates
// would become invalid.
func CreateCA(dir string) error {
	if _, err := os.Stat(certPath(dir, caName)); err == nil {
		return fmt.Errorf("%s exists: to replace the authority, create a new one in another directory, append its ca.crt to this one on every "+
			"node, and then replace the certificates", certPath(dir, caName))
	}
	key, err := newKey()
	if err != nil {
		return err
	}
	c := template(pkix.Name{CommonName: "Dragg authority"}, caLifetime)
	c.IsCA, c.BasicConstraintsValid, c.KeyUsage = true, true, x509.KeyUsageCertSign|x509.KeyUsageCRLSign
	return sign(dir, caName, c, c, key, key)
}

// CreateNode creates the certificate of a node. hosts contains the names and IP addresses at which clients and other nodes
// reach it.
func CreateNode(dir string, hosts []string, lifetime time.Duration) error {
	if len(hosts) == 0 {
		return errors.New("specify the host names and addresses at which the node is reached")
	}
	c := template(pkix.Name{CommonName: hosts[0]}, lifetime)
	for _, h := range hosts {
		if ip := net.ParseIP(h); ip != nil {
			c.IPAddresses = append(c.IPAddresses, ip)
		} else {
			c.DNSNames = append(c.DNSNames, h)
		}
	}
	c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	return create(dir, nodeName, c, NodeRole)
}

// CreateClient creates the certificate of a client with the given role, in the file client.NAME.crt.
func CreateClient(dir, name, role string, lifetime time.Duration) error {
	if err := checkRoleName(name); err != nil {
		return err
	}
	c := template(pkix.Name{CommonName: name}, lifetime)
	c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	return create(dir, "client."+name, c, role)
}

// Renew replaces a certificate by one with the same hosts and role, but a new key. name is the name of its file without the
// extension.
func Renew(dir, name string, lifetime time.Duration) error {
	old, err := readCert(certPath(dir, name))
	if err != nil {
		return err
	}
	if old.IsCA {
		return errors.New("the authority cannot be renewed: all certificates would become invalid")
	}
	c := template(old.Subject, lifetime)
	c.DNSNames, c.IPAddresses, c.ExtKeyUsage = old.DNSNames, old.IPAddresses, old.ExtKeyUsage
	return create(dir, name, c, RoleOf(old))
}

func template(subject pkix.Name, lifetime time.Duration) *x509.Certificate {
	now := time.Now()
	return &x509.Certificate{
		Subject: subject, NotBefore: now.Add(-time.Hour), NotAfter: now.Add(lifetime), KeyUsage: x509.KeyUsageDigitalSignature,
	}
}

// create creates a certificate from the template c, and signs it with the authority in dir.
func create(dir, name string, c *x509.Certificate, role string) error {
	authority, err := tls.LoadX509KeyPair(certPath(dir, caName), keyPath(dir, caName))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s has no authority: create it with dragg cert ca, or work where ca.key is: %w", dir, err)
	}
	if err != nil {
		return fmt.Errorf("cannot read the authority in %s: %w", dir, err)
	}
	caKey, ok := authority.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return fmt.Errorf("%s: the key must be an ECDSA key", keyPath(dir, caName))
	}
	key, err := newKey()
	if err != nil {
		return err
	}
	c.URIs = []*url.URL{roleURI(role)}
	return sign(dir, name, c, authority.Leaf, key, caKey)
}

func newKey() (*ecdsa.PrivateKey, error) { return ecdsa.GenerateKey(elliptic.P256(), rand.Reader) }

// sign signs a certificate and writes it with its key. It writes the key first, so that a node never finds a certificate without
// its key. Until both files are replaced, they do not match, and a Store ignores them.
func sign(dir, name string, c, parent *x509.Certificate, key, signer *ecdsa.PrivateKey) (err error) {
	if c.SerialNumber, err = rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 120)); err != nil {
		return err
	}
	der, err := x509.CreateCertificate(rand.Reader, c, parent, &key.PublicKey, signer)
	if err != nil {
		return err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := setAsideForeign(dir, name, parent); err != nil {
		return err
	}
	if err := write(keyPath(dir, name), "PRIVATE KEY", private, 0o600); err != nil {
		return err
	}
	return write(certPath(dir, name), "CERTIFICATE", der, 0o644)
}

// setAsideForeign renames the certificate and the key with a name, unless the authority has issued them and so can do that again.
func setAsideForeign(dir, name string, authority *x509.Certificate) error {
	if old, err := readCert(certPath(dir, name)); err == nil && name != caName && old.CheckSignatureFrom(authority) == nil {
		return nil
	}
	_, keyErr := file.SetAside(keyPath(dir, name))
	_, certErr := file.SetAside(certPath(dir, name))
	return errors.Join(keyErr, certErr)
}

// write durably replaces a file by one that contains der as a PEM block of the given kind.
func write(path, kind string, der []byte, mode fs.FileMode) error {
	_, err := file.ReplaceWithMode(path, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), mode)
	return err
}
