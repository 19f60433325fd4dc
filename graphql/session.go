package graphql

import (
	"context"
	"log/slog"
	"runtime/debug"

	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/graphql/authorize"
	"dragg/graphql/remote"
	"dragg/graphql/request"
)

// Session is the API as the sender of a request sees it, with a transaction that reads the newest snapshot.
type Session struct {
	API      *API // nil if there is no schema
	Database Database
	Txn      Txn
	// Header returns a header of the request, or "".
	Header func(name string) string
	// Remote calls the endpoints of custom fields.
	Remote *remote.Client
	// Lambda calls the lambda server, to which Sender identifies the sender of the request.
	Lambda *remote.Lambda
	Sender remote.Sender
	// Context is the context of the request.
	Context context.Context // a session lives no longer than its request or subscription
	// Key identifies the sender. Senders with the same key see the same data.
	Key string
	// HideSchema refuses introspection. HideExtensions omits the cost of an operation from its response.
	HideSchema, HideExtensions bool
	// IsCurrent reports whether API is still in use.
	IsCurrent func() bool
	Logger    *slog.Logger

	verified *authorize.Claims // nil before the first use
}

// claims returns the claims in the token of the request.
func (s *Session) claims() *authorize.Claims {
	if a := s.API.Model.Settings.Authorization; s.verified == nil && a != nil {
		// The calls for the keys have their own deadline.
		find := s.API.keys.Find(s.Context, a.JWKURLs, s.Remote.Get)
		s.verified = authorize.ReadToken(a, s.Header(a.Header), find)
	} else if s.verified == nil {
		s.verified = &authorize.Claims{}
	}
	return s.verified
}

// CheckToken returns an error if the token of the request is not valid.
func (s *Session) CheckToken() error { return s.claims().Err() }

// NoSchema is the message for requests before a schema is uploaded. Clients look for this text.
const NoSchema = "There's no GraphQL schema in Dgraph. Use the /admin API to add a GraphQL schema"

// Parse returns the operation of a request, or the response that refuses it.
func (s *Session) Parse(r request.Request) (*request.Operation, *Response) {
	if s.API == nil {
		return nil, Refused(gqlerror.List{gqlerror.Errorf("the request was not executed. %s", NoSchema)})
	}
	return s.API.Parse(r)
}

// Execute executes an operation.
func (s *Session) Execute(ctx context.Context, op *request.Operation) (r *Response) {
	defer func() { // an operation of a WebSocket or subscription would end the process
		if p := recover(); p != nil {
			s.Logger.Error("GraphQL operation panicked; this is a bug, please report it", "panic", p, "stack", string(debug.Stack()))
			r = Refused(gqlerror.List{gqlerror.Errorf("internal error: %v", p)})
		}
	}()
	return s.API.Execute(ctx, s, op)
}
