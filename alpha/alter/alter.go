package alter

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// Alterer changes the schema and drops data.
type Alterer struct {
	zero       cluster.Zero
	shard      *shard.Shard
	peers      *peers.Peers
	timestamps *cluster.TimestampBatcher
	group      graph.GroupID
	lg         *slog.Logger

	isForOtherSites bool // see ForOtherSites
}

// New returns an Alterer for the replica s of a group.
func New(
	group graph.GroupID, zero cluster.Zero, s *shard.Shard, peers *peers.Peers, timestamps *cluster.TimestampBatcher, lg *slog.Logger,
) *Alterer {
	return &Alterer{zero: zero, shard: s, peers: peers, timestamps: timestamps, group: group, lg: lg}
}

const (
	maxAttempts = 10     // attempts of a schema change while others change the same predicates
	firstLease  = 10_000 // uids that a new cluster reserves for clients that choose their own
)

// ErrStale reports that a predicate changed while a change to it was prepared.
var ErrStale = fault.New(fault.Unavailable, "the schema changed in the meantime. Please retry")

// ErrIndexing reports that an index of the predicate is being built (docs/dql-facts.md, fact 122).
var ErrIndexing = fault.New(fault.Unavailable, "errIndexingInProgress: opIndexing is already running: an index of the predicate is "+
	"being built. Please retry")

// Target is the namespace that an operation changes.
type Target struct {
	Namespace graph.Namespace
	// RootPassword is the password hash of groot, the administrator of the namespace. An operation that drops all data deletes
	// this user. Zero keeps the hash, with which an Alpha creates the user again.
	RootPassword string
}

// keepRoot returns the change of access control that keeps groot's password, or nil without access control.
func (t Target) keepRoot() *pb.AccessChange {
	if t.RootPassword == "" {
		return nil
	}
	return &pb.AccessChange{Root: &pb.AccessNamespace{Id: uint64(t.Namespace), RootPassword: t.RootPassword}}
}

// Alter executes op. Unless op.RunInBackground is set, it waits for the index builds.
func (a *Alterer) Alter(ctx context.Context, target Target, op *api.Operation) error {
	switch {
	case op.DropAll && op.DropOp == api.Operation_DATA:
		return errors.New("Only one of DropAll and DropData can be true")
	case op.DropAll && (op.DropAttr != "" || op.DropOp == api.Operation_ATTR || op.DropOp == api.Operation_TYPE):
		return errors.New("DropAll cannot stand with another kind of drop: nothing was dropped")
	case op.DropAll || op.DropOp == api.Operation_ALL:
		return a.requestChange(ctx, addReserved(&pb.AlterRequest{DropAll: true, Access: target.keepRoot()}))
	case op.DropOp == api.Operation_DATA:
		if op.DropValue != "" {
			return errors.New("If DropOp is set to DATA, DropValue must be empty")
		}
		return a.requestChange(ctx, &pb.AlterRequest{DropData: true, Namespace: uint64(target.Namespace), Access: target.keepRoot()})
	case op.DropOp == api.Operation_ATTR || op.DropAttr != "":
		name := op.DropAttr
		if op.DropOp == api.Operation_ATTR {
			name = op.DropValue
		}
		return a.dropPredicate(ctx, graph.Predicate{Namespace: target.Namespace, Name: name})
	case op.DropOp == api.Operation_TYPE:
		return a.dropType(ctx, graph.Predicate{Namespace: target.Namespace, Name: op.DropValue})
	case op.Schema == "":
		return errors.New("Operation must have at least one field set")
	}
	return a.alterSchema(ctx, target.Namespace, op.Schema, op.RunInBackground)
}

func (a *Alterer) dropPredicate(ctx context.Context, p graph.Predicate) error {
	switch name := p.Name; {
	case name == "":
		return errors.New("If DropOp is set to ATTR, DropValue must not be empty")
	case schema.IsReserved(name):
		return fmt.Errorf("predicate %s is pre-defined and is not allowed to be dropped", name)
	}
	if rules := a.shard.State().Schema().UniqueRulesOf(p); len(rules) > 0 {
		return fmt.Errorf("predicate %s cannot be dropped, because %s needs it: change or drop the type first", p.Name, rules[0])
	}
	if err := a.checkNodeRules(ctx, schema.Update{DropPredicates: []graph.Predicate{p}}); err != nil {
		return err
	}
	// The merge predicate and the companions may be left from an earlier definition, or be unknown to this Alpha yet. Dropping a missing
	// one has no effect.
	return a.requestChange(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{
		{Namespace: uint64(p.Namespace), Predicate: p.Name, Force: true},
		{Namespace: uint64(p.Namespace), Predicate: schema.MergeName(p.Name), Force: true},
		{Namespace: uint64(p.Namespace), Predicate: schema.FromName(p.Name), Force: true},
		{Namespace: uint64(p.Namespace), Predicate: schema.ToName(p.Name), Force: true},
	}})
}

func (a *Alterer) dropType(ctx context.Context, t graph.Predicate) error {
	switch name := t.Name; {
	case name == "":
		return errors.New("If DropOp is set to TYPE, DropValue must not be empty")
	case schema.IsReserved(name):
		return fmt.Errorf("type %s is pre-defined and is not allowed to be dropped", name)
	}
	return a.requestChange(ctx, &pb.AlterRequest{Types: []*pb.TypeChange{{Namespace: uint64(t.Namespace), Name: t.Name}}})
}

// alterSchema applies schema text to a namespace. Unless background is set, it waits for the index builds.
func (a *Alterer) alterSchema(ctx context.Context, ns graph.Namespace, text string, background bool) error {
	update, err := schema.Parse(text)
	if err != nil {
		return err
	}
	update.SetNamespace(ns)
	if err := a.checkNodeRules(ctx, update); err != nil {
		return err
	}
	return a.applyUpdate(ctx, update, background)
}

// AlterGraphQL replaces the GraphQL schema of a namespace together with the predicates and types that it needs. All of the update is
// applied, or nothing. It waits for the index builds.
func (a *Alterer) AlterGraphQL(ctx context.Context, update schema.Update) error {
	if err := a.checkNodeRules(ctx, update); err != nil {
		return err
	}
	return a.applyUpdate(ctx, update, false)
}

// applyUpdate changes the schema. Unless background is set, it waits for the index builds.
func (a *Alterer) applyUpdate(ctx context.Context, update schema.Update, background bool) error {
	if err := a.shard.CheckFreeSpace(0); err != nil {
		return err
	}
	var building []*schema.Predicate
	var err error
	for range maxAttempts {
		// The stored data may contradict the new definition, so check everything that is committed now.
		start, startErr := a.timestamps.Next(ctx)
		if startErr != nil {
			return fmt.Errorf("allocating a timestamp: %w", startErr)
		}
		b := basis{schema: a.shard.State().Schema()}
		building, err = a.tryAlter(ctx, b.schema.KeepingNamed(update), b, start.MaxCommitTs)
		if !errors.Is(err, ErrStale) {
			break
		}
	}
	if err != nil || background {
		return err
	}
	return a.waitBuilt(ctx, building)
}

// waitBuilt waits until the index builds of the predicates are complete.
func (a *Alterer) waitBuilt(ctx context.Context, building []*schema.Predicate) error {
	start := time.Now()
	for _, def := range building {
		if err := a.shard.WaitBuilt(ctx, def.Name); err != nil {
			return err
		}
	}
	if len(building) > 0 {
		a.lg.Info("schema change complete", "predicates", len(building), "duration", time.Since(start).Round(time.Millisecond))
	}
	return nil
}

// CreatePredicates creates predicates on their first use. If another request has created one of them in the meantime, it creates none
// and returns no error, so the caller must look at the schema again.
func (a *Alterer) CreatePredicates(ctx context.Context, defs []*schema.Predicate) error {
	if err := a.shard.CheckFreeSpace(0); err != nil {
		return err
	}
	defs, err := a.chooseTokenizers(ctx, defs)
	if err != nil {
		return err
	}
	r := &pb.AlterRequest{}
	for _, def := range defs {
		r.Predicates = append(r.Predicates, definitionChange(def, 0))
	}
	if err := a.requestChange(ctx, r); !errors.Is(err, ErrStale) {
		return err
	}
	return nil
}

// ReportBuilt reports to Zero that the index builds of a tablet are complete, so that queries may use the indexes.
func (a *Alterer) ReportBuilt(ctx context.Context, t *pb.Tablet, def *schema.Predicate) error {
	return a.requestChange(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{{
		Namespace: t.Namespace, Predicate: t.Predicate, Schema: def.AppendBinary(nil), KeepEpoch: true,
		IfEpoch: t.Epoch, IfSchema: t.Schema, // Zero refuses the change if another leader has already reported the build
	}}})
}

// EnsureReserved creates the built-in predicates and types if they are missing.
func (a *Alterer) EnsureReserved(ctx context.Context) error {
	current := a.shard.State().Schema()
	missing := false
	for _, p := range schema.Reserved().Predicates {
		if _, ok := current.Predicate(p.Name); !ok {
			missing = true
		}
	}
	if !missing {
		return nil
	}
	if err := a.leaseOwn(ctx); err != nil {
		return err
	}
	return a.requestChange(ctx, addReserved(&pb.AlterRequest{}))
}

// leaseOwn reserves the first uids of a new database for clients that choose their own, as tutorials and tests do, beginning with
// <0x1>. New graph nodes get later uids. Several Alphas that start at the same time may reserve more uids.
func (a *Alterer) leaseOwn(ctx context.Context) error {
	st, err := a.zero.State(ctx)
	if err != nil {
		return err
	}
	if st.UidBound > 1 {
		return nil
	}
	if _, err := a.zero.LeaseUIDs(ctx, firstLease); err != nil {
		return fmt.Errorf("leasing the first uids: %w", err)
	}
	return nil
}

// requestChange requests a schema change from Zero and waits until this group has applied it. It returns ErrStale if a predicate has
// changed in the meantime.
func (a *Alterer) requestChange(ctx context.Context, r *pb.AlterRequest) error {
	_, err := a.changeWithReply(ctx, r)
	return err
}

func (a *Alterer) changeWithReply(ctx context.Context, r *pb.AlterRequest) (*pb.AlterReply, error) {
	if err := a.checkFormat(ctx, r); err != nil {
		return nil, err
	}
	reply, err := a.zero.ChangeSchema(ctx, r)
	if err != nil {
		return nil, fmt.Errorf("changing the schema: %w", err)
	}
	if err := a.shard.WaitSeq(ctx, reply.Seqs[uint32(a.group)]); err != nil {
		return nil, err
	}
	if reply.Stale {
		return nil, fmt.Errorf("predicate %s: %w", reply.StalePredicate, ErrStale)
	}
	return reply, nil
}

// ChangeAccess changes settings of access control in Zero.
func (a *Alterer) ChangeAccess(ctx context.Context, c *pb.AccessChange) error {
	return a.requestChange(ctx, &pb.AlterRequest{Access: c})
}

// CreateNamespace creates a namespace. rootPassword is the hash of groot's password; if it is empty, the default applies.
func (a *Alterer) CreateNamespace(ctx context.Context, rootPassword string) (graph.Namespace, error) {
	for {
		next := a.shard.State().Access().GetNextNamespace()
		reply, err := a.changeWithReply(ctx, &pb.AlterRequest{Access: &pb.AccessChange{Create: &pb.AccessNamespace{RootPassword: rootPassword}}})
		if errors.Is(err, ErrStale) && ctx.Err() == nil {
			continue // another namespace was created at the same time
		}
		if err != nil {
			return 0, err
		}
		if len(reply.Tablets) > 0 {
			return graph.Namespace(reply.Tablets[0].Namespace), nil
		}
		// The first reply was lost, and a repeated one has no tablets.
		if a.shard.State().Access().GetNextNamespace() != next+1 {
			return 0, fault.New(fault.Unknown, "the namespace was created, but its number is unknown, because others were created at the "+
				"same time. List the namespaces to find it")
		}
		return graph.Namespace(next), nil
	}
}

// addReserved adds the built-in predicates and types to a schema change.
func addReserved(a *pb.AlterRequest) *pb.AlterRequest {
	r := schema.Reserved()
	for _, p := range r.Predicates {
		a.Predicates = append(a.Predicates, &pb.PredicateChange{
			Namespace: uint64(p.Name.Namespace), Predicate: p.Name.Name, Schema: p.AppendBinary(nil), Force: true,
		})
	}
	for _, t := range r.Types {
		a.Types = append(a.Types, &pb.TypeChange{Namespace: uint64(t.Namespace), Name: t.Name, Definition: t.AppendBinary(nil)})
	}
	return a
}

// definitionChange returns a change that sets the definition of a predicate. Zero refuses it unless the predicate has the given
// epoch. Epoch 0 means that the predicate does not exist.
func definitionChange(def *schema.Predicate, epoch uint64) *pb.PredicateChange {
	return &pb.PredicateChange{
		Namespace: uint64(def.Name.Namespace), Predicate: def.Name.Name, Schema: def.AppendBinary(nil), IfEpoch: epoch,
	}
}
