package adapter

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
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
	// stoppedPredicate is the value of writtenPredicate at the last clean stop. Any later write thus ends the stop, also one of a release
	// that does not know this predicate.
	stoppedPredicate = "adapter.stopped"
	// ownPredicate is "true" if the graph had no rows before the first copy. The adapter may then delete rows that are not in the database.
	ownPredicate       = "adapter.own_rows"
	echoedPredicate    = "adapter.echoed"  // mark of the adapter's last transaction in the database, up to the position
	partialPredicate   = "adapter.partial" // a partial, as JSON
	toComparePredicate = "adapter.doubts"  // storedComparisons, as JSON
	tablesPredicate    = "adapter.tables"  // a copiedTable for each table, as JSON
)

// Predicates of the nodes for rows that are set aside, and for requests to an adapter.
const (
	refusalOfPredicate = "adapter.refusal_of" // name of the adapter
	refusalPredicate   = "adapter.refusal"
	requestOfPredicate = "adapter.request_of" // name of the adapter
	requestPredicate   = "adapter.request"
	responsePredicate  = "adapter.response"
)

// state has the positions of an adapter.
type state struct {
	uid                   string // of its node
	cluster               string // see owner
	ownRows               bool   // see ownPredicate
	isPrepared, isCopying bool
	isFailing             bool // the graph may contain an error of the adapter; see showError
	lease                 uidLease
	tables                map[string]*copiedTable

	toGraph
	toDatabase
}

// toGraph has the positions of the direction from the database to the graph.
type toGraph struct {
	received string  // position in the database up to which the graph has its transactions
	partial  partial // the part of the next transaction that it has
	echoed   string  // see echoedPredicate

	stored, storedEcho string // the values that are stored in the graph
	storedPartial      partial
	storedAt           time.Time
	written            time.Time       // value of writtenPredicate in the adapter's last transaction
	committed          graph.Timestamp // of that transaction
}

// toDatabase has the positions of the direction from the graph to the database.
type toDatabase struct {
	sent      graph.Timestamp // timestamp up to which the database has the transactions of the graph
	applied   graph.Timestamp // the value of sent that is stored in the database
	appliedAt time.Time
	sequence  int       // distinguishes the marks of transactions with the same timestamp
	mark      string    // of the last transaction
	checkedAt time.Time // when the adapter has last found its mark in the database
	retriedAt time.Time // when rows that are set aside were last repeated
}

// partial is the number of rows that the graph has of a large transaction.
type partial struct {
	Position string `json:"position,omitempty"`
	Rows     int    `json:"rows,omitempty"`
}

// storedState is the node of an adapter, as a query returns it.
type storedState struct {
	UID, Name, Position, Error      string
	Time, Written, Stopped          time.Time
	Own                             bool
	Echoed, Partial, Doubts, Tables string
}

// isStopped reports whether the adapter has recorded a clean stop, and has not run since.
func (s *storedState) isStopped() bool { return !s.Stopped.IsZero() && s.Stopped.Equal(s.Written) }

// readStates returns the nodes of all adapters.
func readStates(ctx context.Context, client Client) ([]storedState, error) {
	var found struct{ Q []storedState }
	err := (&reader{client: client}).query(ctx, fmt.Sprintf(`{ q(func: has(%s)) { uid name: %[1]s position: %s error: %s time: %s
		written: %s own: %s echoed: %s partial: %s doubts: %s tables: %s stopped: %s } }`, namePredicate, positionPredicate, errorPredicate,
		timePredicate, writtenPredicate, ownPredicate, echoedPredicate, partialPredicate, toComparePredicate, tablesPredicate,
		stoppedPredicate), &found)
	return found.Q, err
}

// readState returns the node of an adapter. Its uid is "" if there is none.
func readState(ctx context.Context, client Client, name string) (storedState, error) {
	all, err := readStates(ctx, client)
	for _, s := range all {
		if s.Name == name {
			return s, nil
		}
	}
	return storedState{}, err
}

// decode reads a predicate with JSON. An absent one leaves the result unchanged.
func decode(predicate, text string, result any) error {
	if text == "" {
		return nil
	}
	if err := json.Unmarshal([]byte(text), result); err != nil {
		return fmt.Errorf("%s in the graph: %w", predicate, err)
	}
	return nil
}

// stateStore commits the adapter's transactions to the graph, and stores its state there: the positions, the rows to compare, the rows
// that are set aside, and its error.
type stateStore struct {
	*sides

	state     *state
	aside     *asideRows
	toCompare *rowsToCompare
	meter     *meter
}

// commitState is like commit, but also stores the position in the database and the rows to compare. at is the time of the database's last
// change, or zero.
func (st *stateStore) commitState(ctx context.Context, m *mutation, startTs uint64, at time.Time) error {
	s := st.state
	m.value(s.uid, positionPredicate, s.received)
	if !at.IsZero() {
		m.value(s.uid, timePredicate, at.UTC().Format(time.RFC3339Nano))
	}
	if s.echoed != s.storedEcho {
		m.value(s.uid, echoedPredicate, s.echoed)
	}
	if s.partial != s.storedPartial {
		m.value(s.uid, partialPredicate, jsonText(s.partial))
	}
	st.addRowsToCompare(m)
	if err := st.commit(ctx, m, startTs); err != nil {
		return err
	}
	s.stored, s.storedEcho, s.storedPartial, s.storedAt, st.toCompare.isUnsaved = s.received, s.echoed, s.partial, time.Now(), false
	if !at.IsZero() {
		st.meter.lastChange.Store(at.Unix())
	}
	return nil
}

// addRowsToCompare adds the N-Quad that stores the rows to compare, if they have changed.
func (st *stateStore) addRowsToCompare(m *mutation) {
	st.compareReleased()
	if st.toCompare.isUnsaved {
		m.value(st.state.uid, toComparePredicate, jsonText(st.toCompare.stored(st.mapping, st.state.ownRows)))
	}
}

func followerOf(name string) string { return "adapter-" + name }

// confirm reports the position at which the adapter continues after a restart, so that the graph keeps the changes after it.
func (st *stateStore) confirm(ctx context.Context) error {
	if st.readOnly {
		return nil
	}
	at := st.state.applied
	if echoed := timestampOf(st.state.storedEcho); echoed != 0 {
		at = min(at, echoed)
	}
	_, err := st.cfg.Changes.Confirm(ctx, &pb.ConfirmRequest{Follower: followerOf(st.mapping.Name), Position: uint64(at)})
	return fault.FromGRPC(err)
}

// showError stores an error in the graph, where dragg adapter status finds it. If err is nil, showError deletes the stored error.
func (st *stateStore) showError(ctx context.Context, err error) {
	st.meter.isFailing.Store(err != nil)
	if err == nil && !st.state.isFailing {
		return
	}
	m := &mutation{}
	m.deleteAll(st.state.uid, errorPredicate)
	if err != nil {
		m.value(st.state.uid, errorPredicate, reasonOf(err))
	}
	if st.commitOnce(ctx, m, 0) == nil {
		st.state.isFailing = err != nil
	}
}

// recordStopTimeout is the time by which a graph that does not respond delays the stop of an adapter.
const recordStopTimeout = 2 * time.Second

// recordStop stores that the adapter has stopped. ctx may have ended.
func (st *stateStore) recordStop(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordStopTimeout)
	defer cancel()
	policy := retry.Policy{Delay: time.Millisecond, If: retry.Classes(fault.Aborted)} // the interrupted transaction may still commit
	if err := policy.Do(ctx, func(*retry.Attempt) error {
		m := &mutation{}
		m.value(st.state.uid, stoppedPredicate, st.addWritten(m))
		return st.commitWritten(ctx, m, 0)
	}); err != nil {
		st.cfg.Logger.Warn("recording the stop in the graph failed", "err", err)
	}
}

// retry repeats fn until it succeeds, ctx ends, or the adapter must start again. It shows every error except an abort.
func (st *stateStore) retry(ctx context.Context, fn func() error) error {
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
		st.cfg.Logger.Error("copying a transaction failed; retrying", "err", err)
		st.showError(ctx, err)
		_ = sleep.For(ctx, retryDelay) // the loop checks ctx
	}
}

// uidLease contains uids for new nodes.
type uidLease struct {
	first, end uint64
	size       uint64 // of the last lease
}

func (l *uidLease) next(ctx context.Context, client Client) (graph.UID, error) {
	if l.first == l.end {
		size := min(max(10*l.size, 100), 10_000)
		first, err := client.LeaseUIDs(ctx, size)
		if err != nil {
			return 0, err
		}
		l.first, l.end, l.size = first, first+size, size
	}
	l.first++
	return graph.UID(l.first - 1), nil
}
