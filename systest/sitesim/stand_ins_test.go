package sitesim

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/wire"
	"dragg/internal/await"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// pairCase has the writes of the disconnected sites x, y and z to one pair of graph nodes, in the order of their times. The property i of
// a relationship is 1, 2 or 3 for these sites.
type pairCase struct {
	writes string
	want   string // i of the relationships that remain
}

var pairCases = []pairCase{
	{"x set, y create", "[1,2]"},
	{"y create, x set", "[1,2]"},
	{"x set, y create, y delete", "[1]"},
	{"y create, x set, y delete", "[1]"},
	{"y create, y delete, x set", "[1]"},
	{"x set, y create, y unset", "[1]"},
	{"x set, y create and delete", "[1]"},
	{"x set, y create, z create, y delete", "[1,3]"},
	{"y create, z create, z delete", "[2]"},
	{"y create, z create, z delete, y delete", "[]"},
	{"y create, x set, x unset", "[2]"},
	{"x set, x create, x delete first, y create and delete", "[1]"},
}

// No stand-in takes the place of an edge that DQL has written at another site, not even for a moment, and DQL finds an edge exactly for the
// pairs with relationships. Each case runs with every assignment of three sites, which first meet in a chain.
func TestStandInsAtThreeSites(t *testing.T) {
	dir := t.TempDir()
	simtime.Test(t, func(t *testing.T) {
		l := newLife(t, dir, false)
		if err := l.growTo(3); err != nil {
			t.Fatal(err)
		}
		w, c := twoSites{l, l.sites[0], l.sites[1]}, l.sites[2]
		roles := [][3]*site{{w.a, w.b, c}, {w.a, c, w.b}, {w.b, w.a, c}, {w.b, c, w.a}, {c, w.a, w.b}, {c, w.b, w.a}}
		pairs := len(pairCases) * len(roles)
		w.define(w.a, "T: [uid] @reverse .")
		w.cypher(w.a, fmt.Sprintf("UNWIND range(0, %d) AS k CREATE (:N {k: k})", pairs))
		w.awaitResult(`{ q(func: type(N)) { count(uid) } }`, fmt.Sprintf(`"count":%d`, pairs+1), w.b, c)
		nodes, err := w.askCypher(t.Context(), w.a, "MATCH (n:N) RETURN elementId(n) ORDER BY n.k", nil)
		if err != nil {
			t.Fatal(err)
		}
		end := nodes[pairs][0].text()

		w.net.setCut(w.a.id, w.b.id, true)
		w.net.setCut(w.a.id, c.id, true)
		w.net.setCut(w.b.id, c.id, true)
		for step := range 4 {
			time.Sleep(2 * time.Second) // the writes are later than those of the last step
			for k := range pairs {
				if writes := strings.Split(pairCases[k/len(roles)].writes, ", "); step < len(writes) {
					role := int(writes[step][0] - 'x')
					w.writePair(roles[k%len(roles)][role], writes[step][2:], nodes[k][0].text(), end, role+1)
				}
			}
		}
		w.net.setCut(w.a.id, w.b.id, false)
		w.awaitPassed(w.a, w.b)
		w.awaitPassed(w.b, w.a)
		w.net.setCut(w.b.id, c.id, false)
		w.awaitPassed(c, w.a)
		w.awaitPassed(w.a, c)
		w.net.heal()

		for _, s := range l.sites {
			changes := w.countChanges(s, "T")
			for k := range pairs {
				start, pc := nodes[k][0].text(), pairCases[k/len(roles)]
				if err := w.checkPair(s, start, pc.want); err != nil {
					t.Errorf("%s, assignment %d, at %s: %v", pc.writes, k%len(roles), s.name(), err)
				}
				if s == roles[k%len(roles)][0] && strings.Count(pc.writes, "x ") == 1 && changes[start] != 1 {
					t.Errorf("%s: the edge has changed %d times at its site, want once", pc.writes, changes[start])
				}
			}
		}
		w.awaitEqual()
		for _, s := range l.sites {
			for _, other := range l.sites {
				if n := s.follower(other).GetSite().GetLost(); n > 0 {
					t.Errorf("%s reports %d lost writes", s.name(), n)
				}
			}
		}
		w.checkOpenCreation(nodes[pairs][0].text(), nodes[0][0].text())
	})
}

// writePair makes a write of a pairCase.
func (w twoSites) writePair(s *site, write, start, end string, i int) {
	w.Helper()
	match := fmt.Sprintf("MATCH (a), (b) WHERE elementId(a) = %q AND elementId(b) = %q ", start, end)
	create := fmt.Sprintf("CREATE (a)-[r:T {i: %d}]->(b)", i)
	switch write {
	case "set":
		w.write(s, fmt.Sprintf("<%s> <T> <%s> (i=%d, first=true) .", start, end, i), "")
	case "unset":
		w.write(s, "", fmt.Sprintf("<%s> <T> <%s> .", start, end))
	default:
		statement := match + map[string]string{
			"create": create, "create and delete": create + " DELETE r",
			"delete": "MATCH (a)-[r:T]->(b) DELETE r", "delete first": "MATCH (a)-[r:T {first: true}]->(b) DELETE r",
		}[write]
		if _, err := api.NewDgraphClient(s.client()).Query(inCypher(w.Context()), &api.Request{Query: statement, CommitNow: true}); err != nil {
			w.Fatalf("%s: %v", statement, err)
		}
	}
}

// awaitPassed waits until a site has all that another one has now.
func (w twoSites) awaitPassed(from, to *site) {
	w.Helper()
	w.markers++
	w.write(from, fmt.Sprintf(`_:m <marker> "%d" .`, w.markers), "")
	w.awaitResult(fmt.Sprintf(`{ q(func: eq(marker, "%d")) { count(uid) } }`, w.markers), `"count":1`, to)
}

// countChanges returns the number of changes of a predicate in the stream of a site, for each graph node.
func (w twoSites) countChanges(s *site, predicate string) map[string]int {
	w.Helper()
	counts := map[string]int{}
	in, err := pb.NewChangeStreamClient(s.client()).Follow(w.as(s, root), &pb.FollowRequest{After: 1, Once: true, Pieces: true})
	for err == nil {
		var t *pb.Transaction
		t, err = wire.ReceiveTransaction(in.Recv)
		for _, c := range t.GetChanges() {
			if c.Predicate == predicate {
				counts[fmt.Sprintf("%#x", c.Uid)]++
			}
		}
	}
	if !errors.Is(err, io.EOF) {
		w.Fatal(err)
	}
	return counts
}

// checkPair returns an error unless the only pair of a start has the relationships of a pairCase, and an edge if it has any.
func (w twoSites) checkPair(s *site, start, want string) error {
	rows, err := w.askCypher(w.Context(), s, "MATCH (a)-[r:T]->() WHERE elementId(a) = $a WITH r ORDER BY r.i RETURN collect(r.i)",
		map[string]string{"a": quote(start)})
	if err != nil {
		return err
	}
	r, err := s.query(w.Context(), &api.Request{ReadOnly: true, Query: "{ q(func: uid(" + start + ")) { count(T) } }"})
	if err == nil && (string(rows[0][0]) != want || strings.Contains(string(r.Json), ":0") != (want == "[]")) {
		err = fmt.Errorf("got the relationships %s and %s, want %s", rows[0][0], r.Json, want)
	}
	return err
}

// checkOpenCreation merges the deletion of the last relationship of a pair while a transaction adds another one, and relies on the stand-in.
func (w twoSites) checkOpenCreation(start, end string) {
	w.writePair(w.b, "create", start, end, 1)
	w.awaitPassed(w.b, w.a)
	client, ctx := api.NewDgraphClient(w.a.client()), inCypher(w.Context())
	r, err := client.Query(ctx, &api.Request{
		Query: "MATCH (a)-[:T]->(b) WHERE elementId(a) = $a CREATE (a)-[:T {i: 2}]->(b)", Vars: map[string]string{"a": quote(start)},
		Mutations: []*api.Mutation{{}},
	})
	if err != nil {
		w.Fatal(err)
	}
	w.writePair(w.b, "delete", start, end, 1)
	w.awaitPassed(w.b, w.a)
	want := "[2]"
	if _, err := client.CommitOrAbort(ctx, r.Txn); err != nil {
		want = "[]"
	}
	for _, s := range w.sites {
		await.Until(w.T, "the pair at "+s.name(), func() error { return w.checkPair(s, start, want) })
	}
}
