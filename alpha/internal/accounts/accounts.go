// Package accounts executes logins, and creates and drops namespaces. Package access checks passwords, tokens and permissions; this package
// makes the changes that they need, such as the creation of the user groot.
package accounts

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/gate"
	"dragg/alpha/internal/replica"
	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// Accounts executes logins, and manages namespaces and their user groot. It has no state of its own.
type Accounts struct {
	Replica *replica.Replica
	Gate    *gate.Gate
	// Execute executes a request with all permissions, as a part of a client's request that the Gate has admitted.
	Execute func(ctx context.Context, ns graph.Namespace, req *api.Request) (*api.Response, error)
}

// Login checks credentials and returns new tokens.
func (a *Accounts) Login(ctx context.Context, creds access.Credentials) (access.Tokens, error) {
	startTime := time.Now()
	t, err := a.login(ctx, creds)
	a.Gate.Metrics.Observe(gate.Login, startTime, err)
	a.Gate.Audit.RecordLogin(creds, err)
	return t, err
}

func (a *Accounts) login(ctx context.Context, creds access.Credentials) (t access.Tokens, err error) {
	if a.Replica.Shard.State().Access() != nil {
		release, err := a.Gate.Access.Admit(ctx, creds)
		if err != nil {
			return t, err
		}
		defer release()
	}
	err = a.Gate.WithSlot(func() error {
		newest, err := a.Replica.Now(ctx)
		if err != nil {
			return err
		}
		if creds.User == access.Root {
			created, err := a.EnsureRoot(ctx, creds.Namespace, newest)
			if err != nil {
				return err
			}
			if created {
				if newest, err = a.Replica.Now(ctx); err != nil {
					return err
				}
			}
		}
		t, err = a.Gate.Access.Login(ctx, creds, newest, a.rehash)
		return err
	})
	return t, err
}

// rehash implements access.Rehash. Its transaction starts at the snapshot in which the old hash was read. So it conflicts with
// a concurrent change of the password.
func (a *Accounts) rehash(ctx context.Context, ns graph.Namespace, uid graph.UID, ts graph.Timestamp, hash types.Value) error {
	_, err := a.Execute(ctx, ns, &api.Request{StartTs: uint64(ts), CommitNow: true, Mutations: []*api.Mutation{{
		SetNquads: fmt.Appendf(nil, "<%s> <%s> %q^^<xs:password> .", uid, schema.UserPassword, hash.Str()),
	}}})
	return err
}

// EnsureRoot creates the user groot and the group guardians if they are missing, which is the case in a new namespace and after all
// data was dropped. The password hash comes from Zero. created is also true if an existing groot got a new password.
func (a *Accounts) EnsureRoot(ctx context.Context, ns graph.Namespace, newest cluster.StartTimestamp) (created bool, err error) {
	if err := a.Replica.Shard.WaitTimestamp(ctx, newest.MaxCommitTs); err != nil {
		return false, err
	}
	state := a.Replica.Shard.State().Access()
	password, ok := access.RootPassword(state, ns)
	if !ok {
		return false, nil
	}
	exists, err := a.Gate.Access.Exists(ctx, ns, access.Root, newest)
	switch {
	case err != nil || exists && !access.ReplacesRoot(state, ns):
		return false, err
	case exists:
		return true, a.resetRoot(ctx, ns, password)
	}
	nquads := `uid(g) <dgraph.xid> "guardians" .
uid(g) <dgraph.type> "dgraph.type.Group" .
uid(u) <dgraph.xid> "groot" .
uid(u) <dgraph.type> "dgraph.type.User" .
uid(u) <dgraph.user.group> uid(g) .`
	if password != "" {
		nquads += fmt.Sprintf("\nuid(u) <dgraph.password> %q^^<xs:password> .", password)
	}
	_, err = a.Execute(ctx, ns, &api.Request{
		Query:     `{ u as var(func: eq(dgraph.xid, "groot")) g as var(func: eq(dgraph.xid, "guardians")) }`,
		Mutations: []*api.Mutation{{Cond: "@if(eq(len(u), 0))", SetNquads: []byte(nquads)}}, CommitNow: true,
	})
	if fault.ClassOf(err) == fault.Aborted { // another Alpha has created them at the same time
		err = nil
	}
	return true, err
}

// resetRoot gives the user groot the new password that an operator has set.
func (a *Accounts) resetRoot(ctx context.Context, ns graph.Namespace, hash string) error {
	_, err := a.Execute(ctx, ns, &api.Request{
		Query:     `{ u as var(func: eq(dgraph.xid, "groot")) }`,
		Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "uid(u) <dgraph.password> %q^^<xs:password> .", hash)}}, CommitNow: true,
	})
	if err != nil {
		return err
	}
	return a.Replica.Alterer.ChangeAccess(ctx, &pb.AccessChange{Root: &pb.AccessNamespace{Id: uint64(ns), RootPassword: hash}})
}

// errNoNamespaces is returned if access control is not enabled. Clients select a namespace by their login, so namespaces need
// access control.
var errNoNamespaces = fault.New(fault.Disabled, "namespaces: not enabled on this server; enable access control first")

// requireSuperadmin returns an error unless the sender may administer the cluster and access control is enabled.
func (a *Accounts) requireSuperadmin(ctx context.Context, identity access.Identity) error {
	user, err := a.Gate.Authenticate(ctx, identity)
	if err != nil {
		return err
	}
	if !a.Replica.Shard.State().Access().GetEnabled() {
		return errNoNamespaces
	}
	return user.RequireSuperadmin()
}

// CreateNamespace creates a namespace. password is the first password of its user groot; if it is empty, the cluster's default
// applies.
func (a *Accounts) CreateNamespace(ctx context.Context, identity access.Identity, password string) (ns graph.Namespace, err error) {
	if err := a.Gate.Audit.Check(); err != nil {
		return 0, err
	}
	defer func() { a.Gate.Audit.RecordAction(identity, "create namespace", fmt.Sprint(uint64(ns)), err) }()
	if err := a.requireSuperadmin(ctx, identity); err != nil {
		return 0, err
	}
	hash := ""
	if password != "" {
		v, err := types.HashPassword(types.OfString(password))
		if err != nil {
			return 0, fault.Wrap(fault.Invalid, err)
		}
		hash = v.Str()
	}
	return a.Replica.Alterer.CreateNamespace(ctx, hash)
}

// DropNamespace deletes a namespace with its data. It returns false if the namespace did not exist.
func (a *Accounts) DropNamespace(ctx context.Context, identity access.Identity, ns graph.Namespace) (existed bool, err error) {
	if err := a.Gate.Audit.Check(); err != nil {
		return false, err
	}
	defer func() { a.Gate.Audit.RecordAction(identity, "drop namespace", fmt.Sprint(uint64(ns)), err) }()
	all, err := a.Namespaces(ctx, identity)
	if err != nil || !slices.Contains(all, ns) {
		return false, err
	}
	if ns == 0 {
		return true, fault.New(fault.Invalid, "namespace [0] cannot be deleted")
	}
	return true, a.Replica.Alterer.ChangeAccess(ctx, &pb.AccessChange{DropNamespace: uint64(ns)})
}

// Namespaces returns the namespaces of the cluster in ascending order.
func (a *Accounts) Namespaces(ctx context.Context, identity access.Identity) (all []graph.Namespace, err error) {
	if err := a.requireSuperadmin(ctx, identity); err != nil {
		return nil, err
	}
	for _, n := range a.Replica.Shard.State().Access().Namespaces {
		all = append(all, graph.Namespace(n.Id))
	}
	return all, nil
}
