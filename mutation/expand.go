package mutation

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/query/task"
	"dragg/schema"
)

// expansion collects the edges of a request.
type expansion struct {
	b      *Builder
	schema schema.Snapshot
	edges  []graph.Edge
	bytes  int // total size of values and facets
	// subject and object are buffers for resolve.
	subject, object [1]graph.UID
	secrets         secrets
	// facetVars contains the facets of the present statement that have the values of variables.
	facetVars []facetVar
	implied   Implied
	warnings  []string
	remaining []Step             // the present step and the later ones
	stepStart int                // index of the first edge of the present step
	cleared   map[nodeField]bool // fields whose edges the present step deletes; set by deleteEdgesTo
	// tracksFurther reports that the expansion, and not the author of the present step, maintains the companions.
	tracksFurther bool
	// lost contains the pairs of the present step that deleteFurther has to process.
	lost      map[graph.Predicate]*lostPairs
	protected []graph.UID        // see noteProtected
	exposed   Step               // deletes the data that checkProtected has found; see Step.DeletesExposed
	removed   map[nodeField]bool // the fields from which deletions in GraphQL delete
}

// step adds the edges of the first of the remaining steps.
func (e *expansion) step(ctx context.Context, remaining []Step) error {
	s := remaining[0]
	s.Set, s.Delete = joinVectors(s.Set, e.schema), joinVectors(s.Delete, e.schema)
	s.Set, s.Delete = joinLists(s.Set, e.schema), joinLists(s.Delete, e.schema)
	e.stepStart, e.remaining = len(e.edges), remaining
	e.tracksFurther = e.schema.ExpectsFurther() && !s.KeepsFurther
	if err := e.deleteQuads(ctx, s); err != nil {
		return err
	}
	for i := range s.Set {
		if err := e.addQuad(ctx, &s.Set[i], false); err != nil {
			return err
		}
	}
	if err := e.checkStandIns(ctx); err != nil {
		return err
	}
	if err := e.mirrorFurther(ctx); err != nil {
		return err
	}
	return e.deleteFurther(ctx)
}

// edgeBytes is the approximate memory of an edge without its value.
const edgeBytes = 128

// add adds an edge, unless the variable of one of its facets has no value.
func (e *expansion) add(edge graph.Edge) error {
	if len(e.facetVars) > 0 {
		if ok, err := e.b.addFacets(&edge, e.facetVars); !ok {
			return err
		}
	}
	if n := len(e.edges); n == cap(e.edges) && e.b.Reserve != nil { // append allocates up to twice the memory
		if err := e.b.Reserve(2 * n * edgeBytes); err != nil {
			return err
		}
	}
	if e.edges = append(e.edges, edge); len(e.edges) > e.b.MaxEdges {
		return fmt.Errorf("the mutation has more than %d N-Quads after the expansion of its variables", e.b.MaxEdges)
	}
	size := edge.Value.Size()
	if size > maxValueBytes {
		return fmt.Errorf("the value of predicate %s for node %s has %d bytes, the maximum is %d",
			edge.Predicate, edge.Subject, size, maxValueBytes)
	}
	for _, f := range edge.Facets {
		size += len(f.Key) + f.Value.Size()
	}
	if e.bytes += size; e.b.MaxBytes > 0 && e.bytes > e.b.MaxBytes {
		return fmt.Errorf("the mutation writes more than %d bytes after the expansion of its variables: split it", e.b.MaxBytes)
	}
	return nil
}

// maxValueBytes is the maximum size of a value. The Raft log entry with the value must be much smaller than the largest message
// between nodes.
const maxValueBytes = 32 << 20

// addQuad adds the edges of one statement: one for each pair of subject and object.
func (e *expansion) addQuad(ctx context.Context, q *nquad.Quad, deletes bool) error {
	def, known := e.schema.Predicate(e.schema.Resolve(q.Predicate))
	if !known {
		return nil // a deletion; for unknown predicates that the request sets, there is an inferred definition
	}
	if schema.IsToCompanion(def.Name.Name) && e.tracksFurther {
		return nil // see mirrorFurther
	}
	if err := checkKind(q, def, deletes); err != nil {
		if deletes {
			return nil // a deletion may refer to data that is now invalid
		}
		return err
	}
	subjects, err := e.b.resolve(ctx, q.Subject, deletes, &e.subject)
	if err != nil {
		return err
	}
	edge := graph.Edge{Predicate: def.Name, Op: graph.Set, Lang: q.Lang, Facets: q.Facets}
	if deletes {
		edge.Op, edge.Facets = graph.Delete, nil
	} else if e.facetVars, err = e.b.bindFacets(q, subjects); err != nil {
		return err
	}
	defer func() { e.facetVars = nil }()
	switch {
	case q.IsStar():
		edge.Op = graph.DeleteAll
		return e.addAll(subjects, edge)
	case q.ValueOf != "":
		return e.valueOf(q.ValueOf, subjects, edge, def)
	case q.HasValue():
		if edge.Value, err = e.convert(literal(q, def), q.Digits, def, deletes); err != nil {
			return err
		}
		if !deletes && len(subjects) > 0 {
			e.warnIfSeveral(q, def, false)
		}
		from := len(e.edges)
		if err := e.addAll(subjects, edge); err != nil {
			return err
		}
		return e.secrets.add(def, edge.Op, from, len(e.edges))
	}
	objects, err := e.b.resolve(ctx, q.Object, deletes, &e.object)
	if err != nil {
		return err
	}
	if n := len(subjects) * len(objects); len(e.facetVars) > 0 && n > e.b.MaxEdges { // add does not count the edges that it skips
		return fmt.Errorf("the mutation has more than %d N-Quads after the expansion of its variables", e.b.MaxEdges)
	}
	from := len(e.edges)
	for _, o := range objects {
		edge.Object = o
		if err := e.addAll(subjects, edge); err != nil {
			return err
		}
	}
	if added := e.edges[from:]; !deletes && len(added) > 0 {
		e.warnIfSeveral(q, def, len(objects) > 1 && !def.List && repeatsSubject(added))
	}
	return nil
}

func (e *expansion) addAll(subjects []graph.UID, edge graph.Edge) error {
	for _, s := range subjects {
		edge.Subject = s
		if err := e.add(edge); err != nil {
			return err
		}
	}
	return nil
}

// valueOf adds an edge with the variable's value for each subject. Subjects without a value are skipped (docs/dql-facts.md,
// fact 110).
func (e *expansion) valueOf(variable string, subjects []graph.UID, edge graph.Edge, def *schema.Predicate) error {
	if _, ok := e.b.uidsOf(variable); !ok {
		return fmt.Errorf("variables [%s] not defined", variable)
	}
	for _, s := range subjects {
		v, ok := e.b.Vars.Value(variable, s)
		if !ok {
			continue
		}
		var err error
		if edge.Value, err = e.convert(v, "", def, edge.Op == graph.Delete); err != nil {
			return err
		}
		edge.Subject = s
		from := len(e.edges)
		if err := e.add(edge); err != nil {
			return err
		}
		if err := e.secrets.add(def, edge.Op, from, len(e.edges)); err != nil {
			return err
		}
	}
	return nil
}

// checkKind returns an error for a value of a uid predicate, an edge of a value predicate, or a language tag that the predicate
// does not support.
func checkKind(q *nquad.Quad, def *schema.Predicate, deletes bool) error {
	isEdge := q.Object.Kind != nquad.Absent && !q.IsStar()
	switch {
	case q.IsStar():
	case def.IsUID() && !isEdge:
		return fmt.Errorf("Input for predicate %q of type uid is scalar: %s", def.Name, describe(q))
	case !def.IsUID() && isEdge:
		return fmt.Errorf("Input for predicate %q of type scalar is uid: %s", def.Name, describe(q))
	case def.Type == types.Any && q.Origin == nquad.FromArray:
		return fmt.Errorf("the array for predicate %q of type any is no list: remove null, variables, lists and the facets of elements", def.Name)
	case def.Type == types.Vector && !def.List && (q.Origin == nquad.FromArray || !q.Value.Type().Textual() && q.Value.Type() != types.Vector):
		return fmt.Errorf("Input for predicate %q of type vector is not vector. "+
			"Did you forget to add quotes before []?", def.Name)
	}
	if q.Lang != "" && !def.Lang && !deletes {
		return fmt.Errorf("Attr: [%s] should have @lang directive in schema to take a value with the language tag %q",
			def.Name, q.Lang)
	}
	return nil
}

// maxTokenBytes is the maximum length of an index token plus the length of its predicate name (docs/dql-facts.md, fact 113). A key
// has at most 65,000 bytes, and its other parts need the rest.
const maxTokenBytes = 64900

// literal returns the value of a statement. For a bigfloat, it returns the decimal digits of a float, which 64 bits would round. A text
// keeps the digits of a whole number that is too large for an int.
func literal(q *nquad.Quad, def *schema.Predicate) types.Value {
	if def.Type.IsString() && q.Origin != nquad.FromRDF && q.Digits != "" && !strings.ContainsAny(q.Digits, ".eE") {
		return types.OfString(q.Digits)
	}
	if def.Type != types.BigFloat || q.Value.Type() != types.Float {
		return q.Value
	}
	return types.OfString(cmp.Or(q.Digits, q.Value.Text()))
}

// convert converts a value to the type of the schema. It does not hash passwords; secrets.hash does that at the end.
func convert(v types.Value, def *schema.Predicate, deletes bool) (types.Value, error) {
	if def.Type == types.Password && v.Type().Textual() {
		if deletes {
			return v, nil
		}
		return v, types.CheckNewPassword(v)
	}
	out, err := types.Convert(v, def.Type)
	if err != nil {
		return out, fmt.Errorf("predicate %s: %w", def.Name, err)
	}
	if !deletes && (def.Type.Textual() || def.Type == types.Any) && len(out.Str()) > maxTokenBytes-len(def.Name.Name) {
		return out, checkTokens(out, def)
	}
	return out, nil
}

// checkTokens returns an error if an index token of the text does not fit into a key.
func checkTokens(v types.Value, def *schema.Predicate) error {
	for _, t := range def.Index {
		tokens, err := t.AppendTokens(nil, v, "")
		if err != nil {
			return err
		}
		for _, token := range tokens {
			if len(token) > maxTokenBytes-len(def.Name.Name) {
				return fmt.Errorf("value in the mutation is too large for the index: a %s token of predicate %s has %d bytes, "+
					"the most is %d", t.Name(), def.Name, len(token), maxTokenBytes-len(def.Name.Name))
			}
		}
	}
	return nil
}

// deleteQuads adds the deletions of a step, and those that they imply.
func (e *expansion) deleteQuads(ctx context.Context, s Step) error {
	var roots []graph.UID
	for i := range s.Delete {
		if q := &s.Delete[i]; q.StarPredicate && q.IsStar() {
			resolved, err := e.b.resolve(ctx, q.Subject, true, &e.subject)
			if err != nil {
				return err
			}
			roots = append(roots, resolved...)
		}
	}
	roots = distinct(roots)
	owned, err := e.findOwned(ctx, s, roots)
	if err != nil {
		return err
	}
	if err := e.deleteNodes(ctx, roots); err != nil {
		return err
	}
	for i := range s.Delete {
		if q := &s.Delete[i]; !q.StarPredicate && q.Subject.Kind != nquad.Star {
			if err := e.addQuad(ctx, q, true); err != nil {
				return err
			}
		}
	}
	if err := e.completeRemoval(ctx); err != nil {
		return err
	}
	if err := e.deleteOwned(ctx, owned); err != nil {
		return err
	}
	if err := e.deleteIncoming(ctx, s.Delete); err != nil || s.CheckImplied == nil {
		return err
	}
	return s.CheckImplied(&e.implied)
}

// deleteNodes deletes the fields of all types of the graph nodes, and the type predicate (docs/dql-facts.md, fact 100). uids is ascending.
func (e *expansion) deleteNodes(ctx context.Context, uids []graph.UID) error {
	if len(uids) == 0 {
		return nil
	}
	res, err := e.b.Resolver.Read(ctx, []task.Task{{Kind: task.Values, Predicate: e.schema.Resolve(schema.TypePredicate), Frontier: uids}})
	if err != nil {
		return err
	}
	properties, err := e.propertiesOf(ctx, uids)
	if err != nil {
		return err
	}
	for i, u := range uids {
		typeNames := rowOf(&res[0], i)
		fields := e.fieldsOf(typeNames)
		for _, p := range properties[u] {
			if len(typeNames) > 0 && !slices.Contains(fields, p) {
				fields = append(fields, p)
			}
		}
		e.noteProtected(u, typeNames, fields)
		for _, p := range fields {
			if err := e.add(graph.Edge{Subject: u, Predicate: p, Op: graph.DeleteAll}); err != nil {
				return err
			}
		}
	}
	return nil
}

// propertiesOf returns the predicates of the type any in which deleted graph nodes have values, if the user may write them. They count as
// fields of every type: Cypher cannot always add them to a definition, and no rule would protect a value that outlives the types of its
// graph node. For the same reason, no concurrent transaction may add a value.
func (e *expansion) propertiesOf(ctx context.Context, nodes []graph.UID) (map[graph.UID][]graph.Predicate, error) {
	if !e.schema.ExpectsFurther() {
		return nil, nil
	}
	predicates := e.predicatesWhere(func(p *schema.Predicate) bool {
		return p.Type == types.Any && !schema.IsReserved(p.Name.Name) && !e.schema.Forbids(p.Name.Name)
	})
	if len(predicates) == 0 {
		return nil, nil
	}
	e.b.sealer().SealOutgoing(mark.AnyField(e.namespace()), nodes)
	fields, err := e.fieldsWithData(ctx, nodes, predicates)
	byNode := map[graph.UID][]graph.Predicate{}
	for _, f := range fields {
		byNode[f.uid] = append(byNode[f.uid], f.predicate)
	}
	return byNode, err
}

// fieldsOf returns the type predicate, and the predicates that the types list, without reverse edges. Without types it returns
// none. It omits predicates that the user may not write.
func (e *expansion) fieldsOf(typeNames []types.Value) []graph.Predicate {
	if len(typeNames) == 0 {
		return nil
	}
	var fields []graph.Predicate
	if p := e.schema.Resolve(schema.TypePredicate); !e.schema.IsLimited() || e.schema.Shows(p) {
		fields = append(fields, p)
	}
	for _, name := range typeNames {
		t, ok := e.schema.Type(name.Str())
		if !ok {
			continue
		}
		for _, f := range t.Fields {
			p := e.schema.Resolve(f)
			if _, known := e.schema.Predicate(p); known && !strings.HasPrefix(f, "~") && !slices.Contains(fields, p) {
				fields = append(fields, p)
			}
		}
	}
	return fields
}
