package access

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"strings"

	"dragg/graph/types"
	"dragg/internal/file"
)

// FirstPassword is the first password of the user groot.
type FirstPassword struct {
	Hash string
	// Default is the hash of groot's password in new namespaces. It is empty if the first password is random.
	Default string
	// File contains the password if it is random. Only the owner of the file can read it.
	File string
}

// NewRootPassword reads groot's first password from the file source. If source is "", it creates a random password and writes it
// to the file generated.
func NewRootPassword(source, generated string) (p FirstPassword, err error) {
	var secret string
	if source != "" {
		text, err := os.ReadFile(source)
		if err != nil {
			return p, fmt.Errorf("reading the password of groot: %w", err)
		}
		secret = strings.TrimRight(string(text), "\r\n")
	} else {
		secret, p.File = rand.Text(), generated
		if err := writeSecret(generated, secret+"\n"); err != nil {
			return p, fmt.Errorf("writing the password of groot: %w", err)
		}
	}
	hash, err := types.HashPassword(types.OfString(secret))
	if err != nil {
		return p, errors.Join(fmt.Errorf("password of groot: %w", err), p.Discard())
	}
	if p.Hash = hash.Str(); source != "" {
		p.Default = p.Hash
	}
	return p, nil
}

// writeSecret creates a file that only its owner can read. An existing file gets another name. It is from an interrupted start,
// which may have set its password.
func writeSecret(path, text string) error {
	if _, err := file.SetAside(path); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Sync(), f.Close())
}

// Discard deletes the file with a random password that is not used.
func (p FirstPassword) Discard() error {
	if p.File == "" {
		return nil
	}
	return os.Remove(p.File)
}
