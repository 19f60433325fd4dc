package alter

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// RestoreDefinition repeats a change of a predicate or type that a backup contains, also of a built-in one.
func (a *Alterer) RestoreDefinition(ctx context.Context, c *pb.SchemaChange) error {
	if c.Definition == "" {
		if c.Type != "" {
			return a.requestChange(ctx, &pb.AlterRequest{Types: []*pb.TypeChange{{Namespace: c.Namespace, Name: c.Type}}})
		}
		return a.requestChange(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{{
			Namespace: c.Namespace, Predicate: c.Predicate, Force: true,
		}}})
	}
	update, err := schema.ParseStored(c.Definition)
	if err != nil {
		return fmt.Errorf("definition of %s%s: %w", c.Predicate, c.Type, err)
	}
	update.SetNamespace(graph.Namespace(c.Namespace))
	if update.Predicates, err = a.chooseTokenizers(ctx, update.Predicates); err != nil {
		return err
	}
	r := &pb.AlterRequest{}
	for _, t := range update.Types {
		r.Types = append(r.Types, &pb.TypeChange{Namespace: c.Namespace, Name: t.Name, Definition: t.AppendBinary(nil)})
	}
	for _, p := range update.Predicates {
		old, exists := a.shard.State().Schema().Predicate(p.Name)
		_, isMerge := schema.MergedPredicate(p.Name.Name)
		switch {
		case !exists:
			r.Predicates = append(r.Predicates, definitionChange(p, 0))
		case old.SameDefinition(p): // an interrupted restore may have begun to build its indexes
			if err := a.shard.WaitBuilt(ctx, p.Name); err != nil {
				return err
			}
		case isMerge:
			t, _ := a.shard.State().TabletInZero(p.Name)
			r.Predicates = append(r.Predicates, definitionChange(p, t.GetEpoch()))
		default: // the predicate may have data, from which indexes must be built
			return a.restoreUpdate(ctx, update)
		}
	}
	if len(r.Predicates)+len(r.Types) == 0 {
		return nil
	}
	return a.requestChange(ctx, r)
}

// RestoreUniqueDefinition is like RestoreDefinition, for a cluster with other data than the backup. It defines a type with @unique as a
// client would, so it refuses the type if the data or the predicates do not fit.
func (a *Alterer) RestoreUniqueDefinition(ctx context.Context, c *pb.SchemaChange) error {
	update, err := schema.ParseStored(c.Definition)
	if err != nil || !slices.ContainsFunc(update.Types, func(t *schema.Type) bool { return len(t.Unique) > 0 }) {
		return a.RestoreDefinition(ctx, c)
	}
	update.SetNamespace(graph.Namespace(c.Namespace))
	if err := a.applyUpdate(ctx, update, false); err != nil {
		return fault.Wrap(fault.Invalid, fmt.Errorf("type %s is not restored: %w", c.Type, err))
	}
	return nil
}

// restoreUpdate repeats a change of the schema without checking the values. The cluster of the backup has accepted the change for the same
// values, possibly with an earlier version of the program, which checked less.
func (a *Alterer) restoreUpdate(ctx context.Context, update schema.Update) (err error) {
	if err := a.shard.CheckFreeSpace(0); err != nil {
		return err
	}
	for range maxAttempts {
		start, startErr := a.timestamps.Next(ctx)
		if startErr != nil {
			return fmt.Errorf("allocating a timestamp: %w", startErr)
		}
		var plan *alterPlan
		if plan, err = a.planAlter(ctx, a.withParts(update), uncheckedValues{a.peers.NewInspector(start.MaxCommitTs, 0)}); err != nil {
			return err
		}
		if len(plan.change.Predicates)+len(plan.change.Types) > 0 {
			err = a.requestChange(ctx, plan.change)
		}
		if err == nil {
			return a.waitBuilt(ctx, plan.building)
		}
		if !errors.Is(err, ErrStale) {
			break
		}
	}
	return err
}

// uncheckedValues is an inspector that accepts every value.
type uncheckedValues struct{ inspector }

// CheckValues implements inspector.
func (uncheckedValues) CheckValues(context.Context, *schema.Predicate) error { return nil }

// ReserveUIDs is like ReserveUIDRanges, for the uids below end in its range.
func (a *Alterer) ReserveUIDs(ctx context.Context, end graph.UID) error {
	if end > graph.MaxUID {
		return fault.New(fault.Invalid, "uid %s is above the highest one, %s", end, graph.MaxUID)
	}
	return a.ReserveUIDRanges(ctx, graph.UIDBounds{uint64(end)})
}

// ErrUIDRanges is returned if the Zeros cannot store the uids of other ranges than their own.
var ErrUIDRanges = fault.New(fault.Invalid, "the data has graph nodes of sites, and a Zero runs a version that cannot reserve their uids: "+
	"upgrade all Zeros")

// ReserveUIDRanges ensures that no Alpha allocates one of the given uids from now on, even if the cluster becomes a site. The cluster stays
// in its own range.
func (a *Alterer) ReserveUIDRanges(ctx context.Context, ends graph.UIDBounds) error {
	if len(ends) == 0 {
		return nil
	}
	r, err := a.missingUIDs(ctx, ends)
	if err != nil || r.MinUid == 0 && len(r.UidBounds) == 0 {
		return err
	}
	if err := a.requestChange(ctx, r); err != nil || len(r.UidBounds) == 0 {
		return err
	}
	if r, err = a.missingUIDs(ctx, ends); err == nil && len(r.UidBounds) > 0 {
		return ErrUIDRanges
	}
	return err
}

// missingUIDs returns the request that reserves those of the uids that are not reserved yet.
func (a *Alterer) missingUIDs(ctx context.Context, ends graph.UIDBounds) (*pb.AlterRequest, error) {
	st, err := a.zero.State(ctx)
	if err != nil {
		return nil, err
	}
	var used graph.UIDBounds
	used.AddEnds(ends...)
	r := &pb.AlterRequest{}
	for _, end := range used {
		switch last := graph.UID(end - 1); {
		case last.Site() == graph.UID(st.UidBound).Site():
			if end > st.MinUid {
				r.MinUid = end
			}
		case !graph.UIDBounds(st.UidBounds).Contains(last):
			r.UidBounds = append(r.UidBounds, end)
		}
	}
	return r, nil
}
