package server

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/changes"
	"dragg/alpha/graphql"
	"dragg/alpha/jobs"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/cluster/rpc"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/metrics"
	"dragg/protos/pb"
	"dragg/raftgroup/raftlog"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/keyring"
)

// Config has the dependencies of a Server.
type Config struct {
	ID        raftlog.Identity
	Zero      cluster.Zero
	Shard     *shard.Shard
	Peers     *peers.Peers
	Executor  *txn.Executor
	Access    *access.Control
	Changes   *changes.Source
	Readiness func() admin.Readiness
	Context   context.Context  //nolint:containedctx // ends when the node stops
	Guard     storage.Guard    // keeps the store open during each request
	LogDir    string           // directory of the Raft log
	Keys      *keyring.Keyring // encrypts the Raft log; nil if the log is not encrypted
	Audit     *audit.Log       // nil if there is no audit log
	Logger    *slog.Logger

	GraphQL      graphql.Options
	Address      string // address at which other nodes call this node
	Version      string
	RequestBytes int    // maximum size of a request
	AdminToken   string // logins, schema changes and /admin require this token, too; "" for none
	Pool         *rpc.Pool
	Metrics      *metrics.Registry

	Jobs          *jobs.Queue
	ExportDir     string // directory for exports without a destination, and for those to a bucket until they are uploaded
	EncryptionKey string // file with the key that also encrypts backups; "" for plain backups
	ShutDown      func() // stops the process; nil if requests cannot stop it

	// Deprecated: Use Guard.
	StoreMu *sync.RWMutex
}

// Server serves clients over gRPC and HTTP.
type Server struct {
	cfg        Config
	id         raftlog.Identity
	group      graph.GroupID
	zero       cluster.Zero
	zeros      admin.Operator
	shard      *shard.Shard
	peers      *peers.Peers
	txns       *txn.Executor
	graphql    *graphql.Service
	authorizer *admin.Authorizer
	auditor    admin.Auditor
	v1         *admin.V1
	readiness  func() admin.Readiness
	runCtx     context.Context
	lg         *slog.Logger
	started    time.Time

	warnedParams sync.Map // the earlier names of parameters that were logged
}

// New returns a Server.
func New(c Config) *Server {
	c.Guard = c.Guard.Or(c.StoreMu)
	authorizer := &admin.Authorizer{Access: func() *pb.Access { return c.Shard.State().Access() }}
	auditor := admin.Auditor{Log: c.Audit, Logger: c.Logger}
	operator := &operator{exampleLoader{loader: Loader{c.Executor, c.Zero}, runCtx: c.Context}, c.Executor, c.Access}
	zeros := admin.LeadingZero{Zero: func() cluster.Zero { return c.Zero }, Pool: c.Pool}
	s := &Server{
		zeros: zeros,
		cfg:   c, id: c.ID, group: graph.GroupID(c.ID.Group), zero: c.Zero, shard: c.Shard, peers: c.Peers, txns: c.Executor,
		authorizer: authorizer, auditor: auditor,
		v1:        admin.NewV1(zeros, authorizer, auditor, operator),
		readiness: c.Readiness, runCtx: c.Context, lg: c.Logger, started: time.Now(),
	}
	s.graphql = graphql.New(graphql.Config{
		Executor: c.Executor, Zero: c.Zero, Changes: c.Changes, Definitions: func() schema.Snapshot { return c.Shard.State().Schema() },
		Context: c.Context, Logger: c.Logger, Options: c.GraphQL,
		HasAccessControl: func() bool { return c.Shard.State().Access().GetEnabled() },
		Nodes: func(ctx context.Context, user *access.User) any {
			return append([]health{s.ownHealth(visibleTo(user))}, s.healthOfOthers(ctx)...)
		},
		Allocate: s.allocate,
		Audit: func(identity access.Identity, action string, execute func() error) error {
			event := c.Access.Event(identity)
			event.What = action
			return auditor.Do(event, func() ([]any, error) { return nil, execute() })
		},
	})
	return s
}

// alter executes a schema change and records it in the audit log.
func (s *Server) alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	event := s.cfg.Access.Event(identity)
	event.What, event.On = alteration(op)
	return s.auditor.Do(event, func() ([]any, error) { return nil, s.txns.Alter(ctx, identity, op) })
}

// alteration returns the kind of a schema change and the name of the changed thing, for the audit log.
func alteration(op *api.Operation) (kind, name string) {
	switch {
	case op.DropAll || op.DropOp == api.Operation_ALL:
		return "drop everything", ""
	case op.DropOp == api.Operation_DATA:
		return "drop the data", ""
	case op.DropAttr != "":
		return "drop a predicate", op.DropAttr
	case op.DropOp == api.Operation_ATTR:
		return "drop a predicate", op.DropValue
	case op.DropOp == api.Operation_TYPE:
		return "drop a type", op.DropValue
	}
	return "change the schema", fmt.Sprintf("%.200q", op.Schema)
}
