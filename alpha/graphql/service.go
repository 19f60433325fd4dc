package graphql

import (
	"context"
	"log/slog"
	"slices"
	"sync"

	"dragg/alpha/access"
	"dragg/alpha/changes"
	"dragg/alpha/internal/adminapi"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	gql "dragg/graphql"
	"dragg/graphql/remote"
	"dragg/schema"
)

// Service executes the GraphQL requests of clients.
type Service struct {
	txns *txn.Executor
	apis apis
	// definitions returns the schema of all namespaces, as this node knows it.
	definitions func() schema.Snapshot
	watchers    watchers
	streams     gql.Streams
	remote      *remote.Client
	lambda      *remote.Lambda
	options     Options
	audit       Audit
	admin       func() *adminapi.Service // for the deprecated methods
}

// Audit executes an administrative request and records it in the audit log.
type Audit func(identity access.Identity, action string, execute func() error) error

// Config has the dependencies of a Service.
type Config struct {
	Executor *txn.Executor
	Changes  *changes.Source
	// Definitions returns the schema of all namespaces, as this node knows it.
	Definitions func() schema.Snapshot
	// HasAccessControl reports whether access control is enabled.
	HasAccessControl func() bool
	Options          Options
	Audit            Audit
	Context          context.Context // ends when the node stops
	Logger           *slog.Logger

	// Only the deprecated methods ParseAdmin and ExecuteAdmin use these fields.
	Zero     cluster.Catalog
	Nodes    func(context.Context, *access.User) any
	Allocate adminapi.Allocate
}

// Options are the options of the GraphQL API.
type Options struct {
	// Hosts contains the hosts that custom fields may call. If it is empty, they may call all hosts while access control is
	// disabled, and none while it is enabled, because the schemas of other namespaces must not reach internal services.
	Hosts []string
	// LambdaURL is the address of the lambda server for @lambda and @lambdaOnMutate; empty if there is none.
	LambdaURL string
	// HideSchema refuses introspection.
	HideSchema bool
	// HideExtensions omits the cost of an operation from its response.
	HideExtensions bool
}

func (c *Config) permitsHost(host string) bool {
	return slices.Contains(c.Options.Hosts, host) || len(c.Options.Hosts) == 0 && !c.HasAccessControl()
}

// New returns a Service.
func New(c Config) *Service {
	s := &Service{
		txns: c.Executor, apis: apis{lg: c.Logger, loaded: map[graph.Namespace]*loadedAPI{}}, definitions: c.Definitions,
		watchers: watchers{source: c.Changes, ctx: c.Context, lg: c.Logger, live: map[graph.Namespace]*follower{}},
		streams:  gql.Streams{Context: c.Context}, remote: remote.NewClient(c.permitsHost), options: c.Options, audit: c.Audit,
	}
	s.lambda = &remote.Lambda{URL: c.Options.LambdaURL, Client: s.remote, Context: c.Context, Logger: c.Logger}
	s.admin = sync.OnceValue(func() *adminapi.Service {
		return adminapi.New(adminapi.Config{Txns: c.Executor, Zero: c.Zero, Schemas: s, Nodes: c.Nodes, Allocate: c.Allocate})
	})
	return s
}
