package alter

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// ChangeSite changes what this cluster knows about itself as a site, and about the other sites.
func (a *Alterer) ChangeSite(ctx context.Context, s *pb.OwnSite) error {
	err := a.requestChange(ctx, &pb.AlterRequest{Site: s})
	if errors.Is(err, ErrStale) {
		return fault.New(fault.Aborted, "the topology was changed at the same time, or is older than the current one: try again")
	}
	return err
}

// AddLang adds @lang to a predicate with a single text, because another site has sent a translation.
func (a *Alterer) AddLang(ctx context.Context, name graph.Predicate) error {
	t, exists := a.shard.State().TabletInZero(name)
	if !exists {
		return ErrStale
	}
	def, err := schema.DecodePredicate(t.Schema)
	if err != nil {
		return err
	}
	if !def.Type.IsString() || def.List {
		return ErrStale
	}
	def.Type, def.Lang, def.Building = types.String, true, nil
	return a.applyUpdate(ctx, schema.Update{Predicates: []*schema.Predicate{def}}, true)
}

// DropAtSite drops the predicates that own.Topology names. All sites must have stopped using them. It fails if Zero has a newer topology.
func (a *Alterer) DropAtSite(ctx context.Context, own *pb.OwnSite) error {
	r := &pb.AlterRequest{Site: own}
	for _, p := range a.shard.State().Schema().Predicates() {
		name, _ := schema.Accompanied(p.Name.Name)
		if merged, ok := schema.MergedPredicate(name); ok {
			name = merged
		}
		if p.Name.Namespace == 0 && slices.Contains(own.Topology.Dropping, name) {
			r.Predicates = append(r.Predicates, &pb.PredicateChange{Predicate: p.Name.Name, Force: true})
		}
	}
	if len(r.Predicates) == 0 {
		return nil
	}
	return a.requestChange(ctx, r)
}

// DropCopied drops the data that an interrupted copy of another site has written. It fails if this site, which is own, has joined in the
// meantime.
func (a *Alterer) DropCopied(ctx context.Context, own *pb.OwnSite) error {
	r := &pb.AlterRequest{Site: own}
	for _, p := range a.shard.State().Schema().Predicates() {
		if p.Name.Namespace != 0 {
			continue
		}
		_, isMerge := schema.MergedPredicate(p.Name.Name)
		change := &pb.PredicateChange{Predicate: p.Name.Name, Force: true}
		switch p.Name.Name {
		case schema.TypePredicate: // it always exists
			empty := proto.CloneOf(change)
			empty.Schema = p.AppendBinary(nil)
			r.Predicates = append(r.Predicates, change, empty)
		case schema.SiteState, schema.SiteConflicts, schema.SiteUnreachable:
			r.Predicates = append(r.Predicates, change)
		default:
			if isMerge || !schema.IsOfSystem(p.Name.Name) {
				r.Predicates = append(r.Predicates, change)
			}
		}
	}
	return a.requestChange(ctx, r)
}
