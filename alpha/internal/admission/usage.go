package admission

import (
	"sync"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/metrics"
)

// Usage counts the requests and the uncommitted changes of each user on this node, and enforces the limits of the user's groups.
type Usage struct {
	maxRequests int           // limit for every user; the user's groups may have a lower one
	lifetime    time.Duration // time after which an idle transaction is aborted

	refusals [2]atomic.Int64 // number of refused requests by userLimit

	mu    sync.Mutex
	users map[userID]*userUsage // the map and its values are guarded by mu
}

// NewUsage returns a Usage for a node with the given maximum of requests in flight. lifetime is the time after which an idle transaction
// is aborted.
func NewUsage(maxInFlight int, lifetime time.Duration) *Usage {
	return &Usage{maxRequests: max(maxInFlight/2, 1), lifetime: lifetime, users: map[userID]*userUsage{}}
}

type userID struct {
	namespace graph.Namespace
	name      string
}

// userUsage is the usage of one user.
type userUsage struct {
	requests int
	pending  map[graph.Timestamp]pendingChanges // uncommitted changes of each transaction, by start timestamp
}

// pendingChanges is the size of the uncommitted changes of a transaction.
type pendingChanges struct {
	bytes      int64
	lastChange time.Time
}

// userLimit identifies a limit of a user in metrics.
type userLimit int

const (
	requestsLimit userLimit = iota
	pendingLimit
)

func (l userLimit) String() string { return [...]string{"requests", "pending-bytes"}[l] }

// refuse counts a refusal and returns its error.
func (u *Usage) refuse(l userLimit, format string, args ...any) error {
	u.refusals[l].Add(1)
	return fault.New(fault.Exhausted, "429 Too Many Requests: "+format, args...)
}

// entryOf returns the usage entry of a user, and adds an entry if there is none. The caller holds mu.
func (u *Usage) entryOf(user userID) *userUsage {
	if u.users[user] == nil {
		u.users[user] = &userUsage{pending: map[graph.Timestamp]pendingChanges{}}
	}
	return u.users[user]
}

// forgetUnused deletes the entry of a user without requests and changes. The caller holds mu.
func (u *Usage) forgetUnused(user userID) {
	if entry := u.users[user]; entry != nil && entry.requests == 0 && len(entry.pending) == 0 {
		delete(u.users, user)
	}
}

// Begin counts a request of a user, or returns an error if the user has too many. The caller must call end after the request.
func (u *Usage) Begin(user *access.User) (end func(), err error) {
	if !user.NeedsTxnToken() {
		return func() {}, nil
	}
	limit, owner := access.Lowest(u.maxRequests, user.Limits.Requests), userID{user.Namespace, user.Name}
	u.mu.Lock()
	defer u.mu.Unlock()
	entry := u.entryOf(owner)
	if entry.requests >= limit {
		return nil, u.refuse(requestsLimit, "user %s may send %d requests at the same time (limit requests); retry after one of them has ended",
			user.Name, limit)
	}
	entry.requests++
	return func() {
		u.mu.Lock()
		defer u.mu.Unlock()
		entry.requests--
		u.forgetUnused(owner)
	}, nil
}

// AddPending counts changes that a transaction leaves uncommitted, or returns an error if the user has too many of them.
func (u *Usage) AddPending(user *access.User, startTs graph.Timestamp, bytes int64, now time.Time) error {
	if user == nil || user.Limits.PendingBytes == 0 {
		return nil
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	entry, all := u.entryOf(userID{user.Namespace, user.Name}), bytes
	for ts, p := range entry.pending {
		if now.Sub(p.lastChange) > u.lifetime {
			delete(entry.pending, ts)
			continue
		}
		all += p.bytes
	}
	if all > user.Limits.PendingBytes {
		return u.refuse(pendingLimit, "user %s would have %d bytes of uncommitted changes, and may have %d (limit pending-bytes); commit earlier",
			user.Name, all, user.Limits.PendingBytes)
	}
	entry.pending[startTs] = pendingChanges{entry.pending[startTs].bytes + bytes, now}
	return nil
}

// EndTxn removes the changes of a transaction that was committed or aborted.
func (u *Usage) EndTxn(user *access.User, startTs graph.Timestamp) {
	if !user.NeedsTxnToken() {
		return
	}
	owner := userID{user.Namespace, user.Name}
	u.mu.Lock()
	defer u.mu.Unlock()
	if entry := u.users[owner]; entry != nil {
		delete(entry.pending, startTs)
		u.forgetUnused(owner)
	}
}

// EmitRefused emits the number of refused requests for each limit.
func (u *Usage) EmitRefused(emit metrics.Emit) {
	for l := range u.refusals {
		emit(float64(u.refusals[l].Load()), userLimit(l).String())
	}
}
