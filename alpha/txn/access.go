package txn

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// Authenticate returns the user of a request that is not part of a transaction. It returns nil if access control was never
// enabled.
func (e *Executor) Authenticate(ctx context.Context, identity access.Identity) (user *access.User, err error) {
	err = e.withSlot(func() error {
		user, err = e.authenticate(ctx, identity)
		return err
	})
	noteRefusal(e, identity, err)
	return user, err
}

// CheckToken returns an error if the access token of a request is missing or invalid. It reads no data.
func (e *Executor) CheckToken(ctx context.Context, identity access.Identity) error {
	_, err := e.access.Begin(ctx, identity)
	noteRefusal(e, identity, err)
	return err
}

// noteRefusal counts and records a request whose sender has no valid credentials.
func noteRefusal(e *Executor, identity access.Identity, err error) {
	if audit.IsRefusal(err) {
		e.instruments.observe(kindAuthenticate, time.Time{}, err)
		e.audit.recordRequest(identity, "authenticate", nil, err)
	}
}

// authenticate is like Authenticate, for a request that was already admitted by AcquireSlot.
func (e *Executor) authenticate(ctx context.Context, identity access.Identity) (*access.User, error) {
	session, err := e.access.Begin(ctx, identity)
	if err != nil || e.shard.State().Access() == nil {
		return nil, err
	}
	newest, err := e.now(ctx)
	if err != nil {
		return nil, err
	}
	return e.access.User(ctx, session, newest)
}

func (e *Executor) now(ctx context.Context) (cluster.StartTimestamp, error) {
	newest, err := e.timestamps.Next(ctx)
	if err != nil {
		return newest, fmt.Errorf("allocating a timestamp: %w", err)
	}
	return newest, nil
}

// Login checks credentials and returns new tokens.
func (e *Executor) Login(ctx context.Context, creds access.Credentials) (access.Tokens, error) {
	startTime := time.Now()
	t, err := e.login(ctx, creds)
	e.instruments.observe(kindLogin, startTime, err)
	event := audit.Event{Namespace: uint64(creds.Namespace), User: creds.User, By: "password", From: creds.Host, What: "login"}
	if creds.RefreshToken != "" {
		event.By = "refresh token"
	}
	e.audit.log.Note(event, err)
	return t, err
}

func (e *Executor) login(ctx context.Context, creds access.Credentials) (t access.Tokens, err error) {
	if e.shard.State().Access() != nil {
		release, err := e.access.Admit(ctx, creds)
		if err != nil {
			return t, err
		}
		defer release()
	}
	err = e.withSlot(func() error {
		newest, err := e.now(ctx)
		if err != nil {
			return err
		}
		if creds.User == access.Root {
			created, err := e.ensureRoot(ctx, creds.Namespace, newest)
			if err != nil {
				return err
			}
			if created {
				if newest, err = e.now(ctx); err != nil {
					return err
				}
			}
		}
		t, err = e.access.Login(ctx, creds, newest, e.rehash)
		return err
	})
	return t, err
}

// rehash implements access.Rehash. Its transaction starts at the snapshot in which the old hash was read. So it conflicts with
// a concurrent change of the password.
func (e *Executor) rehash(ctx context.Context, ns graph.Namespace, uid graph.UID, ts graph.Timestamp, hash types.Value) error {
	_, err := e.executeAdmitted(ctx, ns, &api.Request{StartTs: uint64(ts), CommitNow: true, Mutations: []*api.Mutation{{
		SetNquads: fmt.Appendf(nil, "<%s> <%s> %q^^<xs:password> .", uid, schema.UserPassword, hash.Str()),
	}}})
	return err
}

// executeAdmitted executes a request that the node itself makes, as a part of a client's request that was already admitted by
// AcquireSlot.
func (e *Executor) executeAdmitted(ctx context.Context, ns graph.Namespace, req *api.Request) (*api.Response, error) {
	session, err := e.access.Begin(ctx, access.System(ns))
	if err != nil {
		return nil, err
	}
	return e.doAdmitted(ctx, req, Options{session: session}, time.Now())
}

// ensureRoot creates the user groot and the group guardians if they are missing, which is the case in a new namespace and after all
// data was dropped. The password hash comes from Zero. created is also true if an existing groot got a new password.
func (e *Executor) ensureRoot(ctx context.Context, ns graph.Namespace, newest cluster.StartTimestamp) (created bool, err error) {
	if err := e.shard.WaitTimestamp(ctx, newest.MaxCommitTs); err != nil {
		return false, err
	}
	state := e.shard.State().Access()
	password, ok := access.RootPassword(state, ns)
	if !ok {
		return false, nil
	}
	exists, err := e.access.Exists(ctx, ns, access.Root, newest)
	switch {
	case err != nil || exists && !access.ReplacesRoot(state, ns):
		return false, err
	case exists:
		return true, e.resetRoot(ctx, ns, password)
	}
	nquads := `uid(g) <dgraph.xid> "guardians" .
uid(g) <dgraph.type> "dgraph.type.Group" .
uid(u) <dgraph.xid> "groot" .
uid(u) <dgraph.type> "dgraph.type.User" .
uid(u) <dgraph.user.group> uid(g) .`
	if password != "" {
		nquads += fmt.Sprintf("\nuid(u) <dgraph.password> %q^^<xs:password> .", password)
	}
	_, err = e.executeAdmitted(ctx, ns, &api.Request{
		Query:     `{ u as var(func: eq(dgraph.xid, "groot")) g as var(func: eq(dgraph.xid, "guardians")) }`,
		Mutations: []*api.Mutation{{Cond: "@if(eq(len(u), 0))", SetNquads: []byte(nquads)}}, CommitNow: true,
	})
	if fault.ClassOf(err) == fault.Aborted { // another Alpha has created them at the same time
		err = nil
	}
	return true, err
}

// resetRoot gives the user groot the new password that an operator has set.
func (e *Executor) resetRoot(ctx context.Context, ns graph.Namespace, hash string) error {
	_, err := e.executeAdmitted(ctx, ns, &api.Request{
		Query:     `{ u as var(func: eq(dgraph.xid, "groot")) }`,
		Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "uid(u) <dgraph.password> %q^^<xs:password> .", hash)}}, CommitNow: true,
	})
	if err != nil {
		return err
	}
	return e.alterer.ChangeAccess(ctx, &pb.AccessChange{Root: &pb.AccessNamespace{Id: uint64(ns), RootPassword: hash}})
}

// alter checks the user's permissions for a schema change or drop, and executes it.
func (e *Executor) alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	user, err := e.authenticate(ctx, identity)
	if err != nil {
		return err
	}
	// The client may just have changed the schema through another Alpha, or removed the last other site.
	if op.Schema != "" || e.shard.State().Site() != nil {
		if err := e.CatchUp(ctx); err != nil {
			return err
		}
	}
	target := alter.Target{}
	if user != nil {
		target.Namespace = user.Namespace
		if err := e.checkAlter(user, op); err != nil {
			return err
		}
	}
	if target.Namespace == 0 {
		if err := checkSiteAlter(e.shard.State(), op); err != nil {
			return err
		}
	}
	drops := op.DropAll || op.DropOp == api.Operation_ALL || op.DropOp == api.Operation_DATA
	if e.shard.State().Access() == nil || !drops {
		err := e.alterer.Alter(ctx, target, op)
		if err != nil && mayRevealValues(user, op.Schema) && fault.ClassOf(err) != fault.Unavailable {
			e.lg.Info("schema change refused", "user", user.Name, "err", err)
			return fault.New(fault.Invalid, "schema change refused; ask a guardian to repeat it, because the reason may contain hidden values")
		}
		return err
	}
	newest, err := e.now(ctx)
	if err != nil {
		return err
	}
	if target.RootPassword, err = e.access.PasswordHash(ctx, target.Namespace, access.Root, newest); err != nil {
		return err
	}
	if err := e.alterer.Alter(ctx, target, op); err != nil {
		return err
	}
	if newest, err = e.now(ctx); err != nil {
		return err
	}
	_, err = e.ensureRoot(ctx, target.Namespace, newest)
	return err
}

// mayRevealValues reports whether the outcome of a schema change may contain stored values that the user may not read.
func mayRevealValues(user *access.User, text string) bool {
	if user.HasNodeRules() {
		return true
	}
	update, err := schema.Parse(text)
	return err == nil && slices.ContainsFunc(update.Predicates, func(p *schema.Predicate) bool { return !user.MayRead(p.Name.Name) })
}

// PreviewAlter returns the effect of schema text, without changing anything. The user needs the same permissions as for the change.
func PreviewAlter(ctx context.Context, e *Executor, identity access.Identity, text string) (p *alter.Preview, err error) {
	err = e.withSlot(func() error {
		user, err := e.authenticate(ctx, identity)
		if err != nil {
			return err
		}
		ns := graph.Namespace(0)
		if user != nil {
			ns = user.Namespace
			if err := e.checkAlter(user, &api.Operation{Schema: text}); err != nil {
				return err
			}
		}
		if mayRevealValues(user, text) {
			return fault.New(fault.Denied,
				"the preview may contain values that you are not allowed to read; ask a guardian to request it")
		}
		if err := e.CatchUp(ctx); err != nil {
			return err
		}
		p, err = e.alterer.Preview(ctx, ns, text)
		return fault.Wrap(fault.Invalid, err)
	})
	noteRefusal(e, identity, err)
	return p, err
}

// checkAlter returns an error if the user may not execute an operation.
func (e *Executor) checkAlter(user *access.User, op *api.Operation) error {
	all := op.DropAll || op.DropOp == api.Operation_ALL
	now := e.shard.State().Schema().In(&schema.View{Namespace: user.Namespace})
	switch {
	case all || op.DropOp == api.Operation_DATA:
		if !user.IsGuardian() {
			return fault.New(fault.Denied, "only guardians are allowed to drop all data, but the current user is %s", user.Name)
		}
		if all {
			return user.RequireSuperadmin()
		}
		return nil
	case user.IsGuardian():
		return nil
	case op.DropAttr != "":
		return user.CheckAlter([]string{op.DropAttr})
	case op.DropOp == api.Operation_ATTR:
		return user.CheckAlter([]string{op.DropValue})
	case op.DropOp == api.Operation_TYPE:
		return user.CheckAlter(now.FieldsOf(op.DropValue))
	default:
		update, err := schema.Parse(op.Schema)
		if err != nil {
			return err
		}
		var names []string
		for _, p := range update.Predicates {
			names = append(names, p.Name.Name)
		}
		for _, t := range update.Types {
			names = append(append(names, t.Fields...), now.FieldsOf(t.Name)...)
		}
		return user.CheckAlter(names)
	}
}

// errNoNamespaces is returned if access control is not enabled. Clients select a namespace by their login, so namespaces need
// access control.
var errNoNamespaces = fault.New(fault.Disabled, "namespaces: not enabled on this server; enable access control first")

// requireSuperadmin returns an error unless the sender may administer the cluster and access control is enabled.
func (e *Executor) requireSuperadmin(ctx context.Context, identity access.Identity) error {
	user, err := e.Authenticate(ctx, identity)
	if err != nil {
		return err
	}
	if !e.shard.State().Access().GetEnabled() {
		return errNoNamespaces
	}
	return user.RequireSuperadmin()
}

// CreateNamespace creates a namespace. password is the first password of its user groot; if it is empty, the cluster's default
// applies.
func (e *Executor) CreateNamespace(ctx context.Context, identity access.Identity, password string) (ns graph.Namespace, err error) {
	if err := e.audit.check(); err != nil {
		return 0, err
	}
	defer func() { e.audit.recordAction(identity, "create namespace", fmt.Sprint(uint64(ns)), err) }()
	if err := e.requireSuperadmin(ctx, identity); err != nil {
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
	return e.alterer.CreateNamespace(ctx, hash)
}

// DropNamespace deletes a namespace with its data. It returns false if the namespace did not exist.
func (e *Executor) DropNamespace(ctx context.Context, identity access.Identity, ns graph.Namespace) (existed bool, err error) {
	if err := e.audit.check(); err != nil {
		return false, err
	}
	defer func() { e.audit.recordAction(identity, "drop namespace", fmt.Sprint(uint64(ns)), err) }()
	all, err := e.Namespaces(ctx, identity)
	if err != nil || !slices.Contains(all, ns) {
		return false, err
	}
	if ns == 0 {
		return true, fault.New(fault.Invalid, "namespace [0] cannot be deleted")
	}
	return true, e.alterer.ChangeAccess(ctx, &pb.AccessChange{DropNamespace: uint64(ns)})
}

// Namespaces returns the namespaces of the cluster in ascending order.
func (e *Executor) Namespaces(ctx context.Context, identity access.Identity) (all []graph.Namespace, err error) {
	if err := e.requireSuperadmin(ctx, identity); err != nil {
		return nil, err
	}
	for _, n := range e.shard.State().Access().Namespaces {
		all = append(all, graph.Namespace(n.Id))
	}
	return all, nil
}

// AlterGraphQL replaces the GraphQL schema of the sender's namespace. build returns the change for the current definitions.
func AlterGraphQL(
	ctx context.Context, e *Executor, identity access.Identity, build func(graph.Namespace, schema.Snapshot) (schema.Update, error),
) error {
	err := e.withSlot(func() error {
		user, err := e.authenticate(ctx, identity)
		if err != nil {
			return err
		}
		ns := graph.Namespace(0)
		if user != nil {
			ns = user.Namespace
			if err := user.RequireGuardian(); err != nil {
				return err
			}
		}
		update, err := build(ns, e.shard.State().Schema())
		if err != nil {
			return err
		}
		if err := e.alterer.AlterGraphQL(ctx, update); err != nil {
			return err
		}
		showGraphQL(ctx, e, ns, update.GraphQL.GraphQLText())
		return nil
	})
	noteRefusal(e, identity, err)
	return fault.Wrap(fault.Invalid, err)
}

// showGraphQL writes the text of the GraphQL schema to a graph node, where clients of the query language look for it. The schema
// does not need this graph node, so a failure is only logged.
func showGraphQL(ctx context.Context, e *Executor, ns graph.Namespace, text string) {
	set := func(predicate, value string) *api.NQuad {
		return &api.NQuad{Subject: "uid(s)", Predicate: predicate, ObjectValue: &api.Value{Val: &api.Value_StrVal{StrVal: value}}}
	}
	_, err := e.executeAdmitted(ctx, ns, &api.Request{
		Query: `{ s as var(func: eq(dgraph.graphql.xid, "dgraph.graphql.schema")) }`, CommitNow: true,
		Mutations: []*api.Mutation{{Set: []*api.NQuad{
			set("dgraph.type", "dgraph.graphql"), set("dgraph.graphql.xid", "dgraph.graphql.schema"), set("dgraph.graphql.schema", text),
		}}},
	})
	if err != nil {
		e.lg.Warn("showing the GraphQL schema failed", "err", err)
	}
}
