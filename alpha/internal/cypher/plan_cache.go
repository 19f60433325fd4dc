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
	effects
	deletesLate   bool // see store.Config
	parameters    []*syntax.Expr
	notifications []status.Notification
}

// effects is what the transaction of a statement must know before it begins.
type effects struct {
	mode syntax.Mode
	// writes reports that the statement can change the graph, and commits that it has IN TRANSACTIONS.
	writes, commits bool
	command         *syntax.SchemaCommand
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
	texts map[string]effects    // of the plans; guarded by mu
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

// effectsOf returns the effects of a text, if any user has a plan for it.
func (c *planCache) effectsOf(text string) (effects, bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	e, ok := c.texts[text]
	return e, ok
}

func (c *planCache) put(key planKey, p *compiled, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.After(c.end) {
		c.plans, c.texts, c.bytes, c.end = map[planKey]*compiled{}, map[string]effects{}, 0, now.Add(planLife)
	}
	if c.bytes+len(key.text) <= maxCachedText {
		c.plans[key], c.texts[key.text], c.bytes = p, p.effects, c.bytes+len(key.text)
	}
}
