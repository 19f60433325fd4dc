package shard

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
)

// pendingTxns contains the transactions with pending changes. Only Apply and Restore add and remove them.
type pendingTxns struct {
	maxBytes       int
	proposingBytes atomic.Int64 // bytes of changes being proposed
	locks          keyedLocks

	mu       sync.Mutex
	txns     map[graph.Timestamp]*txn        // guarded by mu
	bytes    int                             // guarded by mu: bytes of all pending changes
	lastUsed map[graph.Timestamp]time.Time   // guarded by mu: time at which this replica last used each transaction
	shares   map[graph.Timestamp]shareRecord // guarded by mu
}

// reset replaces all transactions.
func (p *pendingTxns) reset(txns map[graph.Timestamp]*txn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.txns, p.bytes, p.lastUsed = txns, 0, map[graph.Timestamp]time.Time{}
	p.shares = map[graph.Timestamp]shareRecord{}
	for _, t := range txns {
		p.bytes += t.bytes()
	}
}

// get returns the transaction that started at startTs, or nil.
func (p *pendingTxns) get(startTs graph.Timestamp) *txn {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.txns[startTs]
}

// set replaces the pending state of a transaction. A nil next removes the transaction.
func (p *pendingTxns) set(startTs graph.Timestamp, next *txn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if old := p.txns[startTs]; old != nil {
		p.bytes -= old.bytes()
	}
	if next == nil {
		delete(p.txns, startTs)
		delete(p.lastUsed, startTs)
		delete(p.shares, startTs)
		return
	}
	p.bytes += next.bytes()
	p.txns[startTs] = next
}

// list returns the transactions, oldest first.
func (p *pendingTxns) list() (all []pendingTxn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, startTs := range slices.Sorted(maps.Keys(p.txns)) {
		all = append(all, pendingTxn{startTs, p.txns[startTs]})
	}
	return all
}

// oldest returns the lowest start timestamp, or limit if none is lower.
func (p *pendingTxns) oldest(limit graph.Timestamp) graph.Timestamp {
	p.mu.Lock()
	defer p.mu.Unlock()
	for ts := range p.txns {
		limit = min(limit, ts)
	}
	return limit
}

func (p *pendingTxns) size() (transactions, bytes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.txns), p.bytes
}

// useUntil records that a transaction is in use at least until end.
func (p *pendingTxns) useUntil(startTs graph.Timestamp, end time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if end.After(p.lastUsed[startTs]) {
		p.lastUsed[startTs] = end
	}
}

// maxIdleUnderPressure limits the idle time of transactions while the pending changes use more than a quarter of their limit.
const maxIdleUnderPressure = 10 * time.Second

// idle implements Shard.IdleTxns.
func (p *pendingTxns) idle(now time.Time, idle time.Duration) []graph.Timestamp {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.bytes > p.maxBytes/4 {
		idle = min(idle, maxIdleUnderPressure)
	}
	var out []graph.Timestamp
	for startTs := range p.txns {
		lastUse, ok := p.lastUsed[startTs]
		switch {
		case !ok:
			p.lastUsed[startTs] = now
		case now.Sub(lastUse) > idle:
			out = append(out, startTs)
		}
	}
	slices.Sort(out)
	return out
}

// largeTxn is the size of the pending changes, in bytes, above which admit treats an open transaction as large.
const largeTxn = 1 << 20

// admit refuses a prewrite of the given bytes if too many changes are pending. Large transactions that stay open may use half of
// the limit. The other half is reserved for small transactions, and for those that end with the request.
//
// A merge is never refused: another site, which may have more memory, has committed its changes. Only one merge runs at a time.
func (p *pendingTxns) admit(r *PrewriteRequest, bytes int) error {
	if r.isMerge() {
		return nil
	}
	startTs, isLast := r.StartTs, r.Final
	p.mu.Lock()
	defer p.mu.Unlock()
	limit := p.maxBytes
	txnBytes := bytes
	if t := p.txns[startTs]; t != nil {
		txnBytes += t.bytes()
	}
	if txnBytes > largeTxn && !isLast {
		limit /= 2
	}
	if p.bytes+bytes > limit && p.bytes > 0 {
		return fault.New(fault.Exhausted, "open transactions hold %d MiB of changes, the most is %d MiB: commit or discard some. Please retry",
			p.bytes>>20, limit>>20)
	}
	return nil
}

// keyedLocks holds one lock per transaction, so that the prewrites of a transaction are derived one after the other.
type keyedLocks struct {
	mu    sync.Mutex
	locks map[graph.Timestamp]*keyedLock // guarded by mu
	free  []*keyedLock                   // guarded by mu: unused locks, for reuse
}

type keyedLock struct {
	sync.Mutex
	users int // guarded by keyedLocks.mu
}

// lock locks the transaction that started at ts.
func (k *keyedLocks) lock(ts graph.Timestamp) {
	k.mu.Lock()
	l := k.locks[ts]
	if l == nil {
		if k.locks == nil {
			k.locks = map[graph.Timestamp]*keyedLock{}
		}
		if n := len(k.free); n > 0 {
			l, k.free = k.free[n-1], k.free[:n-1]
		} else {
			l = &keyedLock{}
		}
		k.locks[ts] = l
	}
	l.users++
	k.mu.Unlock()
	l.Lock()
}

func (k *keyedLocks) unlock(ts graph.Timestamp) {
	k.mu.Lock()
	defer k.mu.Unlock()
	l := k.locks[ts]
	l.Unlock()
	if l.users--; l.users == 0 {
		delete(k.locks, ts)
		k.free = append(k.free, l)
	}
}
