package txn

import (
	"context"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/merge"
	"dragg/alpha/internal/shapes"
	"dragg/graph"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// The methods in this file pass calls to the parts that New builds.

// AcquireSlot admits a request. It returns an error if the node is not ready or too many requests are in flight. Otherwise, the
// caller must call ReleaseSlot after the request.
func (e *Executor) AcquireSlot() error { return e.gate.AcquireSlot() }

// ReleaseSlot must be called at the end of an admitted request.
func (e *Executor) ReleaseSlot() { e.gate.ReleaseSlot() }

// InFlight returns the number of requests in flight.
func (e *Executor) InFlight() int { return e.gate.InFlight() }

// Authenticate returns the user of a request that is not part of a transaction. It returns nil if access control was never enabled.
func (e *Executor) Authenticate(ctx context.Context, identity access.Identity) (*access.User, error) {
	return e.gate.Authenticate(ctx, identity)
}

// CheckToken returns an error if the access token of a request is missing or invalid. It reads no data.
func (e *Executor) CheckToken(ctx context.Context, identity access.Identity) error {
	return e.gate.CheckToken(ctx, identity)
}

// RequestCounts returns the numbers of client requests since the start of the node.
func (e *Executor) RequestCounts() *pb.RequestCounts { return e.gate.Metrics.RequestCounts() }

// NewSnapshot authenticates the sender of a request and waits until this node knows every change that was acknowledged before.
func (e *Executor) NewSnapshot(ctx context.Context, identity access.Identity) (Snapshot, error) {
	return e.runner.NewSnapshot(ctx, identity)
}

// Isolate sets the isolation level of the transaction that begins with a snapshot. No program may have used the snapshot.
func (e *Executor) Isolate(s *Snapshot, level Isolation) { e.runner.Isolate(s, level) }

// QueryMemory returns the memory of the running queries in bytes.
func (e *Executor) QueryMemory() int64 { return e.runner.QueryMemory() }

// RequestMemory returns the memory budget of client requests.
func (e *Executor) RequestMemory() *admission.RequestMemory { return e.runner.RequestMemory() }

// Shapes returns the sums of the queries that clients have sent to this node, the shape with the most total time first.
func (e *Executor) Shapes() []shapes.Sums { return e.runner.Shapes() }

// TakeSamples returns the predicates that requests have used together since its last call. It also turns the sampling on or off.
func (e *Executor) TakeSamples(on bool) []*pb.PredicateSet { return e.runner.TakeSamples(on) }

// Staleness returns the time since this replica was last known to have every acknowledged commit.
func (e *Executor) Staleness() time.Duration { return e.staleness.Age() }

// Lag is like Staleness, without the time between two measurements. It is about 0 for a replica that keeps up.
func (e *Executor) Lag() time.Duration { return e.staleness.Lag() }

// CheckStaleness returns an error of class fault.Unavailable if best-effort reads fail, because the data may be older than the limit.
func (e *Executor) CheckStaleness() error { return e.staleness.Check() }

// CatchUp waits until this replica has every commit that was acknowledged before the call.
func (e *Executor) CatchUp(ctx context.Context) error { return e.staleness.CatchUp(ctx) }

// WatchStaleness periodically measures whether this replica has every acknowledged commit, until ctx ends.
func (e *Executor) WatchStaleness(ctx context.Context) error { return e.staleness.Watch(ctx) }

// Login checks credentials and returns new tokens.
func (e *Executor) Login(ctx context.Context, creds access.Credentials) (access.Tokens, error) {
	return e.accounts.Login(ctx, creds)
}

// CreateNamespace creates a namespace. password is the first password of its user groot; if it is empty, the cluster's default applies.
func (e *Executor) CreateNamespace(ctx context.Context, identity access.Identity, password string) (graph.Namespace, error) {
	return e.accounts.CreateNamespace(ctx, identity, password)
}

// DropNamespace deletes a namespace with its data. It returns false if the namespace did not exist.
func (e *Executor) DropNamespace(ctx context.Context, identity access.Identity, ns graph.Namespace) (existed bool, err error) {
	return e.accounts.DropNamespace(ctx, identity, ns)
}

// Namespaces returns the namespaces of the cluster in ascending order.
func (e *Executor) Namespaces(ctx context.Context, identity access.Identity) ([]graph.Namespace, error) {
	return e.accounts.Namespaces(ctx, identity)
}

// Alterer returns the part of the node that changes the schema, without checks of permissions.
func (e *Executor) Alterer() *alter.Alterer { return e.replica.Alterer }

// Alter changes the schema or drops data. Unless op.RunInBackground is set, it waits for the index builds.
func (e *Executor) Alter(ctx context.Context, identity access.Identity, op *api.Operation) error {
	return e.schema.Alter(ctx, identity, op)
}

// PreviewAlter returns the effect of schema text, without changing anything. The user needs the same permissions as for the change.
func (e *Executor) PreviewAlter(ctx context.Context, identity access.Identity, text string) (*alter.Preview, error) {
	return e.schema.PreviewAlter(ctx, identity, text)
}

// AlterGraphQL replaces the GraphQL schema of the sender's namespace. build returns the change for the current definitions.
func (e *Executor) AlterGraphQL(
	ctx context.Context, identity access.Identity, build func(graph.Namespace, schema.Snapshot) (schema.Update, error),
) error {
	return e.schema.AlterGraphQL(ctx, identity, build)
}

// Define adds the definitions of schema text whose names are free, and changes none. Indexes, directives other than @lang, and types need
// mayAlter and the permission to change the schema; otherwise they are omitted.
func (e *Executor) Define(ctx context.Context, identity access.Identity, text string, mayAlter bool) error {
	return e.schema.Define(ctx, identity, text, mayAlter)
}

type (
	// MergeEdges returns the edges that a merge writes. It may read the snapshot in which the merge runs.
	MergeEdges = merge.Edges
	// MergeOptions are the options of Merge.
	MergeOptions = merge.Options
)

// Merge commits writes of other sites in one transaction. It returns the writes that lost a conflict. After an error of class
// fault.Aborted, it may be tried again.
func (e *Executor) Merge(ctx context.Context, m MergeOptions, build MergeEdges) ([]posting.LostWrite, error) {
	return e.merger.Merge(ctx, m, build)
}

// CommitEdges commits edges in a new transaction as they are, without the checks and conversions of a mutation. The caller must have a
// slot.
func (e *Executor) CommitEdges(ctx context.Context, steps [][]graph.Edge) error {
	return e.merger.CommitEdges(ctx, steps)
}

// CommitUniqueEdges is like CommitEdges, but refuses edges that would violate @unique of a type.
func (e *Executor) CommitUniqueEdges(ctx context.Context, steps [][]graph.Edge) error {
	return e.merger.CommitUniqueEdges(ctx, steps)
}

// ReserveUIDs prepares a namespace for data from another database, whose graph nodes keep their uids.
func (e *Executor) ReserveUIDs(ctx context.Context, ns graph.Namespace, used graph.UIDBounds) error {
	return e.merger.ReserveUIDs(ctx, ns, used)
}

// MoveBuiltInNodes gives new uids to the users, user groups, permissions and other built-in graph nodes of a namespace, if isTaken reports
// that other data needs their uids. It does nothing if the namespace has data of clients.
func (e *Executor) MoveBuiltInNodes(ctx context.Context, ns graph.Namespace, isTaken func(graph.UID) bool) error {
	return e.merger.MoveBuiltInNodes(ctx, ns, isTaken)
}
