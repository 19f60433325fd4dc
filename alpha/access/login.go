package access

import (
	"context"
	"net/netip"
	"sync"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/internal/tokens"
)

// Credentials are the content of a login request: a name with a password, or a refresh token.
type Credentials struct {
	User, Password string
	Namespace      graph.Namespace
	RefreshToken   string
	Host           string // address of the client
}

// errLogin is the result of every failed login, so that it does not reveal which users exist.
var errLogin = fault.New(fault.Unauthenticated, "invalid username or password")

// noPassword is the hash that is checked for unknown users. A login then takes the same time, so that the time does not reveal
// which users exist.
const noPassword = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"

func (c *Credentials) attempt() attempt { return attempt{c.Namespace, c.User, c.network()} }

// network returns the host, or the first 64 bits of its IPv6 address, because a client can usually choose the others.
func (c *Credentials) network() string {
	ip, err := netip.ParseAddr(c.Host)
	if err != nil || ip.Unmap().Is4() {
		return c.Host
	}
	return netip.PrefixFrom(ip, 64).Masked().String()
}

// maxLoginName is the maximum length of a user's name in a login. Names of failed logins stay in memory.
const maxLoginName = 1 << 10

// Admit waits until the credentials may be checked. It waits longer if the last logins as this user from this host have failed.
// The caller must call release after Login.
func (c *Control) Admit(ctx context.Context, creds Credentials) (release func(), err error) {
	if creds.RefreshToken != "" {
		return func() {}, nil
	}
	if len(creds.User) > maxLoginName {
		return nil, errLogin
	}
	// A login counts as failed until it succeeds. It first waits for its turn, so that few logins count as failed at the same
	// time, and correct ones are not refused.
	release, err = c.logins.acquire(ctx, creds.network())
	if err != nil {
		return nil, err
	}
	d, err := c.delays.begin(creds.attempt(), time.Now())
	if err == nil && d == 0 {
		return release, nil
	}
	release()
	if err != nil {
		return nil, err
	}
	err = sleep.For(ctx, d)
	c.delays.endWait(creds.attempt())
	if err != nil {
		return nil, err
	}
	return c.logins.acquire(ctx, creds.network())
}

// Rehash stores a new hash of an unchanged password. It fails if the password has changed since the given timestamp.
type Rehash func(ctx context.Context, ns graph.Namespace, uid graph.UID, at graph.Timestamp, hash types.Value) error

// Login checks credentials and returns new tokens. If the stored password hash has an outdated format, Login replaces it by
// calling rehash.
func (c *Control) Login(ctx context.Context, creds Credentials, start cluster.StartTimestamp, rehash Rehash) (t Tokens, err error) {
	if err := c.cfg.WaitTimestamp(ctx, start.MaxCommitTs); err != nil {
		return t, err
	}
	state, now := c.cfg.State(), time.Now()
	if !state.GetEnabled() {
		return t, fault.New(fault.Disabled, "access control: not enabled on this server")
	}
	if creds.RefreshToken != "" {
		old, err := tokens.Parse(state.Keys, creds.RefreshToken, tokens.UseRefresh, now)
		if err != nil {
			return t, errLogin
		}
		a, err := c.accountOf(ctx, state, old, start)
		if fault.ClassOf(err) == fault.Unauthenticated {
			return t, errLogin
		}
		if err != nil {
			return t, err
		}
		return issueTokens(state.Keys, a.user, start.Ts, now, c.cfg.TokenLifetime)
	}
	var a *account
	if hasNamespace(state, uint64(creds.Namespace)) {
		if a, err = c.account(ctx, state, accountKey{creds.Namespace, creds.User, false}, start); err != nil {
			return t, err
		}
	}
	stored := types.OfPassword(noPassword)
	if a != nil {
		stored = a.password
	}
	if !types.CheckPassword(stored, creds.Password) || a == nil {
		return t, errLogin
	}
	c.delays.succeeded(creds.attempt())
	u := a.user
	if types.IsOutdatedHash(stored) {
		hash, err := types.HashPassword(types.OfString(creds.Password))
		if err == nil && rehash(ctx, creds.Namespace, u.uid, start.Ts, hash) == nil { // if this fails, a later login replaces the hash
			renewed := *u
			renewed.passwordDigest = digestOf(hash)
			u = &renewed
		}
	}
	return issueTokens(state.Keys, u, start.Ts, now, c.cfg.TokenLifetime)
}

// attempt identifies the logins as one user from one host.
type attempt struct {
	namespace  graph.Namespace
	user, host string // host is the result of Credentials.network
}

// failures describes the failed logins since the last successful one.
type failures struct {
	count     int
	last      time.Time
	isWaiting bool // a login is waiting for the end of its delay
}

// delays slows down logins after repeated failures. A delay applies only to one user and one host. So an attacker cannot lock
// out a user, who logs in from another host.
type delays struct {
	mu       sync.Mutex
	failures map[attempt]failures // guarded by mu
	sleeping int                  // logins that wait for the end of their delay; guarded by mu
}

const (
	freeFailures = 5 // number of failures before logins are delayed
	maxDelay     = time.Minute
	forgetAfter  = 15 * time.Minute // time since the last failure after which the failures are forgotten
	maxAttempts  = 10_000           // maximum length of delays.failures
	maxSleeping  = 1000             // maximum of delays.sleeping
)

// begin counts a login as failed until succeeded is called. It returns the time to wait before the login is checked; after this
// time, endWait must be called. Only one login as the same user from the same host can wait, because each needs memory.
func (d *delays) begin(a attempt, now time.Time) (time.Duration, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f, ok := d.failures[a]
	if !ok && len(d.failures) >= maxAttempts {
		d.forgetOldest()
	}
	if now.Sub(f.last) > forgetAfter {
		f.count = 0
	}
	wait := time.Duration(0)
	if f.count >= freeFailures {
		wait = min(time.Second<<min(f.count-freeFailures, 6), maxDelay)
	}
	if wait > 0 && (f.isWaiting || d.sleeping >= maxSleeping) {
		return 0, fault.New(fault.Exhausted, "too many failed logins; try again in %v", wait)
	}
	d.failures[a] = failures{f.count + 1, now, wait > 0}
	if wait > 0 {
		d.sleeping++
	}
	return wait, nil
}

// forgetOldest deletes the failures of the user and host whose last one is the oldest. So a client's failures as one user are kept
// until logins as maxAttempts other users have failed. The caller holds mu.
func (d *delays) forgetOldest() {
	var oldest attempt
	var last time.Time
	for a, f := range d.failures {
		if last.IsZero() || f.last.Before(last) {
			oldest, last = a, f.last
		}
	}
	delete(d.failures, oldest)
}

// endWait records that a login has waited for the end of its delay.
func (d *delays) endWait(a attempt) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.sleeping--
	if f, ok := d.failures[a]; ok {
		f.isWaiting = false
		d.failures[a] = f
	}
}

func (d *delays) succeeded(a attempt) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.failures, a)
}
