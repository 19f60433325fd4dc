package table

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/record"
)

// Source is a file that can be read several times.
type Source interface {
	// Name returns the path of the file.
	Name() string
	// Open returns the text of the file. encoding is "" unless a mapping names it.
	Open(encoding string) (*textfile.Reader, io.Closer, error)
	// Grid returns the cells of a file that is no text, or nil.
	Grid() *Grid
}

// Config describes the tables of a load.
type Config struct {
	Mapping Mapping
	// Defaults applies to each file, as far as Mapping does not describe it.
	Defaults Table
	// TypeOf returns the type of a predicate that exists. It may be nil.
	TypeOf func(predicate string) (types.ID, bool)
	// HasEarlierNodes reports whether keys may refer to the graph nodes of an earlier load.
	HasEarlierNodes bool
	// OnRow is called for each row that NewGroup reads, and ends it with an error. It may be nil.
	OnRow func() error
	Notes *record.Notes
}

// Group is the tables of a load.
type Group struct {
	// Files has a File for each source.
	Files []*File

	cfg    Config
	spaces map[string]*keySpace
	// spellingBudget is the number of the spellings that may still be kept.
	spellingBudget int
	// repeats contains the results of File.repeatsEnds, by the name of the edges.
	repeats map[string]bool
}

// NewGroup reads all tables, and chooses how their rows become records.
func NewGroup(ctx context.Context, sources []Source, cfg Config) (*Group, error) {
	defaults := cfg.Defaults
	defaults.Key = "" // it applies to other tables than From and To
	if err := defaults.check(); err != nil {
		return nil, err
	}
	g := &Group{cfg: cfg, spaces: map[string]*keySpace{}, spellingBudget: maxSpellings, repeats: map[string]bool{}}
	for _, s := range sources {
		entry := cfg.Mapping.entryOf(s.Name())
		f := &File{group: g, source: s, grid: s.Grid(), path: s.Name(), entry: entry, notes: &record.Notes{}}
		f.table = withDefaults(cfg.Mapping[entry], &cfg.Defaults)
		g.Files = append(g.Files, f)
		f.setNames()
	}
	describe := func() error { return g.describe(ctx) }
	for _, step := range []func() error{g.detect, describe, g.checkEntries, g.link} {
		if err := step(); err != nil {
			return nil, err
		}
	}
	for _, f := range g.Files {
		if err := f.profile(ctx); err != nil {
			return nil, err
		}
	}
	if err := g.keepCellsApart(ctx); err != nil {
		return nil, err
	}
	return g, g.finish()
}

// withDefaults returns a copy of t, which may be nil, in which defaults fills the empty fields.
func withDefaults(t, defaults *Table) (out Table) {
	if t != nil {
		out = *t
	}
	out.Type, out.Separator = cmp.Or(out.Type, defaults.Type), cmp.Or(out.Separator, defaults.Separator)
	out.Decimal, out.Dates = cmp.Or(out.Decimal, defaults.Decimal), cmp.Or(out.Dates, defaults.Dates)
	out.Header, out.Missing = cmp.Or(out.Header, defaults.Header), slices.Concat(out.Missing, defaults.Missing)
	out.Quotes, out.Text = cmp.Or(out.Quotes, defaults.Quotes), slices.Concat(out.Text, defaults.Text)
	if out.Edge == "" {
		out.EdgeColumn = cmp.Or(out.EdgeColumn, defaults.EdgeColumn)
	}
	if out.From == nil {
		out.Key = cmp.Or(out.Key, defaults.Key)
	}
	if out.Names == nil {
		out.Names = defaults.Names
	}
	return out
}

// detect detects the form of each file. A file such as movies_header.csv has the header for the files that begin with movies.
func (g *Group) detect() error {
	isHeader := func(f *File) bool { return strings.Contains(strings.ToLower(stem(f.path)), "header") }
	prefixOf := func(f *File) string {
		return strings.Trim(strings.NewReplacer("headers", "", "header", "").Replace(strings.ToLower(stem(f.path))), "-_. ")
	}
	var headers []*File
	for _, f := range g.Files {
		if !isHeader(f) {
			continue
		}
		if err := f.detect(); err != nil {
			return err
		}
		if !f.hasRows && isNeo4jHeader(f.names) {
			headers = append(headers, f)
		}
	}
	slices.SortStableFunc(headers, func(a, b *File) int { return len(prefixOf(b)) - len(prefixOf(a)) })
	for _, f := range g.Files {
		if isHeader(f) {
			continue
		}
		at := slices.IndexFunc(headers, func(h *File) bool { return strings.HasPrefix(strings.ToLower(stem(f.path)), prefixOf(h)) })
		err := f.detect()
		if at >= 0 && f.table.Names == nil && !isNeo4jHeader(f.names) {
			h := headers[at]
			f.table.Names, f.table.Separator, f.notes = h.names, cmp.Or(f.table.Separator, h.separator), &record.Notes{}
			f.table.Type, f.table.Edge = cmp.Or(f.table.Type, prefixOf(h)), cmp.Or(f.table.Edge, prefixOf(h))
			err = f.detect()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (g *Group) describe(ctx context.Context) error {
	for _, f := range g.Files {
		g.cfg.Notes.Append(f.notes)
		if err := f.describe(ctx); err != nil {
			return fmt.Errorf("%s: %w", f.path, err)
		}
	}
	return g.checkDefaults()
}

// checkDefaults returns an error if the defaults name a column that no table has.
func (g *Group) checkDefaults() error {
	d := &g.cfg.Defaults
	names := slices.Clone(d.Text)
	if d.From != nil {
		names = append(names, d.From.Column, d.To.Column)
	}
	for _, name := range names {
		if len(g.Files) > 0 && !slices.ContainsFunc(g.Files, func(f *File) bool { return f.column(name) != nil }) {
			return fmt.Errorf("no table has a column %s; those of %s are %s", name, g.Files[0].path, g.Files[0].columnNames())
		}
	}
	return nil
}

// checkEntries reports the entries of the mapping that describe no file. It is an error if a file without an entry has their columns.
func (g *Group) checkEntries() error {
	var unused []string
	for _, name := range slices.Sorted(maps.Keys(g.cfg.Mapping)) {
		if slices.ContainsFunc(g.Files, func(f *File) bool { return f.entry == name }) {
			continue
		}
		unused = append(unused, name)
		described := slices.Collect(maps.Keys(g.cfg.Mapping[name].Columns))
		for _, f := range g.Files {
			if f.entry == "" && len(described) > 0 && !slices.ContainsFunc(described, func(c string) bool { return f.column(c) == nil }) {
				return fmt.Errorf("the mapping describes %s, which is not among the files, but not %s, which has its columns: "+
					"correct the name, or add an entry for the file", name, f.path)
			}
		}
	}
	if len(unused) > 0 {
		g.cfg.Notes.Add("the mapping describes files that are not loaded: %s", record.Names(unused))
	}
	return nil
}

// space returns the keys with a name.
func (g *Group) space(name string) *keySpace {
	if g.spaces[name] == nil {
		g.spaces[name] = &keySpace{name: name, keys: map[string]bool{}, absent: map[string]position{}}
	}
	return g.spaces[name]
}

// link connects the columns that refer to rows with the keys of these rows.
func (g *Group) link() error {
	for _, f := range g.Files {
		if err := f.link(); err != nil {
			return fmt.Errorf("%s: %w", f.path, err)
		}
	}
	return nil
}

// spaceOf returns the keys of the file that a mapping names.
func (g *Group) spaceOf(name string) (*keySpace, error) {
	var found *File
	best := 0
	for _, f := range g.Files {
		rank := match(name, f.path)
		if f.entry == name {
			rank = 1 << 20
		}
		if rank > best {
			found, best = f, rank
		}
	}
	switch {
	case found != nil && (found.space == nil || found.table.Of != ""):
		return nil, fmt.Errorf("the mapping refers to the rows of %s, which are no nodes with a key of their own", name)
	case found != nil:
		return found.space, nil
	case !g.cfg.HasEarlierNodes:
		return nil, fmt.Errorf("the mapping refers to %s, which is not among the files: add it; if it was loaded before, "+
			"use --upsert-predicate or --xidmap in both loads", name)
	}
	s := g.space(earlierSpaceName(name))
	if t := g.cfg.Mapping[name]; t != nil && t.Key != "" && s.key == nil {
		s.types = []string{record.Name(cmp.Or(t.Type, typeName(name)))}
		s.key = &column{name: t.Key, predicate: record.Name(cmp.Or(t.Columns[t.Key].Predicate, t.Key))}
		g.requireType(s.key)
		s.key.reading = map[types.ID]reading{types.Int: readPoint, types.Float: readPoint}[s.key.typ]
	}
	return s, nil
}

// requireType makes a column take the type of its predicate, if that exists.
func (g *Group) requireType(c *column) {
	if g.cfg.TypeOf == nil || c.typ != types.Default {
		return
	}
	if typ, ok := g.cfg.TypeOf(c.predicate); ok && typ != types.UID {
		c.typ, c.isFromSchema = typ, true
		if typ == types.Default {
			c.typ = types.String
		}
	}
}

// typeName returns the name of a file up to the first dot, without wildcards. A sheet has no extension, and keeps its dots.
func typeName(file string) string {
	name := filepath.Base(file)
	if !workbookName.MatchString(filepath.Dir(file)) {
		name, _, _ = strings.Cut(name, ".")
	}
	return cmp.Or(strings.Trim(name, "*?_-"), "row")
}

// finish checks the keys after all rows were read.
func (g *Group) finish() error {
	g.explainFullNames()
	var implied []string
	for _, name := range slices.Sorted(maps.Keys(g.spaces)) {
		s := g.spaces[name]
		isTarget := slices.ContainsFunc(g.Files, func(f *File) bool {
			return f.table.Of != "" && f.space == s || slices.ContainsFunc(f.columns, func(c *column) bool { return c.target == s })
		})
		switch {
		case s.problem != "" && isTarget:
			return fmt.Errorf("%s, but other rows refer to it: set key in the mapping, or describe a table of edges with from and to", s.problem)
		case s.problem != "":
			g.cfg.Notes.Guess("%s, so each row becomes a node of its own; --key chooses a column by which rows merge", s.problem)
		case s.isImplied:
			implied = append(implied, name)
			if err := s.key.choose(conventions{file: s.name, mark: readPoint, isMarkSet: true}, new(record.Notes)); err != nil {
				return err
			}
		}
		if g.cfg.HasEarlierNodes && s.problem == "" && commonName.MatchString(name) {
			g.cfg.Notes.Guess("%s: the nodes may update those of any earlier table with this name and the same keys; "+
				"rename the file if it is another table", name)
		}
		s.keepKeysApart(g.cfg.Notes)
		s.finish(g.cfg.Notes)
		if isTarget {
			s.keepKeysAsWritten(g.cfg.Notes)
		} else {
			s.keys = nil
		}
	}
	if len(implied) > 1 && g.cfg.Mapping == nil {
		g.cfg.Notes.Guess("the edges of %s connect separate nodes, even if their ids are equal; with --type NAME, they share their nodes",
			record.Names(implied))
	}
	return nil
}

// Indexes returns the tokenizers that the mapping requests for predicates.
func (g *Group) Indexes() map[string]string {
	out := map[string]string{}
	for _, f := range g.Files {
		for _, c := range f.columns {
			if c.index != "" {
				out[c.predicate] = c.index
			}
		}
	}
	return out
}
