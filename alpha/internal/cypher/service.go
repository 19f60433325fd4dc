// Package cypher is the front end of transactions for the language Cypher.
package cypher

import (
	"context"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/transaction"
)

// Service executes statements. It is safe for concurrent use.
type Service struct{ runner *transaction.Runner }

// Config has the dependencies of a Service.
type Config struct {
	Runner  *transaction.Runner
	Version string // version of the program
}

// New returns a Service.
func New(c Config) *Service { return &Service{runner: c.Runner} }

// Run executes a statement, and passes its result to out. status.Of returns the code and the position of its error.
func (s *Service) Run(ctx context.Context, sender access.Identity, req *Request, out Output) (Summary, error) {
	return Summary{}, status.New(status.Unsupported, "the executor is missing")
}
