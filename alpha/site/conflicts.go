package site

import (
	"context"
	"encoding/json"
	"log/slog"
	"slices"
	"sync"
	"time"

	"dragg/alpha/lookup"
	"dragg/alpha/txn"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/sleep"
	"dragg/mutation"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// Conflict is a write that lost against a concurrent write of another site. Both sites may report it.
type Conflict struct {
	Time      time.Time       `json:"time"` // time of the lost write
	Site      string          `json:"site"` // name of the site that made the lost write
	UID       string          `json:"uid"`
	Predicate string          `json:"predicate"`
	Namespace graph.Namespace `json:"namespace,omitempty"`
	Lang      string          `json:"lang,omitempty"`
	Lost      string          `json:"lost,omitempty"` // the value or edge; empty for a deletion
	Deletion  bool            `json:"deletion,omitempty"`
	WonTime   time.Time       `json:"won_time,omitzero"` // time of the write that won
	// DuplicateOf is the uid of a graph node with the same value of a @unique predicate. Both stay, and no write was lost.
	DuplicateOf string `json:"duplicate_of,omitempty"`
	// Unindexed names an index of the reporting site that cannot contain the value. The value is stored, and no write was lost.
	Unindexed string `json:"unindexed,omitempty"`
	// Violation describes how the write violates @owns or @unique of a type, together with data of the reporting site. No write was lost.
	Violation string `json:"violation,omitempty"`
}

// maxConflicts is the maximum number of conflicts that a site publishes, and that of violations.
const maxConflicts = 100

// publishInterval limits how often the conflicts are published.
const publishInterval = time.Second

// conflictLog contains the last conflicts.
type conflictLog struct {
	mu      sync.Mutex
	last    []Conflict // oldest first; guarded by mu
	broken  []Conflict // like last, for violations, which frequent lost writes must not displace; guarded by mu
	changed bool       // whether a list has changed since it was published; guarded by mu
}

// add logs writes that have lost in a merge, and keeps them until they are published.
func (c *conflictLog) add(lg *slog.Logger, t *pb.Topology, lost []posting.LostWrite) {
	if len(lost) == 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range lost {
		e := &lost[i].Edge
		conflict := Conflict{
			Lost: valueText(e),
			Time: e.Stamp.Ts.Time(), Site: topology.Find(t, e.Stamp.Site).GetName(), UID: e.Subject.String(), Predicate: e.Predicate.Name,
			Namespace: e.Predicate.Namespace, Lang: e.Lang, Deletion: e.Op != graph.Set, WonTime: lost[i].Won.Ts.Time(),
		}
		attributes := []any{"writer", conflict.Site, "uid", conflict.UID, "predicate", conflict.Predicate, "time", conflict.Time}
		if other := lost[i].DuplicateOf; other != 0 {
			conflict.DuplicateOf, conflict.WonTime = other.String(), time.Time{}
			lg.Warn("two sites gave graph nodes the same value of a @unique predicate", append(attributes, "duplicate_of", other)...)
		} else if index := lost[i].Unindexed; index != "" {
			conflict.Unindexed, conflict.WonTime = index, time.Time{}
			lg.Warn("a value of another site is stored, but an index cannot contain it", append(attributes, "index", index)...)
		} else {
			lg.Info("a write lost against a later one of another site", append(attributes, "won_time", conflict.WonTime)...)
		}
		c.last = append(c.last, conflict)
	}
	c.last, c.changed = c.last[max(0, len(c.last)-maxConflicts):], true
}

// reportViolations adds the violations of constraints that a merge of edges has caused. The snapshot at startTs precedes the merge.
func (l *link) reportViolations(ctx context.Context, edges []graph.Edge, startTs graph.Timestamp) {
	st := l.cfg.Shard.State()
	if !st.Schema().HasUniqueRules() && !st.Schema().HasOwners() {
		return
	}
	var found []mutation.Violation
	err := l.withReader(st.Watermark(), func(r task.Runner) (err error) {
		before := l.cfg.Peers.NewReader(st.Watermark(), false, new(lookup.Scratch))
		found, err = mutation.Merged{
			Schema: st.Schema(), Edges: edges,
			Before: mutation.Snapshot{Runner: &before, Ts: startTs}, After: mutation.Snapshot{Runner: r, Ts: st.Watermark()},
		}.Violations(ctx)
		return err
	})
	if err != nil && ctx.Err() == nil { // the merge is committed, and must not be repeated
		l.lg.Warn("checking the constraints after a merge failed", "err", err)
	}
	l.conflicts.addViolations(l.lg, l.own.Topology, found)
}

// addViolations is like add, for violations of constraints.
func (c *conflictLog) addViolations(lg *slog.Logger, t *pb.Topology, found []mutation.Violation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range found {
		e := &found[i].Cause
		conflict := Conflict{
			Time: e.Stamp.Ts.Time(), Site: topology.Find(t, e.Stamp.Site).GetName(), UID: e.Subject.String(), Predicate: e.Predicate.Name,
			Deletion: e.Op != graph.Set, Violation: found[i].Text,
		}
		if other := found[i].Duplicate; other != 0 {
			conflict.DuplicateOf = other.String()
		}
		lg.Warn("the writes of two sites violate a constraint", "writer", conflict.Site, "time", conflict.Time, "violation", conflict.Violation)
		c.broken, c.changed = append(c.broken, conflict), true
	}
	c.broken = c.broken[max(0, len(c.broken)-maxConflicts):]
}

// take returns the last conflicts as JSON, or "" if they have not changed since the last call.
func (c *conflictLog) take() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.changed {
		return ""
	}
	c.changed = false
	text, err := json.Marshal(slices.Concat(c.last, c.broken))
	if err != nil { // every conflict has a JSON form
		panic(err)
	}
	return string(text)
}

// publishConflicts stores the last conflicts as data of this site until ctx ends, so that every site can list them.
func (x *Exchange) publishConflicts(ctx context.Context, own *pb.OwnSite) {
	id := graph.SiteID(own.Id)
	for sleep.For(ctx, publishInterval) == nil {
		text := x.conflicts.take()
		if text == "" {
			continue
		}
		e := graph.Edge{Subject: id.FirstUID(), Predicate: graph.Pred(schema.SiteConflicts), Value: types.OfString(text)}
		keepTrying(ctx, x.cfg.Logger, "publishing conflicts", func() error {
			_, err := x.cfg.Txns.Merge(ctx, txn.MergeOptions{}, func(context.Context, graph.Timestamp, task.Runner) ([]graph.Edge, error) {
				return []graph.Edge{e}, nil
			})
			return err
		})
	}
}
