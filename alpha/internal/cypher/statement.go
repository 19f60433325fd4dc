package cypher

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"dragg/alpha/internal/cypher/check"
	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/internal/fault"
)

// statement is a request during its execution. It implements transaction.Request and transaction.Query.
type statement struct {
	service   *Service
	req       *Request
	out       Output
	startTime time.Time

	compiled *compiled
	costs    []exec.Cost
	edges    int
	summary  Summary
}

// Prepare implements transaction.Request.
func (s *statement) Prepare(t *transaction.Txn) error {
	if limit := t.Limits().Query.TextBytes; len(s.req.Text) > limit {
		return fault.Limit(limit, "the statement exceeds the limit of %d bytes: pass large values as parameters")
	}
	return nil
}

// Run implements transaction.Request.
func (s *statement) Run(ctx context.Context, t *transaction.Txn) error { return t.Query(ctx, s) }

// Execute implements transaction.Query.
func (s *statement) Execute(ctx context.Context, t *transaction.Txn) error {
	reader, err := t.Reader(ctx)
	if err != nil {
		return err
	}
	options := t.QueryOptions()
	meter := store.NewMeter(options)
	defer meter.Close()
	cfg := store.Config{Schema: reader.Schema, Runner: reader.Runner, ReadTs: t.StartTs(), Meter: meter, IsDistributed: options.Distributed}
	if s.compiled, err = s.compile(ctx, t, reader, cfg); err != nil {
		return err
	}
	g, c := store.New(ctx, cfg), s.compiled
	for _, name := range c.Types {
		g.NoteUnknownType(name)
	}
	isExplain, isProfile := c.mode == syntax.Explain || s.req.Explain, c.mode == syntax.Profile || s.req.Profile
	if !isExplain {
		if err := s.checkParameters(); err != nil {
			return err
		}
	}
	if err := s.out.Columns(c.Columns); err != nil {
		return err
	}
	if !isExplain {
		x := s.newExecution(g, reader, t)
		if isProfile || options.Profile {
			x.Costs = make([]exec.Cost, c.Steps+1)
		}
		err = x.Run(c.Root, c.Slots, func(row []value.Value) error { return s.out.Row(ctx, row) })
		s.costs, s.edges = x.Costs, meter.Edges()
	}
	if err != nil {
		return err
	}
	s.summary.Notifications, s.summary.IsProfile = slices.Concat(c.notifications, g.Notifications), isProfile && !isExplain
	for _, n := range s.summary.Notifications {
		if err := t.Warn(n.Message); err != nil {
			return status.At(n.Offset, status.Semantic, "%v", err)
		}
	}
	if isExplain || isProfile {
		s.summary.Plan = explain(c, s.costs, reader.User.HasNodeRules())
	}
	return nil
}

func (s *statement) newExecution(g *store.Graph, reader transaction.Reader, t *transaction.Txn) *exec.Execution {
	x := &exec.Execution{
		Graph: g, Parameters: s.req.Parameters, BatchRows: s.service.cfg.Tuning.BatchRows, MaxLength: t.Limits().Query.RecurseDepth,
		Functions:  function.Context{StatementTime: s.startTime, TransactionTime: s.startTime},
		Procedures: procedure.Context{Graph: g, Catalog: s.service.catalog, Version: s.service.cfg.Version},
	}
	o := &s.req.Options
	if !s.req.TransactionTime.IsZero() {
		x.Functions.TransactionTime = s.req.TransactionTime
	} else if !o.BestEffort && o.AsOf == 0 && (o.StartTs != 0 || !o.ReadOnly) { // the same for all requests of a transaction
		x.Functions.TransactionTime = t.StartTs().Time()
	}
	if reader.User != nil {
		x.Procedures.User, x.Procedures.Groups = reader.User.Name, reader.User.Groups
	}
	return x
}

// syntaxBytes is the approximate memory that parsing and planning need for each byte of a statement.
const syntaxBytes = 64

// compile returns the plan of the statement, from the cache if possible. cfg is that of the graph on which it will run.
func (s *statement) compile(ctx context.Context, t *transaction.Txn, reader transaction.Reader, cfg store.Config) (*compiled, error) {
	limits := &t.Limits().Query
	key := planKey{text: s.req.Text, namespace: reader.Schema.Resolve("").Namespace, depth: limits.Depth}
	if reader.User != nil {
		key.user, key.hasRules = reader.User.Name, reader.User.HasNodeRules()
	}
	if c := s.service.plans.get(key, s.startTime); c != nil && c.mode == syntax.Run && !s.req.Explain && !s.req.Profile {
		return c, nil
	}
	if longest := limits.MemoryBytes / 2 / syntaxBytes; len(key.text) > longest {
		return nil, fault.Limit(longest, "the statement exceeds the %d bytes that fit into the memory of a query: pass values as parameters")
	}
	if err := t.Memory().Grow(syntaxBytes * int64(len(key.text))); err != nil {
		return nil, err
	}
	key.text = strings.Clone(key.text) // the plan refers to its text, which may be a part of a large message
	parsed, err := syntax.Parse(key.text, syntax.Limits{TextBytes: limits.TextBytes, Depth: limits.Depth})
	if err != nil {
		return nil, err
	}
	if name := strings.ToLower(parsed.Database); name != "" && name != "neo4j" && name != "system" {
		return nil, status.New(status.DatabaseUnknown, "there is no database %.60s: omit USE, and log in to a namespace instead", parsed.Database)
	}
	info, err := check.Statement(parsed, s.service.catalog)
	if err != nil {
		return nil, err
	}
	estimates := t.Estimates()
	cfg.Schema, cfg.Runner = estimates.Schema, estimates.Runner
	estimator := store.Estimator{Graph: store.New(ctx, cfg), Statistics: &s.service.statistics}
	c := &compiled{mode: parsed.Mode, parameters: info.Parameters, notifications: parsed.Notifications}
	if c.Plan, err = plan.Build(parsed, info, estimator, s.service.cfg.Tuning.Disabled); err != nil {
		return nil, err
	}
	s.service.plans.put(key, c, s.startTime)
	return c, nil
}

func (s *statement) checkParameters() error {
	var missing []*syntax.Expr
	for _, p := range s.compiled.parameters {
		if _, ok := s.req.Parameters.Get(p.Name); !ok {
			missing = append(missing, p)
		}
	}
	if missing == nil {
		return nil
	}
	return status.At(missing[0].Pos, status.ParameterMissing, "the request has no value for the parameter %s", syntax.Join(missing, ", "))
}

// String implements transaction.Query.
func (s *statement) String() string { return transaction.Shorten(s.req.Text, transaction.MaxShownText) }

// Shape implements transaction.Query.
func (s *statement) Shape() string {
	if s.compiled == nil || s.compiled.mode == syntax.Explain || s.req.Explain {
		return ""
	}
	return syntax.Shape(s.req.Text)
}

// Edges implements transaction.Query.
func (s *statement) Edges() int64 { return int64(s.edges) }

// Plan implements transaction.Query.
func (s *statement) Plan() string {
	if s.costs == nil {
		return ""
	}
	steps, err := json.Marshal(explain(s.compiled, s.costs, false))
	if err != nil {
		return ""
	}
	return string(steps)
}
