package reference

import (
	"testing"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/systest/servers"
)

// TestStatementsInNeo4j compares a real Neo4j with the interpreter and the executor, on the chosen statements and on random ones. Neo4j
// refuses a few valid random statements, such as those that order distinct paths by their nodes. The statements do not depend on the
// seed, because new ones could find faults of Neo4j.
func TestStatementsInNeo4j(t *testing.T) {
	neo4j := newClient(t, servers.StartNeo4j(t))
	db, counts := newDatabase(t), map[string]int{}
	for i := range uint64(9) {
		g := db.newGraph()
		var c randomCase
		if i == 0 {
			c = readChosenCase(t, g)
		} else {
			c = newRandomCase(t, i, g)
		}
		must(t, db.load(t.Context(), g, indexedLayout))
		neo4j.clear(t)
		neo4j.must(t, c.create)
		for _, s := range c.statements {
			if !s.isForNeo4j {
				counts["omitted"]++
				continue
			}
			theirs, _, err := neo4j.run(t.Context(), s.text, randomParameters)
			if i > 0 && err != nil && (status.Of(err).Code == status.Syntax || status.Of(err).Code == "Neo.DatabaseError.General.UnknownError") {
				counts["refused"]++
				t.Logf("Neo4j refuses a statement: %v", err)
				continue
			}
			problem := s.judge(theirs, err)
			if problem != "" {
				t.Errorf("%s\n\n%s\nNeo4j differs from the interpreter: %s", c.create, s.text, problem)
				continue
			}
			s.want = theirs
			if problem := s.judge(execute(t.Context(), db.service(cypher.Config{}), s.text, randomParameters)); problem != "" {
				t.Errorf("%s\n\n%s\nthe executor differs from Neo4j: %s", c.create, s.text, problem)
				continue
			}
			counts["equal"]++
		}
	}
	t.Logf("statements: %v", counts)
	if counts["refused"] > counts["equal"]/10 {
		t.Error("Neo4j refuses too many statements")
	}
}
