// Package cypher is the front end of transactions for the language Cypher. Bolt, HTTP and gRPC all call Service.Run.
//
// A statement passes these packages:
//
//	syntax  parses it
//	check   binds its variables, and finds the errors that the text shows
//	plan    chooses operators, with statistics from store
//	exec    runs them on batches of rows, with the packages function and procedure
//	store   turns their reads into tasks, and their changes into N-Quads
//
// transaction.Txn.Reader and Write are the only ways to the data, so permissions, rules, constraints, the audit log and the read set apply
// as they do to DQL.
package cypher

import (
	"cmp"
	"context"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/schemachange"
	"dragg/alpha/internal/transaction"
	"dragg/graph"
)

// Config has the dependencies of a Service.
type Config struct {
	Runner  *transaction.Runner
	Schema  *schemachange.Changer
	Version string // version of the program

	// Procedures are added to the built-in ones. Only tests set them, and Tuning.
	Procedures []*procedure.Procedure
	Tuning     plan.Tuning
}

// Service executes statements. It is safe for concurrent use.
type Service struct {
	cfg        Config
	catalog    *procedure.Catalog
	statistics store.Statistics
	plans      planCache
}

// New returns a Service.
func New(c Config) *Service {
	c.Tuning.BatchRows = cmp.Or(c.Tuning.BatchRows, exec.DefaultBatchRows)
	return &Service{cfg: c, catalog: procedure.NewCatalog(c.Procedures...)}
}

// Run executes a statement, and passes its result to out. status.Of returns the code and the position of its error.
func (s *Service) Run(ctx context.Context, sender access.Identity, req *Request, out Output) (Summary, error) {
	st := &statement{service: s, sender: sender, req: req, out: out, startTime: time.Now()}
	outcome, err := s.do(ctx, sender, req.Options, st)
	if err == nil && st.command != nil {
		err = st.changeSchema(ctx)
	}
	err = cmp.Or(st.unknownOutcome, err) // a timeout or a cancellation must not hide it
	if err != nil && st.commits > 0 {
		err = afterCommits(err, st.commits)
	}
	if err != nil {
		return Summary{}, status.Locate(err, req.Text)
	}
	if st.summary.Writes {
		s.statistics.CountChanges(&st.summary.Counters)
		st.addFields(ctx, st.graph)
	}
	st.summary.Outcome = outcome
	return st.summary, nil
}

// End commits or aborts a transaction in which statements have written.
func (s *Service) End(ctx context.Context, sender access.Identity, e transaction.Ending) (graph.Timestamp, error) {
	commitTs, err := s.cfg.Runner.End(ctx, sender, e)
	if err != nil && !e.Aborts {
		err = ofCommit(err)
	}
	return commitTs, err
}
