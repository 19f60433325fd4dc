package graphql

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph"
	"dragg/graphql/compile"
	"dragg/graphql/remote"
	"dragg/graphql/reply"
	"dragg/query"
	"dragg/schema"
)

// customs contains the values of the custom fields of an operation.
type customs struct {
	roots map[string]*remote.Call // by the key of the root field
	nodes map[customNode]*remote.Call
}

// customNode identifies a custom field of a node.
type customNode struct {
	source *ast.Field
	uid    graph.UID
}

// fetchRoots determines the values of the custom fields at the root.
func (x *execution) fetchRoots(ctx context.Context, roots []compile.Root) {
	for i := range roots {
		if r := &roots[i]; r.Kind == compile.Remote {
			if x.customs.roots == nil {
				x.customs.roots = map[string]*remote.Call{}
			}
			x.customs.roots[r.Key] = x.fetchRoot(ctx, r)
		}
	}
}

func (x *execution) fetchRoot(ctx context.Context, r *compile.Root) *remote.Call {
	call := &remote.Call{Values: x.operation.Arguments(r.Field), Err: x.session.CheckToken()}
	if call.Err != nil {
		return call
	}
	if r.Custom.IsLambda {
		x.fetchLambda(ctx, r.Selected, []*remote.Call{call})
		return call
	}
	if r.Custom.DQL != "" {
		call.Result, call.Err = x.queryText(ctx, r)
		return call
	}
	if call.Selection, call.Err = selectionText(x.operation, r.Selected); call.Err != nil {
		return call
	}
	x.session.Remote.Fetch(ctx, r.Custom, x.Model.Settings.Secrets, x.session.Header, []*remote.Call{call})
	return call
}

// queryText executes the query of a field with @custom(dql:). The value of the field is the block of the result that has the same
// name.
func (x *execution) queryText(ctx context.Context, r *compile.Root) (any, error) {
	vars := map[string]string{}
	for name, v := range x.operation.Arguments(r.Field) {
		if v != nil {
			vars["$"+name] = compile.TextOf(v)
		}
	}
	text, err := x.txn.QueryText(ctx, r.Custom.DQL, vars)
	if err != nil {
		return nil, err
	}
	var blocks map[string]any
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if err := d.Decode(&blocks); err != nil {
		return nil, err
	}
	list, _ := blocks[r.Custom.Name].([]any)
	x.complete(x.Schema.Types[r.Field.Definition.Type.Name()], list)
	if r.Field.Definition.Type.Elem != nil {
		if list == nil {
			list = []any{}
		}
		return list, nil
	}
	if len(list) == 0 {
		return nil, nil
	}
	return list[0], nil
}

// complete adds to the objects of a query's result what the query language omits: empty lists, and the type that dgraph.type names.
func (x *execution) complete(def *ast.Definition, v any) {
	switch v := v.(type) {
	case []any:
		for _, o := range v {
			x.complete(def, o)
		}
	case map[string]any:
		stored, _ := v[schema.TypePredicate].([]any)
		for _, t := range x.Model.Types {
			if !t.IsAbstract() && slices.Contains(stored, any(t.StoredName)) {
				v["__typename"], def = t.Name, x.Schema.Types[t.Name]
			}
		}
		for _, f := range def.Fields {
			name := reply.RemoteName(f)
			if v[name] == nil && f.Type.Elem != nil {
				v[name] = []any{}
			}
			x.complete(x.Schema.Types[f.Type.Name()], v[name])
		}
	}
}

// fetchNodes determines the values of the custom fields of stored nodes. It reads the nodes first. It calls the endpoints only
// after it has released the result, so that no memory is reserved while it waits for other servers.
func (x *execution) fetchNodes(ctx context.Context, p *compile.Program) error {
	if !p.HasRemoteFields {
		return nil
	}
	var parents []reply.Parent
	err := x.txn.Query(ctx, p.Document, func(r *query.Result, _ int, _ func(int) error) error {
		parents = reply.Parents(p.Roots, r.Output.Blocks)
		return nil
	})
	if err != nil {
		return err
	}
	calls, order := map[*ast.Field][]*remote.Call{}, []*compile.Field(nil)
	x.customs.nodes = map[customNode]*remote.Call{}
	for _, parent := range parents {
		f := parent.Field
		call := &remote.Call{Values: parent.Values}
		if others := calls[f.Source]; len(others) > 0 {
			call.Selection = others[0].Selection
		} else {
			order = append(order, f)
			if call.Selection, err = selectionText(x.operation, f.Selected); err != nil {
				return err
			}
		}
		calls[f.Source] = append(calls[f.Source], call)
		x.customs.nodes[customNode{f.Source, parent.UID}] = call
	}
	for _, f := range order {
		if f.Custom.IsLambda {
			x.fetchLambda(ctx, f.Selected, calls[f.Source])
			continue
		}
		x.session.Remote.Fetch(ctx, f.Custom, x.Model.Settings.Secrets, x.session.Header, calls[f.Source])
	}
	return nil
}

// customValue returns the value of a custom field of a node.
func (x *execution) customValue(f *compile.Field, uid graph.UID) (any, error) {
	if call := x.customs.nodes[customNode{f.Source, uid}]; call != nil {
		return call.Result, call.Err
	}
	return nil, nil
}
