package datafile

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// rdfXMLParser parses RDF/XML (https://www.w3.org/TR/rdf-syntax-grammar/). Each element below the root is a record. The first error ends
// the file.
type rdfXMLParser struct {
	source
	tripleWriter
	xml *textfile.XMLDecoder
}

// rdfElement is an element with the base and the language that apply to it.
type rdfElement struct {
	iri, base, lang string
	depth           int
	syntax          map[string]string // attributes such as rdf:about, by their local names
	properties      []xml.Attr        // the other attributes
}

const xmlNamespace = "http://www.w3.org/XML/1998/namespace"

func (s source) readRDFXML(fn func(*record.Record) error) error {
	p := &rdfXMLParser{source: s, tripleWriter: tripleWriter{file: s.name}, xml: textfile.NewXMLDecoder(s.in)}
	var stopped error
	emit := func(e *rdfElement) error {
		line, _ := p.xml.InputPos()
		p.begin(line)
		if _, err := p.node(e); err != nil {
			return err
		}
		stopped = fn(p.out)
		return stopped
	}
	err := p.eachChild(&rdfElement{base: baseOfFile(s.name)}, func(root *rdfElement) error {
		if root.iri == rdfNamespace+"RDF" {
			return p.eachChild(root, emit)
		}
		return emit(root)
	})
	if line, _ := p.xml.InputPos(); stopped == nil && !errors.Is(err, io.EOF) {
		return p.errorAt(line, fmt.Errorf("invalid RDF/XML: %w", err))
	}
	return stopped
}

// next returns the text up to the next child of an element, and this child. It is nil at the end of the element.
func (p *rdfXMLParser) next(parent *rdfElement) (text string, child *rdfElement, err error) {
	var b strings.Builder
	for {
		t, err := p.xml.Token()
		if err = cmp.Or(err, p.checkSize()); err != nil {
			return "", nil, err
		}
		switch t := t.(type) {
		case xml.CharData:
			b.Write(t)
			p.bytes += len(t) / 2
		case xml.EndElement:
			return b.String(), nil, nil
		case xml.StartElement:
			child, err = newRDFElement(t, parent)
			return b.String(), child, cmp.Or(err, p.reserveRecord(p.bytes/8))
		}
	}
}

func newRDFElement(t xml.StartElement, parent *rdfElement) (*rdfElement, error) {
	e := &rdfElement{iri: t.Name.Space + t.Name.Local, base: parent.base, lang: parent.lang, depth: parent.depth + 1}
	e.syntax = map[string]string{}
	if !record.IsIRI(t.Name.Space) {
		return nil, fmt.Errorf("the element %s has no namespace", t.Name.Local)
	}
	if e.depth > maxTurtleDepth {
		return nil, fmt.Errorf("the elements are nested deeper than the limit of %d", maxTurtleDepth)
	}
	for _, a := range t.Attr {
		isSyntax := strings.Contains(" about ID nodeID resource datatype parseType ", " "+a.Name.Local+" ")
		switch space := a.Name.Space; {
		case space == xmlNamespace && a.Name.Local == "base":
			e.base = resolveIRI(e.base, a.Value)
		case space == xmlNamespace && a.Name.Local == "lang":
			e.lang = a.Value
		case space == xmlNamespace || space == "xmlns" || space == "" && a.Name.Local == "xmlns":
		case isSyntax && (space == rdfNamespace || space == ""):
			e.syntax[a.Name.Local] = a.Value
		case !record.IsIRI(space):
			return nil, fmt.Errorf("the attribute %s has no namespace", a.Name.Local)
		default:
			e.properties = append(e.properties, a)
		}
	}
	return e, nil
}

// eachChild calls fn with the children of an element that has no text. fn must read the child.
func (p *rdfXMLParser) eachChild(e *rdfElement, fn func(*rdfElement) error) error {
	for {
		text, child, err := p.next(e)
		if text = strings.TrimSpace(text); err == nil && text != "" {
			err = fmt.Errorf("found the text %.30q where an element belongs", text)
		}
		if err != nil || child == nil {
			return err
		}
		if err := fn(child); err != nil {
			return err
		}
	}
}

// identity returns the node that an attribute with an IRI, or rdf:nodeID, names. Without these, it returns a new blank node.
func (p *rdfXMLParser) identity(e *rdfElement, attribute string) nquad.Node {
	if iri, ok := e.syntax[attribute]; ok {
		return iriNode(resolveIRI(e.base, iri))
	}
	if label, ok := e.syntax["nodeID"]; ok {
		return p.blank(label)
	}
	return p.newBlank()
}

// node reads an element that describes a node.
func (p *rdfXMLParser) node(e *rdfElement) (nquad.Node, error) {
	if id, ok := e.syntax["ID"]; ok {
		e.syntax["about"] = "#" + id
	}
	if _, ok := e.syntax["resource"]; ok {
		return nquad.Node{}, errors.New("found rdf:resource where rdf:about belongs")
	}
	n := p.identity(e, "about")
	if e.iri != rdfNamespace+"Description" {
		p.add(n, rdfNamespace+"type", edgeTo(iriNode(e.iri)))
	}
	p.addAttributes(n, e)
	return n, p.properties(n, e)
}

func (p *rdfXMLParser) addAttributes(n nquad.Node, e *rdfElement) {
	for _, a := range e.properties {
		if iri := a.Name.Space + a.Name.Local; iri == rdfNamespace+"type" {
			p.add(n, iri, edgeTo(iriNode(resolveIRI(e.base, a.Value))))
		} else {
			p.add(n, iri, p.literal(a.Value, "", e.lang))
		}
	}
}

// properties reads the children of an element as the properties of a node.
func (p *rdfXMLParser) properties(subject nquad.Node, e *rdfElement) error {
	items := 0
	return p.eachChild(e, func(property *rdfElement) error {
		if property.iri == rdfNamespace+"li" {
			items++
			property.iri = rdfNamespace + "_" + strconv.Itoa(items)
		}
		object, err := p.object(property)
		p.add(subject, property.iri, object)
		if id, ok := property.syntax["ID"]; ok {
			statement := iriNode(resolveIRI(property.base, "#"+id))
			p.add(statement, rdfNamespace+"type", edgeTo(iriNode(rdfNamespace+"Statement")))
			p.add(statement, rdfNamespace+"subject", edgeTo(subject))
			p.add(statement, rdfNamespace+"predicate", edgeTo(iriNode(property.iri)))
			p.add(statement, rdfNamespace+"object", object)
		}
		return err
	})
}

// object reads the content of an element that is a property.
func (p *rdfXMLParser) object(e *rdfElement) (record.Statement, error) {
	switch e.syntax["parseType"] {
	case "":
	case "Resource":
		n := p.newBlank()
		return edgeTo(n), p.properties(n, e)
	case "Collection":
		var elements []record.Statement
		err := p.eachChild(e, func(child *rdfElement) error {
			n, err := p.node(child)
			elements, p.bytes = append(elements, edgeTo(n)), p.bytes+128
			return err
		})
		return edgeTo(p.list(elements)), err
	default:
		var content struct {
			XML string `xml:",innerxml"`
		}
		err := p.xml.DecodeElement(&content, &xml.StartElement{})
		return p.literal(content.XML, rdfNamespace+"XMLLiteral", ""), err
	}
	text, child, err := p.next(e)
	_, hasResource := e.syntax["resource"]
	hasAttributes := hasResource || e.syntax["nodeID"] != "" || len(e.properties) > 0
	switch {
	case err != nil:
		return record.Statement{}, err
	case child == nil && !hasAttributes:
		if datatype := e.syntax["datatype"]; datatype != "" {
			return p.literal(text, resolveIRI(e.base, datatype), e.lang), nil
		}
		return p.literal(text, "", e.lang), nil
	case strings.TrimSpace(text) != "" || child != nil && hasAttributes:
		return record.Statement{}, fmt.Errorf("the property %.100q has several objects", e.iri)
	case child == nil:
		n := p.identity(e, "resource")
		p.addAttributes(n, e)
		return edgeTo(n), nil
	}
	n, err := p.node(child)
	if err != nil {
		return record.Statement{}, err
	}
	return edgeTo(n), p.eachChild(e, func(*rdfElement) error { return fmt.Errorf("the property %.100q has several objects", e.iri) })
}
