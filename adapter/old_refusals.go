package adapter

import (
	"context"
	"maps"
	"slices"
	"time"
)

// upgradeRefusals completes the refused changes of releases up to 08dd9995, which lack the changed columns of edges, and the former values.
// The graph may no longer have these values, so they come from the database.
func (sa *starter) upgradeRefusals(ctx context.Context) {
	for _, r := range sa.aside.byDatabase {
		c, t := r.Change, sa.mapping.Tables[r.Table]
		if c.Times != nil || r.IsDeletion || len(r.Rows) == 0 {
			continue
		}
		var stored Row
		if sa.scanner != nil && !c.IsNew {
			found, err := sa.scan(ctx, r.Rows[:1])
			if err != nil { // one row must not stop the others; the next start tries again
				sa.cfg.Logger.Warn("reading a row that is set aside failed", "table", r.Table, "key", r.Key, "err", err)
				continue
			}
			if row := found[r.Rows[0]]; row != nil {
				stored = *row
			}
		}
		if !c.IsUpdate {
			c.addColumns(slices.Collect(maps.Keys(c.Facets)))
		}
		c.Times, sa.aside.unsaved[r] = map[string]time.Time{}, true
		for _, name := range c.columns(sa.targets) {
			c.Times[name] = c.Time
		}
		c.noteStored(t, sa.targets, &stored)
	}
}
