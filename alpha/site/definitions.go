package site

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// define creates the predicates and types that this site lacks. It returns an error if the predicate of an edge has another kind of data
// here.
func (x *Exchange) define(ctx context.Context, definitions []*pb.SchemaChange, edges []*pb.Edge) error {
	now := x.cfg.Shard.State().Schema()
	var missing []*schema.Predicate
	for _, d := range definitions {
		update, err := schema.Parse(d.Definition)
		if err != nil {
			return fault.New(fault.Invalid, "definition of %s%s at another site: %w", d.Predicate, d.Type, err)
		}
		update.SetNamespace(graph.Namespace(d.Namespace))
		for _, p := range update.Predicates {
			if m := p.MergePredicate(); m != nil && !now.Has(m.Name) {
				missing = append(missing, m)
			}
			old, exists := now.Predicate(p.Name)
			if !exists {
				missing = append(missing, p)
			} else if (old.IsUID() != p.IsUID() || old.List != p.List || old.CRDT != p.CRDT) &&
				slices.ContainsFunc(edges, func(e *pb.Edge) bool { return isOf(p, e) }) {
				return fault.New(fault.Invalid, "predicate %s differs between the sites: it is %q here and %q there. Change the schema of "+
					"one site, so that both have edges or values, both a list or a single one, and the same @crdt",
					p.Name, old.AppendText(nil), d.Definition)
			}
		}
		if d.Type != "" && !hasType(now, d) {
			if err := x.cfg.Alterer.RestoreDefinition(ctx, d); err != nil {
				return err
			}
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return x.cfg.Alterer.CreatePredicates(ctx, missing)
}

// isOf reports whether an edge has the given predicate, or its merge predicate.
func isOf(p *schema.Predicate, e *pb.Edge) bool {
	name := predicateOf(e)
	if of, ok := schema.MergedPredicate(name.Name); ok {
		name.Name = of
	}
	return name == p.Name
}

func hasType(s schema.Snapshot, d *pb.SchemaChange) bool {
	return slices.ContainsFunc(s.Types(), func(t *schema.Type) bool { return t.Name == d.Type && uint64(t.Namespace) == d.Namespace })
}

// isRedefined reports whether a predicate was created or dropped, or changed between edges and values.
func isRedefined(before, now schema.Snapshot, name graph.Predicate) bool {
	old, existed := before.Predicate(name)
	p, exists := now.Predicate(name)
	return existed != exists || exists && old.IsUID() != p.IsUID()
}

func definitionOf(p *schema.Predicate) *pb.SchemaChange {
	return &pb.SchemaChange{Namespace: uint64(p.Name.Namespace), Predicate: p.Name.Name, Definition: string(p.AppendText(nil))}
}

// definitionsOf returns the definitions of the predicates of edges.
func (s *service) definitionsOf(edges []*pb.Edge) (out []*pb.SchemaChange) {
	now := s.cfg.Shard.State().Schema()
	seen := map[graph.Predicate]bool{}
	for _, e := range edges {
		name := predicateOf(e)
		if of, ok := schema.MergedPredicate(name.Name); ok { // its definition follows from that of the predicate with a CRDT
			name.Name = of
		}
		if seen[name] {
			continue
		}
		seen[name] = true
		if p, ok := now.Predicate(name); ok {
			out = append(out, definitionOf(p))
		}
	}
	return out
}

// definitions returns the definitions of the predicates and types that have changed in an interval and were not dropped since.
func (s *service) definitions(t *pb.Topology, after, upto graph.Timestamp) (out []*pb.SchemaChange) {
	st := s.cfg.Shard.State()
	now := st.Schema()
	changes, _ := st.SchemaChanges(after, upto) // if the group is newer than after, these include all current definitions
	for _, c := range changes {
		name := graph.Predicate{Namespace: graph.Namespace(c.Namespace), Name: c.Predicate}
		p, exists := now.Predicate(name)
		switch {
		case c.Namespace != 0: // see isShared
		case c.Type != "":
			if c.Definition != "" && !schema.IsReserved(c.Type) {
				out = append(out, c)
			}
		case exists && !schema.IsReserved(c.Predicate) && !slices.Contains(t.Stay, c.Predicate) && !slices.Contains(t.Dropping, c.Predicate):
			out = append(out, definitionOf(p))
		}
	}
	return out
}
