package bolt

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"strconv"
	"strings"
	"sync"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/internal/fault"
)

// Codes for a login that is no longer valid.
const (
	// authorizationExpired makes a driver log in again with its credentials, and repeat the transaction.
	authorizationExpired status.Code = "Neo.ClientError.Security.AuthorizationExpired"
	// tokenExpired makes a driver request a new bearer token from the application.
	tokenExpired status.Code = "Neo.ClientError.Security.TokenExpired"
)

// login is the identity of a connection.
type login struct {
	cfg      *Config
	client   *client
	identity access.Identity
	isBearer bool
	refresh  string    // token that renews the login; "" if there is none
	issued   time.Time // of the access token, if there is a refresh token
	// tokenRefusal is nil unless the node has an administrative token that the login lacks.
	tokenRefusal error
}

func (l *login) setIdentity(i access.Identity) {
	l.identity = i.WithHost(l.client.host).On(l.client.tls)
}

func (l *login) setTokens(t access.Tokens, issued time.Time) {
	l.setIdentity(access.Client(t.Access))
	l.refresh, l.issued = t.Refresh, issued
}

// sender returns the identity for a statement. It renews an access token after half of its lifetime.
func (l *login) sender(ctx context.Context) (access.Identity, error) {
	if l.refresh == "" || time.Since(l.issued) < l.cfg.TokenLifetime/2 || !l.cfg.HasAccessControl() {
		return l.identity, nil
	}
	now := time.Now()
	t, err := l.cfg.Executor.Login(ctx, access.Credentials{RefreshToken: l.refresh, Host: l.client.host})
	if err != nil {
		return access.Identity{}, err
	}
	l.setTokens(t, now)
	return l.identity, nil
}

func (l *login) expiryCode() status.Code {
	if l.isBearer {
		return tokenExpired
	}
	return authorizationExpired
}

// logins checks credentials. A pool opens many connections together, and the check of a password takes 20 ms. So the logins from one host
// with the same password share their tokens for a short time.
type logins struct {
	cfg *Config

	mu     sync.Mutex
	recent map[account]*sharedLogin // guarded by mu: the last login of each account
}

// account is a user who logs in from one host. It has a hash of the name, whose length is not limited.
type account struct {
	namespace graph.Namespace
	name      [sha256.Size]byte
	host      string
}

// sharedLogin is a check of a password.
type sharedLogin struct {
	salt     string
	password [sha256.Size]byte
	began    time.Time
	done     chan struct{} // closed when tokens and err are set
	tokens   access.Tokens
	err      error
}

const (
	// shareTime is the time for which logins share their tokens.
	shareTime = time.Minute
	// maxRecent is the maximum length of logins.recent.
	maxRecent = 10_000
)

// adminTokenParameter is the name of the administrative token in the parameters of a login, as in the metadata of gRPC.
const adminTokenParameter = "auth-token"

// logIn checks the map of LOGON, or of HELLO in Bolt 5.0. Without access control, it ignores passwords, which most tools require.
func (ls *logins) logIn(ctx context.Context, from *client, auth value.Value) (*login, error) {
	l := &login{cfg: ls.cfg, client: from}
	l.setIdentity(access.Client(""))
	l.tokenRefusal = ls.cfg.CheckAdminToken(entry(entry(auth, "parameters"), adminTokenParameter).Str())
	secret := entry(auth, "credentials").Str()
	switch scheme := entry(auth, "scheme").Str(); {
	case scheme == "basic" && ls.cfg.HasAccessControl():
		return ls.logInUser(ctx, l, auth)
	case scheme == "bearer" && strings.Contains(secret, "."):
		l.setIdentity(access.Client(secret))
		l.isBearer = true
	case scheme == "bearer":
		l.setIdentity(access.Program(secret))
		l.isBearer = true
	case scheme != "none" && scheme != "basic" && scheme != "":
		return nil, status.New(status.Unauthorized, "the scheme %.100q is not supported; use basic, bearer or none", scheme)
	}
	_, err := ls.cfg.Executor.Authenticate(ctx, l.identity)
	if fault.ClassOf(err) == fault.Unauthenticated && !l.isBearer && ls.cfg.HasAccessControl() {
		return nil, status.New(status.Unauthorized, "this server has access control; log in with a name and a password, or with a token")
	}
	if err != nil {
		return nil, err
	}
	return l, nil
}

// logInUser completes a login with a name and a password.
func (ls *logins) logInUser(ctx context.Context, l *login, auth value.Value) (*login, error) {
	if err := l.tokenRefusal; err != nil {
		return nil, status.New(status.Unauthorized, "%v Send the token of --security as the parameter %s of the login.", err, adminTokenParameter)
	}
	creds := access.Credentials{User: entry(auth, "principal").Str(), Password: entry(auth, "credentials").Str(), Host: l.client.host}
	if realm := entry(auth, "realm").Str(); realm != "" {
		n, err := strconv.ParseUint(realm, 0, 64)
		if err != nil {
			return nil, status.New(status.Unauthorized, "the realm %.100q is not the number of a namespace", realm)
		}
		creds.Namespace = graph.Namespace(n)
	}
	shared, isNew := ls.share(creds, nil)
	if !isNew {
		if l.adopt(ctx, shared) {
			return l, nil
		}
		shared, _ = ls.share(creds, shared)
	}
	defer close(shared.done)
	shared.err = context.Canceled // remains if Login panics
	if shared.tokens, shared.err = ls.cfg.Executor.Login(ctx, creds); shared.err != nil {
		return nil, shared.err
	}
	l.setTokens(shared.tokens, shared.began)
	return l, nil
}

// share returns the recent login with the same credentials, or else a new one that the caller must complete. It always returns a new one if
// the caller has already tried one.
//
// A new login replaces that of the account. So after one wrong guess, all further guesses pass the delays of failed logins.
func (ls *logins) share(creds access.Credentials, tried *sharedLogin) (_ *sharedLogin, isNew bool) {
	key := account{creds.Namespace, sha256.Sum256([]byte(creds.User)), creds.Host}
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if last := ls.recent[key]; tried == nil && last != nil && time.Since(last.began) < shareTime {
		if hash := sha256.Sum256([]byte(last.salt + creds.Password)); subtle.ConstantTimeCompare(hash[:], last.password[:]) == 1 {
			return last, false
		}
	}
	if ls.recent == nil || len(ls.recent) >= maxRecent {
		ls.recent = map[account]*sharedLogin{}
	}
	shared := &sharedLogin{salt: rand.Text(), began: time.Now(), done: make(chan struct{})}
	shared.password, ls.recent[key] = sha256.Sum256([]byte(shared.salt+creds.Password)), shared
	return shared, true
}

// adopt waits for another login, and takes its tokens. It reports whether they are valid: the password may have changed since.
func (l *login) adopt(ctx context.Context, other *sharedLogin) bool {
	select {
	case <-other.done:
	case <-ctx.Done():
		return false
	}
	if other.err != nil {
		return false
	}
	l.setTokens(other.tokens, other.began)
	sender, err := l.sender(ctx)
	if err == nil {
		_, err = l.cfg.Executor.Authenticate(ctx, sender)
	}
	return err == nil
}
