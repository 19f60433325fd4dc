package systest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// documents contains two documents of different departments, and the users rita and omar, who may read and write all
// predicates.
const documents = `
	_:rita <email> "rita" .
	_:rita <department> "sales" .
	_:omar <email> "omar" .
	_:omar <department> "legal" .
	_:offer <title> "offer" .
	_:offer <department> "sales" .
	_:offer <dgraph.type> "Document" .
	_:offer <pin> "123456" .
	_:claim <title> "claim" .
	_:claim <pin> "123456" .
	_:claim <department> "legal" .
	_:claim <dgraph.type> "Document" .
	_:folder <title> "folder" .
	_:folder <contains> _:offer .
	_:folder <contains> _:claim .
	_:r <dgraph.xid> "rita" .
	_:r <dgraph.password> "password" .
	_:r <dgraph.user.group> _:g .
	_:o <dgraph.xid> "omar" .
	_:o <dgraph.password> "password" .
	_:o <dgraph.user.group> _:g .
	_:g <dgraph.xid> "staff" .
	_:g <dgraph.acl.rule> _:all .
	_:all <dgraph.rule.predicate> "dgraph.all" .
	_:all <dgraph.rule.permission> "7" .`

// startWithDocuments starts a database with documents.
func startWithDocuments(t *testing.T) (*embedded.Database, target, map[string]string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	d := embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: file})
	dgraph, url, stop, err := d.Serve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	to := target{dgraph: dgraph, http: url}
	root := loginAs(t, to, access.Root, "password")
	if err := dgraph.Alter(root, &api.Operation{Schema: `email: string @index(exact) @unique .
		department: string @index(exact) .
		title: string @index(exact) .
		pin: password .
		contains: [uid] @reverse @count .`}); err != nil {
		t.Fatal(err)
	}
	r, err := dgraph.NewTxn().Mutate(root, &api.Mutation{CommitNow: true, SetNquads: []byte(documents)})
	if err != nil {
		t.Fatal(err)
	}
	return d, to, r.Uids
}

func changeAccess(t *testing.T, d *embedded.Database, c *pb.AccessChange) {
	t.Helper()
	if err := d.ChangeAccess(t.Context(), c); err != nil {
		t.Fatal(err)
	}
}

// With a rule for documents, users see and change only the documents of their own department, from the first request after the rule
// was set. Without the rule, they see all documents.
func TestRuleForOwnDepartment(t *testing.T) {
	d, to, uids := startWithDocuments(t)
	rita, omar := loginAs(t, to, "rita", "password"), loginAs(t, to, "omar", "password")
	expect := func(who context.Context, query, want string) {
		t.Helper()
		r, err := to.dgraph.NewReadOnlyTxn().Query(who, query)
		if err != nil {
			t.Fatal(err)
		}
		if got := string(r.Json); got != want {
			t.Errorf("%s: got %s, want %s", query, got, want)
		}
	}
	titles := `{ q(func: type(Document), orderasc: title) { title } }`
	expect(rita, titles, `{"q":[{"title":"claim"},{"title":"offer"}]}`)
	rule := &pb.NodeRule{
		Group: "staff", Type: "Document",
		Variables: "var(func: eq(email, $user)) { own as department }", Filter: "eq(department, val(own))",
	}
	changeAccess(t, d, &pb.AccessChange{SetNodeRule: rule})
	expect(rita, titles, `{"q":[{"title":"offer"}]}`)
	expect(omar, titles, `{"q":[{"title":"claim"}]}`)
	expect(rita, `{ q(func: eq(title, "folder")) { count(contains) contains { title } } }`, `{"q":[{"count(contains)":1,"contains":[{"title":"offer"}]}]}`)
	expect(rita, `{ q(func: eq(count(contains), 2)) { title } }`, `{"q":[]}`)
	expect(rita, fmt.Sprintf(`{ q(func: uid(%s)) { title count(~contains) } }`, uids["claim"]), `{"q":[{"count(~contains)":0}]}`)
	expect(rita, fmt.Sprintf(`{ q(func: uid(%s, %s)) { title ok: checkpwd(pin, "123456") } }`, uids["claim"], uids["offer"]),
		`{"q":[{"title":"offer","ok":true},{"ok":false}]}`)
	if err := to.dgraph.Alter(rita, &api.Operation{Schema: "title: int ."}); err == nil || strings.Contains(err.Error(), "claim") {
		t.Errorf("a schema change that reveals a hidden title: %v", err)
	}
	md, _ := metadata.FromOutgoingContext(rita)
	if p, err := d.Executor().PreviewAlter(t.Context(), access.Client(md.Get("accessJwt")[0]), "title: int ."); status.Code(fault.ToGRPC(err)) != codes.PermissionDenied {
		t.Errorf("a preview of this change: %+v, %v", p, err)
	}
	expect(loginAs(t, to, access.Root, "password"), titles, `{"q":[{"title":"claim"},{"title":"offer"}]}`)

	for name, nquads := range map[string]string{
		"change a hidden document":               fmt.Sprintf(`<%s> <title> "changed" .`, uids["claim"]),
		"refer to a hidden document":             fmt.Sprintf(`<%s> <contains> <%s> .`, uids["folder"], uids["claim"]),
		"create a document that would be hidden": `_:x <dgraph.type> "Document" .` + "\n" + `_:x <department> "legal" .`,
		"give a document away":                   fmt.Sprintf(`<%s> <department> "legal" .`, uids["offer"]),
	} {
		for _, commitNow := range []bool{true, false} {
			_, err := to.dgraph.NewTxn().Mutate(rita, &api.Mutation{CommitNow: commitNow, SetNquads: []byte(nquads)})
			if status.Code(err) != codes.PermissionDenied || !strings.Contains(err.Error(), "graph nodes, which the user") {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
	if _, err := to.dgraph.NewTxn().Mutate(rita, &api.Mutation{CommitNow: true, SetNquads: []byte(`_:x <dgraph.type> "Document" .
		_:x <department> "sales" .
		_:x <title> "order" .`)}); err != nil {
		t.Error("create a document:", err)
	}
	expect(rita, titles, `{"q":[{"title":"offer"},{"title":"order"}]}`)
	expect(omar, titles, `{"q":[{"title":"claim"}]}`)
	changeAccess(t, d, &pb.AccessChange{RemoveNodeRule: rule})
	expect(omar, titles, `{"q":[{"title":"claim"},{"title":"offer"},{"title":"order"}]}`)
}

// No way of changing the schema breaks a rule. A rule that is broken nevertheless, as by a restore, is listed as such, shows nothing, and
// can be repaired.
func TestSchemaKeepsRulesWorking(t *testing.T) {
	d, to, _ := startWithDocuments(t)
	root, rita := loginAs(t, to, access.Root, "password"), loginAs(t, to, "rita", "password")
	setRule := func(variables string) {
		changeAccess(t, d, &pb.AccessChange{SetNodeRule: &pb.NodeRule{
			Group: "staff", Type: "Document", Variables: variables, Filter: "eq(department, val(own))",
		}})
	}
	wantError := func(err error, want string) {
		t.Helper()
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "= :") {
			t.Errorf("got error %v, want %s", err, want)
		}
	}
	md, _ := metadata.FromOutgoingContext(root)
	var operator struct{ Data struct{ AccessJWT string } }
	send := func(method, path, body string) string {
		r, err := http.NewRequestWithContext(t.Context(), method, to.http+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("X-Dgraph-AccessToken", md.Get("accessJwt")[0])
		r.Header.Set("Authorization", "Bearer "+operator.Data.AccessJWT)
		resp, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	setRule("var(func: eq(title, $user)) { own as department }")
	wantError(to.dgraph.Alter(root, &api.Operation{Schema: "title: string ."}), "would break the rule of group staff")
	wantError(to.dgraph.Alter(root, &api.Operation{DropAttr: "department"}), "rule of group staff for graph nodes of type Document uses it")
	_, err := d.Executor().PreviewAlter(t.Context(), access.Client(md.Get("accessJwt")[0]), "title: string .")
	wantError(err, "would break the rule")
	setRule("var(func: eq(login, $user)) { own as department }")
	_, err = to.dgraph.NewTxn().Mutate(root, &api.Mutation{CommitNow: true, SetNquads: []byte(`_:a <login> "rita" .`)})
	wantError(err, "new predicates (login)")
	if got := send("POST", "/admin/schema", `type Document { login: String @dgraph(pred: "login") }`); !strings.Contains(got, "would break the rule") {
		t.Error("a GraphQL schema without the index:", got)
	}

	setRule("var(func: anyofterms(email, $user)) { own as department }")
	const titles = `{ q(func: type(Document)) { title } }`
	_, err = to.dgraph.NewReadOnlyTxn().Query(rita, titles)
	wantError(err, "the rules for graph nodes cannot be evaluated")
	if err := json.Unmarshal([]byte(send("POST", "/login?operator=true", `{"userid":"groot","password":"password"}`)), &operator); err != nil {
		t.Fatal(err)
	}
	if got := send("GET", "/v1/access/rules", ""); !strings.Contains(got, `"problem":"Attribute email is not indexed with type term"`) {
		t.Error("the list of rules:", got)
	}
	if err := to.dgraph.Alter(root, &api.Operation{Schema: "email: string @index(exact, term) @unique ."}); err != nil {
		t.Fatal(err)
	}
	if r, err := to.dgraph.NewReadOnlyTxn().Query(rita, titles); err != nil || string(r.Json) != `{"q":[{"title":"offer"}]}` {
		t.Errorf("after the repair: %v, %v", r, err)
	}
}

// Graph nodes that a rule hides do not take the places of visible ones in a search for vectors or texts. A search cannot start from
// their vectors.
func TestRuleForRankings(t *testing.T) {
	d, to, uids := startWithDocuments(t)
	root, rita := loginAs(t, to, access.Root, "password"), loginAs(t, to, "rita", "password")
	if err := to.dgraph.Alter(root, &api.Operation{Schema: "meaning: float32vector @index(hnsw) .\nsummary: string @index(search) ."}); err != nil {
		t.Fatal(err)
	}
	if _, err := to.dgraph.NewTxn().Mutate(root, &api.Mutation{CommitNow: true, SetNquads: fmt.Appendf(nil,
		"<%[1]s> <meaning> \"[1, 0]\" .\n<%[2]s> <meaning> \"[5, 0]\" .\n<%[1]s> <summary> \"pump\" .\n<%[2]s> <summary> \"a pump and a filter\" .",
		uids["claim"], uids["offer"])}); err != nil {
		t.Fatal(err)
	}
	changeAccess(t, d, &pb.AccessChange{SetNodeRule: &pb.NodeRule{
		Group: "staff", Type: "Document", Variables: "var(func: eq(email, $user)) { own as department }", Filter: "eq(department, val(own))",
	}})
	for query, want := range map[string]string{
		`{ q(func: similar_to(meaning, 1, "[0, 0]")) { title } }`:                               `{"q":[{"title":"offer"}]}`,
		`{ q(func: nearest(meaning, 1, "[0, 0]")) @filter(has(title)) { title } }`:              `{"q":[{"title":"offer"}]}`,
		`{ q(func: search(summary, 1, "pump")) { title highlight(summary) } }`:                  `{"q":[{"title":"offer","highlight(summary)":["a ","pump"," and a filter"]}]}`,
		`{ q(func: search(summary, 1, "pump")) @filter(has(title)) { title } }`:                 `{"q":[{"title":"offer"}]}`,
		`{ a as var(func: search(summary, 9, "pump")) q(func: fuse(9, a)) { title } }`:          `{"q":[{"title":"offer"}]}`,
		`{ q(func: has(title)) @filter(similar_to(meaning, 1, "[0, 0]")) { title } }`:           `{"q":[{"title":"offer"}]}`,
		fmt.Sprintf(`{ q(func: similar_to(meaning, 1, %s)) { title } }`, uids["claim"]):         `{"q":[]}`,
		fmt.Sprintf(`{ q(func: nearest(meaning, 2, %s)) { title distance() } }`, uids["offer"]): `{"q":[{"title":"offer","distance":0}]}`,
	} {
		r, err := to.dgraph.NewReadOnlyTxn().Query(rita, query)
		if err != nil {
			t.Errorf("%s: %v", query, err)
		} else if string(r.Json) != want {
			t.Errorf("%s: got %s, want %s", query, r.Json, want)
		}
	}
}

// A user at a limit of the user group receives an error that names the limit. Other users are served.
func TestLimitsOfUsers(t *testing.T) {
	d, to, _ := startWithDocuments(t)
	rita, root := loginAs(t, to, "rita", "password"), loginAs(t, to, access.Root, "password")
	changeAccess(t, d, &pb.AccessChange{SetGroupLimits: &pb.GroupLimits{Group: "staff", PendingBytes: 1000, QueryEdges: 1}})
	refused := func(err error, text string) {
		t.Helper()
		if status.Code(err) != codes.ResourceExhausted || !strings.Contains(err.Error(), text) {
			t.Errorf("got error %v, want ResourceExhausted with %q", err, text)
		}
	}
	write := &api.Mutation{SetNquads: fmt.Appendf(nil, `_:x <title> "%s" .`, strings.Repeat("x", 600))}
	hops := `{ q(func: eq(title, "folder")) { contains { title } } }`
	for range 2 { // changes count toward the limit only until the transaction ends
		first, second := to.dgraph.NewTxn(), to.dgraph.NewTxn()
		if _, err := first.Mutate(rita, write); err != nil {
			t.Fatal(err)
		}
		_, err := second.Mutate(rita, write)
		refused(err, "limit pending-bytes")
		if _, err := to.dgraph.NewTxn().Mutate(root, write); err != nil {
			t.Error(err)
		}
		if err := first.Commit(rita); err != nil {
			t.Fatal(err)
		}
	}
	_, err := to.dgraph.NewReadOnlyTxn().Query(rita, hops)
	refused(err, "limit of 1 edges")
	if _, err := to.dgraph.NewReadOnlyTxn().Query(root, hops); err != nil {
		t.Error(err)
	}
	changeAccess(t, d, &pb.AccessChange{SetGroupLimits: &pb.GroupLimits{Group: "staff"}})
	if _, err := to.dgraph.NewReadOnlyTxn().Query(rita, hops); err != nil {
		t.Error("after the limit was removed:", err)
	}
}

// While a user sends more requests at the same time than permitted, some are refused, and all requests of another user succeed.
func TestUserLimits(t *testing.T) {
	d, to, _ := startWithDocuments(t)
	changeAccess(t, d, &pb.AccessChange{SetGroupLimits: &pb.GroupLimits{Group: "staff", Requests: 1}})
	rita, root := loginAs(t, to, "rita", "password"), loginAs(t, to, access.Root, "password")
	query := func(who context.Context) error {
		_, err := to.dgraph.NewReadOnlyTxn().Query(who, `{ q(func: has(title)) @recurse(depth: 20, loop: true) { title contains ~contains } }`)
		return err
	}
	var refused atomic.Bool
	var greedy errgroup.Group
	for range 8 {
		greedy.Go(func() error {
			for !refused.Load() {
				err := query(rita)
				if err != nil && !strings.Contains(err.Error(), "429 Too Many Requests: user rita may send 1 requests at the same time") {
					return err
				}
				if err != nil {
					refused.Store(true)
				}
			}
			return nil
		})
	}
	for i := 0; i < 10 || !refused.Load(); i++ {
		if err := query(root); err != nil {
			t.Fatal(err)
		}
	}
	if err := greedy.Wait(); err != nil {
		t.Error(err)
	}
	if err := query(rita); err != nil {
		t.Error("a single request:", err)
	}
}
