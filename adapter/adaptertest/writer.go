package adaptertest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/adapter"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/mutation/nquad"
)

// writer makes random changes on one side. There are few different values, so that the sides often change the same rows.
type writer struct {
	*trial
	rng     *rand.Rand
	isGraph bool
	keys    map[string][][]string // of the rows that it has last seen, by table
}

// look reads the keys of the rows in the database.
func (w *writer) look() {
	w.keys = map[string][][]string{}
	for i := range w.tables {
		t := &w.tables[i]
		rows, _ := w.Store.Rows(w.t.Context(), t) // the server may be restarting
		for _, row := range rows {
			w.keys[t.Name] = append(w.keys[t.Name], t.keyOf(row))
		}
		slices.SortFunc(w.keys[t.Name], slices.Compare)
	}
}

func (t *Table) keyOf(values map[string]adapter.Value) (key []string) {
	for _, name := range t.Key {
		key = append(key, values[name].Text)
	}
	return key
}

// step makes one random transaction, and one in the ledger.
func (w *writer) step(n int) {
	if w.keys == nil || n%8 == 0 {
		w.look()
	}
	var rows []adapter.Row
	for range 1 + w.rng.IntN(3) {
		rows = append(rows, w.change(&w.tables[1+w.rng.IntN(len(w.tables)-1)]))
	}
	_ = w.commit(rows) // it may break a constraint
	key, column, side := strconv.Itoa(w.rng.IntN(ledgerRows)), byDatabase, 0
	if w.isGraph {
		column, side = byGraph, 1
	}
	w.ledger[side][key] = strconv.Itoa(n)
	if err := await.Poll("a write to the ledger", func() error {
		return w.commit([]adapter.Row{{
			Table: ledger, Key: []string{key}, Op: adapter.Update, Values: map[string]adapter.Value{column: {Text: strconv.Itoa(n)}},
		}})
	}); err != nil {
		w.t.Error(err)
	}
}

func (w *writer) commit(rows []adapter.Row) error {
	if !w.isGraph {
		return w.Store.Write(w.t.Context(), w.tables, rows)
	}
	u := &upsert{mapping: w.pair.Mapping}
	for i := range rows {
		u.add(tableNamed(w.tables, rows[i].Table), &rows[i])
	}
	return u.commit(w.pair)
}

var texts = []string{"a", "b", "Cc", "d,e", `f"\g`, "h'i", "Jö 😀", "2016", "k\nl", "m"}

func (w *writer) value(c *Column, isKey bool) adapter.Value {
	if !isKey && w.rng.IntN(8) == 0 {
		return adapter.Value{Null: true}
	}
	one := func() string {
		others := c.Type.Unstorable
		if w.isGraph {
			others = c.Type.Odd
		}
		switch {
		case c.Type == &w.Dialect.Text:
			return pick(w.rng, texts)
		case len(c.Type.Values) == 0:
			return strconv.Itoa(w.rng.IntN(12) - 2)
		case len(others) > 0 && w.rng.IntN(5) == 0 && (w.isGraph || !isKey):
			return pick(w.rng, others)
		}
		return pick(w.rng, c.Type.Values)
	}
	if !c.Type.IsList {
		return adapter.Value{Text: one()}
	}
	v := adapter.Value{List: []string{}}
	for range w.rng.IntN(4) {
		v.List = append(v.List, one())
	}
	return v
}

// draw sets a column, and the others of its foreign key.
func (w *writer) draw(t *Table, c *Column, values map[string]adapter.Value) {
	isKey, r := slices.Contains(t.Key, c.Name), t.reference(c.Name)
	if r == nil {
		values[c.Name] = w.value(c, isKey)
		return
	}
	var key []string
	if len(w.keys[r.Table]) > 0 && (isKey || w.rng.IntN(5) > 0) {
		key = pick(w.rng, w.keys[r.Table])
	}
	for i, name := range r.Columns {
		if values[name] = (adapter.Value{Null: true}); key != nil {
			values[name] = adapter.Value{Text: key[i]}
		}
	}
}

func (w *writer) insertion(t *Table) adapter.Row {
	r := adapter.Row{Table: t.Name, Op: adapter.Insert, Values: map[string]adapter.Value{}}
	for i := range t.Columns {
		if c := &t.Columns[i]; !c.IsSerial && c.Twice == "" {
			w.draw(t, c, r.Values)
		}
	}
	if !t.column(t.Key[0]).IsSerial {
		r.Key = t.keyOf(r.Values)
	}
	return r
}

func (w *writer) change(t *Table) adapter.Row {
	kind := w.rng.IntN(100)
	if kind < 35 || len(w.keys[t.Name]) == 0 {
		return w.insertion(t)
	}
	r := adapter.Row{Table: t.Name, Op: adapter.Update, Key: pick(w.rng, w.keys[t.Name]), Values: map[string]adapter.Value{}}
	switch c := t.column(pick(w.rng, t.Key)); {
	case kind < 36 && w.Dialect.HasTruncate && !w.isGraph:
		return adapter.Row{Table: t.Name, Op: adapter.Truncate}
	case kind < 48:
		r.Op = adapter.Delete
	case kind < 55 && w.Dialect.HasKeyChanges && !c.IsSerial && (!w.isGraph || w.pair.Mapping.Tables[t.Name].Edge == ""):
		w.draw(t, c, r.Values)
		r.OldKey, r.Key = r.Key, slices.Clone(r.Key)
		for i, name := range t.Key {
			if v, ok := r.Values[name]; ok {
				r.Key[i] = v.Text
			}
		}
	default:
		for n := 1 + w.rng.IntN(3); len(r.Values) == 0 || n > 0; n-- {
			if c := &t.Columns[w.rng.IntN(len(t.Columns))]; !slices.Contains(t.Key, c.Name) && (c.Twice == "" || w.isGraph) {
				w.draw(t, c, r.Values)
			}
		}
	}
	return r
}

// upsert is a transaction of the graph that makes the changes of some rows.
type upsert struct {
	mapping *adapter.Mapping
	nodes   []string // for each variable, the function that finds its node
	set     []nquad.Quad
	del     string
}

// keyText returns the value of the key predicate.
func keyText(key []string) string {
	if len(key) == 1 {
		return key[0]
	}
	escaped := make([]string, len(key))
	for i, text := range key {
		escaped[i] = strings.NewReplacer(`\`, `\\`, ",", `\,`).Replace(text)
	}
	return strings.Join(escaped, ",")
}

// find returns a variable for the node of a row.
func (u *upsert) find(table string, key []string) nquad.Node {
	u.nodes = append(u.nodes, fmt.Sprintf("eq(<%s>, %s)", u.mapping.Tables[table].Key, jsonText(keyText(key))))
	return nquad.Node{Kind: nquad.Variable, Name: fmt.Sprint("v", len(u.nodes)-1)}
}

// target returns a variable for the node to which some columns refer. It returns false if they are null.
func (u *upsert) target(table string, columns []string, values map[string]adapter.Value) (nquad.Node, bool) {
	var key []string
	for _, name := range columns {
		if values[name].Null {
			return nquad.Node{}, false
		}
		key = append(key, values[name].Text)
	}
	return u.find(table, key), true
}

func (u *upsert) add(t *Table, r *adapter.Row) {
	m := u.mapping.Tables[t.Name]
	if m.Edge != "" {
		u.addEdge(t, r)
		return
	}
	node := nquad.Node{Kind: nquad.Blank, Name: fmt.Sprint("n", len(u.set))}
	value := func(predicate, text string) {
		u.set = append(u.set, nquad.Quad{Subject: node, Predicate: predicate, Value: types.OfDefault(text)})
	}
	remove := func(predicate string) {
		if r.Op != adapter.Insert {
			u.del += fmt.Sprintf("uid(%s) %s * .\n", node.Name, predicate)
		}
	}
	switch {
	case r.Op == adapter.Insert:
		value("dgraph.type", m.Type)
	case r.OldKey != nil:
		node = u.find(t.Name, r.OldKey)
	default:
		node = u.find(t.Name, r.Key)
	}
	if r.Op == adapter.Delete {
		remove("*")
	}
	for _, name := range slices.Sorted(maps.Keys(r.Values)) {
		v, predicate := r.Values[name], m.Columns[name]
		if predicate == "" {
			continue
		}
		if v.Null || v.List != nil {
			remove("<" + predicate + ">")
		} else {
			v.List = []string{v.Text}
		}
		for _, text := range v.List {
			value(predicate, text)
		}
	}
	for _, e := range m.Edges {
		if _, ok := r.Values[e.Columns[0]]; !ok {
			continue
		}
		if to, ok := u.target(e.Table, e.Columns, r.Values); ok {
			u.set = append(u.set, nquad.Quad{Subject: node, Predicate: e.Predicate, Object: to})
		} else {
			remove("<" + e.Predicate + ">")
		}
	}
}

func (u *upsert) addEdge(t *Table, r *adapter.Row) {
	m, values := u.mapping.Tables[t.Name], maps.Clone(r.Values)
	for i, name := range t.Key {
		if _, ok := values[name]; !ok {
			values[name] = adapter.Value{Text: r.Key[i]}
		}
	}
	from, ok1 := u.target(m.From.Table, m.From.Columns, values)
	to, ok2 := u.target(m.To.Table, m.To.Columns, values)
	q := nquad.Quad{Subject: from, Predicate: m.Edge, Object: to}
	for _, name := range slices.Sorted(maps.Keys(m.Facets)) {
		if v, ok := values[name]; ok && !v.Null {
			q.Facets = append(q.Facets, facet(m.Facets[name], t.column(name).Type.Graph, v.Text))
		}
	}
	if ok1 && ok2 && r.Op == adapter.Delete {
		u.del += string(q.Append(nil))
	} else if ok1 && ok2 {
		u.set = append(u.set, q)
	}
}

func facet(key, typ, text string) graph.Facet {
	id, _ := types.ParseID(typ)
	if v, err := types.Parse(text, id); err == nil && id != types.BigFloat {
		return graph.Facet{Key: key, Value: v}
	}
	return graph.Facet{Key: key, Value: types.OfString(text)}
}

// commit commits the transaction if the graph has all its nodes.
func (u *upsert) commit(p *Pair) error {
	m := &api.Mutation{DelNquads: []byte(u.del)}
	for i := range u.set {
		m.SetNquads = u.set[i].Append(m.SetNquads)
	}
	r := &api.Request{Mutations: []*api.Mutation{m}, CommitNow: true}
	var conditions []string
	for i, function := range u.nodes {
		r.Query += fmt.Sprintf("v%d as var(func: %s)\n", i, function)
		conditions = append(conditions, fmt.Sprintf("eq(len(v%d), 1)", i))
	}
	if len(conditions) > 0 {
		r.Query, m.Cond = "{"+r.Query+"}", "@if("+strings.Join(conditions, " AND ")+")"
	}
	_, err := p.Client.Query(p.t.Context(), r)
	return err
}
