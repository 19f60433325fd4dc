package schemachange

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/gate"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// Edit derives a change from the current definitions; see alter.Edit. all has those of the sender's namespace, and visible those that the
// sender may read.
type Edit func(all, visible schema.Snapshot) (schema.Update, error)

// Edit executes a command that changes the schema, and waits for the index builds. The sender needs the same permissions as for Alter.
// text is the command for the audit log.
func (s *Changer) Edit(ctx context.Context, identity access.Identity, text string, edit Edit) error {
	startTime, event := time.Now(), s.Gate.Access.Event(identity)
	event.What, event.On = "change the schema", fmt.Sprintf("%.200q", text)
	err := s.Auditor.Do(event, func() ([]any, error) {
		if err := s.Gate.CheckDraining(identity); err != nil {
			return nil, err
		}
		return nil, s.Gate.WithSlot(func() error { return fault.Wrap(fault.Invalid, s.edit(ctx, identity, edit)) })
	})
	s.Gate.Metrics.Observe(gate.Alter, startTime, err)
	return err
}

func (s *Changer) edit(ctx context.Context, identity access.Identity, edit Edit) error {
	if err := s.Staleness.CatchUp(ctx); err != nil {
		return err
	}
	user, err := s.Gate.User(ctx, identity)
	if err != nil {
		return err
	}
	var text []byte // of the last update that has passed the permissions
	err = s.Replica.Alterer.Edit(ctx, namespaceOf(user), func(now schema.Snapshot) (schema.Update, error) {
		text = nil
		update, err := edit(now, user.View(now.Unlimited(), access.Read))
		if err == nil {
			err = user.CheckAlterWith(nil, namesIn(update, now))
		}
		if err != nil {
			return update, err
		}
		for _, p := range update.Predicates {
			text = append(p.AppendText(text), '\n')
		}
		for _, t := range update.Types {
			text = append(t.AppendText(text), '\n')
		}
		return update, nil
	})
	if err != nil && text != nil && mayRevealValues(user, string(text)) && fault.ClassOf(err) != fault.Unavailable {
		s.Replica.Logger.Info("schema change refused", "user", user.Name, "err", err)
		return errHiddenReason
	}
	return err
}

var errHiddenReason = fault.New(fault.Invalid,
	"schema change refused; ask a guardian to repeat it, because the reason may contain hidden values")

func namespaceOf(user *access.User) graph.Namespace {
	if user == nil {
		return 0
	}
	return user.Namespace
}

// namesIn returns the predicates that a user must be allowed to alter for an update of the schema now.
func namesIn(update schema.Update, now schema.Snapshot) (names []string) {
	for _, p := range update.Predicates {
		names = append(names, p.Name.Name)
	}
	for _, t := range update.Types {
		names = append(names, t.Fields...)
		declared := t.Named
		if old, exists := now.Type(t.Name); exists {
			names, declared = append(names, old.Fields...), slices.Concat(declared, old.Named)
		}
		for _, n := range declared {
			names = append(names, n.Fields...)
		}
	}
	return names
}

// AddFields adds predicates to the fields of types, and creates the types that are missing. It omits the predicates that do not exist, and
// the types that the user may not change. It loses no concurrent change, and open transactions continue. If nothing is missing, it returns
// at once. The caller must have been admitted by the gate.
func (s *Changer) AddFields(ctx context.Context, user *access.User, fieldsByType map[string][]string) error {
	ns := namespaceOf(user)
	return s.Replica.Alterer.EditTypes(ctx, ns, func(now schema.Snapshot) (update schema.Update, _ error) {
		for _, name := range slices.Sorted(maps.Keys(fieldsByType)) {
			known := now.FieldsOf(name)
			isNew := func(f string) bool {
				return !slices.Contains(known, f) && !schema.IsReserved(f) && now.Has(now.Resolve(f))
			}
			if schema.IsReserved(name) || schema.CheckName(name) != nil || !slices.ContainsFunc(fieldsByType[name], isNew) {
				continue
			}
			t := &schema.Type{Name: name, Namespace: ns}
			if old, exists := now.Type(name); exists {
				t = old.Clone()
			}
			t.AddFields(slices.DeleteFunc(slices.Clone(fieldsByType[name]), func(f string) bool { return !isNew(f) })...)
			if user.CheckAlter(t.Fields) == nil {
				update.Types = append(update.Types, t)
			}
		}
		return update, nil
	})
}
