package request

import (
	"encoding/json"
	"errors"
	"sync"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
	"github.com/vektah/gqlparser/v2/parser"
	"github.com/vektah/gqlparser/v2/validator"
	"github.com/vektah/gqlparser/v2/validator/rules"
)

// Request is a GraphQL request.
type Request struct {
	Query         string
	HasQuery      bool           // whether the request has a query, which may be empty
	Variables     map[string]any // numbers are json.Number
	OperationName string
	Extensions    map[string]json.RawMessage
}

// HasHash reports whether the request contains the hash of a document.
func (r *Request) HasHash() bool { return r.Extensions[persistedQuery] != nil }

// Limits limits the cost of validating and compiling a request.
type Limits struct {
	Tokens int // in the text
	Fields int // in the text; the validation takes quadratic time
	Depth  int // nested fields, after expanding fragments
	Nodes  int // fields after expanding fragments
	Roots  int // root fields
	Errors int // errors in a response
}

// DefaultLimits are the limits for clients of /graphql.
func DefaultLimits() Limits {
	return Limits{Tokens: 100_000, Fields: 1_000, Depth: 64, Nodes: 10_000, Roots: 256, Errors: 100}
}

// Operation is a valid operation with its variables.
type Operation struct {
	*ast.OperationDefinition
	Schema *ast.Schema
	Limits Limits
	vars   map[string]any
}

// Parser parses requests for one schema. It keeps the documents of recent requests. It is safe for concurrent use.
type Parser struct {
	Schema *ast.Schema
	Limits Limits
	// Fallback parses the requests that are invalid for Schema, but were valid in an earlier version; nil if there are none.
	Fallback *Parser

	mu        sync.Mutex
	documents map[string]*ast.QueryDocument // valid documents by text; guarded by mu
	persisted persistedDocuments
}

// Documents are kept if their text is short, because clients repeat such documents with other variables. A parsed document needs about
// forty times the memory of its text.
const (
	maxDocuments     = 200
	maxDocumentBytes = 4 << 10
)

// Parse returns the operation of a request, or the errors of the request.
func (p *Parser) Parse(r Request) (*Operation, gqlerror.List) {
	if errs := p.persisted.complete(&r); len(errs) > 0 {
		return nil, errs
	}
	op, errs := p.parse(r)
	if len(errs) > 0 && p.Fallback != nil {
		if op, others := p.Fallback.parse(r); len(others) == 0 {
			return op, nil
		}
	}
	return op, errs
}

func (p *Parser) parse(r Request) (*Operation, gqlerror.List) {
	doc, errs := p.document(r.Query)
	if len(errs) > 0 {
		if len(errs) > p.Limits.Errors {
			errs = errs[:p.Limits.Errors]
		}
		return nil, errs
	}
	def := doc.Operations.ForName(r.OperationName)
	switch {
	case def == nil && r.OperationName == "" && len(doc.Operations) > 1:
		return nil, gqlerror.List{gqlerror.Errorf("the document has several operations: set operationName")}
	case def == nil:
		return nil, gqlerror.List{gqlerror.Errorf("the document has no operation %q", r.OperationName)}
	}
	o := &Operation{OperationDefinition: def, Schema: p.Schema, Limits: p.Limits}
	if errs := o.setVariables(r.Variables); len(errs) > 0 {
		return nil, errs
	}
	if len(o.vars) > 0 { // a variable with a default can be null where no null may be
		if errs := checkLiterals(p.Schema, def, o.vars); len(errs) > 0 {
			return nil, errs
		}
	}
	return o, nil
}

// Template returns the only operation of a document without values for its variables.
func (p *Parser) Template(text string) (*Operation, gqlerror.List) {
	doc, errs := p.document(text)
	if len(errs) > 0 {
		return nil, errs
	}
	if len(doc.Operations) != 1 {
		return nil, gqlerror.List{gqlerror.Errorf("the document needs one operation, not %d", len(doc.Operations))}
	}
	return &Operation{OperationDefinition: doc.Operations[0], Schema: p.Schema, Limits: p.Limits}, nil
}

func (p *Parser) document(text string) (*ast.QueryDocument, gqlerror.List) {
	p.mu.Lock()
	doc := p.documents[text]
	p.mu.Unlock()
	if doc != nil {
		return doc, nil
	}
	doc, err := parser.ParseQueryWithTokenLimit(&ast.Source{Input: text}, p.Limits.Tokens)
	if err != nil {
		return nil, listOf(err)
	}
	if errs := p.check(doc); len(errs) > 0 {
		return nil, errs
	}
	if len(text) <= maxDocumentBytes {
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.documents == nil || len(p.documents) >= maxDocuments {
			p.documents = map[string]*ast.QueryDocument{}
		}
		p.documents[text] = doc
	}
	return doc, nil
}

// check validates a document, after it has checked that the validation is not too expensive.
func (p *Parser) check(doc *ast.QueryDocument) gqlerror.List {
	fields := 0
	for _, op := range doc.Operations {
		fields += countFields(op.SelectionSet)
		if len(op.SelectionSet) > p.Limits.Roots {
			return gqlerror.List{gqlerror.ErrorPosf(op.Position, "the operation has more than %d fields at the root", p.Limits.Roots)}
		}
	}
	for _, f := range doc.Fragments {
		fields += countFields(f.SelectionSet)
	}
	if fields > p.Limits.Fields {
		return gqlerror.List{gqlerror.Errorf("the document has %d fields, the limit is %d: split it", fields, p.Limits.Fields)}
	}
	all := rules.NewDefaultRules()
	all.AddRule("WholeFloats", convertWholeFloats)
	if errs := validator.ValidateWithRules(p.Schema, doc, all); len(errs) > 0 {
		return errs
	}
	if len(doc.Operations) == 0 {
		return gqlerror.List{gqlerror.Errorf("the document has no operation")}
	}
	var errs gqlerror.List
	for _, op := range doc.Operations {
		errs = append(errs, checkLiterals(p.Schema, op, nil)...)
	}
	return errs
}

// convertWholeFloats marks whole numbers for a Float as such. Otherwise, the validation refuses those that exceed 64 bits.
func convertWholeFloats(events *validator.Events, _ validator.AddErrFunc) {
	events.OnValue(func(_ *validator.Walker, v *ast.Value) {
		if v.Kind == ast.IntValue && v.Definition != nil && v.Definition.Name == "Float" {
			v.Kind = ast.FloatValue
		}
	})
}

func countFields(set ast.SelectionSet) (n int) {
	for _, s := range set {
		switch s := s.(type) {
		case *ast.Field:
			n += 1 + countFields(s.SelectionSet)
		case *ast.InlineFragment:
			n += countFields(s.SelectionSet)
		}
	}
	return n
}

func listOf(err error) gqlerror.List {
	if e, ok := errors.AsType[*gqlerror.Error](err); ok {
		return gqlerror.List{e}
	}
	return gqlerror.List{gqlerror.Wrap(err)}
}
