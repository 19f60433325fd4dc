package adapter

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// reader reads rows from one snapshot of the graph.
type reader struct {
	client  Client
	mapping *Mapping
	at      graph.Timestamp // 0 for the newest data
	// isWriter is set if the queries begin a transaction, which the caller continues with startTs.
	isWriter bool
	startTs  uint64
}

// block is a block of a query, whose function at the root has a list of arguments.
type block struct {
	open, close string // text of the function around the arguments
	args        []string
	body        string
}

func byUID(uids []graph.UID, body string) block {
	b := block{open: "uid(", close: ")", body: body}
	for _, uid := range slices.Compact(slices.Sorted(slices.Values(uids))) {
		b.args = append(b.args, uid.String())
	}
	return b
}

// byKey returns the block for the nodes with some keys. It omits the keys that no node can have.
func byKey(t *TableMapping, keys []string, body string) block {
	b := block{open: "eq(<" + t.Key + ">, [", close: "])", body: body}
	for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
		if t.checkKey(key) == nil {
			text, _ := json.Marshal(key) // a text has no errors
			b.args = append(b.args, string(text))
		}
	}
	return b
}

// maxQueryBytes is the size of a query above which readBlocks divides it.
const maxQueryBytes = 256 << 10

// readBlocks returns the nodes of each block. It divides the query if it or its result is too large.
func readBlocks[T any](ctx context.Context, r *reader, blocks []block) ([][]T, error) {
	query, args := []byte("{\n"), 0
	for i, b := range blocks {
		if args += len(b.args); len(b.args) > 0 {
			query = fmt.Appendf(query, "b%d(func: %s%s%s) { %s }\n", i, b.open, strings.Join(b.args, ","), b.close, b.body)
		}
	}
	out := make([][]T, len(blocks))
	if args == 0 {
		return out, nil
	}
	if len(query) <= maxQueryBytes || args == 1 {
		var found map[string][]T
		err := r.query(ctx, string(append(query, '}')), &found)
		if args == 1 || fault.ClassOf(err) != fault.Exhausted {
			for i := range out {
				out[i] = found["b"+strconv.Itoa(i)]
			}
			return out, err
		}
	}
	first, second := slices.Clone(blocks), slices.Clone(blocks)
	for i, left := 0, args/2; i < len(blocks); i++ {
		n := min(left, len(blocks[i].args))
		first[i].args, second[i].args, left = blocks[i].args[:n], blocks[i].args[n:], left-n
	}
	for _, half := range [][]block{first, second} {
		found, err := readBlocks[T](ctx, r, half)
		if err != nil {
			return nil, err
		}
		for i := range out {
			out[i] = append(out[i], found[i]...)
		}
	}
	return out, nil
}

// query runs a query, and decodes its result.
func (r *reader) query(ctx context.Context, text string, result any) error {
	if r.at != 0 {
		ctx = metadata.AppendToOutgoingContext(ctx, "as-of", strconv.FormatUint(uint64(r.at), 10))
	}
	resp, err := r.client.Query(ctx, &api.Request{Query: text, ReadOnly: !r.isWriter, StartTs: r.startTs})
	if err != nil {
		return err
	}
	if r.isWriter {
		r.startTs = resp.GetTxn().GetStartTs()
	}
	return json.Unmarshal(resp.Json, result)
}

// keyed is a node with its key in the result of a query.
type keyed struct {
	UID string
	K   json.RawMessage // nil if the node has no key
}

// parseUID returns the uid for a text of the server, or 0 if it is none.
func parseUID(text string) graph.UID {
	n, _ := strconv.ParseUint(text, 0, 64)
	return graph.UID(n)
}

// textOf returns a JSON value as text.
func textOf(raw json.RawMessage) string {
	var s string
	if len(raw) > 0 && raw[0] == '"' && json.Unmarshal(raw, &s) == nil {
		return s
	}
	return string(raw)
}

// listOf returns the elements of a JSON array as text.
func listOf(raw json.RawMessage) (out []string) {
	var list []json.RawMessage
	if json.Unmarshal(raw, &list) != nil {
		return nil
	}
	for _, one := range list {
		out = append(out, textOf(one))
	}
	return out
}

// keysByTable returns the tables of some rows, and the keys for each of them.
func keysByTable(ids []rowID) (tables []string, keys map[string][]string) {
	keys = map[string][]string{}
	for _, id := range ids {
		keys[id.table] = append(keys[id.table], id.key)
	}
	return slices.Sorted(maps.Keys(keys)), keys
}

// uids returns the nodes that have the keys of some rows.
func (r *reader) uids(ctx context.Context, ids []rowID) (map[rowID]string, error) {
	tables, keys := keysByTable(ids)
	var blocks []block
	for _, name := range tables {
		t := r.mapping.Tables[name]
		blocks = append(blocks, byKey(t, keys[name], "uid k: <"+t.Key+">"))
	}
	found, err := readBlocks[keyed](ctx, r, blocks)
	out := map[rowID]string{}
	for i, nodes := range found {
		for _, n := range nodes {
			out[rowID{tables[i], textOf(n.K)}] = n.UID
		}
	}
	return out, err
}

// fields is a node in the result of a query.
type fields map[string]json.RawMessage

// nodeRef is a node with its key.
type nodeRef struct {
	uid    graph.UID // 0 if there is no node
	hasKey bool
	key    string
}

func (f fields) ref() nodeRef {
	return nodeRef{parseUID(textOf(f["uid"])), f["k"] != nil, textOf(f["k"])}
}

// nodeState is the state of a graph node as a row of a table, or of an edge as a row of a join table.
type nodeState struct {
	nodeRef
	isRow   bool             // the node has the type of the table
	columns map[string]Value // values of the columns that have a predicate or a facet, without the key predicate
	refs    []nodeRef        // targets, in the order of the edges of the mapping
	id      nodeID           // only set by reader.rows
}

// selection returns the fields of a query for stateOf.
func (m *Mapping) selection(t *TableMapping) string {
	text := fmt.Appendf(nil, "uid t: %s k: <%s>", schema.TypePredicate, t.Key)
	for i, c := range t.table.Columns {
		if p := t.Columns[c.Name]; p != "" && p != t.Key {
			text = fmt.Appendf(text, " c%d: <%s>", i, p)
		}
	}
	for i, e := range t.Edges {
		text = fmt.Appendf(text, " e%d: <%s> { uid k: <%s> }", i, e.Predicate, m.Tables[e.Table].Key)
	}
	return string(text)
}

// stateOf returns the state of a node from the result of a query.
func (t *TableMapping) stateOf(f fields) *nodeState {
	s := &nodeState{nodeRef: f.ref(), isRow: slices.Contains(listOf(f["t"]), t.Type), columns: map[string]Value{}}
	for i, c := range t.table.Columns {
		raw, ok := f["c"+strconv.Itoa(i)]
		switch {
		case t.Columns[c.Name] == "" || t.Columns[c.Name] == t.Key:
		case !ok:
			s.columns[c.Name] = Value{Null: true}
		case c.List:
			s.columns[c.Name] = Value{List: listOf(raw)}
		default:
			s.columns[c.Name] = Value{Text: textOf(raw)}
		}
	}
	for i := range t.Edges {
		var other fields
		_ = json.Unmarshal(f["e"+strconv.Itoa(i)], &other) // without the edge, other has no uid
		s.refs = append(s.refs, other.ref())
	}
	return s
}

// facetSelection returns the directive of a query for facetsOf.
func (t *TableMapping) facetSelection() string {
	var list []string
	for i, c := range t.table.Columns {
		if key := t.Facets[c.Name]; key != "" {
			list = append(list, fmt.Sprintf("f%d: <%s>", i, key))
		}
	}
	if len(list) == 0 {
		return ""
	}
	return "@facets(" + strings.Join(list, ", ") + ", s: <" + schema.StandInFacet + ">)"
}

// facetsOf returns the columns of a join table from the target of an edge in the result of a query.
func (t *TableMapping) facetsOf(f fields) map[string]Value {
	return t.facetColumns(func(column int, _ string) (string, bool) {
		raw, ok := f["f"+strconv.Itoa(column)]
		return textOf(raw), ok
	})
}

// nested returns the nodes in a field.
func (f fields) nested(name string) (out []fields) {
	_ = json.Unmarshal(f[name], &out) // without the field, there are none
	return out
}

// rows returns the states of the rows that the graph has.
func (r *reader) rows(ctx context.Context, ids []rowID) (map[rowID]*nodeState, error) {
	tables, keys := keysByTable(ids)
	blocks := make([]block, len(tables))
	for i, name := range tables {
		t := r.mapping.Tables[name]
		if t.Edge == "" {
			blocks[i] = byKey(t, keys[name], r.mapping.selection(t))
			continue
		}
		var err error
		if blocks[i], err = r.joinBlock(ctx, t, keys[name]); err != nil {
			return nil, err
		}
	}
	found, err := readBlocks[fields](ctx, r, blocks)
	if err != nil {
		return nil, err
	}
	out, standIns := map[rowID]*nodeState{}, map[pair]rowID{}
	for i, nodes := range found {
		t := r.mapping.Tables[tables[i]]
		for _, f := range nodes {
			if t.Edge != "" {
				for _, to := range f.nested("e") {
					row := t.joinRow(f.ref().key, to.ref().key)
					out[row.id()] = &nodeState{isRow: true, columns: t.facetsOf(to), id: nodeID{tables[i], f.ref().uid, to.ref().uid}}
					if to["s"] != nil {
						standIns[pair{t.Edge, f.ref().uid, to.ref().uid}] = row.id()
					}
				}
			} else if s := t.stateOf(f); s.isRow {
				s.id = nodeID{tables[i], s.uid, 0}
				out[rowID{tables[i], s.key}] = s
			}
		}
	}
	further, err := r.relationships(ctx, slices.Collect(maps.Keys(standIns)))
	for p, rel := range further {
		id := standIns[p]
		out[id].columns = rel.columns(r.mapping.Tables[id.table])
	}
	return out, err
}

// joinBlock returns a block whose result includes the edges for some keys of a join table.
func (r *reader) joinBlock(ctx context.Context, t *TableMapping, keys []string) (block, error) {
	var from []string
	var to []rowID
	for _, key := range keys {
		ends := t.endpoints(key)
		from, to = append(from, ends[0].key), append(to, ends[1])
	}
	uids, err := r.uids(ctx, to)
	if len(uids) == 0 {
		return block{}, err
	}
	source, target := r.mapping.Tables[t.From.Table], r.mapping.Tables[t.To.Table]
	return byKey(source, from, fmt.Sprintf("uid k: <%s> e: <%s> @filter(uid(%s)) %s { uid k: <%s> }",
		source.Key, t.Edge, strings.Join(slices.Sorted(maps.Values(uids)), ","), t.facetSelection(), target.Key)), err
}

// pages calls visit with the nodes for which a function holds, in the order of their uids.
func (r *reader) pages(ctx context.Context, function, body string, visit func([]fields) error) error {
	for after, size := graph.UID(0), 5000; ; {
		var found struct{ Q []fields }
		err := r.query(ctx, fmt.Sprintf("{ q(func: %s, first: %d, after: %s) { uid %s } }", function, size, after, body), &found)
		if fault.ClassOf(err) == fault.Exhausted && size > 1 {
			size /= 2
			continue
		}
		if err != nil || len(found.Q) == 0 {
			return err
		}
		if err := visit(found.Q); err != nil || len(found.Q) < size {
			return err
		}
		after = found.Q[len(found.Q)-1].ref().uid
	}
}

// findKeys is a KeyFinder.
func (sd *sides) findKeys(ctx context.Context, table string, prefix []string) (keys [][]string, err error) {
	t, start := sd.mapping.Tables[table], keyText(append(slices.Clone(prefix), ""))
	function := fmt.Sprintf("between(<%s>, %s, %s)", t.Key, jsonText(start), jsonText(strings.TrimSuffix(start, ",")+"-")) // - follows ,
	err = sd.reader(0).keysOf(ctx, t, function, func(ids []rowID) error {
		for _, id := range ids {
			if key := keyValues(id.key, len(t.table.Key)); strings.HasPrefix(id.key, start) && len(key) == len(t.table.Key) {
				keys = append(keys, key)
			}
		}
		return nil
	})
	return keys, err
}

// keys calls visit with all rows of a table that the graph has.
func (r *reader) keys(ctx context.Context, t *TableMapping, visit func([]rowID) error) error {
	return r.keysOf(ctx, t, "has(<"+t.Key+">)", visit)
}

// keysOf calls visit with the rows whose nodes a function finds, or with all rows of a join table.
func (r *reader) keysOf(ctx context.Context, t *TableMapping, function string, visit func([]rowID) error) error {
	body := fmt.Sprintf("t: %s k: <%s>", schema.TypePredicate, t.Key)
	if t.Edge != "" {
		function = "has(<" + t.Edge + ">)"
		body = fmt.Sprintf("k: <%s> e: <%s> { k: <%s> }", r.mapping.Tables[t.From.Table].Key, t.Edge, r.mapping.Tables[t.To.Table].Key)
	}
	return r.pages(ctx, function, body, func(nodes []fields) error {
		var ids []rowID
		for _, f := range nodes {
			from := f.ref()
			if t.Edge == "" && slices.Contains(listOf(f["t"]), t.Type) {
				ids = append(ids, rowID{t.table.Name, from.key})
			}
			for _, to := range f.nested("e") {
				if from.hasKey && to.ref().hasKey {
					row := t.joinRow(from.key, to.ref().key)
					ids = append(ids, row.id())
				}
			}
		}
		return visit(ids)
	})
}

// differences returns the columns in which a node differs from the values of a row. It ignores the columns that values lacks. If accepts is
// not nil, it can accept another target of an edge than the row with the foreign key.
func (t *TableMapping) differences(s *nodeState, values map[string]Value, accepts func(want rowID, is nodeRef) bool) (out []string) {
	for name, v := range s.columns {
		if want, ok := values[name]; ok && !t.column(name).same(v, want) {
			out = append(out, name)
		}
	}
	for i, e := range t.Edges {
		key, isSet := keyIn(values, e.Columns)
		switch to := s.refs[i]; {
		case !hasAll(values, e.Columns), !isSet && to.uid == 0:
		case isSet && (to.hasKey && to.key == key || accepts != nil && accepts(rowID{e.Table, key}, to)):
		default:
			out = append(out, e.Columns...)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func hasAll(values map[string]Value, columns []string) bool {
	return !slices.ContainsFunc(columns, func(name string) bool {
		_, ok := values[name]
		return !ok
	})
}
