// Package ldbc provides the social network and the queries of the LDBC Social Network Benchmark, for tests and benchmarks of Cypher.
//
// A network is read from LDBC's test data, or generated with the same kinds of nodes and similar proportions. The queries are LDBC's
// reference implementation, which is not part of this repository; see docs/test-data.md. No result of these is an LDBC benchmark result.
package ldbc

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Network is a graph as tables. Its nodes are numbered from 0 in the order in which they were added.
type Network struct {
	Tables []*Table
	Nodes  int
}

// Table contains the nodes with the same labels, or the relationships of one type.
type Table struct {
	Labels  []string // nil for relationships
	Type    string
	Columns []string
	Rows    []Row
}

// Row is a node with the number From, or a relationship.
type Row struct {
	From, To int
	// Values has an int64, a string, a []string or nil for each column.
	Values []any
}

// Name returns the first label or the type.
func (t *Table) Name() string {
	if t.Labels != nil {
		return t.Labels[0]
	}
	return t.Type
}

// columns contains the properties of the tables by their names. Times are milliseconds since 1970, as the queries expect.
var columns = map[string]string{
	"Person":  "id firstName lastName gender birthday creationDate locationIP browserUsed email speaks",
	"Post":    "id creationDate locationIP browserUsed content length imageFile",
	"Comment": "id creationDate locationIP browserUsed content length",
	"Forum":   "id title creationDate",
	"Tag":     "id name", "TagClass": "id name", "City": "id name", "Country": "id name", "Continent": "id name",
	"Company": "id name", "University": "id name",
	"KNOWS": "creationDate", "LIKES": "creationDate", "HAS_MEMBER": "joinDate", "STUDY_AT": "classYear", "WORK_AT": "workFrom",
}

// IsNumber reports whether a column contains integers.
func IsNumber(column string) bool {
	return slices.Contains([]string{"id", "birthday", "creationDate", "length", "joinDate", "classYear", "workFrom"}, column)
}

// Schema is the schema of a network in Dragg. Its indexes are those of LDBC's implementation for Neo4j.
const Schema = `
id: int @index(int) .
name: string @index(exact) .
firstName: string @index(exact) .
creationDate: int @index(int) .
birthday: int .
length: int .
lastName: string .
gender: string .
locationIP: string .
browserUsed: string .
content: string .
imageFile: string .
title: string .
email: [string] .
speaks: [string] .
KNOWS: [uid] @reverse .
LIKES: [uid] @reverse .
HAS_MEMBER: [uid] @reverse .
HAS_MODERATOR: [uid] @reverse .
HAS_CREATOR: [uid] @reverse .
HAS_TAG: [uid] @reverse .
HAS_TYPE: [uid] @reverse .
HAS_INTEREST: [uid] @reverse .
CONTAINER_OF: [uid] @reverse .
REPLY_OF: [uid] @reverse .
STUDY_AT: [uid] @reverse .
WORK_AT: [uid] @reverse .
IS_LOCATED_IN: [uid] @reverse .
IS_PART_OF: [uid] @reverse .
IS_SUBCLASS_OF: [uid] @reverse .
`

// Table returns the table with a name, which it creates if necessary. A name in upper case is a type of relationships.
func (n *Network) Table(name string) *Table {
	if i := slices.IndexFunc(n.Tables, func(t *Table) bool { return t.Name() == name }); i >= 0 {
		return n.Tables[i]
	}
	t := &Table{Labels: []string{name}, Columns: strings.Fields(columns[name])}
	switch {
	case name == strings.ToUpper(name):
		t.Labels, t.Type = nil, name
	case name == "Post" || name == "Comment":
		t.Labels = append(t.Labels, "Message")
	}
	n.Tables = append(n.Tables, t)
	return t
}

func (n *Network) addNode(label string, values ...any) (number int) {
	t := n.Table(label)
	t.Rows, n.Nodes = append(t.Rows, Row{From: n.Nodes, Values: values}), n.Nodes+1
	return n.Nodes - 1
}

func (n *Network) connect(from int, typ string, to int, values ...any) {
	t := n.Table(typ)
	t.Rows = append(t.Rows, Row{From: from, To: to, Values: values})
}

// WriteNQuads writes the network. The uid of a node is its number plus 1.
func (n *Network) WriteNQuads(w io.Writer) error {
	out := bufio.NewWriter(w)
	for _, t := range n.Tables {
		for _, r := range t.Rows {
			switch {
			case t.Labels != nil:
				writeNode(out, t, r)
			case len(r.Values) > 0:
				fmt.Fprintf(out, "<%#x> <%s> <%#x> (%s=%d) .\n", r.From+1, t.Type, r.To+1, t.Columns[0], r.Values[0])
			default:
				fmt.Fprintf(out, "<%#x> <%s> <%#x> .\n", r.From+1, t.Type, r.To+1)
			}
		}
	}
	return out.Flush()
}

func writeNode(out io.Writer, t *Table, r Row) {
	write := func(predicate string, texts ...string) {
		for _, text := range texts {
			fmt.Fprintf(out, "<%#x> <%s> %q .\n", r.From+1, predicate, text)
		}
	}
	write("dgraph.type", t.Labels...)
	for i, v := range r.Values {
		if list, ok := v.([]string); ok {
			write(t.Columns[i], list...)
		} else if v != nil {
			write(t.Columns[i], fmt.Sprint(v))
		}
	}
}

// QueryNames returns the names of the 21 queries that read: IC1 to IC14, and IS1 to IS7.
func QueryNames() (names []string) {
	for i := 1; i <= 14; i++ {
		names = append(names, fmt.Sprint("IC", i))
	}
	for i := 1; i <= 7; i++ {
		names = append(names, fmt.Sprint("IS", i))
	}
	return names
}

// ReadQuery returns the text of a query from the directory with LDBC's files for Cypher.
func ReadQuery(dir, name string) (string, error) {
	file := strings.NewReplacer("IC", "interactive-complex-", "IS", "interactive-short-").Replace(name) + ".cypher"
	text, err := os.ReadFile(filepath.Join(dir, file))
	return string(text), err
}
