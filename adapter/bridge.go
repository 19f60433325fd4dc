package adapter

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

// Predicates of the graph node in which an adapter stores its state.
const (
	namePredicate     = "adapter.name"
	positionPredicate = "adapter.position" // position in the database up to which the graph has its transactions
	timePredicate     = "adapter.time"     // time of the last of these transactions
	writtenPredicate  = "adapter.written"  // written by each transaction of the adapter, which recognizes its transactions by this
	errorPredicate    = "adapter.error"
	// ownPredicate is "true" if the graph had no rows before the first copy. If that copy is interrupted, the next one may then delete rows
	// that are no longer in the database.
	ownPredicate = "adapter.own_rows"
)

// Client is a connection to the graph.
type Client interface {
	Query(ctx context.Context, r *api.Request) (*api.Response, error)
	Alter(ctx context.Context, op *api.Operation) error
	LeaseUIDs(ctx context.Context, n uint64) (uint64, error)
}

// Config has the dependencies of a Bridge.
type Config struct {
	Client   Client
	Changes  pb.ChangeStreamClient
	Database Database
	Mapping  *Mapping
	Logger   *slog.Logger
	// Progress receives a line per second during the first copy.
	Progress io.Writer
}

// Bridge exchanges transactions between a database and the graph.
type Bridge struct {
	cfg      Config
	targets  map[string]target
	stateUID string
	readOnly bool // the database refuses writes
	ownRows  bool // all rows in the graph are from an earlier run that was interrupted
	prepared bool // the mapping fits the database
	copying  bool // the first copy has received rows

	inDatabase *ownWrites      // writes of the adapter to the database
	inGraph    *ownWrites      // writes of the adapter to the graph
	sent       graph.Timestamp // timestamp up to which the database has the transactions of the graph
	applied    graph.Timestamp // the value of sent that is stored in the database
	sentAt     time.Time       // when it was stored
	sequence   int             // distinguishes the positions of transactions with the same timestamp
	received   string          // position in the database up to which the graph has its transactions
	stored     string          // the value of received that is stored in the graph
	receivedAt time.Time       // when it was stored
	failing    bool            // the graph may contain an error of the adapter; see showError
	readErrors sync.Map        // error by source, if reading its changes has failed and has returned nothing since

	progressMu sync.Mutex
	reported   time.Time // when the last progress was printed; guarded by progressMu
}

const (
	// idleInterval is the interval at which positions are stored if there are no transactions.
	idleInterval = 10 * time.Second
	retryDelay   = time.Second
	maxTogether  = 100 // transactions that are written together if the adapter is behind
	// maxUnseen is the maximum number of changed values that the adapter writes to a side whose changes it cannot read. It remembers them
	// until it has read them.
	maxUnseen = 10_000
)

// errCopied ends a call of Database.Read, because the caller has received all rows that it needs.
var errCopied = errors.New("the first copy is complete")

// Run exchanges transactions until ctx ends. It returns an error if it cannot start, for example because the mapping does not fit the
// database. After a temporary error, it tries again.
func Run(ctx context.Context, c Config) error {
	copying := false // rows have arrived, so an internal error does not come from wrong settings of the database
	for {
		b := &Bridge{cfg: c, inDatabase: newOwnWrites(), inGraph: newOwnWrites(), failing: true}
		err := b.start(ctx)
		if err == nil {
			return b.exchange(ctx)
		}
		if b.prepared && ctx.Err() == nil {
			b.showError(ctx, err)
		}
		copying = copying || b.copying
		class := fault.ClassOf(err)
		isTemporary := class == fault.Unavailable || class == fault.Unknown || b.prepared && b.received != "" ||
			copying && class == fault.Internal
		if ctx.Err() != nil || !isTemporary {
			return err
		}
		c.Logger.Warn("the adapter cannot continue, and tries again", "err", err)
		_ = sleep.For(ctx, retryDelay) // the next attempt checks ctx
	}
}

// start makes the first copy, or restores the state of an earlier run.
func (b *Bridge) start(ctx context.Context) error {
	if err := b.prepare(ctx); err != nil {
		return err
	}
	if b.received == "" {
		position, err := b.copyAll(ctx)
		if err != nil {
			return err
		}
		if err := b.begin(ctx, position); err != nil {
			return err
		}
	} else if err := b.recover(ctx); err != nil {
		return err
	}
	return b.confirm(ctx)
}

// prepare checks the mapping, creates the schema, and reads the state.
func (b *Bridge) prepare(ctx context.Context) error {
	tables, err := b.cfg.Database.Tables(ctx)
	if err != nil {
		return err
	}
	if err := b.cfg.Mapping.bind(tables); err != nil {
		return err
	}
	if b.targets, err = b.cfg.Mapping.targets(); err != nil {
		return err
	}
	if err := b.alter(ctx); err != nil {
		return err
	}
	name, err := json.Marshal(b.cfg.Mapping.Name)
	if err != nil {
		return err
	}
	isEmpty, err := b.hasNoRows(ctx)
	if err != nil {
		return err
	}
	resp, err := b.cfg.Client.Query(ctx, &api.Request{
		Query: fmt.Sprintf(`{ q(func: eq(%s, %s)) { n as uid position: %s own: %s } }`, namePredicate, name, positionPredicate, ownPredicate),
		Mutations: []*api.Mutation{{
			Cond:      "@if(eq(len(n), 0))",
			SetNquads: fmt.Appendf(nil, "_:state <%s> %s .\n_:state <%s> \"%t\" .\n", namePredicate, name, ownPredicate, isEmpty),
		}},
		CommitNow: true,
	})
	if err != nil {
		return err
	}
	var found struct {
		Q []struct {
			UID, Position string
			Own           bool
		}
	}
	if err := json.Unmarshal(resp.Json, &found); err != nil {
		return err
	}
	b.stateUID = resp.Uids["state"]
	if len(found.Q) > 0 {
		b.stateUID, b.received, b.ownRows = found.Q[0].UID, found.Q[0].Position, found.Q[0].Own
	}
	b.prepared = true
	return nil
}

// hasNoRows reports whether the graph has no node with the key of a row.
func (b *Bridge) hasNoRows(ctx context.Context) (bool, error) {
	query, n := []byte("{\n"), 0
	for _, t := range b.cfg.Mapping.Tables {
		if t.Edge == "" {
			n++
			query = fmt.Appendf(query, "t%d(func: has(<%s>), first: 1) { uid }\n", n, t.Key)
		}
	}
	resp, err := b.cfg.Client.Query(ctx, &api.Request{Query: string(append(query, '}')), ReadOnly: true})
	return !bytes.Contains(resp.GetJson(), []byte(`"uid"`)), err
}

// begin stores the first positions after the copy.
func (b *Bridge) begin(ctx context.Context, position string) error {
	ts, err := b.commit(ctx, &mutation{}, 0)
	if err != nil {
		return err
	}
	b.sent = ts
	err = b.apply(ctx, nil, time.Now())
	if b.readOnly = errors.Is(err, ErrReadOnly); err != nil && !b.readOnly {
		return err
	}
	b.received = position
	_, err = b.write(ctx, nil, position, time.Time{})
	return err
}

// recover finds the writes of an earlier run that the change streams will still return, so that the adapter recognizes them.
func (b *Bridge) recover(ctx context.Context) error {
	b.stored = b.received
	applied, err := b.cfg.Database.Apply(ctx, nil)
	if errors.Is(err, ErrReadOnly) {
		b.readOnly = true
		return nil
	}
	if err != nil {
		return err
	}
	text, _, _ := strings.Cut(applied, ".")
	ts, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return fmt.Errorf("the database has stored an invalid position %q for adapter %s", applied, b.cfg.Mapping.Name)
	}
	b.sent, b.applied = graph.Timestamp(ts), graph.Timestamp(ts)
	reading, stop := context.WithCancel(ctx)
	defer stop()
	err = b.cfg.Database.Read(reading, b.cfg.Mapping.names(), b.received, func(t *Transaction) error {
		if t.Applied != "" {
			b.inDatabase.add(b.cfg.Mapping, t.Rows, t.Applied, t.Time)
		}
		if t.Position == "" { // there are no further transactions
			return errCopied
		}
		return nil
	})
	if !errors.Is(err, errCopied) {
		return err
	}
	return b.follow(ctx, b.sent, true, func(t *pb.Transaction) error {
		if !b.isOwn(t) {
			return nil
		}
		rows, err := b.rowsOf(ctx, t.Changes, graph.Timestamp(t.CommitTs))
		b.inGraph.add(b.cfg.Mapping, rows, fmt.Sprint(t.CommitTs), graph.Timestamp(t.CommitTs).Time())
		return err
	})
}

// isOwn reports whether t is a transaction of this adapter.
func (b *Bridge) isOwn(t *pb.Transaction) bool {
	for _, c := range t.Changes {
		if c.Predicate == writtenPredicate && graph.UID(c.Uid).String() == b.stateUID {
			return true
		}
	}
	return false
}

// follow reads the change stream of the graph.
func (b *Bridge) follow(ctx context.Context, after graph.Timestamp, once bool, visit func(*pb.Transaction) error) error {
	predicates := []string{"dgraph.type", writtenPredicate}
	for p := range b.targets {
		predicates = append(predicates, p)
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	in, err := b.cfg.Changes.Follow(ctx, &pb.FollowRequest{After: uint64(after), Once: once, Predicates: predicates, Pieces: true})
	if err != nil {
		return fault.FromGRPC(err)
	}
	for {
		t, err := wire.ReceiveTransaction(in.Recv)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err = fault.FromGRPC(err); fault.ClassOf(err) == fault.Aborted {
			return fmt.Errorf("the graph has deleted changes after %s that the database has not received: to copy the database again, delete "+
				"the mapped data in the graph, and change the name in the mapping file", after.Time().Format(time.RFC3339))
		}
		if err != nil {
			return err
		}
		if err := visit(t); err != nil {
			return err
		}
	}
}

// confirm reports the position at which the adapter continues after a restart, so that the graph keeps the changes after it.
func (b *Bridge) confirm(ctx context.Context) error {
	if b.readOnly {
		return nil
	}
	_, err := b.cfg.Changes.Confirm(ctx, &pb.ConfirmRequest{Follower: "adapter-" + b.cfg.Mapping.Name, Position: uint64(b.applied)})
	return fault.FromGRPC(err)
}

// exchange copies transactions in both directions. It never copies in both directions at the same time, so that each step sees the result
// of the steps before.
func (b *Bridge) exchange(ctx context.Context) error {
	fromDatabase, fromGraph := make(chan *Transaction, maxTogether), make(chan *pb.Transaction, maxTogether)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	after := b.received
	go b.keepReading(ctx, "database", func() error {
		return b.cfg.Database.Read(ctx, b.cfg.Mapping.names(), after, func(t *Transaction) error {
			b.readErrors.Delete("database")
			if t.Position == "" {
				return nil
			}
			after = t.Position
			return deliver(ctx, fromDatabase, t)
		})
	})
	if !b.readOnly {
		last := b.sent
		go b.keepReading(ctx, "graph", func() error {
			return b.follow(ctx, last, false, func(t *pb.Transaction) error {
				b.readErrors.Delete("graph")
				last = graph.Timestamp(t.CommitTs)
				return deliver(ctx, fromGraph, t)
			})
		})
	}
	idle := time.NewTicker(idleInterval)
	defer idle.Stop()
	for {
		received, sent := fromDatabase, fromGraph // nil while the adapter must not write to the other side
		if b.readError("graph") != nil && len(b.inGraph.cells) > maxUnseen {
			received = nil
		}
		if b.readError("database") != nil && len(b.inDatabase.cells) > maxUnseen {
			sent = nil
		}
		var err error
		select {
		case <-ctx.Done():
			return nil
		case t := <-received:
			err = b.receive(ctx, together(t, fromDatabase))
		case t := <-sent:
			err = b.send(ctx, together(t, fromGraph))
		case <-idle.C:
			err = b.storePositions(ctx)
		}
		if err != nil && ctx.Err() == nil {
			return err
		}
	}
}

func deliver[T any](ctx context.Context, to chan<- T, t T) error {
	select {
	case to <- t:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// together returns t and the transactions that already wait in the channel, at most maxTogether.
func together[T any](t T, more <-chan T) []T {
	out := []T{t}
	for len(out) < maxTogether {
		select {
		case t := <-more:
			out = append(out, t)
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

// readError returns the error of reading the changes of a source, or nil if the adapter can read them.
func (b *Bridge) readError(source string) error {
	if err, ok := b.readErrors.Load(source); ok {
		return err.(error)
	}
	return nil
}

// receive writes transactions of the database to the graph.
func (b *Bridge) receive(ctx context.Context, txns []*Transaction) error {
	var rows, again []Row
	for _, t := range txns {
		if t.Applied != "" {
			rows = append(rows, without(b.cfg.Mapping, t.Rows, b.inDatabase.seen(t.Applied))...)
			continue
		}
		var some, repeat []Row
		if err := b.retry(ctx, func() (err error) {
			some, repeat, err = b.inDatabase.unknown(b.cfg.Mapping, t.Rows, t.Time, func(r *Row, column string, w, own Write) (bool, error) {
				return b.databaseWins(ctx, &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: w, Graph: own})
			})
			return err
		}); err != nil {
			return err
		}
		rows, again = append(rows, some...), append(again, repeat...)
	}
	last := txns[len(txns)-1]
	b.received = last.Position
	if len(rows) == 0 {
		return nil
	}
	if err := b.retry(ctx, func() error {
		ts, err := b.writeAll(ctx, rows, last.Position, last.Time)
		if err == nil && !b.readOnly {
			b.inGraph.add(b.cfg.Mapping, rows, fmt.Sprint(uint64(ts)), last.Time)
		}
		return err
	}); err != nil || len(again) == 0 {
		return err
	}
	return b.retry(ctx, func() error { return b.apply(ctx, again, last.Time) })
}

// send writes transactions of the graph to the database, except those of this adapter. It combines consecutive transactions of clients, and
// reads the changed rows as of the last one. It does not combine transactions with one of this adapter between them, because the rows would
// then contain changes of the adapter.
func (b *Bridge) send(ctx context.Context, txns []*pb.Transaction) error {
	var changes []*pb.Change
	for i, t := range txns {
		if b.isOwn(t) {
			b.inGraph.seen(fmt.Sprint(t.CommitTs))
		} else {
			changes = append(changes, t.Changes...)
		}
		if i+1 == len(txns) || b.isOwn(txns[i+1]) {
			if err := b.sendChanges(ctx, changes, graph.Timestamp(t.CommitTs)); err != nil {
				return err
			}
			changes = nil
		}
	}
	return nil
}

func (b *Bridge) sendChanges(ctx context.Context, changes []*pb.Change, upto graph.Timestamp) error {
	b.sent = upto
	if len(changes) == 0 {
		return nil
	}
	at := upto
	return b.retry(ctx, func() error {
		rows, err := b.rowsOf(ctx, changes, at)
		// If the database refuses the rows, a client can correct them. So every second attempt reads the newest rows, with at = 0. The
		// other attempts read the rows as of upto, because the newest rows may refer to rows that the database does not have yet.
		at = upto - at
		if err != nil {
			return err
		}
		rows, again, err := b.inGraph.unknown(b.cfg.Mapping, rows, upto.Time(), func(r *Row, column string, w, own Write) (bool, error) {
			database, err := b.databaseWins(ctx, &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: own, Graph: w})
			return !database, err
		})
		if err != nil || len(rows) == 0 {
			return err
		}
		if err := b.apply(ctx, rows, upto.Time()); err != nil || len(again) == 0 {
			return err
		}
		ts, err := b.write(ctx, again, b.received, time.Time{})
		if err == nil {
			b.inGraph.add(b.cfg.Mapping, again, fmt.Sprint(uint64(ts)), upto.Time())
		}
		return err
	})
}

// databaseWins reports whether the write of the database replaces the conflicting write of the graph, and not the other way round.
func (b *Bridge) databaseWins(ctx context.Context, c *Conflict) (bool, error) {
	if r, ok := b.cfg.Database.(Resolver); ok && c.Column != "" {
		return r.Resolve(ctx, c)
	}
	return c.Database.Time.After(c.Graph.Time), nil
}

// apply writes rows to the database, together with b.sent, the position in the graph.
func (b *Bridge) apply(ctx context.Context, rows []Row, at time.Time) error {
	b.sequence++
	mark := fmt.Sprintf("%d.%d", uint64(b.sent), b.sequence)
	b.inDatabase.add(b.cfg.Mapping, rows, mark, at) // before the write, which may succeed although its response is lost
	if _, err := b.cfg.Database.Apply(ctx, &Transaction{Position: mark, Time: at, Rows: rows, Received: b.stored}); err != nil {
		return err
	}
	b.applied, b.sentAt = b.sent, time.Now()
	return nil
}

// storePositions stores the positions of both directions if no transaction has done so for some time. It also updates the shown error.
func (b *Bridge) storePositions(ctx context.Context) error {
	readError := b.readError("database")
	at := time.Now()
	if readError != nil {
		at = time.Time{} // the graph may lack changes
	}
	err := b.retry(ctx, func() error {
		if !b.readOnly && time.Since(b.sentAt) > idleInterval {
			if err := b.apply(ctx, nil, time.Now()); err != nil {
				return err
			}
		}
		if time.Since(b.receivedAt) > idleInterval {
			if _, err := b.write(ctx, nil, b.received, at); err != nil {
				return err
			}
		}
		return b.confirm(ctx)
	})
	if err == nil {
		b.showError(ctx, cmp.Or(readError, b.readError("graph")))
	}
	return err
}

// retry repeats fn until it succeeds or ctx ends. It shows every error except an abort.
func (b *Bridge) retry(ctx context.Context, fn func() error) error {
	for {
		err := fn()
		if err == nil || ctx.Err() != nil {
			return ctx.Err()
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

// showError stores an error in the graph, where dragg adapter status finds it. If err is nil, showError deletes the stored error.
func (b *Bridge) showError(ctx context.Context, err error) {
	if err == nil && !b.failing {
		return
	}
	m := &mutation{del: fmt.Appendf(nil, "<%s> <%s> * .\n", b.stateUID, errorPredicate)}
	if err != nil {
		m.value(b.stateUID, errorPredicate, err.Error())
	}
	if _, failed := b.commit(ctx, m, 0); failed == nil {
		b.failing = err != nil
	}
}

// progress prints the progress of the first copy, at most once per second.
func (b *Bridge) progress(rows int64, began time.Time) {
	b.progressMu.Lock()
	defer b.progressMu.Unlock()
	if time.Since(b.reported) < time.Second || b.cfg.Progress == nil {
		return
	}
	b.reported = time.Now()
	_, _ = fmt.Fprintf(b.cfg.Progress, "copied %d rows (%.0f/s)\n", rows, float64(rows)/time.Since(began).Seconds())
}
