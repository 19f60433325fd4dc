package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// errGraphHistory is the error of follow if the graph no longer has the changes.
var errGraphHistory = errors.New("the graph has deleted changes that the database has not received: to copy the database again, " +
	"run dragg adapter remove, dragg adapter run, and dragg adapter verify --repair")

// follow reads the change stream of the graph.
func (sd *sides) follow(ctx context.Context, after graph.Timestamp, once bool, visit func(*pb.Transaction) error) error {
	predicates := append(slices.Collect(maps.Keys(sd.targets)), schema.TypePredicate, writtenPredicate)
	if once {
		predicates = append(predicates, timePredicate)
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	in, err := sd.cfg.Changes.Follow(ctx, &pb.FollowRequest{After: uint64(after), Once: once, Predicates: predicates, Pieces: true})
	if err != nil {
		return fault.FromGRPC(err)
	}
	for {
		t, err := wire.ReceiveTransaction(in.Recv)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err = fault.FromGRPC(err); fault.ClassOf(err) == fault.Aborted {
			return fmt.Errorf("after %s: %w", after.Time().Format(time.RFC3339), errGraphHistory)
		}
		if err != nil {
			return err
		}
		if err := visit(t); err != nil {
			return err
		}
	}
}

// storedTime returns the time that a transaction has stored in a predicate of the adapter's node, or zero. Only the adapter's own
// transactions store one in writtenPredicate.
func (st *stateStore) storedTime(t *pb.Transaction, predicate string) time.Time {
	for _, c := range t.Changes {
		if c.Predicate == predicate && graph.UID(c.Uid).String() == st.state.uid {
			at, _ := time.Parse(time.RFC3339Nano, c.After.GetText())
			return at
		}
	}
	return time.Time{}
}

// sender converts the transactions of the graph to rows, resolves their conflicts, and passes them to the databaseWriter.
type sender struct {
	*sides
	stateStore     *stateStore
	graphWriter    *graphWriter
	databaseWriter *databaseWriter

	state     *state
	aside     *asideRows
	toCompare *rowsToCompare
	inGraph   *ownWrites
}

// send writes transactions of the graph to the database, except those of this adapter. It combines consecutive transactions of clients, and
// reads the changed rows as of the last one. It does not combine transactions with one of this adapter between them, because the rows would
// then contain changes of the adapter.
func (se *sender) send(ctx context.Context, txns []*pb.Transaction) error {
	from := 0
	for i, t := range txns {
		if written := se.stateStore.storedTime(t, writtenPredicate); !written.IsZero() {
			if err := se.sendTogether(ctx, txns[from:i]); err != nil {
				return err
			}
			se.inGraph.seenUpTo(markOf(written))
			se.state.sent, from = graph.Timestamp(t.CommitTs), i+1
		}
	}
	return se.sendTogether(ctx, txns[from:])
}

// errTogether is the error of sendChanges if the database refuses several transactions as one.
var errTogether = errors.New("the transactions must be sent one by one")

// sendTogether sends transactions of clients as one. If the database refuses that, it sends them one by one, because it may need their
// order.
func (se *sender) sendTogether(ctx context.Context, txns []*pb.Transaction) error {
	if len(txns) == 0 {
		return nil
	}
	changes := se.changesOf(txns)
	for _, c := range changes {
		if earlier := se.aside.changeOf(c.nodeID); earlier != nil {
			c.follow(earlier, se.targets)
		}
	}
	err := se.sendChanges(ctx, changes, graph.Timestamp(txns[len(txns)-1].CommitTs), len(txns) > 1)
	if !errors.Is(err, errTogether) {
		return err
	}
	for i := range txns {
		if err := se.sendTogether(ctx, txns[i:i+1]); err != nil {
			return err
		}
	}
	return nil
}

// sendChanges writes the rows for some changes to the database, as they are at the timestamp upto.
func (se *sender) sendChanges(ctx context.Context, changes []*graphChange, upto graph.Timestamp, isMerged bool) error {
	var rows []*outRow
	w := &batch{}
	if err := se.stateStore.retry(ctx, func() (err error) {
		if rows, err = se.rowsOf(ctx, changes, upto, true); err == nil {
			rows, *w, err = se.resolve(ctx, rows)
		}
		return err
	}); err != nil {
		return err
	}
	if isMerged && len(rows) > 0 {
		if se.databaseWriter.blocked(rows) || leadingOut(rows) < len(rows) {
			return errTogether
		}
		if refusal, err := se.databaseWriter.apply(ctx, rows, upto); err != nil || refusal != nil {
			return errors.Join(err, errTogether)
		}
	} else if err := se.databaseWriter.deliver(ctx, rows, upto); err != nil {
		return err
	}
	// If the last rows were refused, the database lacks the position. The receiver needs it to tell which writes have come later.
	lacksPosition := len(rows) > 0 && upto > max(se.state.sent, se.state.applied)
	se.state.sent = upto
	se.aside.settle(changes, rows)
	err := se.graphWriter.flush(ctx, w, false)
	if err == nil && lacksPosition {
		_, err = se.databaseWriter.apply(ctx, nil, upto)
	}
	return err
}

// resolve returns the parts of rows that win against the writes of the adapter to the graph, and those that it must write there again.
func (se *sender) resolve(ctx context.Context, rows []*outRow) (out []*outRow, again batch, err error) {
	for _, r := range rows {
		se.compareSent(r)
		if r.problem == nil && se.inGraph.touches(&r.Row) {
			r.isContested = true
			se.restoreRefused(r)
			se.toCompare.add(r.id(), r.oldID())
			if r.Op == Delete && r.change.To == 0 { // the row may remain, with a new node
				se.toCompare.recordDeletion(se.mapping.Tables[r.Table], r.id(), r.change.Node)
			}
			rest, repeat, err := se.inGraph.unknown(se.mapping, &r.Row, func(column string, own Write) (bool, error) {
				written := Write{r.Values[column], cmp.Or(r.Earlier[column], r.time)}
				c := &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: own, Graph: written}
				database, err := se.databaseWins(ctx, c)
				return !database, err
			})
			if err != nil {
				return nil, again, err
			}
			if repeat != nil {
				again.rows, again.times = append(again.rows, *repeat), append(again.times, r.time)
			}
			if rest == nil {
				continue
			}
			r.Row = *rest
		}
		out = append(out, r)
	}
	return out, again, nil
}
