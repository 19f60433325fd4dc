package bolt

import (
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// maxOpenResults is the maximum number of results of a transaction that the client has not read to their end.
const maxOpenResults = 1000

// workerBytes is the approximate size of the stack and the buffer of a worker.
const workerBytes = 64 << 10

// runStatement handles RUN. It executes the statement until its first rows are buffered.
func (s *session) runStatement(in *input, text string, parameters, extra value.Value) error {
	if len(s.results) == maxOpenResults {
		return status.New(status.LimitExceeded, "a transaction may have %d open results; read or discard the earlier ones", maxOpenResults)
	}
	sender, err := s.login.sender(in.ctx)
	if err != nil {
		return err
	}
	var t settings
	if s.tx == nil {
		t, err = s.readSettings(extra)
		t.options.Commits = true
	} else if err = s.finishStatements(in.ctx, false); err == nil {
		t, err = s.tx.nextStatement(in.ctx, &s.port.cfg, sender)
	}
	if err != nil {
		return err
	}
	if in.memory != nil {
		text = strings.Clone(text) // a cached plan must not keep a large message in memory
	}
	if len(s.results) > 0 && in.memory == nil { // a connection may have only one small request that is not counted
		in.memory = s.reader.memory.NewReservation(s.client.host)
		if err := in.memory.Grow(in.bytes + workerBytes); err != nil {
			return err
		}
	}
	t.options.Limits.Timeout = access.Lowest(t.options.Limits.Timeout, t.timeout)
	t.options.Memory, in.memory = in.memory, nil
	r := &result{
		session: s, ctx: in.ctx, sender: sender, request: cypher.Request{Text: text, Parameters: parameters, Options: t.options},
		database: t.database, notifications: t.notifications, began: time.Now(),
	}
	r.request.AlterRefusal = s.login.tokenRefusal
	if s.tx != nil {
		r.request.TransactionTime = s.tx.began
	}
	s.openResult(r)
	r.advance()
	if _, err := r.outcome(); err != nil && !r.hasColumns {
		return err
	}
	s.reply.setStrings("fields", r.columns)
	s.reply.setInt("t_first", time.Since(r.began).Milliseconds())
	r.began = time.Now()
	if s.tx != nil {
		r.id = s.tx.statements
		s.tx.statements++
		s.reply.setInt("qid", r.id)
	}
	return nil
}

// openResult gives a result its worker and its buffer.
func (s *session) openResult(r *result) {
	if s.spare == nil {
		s.spare = newWorker()
	}
	r.worker, s.spare = s.spare, nil
	r.worker.result = r
	r.records = records{
		encoded: r.worker.buffer, memory: s.reader.memory.NewReservation(s.client.host),
		maxRowBytes: access.Lowest(s.port.cfg.Limits.Query.ResponseBytes, r.request.Options.Limits.ResponseBytes),
	}
	if len(s.results) == 0 {
		r.records.freeBytes = 2 * admission.SmallRequest
	}
	s.results = append(s.results, r)
}

// closeResult ends the statement of s.results[i], and releases its memory.
func (s *session) closeResult(i int) {
	r := s.results[i]
	s.results = slices.Delete(s.results, i, i+1)
	r.abandon()
	r.records.memory.Release()
	if m := r.request.Options.Memory; m != nil {
		m.Release()
	}
	if s.spare != nil {
		r.worker.stop()
		return
	}
	s.spare = r.worker
	s.spare.result, s.spare.buffer = nil, emptied(r.records.encoded)
}

// pull handles PULL and DISCARD.
func (s *session) pull(ctx context.Context, extra value.Value, discards bool) error {
	i, n, err := s.readPull(extra)
	if err != nil {
		return err
	}
	r := s.results[i]
	if discards && n == math.MaxInt64 {
		r.discard()
	}
	for {
		records, count := r.records.take(n)
		n -= count
		if !discards {
			s.send(records)
		}
		isDone, err := r.outcome()
		switch {
		case r.records.unread() > 0 || n == 0 && !isDone:
			s.reply.setTrue("has_more")
			return nil
		case err != nil:
			return err
		case isDone:
			r.summarize(&s.reply, s.tx == nil)
			s.closeResult(i)
			return nil
		}
		if err := s.out.Flush(); err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		r.advance()
	}
}

// readPull returns the index of the result that PULL or DISCARD selects, and the number of its records.
func (s *session) readPull(extra value.Value) (index int, n int64, err error) {
	count, id := entry(extra, "n"), entry(extra, "qid")
	switch n = count.Int(); {
	case count.Kind() != value.Int || n < -1 || n == 0:
		return 0, 0, invalid("n must be a number of records above 0, or -1 for all")
	case n == -1:
		n = math.MaxInt64
	}
	var wanted int64
	switch {
	case !id.IsNull() && id.Kind() != value.Int:
		return 0, 0, invalid("qid must be the number of a statement, or -1 for the last one")
	case !id.IsNull() && id.Int() != -1:
		wanted = id.Int()
	case s.tx != nil:
		wanted = s.tx.statements - 1
	}
	if index = slices.IndexFunc(s.results, func(r *result) bool { return r.id == wanted }); index < 0 {
		return 0, 0, invalid("the statement has no open result")
	}
	return index, n, nil
}
