//go:build systest

package beside

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

var (
	people = flag.Int("people", 5000, "number of people in the social graph")
	keep   = flag.String("keep", "", "directory that keeps the loaded databases for the next run")
	turn   = flag.Duration("turn", 200*time.Millisecond, "time for which a system repeats a question before the next system continues")
	only   = flag.String("only", "", "regular expression that selects questions")
	others = flag.String("others", "", "regular expression that selects the systems besides Dragg")
)

const (
	memoryMiB = 2048 // of each system
	turns     = 4    // of each system for each question
)

// database is a running system with the social graph.
type database interface {
	// execute returns the rows of one of the texts of q, and the time until the client had decoded them.
	execute(ctx context.Context, q question, text string, p parameters) ([][]any, time.Duration, error)
	processorTime(b *testing.B) time.Duration
	residentBytes(b *testing.B) int64
}

// system is one column of the table.
type system struct {
	database
	name string
	// open starts the system in a directory. If from is set, the directory does not exist, and open loads the graph.
	open func(b *testing.B, dir string, from *source) database
	// warmCalls is the number of calls of each question before the measurement, unless they need more than the processor time maxWarmUp.
	warmCalls int
	maxWarmUp time.Duration
}

// BenchmarkBeside asks all systems the same questions with one client, checks that their results agree, and prints a table in Markdown.
// The systems take turns, so that other load on the machine affects all of them equally.
func BenchmarkBeside(b *testing.B) {
	withDQL := &system{name: "Dragg", open: openDragg, warmCalls: starts, maxWarmUp: 3 * time.Second}
	systems := selectSystems(b, []*system{
		withDQL,
		{name: "Neo4j", open: openNeo4j, warmCalls: 20_000, maxWarmUp: 9 * time.Second}, // its code is compiled while it runs
		{name: "FalkorDB", open: openFalkorDB, warmCalls: starts, maxWarmUp: time.Second},
		{name: "Ladybug", open: openLadybug, warmCalls: starts, maxWarmUp: time.Second},
	})
	openAll(b, systems, strconv.Itoa(*people), &source{dir: b.TempDir()})
	withCypher := *withDQL
	withCypher.name, withCypher.database = draggWithCypher, withDQL.database.(*dragg).overBolt(b)
	systems = slices.Insert(systems, 1, &withCypher)
	selected, err := regexp.Compile(*only)
	must(b, err)
	var table [][]*cell
	for _, q := range slices.Concat(traversals(), scans(), []question{smallWrite()}) {
		if selected.MatchString(q.name) {
			table = append(table, warmUp(b, systems, q))
		}
	}
	for b.Loop() {
		for _, row := range table {
			for range turns {
				for _, c := range row {
					c.measure(b, *turn)
				}
			}
		}
	}
	b.ReportMetric(0, "ns/op")
	checkWrites(b, systems)
	fmt.Print(markdown(b, systems, table))
}

// draggWithCypher is the column for Dragg over Bolt. It has only the questions that read.
const draggWithCypher = "Dragg, Cypher"

// selectSystems returns the first system, and the others that the flag selects.
func selectSystems(b *testing.B, systems []*system) []*system {
	b.Helper()
	selected, err := regexp.Compile(*others)
	must(b, err)
	return slices.DeleteFunc(systems, func(s *system) bool { return s.name != "Dragg" && !selected.MatchString(s.name) })
}

// openAll starts the systems, and loads those that are not kept from an earlier run.
func openAll(b *testing.B, systems []*system, name string, files *source) {
	b.Helper()
	root := filepath.Join(cmp.Or(*keep, b.TempDir()), name)
	for _, s := range systems {
		dir, began := filepath.Join(root, strings.ToLower(s.name)), time.Now()
		if exists(dir + ".loaded") {
			s.database = s.open(b, dir, nil)
		} else {
			must(b, os.RemoveAll(dir))
			s.database = s.open(b, dir, files)
			writeFile(b, dir+".loaded")
		}
		fmt.Printf("%s is ready after %.0f s\n", s.name, time.Since(began).Seconds())
	}
	must(b, os.RemoveAll(files.dir))
}

// cell measures one text of a question on one system.
type cell struct {
	system   *system
	question question
	text     string
	results  map[string]string // first result of any system by its parameters; shared by the cells of a question
	calls    int               // including those of the warm-up
	times    []time.Duration
	used     time.Duration // processor time
}

// warmUp returns the row of a question, in which each system has its fastest text.
func warmUp(b *testing.B, systems []*system, q question) (row []*cell) {
	b.Helper()
	results := map[string]string{}
	for _, s := range systems {
		if s.name == draggWithCypher && q.mutation != "" {
			continue
		}
		var candidates []*cell
		for _, text := range q.texts(s.name) {
			c := &cell{system: s, question: q, text: text, results: results}
			c.measure(b, 0) // makes the plan and reads the data
			c.times, c.used = nil, 0
			c.measure(b, *turn)
			candidates = append(candidates, c)
		}
		best := slices.MinFunc(candidates, func(x, y *cell) int { return cmp.Compare(x.median(), y.median()) })
		for !best.isWarm() {
			best.measure(b, *turn)
		}
		if testing.Verbose() {
			for _, c := range candidates {
				fmt.Printf("%s, %v: %s\n", s.name, c.median(), c.text)
			}
		}
		best.times, best.used = nil, 0
		row = append(row, best)
	}
	return row
}

// isWarm reports whether the warm-up is complete. Each call of a scan repeats its code very often, so a few of them suffice.
func (c *cell) isWarm() bool {
	const scanCalls = 5
	return c.calls >= c.system.warmCalls || c.used >= c.system.maxWarmUp || c.question.parameters == nil && c.calls >= scanCalls
}

// measure repeats the question for a time, and at least once. Every system uses the same sequence of parameters.
func (c *cell) measure(b *testing.B, duration time.Duration) {
	b.Helper()
	q, before := c.question, c.system.processorTime(b)
	for began, isFirst := time.Now(), true; isFirst || time.Since(began) < duration; isFirst = false {
		p := parameters{}
		if q.parameters != nil {
			p = q.parameters(c.calls)
		}
		rows, elapsed, err := c.system.execute(b.Context(), q, c.text, p)
		if err != nil {
			b.Fatalf("%s: %s: %v", c.system.name, c.text, err)
		}
		c.calls, c.times = c.calls+1, append(c.times, elapsed)
		key, got := fmt.Sprint(p), canonical(rows, q.isOrdered)
		if want, ok := c.results[key]; !ok {
			c.results[key] = got
		} else if got != want {
			b.Fatalf("%s: %s with %s returns\n%.1000s\nbut an earlier result was\n%.1000s", c.system.name, c.text, key, got, want)
		}
	}
	c.used += c.system.processorTime(b) - before
}

func (c *cell) median() time.Duration { return slices.Sorted(slices.Values(c.times))[len(c.times)/2] }

// canonical returns rows as a text that does not depend on the types of a client. Fractions are rounded to nine digits.
func canonical(rows [][]any, isOrdered bool) string {
	var lines []string
	for _, row := range rows {
		var cells []string
		for _, value := range row {
			text := fmt.Sprint(value)
			if bytes, ok := value.([]byte); ok {
				text = string(bytes)
			}
			if x, err := strconv.ParseFloat(text, 64); err == nil && x == math.Trunc(x) {
				text = strconv.FormatInt(int64(x), 10)
			} else if err == nil {
				text = strconv.FormatFloat(x, 'g', 9, 64)
			}
			cells = append(cells, text)
		}
		lines = append(lines, strings.Join(cells, ","))
	}
	if !isOrdered {
		slices.Sort(lines)
	}
	return strings.Join(lines, "\n")
}

// checkWrites checks that the write, which has no result to compare, has its effect in each system.
func checkWrites(b *testing.B, systems []*system) {
	b.Helper()
	write, read := smallWrite(), writtenValue()
	for _, s := range systems {
		if s.name == draggWithCypher {
			continue
		}
		p := write.parameters(0)
		_, _, err := s.execute(b.Context(), write, write.texts(s.name)[0], p)
		must(b, err)
		rows, _, err := s.execute(b.Context(), read, read.texts(s.name)[0], onePerson(0))
		must(b, err)
		if got := canonical(rows, true); got != fmt.Sprint(p["n"]) {
			b.Fatalf("%s returns %q after a write of %v", s.name, got, p)
		}
	}
}

// markdown returns the table. Each cell has the median latency, which is bold if it is the lowest, and the mean processor time.
func markdown(b *testing.B, systems []*system, table [][]*cell) string {
	b.Helper()
	header, memory := []string{fmt.Sprintf("%d people; ms", *people)}, []string{"resident memory at the end"}
	for _, s := range systems {
		header, memory = append(header, s.name), append(memory, fmt.Sprintf("%d MiB", s.residentBytes(b)>>20))
	}
	lines := []string{"\n", tableLine(header), strings.Repeat("|---", len(header)) + "|\n"}
	for _, row := range table {
		cells := []string{row[0].question.name}
		for _, c := range row {
			latency := milliseconds(c.median())
			if !slices.ContainsFunc(row, func(other *cell) bool { return other.median() < c.median() }) {
				latency = "**" + latency + "**"
			}
			cells = append(cells, latency+" ("+milliseconds(c.used/time.Duration(len(c.times)))+")")
		}
		if len(row) < len(systems) {
			cells = slices.Insert(cells, 2, "")
		}
		lines = append(lines, tableLine(cells))
	}
	return strings.Join(append(lines, tableLine(memory), "\n"), "")
}

func tableLine(cells []string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

// milliseconds returns a duration with at least two significant digits.
func milliseconds(d time.Duration) string {
	ms := max(d.Seconds()*1000, 0.001)
	return strconv.FormatFloat(ms, 'f', max(0, 1-int(math.Floor(math.Log10(ms)))), 64)
}
