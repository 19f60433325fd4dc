package debezium

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"dragg/adapter"
)

// first returns the partition with the next change, or nil if there is none. Changes without transaction metadata come first, as
// in a snapshot. It returns false if an older change may have to be received first.
func (r *reader) first() (first *partition, ok bool) {
	for _, p := range r.tables {
		if len(p.events) == 0 {
			if p.next < p.last {
				return nil, false
			}
			continue
		}
		if first == nil {
			first = p
			continue
		}
		e, other := p.events[0], first.events[0]
		if lone := r.isLone(e); lone != r.isLone(other) && lone || lone == r.isLone(other) && e.source.compare(&other.source) < 0 {
			first = p
		}
	}
	return first, true
}

// isLone reports whether a change does not belong to a transaction with metadata. An example is a change from a snapshot.
// The connector creates the topic with the metadata at its first transaction, so the reader looks for it for a moment.
func (r *reader) isLone(e *event) bool {
	if e.transaction == "" || len(r.transactions) > 0 {
		return e.transaction == ""
	}
	r.missedEnds = cmp.Or(r.missedEnds, r.discovered)
	return r.discovered.Sub(r.missedEnds) > 3*topicsTime
}

// nextTransaction returns the next transaction, or nil if messages are missing.
func (r *reader) nextTransaction(ctx context.Context, now time.Time) (*adapter.Transaction, error) {
	for t := (&adapter.Transaction{}); ; {
		first, ok := r.first()
		if ok && first == nil {
			if t.Rows = append(t.Rows, r.expiring.take(now)...); len(t.Rows) > 0 {
				t.Position, t.Time = r.position(), now
				return t, nil
			}
		}
		if !ok || first == nil {
			return nil, nil
		}
		var events []*event
		if r.isLone(first.events[0]) {
			for ; len(events) < rowsTogether && ok && first != nil && r.isLone(first.events[0]); first, ok = r.first() {
				events = append(events, first.pop())
			}
		} else if events, ok = r.popTransaction(first, now); !ok {
			return nil, nil
		}
		for _, e := range events {
			rows, err := r.rowsOf(ctx, e)
			if err != nil {
				return nil, err
			}
			t.Rows, t.Time = append(t.Rows, rows...), time.Unix(0, e.source.time())
		}
		if len(t.Rows) > 0 {
			t.Position = r.position()
			return t, nil
		}
	}
}

// rowsOf returns the changes of a message that must be sent.
func (r *reader) rowsOf(ctx context.Context, e *event) ([]adapter.Row, error) {
	switch {
	case e.row == nil:
		return nil, nil
	case e.tombstone == nil:
		return r.valid(e, *e.row), nil
	}
	rows, err := r.deletions(ctx, e)
	return r.valid(e, rows...), err
}

// valid returns the changes of a message without what later writes have replaced, and without those that were sent before.
func (r *reader) valid(e *event, rows ...adapter.Row) (out []adapter.Row) {
	if e.source.Connector != cassandra {
		return rows
	}
	for _, row := range rows {
		if row.Problem == "" {
			if !r.latest.filter(&row, e.source.time()) {
				continue
			}
			r.expiring.record(e, &row)
		}
		if e.offset >= e.from.resumed {
			out = append(out, row)
		}
	}
	return out
}

// popTransaction returns the messages of the next transaction. first is the partition with the oldest change. ok is false if messages are
// missing.
func (r *reader) popTransaction(first *partition, now time.Time) (events []*event, ok bool) {
	head := first.events[0]
	var queues []*partition
	isBehind, hasEnd := false, false
	for _, p := range r.transactions {
		if len(p.ends) > 0 {
			queues = append(queues, p)
		} else if p.next < p.last {
			return nil, false
		}
		isBehind = isBehind || p.next < p.last
		hasEnd = hasEnd || slices.ContainsFunc(p.ends, func(e *end) bool { return e.ID == head.transaction })
	}
	if !hasEnd && !isBehind {
		if now.Sub(head.written) >= settleTime { // Kafka has deleted the end, or it was sent before these messages had arrived
			return r.popAll(head.transaction), true
		}
		if len(r.transactions) > 1 { // the end may still arrive in another partition
			return nil, false
		}
	}
	slices.SortStableFunc(queues, func(a, b *partition) int { return r.compareEnds(a.ends[0], b.ends[0]) })
	// Transactions of the same millisecond can be in the wrong order. The messages of the later one are then behind those of the other.
	i := slices.IndexFunc(queues, func(p *partition) bool { return r.missing(p.ends[0], (*partition).count) <= 0 })
	if i < 0 || i > 0 && r.missing(queues[0].ends[0], (*partition).countAll) > 0 {
		// If messages are missing for a long time, compaction has removed them.
		if i = 0; len(queues) == 0 || now.Sub(queues[0].ends[0].written) < settleTime || r.isFetching(queues[0].ends[0]) {
			return nil, false
		}
	}
	p, e := queues[i], queues[i].ends[0]
	p.ends, p.sent = p.ends[1:], e.offset+1
	return r.popAll(e.ID), true
}

// compareEnds compares the order of two transactions.
func (r *reader) compareEnds(a, b *end) int {
	place := func(e *end) *source {
		for _, p := range r.tables {
			if i := slices.IndexFunc(p.events, func(m *event) bool { return m.transaction == e.ID }); i >= 0 {
				return &p.events[i].source
			}
		}
		return &source{}
	}
	if a.TsMs != b.TsMs {
		return cmp.Compare(a.TsMs, b.TsMs)
	}
	return place(a).compare(place(b))
}

// missing returns the number of messages of a transaction for the wanted tables that count does not find.
func (r *reader) missing(e *end, count func(p *partition, transaction string) int) (n int) {
	for _, c := range e.Collections {
		if r.wanted[tableName(c.Name)] != nil || slices.ContainsFunc(r.tables, func(p *partition) bool { // the topic may not exist yet
			return c.Name == p.collection || strings.HasSuffix(c.Name, "."+p.collection)
		}) {
			n += c.Count
		}
	}
	for _, p := range r.tables {
		n -= count(p, e.ID)
	}
	return n
}

// isFetching reports whether Kafka may have further messages of a large transaction.
func (r *reader) isFetching(e *end) bool {
	return slices.ContainsFunc(r.tables, func(p *partition) bool { return p.next < p.last && p.count(e.ID) == len(p.events) })
}

// countAll returns the number of messages of a transaction in the queue.
func (p *partition) countAll(transaction string) (n int) {
	for _, e := range p.events {
		if e.transaction == transaction {
			n++
		}
	}
	return n
}

// count returns the number of messages of a transaction at the beginning of the queue.
func (p *partition) count(transaction string) (n int) {
	for n < len(p.events) && p.events[n].transaction == transaction {
		n++
	}
	return n
}

// popAll removes the messages of a transaction from the queues, and returns them in their order.
func (r *reader) popAll(transaction string) (out []*event) {
	for _, p := range r.tables {
		for range p.count(transaction) {
			out = append(out, p.pop())
		}
	}
	slices.SortStableFunc(out, func(a, b *event) int { return cmp.Compare(a.order, b.order) })
	return out
}
