package adapter

import (
	"context"
	"slices"
	"time"
)

// piece is a transaction of the database, or a part of a large one.
type piece struct {
	Transaction
	bytes int
	// done is the number of rows of the transaction up to the end of this piece, or 0 if this is its last piece.
	done int
}

// batch contains the rows that the adapter writes to the graph together.
type batch struct {
	rows  []Row
	times []time.Time // for each row, when a client has written it; zero for a correction
	last  time.Time
}

// add adds the part of a row that the graph can store.
func (w *batch) add(gw *graphWriter, r *Row, at time.Time) {
	t := gw.mapping.Tables[r.Table]
	if r.Op == Update && r.OldKey == nil && r.Changed != nil && !slices.ContainsFunc(r.Changed, func(c string) bool { return t.isMapped[c] }) {
		gw.screen(r) // a value that was left out may now be null
		return
	}
	if r, ok := gw.screen(r); ok {
		w.rows, w.times = append(w.rows, r), append(w.times, at)
	}
	if !at.IsZero() {
		w.last = at
	}
}

// flush writes a batch to the graph. With isEnd, it also stores the position.
func (gw *graphWriter) flush(ctx context.Context, w *batch, isEnd bool) error {
	if len(w.rows) == 0 {
		return nil
	}
	var end *checkpoint
	if isEnd {
		end = &checkpoint{w.last}
	}
	if err := gw.store(ctx, w.rows, end); err != nil {
		return err
	}
	if !gw.readOnly {
		mark := markOf(gw.state.written)
		for i := range w.rows {
			gw.inGraph.add(gw.mapping, &w.rows[i], mark, w.times[i])
		}
	}
	*w = batch{}
	return nil
}

// receiver resolves the conflicts of the transactions of the database, and passes their rows to the graphWriter.
type receiver struct {
	*sides
	stateStore     *stateStore
	graphWriter    *graphWriter
	databaseWriter *databaseWriter
	sender         *sender

	state      *state
	aside      *asideRows
	toCompare  *rowsToCompare
	inDatabase *ownWrites
	answers    *answers
	images     *images
}

// receive writes transactions of the database to the graph.
func (re *receiver) receive(ctx context.Context, pieces []*piece) error {
	for _, p := range pieces {
		p.Rows = re.accept(p.Rows)
	}
	re.aside.forgetAccepted(re.inDatabase)
	if err := re.narrow(ctx, pieces); err != nil {
		return err
	}
	w := &batch{}
	for _, p := range pieces {
		var again []*outRow
		if p.Applied != "" {
			re.receiveOwn(w, &p.Transaction)
		} else {
			var err error
			if again, err = re.receiveRows(ctx, w, &p.Transaction); err != nil {
				return err
			}
		}
		re.state.partial = partial{}
		if p.done == 0 {
			re.state.received = p.Position
		} else {
			re.state.partial = partial{p.Position, p.done}
		}
		if len(again) == 0 {
			continue
		}
		if err := re.graphWriter.flush(ctx, w, true); err != nil {
			return err
		}
		if err := re.databaseWriter.deliver(ctx, again, re.state.sent); err != nil {
			return err
		}
	}
	return re.graphWriter.flush(ctx, w, true)
}

// accept returns the changes of mapped tables. It handles those that only ask for a comparison.
func (re *receiver) accept(rows []Row) []Row {
	out := make([]Row, 0, len(rows))
	for i := range rows {
		r := &rows[i]
		t := re.mapping.Tables[r.Table]
		switch {
		case t == nil:
		case r.Op == Reload && len(r.Key) == 0:
			re.toCompare.reload(r.Table, true)
		case r.Op == Reload:
			re.toCompare.add(r.id())
		default:
			if t.hasUnlogged && (r.Op == Insert || r.Op == Update) {
				re.toCompare.add(r.id())
			}
			re.toCompare.touch(r)
			out = append(out, *r)
		}
	}
	return out
}

// receiveRows adds a transaction of a client to a batch. It returns the writes that win against a later write of the adapter.
func (re *receiver) receiveRows(ctx context.Context, w *batch, t *Transaction) (again []*outRow, err error) {
	for i := range t.Rows {
		r := &t.Rows[i]
		at := re.answers.timeOf(r, t.Time)
		if re.losesAgainstRefused(r, at) {
			continue
		}
		re.aside.supersede(r)
		if r.Op == Truncate {
			for id := range re.inDatabase.rows {
				if id.table == r.Table {
					re.contest(id)
				}
			}
		} else if re.inDatabase.touches(r) {
			re.contest(r.id(), r.oldID())
			if r.Op == Delete || r.OldKey != nil {
				re.toCompare.compareAllActions(re.mapping.Tables[r.Table])
			}
			var rest, repeat *Row
			if err := re.stateStore.retry(ctx, func() (err error) {
				rest, repeat, err = re.inDatabase.unknown(re.mapping, r, func(column string, own Write) (bool, error) {
					c := &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: Write{r.Values[column], at}, Graph: own}
					return re.databaseWins(ctx, c)
				})
				return err
			}); err != nil {
				return nil, err
			}
			if repeat != nil {
				again = append(again, &outRow{Row: *repeat, graphKey: repeat.Key, time: t.Time})
			}
			if r = rest; r == nil {
				continue
			}
		}
		if r, err = re.resolveRefused(ctx, r, at); err != nil {
			return nil, err
		}
		w.add(re.graphWriter, r, at)
	}
	return again, nil
}

// contest records that both sides have changed rows concurrently. The adapter then trusts none of their values in the graph.
func (re *receiver) contest(ids ...rowID) {
	for _, id := range ids {
		if own, ok := re.inDatabase.rows[id]; ok {
			re.answers.contested[id] = own.mark
		}
	}
	re.toCompare.add(ids...)
}

// databaseWins reports whether the write of the database replaces the conflicting write of the graph, and not the other way round.
func (sd *sides) databaseWins(ctx context.Context, c *Conflict) (bool, error) {
	if r, ok := sd.cfg.Database.(Resolver); ok && c.Column != "" && !c.Database.Time.IsZero() {
		return r.Resolve(ctx, c)
	}
	return c.Database.Time.After(c.Graph.Time), nil
}
