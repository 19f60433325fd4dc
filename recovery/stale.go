package recovery

import (
	"cmp"
	"fmt"
	"slices"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

// staleFilter finds the data of a replica that lags behind the recovered moment, and that is known to have been replaced since.
type staleFilter struct {
	parts  map[graph.Predicate][]part // tablets of each predicate at the recovered moment, by their first uid
	schema schema.Snapshot            // at the recovered moment
}

// part is a tablet at the recovered moment.
type part struct {
	first graph.UID
	// isCurrent reports that the replica has the present copy. Otherwise the tablet has moved, or was split, joined or dropped.
	isCurrent bool
}

func newStaleFilter(reference, g *group) staleFilter {
	f := staleFilter{parts: map[graph.Predicate][]part{}, schema: reference.shard.State().Schema()}
	for _, t := range reference.shard.State().AllTablets() {
		name := graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: schema.PredicateOf(t.Predicate)}
		f.parts[name] = append(f.parts[name], part{first: schema.FirstUID(t.Predicate), isCurrent: g.serves(t)})
	}
	for _, parts := range f.parts {
		slices.SortFunc(parts, func(a, b part) int { return cmp.Compare(a.first, b.first) })
	}
	return f
}

// isOutdated reports whether a value or edge belongs to a copy that was replaced, or does not fit the present definition.
func (f staleFilter) isOutdated(c *pb.Change) bool {
	name := graph.Predicate{Namespace: graph.Namespace(c.Namespace), Name: c.Predicate}
	isCurrent := false
	for _, p := range f.parts[name] {
		if p.first <= graph.UID(c.Uid) {
			isCurrent = p.isCurrent
		}
	}
	def, ok := f.schema.Predicate(name)
	return !isCurrent || ok && !fits(c.Edge, def)
}

// fits reports whether a definition permits a value or edge. A change of a definition is refused while a value does not fit, so such a
// value was changed or deleted before.
func fits(edge *pb.Edge, def *schema.Predicate) bool {
	if def.IsUID() || edge.Value == nil {
		return def.IsUID() == (edge.Value == nil)
	}
	if edge.Lang != "" && !def.Lang {
		return false
	}
	e, err := wire.DecodeEdge(edge)
	if err != nil || e.Value.Type() == def.Type {
		return true // the restore reports the error
	}
	_, err = types.Convert(e.Value, def.Type)
	return err == nil
}

// redefined returns the tablets of a lagging replica whose type has changed before the recovered moment.
func (c *Cluster) redefined(g *group) (names []graph.Predicate) {
	if g.watermark() >= c.reference.watermark() {
		return nil
	}
	then, now := g.shard.State().Schema(), c.reference.shard.State().Schema()
	for _, t := range c.reference.shard.State().AllTablets() {
		name := graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: schema.PredicateOf(t.Predicate)}
		old, existed := then.Predicate(name)
		def, exists := now.Predicate(name)
		if !existed || !exists || !g.serves(t) || slices.Contains(names, name) {
			continue
		}
		if old.Type != def.Type || old.List != def.List || old.Lang != def.Lang {
			names = append(names, name)
		}
	}
	return names
}

// constraintsAtRisk returns the definitions in now that the data of a lagging replica may violate. then is the schema of the replica,
// and serves reports whether it provides one of the tablets. A constraint is safe only if the replica has checked it on all of its data.
func constraintsAtRisk(then, now schema.Snapshot, tablets []*pb.Tablet, serves func(*pb.Tablet) bool) (names []string) {
	isOld, isNew := map[graph.Predicate]bool{}, map[graph.Predicate]bool{} // a split predicate can be both
	for _, t := range tablets {
		name := graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: schema.PredicateOf(t.Predicate)}
		isOld[name], isNew[name] = isOld[name] || serves(t), isNew[name] || !serves(t)
	}
	for _, def := range now.Predicates() {
		old, existed := then.Predicate(def.Name)
		if !existed || !isOld[def.Name] {
			continue
		}
		if def.Unique && (!old.Unique || old.Type != def.Type || isNew[def.Name]) {
			names = append(names, fmt.Sprintf("@unique of %s", def.Name))
		}
		if def.Vector != nil && old.Vector == nil {
			names = append(names, fmt.Sprintf("the vector index of %s", def.Name))
		}
	}
	for _, t := range now.Types() {
		for _, rule := range t.UniqueRules() {
			wasChecked := slices.ContainsFunc(then.UniqueRulesOf(rule.Predicate(schema.TypePredicate)), func(o schema.UniqueRule) bool {
				return o.Type.Name == t.Name && o.Type.HasUnique(rule.Fields)
			})
			hasOld := slices.ContainsFunc(rule.Predicates(), func(p graph.Predicate) bool { return isOld[p] })
			hasNew := slices.ContainsFunc(rule.Predicates(), func(p graph.Predicate) bool { return isNew[p] })
			if hasOld && (hasNew || !wasChecked) {
				names = append(names, fmt.Sprintf("%s in namespace %d", rule, t.Namespace))
			}
		}
	}
	return names
}
