package nquad

import (
	"errors"
	"strings"

	"dragg/graph/types"
)

// FileLine is a statement of a file.
type FileLine struct {
	Quad
	// Graph is the name of the graph. In an export of Dgraph, it is the number of the namespace.
	Graph Node
	// Written is the text of a literal that has a type, and Datatype the IRI of that type.
	Written, Datatype string
}

// ReadFileLine is like ReadLine for published data: a literal may have any type; see FileLiteral.
func ReadFileLine(line string) (l FileLine, ok bool, err *Error) {
	s := scanner{text: line, isFile: true}
	s.blanks()
	if s.atEnd() {
		return l, false, nil
	}
	if s.statement(&l.Quad); s.failed != nil {
		return FileLine{}, false, s.failed
	}
	l.Graph, l.Written, l.Datatype = s.graph, s.written, s.datatype
	return l, true, nil
}

// FileLiteral returns the value of a literal with the IRI of a type. It is a string if Dragg has no such type, or no such value, as for a
// date before the year 0.
func FileLiteral(text, datatype string) types.Value {
	name, isXSD := strings.CutPrefix(datatype, xsd)
	id, ok := typeOf(datatype)
	plain := strings.TrimSpace(text)
	switch {
	case datatype == "http://www.opengis.net/ont/geosparql#geoJSONLiteral":
		id, ok = types.Geo, true
	case !isXSD:
	case strings.HasSuffix(name, "Integer"), strings.HasPrefix(name, "unsigned"), name == "long", name == "short", name == "byte":
		id, ok = types.Int, true
	case name == "dateTimeStamp":
		id, ok = types.DateTime, true
	}
	switch {
	case !ok || id == types.String:
		return types.OfString(text)
	case id == types.Password:
		return types.OfPassword(text)
	case id == types.DateTime && !strings.Contains(plain, "T"):
		plain = withMidnight(plain)
	}
	v, err := types.Parse(plain, id)
	if err != nil && id == types.Int && isInteger(plain) && len(plain) < maxBigDigits {
		v, err = types.Parse(plain, types.BigFloat)
	}
	if err != nil {
		return types.OfString(text)
	}
	return v
}

// Unescape resolves the escapes of a literal or an IRI, which Turtle shares with N-Quads.
func Unescape(raw string) (string, error) {
	var s scanner
	text := s.literalText(raw, strings.Contains(raw, `\`))
	if s.failed != nil {
		return "", errors.New(s.failed.Text)
	}
	return text, nil
}

// maxBigDigits is the number of decimal digits that a bigfloat keeps.
const maxBigDigits = 59

// withMidnight returns a year, month or date that has a zone as the time at which it begins. It returns other texts unchanged.
func withMidnight(text string) string {
	at := len(text) - len("+01:00")
	if strings.HasSuffix(text, "Z") {
		at = len(text) - 1
	} else if at < 0 || text[len(text)-3] != ':' {
		return text
	}
	const first = "0001-01-01T00:00:00"
	if at < len("2006") || at > len("2006-01-02") {
		return text
	}
	return text[:at] + first[at:] + text[at:]
}
