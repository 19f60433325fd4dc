//go:build systest

package systest

import (
	"encoding/json"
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
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/systest/servers"
)

// constraint is a directive, with two writes that would violate it together. All constraints have their own names, so that they can share a
// database. The names are those that GraphQL and an adapter would choose.
type constraint struct {
	name, typ, predicate string
	schema               string
	data                 string // N-Quads that exist before
	first, second        string // N-Quads; second is a deletion if refusal is empty
	refusal              string // part of the error for the second write
	counted              string // function that finds nodes graph nodes if the constraint holds after both writes
	nodes                int
	violation            string // part of the line of dragg site conflicts
	listed               string // part of the line of dragg schema --violations

	graphQLType, graphQLSecond string
	table, sqlFirst, sqlSecond string
	cypherSecond               string
	cypherDefinition           string // a command with the effect of schema, if there is one
}

func uniquePredicate(name, typ, directives string) constraint {
	write := fmt.Sprintf("_:n <dgraph.type> %q .\n_:n <%[1]s.mail> \"a\" .\n", typ)
	return constraint{
		name: name, typ: typ, predicate: typ + ".mail",
		schema: fmt.Sprintf("%s.mail: string @index(exact) %s .\ntype %[1]s {\n%[1]s.mail\n}", typ, directives),
		first:  write, second: write, refusal: "duplicate value", counted: "has(" + typ + ".mail)", nodes: 1, violation: typ + ".mail of",
		listed:        "@unique of predicate " + typ + ".mail: nodes",
		graphQLType:   "type " + typ + " { mail: String }",
		graphQLSecond: "add" + typ + `(input: [{mail: "a"}])`,
		table:         typ + " (id int PRIMARY KEY, mail text)",
		sqlFirst:      "INSERT INTO " + typ + " VALUES (1, 'a')", sqlSecond: "INSERT INTO " + typ + " VALUES (2, 'a')",
		cypherSecond: fmt.Sprintf("CREATE (:%s {`%[1]s.mail`: 'a'})", typ),
	}
}

// namedConstraint returns a constraint of Cypher. Its schema is the result of its command.
func namedConstraint() constraint {
	c := uniquePredicate("constraint of Cypher", "member", "")
	c.cypherDefinition = "CREATE CONSTRAINT one_mail FOR (n:member) REQUIRE n.`member.mail` IS UNIQUE"
	c.schema = "member.mail: any @index(value) .\ntype member @unique(member.mail) @named(one_mail: unique(member.mail)) {\nmember.mail\n}"
	c.violation, c.listed = "violates @unique(member.mail) of type member", "@unique(member.mail) of type member: nodes"
	c.counted = `type(member)) @filter(eq(member.mail, "a")`
	c.graphQLType = "type member { mail: String @search(by: [exact]) }" // the constraint needs an index that fits a string
	return c
}

func constraints() []constraint {
	const stay = "_:n <dgraph.type> \"stay\" .\n_:n <stay.room> \"hall\" .\n_:n <stay.night> \"1\" .\n"
	return []constraint{
		uniquePredicate("unique predicate", "guest", "@unique"),
		uniquePredicate("unique predicate with noconflict", "host", "@unique @noconflict"),
		namedConstraint(),
		{
			name: "unique fields", typ: "stay", predicate: "stay.room",
			schema: "stay.room: string @index(exact) .\nstay.night: int .\ntype stay @unique(stay.room, stay.night) {\nstay.room\nstay.night\n}",
			first:  stay, second: stay, refusal: "duplicate value", nodes: 1, violation: "violates @unique(stay.room, stay.night) of type stay",
			counted:       `type(stay)) @filter(eq(stay.room, "hall") AND eq(stay.night, 1)`,
			listed:        "@unique(stay.room, stay.night) of type stay: nodes",
			graphQLType:   `type stay @unique(fields: ["room", "night"]) { room: String  night: Int }`,
			graphQLSecond: `addstay(input: [{room: "hall", night: 1}])`,
			table:         "stay (id int PRIMARY KEY, room text, night int)",
			sqlFirst:      "INSERT INTO stay VALUES (1, 'hall', 1)", sqlSecond: "INSERT INTO stay VALUES (2, 'hall', 1)",
			cypherSecond: "CREATE (n:stay {`stay.room`: 'hall'}) SET n.`stay.night` = 1",
		},
		{
			name: "owned node", typ: "bill", predicate: "bill.notes",
			schema: "bill.notes: [uid] @owns .\nnote.text: string .\ntag: string .\ntype bill {\nbill.notes\n}",
			data:   "<0x21> <dgraph.type> \"bill\" .\n<0x21> <bill.notes> <0x22> .\n<0x22> <note.text> \"paid\" .\n",
			first:  "<0x22> <tag> \"late\" .\n", second: "<0x21> * * .\n",
			counted: "uid(0x22)) @filter(has(note.text) OR has(tag)", violation: "the owned node 0x22 is deleted, but still has tag",
			graphQLType:   "type bill { id: ID!  notes: [note] @owns }  type note { text: String }",
			graphQLSecond: "deletebill(filter: {})",
			table:         "bill (id int PRIMARY KEY)", sqlFirst: "INSERT INTO bill VALUES (1)", sqlSecond: "DELETE FROM bill",
			cypherSecond: "MATCH (n:bill) DETACH DELETE n",
		},
	}
}

// Each constraint holds on each path that writes, or the path refuses the operation or reports the violation. A path starts its servers
// once, and returns the test for one constraint.
func TestConstraintsOnEveryPath(t *testing.T) {
	t.Parallel()
	for name, begin := range map[string]func(*testing.T) func(constraintTest){
		"DQL":                     inOneDatabase(constraintTest.throughDQL),
		"concurrent transactions": inOneDatabase(constraintTest.throughTransactions),
		"parallel requests":       inOneDatabase(constraintTest.throughParallelRequests),
		"GraphQL":                 inOneDatabase(constraintTest.throughGraphQL),
		"Cypher":                  inOneDatabase(constraintTest.throughCypher),
		"live":                    inOneDatabase(constraintTest.throughLive),
		"bulk":                    func(*testing.T) func(constraintTest) { return constraintTest.throughBulk },
		"full restore":            inOneDatabase(constraintTest.throughFullRestore),
		"restore of a directory":  inOneDatabase(constraintTest.throughRestoredDirectory),
		"restore of a predicate":  inOneDatabase(constraintTest.throughRestoredPredicate),
		"restore of types":        inOneDatabase(constraintTest.throughRestoredTypes),
		"restore of a definition": inOneDatabase(constraintTest.throughRestoredDefinition),
		"adapter":                 withAdapter,
		"sites":                   withSites,
		"predicates that stay":    withPredicatesThatStay,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test := begin(t)
			for _, c := range constraints() {
				t.Run(c.name, func(t *testing.T) { test(constraintTest{T: t, constraint: c, dir: t.TempDir()}) })
			}
		})
	}
}

// constraintTest is one constraint on one path.
type constraintTest struct {
	*testing.T
	constraint
	db  *Dragg
	dir string // working directory of the commands
}

func inOneDatabase(test func(constraintTest)) func(*testing.T) func(constraintTest) {
	return func(t *testing.T) func(constraintTest) {
		db := start(t)
		return func(c constraintTest) { test(c.at(db)) }
	}
}

func (c constraintTest) at(db *Dragg) constraintTest {
	c.db = db
	return c
}

// try runs a command, against the database if there is one. The error contains the output.
func (c constraintTest) try(args ...string) (string, error) {
	bin, err := Binary(1)
	if err != nil {
		return "", err
	}
	if c.db != nil {
		args = append(args, "--port-offset", strconv.Itoa(c.db.offset))
	}
	if slices.Contains([]string{"query", "mutate", "schema", "cypher"}, args[0]) { // these are frequent, and need no process of their own
		out, err := runDragg(c.T, args...)
		if err != nil {
			err = fmt.Errorf("%q: %w\n%s", args, err, out)
		}
		return out, err
	}
	cmd := exec.CommandContext(c.Context(), bin, args...)
	cmd.Dir = c.dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%q: %w\n%s", args, err, out)
	}
	return string(out), err
}

func (c constraintTest) run(args ...string) string {
	c.Helper()
	out, err := c.try(args...)
	c.wantError(err, "")
	return out
}

// wantError fails unless err contains part. If part is empty, there must be no error.
func (c constraintTest) wantError(err error, part string) {
	c.Helper()
	if (err == nil) != (part == "") || err != nil && !strings.Contains(err.Error(), part) {
		c.Fatalf("got the error %v, want %q", err, part)
	}
}

func (c constraintTest) file(name, text string) string {
	c.Helper()
	c.wantError(os.WriteFile(filepath.Join(c.dir, name), []byte(text), 0o600), "")
	return name
}

func (c constraintTest) set(quads string) {
	c.Helper()
	if quads != "" {
		c.run("mutate", "{ set {\n"+quads+"} }")
	}
}

// prepare defines the constraint, and writes everything except the second write.
func (c constraintTest) prepare() {
	c.Helper()
	c.run("schema", c.schema)
	c.set(c.data + c.first)
}

func (c constraintTest) trySecond() error {
	operation := "set"
	if c.refusal == "" {
		operation = "delete"
	}
	_, err := c.try("mutate", "{ "+operation+" {\n"+c.second+"} }")
	return err
}

func (c constraintTest) secondMutation() *api.Mutation {
	if c.refusal == "" {
		return &api.Mutation{DelNquads: []byte(c.second)}
	}
	return &api.Mutation{SetNquads: []byte(c.second)}
}

// checkCount returns an error unless a function finds n graph nodes.
func (c constraintTest) checkCount(function string, n int) error {
	out, err := c.try("query", "{ q(func: "+function+") { count(uid) } }")
	if err == nil && !strings.Contains(strings.Join(strings.Fields(out), ""), fmt.Sprintf(`{"count":%d}`, n)) {
		err = fmt.Errorf("%s: got %s, want %d nodes", function, out, n)
	}
	return err
}

func (c constraintTest) wantHolds() {
	c.Helper()
	c.wantError(c.checkCount(c.counted, c.nodes), "")
}

// wantEnforced attempts the second write.
func (c constraintTest) wantEnforced() {
	c.Helper()
	c.wantError(c.trySecond(), c.refusal)
	c.wantHolds()
}

func (c constraintTest) post(path, body string) string {
	c.Helper()
	resp, err := http.Post(c.db.HTTP()+path, "application/json", strings.NewReader(body))
	c.wantError(err, "")
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	c.wantError(err, "")
	return string(text)
}

func (c constraintTest) mustPost(path, body string) {
	c.Helper()
	if out := c.post(path, body); strings.Contains(out, `"errors"`) {
		c.Fatalf("%s: %s", body, out)
	}
}

func (c constraintTest) throughDQL() {
	c.prepare()
	c.wantEnforced()
	c.run("schema", "--violations")
}

func (c constraintTest) throughTransactions() {
	c.run("schema", c.schema)
	c.set(c.data)
	client := connect(c.T, c.db)
	first, second := client.NewTxn(), client.NewTxn()
	_, err := first.Mutate(c.Context(), &api.Mutation{SetNquads: []byte(c.first)})
	c.wantError(err, "")
	_, err = second.Mutate(c.Context(), c.secondMutation())
	c.wantError(err, "")
	c.wantError(first.Commit(c.Context()), "")
	c.wantError(second.Commit(c.Context()), "aborted")
	c.wantEnforced()
}

// throughParallelRequests sends the second write several times at once, in one transaction.
func (c constraintTest) throughParallelRequests() {
	c.run("schema", c.schema)
	client := connect(c.T, c.db).API
	for range 5 {
		c.mustPost("/alter", `{"drop_op": "DATA"}`)
		c.set(c.data)
		begun, err := client.Query(c.Context(), &api.Request{Query: "{ q(func: uid(1)) { uid } }"})
		c.wantError(err, "")
		var requests sync.WaitGroup
		for range 6 {
			requests.Go(func() {
				r := &api.Request{StartTs: begun.Txn.StartTs, Hash: begun.Txn.Hash, Mutations: []*api.Mutation{c.secondMutation()}}
				if _, err := client.Query(c.Context(), r); err != nil && (c.refusal == "" || !strings.Contains(err.Error(), c.refusal)) {
					c.Error(err)
				}
			})
		}
		requests.Wait()
		_, err = client.CommitOrAbort(c.Context(), begun.Txn)
		c.wantError(err, "")
		c.wantHolds()
	}
}

func (c constraintTest) throughGraphQL() {
	if strings.Contains(c.graphQLType, "@") && c.cypherDefinition == "" { // the GraphQL schema defines the constraint
		c.mustPost("/admin/schema", c.graphQLType)
		c.set(c.data + c.first)
	} else {
		c.prepare()
		c.mustPost("/admin/schema", c.graphQLType)
	}
	body, err := json.Marshal(map[string]string{"query": "mutation { " + c.graphQLSecond + " { numUids } }"})
	c.wantError(err, "")
	if out := c.post("/graphql", string(body)); strings.Contains(out, `"errors"`) != (c.refusal != "") || !strings.Contains(out, c.refusal) {
		c.Errorf("got %s, want %q", out, c.refusal)
	}
	c.wantHolds()
}

func (c constraintTest) throughCypher() {
	if c.cypherDefinition != "" {
		c.run("cypher", c.cypherDefinition)
		c.set(c.data + c.first)
	} else {
		c.prepare()
	}
	_, err := c.try("cypher", c.cypherSecond)
	c.wantError(err, c.refusal)
	c.wantHolds()
	c.run("schema", "--violations")
}

func (c constraintTest) throughLive() {
	c.run("live", "-s", c.file("schema", c.schema), "-f", c.file("first.rdf", c.data+c.first))
	if c.refusal != "" {
		_, err := c.try("live", "-f", c.file("second.rdf", c.second))
		c.wantError(err, c.refusal)
	}
	c.wantEnforced()
}

func (c constraintTest) throughBulk() {
	c.file("schema", c.schema)
	if c.refusal != "" { // the writes are in different batches, so that only the end of the load can find the duplicate
		both := c.first + strings.Repeat("_:filler <filler> \"1\" .\n", 20_000) + strings.ReplaceAll(c.second, "_:n", "_:other")
		_, err := c.try("bulk", "-d", "refused", "-s", "schema", "-f", c.file("both.rdf", both))
		c.wantError(err, "the same value")
		_, notUnfinished := os.Stat(filepath.Join(c.dir, "refused", "unfinished-load"))
		if hasAllData := strings.Contains(fmt.Sprint(err), "contains all data"); hasAllData != (notUnfinished != nil) {
			c.Errorf("servers must refuse the directory unless it has all data: %v; error of the load: %v", notUnfinished, err)
		}
	}
	c.run("bulk", "-d", "data", "-s", "schema", "-f", c.file("first.rdf", c.data+c.first))
	c.at(start(c.T, "--data", filepath.Join(c.dir, "data"))).wantEnforced()
}

func (c constraintTest) throughFullRestore() {
	c.prepare()
	c.run("backup", "--to", "backup")
	restored := c.at(start(c.T))
	restored.run("restore", "--from", "backup")
	restored.wantEnforced()
}

func (c constraintTest) throughRestoredDirectory() {
	c.prepare()
	c.run("backup", "--to", "backup")
	c.run("restore", "--from", "backup", "--data", "restored")
	c.at(start(c.T, "--data", filepath.Join(c.dir, "restored"))).wantEnforced()
}

func (c constraintTest) throughRestoredPredicate() {
	c.prepare()
	c.run("backup", "--to", "backup")
	c.mustPost("/alter", fmt.Sprintf(`{"drop_op": "TYPE", "drop_value": %q}`, c.typ))
	c.mustPost("/alter", fmt.Sprintf(`{"drop_attr": %q}`, c.predicate))
	c.run("restore", "--from", "backup", "--predicates", c.typ+","+c.predicate)
	c.wantEnforced()
}

// restoreAfterSecond makes the second write and restores a name. The restore must be refused exactly if the write has become a duplicate.
func (c constraintTest) restoreAfterSecond(name, refusal string) {
	c.Helper()
	if err := c.trySecond(); err != nil || c.refusal == "" {
		c.wantError(err, c.refusal)
		refusal = ""
	}
	_, err := c.try("restore", "--from", "backup", "--predicates", name)
	c.wantError(err, refusal)
	c.run("schema", "--violations")
}

func (c constraintTest) throughRestoredTypes() {
	c.mustPost("/alter", `{"drop_all": true}`)
	c.prepare()
	c.run("backup", "--to", "backup")
	c.run("mutate", "upsert { query { v as var(func: type("+c.typ+")) } mutation { delete { uid(v) <dgraph.type> * . } } }")
	c.restoreAfterSecond("dgraph.type", c.refusal)
	c.wantHolds()
}

func (c constraintTest) throughRestoredDefinition() {
	c.prepare()
	c.run("backup", "--to", "backup")
	c.mustPost("/alter", fmt.Sprintf(`{"drop_op": "TYPE", "drop_value": %q}`, c.typ))
	c.restoreAfterSecond(c.typ, "have the same values")
}

// withAdapter makes the writes in PostgreSQL, which has no constraints.
func withAdapter(t *testing.T) func(constraintTest) {
	tables := ""
	for _, c := range constraints() {
		tables += "CREATE TABLE " + c.table + ";"
	}
	a := newAdapterTest(t, servers.StartPostgres(t), tables)
	return func(c constraintTest) {
		c = c.at(a.db)
		a.shop.Exec(c.sqlFirst)
		await.Until(c.T, "the first row", func() error { return c.checkCount("type("+c.typ+")", 1) })
		c.run("schema", strings.Replace(c.schema, "{\n", "{\n"+c.typ+".id\n", 1))
		if c.data != "" {
			quads := strings.ReplaceAll(c.data+c.first, "<0x21>", "uid(v)")
			c.run("mutate", "upsert { query { v as var(func: type("+c.typ+")) } mutation { set {\n"+quads+"} } }")
		}
		a.shop.Exec(c.sqlSecond)
		if c.refusal != "" {
			c.awaitOutput(`"table":"`+c.typ+`","key":"2","by":"graph"`, "adapter", "status", "--json")
		}
		await.Until(c.T, "the constraint", func() error { return c.checkCount(c.counted, c.nodes) })
	}
}

func (c constraintTest) awaitOutput(part string, args ...string) {
	c.Helper()
	await.Until(c.T, part, func() error {
		if out, err := c.try(args...); !strings.Contains(out, part) {
			return fmt.Errorf("got %s, %w", out, err)
		}
		return nil
	})
}

// connectSites returns two connected sites with further lines in their topology. prepare runs at the first site before the other joins.
func connectSites(t *testing.T, options string, prepare func(*Dragg)) *siteTest {
	w := newSiteTest(t)
	w.options = options
	a, b := w.add(), w.add()
	prepare(a.Dragg)
	w.apply(a, 2)
	w.write(a, `<0x1> <joined> "yes" .`, "")
	w.want(`{ q(func: has(joined)) { joined } }`, `{"q":[{"joined":"yes"}]}`, b)
	return w
}

// withSites makes the writes at two sites that are cut off. Both are merged, and the commands list the violation.
func withSites(t *testing.T) func(constraintTest) {
	all, graphQL := []constraintTest(nil), ""
	for _, c := range constraints() {
		all, graphQL = append(all, constraintTest{T: t, constraint: c, dir: t.TempDir()}), graphQL+c.graphQLType+"\n"
	}
	w := connectSites(t, "", func(db *Dragg) {
		all[0].at(db).mustPost("/admin/schema", graphQL)
		for _, c := range all {
			c.at(db).run("schema", c.schema)
			c.at(db).set(c.data)
		}
	})
	a, b := w.sites[0], w.sites[1]
	// A complete deletion, and an owned node that loses only its edge and a value, violate nothing.
	w.write(a, strings.ReplaceAll(all[len(all)-1].data, "0x2", "0x3")+"<0x31> <bill.notes> <0x33> .\n<0x33> <tag> \"kept\" .\n"+
		"<0x33> <note.text> \"old\" .", "")
	const kept = `{ q(func: uid(0x32, 0x33)) { tag note.text } }`
	w.same(kept, a, b)
	w.cutOff(b) // so that both transactions arrive in one merge
	w.write(a, "", "<0x31> <bill.notes> <0x33> .\n<0x33> <note.text> * .")
	w.write(a, "", "<0x31> * * .")
	w.net.Heal()
	w.want(kept, `{"q":[{"tag":"kept"}]}`, b)
	w.cutOff(b)
	for _, c := range all {
		c.at(a.Dragg).set(c.first)
		c.wantError(c.at(b.Dragg).trySecond(), "")
	}
	w.write(a, "<0x21> <bill.notes> <0x23> .\n<0x24> <cites> <0x22> .", "")
	w.net.Heal()
	for _, text := range []string{"node 0x21 is deleted, but still owns node 0x23", "node 0x24 still points to it in cites"} {
		w.eventuallyPrints(b, text, "conflicts")
	}
	if out, err := w.command(b, "conflicts"); err != nil || regexp.MustCompile(`node 0x3[123] `).MatchString(out) {
		t.Errorf("writes without a conflict are listed: %v\n%s", err, out)
	}

	c := all[0].at(a.Dragg)
	_, err := c.try("site", "drop", "stay.room")
	c.wantError(err, "@unique(stay.room, stay.night) of type stay needs it")
	c.run("export", "--to", "export")
	loaded := c.at(start(t))
	if out := loaded.run("live", "-f", "export"); !strings.Contains(out, "uploaded without @unique(room, night) of type stay") {
		t.Errorf("the load of the export does not report the directive:\n%s", out)
	}
	loaded.run("schema", "--violations") // the GraphQL schema shows no directive without an effect
	c.run("backup", "--to", "backup")
	restored := c.at(start(t))
	if out := restored.run("restore", "--from", "backup"); !strings.Contains(out, "dragg schema --violations") {
		t.Errorf("the restore does not warn of duplicates:\n%s", out)
	}
	_, err = restored.try("schema", "--violations")
	c.wantError(err, "violations: 4")
	c.run("restore", "--from", "backup", "--data", "restored")
	_, err = c.at(start(t, "--data", filepath.Join(c.dir, "restored"))).try("schema", "--violations")
	c.wantError(err, "violations: 4")

	return func(c constraintTest) {
		for _, s := range w.sites {
			w.eventuallyPrints(s, c.violation, "conflicts")
			if c.refusal != "" {
				_, err := c.at(s.Dragg).try("schema", "--violations")
				c.wantError(err, c.listed)
			}
		}
	}
}

// withPredicatesThatStay defines the constraints at one site, half of them before the other one joins, and writes at the other one.
func withPredicatesThatStay(t *testing.T) func(constraintTest) {
	var stay []string
	for _, c := range constraints() {
		stay = append(stay, c.predicate)
	}
	define := func(db *Dragg, half int) {
		for i, c := range constraints() {
			if i%2 == half {
				constraintTest{T: t, db: db}.run("schema", c.schema)
			}
		}
	}
	w := connectSites(t, "stay: ["+strings.Join(stay, ", ")+"]\n", func(db *Dragg) { define(db, 0) })
	define(w.sites[0].Dragg, 1)
	return func(c constraintTest) {
		c = c.at(w.sites[1].Dragg)
		c.awaitOutput(c.predicate, "query", "schema(type: "+c.typ+") {}")
		c.set(c.data + c.first)
		c.wantEnforced()
	}
}
