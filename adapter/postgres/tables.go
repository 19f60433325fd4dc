package postgres

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"dragg/adapter"
)

// tablesQuery returns the columns of all tables, with the position in the primary key or 0. If $1 is true, nothing is written back. The
// result then includes generated columns, numbers of up to 15 digits are floats, and an array of boxes is one text.
const tablesQuery = `
	SELECT CASE n.nspname WHEN 'public' THEN c.relname::text ELSE n.nspname || '.' || c.relname END, a.attname::text,
		CASE WHEN $1 AND t.typname = 'numeric' AND (a.atttypmod - 4) >> 16 BETWEEN 1 AND 15 THEN 'float8'
		ELSE coalesce(e.typname, t.typname)::text END,
		e.typname IS NOT NULL, coalesce(array_position(k.conkey::int[], a.attnum::int), 0)
	FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
	JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped AND ($1 OR a.attgenerated = '')
	JOIN pg_type t ON t.oid = a.atttypid LEFT JOIN pg_type e ON t.typcategory = 'A' AND e.oid = t.typelem
		AND (NOT $1 OR e.typdelim = ',')
	LEFT JOIN pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
	WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND n.nspname NOT IN ('pg_catalog', 'information_schema')
		AND c.relname <> '` + stateTable + `'
	ORDER BY 1, a.attnum`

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
	conn, err := d.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // nothing was written
	tables, err := readTables(ctx, conn, false)
	if err != nil {
		return nil, err
	}
	err = eachForeignKey(ctx, conn, tables, func(k foreignKey) {
		if k.isToPrimary() {
			k.from.References = append(k.from.References, k.reference())
		}
	})
	d.tables = tables
	return tables, err
}

// readTables returns the tables without their references.
func readTables(ctx context.Context, conn *pgx.Conn, isReadOnly bool) ([]adapter.Table, error) {
	rows, err := conn.Query(ctx, tablesQuery, isReadOnly)
	if err != nil {
		return nil, err
	}
	var out []adapter.Table
	keys := map[string]map[int]string{}
	var table, column, typ string
	var isList bool
	var position int
	if _, err := pgx.ForEachRow(rows, []any{&table, &column, &typ, &isList, &position}, func() error {
		if len(out) == 0 || out[len(out)-1].Name != table {
			out = append(out, adapter.Table{Name: table})
			keys[table] = map[int]string{}
		}
		t := &out[len(out)-1]
		t.Columns = append(t.Columns, adapter.Column{Name: column, Type: typeOf(typ), List: isList})
		if position > 0 {
			keys[table][position] = column
		}
		return nil
	}); err != nil {
		return nil, err
	}
	for i := range out {
		for n := 1; keys[out[i].Name][n] != ""; n++ {
			out[i].Key = append(out[i].Key, keys[out[i].Name][n])
		}
	}
	return out, nil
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
