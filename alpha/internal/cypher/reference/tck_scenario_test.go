package reference

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	gherkin "github.com/cucumber/gherkin/go/v42"
	messages "github.com/cucumber/messages/go/v34"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
)

// scenario is a scenario of the TCK, or one example of an outline.
type scenario struct {
	// name is the feature, the number of the scenario, and that of the example: Match1[7]#2.
	name       string
	setup      []string // the statements that create the graph
	procedures []tableProcedure
	parameters value.Value
	query      string
	writes     bool
	outcome
	// effects contains the numbers of added and removed nodes, relationships, labels and properties, by names such as +nodes.
	effects map[string]int

	// control is a query that follows, or "".
	control     string
	wantControl outcome
}

// outcome is the result or the error that a query must have.
type outcome struct {
	want       Result
	comparison comparison
	// wantCodes contains the codes of which the error must have one. It is empty if the query must succeed.
	wantCodes []status.Code
}

// tableProcedure is a procedure that returns the rows of a table which begin with its arguments.
type tableProcedure struct {
	name            string
	inputs, outputs []column
	rows            [][]value.Value
}

type column struct {
	name  string
	kinds value.Kinds
}

func (p tableProcedure) call(args []value.Value) (rows [][]value.Value) {
	for _, r := range p.rows {
		if slices.EqualFunc(r[:len(args)], args, value.Equivalent) {
			rows = append(rows, r[len(args):])
		}
	}
	return rows
}

// readScenarios reads all features below the directory of the TCK.
func readScenarios(t *testing.T, dir string) (all []*scenario) {
	t.Helper()
	ids := &messages.Incrementing{}
	must(t, filepath.WalkDir(filepath.Join(dir, "features"), func(path string, _ fs.DirEntry, err error) error {
		feature, isFeature := strings.CutSuffix(filepath.Base(path), ".feature")
		if err != nil || !isFeature {
			return err
		}
		text, err := os.ReadFile(path)
		must(t, err)
		document, err := gherkin.ParseGherkinDocument(strings.NewReader(string(text)), ids.NewId)
		must(t, err)
		examples := map[string]int{}
		for _, pickle := range gherkin.Pickles(*document, path, ids.NewId) {
			number, _, _ := strings.Cut(pickle.Name, " ")
			s := &scenario{name: feature + number}
			examples[number]++
			if len(pickle.AstNodeIds) > 1 {
				s.name += fmt.Sprint("#", examples[number])
			}
			for _, step := range pickle.Steps {
				s.readStep(t, dir, step)
			}
			all = append(all, s)
		}
		return nil
	}))
	return all
}

var (
	writingClause  = regexp.MustCompile(`(?m)(^|\s)(CREATE|MERGE|SET|DELETE|REMOVE)\s`)
	namedGraphStep = regexp.MustCompile(`^the (\S+) graph$`)
	errorStep      = regexp.MustCompile(`^a (\w+) should be raised at (.*):`)
	procedureStep  = regexp.MustCompile(`^there exists a procedure (\S+)\((.*)\) :: \((.*)\)`)
	signatureItem  = regexp.MustCompile(`(\w+) :: (\w+)`)
)

func (s *scenario) readStep(t *testing.T, dir string, step *messages.PickleStep) {
	t.Helper()
	switch text := step.Text; {
	case text == "an empty graph", text == "any graph", text == "no side effects", text == "the result should be empty":
	case namedGraphStep.MatchString(text):
		name := namedGraphStep.FindStringSubmatch(text)[1]
		script, err := os.ReadFile(filepath.Join(dir, "graphs", name, name+".cypher"))
		must(t, err)
		s.setup = append(s.setup, string(script))
	case text == "having executed:":
		s.setup = append(s.setup, step.Argument.DocString.Content)
	case text == "parameters are:":
		var names []string
		var values []value.Value
		for _, r := range step.Argument.DataTable.Rows {
			names, values = append(names, r.Cells[0].Value), append(values, readCells(t, r.Cells[1:])...)
		}
		s.parameters = value.OfMap(names, values)
	case procedureStep.MatchString(text):
		m := procedureStep.FindStringSubmatch(text)
		s.procedures = append(s.procedures, tableProcedure{m[1], readColumns(m[2]), readColumns(m[3]), readTable(t, step).Rows})
	case text == "executing query:":
		s.query = step.Argument.DocString.Content
		s.writes = writingClause.MatchString(s.query)
	case text == "executing control query:":
		s.control = step.Argument.DocString.Content
	case text == "the side effects should be:":
		s.effects = map[string]int{}
		for _, r := range step.Argument.DataTable.Rows {
			if n := int(readCells(t, r.Cells[1:])[0].Int()); n != 0 {
				s.effects[r.Cells[0].Value] = n
			}
		}
	case strings.HasPrefix(text, "the result should be"):
		e := &s.outcome
		if s.control != "" {
			e = &s.wantControl
		}
		e.want = readTable(t, step)
		e.comparison = comparison{ignoresRowOrder: !strings.Contains(text, "in order"), ignoresListOrder: strings.Contains(text, "for lists")}
	case errorStep.MatchString(text):
		m := errorStep.FindStringSubmatch(text)
		s.wantCodes = []status.Code{status.Code("Neo.ClientError.Statement." + m[1])}
		if m[1] == "ProcedureError" {
			s.wantCodes = []status.Code{status.ProcedureUnknown}
		} else if m[1] == "ConstraintVerificationFailed" {
			s.wantCodes = []status.Code{status.Constraint}
		} else if m[1] == "TypeError" && m[2] != "runtime" {
			s.wantCodes = append(s.wantCodes, status.Syntax)
		}
	default:
		t.Fatalf("%s: unknown step %q", s.name, text)
	}
}

func readColumns(signature string) (columns []column) {
	kinds := map[string]value.Kinds{"STRING": value.Strings, "INTEGER": value.Ints, "FLOAT": value.Floats, "NUMBER": value.Numbers}
	for _, m := range signatureItem.FindAllStringSubmatch(signature, -1) {
		columns = append(columns, column{m[1], kinds[m[2]]})
	}
	return columns
}

func readTable(t *testing.T, step *messages.PickleStep) (r Result) {
	t.Helper()
	rows := step.Argument.DataTable.Rows
	for _, cell := range rows[0].Cells {
		r.Columns = append(r.Columns, cell.Value)
	}
	for _, row := range rows[1:] {
		r.Rows = append(r.Rows, readCells(t, row.Cells))
	}
	return r
}

func readCells(t *testing.T, cells []*messages.PickleTableCell) (values []value.Value) {
	t.Helper()
	for _, cell := range cells {
		v, err := readCell(cell.Value)
		must(t, err)
		values = append(values, v)
	}
	return values
}

// build adds the graph of the scenario to g.
func (s *scenario) build(g *Graph) error {
	for _, text := range s.setup {
		if _, err := g.Run(text, Options{}); err != nil {
			return err
		}
	}
	return nil
}

// judge describes how the outcome of the query differs from the expected one, or returns "".
func (s *outcome) judge(got Result, err error) string {
	switch {
	case err != nil && slices.Contains(s.wantCodes, status.Of(err).Code):
		return ""
	case err != nil:
		return fmt.Sprintf("got %s, want %v: %v", status.Of(err).Code, s.wantCodes, err)
	case len(s.wantCodes) > 0:
		return fmt.Sprintf("got %d rows, want %v", len(got.Rows), s.wantCodes)
	case s.want.Columns == nil:
		got.Columns = nil // the scenario only requires that there are no rows
		if len(got.Rows) > 0 {
			return fmt.Sprintf("got %d rows, want none", len(got.Rows))
		}
	}
	return s.comparison.difference(got.transformed(asInTables), s.want)
}
