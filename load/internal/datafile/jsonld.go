package datafile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/piprate/json-gold/ld"

	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// jsonLDReader reads JSON-LD. Each object at the root, or in the @graph of the root, is a record. The library json-gold expands it.
type jsonLDReader struct {
	source
	tripleWriter
	settings *ld.JsonLdOptions
	context  *ld.Context
	// contextTags and recordTags contain the language tags as the file writes them, by their lower case. recordTags is nil until it is needed.
	contextTags, recordTags map[string]string
}

// plainTerm begins the IRI of a key that the context does not define. JSON-LD would drop such a key.
const plainTerm = "x-dragg-term:"

func (s source) readJSONLD(fn func(*record.Record) error) (err error) {
	r := &jsonLDReader{source: s, tripleWriter: tripleWriter{file: s.name}, settings: ld.NewJsonLdOptions(baseOfFile(s.name))}
	r.settings.DocumentLoader, r.settings.ProcessingMode, r.settings.SafeMode = r, ld.JsonLd_1_1, true
	outer, err := ld.NewContext(nil, r.settings).Parse(map[string]any{"@vocab": plainTerm})
	if err != nil {
		return err
	}
	p := s.newSplitter(nil)
	emit := func(line int, text []byte) error {
		r.begin(line)
		r.recordTags = nil
		if r.out.Text = string(bytes.TrimSpace(text)); r.out.Text != "{}" {
			r.out.Err = errors.Join(r.convert(text), r.out.Err)
		}
		return fn(r.out)
	}
	object := func(isInArray bool) error {
		line := p.line
		if err := p.readValue(isInArray); err != nil {
			return err
		}
		return emit(line, p.value)
	}
	if bytes.HasPrefix(s.outline["@graph"], []byte("[")) {
		err = r.readGraph(p, outer, emit)
	}
	for r.context = outer; err == nil; {
		var c byte
		if c, err = p.skipSpace(); errors.Is(err, io.EOF) {
			return nil
		} else if c == '[' {
			err = p.eachElement(func() error { return object(true) })
		} else if err == nil {
			err = object(false)
		}
	}
	return err
}

// readGraph reads an object whose @graph is an array, one element at a time.
func (r *jsonLDReader) readGraph(p *jsonSplitter, outer *ld.Context, emit func(line int, text []byte) error) error {
	rest := []byte("{")
	r.context = outer
	err := r.readAgain(func(s source) error { // the context may follow the graph
		first := s.newSplitter(nil)
		return first.eachMember(func(key string) error {
			if unquote(key) == "@graph" {
				return first.skipValue()
			}
			if err := first.readValue(true); err != nil || len(rest) > textfile.MaxRecordBytes {
				return errors.Join(err, fmt.Errorf("%s: the members next to @graph cannot be read", r.name))
			}
			if unquote(key) != "@context" {
				rest = fmt.Appendf(rest, "%s:%s,", key, first.value)
				return nil
			}
			r.contextTags = tagsOf(string(first.value))
			if err := withDecoded(first.value, func(v any) (err error) { r.context, err = outer.Parse(v); return err }); err != nil {
				return r.errorAt(first.line, err)
			}
			return nil
		})
	})
	if err == nil && len(rest) > 1 {
		r.notes.Lost(graphsNote, r.name)
		err = emit(1, append(rest[:len(rest)-1], '}'))
	}
	if err != nil {
		return err
	}
	return p.eachMember(func(key string) error {
		if unquote(key) != "@graph" {
			return p.skipValue()
		}
		return p.eachElement(func() error {
			line := p.line
			if err := p.readValue(true); err != nil {
				return err
			}
			return emit(line, p.value)
		})
	})
}

var schemaOrg = regexp.MustCompile(`^https?://schema\.org(?:/|/docs/jsonldcontext\.json(?:ld)?)?$`)

// LoadDocument implements ld.DocumentLoader, without any request.
func (r *jsonLDReader) LoadDocument(address string) (*ld.RemoteDocument, error) {
	if !schemaOrg.MatchString(address) {
		return nil, remoteContextError(address)
	}
	r.notes.Guess("%s: the context of schema.org is not fetched, so its dates and addresses stay text; "+
		"put the context into the file for their types", r.name)
	terms := map[string]any{"@vocab": "http://schema.org/", "schema": "http://schema.org/", "id": "@id", "type": "@type"}
	return &ld.RemoteDocument{DocumentURL: address, Document: map[string]any{"@context": terms}}, nil
}

type remoteContextError string

func (e remoteContextError) Error() string {
	return fmt.Sprintf("the context %.200q is in another file, which Dragg never fetches: replace the address with its content", string(e))
}

// withDecoded calls a function of the library with a JSON value. The library panics for some values of unexpected types.
func withDecoded(text []byte, fn func(any) error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("invalid JSON-LD: %v", p)
		}
	}()
	switch t, err := parseJSON(string(text)); {
	case errors.Is(err, errJSONValues):
		return err
	case !utf8.Valid(text):
		return errors.New("the JSON is not valid UTF-8")
	case err == nil:
		if key, ok := t.repeatedKey(); ok {
			return fmt.Errorf("an object has the key %.60q twice: write its values as an array", key)
		}
	}
	var v any
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if d.Decode(&v) != nil || d.More() {
		return fmt.Errorf("invalid JSON: %w", json.Unmarshal(text, &v))
	}
	if bytes.Contains(text, []byte(`"@version"`)) {
		convertVersions(v)
	}
	err = fn(v)
	if remote, ok := errors.AsType[remoteContextError](err); ok {
		return remote
	} else if err != nil {
		return fmt.Errorf("invalid JSON-LD: %w", err)
	}
	return nil
}

// convertVersions makes each @version a float, as the library expects it. Other numbers keep their digits.
func convertVersions(v any) {
	object, _ := v.(map[string]any)
	if version, ok := object["@version"].(json.Number); ok {
		object["@version"], _ = version.Float64() // the library checks it
	}
	list, _ := v.([]any)
	for _, child := range slices.AppendSeq(slices.Clone(list), maps.Values(object)) {
		convertVersions(child)
	}
}

// convert adds the statements of an object.
func (r *jsonLDReader) convert(text []byte) error {
	return withDecoded(text, func(v any) error {
		if _, ok := v.(map[string]any); !ok {
			return errors.New("the value is no object")
		}
		expanded, err := ld.NewJsonLdApi().Expand(r.context, "", v, r.settings, false, nil)
		if problem, ok := errors.AsType[*ld.JsonLdError](err); ok && problem.Code == ld.InvalidProperty {
			r.settings.SafeMode = false // the contexts share the settings
			r.notes.Lost("%s: keys that the context maps to null, and unknown keywords, are left out", r.name)
			expanded, err = ld.NewJsonLdApi().Expand(r.context, "", v, r.settings, false, nil)
		}
		for _, o := range objectsOf(expanded) {
			r.node(o)
		}
		return errors.Join(err, r.checkSize())
	})
}

func objectsOf(v any) (objects []map[string]any) {
	for _, element := range ld.Arrayify(v) {
		if o, ok := element.(map[string]any); ok {
			objects = append(objects, o)
		}
	}
	return objects
}

func (r *jsonLDReader) nodeOf(id string) nquad.Node {
	if label, ok := strings.CutPrefix(id, "_:"); ok {
		return r.blank(label)
	}
	return iriNode(resolveIRI(baseOfFile(r.name), strings.TrimPrefix(id, plainTerm)))
}

func (r *jsonLDReader) predicateOf(key string) string {
	term, isPlain := strings.CutPrefix(key, plainTerm)
	if !isPlain {
		return key
	}
	r.notes.About(r.name, term).Add("%s: the context does not define %s, so the predicate has this name", r.name, term)
	return record.Predicate(term)
}

// node adds the statements of an expanded node.
func (r *jsonLDReader) node(o map[string]any) nquad.Node {
	n := r.newBlank()
	if id, ok := o["@id"].(string); ok {
		n = r.nodeOf(id)
	}
	for _, key := range slices.Sorted(maps.Keys(o)) {
		switch key {
		case "@id":
		case "@type":
			for _, name := range ld.Arrayify(o[key]) {
				r.add(n, rdfNamespace+"type", edgeTo(r.nodeOf(fmt.Sprint(name))))
			}
		case "@graph", "@included":
			if key == "@graph" && len(o) > 1 {
				r.notes.Lost(graphsNote, r.name)
			}
			for _, other := range objectsOf(o[key]) {
				r.node(other)
			}
		case "@reverse":
			reverse, _ := o[key].(map[string]any)
			for _, name := range slices.Sorted(maps.Keys(reverse)) {
				for _, other := range objectsOf(reverse[name]) {
					r.add(r.node(other), r.predicateOf(name), edgeTo(n))
				}
			}
		default:
			if strings.HasPrefix(key, "@") {
				r.leaveOut(key)
			}
			for _, value := range objectsOf(o[key]) {
				r.add(n, r.predicateOf(key), r.object(value))
			}
		}
	}
	return n
}

func (r *jsonLDReader) leaveOut(keyword string) {
	r.notes.About(r.name, keyword).Lost("%s: %s is no part of a triple, and is left out", r.name, keyword)
}

// object returns the object of a statement for an expanded value, list or node.
func (r *jsonLDReader) object(o map[string]any) record.Statement {
	value, isValue := o["@value"]
	list, isList := o["@list"]
	if !isValue && !isList {
		return edgeTo(r.node(o))
	}
	for _, keyword := range []string{"@index", "@direction"} {
		if o[keyword] != nil {
			r.leaveOut(keyword)
		}
	}
	if isList {
		var elements []record.Statement
		for _, element := range objectsOf(list) {
			elements = append(elements, r.object(element))
		}
		return edgeTo(r.list(elements))
	}
	datatype, _ := o["@type"].(string)
	lang, _ := o["@language"].(string)
	text, isText := value.(string)
	if isText && datatype != "@json" {
		return r.literal(text, datatype, r.writtenTag(lang))
	}
	raw, _ := json.Marshal(value) // it comes from JSON
	switch _, isBool := value.(bool); {
	case datatype != "":
	case isBool:
		datatype = xsdNamespace + "boolean"
	case bytes.ContainsAny(raw, ".eE"):
		datatype = xsdNamespace + "double"
	default:
		datatype = xsdNamespace + "integer"
	}
	return r.literal(string(raw), datatype, "")
}

var quotedTag = regexp.MustCompile(`"[a-zA-Z]{1,8}(?:-[a-zA-Z0-9]{1,8})+"`)

// tagsOf returns the strings in JSON that have the form of a language tag with several parts, by their lower case.
func tagsOf(text string) map[string]string {
	tags := map[string]string{}
	for _, quoted := range slices.Backward(quotedTag.FindAllString(text, -1)) {
		tag := strings.Trim(quoted, `"`)
		tags[strings.ToLower(tag)] = tag
	}
	return tags
}

// writtenTag returns a language tag such as en-GB as the file writes it. The library changes it to lower case, but queries tell the
// two apart.
func (r *jsonLDReader) writtenTag(lang string) string {
	if !strings.Contains(lang, "-") {
		return lang
	}
	if r.recordTags == nil {
		r.recordTags = tagsOf(r.out.Text)
	}
	return cmp.Or(r.recordTags[lang], r.contextTags[lang], lang)
}
