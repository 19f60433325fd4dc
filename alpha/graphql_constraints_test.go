package alpha

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"dragg/alpha/access"
	"dragg/protos/pb"
)

// mutateGraphQL returns the whole response to a mutation.
func (w *httpClient) mutateGraphQL(text string, headers ...string) string {
	return w.send("POST", "/graphql", "mutation { "+text+" }", append(headers, "Content-Type: application/graphql")...).Body.String()
}

// The response to a forbidden mutation is the same for an @id that is taken and for one that is free.
func TestForbiddenChangeRevealsNoID(t *testing.T) {
	n := testConfig{}.start(t)
	w := &httpClient{n: n, h: n.server.Handler()}
	const staff = `{rule: "{$ROLE: {eq: \"staff\"}}"}`
	read(t, w.send("POST", "/admin/schema", `
		interface Person { email: String! @id }
		type Patient implements Person @auth(query: `+staff+`, add: `+staff+`) { name: String!  notes: [Note] @hasInverse(field: patient) }
		type Note { text: String  patient: Patient }
		type Visit @auth(
			add: {rule: "query { queryVisit(filter: {ward: {eq: \"own\"}}) { id } }"}
			update: `+staff+`
		) { id: ID!  code: String @id  ward: String @search(by: [hash])  patient: Patient  person: Person }
		# Dgraph.Authorization {"VerificationKey":"secretsecretsecretsecretsecret12","Header":"X-Auth","Namespace":"app","Algo":"HS256"}`))
	n.set(t, `_:p <dgraph.type> "Patient" .
		_:p <dgraph.type> "Person" .
		_:p <Person.email> "taken" .
		_:v <dgraph.type> "Visit" .
		_:v <Visit.code> "taken" .`)
	const refused = "do not permit"
	for _, c := range []struct{ text, want string }{
		{`addPatient(input: [{email: %q, name: "A"}])`, refused},
		{`addPatient(input: [{email: %q, name: "A"}], upsert: true)`, refused},
		{`addPatient(input: [{email: %[1]q, name: "A"}, {email: %[1]q, name: "B"}])`, refused},
		{`addVisit(input: [{code: %q, ward: "other"}])`, refused},
		{`addVisit(input: [{ward: "other", patient: {email: %q}}])`, refused},
		{`addVisit(input: [{ward: "other", patient: {email: %q, name: "A"}}])`, refused},
		{`addVisit(input: [{ward: "other", patient: {email: %q, name: "A"}}], updateNested: true)`, refused},
		{`addVisit(input: [{ward: "other", person: {email: %q}}])`, refused},
		{`addNote(input: [{patient: {email: %q}}])`, refused},
		{`updateVisit(input: {filter: {}, set: {person: {email: %q}}})`, `"numUids":0`},
		{`updateVisit(input: {filter: {}, set: {patient: {email: %q, name: "A"}}})`, `"numUids":0`},
	} {
		send := func(id string) string { return w.mutateGraphQL(fmt.Sprintf(c.text, id) + " { numUids }") }
		if taken, free := send("taken"), send("free"); taken != free || !strings.Contains(free, c.want) {
			t.Errorf("%s: got %s for a taken id and %s for a free one, want %q for both", c.text, taken, free, c.want)
		}
	}
	for text, want := range map[string]string{
		`addVisit(input: [{ward: "own", code: "taken"}])`:           "the id taken exists already in Visit.code",
		`addVisit(input: [{ward: "own", person: {email: "free"}}])`: "refers to a Person that does not exist",
	} {
		if got := w.mutateGraphQL(text + " { numUids }"); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %q", text, got, want)
		}
	}
	const count = "{ q(func: has(dgraph.type)) @filter(type(Visit) OR type(Person) OR type(Note)) { count(uid) } }"
	if got := n.query(t, count); got != `{"q":[{"count":2}]}` {
		t.Errorf("got %s, want only the two first nodes", got)
	}
}

// A user with rules for graph nodes cannot give the @id of a hidden node to another node.
func TestGraphQLIDOfHiddenNodeIsTaken(t *testing.T) {
	n := startWithRule(t, &testConfig{})
	w := &httpClient{n: n, h: n.server.Handler()}
	n.set(t, `_:g <dgraph.xid> "firms" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "dgraph.all" .
		_:r <dgraph.rule.permission> "7" .`)
	change := func(c *pb.AccessChange) {
		if err := n.alterer.ChangeAccess(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	hash := sha256.Sum256([]byte("firm"))
	change(&pb.AccessChange{
		AddProgram: &pb.ProgramToken{Name: "firm", Hash: hash[:], Groups: []string{"firms"}, EndMs: time.Now().Add(time.Hour).UnixMilli()},
	})
	const user = "Authorization: Bearer firm"
	read(t, w.send("POST", "/admin/schema", `
		type Bid { code: String! @id  number: Int @id  firm: String @search(by: [exact])  rival: Bid }
		type Lot { code: String! @id @dgraph(pred: "Bid.code") }`, "X-Dgraph-AccessToken: "+rootToken(t, n)))
	change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "firms", Type: "Bid", Filter: `eq(Bid.firm, "own")`}})
	n.set(t, `_:b <dgraph.type> "Bid" .
		_:b <Bid.code> "A" .
		_:b <Bid.number> "7" .
		_:b <Bid.firm> "other" .
		_:l <dgraph.type> "Lot" .
		_:l <Bid.code> "B" .`)
	const taken, done = "exists already", `"numUids":1`
	for _, c := range []struct{ text, want string }{
		{`addBid(input: [{code: "B", firm: "own"}])`, done},
		{`addBid(input: [{code: "B", firm: "own", number: 8}], upsert: true)`, `"numUids":0`},
		{`updateBid(input: {filter: {}, set: {code: "B"}})`, done},
		{`addBid(input: [{code: "A", firm: "own"}])`, taken},
		{`addBid(input: [{code: "C", firm: "own", number: 7}])`, taken},
		{`addBid(input: [{code: "A", firm: "own"}], upsert: true)`, taken},
		{`addBid(input: [{code: "C", firm: "own", rival: {code: "A", firm: "own"}}])`, taken},
		{`updateBid(input: {filter: {}, set: {code: "A"}})`, taken},
		{`updateBid(input: {filter: {}, set: {rival: {code: "B", number: 7}}}, updateNested: true)`, taken},
	} {
		if got := w.mutateGraphQL(c.text+" { numUids }", user); !strings.Contains(got, c.want) || strings.Contains(got, "0x") {
			t.Errorf("%s: got %s, want %q and no uid", c.text, got, c.want)
		}
	}
	if got := w.mutateGraphQL(`addBid(input: [{code: "A", firm: "other"}]) { numUids }`, user); strings.Contains(got, taken) {
		t.Errorf("got %s for an addition that the rule forbids", got)
	}
	if got := n.query(t, "{ q(func: type(Bid)) { Bid.code } }"); strings.Count(got, "Bid.code") != 2 || strings.Count(got, `"A"`) != 1 {
		t.Errorf("got %s, want the bids A and B", got)
	}
}

func rootToken(t *testing.T, n *inProcess) string {
	tokens, err := n.txns.Login(t.Context(), access.Credentials{User: access.Root, Password: "password"})
	if err != nil {
		t.Fatal(err)
	}
	return tokens.Access
}

// The payload of a mutation that violates @unique calls no other server.
func TestGraphQLDuplicateCallsNoServer(t *testing.T) {
	var calls atomic.Int32
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		calls.Add(1)
		fmt.Fprint(w, `"x"`)
	}))
	defer other.Close()
	n := testConfig{}.start(t)
	w := &httpClient{n: n, h: n.server.Handler()}
	read(t, w.send("POST", "/admin/schema", `type Stay @unique(fields: ["room", "night"]) {
		id: ID!  room: String  night: Int  ticket: String @custom(http: {url: "`+other.URL+`/ticket?stay=$id", method: GET}) }`))
	for _, want := range []string{`"ticket":"x"`, "duplicate"} {
		got := w.mutateGraphQL(`addStay(input: [{room: "a", night: 1}]) { stay { ticket } }`)
		if !strings.Contains(got, want) || calls.Load() != 1 {
			t.Errorf("got %s after %d calls, want %s after 1", got, calls.Load(), want)
		}
	}
}

// A deletion in GraphQL removes the type by which a rule protects a node. So it must not leave the data that Cypher has added.
func TestGraphQLDeletionExposesNothing(t *testing.T) {
	n := startWithRule(t, &testConfig{})
	w, root := &httpClient{n: n, h: n.server.Handler()}, "X-Dgraph-AccessToken: "+rootToken(t, n)
	read(t, w.send("POST", "/admin/schema", `type Doc { id: ID! title: String @dgraph(pred: "title") }`, root))
	n.alter(t, "secret: any .\nCITES: [uid] .\ntype Item {\nnote\n}")
	rule := &pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Item", Filter: "has(note)"}}
	if err := n.alterer.ChangeAccess(t.Context(), rule); err != nil {
		t.Fatal(err)
	}
	n.set(t, `<0x902> <secret> "a" .
		<0x902> <dgraph.type> "dgraph.node" .
		<0x904> <dgraph.type> "Doc" .
		<0x904> <dgraph.type> "Item" .
		<0x904> <note> "c" .
		<0x903> <dgraph.type> "Doc" .
		<0x903> <secret> "b" .
		<0x903> <CITES> <0x901> (page=1) .`)
	for id, want := range map[string]string{"0x902": `"numUids":1`, "0x903": "would keep its data in CITES", "0x904": "would keep its data in note"} {
		if got := w.mutateGraphQL(`deleteDoc(filter: {id: ["`+id+`"]}) { numUids }`, root); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", id, got, want)
		}
	}
	if got, want := n.query(t, "{ q(func: uid(0x902, 0x903)) { secret dgraph.type } }"), `{"q":[{"secret":"b","dgraph.type":["Doc"]}]}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
