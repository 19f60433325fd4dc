package alter

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"dragg/graph"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/schema"
)

// Edit derives a change from the current definitions of a namespace. It is called again if they change before the result is applied, so
// concurrent edits do not lose one another.
type Edit func(current schema.Snapshot) (schema.Update, error)

// Limits of the repetitions of an Edit. Of the edits that collide, one succeeds.
const (
	maxEditAttempts = 200
	maxEditPause    = 20 * time.Millisecond
)

// Edit changes predicates and types of a namespace, and waits for the index builds. Unlike Alter, it also waits for the builds that keep it
// from beginning, and can remove directives @named.
func (a *Alterer) Edit(ctx context.Context, ns graph.Namespace, edit Edit) error {
	if err := a.shard.CheckFreeSpace(0); err != nil {
		return err
	}
	return a.repeatEdit(ctx, ns, edit, func(update schema.Update, b basis) error {
		if err := a.checkNodeRules(ctx, update); err != nil {
			return err
		}
		start, err := a.timestamps.Next(ctx)
		if err != nil {
			return fmt.Errorf("allocating a timestamp: %w", err)
		}
		building, err := a.tryAlter(ctx, update, b, start.MaxCommitTs)
		if errors.Is(err, ErrIndexing) {
			return a.waitForOthers(ctx, ns)
		}
		if err != nil {
			return err
		}
		return a.waitBuilt(ctx, building)
	})
}

// waitForOthers waits until the current index builds of a namespace are complete, and then returns ErrStale.
func (a *Alterer) waitForOthers(ctx context.Context, ns graph.Namespace) error {
	for _, p := range a.shard.State().Schema().Building() {
		if p.Namespace != ns {
			continue
		}
		if err := a.shard.WaitBuilt(ctx, p); err != nil {
			return err
		}
	}
	return ErrStale
}

// EditTypes is like Edit for a change of only types. It checks neither their fields nor the data, and leaves all epochs as they are, so
// open transactions continue.
func (a *Alterer) EditTypes(ctx context.Context, ns graph.Namespace, edit Edit) error {
	return a.repeatEdit(ctx, ns, edit, func(update schema.Update, b basis) error {
		r := &pb.AlterRequest{IfTypes: b.condition(update)}
		for _, t := range update.Types {
			r.Types = append(r.Types, &pb.TypeChange{Namespace: uint64(ns), Name: t.Name, Definition: t.AppendBinary(nil)})
		}
		return a.requestChange(ctx, r)
	})
}

func (a *Alterer) repeatEdit(ctx context.Context, ns graph.Namespace, edit Edit, apply func(schema.Update, basis) error) error {
	for attempt := range maxEditAttempts {
		b := basis{schema: a.shard.State().Schema()}
		update, err := edit(b.schema.In(&schema.View{Namespace: ns}))
		if err != nil || len(update.Predicates)+len(update.Types) == 0 {
			return err
		}
		update.IsEdit = true
		if err := apply(update, b); !errors.Is(err, ErrStale) {
			return err
		}
		if err := sleep.For(ctx, rand.N(min(time.Duration(attempt+1)*time.Millisecond, maxEditPause))); err != nil {
			return err
		}
	}
	return ErrStale
}

// basis is the schema from which an update was derived.
type basis struct{ schema schema.Snapshot }

// condition returns what Zero must still have for an update to be right, or nil. Every update of types depends on the directives @named,
// which it keeps. An edit also depends on the rest of its types.
func (b basis) condition(update schema.Update) *pb.TypeCondition {
	if len(update.Types) == 0 {
		return nil
	}
	ns := update.Types[0].Namespace
	c := &pb.TypeCondition{Namespace: uint64(ns)}
	for i := 0; i < len(update.Types) && update.IsEdit; i++ {
		c.Whole = append(c.Whole, update.Types[i].Name)
	}
	all := b.schema.In(&schema.View{Namespace: ns}).Types()
	c.Digest = schema.TypeDigest(all, func(name string) bool { return slices.Contains(c.Whole, name) })
	return c
}

// hasSamePredicates reports whether the predicates of an update are still defined as in the basis. Zero notices later changes by the
// epochs.
func (b basis) hasSamePredicates(now schema.Snapshot, update schema.Update) bool {
	return !slices.ContainsFunc(update.Predicates, func(p *schema.Predicate) bool {
		old, existed := b.schema.Predicate(p.Name)
		current, exists := now.Predicate(p.Name)
		return existed != exists || exists && !old.SameDefinition(current)
	})
}
