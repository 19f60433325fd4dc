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

// explicitTx is a transaction that a client has begun with BEGIN. It only reads, so the cluster keeps no state for it.
type explicitTx struct {
	settings
	began      time.Time
	startTs    graph.Timestamp // 0 before the first statement, and if the transaction reads the past
	statements int64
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

// nextStatement returns the settings with which a statement reads the snapshot of the transaction. The first one takes the snapshot before
// it runs, because the second one can begin before the first one ends.
func (t *explicitTx) nextStatement(ctx context.Context, cfg *Config, sender access.Identity) (next settings, err error) {
	next = t.settings
	if next.timeout, err = t.remaining(); err != nil {
		return next, err
	}
	switch {
	case t.options.AsOf != 0 || t.startTs != 0:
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
	next.options.StartTs = t.startTs
	return next, nil
}

func (s *session) commit() error {
	if _, err := s.tx.remaining(); err != nil {
		return err
	}
	s.reply.setString("bookmark", bookmark(max(s.tx.startTs, s.tx.options.AsOf)))
	s.endTransaction()
	return nil
}

func bookmark(ts graph.Timestamp) string { return "dragg:" + strconv.FormatUint(uint64(ts), 10) }

// endTransaction ends the statements of the session, and its transaction if it has one.
func (s *session) endTransaction() {
	for len(s.results) > 0 {
		s.closeResult(len(s.results) - 1)
	}
	s.tx = nil
}
