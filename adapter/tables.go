package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// copiedTable records what the graph has of a table. By it, the adapter notices new tables and columns at its start.
type copiedTable struct {
	// Columns has, for each column, its type and the predicates that contain it.
	Columns map[string]string `json:"columns"`
	Version string            `json:"version,omitempty"` // see Versioner
	// Dropped contains the columns that the mapping has and the database no longer has, or "" for the whole table.
	Dropped []string `json:"dropped,omitempty"`
}

// shape returns copiedTable.Columns for a table.
func (t *TableMapping) shape() map[string]string {
	out := map[string]string{}
	for _, c := range t.table.Columns {
		if !t.isMapped[c.Name] {
			continue
		}
		out[c.Name] = fmt.Sprint(c.Type, " ", c.List, " ", t.Columns[c.Name], t.Facets[c.Name])
		if slices.Contains(t.table.Key, c.Name) {
			out[c.Name] += fmt.Sprint(" key ", t.Type, " ", t.Key, t.Edge)
		}
		for _, e := range t.Edges {
			if slices.Contains(e.Columns, c.Name) {
				out[c.Name] += " " + e.Predicate
			}
		}
	}
	return out
}

// omitDropped removes the tables and columns that an earlier run has copied, and that the database no longer has. Other unknown names are
// mistakes, which bind reports.
func (m *Mapping) omitDropped(tables []Table, copied map[string]*copiedTable) {
	m.dropped = map[string][]string{}
	present := map[string]*Table{}
	for i := range tables {
		present[tables[i].Name] = &tables[i]
	}
	for name, t := range m.Tables {
		was := copied[name]
		if was == nil || t == nil {
			continue
		}
		isLost := func(table string) bool { return present[table] == nil && copied[table] != nil }
		if isLost(name) || t.From != nil && isLost(t.From.Table) || t.To != nil && isLost(t.To.Table) {
			m.dropped[name] = []string{""}
			delete(m.Tables, name)
			continue
		}
		isDropped := func(column string) bool {
			if present[name].column(column) != nil || was.Columns[column] == "" && !slices.Contains(was.Dropped, column) {
				return false
			}
			m.dropped[name] = slices.Compact(slices.Sorted(slices.Values(append(m.dropped[name], column))))
			return true
		}
		maps.DeleteFunc(t.Columns, func(column, _ string) bool { return isDropped(column) })
		maps.DeleteFunc(t.Facets, func(column, _ string) bool { return isDropped(column) })
		t.AsText = slices.DeleteFunc(t.AsText, isDropped)
		t.Edges = slices.DeleteFunc(t.Edges, func(e EdgeMapping) bool { return slices.ContainsFunc(e.Columns, isDropped) || isLost(e.Table) })
	}
}

// keepText maps the columns as text that an earlier version has copied as text, although their type is now known. Clients may rely on it.
func (m *Mapping) keepText(tables []Table, present *graphSchema, copied map[string]*copiedTable) {
	for i := range tables {
		t := m.Tables[tables[i].Name]
		if t == nil || tables[i].Inferred {
			continue
		}
		for _, c := range tables[i].Columns {
			isKey := t.Columns[c.Name] == t.Key
			was := copied[tables[i].Name]
			if (copied == nil || was != nil && strings.HasSuffix(was.Columns[c.Name], keptAsText)) && (c.Type != "string" || c.List) &&
				(!isKey || c.Type == "int") && present.has(t.Columns[c.Name], "string", "") && !slices.Contains(t.AsText, c.Name) {
				t.AsText, t.kept = append(t.AsText, c.Name), append(t.kept, c.Name)
			}
		}
	}
}

// keptAsText ends the shape of a column that keepText has mapped as text.
const keptAsText = " kept"

// versions returns the versions of the mapped tables, or nil if the database has none.
func (sd *sides) versions(ctx context.Context) (map[string]string, error) {
	v, ok := sd.cfg.Database.(Versioner)
	if !ok {
		return nil, nil // an empty map
	}
	versions, err := v.Versions(ctx, slices.Sorted(maps.Keys(sd.cfg.Mapping.Tables)))
	if errors.Is(err, errors.ErrUnsupported) {
		err = nil
	}
	return versions, err
}

// checkVersions returns errNewVersion if a table has another version than at the start.
func (b *Bridge) checkVersions(ctx context.Context) error {
	versions, err := b.versions(ctx)
	if err != nil {
		return nil //nolint:nilerr // the readers report that the database is unavailable
	}
	for name, t := range b.state.tables {
		if versions[name] != t.Version {
			b.cfg.Logger.Info("a table has changed", "table", name)
			return errNewVersion
		}
	}
	return nil
}

// storeTables stores what the graph has of each table, and the position. It schedules a reload for the tables that have new columns, or
// have changed.
func (st *stateStore) storeTables(ctx context.Context, versions map[string]string, isCopied bool) error {
	tables := map[string]*copiedTable{}
	for name, columns := range st.mapping.dropped {
		tables[name] = &copiedTable{Dropped: columns, Version: versions[name]}
		st.cfg.Logger.Warn("the database no longer has a table or columns of the mapping", "table", name, "columns", columns)
	}
	for name, t := range st.mapping.Tables {
		is, was := &copiedTable{Columns: t.shape(), Version: versions[name], Dropped: st.mapping.dropped[name]}, st.state.tables[name]
		for _, column := range t.kept {
			is.Columns[column] += keptAsText
		}
		tables[name] = is
		isNew := was == nil // also after an earlier version, which has stored no tables, and may have left differences
		for column, shape := range is.Columns {
			isNew = isNew || was != nil && was.Columns[column] != shape
		}
		if isCopied || !isNew && strings.HasPrefix(is.Version, was.Version) {
			continue
		}
		st.toCompare.reload(name, st.state.ownRows)
		if st.scanner == nil && st.state.tables != nil {
			st.cfg.Logger.Warn("the graph gets only the future changes of a new table or column", "table", name)
		}
	}
	m := &mutation{}
	m.value(st.state.uid, tablesPredicate, jsonText(tables))
	st.state.tables, st.toCompare.isUnsaved = tables, true
	return st.commitState(ctx, m, 0, time.Time{})
}
