package shard

import (
	"maps"
	"slices"
	"sync/atomic"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// State is the state that readers see: tablets, schema and watermark. It is immutable and replaced as a whole.
type State struct {
	schema           schema.Snapshot // schema according to Zero
	localSchema      schema.Snapshot // schema, with the builds pending on this replica added to Building
	tablets          map[graph.Predicate]*tablet
	byEpoch          map[uint64]*tablet
	byIncarnation    map[graph.Incarnation]*tablet
	remote           map[graph.Predicate]*tablet   // tablets that other groups serve
	incoming         map[graph.Predicate]*incoming // tablets that are moving to this group; replaced as a whole
	movedAway        []*movedCopy                  // moved copies that old snapshots may still read; replaced as a whole
	watermark        graph.Timestamp
	firstUnleasedUID graph.UID
	minUID           graph.UID       // no uid below it may be allocated
	minFollowerTs    graph.Timestamp // lowest position of a named follower, or 0 if there is none
	members          []*pb.Member    // nodes of the whole cluster, in no particular order; replaced as a whole
	// schemaChanges are the changes of predicates and types since the oldest readable snapshot, in order; replaced as a whole.
	schemaChanges []*pb.SchemaChange
	schemaSince   graph.Timestamp // schemaChanges contains all changes above this timestamp
	access        *pb.Access      // nil until access control is enabled for the first time; replaced as a whole
	site          *pb.OwnSite     // nil if the cluster exchanges no changes with other ones; replaced as a whole
	seq           uint64          // number of the last applied event
	// derivedSince is the highest result of derivedFrom for any tablet. Readers at or above it may use every index.
	derivedSince graph.Timestamp
	// lastCutoverTs is the highest cutover of any tablet. Readers at or above it find every tablet in its current group.
	lastCutoverTs graph.Timestamp
	partIndex
}

// Schema returns the schema according to Zero. It does not show which index builds are complete on this replica.
func (st *State) Schema() schema.Snapshot { return st.schema }

// Watermark returns the timestamp up to which every decision is applied.
func (st *State) Watermark() graph.Timestamp { return st.watermark }

// FirstUnleasedUID returns the first uid that is not leased, as far as this replica knows.
func (st *State) FirstUnleasedUID() graph.UID { return st.firstUnleasedUID }

// HasFollowers reports whether the change stream has named followers.
func (st *State) HasFollowers() bool { return st.minFollowerTs != 0 }

// MinUID returns the uid below which none may be allocated, even if it was leased.
func (st *State) MinUID() graph.UID { return st.minUID }

// Members returns the nodes of the whole cluster, in no particular order, as of the last applied event.
func (st *State) Members() []*pb.Member { return st.members }

// Access returns the state of access control, or nil if it was never enabled. Every change up to the watermark is included.
func (st *State) Access() *pb.Access { return st.access }

// Site returns this cluster as a site, or nil if it exchanges no changes with other clusters.
func (st *State) Site() *pb.OwnSite { return st.site }

// Route returns the group that serves p to readers at ts, and false if the predicate does not exist. If the watermark has
// reached ts, the result is final: the event stream contains a move before every later commit.
func (st *State) Route(p graph.Predicate, ts graph.Timestamp) (graph.GroupID, bool) {
	t := st.tabletAt(p, ts)
	if t == nil {
		return 0, false
	}
	if ts < st.lastCutoverTs {
		for _, f := range t.PreviousCopies {
			if ts < graph.Timestamp(f.CutoverTs) {
				return graph.GroupID(f.Group), true
			}
		}
	}
	return graph.GroupID(t.Group), true
}

// tabletAt returns the tablet or the former part that readers at ts know by a name, or nil.
func (st *State) tabletAt(name graph.Predicate, ts graph.Timestamp) *pb.Tablet {
	if t := st.tablet(name); t != nil && ts >= graph.Timestamp(t.source.Tablet.Since) {
		return t.source.Tablet
	}
	return st.former.find(name, ts)
}

// ServesAll reports whether this group serves every predicate to readers at ts.
func (st *State) ServesAll(ts graph.Timestamp) bool {
	return len(st.remote) == 0 && ts >= st.lastCutoverTs
}

// TabletChangedAt returns the timestamp of the last change of p's tablet, or 0 if there is no tablet.
func (st *State) TabletChangedAt(p graph.Predicate) graph.Timestamp {
	t := st.tablet(p)
	if t == nil {
		return 0
	}
	return graph.Timestamp(t.source.Ts)
}

// RetypedAt returns the timestamp at which p last got another type or became a list, or 0 if it never did.
func (st *State) RetypedAt(p graph.Predicate) graph.Timestamp {
	t := st.tablet(p)
	if t == nil {
		return 0
	}
	return graph.Timestamp(t.source.Retyped)
}

// TabletInZero returns the tablet of p according to Zero. Any group may serve it.
func (st *State) TabletInZero(p graph.Predicate) (*pb.Tablet, bool) {
	t := st.tablet(p)
	if t == nil {
		return nil, false
	}
	return t.source.Tablet, true
}

// PredicatesAt returns the predicates whose tablets have the given epochs, in no particular order. It returns false if one of the epochs
// is not current. It reads all tablets of the cluster.
func (st *State) PredicatesAt(epochs []uint64) ([]graph.Predicate, bool) {
	var out []graph.Predicate
	found := map[uint64]bool{}
	for _, tablets := range []map[graph.Predicate]*tablet{st.tablets, st.remote} {
		for name, t := range tablets {
			if e := t.source.Tablet.Epoch; slices.Contains(epochs, e) {
				found[e] = true
				out = append(out, graph.Predicate{Namespace: name.Namespace, Name: schema.PredicateOf(name.Name)})
			}
		}
	}
	return out, !slices.ContainsFunc(epochs, func(e uint64) bool { return !found[e] })
}

// Tablets returns the tablets of this group, in no particular order.
func (st *State) Tablets() []*pb.Tablet {
	out := make([]*pb.Tablet, 0, len(st.tablets))
	for _, t := range st.tablets {
		out = append(out, t.source.Tablet)
	}
	return out
}

// AllTablets is like Tablets, but also returns the tablets of the other groups.
func (st *State) AllTablets() []*pb.Tablet {
	out := st.Tablets()
	for _, t := range st.remote {
		out = append(out, t.source.Tablet)
	}
	return out
}

// Seq returns the number of the last applied event of Zero's event stream. The event is in the group's log, so Zero may discard
// it.
func (st *State) Seq() uint64 { return st.seq }

// withMember returns the members after m was added, changed or removed.
func (st *State) withMember(m *pb.Member, removed bool) []*pb.Member {
	out := slices.DeleteFunc(slices.Clone(st.members), func(o *pb.Member) bool { return o.Id == m.Id && o.Group == m.Group })
	if removed {
		return out
	}
	return append(out, m)
}

// epochsCurrent reports whether this group serves a tablet for each epoch, and none of them is fenced.
func (st *State) epochsCurrent(epochs []uint64) bool {
	for _, e := range epochs {
		if t := st.byEpoch[e]; t == nil || t.isFenced() {
			return false
		}
	}
	return true
}

// copyTablets copies the maps of this group's tablets, so that setTablet and removeTablet can change them.
func (st *State) copyTablets() {
	st.tablets, st.byEpoch, st.byIncarnation = maps.Clone(st.tablets), maps.Clone(st.byEpoch), maps.Clone(st.byIncarnation)
}

// setTablet replaces the tablet of t's predicate. The caller must have called copyTablets.
func (st *State) setTablet(t *tablet) {
	st.removeTablet(t.def.Name)
	st.tablets[t.def.Name] = t
	st.byEpoch[t.source.Tablet.Epoch] = t
	st.byIncarnation[t.incarnation()] = t
}

func (st *State) removeTablet(name graph.Predicate) {
	if old := st.tablets[name]; old != nil {
		delete(st.byEpoch, old.source.Tablet.Epoch)
		delete(st.byIncarnation, old.incarnation())
		delete(st.tablets, name)
	}
}

// refresh recomputes the fields that depend on the tablets.
func (st *State) refresh() {
	st.derivedSince, st.lastCutoverTs = 0, 0
	st.later = laterParts(st.remote, st.tablets)
	st.former.refresh(st.remote, st.tablets)
	var building []*schema.Predicate
	for _, t := range st.remote {
		st.lastCutoverTs = max(st.lastCutoverTs, t.servedSince())
	}
	for _, t := range st.tablets {
		st.lastCutoverTs = max(st.lastCutoverTs, t.servedSince())
		st.derivedSince = max(st.derivedSince, t.derivedFrom())
		if t.localDef != t.def {
			building = append(building, t.localDef)
		}
	}
	st.localSchema = st.schema.With(schema.Update{Predicates: building})
}

// tablet returns the tablet of a predicate in any group, or nil if there is none.
func (st *State) tablet(name graph.Predicate) *tablet {
	if t := st.tablets[name]; t != nil {
		return t
	}
	return st.remote[name]
}

// copyAt returns the copy of a predicate that this group serves to readers at ts, or nil if it serves none.
func (st *State) copyAt(name graph.Predicate, ts graph.Timestamp) *tablet {
	if ts >= st.lastCutoverTs {
		return st.tablets[name]
	}
	t := st.tabletAt(name, ts)
	if t == nil {
		return nil
	}
	for _, f := range t.PreviousCopies {
		if ts < graph.Timestamp(f.CutoverTs) {
			return st.movedCopy(graph.Incarnation(f.Incarnation))
		}
	}
	return st.tablets[name]
}

func (st *State) movedCopy(inc graph.Incarnation) *tablet {
	for _, f := range st.movedAway {
		if f.incarnation() == inc {
			return f.tablet
		}
	}
	return nil
}

// retainFrom returns the lowest timestamp that a move in progress needs, or limit if none is lower. Versions above it must be
// kept.
func (st *State) retainFrom(limit graph.Timestamp) graph.Timestamp {
	for _, t := range st.tablets {
		if m := t.source.Tablet.Move; m != nil {
			limit = min(limit, graph.Timestamp(m.Base))
		}
	}
	for _, in := range st.incoming {
		limit = min(limit, in.base)
	}
	return limit
}

// tablet is a tablet with the state of its index builds on this replica. It is immutable, except for the counters in usage.
type tablet struct {
	source *pb.TabletSet // tablet according to Zero; never modified
	def    *schema.Predicate

	pendingBuilds []pendingBuild    // index builds not complete on this replica, oldest first
	builtTs       graph.Timestamp   // commit timestamp of the last schema change whose index build is complete here
	localDef      *schema.Predicate // def, with the pending builds added to Building
	usage         *usage            // usage of the copy; shared by all versions of the tablet
	// earlier contains the derived keys that were complete when a later build began, each with the timestamp from which it can be used.
	earlier map[string]graph.Timestamp
}

// usage counts the reads and writes of a tablet copy since the replica started.
type usage struct{ reads, writes atomic.Uint64 }

func (t *tablet) incarnation() graph.Incarnation {
	return graph.Incarnation(t.source.Tablet.Incarnation)
}

// isFenced reports whether writes to the tablet are blocked because of a cutover or a schema change.
func (t *tablet) isFenced() bool {
	return t.source.Tablet.Move.GetFence() != 0 || t.source.Tablet.Fence != 0
}

// servedSince returns the timestamp from which readers use this copy. It is that of the tablet's last cutover or, for a part that never
// moved, that of the split. It is 0 for any other tablet.
func (t *tablet) servedSince() graph.Timestamp {
	if n := len(t.source.Tablet.PreviousCopies); n > 0 {
		return graph.Timestamp(t.source.Tablet.PreviousCopies[n-1].CutoverTs)
	}
	return graph.Timestamp(t.source.Tablet.Since)
}

func nameOf(namespace uint64, predicate string) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(namespace), Name: predicate}
}
