package feed

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strconv"
	"sync"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/changes"
	"dragg/graph"
	"dragg/internal/metrics"
	"dragg/internal/retry"
	"dragg/internal/sleep"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
	"dragg/schema"
)

// Zero is the part of the coordinator that the runner uses.
type Zero interface {
	State(ctx context.Context) (*pb.ZeroState, error)
	SetFollower(ctx context.Context, c *pb.FollowerChange) (*pb.Follower, error)
}

// Config has the dependencies of a Runner.
type Config struct {
	Cluster string // id of the cluster
	Zero    Zero
	// Follow reads the change stream. It is the method Follow of changes.Source.
	Follow func(ctx context.Context, interval changes.Interval, f changes.Filter, send func(*pb.Transaction) error) error
	// NodesWith is the method NodesWith of changes.Source. If it is nil, graph nodes count as having only the data that has changed.
	NodesWith func(ctx context.Context, ts graph.Timestamp, predicates []graph.Predicate, uids []graph.UID) ([]graph.UID, error)
	// Backup reads the data for a backup.
	Backup func(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error
	// CheckSpace returns an error if a backup must not write a file of the given size to dir.
	CheckSpace func(dir string, bytes int64) error
	// Active reports whether the cluster may have feeds. If not, the runner does not call Zero.
	Active func() bool
	Schema func() schema.Snapshot // returns the schema of all namespaces
	Newest func() graph.Timestamp // returns the newest commit timestamp that this node has applied
	Logger *slog.Logger
}

// Runner runs the feeds and scheduled backups of the cluster. Only one node of the cluster may run them.
type Runner struct {
	cfg Config

	// last contains, for each key, the channel done of the last task. This task may still wait for its destination when the next one
	// begins.
	last map[string]chan struct{}

	mu    sync.Mutex
	feeds map[string]*task // running tasks by the result of keyOf; guarded by mu, but update reads it without the lock
}

// task is a feed or a schedule of backups that this node runs.
type task struct {
	follower *pb.Follower
	stop     context.CancelFunc
	done     chan struct{}

	mu       sync.Mutex
	position graph.Timestamp // guarded by mu
	txnCount int64           // number of transactions; guarded by mu
	err      string          // error of the last attempt, or ""; guarded by mu
}

// New returns a Runner. It is inactive until Run is called.
func New(c Config) *Runner {
	return &Runner{cfg: c, feeds: map[string]*task{}, last: map[string]chan struct{}{}}
}

const (
	// checkInterval is the interval at which the runner looks for new, changed and removed feeds.
	checkInterval = 2 * time.Second
	// confirmInterval is the interval at which the position of a feed is reported to Zero, so that the history up to it can be
	// deleted.
	confirmInterval = 10 * time.Second
	maxRetryDelay   = 30 * time.Second // maximum delay before a failed feed runs again
	// stopTimeout is the maximum time to wait for stopped feeds. A destination that does not respond must not block the node.
	stopTimeout = 2 * time.Second
	// maxBatchBytes and maxBatch limit the transactions that a sink receives at once.
	maxBatchBytes = 4 << 20
	maxBatch      = 1000
)

// Run runs the feeds until ctx ends.
func (r *Runner) Run(ctx context.Context) error {
	defer r.update(ctx, nil)
	for {
		var desired []*pb.Follower
		if r.cfg.Active() {
			st, err := r.cfg.Zero.State(ctx)
			if err != nil { // the running feeds continue
				if err := sleep.For(ctx, checkInterval); err != nil {
					return err
				}
				continue
			}
			desired = slices.DeleteFunc(slices.Clone(st.Followers), func(f *pb.Follower) bool { return f.Feed == nil && f.Backup == nil })
		}
		r.update(ctx, desired)
		if err := sleep.For(ctx, checkInterval); err != nil {
			return err
		}
	}
}

func keyOf(f *pb.Follower) string { return strconv.FormatUint(f.Namespace, 10) + "-" + f.Name }

// update starts and stops feeds, so that exactly the desired ones run. It restarts a feed whose settings have changed.
func (r *Runner) update(ctx context.Context, desired []*pb.Follower) {
	next := map[string]*task{}
	for _, w := range desired {
		if f := r.feeds[keyOf(w)]; f != nil && proto.Equal(w.Feed, f.follower.Feed) && proto.Equal(w.Backup, f.follower.Backup) {
			next[keyOf(w)] = f
		}
	}
	for key, f := range r.feeds { // needs no lock, because only update changes the map
		if next[key] == nil {
			f.stop()
		}
	}
	timeout := time.After(stopTimeout)
	for key, f := range r.feeds {
		if next[key] != nil {
			continue
		}
		select {
		case <-f.done:
		case <-timeout:
			r.cfg.Logger.Warn("not all feeds and scheduled backups have stopped, because a destination does not respond", "name", f.follower.Name)
			timeout = time.After(0)
		}
	}
	for _, w := range desired {
		if next[keyOf(w)] != nil {
			continue
		}
		runCtx, stop := context.WithCancel(ctx)
		f := &task{follower: w, stop: stop, done: make(chan struct{}), position: graph.Timestamp(w.Position), err: w.Error}
		next[keyOf(w)] = f
		previous := r.last[keyOf(w)]
		r.last[keyOf(w)] = f.done
		go func() {
			defer close(f.done)
			if previous != nil {
				<-previous
			}
			if runCtx.Err() == nil {
				r.keepRunning(runCtx, f)
			}
		}()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.feeds = next
}

// keepRunning runs a feed or a schedule of backups until ctx ends. After a failure, it tries again with a growing delay.
func (r *Runner) keepRunning(ctx context.Context, f *task) {
	lg := r.cfg.Logger.With("name", f.follower.Name, "namespace", f.follower.Namespace)
	run := r.run
	if f.follower.Backup != nil {
		run = r.makeBackups
	}
	_ = retry.Policy{Delay: time.Second, MaxDelay: maxRetryDelay}.Do(ctx, func(a *retry.Attempt) error { // fails only when ctx ends
		start := time.Now()
		err := run(ctx, f)
		if time.Since(start) > maxRetryDelay {
			a.Failures = 0
		}
		if ctx.Err() == nil && f.setError(err.Error()) {
			lg.Warn("a feed or scheduled backup failed and is tried again", "err", err)
			_ = r.report(ctx, f) // it is repeated
		}
		return err
	})
}

// run runs a feed. It returns the first error.
func (r *Runner) run(ctx context.Context, f *task) error {
	d, err := parse(f.follower.Feed)
	if err != nil {
		return err
	}
	d.name = r.cfg.Cluster + "-" + keyOf(f.follower)
	d.encoder = encoder{feed: f.follower.Name, schema: r.cfg.Schema, now: time.Now}
	d.nodesWith = func(ts graph.Timestamp, predicates []graph.Predicate, uids []graph.UID) ([]graph.UID, error) {
		if r.cfg.NodesWith == nil {
			return nil, nil
		}
		return r.cfg.NodesWith(ctx, ts, predicates, uids)
	}
	to, err := d.open(ctx, d)
	if err != nil {
		return err
	}
	positionTs, err := to.Position(ctx)
	if err != nil {
		return errors.Join(err, to.Close())
	}
	known, err := r.cfg.Zero.SetFollower(ctx, &pb.FollowerChange{MustExist: true, Follower: &pb.Follower{
		Namespace: f.follower.Namespace, Name: f.follower.Name, Position: uint64(positionTs),
	}})
	if err != nil {
		return errors.Join(err, to.Close())
	}
	// The position in Zero is higher than that of the destination if there were no recent transactions for the feed.
	err = r.forward(ctx, f, to, max(positionTs, graph.Timestamp(known.Position)))
	return errors.Join(err, to.Close())
}

// forward passes the transactions after sinceTs to the sink. It returns the first error.
func (r *Runner) forward(ctx context.Context, f *task, to sink, sinceTs graph.Timestamp) error {
	txns, waiting := make(chan *pb.Transaction, maxBatch), semaphore.NewWeighted(maxBatchBytes)
	eg, ctx := errgroup.WithContext(ctx)
	eg.Go(func() error {
		filter := changes.Filter{
			Namespace: graph.Namespace(f.follower.Namespace), Predicates: f.follower.Feed.Predicates, Types: f.follower.Feed.Types,
		}
		return r.cfg.Follow(ctx, changes.Interval{After: sinceTs}, filter, func(t *pb.Transaction) error {
			if err := waiting.Acquire(ctx, weightOf(t)); err != nil {
				return err
			}
			select {
			case txns <- t:
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
	})
	eg.Go(func() error { return r.write(ctx, f, to, txns, waiting) })
	return eg.Wait()
}

// weightOf returns the part of maxBatchBytes that a transaction uses while it waits for the sink. A large one waits alone.
func weightOf(t *pb.Transaction) int64 { return int64(min(proto.Size(t), maxBatchBytes)) }

// write passes the transactions from txns to the sink, in batches of all that are available. waiting contains their weights.
func (r *Runner) write(ctx context.Context, f *task, to sink, txns <-chan *pb.Transaction, waiting *semaphore.Weighted) error {
	confirmed := time.Now()
	for {
		var batch []*pb.Transaction
		position, size := uint64(0), 0
		add := func(t *pb.Transaction) {
			position = t.CommitTs
			weight := weightOf(t)
			waiting.Release(weight)
			if len(t.Changes)+len(t.Schema) > 0 { // an empty transaction only advances the position
				batch, size = append(batch, t), size+int(weight)
			}
		}
		select {
		case t := <-txns:
			add(t)
		case <-ctx.Done():
			return ctx.Err()
		}
		for more := true; more && len(batch) < maxBatch && size < maxBatchBytes; {
			select {
			case t := <-txns:
				add(t)
			default:
				more = false
			}
		}
		if len(batch) > 0 {
			ctx, end := telemetry.RootSpan(ctx, "write feed", attribute.Int("transactions", len(batch)))
			err := to.Write(ctx, batch)
			if end(err); err != nil {
				return err
			}
		}
		f.advance(graph.Timestamp(position), len(batch))
		if f.setError("") || time.Since(confirmed) > confirmInterval {
			_ = r.report(ctx, f) // it is repeated
			confirmed = time.Now()
		}
	}
}

// report sends the position and the last error of a feed to Zero. An error is not fatal for a feed, because it repeats the report.
func (r *Runner) report(ctx context.Context, f *task) error {
	f.mu.Lock()
	c := &pb.FollowerChange{SetError: true, MustExist: true, Follower: &pb.Follower{
		Namespace: f.follower.Namespace, Name: f.follower.Name, Position: uint64(f.position), Error: f.err,
	}}
	f.mu.Unlock()
	_, err := r.cfg.Zero.SetFollower(ctx, c)
	if err != nil && ctx.Err() == nil {
		r.cfg.Logger.Debug("the position of a feed could not be reported", "feed", f.follower.Name, "err", err)
	}
	return err
}

// setError records the error of the last attempt, or "" for success. It reports whether the error has changed.
func (f *task) setError(text string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	changed := f.err != text
	f.err = text
	return changed
}

func (f *task) advance(to graph.Timestamp, txnCount int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.position, f.txnCount = to, f.txnCount+int64(txnCount)
}

// AddMetrics adds the metrics of the feeds that this node runs.
func (r *Runner) AddMetrics(s *metrics.Set) {
	each := func(read func(*task) float64) func(metrics.Emit) {
		return r.eachTask(func(f *task, emit metrics.Emit) {
			if f.follower.Feed != nil {
				emit(read(f), f.follower.Name, strconv.FormatUint(f.follower.Namespace, 10))
			}
		})
	}
	labels := []string{"feed", "namespace"}
	s.Gauges("dragg_feed_lag_seconds", "Time between the last transaction that the feed has processed and the newest one.", labels,
		each(func(f *task) float64 { return max(0, r.cfg.Newest().Time().Sub(f.position.Time()).Seconds()) }))
	s.Gauges("dragg_feed_failing", "1 if the last attempt of the feed failed, otherwise 0; GET /v1/feeds returns the error.", labels,
		each(func(f *task) float64 { return metrics.Bool(f.err != "") }))
	s.Counters("dragg_feed_transactions_total", "Transactions that the feed has sent since this node runs it.", labels,
		each(func(f *task) float64 { return float64(f.txnCount) }))
	eachSchedule := func(read func(*task) float64) func(metrics.Emit) {
		return r.eachTask(func(f *task, emit metrics.Emit) {
			if f.follower.Backup != nil {
				emit(read(f), f.follower.Name)
			}
		})
	}
	s.Gauges("dragg_backup_age_seconds", "Time since the end of the last scheduled backup.", []string{"schedule"},
		eachSchedule(func(f *task) float64 { return time.Since(f.position.Time()).Seconds() }))
	s.Gauges("dragg_backup_failing", "1 if there is no scheduled backup yet, or the last attempt failed; GET /v1/backups returns the error.",
		[]string{"schedule"}, eachSchedule(func(f *task) float64 { return metrics.Bool(f.err != "") }))
}

func (r *Runner) eachTask(fn func(*task, metrics.Emit)) func(metrics.Emit) {
	return func(emit metrics.Emit) {
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, f := range r.feeds {
			f.mu.Lock()
			fn(f, emit)
			f.mu.Unlock()
		}
	}
}
