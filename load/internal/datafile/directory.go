package datafile

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
)

// addDirectory adds the files of a directory or an archive that have data.
func (s *Set) addDirectory(root string, names []string) error {
	if err := s.readExportMapping(names); err != nil {
		return err
	}
	isData := s.chooseData(names)
	var others []string
	for _, name := range names {
		list := &s.Data
		switch base := filepath.Base(name); {
		case exportSchema.MatchString(base):
			list = &s.Schemas
		case exportGraphQL.MatchString(base):
			list = &s.GraphQL
		case slices.Contains([]string{filepath.Clean(s.cfg.Schema), filepath.Clean(s.cfg.Mapping)}, filepath.Clean(name)):
			continue
		case base == ExportMapping && s.exportMapping != "":
			continue
		case !isData(name):
			others = append(others, name)
			continue
		}
		f, _, err := s.file(name)
		if err != nil {
			return err
		}
		if m := namespaceDirectory.FindStringSubmatch(filepath.Base(filepath.Dir(name))); m != nil {
			n, _ := strconv.ParseUint(m[1], 10, 64)
			f.Namespace = new(graph.Namespace(n))
		}
		if list != &s.Data {
			add(list, f)
		} else if err := s.addData(f); err != nil {
			return err
		}
	}
	advice := "name them"
	if len(names) > 0 && s.entries[names[0]] != nil {
		advice = "unpack the archive and name them"
	}
	if len(others) > 0 && len(others) == len(names) {
		return fmt.Errorf("%s has no file with the extension of a known format: to load files such as %s, %s", root, others[0], advice)
	} else if len(others) > 0 {
		s.Notes.Lost("left out of %s, unless you %s: %s", root, advice, record.Names(others))
	}
	return nil
}

// readExportMapping reads the mapping of an export among the files, unless the user has given one.
func (s *Set) readExportMapping(names []string) error {
	for _, name := range names {
		if filepath.Base(name) != ExportMapping || s.Mapping != nil && s.exportMapping == "" {
			continue
		}
		text, m, err := s.parseMapping(name)
		if err != nil {
			return err
		}
		if s.Mapping == nil {
			s.cfg.Mapping, s.Mapping, s.exportMapping = name, m, text
		} else if text != s.exportMapping {
			return fmt.Errorf("%s and %s describe different exports: load one export after the other", s.cfg.Mapping, name)
		}
	}
	return nil
}

// chooseData returns a function that reports whether one of the files of a directory is loaded.
func (s *Set) chooseData(names []string) func(name string) bool {
	withoutExtension := func(name string) string {
		name = table.WithoutCompression(name)
		return strings.TrimSuffix(name, filepath.Ext(name))
	}
	isGrid := func(name string) bool {
		return slices.Contains([]string{".parquet", ".xlsx", ".xlsm"}, extension(name))
	}
	textTables, has := map[string]bool{}, map[Format]bool{}
	for _, name := range names {
		format := formatOfName(name)
		has[format] = true
		if format == Table && !isGrid(name) {
			textTables[withoutExtension(name)] = true
		}
	}
	// Tables next to RDF or JSON are usually their sources. JSON-LD and RDF/XML next to tables in text usually describe these.
	hasGraphs := has[RDF] || has[Turtle] || has[JSON] || has[GraphML]
	isDescription := s.Mapping == nil && !hasGraphs && len(textTables) > 0
	hasGraphs = hasGraphs || !isDescription && (has[JSONLD] || has[RDFXML])
	return func(name string) bool {
		switch format := formatOfName(name); {
		case strings.HasPrefix(filepath.Base(name), "~$"): // the lock of a workbook that is open in Excel
			return false
		case s.Mapping.Of(name) != nil || s.Mapping.HasSheetOf(name):
			return true
		case format == Table:
			isCopy := isGrid(name) && textTables[withoutExtension(name)]
			return s.Mapping == nil && !isCopy && (s.cfg.Format == Table || !hasGraphs)
		default:
			return format != "" && s.cfg.Format != Table && !isDescription
		}
	}
}

// list returns the paths of the files below a directory in order, without hidden ones.
func (s *Set) list(root string) (names []string, err error) {
	files, top, join := s.cfg.Files, root, func(name string) string { return name }
	if files == nil {
		files, top, join = os.DirFS(root), ".", func(name string) string { return filepath.Join(root, name) }
	}
	err = fs.WalkDir(files, top, func(name string, d fs.DirEntry, err error) error {
		isHidden := name != top && strings.HasPrefix(path.Base(name), ".")
		switch {
		case err != nil:
			return fmt.Errorf("%s: %w", root, err)
		case isHidden && d.IsDir():
			return fs.SkipDir
		case !isHidden && !d.IsDir():
			names = append(names, join(name))
		}
		return nil
	})
	return names, err
}
