package certs

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"dragg/internal/file"
)

// Info describes a certificate in a certificate directory.
type Info struct {
	Name    string // name of the file without the extension
	Role    string // role of the certificate; "authority" for ca.crt
	Hosts   []string
	Expires time.Time
	HasKey  bool
}

// List returns the certificates in dir, by name.
func List(dir string) ([]Info, error) {
	files, err := file.Glob(dir, "*.crt")
	if err != nil {
		return nil, err
	}
	slices.Sort(files)
	var out []Info
	for _, f := range files {
		c, err := readCert(f)
		if err != nil {
			return nil, err
		}
		i := Info{Name: strings.TrimSuffix(filepath.Base(f), ".crt"), Role: RoleOf(c), Hosts: slices.Clone(c.DNSNames), Expires: c.NotAfter}
		for _, ip := range c.IPAddresses {
			i.Hosts = append(i.Hosts, ip.String())
		}
		if c.IsCA {
			i.Role = "authority"
		}
		_, err = os.Stat(keyPath(dir, i.Name))
		i.HasKey = err == nil
		out = append(out, i)
	}
	return out, nil
}

// readCert returns the first certificate in a file.
func readCert(path string) (*x509.Certificate, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(text)
	if block == nil || block.Type != "CERTIFICATE" {
		return nil, fmt.Errorf("%s holds no certificate", path)
	}
	c, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return c, nil
}
