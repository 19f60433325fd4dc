package cypher

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/transaction"
	"dragg/internal/fault"
	"dragg/internal/sleep"
)

// A statement that is its own transaction is repeated after conflicts, for up to repeatTime. The pauses are random, and their limit doubles
// from firstPause to lastPause.
const (
	repeatTime = 30 * time.Second
	firstPause = time.Millisecond
	lastPause  = 100 * time.Millisecond
)

// committer is a request that may commit.
type committer interface {
	transaction.Request
	// state reports whether the last attempt may have asked for its commit, and whether a new transaction may repeat the request.
	state() (mayHaveCommitted, isRepeatable bool)
}

// do executes a request until it has no conflict.
func (s *Service) do(ctx context.Context, sender access.Identity, o transaction.Options, req committer) (transaction.Outcome, error) {
	var startTime time.Time
	for pause := firstPause; ; pause = min(2*pause, lastPause) {
		outcome, err := s.cfg.Runner.Do(ctx, sender, o, req)
		if err == nil {
			return outcome, nil
		}
		mayHaveCommitted, isRepeatable := req.state()
		if mayHaveCommitted {
			err = ofCommit(err)
		}
		if startTime.IsZero() {
			startTime = time.Now()
		}
		if !isRepeatable || status.Of(err).Code != status.Outdated || time.Since(startTime) > repeatTime {
			return outcome, err
		}
		if err := sleep.For(ctx, rand.N(pause)); err != nil {
			return outcome, err
		}
	}
}

// ofCommit returns the error for the failure of a request that has asked for a commit. If the outcome is unknown, drivers do not repeat it.
func ofCommit(err error) error {
	isInterrupted := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, admission.ErrCanceled)
	switch class := fault.ClassOf(err); {
	case class == fault.Aborted, class == fault.Conflict, class != fault.Unknown && !isInterrupted:
		return err
	}
	return fault.New(fault.Unknown, "%w", status.New(status.CommitFailed,
		"it is unknown whether the transaction has committed: read its data before you repeat it (%v)", err))
}

// part is one of the transactions of IN TRANSACTIONS. It implements committer.
type part struct {
	statement *statement
	outer     *transaction.Txn // the transaction of the statement
	run       func(*store.Graph) error

	graph            *store.Graph
	mayHaveCommitted bool
}

func (p *part) state() (mayHaveCommitted, isRepeatable bool) { return p.mayHaveCommitted, true }

// Prepare implements transaction.Request.
func (p *part) Prepare(*transaction.Txn) error {
	p.mayHaveCommitted = false
	return nil
}

// Run implements transaction.Request.
func (p *part) Run(ctx context.Context, t *transaction.Txn) error {
	cfg, w := p.statement.graph.Config, newWriter(t)
	cfg.Writer, cfg.ReadTs = w, t.StartTs()
	p.graph = store.New(ctx, cfg)
	p.graph.Rewrites = store.Rewrites{}
	defer p.graph.Close()
	cfg.Meter.ForgetEdges()
	if err := p.graph.Refresh(); err != nil {
		return err
	}
	if err := p.run(p.graph); err != nil {
		return err
	}
	steps, keys, err := p.graph.Finish()
	if err != nil {
		return err
	}
	if err := p.checkStatement(); err != nil {
		return err
	}
	p.mayHaveCommitted = true
	return w.write(ctx, transaction.Mutations{Steps: steps, Keys: keys, IsLast: true})
}

// checkStatement makes the checks that other statements make at their end, where it would be too late for this commit.
func (p *part) checkStatement() error {
	s := p.statement
	for _, n := range p.graph.Notifications {
		s.graph.Notify(n.Code, "%s", n.Message)
	}
	return cmp.Or(s.graph.CheckNames(), s.warn(p.outer))
}

// transact implements exec.Execution.Transact. t is the transaction of the statement.
func (s *statement) transact(ctx context.Context, t *transaction.Txn, run func(*store.Graph) error) (string, error) {
	o := s.req.Options
	o.Writes, o.Commits, o.IsNested, o.Outer, o.Memory = true, true, true, t, t.Memory()
	p := &part{statement: s, outer: t, run: run}
	outcome, err := s.service.do(ctx, s.sender, o, p)
	t.RestartTimeout()
	if err != nil {
		if status.Of(err).Code == status.CommitFailed {
			s.unknownOutcome = err
		}
		return "", err
	}
	s.commits++
	s.summary.Counters.Add(p.graph.Counters)
	s.addFields(ctx, p.graph)
	s.graph.NoteCommit(p.graph.Rewrites)
	return fmt.Sprint(outcome.StartTs), nil
}

// afterCommits returns the error of a statement of which some transactions have committed. No client may repeat it. So the error loses the
// codes, classes and phrases after which drivers and Dgraph's clients repeat a request, with or without a new login.
func afterCommits(err error, commits int) error {
	e := *status.Of(err)
	phrases := strings.NewReplacer(". Please retry with a new one", "", ". Please retry", "", "Token is expired", "the login has ended")
	e.Message = fmt.Sprintf("%s (transactions committed: %d)", phrases.Replace(e.Message), commits)
	switch {
	case e.Code == status.CommitFailed:
		return fault.New(fault.Unknown, "%w", &e)
	case e.Code.IsTransient(), e.Code == status.Unauthorized, e.Code == status.Terminated:
		return status.At(e.Offset, status.ExecutionFailed, "%s", e.Message)
	}
	return &e
}

// addFields adds the properties and relationships that a statement has written to the definitions of its labels, so that expand(_all_) and
// S * * of DQL find them. The statement has succeeded, so a failure is left to the next one that writes the same fields.
func (s *statement) addFields(ctx context.Context, g *store.Graph) {
	if changer := s.service.cfg.Schema; changer != nil && len(g.Fields) > 0 && s.req.AlterRefusal == nil {
		_ = changer.AddFields(ctx, s.user, g.FieldsByType())
	}
}
