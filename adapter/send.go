package adapter

import (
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
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/schema"
)

// errGraphHistory is the error of follow if the graph no longer has the changes.
var errGraphHistory = errors.New("the graph has deleted changes that the database has not received: to copy the database again, " +
	"run dragg adapter remove, dragg adapter run, and dragg adapter verify --repair")

// follow reads the change stream of the graph.
func (b *Bridge) follow(ctx context.Context, after graph.Timestamp, once bool, visit func(*pb.Transaction) error) error {
	predicates := append(slices.Collect(maps.Keys(b.targets)), schema.TypePredicate, writtenPredicate)
	if once {
		predicates = append(predicates, timePredicate)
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
func (b *Bridge) storedTime(t *pb.Transaction, predicate string) time.Time {
	for _, c := range t.Changes {
		if c.Predicate == predicate && graph.UID(c.Uid).String() == b.state.uid {
			at, _ := time.Parse(time.RFC3339Nano, c.After.GetText())
			return at
		}
	}
	return time.Time{}
}

// send writes transactions of the graph to the database, except those of this adapter. It combines consecutive transactions of clients, and
// reads the changed rows as of the last one. It does not combine transactions with one of this adapter between them, because the rows would
// then contain changes of the adapter.
func (b *Bridge) send(ctx context.Context, txns []*pb.Transaction) error {
	from := 0
	for i, t := range txns {
		if written := b.storedTime(t, writtenPredicate); !written.IsZero() {
			if err := b.sendTogether(ctx, txns[from:i]); err != nil {
				return err
			}
			b.inGraph.seenUpTo(markOf(written))
			b.state.sent, from = graph.Timestamp(t.CommitTs), i+1
		}
	}
	return b.sendTogether(ctx, txns[from:])
}

// errTogether is the error of sendChanges if the database refuses several transactions as one.
var errTogether = errors.New("the transactions must be sent one by one")

// sendTogether sends transactions of clients as one. If the database refuses that, it sends them one by one, because it may need their
// order.
func (b *Bridge) sendTogether(ctx context.Context, txns []*pb.Transaction) error {
	if len(txns) == 0 {
		return nil
	}
	changes := b.changesOf(txns)
	for _, c := range changes {
		if earlier := b.aside.changeOf(c.nodeID); earlier != nil {
			c.follow(earlier)
		}
	}
	err := b.sendChanges(ctx, changes, graph.Timestamp(txns[len(txns)-1].CommitTs), len(txns) > 1)
	if !errors.Is(err, errTogether) {
		return err
	}
	for i := range txns {
		if err := b.sendTogether(ctx, txns[i:i+1]); err != nil {
			return err
		}
	}
	return nil
}

// sendChanges writes the rows for some changes to the database, as they are at the timestamp upto.
func (b *Bridge) sendChanges(ctx context.Context, changes []*graphChange, upto graph.Timestamp, isMerged bool) error {
	var rows []*outRow
	w := &batch{}
	if err := b.retry(ctx, func() (err error) {
		if rows, err = b.rowsOf(ctx, changes, upto, true); err == nil {
			rows, *w, err = b.resolve(ctx, rows)
		}
		return err
	}); err != nil {
		return err
	}
	if isMerged && len(rows) > 0 {
		if b.blocked(rows) || leadingOut(rows) < len(rows) {
			return errTogether
		}
		if refusal, err := b.apply(ctx, rows, upto); err != nil || refusal != nil {
			return errors.Join(err, errTogether)
		}
	} else if err := b.deliver(ctx, rows, upto); err != nil {
		return err
	}
	b.state.sent = upto
	b.aside.settle(changes, rows)
	return b.flush(ctx, w, false)
}

// resolve returns the parts of rows that win against the writes of the adapter to the graph, and those that it must write there again.
func (b *Bridge) resolve(ctx context.Context, rows []*outRow) (out []*outRow, again batch, err error) {
	for _, r := range rows {
		b.compareSent(r)
		if r.problem == nil && b.inGraph.touches(&r.Row) {
			r.isContested = true
			b.toCompare.add(r.id(), r.oldID())
			if r.Op == Delete && r.change.To == 0 { // the row may remain, with a new node
				b.toCompare.recordDeletion(b.mapping.Tables[r.Table], r.id(), r.change.Node)
			}
			rest, repeat, err := b.inGraph.unknown(b.mapping, &r.Row, func(column string, own Write) (bool, error) {
				c := &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: own, Graph: Write{r.Values[column], r.time}}
				database, err := b.databaseWins(ctx, c)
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

func leadingOut(rows []*outRow) int {
	return leading(len(rows), func(i int) int { return rows[i].Size() }, maxWriteBytes)
}

// blocked reports whether one of the rows cannot be sent. It gives the reason to the deletions that wait for a row that is set aside.
func (b *Bridge) blocked(rows []*outRow) (isBlocked bool) {
	var leavers map[graph.UID]*refusal
	for _, r := range rows {
		if r.Op == Delete && r.change != nil && len(b.aside.byDatabase) > 0 {
			if leavers == nil {
				leavers = b.aside.leavers(rows)
			}
			if other := leavers[r.change.Node]; other != nil && r.needs(other.Change) {
				r.problem = fmt.Errorf("the deletion waits for row %s of table %s, which refers to it", other.Key, other.Table)
			}
		}
		isBlocked = isBlocked || r.problem != nil
	}
	return isBlocked
}

// maxRefusals is the number of times that the database may refuse a transaction before deliver divides it.
const maxRefusals = 16

// deliver writes rows to the database, and sets aside those that it refuses. It keeps the others in one transaction, unless they are too
// large, the database refuses many, or does not name the refused row. The last transaction stores the position upto.
func (b *Bridge) deliver(ctx context.Context, rows []*outRow, upto graph.Timestamp) error {
	rows = slices.Clone(rows)
	for refusals := 0; ; refusals++ {
		for b.blocked(rows) {
			rows = slices.DeleteFunc(rows, func(r *outRow) bool {
				if r.problem != nil {
					b.setAside(r)
				}
				return r.problem != nil
			})
		}
		n := leadingOut(rows)
		if n == len(rows) && n > 0 {
			refusal, err := b.apply(ctx, rows, upto)
			if refusal == nil {
				return err
			}
			if n == 1 {
				refusal.Row = 0
			}
			if i := refusal.Row; i >= 0 && i < n && (refusals < maxRefusals || n == 1) {
				isPostponed := false
				if !refusal.Busy {
					rows, isPostponed = b.mapping.postpone(rows, i)
				}
				if !isPostponed {
					rows[i].problem = refusal
				}
				continue
			}
			n /= 2
		}
		if n == 0 {
			return nil
		}
		if err := b.deliver(ctx, rows[:n], b.state.applied); err != nil {
			return err
		}
		rows, refusals = rows[n:], 0
	}
}

// maxLockWait is the time for which the adapter repeats a transaction while another client of the database has locked one of its rows.
const maxLockWait = time.Second

// apply writes rows to the database in one transaction, together with the position upto. It repeats this until it succeeds, or until the
// database refuses the rows.
func (b *Bridge) apply(ctx context.Context, rows []*outRow, upto graph.Timestamp) (refusal *RefusedError, err error) {
	t := &Transaction{Time: time.Now(), Rows: make([]Row, len(rows))}
	for i, r := range rows {
		t.Rows[i], t.Time = b.mapping.Tables[r.Table].writable(r.Row), r.time
		t.Rows[i].Time = r.time
	}
	began := time.Now()
	err = b.retry(ctx, func() error {
		if upto > b.state.applied {
			if err := b.saveAside(ctx); err != nil {
				return err
			}
		}
		for isProbed := false; ; isProbed = true {
			failure, err := b.applyOnce(ctx, t, upto)
			if refusal, _ = errors.AsType[*RefusedError](failure); err != nil || failure == nil {
				return err
			}
			if isBusy := fault.ClassOf(failure) == fault.Aborted || refusal != nil && refusal.Busy; isBusy &&
				time.Since(began) < maxLockWait && !slices.ContainsFunc(rows, b.aside.contains) {
				_ = sleep.For(ctx, maxLockWait/50) // retry checks ctx
				return fault.New(fault.Aborted, "%w", failure)
			}
			switch {
			case len(rows) == 0:
				return failure
			case refusal != nil:
				return nil //nolint:nilerr // the caller gets the refusal
			case isProbed: // the database accepts a transaction without the rows, so they are the cause
				refusal = &RefusedError{Row: -1, Err: failure}
				return nil
			}
			if other, err := b.applyOnce(ctx, &Transaction{Time: time.Now()}, b.state.applied); other != nil || err != nil {
				return failure
			}
		}
	})
	if err != nil {
		return nil, err
	}
	if refusal == nil {
		b.recordApplied(rows, t.Position, began)
	}
	return refusal, nil
}

// markInterval is the time after which the adapter reads its mark before it replaces it, because the database may have been restored. A
// check before each transaction would double their cost.
const markInterval = time.Second

// applyOnce calls Apply with a new position. failure is its error if the transaction has surely not committed. If applyOnce cannot find
// that out, it returns err; its next call for t then tries again.
func (b *Bridge) applyOnce(ctx context.Context, t *Transaction, upto graph.Timestamp) (failure, err error) {
	s, isStored := &b.state, false
	check := func() error {
		stored, err := b.cfg.Database.Apply(ctx, nil)
		if err != nil {
			return err
		}
		// Without a mark, a client has dropped the database or the table with it, and Read reports what became of the rows.
		if isStored = t.Position != "" && stored == t.Position; !isStored && stored != s.mark && stored != "" {
			return errOtherMark
		}
		s.checkedAt = time.Now()
		return nil
	}
	if t.Position != "" || time.Since(s.checkedAt) > markInterval {
		err = check()
	}
	if err == nil && !isStored {
		s.sequence++
		t.Position, t.Received = s.owner().mark(upto, s.sequence), s.stored
		_, failure = b.cfg.Database.Apply(ctx, t)
		if _, isRefused := errors.AsType[*RefusedError](failure); failure != nil && !isRefused {
			err = check()
		}
	}
	if err == nil && (failure == nil || isStored) {
		s.applied, s.appliedAt, s.mark = upto, time.Now(), t.Position
		return nil, nil
	}
	if err == nil {
		t.Position = ""
	}
	return failure, err
}

// recordApplied remembers the rows of a transaction that the database has committed.
func (b *Bridge) recordApplied(rows []*outRow, mark string, began time.Time) {
	if len(rows) == 0 {
		return
	}
	b.meter.toDatabase.Add(int64(len(rows)))
	for _, r := range rows {
		b.inDatabase.add(b.mapping, &r.Row, mark, r.time)
		if _, ok := b.answers.contested[r.id()]; ok {
			b.answers.contested[r.id()] = mark
		}
		if r.Op == Insert && b.aside.supersede(&r.Row) {
			r.isContested = true
		}
	}
	b.answers.add(b.mapping, openTransaction{mark, rows}, began)
	b.aside.progress(b.mapping, rows)
}

// writable returns a row without the columns that the database computes.
func (t *TableMapping) writable(r Row) Row {
	for _, c := range t.table.Columns {
		if _, ok := r.Values[c.Name]; ok && c.Generated {
			r.Values = maps.Clone(r.Values)
			delete(r.Values, c.Name)
			r.Changed = slices.DeleteFunc(slices.Clone(r.Changed), func(name string) bool { return name == c.Name })
		}
	}
	return r
}
