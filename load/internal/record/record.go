// Package record defines what the readers of all formats return: records with statements.
package record

import (
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// Record is a line of RDF, a JSON object, a row of a table, or a similar part of a file.
type Record struct {
	// Number identifies the record in its file. The numbers of a file ascend.
	Number int
	// Line is the line on which the record begins, starting at 1.
	Line int
	// Text is the record as in the file; "" if the reader does not keep it.
	Text       string
	Statements []Statement
	// Err is the reason why the record cannot be loaded.
	Err error
	// Omitted is the reason why the record is left out on purpose; "" for other records.
	Omitted string
	// Namespace is the namespace that an export names; nil if it names none.
	Namespace *graph.Namespace
	// IsConverted reports whether the record comes from another data model. Its edges then get reverse edges, and its types definitions.
	IsConverted bool
	// IsExport reports whether the record is a row of an export of Dragg, whose lists have no order.
	IsExport bool
	// HasGuessedType reports whether the type of the record's graph node is only the name of its file.
	HasGuessedType bool
}

// Statement is a value or an edge.
type Statement struct {
	nquad.Quad
	// Written is the value as in the file, which a predicate for texts receives; "" if it is the text of Value.
	Written string
	// Types are the types of the subject, in a converted record.
	Types []string
}

// Source returns the record as text: as in the file, or as N-Quads.
func (r *Record) Source() string {
	if r.Text != "" {
		return r.Text
	}
	var text []byte
	for i := range r.Statements {
		text = r.Statements[i].Append(text)
	}
	return strings.TrimSuffix(string(text), "\n")
}

// AddTypes adds the statements that give a graph node its types.
func (r *Record) AddTypes(subject nquad.Node, names []string) {
	for _, name := range names {
		r.AddValue(subject, names, schema.TypePredicate, types.OfString(name), "")
	}
}

// AddValue adds a single value of a graph node with the types of.
func (r *Record) AddValue(subject nquad.Node, of []string, predicate string, v types.Value, written string) {
	r.Statements = append(r.Statements, Statement{
		Quad: nquad.Quad{Subject: subject, Predicate: predicate, Value: v, Origin: nquad.FromObject}, Written: written, Types: of,
	})
}

// AddEdge adds one of the edges of a graph node, and returns it.
func (r *Record) AddEdge(subject nquad.Node, of []string, predicate string, object nquad.Node, facets []graph.Facet) *Statement {
	slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	r.Statements = append(r.Statements, Statement{
		Quad: nquad.Quad{Subject: subject, Predicate: predicate, Object: object, Facets: facets, Origin: nquad.FromArray}, Types: of,
	})
	return &r.Statements[len(r.Statements)-1]
}

// MakeList makes the statements from the given index on the elements of a list.
func (r *Record) MakeList(from int) {
	for i := from; i < len(r.Statements); i++ {
		r.Statements[i].Origin = nquad.FromArray
	}
}

// MakeSequence is like MakeList for values whose order and repetitions matter. A list has each value once, so the facet index contains
// the first position of the value, and the facet repeats its other positions.
func (r *Record) MakeSequence(from int) {
	r.MakeList(from)
	kept, places := r.Statements[:from], map[string]int{}
	repeats := map[int][]string{}
	for i, s := range r.Statements[from:] {
		text := s.Value.Text()
		if at, ok := places[text]; ok {
			repeats[at] = append(repeats[at], strconv.Itoa(i))
			continue
		}
		s.Facets = []graph.Facet{{Key: "index", Value: types.OfInt(int64(i))}}
		places[text], kept = len(kept), append(kept, s)
	}
	for at, positions := range repeats {
		kept[at].Facets = append(kept[at].Facets, graph.Facet{Key: "repeats", Value: types.OfString(strings.Join(positions, ","))})
	}
	r.Statements = kept
}

// Keyed returns the graph node that has a key in a table or another group of nodes.
func Keyed(group, key string) nquad.Node {
	return nquad.Node{Kind: nquad.Named, Name: url.PathEscape(group) + "/" + url.PathEscape(key)}
}

// AnonymousPrefix returns the beginning of the names of the blank nodes that have no name in a record. A repeated load creates the same
// names. The hash of the text prevents them from being reused if the file has new content.
func AnonymousPrefix(path string, number int, text string) string {
	hash := uint64(14695981039346656037) // FNV-1a
	for i := range len(text) {
		hash = (hash ^ uint64(text[i])) * 1099511628211
	}
	return path + "#" + strconv.Itoa(number) + "." + strconv.FormatUint(hash, 16) + "."
}

// IsAnonymous reports whether a graph node has no name in its file.
func IsAnonymous(n nquad.Node) bool { return n.Kind == nquad.Blank && strings.Contains(n.Name, "#") }

// UID returns the uid of a graph node that is written as a number.
func UID(n nquad.Node) (uid uint64, ok bool) {
	if n.Kind != nquad.Named || n.Name == "" || n.Name[0] < '0' || n.Name[0] > '9' {
		return 0, false
	}
	uid, err := strconv.ParseUint(n.Name, 0, 64)
	return uid, err == nil
}

// IsIRI reports whether a name begins with a scheme, such as http: or urn:.
func IsIRI(name string) bool {
	scheme, _, ok := strings.Cut(name, ":")
	if !ok || scheme == "" || scheme[0] < 'A' {
		return false
	}
	return !strings.ContainsFunc(scheme, func(c rune) bool {
		return (c|0x20 < 'a' || c|0x20 > 'z') && (c < '0' || c > '9') && c != '+' && c != '-' && c != '.'
	})
}

// Name returns a column, label or property as the name of a predicate, type or facet.
func Name(text string) string { return schema.NameFrom(strings.ReplaceAll(text, "|", "_")) }

// Predicate is like Name, but leaves the invalid characters to the survey, which keeps names such as "a b" and "a_b" apart.
func Predicate(text string) string {
	if name := Name(text); len(name) != len(text) || text[0] == '~' || strings.Contains(text, "|") {
		return name
	}
	return text
}

// MaxFacets is the number of the facets of a statement that servers accept.
const MaxFacets = nquad.MaxFacets

// AddFacet adds a facet. If its key is taken, it gets an underscore.
func AddFacet(facets []graph.Facet, key string, v types.Value) []graph.Facet {
	for len(facets) <= MaxFacets && slices.ContainsFunc(facets, func(f graph.Facet) bool { return f.Key == key }) {
		key += "_"
	}
	return append(facets, graph.Facet{Key: key, Value: v})
}

// FacetValue returns a value if a facet can have it, and otherwise its text in the file.
func FacetValue(v types.Value, written string) types.Value {
	switch t := v.Type(); {
	case t == types.Int, t == types.Bool, t == types.DateTime, t == types.String, t == types.Float && !math.IsInf(v.Float(), 0):
		return v
	}
	return types.OfString(written)
}

// OtherEnds returns the usual names for the end of an edge whose start has the given name in lower case, such as toid for fromid.
func OtherEnds(start string) (ends []string) {
	for _, pair := range [...][2]string{
		{"source", "target"},
		{"source", "destination"},
		{"src", "dst"},
		{"src", "dest"},
		{"from", "to"},
		{"startid", "endid"},
		{"startnode", "endnode"},
		{"origin", "destination"},
		{"origin", "dest"},
		{"parent", "child"},
		{"sender", "receiver"},
		{"sender", "recipient"},
		{"follower", "followee"},
		{"subject", "object"},
		{"head", "tail"},
		{"node1", "node2"},
	} {
		if rest, ok := strings.CutPrefix(start, pair[0]); ok && !strings.Contains(rest, "date") && !strings.Contains(rest, "time") {
			ends = append(ends, pair[1]+rest)
		}
	}
	if strings.HasSuffix(start, "id") {
		ends = append(ends, start+"2")
	}
	return ends
}
