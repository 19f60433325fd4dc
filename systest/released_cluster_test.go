//go:build systest

package systest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/internal/await"
)

// rootPassword is the password of all users in the tests of releases.
const rootPassword = "password"

// releasedCluster is a cluster that a released program has created, and that the current program may have taken over. Its methods
// fail the test if a request fails.
type releasedCluster struct {
	*Cluster
	t       *testing.T
	release string
	dir     string            // for backups, feeds and keys
	keyArgs []string          // flag for encrypted data and backups; nil for plain ones
	tokens  map[string]string // access tokens, by user
}

// startRelease starts a Zero and the given number of groups with the program of a release. Access control is enabled if the
// release has it.
func startRelease(t *testing.T, release string, groups int, encrypted bool) *releasedCluster {
	t.Helper()
	c := &releasedCluster{t: t, release: release, dir: t.TempDir(), tokens: map[string]string{}}
	var err error
	if c.Cluster, err = NewCluster(BinaryOf(release, currentProgram(t)), c.dir, 1, groups, 1); err != nil {
		t.Fatal(err)
	}
	if encrypted {
		c.keyArgs = []string{"--encryption-key", c.writeFile("key", strings.Repeat("0a", 32))}
	}
	for _, n := range c.Nodes() {
		n.args = append(n.args, c.keyArgs...)
	}
	endCluster(t, c.Cluster)
	c.start()
	if err := c.Zeros[0].AssignUIDs(t.Context(), 10_000); err != nil { // before the users get uids
		t.Fatal(err)
	}
	if c.has(secondRelease) {
		c.operate("access", "enable", "--root-password-file", c.writeFile("password", rootPassword))
		await.Until(t, "groot can log in", func() error { return c.login("groot") })
	}
	return c
}

func currentProgram(t *testing.T) string {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	return bin
}

// has reports whether the release that created the cluster has the features of the given one.
func (c *releasedCluster) has(release string) bool {
	return slices.Index(Releases(), c.release) >= slices.Index(Releases(), release)
}

func (c *releasedCluster) writeFile(name, text string) (path string) {
	c.t.Helper()
	path = filepath.Join(c.dir, name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		c.t.Fatal(err)
	}
	return path
}

// start starts all nodes, and waits until they are ready.
func (c *releasedCluster) start() {
	c.t.Helper()
	for _, n := range c.Nodes() {
		if err := n.Run(); err != nil {
			c.t.Fatalf("%v; run make released-programs first", err)
		}
	}
	for _, n := range c.Alphas {
		await.Until(c.t, n.Name+" is ready", func() error {
			for _, other := range c.Nodes() {
				if len(other.done) > 0 {
					c.t.Fatalf("%s has ended", other.Name)
				}
			}
			_, err := c.tryRequest(http.MethodGet, n.HTTP()+"/ready", "", "", "")
			return err
		})
	}
}

// stop stops all nodes, the Zero last.
func (c *releasedCluster) stop(kill bool) {
	c.t.Helper()
	for _, n := range slices.Backward(c.Nodes()) {
		var err error
		if kill {
			err = n.Kill()
		} else {
			_, err = n.Stop()
		}
		if err != nil {
			c.t.Fatalf("%s: %v", n.Name, err)
		}
	}
}

// startCurrent starts the stopped nodes with the current program.
func (c *releasedCluster) startCurrent() {
	c.t.Helper()
	for _, n := range c.Nodes() {
		n.Bin = currentProgram(c.t)
	}
	c.start()
}

// checkpoint makes each node write a checkpoint, which a stop does not. It fills all logs with changes of large types.
func (c *releasedCluster) checkpoint() {
	c.t.Helper()
	urls := []string{c.Zeros[0].ZeroHTTP()}
	for _, n := range c.Alphas {
		urls = append(urls, n.HTTP())
	}
	counter := regexp.MustCompile(`(?m)^dragg_raft_checkpoints_total.*$`)
	count := func(url string) string {
		return counter.FindString(c.request(http.MethodGet, url+"/metrics", "", "", ""))
	}
	before := map[string]string{}
	for _, url := range urls {
		before[url] = count(url)
	}
	client, ctx := c.connectAsRoot()
	for i := range 10 { // a checkpoint is due after 8 MiB
		var types strings.Builder
		for k := range 100 {
			fmt.Fprintf(&types, "type Large%d%s { %s }\n", k, strings.Repeat("x", 10_000), []string{"name", "friend"}[i%2])
		}
		if _, err := client.Alter(ctx, &api.Operation{Schema: types.String()}); err != nil {
			c.t.Fatal(err)
		}
	}
	for _, url := range urls {
		await.Until(c.t, "a checkpoint at "+url, func() bool { return count(url) != before[url] })
	}
}

// command runs the program of the nodes, and returns its standard output.
func (c *releasedCluster) command(args ...string) string {
	c.t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(c.t.Context(), c.Zeros[0].Bin, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		c.t.Fatalf("dragg %s: %v\n%s%s", strings.Join(args, " "), err, out, &stderr)
	}
	return string(out)
}

// operate runs a command of operators.
func (c *releasedCluster) operate(args ...string) string {
	c.t.Helper()
	zero := c.Zeros[0]
	if zero.Bin == BinaryOf(firstRelease, currentProgram(c.t)) {
		return c.command(append(args, "--zero", zero.address(6080))...)
	}
	if c.has(secondRelease) {
		token, err := os.ReadFile(filepath.Join(zero.Data, "operator-token"))
		if err != nil {
			c.t.Fatal(err)
		}
		args = append(args, "--token", strings.TrimSpace(string(token)))
	}
	return c.command(append(args, "--port-offset", strconv.Itoa(zero.offset))...)
}

// runAsRoot runs a command of clients as the user groot.
func (c *releasedCluster) runAsRoot(args ...string) string {
	c.t.Helper()
	return c.command(append(args, "--alpha", c.Alphas[0].GRPC(), "--creds", "user=groot;password="+rootPassword)...)
}

// token returns an access token, or "" without access control. user is a name, or a name and a namespace such as "groot@1".
func (c *releasedCluster) token(user string) string {
	c.t.Helper()
	if c.has(secondRelease) && c.tokens[user] == "" {
		if err := c.login(user); err != nil {
			c.t.Fatal(err)
		}
	}
	return c.tokens[user]
}

func (c *releasedCluster) login(user string) error {
	name, namespace, _ := strings.Cut(user, "@")
	body := fmt.Sprintf(`{"userid": %q, "password": %q, "namespace": %s}`, name, rootPassword, cmp.Or(namespace, "0"))
	text, err := c.tryRequest(http.MethodPost, c.Alphas[0].HTTP()+"/login", "application/json", "", body)
	if err != nil {
		return err
	}
	var response struct{ Data struct{ AccessJWT string } }
	c.decode(text, &response)
	if c.tokens[user] = response.Data.AccessJWT; c.tokens[user] == "" {
		return fmt.Errorf("login of %s: %s", user, text)
	}
	return nil
}

// connectAsRoot returns a gRPC client, and the context for its calls. The first release refuses large requests over HTTP.
func (c *releasedCluster) connectAsRoot() (api.DgraphClient, context.Context) {
	c.t.Helper()
	return connect(c.t, c.Alphas[0].Dragg).API, metadata.AppendToOutgoingContext(c.t.Context(), "accessJwt", c.token("groot"))
}

func (c *releasedCluster) alter(user, schema string) {
	c.t.Helper()
	c.post(user, "/alter", "application/dql", schema)
}

// mutate commits a mutation such as "set { … }".
func (c *releasedCluster) mutate(user, mutation string) {
	c.t.Helper()
	c.post(user, "/mutate?commitNow=true", "application/rdf", "{"+mutation+"}")
}

func (c *releasedCluster) query(user, query string) string {
	c.t.Helper()
	return string(c.post(user, "/query?ro=true", "application/dql", query).Data)
}

func (c *releasedCluster) graphQL(path, operation string) string {
	c.t.Helper()
	return string(c.post("groot", path, "application/graphql", operation).Data)
}

// alphaResponse is the response of an Alpha's HTTP API.
type alphaResponse struct {
	Data, Errors json.RawMessage
	Extensions   struct{ Txn json.RawMessage }
}

// post sends a request to an Alpha, and repeats it while the cluster is unavailable.
func (c *releasedCluster) post(user, path, contentType, body string) (r alphaResponse) {
	c.t.Helper()
	await.Until(c.t, "a response to "+path, func() error {
		r = alphaResponse{}
		c.decode(c.request(http.MethodPost, c.Alphas[0].HTTP()+path, contentType, c.token(user), body), &r)
		if strings.Contains(string(r.Errors), `"class":"unavailable"`) {
			return errors.New(string(r.Errors))
		}
		return nil
	})
	if r.Errors != nil {
		c.t.Fatalf("%s as %s: %s\n%.500s", path, user, r.Errors, body)
	}
	return r
}

func (c *releasedCluster) decode(text string, into any) {
	c.t.Helper()
	if err := json.Unmarshal([]byte(text), into); err != nil {
		c.t.Fatalf("%v: %s", err, text)
	}
}

func (c *releasedCluster) request(method, url, contentType, token, body string) string {
	c.t.Helper()
	text, err := c.tryRequest(method, url, contentType, token, body)
	if err != nil {
		c.t.Fatal(err)
	}
	return text
}

func (c *releasedCluster) tryRequest(method, url, contentType, token, body string) (string, error) {
	req, err := http.NewRequestWithContext(c.t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	req.Close = true // a kept connection would be to a process that has ended
	req.Header.Set("Content-Type", contentType)
	if strings.Contains(token, ".") { // the JWT of a login
		req.Header.Set("X-Dgraph-AccessToken", token)
	} else if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s: %s", url, resp.Status, text)
	}
	return string(text), err
}
