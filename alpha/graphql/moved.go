package graphql

import (
	"context"

	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/alpha/access"
	"dragg/alpha/internal/adminapi"
	gql "dragg/graphql"
	"dragg/graphql/request"
)

type (
	// Allocate allocates ids for a user.
	Allocate = adminapi.Allocate
	// Operate executes an operation that concerns this node or the whole cluster.
	Operate = adminapi.Operate
)

// Deprecated: Send requests to /admin of server.Server.Handler.
func (s *Service) ParseAdmin(r request.Request) (*request.Operation, gqlerror.List) {
	return s.admin().Parse(r)
}

// Deprecated: Send requests to /admin of server.Server.Handler.
func (s *Service) ExecuteAdmin(
	ctx context.Context, identity access.Identity, host string, operate Operate, op *request.Operation,
) *gql.Response {
	return s.admin().Execute(ctx, identity, host, operate, op)
}
