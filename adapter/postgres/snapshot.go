package postgres

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"dragg/adapter"
)

// Snapshot reads a database once, as of one moment. It needs no replication and writes nothing. So it also describes the tables without
// a primary key, generated columns, and foreign keys that refer to other unique columns.
type Snapshot struct {
	// Tables describes the tables. The key of a table without a primary key is none of its columns.
	Tables []adapter.Table

	conn    *pgx.Conn
	catalog catalog
	keys    map[string][]foreignKey // by table, in the order of its references
}

// SnapshotRow is a row of a Snapshot.
type SnapshotRow struct {
	// Key identifies the row in its table.
	Key string
	// Targets contains, for each reference of the table, the Key of the row that it refers to, or "" if a column is null.
	Targets []string
	// Values contains the columns that are not null.
	Values map[string]adapter.Value
	// Omitted contains the name of a column for each of its values that the graph cannot store, such as the date infinity.
	Omitted []string
}

// OpenSnapshot begins to read the database at a URL. The caller must call Close.
func OpenSnapshot(ctx context.Context, url string) (*Snapshot, error) {
	conn, err := New(url, "").connect(ctx, "0")
	if err != nil {
		return nil, err
	}
	s := &Snapshot{conn: conn, keys: map[string][]foreignKey{}}
	if err := s.describe(ctx); err != nil {
		_ = s.Close(ctx) // nothing was written
		return nil, fmt.Errorf("reading the definitions of the tables: %w", err)
	}
	return s, nil
}

func (s *Snapshot) describe(ctx context.Context) (err error) {
	if _, err := s.conn.Exec(ctx, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"); err != nil {
		return err
	}
	if s.catalog, err = readCatalog(ctx, s.conn, true); err != nil {
		return err
	}
	s.Tables = s.catalog.list()
	for i := range s.Tables {
		if len(s.Tables[i].Key) == 0 {
			s.Tables[i].Key = []string{"tableoid", "ctid"} // ctid alone is not unique among partitions
		}
	}
	return eachForeignKey(ctx, s.conn, s.Tables, func(k foreignKey) {
		k.from.References = append(k.from.References, k.reference())
		s.keys[k.from.Name] = append(s.keys[k.from.Name], k)
	})
}

// Rows calls fn with each row of one of the Tables.
func (s *Snapshot) Rows(ctx context.Context, t *adapter.Table, fn func(*SnapshotRow) error) error {
	selected := s.selection(t)
	rows, err := s.conn.Query(ctx, fmt.Sprintf("SELECT %s FROM %s t", strings.Join(selected, ", "), s.source(t)))
	if err != nil {
		return err
	}
	texts, into := make([]*string, len(selected)), make([]any, len(selected))
	for i := range texts {
		into[i] = &texts[i]
	}
	_, err = pgx.ForEachRow(rows, into, func() error { return fn(rowOf(t, texts)) })
	return err
}

// source returns the SQL for the rows of a table, without those of the tables that inherit from it.
func (s *Snapshot) source(t *adapter.Table) string {
	if s.catalog[t.Name].isPartitioned {
		return s.catalog[t.Name].quoted
	}
	return "ONLY " + s.catalog[t.Name].quoted
}

// selection returns SQL expressions for the key of a row, for the keys of the rows that it refers to, and for its columns.
func (s *Snapshot) selection(t *adapter.Table) []string {
	list := []string{keyExpression("t", t.Key)}
	for _, k := range s.keys[t.Name] {
		if k.isToPrimary() && !hasNumeric(k.to) {
			list = append(list, keyExpression("t", k.reference().Columns))
			continue
		}
		var same []string
		for i, c := range k.columns {
			same = append(same, pgx.Identifier{"f", k.targets[i]}.Sanitize()+" = "+pgx.Identifier{"t", c}.Sanitize())
		}
		list = append(list,
			fmt.Sprintf("(SELECT %s FROM %s f WHERE %s)", keyExpression("f", k.to.Key), s.source(k.to), strings.Join(same, " AND ")))
	}
	for _, c := range t.Columns {
		list = append(list, pgx.Identifier{"t", c.Name}.Sanitize()+"::text")
	}
	return list
}

// hasNumeric reports whether equal keys of a table can have different texts, as 1 and 1.0 have.
func hasNumeric(t *adapter.Table) bool {
	return slices.ContainsFunc(t.Columns, func(c adapter.Column) bool {
		return strings.HasSuffix(c.Type, "float") && slices.Contains(t.Key, c.Name)
	})
}

// keyExpression returns an SQL expression for the values of some columns as one text that is not empty. It is null if a value is null.
func keyExpression(table string, columns []string) string {
	var texts, isNull []string
	for _, c := range columns {
		name := pgx.Identifier{table, c}.Sanitize()
		texts, isNull = append(texts, name+"::text"), append(isNull, name+" IS NULL")
	}
	return fmt.Sprintf("CASE WHEN NOT (%s) THEN btrim(ARRAY[%s]::text, '{}') END", strings.Join(isNull, " OR "), strings.Join(texts, ", "))
}

// rowOf returns the row for the results of selection.
func rowOf(t *adapter.Table, texts []*string) *SnapshotRow {
	r := &SnapshotRow{Key: *texts[0], Targets: make([]string, len(t.References)), Values: map[string]adapter.Value{}}
	for i := range r.Targets {
		if key := texts[1+i]; key != nil {
			r.Targets[i] = *key
		}
	}
	for i, c := range t.Columns {
		text := texts[1+len(r.Targets)+i]
		if text == nil {
			continue
		}
		isOmitted := func(text string) bool {
			if (c.Type == "datetime" || c.Type == "string") && c.Check(text) != nil {
				r.Omitted = append(r.Omitted, c.Name)
				return true
			}
			return false
		}
		if v := valueOf(&c, "", *text); c.List {
			r.Values[c.Name] = adapter.Value{List: slices.DeleteFunc(v.List, isOmitted)}
		} else if !isOmitted(v.Text) {
			r.Values[c.Name] = v
		}
	}
	return r
}

// Close ends the snapshot.
func (s *Snapshot) Close(ctx context.Context) error { return s.conn.Close(context.WithoutCancel(ctx)) }
