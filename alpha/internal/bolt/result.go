package bolt

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// result is a statement with the rows that the client has not read. The statement runs only during a call of advance or abandon.
type result struct {
	session       *session
	ctx           context.Context
	sender        access.Identity
	request       cypher.Request
	id            int64 // number of the statement in its transaction
	database      string
	notifications notificationFilter
	began         time.Time // of RUN, and then of its response

	isHeld      bool // the statement writes, so it never pauses
	columns     []string
	hasColumns  bool
	records     records
	pieceBytes  int   // size of the records since the last pause
	discardable int64 // number of further rows that the statement may produce after DISCARD; 0 before it

	// mu guards the following fields, and is held while the statement runs. It is needed because a paused statement whose context ends is
	// abandoned by another goroutine: the session may be blocked in a write.
	mu          sync.Mutex
	worker      *worker
	isAbandoned bool
	isDone      bool
	summary     cypher.Summary
	err         error
}

const (
	// maxPieceBytes is the size of the records after which a statement pauses, so that the session can send them and handle messages.
	maxPieceBytes = 48 << 10
	// maxAheadBytes is the size of the unread records up to which a statement runs ahead.
	maxAheadBytes = 4 << 20
	// maxDiscardedRows is the number of rows after which a discarded statement is ended. Until then it continues, because only its end has
	// the notifications.
	maxDiscardedRows = 100_000
)

// worker is a coroutine for statements. A session reuses it, because growing a new stack takes a quarter of the time of a small query.
type worker struct {
	result *result
	buffer []byte // for the records of the next result
	resume func() (struct{}, bool)
	pause  func(struct{}) bool
	stop   func()
}

func newWorker() *worker {
	w := &worker{}
	w.resume, w.stop = iter.Pull(func(pause func(struct{}) bool) {
		w.pause = pause
		for isUsed := true; isUsed; isUsed = pause(struct{}{}) {
			w.result.execute()
		}
	})
	return w
}

// execute runs on the worker.
func (r *result) execute() {
	defer func() {
		r.isDone = true
		if cause := recover(); cause != nil {
			r.session.port.logPanic(cause)
			r.err = status.New(status.ExecutionFailed, "internal error: %v", cause)
		}
	}()
	r.summary, r.err = r.session.port.cfg.Statements.Run(r.ctx, r.sender, &r.request, r)
	switch {
	case r.err == nil && !r.isAbandoned && r.session.tx != nil:
		r.session.tx.continueAfter(r)
	case r.err != nil && r.isHeld:
		r.records.clear()
	}
}

// Hold implements cypher.Output.
func (r *result) Hold() error {
	r.isHeld = true
	r.records.clear()
	if r.session.tx != nil {
		return nil
	}
	return r.session.beginCommit()
}

// Columns implements cypher.Output.
func (r *result) Columns(names []string) error {
	r.columns, r.hasColumns = slices.Clone(names), true
	return nil
}

// Row implements cypher.Output.
func (r *result) Row(ctx context.Context, values []value.Value) error {
	switch {
	case r.isAbandoned:
		return cmp.Or(ctx.Err(), context.Canceled)
	case r.discardable == 1:
		return cypher.ErrEnough
	case r.discardable > 0:
		r.discardable--
		return nil
	}
	size, err := r.records.add(values)
	r.pieceBytes += size
	if err != nil || r.pieceBytes < maxPieceBytes || r.isHeld {
		return err
	}
	r.pieceBytes = 0
	stop := context.AfterFunc(ctx, r.abandon)
	r.worker.pause(struct{}{})
	stop()
	if r.isAbandoned {
		return cmp.Or(ctx.Err(), context.Canceled)
	}
	return ctx.Err()
}

// advance runs the statement until it has buffered another piece, or has ended.
func (r *result) advance() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.isDone {
		r.worker.resume()
	}
}

// abandon ends the statement, unless it has ended. It does not touch the records.
func (r *result) abandon() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isAbandoned = true
	if !r.isDone {
		r.worker.resume() // Row no longer pauses
	}
}

// discard drops all rows, also the future ones.
func (r *result) discard() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.discardable = maxDiscardedRows
	if !r.isDone && strings.Contains(strings.ToUpper(r.request.Text), "PROFILE") { // a profile needs all rows
		r.discardable = math.MaxInt64
	}
}

// outcome reports whether the statement has ended, and returns its error.
func (r *result) outcome() (isDone bool, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.isDone, r.err
}

// canRunAhead reports whether the statement may produce rows that the client has not requested. These may fill a quarter of the memory for
// requests, so that the rest remains for work that cannot wait.
func (r *result) canRunAhead() bool {
	isDone, _ := r.outcome()
	budget := r.session.port.cfg.Executor.RequestMemory()
	return !isDone && r.records.unread() < maxAheadBytes && budget.Used() < budget.Limit()/4
}
