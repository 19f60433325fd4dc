package adapter

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/prometheus/client_golang/prometheus"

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
	// Progress receives the changes that the adapter will make to the database, and a line per second during the first copy. It also
	// receives a line if a function waits for the running adapter, and the warnings of Remove. It may be nil.
	Progress io.Writer
	// Metrics registers the metrics of Run. It may be nil.
	Metrics Registry
}

// Registry receives metrics for Prometheus.
type Registry interface {
	Register(...prometheus.Collector) error
}

// Bridge exchanges transactions between a database and the graph. It decides which of its parts works next. One goroutine owns the
// parts and their state, except streams, readErrors and meter.
type Bridge struct {
	*sides
	stateStore     *stateStore
	graphWriter    *graphWriter
	databaseWriter *databaseWriter
	sender         *sender
	receiver       *receiver
	inspector      *inspector
	streams        *streams
	starter        *starter

	state      *state
	aside      *asideRows
	toCompare  *rowsToCompare
	inGraph    *ownWrites // writes of the adapter to the graph
	inDatabase *ownWrites // writes of the adapter to the database
	readErrors *sync.Map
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
// database. After a temporary error, it tries again. When ctx ends, it records the stop in the graph.
func Run(ctx context.Context, c Config) error {
	m := &meter{}
	if c.Metrics != nil {
		if err := c.Metrics.Register(m.collector(c.Mapping.Name)); err != nil {
			return err
		}
	}
	hasRun, isCopying := false, false // rows have arrived, so an internal error does not come from wrong settings of the database
	var prepared *Bridge              // the last one that had a node in the graph
	defer func() {
		if prepared != nil && ctx.Err() != nil {
			prepared.stateStore.recordStop(ctx)
		}
	}()
	for {
		b := newBridge(c, m)
		err := b.starter.start(ctx)
		if b.state.isPrepared {
			prepared = b
		}
		if err == nil {
			if err = b.exchange(ctx); !errors.Is(err, errNewVersion) && !errors.Is(err, errOtherMark) {
				return err
			}
			hasRun = true
			continue
		}
		if (b.state.isPrepared || hasRun && b.state.uid != "") && ctx.Err() == nil {
			b.stateStore.showError(ctx, err)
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

// newBridge builds the parts of a Bridge, each after those that it calls.
func newBridge(c Config, m *meter) *Bridge {
	both, current, readErrors := &sides{cfg: c}, &state{isFailing: true}, &sync.Map{}
	aside, toCompare, recent := newAsideRows(), newRowsToCompare(), newImages()
	inGraph, inDatabase := newOwnWrites(), newOwnWrites()
	open := &answers{contested: map[rowID]string{}, early: map[rowID]earlyWrite{}}

	store := &stateStore{sides: both, state: current, aside: aside, toCompare: toCompare, meter: m}
	toGraph := &graphWriter{
		sides: both, state: current, aside: aside, toCompare: toCompare, inGraph: inGraph, meter: m, stateStore: store,
	}
	toDatabase := &databaseWriter{
		sides: both, state: current, aside: aside, toCompare: toCompare, inDatabase: inDatabase, answers: open, meter: m,
		inGraph: inGraph, stateStore: store,
	}
	send := &sender{
		sides: both, state: current, aside: aside, toCompare: toCompare, inGraph: inGraph, stateStore: store, graphWriter: toGraph,
		databaseWriter: toDatabase,
	}
	receive := &receiver{
		sides: both, state: current, aside: aside, toCompare: toCompare, inDatabase: inDatabase, answers: open, images: recent,
		stateStore: store, graphWriter: toGraph, databaseWriter: toDatabase, sender: send,
	}
	inspect := &inspector{
		sides: both, state: current, aside: aside, toCompare: toCompare, inGraph: inGraph, images: recent, readErrors: readErrors,
		stateStore: store, graphWriter: toGraph, databaseWriter: toDatabase,
	}
	read := &streams{sides: both, readErrors: readErrors}
	start := &starter{
		sides: both, state: current, aside: aside, toCompare: toCompare, inGraph: inGraph, inDatabase: inDatabase, answers: open,
		meter: m, stateStore: store, graphWriter: toGraph, databaseWriter: toDatabase, sender: send,
	}
	return &Bridge{
		sides: both, state: current, aside: aside, toCompare: toCompare, inGraph: inGraph, inDatabase: inDatabase,
		readErrors: readErrors, stateStore: store, graphWriter: toGraph, databaseWriter: toDatabase, sender: send, receiver: receive,
		inspector: inspect, streams: read, starter: start,
	}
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
	readers.Go(func() { b.streams.readDatabase(ctx, after, skip, fromDatabase) })
	if !b.readOnly {
		readers.Go(func() { b.streams.readGraph(ctx, last, fromGraph) })
	}
	idle, periodic := time.NewTicker(idleInterval), time.NewTicker(workInterval)
	defer idle.Stop()
	defer periodic.Stop()
	reloads, desk := &reloader{found: make(chan []rowID)}, &desk{}
	for {
		received, sent, reloaded := fromDatabase, fromGraph, reloads.found // nil while the adapter must not take more
		if b.streams.readError("graph") != nil && len(b.inGraph.cells) > maxUnseen {
			received = nil
		}
		if b.streams.readError("database") != nil && len(b.inDatabase.cells) > maxUnseen {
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
			err = b.receiver.receive(ctx, together(p, fromDatabase, func(p *piece) int { return p.bytes }))
			if err == nil {
				err = b.inspector.concludeInspection(ctx)
			}
		case t := <-sent:
			err = b.sender.send(ctx, together(t, fromGraph, func(t *pb.Transaction) int { return quadBytes * len(t.Changes) }))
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
		if err := b.sender.tryAgain(ctx, b.aside.due()); err != nil {
			return err
		}
		b.state.retriedAt = time.Now()
	}
	if err := b.inspector.inspect(ctx); err != nil {
		return err
	}
	return b.stateStore.retry(ctx, func() error { return b.stateStore.saveAside(ctx) })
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

// storePositions stores the positions of both directions if no transaction has done so for some time. It also updates the shown error.
func (b *Bridge) storePositions(ctx context.Context) error {
	s, readError := b.state, b.streams.readError("database")
	at := time.Now()
	if readError != nil {
		at = time.Time{} // the graph may lack changes
	}
	if !b.readOnly && time.Since(s.appliedAt) > idleInterval {
		if _, err := b.databaseWriter.apply(ctx, nil, s.sent); err != nil {
			return err
		}
	}
	err := b.stateStore.retry(ctx, func() error {
		if time.Since(s.storedAt) > idleInterval {
			if err := b.graphWriter.write(ctx, nil, &checkpoint{at}); err != nil {
				return err
			}
		}
		return b.stateStore.confirm(ctx)
	})
	if err == nil {
		b.stateStore.showError(ctx, cmp.Or(readError, b.streams.readError("graph"), b.streams.readError("scan"), b.streams.readError("reload")))
	}
	return err
}
