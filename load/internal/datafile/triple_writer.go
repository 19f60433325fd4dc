package datafile

import (
	"fmt"
	"net/url"
	"path/filepath"
	"regexp"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// tripleWriter collects the statements of a record of RDF/XML or JSON-LD, in the same form as those of Turtle.
type tripleWriter struct {
	file   string
	out    *record.Record
	blanks int // nodes without a name in the record
	bytes  int // approximate memory of the statements
}

func baseOfFile(name string) string { return "file:///" + url.PathEscape(filepath.Base(name)) }

func iriNode(iri string) nquad.Node { return nquad.Node{Kind: nquad.Named, Name: iri} }

// begin begins the next record.
func (t *tripleWriter) begin(line int) {
	number := 1
	if t.out != nil {
		number = t.out.Number + 1
	}
	t.out, t.blanks, t.bytes = &record.Record{Number: number, Line: line}, 0, 0
}

func (t *tripleWriter) newBlank() nquad.Node {
	t.blanks++
	return nquad.Node{Kind: nquad.Blank, Name: fmt.Sprintf("%s#%d.%d", t.file, t.out.Number, t.blanks)}
}

// blank returns the blank node with a label, which applies only in its file.
func (t *tripleWriter) blank(label string) nquad.Node {
	return nquad.Node{Kind: nquad.Blank, Name: url.PathEscape(filepath.Clean(t.file)) + "/" + url.PathEscape(label)}
}

// add adds a statement whose object is set.
func (t *tripleWriter) add(subject nquad.Node, predicate string, s record.Statement) {
	const statementBytes = 64
	s.Subject, s.Predicate = subject, predicate
	t.out.Statements, t.bytes = append(t.out.Statements, s), t.bytes+statementBytes+s.Value.Size()+len(s.Object.Name)
	if s.Lang != "" && !languageTag.MatchString(s.Lang) {
		t.out.Err = fmt.Errorf("%.60q is no language tag", s.Lang)
	}
}

// checkSize returns an error if the record is too large.
func (t *tripleWriter) checkSize() error {
	if t.bytes > textfile.MaxRecordBytes {
		return textfile.ErrTooLong
	}
	return nil
}

var languageTag = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9-]*$`)

func edgeTo(n nquad.Node) record.Statement { return record.Statement{Quad: nquad.Quad{Object: n}} }

// literal returns a statement with a value. datatype and lang may be "".
func (s source) literal(text, datatype, lang string) record.Statement {
	if datatype == "" || datatype == rdfNamespace+"langString" {
		return record.Statement{Quad: nquad.Quad{Value: types.OfDefault(text), Lang: lang}}
	}
	v := nquad.FileLiteral(text, datatype)
	explainDatatype(s.notes, s.name, datatype, v)
	return record.Statement{Quad: nquad.Quad{Value: v}, Written: text}
}

// list adds the linked list of some objects, and returns its head.
func (t *tripleWriter) list(elements []record.Statement) nquad.Node {
	head := iriNode(rdfNamespace + "nil")
	for i := len(elements) - 1; i >= 0; i-- {
		n := t.newBlank()
		t.add(n, rdfNamespace+"first", elements[i])
		t.add(n, rdfNamespace+"rest", edgeTo(head))
		head = n
	}
	return head
}
