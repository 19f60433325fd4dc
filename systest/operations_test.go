package systest

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/await"
	"dragg/systest/embedded"
)

// adminClient sends requests to /admin as scripts do.
type adminClient struct {
	t   testing.TB
	url string
}

func newAdminClient(t *testing.T, d *embedded.Database) adminClient {
	t.Helper()
	web := httptest.NewServer(d.Server().Handler())
	t.Cleanup(web.Close)
	return adminClient{t, web.URL}
}

// send sends a GraphQL document with headers, and returns the response.
func (c adminClient) send(document string, headers ...[2]string) string {
	c.t.Helper()
	r, err := http.NewRequestWithContext(c.t.Context(), http.MethodPost, c.url+"/admin", strings.NewReader(document))
	if err != nil {
		c.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/graphql")
	for _, h := range headers {
		r.Header.Set(h[0], h[1])
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		c.t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		c.t.Fatal(err)
	}
	return string(b)
}

// run starts an export or backup, and waits until it has ended successfully.
func (c adminClient) run(document string, headers ...[2]string) {
	c.t.Helper()
	c.await(c.start(document, headers...), headers...)
}

// start starts an export or backup, and returns the id of its task.
func (c adminClient) start(document string, headers ...[2]string) string {
	c.t.Helper()
	type payload struct {
		Response struct{ Code, Message string }
		TaskID   string
	}
	var started struct{ Data map[string]payload }
	text := c.send(document, headers...)
	if err := json.Unmarshal([]byte(text), &started); err != nil {
		c.t.Fatal(text, err)
	}
	id := started.Data["export"].TaskID + started.Data["backup"].TaskID
	if code := started.Data["export"].Response.Code + started.Data["backup"].Response.Code; code != "Success" || id == "" {
		c.t.Fatalf("%s: %s", document, text)
	}
	return id
}

// await waits until a task has ended successfully.
func (c adminClient) await(id string, headers ...[2]string) {
	c.t.Helper()
	await.Until(c.t, "the end of task "+id, func() bool {
		text := c.send(`{ task(input: {id: "`+id+`"}) { kind status lastUpdated } }`, headers...)
		done := strings.Contains(text, `"status":"Success"`) && strings.Contains(text, `"lastUpdated":"2`)
		if !done && !strings.Contains(text, "Queued") && !strings.Contains(text, "Running") {
			c.t.Fatalf("task %s: %s", id, text)
		}
		return done
	})
}

const (
	exportedSchema = "name: string @index(term) @lang .\nknows: [uid] @reverse .\nage: int ."
	exportedData   = `<0x1> <name> "Ada" .
<0x1> <name> "Adèle"@fr .
<0x1> <age> "36" .
<0x1> <knows> <0x2> (since=1833, weight=2.0) .
<0x2> <name> "Charles" .`
	exportedQuery = `{ q(func: has(name), orderasc: name) { uid name name@fr age knows @facets { name } } known(func: uid(0x2)) { ~knows { uid } } }`
)

func contentOf(t *testing.T, c *dgo.Dgraph) string {
	t.Helper()
	ctx := metadata.AppendToOutgoingContext(t.Context(), txn.FloatFacetsWord, "true") // the types of facets must be equal, too
	r, err := c.NewReadOnlyTxn().Query(ctx, exportedQuery)
	if err != nil {
		t.Fatal(err)
	}
	return string(r.Json)
}

func openDatabase(t *testing.T, address string) *dgo.Dgraph {
	t.Helper()
	c, err := dgo.Open("dgraph://" + address + "?sslmode=disable")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

// A script starts an export in each format with a mutation at /admin, and loads the files into another database.
func TestExportByRequest(t *testing.T) {
	dir := t.TempDir()
	d := embedded.ForTestWith(t, alpha.Config{ExportDir: filepath.Join(dir, "export")})
	client, admin := openDatabase(t, serveTCP(t, d)), newAdminClient(t, d)
	if _, err := d.Lease(t.Context(), 10); err != nil {
		t.Fatal(err)
	}
	alter(t, client, &api.Operation{Schema: exportedSchema})
	commit(t, client, exportedData)
	want := contentOf(t, client)
	for format, destination := range map[string]string{"rdf": filepath.Join(dir, "export"), "json": filepath.Join(dir, "elsewhere")} {
		if format == "rdf" {
			admin.run(`mutation { export(input: {format: "rdf"}) { response { message code } taskId } }`)
		} else {
			admin.run(`mutation { export(input: {format: "json", destination: "` + destination + `"}) { response { message code } taskId } }`)
		}
		files, err := filepath.Glob(filepath.Join(destination, "dgraph.r*.u*", "g01.*"))
		if err != nil || len(files) != 3 {
			t.Fatal(files, err)
		}
		if entries, err := os.ReadDir(destination); err != nil || len(entries) != 1 {
			t.Errorf("%s has other files: %v, %v", destination, entries, err)
		}
		copied := serveTCP(t, embedded.ForTest(t))
		from := filepath.Dir(files[0])
		if out, err := runDragg(t, "live", "--alpha", copied, "-s", filepath.Join(from, "g01.schema.gz"), "-f", from); err != nil {
			t.Fatal(out, err)
		}
		if got := contentOf(t, openDatabase(t, copied)); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", format, got, want)
		}
	}
}

// A script starts a full and an incremental backup of a database with users, lists the backups, and restores them. The destinations are
// those that tools for Dgraph use.
func TestBackupByRequest(t *testing.T) {
	startS3(t)
	d := startDatabase(t, alpha.Config{})
	address, admin := serveTCP(t, d), newAdminClient(t, d)
	root, err := dgo.Open("dgraph://groot:password@" + address + "?sslmode=disable")
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	token := [2]string{"X-Dgraph-AccessToken", root.GetJwt().AccessJwt}
	bucket := "minio://" + strings.TrimPrefix(os.Getenv("AWS_ENDPOINT_URL"), "http://") + "/shop/backups?secure=false"
	admin.run(`mutation { export(input: {destination: "`+bucket+`", accessKey: "id", secretKey: "secret"}) { response { code } taskId } }`, token)
	for i, destination := range []string{t.TempDir(), bucket} {
		commit(t, root, `<_:a> <name> "Ada" .`)
		start := `mutation { backup(input: {destination: "` + destination + `"`
		admin.run(start+`}) { response { message code } taskId } }`, token)
		commit(t, root, `<_:b> <name> "Charles" .`)
		admin.run(start+`, forceFull: false}) { response { message code } taskId } }`, token)
		got := admin.send(`{ listBackups(input: {location: "`+destination+`"}) { backupId backupNum encrypted groups { groupId } path since type } }`, token)
		var list struct {
			Data struct {
				ListBackups []struct {
					BackupID, Path, Type string
					BackupNum            int
					Since                uint64
				}
			}
		}
		if err := json.Unmarshal([]byte(got), &list); err != nil {
			t.Fatal(got, err)
		}
		all := list.Data.ListBackups
		if len(all) != 2 || all[0].Type != "full" || all[1].Type != "incremental" || all[0].BackupID != all[1].BackupID ||
			all[0].BackupNum != 1 || all[1].BackupNum != 2 || all[0].Since >= all[1].Since {
			t.Errorf("%s: %s", destination, got)
		}
		restoreByRequest(t, destination, all[0].BackupID, 2*i+2)
		restoreTenantByRequest(t, destination, 2*i+2)
	}
}

// restoreTenantByRequest restores the data of namespace 0 of the newest backup without its users.
func restoreTenantByRequest(t *testing.T, location string, names int) {
	t.Helper()
	d := embedded.ForTest(t)
	client, admin := openDatabase(t, serveTCP(t, d)), newAdminClient(t, d)
	got := admin.send(`mutation { restoreTenant(input: {restoreInput: {location: "` + location + `"}, fromNamespace: 0}) { code message } }`)
	admin.await(taskID.FindString(got))
	r, err := client.NewReadOnlyTxn().Query(t.Context(), `{ q(func: has(name)) { name } users(func: has(dgraph.xid)) { uid } }`)
	if err != nil || strings.Count(string(r.Json), `"name"`) != names || !strings.Contains(string(r.Json), `"users":[]`) {
		t.Errorf("the restored namespace: %s, %v", r.GetJson(), err)
	}
}

var taskID = regexp.MustCompile("0x[0-9a-f]+")

// restoreByRequest restores the last backup of a series, and the first one, which has one name less, into new databases.
func restoreByRequest(t *testing.T, location, series string, names int) {
	t.Helper()
	for choice, want := range map[string]int{"": names, `, backupId: "` + series + `", backupNum: 1`: names - 1} {
		d := embedded.ForTest(t)
		address, admin := serveTCP(t, d), newAdminClient(t, d)
		if got := admin.send(`mutation { restore(input: {location: "` + location + `", backupNum: 9}) { code } }`); !strings.Contains(got, "no backup") {
			t.Errorf("restore of a missing backup: %s", got)
		}
		got := admin.send(`mutation { restore(input: {location: "` + location + `"` + choice + `}) { code message } }`)
		task := taskID.FindString(got)
		if !strings.Contains(got, `"code":"Success"`) || task == "" {
			t.Fatal(got)
		}
		// The last step of the restore enables access control.
		var client *dgo.Dgraph
		await.Until(t, "a login", func() (err error) {
			client, err = dgo.Open("dgraph://groot:password@" + address + "?sslmode=disable")
			return err
		})
		defer client.Close()
		token := [2]string{"X-Dgraph-AccessToken", client.GetJwt().AccessJwt}
		admin.await(task, token)
		r, err := client.NewReadOnlyTxn().Query(t.Context(), `{ q(func: has(name)) { name } }`)
		if err != nil || strings.Count(string(r.Json), `"name"`) != want {
			t.Errorf("restored data with%s: %s, %v", choice, r.GetJson(), err)
		}
		if got := admin.send(`mutation { restore(input: {location: "`+location+`"}) { code } }`, token); !strings.Contains(got, "new cluster") {
			t.Errorf("restore into a cluster with data: %s", got)
		}
	}
}

// Only operators may use the operations, and only from their own programs. The audit log contains the refused requests.
func TestWhoMayOperate(t *testing.T) {
	dir, export := t.TempDir(), `mutation { export(input: {}) { response { code } taskId } }`
	log, err := audit.Open(filepath.Join(dir, "audit"), audit.Options{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := log.Close(); err != nil {
			t.Error(err)
		}
	})
	stopped := make(chan struct{})
	cfg := alpha.Config{ExportDir: filepath.Join(dir, "export"), Audit: log, ShutDown: func() { close(stopped) }}
	d := startDatabase(t, cfg)
	admin := newAdminClient(t, d)
	senders := credentialsOf(t, d, openDatabase(t, serveTCP(t, d)).GetAPIClients()[0])
	for name, document := range map[string]string{
		"export":        export,
		"backup":        `mutation { backup(input: {destination: "` + dir + `/backup"}) { response { code } } }`,
		"listBackups":   `{ listBackups(input: {location: "` + dir + `"}) { path } }`,
		"restore":       `mutation { restore(input: {location: "` + dir + `"}) { code } }`,
		"restoreTenant": `mutation { restoreTenant(input: {restoreInput: {location: "` + dir + `"}, fromNamespace: 0}) { code } }`,
		"shutdown":      `mutation { shutdown { response { code } } }`,
		"draining":      `mutation { draining(enable: true) { response { code } } }`,
		"removeNode":    `mutation { removeNode(input: {nodeId: 1, groupId: 1}) { response { code } } }`,
		"moveTablet":    `mutation { moveTablet(input: {tablet: "dgraph.type", groupId: 1}) { response { code } } }`,
	} {
		refused := []string{stranger, user, "viewer", "auditor", "security"}
		if name != "export" { // see TestExportOfTenant
			refused = append(refused, tenant)
		}
		for _, sender := range refused {
			if got := admin.send(document, senders[sender]); !credentialError.MatchString(got) {
				t.Errorf("%s as %s: %s", name, sender, got)
			}
		}
		if got := admin.send(document, senders[root], [2]string{"Origin", "http://example.com"}); !strings.Contains(got, "other origins") {
			t.Errorf("%s from another web page: %s", name, got)
		}
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) != 1 {
		t.Errorf("a refused request has written files: %v, %v", files, err)
	}
	admin.run(`mutation { export(input: {namespace: -1}) { response { code } taskId } }`, senders[root])
	if files, err := filepath.Glob(filepath.Join(dir, "export", "dgraph.r*", "namespace-*", "g01.rdf.gz")); err != nil || len(files) != 2 {
		t.Errorf("the export lacks a namespace: %v, %v", files, err)
	}
	lines, err := filepath.Glob(filepath.Join(dir, "audit", "*"))
	if err != nil || len(lines) == 0 {
		t.Fatal(lines, err)
	}
	text, err := os.ReadFile(lines[0])
	if err != nil || !strings.Contains(string(text), `"what":"shut down the node","outcome":"denied"`) ||
		!strings.Contains(string(text), `"user":"groot","by":"token","from":"127.0.0.1","what":"export data","outcome":"done"`) {
		t.Errorf("the audit log lacks a request: %s, %v", text, err)
	}
	if got := admin.send(`mutation { shutdown { response { code message } } }`, senders[root]); !strings.Contains(got, `"code":"Success"`) {
		t.Error(got)
	}
	select {
	case <-stopped:
	case <-time.After(await.Limit):
		t.Error("the process was not stopped")
	}
}

// unzip returns the content of a compressed file.
func unzip(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// A guardian of a namespace other than 0 exports this namespace, and nothing else. It chooses no destination, because the server would
// write there with its own rights.
func TestExportOfTenant(t *testing.T) {
	dir := t.TempDir()
	d := startDatabase(t, alpha.Config{ExportDir: filepath.Join(dir, "export")})
	admin := newAdminClient(t, d)
	senders := credentialsOf(t, d, openDatabase(t, serveTCP(t, d)).GetAPIClients()[0])
	for ns, name := range []string{"Ada", "Charles"} { // the namespace of the tenant is 1
		if _, err := d.Executor().Execute(t.Context(), access.System(graph.Namespace(ns)), &api.Request{
			CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`_:a <name> "` + name + `" .`)}},
		}, txn.Options{}); err != nil {
			t.Fatal(err)
		}
	}
	for _, input := range []string{
		`namespace: 0`, `namespace: -1`, `namespace: 2`, `destination: "` + dir + `"`, `destination: "../elsewhere"`, `destination: "s3://shop"`,
		`destination: "minio://127.0.0.1:9000/shop?secure=false", accessKey: "id", secretKey: "secret"`,
	} {
		got := admin.send(`mutation { export(input: {`+input+`}) { taskId } }`, senders[tenant])
		if !strings.Contains(got, "guardians of namespace 1 can export only") {
			t.Errorf("%s: %s", input, got)
		}
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) != 0 {
		t.Errorf("a refused request has written files: %v, %v", files, err)
	}
	for i, input := range []string{`format: "rdf"`, `namespace: 1, format: "json"`} {
		id := admin.start(`mutation { export(input: {`+input+`}) { response { code } taskId } }`, senders[tenant])
		admin.await(id, senders[tenant])
		if got := admin.send(`{ task(input: {id: "`+id+`"}) { kind status } }`, senders[root]); !strings.Contains(got, `"kind":"Export"`) {
			t.Errorf("the task, as an operator sees it: %s", got)
		}
		files, err := filepath.Glob(filepath.Join(dir, "export", "namespace-1", "dgraph.r*", []string{"g01.rdf.gz", "g01.json.gz"}[i]))
		if err != nil || len(files) != 1 {
			t.Fatal(input, files, err)
		}
		if text := unzip(t, files[0]); !strings.Contains(text, "Charles") || strings.Contains(text, "Ada") {
			t.Errorf("%s: %s", input, text)
		}
	}
	id := admin.start(`mutation { export(input: {}) { response { code } taskId } }`, senders[root])
	admin.await(id, senders[root])
	if got := admin.send(`{ task(input: {id: "`+id+`"}) { kind status } }`, senders[tenant]); !strings.Contains(got, `"status":"Unknown"`) {
		t.Errorf("the tenant sees the task of an operator: %s", got)
	}
}

// Without access control, only programs on the machine of the node may use the operations, or those with its administrative token.
func TestOperateWithoutLogin(t *testing.T) {
	for token, want := range map[string]string{"": "from the machine of the node", "secret": `"code":"Success"`} {
		d := embedded.ForTestWith(t, alpha.Config{AdminToken: token})
		r := httptest.NewRequest(http.MethodPost, "/admin", strings.NewReader(`mutation { draining(enable: false) { response { code } } }`))
		r.Header.Set("Content-Type", "application/graphql")
		r.Header.Set("X-Dgraph-AuthToken", token)
		w := httptest.NewRecorder() // the request has the address of another machine
		if d.Server().Handler().ServeHTTP(w, r); !strings.Contains(w.Body.String(), want) {
			t.Errorf("token %q: %s", token, w.Body)
		}
	}
}

// Web pages of other origins cannot use the operations, whatever the method.
func TestOperateFromWebPage(t *testing.T) {
	h := embedded.ForTestWith(t, alpha.Config{AdminToken: "secret"}).Server().Handler()
	for site, want := range map[string]string{"same-origin": "is not the id of a task", "cross-site": "other origins"} {
		for _, r := range []*http.Request{
			httptest.NewRequest(http.MethodGet, "/admin?query="+url.QueryEscape(`{ task(input: {id: "x"}) { kind } }`), nil),
			httptest.NewRequest(http.MethodPost, "/admin", strings.NewReader(`{"query": "{ task(input: {id: \"x\"}) { kind } }"}`)),
		} {
			r.Header.Set("X-Dgraph-AuthToken", "secret")
			r.Header.Set("Sec-Fetch-Site", site)
			w := httptest.NewRecorder()
			if h.ServeHTTP(w, r); !strings.Contains(w.Body.String(), want) {
				t.Errorf("%s %s: %s, want %q", site, r.Method, w.Body, want)
			}
		}
	}
}

// A browser may omit the origin of a GET, so operations that need more than the role of a viewer refuse this method.
func TestOperateWithGet(t *testing.T) {
	h := embedded.ForTestWith(t, alpha.Config{AdminToken: "secret"}).Server().Handler()
	r := httptest.NewRequest(http.MethodGet, "/admin?query="+url.QueryEscape(`{ listBackups(input: {location: "/backup"}) { path } }`), nil)
	r.Header.Set("X-Dgraph-AuthToken", "secret")
	w := httptest.NewRecorder()
	if h.ServeHTTP(w, r); !strings.Contains(w.Body.String(), "with the method POST") {
		t.Error(w.Body)
	}
}

// A server that encrypts its data writes no plain files without being told where.
func TestExportOfEncryptedData(t *testing.T) {
	key := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(key, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	admin := newAdminClient(t, embedded.ForTestWith(t, alpha.Config{EncryptionKey: key}))
	for _, destination := range []string{"", "s3://shop"} {
		got := admin.send(`mutation { export(input: {destination: "` + destination + `"}) { taskId } }`)
		if !strings.Contains(got, "not encrypted") {
			t.Errorf("%q: %s", destination, got)
		}
	}
	admin.run(`mutation { export(input: {destination: "` + t.TempDir() + `"}) { response { code } taskId } }`)
	admin.run(`mutation { backup(input: {destination: "` + t.TempDir() + `"}) { response { code } taskId } }`)
}

// In draining mode, a node refuses new requests of clients. An open transaction can be committed, and an operator can end the mode.
func TestDrainingMode(t *testing.T) {
	d := embedded.ForTest(t)
	client, admin := openDatabase(t, serveTCP(t, d)), newAdminClient(t, d)
	open := client.NewTxn()
	if _, err := open.Mutate(t.Context(), &api.Mutation{SetNquads: []byte(`_:a <name> "Ada" .`)}); err != nil {
		t.Fatal(err)
	}
	query := func() error {
		_, err := client.NewReadOnlyTxn().Query(t.Context(), `{ q(func: has(name)) { name } }`)
		return err
	}
	if got := admin.send(`mutation { draining(enable: true) { response { code message } } }`); !strings.Contains(got, `"code":"Success"`) {
		t.Fatal(got)
	}
	if err := query(); status.Code(err) != codes.Unavailable || !strings.Contains(err.Error(), "draining mode") {
		t.Errorf("a query: %v", err)
	}
	if err := client.Alter(t.Context(), &api.Operation{Schema: "x: int ."}); status.Code(err) != codes.Unavailable {
		t.Errorf("a schema change: %v", err)
	}
	if err := open.Commit(t.Context()); err != nil {
		t.Errorf("an open transaction: %v", err)
	}
	if r := d.Readiness(); r.Ready() {
		t.Error("load balancers still select the node")
	}
	if got := admin.send(`mutation { draining(enable: false) { response { code message } } }`); !strings.Contains(got, `"code":"Success"`) {
		t.Fatal(got)
	}
	if err := query(); err != nil {
		t.Error(err)
	}
}
