package loader

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dragg/internal/file"
	"dragg/load/live"
)

// loadFlags are the flags of all commands that load files.
type loadFlags struct{ onError, mappingTo, from, to string }

// add adds the flags of the commands that load any files.
func (l *loadFlags) add(f *pflag.FlagSet, cfg *live.Config, xidUse string) {
	f.StringSliceVarP(&cfg.Paths, "files", "f", nil, "files, directories or ZIP archives with tables, JSON or RDF; - for standard input")
	f.StringVarP(&cfg.Schema, "schema", "s", "", "file with schema text, applied before the data")
	f.StringVarP(&cfg.XIDDir, "xidmap", "x", "", xidUse)
	f.StringVar(&cfg.Format, "input-format", "",
		"rdf, turtle, rdf-xml, json, json-ld, neo4j, graphml, node-link or csv; detected by default")
	f.StringVar(&cfg.IRIPredicate, "iri-predicate", "iri", "predicate that stores the IRI of each node; - for none")
	f.StringVar(&cfg.Namespaces, "namespaces", "", "namespaces of an export to load: one number, pairs such as 0=0,2=1, or all")
	f.StringArrayVar(&cfg.Sheets, "sheet", nil, "sheet of a workbook to load; repeat it for several; by default all")
	f.StringVar(&cfg.UIDField, "uid-field", "", "meaning of the key uid in JSON: node or value; by default a decimal number is a value")
	addEncoding(f, cfg)
	l.addCommon(f, cfg)
	l.addTables(f, cfg)
}

func addEncoding(f *pflag.FlagSet, cfg *live.Config) {
	f.StringVar(&cfg.Encoding, "encoding", "", "encoding of the files, such as windows-1250; UTF-8, UTF-16 and Windows-1252 are detected")
}

func addEdgeColumn(f *pflag.FlagSet, cfg *live.Config) {
	f.StringVar(&cfg.Table.EdgeColumn, "edge-column", "", "column or attribute with the predicate of each edge")
}

// setEnds copies the columns for the ends of edges to a table.
func (l *loadFlags) setEnds(t *live.Table) error {
	if (l.from == "") != (l.to == "") {
		return errors.New("--from-column and --to-column need each other: give both")
	}
	if l.from != "" {
		t.From, t.To = &live.Endpoint{Column: l.from}, &live.Endpoint{Column: l.to}
	}
	return nil
}

func (l *loadFlags) addCommon(f *pflag.FlagSet, cfg *live.Config) {
	f.StringVar(&l.onError, "on-error", "stop", "action for a record that cannot be loaded: stop or skip")
	f.StringVar(&cfg.SkippedTo, "skipped-file", "skipped.txt", "file for the records that --on-error skip omits")
	f.BoolVar(&cfg.DryRun, "dry-run", false, "check the files and show the chosen types, keys and edges, without loading")
	f.StringVarP(&cfg.UpsertPredicate, "upsert-predicate", "U", "", "predicate that identifies nodes, so that a second load updates them")
	f.BoolVar(&cfg.ParallelEdges, "parallel-edges", false, "keep all edges between the same two nodes for Cypher, instead of only the last")
}

func (l *loadFlags) addTables(f *pflag.FlagSet, cfg *live.Config) {
	t := &cfg.Table
	f.StringVarP(&cfg.Mapping, "mapping", "m", "", "YAML file that describes the tables")
	f.StringVar(&l.mappingTo, "write-mapping", "", "file to write with the choices for the tables, as a mapping")
	f.StringVar(&t.Type, "type", "", "type of the rows of tables; by default the name of the file")
	f.StringVar(&t.Key, "key", "", "columns that identify a row; by default the first one, if it is unique")
	f.StringVar(&t.Separator, "separator", "", "separator of cells, such as ; or tab; detected by default")
	f.StringVar(&t.Quotes, "quotes", "", "double if quotes enclose cells, none if they are text; detected by default")
	f.StringSliceVar(&t.Text, "text", nil, "columns whose cells stay text")
	f.StringVar(&l.from, "from-column", "", "column with the start of an edge, in the tables that also have --to-column")
	f.StringVar(&l.to, "to-column", "", "column with the end of an edge")
	addEdgeColumn(f, cfg)
	f.IntVar(&t.Header, "header", 0, "line with the names of the columns; detected by default")
	f.StringSliceVar(&t.Names, "names", nil, "names of the columns of tables without a header")
	f.StringVar(&t.Decimal, "decimal", "", "decimal mark in tables: point or comma; detected by default")
	f.StringVar(&t.Dates, "dates", "", "dates such as 01/02/2024: dmy or mdy, detected by default; such as 45322: excel or excel1904")
	f.StringSliceVar(&t.Missing, "missing", nil, "texts of cells that stand for no value, such as NULL")
}

// set completes cfg from the flags, and makes the load print its choices and its progress.
func (l *loadFlags) set(cmd *cobra.Command, cfg *live.Config) error {
	if cfg.SkipErrors = l.onError == "skip"; !cfg.SkipErrors && l.onError != "stop" {
		return fmt.Errorf("--on-error must be stop or skip, not %q", l.onError)
	}
	out := cmd.OutOrStdout()
	cfg.Input, cfg.Progress = cmd.InOrStdin(), out
	cfg.OnPlan = func(p *live.Plan) error {
		err := p.Print(out, cfg.DryRun)
		if err == nil && l.mappingTo != "" {
			if p.Mapping == "" {
				return fmt.Errorf("--write-mapping: none of the files is a table, so %s is not written", l.mappingTo)
			}
			err = writeMapping(out, l.mappingTo, p.Mapping)
		}
		if err == nil && cfg.DryRun {
			_, err = fmt.Fprintf(out, "dry run: %d records read = %d to load + %d to skip\n", p.Records, p.Records-p.Skipped, p.Skipped)
		}
		return err
	}
	return l.setEnds(&cfg.Table)
}

// writeMapping writes a mapping to a file. An earlier file with another content gets a new name, because users edit mappings.
func writeMapping(out io.Writer, name, mapping string) error {
	if info, err := os.Lstat(name); err == nil && info.Mode().IsRegular() && info.Size() > 0 {
		if earlier, err := os.ReadFile(name); err != nil || string(earlier) == mapping {
			return err
		}
		old, err := file.SetAside(name)
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintf(out, "the earlier file %s is now %s\n", name, old); err != nil {
			return err
		}
	}
	return os.WriteFile(name, []byte(mapping), 0o600)
}
