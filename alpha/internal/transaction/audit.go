package transaction

import (
	"slices"
	"strings"

	"dragg/graph"
	"dragg/schema"
)

// usersIn returns the edges that change users, groups or permissions, each as "subject predicate".
func usersIn(steps [][]graph.Edge) (changed []string) {
	for _, step := range steps {
		for i := range step {
			if e := &step[i]; schema.IsAccessControl(e.Predicate.Name) {
				changed = append(changed, e.Subject.String()+" "+e.Predicate.Name)
			}
		}
	}
	return changed
}

// auditUsers adds the changes of users, groups and permissions to the audit log, if the request has made any. err is its outcome.
func (t *Txn) auditUsers(err error) {
	changed := t.writes.changedUsers
	if len(changed) == 0 {
		return
	}
	action := "change users"
	if !t.opts.Commits {
		action = "change users in an open transaction"
	}
	slices.Sort(changed)
	t.runner.gate.Audit.RecordAction(t.session.Sender(), action, strings.Join(slices.Compact(changed), " "), err)
}

// AuditPasswordHashes calls show if the sender may read the hashes of passwords and the request does not write. It records in the audit
// log that the request returns the hashes in the predicates of show. After an error, the request must not return them.
func (t *Txn) AuditPasswordHashes(show func() (predicates []string)) error {
	mayRead := t.session.IsSystem() || t.user.RequireSecrets() == nil
	if t.opts.Writes || !mayRead {
		return nil
	}
	return t.runner.gate.Audit.RecordHashes(t.session.Sender(), show())
}
