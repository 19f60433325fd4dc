package cypher

import (
	"context"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/check"
	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/transaction"
	"dragg/internal/fault"
)

// syntaxBytes is the approximate memory that parsing and planning need for each byte of a statement.
const syntaxBytes = 64

// parse sets s.parsed, s.text and s.effects.
func (s *statement) parse(t *transaction.Txn) (err error) {
	limits := &t.Limits().Query
	if longest := limits.MemoryBytes / 2 / syntaxBytes; len(s.req.Text) > longest {
		return fault.Limit(longest, "the statement exceeds the %d bytes that fit into the memory of a query: pass values as parameters")
	}
	if err := t.Memory().Grow(syntaxBytes * int64(len(s.req.Text))); err != nil {
		return err
	}
	s.text = strings.Clone(s.req.Text) // the plan refers to its text, which may be a part of a large message
	if s.parsed, err = syntax.Parse(s.text, syntax.Limits{TextBytes: limits.TextBytes, Depth: limits.Depth}); err != nil {
		return err
	}
	if name := strings.ToLower(s.parsed.Database); name != "" && name != "neo4j" && name != "system" {
		return status.New(status.DatabaseUnknown, "there is no database %.60s: omit USE, and log in to a namespace instead", s.parsed.Database)
	}
	callsWriter := slices.ContainsFunc(s.parsed.Calls, func(name string) bool {
		p := s.service.catalog.Lookup(name)
		return p != nil && p.Writes
	})
	s.effects = effects{mode: s.parsed.Mode, writes: s.parsed.Writes || callsWriter, commits: s.parsed.Commits, command: s.parsed.Command}
	return nil
}

// compile returns the plan of the statement, from the cache if possible. cfg is that of the graph on which it will run.
func (s *statement) compile(ctx context.Context, t *transaction.Txn, reader transaction.Reader, cfg store.Config) (*compiled, error) {
	key := planKey{text: s.req.Text, namespace: reader.Schema.Resolve("").Namespace, depth: t.Limits().Query.Depth}
	if reader.User != nil {
		key.user, key.hasRules = reader.User.Name, reader.User.HasNodeRules()
	}
	if c := s.service.plans.get(key, s.startTime); c != nil && c.mode == syntax.Run && !s.req.Explain && !s.req.Profile {
		return c, nil
	}
	if s.parsed == nil {
		if err := s.parse(t); err != nil {
			return nil, err
		}
	}
	parsed := s.parsed
	s.parsed, key.text = nil, s.text // the next steps change the tree
	info, err := check.Statement(parsed, s.service.catalog)
	if err != nil {
		return nil, err
	}
	estimates := t.Estimates()
	cfg.Schema, cfg.Runner, cfg.Writer = estimates.Schema, estimates.Runner, nil
	estimator := store.Estimator{Graph: store.New(ctx, cfg), Statistics: &s.service.statistics}
	c := &compiled{effects: s.effects, deletesLate: info.DeletesLate, parameters: info.Parameters, notifications: parsed.Notifications}
	if c.Plan, err = plan.Build(parsed, info, estimator, s.service.cfg.Tuning.Disabled); err != nil {
		return nil, err
	}
	s.service.plans.put(key, c, s.startTime)
	return c, nil
}
