package convert

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// QueryFunc runs a query. All queries of a conversion must read the same snapshot. A response with more than maxBytes is an error. If
// maxBytes is 0, only the limit of the server applies.
type QueryFunc func(ctx context.Context, text string, maxBytes int) ([]byte, error)

// Dgraph converts everything that queries return from a cluster with the API of Dgraph. Graph nodes keep their uids. The returned
// schema is the schema of the cluster, without the parts that would refuse a value; see Output.Notices. Passwords are omitted unless
// query returns their hashes. Dgraph rounds floats to six decimals.
func Dgraph(ctx context.Context, query QueryFunc, o *Output) (schemaText string, err error) {
	query = withRetries(query)
	raw, err := query(ctx, "schema {}", 0)
	if err != nil {
		return "", fmt.Errorf("reading the schema: %w", err)
	}
	s, err := schema.ParseJSON(raw)
	if err != nil {
		return "", err
	}
	for i := range s.Predicates {
		p := &s.Predicates[i]
		if isSystem := strings.HasPrefix(p.Name, graph.Reserved) && !schema.IsCompanion(p.Name); isSystem && p.Name != schema.TypePredicate {
			continue
		}
		if err := dgraphPredicate(ctx, query, p, o); err != nil {
			return "", fmt.Errorf("predicate %s: %w", p.Name, err)
		}
	}
	s.Types = loadableTypes(s)
	// Companions keep their definitions, also if they are empty. Without them, Cypher would take a stand-in for a relationship.
	s.Predicates = slices.DeleteFunc(s.Predicates, func(p schema.JSONPredicate) bool {
		return strings.HasPrefix(p.Name, graph.Reserved) && !schema.IsCompanion(p.Name)
	})
	notices, err := fitTypes(ctx, query, &s)
	if err != nil {
		return "", err
	}
	o.Notices = append(o.Notices, notices...)
	var comments strings.Builder
	for _, notice := range o.Notices {
		comments.WriteString("# " + notice + "\n")
	}
	return comments.String() + s.Text(), nil
}

// loadableTypes returns the types that a new database accepts. They lack the fields whose predicates were dropped.
func loadableTypes(s schema.JSON) []schema.JSONType {
	exists := map[string]bool{}
	for _, p := range s.Predicates {
		exists[p.Name] = true
	}
	var out []schema.JSONType
	for _, t := range s.Types {
		if strings.HasPrefix(t.Name, graph.Reserved) {
			continue
		}
		t.Fields = slices.DeleteFunc(t.Fields, func(f schema.JSONField) bool { return !exists[strings.TrimPrefix(f.Name, "~")] })
		out = append(out, t)
	}
	return out
}

// maxRetries is the number of times that a query is repeated, for example while a group has no leader.
const maxRetries = 30

// withRetries returns a function that repeats a query while the server is unavailable. It also repeats the smallest queries, which have no
// maxBytes, while the server is overloaded. Larger ones are not repeated, because they may exceed a limit, which has the same class.
func withRetries(query QueryFunc) QueryFunc {
	return func(ctx context.Context, text string, maxBytes int) (raw []byte, err error) {
		policy := retry.Policy{Delay: time.Second, Attempts: maxRetries + 1, If: retry.Classes(fault.Unavailable)}
		if maxBytes == 0 {
			policy.If = retry.Classes(fault.Unavailable, fault.Exhausted)
		}
		err = policy.Do(ctx, func(*retry.Attempt) error {
			raw, err = query(ctx, text, maxBytes)
			return err
		})
		return raw, err
	}
}

// Sizes of pages.
const (
	firstPage    = 1000     // graph nodes in the first page
	maxPage      = 100_000  // graph nodes, and edges of each graph node
	maxPageBytes = 16 << 20 // size of a response from which the next page has fewer graph nodes
)

// noUID is lower than every uid.
const noUID = "0x0"

// dgraphPredicate writes the values or edges of a predicate, and fits its definition to them.
func dgraphPredicate(ctx context.Context, query QueryFunc, p *schema.JSONPredicate, o *Output) error {
	typ, _ := types.ParseID(p.Type)
	if typ == types.Password {
		if isHidden, err := hidesPasswords(ctx, query, p.Name); err != nil || isHidden {
			o.Omitted[p.Name] = 1
			return err
		}
	}
	has := "<" + p.Name + ">"
	if p.Lang {
		has += "@."
	}
	r := &pageReader{query: query, p: *p, typ: typ, fit: newFitter(p, typ, query), nodes: firstPage, edges: maxPage}
	for after := noUID; ; {
		page, err := r.read(ctx, fmt.Sprintf("has(%s), after: %s", has, after), "")
		if err != nil {
			return err
		}
		for _, object := range page.objects {
			if after, err = r.write(ctx, object, page.maxEdges, o); err != nil {
				return err
			}
		}
		if len(page.objects) < page.maxNodes {
			break
		}
	}
	if r.fit == nil {
		return nil
	}
	err := r.fit.searchHeld(ctx)
	o.Notices = append(o.Notices, r.fit.notices...)
	return err
}

// hidesPasswords reports whether a predicate has passwords whose hashes query does not return.
func hidesPasswords(ctx context.Context, query QueryFunc, name string) (bool, error) {
	raw, err := query(ctx, fmt.Sprintf("{ q(func: has(<%s>), first: 1) { uid <%[1]s> } }", name), 0)
	if err != nil {
		return false, err
	}
	var result struct{ Q []map[string]json.RawMessage }
	err = json.Unmarshal(raw, &result)
	return len(result.Q) > 0 && result.Q[0][name] == nil, err
}

// pageReader reads the values or edges of a predicate in pages. A page has few graph nodes if they have many values. If a graph node has
// more edges than a page may have, further pages follow with the rest.
type pageReader struct {
	query        QueryFunc
	p            schema.JSONPredicate
	typ          types.ID
	fit          *fitter // nil if the definition accepts all values
	nodes, edges int     // maximum numbers of graph nodes in the next page, and of edges or values of each
	hasLongList  bool    // the values of one graph node did not fit into a page
}

// page is a page with its maximum numbers of graph nodes, and of edges of each.
type page struct {
	objects            []json.RawMessage
	maxNodes, maxEdges int
}

// hasEdgePages reports whether a graph node may have several pages.
func (r *pageReader) hasEdgePages() bool { return r.p.List && (r.typ == types.UID || r.hasLongList) }

// read reads the first graph nodes that the function root finds. If skip is not empty, it reads only one. skip is then the argument that
// omits the edges or values of earlier pages.
func (r *pageReader) read(ctx context.Context, root, skip string) (*page, error) {
	for {
		field, nodes, maxBytes := "<"+r.p.Name+">", r.nodes, 2*maxPageBytes
		if skip != "" {
			nodes = 1
		}
		if r.hasEdgePages() {
			field += fmt.Sprintf(" (first: %d%s)", r.edges, skip)
		}
		if r.p.Lang {
			field += "@*"
		}
		field += " @facets"
		if r.typ == types.UID {
			field += " { uid }"
		}
		isSmallest := nodes == 1 && (r.edges == 1 || !r.p.List)
		if isSmallest {
			maxBytes = 0
		}
		raw, err := r.query(ctx, fmt.Sprintf("{ q(func: %s, first: %d) { uid %s } }", root, nodes, field), maxBytes)
		switch {
		case err == nil:
			var result struct{ Q []json.RawMessage }
			err := json.Unmarshal(raw, &result)
			out := &page{result.Q, nodes, r.edges}
			if len(raw) > maxPageBytes {
				r.nodes = max(r.nodes/2, 1)
			} else if len(raw) < maxPageBytes/4 {
				r.nodes, r.edges = min(r.nodes*2, maxPage), min(r.edges*2, maxPage)
			}
			return out, err
		case isSmallest || ctx.Err() != nil || !mayDependOnSize(err):
			return nil, err
		case nodes > 1:
			r.nodes /= 2
		case !r.hasEdgePages():
			r.hasLongList = true
		default:
			r.edges /= 2
		}
	}
}

// write writes the values or edges of a graph node, and returns its uid. If object has maxEdges edges, write also reads the others.
func (r *pageReader) write(ctx context.Context, object json.RawMessage, maxEdges int, o *Output) (uid string, err error) {
	for written := 0; ; {
		var n map[string]json.RawMessage
		if err := json.Unmarshal(object, &n); err != nil {
			return "", err
		}
		if err := json.Unmarshal(n["uid"], &uid); err != nil {
			return "", err
		}
		if err := r.writeObject(ctx, uid, object, n, o); err != nil {
			return "", fmt.Errorf("node %s: %w", uid, err)
		}
		if isShort := len(n[r.p.Name]) < 2*maxEdges; isShort || !r.hasEdgePages() {
			return uid, nil
		}
		var all []json.RawMessage
		if err := json.Unmarshal(n[r.p.Name], &all); err != nil || len(all) != maxEdges {
			return uid, err
		}
		written += len(all)
		skip := fmt.Sprintf(", offset: %d", written)
		if r.typ == types.UID {
			var last struct{ UID string }
			if err := json.Unmarshal(all[len(all)-1], &last); err != nil {
				return uid, err
			}
			skip = ", after: " + last.UID
		}
		rest, err := r.read(ctx, "uid("+uid+")", skip)
		if err != nil || len(rest.objects) == 0 {
			return uid, err
		}
		object, maxEdges = rest.objects[0], rest.maxEdges
	}
}

// writeObject writes the response for a graph node. Its fields are n.
func (r *pageReader) writeObject(
	ctx context.Context, uid string, object json.RawMessage, n map[string]json.RawMessage, o *Output,
) (err error) {
	if r.p.Name == schema.TypePredicate {
		if object, err = withoutBuiltInTypes(object, n); err != nil {
			return err
		}
	}
	if r.typ == types.Password && n[r.p.Name] == nil { // the user has lost the permission, or another server has responded
		o.Omitted[r.p.Name] = 1
	}
	if !o.JSON || r.fit != nil {
		err = dgraphNode(nquad.Node{Kind: nquad.Named, Name: uid}, r.p, r.typ, n, func(q *nquad.Quad) error {
			if r.fit != nil {
				if err := r.fit.add(ctx, q); err != nil || o.JSON {
					return err
				}
			}
			return o.write(q)
		})
	}
	if err != nil || !o.JSON {
		return err
	}
	if len(n) == 1 { // only the uid, after the last edge
		return nil
	}
	if object, err = mutationObject(r.p, r.typ, object, n); err != nil {
		return err
	}
	return o.object(object)
}

// mayDependOnSize reports whether a query that failed with err may succeed with a smaller page. Dgraph reports an exceeded limit or timeout
// with various codes.
func mayDependOnSize(err error) bool {
	c := fault.ClassOf(err)
	return c != fault.Unauthenticated && c != fault.Denied && c != fault.Aborted
}

// dgraphNode writes the values or edges of one predicate and graph node.
func dgraphNode(
	subject nquad.Node, p schema.JSONPredicate, typ types.ID, fields map[string]json.RawMessage, write func(*nquad.Quad) error,
) error {
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		name, lang, _ := strings.Cut(key, "@")
		if name != p.Name || strings.Contains(lang, "|") {
			continue // uid, or facets
		}
		all := []json.RawMessage{fields[key]}
		if isList := fields[key][0] == '[' && (typ != types.Vector || p.List); isList {
			all = nil // otherwise, Unmarshal would write the first element into fields
			if err := json.Unmarshal(fields[key], &all); err != nil {
				return err
			}
		}
		byIndex := map[string]map[string]json.RawMessage{}
		for i, raw := range all {
			q := nquad.Quad{Subject: subject, Predicate: p.Name, Lang: lang}
			facets := fields
			var err error
			if typ == types.UID {
				clear(byIndex)
				facets = nil // a new map, because Unmarshal would keep the keys of fields
				if err := json.Unmarshal(raw, &facets); err != nil {
					return err
				}
				q.Object.Kind = nquad.Named
				if err := json.Unmarshal(facets["uid"], &q.Object.Name); err != nil {
					return err
				}
			} else if q.Value, err = responseValue(raw, typ); err != nil {
				return err
			}
			if q.Facets, err = dgraphFacets(facets, byIndex, key+"|", i); err != nil {
				return err
			}
			if err := write(&q); err != nil {
				return err
			}
		}
	}
	return nil
}

// dgraphFacets returns the facets of element i. For a list of values, a response has an object for each facet, with the indexes of the
// elements as keys. byIndex keeps these objects for the next elements, so that each is decoded once.
func dgraphFacets(
	fields map[string]json.RawMessage, byIndex map[string]map[string]json.RawMessage, prefix string, i int,
) (facets []graph.Facet, err error) {
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		name, ok := strings.CutPrefix(key, prefix)
		if !ok {
			continue
		}
		raw := fields[key]
		if raw[0] == '{' && !isTyped(raw) {
			object, isDecoded := byIndex[key]
			if !isDecoded {
				if err := json.Unmarshal(raw, &object); err != nil {
					return nil, err
				}
				byIndex[key] = object
			}
			if raw = object[fmt.Sprint(i)]; raw == nil {
				continue
			}
		}
		v, err := types.ParseFacetJSON(raw)
		if err != nil {
			return nil, err
		}
		facets = append(facets, graph.Facet{Key: name, Value: v})
	}
	return facets, nil
}
