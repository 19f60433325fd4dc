package reference

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// The values of the properties in random graphs. No integer equals a float, because Cypher leaves open which of them DISTINCT keeps.
var (
	storedInts    = []string{"-1", "0", "1", "1", "2", "3"}
	storedFloats  = []string{"-0.5", "0.5", "1.5", "1.5", "1000.0"}
	storedStrings = []string{"''", "'a'", "'a'", "'ab'", "'abc d'", "'B'", "'é'", "'1'"}
	storedBools   = []string{"true", "false"}
	storedLists   = []string{"[1]", "[0, 1]", "[1, 2, 3]"}
	storedTimes   = []string{
		"datetime('2020-01-01T00:30Z')", "datetime('2019-12-31T23:30-01:00')", "datetime('2020-01-01T00:10+02:00')", "datetime('2021-06-01T12:00Z')",
	}
)

func pick[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// randomGraph returns a statement that creates a small graph with cycles, self-loops, parallel relationships, nodes without labels and
// missing properties. Each node and relationship has a unique id. The property w of relationships has mixed types.
func randomGraph(r *rand.Rand) string {
	properties := func(id int, keys string, values ...[]string) string {
		text := fmt.Sprint("{id: ", id)
		for i, key := range keys {
			if r.IntN(4) > 0 {
				text += fmt.Sprintf(", %c: %s", key, pick(r, values[i]...))
			}
		}
		return text + "}"
	}
	var parts []string
	nodes := 3 + r.IntN(5)
	for n := range nodes {
		parts = append(parts, fmt.Sprintf("(n%d%s %s)", n, pick(r, "", ":A", ":A", ":B", ":A:B", ":B:C", ":C"),
			properties(n, "ifsbld", storedInts, storedFloats, storedStrings, storedBools, storedLists, storedTimes)))
	}
	pattern := ""
	for id := range 4 + r.IntN(7) {
		if id == 0 || r.IntN(5) > 0 {
			pattern = fmt.Sprintf("(n%d)-[:%s %%s]->(n%d)", r.IntN(nodes), pick(r, "R", "R", "R", "S", "S", "T"), r.IntN(nodes))
		}
		mixed := pick(r, storedInts, storedFloats, storedStrings, storedBools)
		parts = append(parts, fmt.Sprintf(pattern, properties(id, "isw", storedInts, storedStrings, mixed)))
	}
	return "CREATE " + strings.Join(parts, ",\n")
}

// randomLayouts returns the four combinations of indexes and reverse edges.
func randomLayouts(r *rand.Rand) (layouts []layout) {
	for i := range 4 {
		l := layout{directives: pick(r, "", "@count"), omitsType: r.IntN(2) == 0, hasStandIns: r.IntN(2) == 0}
		if i&1 != 0 {
			l.directives += " @reverse"
		}
		if i&2 != 0 {
			l.tokenizers = map[string]string{
				"int": "int", "float": "float", "bool": "bool", "datetime": pick(r, "year", "day", "hour"),
				"string": pick(r, "exact", "exact", "hash", "term", "fulltext", "trigram", "exact, trigram"),
			}
		}
		layouts = append(layouts, l)
	}
	return layouts
}
