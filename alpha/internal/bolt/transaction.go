package bolt

import (
	"context"
	"strconv"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
)

// explicitTx is a transaction that a client has begun with BEGIN.
type explicitTx struct {
	settings
	began      time.Time
	startTs    graph.Timestamp // 0 before the first statement, and if the transaction reads the past
	statements int64

	token string // of the last statement
	// abort is nil until a statement has written. Before that, the cluster has nothing to commit or to abort.
	abort func()
}

func (s *session) begin(extra value.Value) error {
	t, err := s.readSettings(extra)
	if err == nil {
		s.tx = &explicitTx{settings: t, began: time.Now()}
	}
	return err
}

// remaining returns the time until the timeout of the transaction, or 0 if it has none.
func (t *explicitTx) remaining() (time.Duration, error) {
	if t.timeout == 0 {
		return 0, nil
	}
	left := t.timeout - time.Since(t.began)
	if left <= 0 {
		return 0, status.New(status.TimedOut, "the transaction exceeds its timeout of %v", t.timeout)
	}
	return left, nil
}

// nextStatement returns the settings with which a statement reads the snapshot of the transaction. If the transaction is read-only, the
// first one takes the snapshot before it runs, because the second one can begin before the first one ends.
func (t *explicitTx) nextStatement(ctx context.Context, cfg *Config, sender access.Identity) (next settings, err error) {
	next = t.settings
	if next.timeout, err = t.remaining(); err != nil {
		return next, err
	}
	switch {
	case t.options.AsOf != 0 || t.startTs != 0 || !t.options.ReadOnly:
	case t.options.BestEffort:
		t.startTs = cfg.Watermark()
	default:
		var snapshot transaction.Snapshot
		if snapshot, err = cfg.Executor.NewSnapshot(ctx, sender); err != nil {
			return next, err
		}
		// Later statements name only the timestamp. With the snapshot, they would also keep the permissions of its time.
		t.startTs, next.options.Snapshot = snapshot.StartTs(), &snapshot
		return next, nil
	}
	next.options.StartTs, next.options.Token = t.startTs, t.token
	return next, nil
}

// continueAfter keeps the state of a transaction that may write, after one of its statements has succeeded.
func (t *explicitTx) continueAfter(r *result) {
	if t.options.ReadOnly {
		return
	}
	t.startTs, t.token = r.summary.StartTs, r.summary.Token
	if !r.summary.Writes {
		return
	}
	ctx, cfg, sender := context.WithoutCancel(r.ctx), &r.session.port.cfg, r.sender
	t.abort = func() {
		ctx, cancel := context.WithTimeout(ctx, commitTimeout)
		defer cancel()
		// If this fails, the leaders of the groups abort the idle transaction.
		_, _ = cfg.Statements.End(ctx, sender, transaction.Ending{StartTs: t.startTs, Token: t.token, Aborts: true})
	}
}

// finishStatements runs the open statements of a transaction that may write to their ends, and buffers their rows. The next request needs
// their token, and they must not see its changes.
func (s *session) finishStatements(ctx context.Context, discards bool) error {
	if s.tx.options.ReadOnly || len(s.results) == 0 {
		return nil
	}
	r := s.results[len(s.results)-1] // the earlier ones have ended before it began
	if discards {
		r.discard()
	}
	for ctx.Err() == nil {
		if isDone, err := r.outcome(); isDone {
			return err
		}
		r.advance()
	}
	return ctx.Err()
}

func (s *session) commit(ctx context.Context) error {
	t := s.tx
	if _, err := t.remaining(); err != nil {
		return err
	}
	if err := s.finishStatements(ctx, true); err != nil {
		return err
	}
	ts := max(t.startTs, t.options.AsOf)
	if t.abort != nil {
		sender, err := s.login.sender(ctx)
		if err == nil {
			err = s.beginCommit()
		}
		if err == nil {
			ts, err = s.port.cfg.Statements.End(ctx, sender, transaction.Ending{StartTs: t.startTs, Token: t.token})
		}
		if err != nil {
			return err
		}
	}
	s.reply.setString("bookmark", bookmark(ts))
	t.abort = nil
	s.endTransaction()
	return nil
}

func bookmark(ts graph.Timestamp) string { return "dragg:" + strconv.FormatUint(uint64(ts), 10) }

// endTransaction ends the statements of the session, and aborts its transaction if it has one.
func (s *session) endTransaction() {
	for len(s.results) > 0 {
		s.closeResult(len(s.results) - 1)
	}
	if s.tx != nil && s.tx.abort != nil {
		s.tx.abort()
	}
	s.tx = nil
}
