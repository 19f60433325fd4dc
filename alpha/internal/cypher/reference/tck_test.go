package reference

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/dataset"
)

// knownFailures contains the names of the cases that are expected to fail, with the reasons.
type knownFailures map[string]string

// readKnownFailures reads a file in which each line that begins with # gives the reason for the names that follow it.
func readKnownFailures(t *testing.T, path string) knownFailures {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	known, reason := knownFailures{}, ""
	for line := range strings.Lines(string(text)) {
		if comment, ok := strings.CutPrefix(line, "# "); ok {
			reason = strings.TrimSpace(comment)
			continue
		}
		for name := range strings.FieldsSeq(line) {
			known[name] = reason
		}
	}
	return known
}

// report fails the test for a case with a problem that is not known, and for a known failure without a problem.
func (known knownFailures) report(t *testing.T, name, query, problem string) {
	t.Helper()
	if _, isKnown := known[name]; isKnown && problem == "" {
		t.Errorf("%s passes: remove it from the known failures in testdata", name)
	} else if !isKnown && problem != "" {
		t.Errorf("%s: %s\n%s", name, query, problem)
	}
}

// TestTCK runs the whole openCypher TCK through Bolt. Its graphs are created by their own statements.
func TestTCK(t *testing.T) {
	t.Parallel()
	scenarios := readScenarios(t, dataset.Require(t, "cypher/tck"))
	known, db := readKnownFailures(t, "testdata/tck_failures.txt"), newDatabase(t)
	slices.SortStableFunc(scenarios, func(a, b *scenario) int { return slices.Compare(a.setup, b.setup) })
	shared, failed := db.serve(t, cypher.Config{}), 0
	var previous *scenario
	for _, s := range scenarios {
		c := shared
		if s.procedures != nil {
			c = db.serve(t, s.config())
		}
		if previous == nil || previous.writes || !slices.Equal(s.setup, previous.setup) {
			c.must(t, "MATCH (n) DETACH DELETE n")
			for _, text := range s.setup {
				c.must(t, text)
			}
		}
		problem := s.play(t, c)
		if problem != "" {
			failed++
		}
		known.report(t, s.name, s.query, problem)
		previous = s
	}
	t.Logf("of %d scenarios, %d pass and %d fail", len(scenarios), len(scenarios)-failed, failed)
}

// play runs a scenario on its graph, and returns its problem or "".
func (s *scenario) play(t *testing.T, c *client) string {
	t.Helper()
	var before map[string]bool
	if s.writes {
		before = factsOf(t, c)
	}
	got, _, err := c.run(t.Context(), s.query, s.parameters)
	if problem := s.judge(got, err); problem != "" || !s.writes {
		return problem
	}
	after, effects := factsOf(t, c), map[string]int{}
	for sign, sets := range map[string][2]map[string]bool{"+": {after, before}, "-": {before, after}} {
		for fact := range sets[0] {
			if kind, _, _ := strings.Cut(fact, " "); !sets[1][fact] {
				effects[sign+kind]++
			}
		}
	}
	if !maps.Equal(effects, s.effects) {
		return fmt.Sprintf("got the side effects %v, want %v", effects, s.effects)
	}
	if s.control == "" {
		return ""
	}
	got, _, err = c.run(t.Context(), s.control, s.parameters)
	return s.wantControl.judge(got, err)
}

// factsOf returns the nodes, relationships, labels and properties of a graph. The first word of each fact is its kind.
func factsOf(t *testing.T, c *client) map[string]bool {
	t.Helper()
	facts := map[string]bool{}
	for _, row := range c.must(t, "MATCH (x) RETURN 'nodes' AS kind, elementId(x) AS id, labels(x) AS labels, properties(x) AS p UNION ALL "+
		"MATCH ()-[x]->() RETURN 'relationships' AS kind, elementId(x) AS id, [] AS labels, properties(x) AS p").Rows {
		facts[row[0].Str()+" "+row[1].Str()] = true
		for _, label := range row[2].List() {
			facts["labels "+label.Str()] = true
		}
		keys, values := row[3].Entries()
		for i, key := range keys {
			facts[fmt.Sprint("properties ", row[1], key, values[i])] = true
		}
	}
	return facts
}

var indexedLayout = layout{
	tokenizers: map[string]string{"int": "int", "float": "float", "bool": "bool", "string": "exact", "datetime": "hour"},
	directives: "@reverse",
}

// config returns the settings of a service that has the procedures of the scenario.
func (s *scenario) config() (c cypher.Config) {
	fields := func(columns []column) (list []procedure.Field) {
		for _, c := range columns {
			list = append(list, procedure.Field{Name: c.name, Kinds: c.kinds})
		}
		return list
	}
	for _, p := range s.procedures {
		call := func(_ *procedure.Context, args []value.Value, emit procedure.Emit) error {
			for _, row := range p.call(args) {
				if err := emit(row...); err != nil {
					return err
				}
			}
			return nil
		}
		c.Procedures = append(c.Procedures, &procedure.Procedure{Name: p.name, Args: fields(p.inputs), Results: fields(p.outputs), Call: call})
	}
	return c
}

// TestInterpreterPassesTCK runs the interpreter on the scenarios that expect rows.
func TestInterpreterPassesTCK(t *testing.T) {
	known, count := readKnownFailures(t, "testdata/tck_interpreter_failures.txt"), 0
	for _, s := range readScenarios(t, dataset.Require(t, "cypher/tck")) {
		g := &Graph{FirstUID: 1}
		if len(s.wantCodes) > 0 {
			continue
		}
		must(t, s.build(g))
		opts := Options{Parameters: s.parameters, Procedures: map[string]Procedure{}}
		for _, p := range s.procedures {
			opts.Procedures[p.name] = Procedure{namesOfColumns(p.inputs), namesOfColumns(p.outputs), p.call}
		}
		known.report(t, s.name, s.query, s.judge(g.Run(s.query, opts)))
		count++
	}
	t.Logf("%d of %d scenarios pass", count-len(known), count)
}

func namesOfColumns(columns []column) (names []string) {
	for _, c := range columns {
		names = append(names, c.name)
	}
	return names
}
