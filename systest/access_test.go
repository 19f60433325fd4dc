package systest

import (
	"context"
	"crypto/sha256"
	"fmt"
	"math"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/crypto/bcrypt"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/systest/embedded"
	"dragg/systest/golden"
)

// startDatabase starts a database with access control. The password of its administrator groot is "password".
func startDatabase(t *testing.T, cfg alpha.Config) *embedded.Database {
	t.Helper()
	cfg.Access, cfg.RootPasswordFile = true, filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(cfg.RootPasswordFile, []byte("password\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return embedded.ForTestWith(t, cfg)
}

// startWithAccess is like startDatabase, and serves clients.
func startWithAccess(t *testing.T) target {
	t.Helper()
	d := startDatabase(t, alpha.Config{})
	dgraph, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return target{dgraph: dgraph, http: url}
}

// With access control, the server returns the recorded responses to the requests in testdata/access. Each file runs on a new
// database.
func TestGoldenAccess(t *testing.T) {
	t.Parallel() // the test mostly waits
	files, err := filepath.Glob(filepath.Join("testdata", "access", "*.txt"))
	if err != nil || len(files) == 0 {
		t.Fatal(err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			passed, _ := replay(t, startWithAccess(t), file, nil)
			t.Logf("%d cases passed", passed)
		})
	}
}

// serveTCP serves the gRPC API of a database on a local port, for clients that need an address.
func serveTCP(t testing.TB, d *embedded.Database) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer(d.Server().ServerOptions()...)
	d.Server().Register(s)
	go func() { _ = s.Serve(l) }() // ends with Stop
	t.Cleanup(s.Stop)
	return l.Addr().String()
}

// The standard client logs in with a connection string, and renews its login when the access token has expired.
func TestClientRenewsItsLogin(t *testing.T) {
	t.Parallel()
	d := startDatabase(t, alpha.Config{AccessTokenLifetime: time.Second})
	address := serveTCP(t, d)
	if _, err := dgo.Open("dgraph://groot:wrong-password@" + address + "?sslmode=disable"); err == nil || !strings.Contains(err.Error(), "invalid username") {
		t.Errorf("a wrong password: %v", err)
	}
	client, err := dgo.Open("dgraph://groot:password@" + address + "?sslmode=disable&namespace=0")
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	first := client.GetJwt()
	for until := time.Now().Add(3 * time.Second); time.Now().Before(until); time.Sleep(100 * time.Millisecond) {
		if _, err := client.NewTxn().Mutate(t.Context(), &api.Mutation{SetNquads: []byte(`_:x <name> "x" .`), CommitNow: true}); err != nil {
			t.Fatal(err)
		}
	}
	if now := client.GetJwt(); now.AccessJwt == first.AccessJwt {
		t.Error("the access token did not expire")
	}
	if _, err := d.Executor().Execute(t.Context(), access.Client(first.AccessJwt), &api.Request{Query: "{ q(func: uid(1)) { uid } }"},
		txn.Options{}); err == nil || !strings.Contains(err.Error(), "Token is expired") {
		t.Errorf("the first token: %v", err)
	}
}

// A changed permission applies to every query that begins after the change, even while earlier queries of the same user are
// running.
func TestPermissionChangesWhileReading(t *testing.T) {
	to := startWithAccess(t)
	root := loginAs(t, to, "groot", "password")
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(to.dgraph.NewTxn().Mutate(root, &api.Mutation{CommitNow: true, SetNquads: []byte(`_:x <name> "visible" .
		_:u <dgraph.xid> "rita" .
		_:u <dgraph.password> "password" .
		_:u <dgraph.user.group> _:g .
		_:g <dgraph.xid> "readers" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "name" .
		_:r <dgraph.rule.permission> "4" .`)}))
	rita := loginAs(t, to, "rita", "password")
	// state is even while the permission does not change. The user has the permission if state is a multiple of 4.
	var state atomic.Int64
	ctx, stop := context.WithCancel(t.Context())
	var readers errgroup.Group
	var reads atomic.Int64
	for range 4 {
		readers.Go(func() error {
			for ctx.Err() == nil {
				before := state.Load()
				r, err := to.dgraph.NewReadOnlyTxn().Query(rita, `{ q(func: has(name)) { name } }`)
				if err != nil {
					return err
				}
				reads.Add(1)
				if state.Load() == before && before%2 == 0 && strings.Contains(string(r.Json), "visible") != (before%4 == 0) {
					return fmt.Errorf("state %d: the response is %s", before, r.Json)
				}
			}
			return nil
		})
	}
	for i := range 100 {
		state.Add(1)
		_, err := to.dgraph.RunDQL(root, fmt.Sprintf(`upsert { query { r as var(func: eq(dgraph.rule.predicate, "name")) }
			mutation { set { uid(r) <dgraph.rule.permission> "%d" . } } }`, 4*(i%2)))
		if err != nil {
			t.Error(err)
			break
		}
		state.Add(1)
		time.Sleep(5 * time.Millisecond)
	}
	stop()
	if err := readers.Wait(); err != nil {
		t.Error(err)
	}
	t.Logf("%d queries", reads.Load())
}

// loginAs returns a context with the access token of a user.
func loginAs(t *testing.T, to target, user, password string) context.Context {
	t.Helper()
	r, err := to.dgraph.GetAPIClients()[0].Login(t.Context(), &api.LoginRequest{Userid: user, Password: password})
	if err != nil {
		t.Fatal(err)
	}
	var jwt api.Jwt
	if err := proto.Unmarshal(r.Json, &jwt); err != nil {
		t.Fatal(err)
	}
	return metadata.AppendToOutgoingContext(t.Context(), "accessJwt", jwt.AccessJwt)
}

// Without a token, the server refuses every request that requires a login, over gRPC and HTTP.
func TestEveryRequestNeedsAToken(t *testing.T) {
	to := startWithAccess(t)
	client := to.dgraph.GetAPIClients()[0]
	for name, call := range map[string]func() error{
		"Query": func() error { _, err := client.Query(t.Context(), &api.Request{Query: "schema {}"}); return err },
		"RunDQL": func() error {
			_, err := client.RunDQL(t.Context(), &api.RunDQLRequest{DqlQuery: "schema {}"})
			return err
		},
		"Alter":         func() error { _, err := client.Alter(t.Context(), &api.Operation{DropAll: true}); return err },
		"CommitOrAbort": func() error { _, err := client.CommitOrAbort(t.Context(), &api.TxnContext{StartTs: 1}); return err },
		"AllocateIDs": func() error {
			_, err := client.AllocateIDs(t.Context(), &api.AllocateIDsRequest{HowMany: 1})
			return err
		},
		"CreateNamespace": func() error { _, err := client.CreateNamespace(t.Context(), &api.CreateNamespaceRequest{}); return err },
		"DropNamespace": func() error {
			_, err := client.DropNamespace(t.Context(), &api.DropNamespaceRequest{Namespace: 1})
			return err
		},
		"ListNamespaces": func() error { _, err := client.ListNamespaces(t.Context(), &api.ListNamespacesRequest{}); return err },
	} {
		if err := call(); status.Code(err) != codes.Unauthenticated {
			t.Errorf("%s: %v", name, err)
		}
	}
	session := &golden.Session{Dgraph: to.dgraph, HTTP: to.http}
	for _, path := range []string{
		"POST /query application/dql", "POST /mutate application/rdf", "POST /commit?startTs=1", "POST /alter", "GET /state", "GET /debug/pprof/",
	} {
		got := session.Run(t.Context(), golden.Case{Command: "http " + path, Body: `{ set { _:x <x> "x" . } }`})
		if !strings.Contains(got, "no accessJwt available") {
			t.Errorf("%s: %s", path, got)
		}
	}
}

// A transaction belongs to the user who began it. Its owner can continue it without the transaction token, as clients of the HTTP
// API do.
func TestTransactionsBelongToUsers(t *testing.T) {
	to := startWithAccess(t)
	root := loginAs(t, to, "groot", "password")
	if _, err := to.dgraph.NewTxn().Mutate(root, &api.Mutation{CommitNow: true, SetNquads: []byte(`_:u <dgraph.xid> "will" .
		_:u <dgraph.password> "password" .
		_:u <dgraph.user.group> _:g .
		_:g <dgraph.xid> "writers" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "name" .
		_:r <dgraph.rule.permission> "6" .
		_:x <name> "x" .`)}); err != nil {
		t.Fatal(err)
	}
	will, client := loginAs(t, to, "will", "password"), to.dgraph.GetAPIClients()[0]
	write := func(ctx context.Context, start uint64, hash string) (*api.Response, error) {
		return client.Query(ctx, &api.Request{StartTs: start, Hash: hash, Mutations: []*api.Mutation{{SetNquads: []byte(`_:x <name> "y" .`)}}})
	}
	begun, err := write(root, 0, "")
	if err != nil {
		t.Fatal(err)
	}
	start, hash := begun.Txn.StartTs, begun.Txn.Hash
	for _, h := range []string{hash, ""} {
		if _, err := write(will, start, h); err == nil || !strings.Contains(err.Error(), "hash mismatch") {
			t.Errorf("another user wrote with the token %q: %v", h, err)
		}
		if _, err := client.CommitOrAbort(will, &api.TxnContext{StartTs: start, Hash: h, Aborted: true}); err == nil {
			t.Errorf("another user aborted with the token %q", h)
		}
	}
	if _, err := write(root, start, ""); err != nil {
		t.Error(err)
	}
	if _, err := client.CommitOrAbort(root, &api.TxnContext{StartTs: start}); err != nil {
		t.Error(err)
	}
}

// A program that authenticates with its own token has the permissions of its user groups, until the token expires or is removed.
func TestProgramTokens(t *testing.T) {
	d := embedded.ForTestWith(t, alpha.Config{Access: true})
	hash := sha256.Sum256([]byte("secret"))
	change := func(c *pb.AccessChange) {
		t.Helper()
		if err := d.ChangeAccess(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	ask := func() string {
		r, err := d.Executor().Execute(t.Context(), access.Program("secret"), &api.Request{Query: "{ q(func: has(name)) { name age } }"}, txn.Options{})
		if err != nil {
			return err.Error()
		}
		return string(r.Json)
	}
	if _, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{CommitNow: true, Mutations: []*api.Mutation{{
		SetNquads: []byte(`_:g <dgraph.xid> "readers" .
			_:g <dgraph.acl.rule> _:r .
			_:r <dgraph.rule.predicate> "name" .
			_:r <dgraph.rule.permission> "4" .
			_:x <name> "x" .
			_:x <age> "7" .`),
	}}}, txn.Options{}); err != nil {
		t.Fatal(err)
	}
	refused := "unable to parse jwt token: the program or its signing key is unknown"
	for _, step := range []struct {
		change *pb.AccessChange
		want   string
	}{
		{nil, refused},
		{&pb.AccessChange{AddProgram: &pb.ProgramToken{Name: "p", Hash: hash[:], Groups: []string{"readers", "none"}, EndMs: math.MaxInt64}}, `{"q":[{"name":"x"}]}`},
		{&pb.AccessChange{AddProgram: &pb.ProgramToken{Name: "p", Hash: hash[:], Groups: []string{"none"}, EndMs: math.MaxInt64}}, `{}`},
		{&pb.AccessChange{AddProgram: &pb.ProgramToken{Name: "p", Hash: hash[:], Groups: []string{"readers"}, EndMs: 1}}, refused},
		{&pb.AccessChange{RemoveProgram: "p"}, refused},
	} {
		if step.change != nil {
			change(step.change)
		}
		if got := ask(); got != step.want {
			t.Errorf("after %v: %s, want %s", step.change, got, step.want)
		}
	}
}

// A password that was imported as a bcrypt hash is hashed again at the first login, and the tokens of that login stay valid.
func TestImportedPasswordIsHashedAgain(t *testing.T) {
	to := startWithAccess(t)
	root := loginAs(t, to, "groot", "password")
	old, err := bcrypt.GenerateFromPassword([]byte("imported"), bcrypt.MinCost)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := to.dgraph.NewTxn().Mutate(root, &api.Mutation{CommitNow: true, SetNquads: fmt.Appendf(nil, `_:u <dgraph.xid> "zoe" .
		_:u <dgraph.password> %q^^<xs:password> .`, old)}); err != nil {
		t.Fatal(err)
	}
	first := loginAs(t, to, "zoe", "imported")
	second := loginAs(t, to, "zoe", "imported")
	for _, ctx := range []context.Context{first, second} {
		if _, err := to.dgraph.NewReadOnlyTxn().Query(ctx, "schema {}"); err != nil {
			t.Error(err)
		}
	}
}

// If a node has an administrative token, requests for logins, schema changes and /admin must contain it. Queries need no token.
func TestAdminToken(t *testing.T) {
	d := embedded.ForTestWith(t, alpha.Config{AdminToken: "secret"})
	dgraph, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	alter := &api.Operation{Schema: "name: string ."}
	if err := dgraph.Alter(t.Context(), alter); err == nil || !strings.Contains(err.Error(), "No Auth Token found. Token needed for Admin operations.") {
		t.Errorf("without the token: %v", err)
	}
	if err := dgraph.Alter(metadata.AppendToOutgoingContext(t.Context(), "auth-token", "other"), alter); err == nil {
		t.Error("accepted another token")
	}
	if err := dgraph.Alter(metadata.AppendToOutgoingContext(t.Context(), "auth-token", "secret"), alter); err != nil {
		t.Error(err)
	}
	if _, err := dgraph.NewReadOnlyTxn().Query(t.Context(), "schema {}"); err != nil {
		t.Error(err)
	}
	session := &golden.Session{Dgraph: dgraph, HTTP: url}
	if got := session.Run(t.Context(), golden.Case{Command: "admin", Body: "{ queryUser { name } }"}); !strings.Contains(got, "Invalid X-Dgraph-AuthToken") {
		t.Errorf("/admin: %s", got)
	}
}

// An operator can reset the password of groot.
func TestRootPasswordReset(t *testing.T) {
	d := embedded.ForTestWith(t, alpha.Config{Access: true}) // the random password is unknown
	hash, err := types.HashPassword(types.OfString("new-password"))
	if err != nil {
		t.Fatal(err)
	}
	login := func(password string) (access.Tokens, error) {
		return d.Executor().Login(t.Context(), access.Credentials{User: "groot", Password: password})
	}
	if _, err := login("new-password"); err == nil {
		t.Fatal("the password is valid before the reset")
	}
	if err := d.ChangeAccess(t.Context(), &pb.AccessChange{Root: &pb.AccessNamespace{RootPassword: hash.Str(), Replace: true}}); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if _, err := login("new-password"); err != nil {
			t.Error(err)
		}
	}
}

// A request that selects a namespace by an invalid number fails. It must not load data into the namespace of the sender.
func TestInvalidNamespace(t *testing.T) {
	conn, err := grpc.NewClient(serveTCP(t, embedded.ForTest(t)), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	for _, ns := range []string{"abc", "-1", ""} {
		ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
		defer cancel()
		ctx = metadata.AppendToOutgoingContext(ctx, "galaxy-operation", "true", "force-namespace", ns)
		_, err := api.NewDgraphClient(conn).Query(ctx, &api.Request{
			CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:x <name> "astray" .`)}},
		})
		if status.Code(err) != codes.InvalidArgument || !strings.Contains(err.Error(), "force-namespace") {
			t.Errorf("a mutation in namespace %q: %v", ns, err)
		}
		stream, err := pb.NewChangeStreamClient(conn).Follow(ctx, &pb.FollowRequest{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := stream.Recv(); status.Code(err) != codes.InvalidArgument {
			t.Errorf("the changes of namespace %q: %v", ns, err)
		}
	}
}

// A superadmin (an administrator of namespace 0) can load data into another namespace, whose id is in the metadata of the request.
// An administrator of that namespace cannot select another namespace in this way.
func TestSuperadminSelectsNamespace(t *testing.T) {
	to := startWithAccess(t)
	root := loginAs(t, to, "groot", "password")
	client := to.dgraph.GetAPIClients()[0]
	created, err := client.CreateNamespace(root, &api.CreateNamespaceRequest{})
	if err != nil {
		t.Fatal(err)
	}
	in := func(ctx context.Context, ns uint64) context.Context {
		return metadata.AppendToOutgoingContext(ctx, "galaxy-operation", "true", "force-namespace", fmt.Sprint(ns))
	}
	if _, err := to.dgraph.NewTxn().Mutate(in(root, created.Namespace), &api.Mutation{SetNquads: []byte(`_:x <name> "loaded" .`), CommitNow: true}); err != nil {
		t.Fatal(err)
	}
	r, err := client.Login(t.Context(), &api.LoginRequest{Userid: "groot", Password: "password", Namespace: created.Namespace})
	if err != nil {
		t.Fatal(err)
	}
	var jwt api.Jwt
	if err := proto.Unmarshal(r.Json, &jwt); err != nil {
		t.Fatal(err)
	}
	tenant := metadata.AppendToOutgoingContext(t.Context(), "accessJwt", jwt.AccessJwt)
	const names = `{ q(func: has(name)) { name } }`
	if r, err := to.dgraph.NewReadOnlyTxn().Query(tenant, names); err != nil || string(r.Json) != `{"q":[{"name":"loaded"}]}` {
		t.Errorf("in the namespace: %s, %v", r.GetJson(), err)
	}
	if r, err := to.dgraph.NewReadOnlyTxn().Query(root, names); err != nil || strings.Contains(string(r.Json), "loaded") {
		t.Errorf("in namespace 0: %s, %v", r.GetJson(), err)
	}
	if _, err := to.dgraph.NewReadOnlyTxn().Query(in(tenant, 0), names); status.Code(err) != codes.PermissionDenied {
		t.Errorf("a tenant in namespace 0: %v", err)
	}
	if err := to.dgraph.Alter(root, &api.Operation{DropAll: true}); err != nil {
		t.Fatal(err)
	}
	if _, err := to.dgraph.NewReadOnlyTxn().Query(tenant, names); status.Code(err) != codes.Unauthenticated {
		t.Errorf("a tenant after everything was dropped: %v", err)
	}
}
