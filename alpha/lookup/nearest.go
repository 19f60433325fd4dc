package lookup

import (
	"context"
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// nearest executes task.Nearest. It ignores vectors whose length differs from that of the query. If all of them differ, it returns an
// error.
func (r *runner) nearest(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	if p.Vector == nil {
		return task.Result{}, notIndexed(p, "")
	}
	if !p.Exists {
		return task.Result{}, nil
	}
	query := t.Search.Vector
	if query == nil {
		l, err := r.row(p, false, t.Search.Node)
		if err != nil {
			return task.Result{}, err
		}
		if query, err = p.vector(l); err != nil || query == nil {
			return task.Result{}, err
		}
	}
	s := newVectorSearch(p.Vector.Metric(), t.Search, query)
	ok, err := r.compareCandidates(ctx, t, p, s)
	if err == nil && !ok {
		s = newVectorSearch(p.Vector.Metric(), t.Search, query)
		err = r.compareAll(ctx, t, p, s)
	}
	if err != nil {
		return task.Result{}, err
	}
	s.hasOtherLength = s.hasOtherLength && p.Type != types.Any // its lists need not be vectors of one model
	return s.result(t.IsPart)
}

// compareAll adds the vectors of all graph nodes of the task to s, so that the result is exact.
func (r *runner) compareAll(ctx context.Context, t *task.Task, p Tablet, s *vectorSearch) error {
	if !t.Root {
		return r.compareListed(ctx, t, p, s, t.Frontier)
	}
	return r.eachRow(ctx, p, 0, func(uid graph.UID, l posting.List) error { return r.compareList(t, p, s, uid, l) })
}

// Limits of compareCandidates.
const (
	// maxListedVectors is the size of a frontier up to which all of its vectors are compared.
	maxListedVectors = 500
	// A search for k neighbors first requests max(minCandidates, candidatesPerNeighbor*k) candidates. While these do not suffice, it
	// requests moreCandidates times as many.
	minCandidates         = 400
	candidatesPerNeighbor = 8
	moreCandidates        = 8
	// A search that needs more than maxVectorCandidates candidates compares all vectors instead, which needs less memory.
	maxVectorCandidates = 400_000
	// If the estimates are imprecise, a large share of all vectors could be among the nearest. A search that has read moreCandidates times
	// its first candidates therefore ends when it has read readFactor times as many vectors as up to its last new neighbor.
	readFactor = 3
)

// compareCandidates adds the vectors that the vector index finds, and those that the transaction has changed. It stops when the remaining
// vectors are probably too far away, and so finds about 99 of 100 neighbors. ok is false if the index cannot be used.
func (r *runner) compareCandidates(ctx context.Context, t *task.Task, p Tablet, s *vectorSearch) (ok bool, err error) {
	n := max(minCandidates, candidatesPerNeighbor*s.k)
	if n > maxVectorCandidates/moreCandidates || !t.Root && len(t.Frontier) <= maxListedVectors {
		return false, nil
	}
	vectors, own, err := r.vectors(ctx, p)
	if err != nil || vectors == nil {
		return false, err
	}
	if len(s.query) != vectors.Coder().Dims() {
		if vectors.HasOtherLengths() || !t.Root {
			return false, nil
		}
		nodes := vectors.Nodes() // all have the same length, so comparing one of them suffices to report the error
		return true, r.compareListed(ctx, t, p, s, uidset.Union(nil, own, nodes[:min(1, len(nodes))]))
	}
	query := vectors.Coder().Query(s.query)
	if query == nil {
		return false, nil
	}
	among, changed := []graph.UID(nil), own
	if !t.Root {
		among, changed = t.Frontier, uidset.Intersect(nil, own, t.Frontier)
	}
	if err := r.compareListed(ctx, t, p, s, changed); err != nil {
		return false, err
	}
	c := candidateReader{runner: r, task: t, tablet: p, search: s, minReads: moreCandidates * n, compared: map[graph.UID]bool{}}
	for _, u := range changed {
		c.compared[u] = true
	}
	for ; n <= maxVectorCandidates; n *= moreCandidates {
		found := vectors.Nearest(query, among, n)
		more, err := c.compare(ctx, found)
		if err != nil {
			return false, err
		}
		if !more || len(found) < n {
			return vectors.IsComplete() && (s.hasSameLength || !vectors.HasOtherLengths()), nil
		}
	}
	return false, nil
}

// candidateReader adds the vectors of candidates to a search.
type candidateReader struct {
	*runner
	task     *task.Task
	tablet   Tablet
	search   *vectorSearch
	minReads int
	compared map[graph.UID]bool
	// useful is the number of compared vectors up to the last one that has become a neighbor.
	useful int
}

// compare adds the vectors of candidates that may be near enough, except those that were compared before. more reports whether there may be
// neighbors after the last candidate.
func (c *candidateReader) compare(ctx context.Context, found []posting.VectorCandidate) (more bool, err error) {
	for _, candidate := range found {
		limit := c.search.limit()
		if candidate.MinDistance > limit || c.compared[candidate.Node] {
			continue
		}
		if len(c.compared) >= max(c.minReads, readFactor*c.useful) {
			return false, nil
		}
		if err := c.tick.check(ctx); err != nil {
			return false, err
		}
		l, err := c.row(c.tablet, false, candidate.Node)
		if err != nil {
			return false, err
		}
		before := len(c.search.best)
		if err := c.compareList(c.task, c.tablet, c.search, candidate.Node, l); err != nil {
			return false, err
		}
		c.compared[candidate.Node] = true
		if len(c.search.best) > before || c.search.limit() < limit {
			c.useful = len(c.compared)
		}
	}
	// The errors of the estimates differ, so the last candidate alone does not show that later ones are too far away.
	near := 0
	last := found[len(found)-len(found)/moreCandidates:]
	for _, candidate := range last {
		if candidate.MinDistance <= c.search.limit() {
			near++
		}
	}
	return near > len(last)/moreCandidates, nil
}

// vectors returns the vector index of a tablet, or nil if there is none for this view. own contains the graph nodes whose vectors the
// transaction has changed, in ascending order.
func (r *runner) vectors(ctx context.Context, p Tablet) (v *posting.Vectors, own []graph.UID, err error) {
	if v, err = r.view.Vectors(ctx, p.Incarnation, p.Vector.Metric()); err != nil {
		return nil, nil, fmt.Errorf("read the vectors of %s: %w", p.Name, err)
	}
	prefix := keys.DataPrefix(p.Incarnation)
	for key := range r.view.OwnKeys(prefix, keys.PrefixEnd(prefix)) {
		own = append(own, keys.UID(key))
	}
	return v, own, nil
}

// nodesWithVector returns the graph nodes that have a vector. ok is false if there is no vector index.
func (r *runner) nodesWithVector(ctx context.Context, p Tablet) (nodes uidset.Set, ok bool, err error) {
	vectors, own, err := r.vectors(ctx, p)
	if err != nil || vectors == nil {
		return uidset.Set{}, false, err
	}
	var present []graph.UID
	rows := r.rows(p, false, own)
	for i, uid := range own {
		if err := r.tick.check(ctx); err != nil {
			return uidset.Set{}, false, err
		}
		l, err := rows.list(i)
		if err != nil {
			return uidset.Set{}, false, err
		}
		if !l.IsEmpty() {
			present = append(present, uid)
		}
	}
	all := vectors.Nodes()
	if len(own) > 0 {
		all = uidset.Union(nil, uidset.Difference(nil, all, own), present)
	}
	return uidset.FromSorted(all), true, nil
}

// compareListed adds the vectors of the given graph nodes, which it reads from their posting lists.
func (r *runner) compareListed(ctx context.Context, t *task.Task, p Tablet, s *vectorSearch, nodes []graph.UID) error {
	rows := r.rows(p, false, nodes)
	for i, uid := range nodes {
		if err := r.tick.check(ctx); err != nil {
			return err
		}
		l, err := rows.list(i)
		if err != nil {
			return err
		}
		if err := r.compareList(t, p, s, uid, l); err != nil {
			return err
		}
	}
	return nil
}

// compareList adds the vector in a posting list.
func (r *runner) compareList(t *task.Task, p Tablet, s *vectorSearch, uid graph.UID, l posting.List) error {
	v, err := p.vector(l)
	if err != nil {
		return fmt.Errorf("%s of %s: %w", p.Name, uid, err)
	}
	if s.add(uid, v) {
		return r.checkNeighbors(t, s)
	}
	return nil
}

// checkNeighbors returns an error if the neighbors exceed the memory limit of the query.
func (r *runner) checkNeighbors(t *task.Task, s *vectorSearch) error {
	return r.checkLimits(t, &task.Result{}, len(s.best)*(task.TargetBytes+task.ValueBytes))
}

// vector returns the vector in a posting list, or nil if there is none.
func (p Tablet) vector(l posting.List) ([]float32, error) {
	v, ok, err := l.Value("")
	if err != nil || !ok {
		return nil, err
	}
	if p.Type == types.Any {
		return types.VectorIn(v), nil
	}
	if v, err = p.convertStored(v); err != nil {
		return nil, err
	}
	return v.Vector(), nil
}
