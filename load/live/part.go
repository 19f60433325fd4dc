package live

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/load/internal/datafile"
	"dragg/load/internal/record"
	"dragg/load/internal/survey"
	"dragg/load/internal/table"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// part is the data for one namespace. A load has one part, unless Config.Namespaces selects several.
type part struct {
	from     *graph.Namespace         // in the files; nil if they must have only one
	to       *graph.Namespace         // nil for the namespace of the client
	selected map[graph.Namespace]bool // the namespaces of all parts
	isFirst  bool                     // the first part counts the records that belong to no part
	found    *graph.Namespace         // the namespace that the files name, if from is nil

	schema  schemaChange
	graphQL string
	known   survey.Config
	reader  *datafile.Reader
	survey  *survey.Survey
	result  *survey.Result
	used    graph.UIDBounds
	pairs   map[string]pairs // by predicate; see findPairs
}

// findParts returns the parts that Config.Namespaces selects.
func (l *loader) findParts(ctx context.Context) (parts []*part, err error) {
	text := l.cfg.Namespaces
	if text == "" {
		return []*part{{isFirst: true}}, nil
	}
	if text == "all" {
		if text, err = l.allNamespaces(ctx); err != nil {
			return nil, err
		}
	}
	selected, targets, pairs := map[graph.Namespace]bool{}, map[uint64]bool{}, strings.Split(text, ",")
	for _, pair := range pairs {
		fromText, toText, hasTarget := strings.Cut(strings.TrimSpace(pair), "=")
		from, fromErr := strconv.ParseUint(fromText, 0, 64)
		to, toErr := strconv.ParseUint(toText, 0, 64)
		if fromErr != nil || (hasTarget || len(pairs) > 1) && toErr != nil || selected[graph.Namespace(from)] || targets[to] {
			return nil, fmt.Errorf("--namespaces: %q is neither all, nor one number, nor pairs such as 0=0,2=1 with different numbers", text)
		}
		p := &part{from: new(graph.Namespace(from)), selected: selected, isFirst: len(parts) == 0}
		if hasTarget {
			p.to = new(graph.Namespace(to))
		}
		parts, selected[*p.from], targets[to] = append(parts, p), true, true
	}
	return parts, nil
}

// allNamespaces returns a pair with the same number for each namespace in the files.
func (l *loader) allNamespaces(ctx context.Context) (string, error) {
	found := map[graph.Namespace]bool{}
	reader, err := l.files.NewReader(ctx, table.Config{Defaults: l.cfg.Table, HasEarlierNodes: true})
	for i := 0; i < len(l.files.Data) && err == nil; i++ {
		err = reader.Each(ctx, l.files.Data[i], func(r *record.Record) error {
			if r.Err == nil && !isOfSystem(r) {
				found[namespaceOr0(r.Namespace)] = true
			}
			return nil
		})
	}
	if err != nil {
		return "", err
	}
	sections, err := l.schemaSections()
	for _, s := range sections {
		found[namespaceOr0(s.namespace)] = true
	}
	pairs := []string{"0=0"}
	if len(found) > 0 {
		pairs = nil
	}
	for _, ns := range slices.Sorted(maps.Keys(found)) {
		pairs = append(pairs, fmt.Sprintf("%d=%[1]d", uint64(ns)))
	}
	return strings.Join(pairs, ","), err
}

func namespaceOr0(ns *graph.Namespace) graph.Namespace {
	if ns == nil {
		return 0
	}
	return *ns
}

// contextOf returns the context for the requests of a part.
func (l *loader) contextOf(ctx context.Context, p *part) (context.Context, error) {
	if p.to == nil {
		return ctx, nil
	}
	if c, ok := l.client.(NamespaceSelector); ok {
		return c.InNamespace(ctx, *p.to)
	}
	return nil, errors.New("--namespaces: this load writes to one namespace, so give one number; " +
		"for several, use dragg live with access control")
}

// has reports whether data with a namespace belongs to the part.
func (p *part) has(ns *graph.Namespace) bool { return p.from == nil || *p.from == namespaceOr0(ns) }

// checkNamespace returns an error if the files name a second namespace, and the user has not selected any.
func (p *part) checkNamespace(ns *graph.Namespace, notes *record.Notes) error {
	switch {
	case ns == nil || p.from != nil:
	case p.found == nil:
		if p.found = ns; *ns != 0 {
			notes.Add("the files are an export of namespace %d, and are loaded into the namespace of the login", uint64(*ns))
		}
	case *p.found != *ns:
		return fmt.Errorf("the files contain the namespaces %d and %d, which must stay apart: load one with --namespaces %[2]d, "+
			"or each into its own with --namespaces all", uint64(*p.found), uint64(*ns))
	}
	return nil
}

// each calls fn with the records of a file that the part loads or skips.
func (p *part) each(ctx context.Context, f *datafile.File, fn func(*record.Record) error) error {
	return p.reader.Each(ctx, f, func(r *record.Record) error {
		isOwn := r.Err == nil && p.has(r.Namespace)
		switch ns := namespaceOr0(r.Namespace); {
		case isOwn && isOfSystem(r):
			r.Omitted = "users, groups and other data of the exported server itself"
		case isOwn:
		case !p.isFirst || r.Err == nil && p.selected[ns]:
			return nil
		case r.Err == nil:
			r.Omitted = fmt.Sprintf("namespace %d is not selected", uint64(ns))
		}
		return fn(r)
	})
}

// isOfSystem reports whether a record of an export of Dgraph belongs to a built-in graph node.
func isOfSystem(r *record.Record) bool {
	return r.Namespace != nil && slices.ContainsFunc(r.Statements, func(st record.Statement) bool {
		if st.Predicate == schema.TypePredicate {
			return st.Value.Type().IsString() && schema.IsOfSystem(st.Value.Str())
		}
		return schema.IsOfSystem(st.Predicate)
	})
}

// keyOf returns the name of a file in the progress.
func (p *part) keyOf(f *datafile.File) string {
	if p.from == nil {
		return f.Path
	}
	return fmt.Sprintf("%s, namespace %d", f.Path, uint64(*p.from))
}

// appendID appends the external id of a graph node.
func (p *part) appendID(id []byte, n nquad.Node) []byte {
	if p.to != nil {
		id = append(strconv.AppendUint(id, uint64(*p.to), 10), ' ')
	}
	if n.Kind == nquad.Blank {
		id = append(id, "_:"...)
	}
	return append(id, n.Name...)
}
