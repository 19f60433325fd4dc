// Package schemachange serves the requests of clients that change the schema or drop data. It admits and authorizes them; package alter
// plans and executes them.
package schemachange

import (
	"context"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/internal/accounts"
	"dragg/alpha/internal/gate"
	"dragg/alpha/internal/replica"
	"dragg/alpha/shard"
	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/schema"
)

// Changer checks the permissions for schema changes and drops, and executes them. It has no state of its own.
type Changer struct {
	Replica   *replica.Replica
	Staleness *replica.Staleness
	Gate      *gate.Gate
	// Accounts creates the user groot again after a drop of all data.
	Accounts *accounts.Accounts
	// Auditor records the calls of Edit. The callers of the other methods record them.
	Auditor admin.Auditor
}

// Alter changes the schema or drops data. Unless op.RunInBackground is set, it waits for the index builds.
func (s *Changer) Alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	startTime := time.Now()
	err := s.Gate.CheckDraining(identity)
	if err == nil {
		err = s.Gate.WithSlot(func() error { return fault.Wrap(fault.Invalid, s.alter(ctx, identity, op)) })
	}
	s.Gate.Metrics.Observe(gate.Alter, startTime, err) // the caller adds the change to the audit log
	return err
}

// alter checks the user's permissions for a schema change or drop, and executes it.
func (s *Changer) alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	user, err := s.Gate.User(ctx, identity)
	if err != nil {
		return err
	}
	// The client may just have changed the schema through another Alpha, set a rule for graph nodes, or removed the last other site.
	if op.Schema != "" || user != nil || s.Replica.Shard.State().Site() != nil {
		if err := s.Staleness.CatchUp(ctx); err != nil {
			return err
		}
	}
	target := alter.Target{Namespace: namespaceOf(user)}
	op = withStoredName(op, s.Replica.Shard.State().Schema().In(&schema.View{Namespace: target.Namespace}))
	if user != nil {
		if err := s.checkAlter(user, op); err != nil {
			return err
		}
	}
	if target.Namespace == 0 {
		if err := checkSiteAlter(s.Replica.Shard.State(), op); err != nil {
			return err
		}
	}
	drops := op.DropAll || op.DropOp == api.Operation_ALL || op.DropOp == api.Operation_DATA
	if s.Replica.Shard.State().Access() == nil || !drops {
		err := s.Replica.Alterer.Alter(ctx, target, op)
		if err != nil && mayRevealValues(user, op.Schema) && fault.ClassOf(err) != fault.Unavailable {
			s.Replica.Logger.Info("schema change refused", "user", user.Name, "err", err)
			return errHiddenReason
		}
		return err
	}
	newest, err := s.Replica.Now(ctx)
	if err != nil {
		return err
	}
	if target.RootPassword, err = s.Gate.Access.PasswordHash(ctx, target.Namespace, access.Root, newest); err != nil {
		return err
	}
	if err := s.Replica.Alterer.Alter(ctx, target, op); err != nil {
		return err
	}
	if newest, err = s.Replica.Now(ctx); err != nil {
		return err
	}
	_, err = s.Accounts.EnsureRoot(ctx, target.Namespace, newest)
	return err
}

// withStoredName returns an operation in which the predicate or type to drop has its stored name.
func withStoredName(op *api.Operation, now schema.Snapshot) *api.Operation {
	if op.DropAttr == "" && op.DropValue == "" {
		return op
	}
	op = proto.CloneOf(op)
	op.DropAttr = storedname.Resolve(op.DropAttr)
	if _, isType := now.Type(op.DropValue); !isType || op.DropOp != api.Operation_TYPE { // a type can be called uid
		op.DropValue = storedname.Resolve(op.DropValue)
	}
	return op
}

// mayRevealValues reports whether the outcome of a schema change may contain stored values that the user may not read.
func mayRevealValues(user *access.User, text string) bool {
	if user.HasNodeRules() {
		return true
	}
	update, err := schema.Parse(text)
	isHidden := func(name string) bool { return !user.MayRead(name) }
	return err == nil && (slices.ContainsFunc(update.Predicates, func(p *schema.Predicate) bool { return isHidden(p.Name.Name) }) ||
		slices.ContainsFunc(update.Types, func(t *schema.Type) bool { return slices.ContainsFunc(slices.Concat(t.Unique...), isHidden) }))
}

// PreviewAlter returns the effect of schema text, without changing anything. The user needs the same permissions as for the change.
func (s *Changer) PreviewAlter(ctx context.Context, identity access.Identity, text string) (p *alter.Preview, err error) {
	err = s.Gate.WithSlot(func() error {
		user, err := s.Gate.User(ctx, identity)
		if err != nil {
			return err
		}
		ns := graph.Namespace(0)
		if user != nil {
			ns = user.Namespace
			if err := s.checkAlter(user, &api.Operation{Schema: text}); err != nil {
				return err
			}
		}
		if mayRevealValues(user, text) {
			return fault.New(fault.Denied,
				"the preview may contain values that you are not allowed to read; ask a guardian to request it")
		}
		if err := s.Staleness.CatchUp(ctx); err != nil {
			return err
		}
		p, err = s.Replica.Alterer.Preview(ctx, ns, text)
		return fault.Wrap(fault.Invalid, err)
	})
	s.Gate.NoteRefusal(identity, err)
	return p, err
}

// checkAlter returns an error if the user may not execute an operation.
func (s *Changer) checkAlter(user *access.User, op *api.Operation) error {
	all := op.DropAll || op.DropOp == api.Operation_ALL
	now := s.Replica.Shard.State().Schema().In(&schema.View{Namespace: user.Namespace})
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
	case op.DropOp == api.Operation_ATTR: // Alterer.Alter then ignores DropAttr
		return user.CheckAlter([]string{op.DropValue})
	case op.DropAttr != "":
		return user.CheckAlter([]string{op.DropAttr})
	case op.DropOp == api.Operation_TYPE:
		return user.CheckAlterWith(nil, now.FieldsOf(op.DropValue))
	default:
		update, err := schema.Parse(op.Schema)
		if err != nil {
			return err
		}
		return user.CheckAlterWith(namesIn(update, schema.Snapshot{}), namesIn(update, now))
	}
}

// AlterGraphQL replaces the GraphQL schema of the sender's namespace. build returns the change for the current definitions.
func (s *Changer) AlterGraphQL(
	ctx context.Context, identity access.Identity, build func(graph.Namespace, schema.Snapshot) (schema.Update, error),
) error {
	err := s.Gate.WithSlot(func() error {
		user, err := s.Gate.User(ctx, identity)
		if err != nil {
			return err
		}
		ns := graph.Namespace(0)
		if user != nil {
			ns = user.Namespace
			if err := user.RequireGuardian(); err != nil {
				return err
			}
			if err := s.Staleness.CatchUp(ctx); err != nil { // the client may just have set a rule for graph nodes
				return err
			}
		}
		update, err := build(ns, s.Replica.Shard.State().Schema())
		if err != nil {
			return err
		}
		if err := s.Replica.Alterer.AlterGraphQL(ctx, update); err != nil {
			return err
		}
		s.showGraphQL(ctx, ns, update.GraphQL.GraphQLText())
		return nil
	})
	s.Gate.NoteRefusal(identity, err)
	return fault.Wrap(fault.Invalid, err)
}

// showGraphQL writes the text of the GraphQL schema to a graph node, where clients of the query language look for it. The schema
// does not need this graph node, so a failure is only logged.
func (s *Changer) showGraphQL(ctx context.Context, ns graph.Namespace, text string) {
	set := func(predicate, value string) *api.NQuad {
		return &api.NQuad{Subject: "uid(s)", Predicate: predicate, ObjectValue: &api.Value{Val: &api.Value_StrVal{StrVal: value}}}
	}
	_, err := s.Accounts.Execute(ctx, ns, &api.Request{
		Query: `{ s as var(func: eq(dgraph.graphql.xid, "dgraph.graphql.schema")) }`, CommitNow: true,
		Mutations: []*api.Mutation{{Set: []*api.NQuad{
			set("dgraph.type", "dgraph.graphql"), set("dgraph.graphql.xid", "dgraph.graphql.schema"), set("dgraph.graphql.schema", text),
		}}},
	})
	if err != nil {
		s.Replica.Logger.Warn("showing the GraphQL schema failed", "err", err)
	}
}

// checkSiteAlter returns an error if an operation would delete data at this site only.
func checkSiteAlter(st *shard.State, op *api.Operation) error {
	own := st.Site()
	hasOthers := slices.ContainsFunc(own.GetTopology().GetSites(), func(s *pb.Site) bool { return s.Id != own.Id && !s.Removed })
	if !hasOthers || !op.DropAll && op.DropOp == api.Operation_NONE && op.DropAttr == "" || op.DropOp == api.Operation_TYPE {
		return nil
	}
	return fault.New(fault.Invalid, "dropping data is not possible while the cluster exchanges changes with other sites, because they would "+
		"keep it: use dragg site drop, or delete the values with a mutation")
}
