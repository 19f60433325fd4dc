package reference

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/seed"
)

// writeGenerator makes statements that write. The order of rows matters to them, so each node and relationship has a unique property u, and
// each row a text that contains those of its variables. The rows are sorted by this text after each clause.
type writeGenerator struct {
	*rand.Rand
	names                int
	nodes, relationships []string
	numbers              []string
	row                  string // the expression for the text of the row
	clauses              []string
}

func (g *writeGenerator) one(choices ...string) string { return choices[g.IntN(len(choices))] }

func (g *writeGenerator) name() string {
	g.names++
	return fmt.Sprint("v", g.names)
}

func (g *writeGenerator) add(format string, args ...any) {
	g.clauses = append(g.clauses, fmt.Sprintf(format, args...))
}

func (g *writeGenerator) unique() string { return fmt.Sprintf("%s + '%s'", g.row, g.name()) }

func (g *writeGenerator) number() string {
	if entities := slices.Concat(g.nodes, g.relationships); len(entities) > 0 && g.IntN(3) == 0 {
		return fmt.Sprintf("(coalesce(%s.%s, 0) + 1) %% 3", g.one(entities...), g.one("a", "b"))
	}
	return g.one(append([]string{"0", "1", "2"}, slices.Repeat(g.numbers, 3)...)...)
}

// sortBy extends the text of the row.
func (g *writeGenerator) sortBy(parts ...string) {
	text := g.name()
	g.add("WITH *, %s + '/' + %s AS %s ORDER BY %[3]s", g.row, strings.Join(parts, " + '/' + "), text)
	g.row = text
}

func (g *writeGenerator) changes(targets ...string) string {
	var list []string
	for range 1 + g.IntN(2) {
		target := g.one(targets...)
		choices := []string{
			fmt.Sprintf("%s.%s = %s", target, g.one("a", "b"), g.number()), fmt.Sprintf("%s.b = null", target),
			fmt.Sprintf("%s += {%s: %s}", target, g.one("a", "b"), g.number()), fmt.Sprintf("%s = {u: %[1]s.u, a: %s}", target, g.number()),
			fmt.Sprintf("%s.c = coalesce(%[1]s.c, 0) * 2 %% 1000 + %s", target, g.number()),
		}
		if slices.Contains(g.nodes, target) {
			choices = append(choices, target+":"+g.one("A", "B"))
		}
		list = append(list, g.one(choices...))
	}
	return strings.Join(list, ", ")
}

func (g *writeGenerator) read() {
	switch v, r, w := g.name(), g.name(), g.name(); g.IntN(4) {
	case 0:
		g.add("UNWIND range(0, %d) AS %s WITH *, %[2]s %% %d AS %s", g.IntN(4), v, 1+g.IntN(3), w)
		g.numbers = append(g.numbers, w)
		g.sortBy(v)
	case 1:
		g.add("MATCH (%s%s {a: %s})", v, g.one("", ":A", ":B"), g.number())
		g.nodes = append(g.nodes, v)
		g.sortBy(v + ".u")
	default:
		from := g.one(append([]string{g.name()}, g.nodes...)...)
		g.add(g.one("MATCH (%s)-[%s%s]->(%s)", "MATCH (%s)<-[%s%s]-(%s)"), from, r, g.one("", ":R", ":S"), v)
		g.nodes, g.relationships = append(g.nodes, from, v), append(g.relationships, r)
		g.sortBy(r + ".u")
	}
	g.add("WITH * LIMIT 5")
}

// write adds a clause that writes. It sorts the rows afterwards if isFollowed is set.
func (g *writeGenerator) write(isFollowed bool) {
	v, r, label, typ := g.name(), g.name(), g.one("", ":A", ":B", ":A:B"), g.one("R", "S")
	properties, kind := g.one("", fmt.Sprintf("{a: %s}", g.number())), g.IntN(8)
	switch {
	case kind == 0 || len(g.nodes) == 0 && kind < 4:
		g.add("CREATE (%s%s {u: %s, a: %s})", v, label, g.unique(), g.number())
		g.nodes = append(g.nodes, v)
	case kind == 1 || len(g.nodes) == 0:
		g.merge(fmt.Sprintf("(%s%s {a: %s})", v, label, g.number()), v, "", isFollowed)
	case kind == 2:
		g.add("CREATE (%s)-[%s:%s {u: %s, a: %s}]->(%s)", g.one(g.nodes...), r, typ, g.unique(), g.number(), g.one(g.nodes...))
		g.relationships = append(g.relationships, r)
	case kind == 3:
		g.merge(fmt.Sprintf("(%s)-[%s:%s %s]-%s(%s)", g.one(g.nodes...), r, typ, properties, g.one("", ">"), g.one(g.nodes...)), "", r, isFollowed)
	case kind == 4:
		g.merge(fmt.Sprintf("(%s)<-[%s:%s]-(%s%s %s)", g.one(g.nodes...), r, typ, v, label, properties), v, r, isFollowed)
	case kind == 5:
		g.add(g.one("REMOVE %s:A", "REMOVE %s.a"), g.one(g.nodes...))
	default:
		g.add("SET %s", g.changes(slices.Concat(g.nodes, g.relationships)...))
	}
}

func (g *writeGenerator) merge(pattern, node, relationship string, isFollowed bool) {
	text, identity := "MERGE "+pattern, ""
	for _, v := range slices.DeleteFunc([]string{node, relationship}, func(v string) bool { return v == "" }) {
		text, identity = text+fmt.Sprintf(" ON CREATE SET %s.u = %s", v, g.unique()), v
	}
	inner := *g // the changes must not depend on the order of the matches of one row
	inner.nodes, inner.relationships = nil, nil
	for _, clause := range []string{"CREATE", "MATCH"} {
		if g.IntN(2) == 0 {
			text += fmt.Sprintf(" ON %s SET %s", clause, inner.changes(identity))
		}
	}
	g.add("%s", text)
	if node != "" {
		g.nodes = append(g.nodes, node)
	}
	if relationship != "" {
		g.relationships = append(g.relationships, relationship)
	}
	if isFollowed {
		g.sortBy(identity + ".u")
	}
}

// nested adds FOREACH or a subquery.
func (g *writeGenerator) nested() {
	inner := *g
	inner.clauses, inner.nodes, inner.relationships = nil, slices.Clone(g.nodes), slices.Clone(g.relationships)
	if v := inner.name(); g.IntN(2) == 0 {
		inner.numbers, inner.row = append(slices.Clone(g.numbers), v), fmt.Sprintf("%s + '/' + %s", g.row, v)
		inner.write(false)
		g.add("FOREACH (%s IN range(0, %s) | %s)", v, g.number(), inner.clauses[0])
	} else {
		for range g.IntN(3) {
			[]func(){inner.read, func() { inner.write(true) }}[g.IntN(2)]()
		}
		inner.write(false)
		g.add("CALL (*) { %s }", strings.Join(inner.clauses, " "))
	}
	g.names = inner.names
}

func (g *writeGenerator) statement() string {
	g.clauses, g.nodes, g.relationships, g.numbers, g.row = nil, nil, nil, nil, "''"
	for range 1 + g.IntN(4) {
		[]func(){g.read, g.read, g.nested, func() { g.write(true) }, func() { g.write(true) }}[g.IntN(5)]()
	}
	switch entities := slices.Concat(g.nodes, g.relationships); {
	case len(entities) == 0:
		g.write(false)
	case g.IntN(3) == 0:
		g.add(g.one("DELETE %s", "DETACH DELETE %s", "CALL (*) { DETACH DELETE %s }"), g.one(entities...))
	default:
		g.write(true)
		g.add("RETURN [%s] AS list", strings.Join(entities, ", "))
	}
	return strings.Join(g.clauses, "\n")
}

// TestRandomWrites runs random statements on the executor and the interpreter, and compares the results and the graphs after each.
func TestRandomWrites(t *testing.T) {
	t.Parallel()
	db, random := newDatabase(t), seed.Rand(t)
	tunings := []plan.Tuning{{}, {BatchRows: 2}, {}, {Disabled: plan.AllRewrites}}
	for round := range seed.Rounds(12, 300) {
		must(t, db.Executor().Alter(t.Context(), access.System(0), &api.Operation{DropAll: true}))
		if round%3 > 0 {
			must(t, db.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: "a: any @index(value) .\nS: [uid] ."}))
		}
		service := db.service(cypher.Config{Tuning: tunings[round%len(tunings)]})
		g, model := &writeGenerator{Rand: random}, db.newGraph()
		var history []string
		for range 30 {
			text, before := g.statement(), *model
			history = append(history, text)
			model.Nodes, model.Relationships, model.used = slices.Clone(model.Nodes), slices.Clone(model.Relationships), maps.Clone(model.used)
			want, wantErr := model.Run(text, Options{})
			if wantErr != nil {
				*model = before
			}
			got, err := executeWrite(t.Context(), service, text)
			problem := ""
			if (err == nil) != (wantErr == nil) {
				problem = fmt.Sprintf("got the error %v, want %v", err, wantErr)
			} else if err == nil {
				problem = comparison{ignoresRowOrder: true}.difference(got, want)
			}
			for _, dump := range []string{"MATCH (n) RETURN n", "MATCH (a)-[r]->(b) RETURN a.u, r, b.u", "MATCH (b) MATCH (b)<-[r]-(a) RETURN r, a.u"} {
				want, err := model.Run(dump, Options{})
				must(t, err)
				got, err := execute(t.Context(), service, dump, value.Value{})
				must(t, err)
				problem += comparison{ignoresRowOrder: true}.difference(got, want)
			}
			if problem != "" {
				t.Fatalf("round %d:\n%s\n\n%s", round, strings.Join(history, ";\n\n"), problem)
			}
		}
	}
}
