package systest

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"dragg/alpha"
	"dragg/alpha/server"
	"dragg/cluster/admin"
	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// Senders of the requests in TestPermissions. The other senders are programs with the token of an operator, and are named after the
// operator's role.
const (
	stranger = "stranger" // a sender without credentials
	user     = "user"     // a user without user groups
	tenant   = "tenant"   // an administrator of a namespace other than 0
	root     = "root"     // an administrator of namespace 0
	login    = "login"    // root with a token from dragg login
)

// Groups of senders for the table of permissions.
const (
	clients   = "user tenant root viewer operator admin security auditor"
	everybody = "stranger login " + clients
	viewers   = "login viewer operator admin security"
	operators = "login operator admin"
)

// httpPermissions and grpcPermissions list who may use each HTTP route and gRPC method. Before you add a route or method, decide
// who needs it.
func httpPermissions() map[string]string {
	table := map[string]string{
		"alpha /query": clients, "alpha /mutate": clients, "alpha /commit": clients, "alpha /alter": clients, "alpha /admin": clients, "alpha GET /admin": clients,
		"alpha /query/": everybody, "alpha /mutate/": everybody, "alpha /commit/": everybody, "alpha /alter/": everybody, // these only return errors
		"alpha POST /import":  clients,
		"alpha /cypher":       clients,
		"alpha /admin/schema": "tenant root", "alpha /admin/schema/validate": clients, "alpha /graphql": clients,
		"alpha GET /admin/schema/proposal": clients,
		"alpha /admin/shutdown":            "login root admin", "alpha /admin/draining": "login root operator admin",
		"alpha /admin/config/cache_mb": "login root admin", // only returns an error
		"alpha /login":                 everybody, "alpha /health": everybody, "alpha GET /ready": everybody, "alpha GET /metrics": everybody,
		"alpha GET /debug/prometheus_metrics": everybody, "alpha /probe/graphql": everybody, "alpha GET /ui/keywords": everybody,
		"alpha GET /{$}": everybody, "alpha GET /outages": everybody,
		"alpha GET /changes": "tenant root", "alpha /state": "login tenant root",
		"alpha GET /debug/pprof/": "login root", "alpha GET /debug/list": "login root", "alpha GET /debug/log": "login root",
		"alpha GET /debug/shard": "login root",

		"zero GET /health": everybody, "zero GET /ready": everybody, "zero GET /metrics": everybody, "zero GET /v1/openapi.json": everybody,
		"zero /v1/":       everybody, // only returns an error
		"zero GET /state": viewers, "zero /assign": operators, "zero /removeNode": "login admin", "zero /moveTablet": operators,
		"zero GET /debug/pprof/": operators, "zero GET /debug/log": "login admin", "zero GET /debug/state": "login admin",
		"zero GET /v1/audit":   "login auditor",
		"zero GET /v1/cluster": viewers, "zero GET /v1/nodes": viewers, "zero GET /v1/groups": viewers, "zero GET /v1/tablets": viewers,
		"zero GET /v1/moves": viewers, "zero GET /v1/operations": viewers, "zero GET /v1/operations/{id}": viewers,
		"zero GET /v1/rebalance/policy": viewers, "zero GET /v1/rebalance/plan": viewers,
		"zero GET /v1/access": viewers, "zero GET /v1/access/programs": viewers, "zero POST /v1/nodes": viewers, // only checks a new node
		"zero PUT /v1/access": "login security", "zero POST /v1/access/revocations": "login security",
		"zero POST /v1/access/root-password": "login security", "zero POST /v1/access/programs": "login security",
		"zero DELETE /v1/access/programs/{name}": "login security",
		"zero GET /v1/followers":                 viewers, "zero DELETE /v1/followers/{name}": operators,
		"zero GET /v1/feeds": viewers, "zero PUT /v1/feeds": "login", "zero DELETE /v1/feeds/{name}": "login admin",
		"zero GET /v1/backups": viewers, "zero PUT /v1/backups": "login", "zero DELETE /v1/backups/{name}": "login admin",
		"zero GET /v1/access/rules": viewers, "zero PUT /v1/access/rules": "login security",
		"zero DELETE /v1/access/rules/{namespace}/{group}/{type}": "login security",
		"zero GET /v1/topology":                                   viewers, "zero PUT /v1/topology": "login admin",
		"zero GET /v1/access/limits": viewers, "zero PUT /v1/access/limits": "login security",
		"zero DELETE /v1/nodes/{id}":     "login admin",
		"zero POST /v1/nodes/{id}/drain": operators, "zero POST /v1/nodes/{id}/undrain": operators, "zero POST /v1/groups/{id}/leader": operators,
		"zero POST /v1/tablets/{name}/move": operators, "zero POST /v1/tablets/{name}/split": operators, "zero DELETE /v1/moves/{id}": operators, "zero PUT /v1/rebalance/policy": operators,
		"zero POST /v1/tablets/{name}/join": operators, "zero DELETE /v1/tablets/{name}/join": operators,
		"zero PUT /v1/tablets/{name}/pin": operators, "zero DELETE /v1/tablets/{name}/pin": operators,
		"zero POST /v1/rebalance/run": operators, "zero POST /v1/example": operators,
		"zero GET /v1/queries": operators, "zero DELETE /v1/queries/{id}": operators,
		"zero GET /v1/queries/shapes": operators, "zero GET /v1/measurements": viewers, "zero GET /v1/events": viewers,
	}
	for route, allowed := range maps.Clone(table) {
		if path, ok := strings.CutPrefix(route, "zero "); ok && strings.Contains(path, "/v1/") {
			table["alpha "+path] = allowed // every node serves the API for operators, with the same permissions
		}
	}
	// Only an Alpha has stored data.
	for _, route := range []string{"POST /v1/example", "GET /v1/queries", "GET /v1/queries/shapes", "DELETE /v1/queries/{id}"} {
		table["alpha "+route] = "login"
	}
	return table
}

func grpcPermissions() map[string]string {
	return map[string]string{
		"api.Dgraph/CheckVersion": everybody, "api.Dgraph/Login": everybody,
		"api.Dgraph/Query": clients, "api.Dgraph/RunDQL": clients, "api.Dgraph/Alter": clients, "api.Dgraph/CommitOrAbort": clients,
		"api.Dgraph/AllocateIDs": "tenant root", "api.Dgraph/CreateNamespace": "root", "api.Dgraph/DropNamespace": "root",
		"api.Dgraph/ListNamespaces":                  "root",
		"api.Dgraph/UpdateExtSnapshotStreamingState": everybody, "api.Dgraph/StreamExtSnapshot": everybody, // these only return errors
		"dragg.Backup/Read": "root", "dragg.Backup/Write": "root", "dragg.ChangeStream/Confirm": "tenant root", "dragg.ChangeStream/Follow": "tenant root",
	}
}

// nodeServices are the services whose ports accept only the certificates of nodes.
func nodeServices() []string {
	return []string{
		"dragg.BoltPort", "dragg.Calls", "dragg.Jobs", "dragg.Peer", "dragg.PeerRequests", "dragg.Raft", "dragg.SiteComparison", "dragg.SiteExchange",
		"dragg.SitePeer", "dragg.Zero", "dragg.ZeroMonitor", "dragg.ZeroReads", "dragg.ZeroTurns",
	}
}

// credentialsOf returns the name and value of the header with the credentials of each sender.
func credentialsOf(t *testing.T, d *embedded.Database, client api.DgraphClient) map[string][2]string {
	t.Helper()
	token := func(name string, ns uint64, more ...string) string {
		r, err := client.Login(metadata.AppendToOutgoingContext(t.Context(), more...), &api.LoginRequest{Userid: name, Password: "password", Namespace: ns})
		if err != nil {
			t.Fatal(name, err)
		}
		var jwt api.Jwt
		if err := proto.Unmarshal(r.Json, &jwt); err != nil {
			t.Fatal(err)
		}
		return jwt.AccessJwt
	}
	const access, bearer = "X-Dgraph-AccessToken", "Authorization"
	all := map[string][2]string{stranger: {access, ""}, root: {access, token("groot", 0)}, login: {bearer, "Bearer " + token("groot", 0, server.OperatorKey, "true")}}
	as := metadata.AppendToOutgoingContext(t.Context(), "accessJwt", all[root][1])
	if _, err := client.Query(as, &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:u <dgraph.xid> "rita" .
		_:u <dgraph.type> "dgraph.type.User" .
		_:u <dgraph.password> "password" .`)}}}); err != nil {
		t.Fatal(err)
	}
	ns, err := client.CreateNamespace(as, &api.CreateNamespaceRequest{})
	if err != nil {
		t.Fatal(err)
	}
	all[user], all[tenant] = [2]string{access, token("rita", 0)}, [2]string{access, token("groot", ns.Namespace)}
	for _, role := range admin.Roles() {
		hash := sha256.Sum256([]byte(role))
		if err := d.ChangeAccess(t.Context(), &pb.AccessChange{AddProgram: &pb.ProgramToken{
			Name: role, Role: role, Hash: hash[:], EndMs: time.Now().Add(time.Hour).UnixMilli(),
		}}); err != nil {
			t.Fatal(err)
		}
		all[role] = [2]string{bearer, "Bearer " + role}
	}
	return all
}

// compare checks that exactly the senders in permitted may use the route or method called name, according to the table. It then
// deletes the entry, so that the table finally contains only routes and methods that do not exist.
func compare(t *testing.T, table map[string]string, name string, permitted []string) {
	t.Helper()
	want, ok := table[name]
	if !ok {
		t.Errorf("%s: missing in the table of permissions; used by %q", name, permitted)
		return
	}
	allowed := strings.Fields(want)
	slices.Sort(allowed)
	slices.Sort(permitted)
	if !slices.Equal(allowed, permitted) {
		t.Errorf("%s:\nallowed to %q\nused by    %q", name, allowed, permitted)
	}
	delete(table, name)
}

// Every HTTP route and gRPC method of both servers, and the Bolt port, refuses everybody whom the table of permissions does not list.
func TestPermissions(t *testing.T) {
	d := startDatabase(t, alpha.Config{})
	conn, err := grpc.NewClient(serveTCP(t, d), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	senders := credentialsOf(t, d, api.NewDgraphClient(conn))
	t.Run("HTTP", func(t *testing.T) {
		table := httpPermissions()
		for name, one := range map[string]struct {
			handler http.Handler
			routes  []admin.Route
		}{"alpha ": {d.Server().Handler(), d.Server().Routes()}, "zero ": {d.Zero().Handler(), d.Zero().Routes()}} {
			web := httptest.NewServer(one.handler)
			defer web.Close()
			for _, r := range one.routes {
				var let []string
				for sender, header := range senders {
					if mayCall(t, web.Client(), web.URL, r.Pattern, header) {
						let = append(let, sender)
					}
				}
				compare(t, table, name+r.Pattern, let)
			}
		}
		if len(table) > 0 {
			t.Errorf("these routes do not exist: %q", slices.Sorted(maps.Keys(table)))
		}
	})
	t.Run("gRPC", func(t *testing.T) {
		table, s := grpcPermissions(), grpc.NewServer()
		d.Server().Register(s)
		for _, method := range methodsOf(s) {
			var let []string
			for sender, header := range senders {
				key := map[string]string{"X-Dgraph-AccessToken": "accessJwt"}[header[0]]
				ctx := metadata.AppendToOutgoingContext(t.Context(), cmp.Or(key, header[0]), header[1])
				err := call(ctx, conn, method)
				refused := status.Code(err) == codes.Unauthenticated || status.Code(err) == codes.PermissionDenied
				if !refused || strings.Contains(err.Error(), "invalid username or password") {
					let = append(let, sender)
				}
			}
			compare(t, table, method, let)
		}
		if len(table) > 0 {
			t.Errorf("these methods do not exist: %q", slices.Sorted(maps.Keys(table)))
		}
	})
	t.Run("Bolt", func(t *testing.T) {
		table, address := map[string]string{"ROUTE": clients, "RUN": clients}, serveBolt(t, d)
		var routed, run []string
		for sender, header := range senders {
			auth := neo4j.BearerAuth(strings.TrimPrefix(header[1], "Bearer "))
			if sender == stranger {
				auth = neo4j.NoAuth()
			}
			if boltDriver(t, "neo4j://"+address, auth).VerifyConnectivity(t.Context()) == nil {
				routed = append(routed, sender)
			}
			if _, err := runOnce(t.Context(), boltDriver(t, "bolt://"+address, auth), "RETURN 1"); err == nil {
				run = append(run, sender)
			}
		}
		compare(t, table, "ROUTE", routed)
		compare(t, table, "RUN", run)
	})
}

// credentialError matches the errors of requests without sufficient credentials, which an Alpha sends with status 200.
var credentialError = regexp.MustCompile(`no accessJwt available|unable to parse jwt token|Only (guardians|superadmin)|needs an operator`)

// mayCall reports whether a sender may use an HTTP route. The request is invalid, so that it changes nothing.
func mayCall(t *testing.T, client *http.Client, url, pattern string, header [2]string) bool {
	t.Helper()
	method, path, ok := strings.Cut(pattern, " ")
	if !ok {
		method, path = http.MethodPost, pattern
	}
	path = regexp.MustCompile(`{[^$}]*}`).ReplaceAllString(strings.TrimSuffix(path, "{$}"), "999")
	body := strings.NewReader(`{"query": "{ getCurrentUser { name } }", "refresh_token": "x"}`)
	r, err := http.NewRequestWithContext(t.Context(), method, url+path+"?once=true&query=%7BgetCurrentUser%7Bname%7D%7D", body)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set(header[0], header[1])
	resp, err := client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode != http.StatusUnauthorized && resp.StatusCode != http.StatusForbidden && !credentialError.Match(b)
}

// methodsOf returns the names of all methods of a server, in the form SERVICE/METHOD.
func methodsOf(s *grpc.Server) (names []string) {
	for service, info := range s.GetServiceInfo() {
		for _, m := range info.Methods {
			names = append(names, service+"/"+m.Name)
		}
	}
	slices.Sort(names)
	return names
}

// call sends a request to a method and returns the error. Most requests are empty.
func call(ctx context.Context, conn *grpc.ClientConn, method string) error {
	ctx, cancel := context.WithTimeout(ctx, await.Limit)
	defer cancel()
	var in proto.Message = &emptypb.Empty{}
	switch method {
	case "api.Dgraph/Login":
		in = &api.LoginRequest{RefreshToken: "x"}
	case "api.Dgraph/AllocateIDs":
		in = &api.AllocateIDsRequest{LeaseType: api.LeaseType_UID}
	case "dragg.ChangeStream/Follow":
		in = &pb.FollowRequest{Once: true}
	}
	s, err := conn.NewStream(ctx, &grpc.StreamDesc{ServerStreams: true, ClientStreams: true}, "/"+method)
	if err != nil {
		return err
	}
	if err := errors.Join(s.SendMsg(in), s.CloseSend()); err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	return s.RecvMsg(&emptypb.Empty{})
}

// The ports for nodes refuse everybody without the certificate of a node, whatever they request.
func TestNodePortsNeedCertificates(t *testing.T) {
	d, dir := startDatabase(t, alpha.Config{}), filepath.Join(t.TempDir(), "certs")
	if err := errors.Join(certs.CreateCA(dir), certs.CreateNode(dir, []string{"localhost"}, time.Hour),
		certs.CreateClient(dir, "rita", certs.UserRole("rita"), time.Hour),
		certs.CreateClient(dir, "olga", certs.OperatorRole(string(admin.Manager)), time.Hour)); err != nil {
		t.Fatal(err)
	}
	node, err := certs.Open(dir, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer(grpc.Creds(credentials.NewTLS(node.ForNodes())))
	d.Zero().Register(s)
	d.RegisterPeer(noRaft{s})
	if services := slices.Sorted(maps.Keys(s.GetServiceInfo())); !slices.Equal(services, nodeServices()) {
		t.Errorf("the services for nodes are %q: decide who may use a new one", services)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = s.Serve(l) }() // ends with Stop
	defer s.Stop()
	for _, name := range []string{"node", "rita", "olga", stranger} {
		secure := node.DialNodes()
		switch name {
		case "node":
		case stranger:
			secure = &tls.Config{InsecureSkipVerify: true}
		default:
			client, err := certs.OpenClient(dir, name)
			if err != nil {
				t.Fatal(err)
			}
			secure = client.DialServer()
			secure.ServerName = "localhost"
		}
		conn, err := grpc.NewClient(l.Addr().String(), grpc.WithTransportCredentials(credentials.NewTLS(secure)))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		if name == "node" {
			if _, err := pb.NewZeroClient(conn).Identify(t.Context(), &pb.IdentifyRequest{}); err != nil {
				t.Errorf("a node: %v", err)
			}
			continue
		}
		for _, method := range methodsOf(s) {
			if err := call(t.Context(), conn, method); status.Code(err) != codes.Unavailable {
				t.Errorf("%s as %q: %v", method, name, err)
			}
		}
	}
}

// noRaft registers the services of an Alpha except Raft and Calls, which the Zero on the same gRPC server has registered.
type noRaft struct{ *grpc.Server }

func (s noRaft) RegisterService(d *grpc.ServiceDesc, impl any) {
	if d.ServiceName != pb.Raft_ServiceDesc.ServiceName && d.ServiceName != pb.Calls_ServiceDesc.ServiceName {
		s.Server.RegisterService(d, impl)
	}
}
