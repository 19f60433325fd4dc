package datafile

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
)

// Format is the format of a file, by its name on the command line.
type Format string

// The formats that can be read.
const (
	RDF      Format = "rdf" // N-Triples and N-Quads, with facets
	Turtle   Format = "turtle"
	JSON     Format = "json"  // objects as in a mutation: in an array, or one after the other
	Neo4j    Format = "neo4j" // the JSON of apoc.export.json
	GraphML  Format = "graphml"
	Table    Format = "csv"
	NodeLink Format = "node-link" // the JSON of D3 and NetworkX
	JSONLD   Format = "json-ld"
	RDFXML   Format = "rdf-xml"
)

var formats = []Format{RDF, Turtle, JSON, Neo4j, GraphML, Table, NodeLink, JSONLD, RDFXML}

func (f Format) title() string {
	return map[Format]string{
		RDF: "N-Quads", Turtle: "Turtle", JSON: "JSON", Neo4j: "export of Neo4j", GraphML: "GraphML", NodeLink: "node-link JSON",
		JSONLD: "JSON-LD", RDFXML: "RDF/XML",
	}[f]
}

func extension(name string) string {
	return strings.ToLower(filepath.Ext(table.WithoutCompression(name)))
}

// formatOfName returns the format for the extension of a file, or "".
func formatOfName(name string) Format {
	switch extension(name) {
	case ".rdf", ".nq", ".nt", ".nquads", ".ntriples":
		return RDF
	case ".ttl", ".turtle":
		return Turtle
	case ".json", ".jsonl", ".ndjson", ".geojson":
		return JSON
	case ".graphml":
		return GraphML
	case ".jsonld":
		return JSONLD
	case ".owl", ".rdfs":
		return RDFXML
	case ".csv", ".tsv", ".tab", ".psv", ".edges", ".edgelist", ".parquet", ".xlsx", ".xlsm":
		return Table
	}
	return ""
}

// detect returns the format of a file from its name and its first characters.
func (f *File) detect() (_ Format, err error) {
	if f.grid != nil {
		return Table, nil
	}
	encoding := ""
	if t := f.set.Mapping.Of(f.Path); t != nil {
		encoding = t.Encoding
	}
	in, closer, err := f.Open(encoding)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, closer.Close()) }()
	head, err := in.Head()
	if err != nil {
		return "", fmt.Errorf("%s: %w", f.Path, err)
	}
	s := source{name: f.Path, in: in}
	if head = bytes.Clone(head); xmlProlog.Match(head) {
		head = append(s.xmlRoot(), head...)
	}
	format, other := formatOf(f.Path, head)
	if slices.Contains([]Format{JSON, Neo4j, NodeLink, JSONLD}, cmp.Or(f.set.cfg.Format, format)) || format == JSON {
		var hasMore bool
		f.outline, hasMore = s.readOutline()
		if format == JSON {
			format = f.outline.format(hasMore || isJSONLines(f.Path))
		}
	}
	switch forced := f.set.cfg.Format; {
	case forced == Table && formatOfName(f.Path) != Table && (other != "" || format != Table) && f.set.Mapping.Of(f.Path) == nil:
		if other == "" {
			return "", fmt.Errorf("%s: the file is %s, not a table: load it with dragg live", f.Path, format.title())
		}
	case forced != "":
		return forced, nil
	case other == "":
		return format, nil
	}
	return "", fmt.Errorf("%s: the file is %s", f.Path, other)
}

var xmlProlog = regexp.MustCompile(`^\s*<(?:\?xml\s|!--|!DOCTYPE)`)

// xmlRoot returns the name of the first element in the form of a document, or nil. The comments and declarations before it may be long.
func (s source) xmlRoot() []byte {
	d := textfile.NewXMLDecoder(s.in)
	for d.Strict = false; ; {
		t, err := d.RawToken()
		if err != nil {
			return nil
		}
		if root, ok := t.(xml.StartElement); ok {
			space := ""
			if slices.ContainsFunc(root.Attr, func(a xml.Attr) bool { return a.Value == rdfNamespace }) {
				space = rdfNamespace
			}
			return fmt.Appendf(nil, "<?xml ?><%s xmlns=%q>", strings.TrimPrefix(root.Name.Space+":"+root.Name.Local, ":"), space)
		}
	}
}

// Advice returns the format of a file with the next step, or "" if neither its name nor its text shows a format of data.
func Advice(path, text string) string {
	head := []byte(text[:min(len(text), 64<<10)])
	format, other := formatOf(path, head)
	byText, _ := formatOf("", head)
	switch {
	case extension(path) == ".schema":
		return ""
	case other != "":
		return other
	case byText == Table && formatOfName(path) != Table && !tableStart.MatchString(text): // the name alone may be that of a mutation
		return ""
	}
	return cmp.Or(format.title(), "a table") + ": load it with dragg live -f " + path
}

// tableStart matches a header with several plain names. Any text that has no other format can be read as a table.
var tableStart = regexp.MustCompile(`^[\pL\d_" ]+(?:[,;\t|][\pL\d_" ]+)+\r?\n`)

const (
	toTriples = ", which Dragg does not read: convert it to N-Triples or Turtle, for example with riot of Apache Jena"
	toGraphML = ", which Dragg does not read: convert it to GraphML or CSV"
	toTable   = ", which Dragg does not read: convert it to CSV or JSON"
)

// signature is the beginning of the files of a format. other is set instead of format if the format cannot be read.
type signature struct {
	pattern *regexp.Regexp
	format  Format
	other   string
}

// xmlStart matches what comes before the name of the first element.
const xmlStart = `(?s)^(?:<\?.*?\?>\s*|<!--.*?-->\s*|<!DOCTYPE[^\[>]*(?:\[.*?\])?\s*>\s*)*<`

// signatures apply to the text after comments, in this order.
var signatures = []signature{
	{regexp.MustCompile(xmlStart + `(?:\w+:)?graphml[\s>]`), GraphML, ""},
	{regexp.MustCompile(xmlStart + `(?:\w+:)?RDF\s`), RDFXML, ""},
	{regexp.MustCompile(xmlStart + `gexf\s`), "", "GEXF" + toGraphML},
	{regexp.MustCompile(xmlStart + `(?i:html)[\s>]`), "", "HTML, perhaps the page of a failed download: download the data again"},
	{regexp.MustCompile(xmlStart + `\w+:\w+\s[^>]*"` + rdfNamespace), RDFXML, ""},
	{regexp.MustCompile(`^<\?xml\s|^<[\w:]+\s+[\w:]+="|^<\w+>\s*<\w+>[^<]*</`), "", "XML, but neither GraphML nor RDF/XML" + toTable},
	{regexp.MustCompile(`^(?:@prefix|@base|(?i:prefix)\s+[\w.-]*:|(?i:base)\s)\s*\S*\s*<`), Turtle, ""},
	{regexp.MustCompile(`^\[\s*\]\s*[<:a]`), Turtle, ""},
	{regexp.MustCompile(`^(?:\[\s*)?\{\s*"@(?:context|graph|id)"`), JSONLD, ""},
	{
		regexp.MustCompile(`^(?:\[\s*)?\{\s*(?:"id"\s*:\s*"?[^",]*"?\s*,\s*)?"type"\s*:\s*"` +
			`(?:node"\s*,\s*(?:"id"\s*:[^,]*,\s*)?"(?:labels|properties)` +
			`|relationship"\s*,\s*(?:"id"\s*:[^,]*,\s*)?"label)"`), Neo4j, "",
	},
	{
		regexp.MustCompile(`^(?:upsert\s*)?\{\s*(?:set|delete|query)\s*\{|^upsert\s*\{`),
		"", "a mutation: send it with dragg mutate --file, or remove everything but its statements",
	},
	{regexp.MustCompile(`^\{\s*["}]|^\[\s*[\]{]`), JSON, ""},
	{regexp.MustCompile(`^(?:<[^<>\s]*>\s*|_:\S+\s+)<[^<>\s]*>\s*[<"_]`), RDF, ""},
	{regexp.MustCompile(`^(?:strict\s+)?(?:di)?graph\b[^\n\[{,;]*\s*\{`), "", "DOT of Graphviz" + toGraphML},
	{regexp.MustCompile(`^(?:Creator .*\s+)?(?:Version .*\s+)?graph\s*\[`), "", "GML" + toGraphML},
	{regexp.MustCompile(`^(?i)\*(?:vertices|network)\s`), "", "a network of Pajek" + toGraphML},
	{regexp.MustCompile(`^%%MatrixMarket`), "", "Matrix Market: remove the line with the sizes, and the first line, to load an edge list"},
	{
		regexp.MustCompile(`^(?i)(?::begin|(?:create|merge|match)\s*\(|unwind\s+\[|create\s+(?:\w+\s+)?constraint)`),
		"", "Cypher, which Dragg does not read: run it in Neo4j, and export the graph with APOC",
	},
	{
		regexp.MustCompile(`^(?i)(?:--.*\n\s*)*(?:create\s+(?:table|database)\s|insert\s+into\s|set\s+\w+\s*=|pragma\s|drop\s+table\s|/\*!)`),
		"", "SQL, which Dragg does not read: restore it in PostgreSQL for dragg import postgres, or export the tables as CSV",
	},
	{regexp.MustCompile(`^version https://git-lfs`), "", "a pointer of Git LFS: run git lfs pull"},
}

var leadingComments = regexp.MustCompile(`^(?:\s|#.*)*`)

// formatOf returns the format of a file. If it cannot be read, other is the name of its format with the next step.
func formatOf(name string, head []byte) (format Format, other string) {
	byName, ext := formatOfName(name), extension(name)
	if other := map[string]string{
		".trig": "TriG" + toTriples, ".yaml": "YAML" + toTable, ".yml": "YAML" + toTable,
		".toml": "TOML" + toTable, ".md": "Markdown" + toTable, ".schema": "a schema: give it with --schema",
		".graphql": "GraphQL: upload a schema to /admin/schema", ".gql_schema": "a GraphQL schema: load the directory of its export",
	}[ext]; other != "" {
		return "", other
	}
	if bytes.Count(head, []byte{0}) > 8+len(head)/50 {
		return "", "binary data of an unknown format" + toTable
	}
	head = head[len(leadingComments.Find(head)):]
	head = head[:min(len(head), 4<<10)]
	for _, s := range signatures {
		isStrict := s.format == Turtle && (ext == ".nt" || ext == ".nq")
		switch {
		case !s.pattern.Match(head):
		case isStrict:
			return "", "Turtle, although its name is that of N-Triples: rename it to .ttl, or use --input-format turtle"
		case s.format == JSON && byName == JSONLD:
			return JSONLD, ""
		case s.format == RDF && (byName == Turtle || ext == ".n3"):
			return Turtle, ""
		default:
			return s.format, s.other
		}
	}
	if ext == ".parquet" || ext == ".xlsx" && len(head) == 0 {
		return "", "damaged or encrypted, because it does not begin like its format: write or download it again"
	}
	if byName == "" {
		return Table, ""
	}
	return byName, ""
}

// typeOfFile returns the type for the graph nodes of a file that gives them none: its name up to the first dot.
func typeOfFile(path string) string {
	name, _, _ := strings.Cut(filepath.Base(path), ".")
	return record.Name(name)
}
