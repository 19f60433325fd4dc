//go:build systest

package beside

import (
	"bufio"
	"context"
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/internal/dataset"
	"dragg/systest/ldbc"
)

const (
	ldbcPeople    = 4000 // gives a million nodes
	parameterSets = 10
	// A system that needs more than slowCall for a query is not compared in it.
	slowCall = 10 * time.Second
)

// BenchmarkLDBC runs LDBC's 21 reference queries on a generated network, checks that the results agree, and prints a table in Markdown.
// Each cell is the mean latency of one client over the same sets of parameters.
func BenchmarkLDBC(b *testing.B) {
	queries, network := dataset.Require(b, "cypher/snb"), ldbc.Generate(ldbcPeople)
	systems := selectSystems(b, []*system{
		{name: "Dragg", open: openDraggWithCypher, maxWarmUp: time.Second},
		{name: "Neo4j", open: openNeo4j, maxWarmUp: 4 * time.Second}, // its code is compiled while it runs
		{name: "FalkorDB", open: openFalkorDB},
	})
	openAll(b, systems, "ldbc", &source{dir: b.TempDir(), network: network})
	sets := make([]parameters, parameterSets)
	for i := range sets {
		sets[i] = network.Parameters(i)
	}
	header := []string{fmt.Sprintf("%d nodes; ms", network.Nodes)}
	logRatios := make([][]float64, len(systems)) // of Dragg's time to that of each system
	for _, s := range systems {
		header = append(header, s.name)
	}
	fmt.Print("\n", tableLine(header), strings.Repeat("|---", len(header)), "|\n")
	for b.Loop() {
		for _, name := range ldbc.QueryNames() {
			if !regexp.MustCompile(*only).MatchString(name) {
				continue
			}
			text, err := ldbc.ReadQuery(queries, name)
			must(b, err)
			cells, results, times := []string{name}, make([]string, len(sets)), make([]time.Duration, len(systems))
			for i, s := range systems {
				var failure string
				if times[i], failure = measureQuery(b, s, text, sets, results); failure != "" {
					cells = append(cells, failure)
					continue
				}
				cells, logRatios[i] = append(cells, milliseconds(times[i])), append(logRatios[i], math.Log(times[0].Seconds()/times[i].Seconds()))
			}
			fmt.Print(tableLine(cells))
		}
	}
	b.ReportMetric(0, "ns/op")
	for i, s := range systems[1:] {
		sum := 0.0
		for _, x := range logRatios[i+1] {
			sum += x
		}
		n := len(logRatios[i+1])
		fmt.Printf("\nDragg takes %.2f times as long as %s, as the geometric mean of %d queries.\n", math.Exp(sum/float64(n)), s.name, n)
	}
}

// measureQuery returns the mean latency of a query, or the reason why it has none. results contains the first result for each set.
func measureQuery(b *testing.B, s *system, text string, sets []parameters, results []string) (mean time.Duration, failure string) {
	pass := func() (sum time.Duration) {
		for i := 0; i < len(sets) && failure == ""; i++ {
			used := parameters{}
			for name, v := range sets[i] {
				if strings.Contains(text, "$"+name) {
					used[name] = v
				}
			}
			ctx, cancel := context.WithTimeout(b.Context(), 3*slowCall)
			rows, elapsed, err := s.execute(ctx, question{}, text, used)
			cancel()
			switch got := canonical(sortLists(rows), false); {
			case err != nil && s.name == "Dragg":
				b.Fatal(err)
			case err != nil:
				b.Logf("%s: %.200s", s.name, err)
				failure = "fails"
			case elapsed > slowCall:
				failure = "too slow"
			case s.name == "Dragg":
				results[i] = got
			case s.name == "Neo4j" && got != results[i]:
				b.Errorf("Neo4j returns\n%.1000s\nbut Dragg\n%.1000s\nfor %v and %.40s", got, results[i], used, text)
				failure = "differs"
			case len(rows) != strings.Count(results[i], "\n")+min(1, len(results[i])): // FalkorDB's client returns lists as text
				failure = "differs"
			}
			sum += elapsed
		}
		return sum
	}
	for began, isFirst := time.Now(), true; failure == "" && (isFirst || time.Since(began) < s.maxWarmUp); isFirst = false {
		if sum := pass(); sum > slowCall {
			return sum / time.Duration(len(sets)), failure // the first calls do not matter in so long a time
		}
	}
	var sum time.Duration
	passes := 0
	for ; failure == "" && sum < 2**turn; passes++ {
		sum += pass()
	}
	return sum / time.Duration(max(1, passes)*len(sets)), failure
}

// sortLists sorts the lists in some rows, because collect does not specify their order.
func sortLists(rows [][]any) [][]any {
	for _, row := range rows {
		for _, cell := range row {
			if list, ok := cell.([]any); ok {
				slices.SortFunc(list, func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
			}
		}
	}
	return rows
}

// ldbcIndexes returns the label and the property of each index in LDBC's implementation for Neo4j.
func ldbcIndexes() (indexes [][2]string) {
	for _, label := range []string{"City", "Comment", "Country", "Forum", "Message", "Person", "Post", "Tag"} {
		indexes = append(indexes, [2]string{label, "id"})
	}
	return append(indexes, [][2]string{
		{"Country", "name"}, {"Message", "creationDate"}, {"Person", "firstName"}, {"Post", "creationDate"}, {"Tag", "name"}, {"TagClass", "name"},
	}...)
}

// networkFiles writes a CSV file for each table of the network, and returns the arguments of neo4j-admin for them.
func (s source) networkFiles(b *testing.B) (args []string) {
	b.Helper()
	args = []string{"--id-type=integer"}
	for _, t := range s.network.Tables {
		f, err := os.Create(filepath.Join(s.dir, t.Name()+".csv"))
		must(b, err)
		out, flag, header := bufio.NewWriter(f), "--nodes="+strings.Join(t.Labels, ":"), ":ID"
		if t.Labels == nil {
			flag, header = "--relationships="+t.Type, ":START_ID,:END_ID"
		}
		for _, c := range t.Columns {
			header += "," + c + map[bool]string{true: ":long"}[ldbc.IsNumber(c)]
		}
		fmt.Fprintln(out, header)
		for _, r := range t.Rows {
			fmt.Fprint(out, r.From)
			if t.Labels == nil {
				fmt.Fprint(out, ",", r.To)
			}
			for _, v := range r.Values {
				fmt.Fprint(out, ",")
				if v != nil {
					fmt.Fprint(out, v)
				}
			}
			fmt.Fprintln(out)
		}
		must(b, out.Flush())
		must(b, f.Close())
		args = append(args, flag+"="+f.Name())
	}
	return args
}

// loadNetwork is like load, for a network.
func (f *falkorDB) loadNetwork(b *testing.B, n *ldbc.Network) {
	b.Helper()
	ids, next, command := make([]uint64, n.Nodes), uint64(0), []any{"social", "BEGIN"}
	for _, isNodes := range []bool{true, false} {
		for _, t := range n.Tables {
			if isNodes != (t.Labels != nil) {
				continue
			}
			blob := binary.LittleEndian.AppendUint32([]byte(strings.Join(t.Labels, ":")+t.Type+"\x00"), uint32(len(t.Columns)))
			for _, c := range t.Columns {
				blob = append(blob, c+"\x00"...)
			}
			counts := []any{0, len(t.Rows), 0, 1} // nodes, edges, blobs of nodes, blobs of edges
			for _, r := range t.Rows {
				if isNodes {
					ids[r.From], next, counts = next, next+1, []any{len(t.Rows), 0, 1, 0}
				} else {
					blob = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(blob, ids[r.From]), ids[r.To])
				}
				for i, v := range r.Values {
					if v == nil {
						blob = append(blob, 0)
					} else {
						blob = appendProperty(b, blob, map[bool]string{true: "long", false: "string"}[ldbc.IsNumber(t.Columns[i])], fmt.Sprint(v))
					}
				}
			}
			_, err := f.conn.Do("GRAPH.BULK", append(append(command, counts...), blob)...)
			must(b, err)
			command = []any{"social"}
		}
	}
}
