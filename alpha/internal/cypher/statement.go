package cypher

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher/csvfile"
	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/internal/fault"
)

// statement is a request during its execution. It implements committer and transaction.Query.
type statement struct {
	service   *Service
	sender    access.Identity
	req       *Request
	out       Output
	startTime time.Time
	commits   int            // number of the transactions that IN TRANSACTIONS has committed
	command   *schemaCommand // nil unless the statement changes the schema
	// unknownOutcome is the error of a transaction of IN TRANSACTIONS that may have committed, or nil.
	unknownOutcome error

	attempt
}

// attempt is the state of a statement in one transaction.
type attempt struct {
	text     string            // a copy of that of the request
	parsed   *syntax.Statement // nil if the cache knows the text
	effects  effects
	compiled *compiled
	user     *access.User
	graph    *store.Graph
	last     transaction.Mutations // the changes that the graph has not written
	costs    []exec.Cost
	edges    int
	summary  Summary
	// isAlone reports that the statement writes, and is a transaction of its own.
	isAlone, mayHaveCommitted bool
	// hasAdvanced reports that clauses after IN TRANSACTIONS have begun a new transaction.
	hasAdvanced bool
}

func (s *statement) state() (mayHaveCommitted, isRepeatable bool) {
	return s.mayHaveCommitted, s.isAlone && s.commits == 0 && !s.effects.commits
}

func (s *statement) isExplain() bool { return s.effects.mode == syntax.Explain || s.req.Explain }

// Prepare implements transaction.Request.
func (s *statement) Prepare(t *transaction.Txn) error {
	if s.commits > 0 || s.unknownOutcome != nil {
		return fault.New(fault.Aborted, "a move or a change of the schema has interrupted the statement")
	}
	if limit := t.Limits().Query.TextBytes; len(s.req.Text) > limit {
		return fault.Limit(limit, "the statement exceeds the limit of %d bytes: pass large values as parameters")
	}
	var isKnown bool
	s.attempt = attempt{}
	if s.effects, isKnown = s.service.plans.effectsOf(s.req.Text); !isKnown {
		if err := s.parse(t); err != nil {
			return err
		}
	}
	if s.effects.command != nil && !s.isExplain() {
		if err := s.prepareCommand(); err != nil {
			return err
		}
	}
	return s.chooseOptions(t.Options())
}

// chooseOptions completes the options of the transaction, which depend on whether the statement writes.
func (s *statement) chooseOptions(o *transaction.Options) error {
	if s.summary.Writes = s.effects.writes && !s.isExplain(); !s.summary.Writes {
		o.ReadOnly = o.ReadOnly || o.Commits && o.StartTs == 0
		o.Writes = o.Commits && !o.ReadOnly // it commits the writes of earlier requests
		return nil
	}
	o.Writes, o.Commits, o.HasSteps = true, o.Commits || s.req.CommitsWrites, s.effects.commits
	s.isAlone = o.Commits && o.StartTs == 0
	switch {
	case o.ReadOnly || o.AsOf != 0 || o.BestEffort:
		return status.New(status.AccessMode, "the statement writes, but its transaction is read-only: "+
			"send it in one that may write, without as-of and best-effort")
	case s.req.WriteRefusal != "":
		return status.New(status.AccessMode, "%s", s.req.WriteRefusal)
	case s.effects.commits && !s.isAlone:
		return status.New(status.StartFailed, "CALL { … } IN TRANSACTIONS can only run in an implicit transaction: "+
			"send it on its own, as with session.run")
	}
	return s.out.Hold()
}

// Run implements transaction.Request.
func (s *statement) Run(ctx context.Context, t *transaction.Txn) error {
	if err := t.Query(ctx, s); err != nil || !t.Options().Writes {
		return err
	}
	if s.effects.commits && !s.hasAdvanced {
		// Only the parts have written. A commit could fail because a long load has outlived the transaction.
		t.Options().Writes = false
		return nil
	}
	s.mayHaveCommitted, s.last.IsLast = t.Options().Commits, true
	return newWriter(t).write(ctx, s.last) // outside of the timeout, which must not interrupt a commit
}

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
	if s.summary.Writes {
		cfg.Writer, cfg.DeletesLate = newWriter(t), s.compiled.deletesLate
		if err := t.CheckReadsForWrite(); err != nil {
			return err
		}
	}
	s.graph, s.user = store.New(ctx, cfg), reader.User
	g, c := s.graph, s.compiled
	for _, name := range c.Types {
		g.NoteUnknownType(name)
	}
	isProfile := c.mode == syntax.Profile || s.req.Profile
	if s.isExplain() {
		err = s.out.Columns(c.Columns)
	} else {
		err = s.run(ctx, t, reader, isProfile || options.Profile)
	}
	if err != nil {
		return err
	}
	s.summary.IsProfile = isProfile && !s.isExplain()
	if err := s.warn(t); err != nil {
		return err
	}
	if s.isExplain() || isProfile {
		s.summary.Plan = explain(c, s.costs, reader.User.HasNodeRules())
	}
	return nil
}

// warn reports the notifications so far. It returns an error instead if the request is strict.
func (s *statement) warn(t *transaction.Txn) error {
	s.summary.Notifications = slices.Concat(s.compiled.notifications, s.graph.Notifications)
	for _, n := range s.summary.Notifications {
		if err := t.Warn(n.Message); err != nil {
			return status.At(n.Offset, status.Semantic, "%v", err)
		}
	}
	return nil
}

// run runs the plan.
func (s *statement) run(ctx context.Context, t *transaction.Txn, reader transaction.Reader, needsCosts bool) error {
	g, c := s.graph, s.compiled
	if err := s.checkParameters(); err != nil {
		return err
	}
	if err := s.out.Columns(c.Columns); err != nil {
		return err
	}
	x := s.newExecution(g, reader, t)
	if needsCosts {
		x.Costs = make([]exec.Cost, c.Steps+1)
	}
	x.OpenFile = func(url string) (io.ReadCloser, error) {
		if err := reader.User.RequireSuperadmin(); err != nil { // the files belong to no namespace
			return nil, status.New(status.Forbidden, "only guardians of namespace 0 may use LOAD CSV: pass the rows as a parameter to UNWIND")
		}
		sources := csvfile.Sources{Dir: t.Limits().ImportDir, Hosts: strings.Split(t.Limits().ImportHosts, ",")}
		return sources.Open(ctx, url)
	}
	if c.commits {
		x.Transact = func(run func(*store.Graph) error) (string, error) { return s.transact(ctx, t, run) }
		x.Advance = func() error { return s.advance(ctx, t) }
	}
	err := x.Run(c.Root, c.Slots, func(row []value.Value) error { return s.out.Row(ctx, row) })
	s.costs, s.edges = x.Costs, g.Meter.Edges()
	if errors.Is(err, ErrEnough) && !s.summary.Writes {
		return nil
	}
	if err != nil || !s.summary.Writes {
		return err
	}
	s.last.Steps, s.last.Keys, err = g.Finish()
	s.summary.Counters.Add(g.Counters)
	return err
}

// advance implements exec.Execution.Advance.
func (s *statement) advance(ctx context.Context, t *transaction.Txn) error {
	if err := t.Advance(ctx); err != nil {
		return err
	}
	s.hasAdvanced = true
	return s.graph.Advance(t.StartTs())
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
