package mutation

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/mutation/nquad"
	"dragg/query/task"
	"dragg/schema"
)

// Step is one mutation of a request.
type Step struct {
	Set, Delete []nquad.Quad
	// DeletesOwned makes each deletion S P * also delete the targets of P if it has @owns, as S * * does.
	DeletesOwned bool
	// KeepsFurther keeps the further relationships of the pairs whose edges the step deletes. Its author maintains the companions.
	KeepsFurther bool
	// DeletesRest promises that the transaction also deletes the data that S * * leaves.
	DeletesRest bool
	// DeletesExposed makes the request delete the data that S * * would leave without the protection of a rule, instead of failing.
	// Result.Steps then has one more step. It has no effect for a user with limited permissions.
	DeletesExposed bool
	// CheckImplied receives the implied deletions of the request, and may refuse them. It may be nil.
	CheckImplied func(*Implied) error
}

// DependsOnSchema reports whether the schema determines which predicates the step changes. Such a step must be built with a schema that
// is at least as new as its snapshot.
func (s Step) DependsOnSchema() bool {
	return s.DeletesOwned || slices.ContainsFunc(s.Delete, func(q nquad.Quad) bool { return q.StarPredicate || q.Subject.Kind == nquad.Star })
}

// Variables contains the variables defined by the query of an upsert. A nil Variables defines none.
type Variables interface {
	// UIDs returns the uids of a variable; for a value variable, the uids of the graph nodes with a value. It returns false if
	// the variable is not defined.
	UIDs(name string) ([]graph.UID, bool)
	// Value returns the value of a value variable for uid.
	Value(name string, uid graph.UID) (types.Value, bool)
}

// Resolver provides uids and data to a Builder.
type Resolver interface {
	// NewUIDs allocates n consecutive uids.
	NewUIDs(ctx context.Context, n int) (graph.UID, error)
	// CheckUID returns an error if u has not been leased.
	CheckUID(ctx context.Context, u graph.UID) error
	// Read executes tasks at the transaction's start timestamp. The results include the transaction's own writes.
	Read(ctx context.Context, batch []task.Task) ([]task.Result, error)
}

// Builder converts the mutations of one request to edges. It is not safe for concurrent use.
type Builder struct {
	Schema   schema.Snapshot
	Vars     Variables
	Resolver Resolver
	// Sealer protects deletions against concurrent transactions. It may be nil.
	Sealer Sealer
	// Skipped contains the mutations of the request whose conditions are false. The user needs the permissions for them, too.
	Skipped []Step
	// MaxEdges is the maximum number of edges of a request, including those from variables.
	MaxEdges int
	// MaxBytes is the maximum total size of the values and facets; 0 means no limit.
	MaxBytes int
	// Reserve reserves memory for the edges of variables, before they are added. bytes is the total for the request. It may be nil.
	Reserve func(bytes int) error
	// HidesNodes keeps the uids of other graph nodes out of errors, even if Schema does not limit the user.
	HidesNodes bool
	// MayRead reports whether the user may read a predicate. Errors do not show which value of another one is a duplicate. It may be nil.
	MayRead func(predicate string) bool
	// HasRules reports whether a type has rules for graph nodes. It may be nil.
	HasRules func(typeName string) bool

	assigned map[string]graph.UID // uids of blank nodes and of variables without matches, by their key in the response
}

// Result is a request that is ready to be written.
type Result struct {
	// Steps holds the edges of each step, in order. Steps may be empty.
	Steps [][]graph.Edge
	// Edges is the total number of edges.
	Edges int
	// Bytes is the total size of the values and facets.
	Bytes int
	// UIDs contains the uids of new graph nodes: those of blank nodes by name, and those of variables without matches by
	// "uid(v)".
	UIDs map[string]graph.UID
	// NewPredicates contains the definitions inferred for unknown predicates. After they are created, the request must be built
	// again, because its passwords are not hashed yet. Blank nodes keep their uids.
	NewPredicates []*schema.Predicate
	// Implied describes the edges that no statement names.
	Implied Implied
	// Keys contains the conflict keys that the directives @unique of types need, in addition to those of the edges.
	Keys []uint64
	// Warnings describes the values that lose a part when they get the type of their predicate.
	Warnings []string

	schema  schema.Snapshot // with NewPredicates
	edges   []graph.Edge    // the memory of all Steps
	secrets secrets
}

// maxNameBytes is the maximum length of a predicate name.
const maxNameBytes = 1<<16 - 1

// Build validates the steps and returns their edges. It calls Expand, Check and HashPasswords.
func (b *Builder) Build(ctx context.Context, steps []Step) (*Result, error) {
	built, err := b.Expand(ctx, steps)
	if err != nil {
		return nil, err
	}
	if err := b.Check(ctx, built); err != nil {
		return nil, err
	}
	if err := built.HashPasswords(ctx); err != nil {
		return nil, err
	}
	return built, nil
}

// Expand returns the edges of the steps, which must not be written before Check and HashPasswords. It reads only the data of the graph
// nodes of SearchedNodes, and data that is deleted with theirs.
func (b *Builder) Expand(ctx context.Context, steps []Step) (*Result, error) {
	quads := 0
	for _, s := range steps {
		if err := checkQuads(s); err != nil {
			return nil, err
		}
		quads += len(s.Set) + len(s.Delete)
	}
	if err := b.checkPermissions(steps); err != nil {
		return nil, err
	}
	if err := b.assignBlanks(ctx, steps); err != nil {
		return nil, err
	}
	unknown, err := b.infer(steps)
	if err != nil {
		return nil, err
	}
	all := b.Schema.With(schema.Update{Predicates: unknown})
	e := expansion{b: b, schema: all, edges: make([]graph.Edge, 0, quads)}
	built := &Result{UIDs: b.assigned, NewPredicates: unknown, Steps: make([][]graph.Edge, 0, len(steps))}
	for i := range steps {
		from := len(e.edges)
		if err := e.step(ctx, steps[i:]); err != nil {
			return nil, err
		}
		built.Steps = append(built.Steps, e.edges[from:])
	}
	if err := e.checkProtected(ctx); err != nil {
		return nil, err
	}
	if len(e.exposed.Delete) > 0 {
		from := len(e.edges)
		if err := e.step(ctx, []Step{e.exposed}); err != nil {
			return nil, err
		}
		built.Steps = append(built.Steps, e.edges[from:])
	}
	// A later step may have moved e.edges to a larger array. All steps must share the last array, in which HashPasswords works.
	rest := e.edges
	for i, step := range built.Steps {
		built.Steps[i], rest = slices.Clip(rest[:len(step)]), rest[len(step):]
	}
	built.Edges, built.Bytes, built.Implied, built.Warnings = len(e.edges), e.bytes, e.implied, e.warnings
	built.schema, built.edges, built.secrets = all, e.edges, e.secrets
	return built, nil
}

// Check returns an error if the result of Expand violates @unique. Otherwise it adds the conflict keys. Its error depends on data that the
// user may not see, so the caller must authorize the edges first.
func (b *Builder) Check(ctx context.Context, r *Result) (err error) {
	if err := b.checkUnique(ctx, r.schema, r.edges); err != nil {
		return err
	}
	r.Keys, err = b.checkRules(ctx, r.schema, r.edges)
	return err
}

// HashPasswords replaces the passwords in the edges by their hashes. It takes long, so it comes after the checks.
func (r *Result) HashPasswords(ctx context.Context) error {
	if len(r.NewPredicates) > 0 { // the request is built again
		return nil
	}
	return r.secrets.hash(ctx, r.edges)
}

// SearchedNodes returns the graph nodes that deletions name if the stored data determines their edges: those of S * *, * P O and * * O, and
// of S P * with DeletesOwned.
func (b *Builder) SearchedNodes(steps []Step) (uids []graph.UID) {
	for _, s := range steps {
		for i := range s.Delete {
			switch q := &s.Delete[i]; {
			case q.Subject.Kind == nquad.Star:
				uids = b.appendNamed(uids, q.Object)
			case q.StarPredicate || s.DeletesOwned && q.IsStar():
				uids = b.appendNamed(uids, q.Subject)
			}
		}
	}
	return uids
}

// appendNamed appends the existing graph nodes that n stands for. It leaves errors to Expand.
func (b *Builder) appendNamed(uids []graph.UID, n nquad.Node) []graph.UID {
	if n.Kind == nquad.Variable {
		found, _ := b.uidsOf(n.Name)
		return append(uids, found...)
	}
	if u, err := strconv.ParseUint(n.Name, 0, 64); err == nil && u != 0 && n.Kind == nquad.Named {
		return append(uids, graph.UID(u))
	}
	return uids
}

// hides reports whether the user may not read a predicate.
func (b *Builder) hides(predicate string) bool { return b.MayRead != nil && !b.MayRead(predicate) }

// checkPermissions returns an error that lists the predicates that the user may not write, whether they exist or not.
func (b *Builder) checkPermissions(steps []Step) error {
	if !b.Schema.IsLimited() {
		return nil
	}
	var denied []string
	for _, s := range slices.Concat(steps, b.Skipped) {
		for _, list := range [][]nquad.Quad{s.Set, s.Delete} {
			for i := range list {
				if q := &list[i]; !q.StarPredicate && b.Schema.Forbids(q.Predicate) {
					denied = append(denied, q.Predicate)
				}
			}
		}
	}
	if len(denied) == 0 {
		return nil
	}
	slices.Sort(denied)
	return fault.New(fault.Denied, "unauthorized to mutate following predicates: %s", strings.Join(slices.Compact(denied), " "))
}

// checkQuads returns an error for invalid wildcards, and for invalid names of predicates that the step sets.
func checkQuads(s Step) error {
	for i := range s.Set {
		q := &s.Set[i]
		if q.Subject.Kind == nquad.Star || q.StarPredicate || q.IsStar() {
			return fmt.Errorf("Cannot use star in set n-quad: %s", describe(q))
		}
		if err := checkName(q.Predicate); err != nil {
			return err
		}
	}
	for i := range s.Delete {
		q := &s.Delete[i]
		isIncoming := q.Subject.Kind == nquad.Star && q.Object.Kind != nquad.Absent && !q.IsStar()
		if !isIncoming && (q.Subject.Kind == nquad.Star || q.StarPredicate && !q.IsStar()) {
			return fmt.Errorf("Only valid wildcard delete patterns are 'S * *' and 'S P *', or '* * O' and '* P O' with a node O: %s; "+
				"to drop a predicate use alter", describe(q))
		}
	}
	return nil
}

func checkName(name string) error {
	switch {
	case len(name) > maxNameBytes:
		return fmt.Errorf("Predicate name length cannot be bigger than 2^16. Predicate: %.80s...", name)
	case name == "":
		return fmt.Errorf("key error: a predicate must have a name")
	case strings.HasPrefix(name, "~"):
		return fmt.Errorf("key error: predicate %q may not start with ~, which marks a reverse edge; set the forward edge", name)
	}
	if err := schema.CheckPredicateName(name); err != nil {
		return fmt.Errorf("key error: %w", err)
	}
	return nil
}

func describe(q *nquad.Quad) string {
	subject := q.Subject.Name
	if q.Subject.Kind == nquad.Star {
		subject = "*"
	}
	return fmt.Sprintf("subject %s, predicate %s", subject, q.Predicate)
}

// assignBlanks assigns a uid to every blank node and every variable without matches that occur in a Set.
func (b *Builder) assignBlanks(ctx context.Context, steps []Step) error {
	var fresh []string
	note := func(n nquad.Node) {
		key := b.keyOf(n)
		if key == "" {
			return
		}
		if _, ok := b.assigned[key]; !ok {
			if b.assigned == nil {
				b.assigned = map[string]graph.UID{}
			}
			b.assigned[key] = 0
			fresh = append(fresh, key)
		}
	}
	for _, s := range steps {
		for i := range s.Set {
			note(s.Set[i].Subject)
			note(s.Set[i].Object)
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	first, err := b.Resolver.NewUIDs(ctx, len(fresh))
	if err != nil {
		return err
	}
	for i, key := range fresh {
		b.assigned[key] = first + graph.UID(i)
	}
	return nil
}

// keyOf returns the key under which the response reports the uid of n, or "" if n is not a new graph node.
func (b *Builder) keyOf(n nquad.Node) string {
	switch n.Kind {
	case nquad.Blank:
		return n.Name
	case nquad.Variable:
		if uids, ok := b.uidsOf(n.Name); ok && len(uids) == 0 {
			return "uid(" + n.Name + ")"
		}
	default:
	}
	return ""
}

func (b *Builder) uidsOf(variable string) ([]graph.UID, bool) {
	if b.Vars == nil {
		return nil, false
	}
	return b.Vars.UIDs(variable)
}

// resolve returns the uids of the graph nodes that n stands for. It stores a single uid in buf, to avoid an allocation. If
// deletes is set, a variable without matches has no uids.
func (b *Builder) resolve(ctx context.Context, n nquad.Node, deletes bool, buf *[1]graph.UID) ([]graph.UID, error) {
	switch n.Kind {
	case nquad.Named:
		u, err := strconv.ParseUint(n.Name, 0, 64)
		if err != nil {
			return nil, fmt.Errorf("%q is not a node: use a uid, _:name or uid(v): %w", n.Name, err)
		}
		if u == 0 {
			return nil, fmt.Errorf("UID must to be greater than 0")
		}
		buf[0] = graph.UID(u)
		return buf[:], b.Resolver.CheckUID(ctx, graph.UID(u))
	case nquad.Blank:
		u, ok := b.assigned[n.Name]
		if !ok {
			return nil, fmt.Errorf("UID not found/generated for xid _:%s", n.Name)
		}
		buf[0] = u
		return buf[:], nil
	case nquad.Variable:
		uids, ok := b.uidsOf(n.Name)
		switch {
		case !ok:
			return nil, fmt.Errorf("variables [%s] not defined", n.Name)
		case len(uids) > 0 || deletes:
			return uids, nil
		}
		buf[0] = b.assigned["uid("+n.Name+")"]
		return buf[:], nil
	default:
		return nil, fmt.Errorf("the subject of a statement is not a node")
	}
}
