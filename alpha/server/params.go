package server

import (
	"context"
	"fmt"
	"mime"
	"net/http"
	"strconv"
	"time"

	"dragg/alpha/txn"
)

// urlParams reads the URL parameters of a request. It keeps the first error in err.
type urlParams struct {
	r   *http.Request
	err error
}

func (p *urlParams) text(name string) string { return p.r.URL.Query().Get(name) }

// options reads the txn.Options of a request from its URL parameters.
func (p *urlParams) options(s *Server) txn.Options {
	limits, err := s.readQueryLimits(p.text)
	if err != nil && p.err == nil {
		p.err = err
	}
	asOf, err := txn.ReadAsOf(p.text)
	if err != nil && p.err == nil {
		p.err = err
	}
	isolation, err := txn.ParseIsolation(p.text(txn.IsolationWord))
	if err != nil && p.err == nil {
		p.err = err
	}
	return txn.Options{
		AsOf: asOf, Debug: p.flag("debug"), Explain: p.flag(txn.ExplainWord), Profile: p.flag(txn.ProfileWord), Limits: limits,
		Isolation: isolation, Strict: p.flag(txn.StrictWord),
	}
}

func (p *urlParams) flag(name string) bool {
	v := p.text(name)
	if v == "" {
		return false
	}
	b, err := strconv.ParseBool(v)
	if err != nil && p.err == nil {
		p.err = fmt.Errorf("parameter %s=%q must be true or false", name, v)
	}
	return b
}

func (p *urlParams) number(name string) uint64 {
	v := p.text(name)
	if v == "" {
		return 0
	}
	i, err := strconv.ParseUint(v, 0, 64)
	if err != nil && p.err == nil {
		p.err = fmt.Errorf("parameter %s=%q must be a number: %w", name, v, err)
	}
	return i
}

func (p *urlParams) duration(name string) time.Duration {
	v := p.text(name)
	if v == "" {
		return 0
	}
	d, err := time.ParseDuration(v)
	if err != nil && p.err == nil {
		p.err = fmt.Errorf("parameter %s: %w", name, err)
	}
	return d
}

// withTimeout returns a context that ends after d, or ctx itself if d is not positive.
func withTimeout(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if d <= 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, d)
}

// mediaType returns the content type without parameters, or "" if it is missing or invalid.
func mediaType(r *http.Request) string {
	t, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil {
		return ""
	}
	return t
}
