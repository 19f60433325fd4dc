package bolt

import (
	"context"
	"sync"
	"time"

	"dragg/alpha/internal/cypher/status"
)

// commits counts the sessions that may have committed and have not responded. A server that stops waits for them, because the driver for
// JavaScript repeats a transaction whose connection breaks during COMMIT.
type commits struct {
	mu       sync.Mutex
	isClosed bool // guarded by mu
	open     sync.WaitGroup
}

// commitTimeout is the time for which a server that stops waits for its commits, and for which a session waits for an abort.
const commitTimeout = 10 * time.Second

// begin returns an error if the server no longer permits a commit. Otherwise, the caller must call end.
func (c *commits) begin() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isClosed {
		return status.New(status.Unavailable, "the server is stopping, and has not committed the transaction: repeat it")
	}
	c.open.Add(1)
	return nil
}

func (c *commits) end() { c.open.Done() }

// close permits no further commits, and calls abort when the others have ended. abort must end all sessions.
func (c *commits) close(abort context.CancelFunc) {
	c.mu.Lock()
	c.isClosed = true
	c.mu.Unlock()
	defer time.AfterFunc(commitTimeout, abort).Stop()
	c.open.Wait()
	abort()
}

// beginCommit must precede each request that can commit.
func (s *session) beginCommit() error {
	if s.isCommitting {
		return nil
	}
	err := s.port.commits.begin()
	s.isCommitting = err == nil
	return err
}

// endCommit is called when the client has all responses.
func (s *session) endCommit() {
	if s.isCommitting {
		s.isCommitting = false
		s.port.commits.end()
	}
}
