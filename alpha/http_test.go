package alpha

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/protos/pb"
)

// httpClient calls the HTTP API of a node.
type httpClient struct {
	n *inProcess
	h http.Handler
}

func newHTTPClient(t *testing.T, cfg Config) *httpClient {
	t.Helper()
	n := testConfig{onDisk: true, cfg: cfg}.start(t)
	n.alter(t, "name: string @index(exact) .\nknows: [uid] .")
	n.leaseUIDs(t, 100)
	return &httpClient{n: n, h: n.server.Handler()}
}

// send sends a request. Header lines have the form "Name: value".
func (w *httpClient) send(method, url, body string, header ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, url, strings.NewReader(body))
	for _, h := range header {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	out := httptest.NewRecorder()
	w.h.ServeHTTP(out, r)
	return out
}

const (
	asDQL  = "Content-Type: application/dql"
	asJSON = "Content-Type: application/json; charset=utf-8"
	asRDF  = "Content-Type: application/rdf"
)

// responseBody is the JSON format of a response.
type responseBody struct {
	Data   json.RawMessage
	Errors []struct {
		Message    string
		Extensions struct{ Code string }
	}
	Extensions struct {
		ServerLatency map[string]uint64 `json:"server_latency"`
		Txn           struct {
			StartTs  uint64 `json:"start_ts"`
			CommitTs uint64 `json:"commit_ts"`
			Aborted  bool
			Keys     []string
			Preds    []string
		}
		Metrics struct {
			NumUids map[string]uint64 `json:"num_uids"`
		}
	}
}

func read(t *testing.T, out *httptest.ResponseRecorder) responseBody {
	t.Helper()
	var a responseBody
	unmarshal(t, out.Body.Bytes(), &a)
	wanted := http.StatusOK // errors have this status, too, and are in the body
	if len(a.Errors) > 0 && a.Errors[0].Message == "Invalid method" {
		wanted = http.StatusBadRequest
	}
	if out.Code != wanted || !strings.HasPrefix(out.Header().Get("Content-Type"), "application/json") {
		t.Errorf("status %d, %s", out.Code, out.Header().Get("Content-Type"))
	}
	return a
}

// A transaction over HTTP has mutations, queries and a commit, with the requests that clients send (docs/dql-facts.md, facts
// 29, 125 and 137).
func TestHTTPTransaction(t *testing.T) {
	w := newHTTPClient(t, Config{})
	m := read(t, w.send("POST", "/mutate", "{ set { _:a <name> \"ann\" .\n<0x5> <knows> _:a . } }", asRDF))
	txn := m.Extensions.Txn
	var done struct {
		Code, Message string
		Queries       any
		Uids          map[string]string
	}
	unmarshal(t, m.Data, &done)
	if done.Code != "Success" || done.Message != "Done" || done.Queries != nil || len(done.Uids) != 1 || txn.StartTs == 0 ||
		len(txn.Keys) != 2 || len(txn.Preds) != 2 || txn.CommitTs != 0 {
		t.Fatalf("%s %+v", m.Data, m)
	}
	query := `{q(func: eq(name, "ann")) {name}}`
	in := fmt.Sprintf("/query?startTs=%d&hash=abc", txn.StartTs) // without access control, a malformed hash is ignored
	if a := read(t, w.send("POST", in, query, asDQL)); string(a.Data) != `{"q":[{"name":"ann"}]}` || a.Extensions.Txn.StartTs != txn.StartTs {
		t.Errorf("query in the transaction: %s", a.Data)
	}
	if a := read(t, w.send("POST", "/query", query, asDQL)); string(a.Data) != `{"q":[]}` {
		t.Errorf("query outside of the transaction: %s", a.Data)
	}
	keys, err := json.Marshal(map[string]any{"keys": txn.Keys, "preds": txn.Preds})
	if err != nil {
		t.Fatal(err)
	}
	c := read(t, w.send("POST", fmt.Sprintf("/commit?startTs=%d", txn.StartTs), string(keys), asJSON))
	if got := c.Extensions.Txn; got.StartTs != txn.StartTs || got.CommitTs <= txn.StartTs || string(c.Data) != `{"code":"Success","message":"Done"}` {
		t.Errorf("commit: %s %+v", c.Data, got)
	}
	a := read(t, w.send("POST", "/query?debug=true", query, asDQL))
	if !strings.Contains(string(a.Data), `"uid":"`+done.Uids["a"]+`"`) || a.Extensions.ServerLatency["total_ns"] == 0 {
		t.Errorf("query after the commit: %s %+v", a.Data, a.Extensions)
	}
	// A commit in the older format, and an abort.
	for _, abort := range []bool{false, true} {
		m := read(t, w.send("POST", "/mutate", `{"set": [{"uid":"0x7","name":"bob"}]}`, asJSON))
		list, err := json.Marshal(m.Extensions.Txn.Keys)
		if err != nil {
			t.Fatal(err)
		}
		c := read(t, w.send("POST", fmt.Sprintf("/commit?startTs=%d&abort=%v", m.Extensions.Txn.StartTs, abort), string(list), asJSON))
		if c.Extensions.Txn.Aborted != abort || (c.Extensions.Txn.CommitTs == 0) != abort {
			t.Errorf("abort %v: %+v", abort, c.Extensions.Txn)
		}
	}
}

// The body and the URL of a query can contain options.
func TestHTTPQuery(t *testing.T) {
	w := newHTTPClient(t, Config{})
	late := read(t, w.send("POST", "/query?timeout=1ns", `{q(func: has(name)) {name}}`, asDQL))
	if len(late.Errors) != 1 || strings.Count(late.Errors[0].Message, "deadline exceeded") != 1 || late.Errors[0].Extensions.Code != server.CodeInvalidRequest {
		t.Errorf("query with a timeout of 1 ns: %+v", late)
	}
	w.n.set(t, `<0x1> <name> "ann" . `+"\n"+`<0x2> <name> "bob" .`)
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	if _, err := io.WriteString(z, `{q(func: uid(1)) {name}}`); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		url, body string
		header    []string
		want      string // the expected data, or "!code fragment" for an error with this code and text
	}{
		"dql":            {"/query", `{q(func: uid(1)) {name}}`, []string{asDQL}, `{"q":[{"name":"ann"}]}`},
		"the old name":   {"/query", `{q(func: uid(1)) {name}}`, []string{"Content-Type: application/graphql+-"}, `{"q":[{"name":"ann"}]}`},
		"json":           {"/query", `{"query":"query t($n: string) {q(func: eq(name, $n)) {name}}","variables":{"$n":"bob"}}`, []string{asJSON}, `{"q":[{"name":"bob"}]}`},
		"packed":         {"/query", packed.String(), []string{asDQL, "Content-Encoding: gzip"}, `{"q":[{"name":"ann"}]}`},
		"best effort":    {"/query?be=true", `{q(func: uid(9)) {name}}`, []string{asDQL}, `{"q":[]}`},
		"read only":      {"/query?ro=true&timeout=5s", `{q(func: uid(1)) {name}}`, []string{asDQL}, `{"q":[{"name":"ann"}]}`},
		"rdf":            {"/query?respFormat=rdf", `{q(func: uid(1)) {name}}`, []string{asDQL}, `"\u003c0x1\u003e \u003cname\u003e \"ann\" .\n"`},
		"upper case":     {"/query?respFormat=RDF", `{q(func: uid(1)) {name}}`, []string{asDQL}, `"\u003c0x1\u003e \u003cname\u003e \"ann\" .\n"`},
		"debug":          {"/query?debug=true", `{q(func: uid(1)) {name}}`, []string{asDQL}, `{"q":[{"name":"ann","uid":"0x1"}]}`},
		"put":            {"PUT /query", `{q(func: uid(1)) {name}}`, []string{asDQL}, `{"q":[{"name":"ann"}]}`},
		"no type":        {"/query", `{q(func: uid(1)) {name}}`, nil, "!ErrorInvalidRequest Unsupported Content-Type"},
		"another type":   {"/query", `x`, []string{"Content-Type: text/plain"}, "!ErrorInvalidRequest Unsupported Content-Type"},
		"no json":        {"/query", "{\n \"query\" 7}", []string{asJSON}, "!ErrorInvalidRequest line 2"},
		"variables":      {"/query", `{"query":"{q(func: uid(1)) {name}}","variables":{"$n":7}}`, []string{asJSON}, "!ErrorInvalidRequest line 1"},
		"wrong dql":      {"/query", `{q(func: `, []string{asDQL}, "!ErrorInvalidRequest "},
		"no index":       {"/query", `{q(func: eq(knows, "x")) {name}}`, []string{asDQL}, "!ErrorInvalidRequest "},
		"bad flag":       {"/query?ro=perhaps", `{}`, []string{asDQL}, "!ErrorInvalidRequest ro"},
		"bad timestamp":  {"/query?startTs=now", `{}`, []string{asDQL}, "!ErrorInvalidRequest startTs"},
		"bad timeout":    {"/query?timeout=soon", `{}`, []string{asDQL}, "!ErrorInvalidRequest timeout"},
		"bad format":     {"/query?respFormat=xml", `{}`, []string{asDQL}, "!ErrorInvalidRequest respFormat"},
		"not packed":     {"/query", `{}`, []string{asDQL, "Content-Encoding: gzip"}, "!ErrorInvalidRequest "},
		"read it":        {"GET /query", ``, nil, "!ErrorInvalidMethod Invalid method"},
		"a path below":   {"/query/x", `{}`, []string{asDQL}, "!ErrorInvalidMethod Invalid method"},
		"of the future":  {"/query?startTs=8999999999999999", `{q(func: uid(1)) {name}}`, []string{asDQL}, "!ErrorInvalidRequest never allocated"},
		"an empty query": {"/query", ` `, []string{asDQL}, "!ErrorInvalidRequest empty"},
	} {
		t.Run(name, func(t *testing.T) {
			method, url, ok := strings.Cut(c.url, " ")
			if !ok {
				method, url = "POST", c.url
			}
			out := w.send(method, url, c.body, c.header...)
			check(t, out, c.want)
			if out.Header().Get("Access-Control-Allow-Origin") != "*" {
				t.Error("the CORS header is missing")
			}
			if !strings.HasPrefix(c.want, "!") && out.Header().Get("Dgraph-TouchedUids") == "" {
				t.Error("the header Dgraph-TouchedUids is missing")
			}
		})
	}
}

// check compares the data or the error of a response.
func check(t *testing.T, out *httptest.ResponseRecorder, want string) {
	t.Helper()
	body := out.Body.String()
	a := read(t, out)
	refused, isError := strings.CutPrefix(want, "!")
	if !isError {
		if string(a.Data) != want || len(a.Errors) > 0 {
			t.Errorf("%s, want %s", body, want)
		}
		return
	}
	code, fragment, _ := strings.Cut(refused, " ")
	if len(a.Errors) != 1 || !strings.Contains(body, `"code":"`+code+`"`) ||
		!strings.Contains(strings.ToLower(a.Errors[0].Message), strings.ToLower(fragment)) {
		t.Errorf("%s, want %s", body, want)
	}
}

// Invalid mutations, schema changes and commits fail with an error that names the problem.
func TestHTTPRefusals(t *testing.T) {
	w := newHTTPClient(t, Config{})
	for name, c := range map[string]struct {
		url, body, as, want string
	}{
		"no type":             {"/mutate", `{set {}}`, "X: y", "!ErrorInvalidRequest Unsupported Content-Type"},
		"nothing":             {"/mutate", ``, asRDF, "!ErrorInvalidRequest empty"},
		"nothing in json":     {"/mutate", `{}`, asJSON, "!ErrorInvalidRequest empty"},
		"wrong rdf":           {"/mutate", `{ set { nonsense } }`, asRDF, "!ErrorInvalidRequest "},
		"wrong json":          {"/mutate", `{"set": [}`, asJSON, "!ErrorInvalidRequest line 1"},
		"wrong type":          {"/mutate?commitNow=true", `{ set { <1> <knows> "x" . } }`, asRDF, "!ErrorInvalidRequest scalar"},
		"a uid not leased":    {"/mutate", `{ set { <0xffffffff> <name> "x" . } }`, asRDF, "!ErrorInvalidRequest cannot be greater than lease"},
		"commit of nothing":   {"/commit", ``, asJSON, "!ErrorInvalidRequest startTs parameter is mandatory"},
		"commit with no json": {"/commit?startTs=5", `{`, asJSON, "!ErrorInvalidRequest line 1"},
		"commit with no keys": {"/commit?startTs=5", `["?"]`, asJSON, "!ErrorInvalidRequest conflict key"},
		"alter of nothing":    {"/alter", ``, asDQL, "!Error at least one field"},
		"a wrong schema":      {"/alter", `name: nothing .`, asDQL, "!Error "},
		"a wrong operation":   {"/alter", `{"drop_nothing": true}`, asJSON, "!Error invalid operation"},
		"a reserved name":     {"/alter", `{"drop_attr": "dgraph.type"}`, asJSON, "!Error not allowed to be dropped"},
	} {
		t.Run(name, func(t *testing.T) { check(t, w.send("POST", c.url, c.body, c.as), c.want) })
	}
	check(t, w.send("POST", "/alter", `{"schema": "age: int ."}`, asJSON), `{"code":"Success","message":"Done"}`)
	check(t, w.send("POST", "/alter?runInBackground=true", "nick: [string] .", asDQL), `{"code":"Success","message":"Done"}`)
	check(t, w.send("POST", "/alter", `{"drop_attr": "nick"}`, asJSON), `{"code":"Success","message":"Done"}`)
	if _, ok := w.n.shard.State().Schema().Predicate(graph.Pred("nick")); ok {
		t.Error("the predicate still exists")
	}
}

// A dry run returns the effect of a schema change and changes nothing.
func TestHTTPAlterDryRun(t *testing.T) {
	w := newHTTPClient(t, Config{})
	check(t, w.send("POST", "/mutate?commitNow=true", "{ set { <1> <name> \"5\" .\n<2> <name> \"Ann\" .\n<1> <knows> <2> . } }", asRDF),
		`{"code":"Success","message":"Done","queries":null,"uids":{}}`)
	before := w.n.shard.State().Schema().Text()
	for change, want := range map[string]string{
		"name: string @index(exact) .":                      `{"predicates":[],"types":[],"seconds":0}`,
		"name: string @index(exact, term) .":                `"old":"name: string @index(exact) .","new":"name: string @index(exact, term) .","builds":["term"],"values":2}],"types":[],"seconds":0.0`,
		"knows: [uid] @reverse @count .":                    `"builds":["reverse","count"],"values":1}]`,
		"name: int .":                                       `"values":2,"refusal":"predicate name cannot become int: the value of node 0x2 does not convert`,
		"nick: string @index(term) .\ntype Person { name }": `{"predicates":[{"predicate":"nick","new":"nick: string @index(term) .","values":0}],"types":["Person"],"seconds":0}`,
		"knows: string .":                                   "while there is data",
		`{"drop_all": true}`:                                "only changes of the schema have a preview",
		`{"schema": "name: int .", "drop_attr": "knows"}`:   "only changes of the schema have a preview",
	} {
		if out := w.send("POST", "/alter?dryRun=true", change); !strings.Contains(out.Body.String(), want) {
			t.Errorf("%s: got %s, want %s", change, out.Body, want)
		}
	}
	if out := w.send("POST", "/alter?dryRun=true", "name: int ."); !strings.Contains(out.Body.String(), `"node":"0x2"`) {
		t.Errorf("the uid is missing: %s", out.Body)
	}
	if after := w.n.shard.State().Schema().Text(); after != before {
		t.Errorf("the schema has changed to\n%s", after)
	}
}

// The extensions of an error contain its class, and its position in the text of the request.
func TestHTTPErrorExtensions(t *testing.T) {
	w := newHTTPClient(t, Config{})
	for name, c := range map[string]struct{ url, body, as, want string }{
		"query":              {"/query", "{ q(func: uid(1)) {\n name name } }", asDQL, `"class":"invalid","line":2,"column":7}`},
		"query in JSON":      {"/query", `{"query":"{ q(func: uid(1)) {\n name name } }"}`, asJSON, `"class":"invalid","line":2,"column":7}`},
		"lexer":              {"/query", "{ q(func: uid(1)) { name", asDQL, `"class":"invalid","line":1,"column":24}`},
		"invalid JSON":       {"/query", `{"query": }`, asJSON, `"class":"invalid","line":1,"column":11}`},
		"N-Quads":            {"/mutate", "{ set {\n<1> <name> . } }", asRDF, `"class":"invalid","line":2,"column":12}`},
		"upsert":             {"/mutate", "upsert {\nquery { q(func: nothing(1)) { uid } } mutation { set { } } }", asRDF, `"class":"invalid","line":2,"column":17}`},
		"JSON mutation":      {"/mutate", "{\"set\":\n {\"name\":{\"a\":null,\"name|x\":[1]}}}", asJSON, `"class":"invalid","line":2,"column":`},
		"schema":             {"/alter", "name: string .\nage: number .", asDQL, `"class":"invalid","line":2,"column":6}`},
		"no position":        {"/query", "{ q(func: eq(nick, 1)) { uid } r(func: eq(name, 1)) { knows @filter(le(knows, 1)) { uid } } }", asDQL, `"class":"invalid"}`},
		"exceeded limit":     {"/query?query-text=10", "{ q(func: uid(1)) { name } }", asDQL, `"class":"exhausted"}`},
		"timeout":            {"/query?timeout=1ns", "{ q(func: uid(1)) { name } }", asDQL, `"class":"unknown"}`},
		"missing feature":    {"/login", "{}", asJSON, `"class":"disabled"}`},
		"wrong content type": {"/query", "{}", "Content-Type: text/html", `"class":"invalid"}`},
	} {
		t.Run(name, func(t *testing.T) {
			if out := w.send("POST", c.url, c.body, c.as); !strings.Contains(out.Body.String(), c.want) {
				t.Errorf("got %s, want %s", out.Body, c.want)
			}
		})
	}
}

// The response of an upsert contains the result of its query.
func TestHTTPUpsert(t *testing.T) {
	w := newHTTPClient(t, Config{})
	body := `{"query":"{q(func: eq(name, \"ann\")) {v as uid}}","cond":"@if(eq(len(v), 0))","set":{"uid":"uid(v)","name":"ann"}}`
	for round, want := range []string{`"queries":{"q":[]}`, `"queries":{"q":[{"uid":"0x`} {
		a := read(t, w.send("POST", "/mutate?commitNow=true", body, asJSON))
		if !strings.Contains(string(a.Data), want) || a.Extensions.Txn.CommitTs == 0 {
			t.Errorf("round %d: %s", round, a.Data)
		}
		if has := strings.Contains(string(a.Data), `"uid(v)"`); has != (round == 0) {
			t.Errorf("round %d: %s", round, a.Data)
		}
	}
}

// The size of a body is limited, compressed or not.
func TestHTTPBodiesAreBounded(t *testing.T) {
	w := newHTTPClient(t, Config{Limits: txn.Limits{RequestBytes: 10_000}})
	long := `{q(func: eq(name, "` + strings.Repeat("x", 20_000) + `")) {uid}}`
	const refusal = "!ErrorInvalidRequest the request is larger than the limit of 10000 bytes, which --limit-request-size sets"
	check(t, w.send("POST", "/query", long, asDQL), refusal)
	var bomb bytes.Buffer
	z := gzip.NewWriter(&bomb)
	for range 1000 {
		if _, err := z.Write(make([]byte, 1000)); err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	if bomb.Len() > 5000 {
		t.Fatalf("the compressed body has %d bytes", bomb.Len())
	}
	check(t, w.send("POST", "/query", bomb.String(), asDQL, "Content-Encoding: gzip"), refusal)
	check(t, w.send("POST", "/query", `{q(func: uid(1)) {name}}`, asDQL), `{"q":[]}`)
}

// Health, state, probes, CORS preflight requests, and the missing GraphQL API.
func TestHTTPOtherEndpoints(t *testing.T) {
	w := newHTTPClient(t, Config{Address: "here:7080", Version: "v7"})
	out := w.send("GET", "/health", "")
	if body := out.Body.String(); out.Code != 200 || !strings.Contains(body, `"status":"healthy"`) || !strings.Contains(body, `"address":"here:7080"`) ||
		!strings.Contains(body, `"version":"v7"`) {
		t.Errorf("health %d: %s", out.Code, body)
	}
	if out := w.send("GET", "/state", ""); !strings.Contains(out.Body.String(), "name") || !json.Valid(out.Body.Bytes()) {
		t.Errorf("state: %s", out.Body)
	}
	if out := w.send("OPTIONS", "/mutate", "", "Origin: http://elsewhere"); out.Code != 200 || out.Body.Len() > 0 ||
		!strings.Contains(out.Header().Get("Access-Control-Allow-Methods"), "POST") {
		t.Errorf("a preflight: %d %v", out.Code, out.Header())
	}
	if out := w.send("GET", "/v1/tablets", ""); out.Code != 200 || !strings.Contains(out.Body.String(), "name") || out.Header().Get("Access-Control-Allow-Origin") != "" {
		t.Errorf("the API for operators: %d %v %s", out.Code, out.Header(), out.Body) // pages of other web sites must not read it
	}
	if out := w.send("GET", "/probe/graphql", ""); !strings.Contains(out.Body.String(), `"status":"up"`) {
		t.Errorf("probe: %s", out.Body)
	}
	if out := w.send("POST", "/graphql", `{"query":"{ allPeople { name } }"}`, asJSON); !strings.Contains(out.Body.String(), "There's no GraphQL schema") {
		t.Errorf("graphql: %s", out.Body)
	}
	check(t, w.send("POST", "/state", ""), "!ErrorInvalidMethod ")
	if out := w.send("GET", "/admin/schema", ""); out.Code != http.StatusOK || !strings.Contains(out.Body.String(), "ErrorInvalidMethod") {
		t.Errorf("GET /admin/schema: %d %s", out.Code, out.Body)
	}
	if out := w.send("GET", "/nothing", ""); out.Code != http.StatusNotFound {
		t.Errorf("an unknown path: %d", out.Code)
	}
	w.n.peers.SetReady(false)
	if out := w.send("GET", "/health", ""); out.Code != http.StatusServiceUnavailable {
		t.Errorf("health of a node that is not ready: %d %s", out.Code, out.Body)
	}
	check(t, w.send("POST", "/query", `{q(func: uid(1)) {name}}`, asDQL), "!ErrorInvalidRequest not ready")
	w.n.peers.SetReady(true)
}

// The operation assign of /admin allocates ids, which no other request receives.
func TestAdminAssign(t *testing.T) {
	w := newHTTPClient(t, Config{})
	next := uint64(0)
	for _, body := range []string{
		`{"query":"mutation { assign(input: {what: UID, num: 10}) { response { startId endId readOnly } } }"}`,
		`{"query":"mutation m($n: UInt64!) { assign(input: {what: UID, num: $n}) { response { startId endId } } }","variables":{"n":10}}`,
		`{"query":"mutation { assign(input: {what: TIMESTAMP, num: 10}) { response { startId endId } } }"}`,
	} {
		var out struct {
			Data struct {
				Assign struct {
					Response struct{ StartID, EndID uint64 }
				}
			}
		}
		text := w.send("POST", "/admin", body, asJSON).Body.Bytes()
		if err := json.Unmarshal(text, &out); err != nil {
			t.Fatal(err)
		}
		if r := out.Data.Assign.Response; r.StartID <= next || r.EndID != r.StartID+9 {
			t.Errorf("%s: %s, want 10 ids above %d", body, text, next)
		} else {
			next = r.EndID
		}
	}
	if out := w.send("POST", "/admin", `{"query":"mutation { assign(input: {what: UID, num: 0}) { response { startId } } }"}`, asJSON); !strings.Contains(
		out.Body.String(), "cannot allocate 0 ids") {
		t.Errorf("no ids: %s", out.Body)
	}
}

// The operation state of /admin contains the size of each tablet.
func TestAdminState(t *testing.T) {
	w := newHTTPClient(t, Config{})
	out := w.send("POST", "/admin", `{"query":"{ state { groups { tablets { predicate space } } } }"}`, asJSON)
	if !strings.Contains(out.Body.String(), `{"predicate":"name","space":0}`) {
		t.Error(out.Body)
	}
}

// The endpoints and headers that a web console needs.
func TestHTTPConsole(t *testing.T) {
	w := newHTTPClient(t, Config{})
	var words struct {
		Keywords []struct{ Type, Name string }
	}
	unmarshal(t, w.send("GET", "/ui/keywords", "").Body.Bytes(), &words)
	names := map[string]bool{}
	for _, k := range words.Keywords {
		names[k.Name] = true
	}
	if !names["@filter"] || !names["allofterms"] || !names["orderasc"] {
		t.Errorf("keywords: %+v", words)
	}
	login := read(t, w.send("POST", "/login", `{"userid":"ann","password":"secret"}`, asJSON))
	if len(login.Errors) != 1 || login.Errors[0].Message != "access control: not enabled on this server" {
		t.Errorf("login: %+v", login)
	}
	bare := read(t, w.send("POST", "/mutate", `[{"name":"ann"}]`, asJSON))
	if len(bare.Errors) != 1 || !strings.Contains(bare.Errors[0].Message, `{"set": […]}`) {
		t.Errorf("a list as the body: %+v", bare)
	}
	allowed := w.send("OPTIONS", "/query", "").Header().Get("Access-Control-Allow-Headers")
	for _, h := range []string{"Content-Type", "Authorization", "X-Dgraph-AccessToken", "X-Dgraph-AuthToken", "X-Auth-Token"} {
		if !strings.Contains(allowed, h) {
			t.Errorf("%s is not allowed: %s", h, allowed)
		}
	}
}

// Bodies up to the size limit are accepted repeatedly, including bodies that count towards the memory budget.
func TestHTTPLargeBodies(t *testing.T) {
	w := newHTTPClient(t, Config{MemoryBytes: 64 << 20, Limits: txn.Limits{RequestBytes: 1 << 20}})
	value := strings.Repeat("b", 70_000)
	for range 3 {
		check(t, w.send("POST", "/mutate?commitNow=true", `{ set { <0x1> <bio> "`+value+`" . } }`, asRDF),
			`{"code":"Success","message":"Done","queries":null,"uids":{}}`)
	}
	check(t, w.send("POST", "/query", `{ q(func: eq(bio, "`+value+`")) { uid } }`, asDQL), "!ErrorInvalidRequest not indexed")
	check(t, w.send("POST", "/mutate?commitNow=true", `{ set { <0x1> <name> "`+value+`" . } }`, asRDF),
		"!ErrorInvalidRequest value in the mutation is too large for the index")
	out := w.send("POST", "/alter", strings.Repeat("# a comment of a schema\n", 4000)+"bio: string .")
	if !strings.Contains(out.Body.String(), "Success") {
		t.Errorf("a large schema: %.200s", out.Body)
	}
}

// An idle server accepts a body of exactly the default limit.
func TestHTTPBodyOfTheDefaultLimit(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds, with one request at a time")
	}
	const limit = 64 << 20
	w := newHTTPClient(t, Config{MemoryBytes: 1 << 30})
	mutation := `{ set { <0x1> <bio> "b" . } } #`
	body := mutation + strings.Repeat(" ", limit-len(mutation))
	check(t, w.send("POST", "/mutate?commitNow=true", body, asRDF), `{"code":"Success","message":"Done","queries":null,"uids":{}}`)
	check(t, w.send("POST", "/mutate?commitNow=true", body+" ", asRDF), "!ErrorInvalidRequest larger than the limit")
}

// Responses for load balancers and browsers, and the headers of a mutation.
func TestHTTPHeaders(t *testing.T) {
	w := newHTTPClient(t, Config{})
	if out := w.send("GET", "/", ""); out.Code != http.StatusOK {
		t.Errorf("GET /: status %d", out.Code)
	}
	for _, path := range []string{"/", "/query", "/ui/keywords", "/state"} {
		if out := w.send("OPTIONS", path, ""); out.Code != http.StatusOK || out.Body.Len() > 0 {
			t.Errorf("OPTIONS %s: status %d, %s", path, out.Code, out.Body)
		}
	}
	for _, path := range []string{"/query", "/mutate", "/alter"} {
		check(t, w.send("POST", path, "{}", "Content-Type: application/json; charset=iso-8859-1"), "!ErrorInvalidRequest Unsupported charset")
	}
	out := w.send("POST", "/mutate?commitNow=true", "{ set { <0x1> <name> \"ann\" .\n<0x1> <knows> <0x2> . } }", asRDF)
	if got := out.Header().Get("Dgraph-TouchedUids"); got != "2" {
		t.Errorf("a mutation of two edges reports %q touched uids", got)
	}
	txn := read(t, out).Extensions.Txn
	if fmt.Sprint(txn.Preds) != "[1-0-name 1-0-knows]" || txn.Keys != nil || txn.CommitTs == 0 {
		t.Errorf("a commit returns %+v", txn)
	}
}

// With access control, /health shows the predicates with incomplete indexes only to the guardians of their namespace, and to
// superadmins.
func TestHTTPHealthHidesPredicates(t *testing.T) {
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	isBuilt := func(a *pb.AlterRequest) bool {
		return slices.ContainsFunc(a.Predicates, func(p *pb.PredicateChange) bool { return p.KeepEpoch })
	}
	begun, release := make(chan struct{}, 1), make(chan struct{})
	n := testConfig{
		cfg:      Config{Access: true, RootPasswordFile: password},
		wrapZero: func(z cluster.Zero) cluster.Zero { return delayedAlters{z, isBuilt, begun, release} },
	}.start(t)
	defer close(release)
	login := func(ns graph.Namespace) string {
		tokens, err := n.txns.Login(t.Context(), access.Credentials{User: access.Root, Password: "password", Namespace: ns})
		if err != nil {
			t.Fatal(err)
		}
		return tokens.Access
	}
	root := login(0)
	ns, err := n.txns.CreateNamespace(t.Context(), access.Client(root), "password")
	if err != nil {
		t.Fatal(err)
	}
	for _, definition := range []string{"salary: int .", "salary: int @index(int) ."} {
		if err := n.txns.Alter(t.Context(), access.Client(root), &api.Operation{Schema: definition, RunInBackground: true}); err != nil {
			t.Fatal(err)
		}
	}
	<-begun
	w := &httpClient{n: n, h: n.server.Handler()}
	for name, c := range map[string]struct {
		token string
		sees  bool
	}{"stranger": {"", false}, "tenant": {login(ns), false}, "root": {root, true}} {
		got := w.send("GET", "/health", "", "X-Dgraph-AccessToken: "+c.token).Body.String()
		if !strings.Contains(got, "opIndexing") || strings.Contains(got, "salary") != c.sees {
			t.Errorf("%s: %s", name, got)
		}
	}
}
