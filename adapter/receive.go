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

// readDatabase sends the transactions after the stored position to a channel. It only returns if ctx ends.
func (b *Bridge) readDatabase(ctx context.Context, after string, skip partial, to chan<- *piece) {
	b.keepReading(ctx, "database", func() error {
		return b.cfg.Database.Read(ctx, b.mapping.names(), after, func(t *Transaction) error {
			b.readErrors.Delete("database")
			if t.Position == "" {
				return nil
			}
			done := 0
			if t.Position == skip.Position && skip.Rows < len(t.Rows) {
				done = skip.Rows
			}
			for after = t.Position; ; {
				p := &piece{Transaction: *t}
				p.Rows = t.Rows[done:]
				if p.bytes = sizeOf(p.Rows[:min(len(p.Rows), maxPieceRows+1)]); t.Applied == "" &&
					(p.bytes > maxWriteBytes || len(p.Rows) > maxPieceRows) {
					p.Rows = p.Rows[:leadingRows(p.Rows, maxWriteBytes)]
				}
				if done += len(p.Rows); done < len(t.Rows) {
					p.bytes, p.done = maxWriteBytes, done
				}
				if err := deliver(ctx, to, p); err != nil || p.done == 0 {
					return err
				}
			}
		})
	})
}

// maxPieceRows is a number of rows that always exceeds maxWriteBytes.
const maxPieceRows = maxWriteBytes / quadBytes

// batch contains the rows that the adapter writes to the graph together.
type batch struct {
	rows  []Row
	times []time.Time // for each row, when a client has written it; zero for a correction
	last  time.Time
}

// add adds the part of a row that the graph can store.
func (w *batch) add(b *Bridge, r *Row, at time.Time) {
	t := b.mapping.Tables[r.Table]
	if r.Op == Update && r.OldKey == nil && r.Changed != nil && !slices.ContainsFunc(r.Changed, func(c string) bool { return t.isMapped[c] }) {
		b.screen(r) // a value that was left out may now be null
		return
	}
	if r, ok := b.screen(r); ok {
		w.rows, w.times = append(w.rows, r), append(w.times, at)
	}
	if !at.IsZero() {
		w.last = at
	}
}

// flush writes a batch to the graph. With isEnd, it also stores the position.
func (b *Bridge) flush(ctx context.Context, w *batch, isEnd bool) error {
	if len(w.rows) == 0 {
		return nil
	}
	var end *checkpoint
	if isEnd {
		end = &checkpoint{w.last}
	}
	if err := b.store(ctx, w.rows, end); err != nil {
		return err
	}
	if !b.readOnly {
		mark := markOf(b.state.written)
		for i := range w.rows {
			b.inGraph.add(b.mapping, &w.rows[i], mark, w.times[i])
		}
	}
	*w = batch{}
	return nil
}

// receive writes transactions of the database to the graph.
func (b *Bridge) receive(ctx context.Context, pieces []*piece) error {
	for _, p := range pieces {
		p.Rows = b.accept(p.Rows)
	}
	if err := b.narrow(ctx, pieces); err != nil {
		return err
	}
	w := &batch{}
	for _, p := range pieces {
		var again []*outRow
		if p.Applied != "" {
			b.receiveOwn(w, &p.Transaction)
		} else {
			var err error
			if again, err = b.receiveRows(ctx, w, &p.Transaction); err != nil {
				return err
			}
		}
		if b.state.partial = (partial{}); p.done == 0 {
			b.state.received = p.Position
		} else {
			b.state.partial = partial{p.Position, p.done}
		}
		if len(again) == 0 {
			continue
		}
		if err := b.flush(ctx, w, true); err != nil {
			return err
		}
		if err := b.deliver(ctx, again, b.state.sent); err != nil {
			return err
		}
	}
	if err := b.flush(ctx, w, true); err != nil {
		return err
	}
	return b.concludeInspection(ctx)
}

// accept returns the changes of mapped tables. It handles those that only ask for a comparison.
func (b *Bridge) accept(rows []Row) []Row {
	out := make([]Row, 0, len(rows))
	for i := range rows {
		r := &rows[i]
		t := b.mapping.Tables[r.Table]
		switch {
		case t == nil:
		case r.Op == Reload && len(r.Key) == 0:
			b.toCompare.reload(r.Table, true)
		case r.Op == Reload:
			b.toCompare.add(r.id())
		default:
			if t.hasUnlogged && (r.Op == Insert || r.Op == Update) {
				b.toCompare.add(r.id())
			}
			b.toCompare.touch(r)
			out = append(out, *r)
		}
	}
	return out
}

// receiveRows adds a transaction of a client to a batch. It returns the writes that win against a later write of the adapter.
func (b *Bridge) receiveRows(ctx context.Context, w *batch, t *Transaction) (again []*outRow, err error) {
	for i := range t.Rows {
		r := &t.Rows[i]
		at := b.answers.timeOf(r, t.Time)
		b.aside.supersede(r)
		if r.Op == Truncate {
			for id := range b.inDatabase.rows {
				if id.table == r.Table {
					b.contest(id)
				}
			}
		} else if b.inDatabase.touches(r) {
			if b.contest(r.id(), r.oldID()); r.Op == Delete || r.OldKey != nil {
				b.compareAllActions(b.mapping.Tables[r.Table])
			}
			var rest, repeat *Row
			if err := b.retry(ctx, func() (err error) {
				rest, repeat, err = b.inDatabase.unknown(b.mapping, r, func(column string, own Write) (bool, error) {
					c := &Conflict{Table: r.Table, Key: r.Key, Column: column, Database: Write{r.Values[column], at}, Graph: own}
					return b.databaseWins(ctx, c)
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
		w.add(b, r, at)
	}
	return again, nil
}

// contest records that both sides have changed rows concurrently. The adapter then trusts none of their values in the graph.
func (b *Bridge) contest(ids ...rowID) {
	for _, id := range ids {
		if own, ok := b.inDatabase.rows[id]; ok {
			b.answers.contested[id] = own.mark
		}
	}
	b.toCompare.add(ids...)
}

// databaseWins reports whether the write of the database replaces the conflicting write of the graph, and not the other way round.
func (b *Bridge) databaseWins(ctx context.Context, c *Conflict) (bool, error) {
	if r, ok := b.cfg.Database.(Resolver); ok && c.Column != "" && !c.Database.Time.IsZero() {
		return r.Resolve(ctx, c)
	}
	return c.Database.Time.After(c.Graph.Time), nil
}
