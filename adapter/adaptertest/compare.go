package adaptertest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/adapter"
)

// normalRow has the normal text of each predicate or facet of a row. That of an edge is the key of its target.
type normalRow map[string]string

// compare reads both sides without the adapter, and returns their differences. It excuses the rows that the database has refused, and the
// references to them.
func (r *trial) compare(aside []adapter.Refusal) error {
	refused := map[[2]string]bool{}
	for _, one := range aside {
		if one.By == "database" {
			refused[[2]string{one.Table, one.Key}] = true
			if one.OldKey != "" {
				refused[[2]string{one.Table, one.OldKey}] = true
			}
		}
	}
	var errs []error
	for i := range r.tables {
		t := &r.tables[i]
		m := r.pair.Mapping.Tables[t.Name]
		database, err := r.databaseRows(t)
		if err != nil {
			return err
		}
		graph, err := r.graphRows(t)
		if err != nil {
			return err
		}
		both := maps.Clone(graph)
		maps.Copy(both, database)
		for _, key := range slices.Sorted(maps.Keys(both)) {
			is, want := graph[key], database[key]
			isExcused := m.Edge == "" && refused[[2]string{t.Name, key}] || m.Edge != "" && (refused[[2]string{t.Name, both[key][" key"]}] ||
				refused[[2]string{m.From.Table, both[key][" from"]}] || refused[[2]string{m.To.Table, both[key][" to"]}])
			for _, e := range m.Edges {
				if e.Table == t.Name && is[e.Predicate] == "" && database[want[e.Predicate]] == nil {
					delete(want, e.Predicate) // MySQL 9.6 lets an update refer to the former key of its own row
				}
				if refused[[2]string{e.Table, want[e.Predicate]}] || refused[[2]string{e.Table, is[e.Predicate]}] {
					delete(is, e.Predicate)
					delete(want, e.Predicate)
				}
			}
			if !isExcused && !maps.Equal(is, want) {
				errs = append(errs, fmt.Errorf("table %s, row %q:\n  graph    %q\n  database %q", t.Name, key, is, want))
			}
		}
		for side, column := range []string{byDatabase, byGraph} {
			for key, want := range r.ledger[side] {
				if got := database[key][m.Columns[column]]; t.Name == ledger && got != want {
					errs = append(errs, fmt.Errorf("row %s of the ledger has %s = %s, want %s", key, column, got, want))
				}
			}
		}
	}
	if len(errs) > 0 {
		errs = append(errs, fmt.Errorf("%+v", r.pair.Status()))
	}
	return errors.Join(errs...)
}

// set stores the normal text of a value, without what the graph cannot store.
func (n normalRow) set(name string, typ *Type, texts []string) {
	c := adapter.Column{Type: typ.Graph}
	var list []string
	for _, text := range texts {
		if !slices.Contains(typ.Unstorable, text) {
			list = append(list, c.Normal(text))
		}
	}
	if slices.Sort(list); len(list) > 0 {
		n[name] = strings.Join(slices.Compact(list), "|")
	}
}

func (r *trial) databaseRows(t *Table) (map[string]normalRow, error) {
	rows, err := r.Store.Rows(r.t.Context(), t)
	m, out := r.pair.Mapping.Tables[t.Name], map[string]normalRow{}
	for _, row := range rows {
		n, key := normalRow{}, keyText(t.keyOf(row))
		refer := func(name string, columns []string) {
			var texts []string
			for _, column := range columns {
				if v, ok := row[column]; ok && !v.Null {
					texts = append(texts, v.Text)
				}
			}
			if len(texts) == len(columns) {
				n[name] = keyText(texts)
			}
		}
		for _, c := range t.Columns {
			v, ok := row[c.Name]
			if !c.Type.IsList {
				v.List = []string{v.Text}
			}
			if name := m.Columns[c.Name] + m.Facets[c.Name]; ok && !v.Null && name != "" {
				n.set(name, c.Type, v.List)
			}
		}
		for _, e := range m.Edges {
			refer(e.Predicate, e.Columns)
		}
		if n[" key"] = key; m.Edge != "" {
			refer(" from", m.From.Columns)
			refer(" to", m.To.Columns)
		}
		out[key] = n
	}
	return out, err
}

type node map[string]json.RawMessage

func jsonText(text string) string {
	quoted, _ := json.Marshal(text) // a text has no errors
	return string(quoted)
}

// texts returns the value of a field, or its elements.
func (n node) texts(name string) (out []string) {
	list := []json.RawMessage{n[name]}
	if n[name] == nil || n[name][0] == '[' && json.Unmarshal(n[name], &list) != nil {
		return nil
	}
	for _, raw := range list {
		text := string(raw)
		_ = json.Unmarshal(raw, &text) // a number stays as it is
		out = append(out, text)
	}
	return out
}

func (r *trial) graphRows(t *Table) (map[string]normalRow, error) {
	tables := r.pair.Mapping.Tables
	m, body := tables[t.Name], ""
	root := m
	if m.Edge != "" {
		root, body = tables[m.From.Table], fmt.Sprintf("to: <%s> @facets { k: <%s> }", m.Edge, tables[m.To.Table].Key)
	}
	for _, p := range m.Columns {
		body += " <" + p + ">"
	}
	for _, e := range m.Edges {
		body += fmt.Sprintf(" <%s> { k: <%s> }", e.Predicate, tables[e.Table].Key)
	}
	resp, err := r.pair.Client.Query(r.t.Context(), &api.Request{
		ReadOnly: true, Query: fmt.Sprintf("{ q(func: type(<%s>)) { k: <%s> %s } }", root.Type, root.Key, body),
	})
	var found struct{ Q []node }
	if err == nil {
		err = json.Unmarshal(resp.Json, &found)
	}
	out := map[string]normalRow{}
	for _, f := range found.Q {
		switch {
		case f["k"] == nil: // it is no row yet
		case m.Edge != "":
			r.addEdges(out, t, f)
		default:
			n := normalRow{" key": f.texts("k")[0]}
			for name, p := range m.Columns {
				n.set(p, t.column(name).Type, f.texts(p))
			}
			for _, e := range m.Edges {
				var to node
				if json.Unmarshal(f[e.Predicate], &to) == nil && to["k"] != nil {
					n[e.Predicate] = to.texts("k")[0]
				}
			}
			out[n[" key"]] = n
		}
	}
	return out, err
}

// addEdges adds the rows of a join table that begin at a node.
func (r *trial) addEdges(out map[string]normalRow, t *Table, from node) {
	m := r.pair.Mapping.Tables[t.Name]
	var targets []node
	_ = json.Unmarshal(from["to"], &targets) // there may be none
	for _, to := range targets {
		if to["k"] == nil {
			continue
		}
		n := normalRow{" from": from.texts("k")[0], " to": to.texts("k")[0]}
		part := func(e *adapter.Endpoint, key string) string { // of a combined key
			if len(e.Columns) > 1 {
				return key
			}
			return strings.TrimSuffix(keyText([]string{key, ""}), ",")
		}
		if n[" key"] = part(m.From, n[" from"]) + "," + part(m.To, n[" to"]); m.From.Columns[0] != t.Key[0] {
			n[" key"] = part(m.To, n[" to"]) + "," + part(m.From, n[" from"])
		}
		for name, key := range m.Facets {
			n.set(key, t.column(name).Type, to.texts("to|"+key))
		}
		out[n[" key"]] = n
	}
}
