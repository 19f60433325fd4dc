//go:build systest

package systest

import (
	"crypto/tls"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
	"dragg/protos/pb"
)

// The ten commands of docs/security.md close an open database. Afterwards, a client on another machine can do nothing without
// credentials on any of its ports. The test runs the commands as written, and connects from an address that the server treats like
// that of another machine.
func TestGuideClosesDatabase(t *testing.T) {
	t.Parallel() // the test mostly waits
	page, err := os.ReadFile(filepath.Join("..", "docs", "security.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, text, _ := strings.Cut(string(page), "\n## From an open to a closed database\n")
	blocks := regexp.MustCompile("(?ms)^```sh\n(.*?)^```\n").FindAllStringSubmatch(text, 2)
	if len(blocks) != 2 || !strings.Contains(blocks[0][1], "\ndragg up ") {
		t.Fatal("docs/security.md lacks the expected commands")
	}
	dir := t.TempDir()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(dir, "data")}
	if err := d.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	env := append(os.Environ(), "PATH="+filepath.Dir(bin)+":"+os.Getenv("PATH"), "DRAGG_PORT_OFFSET="+strconv.Itoa(d.offset), "HOSTNAME=db.example")
	if out, err := draggCommand(t.Context(), t, bin, "mutate", "{ set { _:a <name> \"Ann\" .\n_:a <salary> \"5\" . } }", "-o", strconv.Itoa(d.offset)); err != nil {
		t.Fatal(out, err)
	}
	if _, err := d.Stop(); err != nil {
		t.Fatal(err)
	}
	d.TLS = &tls.Config{InsecureSkipVerify: true} // without a client certificate
	n := &Node{Dragg: d, args: []string{"-ec", strings.Replace(blocks[0][1], "\ndragg up ", "\nexec dragg up ", 1)}, start: func(c *exec.Cmd) error {
		c.Dir, c.Env = dir, env
		return c.Start()
	}}
	d.Bin = "bash"
	if err := n.Run(); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if _, err := n.Stop(); err != nil {
			t.Errorf("%v\n%s", err, n.Log())
		}
	}()
	await.Until(t, "the closed database", func() bool { return n.Healthy(t.Context()) })
	run := func(script string, want ...string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "bash", "-ec", script)
		cmd.Dir, cmd.Env = dir, env
		out, err := cmd.CombinedOutput()
		for _, text := range want {
			if !strings.Contains(string(out), text) {
				t.Errorf("the output lacks %q", text)
			}
		}
		if err != nil || t.Failed() {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	run(blocks[1][1], `"name": "Ann"`, "1 Alpha,")
	tryAllPorts(t, n)
	const asRoot = `export DRAGG_CERTS=certs DRAGG_CREDS="user=groot;password=$(cat data/alpha/groot-password)"` + "\n"
	run(asRoot+`dragg query '{ q(func: has(salary)) { salary } }'`, `"salary": "5"`) // the calls without credentials have changed nothing
	run(asRoot+`export DRAGG_TOKEN=$(dragg login)
		VIEWER=$(dragg access add-program monitor --role viewer)
		dragg access programs
		dragg cluster nodes --token "$VIEWER"
		if dragg cluster drain 1 --token "$VIEWER"; then exit 1; fi
		dragg audit show
		dragg audit show --zero "`+d.HTTP()+`"
		dragg debug zero | head -c 200`,
		"monitor", "needs an operator with the role operator", `"what":"add program token"`, `"what":"login"`, "clusterId")
	_, text, _ = strings.Cut(string(page), "\n## Rules for graph nodes\n")
	_, example, _ := strings.Cut(text, "```sh\n")
	example, _, _ = strings.Cut(example, "```")
	run(asRoot+strings.Replace(example, "dragg access rule remove", ruleMistakes+"dragg access rule remove", 1),
		`"title": "offer"`, "cannot be evaluated: Predicate department is not indexed", "would break the rule of group staff",
		"Note on the rule of group staf for type Documnet: there is no group staf; neither the schema nor a graph node has the type Documnet; "+
			"there is no predicate departmnet.")
}

// ruleMistakes are commands that follow the guide's example of a rule for graph nodes.
const ruleMistakes = `if dragg access rule list | grep Note; then exit 1; fi
if dragg access rule set staff Document 'uid(v)' --variables 'v as var(func: eq(department, $user))'; then exit 1; fi
if dragg schema 'email: string .'; then exit 1; fi
dragg access rule set staf Documnet 'eq(departmnet, "x")'
`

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
func tryAllPorts(t *testing.T, n *Node) {
	t.Helper()
	ports := regexp.MustCompile(`msg=serving .*service="([^"]+)" address=(?:\[::\]|0\.0\.0\.0):(\d+)`).FindAllStringSubmatch(n.Log(), -1)
	if len(ports) != 5 {
		t.Fatalf("found the ports %q in\n%s", ports, n.Log())
	}
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: n.TLS}}
	defer client.CloseIdleConnections()
	host := otherAddress(t)
	for _, p := range ports {
		service, address := p[1], net.JoinHostPort(host, p[2])
		if resp, err := http.Post("http://"+address+"/alter", "application/json", strings.NewReader(`{"drop_all": true}`)); err == nil {
			if resp.Body.Close(); resp.StatusCode == http.StatusOK {
				t.Errorf("%s accepts plain connections", service)
			}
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
		conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(credentials.NewTLS(n.TLS)))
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
