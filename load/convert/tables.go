package convert

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"dragg/graph/types"
	"dragg/internal/file"
	"dragg/internal/textfile"
	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// TablesConfig describes the conversion of an export to tables.
type TablesConfig struct {
	// Data is the file with the N-Quads of Dgraph, and Schema its schema text.
	Data, Schema string
	// Dir receives the files, and Format is csv, parquet or graphml.
	Dir, Format string
}

// TableCounts contains the numbers of the written rows. Rest is the number of the statements that the rows lack, or have without facets.
type TableCounts struct{ Nodes, Edges, Rest int64 }

// RestFile is the name of the file with the statements that tables cannot contain.
const RestFile = "rest.rdf"

// tableExport is one conversion to tables.
type tableExport struct {
	TablesConfig
	TableCounts
	defs  map[string]*schema.Predicate
	nodes *exportTable
	edges map[string]*exportTable // by predicate
	bytes int64                   // of the N-Quads
}

// exportTable is the table of the nodes, or one of edges. Its first columns have uids.
type exportTable struct {
	predicate string // "" for the nodes
	columns   []*exportColumn
	positions map[columnKey]int
	names     map[string]bool // in lower case
}

// columnKey identifies the values of a column: those of a predicate in one language, or those of a facet with one type.
type columnKey struct {
	of, lang string
	typ      types.ID
}

type exportColumn struct {
	columnKey
	name   string
	isList bool
	isText bool // whether a timestamp of Parquet would change one of the values
}

// WriteTables writes a table of nodes, and a table of edges for each predicate, with a mapping that loads them. For GraphML, it writes one
// file. Its memory does not depend on the number of the nodes. The files appear in cfg.Dir only when all are complete.
func WriteTables(ctx context.Context, cfg TablesConfig) (_ TableCounts, err error) {
	dir := cfg.Dir
	if cfg.Dir, err = os.MkdirTemp(dir, ".incomplete-"); err != nil { // a load ignores hidden directories
		return TableCounts{}, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(cfg.Dir)) }()
	counts, err := writeTables(ctx, cfg)
	if err != nil {
		return counts, err
	}
	return counts, moveFiles(cfg.Dir, dir)
}

// moveFiles moves all files to another directory. After a failure, that directory has none of them.
func moveFiles(from, to string) error {
	files, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	for i, f := range files {
		if err := os.Rename(filepath.Join(from, f.Name()), filepath.Join(to, f.Name())); err != nil {
			for _, moved := range files[:i] {
				err = errors.Join(err, os.Remove(filepath.Join(to, moved.Name())))
			}
			return err
		}
	}
	return file.Sync(to)
}

func writeTables(ctx context.Context, cfg TablesConfig) (TableCounts, error) {
	e := &tableExport{TablesConfig: cfg, defs: map[string]*schema.Predicate{}, edges: map[string]*exportTable{}}
	e.nodes = newExportTable("", "uid")
	defs, err := schema.Parse(cfg.Schema)
	if err != nil {
		return TableCounts{}, err
	}
	for _, p := range defs.Predicates {
		e.defs[p.Name.Name] = p
	}
	e.defs[schema.TypePredicate] = &schema.Predicate{Type: types.String, List: true}
	e.nodes.column(columnKey{of: schema.TypePredicate, typ: types.String}).isList = true
	if cfg.Format == "graphml" {
		err = e.findColumns(ctx, io.Discard)
		err = cmp.Or(err, WriteFile(filepath.Join(cfg.Dir, "export.graphml"), func(w io.Writer) error { return e.writeGraphML(ctx, w) }))
		return e.TableCounts, err
	}
	if err := WriteFile(filepath.Join(cfg.Dir, RestFile), func(w io.Writer) error { return e.findColumns(ctx, w) }); err != nil {
		return TableCounts{}, err
	}
	if e.Rest == 0 {
		err = os.Remove(filepath.Join(cfg.Dir, RestFile))
	}
	err = cmp.Or(err, e.writeFiles(ctx))
	return e.TableCounts, err
}

func newExportTable(predicate string, uids ...string) *exportTable {
	t := &exportTable{predicate: predicate, positions: map[columnKey]int{}, names: map[string]bool{}}
	for _, name := range uids {
		t.columns, t.names[name] = append(t.columns, &exportColumn{name: name, columnKey: columnKey{typ: types.UID}}), true
	}
	return t
}

// column returns the column for some values, which may be new. Its name differs from the others also for programs that ignore case.
func (t *exportTable) column(key columnKey) *exportColumn {
	if at, ok := t.positions[key]; ok {
		return t.columns[at]
	}
	key.of, key.lang = strings.Clone(key.of), strings.Clone(key.lang)
	name := textfile.ProtectText(strings.TrimSuffix(key.of+"@"+key.lang, "@"))
	for t.names[strings.ToLower(record.Name(name))] {
		name += "_"
	}
	t.names[strings.ToLower(record.Name(name))], t.positions[key] = true, len(t.columns)
	t.columns = append(t.columns, &exportColumn{columnKey: key, name: name})
	return t.columns[len(t.columns)-1]
}

// eachQuad calls fn with each statement of a file of N-Quads, and its line. The line is valid only during the call.
func eachQuad(ctx context.Context, file io.Reader, fn func(q *nquad.Quad, line []byte) error) error {
	in, err := textfile.NewReader(file, "utf-8")
	for err == nil && ctx.Err() == nil {
		var line []byte
		if line, err = in.ReadBytes('\n'); err != nil {
			break
		}
		l, ok, invalid := nquad.ReadFileLine(string(line[:len(line)-1]))
		if invalid != nil {
			return invalid
		} else if ok {
			err = fn(&l.Quad, line)
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return cmp.Or(err, ctx.Err())
}

func (e *tableExport) eachQuad(ctx context.Context, fn func(q *nquad.Quad, line []byte) error) error {
	file, err := os.Open(e.Data)
	if err != nil {
		return err
	}
	return errors.Join(eachQuad(ctx, file, fn), file.Close())
}

// maxCellLines is the maximum number of line breaks in a cell of CSV. A load counts the memory of each line towards the size of its row.
const maxCellLines = 1 << 20

// fitsText reports whether a cell can have a text. An empty cell is no value, and only Parquet has all control characters.
func (e *tableExport) fitsText(text string) bool {
	isControl := func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' || r == 0xfffe || r == 0xffff }
	if e.Format == "csv" && strings.Count(text, "\n") > maxCellLines {
		return false
	}
	return text != "" && (e.Format == "parquet" || !strings.ContainsFunc(strings.ReplaceAll(text, "\r\n", ""), isControl))
}

// fits reports whether a table can have a statement, apart from the facets of a value.
func (e *tableExport) fits(q *nquad.Quad) bool {
	switch isName := func(name string) bool { return record.Name(name) == name }; {
	case q.Predicate == schema.TypePredicate:
		return isName(q.Value.Text()) && !schema.IsReserved(q.Value.Text())
	case !isName(q.Predicate) || e.defs[q.Predicate] == nil:
		return false
	case q.HasValue():
		typ, isNaN := e.defs[q.Predicate].Type, q.Value.Type() == types.Float && math.IsNaN(q.Value.Float())
		if typ == types.Any { // each type of values has a column of its own
			return nquad.IsPlainFacet(q.Value) && e.fitsText(q.Value.Text())
		}
		return typ != types.Password && !isNaN && e.fitsText(q.Value.Text())
	case e.Format == "graphml" && schema.IsStandIn(q.Facets): // GraphML has no rest.rdf, and would lack the pair
		return true
	default:
		for _, f := range q.Facets {
			if !isName(f.Key) || !nquad.IsPlainFacet(f.Value) || !e.fitsText(f.Value.Text()) {
				return false
			}
		}
		return true
	}
}

func (e *tableExport) keyOf(q *nquad.Quad) columnKey {
	if e.defs[q.Predicate].Type == types.Any {
		return columnKey{q.Predicate, q.Lang, q.Value.Type()}
	}
	return columnKey{q.Predicate, q.Lang, cmp.Or(e.defs[q.Predicate].Type, types.String)}
}

// findColumns finds the tables and their columns, and writes the other statements to rest.
func (e *tableExport) findColumns(ctx context.Context, rest io.Writer) error {
	w := bufio.NewWriter(rest)
	err := e.eachQuad(ctx, func(q *nquad.Quad, line []byte) error {
		e.bytes += int64(len(line))
		fits := e.fits(q)
		if !fits || q.HasValue() && len(q.Facets) > 0 {
			e.Rest++
			_, _ = w.Write(line) // Flush returns the error
		}
		switch {
		case !fits:
		case q.HasValue():
			c := e.nodes.column(e.keyOf(q))
			c.isList = e.defs[q.Predicate].List
			c.observe(q.Value)
		default:
			if e.edges[q.Predicate] == nil {
				name := strings.Clone(q.Predicate)
				e.edges[name] = newExportTable(name, "source", "target")
			}
			for _, f := range q.Facets {
				e.edges[q.Predicate].column(columnKey{of: f.Key, typ: f.Value.Type()}).observe(f.Value)
			}
		}
		return nil
	})
	return errors.Join(err, w.Flush())
}

func (c *exportColumn) observe(v types.Value) {
	if c.typ == types.DateTime {
		t, err := time.Parse(time.RFC3339Nano, v.Text())
		_, offset := t.Zone()
		c.isText = c.isText || err != nil || offset != 0 || t.Nanosecond()%1000 != 0
	}
}

// rowFunc receives the values of each column of a row.
type rowFunc func(t *exportTable, cells [][]string) error

// partBytes is the size of the N-Quads that are joined to rows in memory, as long as maxParts is enough.
const (
	partBytes = 16 << 20
	maxParts  = 800
)

// eachNode calls fn with the row of each graph node. The N-Quads are in the order of their predicates, so it first divides them by uid.
func (e *tableExport) eachNode(ctx context.Context, fn rowFunc) (err error) {
	files, writers := make([]*os.File, 0, min(1+e.bytes/partBytes, maxParts)), []*bufio.Writer{}
	defer func() {
		for _, f := range files {
			err = errors.Join(err, f.Close(), os.Remove(f.Name()))
		}
	}()
	for range cap(files) {
		f, err := os.CreateTemp(filepath.Dir(e.Data), "part-")
		if err != nil {
			return err
		}
		files, writers = append(files, f), append(writers, bufio.NewWriter(f))
	}
	partOf := func(n nquad.Node) *bufio.Writer {
		uid, _ := record.UID(n)
		return writers[uid%uint64(len(writers))]
	}
	err = e.eachQuad(ctx, func(q *nquad.Quad, line []byte) error {
		if q.HasValue() {
			_, err := partOf(q.Subject).Write(line)
			return err
		}
		if schema.IsCompanion(q.Predicate) { // its object is a relationship
			q.Object = q.Subject
		}
		for _, n := range []nquad.Node{q.Subject, q.Object} {
			fmt.Fprintf(partOf(n), "<%s> <_> _:exists .\n", n.Name)
		}
		return nil
	})
	for i := 0; i < len(files) && err == nil; i++ {
		if err = writers[i].Flush(); err == nil {
			err = e.joinPart(ctx, io.NewSectionReader(files[i], 0, 1<<62), fn)
		}
	}
	return err
}

func (e *tableExport) joinPart(ctx context.Context, part io.Reader, fn rowFunc) error {
	type value struct {
		column int
		text   string
	}
	nodes := map[uint64][]value{}
	err := eachQuad(ctx, part, func(q *nquad.Quad, _ []byte) error {
		uid, _ := record.UID(q.Subject)
		values := nodes[uid]
		if q.HasValue() && e.fits(q) {
			values = append(values, value{e.nodes.positions[e.keyOf(q)], q.Value.Text()})
		}
		nodes[uid] = values
		return nil
	})
	cells := make([][]string, len(e.nodes.columns))
	for _, uid := range slices.Sorted(maps.Keys(nodes)) {
		if err != nil {
			break
		}
		clear(cells)
		cells[0] = []string{fmt.Sprintf("%#x", uid)}
		for _, v := range nodes[uid] {
			cells[v.column] = append(cells[v.column], v.text)
		}
		e.Nodes++
		err = fn(e.nodes, cells)
	}
	return err
}

// eachEdge calls fn with the row of each edge. The edges of a predicate are consecutive.
func (e *tableExport) eachEdge(ctx context.Context, fn rowFunc) error {
	return e.eachQuad(ctx, func(q *nquad.Quad, _ []byte) error {
		if q.HasValue() || !e.fits(q) {
			return nil
		}
		t := e.edges[q.Predicate]
		cells := make([][]string, len(t.columns))
		cells[0], cells[1] = []string{q.Subject.Name}, []string{q.Object.Name}
		for _, f := range q.Facets {
			cells[t.positions[columnKey{of: f.Key, typ: f.Value.Type()}]] = []string{f.Value.Text()}
		}
		e.Edges++
		return fn(t, cells)
	})
}

var notInFileName = regexp.MustCompile(`[^A-Za-z0-9_]+`)

// writeFiles writes a file for each table, and the mapping.
func (e *tableExport) writeFiles(ctx context.Context) error {
	nodesFile, taken := "nodes."+e.Format, map[string]bool{}
	mapping := Mapping{nodesFile: e.describe(e.nodes, nodesFile)}
	open, err := createTableFile(filepath.Join(e.Dir, nodesFile), e.nodes)
	if err != nil {
		return err
	}
	write := func(t *exportTable, cells [][]string) (err error) {
		if t != open.table {
			name := notInFileName.ReplaceAllString(t.predicate, "_")
			for name = name[max(0, len(name)-100):]; taken[strings.ToLower(name)]; {
				name += "_"
			}
			taken[strings.ToLower(name)], name = true, "edges-"+name+"."+e.Format
			next, err := createTableFile(filepath.Join(e.Dir, name), t)
			if err != nil {
				return err
			}
			mapping[name] = e.describe(t, nodesFile)
			if err, open = open.close(), next; err != nil {
				return err
			}
		}
		return open.write(cells)
	}
	if err = e.eachNode(ctx, write); err == nil {
		err = e.eachEdge(ctx, write)
	}
	if err := errors.Join(err, open.close()); err != nil {
		return err
	}
	return WriteFile(filepath.Join(e.Dir, datafile.ExportMapping), func(w io.Writer) error {
		text, err := mapping.YAML()
		if err == nil {
			_, err = io.WriteString(w, text)
		}
		return err
	})
}

// describe returns the mapping of a table.
func (e *tableExport) describe(t *exportTable, nodesFile string) *Table {
	out := &Table{IsExport: true, Key: "uid", Columns: map[string]Column{"uid": {Omit: true}}}
	if t.predicate != "" {
		out = &Table{IsExport: true, Edge: t.predicate, Columns: map[string]Column{}}
		out.From, out.To = &Endpoint{Column: "source", File: nodesFile}, &Endpoint{Column: "target", File: nodesFile}
	}
	if e.Format == "csv" {
		out.Separator, out.Quotes, out.Encoding, out.Header = ",", "double", "utf-8", 1
	}
	for _, c := range t.columns {
		d := Column{Predicate: c.of, Type: c.typ.String(), Lang: c.lang}
		if c.isList {
			d.List = "json"
		}
		if c.typ != types.UID {
			out.Columns[c.name] = d
		}
	}
	return out
}
