package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"dragg/graph"
)

// checkRetention returns an error if retention is negative. Every backup would have expired then.
func checkRetention(retention time.Duration) error {
	if retention < 0 {
		return fmt.Errorf("the time to keep backups is negative (%v): specify a duration such as 720h, or 0 to keep all", retention)
	}
	return nil
}

// RunAndPrune makes a backup, and deletes the backups that are not needed to restore any time within the retention. If the last
// full backup is older than the retention, it makes a new full one, so that old ones can be deleted. If retention is 0, it
// deletes nothing.
func RunAndPrune(ctx context.Context, cfg Config, retention time.Duration) (*Manifest, error) {
	if err := checkRetention(retention); err != nil {
		return nil, err
	}
	if retention == 0 {
		return Run(ctx, cfg)
	}
	all, incomplete, err := Manifests(ctx, cfg.Store)
	if err != nil {
		return nil, err
	}
	if full := lastFull(all); full != nil && time.Since(full.Upto.Time()) > retention {
		cfg.Full = true
	}
	// The new backup may need the space. But nothing is deleted before the source has shown that the destination is its own.
	cfg.retention = &retention
	m, err := runAfter(ctx, cfg, all, incomplete)
	if err != nil {
		return nil, err
	}
	return m, prune(ctx, cfg, m.Cluster, retention)
}

// PreviewPrune returns the backups that RunAndPrune would delete at the time now, if the cluster has new commits. It changes nothing.
// ifFull contains those that it also deletes if it cannot continue the last backup, because the cluster has discarded its history.
func PreviewPrune(ctx context.Context, s Store, retention time.Duration, now time.Time) (expired, ifFull []*Manifest, err error) {
	if err := checkRetention(retention); err != nil {
		return nil, nil, err
	}
	all, _, err := Manifests(ctx, s)
	if err != nil || len(all) == 0 {
		return nil, nil, err
	}
	last := all[len(all)-1]
	all = slices.DeleteFunc(all, func(m *Manifest) bool { return m.Cluster != last.Cluster })
	end := max(graph.TimestampAt(now), last.Upto+1)
	expired = expiredOf(append(slices.Clip(all), &Manifest{Cluster: last.Cluster, After: last.Upto, Upto: end}), retention)
	ifFull = expiredOf(append(slices.Clip(all), &Manifest{Upto: end}), retention)
	return expired, slices.DeleteFunc(ifFull, func(m *Manifest) bool { return slices.Contains(expired, m) }), nil
}

// expiredOf returns the backups that are not needed to restore any time within the retention before the last one. all is sorted by
// the ends of the backups. The newest backup that can be restored is always needed.
func expiredOf(all []*Manifest, retention time.Duration) []*Manifest {
	oldest := graph.TimestampAt(all[len(all)-1].Upto.Time().Add(-retention))
	needed := map[*Manifest]bool{}
	for _, m := range all {
		if m.Upto >= oldest {
			needed[m] = true // also without its chain, whose missing part may return
			for _, o := range chainOf(all, m) {
				needed[o] = true
			}
		}
	}
	newest := newestChain(all)
	if newest == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(all), func(m *Manifest) bool { return needed[m] || slices.Contains(newest, m) })
}

// newestChain returns the backups that restore the latest moment, or nil if no chain is complete.
func newestChain(all []*Manifest) (newest []*Manifest) {
	for _, m := range all {
		if chain := chainOf(all, m); chain != nil && (newest == nil || m.Upto > newest[len(newest)-1].Upto) {
			newest = chain
		}
	}
	return newest
}

// checkFiles reads the files of backups, and returns an error if one is missing or damaged.
func checkFiles(ctx context.Context, s Store, backups []*Manifest) error {
	for _, m := range backups {
		for i := range m.Files {
			if _, err := readEncoded(ctx, s, &m.Files[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// prune deletes the backups of a cluster that have expired as of its newest backup. It does not use the clock of this machine, of which
// one wrong jump would delete all others. It deletes nothing if the newest backup is damaged: an expired one may be the last intact one.
func prune(ctx context.Context, cfg Config, cluster string, retention time.Duration) error {
	s := cfg.Store
	all, _, err := Manifests(ctx, s)
	all = slices.DeleteFunc(all, func(m *Manifest) bool { return m.Cluster != cluster })
	if err != nil || len(all) == 0 {
		return err
	}
	expired := expiredOf(all, retention)
	if len(expired) == 0 {
		return nil
	}
	if err := checkFiles(ctx, s, newestChain(all)); err != nil {
		cfg.Logger.Warn("keeping the expired backups, because the newest one cannot be read; make a new one with --full", "err", err)
		return ctx.Err()
	}
	names, err := s.List(ctx)
	if err != nil {
		return err
	}
	for _, m := range slices.Backward(expired) {
		if err := remove(ctx, s, names, m.dir+"/", manifestName); err != nil {
			return err
		}
	}
	return nil
}

// remove deletes the files of a backup, its manifest last. It can be repeated after an interruption. names are the files of
// the store.
func remove(ctx context.Context, s Store, names []string, dir, manifest string) error {
	for _, name := range names {
		if strings.HasPrefix(name, dir) && name != dir+manifest && ownFile.MatchString(name) {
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
