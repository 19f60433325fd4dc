package adapter

import (
	"context"
	"errors"
	"fmt"
	"time"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Remove undoes the changes of a stopped adapter to the database, and deletes its state in the graph. Both sides keep their rows. It
// leaves the database alone if an adapter of another graph has the same name there. If c.Client is nil, it leaves the graph alone, and
// undoes the changes of any adapter with this name. It returns what it has changed, also together with an error.
//
// If the adapter has not passed on some changes, Remove prints a warning to c.Progress, and continues.
func Remove(ctx context.Context, c Config) (changes []string, err error) {
	name := c.Mapping.Name
	if c.Client != nil {
		adapter := newCaller(c)
		adapter.timeout = 3 * time.Second
		if isRunning, err := adapter.isRunning(ctx); err != nil {
			return nil, err
		} else if isRunning {
			return nil, fmt.Errorf("adapter %s is running: stop it first", name)
		}
	}
	if c.Client == nil {
		return removeFromDatabase(ctx, c.Database, func(string) error { return nil })
	}
	s, err := readState(ctx, c.Client, name)
	if err != nil {
		return nil, err
	}
	cluster, err := clusterOf(ctx, c.Client)
	if err != nil {
		return nil, err
	}
	checkOwner := func(mark string) error {
		foreign := owner{s.UID, cluster}.check(mark)
		if foreign == nil && s.Position != "" && c.Progress != nil {
			warnOfBacklog(ctx, c, mark)
		}
		return foreign
	}
	if changes, err = removeFromDatabase(ctx, c.Database, checkOwner); err != nil || s.UID == "" {
		return changes, err
	}
	_, err = c.Changes.Confirm(ctx, &pb.ConfirmRequest{Follower: followerOf(name), Remove: true})
	if err = fault.FromGRPC(err); err != nil && fault.ClassOf(err) != fault.NotFound {
		return changes, err
	}
	for _, predicates := range [][]string{{refusalOfPredicate, refusalPredicate}, {requestOfPredicate, requestPredicate, responsePredicate}} {
		function := fmt.Sprintf("has(%s)", predicates[0])
		if err := (&reader{client: c.Client}).pages(ctx, function, "of: "+predicates[0], func(found []fields) error {
			var nodes []string
			for _, f := range found {
				if textOf(f["of"]) == name {
					nodes = append(nodes, textOf(f["uid"]))
				}
			}
			return deleteValues(ctx, c.Client, nodes, predicates...)
		}); err != nil {
			return changes, err
		}
	}
	if err := deleteValues(ctx, c.Client, []string{s.UID}, namePredicate, positionPredicate, timePredicate, writtenPredicate, errorPredicate,
		ownPredicate, echoedPredicate, partialPredicate, toComparePredicate, tablesPredicate, stoppedPredicate); err != nil {
		return changes, err
	}
	return append(changes, "delete the state of adapter "+name+" in the graph"), nil
}

// describeTimeout is the time for which Remove waits for a database in which it has nothing to undo.
const describeTimeout = 10 * time.Second

// removeFromDatabase undoes the changes to a database, unless checkOwner refuses its mark.
func removeFromDatabase(ctx context.Context, db Database, checkOwner func(mark string) error) ([]string, error) {
	remover, isRemover := db.(Remover)
	if isRemover {
		if _, err := db.Tables(ctx); err != nil {
			return nil, err
		}
	} else if !isReachable(ctx, db) {
		return nil, nil
	}
	mark, err := db.Apply(ctx, nil)
	if err != nil && !errors.Is(err, ErrReadOnly) {
		return nil, fmt.Errorf("reading the position of the adapter in the database: %w", err)
	}
	if foreign := checkOwner(mark); foreign != nil {
		return []string{"leave the database as it is, because " + foreign.Error()}, nil //nolint:nilerr // the graph's state can be deleted
	}
	if isRemover {
		if changes, err := remover.Remove(ctx); !errors.Is(err, errors.ErrUnsupported) {
			return changes, err
		}
	}
	if !isClaimed(mark) {
		return nil, nil
	}
	if _, err := db.Apply(ctx, &Transaction{Position: unclaimedMark, Time: time.Now()}); err != nil {
		return nil, err
	}
	return []string{"reset the position of the adapter in the database"}, nil
}

func isReachable(ctx context.Context, db Database) bool {
	ctx, stop := context.WithTimeout(ctx, describeTimeout)
	defer stop()
	_, err := db.Tables(ctx)
	return err == nil
}
