package graphql

import (
	"errors"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/formatter"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/graphql/authorize"
	"dragg/graphql/generate"
	"dragg/graphql/model"
	"dragg/graphql/remote"
	"dragg/graphql/request"
)

// API is the API of an uploaded schema. It is safe for concurrent use.
type API struct {
	Model *model.Model
	// Schema is the schema that introspection shows. Requests may also use the additions that it hides.
	Schema *ast.Schema
	parser *request.Parser
	rules  *authorize.Rules // nil if the schema limits nobody
	keys   authorize.KeySet
}

// Load returns the API of a new schema, or the errors in its text.
func Load(text string) (*API, gqlerror.List) { return load(model.Parse(text)) }

// LoadStored is like Load, but accepts the schemas that older versions accepted.
func LoadStored(text string) (*API, gqlerror.List) { return load(model.ParseStored(text)) }

func load(m *model.Model, errs gqlerror.List) (*API, gqlerror.List) {
	if len(errs) > 0 {
		return nil, errs
	}
	s, err := generate.Schema(m)
	if err != nil {
		return nil, ErrorsOf(err)
	}
	a := &API{Model: m, Schema: s, parser: &request.Parser{Schema: s, Limits: request.DefaultLimits()}}
	if !m.Settings.ShowsAdditions {
		if a.Schema, err = (generate.Options{HideAdditions: true}).Schema(m); err != nil {
			return nil, ErrorsOf(err)
		}
	}
	if hasExternalIDs(m) {
		if s, err = (generate.Options{TextIDs: true}).Schema(m); err != nil {
			return nil, ErrorsOf(err)
		}
		a.parser.Fallback = &request.Parser{Schema: s, Limits: a.parser.Limits}
	}
	for _, c := range m.Customs() {
		if c.HTTP == nil {
			continue
		}
		if err := remote.CheckBody(c.HTTP.Body); err != nil {
			return nil, gqlerror.List{gqlerror.ErrorPosf(c.Definition.Position, "%s.%s: %v", c.Parent.Name, c.Name, err)}
		}
	}
	if !isLimited(m) {
		return a, nil
	}
	if a.rules, errs = rulesOf(m, generate.Options{AllQueries: true}); len(errs) > 0 && hasExternalIDs(m) {
		a.rules, _ = rulesOf(m, generate.Options{AllQueries: true, TextIDs: true})
	}
	if a.rules == nil {
		return nil, errs
	}
	return a, nil
}

// rulesOf returns the rules of a model, or nil and their errors.
func rulesOf(m *model.Model, variant generate.Options) (*authorize.Rules, gqlerror.List) {
	s, err := variant.Schema(m)
	if err != nil {
		return nil, ErrorsOf(err)
	}
	rules, errs := authorize.New(m, s)
	if len(errs) > 0 {
		return nil, errs
	}
	return rules, nil
}

func hasExternalIDs(m *model.Model) bool {
	return slices.ContainsFunc(m.Types, func(t *model.Type) bool { return t.Key != nil && t.Key.IsExternalID() })
}

// isLimited reports whether the result of an operation may depend on the token of its sender.
func isLimited(m *model.Model) bool {
	return m.Settings.Authorization != nil || slices.ContainsFunc(m.Types, func(t *model.Type) bool { return t.Rules != nil })
}

// ErrorsOf returns an error as a list for a response.
func ErrorsOf(err error) gqlerror.List {
	if list, ok := errors.AsType[gqlerror.List](err); ok {
		return list
	}
	if e, ok := errors.AsType[*gqlerror.Error](err); ok {
		return gqlerror.List{e}
	}
	return gqlerror.List{gqlerror.Wrap(err)}
}

// forwardsHeaders reports whether custom fields send headers of the client to other servers.
func (a *API) forwardsHeaders() bool {
	return slices.ContainsFunc(a.Model.Customs(), func(c *model.Custom) bool {
		return c.IsLambda || c.HTTP != nil && len(c.HTTP.ForwardHeaders) > 0
	})
}

// SenderHeaders returns the names of the headers that identify the sender of a request. Its response can depend on them.
func (a *API) SenderHeaders() []string {
	names := []string{"X-Dgraph-AccessToken", "Authorization"}
	if t := a.Model.Settings.Authorization; t != nil && !strings.EqualFold(t.Header, "Authorization") {
		names = append(names, t.Header)
	}
	for _, c := range a.Model.Customs() {
		if c.HTTP == nil {
			continue
		}
		for _, h := range c.HTTP.ForwardHeaders {
			_, name := model.SplitHeader(h)
			names = append(names, name)
		}
	}
	return names
}

// SDL returns the schema that clients see as text.
func (a *API) SDL() string {
	var b strings.Builder
	formatter.NewFormatter(&b).FormatSchema(a.Schema)
	return b.String()
}
