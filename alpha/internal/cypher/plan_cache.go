package cypher

import (
	"sync"
	"time"

	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/graph"
)

// compiled is a statement that is ready to run. It is immutable.
type compiled struct {
	*plan.Plan
	mode          syntax.Mode
	parameters    []*syntax.Expr
	notifications []status.Notification
}

// planKey contains what a plan depends on, besides the schema and the statistics.
type planKey struct {
	text      string
	namespace graph.Namespace
	user      string
	hasRules  bool // it was made without statistics
	depth     int  // the limit with which it was parsed
}

// planCache keeps the plans of the last second. A plan is correct for any schema, so nothing needs to invalidate it, and a new index or a
// load soon leads to a new plan. A statement that is sent less often can afford its planning. The zero planCache is empty.
type planCache struct {
	mu    sync.RWMutex
	plans map[planKey]*compiled // guarded by mu
	bytes int                   // size of the texts in plans; guarded by mu
	end   time.Time             // when plans expires; guarded by mu
}

const (
	planLife = time.Second
	// maxCachedText limits the texts of all plans. A plan needs some dozen times the memory of its text.
	maxCachedText = 256 << 10
)

func (c *planCache) get(key planKey, now time.Time) *compiled {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if now.After(c.end) {
		return nil
	}
	return c.plans[key]
}

func (c *planCache) put(key planKey, p *compiled, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.After(c.end) {
		c.plans, c.bytes, c.end = map[planKey]*compiled{}, 0, now.Add(planLife)
	}
	if c.bytes+len(key.text) <= maxCachedText {
		c.plans[key], c.bytes = p, c.bytes+len(key.text)
	}
}
