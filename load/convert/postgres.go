package convert

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"dragg/adapter"
	"dragg/adapter/postgres"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
)

// Postgres converts all tables of a PostgreSQL database in one snapshot, with the mapping that an adapter proposes. Rows become graph
// nodes, and foreign keys become edges. The rows of a table that only connects two others become edges with facets.
func Postgres(ctx context.Context, url string, o *Output) (err error) {
	db, err := postgres.OpenSnapshot(ctx, url)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close(ctx)) }()
	m, _ := adapter.Propose("", "", db.Tables)
	for i := range db.Tables {
		t := mappedTable{&db.Tables[i], m.Tables[db.Tables[i].Name], o}
		convert := t.node
		if t.mapping.Edge != "" {
			convert = t.edge
		}
		if err := db.Rows(ctx, t.table, convert); err != nil {
			return fmt.Errorf("table %s: %w", t.table.Name, err)
		}
	}
	return nil
}

// mappedTable converts the rows of a table.
type mappedTable struct {
	table   *adapter.Table
	mapping *adapter.TableMapping
	out     *Output
}

// node converts a row to a graph node.
func (t mappedTable) node(r *postgres.SnapshotRow) error {
	o, typ, subject := t.out, t.mapping.Type, id(t.table.Name, r.Key)
	if err := o.node(subject, typ); err != nil {
		return err
	}
	for i, e := range t.mapping.Edges { // one for each reference, because all tables have a key
		if r.Targets[i] == "" {
			continue
		}
		if err := o.edge(subject, e.Predicate, id(e.Table, r.Targets[i]), true); err != nil {
			return err
		}
		o.field(typ, e.Predicate)
	}
	for _, column := range r.Omitted {
		o.Omitted[t.mapping.Columns[column]]++
	}
	for _, c := range t.table.Columns {
		v, ok := r.Values[c.Name]
		name := t.mapping.Columns[c.Name]
		if !ok || name == "" {
			continue
		}
		var err error
		if valueType, _ := types.ParseID(c.Type); c.List {
			err = o.list(subject, name, v.List, valueType)
		} else {
			err = o.value(subject, name, v.Text, valueType)
		}
		if err != nil {
			return err
		}
		if o.predicates[name] != nil {
			o.field(typ, name)
		}
	}
	return nil
}

// edge converts a row to an edge from the first referenced table to the second one. A facet cannot be a list, so a list becomes JSON.
func (t mappedTable) edge(r *postgres.SnapshotRow) error {
	for _, column := range r.Omitted {
		t.out.Omitted[t.mapping.Edge+"|"+column]++
	}
	var facets []graph.Facet
	for _, c := range t.table.Columns {
		value, ok := r.Values[c.Name]
		if !ok || slices.Contains(t.table.Key, c.Name) {
			continue
		}
		typ, _ := types.ParseID(c.Type)
		f := graph.Facet{Key: t.mapping.Facets[c.Name], Value: types.OfString(value.Text)}
		if c.List {
			text, err := json.Marshal(value.List)
			if err != nil {
				return err
			}
			f = graph.Facet{Key: schema.NameFrom(c.Name), Value: types.OfString(string(text))}
		} else if v, err := types.Parse(value.Text, typ); err == nil && typ != types.BigFloat {
			f.Value = v
		}
		facets = append(facets, f)
	}
	return t.out.edge(id(t.mapping.From.Table, r.Targets[0]), t.mapping.Edge, id(t.mapping.To.Table, r.Targets[1]), false, facets...)
}
