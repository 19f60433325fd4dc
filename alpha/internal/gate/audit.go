package gate

import (
	"log/slog"
	"slices"
	"strings"

	"dragg/alpha/access"
	"dragg/internal/audit"
	"dragg/internal/fault"
)

// Auditor adds client requests to the audit log.
type Auditor struct {
	log     *audit.Log
	logsAll bool // log all requests, not only refused ones
	access  *access.Control
	lg      *slog.Logger
}

// NewPredicateSet returns a set for the predicates of a request, or nil if the log does not contain all requests.
func (a *Auditor) NewPredicateSet() *PredicateSet {
	if !a.logsAll {
		return nil
	}
	return &PredicateSet{names: map[string]bool{}}
}

// RecordLogin adds a login to the audit log.
func (a *Auditor) RecordLogin(creds access.Credentials, err error) {
	event := audit.Event{Namespace: uint64(creds.Namespace), User: creds.User, By: "password", From: creds.Host, What: "login"}
	if creds.RefreshToken != "" {
		event.By = "refresh token"
	}
	a.log.Note(event, err)
}

// RecordRequest adds a finished request to the audit log, if it was refused or if the log contains all requests.
func (a *Auditor) RecordRequest(identity access.Identity, action string, predicates *PredicateSet, err error) {
	if a.logsAll || audit.IsRefusal(err) {
		a.log.Note(a.event(identity, action, predicates.String()), err)
	}
}

// RecordAction adds an administrative action to the audit log. It returns after the event is durable.
func (a *Auditor) RecordAction(identity access.Identity, action, target string, err error) {
	if failed := a.log.Record(a.event(identity, action, target), err); failed != nil {
		a.lg.Error("an event is missing in the audit log", "what", action, "on", target, "err", failed)
	}
}

// RecordHashes adds to the audit log that a query may return the hashes of the passwords in some predicates, unless there are none. If it
// returns an error, the query must not run.
func (a *Auditor) RecordHashes(identity access.Identity, predicates []string) error {
	if len(predicates) == 0 {
		return nil
	}
	names := strings.Join(slices.Compact(slices.Sorted(slices.Values(predicates))), " ")
	if err := a.log.Record(a.event(identity, "export password hashes", names), nil); err != nil {
		return fault.New(fault.Unavailable, "exports of password hashes are refused: %w", err)
	}
	return nil
}

func (a *Auditor) event(identity access.Identity, action, target string) audit.Event {
	event := a.access.Event(identity)
	event.What, event.On = action, target
	return event
}

// Check returns an error if the audit log cannot be written. In this case, administrative actions must be refused.
func (a *Auditor) Check() error {
	if err := a.log.Check(); err != nil {
		return fault.New(fault.Unavailable, "administrative requests are refused: %w", err)
	}
	return nil
}
