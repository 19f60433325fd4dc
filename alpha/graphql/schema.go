package graphql

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	gql "dragg/graphql"
	"dragg/graphql/model"
	"dragg/graphql/remote"
	"dragg/graphql/request"
	"dragg/internal/fault"
	"dragg/schema"
)

// Upload replaces the GraphQL schema of the sender's namespace, together with the predicates and types that it needs.
func (s *Service) Upload(ctx context.Context, identity access.Identity, text string) error {
	return s.audit(identity, "change the GraphQL schema", func() error { return s.upload(ctx, identity, text) })
}

func (s *Service) upload(ctx context.Context, identity access.Identity, text string) error {
	var db database
	var inverses []newInverse
	err := s.txns.AlterGraphQL(ctx, identity, func(ns graph.Namespace, current schema.Snapshot) (schema.Update, error) {
		api, errs := gql.Load(text)
		for len(errs) == 0 {
			complete := api.Model.WithCommonPredicates(ns, current)
			if complete == api.Model.Text {
				break
			}
			api, errs = gql.Load(complete)
		}
		if len(errs) > 0 {
			return schema.Update{}, fault.New(fault.Invalid, "the schema is invalid: %w", errs)
		}
		db = database{s.txns, &s.watchers, access.SystemFor(identity, ns), ns, SessionOptions{Isolation: txn.SnapshotIsolation}}
		before := s.apis.of(current, ns)
		old := idFields(before)
		for _, f := range idFields(api) {
			if slices.ContainsFunc(old, f.isSame) || !current.Has(graph.Predicate{Namespace: ns, Name: f.Predicate}) {
				continue
			}
			if err := f.check(ctx, db); err != nil {
				return schema.Update{}, err
			}
		}
		inverses = newInverses(before, api, ns, current)
		if err := checkInverses(ctx, db, inverses); err != nil {
			return schema.Update{}, err
		}
		if s.lambda.URL == "" && api.Model.NeedsLambda() {
			s.apis.lg.Warn("the GraphQL schema needs a lambda server; start each Alpha with --lambda-url", "namespace", ns)
		}
		update, err := api.Model.Update(ns, current)
		update.GraphQL = schema.GraphQLDefinition(ns, api.Model.Text)
		return update, err
	})
	if err != nil {
		return err
	}
	s.apis.of(s.definitions(), db.namespace) // from now on, requests write both sides of the new inverses
	return fillInverses(context.WithoutCancel(ctx), db, inverses)
}

// Settings returns the settings of the schema in namespace 0; nil if there is none.
func (s *Service) Settings() *model.Settings {
	if api := s.apis.of(s.definitions(), 0); api != nil {
		return &api.Model.Settings
	}
	return nil
}

// API returns the API of the namespace of a snapshot; nil if it has no schema.
func (s *Service) API(at txn.Snapshot) *gql.API { return s.apis.of(at.Schema, at.Namespace) }

// SchemaChanges returns the number of GraphQL schemas that this node has loaded or removed. It first loads new ones of namespace 0, and of
// the namespaces that are in use on this node.
func (s *Service) SchemaChanges() int {
	for _, ns := range append(s.apis.namespaces(), 0) {
		s.apis.of(s.definitions(), ns)
	}
	return s.apis.count()
}

// Open returns a session for the sender of a request to /graphql.
func (s *Service) Open(ctx context.Context, identity access.Identity, header func(string) string) (*gql.Session, error) {
	return s.OpenIsolated(ctx, identity, header, txn.DefaultIsolation)
}

// OpenIsolated is like Open, with an isolation level for the mutations of the session.
func (s *Service) OpenIsolated(
	ctx context.Context, identity access.Identity, header func(string) string, isolation txn.Isolation,
) (*gql.Session, error) {
	return s.OpenWith(ctx, identity, header, SessionOptions{Isolation: isolation})
}

// SessionOptions contains the parameters of a request to /graphql.
type SessionOptions struct {
	// Isolation is the isolation level of the mutations.
	Isolation txn.Isolation
	// Strict turns warnings into errors.
	Strict bool
}

// OpenWith is like Open, with options.
func (s *Service) OpenWith(
	ctx context.Context, identity access.Identity, header func(string) string, options SessionOptions,
) (*gql.Session, error) {
	start, err := s.txns.NewSnapshot(ctx, identity)
	if err != nil {
		return nil, err
	}
	db := database{s.txns, &s.watchers, identity, start.Namespace, options}
	api := s.API(start)
	return &gql.Session{
		API: api, Database: db, Txn: db.begin(start), Header: header, Remote: s.remote, Context: ctx,
		Lambda: s.lambda, Sender: remote.Sender{AccessToken: identity.Token(), Namespace: start.Namespace},
		Key: keyOf(start, identity, options), HideSchema: s.options.HideSchema, HideExtensions: s.options.HideExtensions,
		IsCurrent: func() bool { return s.apis.of(s.definitions(), start.Namespace) == api }, Logger: s.apis.lg,
	}, nil
}

// keyOf returns a text that differs for senders with different permissions, tokens or strictness.
func keyOf(s txn.Snapshot, identity access.Identity, options SessionOptions) string {
	if s.User == nil {
		return strconv.FormatBool(options.Strict)
	}
	return fmt.Sprintf("%t %d %s %s", options.Strict, s.Namespace, s.User.Name, identity.Token())
}

// Subscribe begins a subscription.
func (s *Service) Subscribe(session *gql.Session, op *request.Operation, r request.Request) (*gql.Receiver, error) {
	return s.streams.Subscribe(session, op, r)
}
