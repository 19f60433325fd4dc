package table

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
)

// plainName returns the name of a column without capitals and separators.
func plainName(name string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune("_ .-~", r) {
			return -1
		}
		return r
	}, strings.ToLower(name))
}

// isEdgeHeader reports whether the first two columns have the usual names for the ends of edges.
func isEdgeHeader(names []string) bool {
	if len(names) < 2 {
		return false
	}
	switch plainName(names[0] + "," + names[1]) {
	case "source,target", "src,dst", "sourceid,targetid", "fromnodeid,tonodeid", "node1,node2", "id1,id2":
		return true
	case "from,to":
		return len(names) == 2 || len(names) == 3 && strings.EqualFold(names[2], "weight")
	}
	return false
}

var (
	tripleHeader = regexp.MustCompile(`^(?:subject|head|source|s),(?:predicate|relation|relationship|p),(?:object|tail|target|o)$`)
	columnWord   = regexp.MustCompile(`^(?:name|title|key|code|parent|child|owner|category|group|value|from|to|source|target)?(?:id|name)?$`)
	edgeNameWord = regexp.MustCompile(`^(?:edge|rel|relation|relationship)?(?:type|label)$|^(?:rel|relation|relationship|predicate)$`)
)

// MayNameEdges reports whether a column or attribute of edges is called as if it had their predicates.
func MayNameEdges(name string) bool { return edgeNameWord.MatchString(plainName(name)) }

// isTripleHeader reports whether the columns are called like the parts of a triple.
func isTripleHeader(names []string) bool {
	return len(names) == 3 && tripleHeader.MatchString(plainName(strings.Join(names, ",")))
}

// areTriples reports whether rows without a header are triples: the middle of the first one repeats and the ends have values in common, or
// the first one has the identifiers of Freebase or WordNet. A first row with a usual name of a column is a header, unless its ends repeat.
func areTriples(rows []row) bool {
	isOther := func(r row) bool {
		return len(r.cells) < 3 || strings.Join(r.cells[3:], "") != "" || isValue(r.cells[1])
	}
	if slices.ContainsFunc(rows, isOther) || isTripleHeader(rows[0].cells[:3]) {
		return false
	}
	first, subjects := rows[0].cells, map[string]bool{}
	for _, r := range rows {
		subjects[r.cells[0]] = true
	}
	hasEnd := func(r row) bool {
		return r.cells[0] == first[0] || r.cells[0] == first[2] || r.cells[2] == first[0] || r.cells[2] == first[2]
	}
	if (columnWord.MatchString(plainName(first[0])) || columnWord.MatchString(plainName(first[2]))) && !slices.ContainsFunc(rows[1:], hasEnd) {
		return false
	}
	areAll := func(is func(string) bool) bool { return is(first[0]) && is(first[2]) }
	return areAll(func(s string) bool { return strings.HasPrefix(s, "/") }) || areAll(isInteger) && strings.HasPrefix(first[1], "_") ||
		slices.ContainsFunc(rows[1:], func(r row) bool { return r.cells[1] == first[1] && r.cells[0] != first[0] }) &&
			slices.ContainsFunc(rows, func(r row) bool { return r.cells[2] != "" && subjects[r.cells[2]] && !isValue(r.cells[2]) })
}

// findEdges sets the ends of the edges if the rows look like edges, and the user has decided nothing else.
func (f *File) findEdges(ctx context.Context, names []string) {
	t, notes := &f.table, f.group.cfg.Notes
	if t.From != nil || t.Key != "" && !f.isEdgeList || t.Of != "" || f.hasReferences() {
		return
	}
	from, to := f.endColumns()
	switch isNumbered := len(names) > 2 && slices.Contains([]string{"", "id", "index", "edgeid", "unnamed:0"}, plainName(names[0])); {
	case isTripleHeader(names):
		from, to, t.EdgeColumn, t.Type = f.columns[0], f.columns[2], cmp.Or(t.EdgeColumn, f.columns[1].name), cmp.Or(t.Type, "entity")
		f.types = []string{record.Name(t.Type)}
		notes.Guess("%s: each row is read as a triple: an edge from the first to the third column, named by the second; "+
			"--names or a mapping decides otherwise", f.path)
	case f.isEdgeList || isEdgeHeader(names):
		from, to = f.columns[0], f.columns[1]
		notes.Guess("%s: each row is read as an edge from the first to the second column; --key or a mapping decides otherwise", f.path)
	case from == nil:
		return
	case isNumbered && isEdgeHeader(names[1:]) && t.EdgeColumn == "" && f.repeatsEnds(ctx):
		notes.Guess("%s: the rows are read as nodes, because several have the same %s and %s; "+
			"--from-column %[2]s --to-column %[3]s reads them as edges", f.path, f.columns[1].name, f.columns[2].name)
		return
	case isNumbered && isEdgeHeader(names[1:]), t.EdgeColumn != "":
		if isNumbered && isEdgeHeader(names[1:]) {
			from, to = f.columns[1], f.columns[2]
		}
		notes.Guess("%s: each row is read as an edge from %s to %s; --key or a mapping decides otherwise", f.path, from.name, to.name)
	default:
		notes.Guess("%s: the rows are read as nodes, so the file gives no edge; --from-column %s --to-column %s reads them as edges",
			f.path, from.name, to.name)
		return
	}
	t.From, t.To, f.isEdgeList = &Endpoint{Column: from.name}, &Endpoint{Column: to.name}, true
}

// repeatsEnds reports whether two rows have the same second and third cell, so that as edges they would become one. It reads all files
// whose edges would have the same name.
func (f *File) repeatsEnds(ctx context.Context) bool {
	g, name := f.group, f.edgeName()
	if repeats, ok := g.repeats[name]; ok {
		return repeats
	}
	seen, seed, errRepeated := map[uint64]struct{}{}, maphash.MakeSeed(), errors.New("the ends repeat")
	add := func(r *row) error {
		if len(r.cells) < 3 {
			return nil
		}
		before := len(seen)
		seen[maphash.Comparable(seed, [2]string{strings.TrimSpace(r.cells[1]), strings.TrimSpace(r.cells[2])})] = struct{}{}
		if len(seen) == before {
			return errRepeated
		}
		return nil
	}
	g.repeats[name] = slices.ContainsFunc(g.Files, func(other *File) bool { // File.profile reports the other errors
		return other.edgeName() == name && len(other.names) > 2 && isEdgeHeader(other.names[1:]) &&
			errors.Is(other.eachRow(ctx, add), errRepeated)
	})
	return g.repeats[name]
}

// endColumns returns two columns that are named like the ends of an edge, or nil.
func (f *File) endColumns() (from, to *column) {
	byName := map[string]*column{}
	for _, c := range f.columns {
		byName[plainName(c.name)] = c
	}
	for _, c := range f.columns {
		name := plainName(c.name)
		for _, other := range record.OtherEnds(name) {
			if byName[other] != nil {
				return c, byName[other]
			}
		}
	}
	return nil, nil
}

// nameEdges finds the column with the names of the edges.
func (f *File) nameEdges() error {
	if name := f.table.EdgeColumn; name != "" && f.start != nil {
		c, err := f.needColumn(name)
		if err == nil && (c == f.start || c == f.end) {
			err = fmt.Errorf("the column %s cannot be both the name and an end of the edges", name)
		}
		if err == nil {
			c.role = asEdgeName
		}
		return err
	}
	at := slices.IndexFunc(f.columns, func(c *column) bool { return c.role == asValue && MayNameEdges(c.name) })
	if at >= 0 && f.isEdgeList {
		f.group.cfg.Notes.Guess("%s: all edges are called %s, and the column %s is a facet; --edge-column %[3]s names each edge by it",
			f.path, f.edgeName(), f.columns[at].name)
	}
	return nil
}

var (
	// attributesLine matches an edge as write_edgelist of NetworkX writes it, with a dictionary of Python.
	attributesLine = regexp.MustCompile(`^([^\s,;{"]+)[ \t,;]([^\s,;{"]+)[ \t,;](\{(?:['"].*)?\})\s*$`)
	// attributesWithTabs is the same with tabs, between which a node may have spaces.
	attributesWithTabs = regexp.MustCompile(`^([^\t]+)\t([^\t]+)\t(\{(?:'.*)?\})\s*$`)
	// ambiguousLine matches such an edge also if its nodes have spaces, so that nobody can tell where the first one ends.
	ambiguousLine = regexp.MustCompile(`^[^\t{]*[^\s,;|{] \{(?:'.*)?\}\s*$`)
	numPyScalar   = regexp.MustCompile(`^np\.\w+\((.*)\)$`)
	errAttributes = errors.New("the line is no edge of NetworkX: write two nodes and their attributes as in {'weight': 3}, " +
		"with tabs between them if a node has spaces")
)

// hasAttributes reports whether the first and the last of the lines that are no comments are edges of NetworkX.
func hasAttributes(lines []string, t *Table) bool {
	isEdge := func(line string) bool {
		return attributesLine.MatchString(line) || t.Names == nil && (attributesWithTabs.MatchString(line) || ambiguousLine.MatchString(line))
	}
	lines = slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return strings.TrimSpace(line) == "" || line[0] == '#' })
	return len(lines) > 0 && isEdge(lines[0]) && isEdge(lines[len(lines)-1])
}

// attributeFacets returns the facets for a dictionary of Python.
func attributeFacets(text string) (facets []graph.Facet, err error) {
	parts := splitPython(text[1 : len(text)-1])
	if len(parts)%2 != 0 {
		return nil, errAttributes
	}
	for i := 0; i < len(parts); i += 2 {
		if parts[i+1] != "None" {
			facets = record.AddFacet(facets, record.Name(pythonValue(parts[i]).Text()), pythonValue(parts[i+1]))
		}
	}
	return facets, nil
}

// splitPython splits a text at the colons and commas outside of quotes and brackets.
func splitPython(text string) (parts []string) {
	depth, quote, start := 0, byte(0), 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quote != 0 && c == '\\':
			i++
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '\'' || c == '"':
			quote = c
		case c == '(' || c == '[' || c == '{':
			depth++
		case c == ')' || c == ']' || c == '}':
			depth--
		case depth == 0 && (c == ':' || c == ','):
			parts, start = append(parts, strings.TrimSpace(text[start:i])), i+1
		}
	}
	if last := strings.TrimSpace(text[start:]); last != "" {
		parts = append(parts, last)
	}
	return parts
}

// pythonValue returns a literal of Python as a facet. Lists and other objects keep their text.
func pythonValue(text string) types.Value {
	if m := numPyScalar.FindStringSubmatch(text); m != nil {
		text = m[1]
	}
	if text == "True" || text == "False" {
		return types.OfBool(text == "True")
	}
	if v, ok := cell.Number(text, '.', false); ok {
		return record.FacetValue(v, text)
	}
	if len(text) < 2 || text[0] != '\'' && text[0] != '"' {
		return types.OfString(text)
	}
	var b strings.Builder
	for rest := text[1 : len(text)-1]; rest != ""; {
		r, _, tail, err := strconv.UnquoteChar(rest, text[0])
		if err != nil {
			return types.OfString(text)
		}
		b.WriteRune(r)
		rest = tail
	}
	return types.OfString(b.String())
}
