package syntax

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/value"
)

// Op is the operation of an expression.
type Op uint8

// The operations. The comments describe the fields of Expr that they use; Args contains the operands.
const (
	Literal       Op = iota // Value
	Parameter               // Name
	Variable                // Name, Slot
	Property                // Args[0].Name
	Index                   // Args[0][Args[1]]
	Slice                   // Args[0][Args[1]..Args[2]]
	List                    // [Args…]
	Map                     // {Keys[i]: Args[i]}
	MapProjection           // Args[0]{Keys[i]: Args[i+1]}, and all properties if Flag is set
	Function                // Name(Args…), with DISTINCT if Flag is set. Name is in lower case. count(*) has no Args
	HasLabels               // Args[0]:Labels
	And                     // of two or more operands, like Or
	Or
	Xor
	Not
	Negate
	Add
	Subtract
	Multiply
	Divide
	Modulo
	Power
	Concatenate
	Equal
	NotEqual
	Less
	LessOrEqual
	Greater
	GreaterOrEqual
	In
	StartsWith
	EndsWith
	Contains
	Matches
	IsNull
	IsType        // Args[0] IS :: Type
	Case          // pairs of a condition and a result in Args, and then the result of ELSE
	Let           // Args[1], in which Locals[0] has the value of Args[0]
	Comprehension // [Locals[0] IN Args[0] WHERE Args[1] | Args[2]]
	Quantifier    // Name(Locals[0] IN Args[0] WHERE Args[1]), with the name all, any, none or single
	Reduce        // reduce(Locals[1] = Args[1], Locals[0] IN Args[0] | Args[2])
	Exists        // EXISTS {Query}. In this and the next two, Flag reports that the text has only a pattern, without braces
	Count         // COUNT {Query}
	Collect       // COLLECT {Query}
)

var operatorTexts = map[Op]string{
	And: "AND", Or: "OR", Xor: "XOR", Not: "NOT", Negate: "-", Add: "+", Subtract: "-", Multiply: "*", Divide: "/", Modulo: "%", Power: "^",
	Concatenate: "||", Equal: "=", NotEqual: "<>", Less: "<", LessOrEqual: "<=", Greater: ">", GreaterOrEqual: ">=", In: "IN",
	StartsWith: "STARTS WITH", EndsWith: "ENDS WITH", Contains: "CONTAINS", Matches: "=~",
}

// String returns the text of an operator, or "" for other operations.
func (op Op) String() string { return operatorTexts[op] }

// Expr is an expression. All operations share one type, so that one function can visit, compare or rewrite all of them.
type Expr struct {
	Op   Op
	Flag bool
	// height is the number of levels of the expression.
	height int32
	Pos    int
	Name   string
	// Slot identifies a variable in the whole statement (checked). Each definition of a variable has a new slot, from 1.
	Slot   int
	Value  value.Value
	Args   []*Expr
	Keys   []string
	Locals []*Expr
	Labels *Labels
	Type   *Type
	Query  *Query
	// Text is the text of an expression with a Query.
	Text string
	// Outer contains the slots of the variables that Query uses and does not define (checked).
	Outer []int
	// Binding is the definition of a Function (checked), or the plan of Query.
	Binding any
}

// Type is a type after IS ::. A value has the type if it is null and IsNotNull is not set, or if Kinds has its kind, or if it is a list
// whose elements all have one of the types in Lists.
type Type struct {
	Kinds     value.Kinds
	Lists     []*Type
	IsNotNull bool
}

// Has reports whether v has the type.
func (t *Type) Has(v value.Value) bool {
	if v.IsNull() {
		return !t.IsNotNull
	}
	return t.Kinds.Has(v.Kind()) || v.Kind() == value.List && slices.ContainsFunc(t.Lists, func(element *Type) bool {
		return !slices.ContainsFunc(v.List(), func(e value.Value) bool { return !element.Has(e) })
	})
}

// NewExpr returns an expression with operands.
func NewExpr(op Op, pos int, args ...*Expr) *Expr {
	e := &Expr{Op: op, Pos: pos, Args: args}
	for _, arg := range args {
		e.height = max(e.height, arg.height+1)
	}
	return e
}

// NewLiteral returns an expression with a constant value.
func NewLiteral(pos int, v value.Value) *Expr { return &Expr{Op: Literal, Pos: pos, Value: v} }

// EachOperand calls visit for the direct operands of e, except for the expressions in its Query. visit may replace the operand.
func (e *Expr) EachOperand(visit func(**Expr)) {
	for i := range e.Args {
		visit(&e.Args[i])
	}
	e.Labels.EachExpr(visit)
}

// Walk calls visit for e and, while visit returns true, for its operands at all levels. e may be nil.
func (e *Expr) Walk(visit func(*Expr) bool) {
	if e != nil && visit(e) {
		e.EachOperand(func(operand **Expr) { (*operand).Walk(visit) })
	}
}

// Slots returns the slots of the variables that a checked expression uses and does not define. A slot may occur several times.
func (e *Expr) Slots() []int {
	var used, own []int
	e.Walk(func(part *Expr) bool {
		if part.Op == Variable {
			used = append(used, part.Slot)
		}
		used = append(used, part.Outer...)
		for _, local := range part.Locals {
			own = append(own, local.Slot)
		}
		return true
	})
	if own == nil {
		return used
	}
	slices.Sort(own)
	return slices.DeleteFunc(used, func(slot int) bool {
		_, isOwn := slices.BinarySearch(own, slot)
		return isOwn
	})
}

// Same reports whether two expressions are written in the same way. It compares variables by their names.
func Same(a, b *Expr) bool {
	return a.Op == b.Op && a.Flag == b.Flag && a.Name == b.Name && a.Text == b.Text &&
		sameLiteral(a.Value, b.Value) && slices.Equal(a.Keys, b.Keys) &&
		slices.EqualFunc(a.Args, b.Args, Same) && slices.EqualFunc(a.Locals, b.Locals, Same) &&
		sameLabels(a.Labels, b.Labels) && sameType(a.Type, b.Type)
}

// sameLiteral distinguishes 1 from 1.0 and 0.0 from -0.0, which are equal but give different results in a division.
func sameLiteral(a, b value.Value) bool {
	return a.Kind() == b.Kind() && value.Equivalent(a, b) && (a.Kind() != value.Float || math.Signbit(a.Float()) == math.Signbit(b.Float()))
}

func sameLabels(a, b *Labels) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Op == b.Op && a.Name == b.Name && slices.EqualFunc(a.Args, b.Args, sameLabels) && (a.List == nil || Same(a.List, b.List))
}

func sameType(a, b *Type) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kinds == b.Kinds && a.IsNotNull == b.IsNotNull && slices.EqualFunc(a.Lists, b.Lists, sameType)
}
