package access

import (
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/tokens"
	"dragg/protos/pb"
	"dragg/schema"
)

// Tokens is the result of a login.
type Tokens struct{ Access, Refresh string }

// issueTokens returns a new pair of tokens for a user. ts is the timestamp of the snapshot in which the login was checked.
//
// The access token is valid for lifetime, and the refresh token for schema.TokenLifetime.
func issueTokens(keys []*pb.SigningKey, u *User, ts graph.Timestamp, now time.Time, lifetime time.Duration) (t Tokens, err error) {
	if len(keys) == 0 {
		return t, fault.New(fault.Unavailable, "the cluster has no signing key yet")
	}
	c := tokens.Claims{
		User: u.Name, Groups: &u.Groups, Namespace: uint64(u.Namespace), Use: tokens.UseAccess, IssuedTs: uint64(ts), Password: u.passwordDigest,
	}
	if t.Access, err = tokens.Sign(keys, c, now.Add(lifetime)); err != nil {
		return t, err
	}
	c.Use, c.Groups = tokens.UseRefresh, nil
	t.Refresh, err = tokens.Sign(keys, c, now.Add(schema.TokenLifetime))
	return t, err
}
