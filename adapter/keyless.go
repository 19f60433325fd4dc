package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"dragg/graph"
	"dragg/internal/sleep"
)

// verifyKeyless reports the nodes that have the type of a table, but no key. The comparison of rows misses them, because it finds nodes by
// their keys. A repair keeps them: they are often the only copy of a new row.
func (v *verifier) verifyKeyless(ctx context.Context, t *TableMapping) error {
	if t.Edge != "" {
		return nil
	}
	if _, err := v.cfg.Database.Apply(ctx, nil); errors.Is(err, ErrReadOnly) {
		return nil // such nodes never become rows
	} else if err != nil {
		return err
	}
	nodes, err := v.keylessNodes(ctx, t)
	if err == nil && !v.result.IsStopped {
		nodes, err = v.omitInFlight(ctx, t, nodes)
	}
	if err != nil {
		return err
	}
	for _, uid := range nodes {
		v.report(Difference{Table: t.table.Name, Key: uid.String(), Only: sideGraph, IsKeyless: true})
	}
	v.result.Differences += len(nodes)
	v.result.Remaining += len(nodes)
	v.result.Keyless += len(nodes)
	return nil
}

// keylessNodes returns the nodes with the type of a table that have neither its key nor that of another table with the same type.
func (v *verifier) keylessNodes(ctx context.Context, t *TableMapping) (nodes []graph.UID, err error) {
	keys, err := v.keysOfType(ctx, t.Type)
	if err != nil {
		return nil, err
	}
	var body strings.Builder
	for i, key := range keys {
		fmt.Fprintf(&body, " k%d: <%s>", i, key)
	}
	err = v.reader(0).pages(ctx, "type(<"+t.Type+">)", body.String(), func(found []fields) error {
		for _, f := range found {
			if len(f) == 1 { // only the uid
				nodes = append(nodes, f.ref().uid)
			}
		}
		return nil
	})
	return nodes, err
}

// keysOfType returns the key predicates of the tables that have a type, in this mapping and in those of all adapters.
func (v *verifier) keysOfType(ctx context.Context, typ string) ([]string, error) {
	states, err := readStates(ctx, v.cfg.Client)
	if err != nil {
		return nil, err
	}
	keys := map[string]bool{}
	for _, t := range v.mapping.Tables {
		if t.Type == typ {
			keys[t.Key] = true
		}
	}
	for _, s := range states {
		var tables map[string]*copiedTable
		if err := decode(tablesPredicate, s.Tables, &tables); err != nil {
			return nil, err
		}
		for _, t := range tables {
			if other, key := t.identity(); other == typ {
				keys[key] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(keys)), nil
}

// omitInFlight returns the nodes that remain without a key, although the adapter runs. It waits for those whose changes the adapter has not
// handled yet, and counts them as busy after maxAttempts.
func (v *verifier) omitInFlight(ctx context.Context, t *TableMapping, nodes []graph.UID) (remaining []graph.UID, err error) {
	for attempt := 0; attempt < maxAttempts && len(nodes) > 0; attempt++ {
		if err := sleep.For(ctx, time.Duration(attempt)*workInterval); err != nil {
			return nil, err
		}
		inFlight, err := v.changesInFlight(ctx)
		if err != nil {
			return nil, err
		}
		keyless, err := v.keylessNodes(ctx, t) // after the changes: the adapter stores a key before it passes the change on
		if err != nil {
			return nil, err
		}
		nodes = slices.DeleteFunc(nodes, func(uid graph.UID) bool {
			_, isKeyless := slices.BinarySearch(keyless, uid)
			isWaiting := isKeyless && inFlight[nodeID{t.table.Name, uid, 0}]
			if isKeyless && !isWaiting {
				remaining = append(remaining, uid)
			}
			return !isWaiting
		})
	}
	v.result.Busy += len(nodes)
	return remaining, nil
}

// changesInFlight returns the changed nodes and edges that the adapter has neither passed on nor set aside.
func (v *verifier) changesInFlight(ctx context.Context) (map[nodeID]bool, error) {
	mark, err := v.cfg.Database.Apply(ctx, nil)
	if err != nil {
		return nil, err
	}
	changed, err := v.changedAfter(ctx, mark)
	if err != nil {
		return nil, err
	}
	return changed, readRefusals(ctx, v.cfg.Client, v.mapping.Name, func(r *refusal) {
		if r.Change != nil {
			delete(changed, r.Change.nodeID)
		}
	})
}
