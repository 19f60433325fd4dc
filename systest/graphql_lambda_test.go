package systest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"dragg/alpha"
	"dragg/internal/await"
	"dragg/systest/golden"
)

const lambdaSchema = `
interface Vessel { id: ID!  name: String! @id  label: String @lambda }
type Boat implements Vessel @lambdaOnMutate(add: true, update: true, delete: true)
  @auth(query: {rule: "{ $ROLE: {eq: \"CREW\"} }"}) @secret(field: "pin") {
  label: String  tags: [String]  shape: [Float!] @embedding  escort: Boat  fleet: Int @lambda  broken: Int @lambda
}
type Raft implements Vessel @lambdaOnMutate(add: false) { logs: Int }
type Tide @remote { metres: Float }
type Query { tide(at: String!): Tide @lambda }
type Mutation { launch(name: String!): String @lambda }
# Dgraph.Authorization {"VerificationKey":"key","Header":"X-User","Namespace":"claims","Algo":"HS256"}`

// lambdaServer responds like a lambda server, and passes on the bodies of its requests.
type lambdaServer struct {
	database atomic.Pointer[string] // its URL
	received chan string
}

func (l *lambdaServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var in struct {
		Resolver   string
		Parents    []struct{ Name string }
		AuthHeader struct{ Key, Value string }
	}
	body, _ := io.ReadAll(r.Body)
	_ = json.Unmarshal(body, &in) // the test compares the body
	l.received <- string(body)
	var out any
	switch in.Resolver {
	case "$webhook":
		return
	case "Query.tide":
		out = map[string]any{"metres": 1.5}
	case "Mutation.launch":
		out = "launched"
	case "Boat.fleet": // queries the database in the name of the client
		got, _ := (&golden.GraphQL{URL: *l.database.Load()}).Run(r.Context(), golden.Case{
			Command: "graphql", Body: fmt.Sprintf("header %s: %s\n{ aggregateBoat { count } }", in.AuthHeader.Key, in.AuthHeader.Value),
		})
		out = []string{strings.Trim(got, `{}":abcdefghijklmnopqrstuvwxyzB`)}
	case "Boat.broken":
		out = []int{}
	default:
		var labels []string
		for _, p := range in.Parents {
			labels = append(labels, in.Resolver+" "+p.Name)
		}
		out = labels
	}
	_ = json.NewEncoder(w).Encode(out) // the test compares the response
}

// Fields, operations and webhooks send the requests that a lambda server of Dgraph expects. Its host needs no permission.
func TestGraphQLLambda(t *testing.T) {
	lambda := &lambdaServer{received: make(chan string, 16)}
	server := httptest.NewServer(lambda)
	t.Cleanup(server.Close)
	var cfg alpha.Config
	cfg.GraphQL.LambdaURL, cfg.GraphQL.Hosts = server.URL+"/graphql-worker", []string{"other.test:80"}
	c := graphQLClientWith(t, cfg, lambdaSchema)
	lambda.database.Store(&c.URL)
	const token = `<<jwt key {"claims":{"ROLE":"CREW"}}>>`
	webhook := func(operation, details string) string {
		return fmt.Sprintf(`"resolver": "$webhook", "event": {"__typename": "Boat", "operation": %[1]q, "commitTs": "*", %[1]q: {%[2]s}}`,
			operation, details)
	}
	for _, s := range []struct {
		document, want string
		sent           []string // in any order
	}{
		{
			`mutation { addRaft(input: [{name: "Log"}]) { numUids }
				addBoat(input: [{name: "Ada", pin: "secret", tags: ["a"], shape: [1.5]}]) { boat { id fleet } } }`,
			`"data": {"addRaft": {"numUids": 1}, "addBoat": {"boat": [{"id": "<<ada>>", "fleet": 1}]}}`,
			[]string{
				webhook("add", `"rootUIDs": ["<<ada>>"], "input": [{"name": "Ada", "pin": "secret", "tags": ["a"], "shape": [1.5]}]`),
				`"resolver": "Boat.fleet", "args": {}, "info": "*", "parents": [{"id": "<<ada>>", "name": "Ada", "tags": ["a"], "shape": [1.5]}]`,
			},
		},
		{
			`{ queryVessel(order: {asc: name}) { label } queryBoat { label } }`,
			`"data": {"queryVessel": [{"label": "Vessel.label Ada"}, {"label": "Vessel.label Log"}], "queryBoat": [{"label": "Boat.label Ada"}]}`,
			[]string{
				`"resolver": "Vessel.label", "args": {}, "info": "*", "parents": ["*", {"id": "*", "name": "Log"}]`,
				`"resolver": "Boat.label", "args": {}, "info": "*", "parents": ["*"]`,
			},
		},
		{
			`{ now: tide(at: "Kiel") @skip(if: false) { ... on Tide { metres } } }`, `"data": {"now": {"metres": 1.5}}`,
			[]string{`"resolver": "Query.tide", "args": {"at": "Kiel"}, "info": {"field": {"alias": "now", "name": "tide",
				"arguments": {"at": "Kiel"}, "directives": [{"name": "skip", "arguments": {"if": false}}],
				"selectionSet": [{"alias": "metres", "name": "metres", "arguments": {}, "directives": [], "selectionSet": []}]}}`},
		},
		{
			`mutation { launch(name: "Bee") }`, `"data": {"launch": "launched"}`,
			[]string{`"resolver": "Mutation.launch", "args": {"name": "Bee"}, "info": "*"`},
		},
		{
			`{ queryBoat { broken } }`, `"errors": [{"path": ["queryBoat", 0, "broken"]}], "data": {"queryBoat": [{"broken": null}]}`,
			[]string{`"resolver": "Boat.broken", "args": {}, "info": "*", "parents": ["*"]`},
		},
		{`mutation { addBoat(input: [{name: "Ada", pin: "secret"}]) { numUids } }`, `"errors": [{"path": ["addBoat"]}], "data": {"addBoat": null}`, nil},
		{
			`mutation { updateBoat(input: {filter: {}, set: {tags: ["b"]}}) { numUids } }`, `"data": {"updateBoat": {"numUids": 1}}`,
			[]string{webhook("update", `"rootUIDs": ["<<ada>>"], "setPatch": {"tags": ["b"]}, "removePatch": null`)},
		},
		{
			`mutation { deleteBoat(filter: {}) { numUids } }`, `"data": {"deleteBoat": {"numUids": 1}}`,
			[]string{webhook("delete", `"rootUIDs": ["<<ada>>"]`)},
		},
	} {
		expect(t, c, golden.Case{Command: "graphql", Body: "header X-User: " + token + "\n" + s.document, Want: "{" + s.want + "}"})
		var want, got []string
		for _, members := range s.sent {
			want = append(want, `{"authHeader": {"key": "X-User", "value": "*"}, "X-Dgraph-AccessToken": "", "accessJWT": "", "namespace": 0, `+
				members+"}")
			select {
			case body := <-lambda.received:
				got = append(got, body)
			case <-time.After(await.Limit):
				t.Fatalf("%s: the lambda server has received only %s", s.document, got)
			}
		}
		all := "[" + strings.Join(got, ",") + "]"
		if !c.Match(golden.Case{Body: "unordered", Want: "[" + strings.Join(want, ",") + "]"}, all) || strings.Contains(all, `"commitTs":0`) {
			t.Errorf("%s\nwant %s\ngot  %s", s.document, want, got)
		}
	}
}

// Without a lambda server, only the fields that need it fail, and they name the flag.
func TestGraphQLWithoutLambda(t *testing.T) {
	c := graphQLClient(t, lambdaSchema)
	got := runGraphQL(t, c, "graphql", `mutation { addRaft(input: [{name: "Log"}]) { raft { name label } } }`)
	if !strings.Contains(got, `[{"label":null,"name":"Log"}]`) || !strings.Contains(got, "--lambda-url") {
		t.Error(got)
	}
}
