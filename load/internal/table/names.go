package table

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	// partName matches the names that Spark, Hive, pyarrow, Polars and DuckDB give to the parts of a table.
	partName = regexp.MustCompile(`^(?:part[-_.][\d*?].*|(?:data_[\d*]+|\d{1,3}|0[\d_]+|[\da-f-]{32,}|\*)(?:\.\w+)?\.parquet|0\d+_\d+)$`)
	// commonName matches the names that unrelated tables often have.
	commonName   = regexp.MustCompile(`^(?i:part[-_.][\d*?].*|(?:data|sheet|table|export)?[\d_*-]*)$`)
	workbookName = regexp.MustCompile(`(?i)\.xls[xm]$`)
)

// splitPart returns the directory of the table of which a file is a part, and the directories of its partition, such as /year=2024.
// directory is "" if the file is no part, or if its path does not name the table.
func splitPart(file string) (directory, partition string) {
	file = filepath.ToSlash(file)
	for directory = path.Dir(file); strings.Contains(path.Base(directory), "="); directory = path.Dir(directory) {
		partition = "/" + path.Base(directory) + partition
	}
	if !partName.MatchString(path.Base(file)) || strings.Trim(path.Base(directory), "./") == "" {
		return "", partition
	}
	return directory, partition
}

// dataSet returns the name of the directory if the file is one of the parts of a table, or "".
func (f *File) dataSet() string {
	if directory, _ := splitPart(f.path); directory != "" && f.grid != nil && f.grid.Fields != nil && f.entry == "" {
		return strings.Trim(path.Base(directory), ".")
	}
	return ""
}

// gridNames returns the short and the full name of the table in a file of Parquet or a sheet. The name of a sheet or a part says little,
// so the short name has that of the workbook or the directory.
func gridNames(file string, isSheet bool) (short, full string) {
	file = filepath.ToSlash(file)
	if isSheet || workbookName.MatchString(path.Dir(file)) {
		return stem(path.Dir(file)) + "/" + path.Base(file), file
	}
	if directory, _ := splitPart(file); directory != "" && !workbookName.MatchString(file) {
		return path.Base(directory), directory + "/"
	}
	return stem(file), file
}

// setNames sets the names of the table. Loads store them with the keys, so those of a text file must never change.
func (f *File) setNames() {
	switch {
	case f.grid == nil:
		f.shortName, f.fullName = stem(cmp.Or(f.entry, f.path)), cmp.Or(f.entry, filepath.ToSlash(f.path))
	case f.entry == "":
		f.shortName, f.fullName = gridNames(f.path, f.grid.IsSheet)
		_, f.partition = splitPart(f.path)
	default:
		if f.shortName, f.fullName = gridNames(f.entry, false); commonName.MatchString(f.shortName) {
			first := f.group.Files[slices.IndexFunc(f.group.Files, func(other *File) bool { return other.entry == f.entry })]
			f.shortName, _ = gridNames(first.path, first.grid != nil && first.grid.IsSheet)
		}
	}
}

// spaceName returns the name for the keys of a file. It is the full name only if another table would have the same name.
func (g *Group) spaceName(f *File) string {
	if slices.ContainsFunc(g.Files, func(other *File) bool {
		return other.shortName == f.shortName && other.fullName != f.fullName && (f.grid != nil || other.grid == nil)
	}) {
		return f.fullName
	}
	return f.shortName
}

// explainFullNames adds a note if a later load finds the rows of a table only under the same path.
func (g *Group) explainFullNames() {
	for _, f := range g.Files {
		if g.cfg.HasEarlierNodes && f.entry == "" && f.space != nil && f.space.name == f.fullName && f.fullName != f.shortName {
			g.cfg.Notes.About("", f.path).Add("another table has the same name, so the names of the rows contain the path as you typed it, "+
				"and a later load must repeat it: %s", f.path)
		}
	}
}

// earlierSpaceName returns the name for the keys of a table that an earlier load has read.
func earlierSpaceName(file string) string {
	if extensionOf(file) == ".parquet" || workbookName.MatchString(path.Dir(filepath.ToSlash(file))) {
		short, _ := gridNames(file, false)
		return short
	}
	return stem(file)
}
