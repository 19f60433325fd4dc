package cypher_test

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/txn"
	"dragg/systest/embedded"
)

const librarySchema = townSchema + `
text: string @index(search) .
vector: float32vector @index(hnsw) .
email: string @index(exact) @unique .
`

const libraryData = townData + `
<0x1> <text> "graphs and more graphs" .
<0x2> <text> "a book about graphs and cooking" .
<0x5> <text> "graphs" .
<0x1> <vector> "[0, 0]" .
<0x2> <vector> "[3, 4]" .
<0x5> <vector> "[0, 1]" .
`

// Algorithms and searches give the same nodes and scores as in DQL.
func TestProceduresAgreeWithDQL(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, librarySchema, libraryData)
	s := serviceOf(d)
	for _, c := range [][2]string{
		{"algo.pageRank({types: 'KNOWS'}) YIELD node, score AS s", "pagerank(KNOWS))"},
		{"algo.pageRank({directed: false, iterations: 3, damping: 0.5}) YIELD node, score AS s", "pagerank(KNOWS, LIVES_IN, directed: false, iterations: 3, damping: 0.5))"},
		{"algo.pageRank({labels: ['Person'], weight: 'since', from: bob}) YIELD node, score AS s", "pagerank(KNOWS, LIVES_IN, nodes: type(Person), weight: since, from: 2))"},
		{"algo.betweenness({types: ['KNOWS']}) YIELD node, score AS s", "betweenness(KNOWS))"},
		{"algo.jaccard({from: [bob]}) YIELD node, score AS s", "jaccard(KNOWS, LIVES_IN, from: 2))"},
		{"algo.clustering() YIELD node, score AS s", "clustering(KNOWS, LIVES_IN))"},
		{"algo.triangles() YIELD node, triangles AS s", "triangles(KNOWS, LIVES_IN))"},
		{"algo.components({types: 'LIVES_IN'}) YIELD node, community AS s", "components(LIVES_IN))"},
		{"algo.strongComponents() YIELD node, community AS s", "strong_components(KNOWS, LIVES_IN))"},
		{"algo.louvain() YIELD node, community AS s", "louvain(KNOWS, LIVES_IN))"},
		{"algo.labelPropagation() YIELD node, community AS s", "label_propagation(KNOWS, LIVES_IN))"},
		{"algo.distances({from: bob}) YIELD node, distance AS s", "distances(KNOWS, LIVES_IN, from: 2))"},
		{"algo.distances({from: bob, weight: 'since', types: 'KNOWS'}) YIELD node, distance AS s", "distances(KNOWS, from: 2, weight: since))"},
		{"search.text('text', 'graph', 2) YIELD node, score AS s", `search(text, 2, "graph"))`},
		{"search.text('text', 'graph', 2, {labels: 'Person'}) YIELD node, score AS s", `search(text, 2, "graph")) @filter(type(Person))`},
		{"search.vector('vector', [0, 2], 2, {labels: 'Person'}) YIELD node, distance AS s", `nearest(vector, 2, "[0, 2]")) @filter(type(Person))`},
	} {
		field := "score()"
		if strings.HasPrefix(c[1], "nearest") {
			field = "distance()"
		}
		resp, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{Query: "{ q(func: " + c[1] + " { uid s: " + field + " } }"}, txn.Options{})
		var blocks struct {
			Q []struct {
				UID string
				S   any
			}
		}
		if err == nil {
			err = json.Unmarshal(resp.Json, &blocks)
		}
		if err != nil {
			t.Fatal(c[1], err)
		}
		want, got := map[string]string{}, map[string]string{}
		for _, n := range blocks.Q {
			want["'"+n.UID+"'"] = fmt.Sprint(n.S)
			if id, ok := n.S.(string); ok { // a community
				number, _ := strconv.ParseInt(id, 0, 64)
				want["'"+n.UID+"'"] = fmt.Sprint(number)
			}
		}
		answer, _ := answerOf(t, s, access.System(0), readOnly("MATCH (bob {name: 'Bob'}) CALL "+c[0]+" RETURN elementId(node), s"))
		for row := range strings.SplitSeq(answer, "; ") {
			id, text, _ := strings.Cut(row, " ")
			score, _ := strconv.ParseFloat(text, 64)
			got[id] = fmt.Sprint(score)
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s: got %s, want %v", c[0], answer, want)
		}
	}
}

// The other procedures describe the database, and errors name the next step.
func TestProcedures(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, librarySchema, libraryData)
	s := serviceOf(d)
	for _, c := range [][2]string{
		{"CALL db.labels", "'Admin'; 'City'; 'Empty'; 'Person'"},
		{"CALL db.relationshipTypes() YIELD relationshipType AS t WHERE t < 'L'", "'KNOWS'"},
		{"CALL db.propertyKeys() YIELD propertyKey RETURN count(*)", "10"},
		{"SHOW INDEXES YIELD name, type WHERE NOT type IN ['RANGE', 'LOOKUP']", "'text(search)' 'FULLTEXT'; 'vector(hnsw)' 'VECTOR'"},
		{"SHOW CONSTRAINT YIELD name, type, entityType, labelsOrTypes, properties", "'@unique(email)' 'UNIQUENESS' 'NODE' null ['email']"},
		{"SHOW FUNCTIONS YIELD name, aggregating WHERE name STARTS WITH 'st' RETURN name, aggregating", "'stDev' true; 'stDevP' true; 'startNode' false"},
		{"SHOW PROCEDURES YIELD name ORDER BY name LIMIT 1", "'algo.betweenness'"},
		{"CALL db.lables()", "ProcedureNotFound: there is no procedure with the name `db.lables`: did you mean db.labels?"},
		{"CALL algo.pageRank({label: 'Person'})", "ProcedureCallFailed: algo.pageRank has no option label: its options are labels, "},
		{"CALL algo.pageRank({labels: null})", "ProcedureCallFailed: algo.pageRank needs a STRING or a list of them for the option labels"},
		{"CALL algo.distances()", "ProcedureCallFailed: algo.distances needs the option from"},
		{"CALL search.text('name', 'Ann', 1)", "ProcedureCallFailed: name has no complete index for words: add @index(search)"},
		{"CALL search.vector('vector', [0, 2], 1, {nodes: []})", ""},
	} {
		if got, _ := answerOf(t, s, access.System(0), readOnly(c[0])); got != c[1] && (c[1] == "" || !strings.HasPrefix(got, c[1])) {
			t.Errorf("%s:\n got %s\nwant %s", c[0], got, c[1])
		}
	}
}

// The plan starts at the selective end of a pattern, uses indexes, and applies the rewrites.
func TestPlans(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema, ring(1000))
	s := serviceOf(d)
	for _, c := range [][2]string{
		{"MATCH (a:Person)-[:KNOWS]->(b:Person {name: $n}) RETURN a", "IndexSeek Filter Expand Filter"},
		{"MATCH (a {age: 3})-[:KNOWS]->(b {name: $n}) RETURN a", "IndexSeek(b.name) Expand Filter"},
		{"MATCH (a:Person) WHERE a.name STARTS WITH 'p12' RETURN a", "IndexRange Filter"},
		{"MATCH (a:Person), (b:Person) WHERE a.motto = b.motto RETURN a", "LabelScan IndexSeek Filter"},
		{"MATCH ()<-[r]-() WHERE elementId(r) = $n RETURN r", "NodeByID Expand Filter"},
		{"MATCH ()-[r:KNOWS]-() WHERE $n = elementId(r) RETURN r", "NodeByID Expand Filter"},
		{"MATCH (a:Person) RETURN count(a)", "CountNodes Aggregate Project"},
		{"MATCH (a:Person) RETURN avg(a.age)", "Summarize Project"},
		{"MATCH (a:Person)-[:KNOWS]->(b) RETURN a, count(b)", "LabelScan CountRelationships Aggregate Project"},
		{"MATCH ({name: $n})-[:KNOWS*]-(b) RETURN DISTINCT b", "IndexSeek Reach Distinct"},
		{"MATCH (a:Person) RETURN a.name ORDER BY a.age LIMIT 3", "LabelScan Top Project"},
		{"MATCH p = shortestPath(({name: $a})-[*]-({name: $b})) WHERE all(n IN nodes(p) WHERE n.age > 1) RETURN p", "IndexSeek IndexSeek Shortest BuildPath Filter"},
	} {
		answer, summary := answerOf(t, s, access.System(0), readOnly("EXPLAIN "+c[0]))
		if summary.Plan == nil {
			t.Fatal(c[0], answer)
		}
		var steps []string
		for step := summary.Plan; len(step.Inputs) > 0; {
			step = step.Inputs[0]
			if subject, _, _ := strings.Cut(step.Details, " "); strings.Contains(c[1], "("+subject+")") {
				step.Operator += "(" + subject + ")"
			}
			steps = append([]string{step.Operator}, steps...)
		}
		if got := strings.Join(steps, " "); got != c[1] {
			t.Errorf("%s:\n got %s\nwant %s", c[0], got, c[1])
		}
	}
}

// A seek and the filter after it evaluate the same subquery. A plan that showed it under both would double with each level.
func TestPlanShowsEachSubqueryOnce(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema, ring(1000))
	const levels = 12
	text := "EXPLAIN RETURN "
	for i := range levels {
		text += fmt.Sprintf("COUNT { MATCH (a%d:Person) WHERE a%[1]d.age = ", i)
	}
	answer, summary := answerOf(t, serviceOf(d), access.System(0), readOnly(text+"1"+strings.Repeat(" }", levels)))
	if summary.Plan == nil {
		t.Fatal(answer)
	}
	seeks := 0
	for steps := []*cypher.Step{summary.Plan}; len(steps) > 0; steps = append(steps[1:], steps[0].Inputs...) {
		if steps[0].Operator == "IndexSeek" {
			seeks++
		}
	}
	if seeks != levels {
		t.Errorf("the plan shows %d seeks, want %d", seeks, levels)
	}
}
