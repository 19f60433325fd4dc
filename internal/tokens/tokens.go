// Package tokens signs and verifies the tokens of users, operators and programs. Alphas and Zeros have the keys.
package tokens

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// maxTokenBytes is the maximum length of a token. It is large, because a token lists the user's groups.
const maxTokenBytes = 64 << 10

// The purposes of a token. A token is accepted only for its own purpose.
const (
	UseAccess   = "access"
	UseRefresh  = "refresh"
	UseOperator = "operator"
)

// Claims is the content of a token. Clients read userid, groups, namespace and exp.
type Claims struct {
	User      string    `json:"userid"`
	Groups    *[]string `json:"groups,omitempty"` // user groups, for clients and OperatorTokens; nil in a refresh token
	Namespace uint64    `json:"namespace"`
	Use       string    `json:"use"`
	IssuedTs  uint64    `json:"ts"`  // timestamp of the login in the cluster, for revocations
	Password  string    `json:"pwd"` // digest of the stored password; see digestOf
	jwt.RegisteredClaims
}

// errExpired has the text by which clients recognize that they must log in again.
var errExpired = fault.New(fault.Unauthenticated, "unable to parse jwt token: token has invalid claims: Token is expired")

// Error returns the error for an invalid token.
func Error(reason string) error {
	return fault.New(fault.Unauthenticated, "unable to parse jwt token: %s", reason)
}

// ErrUnknownKey means that this node does not know the signing key or the program of a token. The node may not have received the
// key or program yet.
var ErrUnknownKey = errors.New("signing key is unknown")

// Parse verifies that a token has a valid signature, has not expired, and has the given purpose.
func Parse(keys []*pb.SigningKey, token, purpose string, now time.Time) (*Claims, error) {
	if len(token) > maxTokenBytes {
		return nil, Error("token is too long")
	}
	c := &Claims{}
	parser := jwt.NewParser(jwt.WithValidMethods([]string{"HS256"}), jwt.WithExpirationRequired(),
		jwt.WithTimeFunc(func() time.Time { return now }))
	_, err := parser.ParseWithClaims(token, c, func(t *jwt.Token) (any, error) {
		id, _ := t.Header["kid"].(string)
		for _, k := range keys {
			if strconv.FormatUint(k.Id, 10) == id {
				return k.Secret, nil
			}
		}
		return nil, ErrUnknownKey
	})
	switch {
	case errors.Is(err, jwt.ErrTokenExpired):
		return nil, errExpired
	case err != nil:
		return nil, fault.New(fault.Unauthenticated, "unable to parse jwt token: %w", err)
	case c.Use != purpose:
		return nil, Error("token has another purpose than " + purpose)
	}
	return c, nil
}

// Sign returns a token with the given claims, which expires at end. It is signed with the newest key.
func Sign(keys []*pb.SigningKey, c Claims, end time.Time) (string, error) {
	key := keys[len(keys)-1]
	c.RegisteredClaims = jwt.RegisteredClaims{ID: rand.Text(), ExpiresAt: jwt.NewNumericDate(end)}
	token := jwt.NewWithClaims(jwt.SigningMethodHS256, &c)
	token.Header["kid"] = strconv.FormatUint(key.Id, 10)
	return token.SignedString(key.Secret)
}

// ProgramOf returns the program to which a valid token belongs.
func ProgramOf(state *pb.Access, token string, now time.Time) (*pb.ProgramToken, error) {
	hash := sha256.Sum256([]byte(token))
	for _, p := range state.GetPrograms() {
		if subtle.ConstantTimeCompare(p.Hash, hash[:]) == 1 && now.UnixMilli() < p.EndMs {
			return p, nil
		}
	}
	return nil, fault.New(fault.Unauthenticated, "unable to parse jwt token: the program or its %w", ErrUnknownKey)
}

// ErrRevoked is the error for a revoked token.
var ErrRevoked = Error("the token was revoked")

// IsRevoked reports whether an operator has revoked a token.
func IsRevoked(state *pb.Access, t *Claims) bool {
	return slices.ContainsFunc(state.Revocations, func(r *pb.Revocation) bool {
		return r.User == t.User && r.Namespace == t.Namespace && t.IssuedTs <= r.Ts
	})
}

// Operator is the owner of a token with which the cluster can be administered.
type Operator struct {
	Name         string
	Role         string // role of a program; empty for a superadmin
	IsSuperadmin bool
}

// OperatorOf returns the owner of a token, which comes from OperatorTokens or belongs to a program.
func OperatorOf(state *pb.Access, token string, now time.Time) (o Operator, err error) {
	if !strings.Contains(token, ".") {
		p, err := ProgramOf(state, token, now)
		return Operator{Name: p.GetName(), Role: p.GetRole()}, err
	}
	c, err := Parse(state.GetKeys(), token, UseOperator, now)
	switch {
	case err != nil:
		return o, err
	case IsRevoked(state, c):
		return o, ErrRevoked
	}
	return Operator{Name: c.User, IsSuperadmin: true}, nil
}
