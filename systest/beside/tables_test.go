//go:build systest

package beside

import (
	"bufio"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/systest/bench"
	"dragg/systest/ldbc"
)

// table is a kind of node or edge of the social graph, as the other systems load it: a CSV file without a header and without quotes.
// The first column of a node is its key. An edge has the keys of its ends before its columns.
type table struct {
	name     string
	from, to string // tables of the ends; empty for nodes
	columns  []column
}

// column is a property. Its kind is string, long, double or date.
type column struct{ name, kind string }

// tables returns the nodes, and then the edges.
func tables() []table {
	return []table{
		{name: "City", columns: []column{{"title", "string"}}},
		{name: "Person", columns: []column{
			{"handle", "string"},
			{"first", "string"},
			{"last", "string"},
			{"name", "string"},
			{"age", "long"},
			{"karma", "long"},
			{"born", "date"},
		}},
		{name: "Message", columns: []column{{"id", "string"}, {"text", "string"}, {"posted", "date"}, {"score", "long"}}},
		{name: "KNOWS", from: "Person", to: "Person", columns: []column{{"weight", "double"}, {"since", "long"}}},
		{name: "LIVES_IN", from: "Person", to: "City"},
		{name: "AUTHOR", from: "Message", to: "Person"},
	}
}

// source creates the input files of the loaders when they are first needed.
type source struct {
	dir string
	// network replaces the social graph, unless it is nil.
	network *ldbc.Network
}

// nquads returns the path of the graph as N-Quads.
func (s source) nquads(b *testing.B) string {
	b.Helper()
	path := filepath.Join(s.dir, "social.rdf")
	if !exists(path) {
		f, err := os.Create(path)
		must(b, err)
		if s.network != nil {
			must(b, s.network.WriteNQuads(f))
		} else {
			must(b, bench.Social{People: *people, Typed: true}.Write(f))
		}
		must(b, f.Close())
	}
	return path
}

// csv returns the path of a table.
func (s source) csv(b *testing.B, t table) string {
	b.Helper()
	path := filepath.Join(s.dir, t.name+".csv")
	if !exists(path) {
		s.writeTables(b)
	}
	return path
}

// writeTables converts the N-Quads. It relies on their order: the values of a node follow one another, in the order of the columns.
func (s source) writeTables(b *testing.B) {
	b.Helper()
	files := map[string]*bufio.Writer{}
	for _, t := range tables() {
		f, err := os.Create(filepath.Join(s.dir, t.name+".csv"))
		must(b, err)
		files[t.name] = bufio.NewWriter(f)
		defer func() { must(b, files[t.name].Flush()); must(b, f.Close()) }()
	}
	add := func(table string, cells ...string) { _, _ = files[table].WriteString(strings.Join(cells, ",") + "\n") } // Flush reports errors
	person := func(blank string) string { return "user" + blank[len("_:p"):] }
	var row []string
	titles, friends := map[string]string{}, map[string]bool{}
	eachLine(b, s.nquads(b), func(line string) {
		f := strings.SplitN(strings.TrimSuffix(line, " ."), " ", 3)
		subject, value := f[0], strings.Trim(f[2], `" `)
		switch f[1] {
		case "<dgraph.type>":
		case "<title>":
			titles[subject] = value
			add("City", value)
		case "<handle>":
			row = append(row[:0], value)
			clear(friends)
		case "<born>":
			add("Person", append(row, value)...)
		case "<text>":
			row = append(row[:0], subject[len("_:"):], strings.Trim(f[2], `"`))
		case "<score>":
			add("Message", append(row, value)...)
		case "<city>":
			add("LIVES_IN", person(subject), titles[value])
		case "<author>":
			add("AUTHOR", subject[len("_:"):], person(value))
		case "<knows>":
			to, facets, _ := strings.Cut(value, " (weight=")
			if weight, since, _ := strings.Cut(strings.TrimSuffix(facets, ")"), ", since="); !friends[to] { // Dragg has each edge once
				friends[to] = true
				add("KNOWS", person(subject), person(to), weight, since)
			}
		default:
			row = append(row, value)
		}
	})
}

func eachLine(b *testing.B, path string, visit func(line string)) {
	b.Helper()
	f, err := os.Open(path)
	must(b, err)
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		visit(lines.Text())
	}
	must(b, lines.Err())
	must(b, f.Close())
}
