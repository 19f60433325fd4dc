package graphql

import (
	"context"
	"errors"
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
	"dragg/graphql/authorize"
	"dragg/graphql/compile"
	"dragg/graphql/generate"
	"dragg/graphql/reply"
	"dragg/graphql/request"
	"dragg/query"
	"dragg/query/output"
)

var errHidden = errors.New("introspection is disabled on this server")

// execution is one execution of an operation.
type execution struct {
	*API
	session   *Session
	operation *request.Operation
	txn       Txn
	writer    *reply.Writer
	response  *Response
	customs   customs
}

// Parse returns the operation of a request, or the response that refuses it.
func (a *API) Parse(r request.Request) (*request.Operation, *Response) {
	op, errs := a.parser.Parse(r)
	if len(errs) > 0 {
		return nil, Refused(errs)
	}
	return op, nil
}

// Execute executes a valid operation.
func (a *API) Execute(ctx context.Context, s *Session, op *request.Operation) *Response {
	x := &execution{
		API: a, session: s, operation: op, txn: s.Txn, writer: &reply.Writer{Operation: op},
		response: &Response{HideExtensions: s.HideExtensions},
	}
	if d := op.Directives.ForName("cacheControl"); d != nil && op.Operation == ast.Query {
		x.response.MaxAgeSeconds, _ = op.Values(d)["maxAge"].(int64)
	}
	run := x.query
	if op.Operation == ast.Mutation {
		run = x.mutate
	}
	if err := run(ctx); err != nil {
		return Refused(ErrorsOf(err))
	}
	x.collectWarnings()
	x.response.Data, x.response.Errors = x.writer.Bytes(), x.writer.Errors
	return x.response
}

// warn reports warnings. It returns an error instead if the request is strict.
func (x *execution) warn(ctx context.Context, warnings []string) error {
	if w, ok := x.txn.(Warner); ok && len(warnings) > 0 {
		return w.Warn(ctx, warnings)
	}
	x.addWarnings(warnings)
	return nil
}

// collectWarnings adds the warnings of the transaction to the response.
func (x *execution) collectWarnings() {
	if w, ok := x.txn.(Warner); ok {
		x.addWarnings(w.Warnings())
	}
}

func (x *execution) addWarnings(warnings []string) {
	for _, w := range warnings {
		if !slices.Contains(x.response.Warnings, w) {
			x.response.Warnings = append(x.response.Warnings, w)
		}
	}
}

// query executes a query. An error concerns the whole request.
func (x *execution) query(ctx context.Context) error {
	p, err := x.compiler().Query()
	if err != nil {
		return err
	}
	x.fetchRoots(ctx, p.Roots)
	x.writer.Remote = x.customValue
	if len(p.Document.Blocks) == 0 {
		x.writer.Data(func() bool { return x.roots(p, nil) })
		return x.writer.Failure
	}
	if err := x.fetchNodes(ctx, p); err != nil {
		return x.separately(ctx, p)
	}
	err = x.write(ctx, p.Document, func(r *query.Result) error {
		x.response.TouchedUIDs += r.NumUIDs["_total"]
		x.writer.Data(func() bool { return x.roots(p, r.Output.Blocks) })
		return x.writer.Failure
	})
	if err == nil {
		return nil
	}
	return x.separately(ctx, p)
}

// write executes a query and calls encode, which writes the result to the response.
func (x *execution) write(ctx context.Context, doc *dql.Document, encode func(*query.Result) error) error {
	err := x.txn.Query(ctx, doc, func(r *query.Result, maxBytes int, reserve func(int) error) error {
		x.writer.Options = reply.Options{MaxBytes: maxBytes, ReserveBytes: reserve}
		return encode(r)
	})
	x.writer.Options.ReserveBytes = nil // fields that follow cannot reserve memory for a query that has ended
	return err
}

func (x *execution) compiler() *compile.Compiler {
	c := &compile.Compiler{Operation: x.operation, Model: x.Model}
	c.Permissions, _ = x.txn.(compile.Permissions)
	if x.rules != nil {
		c.Guard = &authorize.Guard{Rules: x.rules, Claims: x.session.claims()}
	}
	return c
}

// roots writes the root fields of a program.
func (x *execution) roots(p *compile.Program, blocks []output.Block) bool {
	for i := range p.Roots {
		if !x.root(&p.Roots[i], blocks) {
			return false
		}
	}
	return true
}

func (x *execution) root(r *compile.Root, blocks []output.Block) bool {
	switch r.Kind {
	case compile.Typename:
		return x.writer.Tree(r.Selected, r.Field.ObjectDefinition.Name)
	case compile.Introspect:
		if x.session.HideSchema {
			return x.writer.Failed(r.Key, r.Field, errHidden)
		}
		return x.writer.Tree(r.Selected, introspect(x.Schema, x.operation, r.Field))
	case compile.Service:
		return x.writer.Tree(r.Selected, reply.Map{"sdl": generate.ServiceSDL(x.Model, x.Schema)})
	case compile.Remote:
		call := x.customs.roots[r.Key]
		return x.writer.Fetched(r.Selected, call.Result, call.Err)
	}
	i := slices.IndexFunc(blocks, func(b output.Block) bool { return b.Key == r.Block && r.Block != "" })
	if i < 0 {
		return x.writer.Root(r, nil)
	}
	return x.writer.Root(r, &blocks[i])
}

// Introspect returns the value of __schema or __type.
func Introspect(op *request.Operation, f *ast.Field) any { return introspect(op.Schema, op, f) }

func introspect(shown *ast.Schema, op *request.Operation, f *ast.Field) any {
	about := generate.Introspection{Schema: shown}
	if f.Name == "__schema" {
		return about.Describe()
	}
	name, _ := op.Arguments(f)["name"].(string)
	return about.Type(name)
}

// separately executes each root field on its own, so that an error concerns only its field.
func (x *execution) separately(ctx context.Context, p *compile.Program) error {
	x.writer = &reply.Writer{Operation: x.operation, Remote: x.customValue}
	isFetched := x.customs.nodes != nil
	x.writer.Data(func() bool {
		for i := range p.Roots {
			if !x.separateRoot(ctx, &compile.Program{
				Document: &dql.Document{Blocks: p.Roots[i].Blocks}, Roots: p.Roots[i : i+1], HasRemoteFields: p.HasRemoteFields && !isFetched,
			}) {
				return false
			}
		}
		return true
	})
	return nil
}

// separateRoot executes a program with one root field. An error replaces everything that was already written of the field.
func (x *execution) separateRoot(ctx context.Context, p *compile.Program) (ok bool) {
	r, before := &p.Roots[0], x.writer.Mark()
	if r.Block == "" {
		if ok = x.root(r, nil); x.writer.Failure == nil {
			return ok
		}
	}
	err := x.writer.Failure
	if err == nil {
		err = x.fetchNodes(ctx, p)
	}
	if err == nil {
		err = x.write(ctx, p.Document, func(res *query.Result) error {
			ok = x.root(r, res.Output.Blocks)
			return x.writer.Failure
		})
	}
	if err == nil {
		return ok
	}
	x.writer.Reset(before)
	return x.writer.Failed(r.Key, r.Field, withoutPath(err))
}

// withoutPath removes the keys of the compiled query from an error, because they are not those of the request.
func withoutPath(err error) error {
	if e, ok := errors.AsType[*query.PathError](err); ok {
		return e.Err
	}
	return err
}
