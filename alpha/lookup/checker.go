package lookup

import (
	"context"

	"dragg/query/task"
	"dragg/schema"
)

// Checker checks tasks against the schema alone, so it also works on a node without data.
type Checker struct{}

// CheckTask returns the error with which a task fails on every tablet that has the definition def.
func (Checker) CheckTask(ctx context.Context, def *schema.Predicate, t *task.Task) error {
	_, err := new(Scratch).newRunner(nil).run(ctx, t, Tablet{Predicate: def}) // a tablet that does not exist needs no view
	return err
}
