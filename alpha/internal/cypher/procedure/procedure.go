// Package procedure implements the procedures of CALL, and the commands that begin with SHOW.
package procedure

import (
	"maps"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
)

// Procedure computes rows from its arguments.
type Procedure struct {
	// Name is the name after CALL. For a command, it is its words in lower case, such as "show indexes".
	Name        string
	Description string
	Args        []Field
	Results     []Field
	// Writes reports that the procedure changes the graph. It is then called for all rows before the next clause begins.
	Writes bool
	// Call passes each row to emit, which does not keep the slice. The arguments have their kinds, or are null.
	Call func(c *Context, args []value.Value, emit Emit) error
}

// Emit receives a row with a value for each result of a procedure.
type Emit = func(row ...value.Value) error

// Field is an argument or a result.
type Field struct {
	Name  string
	Kinds value.Kinds
	// IsOptional reports that a call may omit the argument, which then has the value Default.
	IsOptional bool
	Default    value.Value
	// IsDetail reports a result that SHOW has only with YIELD.
	IsDetail bool
}

// Accepts returns the kinds that a call may pass for an argument. An integer is converted to a float.
func (f *Field) Accepts() value.Kinds {
	if f.Kinds.Has(value.Float) {
		return f.Kinds | value.Ints
	}
	return f.Kinds
}

// Context contains what a procedure can read.
type Context struct {
	Graph   *store.Graph
	Catalog *Catalog
	// User and Groups are the name and the user groups of the sender. User is "" without access control.
	User   string
	Groups []string
	// Version is the version of the program.
	Version string
}

// IsShow reports whether p is a command that begins with SHOW.
func (p *Procedure) IsShow() bool { return strings.HasPrefix(p.Name, "show ") }

// Signature returns the name with the arguments and results.
func (p *Procedure) Signature() string {
	list := func(fields []Field) string {
		texts := make([]string, len(fields))
		for i, f := range fields {
			texts[i] = f.Name
			if f.IsOptional {
				texts[i] += " = " + f.Default.String()
			}
			texts[i] += " :: " + f.Kinds.String()
		}
		return "(" + strings.Join(texts, ", ") + ")"
	}
	return p.Name + list(p.Args) + " :: " + list(p.Results)
}

// Apply checks and converts the arguments in place, and calls the procedure.
func (p *Procedure) Apply(c *Context, args []value.Value, emit Emit) error {
	for i, arg := range args {
		switch field := &p.Args[i]; {
		case arg.IsNull(), field.Kinds.Has(arg.Kind()):
		case field.Accepts().Has(arg.Kind()):
			args[i] = value.OfFloat(arg.Float())
		default:
			return function.Mismatch("the argument "+field.Name+" of "+p.Name, field.Kinds, arg)
		}
	}
	return p.Call(c, args, emit)
}

// Catalog contains procedures by their names. It is immutable.
type Catalog struct{ byName map[string]*Procedure }

// NewCatalog returns a catalog with the built-in procedures and further ones.
func NewCatalog(further ...*Procedure) *Catalog {
	c := &Catalog{byName: map[string]*Procedure{}}
	for _, p := range slices.Concat(
		schemaProcedures(), indexProcedures(), systemProcedures(), algorithms(), searches(), indexQueries(), writingProcedures(),
		metaProcedures(), further,
	) {
		c.byName[p.Name] = p
	}
	return c
}

// Lookup returns the procedure with a name, or nil.
func (c *Catalog) Lookup(name string) *Procedure {
	if words, ok := strings.CutPrefix(name, "show "); ok {
		name = "show " + plural(strings.TrimPrefix(words, "all "))
	}
	return c.byName[name]
}

// plural returns the plural for the commands that also have a singular, such as SHOW INDEX.
func plural(words string) string {
	switch words {
	case "index":
		return "indexes"
	case "constraint", "database", "function", "procedure":
		return words + "s"
	}
	return words
}

// All returns the procedures in the order of their names.
func (c *Catalog) All() []*Procedure {
	return slices.SortedFunc(maps.Values(c.byName), func(a, b *Procedure) int { return strings.Compare(a.Name, b.Name) })
}

// fields returns results of the same kinds.
func fields(kinds value.Kinds, names ...string) (list []Field) {
	for _, name := range names {
		list = append(list, Field{Name: name, Kinds: kinds})
	}
	return list
}

// optional returns an argument that a call may omit.
func optional(name string, kinds value.Kinds, otherwise value.Value) Field {
	return Field{Name: name, Kinds: kinds, IsOptional: true, Default: otherwise}
}

// details returns results that SHOW has only with YIELD.
func details(lists ...[]Field) []Field {
	all := slices.Concat(lists...)
	for i := range all {
		all[i].IsDetail = true
	}
	return all
}
