package cypher

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/index"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/schema"
)

// schemaCommand is a command for an index or a constraint. Its statement first runs as a query that returns the name and the options, and
// schemaCommand is the Output of that query. The change follows, outside of the transaction.
type schemaCommand struct {
	index.Command
	Output // that of the request
}

// prepareCommand checks that the request may change the schema, and redirects its output.
func (s *statement) prepareCommand() error {
	switch o := &s.req.Options; {
	case o.ReadOnly || o.BestEffort || o.AsOf != 0:
		return status.New(status.AccessMode, "the statement changes the schema, but its transaction is read-only: send it in one that may write")
	case s.req.WriteRefusal != "":
		return status.New(status.AccessMode, "%s", s.req.WriteRefusal)
	case s.req.AlterRefusal != nil:
		return fault.New(fault.Denied, "a change of the schema needs the token of --security: %v", s.req.AlterRefusal)
	}
	if s.command == nil {
		s.command = &schemaCommand{Command: index.Command{SchemaCommand: s.effects.command}, Output: s.out}
		s.out = s.command
	}
	return s.out.Hold()
}

// Columns implements Output.
func (c *schemaCommand) Columns([]string) error { return c.Output.Columns(nil) }

// Row implements Output.
func (c *schemaCommand) Row(_ context.Context, values []value.Value) error {
	c.Name, c.Options = strings.Clone(values[0].Str()), values[1]
	if c.HasName && strings.TrimSpace(c.Name) == "" {
		return status.New(status.Type, "the name must be a string that is not empty, but is %.60s", values[0])
	}
	return nil
}

// changeSchema executes s.command, and waits until its index is usable.
func (s *statement) changeSchema(ctx context.Context) error {
	var change *index.Change
	err := s.service.cfg.Schema.Edit(ctx, s.sender, s.req.Text, func(all, _ schema.Snapshot) (_ schema.Update, err error) {
		if change, err = s.command.Change(store.New(ctx, store.Config{Schema: all})); err != nil {
			return schema.Update{}, err
		}
		return change.Update, nil
	})
	if _, ok := errors.AsType[*mutation.DuplicateError](err); ok {
		return fault.New(fault.Invalid, "%w", status.New(index.CreationFailed, "%v", err))
	}
	if err != nil {
		return err
	}
	s.summary.ChangesSchema, s.summary.Counters = true, change.Counters
	s.summary.Notifications = slices.Concat(s.summary.Notifications, change.Notifications)
	return nil
}

// ofViolation gives the error of a write its code if it has violated a constraint. Libraries look for the words
// "already exists with label".
func ofViolation(err error) error {
	d, ok := errors.AsType[*mutation.DuplicateError](err)
	if !ok {
		return err
	}
	return status.New(status.Constraint, "a node already exists with label `%.100s` and the same values (%v)", cmp.Or(d.Type, "*"), d)
}
