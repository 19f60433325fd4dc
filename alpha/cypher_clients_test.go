package alpha

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/alpha/server"
)

// /cypher takes the bodies and URL parameters that the manual names, shares transactions with DQL, and describes its errors.
func TestCypherOverHTTP(t *testing.T) {
	w := newHTTPClient(t, Config{})
	open := read(t, w.send("POST", "/mutate", "{ set { <0x1> <name> \"ann\" .\n<0x1> <knows> <0x2> (since=2.0) . } }", asRDF)).Extensions.Txn.StartTs
	const names = "MATCH (n {name: 'ann'}) RETURN n.name"
	inTxn := fmt.Sprintf("?startTs=%d", open)
	for _, c := range []struct{ url, body, want string }{
		{"", names, `{"data":{"columns":["n.name"],"rows":[]},"extensions":{`},
		{inTxn, names, `"rows":[["ann"]]`},
		{inTxn, "MATCH ()-[r:knows]->() RETURN r", `"id":"0x1:0x2:knows","type":"knows","start":"0x1","end":"0x2","properties":{"since":2.0}}`},
		{"?be=true", `{"query": "RETURN $a / 2, $b / 2, $c", "parameters": {"a": 1, "b": 1.0, "c": 9007199254740993}}`, `[[0,0.5,9007199254740993]]`},
		{"?explain=true", names, `"explain":[{"operator":`},
		{"", "PROFILE " + names, `"cost":{"rows":`},
		{"", "RETURN\n'é' + x", `"class":"invalid","status":"Neo.ClientError.Statement.SyntaxError","line":2,"column":7}`},
		{"?explain=true", "RETURN 1 AS a UNION RETURN 2 AS a", `"explain":[{"operator":"Union",`},
		{inTxn, "MATCH (n) RETURN n.nam", `"warnings":["`},
		{inTxn + "&strict=true", "MATCH (n) RETURN n.nam", "strict makes this warning an error"},
		{"", "RETURN $a", `"class":"invalid","status":"Neo.ClientError.Statement.ParameterMissing"`},
		{"", `{"query": "RETURN $a", "params": {"a": 1}}`, `unknown field \"params\"`},
		{"?response-size=100", "UNWIND range(1, 100) AS i RETURN i", `"class":"exhausted","status":"Neo.ClientError.Statement.LimitExceeded"`},
		{"?timeout=1ms", "UNWIND range(1, 100000) AS i UNWIND range(1, 100000) AS j RETURN sum(j)", "TransactionTimedOut"},
		{inTxn + "&as-of=1s", names, "not part of a transaction"},
		{"?ro=true", "UNWIND range(1, 30000) AS i RETURN i", "[30000]]}"},
	} {
		if got := w.send("POST", "/cypher"+c.url, c.body).Body.String(); !strings.Contains(got, c.want) {
			t.Errorf("%s %s: got %.500s, want %s", c.url, c.body, got, c.want)
		}
	}
	if used := w.n.txns.RequestMemory().Used(); used != 0 {
		t.Errorf("%d bytes are still reserved", used)
	}

	call := func(language string, req *api.Request) (*api.Response, error) {
		return server.NewService(w.n.server).Query(metadata.NewIncomingContext(t.Context(), metadata.Pairs("language", language)), req)
	}
	resp, err := call("cypher", &api.Request{Query: names + ", $x", Vars: map[string]string{"$x": "[1.0]"}, StartTs: open})
	if err != nil || string(resp.Json) != `{"columns":["n.name","$x"],"rows":[["ann",[1.0]]]}` || resp.Txn.StartTs != open {
		t.Errorf("over gRPC: %v, %v", resp, err)
	}
	for _, c := range []struct {
		language string
		req      *api.Request
	}{
		{"sql", &api.Request{Query: names}},
		{"dql", &api.Request{Query: names}},
		{"cypher", &api.Request{Query: "RETURN"}},
		{"cypher", &api.Request{Query: names, Mutations: []*api.Mutation{{SetNquads: []byte(`_:a <name> "a" .`)}}}},
	} {
		if _, err := call(c.language, c.req); status.Code(err) != codes.InvalidArgument {
			t.Errorf("%s %v: %v", c.language, c.req, err)
		}
	}
	if resp, err := call("cypher", &api.Request{Query: names, StartTs: open, CommitNow: true}); err != nil || resp.Txn.CommitTs == 0 {
		t.Errorf("the commit of the earlier writes gives %v, %v", resp, err)
	}
	if got := w.send("POST", "/cypher", names).Body.String(); !strings.Contains(got, `"rows":[["ann"]]`) {
		t.Errorf("after the commit, a new transaction reads %s", got)
	}
}
