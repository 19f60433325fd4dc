package mysql

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/adapter"
)

// catalog contains the definitions of the tables of the database, and of the databases whose foreign keys can change its rows. It is
// immutable.
type catalog struct {
	database    string
	ignoresCase bool
	tables      map[tableID]*table
	foreignKeys []*foreignKey
}

type tableID struct{ schema, name string }

func compareIDs(a, b tableID) int {
	return cmp.Or(cmp.Compare(a.schema, b.schema), cmp.Compare(a.name, b.name))
}

func (id tableID) String() string { return quote(id.schema) + "." + quote(id.name) }

// table is a table with the details that the binary log and the statements need.
type table struct {
	adapter.Table
	columns         []*column // in the order of the binary log, which may have hidden columns after them
	key             []*column
	isTransactional bool
	isVersioned     bool // the table also contains the former versions of its rows
	hasPrefixKey    bool // the primary key covers only the beginning of a column
}

type foreignKey struct {
	child, parent      tableID
	columns, targets   []string
	onDelete, onUpdate adapter.Action
	isReference        bool // it is one of the References of the child
}

// id returns the identity of a table of the database.
func (c *catalog) id(name string) tableID { return tableID{c.database, name} }

// isSame reports whether the server regards two names as the same table.
func (c *catalog) isSame(a, b tableID) bool {
	return a == b || c.ignoresCase && strings.EqualFold(a.schema, b.schema) && strings.EqualFold(a.name, b.name)
}

func (t *table) column(name string) *column {
	for _, c := range t.columns {
		if strings.EqualFold(c.Name, name) {
			return c
		}
	}
	return nil
}

// readCatalog reads the present definitions, and stores them as the newest.
func (d *Database) readCatalog(s *session) (*catalog, error) {
	c := &catalog{database: s.database, ignoresCase: s.ignoresCase, tables: map[tableID]*table{}}
	schemas := []string{s.database}
	for i := 0; i < len(schemas); i++ {
		if err := c.read(s, schemas[i], d.charsets); err != nil {
			return nil, fmt.Errorf("reading the tables of %s: %w", schemas[i], err)
		}
		for _, k := range c.foreignKeys {
			if k.hasAction() && !slices.Contains(schemas, k.parent.schema) {
				schemas = append(schemas, k.parent.schema)
			}
		}
	}
	for _, k := range c.foreignKeys {
		c.addReference(k)
	}
	for _, t := range c.tables {
		t.complete()
	}
	d.catalog.Store(c)
	return c, nil
}

// read adds the tables of a database. It joins no tables of information_schema, because MariaDB would then open those of all databases.
func (c *catalog) read(s *session, schema string, sets *charsets) error {
	where := " WHERE table_schema = " + quoteText(schema)
	rows, err := s.rows("SELECT table_name, table_type, engine FROM information_schema.tables" + where +
		" AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')")
	if err != nil {
		return err
	}
	for _, v := range rows {
		c.tables[tableID{schema, v[0]}] = newTable(v[0], v[1] == "SYSTEM VERSIONED", v[2])
	}
	if rows, err = s.rows(`SELECT table_name, column_name, data_type, column_type, extra, character_set_name, column_default,
		generation_expression FROM information_schema.columns` + where + " ORDER BY ordinal_position"); err != nil {
		return err
	}
	for _, v := range rows {
		t := c.tables[tableID{schema, v[0]}]
		if t == nil {
			continue
		}
		one := newColumn(v[1], v[2], v[3], v[4])
		one.setDefault(v[6], v[4], s.isMariaDB)
		one.isRowEnd = t.isVersioned && v[7] == "ROW END"
		if one.charset, err = sets.get(s, v[5]); err != nil {
			return err
		}
		t.columns = append(t.columns, one)
	}
	if rows, err = s.rows("SELECT table_name, column_name, collation, sub_part FROM information_schema.statistics" + where +
		" AND index_name = 'PRIMARY' ORDER BY seq_in_index"); err != nil {
		return err
	}
	for _, v := range rows {
		if t := c.tables[tableID{schema, v[0]}]; t != nil {
			if key := t.column(v[1]); key != nil && !key.isRowEnd {
				key.isDescending, t.hasPrefixKey = v[2] == "D", t.hasPrefixKey || v[3] != ""
				t.key, t.Key = append(t.key, key), append(t.Key, key.Name)
			}
		}
	}
	return c.readForeignKeys(s, schema)
}

func newTable(name string, isVersioned bool, engine string) *table {
	t := &table{Table: adapter.Table{Name: name}, isVersioned: isVersioned}
	switch strings.ToUpper(engine) {
	case "INNODB", "ROCKSDB":
		t.isTransactional = true
	case "FEDERATED", "MRG_MYISAM", "BLACKHOLE", "CONNECT", "SPIDER":
		t.Unsupported = "the binary log does not show its rows, because it has the engine " + engine + "; map the tables that store them"
	default:
		t.NoTransactions = true
		t.Notes = append(t.Notes, "The engine "+engine+" has no transactions: writes of the graph become visible row by row, and a new "+
			"node without a key locks the table for a moment.")
	}
	if isVersioned {
		t.Notes = append(t.Notes, "The graph has only the present version of each row.")
	}
	return t
}

func (c *catalog) readForeignKeys(s *session, schema string) error {
	rules, err := s.rows(`SELECT table_name, constraint_name, delete_rule, update_rule FROM information_schema.referential_constraints
		WHERE constraint_schema = ` + quoteText(schema))
	if err != nil {
		return err
	}
	rows, err := s.rows(`SELECT table_name, constraint_name, column_name, referenced_table_schema, referenced_table_name,
		referenced_column_name FROM information_schema.key_column_usage WHERE table_schema = ` + quoteText(schema) +
		" AND referenced_table_name IS NOT NULL ORDER BY ordinal_position")
	if err != nil {
		return err
	}
	keys := map[tableID]*foreignKey{} // by table and constraint
	for _, v := range rows {
		k := keys[tableID{v[0], v[1]}]
		if k == nil { // MariaDB hides the rules from a user who can only read, so assume the strongest ones
			k = &foreignKey{child: tableID{schema, v[0]}, parent: tableID{v[3], v[4]}, onDelete: adapter.Cascade, onUpdate: adapter.Cascade}
			keys[tableID{v[0], v[1]}] = k
		}
		k.columns, k.targets = append(k.columns, v[2]), append(k.targets, v[5])
	}
	actions := map[string]adapter.Action{"CASCADE": adapter.Cascade, "SET NULL": adapter.SetNull, "SET DEFAULT": adapter.SetNull}
	for _, v := range rules {
		if k := keys[tableID{v[0], v[1]}]; k != nil {
			k.onDelete, k.onUpdate = actions[v[2]], actions[v[3]]
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(keys), compareIDs) {
		c.foreignKeys = append(c.foreignKeys, keys[id])
	}
	return nil
}

func (k *foreignKey) hasAction() bool {
	return k.onDelete != adapter.NoAction || k.onUpdate != adapter.NoAction
}

// addReference adds a foreign key to the References of its table, if it refers to a primary key of the same database.
func (c *catalog) addReference(k *foreignKey) {
	child, parent := c.tables[k.child], c.tables[k.parent]
	if child == nil || parent == nil || k.child.schema != k.parent.schema || len(parent.Key) != len(k.targets) {
		return
	}
	r := adapter.Reference{Table: parent.Name, OnDelete: k.onDelete, OnUpdate: k.onUpdate}
	for _, name := range parent.Key {
		i := slices.IndexFunc(k.targets, func(target string) bool { return strings.EqualFold(target, name) })
		if i < 0 || child.column(k.columns[i]) == nil {
			return
		}
		r.Columns = append(r.Columns, child.column(k.columns[i]).Name)
	}
	for i, name := range r.Columns {
		column := child.column(name)
		column.refers, column.PreferText = true, column.PreferText && !parent.key[i].isSequence
	}
	child.References, k.isReference = append(child.References, r), true
}

// complete sets the exported description.
func (t *table) complete() {
	slices.SortStableFunc(t.References, func(a, b adapter.Reference) int { return slices.Compare(a.Columns, b.Columns) })
	for _, c := range t.columns {
		t.Columns = append(t.Columns, c.Column)
		switch {
		case c.isRowEnd && c.kind == integer:
			t.Unsupported = "the server logs its changes as statements, because its versions have transaction ids; use versions with times"
		case c.size > 0 && strings.Contains(c.full, "mariadb-5.3"):
			t.Unsupported = "column " + c.Name + " has the format of MariaDB 5.3; use ALTER TABLE … FORCE"
		}
	}
}
