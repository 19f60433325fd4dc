package compile

import (
	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/generate"
	"dragg/graphql/model"
	"dragg/graphql/request"
)

// Selection returns a block that selects the nodes of a type that match a filter and that the sender may change. document contains the
// blocks that define its variables.
func (c *Compiler) Selection(action Action, t *model.Type, filter map[string]any) (b *dql.Block, document *dql.Document, err error) {
	c.document = &dql.Document{}
	b = &dql.Block{Kind: dql.ResultBlock}
	err = c.selectNodes(b, action, t, filter)
	if e, ok := err.(fieldError); ok { //nolint:errorlint // the compiler does not wrap it
		err = e.error
	}
	return b, c.document, err
}

// MutationOf returns the operation of a generated mutation, which is add, update or delete, and its type.
func (c *Compiler) MutationOf(f *ast.Field) (operation string, t *model.Type) {
	for _, o := range [...]string{"add", "update", "delete"} {
		if len(f.Name) > len(o) && f.Name[:len(o)] == o {
			if t := c.Model.Type(f.Name[len(o):]); t != nil {
				return o, t
			}
		}
	}
	return "", nil
}

// Payload compiles the payload of a mutation. uids are the nodes that it shows.
func (c *Compiler) Payload(s request.Selected, t *model.Type, uids []graph.UID) (*Program, error) {
	p := &Program{Document: &dql.Document{}}
	c.document = p.Document
	fields, err := c.Operation.Select(s.Field().Definition.Type.Name(), s.Sets(), &c.visited)
	if err != nil {
		return nil, err
	}
	cascades, err := c.payloadCascades(s.Field())
	if err != nil {
		return nil, err
	}
	for i, f := range fields {
		r := Root{Key: f.Key, Field: f.Field(), Selected: f, Kind: Given}
		switch f.Field().Name {
		case "__typename":
			r.Kind = Typename
		case generate.LowerFirst(t.Name):
			if err := c.payloadNodes(&r, t, alias(i), uids, cascades); err != nil {
				return nil, err
			}
		}
		p.Roots = append(p.Roots, r)
	}
	p.HasRemoteFields, p.HasLambdaFields = c.hasRemoteFields, c.hasLambdaFields
	return p, nil
}

// payloadNodes compiles the nodes of a payload. With cascades, they have @cascade even if their field lacks it.
func (c *Compiler) payloadNodes(r *Root, t *model.Type, block string, uids []graph.UID, cascades bool) error {
	r.Kind, r.Block = Nodes, block
	args := c.Operation.Arguments(r.Field)
	filter, _ := args["filter"].(map[string]any)
	b := &dql.Block{Kind: dql.ResultBlock, Alias: block}
	fail := func(err error) error {
		if e, ok := err.(fieldError); ok { //nolint:errorlint // the compiler does not wrap it
			r.Kind, r.Err, r.Block = Nothing, e.error, ""
			return nil
		}
		return err
	}
	where, err := c.filter(t, filter)
	if err != nil {
		return fail(err)
	}
	if err := c.selectWhere(b, Query, t, and(uidFilter(uids...), where)); err != nil {
		return err
	}
	if err := c.page(&b.Page, &b.Order, t, args); err != nil {
		return fail(err)
	}
	l := &level{order: b.Order}
	if r.Nodes, err = c.object(l, t, r.Selected.Sets(), 1); err != nil {
		return err
	}
	b.Fields = l.fields
	if b.Cascade, err = c.cascade(r.Field, r.Nodes, l.fields, &b.Filter); err != nil {
		return err
	}
	if b.Cascade == nil && cascades {
		b.Cascade = require(r.Nodes, l.fields, nil, &b.Filter)
	}
	c.document.Blocks = append(c.document.Blocks, b)
	return nil
}

// WithEdges returns a query for the nodes of a type among uids that have an edge f.
func WithEdges(t *model.Type, f *model.Field, uids []graph.UID) *dql.Document {
	return &dql.Document{Blocks: []*dql.Block{{
		Kind: dql.ResultBlock, Alias: alias(0), Func: uidFilter(uids...).Func, Filter: and(typeFilter(t), has(f)),
		Fields: []*dql.Field{{Kind: dql.UIDField}},
	}}}
}

// HasNodes reports whether a payload contains nodes.
func (p *Program) HasNodes() bool { return len(p.Document.Blocks) > 0 }
