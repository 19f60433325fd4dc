package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/protos/pb"
)

// Source is a running cluster that is backed up.
type Source interface {
	// Backup passes the parts of a backup to onPart.
	Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error
	// Confirm sets the position of a follower, so that the cluster keeps the history from this position on.
	Confirm(ctx context.Context, follower string, position graph.Timestamp) error
}

// Target is a running cluster into which a backup is restored.
type Target interface {
	// Write writes the next part of a backup.
	Write(ctx context.Context, part *pb.BackupPart) error
}

// ResumableTarget is a Target that records the progress of a restore, so that an interrupted one can continue.
type ResumableTarget interface {
	Target
	// BeginRestore sends a part with the step RESTORE_BEGIN.
	BeginRestore(ctx context.Context, part *pb.BackupPart) (*pb.RestoreReply, error)
	// Backup is as in Source. It shows who has written to the cluster since the interruption.
	Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error
}

// BulkTarget is a Target that collects the data of a full backup, and then writes it at once with its indexes.
type BulkTarget interface {
	Target
	// EndFull is called after all parts of the full backup were written, and before those of incremental backups.
	EndFull(ctx context.Context) error
}

// Config has the settings of a backup or restore.
type Config struct {
	Store    Store
	Source   Source // cluster to back up
	Target   Target // cluster to restore into
	Follower string // name under which the source keeps the history; default: the name that the last backup used, or a random one
	KeyFile  string // the operator's key for encryption; "" for plain files
	Full     bool   // begin with a full backup
	Cluster  string // id of the cluster whose backups Restore uses; only needed if the store has those of several
	// Only selects what Restore writes; nil for everything.
	Only           *Selection
	BytesPerSecond int  // 0 for no limit
	Fast           bool // do not leave most of the time to other requests
	FileBytes      int  // size of a file before compression, approximately. Default 64 MiB
	// Blocks states that Source and Target handle pb.BackupPart.Blocks, as Client does. This is several times faster.
	Blocks bool
	Logger *slog.Logger

	// retention is the age at which backups are deleted to make room, once the source is known to own the destination; nil to keep all.
	retention *time.Duration
}

// Selection is a part of the data that can be restored into a running cluster.
type Selection struct {
	Namespace  graph.Namespace
	Predicates []string        // empty for all data of the namespace, without its users and groups
	Into       graph.Namespace // namespace to which the data is written
}

const (
	maxInterruptions = 10 // number of interruptions without progress that a backup tolerates
	progressInterval = 5 * time.Second
)

// Run makes a backup, or completes an interrupted one. It is incremental if the store has a previous one and the cluster still has the
// history since then. If the source ends at the same moment as the previous one, Run returns that.
func Run(ctx context.Context, cfg Config) (*Manifest, error) {
	complete, incomplete, err := Manifests(ctx, cfg.Store)
	if err != nil {
		return nil, err
	}
	return runAfter(ctx, cfg, complete, incomplete)
}

// runAfter is like Run. The arguments are the manifests in the store.
func runAfter(ctx context.Context, cfg Config, complete, incomplete []*Manifest) (*Manifest, error) {
	if cfg.Full && len(complete) > 0 {
		return runNewSeries(ctx, cfg, complete, incomplete)
	}
	return run(ctx, cfg, complete, incomplete)
}

func run(ctx context.Context, cfg Config, complete, incomplete []*Manifest) (*Manifest, error) {
	c, err := openCodec(ctx, cfg.Store, cfg.KeyFile, true)
	if err != nil {
		return nil, err
	}
	next := &Manifest{Version: fileVersion, Follower: "backup-" + rand.Text()}
	w := &writer{cfg: cfg, codec: c, id: strings.ToLower(rand.Text()[:6])}
	if n := len(complete); n > 0 {
		last := complete[n-1]
		w.lastFollower = last.Follower
		next.Cluster, next.Follower, next.After = last.Cluster, last.Follower, last.Upto
		names, err := cfg.Store.List(ctx)
		if err != nil {
			return nil, err
		}
		if !isComplete(chainOf(complete, last), names) {
			cfg.Logger.Warn("the last backup cannot be restored, because a file or an earlier one is missing; making a full one",
				"directory", last.dir)
			cfg.Full = true
		}
	}
	next.Follower = cmp.Or(cfg.Follower, next.Follower)
	if cfg.Full {
		next.After = 0
	}
	if n := len(incomplete); n > 0 && incomplete[n-1].canReplace(next) {
		next = incomplete[n-1]
		next.Follower = cmp.Or(cfg.Follower, next.Follower)
		cfg.Logger.Info("continuing an interrupted backup", "directory", next.dir)
	}
	if err := checkSource(ctx, cfg.Source, next); err != nil {
		return nil, err
	}
	w.m = next
	if last := lastFull(complete); last != nil {
		w.lastFull = uint64(last.Upto)
	}
	if n := cfg.BytesPerSecond; n > 0 {
		w.limiter = rate.NewLimiter(rate.Limit(n), n)
	}
	err = w.run(ctx)
	if fault.ClassOf(err) == fault.Aborted && (!next.IsFull() || len(next.Files) > 0) {
		if now, _, err := Manifests(ctx, cfg.Store); err == nil && endOf(now) > endOf(complete) {
			return run(ctx, cfg, now, nil) // another process has completed a backup meanwhile
		}
		cfg.Logger.Warn("the cluster no longer has the history since the last backup; making a full one", "err", err)
		w.m = &Manifest{Version: fileVersion, Cluster: next.Cluster, Follower: next.Follower}
		err = w.run(ctx)
	}
	if errors.Is(err, errUnchanged) {
		return complete[len(complete)-1], nil
	}
	if err != nil {
		return nil, err
	}
	return w.m, w.finish(ctx, incomplete)
}

// writer writes one backup.
type writer struct {
	cfg      Config
	codec    *codec
	m        *Manifest
	limiter  *rate.Limiter // nil for no limit
	lastFull uint64        // end of the last full backup
	id       string        // random part of the names of its files, because another process may continue the same backup
	// lastFollower is the follower of the previous backup. Its position proves that the cluster has the history of that backup.
	lastFollower string

	pending   []File  // files since the last resume point, which the manifest does not contain yet
	parts     content // parts of the next file
	size      int     // of parts; see sizeOf
	hasBlocks bool    // one of parts has blocks
	total     int     // size of all parts
	changes   int
	shown     time.Time
}

// run receives the backup. After an interruption, it continues at the last complete file.
func (w *writer) run(ctx context.Context) error {
	var last error
	return sourcePolicy().Do(ctx, func(a *retry.Attempt) error {
		if a.Failures > 0 {
			w.cfg.Logger.Warn("backup interrupted; continuing", "err", last)
		}
		files := len(w.m.Files)
		if last = w.receive(ctx); len(w.m.Files) > files {
			a.Failures = 0
		}
		return last
	})
}

// sourcePolicy returns the policy for repeating a request to the source.
func sourcePolicy() retry.Policy {
	return retry.Policy{Delay: time.Second, Attempts: maxInterruptions + 1, If: retry.Classes(fault.Unavailable)}
}

// errUnchanged means that there are no transactions since the previous backup.
var errUnchanged = errors.New("there are no new transactions")

// receive writes the parts of the backup to files.
func (w *writer) receive(ctx context.Context) error {
	w.pending, w.parts, w.size, w.hasBlocks = nil, w.parts[:0], 0, false
	r := &pb.BackupRequest{Follower: w.m.Follower, After: uint64(w.m.After), Fast: w.cfg.Fast, Blocks: w.cfg.Blocks}
	if !w.m.IsFull() {
		r.Follower = w.lastFollower
		if err := w.discardOtherHistory(ctx); err != nil {
			return err
		}
	}
	if len(w.m.Files) > 0 {
		r.Upto, r.Resume = uint64(w.m.Upto), w.m.Resume
	}
	if err := w.cfg.Source.Backup(ctx, r, func(p *pb.BackupPart) error { return w.write(ctx, p) }); err != nil {
		return err
	}
	return w.flush(ctx, nil, manifestName)
}

// write collects a part, and writes a file if there are enough.
func (w *writer) write(ctx context.Context, part *pb.BackupPart) error {
	if b := part.Begin; b != nil {
		if err := w.m.checkCluster(b.Cluster); err != nil {
			return err
		}
		if b.EncryptsData && w.cfg.KeyFile == "" {
			w.cfg.Logger.Warn("the database is encrypted, but this backup is not; to encrypt it, add --encryption-key and choose a new destination")
		}
		b.EncryptsData = false // describes the source, not the backup
		if b.Upto <= b.After || w.m.IsFull() && b.Upto == w.lastFull {
			return errUnchanged
		}
		w.m.Cluster, w.m.Upto = b.Cluster, graph.Timestamp(b.Upto)
		if w.cfg.retention != nil {
			if err := prune(ctx, w.cfg, b.Cluster, *w.cfg.retention); err != nil {
				return err
			}
		}
	}
	parts, err := w.parts.with(part)
	if err != nil {
		return err
	}
	size := len(parts) - len(w.parts) + changeBytes*wire.CountEdges(part.Blocks)
	if err := w.throttle(ctx, size); err != nil {
		return err
	}
	w.parts, w.size, w.hasBlocks = parts, w.size+size, w.hasBlocks || len(part.Blocks) > 0
	w.count(part, size)
	if w.size >= cmp.Or(w.cfg.FileBytes, 64<<20) || len(w.pending) > 0 && len(part.Resume) > 0 {
		return w.flush(ctx, part.Resume, progressName)
	}
	return nil
}

// throttle waits until n more bytes are within the limit.
func (w *writer) throttle(ctx context.Context, n int) error {
	if w.limiter == nil {
		return nil
	}
	for ; n > 0; n -= w.limiter.Burst() {
		if err := w.limiter.WaitN(ctx, min(n, w.limiter.Burst())); err != nil {
			return err
		}
	}
	return nil
}

// count adds a part to the progress.
func (w *writer) count(part *pb.BackupPart, size int) {
	w.total += size
	w.changes += wire.CountEdges(part.Blocks)
	for _, t := range part.Transactions {
		w.changes += len(t.Changes)
	}
	if time.Since(w.shown) > progressInterval {
		if !w.shown.IsZero() {
			w.cfg.Logger.Info("backup in progress", "values", w.changes, "bytes", w.total, "files", len(w.m.Files))
		}
		w.shown = time.Now()
	}
}

// flush writes the collected parts to a file, and then the manifest. An interrupted backup continues at the last resume point, so the
// progress contains only the files up to there.
func (w *writer) flush(ctx context.Context, resume []byte, manifest string) error {
	dir := w.m.directory()
	if len(w.parts) > 0 {
		name := fmt.Sprintf("%s/%06d-%s.changes", dir, len(w.m.Files)+len(w.pending)+1, w.id)
		data := w.codec.encode(name, w.parts, w.hasBlocks)
		if err := w.cfg.Store.Put(ctx, name, data); err != nil {
			return err
		}
		w.pending = append(w.pending, File{name, len(data), checksum(data)})
	}
	w.parts, w.size, w.hasBlocks = w.parts[:0], 0, false
	if len(resume) > 0 || manifest == manifestName {
		w.m.Files, w.pending, w.m.Resume = append(w.m.Files, w.pending...), nil, resume
	}
	text, err := w.m.encode()
	if err != nil {
		return err
	}
	return w.cfg.Store.Put(ctx, dir+"/"+manifest, text)
}

// incompleteRetention is the time for which incomplete backups are kept, because another process may still write them.
const incompleteRetention = 7 * 24 * time.Hour

// finish confirms the end of the backup, so that the cluster keeps the history from there on, and removes old incomplete backups.
func (w *writer) finish(ctx context.Context, incomplete []*Manifest) error {
	if err := w.cfg.Source.Confirm(ctx, w.m.Follower, w.m.Upto); err != nil {
		return fmt.Errorf("the backup is complete, but the cluster did not receive its position: %w", err)
	}
	for _, old := range incomplete {
		if old.dir != w.m.directory() && old.Cluster == w.m.Cluster && time.Since(old.Upto.Time()) > incompleteRetention {
			names, err := w.cfg.Store.List(ctx)
			if err == nil && !slices.Contains(names, old.dir+"/"+manifestName) { // another process may have completed it meanwhile
				err = remove(ctx, w.cfg.Store, names, old.dir+"/", progressName)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}
