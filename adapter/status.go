package adapter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"
)

// Status is the state of an adapter, which it stores in the graph.
type Status struct {
	Name     string    `json:"name"`
	Position string    `json:"position,omitempty"` // in the changes of the other database
	Time     time.Time `json:"time,omitzero"`      // of the last change that the graph has received
	Written  time.Time `json:"written,omitzero"`   // when the adapter last wrote to the graph
	Error    string    `json:"error,omitempty"`
	// IsStopped is set if the adapter has recorded a clean stop. An adapter that was killed has not.
	IsStopped bool `json:"stopped,omitempty"`
	// SetAside contains the rows that one side has refused, the oldest first.
	SetAside []Refusal `json:"set_aside,omitempty"`
	// Reloading contains the tables whose rows the adapter is comparing and copying.
	Reloading []string `json:"reloading,omitempty"`
	// Dropped contains the tables and columns of the mapping that the database no longer has.
	Dropped []string `json:"dropped,omitempty"`
}

// State returns the error of the adapter, or "copying", "stopped" or "running".
func (s *Status) State() string {
	switch {
	case s.Error != "":
		return s.Error
	case s.IsStopped:
		return "stopped"
	case s.Position == "":
		return "copying"
	case time.Since(s.Written) > stoppedAfter:
		return "stopped"
	}
	return "running"
}

// Statuses returns the status of each adapter, by name.
func Statuses(ctx context.Context, client Client) ([]Status, error) {
	states, err := readStates(ctx, client)
	if err != nil {
		return nil, err
	}
	out := []Status{}
	for _, s := range states {
		is := Status{Name: s.Name, Position: s.Position, Time: s.Time, Written: s.Written, Error: s.Error, IsStopped: s.isStopped()}
		var rowsToCompare storedComparisons
		var tables map[string]*copiedTable
		if err := errors.Join(decode(toComparePredicate, s.Doubts, &rowsToCompare), decode(tablesPredicate, s.Tables, &tables)); err != nil {
			return nil, err
		}
		is.Reloading = slices.Sorted(maps.Keys(rowsToCompare.Tables))
		for _, name := range slices.Sorted(maps.Keys(tables)) {
			for _, column := range tables[name].Dropped {
				if column == "" {
					is.Dropped = append(is.Dropped, "table "+name)
				} else {
					is.Dropped = append(is.Dropped, fmt.Sprintf("column %s of table %s", column, name))
				}
			}
		}
		if s.Tables != "" { // otherwise, the graph may lack the index
			if err := readRefusals(ctx, client, s.Name, func(r *refusal) { is.SetAside = append(is.SetAside, r.Refusal) }); err != nil {
				return nil, err
			}
		}
		slices.SortStableFunc(is.SetAside, func(a, b Refusal) int { return a.Since.Compare(b.Since) })
		out = append(out, is)
	}
	slices.SortFunc(out, func(a, b Status) int { return cmp.Compare(a.Name, b.Name) })
	return out, nil
}
