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
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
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
		err := db.Rows(ctx, t.table, func(row *postgres.SnapshotRow) error {
			r := &record.Record{IsConverted: true}
			convert(row, r)
			if err := o.survey.Add(r); err != nil {
				return err
			}
			return o.writeRecord(r)
		})
		if err != nil {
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
func (t mappedTable) node(row *postgres.SnapshotRow, r *record.Record) {
	subject, of := record.Keyed(t.table.Name, row.Key), []string{t.mapping.Type}
	r.AddTypes(subject, of)
	for i, e := range t.mapping.Edges { // one for each reference, because all tables have a key
		if row.Targets[i] != "" {
			r.AddEdge(subject, of, e.Predicate, record.Keyed(e.Table, row.Targets[i]), nil).Origin = nquad.FromObject
		}
	}
	for _, column := range row.Omitted {
		t.out.Omitted[t.mapping.Columns[column]]++
	}
	for _, c := range t.table.Columns {
		value, ok := row.Values[c.Name]
		name, from := t.mapping.Columns[c.Name], len(r.Statements)
		if !ok || name == "" {
			continue
		}
		if !c.List {
			value.List = []string{value.Text}
		}
		typ, _ := types.ParseID(c.Type)
		for _, text := range value.List {
			if v, err := types.Parse(text, typ); err != nil {
				t.out.Omitted[name]++
			} else {
				r.AddValue(subject, of, name, v, text)
			}
		}
		if c.List {
			r.MakeSequence(from)
		}
	}
}

// edge converts a row to an edge from the first referenced table to the second one. A facet cannot be a list, so a list becomes JSON.
func (t mappedTable) edge(row *postgres.SnapshotRow, r *record.Record) {
	for _, column := range row.Omitted {
		t.out.Omitted[t.mapping.Edge+"|"+column]++
	}
	var facets []graph.Facet
	for _, c := range t.table.Columns {
		value, ok := row.Values[c.Name]
		if !ok || slices.Contains(t.table.Key, c.Name) {
			continue
		}
		typ, _ := types.ParseID(c.Type)
		f := graph.Facet{Key: t.mapping.Facets[c.Name], Value: types.OfString(value.Text)}
		if c.List {
			text, _ := json.Marshal(value.List) // texts have no errors
			f = graph.Facet{Key: record.Name(c.Name), Value: types.OfString(string(text))}
		} else if v, err := types.Parse(value.Text, typ); err == nil && typ != types.BigFloat {
			f.Value = v
		}
		facets = append(facets, f)
	}
	from, to := record.Keyed(t.mapping.From.Table, row.Targets[0]), record.Keyed(t.mapping.To.Table, row.Targets[1])
	r.AddEdge(from, nil, t.mapping.Edge, to, facets)
}
