package adminapi

import (
	"context"
	_ "embed" // needed for schemaText
	"errors"
	"fmt"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster"
	gql "dragg/graphql"
	"dragg/graphql/reply"
	"dragg/graphql/request"
)

//go:embed admin.graphql
var schemaText string

// maxTokens is the maximum number of lexical tokens in a request to /admin. It is low, because requests are parsed before the
// sender is authenticated.
const maxTokens = 2000

// Service executes the GraphQL requests of operators.
type Service struct {
	Config
	parser *request.Parser
}

// Config has the dependencies of a Service.
type Config struct {
	Txns    *txn.Executor
	Zero    cluster.Catalog
	Schemas Schemas
	// Nodes returns the state of all nodes that a user may see, as a list for JSON, with the names of the type NodeState.
	Nodes    func(context.Context, *access.User) any
	Allocate Allocate
}

// Schemas contains the GraphQL schemas that clients upload.
type Schemas interface {
	Upload(ctx context.Context, identity access.Identity, text string) error
	API(s txn.Snapshot) *gql.API
}

// Allocate allocates n ids for a user, and returns the first.
type Allocate func(ctx context.Context, identity access.Identity, kind api.LeaseType, n uint64) (first uint64, err error)

// Operate executes an operation that concerns this node or the whole cluster, and returns its value for package reply. It checks whether
// the sender of the request may use the operation, and records changes in the audit log.
type Operate func(ctx context.Context, operation string, args map[string]any) (any, error)

// New returns a Service.
func New(c Config) *Service {
	limits := request.DefaultLimits()
	limits.Tokens = maxTokens
	admin := gqlparser.MustLoadSchema(&ast.Source{Name: "admin.graphql", Input: schemaText})
	return &Service{c, &request.Parser{Schema: admin, Limits: limits}}
}

// Parse returns the operation of a request to /admin.
func (s *Service) Parse(r request.Request) (*request.Operation, gqlerror.List) {
	return s.parser.Parse(r)
}

// Execute executes an operation of /admin. host is the address of the sender.
func (s *Service) Execute(
	ctx context.Context, identity access.Identity, host string, operate Operate, op *request.Operation,
) *gql.Response {
	w := &reply.Writer{Operation: op}
	call := &call{Service: s, ctx: ctx, identity: identity, host: host, operate: operate, operation: op, writer: w}
	root := s.parser.Schema.Query
	if op.Operation == ast.Mutation {
		root = s.parser.Schema.Mutation
	}
	visited := 0
	fields, err := op.Select(root.Name, []ast.SelectionSet{op.SelectionSet}, &visited)
	if err != nil {
		return gql.Refused(gql.ErrorsOf(err))
	}
	w.Data(func() bool {
		for _, f := range fields {
			if !call.writeField(f) {
				return false
			}
		}
		return true
	})
	if data := w.Bytes(); string(data) != "null" {
		return &gql.Response{Data: data, Errors: w.Errors}
	}
	return gql.Refused(w.Errors) // without data, as clients of Dgraph expect
}

var errSkipped = errors.New("not executed, because an earlier mutation of the request failed")

// writeField writes a field at the top of an operation. After a mutation has failed, it does not execute the others.
func (c *call) writeField(f request.Selected) bool {
	source := f.Field()
	if source.Name == "__schema" || source.Name == "__type" {
		return c.writer.Tree(f, gql.Introspect(c.operation, source))
	}
	if c.hasFailed && source.Name != "__typename" {
		return c.writer.Failed(f.Key, source, errSkipped)
	}
	value, err := c.resolve(source)
	if err != nil {
		c.hasFailed = c.operation.Operation == ast.Mutation
		return c.writer.Failed(f.Key, source, fmt.Errorf("resolving %s failed because %w", source.Name, err))
	}
	return c.writer.Tree(f, plain(value))
}

// object is a GraphQL object, as values by field name. If a value is a func(arguments) any, this function is called only if the
// request contains the field.
type object map[string]any

// TypeName implements reply.Object. No type of the schema is abstract.
func (o object) TypeName() string { return "" }

// Value implements reply.Object.
func (o object) Value(name string, args map[string]any) any {
	if fn, ok := o[name].(func(arguments) any); ok {
		return plain(fn(args))
	}
	return plain(o[name])
}

// plain converts a value of a resolver to one that package reply knows.
func plain(v any) any {
	switch v := v.(type) {
	case object:
		if v == nil {
			return nil
		}
	case []object:
		list := make([]any, len(v))
		for i, o := range v {
			list[i] = plain(o)
		}
		return list
	case []uint64:
		list := make([]any, len(v))
		for i, n := range v {
			list[i] = n
		}
		return list
	}
	return v
}

// arguments are the arguments of a field.
type arguments map[string]any

// call is one execution of a request.
type call struct {
	*Service
	ctx       context.Context // a call lives no longer than the request
	identity  access.Identity
	host      string
	operate   Operate
	operation *request.Operation
	writer    *reply.Writer
	hasFailed bool // whether a mutation of the request has failed
}
