// Package convert writes the data of other databases as N-Quads with a schema, so that it can be loaded.
//
// A source reports values and edges in any order. The schema follows from all of them, as in a load. The N-Quads contain
// plain text, which the database converts to the type of the schema.
package convert

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/load/internal/survey"
	"dragg/mutation/nquad"
)

// Output writes N-Quads and collects their schema.
type Output struct {
	// Quads counts the written N-Quads.
	Quads int64
	// Omitted counts the values of each predicate that were left out, because they do not fit its type. For passwords that cannot be
	// read, it counts one value per predicate.
	Omitted map[string]int
	// Notices describes the indexes and directives that Dgraph left out of the schema, because a load would otherwise refuse a value.
	// It also names the records that are too large for a load.
	Notices []string
	// JSON makes Dgraph write an array of JSON objects instead of N-Quads. Quads then counts the objects.
	JSON bool
	// Progress is called from time to time.
	Progress func()

	w       *bufio.Writer
	line    []byte
	survey  *survey.Survey
	indexes map[string]string // tokenizers by predicate
	notes   record.Notes
}

// progressQuads is the number of N-Quads between two calls of Progress.
const progressQuads = 1000

// NewOutput returns an Output that writes N-Quads to w.
func NewOutput(w io.Writer) *Output {
	o := &Output{Omitted: map[string]int{}, Progress: func() {}, w: bufio.NewWriterSize(w, 1<<20), indexes: map[string]string{}}
	o.survey = survey.New(survey.Config{Notes: &o.notes})
	return o
}

// writeRecord writes the statements of a record that the survey has seen.
func (o *Output) writeRecord(r *record.Record) error {
	for i := range r.Statements {
		q := r.Statements[i].Quad
		if q.HasValue() {
			q.Value, q.Digits = types.OfDefault(cmp.Or(q.Digits, q.Value.Text())), ""
		}
		for _, n := range []*nquad.Node{&q.Subject, &q.Object} {
			if n.Kind == nquad.Blank { // its name may have any character
				*n = record.Keyed("_", n.Name)
			}
		}
		if err := o.write(&q); err != nil {
			return err
		}
	}
	return nil
}

func (o *Output) write(q *nquad.Quad) error {
	o.line = q.Append(o.line[:0])
	return o.add(o.line)
}

// object writes the result of a query for a graph node. Its form is that of a mutation.
func (o *Output) object(text []byte) error {
	separator := ",\n"
	if o.Quads == 0 {
		separator = "[\n"
	}
	if _, err := o.w.WriteString(separator); err != nil {
		return err
	}
	return o.add(text)
}

func (o *Output) add(text []byte) error {
	if o.Quads++; o.Quads%progressQuads == 0 {
		o.Progress()
	}
	if len(text) > textfile.MaxRecordBytes {
		o.Notices = append(o.Notices, fmt.Sprintf("a load will refuse the record that begins with %q, because it has more than %d MiB; "+
			"shorten its values, or copy the database with dragg backup", text[:80], textfile.MaxRecordBytes>>20))
	}
	_, err := o.w.Write(text)
	return err
}

// Finish ends the output.
func (o *Output) Finish() error {
	if o.JSON {
		end := "\n]\n"
		if o.Quads == 0 {
			end = "[]\n"
		}
		if _, err := o.w.WriteString(end); err != nil {
			return err
		}
	}
	_, err := o.survey.Decide(o.indexes) // it needs the temporary file
	return errors.Join(err, o.survey.Close(), o.w.Flush())
}

// Schema returns the schema of everything that was written.
func (o *Output) Schema() string {
	chosen, err := o.survey.Decide(o.indexes)
	if err != nil { // the conversion has returned this error
		return ""
	}
	var b strings.Builder
	for _, p := range chosen.New.Predicates {
		unnamed := *p
		unnamed.Name.Name = ""
		fmt.Fprintf(&b, "<%s%s\n", p.Name.Name, unnamed.AppendText(nil)[len("<"):])
	}
	for _, t := range chosen.New.Types {
		fmt.Fprintf(&b, "type <%s> {\n", t.Name)
		for _, name := range t.Fields {
			fmt.Fprintf(&b, "  <%s>\n", name)
		}
		b.WriteString("}\n")
	}
	return b.String()
}

// Notes returns the guesses that may be wrong, and everything that the schema cannot keep as it is written. It is complete after Schema.
func (o *Output) Notes() []string { return o.notes.Lines() }
