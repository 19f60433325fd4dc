package cypher_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// guardedBy returns a database with access control, in which the group 010 has permissions and rules. Its member has the token "token".
func guardedBy(t *testing.T, schema, quads string, permissions map[string]access.Permission, rules ...*pb.NodeRule) *embedded.Database {
	t.Helper()
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	d := embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: password})
	quads += "\n_:g <dgraph.xid> \"010\" .\n"
	for name, p := range permissions {
		quads += fmt.Sprintf("_:g <dgraph.acl.rule> _:r%x .\n_:r%[1]x <dgraph.rule.predicate> %[1]q .\n_:r%[1]x <dgraph.rule.permission> \"%d\" .\n", name, p)
	}
	fill(t, d, schema, quads)
	hash := sha256.Sum256([]byte("token"))
	changes := []*pb.AccessChange{
		{AddProgram: &pb.ProgramToken{Name: "app", Hash: hash[:], Groups: []string{"010"}, EndMs: time.Now().Add(time.Hour).UnixMilli()}},
	}
	for _, r := range rules {
		r.Group = "010"
		changes = append(changes, &pb.AccessChange{SetNodeRule: r})
	}
	for _, change := range changes {
		if err := d.ChangeAccess(t.Context(), change); err != nil {
			t.Fatal(err)
		}
	}
	return d
}

func wantAnswer(t *testing.T, d *embedded.Database, sender access.Identity, text, want string) {
	t.Helper()
	if got, _ := answerOf(t, serviceOf(d), sender, committing(text)); got != want {
		t.Errorf("%s\n got %s\nwant %s", text, got, want)
	}
}

// Rules, permissions and drops accept a name as Cypher shows it, and as it is stored.
func TestSettingsFindEscapedNames(t *testing.T) {
	t.Parallel()
	d := guardedBy(t, "k: any .", `_:a <dgraph.type> "Top Sec" .`+"\n"+`_:a <k> "raw" .`+"\n"+`_:b <dgraph.type> "C d" .`+"\n"+`_:b <k> "raw" .`,
		map[string]access.Permission{"k": access.Read, "dgraph.type": access.Read, "first name": access.Read | access.Modify},
		&pb.NodeRule{Type: "Top Sec", Filter: `eq(k, "open")`}, &pb.NodeRule{Type: "C%20d", Filter: `eq(k, "open")`},
		&pb.NodeRule{Type: "P", Filter: `not type("a b")`})
	owner, user := access.System(0), access.Program("token")
	wantAnswer(t, d, owner, "CREATE (:`Top Sec` {k: 1}), (:`C d` {k: 2}), (:P:`a b` {k: 3}), (:`Top Sec` {k: 'open', `first name`: 'Ann'})", "")
	wantAnswer(t, d, user, "MATCH (n) RETURN n.k + n.`first name`", "'openAnn'")
	changer := d.Executor().SchemaChanger()
	if err := changer.Alter(t.Context(), user, &api.Operation{DropAttr: "first name"}); err != nil {
		t.Error(err)
	}
	wantAnswer(t, d, owner, "MATCH (n) RETURN count(n.`first name`)", "0")
	wantAnswer(t, d, owner, "CREATE INDEX i FOR (n:`a b`) ON n.k", "")
	alter(t, d, &api.Operation{DropOp: api.Operation_TYPE, DropValue: "a b"})
	wantAnswer(t, d, owner, "SHOW INDEXES YIELD name WHERE name = 'i' RETURN count(*)", "0")
}

// A request that names a predicate in both of its fields needs the permission for the one that is dropped.
func TestDropChecksTheDroppedPredicate(t *testing.T) {
	t.Parallel()
	d := guardedBy(t, "own: int .\nother: int .", `_:a <other> "1" .`, map[string]access.Permission{"own": access.Modify})
	op := &api.Operation{DropAttr: "own", DropOp: api.Operation_ATTR, DropValue: "other"}
	if err := d.Executor().SchemaChanger().Alter(t.Context(), access.Program("token"), op); !strings.Contains(fmt.Sprint(err), "unauthorized") {
		t.Errorf("got %v, want a refusal", err)
	}
}

// In a predicate of the type any, a rule takes neither the group 010 nor the text "07" of a variable for a number. A literal is one.
func TestRulesDoNotReadTextsAsOtherValues(t *testing.T) {
	t.Parallel()
	d := guardedBy(t, "owner: any .\nlogin: any @index(value) .\nteam: any .", "", map[string]access.Permission{"dgraph.all": access.Read},
		&pb.NodeRule{Type: "A", Filter: `eq(owner, $groups)`}, &pb.NodeRule{Type: "B", Filter: `eq(owner, 010)`},
		&pb.NodeRule{Type: "C", Filter: `eq(owner, val(t))`, Variables: `var(func: eq(login, $groups)) { t as team }`})
	wantAnswer(t, d, access.System(0), "CREATE ({login: 10, team: 10}), ({login: '010', team: '07'}) "+
		"WITH * UNWIND [7, '07', 10, '010'] AS o CREATE (:A {owner: o}), (:B {owner: o}), (:C {owner: o})", "")
	wantAnswer(t, d, access.Program("token"), "MATCH (n:A|B|C) RETURN labels(n)[0] + toString(n.owner) AS x ORDER BY x",
		"'A010'; 'B010'; 'B10'; 'C07'")
}

// A refused change of a type does not name its fields that the user may not read.
func TestRefusalNamesOnlyReadablePredicates(t *testing.T) {
	t.Parallel()
	d := guardedBy(t, "k: any .\nsalary: any .\ntype P {\nk\nsalary\n}", "", map[string]access.Permission{"k": access.Read})
	wantAnswer(t, d, access.System(0), "CREATE INDEX i FOR (n:P) ON n.k", "")
	wantAnswer(t, d, access.System(0), "CREATE CONSTRAINT c FOR (n:P) REQUIRE n.salary IS UNIQUE", "")
	user := access.Program("token")
	var refusals []string
	for _, text := range []string{"DROP INDEX i", "DROP CONSTRAINT c", "CREATE TEXT INDEX FOR (n:P) ON n.k"} {
		got, _ := answerOf(t, serviceOf(d), user, committing(text))
		refusals = append(refusals, got)
	}
	for _, op := range []*api.Operation{{DropOp: api.Operation_TYPE, DropValue: "P"}, {Schema: "type P {\nk\n}"}} {
		refusals = append(refusals, fmt.Sprint(d.Executor().SchemaChanger().Alter(t.Context(), user, op)))
	}
	for _, got := range refusals {
		if !strings.Contains(got, "unauthorized to alter following predicates: k") || strings.Contains(got, "salary") {
			t.Errorf("got %s", got)
		}
	}
}
