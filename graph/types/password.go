package types

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"strings"

	"golang.org/x/crypto/argon2"
	"golang.org/x/crypto/bcrypt"
)

// minPasswordBytes is the minimum length of a password (docs/dql-facts.md, fact 97).
const minPasswordBytes = 6

var errShortPassword = fmt.Errorf("password too short, i.e. should have at least %d chars", minPasswordBytes)

// maxPasswordBytes is the maximum length of a password, because bcrypt ignores further bytes.
const maxPasswordBytes = 72

// argonParams are the parameters of Argon2id.
type argonParams struct {
	memoryKiB, passes uint32
	lanes             uint8
}

// newArgon are the parameters of new hashes, as the OWASP recommends them.
var newArgon = argonParams{memoryKiB: 19 << 10, passes: 2, lanes: 1} // a constant

// Limits of the parameters of stored hashes, so that a hash in a mutation cannot block the node.
const (
	maxArgonKiB    = 64 << 10
	maxArgonPasses = 10
	maxBcryptCost  = 14
	saltBytes      = 16
	digestBytes    = 32
)

// hashSlots limits the hashes that the process computes at the same time, because each needs 19 MiB, and an
// imported one up to 64 MiB.
var hashSlots = make(chan struct{}, 8) // the memory that it limits belongs to the process

// CheckNewPassword returns an error if HashPassword would reject v.
func CheckNewPassword(v Value) error {
	switch n := len(v.Str()); {
	case v.typ == Password && isHash(v.Str()):
	case n < minPasswordBytes:
		return errShortPassword
	case n > maxPasswordBytes:
		return fmt.Errorf("password too long, i.e. should have at most %d bytes", maxPasswordBytes)
	}
	return nil
}

// HashPassword returns the Argon2id hash of a password, which takes about 20 ms by design. If v has type Password and is already
// a hash, as in exports, it is returned unchanged; any other text is treated as the secret (docs/dql-facts.md, fact 97).
// HashPassword returns an error for texts of fewer than 6 or more than 72 bytes.
func HashPassword(v Value) (Value, error) {
	if err := CheckNewPassword(v); err != nil {
		return Value{}, err
	}
	if v.typ == Password && isHash(v.Str()) {
		return v, nil
	}
	salt := make([]byte, saltBytes)
	if _, err := rand.Read(salt); err != nil {
		return Value{}, fmt.Errorf("encrypt password: %w", err)
	}
	p := newArgon
	encode := base64.RawStdEncoding.EncodeToString
	return OfPassword(fmt.Sprintf("%sm=%d,t=%d,p=%d$%s$%s",
		argonPrefix, p.memoryKiB, p.passes, p.lanes, encode(salt), encode(p.digest(v.Str(), salt)))), nil
}

// argonPrefix starts every hash of Argon2id in PHC form.
const argonPrefix = "$argon2id$v=19$"

func (p argonParams) digest(secret string, salt []byte) []byte {
	hashSlots <- struct{}{}
	defer func() { <-hashSlots }()
	return argon2.IDKey([]byte(secret), salt, p.passes, p.memoryKiB, p.lanes, digestBytes)
}

// CheckPassword reports whether guess is the secret of the stored password v. It usually takes as long as HashPassword. A guess of
// more than maxPasswordBytes is always wrong, because bcrypt would compare only its beginning.
func CheckPassword(v Value, guess string) bool {
	if v.typ != Password || len(guess) > maxPasswordBytes {
		return false
	}
	if p, salt, want, ok := parseArgon(v.Str()); ok {
		return subtle.ConstantTimeCompare(p.digest(guess, salt), want) == 1
	}
	return bcrypt.CompareHashAndPassword([]byte(v.Str()), []byte(guess)) == nil
}

// IsOutdatedHash reports whether a stored password should be hashed again, because new hashes have another algorithm or other
// parameters.
func IsOutdatedHash(v Value) bool {
	p, _, _, ok := parseArgon(v.Str())
	return !ok || p != newArgon
}

// parseArgon parses a hash in PHC form. ok is false if it is invalid or its parameters exceed the limits.
func parseArgon(text string) (p argonParams, salt, digest []byte, ok bool) {
	rest, ok := strings.CutPrefix(text, argonPrefix)
	parts := strings.Split(rest, "$")
	if !ok || len(parts) != 3 {
		return p, nil, nil, false
	}
	if _, err := fmt.Sscanf(parts[0], "m=%d,t=%d,p=%d", &p.memoryKiB, &p.passes, &p.lanes); err != nil {
		return p, nil, nil, false
	}
	if p.memoryKiB < 8 || p.memoryKiB > maxArgonKiB || p.passes < 1 || p.passes > maxArgonPasses || p.lanes != 1 {
		return p, nil, nil, false
	}
	salt, err1 := base64.RawStdEncoding.DecodeString(parts[1])
	digest, err2 := base64.RawStdEncoding.DecodeString(parts[2])
	return p, salt, digest, err1 == nil && err2 == nil && len(salt) >= 8 && len(digest) == digestBytes
}

// isHash reports whether text is a hash: of Argon2id, or of bcrypt with a known version and a cost that does not block the node.
func isHash(text string) bool {
	if _, _, _, ok := parseArgon(text); ok {
		return true
	}
	const bcryptBytes = 60
	if len(text) != bcryptBytes {
		return false
	}
	cost, err := bcrypt.Cost([]byte(text))
	return err == nil && cost <= maxBcryptCost
}
