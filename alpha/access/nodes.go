package access

import (
	"context"
	"log/slog"
	"slices"
	"strconv"

	"dragg/alpha/lookup"
	"dragg/cluster/noderule"
	"dragg/dql"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/query"
	"dragg/query/plan"
	"dragg/query/task"
	"dragg/schema"
)

// Nodes is a task.Runner that limits a snapshot to the graph nodes that a user may see, and to the edges between them. Its
// results are the same as in a database without the hidden graph nodes.
//
// A graph node is hidden if one of its types has rules, and none of them lets the user see it. Nodes evaluates the rules once for
// each graph node, and for all new graph nodes of a batch together. Counts and pages must not include hidden edges. So Nodes
// counts and paginates the visible edges itself, and reads longer pages if necessary. Calls of Run must not overlap.
type Nodes struct {
	cfg   NodesConfig
	rules *nodeRules
	// plan is the query that selects the visible graph nodes from a list of graph nodes. It is nil until it is needed.
	plan *plan.Plan
	// present is like plan, with the values that the variables of the rules have in cfg.Present.
	present *plan.Plan
	// evaluated contains the graph nodes for which the rules were evaluated. hidden contains the evaluated graph nodes that the
	// user may not see. Both are in ascending order.
	evaluated, hidden []graph.UID
	hiddenFurther     []graph.UID // the further relationships that were read and lead to hidden graph nodes, in ascending order
}

// NodesConfig has the dependencies of Nodes.
type NodesConfig struct {
	Runner task.Runner
	Schema schema.Snapshot // schema of all namespaces
	// Options are the limits of the user's queries. They also apply to the queries that evaluate the rules.
	Options query.Options
	Logger  *slog.Logger
	// Present is the newest snapshot; nil if there has been no commit since the snapshot of Runner.
	Present *Present
}

// Present is the newest snapshot, for a request that reads an older one. What a user may no longer see is also hidden in the past.
type Present struct {
	Runner task.Runner // reads only committed data
	Ts     graph.Timestamp
	// Past reads the older snapshot without the pending changes of the transaction.
	Past task.Runner
}

var _ task.Runner = (*Nodes)(nil)

// HasNodeRules reports whether rules for graph nodes apply to the user.
func (u *User) HasNodeRules() bool { return u != nil && u.nodes != nil }

// Nodes returns a runner for the part of a snapshot that the user may see, or nil if no rules for graph nodes apply to the
// user.
func (u *User) Nodes(c NodesConfig) *Nodes {
	if !u.HasNodeRules() {
		return nil
	}
	c.Schema = c.Schema.In(&schema.View{Namespace: u.Namespace}) // rules may use predicates that the user may not read
	return &Nodes{cfg: c, rules: u.nodes}
}

// absent is a uid without data. In a frontier, it stands for all hidden graph nodes: their results are equally empty.
const absent graph.UID = 0

// Run implements task.Runner.
//
// The frontiers and arguments of tasks may contain graph nodes for which the rules were not evaluated yet. To save a round, Run
// first treats these graph nodes as visible, and evaluates their rules together with the rules for the results. If one of these
// graph nodes is hidden, Run repeats the batch.
func (n *Nodes) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	return n.run(ctx, readTs, batch, edgeMargin)
}

// run implements Run. For a page of edges, it reads margin times as many as the page needs.
func (n *Nodes) run(ctx context.Context, readTs graph.Timestamp, batch []task.Task, margin int) ([]task.Result, error) {
	var arguments [][]graph.UID
	for i := range batch {
		arguments = append(arguments, batch[i].Frontier, batch[i].Func.UIDs)
	}
	isCertain := n.areKnown(arguments)
	results := make([]task.Result, len(batch))
	tasks := make([]task.Task, 0, len(batch))
	for i := range batch {
		var err error
		switch {
		case batch[i].IsRanking():
			results[i], err = n.rank(ctx, readTs, &batch[i])
		case batch[i].Root && n.canSearchTop(&batch[i]):
			results[i].Set, err = n.searchTop(ctx, readTs, &batch[i])
		case batch[i].Root:
			results[i].Set, err = n.search(ctx, readTs, &batch[i])
		default:
			tasks = append(tasks, n.prepare(&batch[i], margin))
		}
		if err != nil {
			return nil, err
		}
	}
	if len(tasks) == 0 {
		return results, nil
	}
	found, err := n.cfg.Runner.Run(ctx, readTs, tasks)
	if err != nil && isCertain {
		return nil, err
	}
	lists := slices.Clone(arguments)
	for i := range found {
		lists = append(lists, distinct(found[i].Targets, len(found[i].Offsets) == 2))
		if ends := otherEnds(&tasks[i], &found[i]); ends != nil {
			lists = append(lists, distinct(ends, false))
		}
	}
	if err := n.evaluateRules(ctx, readTs, lists...); err != nil {
		return nil, err
	}
	if !isCertain && (err != nil || n.areHidden(arguments)) {
		return n.run(ctx, readTs, batch, margin)
	}
	for i, next := 0, 0; i < len(batch); i++ {
		if batch[i].Root || batch[i].IsRanking() {
			continue
		}
		n.hideFurther(&batch[i], &found[next])
		if n.lacksEdges(&batch[i], &tasks[next], &found[next]) {
			return n.run(ctx, readTs, batch, margin*searchGrowth)
		}
		if results[i], err = n.convertResult(&batch[i], tasks[next].Frontier, found[next]); err != nil {
			return nil, err
		}
		next++
	}
	return results, nil
}

// areKnown reports whether the rules were evaluated for all of the graph nodes.
func (n *Nodes) areKnown(lists [][]graph.UID) bool {
	return !slices.ContainsFunc(lists, func(uids []graph.UID) bool { return len(uidset.Difference(nil, uids, n.evaluated)) > 0 })
}

// areHidden reports whether at least one of the graph nodes is hidden.
func (n *Nodes) areHidden(lists [][]graph.UID) bool {
	return slices.ContainsFunc(lists, func(uids []graph.UID) bool { return len(uidset.Intersect(nil, uids, n.hidden)) > 0 })
}

// distinct returns uids in ascending order without duplicates. isAscending reports that they already are.
func distinct(uids []graph.UID, isAscending bool) []graph.UID {
	if isAscending || len(uids) < 2 {
		return uids
	}
	uids = slices.Clone(uids)
	slices.Sort(uids)
	return slices.Compact(uids)
}

// visible returns the graph nodes that are not hidden. The rules must have been evaluated for all of the given graph nodes.
func (n *Nodes) visible(uids []graph.UID) []graph.UID {
	if len(uids) == 0 || len(n.hidden) == 0 || len(uidset.Intersect(nil, uids, n.hidden)) == 0 {
		return uids
	}
	return uidset.Difference(nil, uids, n.hidden)
}

// dependsOnEdges reports whether hidden edges could change the result of a task.
func (n *Nodes) dependsOnEdges(t *task.Task) bool {
	if t.Kind == task.Edges {
		return true
	}
	def, ok := n.cfg.Schema.Predicate(t.Predicate)
	return ok && def.IsUID() && (t.Kind == task.Counts || t.Func.Count || t.Func.Name == task.Has ||
		t.Func.Name == task.UIDIn && schema.IsCompanion(t.Predicate.Name))
}

// replaceLimits returns the limits to use in place of a task's own, which would also count hidden edges. The query checks its own
// limits on the results.
func (n *Nodes) replaceLimits() task.Limits {
	return task.Limits{Edges: task.Quota{Limit: n.cfg.Options.MaxEdges}, Bytes: task.Quota{Limit: n.cfg.Options.MemoryBytes}}
}

// prepare returns the task to send to the underlying runner in place of t.
func (n *Nodes) prepare(t *task.Task, margin int) task.Task {
	conditionTask := *t
	conditionTask.Summary = 0 // it would include hidden graph nodes
	conditionTask.Limits, conditionTask.Func.UIDs = n.replaceLimits(), n.visible(t.Func.UIDs)
	if visible := n.visible(t.Frontier); len(visible) < len(t.Frontier) {
		conditionTask.Frontier = slices.Compact(append([]graph.UID{absent}, visible...)) // a query can name uid 0, too
	}
	if n.dependsOnEdges(t) {
		if t.Kind != task.Edges {
			conditionTask.Func = task.Func{}
		}
		conditionTask.Kind, conditionTask.Page, conditionTask.Distinct = task.Edges, graph.Page{}, false
		if schema.IsCompanion(t.Predicate.Name) {
			conditionTask.Facets = withOtherEnd(t)
		}
		if wanted := wantedEdges(t); wanted > 0 && wanted < maxPage/margin {
			conditionTask.Page = graph.Page{After: t.Page.After, First: wanted * margin}
		}
	}
	return conditionTask
}

// wantedEdges returns the number of visible edges of each graph node that a task on edges needs, or 0 for all.
func wantedEdges(t *task.Task) int {
	switch {
	case t.Kind == task.Edges && t.Page.First > 0:
		return min(t.Page.First, maxPage) + min(max(t.Page.Offset, 0), maxPage)
	case t.Func.Name == task.Has && !t.Func.Count:
		return 1
	}
	return 0
}

// lacksEdges reports whether a row of found, the result of the prepared task, ends before it has the visible edges that t needs.
func (n *Nodes) lacksEdges(t, prepared *task.Task, found *task.Result) bool {
	if prepared.Kind != task.Edges || prepared.Page.First == 0 {
		return false
	}
	hidden := n.hiddenTargets(t)
	for i := 1; i < len(found.Offsets); i++ {
		row := found.Targets[found.Offsets[i-1]:found.Offsets[i]]
		if len(row) == prepared.Page.First && len(row)-len(uidset.Intersect(nil, row, hidden)) < wantedEdges(t) {
			return true
		}
	}
	return false
}

// convertResult converts found, the result of the task from prepare, to the result of t. frontier is the frontier of the prepared
// task.
func (n *Nodes) convertResult(t *task.Task, frontier []graph.UID, found task.Result) (task.Result, error) {
	found.Lists, found.CacheHits = 0, 0 // statistics, which would include hidden data
	if !n.dependsOnEdges(t) {
		return expandResult(found, frontier, t.Frontier), nil
	}
	if found.Offsets == nil { // the reverse edges are incomplete; see task.Task.Optional
		return found, nil
	}
	found = visibleRows(expandResult(found, frontier, t.Frontier), n.hiddenTargets(t), t.Page)
	if t.Kind == task.Edges {
		return found, nil
	}
	counts := make([]int64, len(t.Frontier))
	for i := range counts {
		counts[i] = int64(found.Offsets[i+1] - found.Offsets[i])
		if t.Func.Name == task.UIDIn {
			counts[i] = int64(len(uidset.Intersect(nil, found.Targets[found.Offsets[i]:found.Offsets[i+1]], t.Func.UIDs)))
		}
	}
	if t.Kind == task.Counts {
		return task.Result{Counts: counts}, nil
	}
	matches, err := matching(t, t.Frontier, counts)
	return task.Result{Set: uidset.FromSorted(matches)}, err
}

// matching returns the graph nodes whose number of visible edges satisfies the function of a task.
func matching(t *task.Task, uids []graph.UID, counts []int64) (matches []graph.UID, err error) {
	var ranges lookup.CountRanges
	if t.Func.Count {
		if ranges, err = lookup.NewCountRanges(t.Func); err != nil {
			return nil, err
		}
	}
	for i, u := range uids {
		hasEdges := counts[i] > 0
		if ranges == nil && hasEdges || ranges.Has(counts[i]) && (hasEdges || !t.Root) { // a search at the root finds only graph nodes with edges
			matches = append(matches, u)
		}
	}
	return matches, nil
}

// expandResult converts a result for a frontier that begins with absent to a result for all graph nodes. Graph nodes that are not
// in the frontier are hidden, and get the result of absent.
func expandResult(found task.Result, frontier, all []graph.UID) task.Result {
	if len(frontier) == 0 || frontier[0] != absent {
		return found
	}
	if found.Offsets == nil && found.Counts == nil {
		if found.Set.Contains(absent) {
			others := uidset.Difference(nil, frontier, found.Set.Slice())
			found.Set = uidset.FromSorted(uidset.Difference(nil, all, others))
		}
		return found
	}
	var out task.Result
	if found.Offsets != nil {
		out.Offsets = make([]uint32, 1, len(all)+1)
	}
	next := 1
	for _, u := range all {
		row := 0
		if next < len(frontier) && frontier[next] == u {
			row, next = next, next+1
		}
		if found.Counts != nil {
			out.Counts = append(out.Counts, found.Counts[row])
			continue
		}
		from, to := found.Offsets[row], found.Offsets[row+1]
		out.Targets, out.Values = appendRow(out.Targets, found.Targets, from, to), appendRow(out.Values, found.Values, from, to)
		out.Langs, out.Facets = appendRow(out.Langs, found.Langs, from, to), appendRow(out.Facets, found.Facets, from, to)
		out.Offsets = append(out.Offsets, out.Offsets[len(out.Offsets)-1]+to-from)
	}
	return out
}

// appendRow appends the elements [from, to) of column, which may be nil.
func appendRow[T any](dst, column []T, from, to uint32) []T {
	if column == nil {
		return nil
	}
	return append(dst, column[from:to]...)
}

// visibleRows removes hidden graph nodes from the rows of edges, and then paginates each row.
func visibleRows(found task.Result, hidden []graph.UID, page graph.Page) task.Result {
	if len(hidden) == 0 && page == (graph.Page{}) {
		return found
	}
	out := task.Result{Offsets: make([]uint32, 1, len(found.Offsets)), Targets: make([]graph.UID, 0, len(found.Targets))}
	var row []graph.UID
	var positions []uint32 // positions of the elements of row in found
	for i := 1; i < len(found.Offsets); i++ {
		row, positions = row[:0], positions[:0]
		for j := found.Offsets[i-1]; j < found.Offsets[i]; j++ {
			if _, isHidden := slices.BinarySearch(hidden, found.Targets[j]); !isHidden {
				row, positions = append(row, found.Targets[j]), append(positions, j)
			}
		}
		lo, hi := lookup.PageBounds(page, row)
		out.Targets = append(out.Targets, row[lo:hi]...)
		out.Offsets = append(out.Offsets, uint32(len(out.Targets)))
		if found.Facets != nil {
			for _, j := range positions[lo:hi] {
				out.Facets = append(out.Facets, found.Facets[j])
			}
		}
	}
	return out
}

const (
	edgeMargin   = 2       // ratio of the edges that are read first to those that a page needs
	searchGrowth = 8       // if a page has too few visible graph nodes, the next one is larger by this factor
	maxPage      = 1 << 32 // limits the size and the offset of a requested page, so that their sum does not overflow
)

// search executes a task of kind Match with Root. It reads pages of matching graph nodes until it has enough visible ones.
func (n *Nodes) search(ctx context.Context, readTs graph.Timestamp, t *task.Task) (uidset.Set, error) {
	conditionTask, countsEdges, wanted := *t, n.dependsOnEdges(t), 0
	conditionTask.Summary = 0 // it would include hidden graph nodes
	conditionTask.Limits, conditionTask.TopN, conditionTask.Page = n.replaceLimits(), task.TopN{}, graph.Page{After: t.Page.After}
	if t.Page.First > 0 {
		wanted = min(t.Page.First, maxPage) + min(t.Page.Offset, maxPage)
		conditionTask.Page.First = wanted
	}
	run := func(t task.Task) (task.Result, error) {
		res, err := n.cfg.Runner.Run(ctx, readTs, []task.Task{t})
		if err != nil {
			return task.Result{}, err
		}
		return res[0], nil
	}
	if countsEdges && t.Func.Count { // hidden edges count in the index, so search for at least the lowest count
		if _, err := run(conditionTask); err != nil { // returns the error for an invalid condition
			return uidset.Set{}, err
		}
		ranges, err := lookup.NewCountRanges(t.Func)
		if err != nil {
			return uidset.Set{}, err
		}
		conditionTask.Func.Name, conditionTask.Func.Args = task.Ge, []string{strconv.FormatInt(max(ranges.Min(), 1), 10)}
	}
	var all []graph.UID
	for {
		found, err := run(conditionTask)
		if err != nil {
			return uidset.Set{}, err
		}
		candidates := found.Set.Slice()
		if err := n.evaluateRules(ctx, readTs, candidates); err != nil {
			return uidset.Set{}, err
		}
		matches := n.visible(candidates)
		if countsEdges && len(matches) > 0 {
			counts, err := n.Run(ctx, readTs, []task.Task{{Kind: task.Counts, Predicate: t.Predicate, Reverse: t.Reverse, Frontier: matches}})
			if err != nil {
				return uidset.Set{}, err
			}
			if matches, err = matching(t, matches, counts[0].Counts); err != nil {
				return uidset.Set{}, err
			}
		}
		all = append(all, matches...)
		if wanted == 0 || len(candidates) < conditionTask.Page.First || len(all) >= wanted {
			lo, hi := lookup.PageBounds(t.Page, all)
			return uidset.FromSorted(all[lo:hi]), nil
		}
		conditionTask.Page.After, conditionTask.Page.First = candidates[len(candidates)-1], conditionTask.Page.First*searchGrowth
	}
}

// evaluateRules evaluates the rules for the graph nodes that are not in n.evaluated. Each list is in ascending order without
// duplicates.
func (n *Nodes) evaluateRules(ctx context.Context, readTs graph.Timestamp, lists ...[]graph.UID) error {
	var columns [][]graph.UID
	for _, uids := range lists {
		if more := uidset.Difference(nil, uids, n.evaluated); len(more) > 0 {
			columns = append(columns, more)
		}
	}
	if len(columns) == 0 {
		return nil
	}
	unknown := columns[0]
	if len(columns) > 1 {
		unknown = uidset.MergeK(nil, columns...)
	}
	visible, err := n.evaluate(ctx, readTs, unknown)
	if err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if c := fault.ClassOf(err); c == fault.Aborted || c == fault.Unavailable { // an expired snapshot or a failed group, not the rules
			return err
		}
		// Log the error instead of returning it, because its text may contain a hidden value.
		n.cfg.Logger.Error("the rules for graph nodes cannot be evaluated", "err", err)
		return fault.New(fault.Unavailable, "the rules for graph nodes cannot be evaluated; see dragg access rule list and the server's log")
	}
	n.evaluated = uidset.Union(nil, n.evaluated, unknown)
	if len(visible) < len(unknown) {
		n.hidden = uidset.Union(nil, n.hidden, uidset.Difference(nil, unknown, visible))
	}
	return nil
}

// visibleVar is the query variable with the graph nodes that the rules let the user see.
const visibleVar = "visible"

// evaluate returns the graph nodes that the rules let the user see.
func (n *Nodes) evaluate(ctx context.Context, readTs graph.Timestamp, uids []graph.UID) (_ []graph.UID, err error) {
	if n.plan == nil {
		if n.plan, err = n.newPlan(ctx, n.cfg.Runner, readTs); err != nil {
			return nil, err
		}
	}
	now := n.cfg.Present
	if uids, err = n.permitted(ctx, n.plan, n.cfg.Runner, readTs, uids); err != nil || now == nil {
		return uids, err
	}
	if n.present == nil {
		if n.present, err = n.newPlan(ctx, now.Runner, now.Ts); err != nil {
			return nil, err
		}
	}
	if uids, err = n.permitted(ctx, n.present, now.Runner, now.Ts, uids); err != nil {
		return nil, err
	}
	return n.permitted(ctx, n.present, now.Past, readTs, uids) // no rule hides a deleted graph node in the present, because it has no type
}

// newPlan returns the query for the visible graph nodes. The variables of the rules have their values in the given snapshot.
func (n *Nodes) newPlan(ctx context.Context, runner task.Runner, readTs graph.Timestamp) (*plan.Plan, error) {
	filter, err := n.condition(ctx, runner, readTs)
	if err != nil {
		return nil, err
	}
	root := &dql.Block{Kind: dql.VarBlock, Var: visibleVar, Func: &dql.Func{Name: "uid"}, Filter: filter}
	return plan.Build(&dql.Document{Blocks: []*dql.Block{root}}, n.cfg.Schema)
}

// permitted executes a result of newPlan for the given graph nodes.
func (n *Nodes) permitted(ctx context.Context, p *plan.Plan, r task.Runner, readTs graph.Timestamp, uids []graph.UID) ([]graph.UID, error) {
	if len(uids) == 0 {
		return nil, nil
	}
	p.Blocks[0].Fn.UIDs = uids // a plan may be changed between executions
	res, err := query.Execute(ctx, p, r, readTs, n.cfg.Options)
	if err != nil {
		return nil, err
	}
	defer res.Release()
	return slices.Clone(res.Vars[visibleVar].UIDs), nil
}

// condition returns the filter for visible graph nodes. For each type with rules, a graph node must not have the type, or must
// match one of the rules.
func (n *Nodes) condition(ctx context.Context, runner task.Runner, readTs graph.Timestamp) (*dql.Filter, error) {
	all := &dql.Filter{Op: dql.FilterAnd}
	for _, name := range n.rules.types {
		hasType := &dql.Filter{Op: dql.FilterFunc, Func: noderule.HasType(name)}
		one, seesAll := &dql.Filter{Op: dql.FilterOr, Children: []*dql.Filter{{Op: dql.FilterNot, Children: []*dql.Filter{hasType}}}}, false
		for _, rule := range n.rules.rules[name] {
			rule, err := rule.Bind(n.cfg.Schema)
			if err != nil {
				return nil, err
			}
			filter := rule.Filter
			if len(rule.Variables) > 0 {
				vars, err := n.evaluateVariables(ctx, runner, readTs, rule.Variables)
				if err != nil {
					return nil, err
				}
				filter = rule.FilterWith(vars)
			}
			seesAll = seesAll || filter.Op == dql.FilterAnd && len(filter.Children) == 0
			one.Children = append(one.Children, filter)
		}
		if !seesAll {
			all.Children = append(all.Children, one)
		}
	}
	return all, nil
}

// evaluateVariables executes the blocks that define the variables of a rule, and returns their values.
func (n *Nodes) evaluateVariables(
	ctx context.Context, runner task.Runner, readTs graph.Timestamp, blocks []*dql.Block,
) (map[string]*query.Var, error) {
	p, err := plan.Build(&dql.Document{Blocks: blocks}, n.cfg.Schema)
	if err != nil {
		return nil, err
	}
	res, err := query.Execute(ctx, p, runner, readTs, n.cfg.Options)
	if err != nil {
		return nil, err
	}
	defer res.Release()
	return res.Vars, nil
}
