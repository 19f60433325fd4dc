package backup

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"time"

	"dragg/graph"
)

// RunAndPrune makes a backup, and deletes the backups that are not needed to restore any time within the retention. If the last
// full backup is older than the retention, it makes a new full one, so that old ones can be deleted. If retention is 0, it
// deletes nothing.
func RunAndPrune(ctx context.Context, cfg Config, retention time.Duration) (*Manifest, error) {
	if retention == 0 {
		return Run(ctx, cfg)
	}
	if err := prune(ctx, cfg.Store, retention); err != nil { // the new backup may need the space
		return nil, err
	}
	all, incomplete, err := Manifests(ctx, cfg.Store)
	if err != nil {
		return nil, err
	}
	if full := lastFull(all); full != nil && time.Since(full.Upto.Time()) > retention {
		cfg.Full = true
	}
	m, err := runAfter(ctx, cfg, all, incomplete)
	if err != nil {
		return nil, err
	}
	return m, prune(ctx, cfg.Store, retention)
}

// prune deletes the backups that are not needed to restore any time within the retention before the newest backup. It does not use
// the clock of this machine, of which one wrong jump would delete all others.
func prune(ctx context.Context, s Store, retention time.Duration) error {
	all, _, err := Manifests(ctx, s)
	if err != nil || len(all) == 0 {
		return err
	}
	oldest := graph.TimestampAt(all[len(all)-1].Upto.Time().Add(-retention))
	needed := map[*Manifest]bool{}
	newest := slices.IndexFunc(all, func(m *Manifest) bool { return m.Upto == all[len(all)-1].Upto })
	for i, m := range all {
		if m.Upto >= oldest || i == newest {
			for _, o := range chainOf(all, m) {
				needed[o] = true
			}
		}
	}
	if len(needed) == len(all) {
		return nil
	}
	names, err := s.List(ctx)
	if err != nil {
		return err
	}
	for _, m := range slices.Backward(all) {
		if needed[m] {
			continue
		}
		if err := remove(ctx, s, names, m.dir+"/", manifestName); err != nil {
			return err
		}
	}
	return nil
}

// remove deletes the directory of a backup, its manifest last. It can be repeated after an interruption. names are the files of
// the store.
func remove(ctx context.Context, s Store, names []string, dir, manifest string) error {
	for _, name := range names {
		if strings.HasPrefix(name, dir) && name != dir+manifest {
			if err := s.Remove(ctx, name); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	if err := s.Remove(ctx, dir+manifest); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// lastFull returns the last full backup, or nil if there is none.
func lastFull(all []*Manifest) *Manifest {
	for _, m := range slices.Backward(all) {
		if m.IsFull() {
			return m
		}
	}
	return nil
}
