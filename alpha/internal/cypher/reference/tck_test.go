package reference

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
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

// isWrite reports whether the interpreter has refused a statement because it has a clause such as DELETE.
func isWrite(err error) bool { return err != nil && status.Of(err).Code == status.Unsupported }

// TestTCK runs the scenarios of the openCypher TCK that only read. The interpreter creates the graph of each, and DQL writes it to a
// database: once without indexes and reverse edges, and once with both.
func TestTCK(t *testing.T) {
	scenarios := readScenarios(t, dataset.Require(t, "cypher/tck"))
	known, db := readKnownFailures(t, "testdata/tck_failures.txt"), newDatabase(t)
	problems, unstorable, reasons := map[*scenario]string{}, map[*scenario]bool{}, map[string]int{}
	slices.SortStableFunc(scenarios, func(a, b *scenario) int { return slices.Compare(a.setup, b.setup) })
	for pass, l := range []layout{{}, indexedLayout} {
		var loaded *scenario
		var loadErr error
		for _, s := range scenarios {
			if s.writes || pass > 0 && (len(s.setup) == 0 || unstorable[s] || problems[s] != "") {
				continue
			}
			if loaded == nil || !slices.Equal(s.setup, loaded.setup) {
				g := db.newGraph()
				if loadErr = s.build(g); loadErr == nil {
					loadErr = db.load(t.Context(), g, l)
				}
				loaded = s
			}
			switch {
			case errors.Is(loadErr, errUnstorable):
				unstorable[s] = true
				reasons[loadErr.Error()]++
			case isWrite(loadErr):
				s.writes = true
			case loadErr != nil:
				problems[s] = "create the graph: " + loadErr.Error()
			default:
				problems[s] = s.judge(execute(t.Context(), db.service(s.config()), s.query, s.parameters))
			}
		}
	}
	var passed, failed, writing int
	for _, s := range scenarios {
		switch {
		case s.writes:
			writing++
		case problems[s] != "":
			failed++
		case !unstorable[s]:
			passed++
		}
		known.report(t, s.name, s.query, problems[s])
	}
	t.Logf("of %d scenarios, %d pass, %d fail, %d have a graph that cannot be stored, and %d write",
		len(scenarios), passed, failed, len(unstorable), writing)
	for reason, n := range reasons {
		t.Logf("%d times %s", n, reason)
	}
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

// TestInterpreterPassesTCK runs the interpreter on the scenarios that expect rows. This includes the graphs that cannot be stored, except
// for those with parallel relationships.
func TestInterpreterPassesTCK(t *testing.T) {
	known, count := readKnownFailures(t, "testdata/tck_interpreter_failures.txt"), 0
	for _, s := range readScenarios(t, dataset.Require(t, "cypher/tck")) {
		g := &Graph{FirstUID: 1}
		if s.writes || len(s.wantCodes) > 0 {
			continue
		}
		err := s.build(g)
		if isWrite(err) || len(firstOfEach(g.Relationships, func(r value.Value) []value.Value { return []value.Value{r} })) < len(g.Relationships) {
			continue
		}
		must(t, err)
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
