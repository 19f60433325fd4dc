// Package function implements the operators, functions and aggregates of Cypher for single values. It does not read the graph: the caller
// resolves the nodes and relationships of which a function needs more than the identity.
package function

import (
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// Context is the state that the functions of one statement share. It is not safe for concurrent use.
type Context struct {
	// StatementTime and TransactionTime are the times at which the statement and its transaction began.
	StatementTime, TransactionTime time.Time
	// Reserve returns an error if the statement may not allocate so many bytes. A function calls it before it creates a result that can
	// be much larger than its arguments. It also fails if the statement has ended. It may be nil.
	Reserve func(bytes int) error

	patterns     map[string]*pattern
	patternSizes int // sum of the sizes in patterns
}

// reserve calls c.Reserve for count elements of the given size.
func (c *Context) reserve(count uint64, size int) error {
	if c.Reserve == nil {
		return nil
	}
	const most = 1 << 50 // keeps the product from overflowing
	return c.Reserve(int(min(count, most/uint64(max(size, 1)))) * size)
}

// Needs specifies how much of a node or relationship a function uses.
type Needs uint8

// The needs of functions.
const (
	Identity Needs = iota
	Labels
	Properties
)

// Body computes the result of a function. It must not keep the slice of the arguments.
type Body = func(c *Context, args []value.Value) (value.Value, error)

// Function is a function that computes a value from the values of one row.
type Function struct {
	Name        string
	Description string
	// Args contains the kinds that each argument may have. The last Optional arguments may be omitted.
	Args     []value.Kinds
	Optional int
	// IsVariadic reports that the last argument may be repeated.
	IsVariadic bool
	Result     value.Kinds
	// TakesNull reports that Call also receives null. Otherwise, the result is null if an argument is null.
	TakesNull bool
	// IsVolatile reports that calls with the same arguments can have different results.
	IsVolatile bool
	Needs      Needs
	Call       Body
}

var functions = byName(slices.Concat(
	listFunctions(), graphFunctions(), stringFunctions(), mathFunctions(), conversionFunctions(), temporalFunctions(), pointFunctions(),
	apocFunctions(),
))

func byName(list []*Function) map[string]*Function {
	all := make(map[string]*Function, len(list))
	for _, f := range list {
		all[strings.ToLower(f.Name)] = f
	}
	return all
}

// Lookup returns the function with a name in lower case, or nil.
func Lookup(name string) *Function { return functions[name] }

// All returns all functions in no particular order.
func All() iter.Seq[*Function] { return maps.Values(functions) }

// Arg returns the kinds that the i-th argument may have.
func (f *Function) Arg(i int) value.Kinds { return f.Args[min(i, len(f.Args)-1)] }

// Apply checks the kinds of the arguments, and calls the function. The caller has checked their number.
func (f *Function) Apply(c *Context, args []value.Value) (value.Value, error) {
	hasNull := false
	for i, arg := range args {
		if arg.IsNull() {
			hasNull = true
		} else if !f.Arg(i).Has(arg.Kind()) {
			return value.Value{}, Mismatch(f.Name, f.Arg(i), arg)
		}
	}
	if hasNull && !f.TakesNull {
		return value.Value{}, nil
	}
	return f.Call(c, args)
}

// Mismatch returns the error for a value that does not have one of the kinds that its user needs.
func Mismatch(user string, want value.Kinds, got value.Value) error {
	return status.New(status.Type, "type mismatch: %s expects %s, but got %s", user, want, describe(got))
}

// describe returns the kind of v, and v itself if it is short.
func describe(v value.Value) string {
	if v.HeapBytes() > 100 || value.Entities.Has(v.Kind()) || v.Kind() == value.Path {
		return v.Kind().String()
	}
	return v.Kind().String() + " " + v.String()
}

// define returns a function whose other fields have their defaults.
func define(name string, result value.Kinds, description string, call Body, args ...value.Kinds) *Function {
	return &Function{Name: name, Description: description, Args: args, Result: result, Call: call}
}

func (f *Function) optional(n int) *Function {
	f.Optional = n
	return f
}

func (f *Function) takingNull() *Function {
	f.TakesNull = true
	return f
}

func (f *Function) volatile() *Function {
	f.IsVolatile = true
	return f
}

func (f *Function) needing(n Needs) *Function {
	f.Needs = n
	return f
}

// unary returns the body of a function with one argument that cannot fail.
func unary(compute func(value.Value) value.Value) Body {
	return func(_ *Context, args []value.Value) (value.Value, error) { return compute(args[0]), nil }
}
