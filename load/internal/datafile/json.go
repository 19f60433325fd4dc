package datafile

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// readJSON reads JSON. Each object is a record.
func (s source) readJSON(ctx context.Context, parse func(*record.Record) error, fn func(*record.Record) error) error {
	return parseInParallel(ctx, s.splitJSON, func(r *record.Record) {
		err := parse(r)
		if at, ok := errors.AsType[*nquad.JSONError](err); ok && at.Line > 1 {
			err = fmt.Errorf("line %d: %w", r.Line+at.Line-1, at.Err)
		} else if ok {
			err = at.Err
		}
		if err != nil {
			r.Statements, r.Err = nil, fmt.Errorf("object %d: %w", r.Number, err)
		}
	}, fn)
}

// exportStart matches the beginning of an object in an export of Dgraph. The field namespace is no predicate there.
var exportStart = regexp.MustCompile(`^(\{"uid":"0x[0-9a-f]+",)"namespace":"(0x[0-9a-f]+)",`)

// jsonRecord converts an object as in a mutation.
func (s source) jsonRecord(r *record.Record) error {
	text := r.Text
	if strings.Contains(text[:min(len(text), 48)], `"namespace"`) {
		if m := exportStart.FindStringSubmatch(text); m != nil && !strings.HasPrefix(text[len(m[0]):], `"namespace|`) &&
			!strings.HasPrefix(text[len(m[0]):], `"namespace@`) {
			text, r.Namespace = m[1]+text[len(m[0]):], namespaceOf(m[2])
		}
	}
	if strings.HasPrefix(text, "[") {
		return errors.New("an array within an array is no object")
	}
	text, predicates, err := s.adapt(text)
	if err != nil {
		return err
	}
	prefix, blanks := "", 0
	quads, err := nquad.ReadJSONFile([]byte(text), func() string {
		if blanks++; prefix == "" {
			prefix = record.AnonymousPrefix(s.name, r.Number, r.Text)
		}
		return prefix + strconv.Itoa(blanks)
	})
	if err != nil {
		return err
	}
	if r.Namespace == nil {
		quads = withoutNamespace(quads, r)
	}
	r.Statements = slices.Grow(r.Statements, len(quads))
	for i := range quads {
		if name, ok := predicates[quads[i].Predicate]; ok {
			quads[i].Predicate = name
		}
		r.Statements = append(r.Statements, record.Statement{Quad: quads[i], Written: quads[i].Digits})
	}
	return nil
}

// withoutNamespace moves the field namespace to the record, for an export of Dgraph that another program has formatted.
func withoutNamespace(quads []nquad.Quad, r *record.Record) []nquad.Quad {
	at := slices.IndexFunc(quads, func(q nquad.Quad) bool { return q.Predicate == "namespace" })
	if at < 0 || !slices.ContainsFunc(quads, func(q nquad.Quad) bool { return q.Predicate != "namespace" }) {
		return quads
	}
	q := &quads[at]
	if _, isUID := record.UID(q.Subject); !isUID || q.Subject != quads[0].Subject || q.Value.Type() != types.String {
		return quads
	}
	if r.Namespace = namespaceOf(q.Value.Str()); r.Namespace == nil {
		return quads
	}
	return slices.Delete(quads, at, at+1)
}
