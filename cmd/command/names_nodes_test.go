package command

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/cluster/admin"
	"dragg/cmd/internal/cli"
	"dragg/internal/await"
	"dragg/internal/ports"
)

var namesProgram = flag.String("program", "", "dragg program whose nodes are compared with testdata/names; default this version")

// Every path, parameter, JSON field, metric and label value that was ever released appears at running nodes. The cluster has two
// groups, so that a tablet can move. Its second Alpha joins with the command that Zero prints.
func TestPublicNamesOfNodes(t *testing.T) {
	offset := ports.Offset(t, 2)
	shift := strconv.Itoa(offset)
	found := names{}
	zero := namedNode{t, found, "zero", cli.ZeroHTTPPort + offset}
	alpha := namedNode{t, found, "alpha", cli.AlphaHTTPPort + offset}
	zeroAddress := "localhost:" + strconv.Itoa(cli.ZeroNodePort+offset)
	zero.start("zero", "--port-offset", shift, "--data", t.TempDir(), "--bind", "localhost")
	alpha.start("alpha", "--port-offset", shift, "--data", t.TempDir(), "--bind", "localhost", "--zero", zeroAddress, "--limit-request", "256MiB")
	join := []string{"alpha", "--port-offset", strconv.Itoa(offset + 1), "--data", t.TempDir(), "--bind", "localhost", "--zero", zeroAddress}
	if *namesProgram == "" {
		join = zero.joinCommand()
	}
	namedNode{t, found, "alpha", alpha.port + 1}.start(join...)

	addClientNames(alpha)
	addOperatorNames(zero, alpha)
	for _, n := range []namedNode{zero, alpha} {
		n.addMetrics()
	}
	zero.addDocument()
	addDocumentedMetrics(t, found)
	found.compare(t, "nodes.txt")
}

// The printed command also adds an Alpha to a database in one process, whose Alpha then reads tablets of the new group.
func TestAlphaJoinsUp(t *testing.T) {
	offset := ports.Offset(t, 2)
	zero, alpha := namedNode{t, nil, "zero", cli.ZeroHTTPPort + offset}, namedNode{t, nil, "alpha", cli.AlphaHTTPPort + offset}
	alpha.start("up", "--port-offset", strconv.Itoa(offset), "--data", t.TempDir())
	alpha.send("POST /mutate?commitNow=true", `{"set": {"name": "Ann"}}`)
	namedNode{t, nil, "alpha", alpha.port + 1}.start(zero.joinCommand()...)
	if status, body := zero.send("GET /moveTablet?tablet=name&group=2", ""); status != http.StatusOK {
		t.Fatal(body)
	}
	if _, body := alpha.send("POST /query", `{"query": "{ q(func: has(name)) { name } }"}`); !strings.Contains(body, "Ann") {
		t.Error(body)
	}
}

// addClientNames adds the names of the API for clients.
func addClientNames(alpha namedNode) {
	const query = `{"query": "{ v as var(func: eq(name, \"a\")) q(func: uid(v, 1)) @filter(has(name)) { name knows { name } } }"}`
	alpha.addResponse("POST /alter", `{"schema": "name: string @index(exact) .\nknows: [uid] .\ntype T { name }"}`)
	alpha.addResponse("POST /mutate?commitNow=true", `{"set": {"uid": "_:a", "name": "a", "knows": {"uid": "_:b", "name": "b"}}}`)
	var open struct {
		Extensions struct{ Txn json.RawMessage }
	}
	var txn struct {
		StartTs uint64 `json:"start_ts"`
	}
	body := alpha.addResponse("POST /mutate", `{"set": {"uid": "_:a", "name": "c"}}`)
	if json.Unmarshal([]byte(body), &open) != nil || json.Unmarshal(open.Extensions.Txn, &txn) != nil {
		alpha.t.Fatal(body)
	}
	alpha.addResponse(fmt.Sprintf("POST /commit?startTs=%d", txn.StartTs), string(open.Extensions.Txn))
	for _, request := range []string{"POST /query", "POST /query?explain=true", "POST /query?profile=true"} {
		alpha.addResponse(request, query)
	}
	alpha.addResponse("POST /query", `{"query": "schema {}"}`)
	alpha.addResponse("POST /query", `{"query": "{"}`)
	for path, params := range map[string]string{
		"/query": "startTs ro be debug explain profile timeout respFormat as-of query-timeout query-edges query-memory query-depth query-text " +
			"response-size query-answer query-recurse-depth query-recurse",
		"/mutate": "startTs commitNow timeout query-edges", "/commit": "startTs abort", "/alter": "runInBackground dryRun",
	} {
		for name := range strings.FieldsSeq(params) { // a node that reads the parameter refuses an invalid value
			if _, body := alpha.send("POST "+path+"?"+name+"=nonsense", query); strings.Contains(body, "nonsense") {
				alpha.found.add("alpha POST %s?%s", path, name)
			}
		}
	}
	for _, path := range []string{"/health?all", "/health?live", "/ready", "/ui/keywords", "/probe/graphql", "/admin/schema"} {
		alpha.addResponse("GET "+path, "")
	}
	alpha.addResponse("GET /debug/prometheus_metrics", "")
	alpha.addResponse("GET /debug/pprof/", "")
}

// addOperatorNames adds the names of the API for operators. It moves a tablet as scripts for Dgraph do.
func addOperatorNames(zero, alpha namedNode) {
	for _, group := range []string{"2", "1"} { // at least the second request moves the tablet
		zero.addResponse("GET /moveTablet?tablet=name&group="+group, "")
	}
	for _, field := range []string{"off", "interval_ms", "min_gain", "min_bytes", "least_gain", "least_bytes"} {
		if status, _ := zero.send("PUT /v1/rebalance/policy", `{"`+field+`": null}`); status == http.StatusOK {
			zero.found.add("zero PUT /v1/rebalance/policy accepts .%s", field)
		}
	}
	if *namesProgram == "" { // the version of a node arrives with its first measurements
		await.Until(zero.t, "the version of a node", func() bool {
			_, body := zero.send("GET /v1/nodes", "")
			return strings.Contains(body, `"version"`)
		})
	}
	for _, path := range strings.Fields("cluster nodes groups tablets moves operations rebalance/policy rebalance/plan") {
		zero.addResponse("GET /v1/"+path, "")
	}
	zero.addResponse("POST /v1/nodes", "{}")
	if _, body := zero.send("GET /removeNode?id=99&group=2", ""); strings.Contains(body, "no node 99") {
		zero.found.add("zero GET /removeNode")
	}
	for _, path := range []string{"/health", "/ready", "/state", "/assign?what=uids&num=1", "/assign?what=timestamps&num=1", "/debug/pprof/"} {
		zero.addResponse("GET "+path, "")
	}
	alpha.addResponse("GET /state", "")
}

// namedNode is a node whose public names are collected.
type namedNode struct {
	t     *testing.T
	found names
	kind  string
	port  int // HTTP
}

// start starts the node in a process of its own, and waits until it is ready.
func (n namedNode) start(args ...string) {
	n.t.Helper()
	self, err := os.Executable()
	if err != nil {
		n.t.Fatal(err)
	}
	cmd := exec.CommandContext(n.t.Context(), cmp.Or(*namesProgram, self), append(args, "--log-level", "warn")...)
	cmd.Env, cmd.Stderr = append(cli.WithoutSettings(os.Environ()), asDragg+"=1"), n.t.Output()
	if err := cmd.Start(); err != nil {
		n.t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait(); close(ended) }()
	n.t.Cleanup(func() { <-ended }) // the end of the test's context has killed the process
	await.Until(n.t, n.kind+" is ready", func() bool {
		select {
		case err := <-ended:
			n.t.Fatalf("%s ended: %v", args, err)
		default:
		}
		status, _ := n.send("GET /ready", "")
		return status == http.StatusOK
	})
}

// joinCommand returns the arguments of the command that a Zero prints for a new Alpha, with an empty directory.
func (n namedNode) joinCommand() []string {
	var reply admin.AddNodeReply
	if status, body := n.send("POST /v1/nodes", "{}"); status != http.StatusOK || json.Unmarshal([]byte(body), &reply) != nil {
		n.t.Fatal(body)
	}
	args := strings.Fields(reply.Command)[1:]
	args[slices.Index(args, "DIR")] = n.t.TempDir()
	return args
}

// send sends a request of the form "METHOD /path". If it fails, the status is 0 and the body is the error.
func (n namedNode) send(request, body string) (status int, response string) {
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(n.t.Context(), method, fmt.Sprintf("http://localhost:%d%s", n.port, path), strings.NewReader(body))
	if err != nil {
		return 0, err.Error()
	}
	r.Header.Set("Content-Type", "application/json")
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		return 0, err.Error()
	}
	b, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return 0, err.Error()
	}
	return resp.StatusCode, string(b)
}

// addResponse sends a request. If the status is 200, it adds the path and the fields of the response. It returns the response.
func (n namedNode) addResponse(request, body string) string {
	status, response := n.send(request, body)
	if status != http.StatusOK {
		n.t.Logf("%s: status %d: %s", request, status, response)
		return response
	}
	path, _, _ := strings.Cut(request, "?")
	n.found.add("%s %s", n.kind, path)
	var v any
	if json.Unmarshal([]byte(response), &v) == nil {
		n.addFields(n.kind+" "+path+" ", v)
	}
	return response
}

var (
	// dataKeys matches the objects whose keys are ids or predicates.
	dataKeys = regexp.MustCompile(`/state .*\.(groups|zeros|members|tablets)$|\.uids$`)
	// volatileFields matches the fields that a response omits or contains depending on time.
	volatileFields = regexp.MustCompile(`/health \.(uptime|ongoing|indexing)$|/state .*\.leader$|/ready \.warnings$|/v1/moves \.moves\.`)
)

// addFields adds the path of each field in a JSON value. An element of a list has the path of the list.
func (n namedNode) addFields(path string, v any) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			n.addFields(path, element)
		}
	case map[string]any:
		for key, value := range v {
			if dataKeys.MatchString(path) {
				key = "*"
			}
			if field := path + "." + cmp.Or(key, `""`); !volatileFields.MatchString(field) {
				n.found.add("%s", field)
				n.addFields(field, value)
			}
		}
	}
}

var (
	metricLine  = regexp.MustCompile(`(?m)^(dragg_\w+)(\{.*\})? `)
	metricLabel = regexp.MustCompile(`(\w+)="([^"]*)"`)
)

// addMetrics adds the metrics, their labels, and the values of labels that are not numbers or versions.
func (n namedNode) addMetrics() {
	for _, line := range metricLine.FindAllStringSubmatch(n.addResponse("GET /metrics", ""), -1) {
		n.found.add("%s metric %s", n.kind, line[1])
		for _, label := range metricLabel.FindAllStringSubmatch(line[2], -1) {
			if _, err := strconv.ParseFloat(label[2], 64); err == nil || label[1] == "version" {
				label[0] = label[1]
			}
			n.found.add("%s metric %s{%s}", n.kind, line[1], label[0])
		}
	}
}

// addDocumentedMetrics adds the metrics of docs/metrics.md, because some have series only with replicas, sites or feeds. A test of
// alpha compares that page with the metrics that nodes register.
func addDocumentedMetrics(t *testing.T, found names) {
	t.Helper()
	text, err := os.ReadFile("../../docs/metrics.md")
	if err != nil {
		t.Fatal(err)
	}
	adapters, err := os.ReadFile("../../docs/adapters.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range regexp.MustCompile("(?m)^\\| `(dragg_\\w+)` \\|").FindAllSubmatch(append(text, adapters...), -1) {
		found.add("metric %s", row[1])
	}
}

// addDocument adds the operations and fields of the OpenAPI document. Tests of cluster/admin compare it with the routes and
// the encoded types.
func (n namedNode) addDocument() {
	var d struct {
		Paths map[string]map[string]struct {
			Parameters []struct{ Name, In string }
		}
		Components struct {
			Schemas map[string]struct{ Properties map[string]any }
		}
	}
	if _, body := n.send("GET /v1/openapi.json", ""); json.Unmarshal([]byte(body), &d) != nil {
		n.t.Fatal(body)
	}
	for path, operations := range d.Paths {
		for method, op := range operations {
			n.found.add("openapi %s %s", strings.ToUpper(method), path)
			for _, p := range op.Parameters {
				if p.In == "query" {
					n.found.add("openapi %s %s?%s", strings.ToUpper(method), path, p.Name)
				}
			}
		}
	}
	for name, schema := range d.Components.Schemas {
		for field := range schema.Properties {
			n.found.add("openapi %s.%s", name, field)
		}
	}
}

// asDragg is an environment variable. If it is set, the test binary runs as the program dragg.
const asDragg = "COMMAND_TEST_AS_DRAGG"

func TestMain(m *testing.M) {
	if os.Getenv(asDragg) != "" {
		os.Exit(Main(Root()))
	}
	os.Exit(m.Run())
}
