package query

import (
	"slices"
	"strings"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query/output"
)

// addToOutput adds a block to the result.
func (r *execution) addToOutput(b *blockExecution) {
	a := r.result.Output
	switch {
	case b.search != nil:
		a.Paths = append(a.Paths, b.search.paths...)
		return
	case b.Document.Kind != dql.ResultBlock || b.Hidden:
		return
	}
	alloc := r.result.fields
	out := output.Block{Key: b.Document.Alias, Normalize: b.Document.Normalize, IgnoreReflex: b.Document.IgnoreReflex}
	switch {
	case len(b.root.GroupBy) > 0:
		out.Kind = output.Grouped
		out.Root = output.Field{Kind: output.Groups, Groups: b.root.groups}
	case b.Fn == nil:
		out.Kind = output.Aggregates
		out.Root = output.Field{Kind: output.Edge, Children: b.root.outputFields(alloc)}
	default:
		b.root.outputEdge(&out.Root, alloc)
	}
	a.Blocks = append(a.Blocks, out)
}

// outputEdge sets n to the edges of the level and all fields below them.
func (l *level) outputEdge(n *output.Field, alloc *fieldMemory) {
	n.Kind, n.Key, n.Aliased, n.List, n.Normalize = output.Edge, l.Key, l.Aliased, l.List, l.Normalize
	n.Offsets, n.Targets, n.Index = l.rows.offsets, l.rows.targets, l.rows.index
	n.Page = l.shownPage()
	n.Children = l.outputFields(alloc)
	if l.FacetKeys != nil && l.rows.facets != nil {
		n.Facets, n.FacetKeys = l.rows.facets, l.FacetKeys
	}
}

// outputFields returns the fields below a level, including those of an expand.
func (l *level) outputFields(alloc *fieldMemory) []output.Field {
	if len(l.children) == 0 {
		return nil
	}
	list := alloc.Alloc(len(l.children))[:0]
	for _, c := range l.children {
		if c.Kind == dql.ExpandField {
			list = append(list, c.outputFields(alloc)...)
			continue
		}
		list = append(list, output.Field{Key: c.Key, Aliased: c.Aliased})
		if !c.outputField(&list[len(list)-1], alloc) {
			list = list[:len(list)-1]
		}
	}
	grouped := false
	for i := range list {
		grouped = grouped || list[i].Kind == output.Groups
		if list[i].Langs != nil {
			omitLanguages(&list[i], list)
		}
	}
	if grouped {
		return joinGroups(list)
	}
	return list
}

// omitLanguages removes the languages of n that other fields show under the same key, such as name@fr next to name@*.
func omitLanguages(n *output.Field, fields []output.Field) {
	var omitted []string
	for i := range fields {
		rest, found := strings.CutPrefix(fields[i].Key, n.Key)
		if lang, tagged := strings.CutPrefix(rest, "@"); found && &fields[i] != n && (tagged || rest == "") {
			omitted = append(omitted, lang)
		}
	}
	if omitted == nil {
		return
	}
	all := *n
	n.Offsets, n.Values, n.Langs, n.Facets = []uint32{0}, nil, []string{}, nil
	for row := range len(all.Offsets) - 1 {
		for i := all.Offsets[row]; i < all.Offsets[row+1]; i++ {
			if slices.Contains(omitted, all.Langs[i]) {
				continue
			}
			n.Values, n.Langs = append(n.Values, all.Values[i]), append(n.Langs, all.Langs[i])
			if all.Facets != nil {
				n.Facets = append(n.Facets, all.Facets[i])
			}
		}
		n.Offsets = append(n.Offsets, uint32(len(n.Values)))
	}
}

// joinGroups merges the edges and the groups of a predicate into one field if the query requests both. The field has the position
// of the one that comes first in the query.
func joinGroups(list []output.Field) []output.Field {
	places := map[string]int{}
	joined := list[:0]
	for _, n := range list {
		at, again := places[n.Key]
		switch {
		case n.Kind != output.Edge && n.Kind != output.Groups:
		case !again:
			places[n.Key] = len(joined)
		case n.Kind == output.Groups && joined[at].Groups == nil:
			joined[at].Groups = n.Groups
			continue
		case n.Kind == output.Edge && joined[at].Kind == output.Groups:
			n.Groups, n.GroupsFirst = joined[at].Groups, true
			joined[at] = n
			continue
		}
		joined = append(joined, n)
	}
	return joined
}

// outputField completes a field and reports whether it appears in the response.
func (l *level) outputField(n *output.Field, alloc *fieldMemory) bool {
	switch l.Kind {
	case dql.UIDField:
		n.Kind = output.UID
		return true
	case dql.CountUIDField:
		n.Kind, n.Counts = output.CountUID, l.parent.counts
		return true
	case dql.CountField:
		n.Kind, n.Counts = output.Count, l.counts
		return l.counts != nil
	case dql.ValField, dql.AggregateField, dql.MathField, dql.CursorField:
		n.Kind, n.Offsets, n.Values = output.Scalar, l.values.offsets, l.values.values
		return l.Shown
	}
	switch {
	case !l.fetched || !l.Shown || l.hidden:
		return false
	case l.Edges && len(l.GroupBy) > 0:
		n.Kind, n.Groups = output.Groups, l.groups
		return true
	case l.Edges:
		l.outputEdge(n, alloc)
		return true
	}
	n.Kind, n.List, n.IsPasswordCheck = output.Scalar, l.List, l.Kind == dql.CheckPwdField
	n.Offsets, n.Values, n.IsAny = l.values.offsets, l.values.values, l.Def != nil && l.Def.Type == types.Any
	if l.HasAllLanguages() {
		n.Langs = l.values.langs
	}
	if l.FacetKeys != nil && l.values.facets != nil {
		n.Facets, n.FacetKeys = l.values.facets, l.FacetKeys
	}
	return true
}
