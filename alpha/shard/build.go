package shard

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// OnIndexBuilt reports to Zero that an index build of t is complete. def is the new definition for Zero to store: its field
// Building no longer contains this build.
type OnIndexBuilt func(ctx context.Context, t *pb.Tablet, def *schema.Predicate) error

// indexBuilder builds the indexes of tablets in the background, one after the other.
type indexBuilder struct {
	shard   *Shard
	running atomic.Pointer[IndexBuild] // the current build; nil if there is none
	wake    chan struct{}              // capacity 1; receives a value if there may be new work
	load    float64                    // recent load of clients; only used by run
}

// maxBuildWorkers limits the goroutines of an index build, which divide its memory.
const maxBuildWorkers = 8

// workers returns the number of goroutines for a build. A busy replica leaves three quarters of its processors to the clients.
func (b *indexBuilder) workers() int {
	n := b.shard.cfg.Processors
	if b.load > 0.25 {
		n /= 4
	}
	return min(n, maxBuildWorkers)
}

// IndexBuild is an index build of this replica.
type IndexBuild struct {
	Predicate graph.Predicate
	Indexes   []string // names as in schema.Predicate.Building
	Done      float64  // estimated part of the work that is complete, from 0 to 1
}

// IndexBuilds returns the incomplete index builds of the tablets of this group, in the order of the predicates.
func (s *Shard) IndexBuilds() (list []IndexBuild) {
	running := s.indexBuilder.running.Load()
	for _, t := range s.State().tablets {
		if len(t.def.Building) == 0 {
			continue
		}
		b := IndexBuild{Predicate: t.def.Name, Indexes: t.def.Building}
		switch {
		case running != nil && running.Predicate == t.def.Name:
			b = *running
		case t.built(): // complete on this replica, but not yet according to Zero
			b.Done = 1
		}
		list = append(list, b)
	}
	slices.SortFunc(list, func(a, b IndexBuild) int { return a.Predicate.Compare(b.Predicate) })
	return list
}

// run runs the pending index builds, one tablet at a time. While isLeader returns true, it also reports complete builds to Zero.
func (b *indexBuilder) run(ctx context.Context, isLeader func() bool, onBuilt OnIndexBuilt) error {
	s := b.shard
	ticker := time.NewTicker(maintenanceInterval)
	defer ticker.Stop()
	reported := map[*pb.TabletSet]bool{} // tablets whose build was reported to Zero, and whose new definition has not arrived yet
	var sample loadSample
	for {
		if time.Since(sample.at) >= maintenanceInterval/2 {
			b.load, sample = s.clients.loadSince(sample)
		}
		worked := false
		step := func(t *tablet, work func(context.Context, *tablet) error) error {
			if t == nil {
				return nil
			}
			err := work(ctx, t)
			worked = worked || err == nil
			if err != nil && ctx.Err() == nil {
				s.lg.Warn("index build failed, retrying", "predicate", t.def.Name.String(), "err", err)
			}
			return ctx.Err()
		}
		var unreported *tablet
		if isLeader() {
			unreported = b.nextUnreported(reported)
		}
		err := step(unreported, func(ctx context.Context, t *tablet) error {
			err := b.reportBuilt(ctx, t, onBuilt)
			reported[t.source] = err == nil
			return err
		})
		if err == nil {
			err = step(b.nextUnbuilt(), b.buildNext)
		}
		if err != nil {
			return nil
		}
		if worked {
			continue
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		case <-b.wake:
		}
	}
}

// nextUnbuilt returns a tablet with an index build to run, or nil.
func (b *indexBuilder) nextUnbuilt() *tablet {
	for _, t := range b.shard.State().tablets {
		if _, _, ok := t.nextBuild(); ok {
			return t
		}
	}
	return nil
}

// nextUnreported returns a tablet for which this replica has completed an index build, or a stage of one, that is still in progress
// according to Zero. It returns nil if there is none. It skips the tablets in reported, and deletes outdated tablets from this map.
func (b *indexBuilder) nextUnreported(reported map[*pb.TabletSet]bool) *tablet {
	var found *tablet
	now := map[*pb.TabletSet]bool{}
	for _, t := range b.shard.State().tablets {
		now[t.source] = true
		if t.built() && !reported[t.source] {
			found = t
		}
	}
	for set := range reported {
		if !now[set] {
			delete(reported, set)
		}
	}
	return found
}

// buildNext runs the next pending index build of t, see posting.NextBuild, and makes its completion durable. The build reads
// the data as of the schema change that requested it. If the tablet changes during the build, the result may be discarded, and
// the next call builds again.
func (b *indexBuilder) buildNext(ctx context.Context, t *tablet) error {
	s := b.shard
	o, def, ok := t.nextBuild()
	if !ok {
		return nil
	}
	started := time.Now()
	opts, names := posting.NextBuild(def)
	recorded := false
	err := s.withEngine(ctx, func(ctx context.Context) error {
		if err := s.WaitTimestamp(ctx, o.ts); err != nil {
			return err
		}
		opts.Workers = b.workers()
		opts.Progress = b.trackProgress(t, names)
		defer b.running.Store(nil)
		if err := s.store.BuildIndex(ctx, o.ts, def, t.incarnation(), opts); err != nil {
			return err
		}
		recorded = b.recordBuilt(t, o, names) // called within withEngine, so that no restore replaces the data first
		return nil
	})
	if current, ok := s.State().tablets[t.def.Name]; !ok || current.incarnation() != t.incarnation() {
		return nil // dropped in the meantime
	}
	if err != nil {
		return err
	}
	if !recorded {
		return nil // changed in the meantime
	}
	if _, err := s.checkpoint(); err != nil {
		return fmt.Errorf("recording the complete index build: %w", err)
	}
	s.lg.Info("index built", "predicate", t.def.Name.String(), "indexes", names, "duration", time.Since(started).Round(time.Millisecond))
	return nil
}

// recordBuilt records in the shard's State that build o has completed the indexes in names on this replica. It returns
// false if o is no longer pending.
func (b *indexBuilder) recordBuilt(t *tablet, o pendingBuild, names []string) bool {
	s := b.shard
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	next := *s.State()
	current, ok := next.tablets[t.def.Name]
	if !ok || current.incarnation() != t.incarnation() {
		return false
	}
	done := current.withBuild(o, names, next.watermark)
	if done == nil {
		return false
	}
	next.copyTablets()
	next.setTablet(done)
	next.refresh()
	s.state.publish(&next)
	return true
}

// reportBuilt reports to Zero that an index build, or one stage of it, is complete.
func (b *indexBuilder) reportBuilt(ctx context.Context, t *tablet, onBuilt OnIndexBuilt) error {
	_, stage := posting.NextBuild(t.def)
	ready := *t.def
	ready.Building = nil
	for _, name := range t.def.Building {
		if !slices.Contains(stage, name) && len(stage) > 0 {
			ready.Building = append(ready.Building, name)
		}
	}
	if err := onBuilt(ctx, t.source.Tablet, &ready); err != nil {
		return fmt.Errorf("reporting the complete index build to Zero: %w", err)
	}
	return nil
}

// trackProgress returns a function that records the progress of a build, and logs it at most every two seconds.
func (b *indexBuilder) trackProgress(t *tablet, names []string) func(posting.BuildProgress) {
	last := time.Now()
	return func(p posting.BuildProgress) {
		b.running.Store(&IndexBuild{Predicate: t.def.Name, Indexes: names, Done: p.Done})
		if time.Since(last) > 2*time.Second {
			last = time.Now()
			b.shard.lg.Info("building an index", "predicate", t.def.Name.String(), "building", t.def.Building,
				"nodes", p.Nodes, "lists", p.Lists, "done", p.Done)
		}
	}
}

// WaitBuilt waits until every index of p is complete according to Zero and, if this group serves p, also on this replica. It returns
// early if p is dropped.
func (s *Shard) WaitBuilt(ctx context.Context, p graph.Predicate) error {
	return s.waitUntil(ctx, func() bool {
		v := s.State()
		if t, ok := v.tablets[p]; ok {
			return len(t.localDef.Building) == 0
		}
		t, ok := v.remote[p]
		return !ok || len(t.def.Building) == 0
	})
}
