package server

import (
	"context"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/dql"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/load/live"
	"dragg/protos/pb"
)

// service is the client API over gRPC.
type service struct {
	api.UnimplementedDgraphServer
	server *Server
}

// NewService returns the implementation of the client API.
func NewService(s *Server) api.DgraphServer { return &service{server: s} }

// Register adds the client API, the change stream and backups to a gRPC server. The server should be created with ServerOptions,
// which limit the size and the memory of requests.
func (s *Server) Register(r grpc.ServiceRegistrar) {
	api.RegisterDgraphServer(r, NewService(s))
	pb.RegisterChangeStreamServer(r, &changeService{server: s})
	pb.RegisterBackupServer(r, &backupService{server: s})
}

// ServerOptions returns the options for a gRPC server with the client API.
func (s *Server) ServerOptions() []grpc.ServerOption {
	return []grpc.ServerOption{
		grpc.MaxRecvMsgSize(s.cfg.RequestBytes),
		//lint:ignore SA1019 see gzipRequests
		grpc.RPCDecompressor(gzipRequests{memory: s.txns.RequestMemory(), maxBytes: s.cfg.RequestBytes}),
		grpc.ChainUnaryInterceptor(func(ctx context.Context, req any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
			if err := checkNamespace(ctx); err != nil {
				return nil, err
			}
			return next(ctx, req)
		}),
		grpc.ChainStreamInterceptor(func(srv any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
			if err := checkNamespace(stream.Context()); err != nil {
				return err
			}
			return next(srv, stream)
		}),
	}
}

// Query implements api.DgraphServer.
func (s *service) Query(ctx context.Context, req *api.Request) (*api.Response, error) {
	resp, err := s.do(ctx, req, nil)
	return resp, fault.ToGRPC(err)
}

// do executes a request. doc is the document from which it was parsed, or nil.
func (s *service) do(ctx context.Context, req *api.Request, doc txn.Document) (*api.Response, error) {
	opts, err := s.server.optionsOf(ctx)
	if err != nil {
		return nil, err
	}
	switch inCypher, err := isCypher(ctx); {
	case err != nil:
		return nil, err
	case inCypher:
		return s.server.grpcCypher(ctx, req, &opts)
	}
	opts.Document = doc
	return s.server.txns.Execute(ctx, senderOf(ctx), req, opts)
}

// optionsOf reads the options in the metadata of a request.
func (s *Server) optionsOf(ctx context.Context) (opts txn.Options, err error) {
	md, _ := metadata.FromIncomingContext(ctx)
	first := func(name string) string {
		if v := md[name]; len(v) > 0 {
			return v[0]
		}
		return ""
	}
	opts.Debug, opts.FloatFacets = first("debug") == "true", first(txn.FloatFacetsWord) == "true"
	opts.PasswordHashes = first(txn.PasswordHashesWord) == "true" && s.checkAdminMetadata(ctx) == nil // as for a backup
	isOldExporter := opts.FloatFacets && first(txn.PasswordHashesWord) == "true" && first(txn.TypedValuesWord) != "true"
	if isOldExporter && s.shard.State().Schema().ExpectsFurther() {
		return opts, fault.New(fault.Invalid, "this version of dragg would change or omit the data of Cypher: use the version of the server")
	}
	opts.Strict, opts.DeletesExposed = first(txn.StrictWord) == "true", first(txn.DeleteExposedWord) == "true"
	opts.Explain, opts.Profile = first(txn.ExplainWord) == "true", first(txn.ProfileWord) == "true"
	if opts.AsOf, err = txn.ReadAsOf(first); err != nil {
		return opts, fault.Wrap(fault.Invalid, err)
	}
	if opts.Isolation, err = txn.ParseIsolation(first(txn.IsolationWord)); err != nil {
		return opts, fault.Wrap(fault.Invalid, err)
	}
	opts.Limits, err = s.readQueryLimits(first)
	return opts, fault.Wrap(fault.Invalid, err)
}

// Alter implements api.DgraphServer.
func (s *service) Alter(ctx context.Context, op *api.Operation) (*api.Payload, error) {
	err := s.server.checkAdminMetadata(ctx)
	switch mode := strings.Join(metadata.ValueFromIncomingContext(ctx, live.SchemaModeKey), ""); {
	case mode == live.SchemaModeDefine:
		err = s.server.define(ctx, senderOf(ctx), op.Schema, err == nil)
	case err != nil:
	case mode == live.SchemaModeGraphQL:
		err = s.server.graphql.Upload(ctx, senderOf(ctx), op.Schema)
	default:
		err = s.server.alter(ctx, senderOf(ctx), op)
	}
	if err != nil {
		return nil, fault.ToGRPC(err)
	}
	return &api.Payload{Data: []byte("Done")}, nil
}

// CommitOrAbort implements api.DgraphServer.
func (s *service) CommitOrAbort(ctx context.Context, t *api.TxnContext) (*api.TxnContext, error) {
	out, err := s.server.txns.CommitOrAbort(ctx, senderOf(ctx), t)
	return out, fault.ToGRPC(err)
}

// ClusterKey is the key of the id of the cluster in the header of a CheckVersion response.
const ClusterKey = "cluster"

// apiVersion is the version of Dgraph whose API the server has. Clients compare it to decide which calls they may use.
const apiVersion = "v25.0.0"

// CheckVersion implements api.DgraphServer. The version of Dragg follows that of the API as build metadata, which comparisons ignore.
func (s *service) CheckVersion(ctx context.Context, _ *api.Check) (*api.Version, error) {
	header := metadata.Pairs(ClusterKey, s.server.cfg.ID.Cluster, live.RequestBytesKey, strconv.Itoa(s.server.cfg.RequestBytes))
	_ = grpc.SetHeader(ctx, header) // fails only if the request has ended
	return &api.Version{Tag: apiVersion + "+dragg." + strings.TrimPrefix(s.server.cfg.Version, "v")}, nil
}

// RunDQL implements api.DgraphServer. The text is a query, or a document with mutations, which are committed. The document may
// be JSON.
func (s *service) RunDQL(ctx context.Context, r *api.RunDQLRequest) (*api.Response, error) {
	req := &api.Request{
		Query: r.DqlQuery, Vars: r.Vars, ReadOnly: r.ReadOnly, BestEffort: r.BestEffort, RespFormat: r.RespFormat,
	}
	if err := s.server.txns.CheckToken(ctx, senderOf(ctx)); err != nil {
		return nil, fault.ToGRPC(err)
	}
	doc, err := documentOf(r.DqlQuery)
	if err != nil {
		return nil, fault.ToGRPC(fault.Wrap(fault.Invalid, err))
	}
	if doc != nil {
		stated := doc.Request()
		req.Query, req.Mutations, req.CommitNow = stated.Query, stated.Mutations, true
	}
	resp, err := s.do(ctx, req, doc)
	return resp, fault.ToGRPC(err)
}

// AllocateIDs implements api.DgraphServer.
func (s *service) AllocateIDs(ctx context.Context, r *api.AllocateIDsRequest) (*api.AllocateIDsResponse, error) {
	if err := s.server.reserveUIDs(ctx, metadata.ValueFromIncomingContext(ctx, live.UsedUIDsKey)); err != nil {
		return nil, fault.ToGRPC(err)
	}
	first, err := s.server.txns.Allocate(ctx, senderOf(ctx), r.LeaseType, r.HowMany)
	if err != nil {
		return nil, fault.ToGRPC(err)
	}
	return &api.AllocateIDsResponse{Start: first, End: first + r.HowMany - 1}, nil
}

// reserveUIDs reserves the uids below the given ends for a load into the namespace of the sender.
func (s *Server) reserveUIDs(ctx context.Context, ends []string) error {
	if len(ends) == 0 {
		return nil
	}
	user, err := s.require(ctx, senderOf(ctx), guardians)
	if err != nil {
		return err
	}
	var used graph.UIDBounds
	for _, text := range ends {
		end, err := strconv.ParseUint(text, 0, 64)
		if err != nil || !live.IsReservable(graph.UID(end-1)) {
			return fault.New(fault.Invalid, "%s: %q is not the end of uids that a database can have allocated", live.UsedUIDsKey, text)
		}
		used.AddEnds(end)
	}
	return s.txns.ReserveUIDs(ctx, namespaceOf(user), used)
}

// OperatorKey is a metadata key. A login with this key requests a token for the administration of the cluster.
const OperatorKey = "operator"

// Login implements api.DgraphServer. The response contains an encoded api.Jwt.
func (s *service) Login(ctx context.Context, r *api.LoginRequest) (*api.Response, error) {
	if err := s.server.checkAdminMetadata(ctx); err != nil {
		return nil, fault.ToGRPC(err)
	}
	t, err := s.server.txns.Login(ctx, access.Credentials{
		User: r.Userid, Password: r.Password, Namespace: graph.Namespace(r.Namespace), RefreshToken: r.RefreshToken,
		Host: rpc.HostOf(addressOf(ctx)),
	})
	if err == nil && strings.Join(metadata.ValueFromIncomingContext(ctx, OperatorKey), "") == "true" {
		t, err = s.server.cfg.Access.OperatorTokens(t)
	}
	if err != nil {
		return nil, fault.ToGRPC(err)
	}
	b, err := proto.Marshal(&api.Jwt{AccessJwt: t.Access, RefreshJwt: t.Refresh})
	return &api.Response{Json: b}, fault.ToGRPC(err)
}

// CreateNamespace implements api.DgraphServer.
func (s *service) CreateNamespace(ctx context.Context, _ *api.CreateNamespaceRequest) (*api.CreateNamespaceResponse, error) {
	ns, err := s.server.txns.CreateNamespace(ctx, senderOf(ctx), "")
	return &api.CreateNamespaceResponse{Namespace: uint64(ns)}, fault.ToGRPC(err)
}

// DropNamespace implements api.DgraphServer. A namespace that does not exist is not an error.
func (s *service) DropNamespace(ctx context.Context, r *api.DropNamespaceRequest) (*api.DropNamespaceResponse, error) {
	_, err := s.server.txns.DropNamespace(ctx, senderOf(ctx), graph.Namespace(r.Namespace))
	return &api.DropNamespaceResponse{}, fault.ToGRPC(err)
}

// ListNamespaces implements api.DgraphServer.
func (s *service) ListNamespaces(ctx context.Context, _ *api.ListNamespacesRequest) (*api.ListNamespacesResponse, error) {
	all, err := s.server.txns.Namespaces(ctx, senderOf(ctx))
	out := &api.ListNamespacesResponse{Namespaces: map[uint64]*api.Namespace{}}
	for _, ns := range all {
		out.Namespaces[uint64(ns)] = &api.Namespace{Id: uint64(ns)}
	}
	return out, fault.ToGRPC(err)
}

// UpdateExtSnapshotStreamingState implements api.DgraphServer.
func (s *service) UpdateExtSnapshotStreamingState(
	context.Context, *api.UpdateExtSnapshotStreamingStateRequest,
) (*api.UpdateExtSnapshotStreamingStateResponse, error) {
	return nil, disabled("bulk import over the network")
}

// StreamExtSnapshot implements api.DgraphServer.
func (s *service) StreamExtSnapshot(api.Dgraph_StreamExtSnapshotServer) error {
	return disabled("bulk import over the network")
}

// documentOf parses a document with mutations. It returns nil if the text is a query.
func documentOf(text string) (txn.Document, error) {
	switch {
	case dql.IsMutation(text):
		return txn.ReadRDFDocument(text)
	case isJSONObject(text):
		return txn.ReadJSONDocument([]byte(text))
	}
	return nil, nil
}

// isJSONObject reports whether the text is JSON and not DQL. It looks only at the beginning.
func isJSONObject(text string) bool {
	inner, ok := strings.CutPrefix(strings.TrimSpace(text), "{")
	return ok && strings.HasPrefix(strings.TrimSpace(inner), `"`)
}

// disabled returns the gRPC error for a feature that this server does not have.
func disabled(feature string) error {
	return fault.ToGRPC(fault.New(fault.Disabled, "%s: not enabled on this server", feature))
}
