package adapter

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"dragg/internal/sleep"
)

// Difference is a row that differs between the database and the graph.
type Difference struct {
	Table string `json:"table"`
	Key   string `json:"key"`
	// Only is the side that has the row, "database" or "graph", or "" if both have it.
	Only    string   `json:"only,omitempty"`
	Columns []string `json:"columns,omitempty"` // that differ
	// IsKeyless is set for a node that has the type of the table, but no key. Key is then its uid.
	IsKeyless bool `json:"keyless,omitempty"`
}

// String describes the difference, without its table and key.
func (d Difference) String() string {
	if d.IsKeyless {
		return "only in the graph, without a key"
	}
	if d.Only != "" {
		return "only in the " + d.Only
	}
	return "differs in " + strings.Join(d.Columns, ", ")
}

// differenceOf returns the difference that a correction of the graph removes.
func differenceOf(fix *Row) Difference {
	only := map[Op]string{Insert: sideDatabase, Delete: sideGraph}[fix.Op]
	return Difference{Table: fix.Table, Key: keyText(fix.Key), Only: only, Columns: fix.Changed}
}

// Verification is the result of Verify.
type Verification struct {
	Rows        int `json:"rows"`        // in the database
	Differences int `json:"differences"` // number of rows that differed
	Remaining   int `json:"remaining"`   // number of those that still differ
	Busy        int `json:"busy"`        // number of rows that clients changed during each attempt to compare them
	// Keyless is the number of remaining differences that are nodes without a key. A repair keeps these nodes.
	Keyless int `json:"keyless,omitempty"`
	// IsStopped is set if the adapter did not respond. The differences then include the changes that wait for it.
	IsStopped bool `json:"stopped,omitempty"`
}

// Verify compares all rows of the database with the graph, and calls report for each one that differs. Clients may change both sides in the
// meantime, because the running adapter confirms each difference. With repair, it makes the graph equal to the database, and gives up the
// changes of the graph that the database has refused. Verify changes no row of the database, which must be a Scanner.
func Verify(ctx context.Context, c Config, repair bool, report func(Difference)) (Verification, error) {
	v := &verifier{Bridge: newBridge(c, &meter{}), adapter: newCaller(c), repair: repair, report: report}
	stored, _, err := v.starter.examine(ctx)
	switch {
	case err != nil:
		return v.result, err
	case v.scanner == nil:
		return v.result, fmt.Errorf("this kind of database only reports changes, so its rows cannot be compared: %w", errors.ErrUnsupported)
	case stored.Position == "":
		return v.result, errors.New("the first copy is not complete: run dragg adapter run first")
	}
	if err := v.findAdapter(ctx); err != nil {
		return v.result, err
	}
	for _, name := range v.mapping.names() {
		var waiting []rowID
		n, err := candidates(ctx, v.reader(0), v.scanner, v.mapping.Tables[name], true, func(ids []rowID) error {
			if waiting = append(waiting, ids...); len(waiting) < maxScanKeys {
				return nil
			}
			ids, waiting = waiting, nil
			return v.confirm(ctx, ids)
		})
		if err == nil {
			err = v.confirm(ctx, waiting)
		}
		if v.result.Rows += n; err != nil {
			return v.result, err
		}
	}
	for part := range slices.Chunk(v.repaired, maxScanKeys) {
		if err := v.checkRepaired(ctx, part); err != nil {
			return v.result, err
		}
	}
	for _, name := range v.mapping.names() { // last, because a repair can free a key
		if err := v.verifyKeyless(ctx, v.mapping.Tables[name]); err != nil {
			return v.result, fmt.Errorf("looking for nodes of table %s without a key: %w", name, err)
		}
	}
	return v.result, nil
}

// verifier has the state of Verify.
type verifier struct {
	*Bridge
	adapter  *caller
	repair   bool
	report   func(Difference)
	result   Verification
	repaired []rowID
}

// findAdapter sets result.IsStopped. For a repair, a stopped adapter is an error.
func (v *verifier) findAdapter(ctx context.Context) error {
	if v.repair {
		_, err := v.adapter.call(ctx, &request{})
		v.result.IsStopped = errors.Is(err, ErrNotRunning)
		return err
	}
	isRunning, err := v.adapter.isRunning(ctx)
	v.result.IsStopped = err == nil && !isRunning
	return err
}

// maxAttempts is the number of times that Verify compares a row that clients are changing.
const maxAttempts = 8

// compare makes the adapter compare some rows. It returns the differences, and the rows that were always busy.
func (v *verifier) compare(ctx context.Context, ids []rowID, repair bool) (found []Difference, busy []rowID, err error) {
	for attempt := 0; attempt < maxAttempts && len(ids) > 0; attempt++ {
		if err := sleep.For(ctx, time.Duration(attempt)*workInterval); err != nil {
			return nil, nil, err
		}
		r, err := v.adapter.call(ctx, &request{Rows: ids, Repair: repair})
		if err != nil {
			return nil, nil, err
		}
		found, ids = append(found, r.Differences...), r.Busy
	}
	return found, ids, nil
}

// confirm reports which of some rows really differ.
func (v *verifier) confirm(ctx context.Context, ids []rowID) (err error) {
	var found []Difference
	var busy []rowID
	if v.result.IsStopped {
		found, err = v.compareAlone(ctx, ids)
	} else {
		found, busy, err = v.compare(ctx, ids, v.repair)
	}
	v.result.Busy += len(busy)
	for _, d := range found {
		v.report(d)
		if v.result.Differences++; v.repair {
			v.repaired = append(v.repaired, rowID{d.Table, d.Key})
		} else {
			v.result.Remaining++
		}
	}
	return err
}

// compareAlone compares rows without the adapter.
func (v *verifier) compareAlone(ctx context.Context, ids []rowID) (found []Difference, err error) {
	v.readOnly = true
	c := &comparison{inspector: v.inspector, inspection: &inspection{ids: ids, touched: map[rowID]bool{}}}
	if c.rows, err = v.scan(ctx, ids); err != nil {
		return nil, err
	}
	if err := c.read(ctx); err != nil {
		return nil, err
	}
	for _, id := range c.ids {
		missing, _ := c.missingTargets(id)
		if fix := c.correction(id, missing); fix != nil {
			found = append(found, differenceOf(fix))
		}
	}
	return found, nil
}

// checkRepaired counts the repaired rows that still differ. A row may have needed another one first, so it repairs them again.
func (v *verifier) checkRepaired(ctx context.Context, ids []rowID) error {
	for attempt := 0; attempt < 3 && len(ids) > 0; attempt++ {
		found, _, err := v.compare(ctx, ids, true)
		if err != nil {
			return err
		}
		ids = nil
		for _, d := range found {
			ids = append(ids, rowID{d.Table, d.Key})
		}
	}
	v.result.Remaining += len(ids)
	return nil
}
