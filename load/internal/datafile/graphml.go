package datafile

import (
	"cmp"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// graphMLKey declares an attribute of nodes or edges.
type graphMLKey struct {
	ID      string  `xml:"id,attr"`
	For     string  `xml:"for,attr"`
	Name    string  `xml:"attr.name,attr"`
	Type    string  `xml:"attr.type,attr"`
	List    string  `xml:"attr.list,attr"` // of APOC, which writes lists as JSON
	YFiles  string  `xml:"yfiles.type,attr"`
	Default *string `xml:"default"`
}

// graphMLElement is a node or an edge.
type graphMLElement struct {
	kind       string
	line       int
	attributes map[string]string
	data       []graphMLData
}

type graphMLData struct {
	key  *graphMLKey
	text string
}

// graphMLReader reads GraphML. Each node and each edge is a record.
type graphMLReader struct {
	source
	xml      *textfile.XMLDecoder
	keys     map[[2]string]*graphMLKey // by id and kind of element
	defaults []*graphMLKey
	hasID    bool              // whether nodes have an attribute id
	open     []*graphMLElement // the elements around the current token; a node can contain a graph
	ids      map[uint64]bool   // fingerprints of the ids of the first nodes
	count    int
	emit     func(*record.Record) error
}

// maxGraphMLDepth is the maximum nesting of nodes.
const maxGraphMLDepth = 1000

func (s source) readGraphML(fn func(*record.Record) error) error {
	r := &graphMLReader{source: s, xml: textfile.NewXMLDecoder(s.in), emit: fn, keys: map[[2]string]*graphMLKey{}}
	r.ids = map[uint64]bool{}
	for isGraphML := false; ; {
		t, err := r.xml.Token()
		switch t := t.(type) {
		case xml.StartElement:
			isGraphML = isGraphML || t.Name.Local == "graphml"
			err = r.start(t)
		case xml.EndElement:
			if n := len(r.open); n > 0 && r.open[n-1].kind == t.Name.Local {
				if err := r.end(); err != nil {
					return err
				}
			}
		}
		if errors.Is(err, io.EOF) {
			if isGraphML {
				return nil
			}
			err = errors.New("the file has no element graphml")
		}
		if err != nil {
			line, _ := r.xml.InputPos()
			return r.errorAt(line, err)
		}
	}
}

func (r *graphMLReader) start(t xml.StartElement) error {
	attributes := map[string]string{}
	for _, a := range t.Attr {
		attributes[a.Name.Local] = a.Value
	}
	switch t.Name.Local {
	case "key":
		k := &graphMLKey{}
		err := r.xml.DecodeElement(k, &t)
		r.addKey(k)
		return err
	case "graph":
		if attributes["edgedefault"] == "undirected" {
			r.notes.Add(undirectedNote, r.name)
		}
	case "node", "edge", "hyperedge":
		r.checkID(t.Name.Local, attributes["id"])
		line, _ := r.xml.InputPos()
		if r.open = append(r.open, &graphMLElement{kind: t.Name.Local, line: line, attributes: attributes}); len(r.open) > maxGraphMLDepth {
			return fmt.Errorf("the nodes are nested deeper than the limit of %d", maxGraphMLDepth)
		}
	case "data":
		return r.data(attributes["key"])
	}
	return nil
}

// maxCheckedIDs is the number of the first nodes of a file whose ids are kept to find repetitions, which GraphML forbids.
const maxCheckedIDs = 100_000

// countingID matches the ids that programs give to edges by counting them.
var countingID = regexp.MustCompile(`^(?:n\d+::)*e?\d*$`)

// checkID adds a note if an edge has an id with a meaning, or a node that of an earlier one.
func (r *graphMLReader) checkID(kind, id string) {
	if kind == "edge" && !countingID.MatchString(id) {
		r.notes.About(r.name, "id").Lost("%s: the ids of edges, such as %.60q, are left out, so edges that differ only in them become one; "+
			"write them as data to keep them as facets", r.name, id)
	} else if hash := types.Fingerprint(types.OfString(id)); kind == "node" && r.ids[hash] {
		r.notes.About(r.name, "id").Guess("%s: several nodes have the id %.60q, and merge; to keep them apart, give each its own id", r.name, id)
	} else if kind == "node" && id != "" && len(r.ids) < maxCheckedIDs {
		r.ids[hash] = true
	}
}

const undirectedNote = "%s: an undirected edge is stored once, from its source to its target; follow it back with ~"

func (r *graphMLReader) addKey(k *graphMLKey) {
	for _, kind := range []string{"node", "edge"} {
		if at := [2]string{k.ID, kind}; k.appliesTo(kind) && r.keys[at] == nil {
			r.keys[at] = k
		}
	}
	r.hasID = r.hasID || k.name() == "id" && k.appliesTo("node")
	if k.Default != nil {
		r.defaults = append(r.defaults, k)
	}
}

// data reads an element data. Of the XML within it, as yEd writes it, only the text remains.
func (r *graphMLReader) data(id string) error {
	var text strings.Builder
	hasElements := false
	for depth := 1; depth > 0; {
		t, err := r.xml.Token()
		if err != nil {
			return err
		}
		switch t := t.(type) {
		case xml.StartElement:
			depth, hasElements = depth+1, true
		case xml.EndElement:
			depth--
		case xml.CharData:
			text.Write(t)
		}
	}
	d := graphMLData{&graphMLKey{ID: id}, text.String()}
	if hasElements {
		d.text = strings.Join(strings.Fields(d.text), " ")
		r.notes.Lost("%s: of data that contains XML, such as the shapes of a drawing, only the text is kept", r.name)
	}
	if len(r.open) == 0 {
		r.notes.Lost("%s: the attributes of the graph itself are left out", r.name)
		return nil
	}
	e := r.open[len(r.open)-1]
	d.key = cmp.Or(r.keys[[2]string{id, e.kind}], d.key)
	if d.text != "" || !hasElements {
		e.data = append(e.data, d)
	}
	return nil
}

func (k *graphMLKey) appliesTo(kind string) bool {
	return k.For == kind || k.For == "all" || k.For == ""
}

func (k *graphMLKey) name() string { return record.Predicate(cmp.Or(k.Name, k.YFiles, k.ID)) }

// end emits the innermost open element.
func (r *graphMLReader) end() error {
	e := r.open[len(r.open)-1]
	r.open, r.count = r.open[:len(r.open)-1], r.count+1
	has := map[*graphMLKey]bool{}
	for _, d := range e.data {
		has[d.key] = true
	}
	for _, k := range r.defaults {
		if k.appliesTo(e.kind) && !has[k] {
			e.data = append(e.data, graphMLData{k, *k.Default})
		}
	}
	out := &record.Record{Number: r.count, Line: e.line, IsConverted: true}
	switch {
	case e.kind == "node" && e.attributes["id"] != "":
		out.Err = r.node(e, out)
	case e.kind == "edge" && e.attributes["source"] != "" && e.attributes["target"] != "":
		out.Err = r.edge(e, out)
	case e.kind == "hyperedge":
		out.Err = errors.New("a hyperedge cannot be stored: write it as a node with an edge to each endpoint")
	default:
		out.Err = errors.New("a node needs an id, and an edge a source and a target")
	}
	return r.emit(out)
}

// take removes the first data with one of the names, and returns its text.
func (e *graphMLElement) take(names ...string) string {
	at := slices.IndexFunc(e.data, func(d graphMLData) bool { return slices.Contains(names, d.key.name()) })
	if at < 0 {
		return ""
	}
	text := e.data[at].text
	e.data = slices.Delete(e.data, at, at+1)
	return text
}

// takeLabels removes and returns the types of a node. APOC writes them as :A:B, and TinkerPop as A::B. An export has a JSON array if that
// would be ambiguous.
func (e *graphMLElement) takeLabels() (labels []string) {
	text := e.take("labelV")
	if all := e.attributes["labels"]; all != "" {
		e.take("labels")
		return strings.Split(all, ":")
	}
	switch {
	case strings.HasPrefix(text, ":"):
		return strings.Split(text, ":")
	case strings.HasPrefix(text, `["`) && json.Unmarshal([]byte(text), &labels) == nil:
		return labels
	}
	return strings.Split(text, "::")
}

func (r *graphMLReader) nodeOf(id string) nquad.Node { return record.Keyed(filepath.Clean(r.name), id) }

// node converts a node. APOC writes its types as labels, and TinkerPop as labelV. Without these, the file name is the type.
func (r *graphMLReader) node(e *graphMLElement, out *record.Record) error {
	subject := r.nodeOf(e.attributes["id"])
	var of []string
	for _, label := range e.takeLabels() {
		if label != "" {
			of = append(of, r.notes.TypeName(label))
		}
	}
	if out.HasGuessedType = of == nil; of == nil {
		of = []string{typeOfFile(r.name)}
	}
	out.AddTypes(subject, of)
	id := "id"
	if r.hasID {
		id = "graphml.id"
	}
	out.AddValue(subject, of, id, types.OfString(e.attributes["id"]), "")
	if n := len(r.open); n > 0 && r.open[n-1].kind == "node" {
		out.AddEdge(subject, of, "parent", r.nodeOf(r.open[n-1].attributes["id"]), nil).Origin = nquad.FromObject
	}
	for _, d := range e.data {
		if d.key.List != "" && strings.HasPrefix(d.text, "[") && json.Valid([]byte(d.text)) {
			if err := r.addProperty(out, subject, of, d.key.name(), json.RawMessage(d.text)); err != nil {
				return err
			}
			continue
		}
		if v, ok := d.value(); ok {
			out.AddValue(subject, of, d.key.name(), v, d.text)
		}
	}
	return nil
}

// edge converts an edge. APOC writes its name as label, and TinkerPop as labelE.
func (r *graphMLReader) edge(e *graphMLElement, out *record.Record) error {
	name := e.take("labelE", r.options.EdgeColumn)
	if text := e.attributes["label"]; text != "" {
		name, _ = text, e.take("label")
	}
	var facets []graph.Facet
	for _, d := range e.data {
		if name == "" {
			r.suggestEdgeName(d.key.name())
		}
		if v, ok := d.value(); ok {
			facets = record.AddFacet(facets, record.Name(d.key.name()), record.FacetValue(v, d.text))
		}
	}
	out.AddEdge(r.nodeOf(e.attributes["source"]), nil, record.Predicate(cmp.Or(name, "edge")), r.nodeOf(e.attributes["target"]), facets)
	return nil
}

// value returns the value in the type of its key, or as a string if it has another. ok is false for an empty number or boolean.
func (d graphMLData) value() (v types.Value, ok bool) {
	text := strings.TrimSpace(d.text)
	switch d.key.Type {
	case "boolean":
		if b, _, ok := cell.Bool(text); ok {
			return types.OfBool(b), true
		}
	case "int", "long", "integer":
		if v, ok := cell.Number(text, '.', true); ok {
			return v, true
		}
	case "float", "double":
		if v, err := types.Parse(text, types.Float); err == nil {
			return v, true
		}
	default:
		return types.OfString(d.text), true
	}
	return types.OfString(d.text), text != "" && !strings.EqualFold(text, "nan")
}
