package adapter

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Predicates of the graph node in which an adapter stores its state.
const (
	namePredicate     = "adapter.name"
	positionPredicate = "adapter.position" // position in the database up to which the graph has its transactions
	timePredicate     = "adapter.time"     // time of the last of these transactions
	writtenPredicate  = "adapter.written"  // written by each transaction of the adapter, which recognizes its transactions by this
	errorPredicate    = "adapter.error"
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
	Time, Written                   time.Time
	Own                             bool
	Echoed, Partial, Doubts, Tables string
}

// readStates returns the nodes of all adapters.
func readStates(ctx context.Context, client Client) ([]storedState, error) {
	var found struct{ Q []storedState }
	err := (&reader{client: client}).query(ctx, fmt.Sprintf(`{ q(func: has(%s)) { uid name: %[1]s position: %s error: %s time: %s
		written: %s own: %s echoed: %s partial: %s doubts: %s tables: %s } }`, namePredicate, positionPredicate, errorPredicate, timePredicate,
		writtenPredicate, ownPredicate, echoedPredicate, partialPredicate, toComparePredicate, tablesPredicate), &found)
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

// commitState is like commit, but also stores the position in the database and the rows to compare. at is the time of the database's last
// change, or zero.
func (b *Bridge) commitState(ctx context.Context, m *mutation, startTs uint64, at time.Time) error {
	s := &b.state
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
	b.addRowsToCompare(m)
	if err := b.commit(ctx, m, startTs); err != nil {
		return err
	}
	s.stored, s.storedEcho, s.storedPartial, s.storedAt, b.toCompare.isUnsaved = s.received, s.echoed, s.partial, time.Now(), false
	if !at.IsZero() {
		b.meter.lastChange.Store(at.Unix())
	}
	return nil
}

// addRowsToCompare adds the N-Quad that stores the rows to compare, if they have changed.
func (b *Bridge) addRowsToCompare(m *mutation) {
	b.compareReleased()
	if b.toCompare.isUnsaved {
		m.value(b.state.uid, toComparePredicate, jsonText(b.toCompare.stored(b.mapping, b.state.ownRows)))
	}
}

func followerOf(name string) string { return "adapter-" + name }

// confirm reports the position at which the adapter continues after a restart, so that the graph keeps the changes after it.
func (b *Bridge) confirm(ctx context.Context) error {
	if b.readOnly {
		return nil
	}
	at := b.state.applied
	if echoed := timestampOf(b.state.storedEcho); echoed != 0 {
		at = min(at, echoed)
	}
	_, err := b.cfg.Changes.Confirm(ctx, &pb.ConfirmRequest{Follower: followerOf(b.mapping.Name), Position: uint64(at)})
	return fault.FromGRPC(err)
}

// showError stores an error in the graph, where dragg adapter status finds it. If err is nil, showError deletes the stored error.
func (b *Bridge) showError(ctx context.Context, err error) {
	b.meter.isFailing.Store(err != nil)
	if err == nil && !b.state.isFailing {
		return
	}
	m := &mutation{}
	if m.deleteAll(b.state.uid, errorPredicate); err != nil {
		m.value(b.state.uid, errorPredicate, reasonOf(err))
	}
	if b.commitOnce(ctx, m, 0) == nil {
		b.state.isFailing = err != nil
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
