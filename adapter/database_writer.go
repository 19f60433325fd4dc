package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
)

// databaseWriter writes rows to the database together with a mark, and sets aside those that the database refuses.
type databaseWriter struct {
	*sides
	stateStore *stateStore

	state      *state
	aside      *asideRows
	toCompare  *rowsToCompare
	inGraph    *ownWrites
	inDatabase *ownWrites
	answers    *answers
	meter      *meter
}

func leadingOut(rows []*outRow) int {
	return leading(len(rows), func(i int) int { return rows[i].Size() }, maxWriteBytes)
}

// blocked reports whether one of the rows cannot be sent. It gives the reason to the deletions that wait for a row that is set aside.
func (dw *databaseWriter) blocked(rows []*outRow) (isBlocked bool) {
	var leavers map[graph.UID]*refusal
	for _, r := range rows {
		if r.Op == Delete && r.change != nil && len(dw.aside.byDatabase) > 0 {
			if leavers == nil {
				leavers = dw.aside.leavers(rows)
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
func (dw *databaseWriter) deliver(ctx context.Context, rows []*outRow, upto graph.Timestamp) error {
	rows = slices.Clone(rows)
	for refusals := 0; ; refusals++ {
		for dw.blocked(rows) {
			if err := dw.noteFormerValues(ctx, rows); err != nil {
				return err
			}
			rows = slices.DeleteFunc(rows, func(r *outRow) bool {
				if r.problem != nil {
					dw.setAside(r)
				}
				return r.problem != nil
			})
		}
		n := leadingOut(rows)
		if n == len(rows) && n > 0 {
			refusal, err := dw.apply(ctx, rows, upto)
			if refusal == nil {
				return err
			}
			if n == 1 {
				refusal.Row = 0
			}
			if i := refusal.Row; i >= 0 && i < n && (refusals < maxRefusals || n == 1) {
				isPostponed := false
				if !refusal.Busy {
					rows, isPostponed = dw.mapping.postpone(rows, i)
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
		if err := dw.deliver(ctx, rows[:n], dw.state.applied); err != nil {
			return err
		}
		rows, refusals = rows[n:], 0
	}
}

// maxLockWait is the time for which the adapter repeats a transaction while another client of the database has locked one of its rows.
const maxLockWait = time.Second

// apply writes rows to the database in one transaction, together with the position upto. It repeats this until it succeeds, or until the
// database refuses the rows.
func (dw *databaseWriter) apply(ctx context.Context, rows []*outRow, upto graph.Timestamp) (refusal *RefusedError, err error) {
	t := &Transaction{Time: time.Now(), Rows: make([]Row, len(rows))}
	for i, r := range rows {
		t.Rows[i], t.Time = dw.mapping.Tables[r.Table].writable(r.Row), r.time
		t.Rows[i].Time = r.time
	}
	began := time.Now()
	err = dw.stateStore.retry(ctx, func() error {
		if upto > dw.state.applied {
			if err := dw.stateStore.saveAside(ctx); err != nil {
				return err
			}
		}
		for isProbed := false; ; isProbed = true {
			failure, err := dw.applyOnce(ctx, t, upto)
			refusal, _ = errors.AsType[*RefusedError](failure)
			if err != nil || failure == nil {
				return err
			}
			if isBusy := fault.ClassOf(failure) == fault.Aborted || refusal != nil && refusal.Busy; isBusy &&
				time.Since(began) < maxLockWait && !slices.ContainsFunc(rows, dw.aside.contains) {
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
			if other, err := dw.applyOnce(ctx, &Transaction{Time: time.Now()}, dw.state.applied); other != nil || err != nil {
				return failure
			}
		}
	})
	if err != nil {
		return nil, err
	}
	if refusal == nil {
		dw.recordApplied(rows, t.Position, began)
	}
	return refusal, nil
}

// markInterval is the time after which the adapter reads its mark before it replaces it, because the database may have been restored. A
// check before each transaction would double their cost.
const markInterval = time.Second

// applyOnce calls Apply with a new position. failure is its error if the transaction has surely not committed. If applyOnce cannot find
// that out, it returns err; its next call for t then tries again.
func (dw *databaseWriter) applyOnce(ctx context.Context, t *Transaction, upto graph.Timestamp) (failure, err error) {
	s, isStored := dw.state, false
	check := func() error {
		stored, err := dw.cfg.Database.Apply(ctx, nil)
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
		_, failure = dw.cfg.Database.Apply(ctx, t)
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
func (dw *databaseWriter) recordApplied(rows []*outRow, mark string, began time.Time) {
	if len(rows) == 0 {
		return
	}
	dw.meter.toDatabase.Add(int64(len(rows)))
	for _, r := range rows {
		dw.inDatabase.add(dw.mapping, &r.Row, mark, r.time)
		if _, ok := dw.answers.contested[r.id()]; ok {
			dw.answers.contested[r.id()] = mark
		}
		if r.Op == Insert && dw.aside.supersede(&r.Row) {
			r.isContested = true
		}
	}
	dw.answers.add(dw.mapping, openTransaction{mark, rows}, began)
	dw.aside.progress(dw.mapping, rows)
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
