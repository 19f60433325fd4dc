package alter

import (
	"context"
	"fmt"
	"slices"

	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/mutation"
	"dragg/posting/uidset"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// ruleChecks checks the stored data against the directives @unique of types that a schema change adds, or whose fields it changes.
//
// All predicates of these rules get new epochs, and their groups refuse mutations that were checked without the rules; see
// shard.PrewriteRequest.SchemaTs. So does the type predicate if the change adds @owns, because an open deletion lacks the owned nodes.
type ruleChecks struct {
	a         *Alterer
	scans     []*mutation.UniqueScan
	checkedTs graph.Timestamp   // the scans contain the commits up to this timestamp
	forOwns   []graph.Predicate // the type predicate, if the change adds @owns
}

// Limits of the reading of changes.
const (
	maxCatchUps    = 5        // rounds before the fence
	fewChanged     = 1000     // changed graph nodes that may be left for the fence
	maxChangeBytes = 16 << 20 // changes in memory
)

// planRules returns an error if an update has a rule that does not fit its predicates, or changes them so that it no longer does.
func (a *Alterer) planRules(update schema.Update) (*ruleChecks, error) {
	c := &ruleChecks{a: a}
	current := a.shard.State().Schema()
	after := current.With(update)
	for _, p := range update.Predicates {
		if old, exists := current.Predicate(p.Name); p.Owns && !(exists && old.Owns) {
			c.forOwns = []graph.Predicate{{Namespace: p.Name.Namespace, Name: schema.TypePredicate}}
		}
		if err := checkStaysSuitable(current, after, p); err != nil {
			return nil, err
		}
	}
	if !after.HasUniqueRules() {
		return c, nil
	}
	for _, r := range affectedRules(after, update) {
		old, _ := current.In(&schema.View{Namespace: r.Type.Namespace}).Type(r.Type.Name)
		exists := old != nil && old.HasUnique(r.Fields)
		if err := after.CheckUniqueRule(r); err != nil && (!exists || current.CheckUniqueRule(r) == nil) {
			return nil, err
		}
		scan, err := mutation.NewUniqueScan(after, r)
		if err == nil && !(exists && comparesAlike(current, after, r)) {
			c.scans = append(c.scans, scan)
		}
	}
	return c, nil
}

// checkStaysSuitable returns an error if the new definition p makes a field unsuitable for a rule. This also protects a rule that lacks an
// index or another field.
func checkStaysSuitable(current, after schema.Snapshot, p *schema.Predicate) error {
	old, exists := current.Predicate(p.Name)
	for _, r := range after.UniqueRulesOf(p.Name) {
		if err := r.CheckField(p); err != nil && (!exists || r.CheckField(old) == nil) {
			return err
		}
	}
	return nil
}

// affectedRules returns the rules of the types of an update, and those that depend on its predicates.
func affectedRules(after schema.Snapshot, update schema.Update) (rules []schema.UniqueRule) {
	for _, t := range update.Types {
		rules = append(rules, t.UniqueRules()...)
	}
	for _, p := range update.Predicates {
		for _, r := range after.UniqueRulesOf(p.Name) {
			if !slices.ContainsFunc(rules, func(o schema.UniqueRule) bool { return o.Type == r.Type && slices.Equal(o.Fields, r.Fields) }) {
				rules = append(rules, r)
			}
		}
	}
	return rules
}

// comparesAlike reports whether the same values of a rule's fields are equal in both schemas.
func comparesAlike(before, after schema.Snapshot, r schema.UniqueRule) bool {
	old, err := before.UniqueFields(r)
	next, _ := after.UniqueFields(r)
	return err == nil && slices.EqualFunc(old, next, func(a, b *schema.Predicate) bool {
		return a.Type == b.Type || a.Type.IsString() && b.Type.IsString()
	})
}

// predicates returns the predicates on which the checked rules depend.
func (c *ruleChecks) predicates() (all []graph.Predicate) {
	for _, s := range c.scans {
		all = append(all, s.Rule().Predicates()...)
	}
	slices.SortFunc(all, graph.Predicate.Compare)
	return slices.Compact(all)
}

// addTo makes a plan fence the existing tablets of the rules, and give them new epochs.
func (c *ruleChecks) addTo(plan *alterPlan) error {
	st := c.a.shard.State()
	for _, p := range append(c.predicates(), c.forOwns...) {
		names := []graph.Predicate{p}
		for _, part := range st.Parts(p, graph.MaxTimestamp) {
			names = append(names, part.Name)
		}
		for _, name := range names {
			t, exists := st.TabletInZero(name)
			if !exists {
				continue
			}
			if def, ok := st.Schema().Predicate(name); ok && len(def.Building) > 0 {
				return fmt.Errorf("predicate %s: %w", p, ErrIndexing)
			}
			if !slices.ContainsFunc(plan.checked, func(o *pb.Tablet) bool { return o.Incarnation == t.Incarnation }) {
				plan.checked = append(plan.checked, t)
			}
			isChanged := func(ch *pb.PredicateChange) bool { return ch.Namespace == t.Namespace && ch.Predicate == t.Predicate }
			if !slices.ContainsFunc(plan.change.Predicates, isChanged) {
				plan.change.Predicates = append(plan.change.Predicates, unchanged(t, false))
			}
		}
	}
	return nil
}

// checkAll checks all data while writers continue, and then their changes, until few are left.
func (c *ruleChecks) checkAll(ctx context.Context) error {
	if len(c.scans) == 0 {
		return nil
	}
	start, err := c.a.timestamps.Next(ctx)
	if err != nil {
		return fmt.Errorf("allocating a timestamp: %w", err)
	}
	for _, s := range c.scans {
		if err := s.CheckAll(ctx, snapshotReader{c.a.peers, start}); err != nil {
			return err
		}
	}
	c.checkedTs = start.Ts
	for range maxCatchUps {
		if n, err := c.checkChanges(ctx); err != nil || n <= fewChanged {
			return err
		}
	}
	return nil
}

// checkChanges checks the graph nodes that have changed since the last check, and returns their number.
func (c *ruleChecks) checkChanges(ctx context.Context) (int, error) {
	if len(c.scans) == 0 {
		return 0, nil
	}
	start, err := c.a.timestamps.Next(ctx)
	if err != nil {
		return 0, fmt.Errorf("allocating a timestamp: %w", err)
	}
	nodes, err := c.changedNodes(ctx, start.MaxCommitTs)
	if err != nil {
		return 0, fmt.Errorf("reading the changes during the check of @unique: %w", err)
	}
	for _, s := range c.scans {
		if err := s.CheckChanged(ctx, snapshotReader{c.a.peers, start}, nodes); err != nil {
			return 0, err
		}
	}
	c.checkedTs = start.Ts
	return nodes.Len(), nil
}

// changedNodes returns the graph nodes whose types or fields were changed since the last check, up to maxTs.
func (c *ruleChecks) changedNodes(ctx context.Context, maxTs graph.Timestamp) (uidset.Set, error) {
	var nodes []graph.UID
	predicates := c.predicates()
	for _, group := range c.a.peers.AllGroups() {
		for sinceTs := c.checkedTs; sinceTs < maxTs; {
			part, err := c.a.peers.Changes(ctx, graph.GroupID(group), sinceTs, maxTs, shard.ChangeOptions{MaxBytes: maxChangeBytes})
			if err != nil {
				return uidset.Set{}, err
			}
			for _, ch := range part.Changes {
				if slices.Contains(predicates, graph.Predicate{Namespace: graph.Namespace(ch.Namespace), Name: schema.PredicateOf(ch.Predicate)}) {
					nodes = append(nodes, graph.UID(ch.Uid))
				}
			}
			sinceTs = part.Upto
		}
	}
	return uidset.FromUnsorted(nodes), nil
}

// snapshotReader implements mutation.Reader. It keeps no results, so that a scan needs little memory.
type snapshotReader struct {
	peers *peers.Peers
	start cluster.StartTimestamp
}

// Read implements mutation.Reader.
func (s snapshotReader) Read(ctx context.Context, batch []task.Task) ([]task.Result, error) {
	r := s.peers.NewReader(s.start.MaxCommitTs, false, new(lookup.Scratch))
	return r.Run(ctx, s.start.Ts, batch)
}
