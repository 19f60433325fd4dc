package sitesim

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// What two disconnected sites write in Cypher and DQL is combined without a lost relationship, and a difference of their schemas can be
// repaired as its report says.
func TestCypherAtDisconnectedSites(t *testing.T) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		l := newLife(t, dir, false)
		if err := l.addSite(nil); err != nil {
			t.Fatal(err)
		}
		w := twoSites{l, l.sites[0], l.sites[1]}
		w.cypher(w.a, "UNWIND range(1, 6) AS k CREATE (:N {k: k})")
		w.awaitResult(`{ q(func: type(N)) { count(uid) } }`, `"count":6`, w.b)
		w.checkStandInKeepsEdge()
		w.checkStandInEndsWithPair()
		w.checkEdgesAgainstValues()
		w.checkIndexOfNewLabel()
	})
}

func (w twoSites) cypher(s *site, statement string) {
	w.Helper()
	time.Sleep(2 * time.Second) // it is later than the writes of the other site
	if _, err := api.NewDgraphClient(s.client()).Query(inCypher(w.Context()), &api.Request{Query: statement, CommitNow: true}); err != nil {
		w.Fatalf("%s: %v", statement, err)
	}
}

// awaitCell waits until a statement returns a single value at both sites.
func (w twoSites) awaitCell(statement, want string) {
	w.Helper()
	for _, s := range []*site{w.a, w.b} {
		await.Until(w.T, statement+" to return "+want+" at "+s.name(), func() bool {
			rows, err := w.askCypher(w.Context(), s, statement, nil)
			return err == nil && len(rows) == 1 && string(rows[0][0]) == want
		})
	}
}

func (w twoSites) checkStandInKeepsEdge() {
	const pair, all = "MATCH (a {k: 1}), (b {k: 2}) ", "MATCH ()-[r:T]->() WITH r ORDER BY r.i RETURN collect(r.i)"
	rows, err := w.askCypher(w.Context(), w.a, pair+"RETURN elementId(a), elementId(b)", nil)
	if err != nil {
		w.Fatal(err)
	}
	w.define(w.a, "T: [uid] @reverse .")
	w.net.setCut(w.a.id, w.b.id, true)
	w.write(w.b, "<"+rows[0][0].text()+"> <T> <"+rows[0][1].text()+"> (i=5) .", "")
	w.cypher(w.a, pair+"CREATE (a)-[:T {i: 6}]->(b)")
	w.net.heal()
	w.awaitCell(all, "[5,6]")

	w.net.setCut(w.a.id, w.b.id, true) // a later deletion wins
	w.cypher(w.b, "MATCH ()-[r:T {i: 5}]->() SET r.i = 4")
	w.cypher(w.a, "MATCH ()-[r:T {i: 5}]->() DELETE r")
	w.cypher(w.a, pair+"CREATE (a)-[:T {i: 7}]->(b)")
	w.net.heal()
	w.cypher(w.b, pair+"CREATE (a)-[:T {i: 8}]->(b)")
	w.awaitCell(all, "[6,7,8]")
}

func (w twoSites) checkStandInEndsWithPair() {
	const count = "MATCH ()-[r:U]->() RETURN count(r)"
	w.cypher(w.a, "MATCH (a {k: 3}), (b {k: 4}) CREATE (a)-[:U {i: 1}]->(b), (a)-[:U {i: 2}]->(b)")
	w.awaitCell(count, "2")
	w.net.setCut(w.a.id, w.b.id, true)
	w.cypher(w.a, "MATCH ()-[r:U {i: 1}]->() DELETE r")
	w.cypher(w.b, "MATCH ()-[r:U {i: 2}]->() DELETE r")
	w.net.heal()
	w.awaitCell(count, "0")
	w.awaitResult(`{ q(func: has(U)) { count(uid) } }`, `"count":0`, w.a, w.b)
}

func (w twoSites) checkEdgesAgainstValues() {
	w.net.setCut(w.a.id, w.b.id, true)
	w.cypher(w.a, "MATCH (a {k: 5}) SET a.owner = 'Ann'")
	w.cypher(w.b, "MATCH (a {k: 5}), (b {k: 6}) CREATE (a)-[:owner]->(b)")
	w.net.heal()
	await.Until(w.T, "a report of the difference", func() bool {
		reports := func(f *pb.Follower) bool {
			return strings.Contains(f.Error, "copy its data to a predicate with another name")
		}
		return slices.ContainsFunc(w.a.state().Followers, reports)
	})
	w.cypher(w.a, "MATCH (a) WHERE a.owner IS NOT NULL SET a.ownerName = a.owner REMOVE a.owner")
	w.define(w.a, "owner: [uid] @reverse .")
	w.awaitCell("MATCH (a)-[:owner]->(b) RETURN [a.ownerName, b.k]", `["Ann",6]`)
}

// checkIndexOfNewLabel checks that an index arrives with a new type only if it works there. Otherwise that site can create it.
func (w twoSites) checkIndexOfNewLabel() {
	const words = "CREATE FULLTEXT INDEX words IF NOT EXISTS FOR (n:Note) ON EACH [n.body]"
	w.cypher(w.a, "CREATE (:Memo {body: 'cats'})")
	w.awaitPassed(w.a, w.b)
	w.cypher(w.a, words)
	w.cypher(w.a, "CREATE FULLTEXT INDEX both FOR (n:Memo|Letter) ON EACH [n.subject]")
	w.cypher(w.a, "CREATE FULLTEXT INDEX titles FOR (n:Book|Film) ON EACH [n.title]")
	w.cypher(w.a, "CREATE (:Note {body: 'dogs'}), (:Film {title: 'Birds'})")
	w.awaitPassed(w.a, w.b)
	rows, err := w.askCypher(w.Context(), w.b, "SHOW FULLTEXT INDEXES YIELD name, labelsOrTypes", nil)
	if got := fmt.Sprint(rows); err != nil || got != `[["subject(term)" null] ["titles" ["Book","Film"]]]` {
		w.Errorf("the other site has the indexes %s, %v", got, err)
	}
	w.cypher(w.b, words)
	w.awaitCell("CALL db.index.fulltext.queryNodes('words', 'dogs') YIELD node RETURN node.body", `"dogs"`)
	w.awaitCell("CALL db.index.fulltext.queryNodes('titles', 'birds') YIELD node RETURN node.title", `"Birds"`)

	w.cypher(w.b, "CREATE INDEX taken FOR (n:Memo) ON n.body")
	w.cypher(w.a, "CREATE INDEX taken FOR (n:Song) ON n.length")
	w.cypher(w.a, "CREATE (:Song {length: 1})")
	w.awaitPassed(w.a, w.b)
	w.awaitCell("SHOW INDEXES YIELD name WHERE name = 'taken' RETURN count(*)", "1")
}
