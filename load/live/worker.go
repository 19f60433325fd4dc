package live

import (
	"context"
	"fmt"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/mutation/nquad"
)

// batch contains the statements of one transaction.
type batch struct {
	quads []nquad.Quad     // with uids instead of external ids
	of    []*pendingRecord // the record of each statement; nil for the key of a graph node
}

// worker sends the statements of its subjects, one batch at a time.
type worker struct {
	l  *loader
	in chan batch
}

// run sends batches until the channel is closed.
func (n *worker) run(ctx context.Context) error {
	for b := range n.in {
		if err := n.send(ctx, b); err != nil {
			return err
		}
	}
	return nil
}

// send loads a batch. It halves a rejected batch until it finds the rejected statements.
func (n *worker) send(ctx context.Context, b batch) error {
	err := n.commit(ctx, b.quads)
	switch {
	case err == nil:
		if b.of[0] != nil {
			n.l.counters.quads.Add(int64(len(b.quads)))
			for _, of := range b.of {
				n.l.finishStatement(of)
			}
		}
		return nil
	case fault.ClassOf(err) != fault.Invalid:
		return err
	case len(b.quads) > 1:
		half := len(b.quads) / 2
		if err := n.send(ctx, batch{b.quads[:half], b.of[:half]}); err != nil {
			return err
		}
		return n.send(ctx, batch{b.quads[half:], b.of[half:]})
	}
	q, of := &b.quads[0], b.of[0]
	if of == nil {
		return fmt.Errorf("cannot store the key %.100q in %s: %w", q.Value.Text(), q.Predicate, err)
	}
	if !of.hasFailed.Swap(true) {
		if err := n.l.skipOrFail(&BadLine{File: of.file.Path, Line: of.line, Text: of.text, Err: err}); err != nil {
			return err
		}
	}
	n.l.finishStatement(of)
	return nil
}

// commit sends a batch as one transaction and retries transient errors. Setting values is idempotent, so a transaction with an
// unknown outcome can be repeated. If the client is a QuadWriter, commit passes the batch to it instead.
//
// A batch that is too large fails with class Invalid, so that the caller halves it. A server also refuses requests when it is overloaded,
// with the same class as those above its limit. If the limit is unknown, a large statement therefore fails only after startTimeout.
func (n *worker) commit(ctx context.Context, quads []nquad.Quad) error {
	if w, ok := n.l.client.(QuadWriter); ok {
		return n.l.retry(ctx, "write batch", func() error { return w.WriteQuads(ctx, quads) })
	}
	var nquads []byte
	for i := range quads {
		nquads = quads[i].Append(nquads)
	}
	if len(quads) > 1 && len(nquads) > maxBatchBytes {
		return fault.New(fault.Invalid, "the batch has %d bytes", len(nquads))
	}
	if limit := n.l.cfg.RequestBytes; limit > 0 && len(nquads)+envelopeBytes > limit {
		return fault.New(fault.Invalid, "the statement has %d bytes; the limit is %d, which --limit-request-size of the server sets",
			len(nquads), limit)
	}
	req := &api.Request{Mutations: []*api.Mutation{{SetNquads: nquads}}, CommitNow: true}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	requests, cancel := withShutdownTimeout(ctx)
	defer cancel()
	began := time.Now()
	return n.l.retry(ctx, "commit batch", func() error {
		_, err := n.l.client.Query(requests, req)
		if fault.ClassOf(err) == fault.Exhausted && len(nquads) > largeBytes && (len(quads) > 1 || time.Since(began) > startTimeout) {
			return fault.New(fault.Invalid, "the server refuses a request of %d bytes: %w", len(nquads), err)
		}
		if err != nil && isRetryable(err) {
			n.l.counters.aborts.Add(1)
		}
		return err
	})
}

const (
	// maxBatchBytes is the maximum size of a request with more than one statement. Servers accept larger ones by default.
	maxBatchBytes = 8 << 20
	// envelopeBytes is the maximum size of a request without its N-Quads.
	envelopeBytes = 16
	// largeBytes is the size above which a request may exceed the limit of a server, which is at least 1 MiB.
	largeBytes = 1 << 19
)

// shutdownTimeout is the time for which a stopping load waits for requests in flight.
const shutdownTimeout = 5 * time.Second

// withShutdownTimeout returns a context that ends shutdownTimeout after ctx. When a worker fails or the user stops the load,
// the server still commits the last batches of the other workers. The load waits for their responses, so that these batches are
// counted and not loaded again.
func withShutdownTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	out, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		t := time.NewTimer(shutdownTimeout)
		defer t.Stop()
		select {
		case <-t.C:
			cancel()
		case <-out.Done():
		}
	})
	return out, func() { stop(); cancel() }
}

// isRetryable reports whether repeating a request that failed with err may succeed.
func isRetryable(err error) bool {
	switch fault.ClassOf(err) {
	case fault.Aborted, fault.Conflict, fault.Unavailable, fault.Unknown, fault.Exhausted:
		return true
	default:
		return false
	}
}

// retry calls fn until it succeeds or returns a permanent error. The delay between attempts doubles, up to two seconds.
func (l *loader) retry(ctx context.Context, operation string, fn func() error) error {
	return retry.Policy{Delay: 10 * time.Millisecond, MaxDelay: 2 * time.Second, If: isRetryable}.Do(ctx, func(a *retry.Attempt) error {
		err := fn()
		if c := fault.ClassOf(err); a.Failures == 0 && ctx.Err() == nil && isRetryable(err) && c != fault.Aborted && c != fault.Conflict {
			l.cfg.Logger.Warn("request failed, retrying", "request", operation, "err", err)
		}
		return err
	})
}

// startTimeout is the time in which the server must respond to the first requests of a load. A restart takes less.
const startTimeout = 30 * time.Second

// retryAtStart is like retry, but stops after startTimeout, because the server may not exist.
func (l *loader) retryAtStart(ctx context.Context, operation string, fn func(ctx context.Context) error) error {
	limited, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	var last error
	err := l.retry(limited, operation, func() error { last = fn(limited); return last })
	if err != nil && limited.Err() != nil && ctx.Err() == nil {
		return fmt.Errorf("no response within %s: %w", startTimeout, last)
	}
	return err
}

// lease leases n uids and retries while the server is unavailable. If a response is lost, its uids remain unused.
func (l *loader) lease(ctx context.Context, n uint64) (first uint64, err error) {
	err = l.retry(ctx, "lease uids", func() error {
		first, err = l.client.LeaseUIDs(ctx, n)
		return err
	})
	return first, err
}
