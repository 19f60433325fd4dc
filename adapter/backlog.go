package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"dragg/protos/pb"
)

// backlog contains the changes that a stopped adapter has not passed on.
type backlog struct {
	inGraph    map[nodeID]bool // the changed nodes and edges
	inDatabase bool            // the database has such changes; their number is unknown
}

// warnOfBacklog prints the changes that a stopped adapter has not passed on to c.Progress. mark is the mark in the database. A failure is
// also only printed, because users remove an adapter to recover from failures.
func warnOfBacklog(ctx context.Context, c Config, mark string) {
	b := &backlog{inGraph: map[nodeID]bool{}}
	err := b.read(ctx, newBridge(c, &meter{}), mark)
	b.print(c.Progress)
	if errors.Is(err, errGraphHistory) || errors.Is(err, ErrHistoryDeleted) || errors.Is(err, ErrRewound) {
		err = errors.New("a side no longer has the history that the adapter needs") // the original advises to remove the adapter
	}
	if err != nil {
		_, _ = fmt.Fprintf(c.Progress, "Warning: it is unknown whether the adapter has passed on all changes: %v\n", err)
	}
}

// read adds the changes of both sides. If it fails for one side, it still reads the other.
func (b *backlog) read(ctx context.Context, from *Bridge, mark string) error {
	stored, _, failure := from.starter.examine(ctx)
	if from.targets == nil {
		return failure
	}
	var err error
	if timestampOf(mark) != 0 { // otherwise, the database takes no writes
		b.inGraph, err = from.changedAfter(ctx, mark)
	}
	if stored.Tables != "" { // otherwise, the graph may lack the index
		err = errors.Join(err, readRefusals(ctx, from.cfg.Client, from.mapping.Name, func(r *refusal) {
			if r.Change != nil {
				b.inGraph[r.Change.nodeID] = true
			}
		}))
	}
	if failure == nil {
		b.inDatabase, failure = from.hasDatabaseChanged(ctx)
	}
	return errors.Join(err, failure)
}

// changedAfter returns the nodes and edges that clients of the graph have changed after a mark. The map is never nil.
func (b *Bridge) changedAfter(ctx context.Context, mark string) (map[nodeID]bool, error) {
	changed := map[nodeID]bool{}
	return changed, b.follow(ctx, timestampOf(mark), true, func(t *pb.Transaction) error {
		if b.stateStore.storedTime(t, writtenPredicate).IsZero() {
			for _, c := range b.changesOf([]*pb.Transaction{t}) {
				changed[c.nodeID] = true
			}
		}
		return nil
	})
}

// backlogTimeout is the time for which hasDatabaseChanged reads the log of the database.
const backlogTimeout = 5 * time.Second

// hasDatabaseChanged reports whether clients of the database have changed a mapped row after the stored position.
func (b *Bridge) hasDatabaseChanged(ctx context.Context) (found bool, err error) {
	ctx, stop := context.WithTimeout(ctx, backlogTimeout)
	defer stop()
	err = b.cfg.Database.Read(ctx, b.mapping.names(), b.state.received, func(t *Transaction) error {
		found = t.Applied == "" && slices.ContainsFunc(t.Rows, func(r Row) bool { return b.mapping.Tables[r.Table] != nil && r.Op != Reload })
		if found || t.Position == "" {
			return errCopied
		}
		return nil
	})
	if err = ignoreEnd(err); err != nil {
		return false, fmt.Errorf("reading changes of the database: %w", err)
	}
	return found, nil
}

// maxPrintedChanges is the number of nodes and edges that the warning names.
const maxPrintedChanges = 100

func (b *backlog) print(w io.Writer) {
	if n := len(b.inGraph); n > 0 {
		_, _ = fmt.Fprintf(w, "Warning: the database has not received the changes of these nodes and edges (%d):\n", n)
		ids := slices.SortedFunc(maps.Keys(b.inGraph), func(a, b nodeID) int {
			return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Node, b.Node), cmp.Compare(a.To, b.To))
		})
		for _, id := range ids[:min(n, maxPrintedChanges)] {
			if id.To == 0 {
				_, _ = fmt.Fprintf(w, "- table %s, node %s\n", id.Table, id.Node)
			} else {
				_, _ = fmt.Fprintf(w, "- table %s, edge from %s to %s\n", id.Table, id.Node, id.To)
			}
		}
		if n > maxPrintedChanges {
			_, _ = fmt.Fprintf(w, "- and %d more\n", n-maxPrintedChanges)
		}
		_, _ = fmt.Fprintln(w, "Make these changes in the database yourself. A new adapter does not pass them on, and can overwrite them.")
	}
	if b.inDatabase {
		_, _ = fmt.Fprintln(w, "Warning: the graph has not received the last changes of the database. "+
			"If it needs them, run dragg adapter run, and then dragg adapter verify --repair.")
	}
}
