package access

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/tokens"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// Config has the dependencies of a Control.
type Config struct {
	// State returns the state of access control that the replica has applied, or nil if it was never enabled.
	State func() *pb.Access
	// WaitTimestamp waits until the replica has applied every decision up to a timestamp.
	WaitTimestamp func(ctx context.Context, ts graph.Timestamp) error
	// CatchUp waits until the replica has applied every change that was acknowledged before the call.
	CatchUp func(ctx context.Context) error
	// Reader returns a reader of snapshots with every commit up to a timestamp.
	Reader func(maxCommitTs graph.Timestamp) task.Runner
	// TokenLifetime is the time for which an access token is valid.
	TokenLifetime time.Duration
}

// Control authenticates requests. It is safe for concurrent use.
type Control struct {
	cfg    Config
	open   *User
	delays delays
	logins *loginLimiter

	mu       sync.Mutex
	accounts map[accountKey]cachedAccount // guarded by mu
}

type accountKey struct {
	namespace graph.Namespace
	name      string
	isProgram bool // the account is that of a program's token, not of a user
}

// cachedAccount is an account as of a timestamp. Its account is nil if the user did not exist.
type cachedAccount struct {
	*account
	at graph.Timestamp
}

// maxAccounts is the maximum number of accounts in memory.
const maxAccounts = 10_000

// New returns a Control.
func New(c Config) *Control {
	return &Control{
		cfg: c, open: openUser(), delays: delays{failures: map[attempt]failures{}}, accounts: map[accountKey]cachedAccount{},
		logins: newLoginLimiter(max(runtime.GOMAXPROCS(0)/2, 1)), // half of the processors, so that the others serve requests
	}
}

// Session is the sender of a request, after Begin has checked the token. The user of the token may have been deleted since the
// login.
type Session struct {
	identity Identity
	claims   *tokens.Claims // content of the user's token; nil if there is none
}

// Sender returns the sender of the request.
func (s Session) Sender() Identity { return s.identity }

var errNoToken = fault.New(fault.Unauthenticated, "no accessJwt available")

// Begin checks the token of a request. It reads no data, so it can run before the rest of the request is parsed.
func (c *Control) Begin(ctx context.Context, identity Identity) (Session, error) {
	s, err := c.begin(identity)
	if !errors.Is(err, tokens.ErrUnknownKey) {
		return s, err
	}
	if err := c.cfg.CatchUp(ctx); err != nil {
		return s, err
	}
	return c.begin(identity)
}

func (c *Control) begin(identity Identity) (Session, error) {
	s := Session{identity: identity}
	switch state := c.cfg.State(); {
	case identity.kind == system:
		return s, nil
	case identity.kind != client && identity.kind != program:
		return s, errNoToken
	case !state.GetEnabled():
		return s, identity.loginErr
	case identity.kind == program:
		_, err := tokens.ProgramOf(state, identity.token, time.Now())
		return s, err
	case identity.token == "":
		return s, errNoToken
	default:
		var err error
		s.claims, err = tokens.Parse(state.Keys, identity.token, tokens.UseAccess, time.Now())
		return s, err
	}
}

// IsSystem reports whether the node itself makes the request.
func (s Session) IsSystem() bool { return s.identity.kind == system }

// User returns the user of a request that began at the given timestamp. It takes into account every change of users and
// permissions that was acknowledged before.
func (c *Control) User(ctx context.Context, s Session, start cluster.StartTimestamp) (*User, error) {
	if c.cfg.State() == nil {
		return nil, nil // a nil user may do everything
	}
	if s.identity.kind == system {
		return systemUser(s.identity.namespace), nil
	}
	if err := c.cfg.WaitTimestamp(ctx, start.MaxCommitTs); err != nil {
		return nil, err
	}
	state := c.cfg.State()
	if !state.Enabled {
		return c.open, nil
	}
	if s.identity.kind == program {
		return c.program(ctx, state, s.identity.token, start)
	}
	if s.claims == nil { // access control was enabled after Begin, which therefore did not read the token
		var err error
		if s, err = c.begin(s.identity); err != nil {
			return nil, err
		}
	}
	a, err := c.accountOf(ctx, state, s.claims, start)
	if err != nil {
		return nil, err
	}
	if !s.identity.selects || s.identity.namespace == a.user.Namespace {
		return a.user, nil
	}
	if err := a.user.RequireSuperadmin(); err != nil {
		return nil, err
	}
	if !hasNamespace(state, uint64(s.identity.namespace)) {
		return nil, fault.New(fault.NotFound, "namespace %d does not exist", s.identity.namespace)
	}
	return newUser(User{Name: a.user.Name, Namespace: s.identity.namespace, Groups: a.user.Groups, Limits: a.user.Limits}, nil), nil
}

// accountOf returns the account of a token's user. It returns an error if the token was revoked, or the user or password has
// changed since the login.
func (c *Control) accountOf(ctx context.Context, state *pb.Access, t *tokens.Claims, start cluster.StartTimestamp) (*account, error) {
	if !hasNamespace(state, t.Namespace) {
		return nil, tokens.Error("the namespace of the token does not exist")
	}
	if tokens.IsRevoked(state, t) {
		return nil, tokens.ErrRevoked
	}
	a, err := c.account(ctx, state, accountKey{graph.Namespace(t.Namespace), t.User, false}, start)
	switch {
	case err != nil:
		return nil, err
	case a == nil:
		return nil, tokens.Error("the user of the token does not exist")
	case a.user.passwordDigest != t.Password:
		return nil, tokens.Error("the password has changed since the login")
	}
	return a, nil
}

func hasNamespace(state *pb.Access, ns uint64) bool {
	return slices.ContainsFunc(state.Namespaces, func(n *pb.AccessNamespace) bool { return n.Id == ns })
}

// account returns the account called key.name, or nil if it does not exist. It reads the account again if it may have changed.
func (c *Control) account(ctx context.Context, state *pb.Access, key accountKey, start cluster.StartTimestamp) (*account, error) {
	return c.cached(ctx, state, key, start, func(l *loader) (*account, error) { return l.load(key.name) })
}

// cached returns the account for a key. It calls load if the account is not in memory or may have changed.
func (c *Control) cached(
	ctx context.Context, state *pb.Access, key accountKey, start cluster.StartTimestamp, load func(l *loader) (*account, error),
) (*account, error) {
	c.mu.Lock()
	entry, ok := c.accounts[key]
	c.mu.Unlock()
	if ok && uint64(entry.at) >= state.ChangedTs {
		return entry.account, nil
	}
	l := &loader{ctx: ctx, runner: c.cfg.Reader(start.MaxCommitTs), readTs: start.Ts, ns: key.namespace, state: state}
	a, err := load(l)
	if err != nil {
		return nil, fault.New(fault.Unavailable, "reading the permissions of the user: %w", err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.accounts) >= maxAccounts {
		clear(c.accounts)
	}
	if start.Ts > c.accounts[key].at {
		c.accounts[key] = cachedAccount{a, start.Ts}
	}
	return a, nil
}

// CheckWrite returns an error if a change would damage access control. Guardians may not delete or rename the user groot and
// the group guardians, remove groot from this group, or set permissions that do not exist. Other users may not change which graph
// nodes are users, groups and permissions.
func (c *Control) CheckWrite(ctx context.Context, u *User, start cluster.StartTimestamp, steps [][]graph.Edge) error {
	switch {
	case u == nil || u.isGuardian && u.Name == "":
		return nil
	case !u.isGuardian:
		return c.checkTypes(ctx, u, start, steps)
	case !touchesUsers(steps):
		return nil
	}
	if err := checkPermissions(steps); err != nil {
		return err
	}
	root, err := c.account(ctx, c.cfg.State(), accountKey{u.Namespace, Root, false}, start)
	if err != nil || root == nil || !root.user.isGuardian {
		return err
	}
	return checkReserved(root.user, steps)
}

// checkTypes returns an error if a change adds the type of users, groups or permissions to a graph node, or removes such a
// type.
func (c *Control) checkTypes(ctx context.Context, u *User, start cluster.StartTimestamp, steps [][]graph.Edge) error {
	denied := fault.New(fault.Denied, "unauthorized to mutate following predicates: %s", schema.TypePredicate)
	var changed []graph.UID
	for _, step := range steps {
		for i := range step {
			switch e := &step[i]; {
			case e.Predicate.Name != schema.TypePredicate:
			case e.Op != graph.DeleteAll && schema.IsAccessControl(e.Value.Text()):
				return denied
			case e.Op == graph.DeleteAll:
				changed = append(changed, e.Subject)
			}
		}
	}
	if len(changed) == 0 {
		return nil
	}
	slices.Sort(changed)
	res, err := c.cfg.Reader(start.MaxCommitTs).Run(ctx, start.Ts, []task.Task{{
		Kind: task.Values, Predicate: graph.Predicate{Namespace: u.Namespace, Name: schema.TypePredicate}, Frontier: slices.Compact(changed),
	}})
	if err != nil {
		return err
	}
	if slices.ContainsFunc(res[0].Values, func(v types.Value) bool { return schema.IsAccessControl(v.Text()) }) {
		return denied
	}
	return nil
}

// RootPassword returns the password hash with which the user groot is created if it is missing. ok is false if the namespace
// does not exist.
func RootPassword(state *pb.Access, ns graph.Namespace) (hash string, ok bool) {
	for _, n := range state.GetNamespaces() {
		if n.Id == uint64(ns) {
			return n.RootPassword, true
		}
	}
	return "", false
}

// ReplacesRoot reports whether the next login as groot must change the user's password to RootPassword, even if the user
// exists.
func ReplacesRoot(state *pb.Access, ns graph.Namespace) bool {
	return slices.ContainsFunc(state.GetNamespaces(), func(n *pb.AccessNamespace) bool { return n.Id == uint64(ns) && n.Replace })
}

// PasswordHash returns the stored hash of a user's password, or "" if there is none.
func (c *Control) PasswordHash(ctx context.Context, ns graph.Namespace, name string, start cluster.StartTimestamp) (string, error) {
	if err := c.cfg.WaitTimestamp(ctx, start.MaxCommitTs); err != nil {
		return "", err
	}
	a, err := c.account(ctx, c.cfg.State(), accountKey{ns, name, false}, start)
	if err != nil || a == nil {
		return "", err
	}
	return a.password.Str(), nil
}

// Exists reports whether a user or group exists.
func (c *Control) Exists(ctx context.Context, ns graph.Namespace, name string, start cluster.StartTimestamp) (bool, error) {
	if a, err := c.account(ctx, c.cfg.State(), accountKey{ns, name, false}, start); err != nil || a != nil {
		return a != nil, err
	}
	l := &loader{ctx: ctx, runner: c.cfg.Reader(start.MaxCommitTs), readTs: start.Ts, ns: ns}
	uids, err := l.find(name)
	return len(uids) > 0, err
}
