package datafile

import (
	"bytes"
	"errors"
	"regexp"
	"slices"
)

// outline contains the beginning of each member of the first object of a JSON file, by key. Only the keys that show a format are kept,
// and "" stands for the others.
type outline map[string][]byte

var (
	outlineKey = regexp.MustCompile(`^(?:nodes|vertices|adjacency|relationships|links|edges|rels|directed|` +
		`uid|set|delete|query|cond|mutations|@context|@graph|@id)$`)
	// neo4jStart matches an array of elements of Neo4j, or an object with their ids as keys.
	neo4jStart = regexp.MustCompile(`^(?:\[|\{\s*"[^"]*"\s*:)\s*\{\s*(?:"id"\s*:[^,]*,\s*)?"type"\s*:\s*"(?:node|relationship)"`)
	linkStart  = regexp.MustCompile(`(?s)^\[\s*\{.*"(?:source|from)"\s*:`)
	errEnough  = errors.New("the outline is complete")
)

// readOutline returns the outline of a text, as far as it is valid. hasMore reports whether another object follows the first.
func (s source) readOutline() (_ outline, hasMore bool) {
	p, o := s.newSplitter(nil), outline{}
	object := func() error {
		if c, err := p.skipSpace(); err != nil || c != '{' {
			return errEnough
		}
		_ = p.eachMember(func(key string) error { // the records report errors
			if key = unquote(key); !outlineKey.MatchString(key) {
				key = ""
			}
			head, _ := p.text.Peek(4 << 10) // it may be shorter
			o[key] = bytes.Clone(head)
			return p.skipValue()
		})
		return errEnough
	}
	if c, _ := p.skipSpace(); c != '[' {
		_ = object()
		next, _ := p.skipSpace() // the records report errors
		return o, next == '{' || next == ','
	}
	_ = p.eachElement(object)
	if o.format(true) == JSONLD {
		return outline{"@id": nil}, false
	}
	return nil, false
}

func (o outline) has(key string) bool {
	_, ok := o[key]
	return ok
}

// format returns the format that the keys show. A graph is a whole file, so one of several objects is plain JSON.
func (o outline) format(isOneOfSeveral bool) Format {
	switch {
	case o.has("@context") || o.has("@graph") || o.has("@id"):
		return JSONLD
	case o.has("uid"), isOneOfSeveral:
	case !o.has("") && (neo4jStart.Match(o["nodes"]) || neo4jStart.Match(o["rels"])):
		return Neo4j
	case bytes.HasPrefix(o["nodes"], []byte("[")) && o.linksKey() != "":
		return NodeLink
	}
	return JSON
}

// linksKey returns the key of the edges in node-link JSON, or "".
func (o outline) linksKey() string {
	for _, key := range []string{"links", "edges"} {
		if beginsWithLink(o[key]) || o.has("directed") && bytes.HasPrefix(o[key], []byte("[")) {
			return key
		}
	}
	return ""
}

// beginsWithLink reports whether the first element of an array has the ends of an edge.
func beginsWithLink(head []byte) bool {
	if !linkStart.Match(head) {
		return false
	}
	t, err := parseJSON(string(head[1:]))
	if err != nil { // the element is longer than head
		return true
	}
	from, to := endsOf(t)
	return from >= 0 && to >= 0
}

// looksLikeGraph reports whether the keys are those of a graph, in whatever format.
func (o outline) looksLikeGraph() bool {
	hasNodes := o.has("nodes") || o.has("vertices")
	return hasNodes && slices.ContainsFunc([]string{"links", "edges", "rels", "relationships", "adjacency"}, o.has)
}
