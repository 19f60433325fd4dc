package compile

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/generate"
	"dragg/graphql/model"
	"dragg/graphql/request"
)

// Compiler compiles the fields of one operation.
type Compiler struct {
	Operation *request.Operation
	Model     *model.Model
	// Guard limits the nodes that the sender may use; nil for no limit.
	Guard Guard
	// Permissions describes the sender. If it is nil, a query reads only the predicates that the request names.
	Permissions Permissions

	document *dql.Document
	visited  int
	vars     int
	// filterDepth is the number of edges that lead to the filter that is being compiled.
	filterDepth int

	hasRemoteFields, hasLambdaFields bool
}

// Guard specifies what a caller may do with the nodes of a type.
type Guard interface {
	// Filter returns the condition for the nodes of a type. A nil filter permits everything.
	Filter(c *Compiler, action Action, t *model.Type) (*dql.Filter, error)
}

// Action is an operation on the nodes of a type.
type Action uint8

// The actions that rules can limit.
const (
	Query Action = iota + 1
	Add
	Update
	Delete
	Password
)

// Query compiles a query or subscription.
func (c *Compiler) Query() (*Program, error) {
	p := &Program{Document: &dql.Document{}}
	c.document = p.Document
	root := c.Operation.Schema.Query
	if c.Operation.Operation == ast.Subscription {
		root = c.Operation.Schema.Subscription
	}
	fields, err := c.Operation.Select(root.Name, []ast.SelectionSet{c.Operation.SelectionSet}, &c.visited)
	if err != nil {
		return nil, err
	}
	for i, f := range fields {
		r, err := c.root(f, alias(i))
		if err != nil {
			return nil, err
		}
		p.Roots = append(p.Roots, r)
	}
	p.HasRemoteFields, p.HasLambdaFields = c.hasRemoteFields, c.hasLambdaFields
	return p, nil
}

// fieldError is an error that concerns only one field of the response.
type fieldError struct{ error }

func failField(format string, args ...any) error { return fieldError{fmt.Errorf(format, args...)} }

// root compiles a root field. A fieldError becomes the error of the field.
func (c *Compiler) root(s request.Selected, block string) (Root, error) {
	f := s.Field()
	r := Root{Key: s.Key, Field: f, Selected: s}
	switch f.Name {
	case "__typename":
		r.Kind = Typename
		return r, nil
	case "__schema", "__type":
		r.Kind = Introspect
		return r, nil
	case "_service":
		r.Kind = Service
		return r, nil
	}
	if custom := c.Model.Custom("Query", f.Name); custom != nil {
		r.Kind, r.Custom = Remote, custom
		if custom.Refusal != nil {
			r.Kind, r.Custom, r.Err = Nothing, nil, custom.Refusal
		}
		return r, nil
	}
	blocks := len(c.document.Blocks)
	err := c.stored(&r, s, block)
	if e, ok := err.(fieldError); ok { //nolint:errorlint // the compiler does not wrap it
		c.document.Blocks = c.document.Blocks[:blocks]
		r.Kind, r.Err, r.Block = Nothing, e.error, ""
		return r, nil
	}
	r.Blocks = c.document.Blocks[blocks:len(c.document.Blocks):len(c.document.Blocks)]
	return r, err
}

// stored compiles a root field that reads stored nodes.
func (c *Compiler) stored(r *Root, s request.Selected, block string) error {
	f := s.Field()
	args := c.Operation.Arguments(f)
	if f.Name == "_entities" {
		return c.entities(r, s, args, block)
	}
	operation, t := c.typeOf(f)
	if t == nil {
		return fmt.Errorf("unknown operation %s", f.Name)
	}
	b := &dql.Block{Kind: dql.ResultBlock, Alias: block}
	r.Block = block
	switch operation {
	case "get", "check":
		r.Kind = Node
		action := Query
		if operation == "check" {
			action = Password
		}
		root, err := c.identified(b, action, t, args)
		if err != nil || !root {
			r.Kind, r.Block = Nothing, ""
			return err
		}
	case "query":
		r.Kind = Nodes
		if err := c.page(&b.Page, &b.Order, t, args); err != nil {
			return err
		}
		filter, _ := args["filter"].(map[string]any)
		if err := c.selectNodes(b, Query, t, filter); err != nil {
			return err
		}
	case "similar":
		r.Kind = Nodes
		found, err := c.selectSimilar(b, t, args)
		if err != nil || !found {
			r.Kind, r.Block = Nothing, ""
			return err
		}
	case "aggregate":
		r.Kind = Counted
		filter, _ := args["filter"].(map[string]any)
		if err := c.selectNodes(b, Query, t, filter); err != nil {
			return err
		}
		nodes, fields, err := c.aggregates(t, s)
		r.Nodes, b.Fields = nodes, fields
		c.document.Blocks = append(c.document.Blocks, b)
		return err
	}
	l := &level{hasDistances: operation == "similar", order: b.Order}
	nodes, err := c.object(l, t, s.Sets(), 1)
	if err != nil {
		return err
	}
	if operation == "check" {
		password, _ := args[t.Secret.Name].(string)
		nodes.Secret = l.add(&dql.Field{Kind: dql.CheckPwdField, Attr: dql.Attr{Name: t.Secret.Predicate}, Password: password})
	}
	r.Nodes, b.Fields = nodes, l.fields
	b.Cascade, err = c.cascade(f, nodes, l.fields, &b.Filter)
	c.document.Blocks = append(c.document.Blocks, b)
	return err
}

// typeOf returns the generated operation of a root field and its type.
func (c *Compiler) typeOf(f *ast.Field) (operation string, t *model.Type) {
	for _, o := range [...]string{"get", "query", "aggregate", "check"} {
		if len(f.Name) <= len(o) || f.Name[:len(o)] != o {
			continue
		}
		name := f.Name[len(o):]
		if o == "check" && len(name) > len("Password") {
			name = name[:len(name)-len("Password")]
		}
		if t := c.Model.Type(name); t != nil {
			return o, t
		}
	}
	if name, ok := strings.CutPrefix(f.Name, generate.SimilarPrefix); ok {
		for _, suffix := range [...]string{generate.ByEmbeddingSuffix, generate.ByIDSuffix} {
			if t := c.Model.Type(strings.TrimSuffix(name, suffix)); t != nil {
				return "similar", t
			}
		}
	}
	return "", nil
}

// identified selects the node with the given identifiers. It returns false if no identifier is given.
func (c *Compiler) identified(b *dql.Block, action Action, t *model.Type, args map[string]any) (bool, error) {
	var conditions []*dql.Filter
	if t.ID != nil {
		if text, ok := args[t.ID.Name].(string); ok {
			uid, err := strconv.ParseUint(text, 0, 64)
			if err != nil {
				return false, failField("%q is not an ID: use an ID from an earlier response", text)
			}
			conditions = append(conditions, uidFilter(graph.UID(uid)))
		}
	}
	for _, f := range t.XIDs() {
		if v := args[f.Name]; v != nil {
			conditions = append(conditions, compare("eq", f, TextOf(v)))
		}
	}
	if len(conditions) == 0 {
		return false, nil
	}
	return true, c.selectWhere(b, action, t, and(conditions...))
}

// selectNodes sets the root function and filter of a block so that it finds the nodes of a type that match a filter of the request.
func (c *Compiler) selectNodes(b *dql.Block, action Action, t *model.Type, filter map[string]any) error {
	where, err := c.filter(t, filter)
	if err != nil {
		return err
	}
	if root, _ := splitRoot(where); root == nil || root.Name != "uid" && root.Name != "eq" {
		related, err := c.fromRelated(t, filter)
		if err != nil {
			return err
		}
		where = and(related, where)
	}
	return c.selectWhere(b, action, t, where)
}

func (c *Compiler) selectWhere(b *dql.Block, action Action, t *model.Type, where *dql.Filter) error {
	allowed, err := c.allowed(action, t)
	if err != nil {
		return err
	}
	c.selectTyped(b, t, and(where, allowed))
	return nil
}

// selectTyped sets the root function and filter of a block so that it finds the nodes of a type that match a condition.
func (c *Compiler) selectTyped(b *dql.Block, t *model.Type, where *dql.Filter) {
	root, rest := splitRoot(where)
	switch {
	case root != nil:
		b.Func, b.Filter = root, and(typeFilter(t), rest)
	case t.IsInterface() && b.Page.First > 0:
		b.Func, b.Filter = hasStoredType(t).Func, and(hasStoredType(t.Objects...), where)
	case t.IsInterface():
		// A node can have only the name of the interface: its type was removed, or has become the interface.
		// For all nodes of an interface, the intersection with a variable takes half the time of a second condition on dgraph.type.
		objects := c.newVariable()
		objects.Func, objects.Fields = hasStoredType(t.Objects...).Func, nil
		c.document.Blocks = append(c.document.Blocks, objects)
		isObject := function(&dql.Func{Name: "uid", Args: []dql.Arg{{Kind: dql.UIDVarArg, Text: objects.Var}}})
		b.Func, b.Filter = hasStoredType(t).Func, and(isObject, where)
	default:
		b.Func, b.Filter = hasStoredType(t.Objects...).Func, where
	}
}

// allowed returns the condition of the guard.
func (c *Compiler) allowed(action Action, t *model.Type) (*dql.Filter, error) {
	if c.Guard == nil {
		return nil, nil
	}
	return c.Guard.Filter(c, action, t)
}

// page sets the order and page of a list.
func (c *Compiler) page(p *dql.Page, order *[]dql.Order, t *model.Type, args map[string]any) error {
	for name, desc := range sortKeys(args["order"]) {
		*order = append(*order, dql.Order{Attr: attr(t.Field(name)), Desc: desc})
	}
	if n, ok := args["first"].(int64); ok {
		p.First = int(n)
	}
	if n, ok := args["offset"].(int64); ok {
		p.Offset = int(max(n, 0))
	}
	if after, ok := args["after"].(string); ok {
		uid, cursor, err := dql.ParseAfter(after)
		if err != nil || after != "" && (cursor != "") != (len(*order) > 0) {
			return failField("after: %q is not a position in this list: use %s from a response with the same order", after, model.CursorField)
		}
		p.After = uid
		if cursor != "" {
			(*order)[0].Cursor = cursor
		}
	}
	if p.First < 0 && len(*order) > 0 {
		return failField("first must not be negative with an order: reverse the order instead")
	}
	return nil
}

// sortKeys returns the names of the fields in an order, and whether each one is descending.
func sortKeys(order any) iter.Seq2[string, bool] {
	return func(yield func(string, bool) bool) {
		for o, _ := order.(map[string]any); o != nil; o, _ = o["then"].(map[string]any) {
			name, desc := o["asc"], false
			if name == nil {
				name, desc = o["desc"], true
			}
			if name != nil && !yield(name.(string), desc) {
				return
			}
		}
	}
}
