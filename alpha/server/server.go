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
	"dragg/alpha/internal/adminapi"
	"dragg/alpha/internal/backups"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/jobs"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/internal/audit"
	"dragg/internal/metrics"
	"dragg/internal/rpc"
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
	Cypher    *cypher.Service
	Access    *access.Control
	Changes   *changes.Source
	Readiness func() admin.Readiness
	Context   context.Context  // ends when the node stops
	Guard     storage.Guard    // keeps the store open during each request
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

	Backups  *backups.Service
	Jobs     *jobs.Queue
	ShutDown func() // stops the process; nil if requests cannot stop it

	// Deprecated: Use Guard.
	StoreMu *sync.RWMutex
	// LogDir, ExportDir and EncryptionKey are the directories of the Raft log and for exports, and the file with the key for backups, if
	// Backups is nil.
	//
	// Deprecated: Package alpha sets Backups.
	LogDir, ExportDir, EncryptionKey string
}

// Server serves clients over gRPC and HTTP.
type Server struct {
	*permissions
	cfg     Config
	auditor admin.Auditor

	health     *healthReporter
	graphql    *graphql.Service     // serves /graphql
	admin      *adminapi.Service    // serves /admin
	operations *adminapi.Operations // serves /admin
	v1         *admin.V1            // serves /v1

	warnedParams sync.Map // the earlier names of parameters that were logged
}

// complete returns c with defaults for Guard and Backups.
func (c Config) complete() Config {
	c.Guard = c.Guard.Or(c.StoreMu)
	if c.Backups == nil {
		c.Backups = &backups.Service{
			ID: c.ID, Zero: c.Zero, Shard: c.Shard, Peers: c.Peers, Changes: c.Changes, Txns: c.Executor, Context: c.Context,
			Auditor: admin.Auditor{Log: c.Audit, Logger: c.Logger}, Logger: c.Logger,
			LogDir: c.LogDir, ExportDir: c.ExportDir, KeyFile: c.EncryptionKey, IsEncrypted: c.Keys != nil,
		}
	}
	return c
}

// New returns a Server.
func New(c Config) *Server {
	authorizer := &admin.Authorizer{Access: func() *pb.Access { return c.Shard.State().Access() }}
	zeros := admin.LeadingZero{Zero: func() cluster.Zero { return c.Zero }, Pool: c.Pool, Tasks: lookup.Checker{}}
	s := &Server{
		permissions: &permissions{adminToken: c.AdminToken, authorizer: authorizer, shard: c.Shard, txns: c.Executor},
		cfg:         c.complete(), auditor: admin.Auditor{Log: c.Audit, Logger: c.Logger},
	}
	s.health = &healthReporter{permissions: s.permissions, cfg: &s.cfg, started: time.Now(), outages: &outageFinder{cfg: &s.cfg}}
	s.graphql = graphql.New(graphql.Config{
		Executor: c.Executor, Changes: c.Changes, Context: c.Context, Logger: c.Logger, Options: c.GraphQL,
		Definitions:      func() schema.Snapshot { return c.Shard.State().Schema() },
		HasAccessControl: func() bool { return c.Shard.State().Access().GetEnabled() },
		Audit: func(identity access.Identity, action string, execute func() error) error {
			return s.audit(identity, action, "", execute)
		},
	})
	s.admin = adminapi.New(adminapi.Config{
		Txns: c.Executor, Zero: c.Zero, Schemas: s.graphql, Nodes: s.health.nodes, Allocate: c.Executor.Allocate,
	})
	s.operations = &adminapi.Operations{
		ID: c.ID, Zero: c.Zero, Zeros: zeros, Shard: c.Shard, Txns: c.Executor, Access: c.Access, Authorizer: authorizer, Auditor: s.auditor,
		Backups: s.cfg.Backups, Jobs: c.Jobs, Pool: c.Pool, ShutDown: c.ShutDown, HasAdminToken: c.AdminToken != "",
	}
	s.v1 = admin.NewV1(zeros, authorizer, s.auditor, &operator{exampleLoader{loader: s.Loader(), runCtx: c.Context}, c.Executor, c.Access})
	s.v1.EncryptsData = s.cfg.Backups.IsEncrypted
	return s
}

// audit executes an administrative request and records it in the audit log.
func (s *Server) audit(identity access.Identity, action, subject string, execute func() error) error {
	event := s.cfg.Access.Event(identity)
	event.What, event.On = action, subject
	return s.auditor.Do(event, func() ([]any, error) { return nil, execute() })
}

// alter executes a schema change and records it in the audit log.
func (s *Server) alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	action, subject := alteration(op)
	return s.audit(identity, action, subject, func() error { return s.txns.Alter(ctx, identity, op) })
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
