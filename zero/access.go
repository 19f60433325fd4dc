package zero

import (
	"context"
	"crypto/rand"
	"slices"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
)

const (
	keyBytes = 32
	// keyLifetime is the time for which a key signs new tokens.
	keyLifetime = 7 * 24 * time.Hour
)

// completeAccess adds to a schema change what Zero determines for access control: the first signing key, the id of a new namespace, and
// the definitions of the predicates and types that store users, user groups and permissions.
func completeAccess(current *pb.Access, a *pb.AlterRequest) error {
	ch := a.Access
	if ch == nil {
		if a.DropAll && current != nil {
			addDefinitions(a, schema.AccessControl(0))
		}
		return nil
	}
	if r := ch.Restore; r != nil && (len(r.Namespaces) == 0 || r.Namespaces[0].Id != 0 || r.NextNamespace == 0) {
		return fault.New(fault.Invalid, "the restored state of access control lacks namespace 0")
	}
	if ch.Enable && current == nil {
		addDefinitions(a, schema.AccessControl(0))
		ch.NewKey = make([]byte, keyBytes)
		if _, err := rand.Read(ch.NewKey); err != nil {
			return err
		}
	} else if a.DropAll {
		addDefinitions(a, schema.AccessControl(0))
	}
	if ch.Create != nil {
		ch.Create.Id = max(current.GetNextNamespace(), 1)
		if ch.Create.RootPassword == "" {
			ch.Create.RootPassword = current.GetDefaultPassword()
		}
		ns := graph.Namespace(ch.Create.Id)
		addDefinitions(a, schema.ReservedIn(ns))
		addDefinitions(a, schema.AccessControl(ns))
	}
	return nil
}

func addDefinitions(a *pb.AlterRequest, u schema.Update) {
	for _, p := range u.Predicates {
		a.Predicates = append(a.Predicates, &pb.PredicateChange{
			Namespace: uint64(p.Name.Namespace), Predicate: p.Name.Name, Schema: p.AppendBinary(nil), Force: true,
		})
	}
	for _, t := range u.Types {
		a.Types = append(a.Types, &pb.TypeChange{Namespace: uint64(t.Namespace), Name: t.Name, Definition: t.AppendBinary(nil)})
	}
}

// formatOf returns the log format that a schema change needs. It is 0 if every version of the program can apply the change.
func formatOf(a *pb.AlterRequest) uint32 {
	switch ch := a.Access; {
	case fsm.DefinesCypherForms(a):
		return fsm.CypherFormat
	case slices.ContainsFunc(a.Predicates, func(ch *pb.PredicateChange) bool { return fsm.HasPreciseIndex(ch.Schema) }):
		return fsm.PreciseIndexFormat
	case slices.ContainsFunc(a.Predicates, func(ch *pb.PredicateChange) bool { return fsm.HasOwns(ch.Schema) }),
		slices.ContainsFunc(a.Types, fsm.HasUniqueRule):
		return fsm.IntegrityFormat
	case len(a.UidBounds) > 0:
		return fsm.UIDRangeFormat
	case a.Site != nil:
		return fsm.SiteFormat
	case a.MinUid != 0 || ch.GetRestore() != nil:
		return fsm.RestoreFormat
	case ch == nil:
		return 0
	case ch.SetNodeRule != nil || ch.RemoveNodeRule != nil || ch.SetGroupLimits != nil:
		return fsm.NodeRuleFormat
	}
	return fsm.AccessFormat
}

// renewKey creates a new signing key when the newest one is older than keyLifetime. Tokens that an older key signed stay valid.
func (s *Server) renewKey(ctx context.Context, now time.Time) {
	a := s.machine.Access()
	if !a.GetEnabled() || len(a.Keys) > 0 && now.Sub(time.UnixMilli(a.Keys[len(a.Keys)-1].CreatedMs)) < keyLifetime {
		return
	}
	key := make([]byte, keyBytes)
	_, err := rand.Read(key)
	if err == nil {
		_, err = s.ChangeSchema(ctx, &pb.AlterRequest{Access: &pb.AccessChange{NewKey: key}})
	}
	if err != nil && ctx.Err() == nil {
		s.lg.Warn("renewing the key of access tokens failed; will retry", "err", err)
	}
}
