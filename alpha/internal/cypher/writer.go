package cypher

import (
	"context"

	"dragg/alpha/internal/transaction"
	"dragg/mutation"
	"dragg/query/task"
	"dragg/schema"
)

// writer implements store.Writer.
type writer struct {
	*transaction.Txn
	mutation.Sealer
}

func newWriter(t *transaction.Txn) writer { return writer{t, t.Sealer()} }

// Read implements store.Writer.
func (w writer) Read(ctx context.Context) (schema.Snapshot, task.Runner, error) {
	reader, err := w.Reader(ctx)
	return reader.Schema, reader.Runner, err
}

// Write implements store.Writer.
func (w writer) Write(ctx context.Context, steps []mutation.Step, keys []uint64) error {
	return w.write(ctx, transaction.Mutations{Steps: steps, Keys: keys})
}

func (w writer) write(ctx context.Context, m transaction.Mutations) error {
	if len(m.Steps) == 0 {
		return nil
	}
	_, err := w.Txn.Write(ctx, m)
	return ofViolation(err)
}

// MaxChanges implements store.Writer.
func (w writer) MaxChanges() int { return w.Limits().MutationEdges }
