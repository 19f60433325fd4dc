package zero

import (
	"bytes"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// ChangeSchema implements cluster.Catalog.
func (s *Server) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	if err := checkDefinitions(a); err != nil {
		return nil, err
	}
	a = proto.CloneOf(a)
	if err := completeAccess(s.machine.Access(), a); err != nil {
		return nil, err
	}
	if err := s.completeUIDs(a); err != nil {
		return nil, err
	}
	s.choosePlacement(a)
	res, err := s.commits.proposeAt(ctx, func(ts uint64) *pb.ZeroEntry {
		a = s.settleCondition(a) // the queue makes one change at a time, so the types cannot change before this one is applied
		a.Ts, a.AtMs = ts, time.Now().UnixMilli()
		return &pb.ZeroEntry{Alter: a, Format: formatOf(a)}
	})
	if err != nil {
		return nil, err
	}
	return res.(*pb.AlterReply), nil
}

// settleCondition returns a change without its condition. If the condition does not hold, it returns a change that is always stale. That
// one still passes the log, because a repeated request must get its first reply.
func (s *Server) settleCondition(a *pb.AlterRequest) *pb.AlterRequest {
	c := a.IfTypes
	if c == nil {
		return a
	}
	ns := graph.Namespace(c.Namespace)
	if bytes.Equal(c.Digest, schema.TypeDigest(s.machine.DecodedTypes(ns), func(name string) bool { return slices.Contains(c.Whole, name) })) {
		a.IfTypes = nil
		return a
	}
	missing := &pb.PredicateChange{Namespace: c.Namespace, Predicate: schema.TypeDefinitions(ns).Name, IfEpoch: math.MaxUint64}
	return &pb.AlterRequest{RequestId: a.RequestId, Predicates: []*pb.PredicateChange{missing}}
}

// checkDefinitions rejects schema definitions that Alphas cannot decode, because an Alpha stops when it cannot apply one.
func checkDefinitions(a *pb.AlterRequest) error {
	for _, ch := range a.Predicates {
		if len(ch.Schema) == 0 {
			continue
		}
		if _, err := schema.DecodePredicate(ch.Schema); err != nil {
			return fault.New(fault.Invalid, "invalid definition of predicate %s: %w", ch.Predicate, err)
		}
	}
	for _, t := range a.Types {
		if len(t.Definition) == 0 {
			continue
		}
		if _, err := schema.DecodeType(t.Definition); err != nil {
			return fault.New(fault.Invalid, "invalid definition of type %s: %w", t.Name, err)
		}
	}
	return nil
}

// choosePlacement sets the groups of new predicates, based on the weights of the groups. If there is no suitable group, the
// state machine later selects the one with the fewest tablets.
func (s *Server) choosePlacement(a *pb.AlterRequest) {
	var changes []*pb.PredicateChange
	var predicates []graph.Predicate
	for _, ch := range a.Predicates {
		p := graph.Predicate{Namespace: graph.Namespace(ch.Namespace), Name: ch.Predicate}
		if ch.Group == 0 && len(ch.Schema) > 0 && s.machine.Tablet(p) == nil {
			changes, predicates = append(changes, ch), append(predicates, p)
		}
	}
	if len(changes) == 0 {
		return
	}
	st := s.overview.describe()
	c := placement.ClusterOf(st)
	c.Groups = responsiveGroups(placement.GroupsOf(st), st)
	c.Policy.Apart = c.Policy.Apart || st.Policy.GetOff() // nothing would spread the predicates when they grow
	for i, g := range c.GroupsForNew(predicates, fieldsOf(a.Types)) {
		changes[i].Group = uint32(g)
	}
}

// fieldsOf returns the predicates of each type that is defined.
func fieldsOf(types []*pb.TypeChange) (all [][]graph.Predicate) {
	for _, ch := range types {
		t, err := schema.DecodeType(ch.Definition)
		if err != nil { // the type is dropped
			continue
		}
		fields := make([]graph.Predicate, len(t.Fields))
		for i, name := range t.Fields {
			fields[i] = graph.Predicate{Namespace: graph.Namespace(ch.Namespace), Name: name}
		}
		all = append(all, fields)
	}
	return all
}

// responsiveGroups removes groups without a responsive voter, because a new predicate would be unusable there. If no group would
// remain, it returns all groups, because the reports of the groups may just be missing.
func responsiveGroups(groups placement.Groups, st *pb.ZeroState) placement.Groups {
	responsive := map[graph.GroupID]bool{}
	for _, m := range st.Members {
		silent := slices.ContainsFunc(st.Unresponsive, func(o *pb.Member) bool { return o.Id == m.Id && o.Group == m.Group })
		responsive[graph.GroupID(m.Group)] = responsive[graph.GroupID(m.Group)] || !silent && !m.Learner
	}
	serving := slices.DeleteFunc(slices.Clone(groups.Active), func(g graph.GroupID) bool { return !responsive[g] })
	if len(serving) > 0 {
		groups.Active = serving
	}
	return groups
}

// guardFences lifts the fences of schema changes while this Zero is the leader.
func (s *Server) guardFences(ctx context.Context) error {
	fencedSince := map[uint64]time.Time{}
	for now := range ticks(ctx, guardInterval) {
		if s.IsLeader() {
			s.liftFences(ctx, now, fencedSince)
		} else {
			clear(fencedSince)
		}
	}
	return ctx.Err()
}

// liftFences lifts the fence of a predicate if its schema change takes too long or was abandoned. fencedSince maps the epoch of each
// fenced tablet to the time when the fence was first seen.
func (s *Server) liftFences(ctx context.Context, now time.Time, fencedSince map[uint64]time.Time) {
	fenced := s.machine.Fenced()
	maps.DeleteFunc(fencedSince, func(epoch uint64, _ time.Time) bool {
		return !slices.ContainsFunc(fenced, func(t *pb.Tablet) bool { return t.Epoch == epoch })
	})
	for _, t := range fenced {
		if fencedSince[t.Epoch] = firstSeen(fencedSince, t.Epoch, now); now.Sub(fencedSince[t.Epoch]) <= maxFence {
			continue
		}
		s.lg.Warn("aborting a schema change that blocks writers for too long", "predicate", t.Predicate, "namespace", t.Namespace)
		_, err := s.ChangeSchema(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{{
			Namespace: t.Namespace, Predicate: t.Predicate, Schema: t.Schema, IfEpoch: t.Epoch,
		}}})
		if err != nil && ctx.Err() == nil {
			s.lg.Warn("lifting the fence of a schema change failed; will retry", "predicate", t.Predicate, "err", err)
		}
	}
}
