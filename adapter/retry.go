package adapter

import (
	"context"
	"slices"
	"time"
)

// Delays after which the adapter tries a row again that is set aside. They double with each attempt.
const (
	minBackoff = 500 * time.Millisecond
	maxBackoff = 10 * time.Minute
	// maxRelatedBackoff applies if the graph has changed the table of the row, or one that it is connected with.
	maxRelatedBackoff = 4 * time.Second
	maxRetried        = 200 // rows at a time
)

// progress records that the database has accepted some rows.
func (a *asideRows) progress(m *Mapping, rows []*outRow) {
	if len(a.byDatabase) == 0 {
		return
	}
	now := time.Now()
	for _, r := range rows {
		if t := m.Tables[r.Table]; !a.changed[r.Table].Equal(now) || r == rows[0] {
			a.changed[r.Table] = now
			for _, l := range t.links {
				a.changed[l.from.table.Name] = now
			}
			for _, to := range t.table.References {
				a.changed[to.Table] = now
			}
		}
	}
}

// due returns the rows whose delay has passed, the oldest attempts first.
func (a *asideRows) due() (out []*refusal) {
	now := time.Now()
	for _, r := range a.all() {
		wait := max(r.backoff, minBackoff)
		if !a.changed[r.Table].Before(r.tried) {
			wait = min(wait, maxRelatedBackoff)
		}
		if (r.Change != nil || r.MayPass) && now.Sub(r.tried) >= wait {
			out = append(out, r)
		}
	}
	slices.SortFunc(out, func(a, b *refusal) int { return a.tried.Compare(b.tried) })
	return out[:min(len(out), maxRetried)]
}

// tryAgain repeats rows that are set aside, with the values that they have now.
func (se *sender) tryAgain(ctx context.Context, list []*refusal) error {
	var changes []*graphChange
	w := &batch{}
	for _, r := range list {
		// The snapshot of a retry still has the old key, and the update of a missing row would count as a success.
		if slices.ContainsFunc(r.Rows, func(id rowID) bool { return se.inGraph.rows[id].existence != "" }) {
			r.tried = time.Time{}
			continue
		}
		r.tried, r.backoff = time.Now(), min(2*max(r.backoff, minBackoff), maxBackoff)
		switch {
		case r.Change != nil:
			changes = append(changes, r.Change)
		case se.scanner != nil:
			se.toCompare.add(rowID{r.Table, r.Key})
		case len(r.Values) > 0:
			row := Row{Table: r.Table, Key: keyValues(r.Key, len(se.mapping.Tables[r.Table].table.Key)), Op: Update, Values: r.Values}
			if _, lacksRow := r.Columns[""]; lacksRow {
				row.Op = Insert
			}
			r.Values = nil
			w.add(se.graphWriter, &row, time.Time{})
		}
	}
	if err := se.graphWriter.flush(ctx, w, false); err != nil || len(changes) == 0 || se.readOnly {
		return err
	}
	slices.SortFunc(changes, func(a, b *graphChange) int { return a.Time.Compare(b.Time) })
	return se.sendChanges(ctx, changes, se.state.sent, false)
}
