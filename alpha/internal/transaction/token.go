package transaction

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"slices"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/internal/fault"
)

// A transaction token proves that a client began a transaction. The client returns it with each further request of the transaction, in the
// field "hash" of the API. Its signature shows the isolation level.
//
// The token also lists groups to which the transaction has written. A commit includes them, but must not take this list for
// complete, because the client may return an old token.
//
// The token is optional. But with access control, only the user who began a transaction can continue it, and without a token
// only on the same node.
//
//	number of groups (1) ‖ groups, ascending (7 × 2, big endian) ‖ first 17 bytes of SHA-256(secret ‖ start timestamp ‖ number ‖ groups)
//
// For a serializable transaction, the signature has the highest bit of the start timestamp set, so that earlier versions refuse it.
const (
	maxTokenGroups = 7
	tokenGroupsLen = 1 + 2*maxTokenGroups
	tokenLen       = sha256.Size

	tooManyGroups = 0xFF // replaces the number of groups if they do not fit

	serializableBit = 1 << 63
)

// txnSecretLen is the length of Config.Secret.
const txnSecretLen = 32

var errForeignToken = fault.New(fault.Invalid, "hash mismatch the claimed startTs|namespace: this transaction was not begun by this client")

// txnTokens creates and verifies transaction tokens.
type txnTokens struct {
	secret []byte
	owners txnOwners
}

// writtenGroups are the groups to which a transaction has written.
type writtenGroups struct {
	groups    []uint32
	isKnown   bool      // false if the client sent no token, or one that had no space for all groups
	isolation Isolation // DefaultIsolation if the client sent no token
}

// token returns the token of a transaction that has written to the given groups. The groups must be ascending.
func (k *txnTokens) token(u *access.User, startTs graph.Timestamp, groups []uint32, isSerializable bool) string {
	var t [tokenLen]byte
	t[0] = tooManyGroups
	if len(groups) <= maxTokenGroups {
		t[0] = byte(len(groups))
		for i, g := range groups {
			binary.BigEndian.PutUint16(t[1+2*i:], uint16(g))
		}
	}
	if isSerializable {
		startTs |= serializableBit
	}
	k.sign(u, startTs, &t)
	return hex.EncodeToString(t[:])
}

// sign sets the signature of a token.
func (k *txnTokens) sign(u *access.User, startTs graph.Timestamp, t *[tokenLen]byte) {
	var signed [txnSecretLen + 8 + tokenGroupsLen]byte // fits in one block of SHA-256
	copy(signed[:], u.Secret(k.secret))
	binary.BigEndian.PutUint64(signed[txnSecretLen:], uint64(startTs))
	copy(signed[txnSecretLen+8:], t[:tokenGroupsLen])
	sum := sha256.Sum256(signed[:])
	copy(t[tokenGroupsLen:], sum[:])
}

func (k *txnTokens) isSigned(u *access.User, startTs graph.Timestamp, t [tokenLen]byte) bool {
	want := t
	k.sign(u, startTs, &want)
	return subtle.ConstantTimeCompare(t[:], want[:]) == 1
}

// verify verifies a transaction token and returns its groups. Without access control, malformed tokens are ignored.
func (k *txnTokens) verify(u *access.User, startTs graph.Timestamp, token string) (w writtenGroups, err error) {
	t, ok := decodeToken(token)
	if !ok && (!u.NeedsTxnToken() || token == "" && k.owners.owns(u, startTs)) {
		return w, nil
	}
	if !ok {
		return w, errForeignToken
	}
	switch {
	case k.isSigned(u, startTs, t):
		w.isolation = SnapshotIsolation
	case k.isSigned(u, startTs|serializableBit, t):
		w.isolation = Serializable
	default:
		return w, errForeignToken
	}
	if t[0] == tooManyGroups {
		return w, nil
	}
	for i := range int(t[0]) {
		w.groups = append(w.groups, uint32(binary.BigEndian.Uint16(t[1+2*i:])))
	}
	w.isKnown = true
	return w, nil
}

// decodeToken decodes a token without verifying it. ok is false if the token is malformed.
func decodeToken(token string) (t [tokenLen]byte, ok bool) {
	if len(token) != 2*tokenLen {
		return t, false
	}
	_, err := hex.Decode(t[:], []byte(token))
	return t, err == nil
}

// mergeGroups returns the union of two lists of groups, ascending.
func mergeGroups(a, b []uint32) []uint32 {
	all := slices.Concat(a, b)
	slices.Sort(all)
	return slices.Compact(all)
}
