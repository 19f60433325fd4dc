package server

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/alpha/graphql"
	"dragg/alpha/internal/adminapi"
	"dragg/alpha/internal/admission"
	"dragg/alpha/txn"
	gql "dragg/graphql"
	"dragg/graphql/reply"
	"dragg/graphql/request"
	"dragg/graphql/transport"
	"dragg/internal/fault"
	"dragg/internal/rpc"
)

// graphQLHandler serves /graphql: the API of the uploaded schema.
func (s *Server) graphQLHandler() http.Handler {
	return &transport.Handler{
		Open: func(r *http.Request, header func(string) string) (*gql.Session, error) {
			authorization := header("Authorization")
			if settings := s.graphql.Settings(); settings != nil && settings.Authorization != nil &&
				strings.EqualFold(settings.Authorization.Header, "Authorization") {
				authorization = "" // the token is for the rules of the schema
			}
			identity := clientOf(header("X-Dgraph-AccessToken"), authorization).WithHost(rpc.HostOf(r.RemoteAddr)).On(r.TLS)
			isolation, err := txn.ParseIsolation(r.URL.Query().Get(txn.IsolationWord))
			p := &urlParams{r: r}
			options := graphql.SessionOptions{Isolation: isolation, Strict: p.flag(txn.StrictWord)}
			if err := errors.Join(err, p.err); err != nil {
				return nil, fault.Wrap(fault.Invalid, err)
			}
			return s.graphql.OpenWith(r.Context(), identity, header, options)
		},
		Subscribe: s.graphql.Subscribe,
		Settings:  s.graphql.Settings,
		ReadBody: func(r *http.Request) ([]byte, func(), error) {
			body, memory, err := s.readBody(r)
			return body, memory.Release, err
		},
		Detach: s.detachedContext,
	}
}

// httpAdmin serves /admin: GraphQL for users, groups, namespaces, the GraphQL schema, and operations on nodes, predicates and backups.
func (s *Server) httpAdmin(w http.ResponseWriter, r *http.Request) {
	in, memory, err := s.readAdminRequest(r)
	defer memory.Release()
	if err != nil {
		refuse(w, err)
		return
	}
	op, errs := s.admin.Parse(in)
	switch {
	case len(errs) > 0:
		s.sendJSON(w, gql.Refused(errs))
		return
	case op.Operation == ast.Mutation && adminapi.IsLink(r):
		w.Header().Set("Allow", "POST")
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusMethodNotAllowed)
		sendError(w, codeInvalidMethod, fault.New(fault.Invalid, "mutations need the method POST"), false)
		return
	}
	ctx, stop := s.detachedContext(r)
	defer stop()
	s.sendJSON(w, s.admin.Execute(ctx, identityOf(r), rpc.HostOf(r.RemoteAddr), s.operations.For(r, identityOf(r)), op))
}

// readAdminRequest reads a request to /admin from the parameters of the URL or from the body. The caller must release its memory.
func (s *Server) readAdminRequest(r *http.Request) (in request.Request, memory *admission.Reservation, err error) {
	body, memory, err := s.readBody(r)
	switch {
	case err != nil:
		return in, memory, err
	case adminapi.IsLink(r):
		if in, err = transport.ReadParameters(r); err == nil && !in.HasQuery {
			err = errors.New("the request has no parameter query")
		}
		return in, memory, err
	case mediaType(r) == "application/graphql":
		return request.Request{Query: string(body)}, memory, nil
	}
	in, err = transport.Decode(body)
	return in, memory, err
}

// httpGraphQLSchema serves /admin/schema, which replaces the GraphQL schema. The body is its text.
func (s *Server) httpGraphQLSchema(w http.ResponseWriter, r *http.Request) {
	body, memory, err := s.readBody(r)
	defer memory.Release()
	if err != nil {
		refuse(w, err)
		return
	}
	ctx, stop := s.detachedContext(r)
	defer stop()
	var exported []struct{ Schema string } // an export of Dgraph has a list with the schema of each namespace
	if json.Unmarshal(body, &exported) == nil && len(exported) == 1 {
		body = []byte(exported[0].Schema)
	} else if len(exported) > 1 {
		refuse(w, errors.New("the file is an export with the schemas of several namespaces: load its directory with dragg live --namespaces"))
		return
	}
	if err := s.graphql.Upload(ctx, identityOf(r), string(body)); err != nil {
		sendError(w, codeError, err, false)
		return
	}
	s.send(w, []byte(`{"data":{"code":"Success","message":"Done"}}`))
}

// httpCheckGraphQLSchema serves /admin/schema/validate, which checks a GraphQL schema without using it.
func (s *Server) httpCheckGraphQLSchema(w http.ResponseWriter, r *http.Request) {
	body, memory, err := s.readBody(r)
	defer memory.Release()
	if err != nil {
		refuse(w, err)
		return
	}
	if err := s.txns.CheckToken(r.Context(), identityOf(r)); err != nil {
		sendError(w, codeError, err, false)
		return
	}
	_, errs := gql.Load(string(body))
	if len(errs) == 0 { // clients expect the message under errors
		s.send(w, []byte(`{"errors":[{"message":"Schema is valid","extensions":{"code":"success"}}]}`))
		return
	}
	for _, e := range errs {
		e.Extensions = map[string]any{"code": CodeInvalidRequest}
	}
	text, err := json.Marshal(map[string]gqlerror.List{"errors": errs})
	if err != nil {
		sendError(w, codeError, errors.Join(fault.New(fault.Internal, "encoding the response failed"), err), false)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusBadRequest)
	if _, err := w.Write(text); err != nil {
		s.cfg.Logger.Debug("the client disconnected before the response", "err", err)
	}
}

// operationHandler returns the handler for a path that executes one operation. The parameter enable has the name of the argument.
func (s *Server) operationHandler(name string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		args := map[string]any{}
		if p := (&urlParams{r: r}); r.URL.Query().Has("enable") {
			if args["enable"] = p.flag("enable"); p.err != nil {
				refuse(w, p.err)
				return
			}
		}
		value, err := s.operations.For(r, identityOf(r))(r.Context(), name, args)
		if err != nil {
			sendError(w, codeError, err, false)
			return
		}
		s.sendJSON(w, value.(reply.Map)["response"])
	}
}
