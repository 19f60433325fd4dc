package txn

import (
	"context"
	"slices"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// schemaChanger checks the permissions for schema changes and drops, and executes them. A drop of all data needs accounts, because it
// deletes the users.
type schemaChanger struct {
	*accounts
	staleness *staleness
}

// Alter changes the schema or drops data. Unless op.RunInBackground is set, it waits for the index builds.
func (s *schemaChanger) Alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	startTime := time.Now()
	err := s.checkDraining(identity)
	if err == nil {
		err = s.withSlot(func() error { return fault.Wrap(fault.Invalid, s.alter(ctx, identity, op)) })
	}
	s.instruments.observe(kindAlter, startTime, err) // the caller adds the change to the audit log
	return err
}

// alter checks the user's permissions for a schema change or drop, and executes it.
func (s *schemaChanger) alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	user, err := s.authenticate(ctx, identity)
	if err != nil {
		return err
	}
	// The client may just have changed the schema through another Alpha, or removed the last other site.
	if op.Schema != "" || s.shard.State().Site() != nil {
		if err := s.staleness.CatchUp(ctx); err != nil {
			return err
		}
	}
	target := alter.Target{}
	if user != nil {
		target.Namespace = user.Namespace
		if err := s.checkAlter(user, op); err != nil {
			return err
		}
	}
	if target.Namespace == 0 {
		if err := checkSiteAlter(s.shard.State(), op); err != nil {
			return err
		}
	}
	drops := op.DropAll || op.DropOp == api.Operation_ALL || op.DropOp == api.Operation_DATA
	if s.shard.State().Access() == nil || !drops {
		err := s.alterer.Alter(ctx, target, op)
		if err != nil && mayRevealValues(user, op.Schema) && fault.ClassOf(err) != fault.Unavailable {
			s.lg.Info("schema change refused", "user", user.Name, "err", err)
			return fault.New(fault.Invalid, "schema change refused; ask a guardian to repeat it, because the reason may contain hidden values")
		}
		return err
	}
	newest, err := s.now(ctx)
	if err != nil {
		return err
	}
	if target.RootPassword, err = s.access.PasswordHash(ctx, target.Namespace, access.Root, newest); err != nil {
		return err
	}
	if err := s.alterer.Alter(ctx, target, op); err != nil {
		return err
	}
	if newest, err = s.now(ctx); err != nil {
		return err
	}
	_, err = s.ensureRoot(ctx, target.Namespace, newest)
	return err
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
func (s *schemaChanger) PreviewAlter(ctx context.Context, identity access.Identity, text string) (p *alter.Preview, err error) {
	err = s.withSlot(func() error {
		user, err := s.authenticate(ctx, identity)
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
		if err := s.staleness.CatchUp(ctx); err != nil {
			return err
		}
		p, err = s.alterer.Preview(ctx, ns, text)
		return fault.Wrap(fault.Invalid, err)
	})
	s.noteRefusal(identity, err)
	return p, err
}

// checkAlter returns an error if the user may not execute an operation.
func (s *schemaChanger) checkAlter(user *access.User, op *api.Operation) error {
	all := op.DropAll || op.DropOp == api.Operation_ALL
	now := s.shard.State().Schema().In(&schema.View{Namespace: user.Namespace})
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

// AlterGraphQL replaces the GraphQL schema of the sender's namespace. build returns the change for the current definitions.
func (s *schemaChanger) AlterGraphQL(
	ctx context.Context, identity access.Identity, build func(graph.Namespace, schema.Snapshot) (schema.Update, error),
) error {
	err := s.withSlot(func() error {
		user, err := s.authenticate(ctx, identity)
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
		update, err := build(ns, s.shard.State().Schema())
		if err != nil {
			return err
		}
		if err := s.alterer.AlterGraphQL(ctx, update); err != nil {
			return err
		}
		s.showGraphQL(ctx, ns, update.GraphQL.GraphQLText())
		return nil
	})
	s.noteRefusal(identity, err)
	return fault.Wrap(fault.Invalid, err)
}

// showGraphQL writes the text of the GraphQL schema to a graph node, where clients of the query language look for it. The schema
// does not need this graph node, so a failure is only logged.
func (s *schemaChanger) showGraphQL(ctx context.Context, ns graph.Namespace, text string) {
	set := func(predicate, value string) *api.NQuad {
		return &api.NQuad{Subject: "uid(s)", Predicate: predicate, ObjectValue: &api.Value{Val: &api.Value_StrVal{StrVal: value}}}
	}
	_, err := s.requests.executeAdmitted(ctx, ns, &api.Request{
		Query: `{ s as var(func: eq(dgraph.graphql.xid, "dgraph.graphql.schema")) }`, CommitNow: true,
		Mutations: []*api.Mutation{{Set: []*api.NQuad{
			set("dgraph.type", "dgraph.graphql"), set("dgraph.graphql.xid", "dgraph.graphql.schema"), set("dgraph.graphql.schema", text),
		}}},
	})
	if err != nil {
		s.lg.Warn("showing the GraphQL schema failed", "err", err)
	}
}
