package adaptertest

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"dragg/adapter"
)

// Dialect describes what a database has. Run uses only these types and features.
type Dialect struct {
	// Int and Text are the plain types of whole numbers and of short texts. Run chooses their values.
	Int, Text Type
	// Serial is a key of whole numbers that the database chooses for new rows, if it has a name.
	Serial Type
	// Types has further types of columns.
	Types []Type
	// KeyName is the name of a key column, if the database prescribes one.
	KeyName string
	// OnDelete and OnUpdate contain the actions of foreign keys. Without any, there are no foreign keys.
	OnDelete, OnUpdate []adapter.Action

	HasCombinedKeys bool // a key can have several columns; with foreign keys, there are join tables
	HasKeyChanges   bool // an update can change a key
	HasUnique       bool
	HasRequired     bool // a column can refuse null
	HasTriggers     bool
	HasGenerated    bool
	HasTruncate     bool
	IsReadOnly      bool // the adapter does not write to the database
}

// Type is a type of columns. All values have the form of an adapter.Value's text; those of a list are its elements.
type Type struct {
	Name   string // in the database
	Graph  string // type in the graph, as in adapter.Column
	IsList bool
	IsKey  bool // it can be a key, with the values in Values
	// Values contains values that both sides store exactly.
	Values []string
	// Odd contains values that only the graph writes, because the database changes or refuses them.
	Odd []string
	// Unstorable contains values that only the database writes, because the graph cannot store them.
	Unstorable []string
	// Select and Literal are for SQL. Select is the expression for the text of a column, or for a list its elements as JSON strings. Literal
	// is the expression for a quoted text. Each has %s for its operand, which is the default.
	Select, Literal string
}

// Table is a table that Run has drawn.
type Table struct {
	Name       string
	Columns    []Column
	Key        []string
	References []adapter.Reference // with the real actions; NoAction refuses the change
	// Audit is the table into which a trigger inserts a row after each update of this table, with the text "changed" in the column note; or
	// "".
	Audit string
}

// Column is a column of a Table.
type Column struct {
	Name                           string
	Type                           *Type
	IsSerial, IsUnique, IsRequired bool
	// IsLowered is set if a trigger stores the text in lower case, before each insertion and update.
	IsLowered bool
	// Twice is the column whose value, multiplied by 2, the database computes for this one; or "".
	Twice string
}

func (t *Table) column(name string) *Column {
	return &t.Columns[slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == name })]
}

// reference returns the foreign key that contains a column, or nil.
func (t *Table) reference(column string) *adapter.Reference {
	for i := range t.References {
		if slices.Contains(t.References[i].Columns, column) {
			return &t.References[i]
		}
	}
	return nil
}

func pick[T any](rng *rand.Rand, list []T) T { return list[rng.IntN(len(list))] }

// drawing has the state of drawSchema.
type drawing struct {
	*Dialect
	rng    *rand.Rand
	tables []Table
}

// Each schema has a ledger, to which each side writes only its own column. So no write to it may be lost.
const (
	ledger, audit          = "ledger", "audit"
	byGraph, byDatabase    = "by_graph", "by_database"
	nodeTables, joinTables = 5, 2
)

// drawSchema returns tables that together have every type. A table only refers to earlier ones and to itself. The first is the ledger.
func drawSchema(rng *rand.Rand, dialect *Dialect) []Table {
	d := &drawing{Dialect: dialect, rng: rng}
	key := d.keyName(0)
	d.tables = []Table{{Name: ledger, Key: []string{key}, Columns: []Column{
		{Name: key, Type: &d.Int}, {Name: byGraph, Type: &d.Int}, {Name: byDatabase, Type: &d.Int},
	}}}
	if d.HasTriggers && d.Serial.Name != "" {
		d.tables = append(d.tables, Table{Name: audit, Key: []string{key}, Columns: []Column{
			{Name: key, Type: &d.Serial, IsSerial: true}, {Name: "note", Type: &d.Text},
		}})
	}
	first := len(d.tables)
	for n := range nodeTables {
		d.tables = append(d.tables, d.nodeTable(fmt.Sprint("t", n), d.tables[first:]))
	}
	nodes := d.tables[first:]
	for i := range d.Types {
		t := &nodes[rng.IntN(len(nodes))]
		t.Columns = append(t.Columns, Column{Name: fmt.Sprint("c", i), Type: &d.Types[i]})
	}
	for n := 0; n < joinTables && d.HasCombinedKeys && len(d.OnDelete) > 0; n++ {
		t := Table{Name: fmt.Sprint("j", n), Columns: []Column{{Name: "n", Type: &d.Int}, {Name: "s", Type: &d.Text}}}
		d.refer(&t, pick(rng, nodes), true)
		d.refer(&t, pick(rng, nodes), true)
		if typ := d.otherType(func(t *Type) bool { return !t.IsList }); typ != nil {
			t.Columns = append(t.Columns, Column{Name: "v", Type: typ})
		}
		d.tables = append(d.tables, t)
	}
	return d.tables
}

func (d *drawing) keyName(n int) string {
	if n == 0 && d.KeyName != "" {
		return d.KeyName
	}
	return fmt.Sprint("k", n)
}

// otherType returns one of the further types, or nil if none fits.
func (d *drawing) otherType(fits func(*Type) bool) *Type {
	for _, i := range d.rng.Perm(len(d.Types)) {
		if fits(&d.Types[i]) {
			return &d.Types[i]
		}
	}
	return nil
}

func (d *drawing) nodeTable(name string, earlier []Table) Table {
	t := Table{Name: name}
	addKey := func(typ *Type) {
		if typ == nil {
			typ = &d.Text
		}
		c := Column{Name: d.keyName(len(t.Key)), Type: typ, IsSerial: typ == &d.Serial}
		t.Key, t.Columns = append(t.Key, c.Name), append(t.Columns, c)
	}
	isKey, mayRefer := func(t *Type) bool { return t.IsKey }, len(d.OnDelete) > 0
	switch kind := d.rng.IntN(7); {
	case kind < 2 && d.Serial.Name != "":
		addKey(&d.Serial)
	case kind == 2 && d.HasCombinedKeys:
		addKey(&d.Int)
		addKey(d.otherType(isKey))
	case kind == 3 && d.HasCombinedKeys && mayRefer && len(earlier) > 0:
		addKey(&d.Int)
		d.refer(&t, pick(d.rng, earlier), true)
	case kind == 4:
		addKey(pick(d.rng, []*Type{&d.Int, &d.Text}))
	default:
		addKey(d.otherType(isKey))
	}
	chance := func(has bool) bool { return d.rng.IntN(3) == 0 && has }
	t.Columns = append(t.Columns, Column{Name: "n", Type: &d.Int, IsRequired: chance(d.HasRequired)},
		Column{Name: "s", Type: &d.Text, IsLowered: chance(d.HasTriggers)}, Column{Name: "u", Type: &d.Text, IsUnique: chance(d.HasUnique)})
	if chance(d.HasGenerated) {
		t.Columns = append(t.Columns, Column{Name: "g", Type: &d.Int, Twice: "n"})
	}
	if chance(len(d.tables) > 1 && d.tables[1].Name == audit) {
		t.Audit = audit
	}
	if mayRefer && len(earlier) > 0 && d.rng.IntN(4) > 0 {
		d.refer(&t, pick(d.rng, earlier), false)
	}
	if chance(mayRefer) {
		d.refer(&t, t, false)
	}
	return t
}

// refer adds a foreign key to a table.
func (d *drawing) refer(t *Table, to Table, isKey bool) {
	action := func(list []adapter.Action) adapter.Action {
		if len(list) == 0 {
			return adapter.NoAction
		}
		if a := pick(d.rng, list); a != adapter.SetNull || !isKey {
			return a
		}
		return adapter.NoAction
	}
	r := adapter.Reference{Table: to.Name, OnDelete: action(d.OnDelete), OnUpdate: action(d.OnUpdate)}
	for i, name := range to.Key {
		c := Column{Name: fmt.Sprintf("r%d_%d", len(t.References), i), Type: to.column(name).Type}
		if c.Type == &d.Serial {
			c.Type = &d.Int
		}
		r.Columns, t.Columns = append(r.Columns, c.Name), append(t.Columns, c)
	}
	if t.References = append(t.References, r); isKey {
		t.Key = append(t.Key, r.Columns...)
	}
}
