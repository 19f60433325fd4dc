package zero

import (
	"sync"
	"time"
)

// maxClockStep is the largest step forward of the clock that timestamps follow immediately.
const maxClockStep = 5 * time.Minute

// steadyClock protects timestamps, which never go back, from a clock that jumps forward by mistake. It ignores a large jump until
// the clock has kept the new time for as long as the jump was. So timestamps are never ahead for longer than the clock was wrong.
type steadyClock struct {
	wall           func() time.Time
	start          time.Time
	startSinceBoot time.Duration

	mu       sync.Mutex
	slept    time.Duration // time since start for which the machine has slept, which time.Since omits; guarded by mu
	origin   time.Time     // trusted time of start; guarded by mu
	jump     time.Duration // difference between the clock and the trusted time, if it is large; otherwise 0; guarded by mu
	jumpedAt time.Duration // time after start at which this difference appeared; guarded by mu
}

// newSteadyClock returns a clock that trusts the present time of wall.
func newSteadyClock(wall func() time.Time) *steadyClock {
	return &steadyClock{wall: wall, start: time.Now(), startSinceBoot: sinceBoot(), origin: wall().Round(0)}
}

// now returns the time of the clock, or the trusted time if the clock has jumped ahead of it.
func (c *steadyClock) now() time.Time {
	t, _ := c.read()
	return t
}

// read is like now, and also returns by how much the clock is ahead of the result.
func (c *steadyClock) read() (t time.Time, ignored time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	wall, awake := c.wall().Round(0), time.Since(c.start)
	if wall.Sub(c.origin)-awake-c.slept > maxClockStep { // only then is the system call worth its time
		c.slept = max(0, sinceBoot()-c.startSinceBoot-awake)
	}
	elapsed := awake + c.slept
	trusted := c.origin.Add(elapsed)
	jump := wall.Sub(trusted)
	if c.jump == 0 || (jump-c.jump).Abs() > maxClockStep {
		c.jumpedAt = elapsed
	}
	if c.jump = jump; jump.Abs() <= max(maxClockStep, elapsed-c.jumpedAt) {
		c.origin, c.jump = wall.Add(-elapsed), 0
	}
	if c.jump > 0 {
		return trusted, jump
	}
	return wall, 0 // after a jump back, the trusted time remains, so that the clock may return to it
}
