package shard

import (
	"cmp"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/schema/tok"
)

// pendingBuild is an index build that this replica has not completed. Every replica builds its indexes from its own data. Zero
// publishes an index as complete when the group's leader has built it; other replicas may still be building it. Each replica
// therefore keeps the state of its own builds in its own record (see metaVersion) and in the Raft snapshots that it sends, not in the
// replicated state.
//
// Apply writes the same data on every replica, with one exception. While the reverse edges of a predicate with @count are
// pending, their lists are incomplete, and this replica derives no counts from them. When the
// reverse edges are complete, the replica builds the counts from the data at its watermark; see withBuild.
type pendingBuild struct {
	names []string        // names of the derived keys, as in schema.Predicate.Building
	ts    graph.Timestamp // timestamp of the data to build from
}

// inheritBuilds takes over the state of the index builds from old, the previous version of the tablet, which may be nil. It
// adds the builds that the new definition starts.
func (t *tablet) inheritBuilds(old *tablet) {
	if old != nil && old.incarnation() == t.incarnation() {
		t.builtTs, t.usage = old.builtTs, old.usage
		for _, o := range old.pendingBuilds {
			names := slices.DeleteFunc(slices.Clone(o.names), func(name string) bool {
				return !t.derives(name) || slices.Contains(t.def.Building, name)
			})
			if len(names) > 0 {
				t.pendingBuilds = append(t.pendingBuilds, pendingBuild{names, o.ts})
			}
		}
	}
	if len(t.def.Building) > 0 {
		t.pendingBuilds = append(t.pendingBuilds, pendingBuild{slices.Clone(t.def.Building), graph.Timestamp(t.source.Ts)})
	}
	t.refreshLocal()
	if old != nil && old.incarnation() == t.incarnation() {
		t.inheritEarlier(old)
	}
}

// inheritEarlier keeps the timestamps from which the complete derived keys of old can be used, because a new build raises derivedFrom.
func (t *tablet) inheritEarlier(old *tablet) {
	for _, name := range derivedNames(t.def) {
		since, isKnown := old.earlier[name]
		if !t.derives(name) || !old.derives(name) || !t.localDef.IndexReady(name) || !isKnown && len(t.def.Building) == 0 {
			continue
		}
		if !isKnown {
			since = t.derivedFrom()
		}
		if t.earlier == nil {
			t.earlier = map[string]graph.Timestamp{}
		}
		t.earlier[name] = since
	}
}

// derivedNames returns the names of the indexes of def, and those of reverse edges and counts.
func derivedNames(def *schema.Predicate) []string {
	return append(indexNames(def), schema.BuildingReverse, schema.BuildingCount)
}

// indexNames returns the names of the indexes of def, as in schema.Predicate.Building.
func indexNames(def *schema.Predicate) (names []string) {
	for _, k := range def.Index {
		names = append(names, tok.BuildName(k))
	}
	if def.Vector != nil {
		names = append(names, def.Vector.String())
	}
	return names
}

// defAt returns the definition for readers at ts. Its field Building names the derived keys that they cannot use.
func (t *tablet) defAt(ts graph.Timestamp) *schema.Predicate {
	if ts >= t.derivedFrom() {
		return t.localDef
	}
	d := *t.def
	d.Building = slices.DeleteFunc(derivedNames(&d), func(name string) bool {
		since, ok := t.earlier[name]
		return ok && ts >= since
	})
	return &d
}

// earlierFloors returns the key ranges of the derived keys in t.earlier, each with the timestamp from which it is complete.
func (t *tablet) earlierFloors() (out []posting.PrefixFloor) {
	add := func(name string, prefix []byte) {
		if since, ok := t.earlier[name]; ok {
			out = append(out, posting.PrefixFloor{Prefix: prefix, Floor: since})
		}
	}
	for _, k := range t.def.Index {
		add(tok.BuildName(k), keys.IndexPrefix(t.incarnation(), k.ID()))
	}
	add(schema.BuildingReverse, keys.ReversePrefix(t.incarnation()))
	add(schema.BuildingCount, keys.CountPrefix(t.incarnation(), false))
	add(schema.BuildingCount, keys.CountPrefix(t.incarnation(), true))
	return out
}

// derives reports whether the tablet's definition requires the derived keys with this name. Names are as in
// schema.Predicate.Building.
func (t *tablet) derives(name string) bool {
	switch name {
	case schema.BuildingReverse:
		return t.def.Reverse
	case schema.BuildingCount:
		return t.def.Count
	}
	return slices.Contains(indexNames(t.def), name)
}

// refreshLocal recomputes localDef from def and pendingBuilds.
func (t *tablet) refreshLocal() {
	t.localDef = t.def
	for _, o := range t.pendingBuilds {
		for _, name := range o.names {
			if !slices.Contains(t.localDef.Building, name) {
				d := *t.localDef
				d.Building = append(slices.Clone(d.Building), name)
				t.localDef = &d
			}
		}
	}
}

// hasPendingBuild reports whether a build of one of these derived keys is pending on this replica.
func (t *tablet) hasPendingBuild(names []string) bool {
	return slices.ContainsFunc(t.pendingBuilds, func(o pendingBuild) bool {
		return slices.ContainsFunc(o.names, func(name string) bool { return slices.Contains(names, name) })
	})
}

// built reports whether this replica has completed an index build, or its first stage, that is still in progress according to
// Zero.
func (t *tablet) built() bool {
	if len(t.def.Building) == 0 {
		return false
	}
	_, stage := posting.NextBuild(t.def)
	if len(stage) == 0 {
		stage = t.def.Building
	}
	return !t.hasPendingBuild(stage)
}

// derivedFrom returns the timestamp from which readers of this replica can use all derived keys of the tablet: indexes, reverse edges
// and counts.
func (t *tablet) derivedFrom() graph.Timestamp {
	return max(graph.Timestamp(t.source.DerivedSince), t.builtTs)
}

// nextBuild returns the next pending build, and the tablet's definition with only the names of this build in Building. ok is
// false if no build is pending, or if it must wait until Zero has recorded the previous one as complete; see posting.NextBuild.
func (t *tablet) nextBuild() (o pendingBuild, def *schema.Predicate, ok bool) {
	if len(t.pendingBuilds) == 0 {
		return pendingBuild{}, nil, false
	}
	o = t.pendingBuilds[0]
	d := *t.def
	d.Building = o.names
	waits := len(o.names) == 1 && o.names[0] == schema.BuildingCount &&
		slices.ContainsFunc(t.def.Building, func(name string) bool { return name != schema.BuildingCount })
	return o, &d, !waits
}

// withBuild returns the tablet after build o has completed the indexes in names, or all of its indexes if names is
// empty. watermark is the highest applied commit. It returns nil if o is no longer the next pending build.
//
// Commits derive the counts of reverse edges only while the reverse lists are complete. If Zero published the reverse edges
// before they were complete on this replica, the commits in between derived no counts. So the counts are built from the data at
// the watermark.
func (t *tablet) withBuild(o pendingBuild, names []string, watermark graph.Timestamp) *tablet {
	if len(t.pendingBuilds) == 0 || t.pendingBuilds[0].ts != o.ts || !slices.Equal(t.pendingBuilds[0].names, o.names) {
		return nil
	}
	next := &tablet{source: t.source, def: t.def, builtTs: max(t.builtTs, o.ts), earlier: t.earlier, usage: t.usage}
	rest := slices.DeleteFunc(slices.Clone(o.names), func(name string) bool {
		return len(names) == 0 || slices.Contains(names, name)
	})
	if len(rest) > 0 {
		next.pendingBuilds = append(next.pendingBuilds, pendingBuild{rest, o.ts})
	}
	next.pendingBuilds = append(next.pendingBuilds, t.pendingBuilds[1:]...)
	for i, later := range next.pendingBuilds {
		if slices.Contains(names, schema.BuildingReverse) && slices.Contains(later.names, schema.BuildingCount) {
			next.pendingBuilds[i].ts = max(later.ts, watermark)
		}
	}
	// Oldest first, so that no complete build has a later timestamp than a pending one; see capture.addCopy.
	slices.SortStableFunc(next.pendingBuilds, func(a, b pendingBuild) int { return cmp.Compare(a.ts, b.ts) })
	next.refreshLocal()
	return next
}

// saveLocal returns the state of the tablet's builds for the replica's record, or nil if there were none.
func (t *tablet) saveLocal() *pb.LocalBuild {
	if len(t.pendingBuilds) == 0 && t.builtTs == 0 {
		return nil
	}
	b := &pb.LocalBuild{Incarnation: t.source.Tablet.Incarnation, Since: uint64(t.builtTs)}
	for _, o := range t.pendingBuilds {
		b.Pending = append(b.Pending, &pb.PendingBuild{Names: o.names, Ts: uint64(o.ts)})
	}
	for _, name := range slices.Sorted(maps.Keys(t.earlier)) {
		b.Earlier = append(b.Earlier, &pb.PendingBuild{Names: []string{name}, Ts: uint64(t.earlier[name])})
	}
	return b
}

// loadLocal restores the state that saveLocal returned.
func (t *tablet) loadLocal(b *pb.LocalBuild) {
	t.builtTs, t.pendingBuilds = graph.Timestamp(b.GetSince()), nil
	for _, o := range b.GetPending() {
		t.pendingBuilds = append(t.pendingBuilds, pendingBuild{o.Names, graph.Timestamp(o.Ts)})
	}
	t.earlier = map[string]graph.Timestamp{}
	for _, o := range b.GetEarlier() {
		for _, name := range o.Names {
			t.earlier[name] = graph.Timestamp(o.Ts)
		}
	}
	t.refreshLocal()
}
