package shard

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/storage"
)

// The janitor advances the horizon and deletes retired copies. It runs every janitorInterval while transactions commit, and
// otherwise every maintenanceInterval. Failed index builds are repeated every maintenanceInterval.
const (
	janitorInterval     = 100 * time.Millisecond
	maintenanceInterval = time.Second
	vectorInterval      = 10 * time.Second // between two rounds that load missing vector indexes into memory and renew their clusters
)

// Maintain runs the replica's background work until ctx ends: rollups, deletion of retired copies, index builds and loads of
// stripes and vector indexes. Every replica builds its own indexes. While isLeader returns true, Maintain calls onBuilt for each complete
// build that Zero has not recorded yet, and repeats failed calls. This includes builds that were complete before this replica became the
// leader.
func (s *Shard) Maintain(ctx context.Context, isLeader func() bool, onBuilt OnIndexBuilt) error {
	eg, ctx := errgroup.WithContext(ctx)
	eg.Go(func() error { return s.store.RunRollups(ctx) })
	eg.Go(func() error { return s.runJanitor(ctx) })
	eg.Go(func() error { return s.indexBuilder.run(ctx, isLeader, onBuilt) })
	eg.Go(func() error { return s.loadVectors(ctx) })
	eg.Go(func() error { return s.warm(ctx) })
	return eg.Wait()
}

func (s *Shard) wake() {
	signal(s.janitorWake)
	signal(s.indexBuilder.wake)
}

// warm loads the stripes that readers and commits request.
func (s *Shard) warm(ctx context.Context) error {
	for s.store.AwaitWarming(ctx) {
		if err := s.withEngine(ctx, s.store.Warm); err != nil && !errors.Is(err, errRestoreInProgress) {
			s.lg.Warn("lists not loaded into memory", "err", err)
		}
	}
	return nil
}

// loadVectors loads the vector indexes of all tablets into memory, and renews their clusters. Otherwise the first search would have to load
// them. Commits keep them up to date. If the vectors change so fast that each round renews the clusters, the rounds take at most half of
// the time.
func (s *Shard) loadVectors(ctx context.Context) error {
	var shortages map[graph.Incarnation]error // of the last round, so that each is logged once
	for {
		began, current := time.Now(), map[graph.Incarnation]error{}
		for _, t := range s.State().tablets {
			if t.def.Vector == nil {
				continue
			}
			inc := t.incarnation()
			err := s.withEngine(ctx, func(ctx context.Context) error { return s.store.LoadVectors(ctx, inc, t.def.Vector.Metric()) })
			if err != nil && ctx.Err() == nil && !errors.Is(err, errRestoreInProgress) {
				s.lg.Warn("vectors not loaded, retrying", "predicate", t.def.Name.String(), "err", err)
			}
			if current[inc] = s.store.CheckVectorMemory(inc); current[inc] != nil && !errors.Is(current[inc], shortages[inc]) {
				s.lg.Warn("vector searches are slow; restart with a higher --memory-limit", "predicate", t.def.Name.String(), "err", current[inc])
			}
		}
		shortages = current
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(max(vectorInterval, time.Since(began))):
		}
	}
}

// runJanitor advances the horizon and deletes the data of retired copies.
func (s *Shard) runJanitor(ctx context.Context) error {
	ticker := time.NewTicker(janitorInterval)
	defer ticker.Stop()
	now, last := time.Now(), s.Watermark()
	for {
		if err := s.MaintainOnce(ctx, now); err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return err
		}
		if w := s.Watermark(); w == last { // no commits
			ticker.Reset(maintenanceInterval)
		} else {
			last = w
			ticker.Reset(janitorInterval)
		}
		select {
		case <-ctx.Done():
			return nil
		case now = <-ticker.C:
		case <-s.janitorWake:
			now = time.Now()
		}
	}
}

// MaintainOnce is one round of the janitor: it advances the horizon and deletes copies that have no readers. If the disk is full, the
// next round retries the deletion.
func (s *Shard) MaintainOnce(ctx context.Context, now time.Time) error {
	s.publishOldestReader()
	s.horizon.advance(now, s.Watermark(), s.cfg.Horizon, s.historyStart(now))
	s.expireFormerParts()
	err := errors.Join(s.releaseMovedCopies(), s.deleteRetired(ctx))
	switch {
	case errors.Is(err, storage.ErrFull):
		s.lg.Warn("disk full, postponing the deletion of dropped data", "err", err)
		return nil
	case err != nil:
		return fmt.Errorf("deleting a dropped predicate: %w", err)
	}
	return nil
}

// deleteRetired deletes the data of retired copies. After a crash the deletion is repeated. A copy that is being sent to
// another replica is deleted after the transfer.
func (s *Shard) deleteRetired(ctx context.Context) error {
	for {
		d := s.captures.deletable()
		if d == nil {
			return nil
		}
		err := s.withEngine(ctx, func(ctx context.Context) error {
			return s.engine.DeletePrefix(ctx, keys.Prefix(graph.Incarnation(d.Incarnation)))
		})
		if errors.Is(err, errRestoreInProgress) {
			return nil // the next round retries
		}
		if err != nil {
			return err
		}
		s.captures.deleted(d)
	}
}

// withEngine runs work, which uses the engine outside of Apply. When a restore is about to replace the state, it cancels work
// and returns errRestoreInProgress.
func (s *Shard) withEngine(ctx context.Context, work func(context.Context) error) error {
	ctx, leave, err := s.gate.enterLong(ctx)
	if err != nil {
		return err
	}
	defer leave()
	if err := work(ctx); err != nil {
		s.recordDamage(err)
		if errors.Is(context.Cause(ctx), errRestoreInProgress) {
			return errRestoreInProgress
		}
		return err
	}
	return nil
}
