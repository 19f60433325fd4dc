package dql

import (
	"dragg/graph"
	"dragg/graph/types"
)

// Pos is a position in the text. Line and column start at 1; the column counts bytes. The zero Pos means that the position is
// unknown.
type Pos struct{ Line, Col int }

// Document is a parsed request: query blocks or a schema query.
type Document struct {
	// Name is the name of the query, or "".
	Name string
	// Blocks contains the query blocks in the order of the text, with expanded fragments.
	Blocks []*Block
	// Vectors contains the query variables with vectors that are used in formulas, in the order of their first use.
	Vectors []VectorParam
	// Schema is the schema query, or nil. If it is set, Blocks is empty.
	Schema *SchemaQuery
	// HasPassword reports whether the text or the query variables contain a password for checkpwd.
	HasPassword bool
	// Warnings describes query variables that probably do not mean what the sender intends.
	Warnings []string

	tree *documentMemory // nil if Release has no effect
}

// VectorParam is a query variable of type float32vector.
type VectorParam struct {
	Name  string // with the $
	Value types.Value
}

// BlockKind is the kind of a root block.
type BlockKind uint8

// Kinds of root blocks.
const (
	ResultBlock   BlockKind = iota + 1 // alias(func: ...): part of the result
	VarBlock                           // var(...): only defines variables
	ShortestBlock                      // shortest(from:, to:): appears as _path_ in the result
)

// Block is a root block.
type Block struct {
	Pos  Pos
	Kind BlockKind
	// Alias is the key of a ResultBlock in the result.
	Alias string
	// Var is the uid variable that the block defines, or "".
	Var string
	// Func selects the graph nodes at the root. It is nil for a block that contains only aggregates, as in q() { sum(val(x)) }.
	Func   *Func
	Page   Page
	Order  []Order
	Filter *Filter
	// Cascade is nil without the directive.
	Cascade      *Cascade
	Normalize    bool
	IgnoreReflex bool
	// GroupBy is empty without the directive.
	GroupBy []GroupKey
	// Recurse is nil without the directive.
	Recurse *Recurse
	// Path is set for a ShortestBlock.
	Path   *Path
	Fields []*Field
}

// FieldKind is the kind of a Field.
type FieldKind uint8

// Kinds of fields.
const (
	PredicateField FieldKind = iota + 1 // name, friend { ... }, ~friend, name@en
	UIDField                            // uid
	ValField                            // val(x)
	CountField                          // count(friend @filter(...))
	CountUIDField                       // count(uid)
	AggregateField                      // min(val(x)); inside @groupby also min(price)
	MathField                           // math(x + 1)
	ExpandField                         // expand(_all_) { ... }
	CheckPwdField                       // checkpwd(pin, "secret")
	HighlightField                      // highlight(text)
	CursorField                         // cursor()
)

// Field is an entry in the body of a block.
type Field struct {
	Pos  Pos
	Kind FieldKind
	// Braces reports whether the field has a body, even an empty one.
	Braces    bool
	Normalize bool
	// Alias replaces the key in the result; "" if there is none.
	Alias string
	// Var is the variable that the field defines, or "".
	Var string
	// Attr is the predicate of a PredicateField, CountField, CheckPwdField or HighlightField, or of an AggregateField over a predicate.
	Attr Attr
	// ValVar is the variable of a ValField, or of an AggregateField over a variable.
	ValVar string
	// Agg is the function of an AggregateField: min, max, sum or avg.
	Agg string
	// Math is the formula of a MathField.
	Math *Math
	// Expand is set for an ExpandField.
	Expand *Expand
	// Password is the unencrypted password of a CheckPwdField.
	Password string

	Page   Page
	Order  []Order
	Filter *Filter
	// Facets selects facets for the result; nil if there is no selection.
	Facets *Facets
	// FacetFilter filters edges and values by their facets; nil if there is no filter.
	FacetFilter *FacetFilter
	Cascade     *Cascade
	GroupBy     []GroupKey
	Fields      []*Field
}

// Attr is a predicate with its direction and languages.
type Attr struct {
	Name string
	// Reverse is set for ~name.
	Reverse bool
	// Langs contains the languages in name@en:fr:. in order of preference, or {"*"} for name@*. It is empty without an @.
	Langs []string
}

// Page holds the arguments first, offset and after.
type Page = graph.Page

// Order is one sort key: a predicate or a value variable.
type Order struct {
	Pos  Pos
	Attr Attr
	// Var is the variable in orderasc: val(x). If it is set, Attr is empty.
	Var  string
	Desc bool
	// Cursor is set in the first key if the argument after is a cursor, and not a uid.
	Cursor string
}

// SubjectKind is the kind of a function's first argument.
type SubjectKind uint8

// Kinds of subjects.
const (
	OnNothing   SubjectKind = iota // uid(...)
	OnPredicate                    // eq(name, ...)
	OnCount                        // eq(count(friend), ...)
	OnVal                          // eq(val(x), ...)
	OnLen                          // eq(len(v), ...), only in conditions of upserts
)

// Func is a function call at the root or in a filter.
type Func struct {
	Pos Pos
	// Name is in lower case.
	Name    string
	Subject SubjectKind
	Attr    Attr   // OnPredicate, OnCount
	Var     string // OnVal, OnLen
	// Args contains the arguments after the subject. The elements of a list [a, b] are separate arguments.
	Args []Arg
	// Options contains the named arguments with a literal, such as those of similar_to, in the order of the text.
	Options []Option
	// Where is the condition for the targets of LeadsTo; nil for none.
	Where *Filter
	// Algorithm is set for a graph algorithm, such as pagerank.
	Algorithm *Algorithm
}

// LeadsTo is the name of a function for filters: a graph node has an edge Func.Attr to a graph node that satisfies Func.Where. Only syntax
// trees can contain it; the parser does not know it.
const LeadsTo = "leads_to"

// ArgKind is the kind of an Arg.
type ArgKind uint8

// Kinds of arguments.
const (
	TextArg   ArgKind = iota + 1 // the content of a string, or the text of a number, word or list in brackets
	UIDArg                       // a uid in uid(...) or uid_in(...)
	UIDVarArg                    // the variable v in uid(v), uid_in(p, uid(v)) or fuse(3, v)
	ValVarArg                    // val(x)
	RegexpArg                    // /text/flags
)

// Arg is an argument of a function.
type Arg struct {
	Kind ArgKind
	// Text is the literal, the name of the variable, or the regular expression.
	Text string
	// Flags contains the flags of a RegexpArg.
	Flags string
	// UID is the number of a UIDArg.
	UID graph.UID
}

// Option is a named argument, such as ef: 20.
type Option struct{ Name, Text string }

// FilterOp is the operator of a Filter.
type FilterOp uint8

// Operators of a filter.
const (
	FilterFunc FilterOp = iota + 1
	FilterAnd
	FilterOr
	FilterNot
)

// Filter is a tree of functions and Boolean operators. A FilterAnd without children is true, as in @filter().
type Filter struct {
	Op       FilterOp
	Func     *Func     // FilterFunc
	Children []*Filter // any number for FilterAnd and FilterOr, one for FilterNot
}

// Cascade is @cascade or @cascade(a, b). Names contains the fields that a graph node must have; if it is empty, it must have all.
type Cascade struct {
	Names []string
	// Aliases contains the aliases of further required fields, whose predicate other fields may read too. It has no syntax.
	Aliases []string
}

// GroupKey is a key of @groupby(alias: attr@lang).
type GroupKey struct {
	Alias string
	Attr  Attr
	// Var is the variable of the key val(x), and IsScore is set for the key score(). Attr is empty for both.
	Var     string
	IsScore bool
}

// Recurse is @recurse(depth: n, loop: bool). Depth 0 means that the recursion ends when it finds no new graph nodes.
type Recurse struct {
	Depth int
	Loop  bool
}

// Path holds the arguments of a shortest block.
type Path struct {
	From, To Arg // UIDArg or UIDVarArg
	// NumPaths is the number of paths, at least 1.
	NumPaths int
	// MinWeight and MaxWeight limit the weight of a path, inclusive; nil means no limit.
	MinWeight, MaxWeight *float64
	// MaxFrontier is the maximum number of unfinished paths that the search keeps; 0 selects the default.
	MaxFrontier int
	// Depth is the maximum number of edges in a path; -1 means no limit.
	Depth int
}

// Expand is expand(_all_), expand(TypeA, TypeB) or expand(val(x)).
type Expand struct {
	All   bool
	Types []string
	// Var is the variable in expand(val(x)).
	Var string
}

// Facets selects facets of an edge or value.
type Facets struct {
	// All is set for @facets without a list.
	All  bool
	Keys []FacetKey
	// Order contains the sort keys, in the order of the text.
	Order []FacetOrder
}

// FacetKey is a selected facet with its alias or variable.
type FacetKey struct {
	Key, Alias, Var string
}

// FacetOrder is orderasc: key or orderdesc: key.
type FacetOrder struct {
	Key  string
	Desc bool
}

// FacetFilter is a tree of comparisons of facets.
type FacetFilter struct {
	Op       FilterOp
	Func     string // for FilterFunc: eq, le, lt, ge, gt, allofterms or anyofterms
	Key      string
	Arg      string
	Children []*FacetFilter
}

// Math is a formula: a variable, a constant, or an operator with its operands.
type Math struct {
	Pos Pos
	// Op is the operator: + - * / % dot < > <= >= == != neg pow logbase min max exp ln sqrt floor ceil since cond distance
	// score. It is "" for a variable or constant.
	Op   string
	Args []*Math
	// Var is the name of a variable; "" for a constant.
	Var string
	// Const is the value of a constant, with type Int, Float, Bool or Vector.
	Const types.Value
	// Param is the query variable that contains a constant vector, because formulas have no literals for vectors. Otherwise it is
	// "".
	Param string
}

// SchemaQuery is schema(pred: [...]) { fields } or schema(type: [...]) {}.
type SchemaQuery struct {
	// Preds contains the requested predicates; empty for all.
	Preds []string
	// Types contains the requested types; empty for all.
	Types []string
	// ByPred and ByType report whether the arguments pred and type are present.
	ByPred, ByType bool
	// Fields contains the requested attributes; empty for all.
	Fields []string
}
