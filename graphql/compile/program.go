package compile

import (
	"strconv"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
	"dragg/graphql/model"
	"dragg/graphql/request"
)

// Program is a compiled query.
type Program struct {
	// Document contains the blocks of the roots; it has no blocks if the query needs no data.
	Document *dql.Document
	Roots    []Root
	// HasRemoteFields reports whether stored nodes have custom fields, and HasLambdaFields whether one of them has @lambda.
	HasRemoteFields, HasLambdaFields bool
}

// RootKind specifies how the value of a root field follows from the result.
type RootKind uint8

// The kinds of root fields.
const (
	Nodes      RootKind = iota + 1 // a list of nodes
	Node                           // the first node, or null
	Counted                        // the aggregates of the nodes
	Typename                       // __typename
	Introspect                     // __schema or __type
	Remote                         // a custom field
	Nothing                        // null
	Given                          // a value that the mutation provides
	Service                        // _service
	Entities                       // the nodes that the gateway of a federation requests by their keys
)

// Root is a field at the root of the response.
type Root struct {
	Kind  RootKind
	Key   string
	Field *ast.Field
	// Block is the alias of the block in the document; "" if there is none.
	Block string
	// Blocks contains the block and those that define its variables.
	Blocks []*dql.Block
	// Nodes describes the nodes of the block.
	Nodes *Object
	// Selected is the field with all its selection sets, for values that are not stored.
	Selected request.Selected
	Custom   *model.Custom
	// Entities contains the types and keys of the requested nodes if Kind is Entities.
	Entities []Entity
	// Representations contains all members that the gateway has sent for each element of Entities.
	Representations []map[string]any
	// Err is the reason why the field has no value; nil if it has one.
	Err error
}

// Entity identifies a node by the key of its type.
type Entity struct {
	Type *model.Type
	Key  string
	// Column is the column with the keys of the nodes; -1 if the key is the ID.
	Column int
}

// Object describes the objects of a stored type in the response.
type Object struct {
	Type *model.Type
	// Variants contains the fields for each type that a node can have. There is one unless Type is abstract.
	Variants []Variant
	// TypeColumn is the column with the types of each node; -1 if all have the type of the only variant.
	TypeColumn int
	// Secret is the column that reports whether the password was right; -1 if there is no password.
	Secret int
}

// Variant contains the fields of the nodes of an object type.
type Variant struct {
	Type   *model.Type
	Fields []Field
}

// Kind specifies how the value of a field follows from its column.
type Kind uint8

// The kinds of fields.
const (
	Value       Kind = iota + 1 // a value or a list of values
	Shape                       // a point or polygon
	Edge                        // nodes
	ID                          // the uid; without a column
	TypeName                    // __typename; without a column
	Aggregate                   // all aggregates of the nodes at the end of edges, or a single aggregate
	RemoteField                 // a custom field; without a column
	Distance                    // the distance of a node; without a column unless the node was found by its vector
	Failed                      // null, because the arguments are wrong; without a column
	Facet                       // a facet of the value in the column; without a column, one of the edge to the node
	Cursor                      // the position of a node in the order of its list
)

// Field is a field of an object in the response.
type Field struct {
	Kind   Kind
	Key    string
	Source *ast.Field
	// Column is the alias of the field in the document.
	Column int
	// Stored is the field of the model; nil for TypeName, RemoteField, Distance, Cursor and the aggregate count.
	Stored *model.Field
	// Nodes describes the nodes of an Edge or Aggregate.
	Nodes *Object
	// Selected is the field with all its selection sets.
	Selected request.Selected
	Custom   *model.Custom
	// Uses contains the columns that the custom field uses.
	Uses []Use
	// Function is the function of an aggregate: count, min, max, sum or avg.
	Function string
	// Err is the reason why the field has no value if Kind is Failed.
	Err error
}

// Use is a stored field that a custom field uses. Column is -1 for the ID.
type Use struct {
	Name   string
	Column int
	List   bool
}

func alias(column int) string {
	if column < len(aliases) {
		return aliases[column : column+1]
	}
	return strconv.Itoa(column)
}

const aliases = "0123456789"
