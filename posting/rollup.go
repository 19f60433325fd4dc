package posting

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/time/rate"

	"dragg/graph"
	"dragg/internal/sleep"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/storage"
)

// rollupBatch is the number of keys that RunRollups rolls up in one write.
const rollupBatch = 32

// RunRollups rolls up the lists for which commits and readers found many unmerged changes, and deletes empty lists.
// It returns nil when ctx ends. Otherwise it returns the error that stopped it, from the engine or record.ErrCorrupt.
// If the disk is full, it waits.
func (s *Store) RunRollups(ctx context.Context) error {
	limiter := rate.NewLimiter(rate.Limit(s.cfg.RollupsPerSecond), max(s.cfg.RollupsPerSecond/10, rollupBatch))
	var due []gap
	var sweptTs graph.Timestamp
	for {
		keyList := s.queue.take(rollupBatch)
		if ts := graph.Timestamp(s.discardTs.Load()); len(due) == 0 && ts > sweptTs {
			due, sweptTs = s.gaps.takeDue(ts), ts
		}
		if len(keyList) < rollupBatch && len(due) > 0 {
			var err error
			if due, err = s.sweep(due); err != nil {
				s.cfg.Logger.Warn("could not look for empty lists to delete", "err", err)
			}
			s.queue.notify()
		}
		if len(keyList) == 0 {
			select {
			case <-ctx.Done():
				return nil
			case <-s.queue.wake:
			}
			continue
		}
		if err := limiter.WaitN(ctx, len(keyList)); err != nil {
			return nil // ctx ended
		}
		switch err := s.rollup(ctx, keyList); {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, storage.ErrFull):
			s.cfg.Logger.Warn("rollups delayed until disk space is free")
			if sleep.For(ctx, time.Second) != nil {
				return nil
			}
		case err != nil:
			return fmt.Errorf("rollup: %w", err)
		}
	}
}

// Rollup rolls up the given keys immediately. It merges the changes of each key up to the timestamp of the oldest reader into a
// complete version. It does not change the result of any read.
func (s *Store) Rollup(ctx context.Context, key ...[]byte) error {
	keys := make([]string, len(key))
	for i := range key {
		keys[i] = string(key[i])
	}
	return s.rollup(ctx, keys)
}

// rolled is a key with the numbers of changes that a rollup has merged.
type rolled struct {
	key   string
	chain mvcc.DeltaChain
}

func (s *Store) rollup(ctx context.Context, keyList []string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	maxTs := s.maxRollupTs()
	if maxTs == 0 {
		return nil
	}
	var out rollupWrites
	var merged []rolled
	for _, key := range keyList {
		if s.mu.retired[keys.IncarnationOf([]byte(key))] {
			continue
		}
		saved := out
		ch, err := s.rollupKey(&out, []byte(key), maxTs)
		if errors.Is(err, errPartMissing) { // an index build is replacing the list
			out = saved
			continue
		}
		if err != nil {
			return err
		}
		merged = append(merged, rolled{key, ch})
	}
	if err := out.write(ctx, s.engine); err != nil {
		return err
	}
	for _, r := range merged {
		s.cache.RolledUp([]byte(r.key), r.chain)
	}
	return nil
}

// maxRollupTs returns the newest timestamp whose versions rollups may merge, or 0 if there must be no rollup. The caller holds
// mu.
func (s *Store) maxRollupTs() graph.Timestamp {
	maxTs := s.oldest()
	for ts := range s.mu.builds {
		maxTs = min(maxTs, ts)
	}
	return maxTs
}

// rollupWrites contains the writes of a rollup, in an order that survives a power loss: each batch is written after the batches
// that it depends on are durable. Almost all lists are not split and need only one batch and no sync.
type rollupWrites struct {
	newParts      storage.Batch // new parts, which no other part links to yet
	parts         storage.Batch // new versions of existing parts, which may link to new parts
	lists         storage.Batch // complete lists and directories; readers then ignore the changes that the parts contain
	obsoleteParts storage.Batch // deletions of parts that are no longer linked
}

func (w *rollupWrites) write(ctx context.Context, e storage.Engine) error {
	dirty := false
	for _, b := range []*storage.Batch{&w.newParts, &w.parts, &w.lists, &w.obsoleteParts} {
		if b.Len() == 0 {
			continue
		}
		if dirty {
			if err := e.Sync(ctx); err != nil {
				return err
			}
		}
		if err := e.Write(ctx, b); err != nil {
			return err
		}
		dirty = true
	}
	return nil
}

// rollupKey adds the writes that make the list of key complete as of its newest change at or below maxTs.
func (s *Store) rollupKey(out *rollupWrites, key []byte, maxTs graph.Timestamp) (mvcc.DeltaChain, error) {
	r := s.engine.ReaderAt(maxTs)
	defer r.Close()
	versions, err := readVersions(r, key)
	if err != nil || len(versions) == 0 {
		return mvcc.DeltaChain{}, err
	}
	last := versions[len(versions)-1]
	ts := versions[0].Ts
	if len(versions) == 1 && last.Complete {
		if last.Parts == nil && last.Added.Len() == 0 && ts <= graph.Timestamp(s.discardTs.Load()) {
			out.lists.DeleteRolledUp(key, ts) // no reader needs the empty list
		}
		return mvcc.DeltaChain{}, nil
	}
	if last.Parts != nil {
		return s.rollupParts(out, r, key, versions)
	}
	st, ch, err := stateOf(r, key, versions)
	if err != nil {
		return mvcc.DeltaChain{}, err
	}
	c := st.Content(ts)
	if c.Len() == 0 && ts <= graph.Timestamp(s.discardTs.Load()) {
		out.lists.DeleteRolledUp(key, ts)
		return ch, nil
	}
	writeComplete(&out.newParts, &out.lists, key, record.Split(&c, 0, s.cfg.SplitBytes), ts)
	return ch, nil
}
