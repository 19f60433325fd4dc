package alter

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/schema/tok"
)

// Older programs know only the coarse tokenizers for float and bigfloat; see tok.Coarse. An index gets the precise one in two schema
// changes. The first adds the precise index, so that queries can use the coarse one during the build. The second removes the coarse index
// when no readable snapshot needs it.

const (
	refineInterval = time.Minute
	// refineDelay is the time for which every node must have supported precise indexes before they replace coarse ones unasked. Until then,
	// an operator can go back to the older version.
	refineDelay = time.Hour
)

// supportsPrecise reports whether every node of the cluster knows the precise tokenizers.
func (a *Alterer) supportsPrecise(ctx context.Context) (bool, error) {
	st, err := a.zero.State(ctx)
	if err != nil {
		return false, fmt.Errorf("reading the versions of the nodes: %w", err)
	}
	return st.LogFormat >= fsm.PreciseIndexFormat, nil
}

// chooseTokenizers returns the definitions with the tokenizers for float and bigfloat that suit the cluster and the existing indexes.
func (a *Alterer) chooseTokenizers(ctx context.Context, defs []*schema.Predicate) ([]*schema.Predicate, error) {
	isRefinable := func(def *schema.Predicate) bool { return def.HasPreciseIndex() || def.HasCoarseIndex() }
	if !slices.ContainsFunc(defs, isRefinable) {
		return defs, nil
	}
	isSupported, err := a.supportsPrecise(ctx)
	if err != nil {
		return nil, err
	}
	current, out := a.shard.State().Schema(), slices.Clone(defs)
	for i, def := range defs {
		if !isRefinable(def) {
			continue
		}
		old, _ := current.Predicate(def.Name)
		next, precise := *def, tok.Precise(def.Index[0]) // a number has no other index
		hasIndex := old != nil && old.Type == def.Type && old.Indexed()
		switch {
		case hasIndex && (old.HasPreciseIndex() || !isSupported || len(old.Building) > 0):
			next.Index = old.Index
		case hasIndex:
			next.Index = []tok.Tokenizer{precise, tok.Coarse(precise)}
		case isSupported:
			next.Index = []tok.Tokenizer{precise}
		default:
			next.Index = []tok.Tokenizer{tok.Coarse(precise)}
		}
		out[i] = &next
	}
	return out, nil
}

// RefineIndexes replaces the coarse indexes of this group's tablets by precise ones while isLeader returns true. It builds one at a time,
// and returns when ctx ends.
func (a *Alterer) RefineIndexes(ctx context.Context, isLeader func() bool) error {
	var supportedFor time.Duration
	for sleep.For(ctx, refineInterval) == nil {
		tablets, isBuilding := a.coarseTablets()
		if len(tablets) == 0 || !isLeader() {
			continue
		}
		isSupported, err := a.supportsPrecise(ctx)
		if supportedFor += refineInterval; err == nil && !isSupported {
			supportedFor = 0
		}
		if isSupported {
			err = a.refine(ctx, tablets, !isBuilding && supportedFor > refineDelay)
		}
		if err != nil && !errors.Is(err, ErrStale) && ctx.Err() == nil {
			a.lg.Warn("replacing a coarse index failed; will retry", "err", err)
		}
	}
	return ctx.Err()
}

// coarseTablet is a tablet with a coarse index.
type coarseTablet struct {
	*pb.Tablet
	def *schema.Predicate
}

// coarseTablets returns this group's tablets with a coarse index that are not being changed. isBuilding reports whether any tablet of the
// group has an index build.
func (a *Alterer) coarseTablets() (list []coarseTablet, isBuilding bool) {
	for _, t := range a.shard.State().Tablets() {
		def, err := schema.DecodePredicate(t.Schema)
		switch {
		case err != nil: // the replica has decoded it before
		case len(def.Building) > 0:
			isBuilding = true
		case def.HasCoarseIndex() && t.Move == nil && t.Fence == 0:
			list = append(list, coarseTablet{t, def})
		}
	}
	return list, isBuilding
}

// refine removes the coarse indexes that are no longer needed. If mayBuild is set, it also begins to build one precise index.
func (a *Alterer) refine(ctx context.Context, tablets []coarseTablet, mayBuild bool) error {
	for _, t := range tablets {
		next, precise := *t.def, tok.Precise(t.def.Index[0])
		switch {
		case t.def.HasPreciseIndex() && a.shard.OldestSnapshot() >= a.shard.State().TabletChangedAt(t.def.Name):
			next.Index = []tok.Tokenizer{precise}
		case !t.def.HasPreciseIndex() && mayBuild && a.shard.CheckFreeSpace(0) == nil:
			next.Index, next.Building = []tok.Tokenizer{precise, tok.Coarse(precise)}, []string{tok.BuildName(precise)}
			mayBuild = false
		default:
			continue
		}
		change := definitionChange(&next, t.Epoch)
		change.IfSchema = t.Schema
		if err := a.requestChange(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{change}}); err != nil {
			return err
		}
	}
	return nil
}
