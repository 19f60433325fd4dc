//go:build systest

package systest

import (
	"crypto/tls"
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"

	"dragg/internal/ports"
	"dragg/protos/pb"
)

// The ten commands of docs/security.md close an open database. Afterwards, a client on another machine can do nothing without
// credentials on any of its ports. The test runs the commands of the whole page as written, and connects from an address that the server
// treats like that of another machine.
func TestGuideClosesDatabase(t *testing.T) {
	t.Parallel() // the test mostly waits
	closing, rest, _ := strings.Cut(readPage(t, "docs/security.md"), "\n## Certificates\n")
	rules, rest, _ := strings.Cut(rest, "\n## Limits of users\n")
	term := newTerminal(t, ports.Offset(t, 1), "")
	term.env = append(term.env, "HOSTNAME=db.example")
	term.follow(t, closing, 5)
	tryAllPorts(t, term.servers[0].output())
	term.check(t, `dragg query --csv '{ q(func: has(salary)) { salary } }'`, "salary\n5000") // the calls have changed nothing
	term.follow(t, rules, 4)
	for _, mistake := range []struct{ script, shown string }{
		{`dragg access rule list | grep Note`, ""},
		{
			`dragg access rule set staff Document 'uid(v)' --variables 'v as var(func: eq(department, $user))'`,
			"…cannot be evaluated: Predicate department is not indexed…",
		},
		{`dragg schema 'email: string .'`, "…would break the rule of group staff…"},
		{`dragg cluster drain 1 --token "$(dragg access add-program viewer --role viewer)"`, "…needs an operator with the role operator…"},
		{`dragg audit show --zero http://localhost:8080`, "…write its address as https://localhost:8080"},
		{`DRAGG_TOKEN= dragg debug list name 0x1`, "dragg: no accessJwt available: pass a new token from dragg login with --admin-token…"},
		{`dragg cluster status --certs cluster-certs`, "…select one with --client-cert NAME"},
	} {
		if err := term.try(t, mistake.script, mistake.shown, true); err != nil {
			t.Error(err)
		}
	}
	term.check(t, `dragg access rule set staf Documnet 'eq(departmnet, "x")'`,
		"…Note on the rule of group staf for type Documnet: there is no group staf; neither the schema nor a graph node has the type Documnet; "+
			"there is no predicate departmnet.…")
	term.check(t, `dragg audit show; dragg audit show --zero https://localhost:8080; dragg debug zero | head -c 200`,
		`…"what":"add program token"…"what":"login"…clusterId…`)
	term.check(t, `dragg debug list name "$(dragg query --csv '{ q(func: has(name)) { uid } }' | tail -1)"`, `…"Ann"…`)
	term.check(t, `DRAGG_TOKEN= dragg debug bundle`, "…/heap.pprof: no accessJwt available: pass a new token…")
	term.follow(t, rest, 6)
}

// otherAddress returns an address of this machine under which a server sees the test like a client on another machine. Without a network
// there is only the loopback address.
func otherAddress(t *testing.T) string {
	t.Helper()
	all, err := net.InterfaceAddrs()
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && !n.IP.IsLoopback() {
			return n.IP.String()
		}
	}
	return "127.0.0.1"
}

// tryAllPorts calls every method and route on every port of a server without credentials.
func tryAllPorts(t *testing.T, log string) {
	t.Helper()
	anonymous := &tls.Config{InsecureSkipVerify: true} // without a client certificate
	open := regexp.MustCompile(`msg=serving .*service="([^"]+)" address=(?:\[::\]|0\.0\.0\.0):(\d+)`).FindAllStringSubmatch(log, -1)
	if len(open) != 6 {
		t.Fatalf("found the ports %q in\n%s", open, log)
	}
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: anonymous}}
	defer client.CloseIdleConnections()
	host := otherAddress(t)
	for _, p := range open {
		service, address := p[1], net.JoinHostPort(host, p[2])
		if resp, err := http.Post("http://"+address+"/alter", "application/json", strings.NewReader(`{"drop_all": true}`)); err == nil {
			if resp.Body.Close(); resp.StatusCode == http.StatusOK {
				t.Errorf("%s accepts plain connections", service)
			}
		}
		if service == "alpha Bolt" {
			_, err := runOnce(t.Context(), boltDriver(t, "bolt+ssc://"+address, neo4j.NoAuth()), "MATCH (n) RETURN n")
			if err == nil || !strings.Contains(err.Error(), "Security.Unauthorized") {
				t.Errorf("%s: a statement of a stranger returned %v", service, err)
			}
			continue
		}
		if kind, ok := strings.CutSuffix(service, " HTTP"); ok {
			for route, allowed := range httpPermissions() {
				pattern, ok := strings.CutPrefix(route, kind+" ")
				if ok && !strings.Contains(allowed, stranger) && mayCall(t, client, "https://"+address, pattern, [2]string{"Accept", "*/*"}) {
					t.Errorf("%s serves %s to strangers", service, pattern)
				}
			}
			continue
		}
		conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(credentials.NewTLS(anonymous)))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		if err := call(t.Context(), conn, "api.Dgraph/CheckVersion"); service == "alpha gRPC" && err != nil {
			t.Errorf("%s is unreachable: %v", service, err)
		}
		for _, method := range clusterMethods() {
			err := call(t.Context(), conn, method)
			switch status.Code(err) {
			case codes.Unauthenticated, codes.Unavailable, codes.Unimplemented:
			default:
				if !strings.Contains(grpcPermissions()[method], stranger) {
					t.Errorf("%s: %s returned %v", service, method, err)
				}
			}
		}
	}
}

// clusterMethods returns the names of the gRPC methods of all servers, in the form SERVICE/METHOD.
func clusterMethods() (names []string) {
	for _, d := range []grpc.ServiceDesc{
		api.Dgraph_ServiceDesc, pb.ChangeStream_ServiceDesc, pb.Zero_ServiceDesc, pb.Peer_ServiceDesc, pb.Raft_ServiceDesc,
	} {
		for _, m := range d.Methods {
			names = append(names, d.ServiceName+"/"+m.MethodName)
		}
		for _, m := range d.Streams {
			names = append(names, d.ServiceName+"/"+m.StreamName)
		}
	}
	return names
}
