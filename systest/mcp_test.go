//go:build systest

package systest

import (
	"bufio"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// modelClient is a client of dragg mcp.
type modelClient struct{ *sdk.ClientSession }

func connectModel(t *testing.T, transport sdk.Transport) modelClient {
	t.Helper()
	s, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), transport, nil)
	if err != nil {
		t.Fatal(err)
	}
	return modelClient{s}
}

// call returns the texts of a result, one below the other.
func (c modelClient) call(t *testing.T, tool string, arguments map[string]any) (text string, failed bool) {
	t.Helper()
	r, err := c.CallTool(t.Context(), &sdk.CallToolParams{Name: tool, Arguments: arguments})
	if err != nil {
		t.Fatalf("%s %v: %v", tool, arguments, err)
	}
	for _, part := range r.Content {
		text += part.(*sdk.TextContent).Text + "\n"
	}
	return text, r.IsError
}

// startFilms starts a database with the film example.
func startFilms(t *testing.T) *Dragg {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(t.TempDir(), "data"), Args: []string{"--log-level", "error"}}
	ctx := guarded(t)
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if _, err := d.Stop(); err != nil {
			t.Errorf("%v\n%s", err, d.Log())
		}
	})
	resp, err := http.Post(d.HTTP()+"/v1/example", "application/json", nil)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatal(resp, err)
	}
	return d
}

func TestModel(t *testing.T) {
	d := startFilms(t)
	t.Run("reads", func(t *testing.T) { testModelReads(t, d) })
	t.Run("Cypher", func(t *testing.T) { testModelWritesCypher(t, d) })
	t.Run("cannot write", func(t *testing.T) { testModelCannotWrite(t, d) })
	t.Run("over HTTP", func(t *testing.T) { testModelOverHTTP(t, d) })
}

// The tools of dragg mcp return the schema and the results of searches and queries. They report omitted rows, the positions of
// errors, and unknown names. The examples in the descriptions of the tools work.
func testModelReads(t *testing.T, d *Dragg) {
	c := connectModel(t, &sdk.CommandTransport{Command: exec.Command(d.Bin, "mcp", "--alpha", d.GRPC(), "--max-rows", "20", "--max-size", "4KiB")})
	defer c.Close()
	for _, use := range []struct {
		tool      string
		arguments map[string]any
		want      []string // parts of the result in this order
	}{
		{"schema", nil, []string{
			"director.film: [uid] @reverse @count . # Film\n", "name: string @index(term, exact, fulltext, trigram) @lang .\n", "type Film {", "example: { q(func: has(<name>@.)",
		}},
		{"schema", map[string]any{"contains": "STAR"}, []string{"starring: [uid] @reverse @count . # Person\n"}},
		{"search", map[string]any{"words": "moons gemini", "first": 1}, []string{`{"all_words":[{"uid":"0x`, `"name@.":"Project Gemini: Bridge to the Moon"`, `"some_words":[{"uid":`}},
		{"search", map[string]any{"words": "gemini", "fields": "directed_by { name@en }"}, []string{`"directed_by":[{"name@en":"Elliot Halmoff"}]`}},
		{"search", map[string]any{"near": "0x1"}, []string{"no predicate has a vector index (hnsw)"}},
		{"search", map[string]any{"words": "x", "text_predicate": "starring"}, []string{`"starring" does not have an index for words`, "these do: name"}},
		{"query", map[string]any{"query": "query q($n: string) { q(func: eq(name@en, $n)) { name@en } }", "variables": map[string]string{"$n": "Ran"}}, []string{`{"q":[{"name@en":"Ran"}]}` + "\n"}},
		{"query", map[string]any{"query": "{ q(func: has(director.film), first: 50) { uid } }"}, []string{`]}` + "\ncut: q shows 20 of 50 elements"}},
		{"query", map[string]any{"query": "{ q(func: has(nam)) { uid } }"}, []string{`{"q":[]}`, "nam (did you mean name?)"}},
		{"query", map[string]any{"query": "{ q(func: eq(name, 1)) { uid\n uid: } }"}, []string{"line 2 column 7: ", "\n   uid: } }\n", "^\nhint: "}},
		{"query", map[string]any{"query": `{ q(func: match(initial_release_date, "x", 2)) { uid } }`}, []string{"not indexed with type trigram", "hint: the schema tool"}},
	} {
		got, _ := c.call(t, use.tool, use.arguments)
		rest := got
		for _, want := range use.want {
			_, after, ok := strings.Cut(rest, want)
			if !ok {
				t.Errorf("%s %v: want %q in\n%s", use.tool, use.arguments, want, got)
			}
			rest = after
		}
	}

	hurried := connectModel(t, &sdk.CommandTransport{Command: exec.Command(d.Bin, "mcp", "--alpha", d.GRPC(), "--timeout", "1ns")})
	defer hurried.Close()
	if got, _ := hurried.call(t, "query", map[string]any{"query": "{ q(func: has(name)) { uid } }"}); !strings.Contains(got, "limit of 1ns") ||
		!strings.Contains(got, "hint: read less") {
		t.Errorf("a query that takes too long: %s", got)
	}

	list, err := c.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	examples := regexp.MustCompile(`(?m)^(example: )?(\{ .*\})$`)
	found, _ := c.call(t, "schema", nil)
	for _, tool := range list.Tools {
		if !tool.Annotations.ReadOnlyHint {
			t.Errorf("%s may write", tool.Name)
		}
		found += "\n" + tool.Description
	}
	queries := examples.FindAllStringSubmatch(found, -1)
	if len(queries) != 3 {
		t.Errorf("found the examples %q", queries)
	}
	for _, q := range queries {
		if got, failed := c.call(t, "query", map[string]any{"query": q[2]}); failed || !strings.Contains(got, `":[{"`) || strings.Contains(got, "note:") {
			t.Errorf("example %s: %s", q[2], got)
		}
	}
}

// Nothing that a model sends changes the data or the schema.
func testModelCannotWrite(t *testing.T, d *Dragg) {
	db, err := d.Client()
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	state := func() string {
		t.Helper()
		all := ""
		for _, q := range []string{"schema {}", "{ q(func: has(name)) { count(uid) } n(func: has(name), first: 3) { uid name@* } }"} {
			r, err := db.API.Query(t.Context(), &api.Request{Query: q, ReadOnly: true})
			if err != nil {
				t.Fatal(err)
			}
			all += string(r.Json)
		}
		return all
	}
	before := state()
	c := connectModel(t, &sdk.CommandTransport{Command: exec.Command(d.Bin, "mcp", "--alpha", d.GRPC())})
	defer c.Close()
	for _, text := range []string{
		`{ set { <0x1> <name> "x" . } }`,
		`{ delete { <0x1> * * . } }`,
		`mutation { set { <0x1> <name> "x" . } }`,
		`upsert { query { q(func: has(name)) { v as uid } } mutation { delete { uid(v) * * . } } }`,
		`{ q(func: has(name)) { v as uid } } { delete { uid(v) * * . } }`,
		`{"set": [{"uid": "0x1", "name": "x"}]}`,
		`{"drop_all": true}`,
		`name: int .`,
		`schema { name: int . }`,
	} {
		if got, failed := c.call(t, "query", map[string]any{"query": text}); !failed {
			t.Errorf("%s: %s", text, got)
		}
		if got, failed := c.call(t, "search", map[string]any{"words": "moon", "fields": "uid } } " + text}); !failed {
			t.Errorf("fields %s: %s", text, got)
		}
	}
	if after := state(); after != before {
		t.Errorf("the data changed from\n%s to\n%s", before, after)
	}
}

// dragg mcp can serve HTTP. It refuses requests from web pages of other origins, and listens to other machines only if a token is
// required.
func testModelOverHTTP(t *testing.T, d *Dragg) {
	serve := func(args ...string) (url string, stop func()) {
		t.Helper()
		cmd := exec.Command(d.Bin, append([]string{"mcp", "--alpha", d.GRPC(), "--listen"}, args...)...)
		out, err := cmd.StderrPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		line, err := bufio.NewReader(out).ReadString('\n')
		if err != nil {
			t.Fatal(line, err)
		}
		return strings.TrimSpace(line[strings.Index(line, "http"):]), func() {
			if err := cmd.Process.Signal(os.Interrupt); err != nil {
				t.Error(err)
			}
			if err := cmd.Wait(); err != nil {
				t.Error(err)
			}
		}
	}
	status := func(url, header, value string) int {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"tools/list"}`))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/json")
		req.Header.Set("Accept", "application/json, text/event-stream")
		req.Header.Set(header, value)
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		return resp.StatusCode
	}

	url, stop := serve("127.0.0.1:0")
	defer stop()
	c := connectModel(t, &sdk.StreamableClientTransport{Endpoint: url})
	if got, failed := c.call(t, "search", map[string]any{"words": "gemini"}); failed || !strings.Contains(got, "Project Gemini") {
		t.Error(got)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if got := status(url, "Origin", "https://example.com"); got != http.StatusForbidden {
		t.Errorf("a web page gets the status %d", got)
	}

	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("s3cret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	guarded, stopGuarded := serve("127.0.0.1:0", "--listen-token-file", secret)
	defer stopGuarded()
	for value, want := range map[string]int{"": http.StatusUnauthorized, "Bearer other": http.StatusUnauthorized, "Bearer s3cret": http.StatusOK} {
		if got := status(guarded, "Authorization", value); got != want {
			t.Errorf("the token %q gets the status %d, want %d", value, got, want)
		}
	}
	dir, trusting := localCerts(t)
	secure, stopSecure := serve("127.0.0.1:0", "--listen-certs", dir)
	defer stopSecure()
	c = connectModel(t, &sdk.StreamableClientTransport{Endpoint: secure, HTTPClient: trusting})
	if got, failed := c.call(t, "schema", nil); failed || !strings.HasPrefix(secure, "https://") {
		t.Error(secure, got)
	}
	_ = c.Close()
	out, err := exec.Command(d.Bin, "mcp", "--alpha", d.GRPC(), "--listen", "0.0.0.0:0").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "--listen-token-file") {
		t.Errorf("without a token, an open port: %v %s", err, out)
	}
}

// The schema tool describes the data with patterns, and the example of the tool for Cypher works. Numbers keep their types.
func testModelWritesCypher(t *testing.T, d *Dragg) {
	c := connectModel(t, &sdk.CommandTransport{Command: exec.Command(d.Bin, "mcp", "--alpha", d.GRPC(), "--max-rows", "2")})
	defer c.Close()
	list, err := c.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	example := ""
	for _, tool := range list.Tools {
		example += regexp.MustCompile(`(?m)^MATCH .*`).FindString(tool.Description)
	}
	described, _ := c.call(t, "schema", map[string]any{"language": "cypher"})
	for _, want := range []string{"\n(:Film {", "`name@en`: STRING", "\n(:Person)-[:`director.film`]->(:Film)\n", "example: MATCH (n:Film)"} {
		if !strings.Contains(described, want) {
			t.Errorf("want %q in the schema\n%s", want, described)
		}
	}
	for _, use := range []struct{ query, parameters, want string }{
		{example, `{"start": "Yojimbo"}`, `{"rows":[{"director":"Akira Kurosawa","films":1}]}`},
		{"RETURN $a AS a, $b AS b, 3 AS c", `{"a": 1.0, "b": 9007199254740993}`, `{"rows":[{"a":1.0,"b":9007199254740993,"c":3}]}`},
		{"UNWIND [1, 2, 3] AS i RETURN i", `{}`, "cut: rows shows 2 of 3 elements; for the others, use SKIP and LIMIT"},
		{"RETURN\n x", `{}`, "line 2 column 2: "},
		{"CREATE (n:Film)", `{}`, "read-only"},
	} {
		got, _ := c.call(t, "cypher", map[string]any{"query": use.query, "parameters": json.RawMessage(use.parameters)})
		if !strings.Contains(got, use.want) {
			t.Errorf("%s: want %q in\n%s", use.query, use.want, got)
		}
	}
}
