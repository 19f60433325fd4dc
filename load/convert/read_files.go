package convert

import (
	"context"
	"errors"
	"fmt"
	"io"

	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
)

// Mapping describes CSV files by name.
type Mapping = table.Mapping

// Table describes a CSV file.
type Table = table.Table

// Column describes a column. Columns that are not described become predicates with their names.
type Column = table.Column

// Endpoint is one end of the edges of a Table.
type Endpoint = table.Endpoint

// ReadMapping reads a mapping in YAML.
func ReadMapping(path string) (Mapping, error) {
	set, err := datafile.Find(datafile.Config{Mapping: path})
	if err != nil {
		return nil, err
	}
	return set.Mapping, set.Close()
}

// FileConfig selects and describes files. Its fields have the same meaning as in the configuration of package live.
type FileConfig struct {
	Paths                     []string
	Format, Encoding, Mapping string
	Table                     Table
}

// Files converts files, as package live reads them.
func Files(ctx context.Context, cfg FileConfig, o *Output) error {
	set, err := datafile.Find(datafile.Config{
		Paths: cfg.Paths, Format: datafile.Format(cfg.Format), Encoding: cfg.Encoding, Mapping: cfg.Mapping,
		Options: datafile.Options{EdgeColumn: cfg.Table.EdgeColumn},
	})
	if err != nil {
		return err
	}
	return o.convert(ctx, set, table.Config{Defaults: cfg.Table})
}

// CSV converts one CSV file. Files also checks the keys to which the rows refer.
func CSV(path string, m Mapping, o *Output) error {
	set, err := datafile.Find(datafile.Config{Paths: []string{path}, Format: datafile.Table})
	if err != nil {
		return err
	}
	set.Mapping = m
	return o.convert(context.Background(), set, table.Config{HasEarlierNodes: true})
}

// Neo4j converts the output of Neo4j's procedure apoc.export.json.all. Labels become types, properties become predicates, and
// relationships become edges with facets.
func Neo4j(src io.Reader, o *Output) error {
	set, err := datafile.Find(datafile.Config{Paths: []string{"-"}, Input: src, Format: datafile.Neo4j})
	if err != nil {
		return err
	}
	return o.convert(context.Background(), set, table.Config{})
}

// convert reads the files twice, to choose the types and to write the values, and closes them.
func (o *Output) convert(ctx context.Context, set *datafile.Set, cfg table.Config) (err error) {
	defer func() {
		o.notes.Append(&set.Notes)
		err = record.PrintableError(errors.Join(err, set.Close()))
	}()
	reader, err := set.NewReader(ctx, cfg)
	if err != nil {
		return err
	}
	each := func(fn func(*record.Record) error) error {
		for _, f := range set.Data {
			if err := reader.Each(ctx, f, func(r *record.Record) error {
				if r.Err == nil {
					r.Err = fn(r)
				}
				if r.Err != nil {
					return fmt.Errorf("%s:%d: %w", f.Path, r.Line, r.Err)
				}
				return nil
			}); err != nil {
				return err
			}
		}
		return nil
	}
	if err := each(o.survey.Add); err != nil {
		return err
	}
	for name, index := range reader.Tables.Indexes() {
		o.indexes[name] = index
	}
	if _, err := o.survey.Decide(o.indexes); err != nil {
		return err
	}
	return each(func(r *record.Record) error {
		if err := o.survey.Fit(r); err != nil {
			return err
		}
		return o.writeRecord(r)
	})
}
