package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/prometheus/client_golang/prometheus"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

// Client is a connection to the graph.
type Client interface {
	Query(ctx context.Context, r *api.Request) (*api.Response, error)
	Alter(ctx context.Context, op *api.Operation) error
	LeaseUIDs(ctx context.Context, n uint64) (uint64, error)
}

// ClusterClient is a Client that knows its cluster. With it, an adapter distinguishes its graph from a restored copy.
type ClusterClient interface {
	// ClusterID returns the id of the cluster, or "" if the server does not report it.
	ClusterID(ctx context.Context) (string, error)
}

// Config has the dependencies of a Bridge.
type Config struct {
	Client   Client
	Changes  pb.ChangeStreamClient
	Database Database
	Mapping  *Mapping
	Logger   *slog.Logger
	// Progress receives the changes that the adapter will make to the database, and a line per second during the first copy.
	Progress io.Writer
	// Metrics registers the metrics of Run. It may be nil.
	Metrics Registry
}

// Registry receives metrics for Prometheus.
type Registry interface {
	Register(...prometheus.Collector) error
}

// Bridge exchanges transactions between a database and the graph. One goroutine owns its fields, except readErrors and meter.
type Bridge struct {
	cfg      Config
	mapping  *Mapping // cfg.Mapping, bound to the present tables
	targets  map[string]target
	scanner  Scanner // nil if the database is none
	readOnly bool    // the database refuses writes
	state    state

	inDatabase *ownWrites // writes of the adapter to the database
	inGraph    *ownWrites // writes of the adapter to the graph
	answers    answers
	images     images
	aside      *asideRows
	toCompare  *rowsToCompare
	copied     map[rowID]graph.UID // uids of the rows during the first copy

	readErrors sync.Map // error by source, if reading from it has failed and has returned nothing since
	meter      *meter
}

const (
	// idleInterval is the interval at which positions are stored if there are no transactions.
	idleInterval = 10 * time.Second
	// workInterval is the interval at which the adapter looks for rows to compare or to try again.
	workInterval = 50 * time.Millisecond
	retryDelay   = time.Second
	maxTogether  = 100 // transactions that are written together if the adapter is behind
	// maxUnseen is the maximum number of changed values that the adapter writes to a side whose changes it cannot read. It remembers them
	// until it has read them.
	maxUnseen = 10_000
)

var (
	// errCopied ends a call of Database.Read, because the caller has received all rows that it needs.
	errCopied = errors.New("the first copy is complete")
	// errNewVersion ends the exchange, because the adapter must read the definitions of the tables again.
	errNewVersion = errors.New("a table has changed")
)

// Run exchanges transactions until ctx ends. It returns an error if it cannot start, for example because the mapping does not fit the
// database. After a temporary error, it tries again.
func Run(ctx context.Context, c Config) error {
	m := &meter{}
	if c.Metrics != nil {
		if err := c.Metrics.Register(m.collector(c.Mapping.Name)); err != nil {
			return err
		}
	}
	hasRun, isCopying := false, false // rows have arrived, so an internal error does not come from wrong settings of the database
	for {
		b := newBridge(c, m)
		err := b.start(ctx)
		if err == nil {
			if err = b.exchange(ctx); !errors.Is(err, errNewVersion) && !errors.Is(err, errOtherMark) {
				return err
			}
			hasRun = true
			continue
		}
		if (b.state.isPrepared || hasRun && b.state.uid != "") && ctx.Err() == nil {
			b.showError(ctx, err)
		}
		isCopying = isCopying || b.state.isCopying
		class := fault.ClassOf(err)
		isTemporary := class == fault.Unavailable || class == fault.Unknown || hasRun || b.state.isPrepared && b.state.received != "" ||
			isCopying && class == fault.Internal
		if ctx.Err() != nil || !isTemporary {
			return err
		}
		c.Logger.Warn("the adapter cannot continue, and tries again", "err", err)
		_ = sleep.For(ctx, retryDelay) // the next attempt checks ctx
	}
}

func newBridge(c Config, m *meter) *Bridge {
	return &Bridge{
		cfg: c, meter: m, inDatabase: newOwnWrites(), inGraph: newOwnWrites(), state: state{isFailing: true},
		images: newImages(), aside: newAsideRows(), toCompare: newRowsToCompare(),
		answers: answers{contested: map[rowID]string{}, early: map[rowID]earlyWrite{}},
	}
}

// reader returns a reader of the graph as of a timestamp, or of the newest data for 0.
func (b *Bridge) reader(at graph.Timestamp) *reader {
	return &reader{client: b.cfg.Client, mapping: b.mapping, at: at}
}

// exchange copies transactions in both directions. It never copies in both directions at the same time, so that each step sees the result
// of the steps before.
func (b *Bridge) exchange(ctx context.Context) error {
	fromDatabase, fromGraph := make(chan *piece, maxTogether), make(chan *pb.Transaction, maxTogether)
	var readers sync.WaitGroup
	defer readers.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	after, skip, last := b.state.received, b.state.partial, b.state.sent
	readers.Go(func() { b.readDatabase(ctx, after, skip, fromDatabase) })
	if !b.readOnly {
		readers.Go(func() { b.readGraph(ctx, last, fromGraph) })
	}
	idle, periodic := time.NewTicker(idleInterval), time.NewTicker(workInterval)
	defer idle.Stop()
	defer periodic.Stop()
	reloads, desk := &reloader{found: make(chan []rowID)}, &desk{}
	for {
		received, sent, reloaded := fromDatabase, fromGraph, reloads.found // nil while the adapter must not take more
		if b.readError("graph") != nil && len(b.inGraph.cells) > maxUnseen {
			received = nil
		}
		if b.readError("database") != nil && len(b.inDatabase.cells) > maxUnseen {
			sent = nil
		}
		if len(b.toCompare.rows) > 2*maxScanKeys {
			reloaded = nil
		}
		var err error
		select {
		case <-ctx.Done():
			return nil
		case p := <-received:
			err = b.receive(ctx, together(p, fromDatabase, func(p *piece) int { return p.bytes }))
		case t := <-sent:
			err = b.send(ctx, together(t, fromGraph, func(t *pb.Transaction) int { return quadBytes * len(t.Changes) }))
		case ids := <-reloaded:
			reloads.receive(b.toCompare, ids)
		case <-periodic.C:
			if reload := reloads.next(ctx, b); reload != nil {
				readers.Go(reload)
			}
			err = b.doPeriodicWork(ctx, desk)
		case <-idle.C:
			if err = b.storePositions(ctx); err == nil {
				err = b.checkVersions(ctx)
			}
		}
		if err != nil && ctx.Err() == nil {
			return err
		}
	}
}

// doPeriodicWork serves requests, repeats rows that are set aside, and compares rows that may differ.
func (b *Bridge) doPeriodicWork(ctx context.Context, d *desk) error {
	if err := d.serve(ctx, b); err != nil {
		return err
	}
	if time.Since(b.state.retriedAt) >= minBackoff {
		if err := b.tryAgain(ctx, b.aside.due()); err != nil {
			return err
		}
		b.state.retriedAt = time.Now()
	}
	if err := b.inspect(ctx); err != nil {
		return err
	}
	return b.retry(ctx, func() error { return b.saveAside(ctx) })
}

// readGraph sends the transactions after a timestamp to a channel. It only returns if ctx ends.
func (b *Bridge) readGraph(ctx context.Context, last graph.Timestamp, to chan<- *pb.Transaction) {
	b.keepReading(ctx, "graph", func() error {
		return b.follow(ctx, last, false, func(t *pb.Transaction) error {
			b.readErrors.Delete("graph")
			last = graph.Timestamp(t.CommitTs)
			return deliver(ctx, to, t)
		})
	})
}

func deliver[T any](ctx context.Context, to chan<- T, t T) error {
	select {
	case to <- t:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// together returns t and some of the transactions that already wait in the channel.
func together[T any](t T, more <-chan T, size func(T) int) []T {
	out := []T{t}
	for bytes := size(t); len(out) < maxTogether && bytes < maxWriteBytes/16; {
		select {
		case t := <-more:
			out, bytes = append(out, t), bytes+size(t)
		default:
			return out
		}
	}
	return out
}

// keepReading repeats read until ctx ends.
func (b *Bridge) keepReading(ctx context.Context, source string, read func() error) {
	for ctx.Err() == nil {
		if err := read(); err != nil && ctx.Err() == nil {
			b.cfg.Logger.Warn("reading changes failed; retrying", "source", source, "err", err)
			b.readErrors.Store(source, fmt.Errorf("reading changes of the %s: %w", source, err))
		}
		_ = sleep.For(ctx, retryDelay) // the loop checks ctx
	}
}

// readError returns the error of reading from a source, or nil if the adapter can read it.
func (b *Bridge) readError(source string) error {
	if err, ok := b.readErrors.Load(source); ok {
		return err.(error)
	}
	return nil
}

// storePositions stores the positions of both directions if no transaction has done so for some time. It also updates the shown error.
func (b *Bridge) storePositions(ctx context.Context) error {
	s, readError := &b.state, b.readError("database")
	at := time.Now()
	if readError != nil {
		at = time.Time{} // the graph may lack changes
	}
	if !b.readOnly && time.Since(s.appliedAt) > idleInterval {
		if _, err := b.apply(ctx, nil, s.sent); err != nil {
			return err
		}
	}
	err := b.retry(ctx, func() error {
		if time.Since(s.storedAt) > idleInterval {
			if err := b.write(ctx, nil, &checkpoint{at}); err != nil {
				return err
			}
		}
		return b.confirm(ctx)
	})
	if err == nil {
		b.showError(ctx, cmp.Or(readError, b.readError("graph"), b.readError("scan"), b.readError("reload")))
	}
	return err
}

// retry repeats fn until it succeeds, ctx ends, or the adapter must start again. It shows every error except an abort.
func (b *Bridge) retry(ctx context.Context, fn func() error) error {
	for {
		err := fn()
		if err == nil || ctx.Err() != nil {
			return ctx.Err()
		}
		if errors.Is(err, errOtherMark) {
			return err
		}
		if fault.ClassOf(err) == fault.Aborted {
			_ = sleep.For(ctx, time.Millisecond) // the loop checks ctx
			continue
		}
		b.cfg.Logger.Error("copying a transaction failed; retrying", "err", err)
		b.showError(ctx, err)
		_ = sleep.For(ctx, retryDelay) // the loop checks ctx
	}
}
