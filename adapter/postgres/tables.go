package postgres

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"dragg/adapter"
)

// table is a table with the details that statements need.
type table struct {
	adapter.Table
	quoted        string // name in SQL, with the schema
	oid           uint32
	parent        uint32 // the table from which it inherits, or 0
	isPartitioned bool
	hasUpsert     bool     // it permits ON CONFLICT, which then sees all its rows
	details       []column // in the order of Columns
}

type column struct {
	base       string // name of the type, or of that of its elements, without domains
	isRequired bool   // it is NOT NULL, and has no default
	isIdentity bool   // it is GENERATED ALWAYS AS IDENTITY
	isExact    bool   // equal values have the same text
}

// catalog contains the tables, by name.
type catalog map[string]*table

// tablesQuery returns all tables.
const tablesQuery = `
	SELECT c.oid, n.nspname::text, c.relname::text, c.relkind = 'p',
		coalesce((SELECT inhparent FROM pg_inherits WHERE inhrelid = c.oid AND inhseqno = 1), 0),
		NOT c.relhasrules AND NOT (c.relkind = 'r' AND c.relhassubclass) AND NOT coalesce(k.condeferrable, false),
		EXISTS (WITH RECURSIVE tree (oid) AS (SELECT c.oid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = tree.oid)
			SELECT FROM tree JOIN pg_class m USING (oid) WHERE m.relpersistence = 'u' AND m.relkind = 'r' OR m.relkind = 'f'),
		ARRAY(SELECT attname::text FROM unnest(k.conkey) WITH ORDINALITY u(num, i)
			JOIN pg_attribute ON attrelid = c.oid AND attnum = num ORDER BY i)
	FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace LEFT JOIN pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
	WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relpersistence <> 't'
		AND n.nspname NOT IN ('pg_catalog', 'information_schema') AND c.relname <> '` + stateTable + `'`

// columnsQuery returns the columns of some tables. It replaces domains by their types. An array of boxes has another delimiter, and counts
// as text.
const columnsQuery = `
	WITH RECURSIVE plain (oid, base, typmod) AS (
		SELECT oid, oid, -1 FROM pg_type WHERE typtype <> 'd'
		UNION ALL SELECT d.oid, p.base, greatest(d.typtypmod, p.typmod) FROM pg_type d JOIN plain p ON d.typbasetype = p.oid)
	SELECT a.attrelid, a.attname::text, coalesce(e.typname, t.typname)::text, e.typname IS NOT NULL, a.attndims,
		greatest(a.atttypmod, p.typmod, ep.typmod), a.attgenerated::text, a.attnotnull AND NOT a.atthasdef, a.attidentity = 'a',
		coalesce(o.collisdeterministic, true)
	FROM pg_attribute a JOIN plain p ON p.oid = a.atttypid JOIN pg_type t ON t.oid = p.base
	LEFT JOIN plain ep ON t.typinput = 'array_in'::regproc AND ep.oid = t.typelem
	LEFT JOIN pg_type e ON e.oid = ep.base AND e.typdelim = ',' LEFT JOIN pg_collation o ON o.oid = a.attcollation
	WHERE a.attrelid = ANY($1) AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attrelid, a.attnum`

// referencesQuery returns the columns of all foreign keys, and the columns to which they refer.
const referencesQuery = `
	SELECT CASE n.nspname WHEN 'public' THEN c.relname::text ELSE n.nspname || '.' || c.relname END,
		CASE fn.nspname WHEN 'public' THEN f.relname::text ELSE fn.nspname || '.' || f.relname END,
		ARRAY(SELECT attname::text FROM unnest(k.conkey) WITH ORDINALITY u(num, i)
			JOIN pg_attribute ON attrelid = k.conrelid AND attnum = num ORDER BY i),
		ARRAY(SELECT attname::text FROM unnest(k.confkey) WITH ORDINALITY u(num, i)
			JOIN pg_attribute ON attrelid = k.confrelid AND attnum = num ORDER BY i)
	FROM pg_constraint k JOIN pg_class c ON c.oid = k.conrelid JOIN pg_namespace n ON n.oid = c.relnamespace
	JOIN pg_class f ON f.oid = k.confrelid JOIN pg_namespace fn ON fn.oid = f.relnamespace
	WHERE k.contype = 'f' AND k.conparentid = 0 ORDER BY 1, k.conname`

// Tables implements adapter.Database. It omits foreign keys that do not refer to a primary key.
func (d *Database) Tables(ctx context.Context) ([]adapter.Table, error) {
	conn, err := d.connect(ctx, "0")
	if err != nil {
		return nil, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // nothing was written
	found, err := readCatalog(ctx, conn, false)
	if err != nil {
		return nil, err
	}
	tables := found.list()
	err = eachForeignKey(ctx, conn, tables, func(k foreignKey) {
		if k.isToPrimary() {
			k.from.References = append(k.from.References, k.reference())
		}
	})
	d.mu.Lock()
	defer d.mu.Unlock()
	d.catalog = found
	return tables, err
}

// nameOf returns the name of a table in a mapping.
func nameOf(schema, table string) string {
	if schema == "public" {
		return table
	}
	return schema + "." + table
}

// majorVersion returns the major version of a server.
func majorVersion(conn *pgx.Conn) (major int) {
	_, _ = fmt.Sscanf(conn.PgConn().ParameterStatus("server_version"), "%d", &major) // every server reports it
	return major
}

// readCatalog returns the tables without their references. If isReadOnly is set, nothing is written back, and numbers of up to 15 digits
// are floats.
func readCatalog(ctx context.Context, conn *pgx.Conn, isReadOnly bool) (catalog, error) {
	out, byOID := catalog{}, map[uint32]*table{}
	var t table
	var schema string
	var isUnlogged bool
	rows, _ := conn.Query(ctx, tablesQuery) // ForEachRow returns the error
	into := []any{&t.oid, &schema, &t.Name, &t.isPartitioned, &t.parent, &t.hasUpsert, &isUnlogged, &t.Key}
	if _, err := pgx.ForEachRow(rows, into, func() error {
		is := t
		is.Name, is.quoted, is.Key = nameOf(schema, t.Name), pgx.Identifier{schema, t.Name}.Sanitize(), slices.Clone(t.Key)
		if isUnlogged && !isReadOnly && len(is.Key) > 0 {
			is.Unsupported = "the server does not log its changes, or those of a part of it; use ALTER TABLE … SET LOGGED"
		}
		out[is.Name], byOID[is.oid] = &is, &is
		return nil
	}); err != nil {
		return nil, err
	}
	var oid uint32
	var c adapter.Column
	var detail column
	var dimensions, typmod int
	var generated string
	rows, _ = conn.Query(ctx, columnsQuery, slices.Collect(maps.Keys(byOID)))
	_, err := pgx.ForEachRow(rows, []any{
		&oid, &c.Name, &detail.base, &c.List, &dimensions, &typmod, &generated, &detail.isRequired, &detail.isIdentity, &detail.isExact,
	}, func() error {
		t, digits := byOID[oid], 0
		if detail.base == "numeric" && typmod >= 4 {
			digits = (typmod - 4) >> 16
		}
		if c.Type = typeOf(detail.base); isReadOnly && !c.List && digits >= 1 && digits <= 15 {
			c.Type = "float"
		}
		c.Generated, c.Unlogged = generated != "", generated == "v" || generated != "" && majorVersion(conn) < 18
		c.PreferText = !isReadOnly && (c.List && dimensions > 1 || digits > 59)
		detail.isExact = detail.isExact && !c.List && (c.Type == "int" || detail.base == "text" || detail.base == "varchar")
		t.Columns, t.details = append(t.Columns, c), append(t.details, detail)
		if c.Generated && slices.Contains(t.Key, c.Name) && c.Unlogged && !isReadOnly {
			t.Unsupported = "the server does not send the generated column " + c.Name + " of its key"
		}
		return nil
	})
	for _, t := range out {
		if parent := byOID[t.parent]; parent != nil {
			t.Notes = append(t.Notes, fmt.Sprintf("Unless it is mapped itself, its rows count as rows of table %s.", parent.Name))
		}
	}
	return out, err
}

// list returns the tables in the order of their names.
func (c catalog) list() (out []adapter.Table) {
	for _, name := range slices.Sorted(maps.Keys(c)) {
		out = append(out, c[name].Table)
	}
	return out
}

// family returns a table and those that inherit from it, directly or not.
func (c catalog) family(t *table) []*table {
	out := []*table{t}
	if t.hasUpsert { // it has no children
		return out
	}
	for _, other := range c {
		if other.parent == t.oid {
			out = append(out, c.family(other)...)
		}
	}
	return out
}

// owners returns, by name, the mapped table to which the rows of a table belong: itself, or the nearest one from which it inherits.
func (c catalog) owners(mapped []string) map[string]*table {
	out, size := map[string]*table{}, map[string]int{}
	for _, name := range mapped {
		if c[name] == nil {
			continue
		}
		family := c.family(c[name])
		for _, t := range family {
			if n, ok := size[t.Name]; !ok || len(family) < n {
				out[t.Name], size[t.Name] = c[name], len(family)
			}
		}
	}
	return out
}

// filter returns the SQL condition that excludes the rows of the mapped tables that inherit from a table.
func (c catalog) filter(t *table, mapped []string) string {
	var others []string
	for _, member := range c.family(t)[1:] {
		if slices.Contains(mapped, member.Name) {
			for _, other := range c.family(member) {
				others = append(others, fmt.Sprint(other.oid))
			}
		}
	}
	if len(others) == 0 {
		return "true"
	}
	return "tableoid NOT IN (" + strings.Join(others, ", ") + ")"
}

// index returns the index of a column, or -1.
func (t *table) index(column string) int {
	return slices.IndexFunc(t.Columns, func(c adapter.Column) bool { return c.Name == column })
}

// versionsQuery returns for each table a text with the files of its parts, its key, the labels of its enums, and its columns. A new column
// extends the text.
const versionsQuery = `
	SELECT name, (WITH RECURSIVE tree (oid) AS (SELECT c.oid UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = tree.oid)
			SELECT left(encode(sha256(convert_to(string_agg(oid || ':' || m.relfilenode, ',' ORDER BY oid) || c.relhasrules
				|| coalesce((SELECT conkey::text FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p'), '')
				|| coalesce((SELECT string_agg(enumlabel, ',' ORDER BY e.oid, attnum) FROM pg_enum e JOIN pg_attribute ON atttypid = enumtypid
					WHERE attrelid = c.oid), ''), 'UTF8')), 'hex'), 12) FROM tree JOIN pg_class m USING (oid))
		|| (SELECT string_agg(left(encode(sha256(convert_to(attname || ':' || atttypid, 'UTF8')), 'hex'), 6), '' ORDER BY attnum)
			FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0)
	FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace,
		LATERAL (SELECT CASE n.nspname WHEN 'public' THEN c.relname::text ELSE n.nspname || '.' || c.relname END) AS full_name (name)
	WHERE c.relkind IN ('r', 'p') AND name = ANY($1)`

// Versions implements adapter.Versioner. A version changes if a table is rewritten, loses a column, or gains or loses a partition.
func (d *Database) Versions(ctx context.Context, tables []string) (map[string]string, error) {
	out := map[string]string{}
	return out, d.withConn(ctx, func(conn *pgx.Conn) error {
		var name, version string
		rows, _ := conn.Query(ctx, versionsQuery, tables) // ForEachRow returns the error
		_, err := pgx.ForEachRow(rows, []any{&name, &version}, func() error {
			out[name] = version
			return nil
		})
		return err
	})
}

// foreignKey is a constraint by which columns of one table refer to unique columns of another.
type foreignKey struct {
	from, to         *adapter.Table
	columns, targets []string
}

// eachForeignKey calls fn with the foreign keys between the tables. If one refers to a partition, its columns remain plain values.
func eachForeignKey(ctx context.Context, conn *pgx.Conn, tables []adapter.Table, fn func(foreignKey)) error {
	rows, err := conn.Query(ctx, referencesQuery)
	if err != nil {
		return err
	}
	byName := map[string]*adapter.Table{}
	for i := range tables {
		byName[tables[i].Name] = &tables[i]
	}
	var from, to string
	var columns, targets []string
	_, err = pgx.ForEachRow(rows, []any{&from, &to, &columns, &targets}, func() error {
		if byName[from] != nil && byName[to] != nil {
			fn(foreignKey{byName[from], byName[to], slices.Clone(columns), slices.Clone(targets)})
		}
		return nil
	})
	return err
}

func (k foreignKey) isToPrimary() bool {
	return slices.Equal(slices.Sorted(slices.Values(k.targets)), slices.Sorted(slices.Values(k.to.Key)))
}

// reference returns the columns in the order of the primary key, if they refer to it.
func (k foreignKey) reference() adapter.Reference {
	r := adapter.Reference{Columns: slices.Clone(k.columns), Table: k.to.Name}
	if k.isToPrimary() {
		for i, c := range k.to.Key {
			r.Columns[i] = k.columns[slices.Index(k.targets, c)]
		}
	}
	return r
}

// typeOf returns the type in the graph for the values of a column.
func typeOf(name string) string {
	switch name {
	case "int2", "int4", "int8":
		return "int"
	case "float4", "float8":
		return "float"
	case "numeric":
		return "bigfloat"
	case "bool":
		return "bool"
	case "timestamp", "timestamptz", "date":
		return "datetime"
	}
	return "string"
}
