package adapter

import (
	"context"
	"errors"
	"fmt"
	"time"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Remove undoes the changes of a stopped adapter to the database, and deletes its state in the graph. Both sides keep their rows. If
// c.Client is nil, it leaves the graph alone. It returns what it has changed, also together with an error.
func Remove(ctx context.Context, c Config) (changes []string, err error) {
	name := c.Mapping.Name
	if c.Client != nil {
		if _, err := call(ctx, c.Client, name, &request{}, 3*time.Second); err == nil {
			return nil, fmt.Errorf("adapter %s is running: stop it first", name)
		} else if !errors.Is(err, ErrNotRunning) {
			return nil, err
		}
	}
	if r, ok := c.Database.(Remover); ok {
		if changes, err = r.Remove(ctx); err != nil && !errors.Is(err, errors.ErrUnsupported) {
			return changes, err
		}
	}
	if c.Client == nil {
		return changes, nil
	}
	s, err := readState(ctx, c.Client, name)
	if err != nil || s.UID == "" {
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
		ownPredicate, echoedPredicate, partialPredicate, doubtsPredicate, tablesPredicate); err != nil {
		return changes, err
	}
	return append(changes, "delete the state of adapter "+name+" in the graph"), nil
}
