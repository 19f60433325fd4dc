package datafile

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
	"dragg/mutation/nquad"
)

// Reader reads the records of the files of a Set.
type Reader struct {
	// Tables contains the files that are tables.
	Tables *table.Group
	tables map[*File]*table.File
}

// NewReader reads the tables of the set, because their records depend on all of their rows. It sets the mapping and the notes of cfg.
func (s *Set) NewReader(ctx context.Context, cfg table.Config) (*Reader, error) {
	var files []*File
	var sources []table.Source
	for _, f := range s.Data {
		if f.Format == Table {
			files, sources = append(files, f), append(sources, f)
		}
	}
	cfg.Mapping, cfg.Notes = s.Mapping, &s.Notes
	g, err := table.NewGroup(ctx, sources, cfg)
	if err != nil {
		return nil, err
	}
	r := &Reader{Tables: g, tables: map[*File]*table.File{}}
	for i, f := range files {
		r.tables[f] = g.Files[i]
	}
	return r, nil
}

// Description returns the format of a file, and for a table what its rows become.
func (r *Reader) Description(f *File) string {
	if t := r.tables[f]; t != nil {
		return t.Description()
	}
	return f.Format.title()
}

// Each calls fn with the records of a file, in order. fn may change a record, and keep its texts and values.
// The record and its statements are valid only during the call. Errors of fn are returned unchanged.
func (r *Reader) Each(ctx context.Context, f *File, fn func(*record.Record) error) error {
	if t := r.tables[f]; t != nil {
		return t.Each(ctx, fn)
	}
	return f.withSource(func(s source) error {
		return s.read(ctx, func(rec *record.Record) error {
			rec.Namespace = cmp.Or(rec.Namespace, f.Namespace)
			s.protectIRIs(rec)
			return fn(rec)
		})
	})
}

// source is an open file.
type source struct {
	name    string
	format  Format
	in      *textfile.Reader
	notes   *record.Notes
	options Options
	outline outline
	// readAgain calls a function with the file from its beginning.
	readAgain func(func(source) error) error
}

func (f *File) withSource(fn func(source) error) (err error) {
	in, closer, err := f.Open("")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, closer.Close()) }()
	return fn(source{
		name: f.Path, format: f.Format, in: in, notes: &f.set.Notes, options: f.set.cfg.Options, outline: f.outline, readAgain: f.withSource,
	})
}

// read calls fn with the records of any format but Table.
func (s source) read(ctx context.Context, fn func(*record.Record) error) error {
	emit := func(r *record.Record) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		return fn(r)
	}
	switch s.format {
	case RDF:
		return s.readRDF(ctx, fn)
	case Turtle:
		return s.readTurtle(emit)
	case GraphML:
		return s.readGraphML(emit)
	case NodeLink:
		return s.readNodeLink(emit)
	case JSONLD:
		return s.readJSONLD(emit)
	case RDFXML:
		return s.readRDFXML(emit)
	case Neo4j:
		return s.readJSON(ctx, s.neo4jRecord, fn)
	default:
		if s.outline.looksLikeGraph() && !s.outline.has("uid") {
			s.notes.Guess("%s looks like a graph, but is read as plain JSON, so its nodes are not connected; "+
				`write one graph to a .json file, with the edges as "links" with "source" and "target"`, s.name)
		}
		return s.readJSON(ctx, s.jsonRecord, fn)
	}
}

// protectIRIs moves the values that would replace the IRI of a graph node to another predicate. Otherwise a later load would take the node
// for another one. In N-Quads, a uid or blank node keeps such a value, because exports have these.
func (s source) protectIRIs(r *record.Record) {
	name := s.options.IRIPredicate
	for i := range r.Statements {
		st := &r.Statements[i]
		if st.Predicate != name || st.Origin != nquad.FromRDF || name == "" {
			continue
		}
		hasIRI := st.Subject.Kind == nquad.Named && record.IsIRI(st.Subject.Name)
		isOwn := hasIRI && st.HasValue() && st.Value.Text() == st.Subject.Name
		if !isOwn && (hasIRI || s.format != RDF) {
			st.Predicate += "_"
			s.notes.Guess("%s: the predicate %s stores the IRI of each node, so the file's own %[2]s is stored in %[2]s_; "+
				"--iri-predicate names another predicate for the IRIs", s.name, name)
		}
	}
}

// errorAt returns an error with its position.
func (s source) errorAt(line int, err error) error { return fmt.Errorf("%s:%d: %w", s.name, line, err) }

func (o Options) reserve(bytes int) error {
	if o.Reserve == nil {
		return nil
	}
	return o.Reserve(bytes)
}

// reserveRecord reserves the memory for the statements of a record, whose text has the given size.
func (s source) reserveRecord(textBytes int) error {
	const expansion = 40
	if s.options.ReserveRecord == nil || textBytes < largeBytes {
		return nil
	}
	return s.options.ReserveRecord(textBytes * expansion)
}

// suggestEdgeName adds a note if an attribute of an edge is named as if it were its predicate.
func (s source) suggestEdgeName(attribute string) {
	if s.options.EdgeColumn == "" && table.MayNameEdges(attribute) {
		s.notes.About(s.name, attribute).Guess("%s: all edges are called edge, and %s is a facet; --edge-column %[2]s names each edge by it",
			s.name, attribute)
	}
}
