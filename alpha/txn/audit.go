package txn

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/query/task"
	"dragg/schema"
)

// predicateSet collects the predicates that a request reads and writes.
type predicateSet struct {
	mu    sync.Mutex
	names map[string]bool // guarded by mu
}

func (s *predicateSet) add(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.names[name] = true
}

func (s *predicateSet) addEdges(steps [][]graph.Edge) {
	for _, step := range steps {
		for i := range step {
			s.add(step[i].Predicate.Name)
		}
	}
}

// String returns the names, separated by spaces.
func (s *predicateSet) String() string {
	if s == nil {
		return ""
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(slices.Sorted(maps.Keys(s.names)), " ")
}

// auditedReads is a task.Runner that collects the predicates of the tasks.
type auditedReads struct {
	task.Runner
	predicates *predicateSet
}

// Run implements task.Runner.
func (a *auditedReads) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	for i := range batch {
		a.predicates.add(batch[i].Predicate.Name)
	}
	return a.Runner.Run(ctx, readTs, batch)
}

// auditor adds client requests to the audit log.
type auditor struct {
	log     *audit.Log
	logsAll bool // log all requests, not only refused ones
	access  *access.Control
	lg      *slog.Logger
}

// recordRequest adds a finished request to the audit log, if it was refused or if the log contains all requests.
func (a *auditor) recordRequest(identity access.Identity, action string, predicates *predicateSet, err error) {
	if a.logsAll || audit.IsRefusal(err) {
		a.log.Note(a.event(identity, action, predicates.String()), err)
	}
}

// recordAction adds an administrative action to the audit log. It returns after the event is durable.
func (a *auditor) recordAction(identity access.Identity, action, target string, err error) {
	if failed := a.log.Record(a.event(identity, action, target), err); failed != nil {
		a.lg.Error("an event is missing in the audit log", "what", action, "on", target, "err", failed)
	}
}

// recordHashes adds to the audit log that a query may return the hashes of the passwords in some predicates, unless there are none. If it
// returns an error, the query must not run.
func (a *auditor) recordHashes(identity access.Identity, predicates []string) error {
	if len(predicates) == 0 {
		return nil
	}
	if err := a.log.Record(a.event(identity, "export password hashes", strings.Join(uniqueSorted(predicates), " ")), nil); err != nil {
		return fault.New(fault.Unavailable, "exports of password hashes are refused: %w", err)
	}
	return nil
}

func (a *auditor) event(identity access.Identity, action, target string) audit.Event {
	event := a.access.Event(identity)
	event.What, event.On = action, target
	return event
}

// check returns an error if the audit log cannot be written. In this case, administrative actions must be refused.
func (a *auditor) check() error {
	if err := a.log.Check(); err != nil {
		return fault.New(fault.Unavailable, "administrative requests are refused: %w", err)
	}
	return nil
}

// auditUsers adds a change of users, groups or permissions to the audit log. err is its outcome.
func (w *write) auditUsers(err error) {
	action := "change users"
	if !w.req.CommitNow {
		action = "change users in an open transaction"
	}
	w.exec.audit.recordAction(w.opts.session.Sender(), action, w.changedUsers, err)
}

// usersIn returns the subjects and predicates of those edges that change users, groups or permissions, separated by spaces.
func usersIn(steps [][]graph.Edge) string {
	var changed []string
	for _, step := range steps {
		for i := range step {
			if e := &step[i]; schema.IsAccessControl(e.Predicate.Name) {
				changed = append(changed, e.Subject.String()+" "+e.Predicate.Name)
			}
		}
	}
	return strings.Join(uniqueSorted(changed), " ")
}
