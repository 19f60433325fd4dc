package datafile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync/atomic"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// readRDF reads N-Quads. Each line with a statement is a record.
func (s source) readRDF(ctx context.Context, fn func(*record.Record) error) error {
	var hasGraphs atomic.Bool
	err := parseInParallel(ctx, s.splitLines, func(r *record.Record) {
		l, _, err := nquad.ReadFileLine(r.Text)
		if err != nil {
			err.Line, r.Err = r.Line, err
			if end := strings.TrimSpace(r.Text); strings.HasSuffix(end, ";") || strings.HasSuffix(end, ",") {
				r.Err = fmt.Errorf("%w; if the file is Turtle, use --input-format turtle", err)
			}
			return
		}
		r.Statements = append(r.Statements, record.Statement{Quad: l.Quad, Written: l.Written})
		explainDatatype(s.notes, s.name, l.Datatype, l.Value)
		if l.Graph.Kind != nquad.Absent {
			if r.Namespace = namespaceOf(l.Graph.Name); r.Namespace == nil {
				hasGraphs.Store(true)
			}
		}
	}, fn)
	if hasGraphs.Load() {
		s.notes.Lost(graphsNote, s.name)
	}
	return err
}

// explainDatatype adds a note if the value of a literal says less than its datatype, which may be "".
func explainDatatype(notes *record.Notes, file, datatype string, v types.Value) {
	switch {
	case datatype == xsdNamespace+"gYear" || datatype == xsdNamespace+"gYearMonth":
		notes.About(file, "periods").Lost("%s: a year or a month (gYear, gYearMonth) is stored as its first day", file)
	case v.Type() == types.String && datatype != "" && datatype != xsdNamespace+"string" && !strings.HasPrefix(datatype, "xs:"):
		notes.About(file, "datatypes").Lost("%s: literals with a datatype such as %.100s become text without it, "+
			"so equal texts become one value", file, datatype)
	}
}

const graphsNote = "%s: the names of graphs are left out, so their statements form one graph"

// splitLines is the splitFunc for the lines that are neither empty nor comments.
func (s source) splitLines(add func(number, line int, text []byte) error) error {
	for n := 1; ; n++ {
		line, err := s.in.Line()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return s.errorAt(n, err)
		}
		if rest := bytes.TrimLeft(line, " \t\r"); len(rest) == 0 || rest[0] == '#' {
			continue
		}
		if err := add(n, n, line); err != nil {
			return err
		}
	}
}

// namespaceOf returns the namespace that an export of Dgraph writes as text, or nil.
func namespaceOf(text string) *graph.Namespace {
	digits, isHex := strings.CutPrefix(text, "0x")
	if !isHex {
		return nil
	}
	n, err := strconv.ParseUint(digits, 16, 64)
	if err != nil {
		return nil
	}
	return new(graph.Namespace(n))
}
