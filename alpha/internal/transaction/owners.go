package transaction

import (
	"sync"
	"time"

	"dragg/alpha/access"
	"dragg/graph"
)

// txnOwners remembers which users have begun the open transactions of this node. So clients that do not return transaction tokens
// can continue their transactions here. An entry is kept at least for lifetime.
type txnOwners struct {
	lifetime time.Duration // time after which idle transactions are aborted

	mu      sync.Mutex
	newer   map[graph.Timestamp]txnOwner // added since rotated; guarded by mu
	older   map[graph.Timestamp]txnOwner // added before rotated; guarded by mu
	rotated time.Time                    // time at which newer was last moved to older; guarded by mu
}

type txnOwner struct {
	namespace graph.Namespace
	name      string
}

// add records that a user began a transaction.
func (o *txnOwners) add(u *access.User, startTs graph.Timestamp, now time.Time) {
	if !u.NeedsTxnToken() {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.newer == nil || now.Sub(o.rotated) > o.lifetime {
		o.older, o.newer, o.rotated = o.newer, map[graph.Timestamp]txnOwner{}, now
	}
	o.newer[startTs] = txnOwner{u.Namespace, u.Name}
}

// owns reports whether the user began a transaction on this node.
func (o *txnOwners) owns(u *access.User, startTs graph.Timestamp) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	owner, ok := o.newer[startTs]
	if !ok {
		owner, ok = o.older[startTs]
	}
	return ok && owner == txnOwner{u.Namespace, u.Name}
}
