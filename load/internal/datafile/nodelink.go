package datafile

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"dragg/graph"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// nodeLinkReader reads the JSON of D3 and NetworkX: an object with the arrays nodes, and links or edges. Each element is a record.
type nodeLinkReader struct {
	source
	links  string         // key of the array with the edges
	keys   []string       // of each node: its id, or its position if it has none
	byEnd  map[string]int // positions of the nodes by the text with which edges refer to them; nil if they use the positions
	absent map[string]bool
}

func (s source) readNodeLink(fn func(*record.Record) error) error {
	r := &nodeLinkReader{source: s, links: cmp.Or(s.outline.linksKey(), "links"), absent: map[string]bool{}}
	if err := r.findEnds(); err != nil {
		return err
	}
	number, nodes := 0, 0
	return r.each(s, func(key string, line int, text string) error {
		number++
		out := &record.Record{Number: number, Line: line, Text: text, IsConverted: true}
		t, err := parseJSON(text)
		switch {
		case err != nil:
			out.Err = err
		case !utf8.ValidString(text):
			out.Err = errors.New("the JSON is not valid UTF-8")
		case t.kind(0) != '{':
			out.Err = fmt.Errorf("an element of %s is no object", key)
		case key == "nodes" && nodes < len(r.keys):
			out.Err = r.node(t, r.keys[nodes], out)
		default:
			out.Err = r.edge(t, out)
		}
		if key == "nodes" {
			nodes++
		}
		return fn(out)
	})
}

// each calls fn with the text of each node and edge.
func (r *nodeLinkReader) each(s source, fn func(key string, line int, text string) error) error {
	p := s.newSplitter(nil)
	err := p.eachMember(func(key string) error {
		if key = unquote(key); key == "nodes" || key == r.links {
			return p.eachElement(func() error {
				line := p.line
				if err := p.readValue(true); err != nil {
					return err
				}
				return fn(key, line, strings.TrimSpace(string(p.value)))
			})
		}
		head, _ := p.text.Peek(len("false")) // skipValue reports an error
		switch start := string(head); {
		case key == "directed" && start == "false":
			s.notes.Add(undirectedNote, s.name)
		case key != "directed" && key != "multigraph" && !strings.HasPrefix(start, "{}"):
			s.notes.About(s.name, key).Lost("%s: %s describes the graph itself, and is left out", s.name, key)
		}
		return p.skipValue()
	})
	if _, end := p.skipSpace(); err == nil && end == nil {
		return p.errorAt(p.line, errors.New("text follows the graph: write each graph to a file of its own"))
	}
	return err
}

// findEnds finds out whether the edges refer to the ids, the names or the positions of the nodes.
func (r *nodeLinkReader) findEnds() error {
	ids, names, ends := map[string]int{}, map[string]int{}, map[string]bool{}
	sharedNames := map[string]bool{}
	err := r.readAgain(func(s source) error {
		return r.each(s, func(key string, _ int, text string) error {
			t, err := parseJSON(text)
			if err != nil {
				t, _ = parseJSON("{}") // the record gets the error
			}
			if key != "nodes" {
				from, to := endsOf(t)
				ends[idOf(t, from)], ends[idOf(t, to)] = true, true
				return r.options.reserve(elementBytes)
			}
			id, name := idOf(t, t.member(0, "id")), idOf(t, t.member(0, "name"))
			r.checkID(id, ids)
			if at, ok := names[name]; ok && r.keys[at] != id {
				sharedNames[name] = true
			}
			ids[id], names[name] = len(r.keys), len(r.keys)
			r.keys = append(r.keys, cmp.Or(id, "#"+strconv.Itoa(len(r.keys))))
			return r.options.reserve(elementBytes)
		})
	})
	areIDs, areNames, arePositions := true, true, true
	delete(ends, "")
	for end := range ends {
		_, isID := ids[end]
		_, isName := names[end]
		at, notNumber := strconv.Atoi(end)
		areIDs, areNames, arePositions = areIDs && isID, areNames && isName, arePositions && notNumber == nil && at >= 0 && at < len(r.keys)
	}
	switch r.byEnd = ids; {
	case areIDs:
	case areNames:
		r.byEnd = names
		for _, name := range slices.Sorted(maps.Keys(sharedNames)) {
			if ends[name] {
				r.notes.About(r.name, rawID(name)).Guess("%s: several nodes have the name %s, and the edges connect only the last one; "+
					"give each node an id that the edges use instead", r.name, rawID(name))
			}
		}
	case arePositions:
		r.byEnd = nil
		r.notes.Guess("%s: the ends of the edges are read as positions in nodes, from 0; give each node an id that the edges use instead", r.name)
	}
	return err
}

// checkID adds a note if the id of a node cannot be told from one of the earlier ids.
func (r *nodeLinkReader) checkID(id string, earlier map[string]int) {
	if id == "" {
		return
	}
	if _, ok := earlier[id]; ok {
		r.notes.About(r.name, rawID(id)).Guess("%s: several nodes have the id %s, and merge; to keep them apart, give each its own id",
			r.name, rawID(id))
	}
	twin, isText := strings.CutPrefix(id, `"`)
	if !isText {
		twin = `"` + id
	}
	if _, ok := earlier[twin]; ok && twin != "" && !strings.HasPrefix(id, `""`) {
		r.notes.About(r.name, rawID(id)).Lost("%s: the ids %s and %s name different nodes, but are stored as the same text",
			r.name, rawID(twin), rawID(id))
	}
}

// rawID returns the JSON for a result of idOf.
func rawID(id string) string {
	if text, ok := strings.CutPrefix(id, `"`); ok {
		return quote(text)
	}
	return id
}

// elementBytes is the approximate memory that findEnds needs for a node or an edge.
const elementBytes = 80

func endsOf(t *jsonTree) (from, to int) {
	if from = t.member(0, "source"); from >= 0 {
		return from, t.member(0, "target")
	}
	return t.member(0, "from"), t.member(0, "to")
}

// idOf returns a value as an id, in which 1 and "1" differ. D3 replaces the ends of edges by the objects of their nodes.
func idOf(t *jsonTree, i int) string {
	switch t.kind(i) {
	case 0, 'n':
		return ""
	case '"':
		return `"` + unquote(t.raw(i))
	case '{':
		return cmp.Or(idOf(t, t.member(i, "id")), idOf(t, t.member(i, "index")))
	}
	return strings.Clone(compact(json.RawMessage(t.raw(i))))
}

func (r *nodeLinkReader) nodeOf(key string) nquad.Node {
	return record.Keyed(filepath.Clean(r.name), key)
}

func (r *nodeLinkReader) node(t *jsonTree, key string, out *record.Record) error {
	subject, of := r.nodeOf(key), []string{typeOfFile(r.name)}
	out.HasGuessedType = true
	out.AddTypes(subject, of)
	for i := range t.children(0) {
		if ok, err := r.hasValue(t, i); err != nil {
			return err
		} else if !ok {
			continue
		}
		if err := r.addProperty(out, subject, of, record.Predicate(t.key(i)), json.RawMessage(t.raw(i))); err != nil {
			return fmt.Errorf("%s: %w", t.key(i), err)
		}
	}
	return nil
}

// hasValue reports whether a member has a value that can be stored.
func (r *nodeLinkReader) hasValue(t *jsonTree, i int) (bool, error) {
	if isNoNumber(t.raw(i)) {
		r.notes.About(r.name, t.key(i)).Lost("%s: NaN and Infinity are no JSON, and are left out of %s", r.name, t.key(i))
		return false, nil
	}
	if !json.Valid([]byte(t.raw(i))) {
		return false, fmt.Errorf("the value of %s is invalid JSON", t.key(i))
	}
	return t.kind(i) != 'n', nil
}

func (r *nodeLinkReader) edge(t *jsonTree, out *record.Record) error {
	from, to := endsOf(t)
	if idOf(t, from) == "" || idOf(t, to) == "" {
		return errors.New("an edge needs a source and a target")
	}
	name := "edge"
	var facets []graph.Facet
	for i := range t.children(0) {
		ok, err := r.hasValue(t, i)
		switch key := t.key(i); {
		case err != nil:
			return err
		case !ok || i == from || i == to:
		case key == r.options.EdgeColumn && key != "":
			name = record.Predicate(unquote(t.raw(i)))
		default:
			r.suggestEdgeName(key)
			facets = record.AddFacet(facets, record.Name(key), record.FacetValue(neo4jValue(json.RawMessage(t.raw(i)))))
		}
	}
	subject, object := r.end(idOf(t, from), out), r.end(idOf(t, to), out)
	out.AddEdge(subject, []string{typeOfFile(r.name)}, name, object, facets)
	return nil
}

// end returns the graph node at one end of an edge. If the file lacks it, the record also stores its id.
func (r *nodeLinkReader) end(id string, out *record.Record) nquad.Node {
	at, ok := r.byEnd[id]
	if r.byEnd == nil {
		at, _ = strconv.Atoi(id) // findEnds has checked it
	} else if !ok {
		if !r.absent[id] {
			raw := rawID(id)
			r.absent[id] = true
			r.notes.About(r.name, raw).Add("%s: no node has the id %s, so a node without other values stands in", r.name, raw)
			v, written := neo4jValue(json.RawMessage(raw))
			out.AddValue(r.nodeOf(id), nil, "id", v, written)
		}
		return r.nodeOf(id)
	}
	return r.nodeOf(r.keys[at])
}
