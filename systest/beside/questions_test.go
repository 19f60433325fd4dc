//go:build systest

package beside

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"
)

// question is one row of the table.
type question struct {
	name string
	dql  string
	// cypher contains equivalent queries. Each system uses its fastest. The columns are in the order of their keys in the result of dql.
	cypher []string
	// dialects replaces cypher for some systems.
	dialects map[string][]string
	// parameters returns the parameters of call i; nil if there are none.
	parameters func(i int) parameters
	isOrdered  bool
	// mutation makes the question a write. It has the N-Quads of an upsert, with a verb for the parameter n.
	mutation string
}

// parameters contains strings and ints by name.
type parameters map[string]any

// starts is the number of random people from which the queries start in turn.
const starts = 200

func handle(i int) string {
	return fmt.Sprint("user", rand.New(rand.NewPCG(1, uint64(i))).IntN(*people))
}

func onePerson(i int) parameters { return parameters{"a": handle(i % starts)} }

func newPerson(i int) parameters { return parameters{"a": handle(-1 - i)} }

func twoPeople(i int) parameters {
	from := handle(i % starts)
	for j := i%starts + starts; ; j += starts {
		if to := handle(j); to != from {
			return parameters{"a": from, "b": to}
		}
	}
}

const (
	dqlPerson    = `query q($a: string) { var(func: eq(handle, $a)) `
	cypherPerson = `MATCH (a:Person {handle: $a})`
)

// traversals returns the questions that start at a person. Neo4j follows no edge twice within one MATCH, so its hops are separate.
func traversals() []question {
	const (
		hop       = `-[:KNOWS]->`
		twoHops   = cypherPerson + hop + `(b) WITH b MATCH (b)` + hop + `(c) WITH DISTINCT c `
		threeHops = twoHops + `MATCH (c)` + hop + `(d) RETURN count(DISTINCT d)`
		walks     = cypherPerson + hop + `()` + hop + `()` + hop + `(d) `
		newest    = ` RETURN m.score, m.text ORDER BY m.posted DESC, m.text LIMIT 10`
		ends      = cypherPerson + `, (b:Person {handle: $b}) `
	)
	twoHopsWarm := question{
		name: "two hops, two values of 64 people", parameters: onePerson,
		dql:    dqlPerson + `{ knows { x as knows } } q(func: uid(x)) { age name } }`,
		cypher: []string{twoHops + `RETURN c.age, c.name`},
		dialects: map[string][]string{"Ladybug": {
			twoHops + `RETURN c.age, c.name`,
			cypherPerson + hop + `()` + hop + `(c) WITH DISTINCT c.handle AS h, c.age AS age, c.name AS name RETURN age, name`,
		}},
	}
	twoHopsCold := twoHopsWarm
	twoHopsCold.name, twoHopsCold.parameters = "the same from a new person each time", newPerson
	return []question{{
		name: "one person by key, three values", parameters: onePerson,
		dql:    `query q($a: string) { q(func: eq(handle, $a)) { age karma name } }`,
		cypher: []string{cypherPerson + ` RETURN a.age, a.karma, a.name`},
	}, {
		name: "one hop, two values of 8 people", parameters: onePerson,
		dql:    dqlPerson + `{ x as knows } q(func: uid(x)) { age name } }`,
		cypher: []string{cypherPerson + hop + `(b) RETURN b.age, b.name`},
	}, twoHopsWarm, twoHopsCold, {
		name: "three hops, count of 500 people", parameters: onePerson,
		dql:    dqlPerson + `{ knows { knows { x as knows } } } q(func: uid(x)) { count(uid) } }`,
		cypher: []string{threeHops},
		dialects: map[string][]string{
			"FalkorDB": {walks + `RETURN count(DISTINCT d)`},
			"Ladybug":  {walks + `RETURN count(DISTINCT id(d))`, threeHops},
		},
	}, {
		name: "shortest path between two people", parameters: twoPeople,
		dql: `query q($a: string, $b: string) {
			a as var(func: eq(handle, $a)) b as var(func: eq(handle, $b)) shortest(from: uid(a), to: uid(b)) { knows } }`,
		cypher: []string{ends + `MATCH p = shortestPath((a)-[:KNOWS*]->(b)) RETURN length(p)`},
		dialects: map[string][]string{
			"FalkorDB": {ends + `WITH shortestPath((a)-[:KNOWS*]->(b)) AS p WHERE p IS NOT NULL RETURN length(p)`},
			"Ladybug":  {cypherPerson + `-[p:KNOWS* SHORTEST 1..30]->(b:Person {handle: $b}) RETURN length(p)`},
		},
	}, {
		name: "ten newest messages of friends", parameters: onePerson, isOrdered: true,
		dql: dqlPerson + `{ knows { x as ~author } } q(func: uid(x), orderdesc: posted, orderasc: text, first: 10) { score text } }`,
		cypher: []string{
			cypherPerson + hop + `()<-[:AUTHOR]-(m)` + newest,
			cypherPerson + hop + `(b) WITH b MATCH (b)<-[:AUTHOR]-(m)` + newest,
		},
	}}
}

// scans returns the questions that read all messages or all people. With IS NOT NULL, Neo4j reads the values from an index.
func scans() []question {
	const messages, persons = `MATCH (m:Message) `, `MATCH (a:Person) `
	const indexed = messages + `WHERE m.score IS NOT NULL `
	return []question{{
		name:     "count of all scores",
		dql:      `{ q(func: has(score)) { count(uid) } }`,
		cypher:   []string{messages + `RETURN count(m.score)`},
		dialects: map[string][]string{"Neo4j": {indexed + `RETURN count(m.score)`}},
	}, {
		name:     "average score of all messages",
		dql:      `{ var(func: type(Message)) { s as score } q() { avg(val(s)) } }`,
		cypher:   []string{messages + `RETURN avg(m.score)`},
		dialects: map[string][]string{"Neo4j": {indexed + `RETURN avg(m.score)`, messages + `RETURN avg(m.score)`}},
	}, {
		name:   "people by last name, count",
		dql:    `{ q(func: type(Person)) @groupby(last) { count(uid) } }`,
		cypher: []string{persons + `RETURN count(*), a.last`, persons + `WHERE a.last IS NOT NULL RETURN count(*), a.last`},
	}, {
		name:   "people by last name, average age",
		dql:    `{ q(func: type(Person)) @groupby(last) { avg(age) } }`,
		cypher: []string{persons + `RETURN avg(a.age), a.last`},
	}}
}

// smallWrite returns a question that changes a value which no other question reads, so the databases can be used again.
func smallWrite() question {
	return question{
		name: "write of one value by key, synced",
		// A system may omit a write that changes nothing, so each has a new value.
		parameters: func(i int) parameters { return parameters{"a": handle(i % starts), "n": time.Now().UnixMicro()} },
		dql:        `query q($a: string) { p as var(func: eq(handle, $a)) }`,
		mutation:   `uid(p) <visits> "%d" .`,
		cypher:     []string{cypherPerson + ` SET a.visits = $n`},
	}
}

// writtenValue returns a question that reads the value of smallWrite.
func writtenValue() question {
	return question{dql: `query q($a: string) { q(func: eq(handle, $a)) { visits } }`, cypher: []string{cypherPerson + ` RETURN a.visits`}}
}

// texts returns the queries from which a system chooses.
func (q question) texts(system string) []string {
	if system == "Dragg" {
		return []string{q.dql}
	}
	if texts, ok := q.dialects[system]; ok {
		return texts
	}
	if system == draggWithCypher { // the names of types are in lower case there
		var texts []string
		for _, text := range q.cypher {
			texts = append(texts, strings.NewReplacer("KNOWS", "knows", "AUTHOR", "author").Replace(text))
		}
		return texts
	}
	return q.cypher
}
