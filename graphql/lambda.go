package graphql

import (
	"context"
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph"
	"dragg/graphql/remote"
	"dragg/graphql/request"
)

// fetchLambda sets the results of the calls for a field with @lambda.
func (x *execution) fetchLambda(ctx context.Context, s request.Selected, calls []*remote.Call) {
	f := s.Field()
	parent := f.ObjectDefinition.Name
	if parent == "Subscription" {
		parent = "Query"
	}
	x.session.Lambda.Fetch(ctx, x.sender(), remote.LambdaField{
		Type: parent, Name: f.Name, Arguments: orEmpty(x.operation.Arguments(f)), Info: x.describe(s, new(int)),
	}, calls)
}

// sender returns the sender of the operation for the lambda server.
func (x *execution) sender() remote.Sender {
	sender := x.session.Sender
	if a := x.Model.Settings.Authorization; a != nil {
		sender.AuthHeader = &remote.AuthHeader{Key: a.Header, Value: x.session.Header(a.Header)}
	}
	return sender
}

// describe returns a requested field in the form of info.field, with expanded fragments. visited counts the selected fields.
func (x *execution) describe(s request.Selected, visited *int) map[string]any {
	f := s.Field()
	directives, fields := []any{}, []any{}
	for _, d := range f.Directives {
		directives = append(directives, map[string]any{"name": d.Name, "arguments": x.operation.Values(d)})
	}
	seen := map[*ast.Field]bool{}
	def := x.Schema.Types[f.Definition.Type.Name()]
	for _, t := range append([]*ast.Definition{def}, x.Schema.PossibleTypes[def.Name]...) {
		selected, err := x.operation.Select(t.Name, s.Sets(), visited)
		if err != nil {
			break // the selection is too large
		}
		for _, below := range selected {
			if !seen[below.Field()] {
				seen[below.Field()] = true
				fields = append(fields, x.describe(below, visited))
			}
		}
	}
	return map[string]any{
		"alias": s.Key, "name": f.Name, "arguments": orEmpty(x.operation.Arguments(f)), "directives": directives, "selectionSet": fields,
	}
}

func orEmpty(args map[string]any) map[string]any {
	if args == nil {
		return map[string]any{}
	}
	return args
}

// notify reports a committed mutation of the given nodes to the lambda server, if @lambdaOnMutate requests it.
func (m *mutate) notify(roots []graph.UID) {
	if len(roots) == 0 || !slices.Contains(m.t.Webhooks, m.action) {
		return
	}
	uids := make([]string, len(roots))
	for i, u := range roots {
		uids[i] = u.String()
	}
	details := map[string]any{"rootUIDs": uids}
	switch input := m.args["input"].(type) {
	case []any:
		details["input"] = input
	case map[string]any:
		details["setPatch"], details["removePatch"] = input["set"], input["remove"]
	}
	event := map[string]any{"__typename": m.t.Name, "operation": m.action, m.action: details}
	if t, ok := m.txn.(Committed); ok {
		event["commitTs"] = t.CommitTs()
	}
	m.session.Lambda.Notify(m.sender(), event)
}
