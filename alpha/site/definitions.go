package site

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"dragg/alpha/alter"
	"dragg/alpha/internal/cypher/index"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/storedname"
	"dragg/posting/record"
	"dragg/protos/pb"
	"dragg/schema"
)

// define adapts the schema of this site to a window of another one. It creates missing predicates and types, adds missing fields to types,
// and adds @lang for translations. It returns an error if the predicate of an edge has another kind of data here.
func (x *Exchange) define(ctx context.Context, definitions []*pb.SchemaChange, edges []*pb.Edge) error {
	theirs, err := parseDefinitions(definitions)
	if err != nil {
		return err
	}
	now := x.cfg.Shard.State().Schema()
	var missing []*schema.Predicate
	for _, p := range theirs.Predicates() {
		if m := p.MergePredicate(); m != nil && !now.Has(m.Name) {
			missing = append(missing, m)
		}
		if !now.Has(p.Name) {
			missing = append(missing, p)
		}
	}
	if len(missing) > 0 {
		if err := x.cfg.Alterer.CreatePredicates(ctx, missing); err != nil {
			return err
		}
	}
	if err := x.extendTypes(ctx, theirs.Types()); err != nil {
		return err
	}
	if err := checkKinds(x.cfg.Shard.State().Schema(), theirs, edges); err != nil {
		return err
	}
	for _, e := range edges {
		if lacksLang(x.cfg.Shard.State().Schema(), e) {
			if err := x.cfg.Alterer.AddLang(ctx, predicateOf(e)); err != nil {
				return fmt.Errorf("adding @lang to predicate %s, because another site has translations: %w", predicateOf(e), err)
			}
		}
	}
	return nil
}

// parseDefinitions returns the schema that another site has sent. Of several definitions with one name, the last one counts.
func parseDefinitions(definitions []*pb.SchemaChange) (schema.Snapshot, error) {
	var all schema.Update
	for _, d := range definitions {
		update, err := schema.ParseStored(d.Definition)
		if err != nil {
			return schema.Snapshot{}, fault.New(fault.Invalid, "definition of %s%s at another site: %w", d.Predicate, d.Type, err)
		}
		update.SetNamespace(graph.Namespace(d.Namespace))
		all.Predicates, all.Types = append(all.Predicates, update.Predicates...), append(all.Types, update.Types...)
	}
	return schema.Snapshot{}.With(all), nil
}

// extendTypes creates the types of another site, or adds their missing fields. It removes none, because the other site may not have
// received a field yet.
func (x *Exchange) extendTypes(ctx context.Context, theirs []*schema.Type) error {
	if len(theirs) == 0 {
		return nil
	}
	if err := x.merging.Acquire(ctx, 1); err != nil { // another link may extend the same type
		return err
	}
	defer x.merging.Release(1)
	for _, t := range withWorkingIndexes(x.cfg.Shard.State().Schema(), theirs) {
		err := x.cfg.Alterer.EditTypes(ctx, t.Namespace, func(now schema.Snapshot) (schema.Update, error) {
			next := t.Clone()
			if own, exists := now.Type(t.Name); exists {
				next.Unique, next.Named = own.Unique, own.Named // like an index, each site changes them separately
				next.AddFields(own.Fields...)
				if len(next.Fields) == len(own.Fields) {
					return schema.Update{}, nil
				}
			}
			return schema.Update{Types: []*schema.Type{next}}, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// withWorkingIndexes returns the types of another site without the indexes of Cypher that would not work here. An existing predicate or
// type receives no index of another site, so such a declaration would only keep users from creating the index. Nor does a name
// arrive that an index of other labels has here; a uniqueness constraint then holds without its name.
func withWorkingIndexes(own schema.Snapshot, theirs []*schema.Type) []*schema.Type {
	out := make([]*schema.Type, len(theirs))
	for i, t := range theirs {
		out[i] = t.Clone()
		out[i].Named = slices.DeleteFunc(out[i].Named, func(n schema.Named) bool {
			state, _ := (&index.Index{Named: n, IsForRelationships: strings.HasSuffix(t.Name, storedname.EdgeSuffix)}).State(own)
			return state == index.Failed || isNameTaken(own, t.Namespace, n) || slices.ContainsFunc(theirs, func(other *schema.Type) bool {
				old, exists := own.Type(other.Name)
				return exists && slices.ContainsFunc(other.Named, n.Equal) && !slices.ContainsFunc(old.Named, n.Equal)
			})
		})
	}
	return out
}

// isNameTaken reports whether n would be a second index with its name. Equal full-text indexes of several labels are one index.
func isNameTaken(own schema.Snapshot, ns graph.Namespace, n schema.Named) bool {
	return slices.ContainsFunc(own.Types(), func(t *schema.Type) bool {
		return t.Namespace == ns && slices.ContainsFunc(t.Named, func(old schema.Named) bool {
			return old.Name == n.Name && (n.Kind != schema.NamedFullText || !old.Equal(n))
		})
	})
}

// checkKinds returns an error if the predicate of an edge has another kind of data at the site that has sent it.
func checkKinds(own, theirs schema.Snapshot, edges []*pb.Edge) error {
	for _, p := range theirs.Predicates() {
		old, exists := own.Predicate(p.Name)
		if exists && !isSameKind(old, p) && slices.ContainsFunc(edges, func(e *pb.Edge) bool { return isOf(p, e) }) {
			advice := "Change the schema of one site, so that both have the same type, both a list or a single one, and the same @crdt"
			if old.IsUID() != p.IsUID() {
				advice += ". If both have data, first copy its data to a predicate with another name at that site, and delete it"
			}
			return fault.New(fault.Invalid, "predicate %s differs between the sites: it is %q here and %q there. %s",
				p.Name, old.AppendText(nil), p.AppendText(nil), advice)
		}
	}
	return nil
}

// isSameKind reports whether the same writes result in the same values under both definitions.
func isSameKind(a, b *schema.Predicate) bool {
	return (a.Type == b.Type || a.Type.IsString() && b.Type.IsString()) && a.List == b.List && a.CRDT == b.CRDT
}

// isOf reports whether an edge has the given predicate, its merge predicate, or one of its companions.
func isOf(p *schema.Predicate, e *pb.Edge) bool {
	name := predicateOf(e)
	if name == p.Name {
		return true
	}
	name.Name, _ = schema.Accompanied(name.Name)
	if of, ok := schema.MergedPredicate(name.Name); ok {
		name.Name = of
	}
	return name == p.Name
}

// lacksLang reports whether e sets a translation of a single text that has no @lang in s.
func lacksLang(s schema.Snapshot, e *pb.Edge) bool {
	if e.Lang == "" {
		return false
	}
	p, ok := s.Predicate(predicateOf(e))
	return ok && !p.Lang && !p.List && p.Type.IsString()
}

// checkDefined returns an error if the schema has changed since define has accepted a window. now is the schema of the merge.
func checkDefined(now schema.Snapshot, w *pb.Window) error {
	theirs, err := parseDefinitions(w.Definitions)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(w.Edges, func(e *pb.Edge) bool { return lacksLang(now, e) }) {
		return alter.ErrStale
	}
	return checkKinds(now, theirs, w.Edges)
}

// decodeWrite returns a write of a window that define has accepted. ok is false if the write must not be merged.
//
// The write may be older than its definition. If its value does not fit, the sender has replaced or deleted the value before it changed the
// definition, and a later window contains that write. Until then, the value counts as deleted.
func decodeWrite(now schema.Snapshot, m *pb.Edge) (e graph.Edge, ok bool, err error) {
	e, err = wire.DecodeEdge(m)
	p, exists := now.Predicate(e.Predicate)
	switch {
	case err != nil || !exists || p.IsUID():
		return e, err == nil, err
	case e.Op != graph.Set:
		return e, !m.ByStoredId || !p.List, nil
	case fits(p, &e):
		return e, true, nil
	}
	id := record.LangValueID(e.Lang)
	if p.List && e.Lang == "" {
		id = types.Fingerprint(e.Value)
	}
	return graph.Edge{Subject: e.Subject, Predicate: e.Predicate, Op: graph.Delete, Object: graph.UID(id), Stamp: e.Stamp}, true, nil
}

// fits reports whether queries of p can return the value that e sets.
func fits(p *schema.Predicate, e *graph.Edge) bool {
	_, err := types.Convert(e.Value, p.Type)
	return err == nil && (e.Lang == "" || !p.List)
}

// isRedefined reports whether a predicate was created or dropped, or has another kind of data.
func isRedefined(before, now schema.Snapshot, name graph.Predicate) bool {
	old, existed := before.Predicate(name)
	p, exists := now.Predicate(name)
	return existed != exists || exists && !isSameKind(old, p)
}

func definitionOf(p *schema.Predicate) *pb.SchemaChange {
	return &pb.SchemaChange{Namespace: uint64(p.Name.Namespace), Predicate: p.Name.Name, Definition: string(p.AppendText(nil))}
}

// definitionsOf returns the definitions of the predicates of edges, and of those to which companions belong.
func definitionsOf(now schema.Snapshot, edges []*pb.Edge) (out []*pb.SchemaChange) {
	seen := map[graph.Predicate]bool{}
	add := func(name graph.Predicate) {
		if seen[name] {
			return
		}
		seen[name] = true
		if p, ok := now.Predicate(name); ok {
			out = append(out, definitionOf(p))
		}
	}
	for _, e := range edges {
		name := predicateOf(e)
		if of, ok := schema.MergedPredicate(name.Name); ok { // its definition follows from that of the predicate with a CRDT
			name.Name = of
		}
		add(name)
		if of, ok := schema.Accompanied(name.Name); ok {
			add(graph.Predicate{Namespace: name.Namespace, Name: of})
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
			if current, ok := now.Type(c.Type); ok && !schema.IsReserved(c.Type) {
				out = append(out, &pb.SchemaChange{Type: c.Type, Definition: string(current.AppendText(nil))})
				out = append(out, uniqueFieldsOf(t, now, current)...)
			}
		case exists && sharesDefinition(t, now, p) && !slices.Contains(t.Dropping, c.Predicate):
			out = append(out, definitionOf(p))
		}
	}
	return out
}

// sharesDefinition reports whether other sites receive the definition of p. If its data stays at each site, they receive it only if a
// constraint depends on it. Their first write would otherwise define it without the constraint.
func sharesDefinition(t *pb.Topology, now schema.Snapshot, p *schema.Predicate) bool {
	if schema.IsCompanion(p.Name.Name) {
		return isShared(t, now, p.Name)
	}
	if p.Name.Namespace != 0 || schema.IsReserved(p.Name.Name) {
		return false
	}
	return !storedname.Covers(t.Stay, p.Name.Name) || p.Unique || p.Owns || len(now.UniqueRulesOf(p.Name)) > 0
}

// uniqueFieldsOf returns the definitions that the directives @unique of a type need.
func uniqueFieldsOf(t *pb.Topology, now schema.Snapshot, typ *schema.Type) (out []*pb.SchemaChange) {
	for _, name := range slices.Concat(typ.Unique...) {
		if p, ok := now.Predicate(graph.Pred(name)); ok && !slices.Contains(t.Dropping, name) {
			out = append(out, definitionOf(p))
		}
	}
	return out
}
