package storage

import (
	"cmp"
	"sync"
	"time"
)

// Guard keeps an engine open while requests use it. They read its memory-mapped files, so closing it would crash them. Copies of a Guard
// are the same guard.
type Guard struct{ mu *sync.RWMutex }

// NewGuard returns the guard of an open engine.
func NewGuard() Guard { return Guard{new(sync.RWMutex)} }

// Or returns g, or a guard that read-locks mu if mu is not nil. It serves the deprecated fields StoreMu.
func (g Guard) Or(mu *sync.RWMutex) Guard { return Guard{cmp.Or(mu, g.mu)} }

// Enter reports whether the engine is open. If so, it stays open until the caller calls Leave.
func (g Guard) Enter() bool { return g.mu.TryRLock() }

// Leave ends a use that Enter has permitted.
func (g Guard) Leave() { g.mu.RUnlock() }

// Close waits until the engine has no user, and refuses further ones. It returns false if it still has users after the timeout.
func (g Guard) Close(timeout time.Duration) bool {
	end, ticker := time.After(timeout), time.NewTicker(time.Millisecond)
	defer ticker.Stop()
	for !g.mu.TryLock() { // a goroutine that waits for the lock would remain after the timeout
		select {
		case <-ticker.C:
		case <-end:
			return false
		}
	}
	return true
}
