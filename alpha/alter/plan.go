package alter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"dragg/alpha/lookup"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/schema/tok"
)

// alterPlan is the schema change that an update requires.
type alterPlan struct {
	change   *pb.AlterRequest
	checked  []*pb.Tablet        // tablets with checked data; a write during the check may make the result wrong
	building []*schema.Predicate // predicates that need an index build
}

// tryAlter checks an update against the schema and against the data up to maxCommitTs, then requests the change from Zero. It
// returns the predicates that need an index build.
//
// A value that is written between the check and the change could contradict the new definition. So tryAlter checks the data
// twice: first all values while writes continue, then, behind a fence, the values that have changed since.
func (a *Alterer) tryAlter(ctx context.Context, update schema.Update, b basis, maxCommitTs graph.Timestamp) ([]*schema.Predicate, error) {
	condition, lift := b.condition(update), func() error { return nil }
	update = a.withParts(update)
	plan, err := a.planAlter(ctx, update, a.peers.NewInspector(maxCommitTs, 0))
	if err != nil {
		return nil, err
	}
	rules, err := a.planRules(update)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(a.checkFormat(ctx, plan.change), rules.addTo(plan)); err != nil {
		return nil, err
	}
	if err := rules.checkAll(ctx); err != nil {
		return nil, err
	}
	if len(plan.checked) > 0 {
		fenced, epochs, unfence, err := a.fence(ctx, plan.checked)
		if err != nil {
			return nil, err
		}
		lift = unfence
		if plan, err = a.planAlter(ctx, update, a.peers.NewInspector(fenced, maxCommitTs)); err == nil {
			err = cmp.Or(a.checkPartVectors(ctx, update, fenced), rules.addTo(plan))
		}
		if err == nil {
			_, err = rules.checkChanges(ctx)
		}
		// Another client may have created or changed a predicate before the fence, which then does not include it. Or the fence has ended,
		// and the tablet has that of another client, after writes that the check did not wait for.
		isUnprotected := func(t *pb.Tablet) bool { return t.Fence == 0 || !slices.Contains(epochs, t.Epoch) }
		if err == nil && slices.ContainsFunc(plan.checked, isUnprotected) {
			err = ErrStale
		}
		if err != nil {
			return nil, errors.Join(err, lift())
		}
	}
	if len(plan.change.Predicates)+len(plan.change.Types) == 0 {
		return plan.building, nil
	}
	plan.change.IfTypes, err = condition, ErrStale
	if !update.IsEdit || b.hasSamePredicates(a.shard.State().Schema(), update) {
		err = a.requestChange(ctx, plan.change)
	}
	if errors.Is(err, ErrStale) {
		err = errors.Join(err, lift())
	}
	return plan.building, err
}

// withParts adds the other parts of split predicates to an update. Each part has the definition of its predicate.
func (a *Alterer) withParts(update schema.Update) schema.Update {
	st := a.shard.State()
	var more []*schema.Predicate
	for _, def := range update.Predicates {
		for _, p := range st.Parts(def.Name, graph.MaxTimestamp) {
			if p.Name != def.Name {
				part := *def
				part.Name = p.Name
				more = append(more, &part)
			}
		}
	}
	update.Predicates = append(slices.Clip(update.Predicates), more...)
	return update
}

// checkPartVectors returns an error if an update adds a vector index to a split predicate whose parts have vectors of different lengths.
// planAlter compares only the vectors within each part. ts is the timestamp of the fence.
func (a *Alterer) checkPartVectors(ctx context.Context, update schema.Update, ts graph.Timestamp) error {
	st := a.shard.State()
	for _, def := range update.Predicates {
		old, _ := st.Schema().Predicate(def.Name)
		if !addsVectorIndex(old, def) || st.Parts(def.Name, ts) == nil {
			continue
		}
		r := a.peers.NewReader(ts, false, new(lookup.Scratch))
		if err := st.CheckPartVectors(ctx, ts, &r, def); err != nil {
			return err
		}
	}
	return nil
}

// inspector examines the data of predicates before their definitions change. peers.Inspector implements it.
type inspector interface {
	HasData(ctx context.Context, p graph.Predicate) (bool, error)
	CheckValues(ctx context.Context, def *schema.Predicate) error
}

// planAlter checks an update against the schema and the data, and returns the required change.
func (a *Alterer) planAlter(ctx context.Context, update schema.Update, data inspector) (*alterPlan, error) {
	defs := withMergePredicates(a.shard.State().Schema(), update.Predicates)
	tablets := a.tablets(defs) // read before the schema, so that their epochs show a change in between
	defs, err := a.chooseTokenizers(ctx, defs)
	if err != nil {
		return nil, err
	}
	current := a.shard.State().Schema()
	if !a.hasAllParts(defs, tablets) {
		return nil, ErrStale
	}
	if err := current.Check(update, func(p graph.Predicate) (bool, error) { return data.HasData(ctx, p) }); err != nil {
		return nil, err
	}
	plan := &alterPlan{change: &pb.AlterRequest{}}
	for _, def := range defs {
		old, _ := current.Predicate(def.Name)
		if old != nil && old.SameDefinition(def) {
			if len(old.Building) > 0 {
				plan.building = append(plan.building, old)
			}
			continue
		}
		if old != nil && len(old.Building) > 0 {
			return nil, fmt.Errorf("predicate %s: %w", def.Name, ErrIndexing)
		}
		if becomesUnique(old, def) && a.shard.State().Parts(def.Name, graph.MaxTimestamp) != nil {
			return nil, fmt.Errorf("predicate %s is split and cannot become @unique, because two parts may have the same value", def.Name)
		}
		rebuild := schema.Diff(old, def)
		if dependsOnValues(old, def, rebuild) {
			if err := data.CheckValues(ctx, def); err != nil {
				return nil, err
			}
			if t := tablets[def.Name]; t != nil {
				plan.checked = append(plan.checked, t)
			}
		}
		if tablet := tablets[def.Name]; old != nil && tablet != nil && old.IsUID() != def.IsUID() {
			// The predicate has no data, but a history of edges cannot be read as one of values. So the predicate is dropped and created
			// again.
			recreated := definitionChange(def, tablet.Epoch)
			recreated.Group = tablet.Group
			plan.change.Predicates = append(plan.change.Predicates, &pb.PredicateChange{
				Namespace: tablet.Namespace, Predicate: tablet.Predicate, IfEpoch: tablet.Epoch,
			}, recreated)
			continue
		}
		next := *def
		next.Building = a.missingIndexes(old, rebuild)
		if len(next.Building) > 0 {
			plan.building = append(plan.building, &next)
		}
		plan.change.Predicates = append(plan.change.Predicates, definitionChange(&next, tablets[def.Name].GetEpoch()))
	}
	types := update.Types
	if update.GraphQL != nil {
		types = append(slices.Clip(types), update.GraphQL)
	}
	for _, t := range types {
		plan.change.Types = append(plan.change.Types, &pb.TypeChange{
			Namespace: uint64(t.Namespace), Name: t.Name, Definition: t.AppendBinary(nil),
		})
	}
	return plan, nil
}

// hasAllParts reports whether no predicate was split or joined since withParts has returned defs. tablets contains their tablets. Zero
// notices later changes by the epochs.
func (a *Alterer) hasAllParts(defs []*schema.Predicate, tablets map[graph.Predicate]*pb.Tablet) bool {
	st := a.shard.State()
	return !slices.ContainsFunc(defs, func(def *schema.Predicate) bool {
		return schema.FirstUID(def.Name.Name) != 0 && tablets[def.Name] == nil ||
			slices.ContainsFunc(st.Parts(def.Name, graph.MaxTimestamp), func(p shard.Part) bool { return tablets[p.Name] == nil })
	})
}

// withMergePredicates adds the existing merge predicates of defs, whose definitions follow from theirs.
func withMergePredicates(current schema.Snapshot, defs []*schema.Predicate) []*schema.Predicate {
	out := slices.Clip(defs)
	for _, def := range defs {
		if m := def.MergePredicate(); m != nil && current.Has(m.Name) {
			out = append(out, m)
		}
	}
	return out
}

// dependsOnValues reports whether a stored value, also one that is written during the change, may contradict the definition def.
func dependsOnValues(old, def *schema.Predicate, r schema.Rebuild) bool {
	// Earlier versions of the program removed @lang without a check, so a value that becomes a list may still have translations.
	hidesTranslations := old != nil && (old.Lang && !def.Lang || r.ToList && old.Type.IsString())
	return r.Retype || len(r.AddIndex) > 0 || hidesTranslations || becomesUnique(old, def) || addsVectorIndex(old, def) ||
		changesCRDT(old, def)
}

// tablets returns the existing tablets of the predicates.
func (a *Alterer) tablets(defs []*schema.Predicate) map[graph.Predicate]*pb.Tablet {
	out := map[graph.Predicate]*pb.Tablet{}
	for _, def := range defs {
		if t, ok := a.shard.State().TabletInZero(def.Name); ok {
			out[def.Name] = t
		}
	}
	return out
}

// missingIndexes returns the names of the indexes to build from existing data. A new predicate has none.
func (a *Alterer) missingIndexes(old *schema.Predicate, r schema.Rebuild) []string {
	if old == nil {
		return nil
	}
	var names []string
	for _, t := range r.AddIndex {
		names = append(names, tok.BuildName(t))
	}
	if r.AddReverse {
		names = append(names, schema.BuildingReverse)
	}
	if r.AddCount {
		names = append(names, schema.BuildingCount)
	}
	return names
}

// becomesUnique reports whether a change adds @unique to an existing predicate.
func becomesUnique(old, def *schema.Predicate) bool { return def.Unique && old != nil && !old.Unique }

// changesCRDT reports whether a change adds, removes or replaces the @crdt of an existing predicate. The predicate must be empty.
func changesCRDT(old, def *schema.Predicate) bool { return old != nil && old.CRDT != def.CRDT }

// addsVectorIndex reports whether a change adds a vector index to an existing predicate.
func addsVectorIndex(old, def *schema.Predicate) bool {
	return def.Vector != nil && old != nil && def.Type != types.Any && (old.Vector == nil || old.Type == types.Any)
}
