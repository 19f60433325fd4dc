package mutation

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/cespare/xxhash/v2"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/schema"
)

// ruleCheck checks the edges of a request against one directive @unique of a type.
//
// The snapshot shows the committed duplicates. Two conflict keys exclude concurrent ones. That of a graph node orders the transactions
// that set its type or one of its fields, so that each knows all its values. That of the values orders the graph nodes that get them.
// Validated reads would also abort transactions that only share one value, such as two bookings of a room on different days.
type ruleCheck struct {
	boundRule
	b       *Builder
	nodes   []graph.UID // graph nodes that get the type or a value
	changes overlay
	keys    []uint64
}

// claim is a new combination of values of a graph node.
type claim struct {
	uid    graph.UID
	values []types.Value
}

// checkRules returns an error if the edges would give two graph nodes the same values in the fields of a rule. Otherwise it returns the
// conflict keys that the transaction needs.
func (b *Builder) checkRules(ctx context.Context, s schema.Snapshot, edges []graph.Edge) (keys []uint64, err error) {
	if !s.HasUniqueRules() {
		return nil, nil
	}
	checks := touchedRules(s, edges)
	if len(checks) == 0 {
		return nil, nil
	}
	changes := newOverlay(edges, func(p graph.Predicate) bool { return len(s.UniqueRulesOf(p)) > 0 })
	for _, c := range checks {
		c.b, c.nodes, c.changes = b, distinct(c.nodes), changes
		if c.defs, err = s.UniqueFields(c.UniqueRule); err == nil {
			err = c.run(ctx)
		} else {
			err = c.runUnfit(ctx, s)
		}
		if err != nil {
			return nil, err
		}
		keys = append(keys, c.keys...)
	}
	return keys, nil
}

// touchedRules returns the rules that the edges may violate, each with its graph nodes. Deletions violate none.
func touchedRules(s schema.Snapshot, edges []graph.Edge) (checks []*ruleCheck) {
	for i := range edges {
		e := &edges[i]
		if e.Op != graph.Set || e.Lang != "" {
			continue
		}
		for _, r := range s.UniqueRulesOf(e.Predicate) {
			if e.Predicate.Name == schema.TypePredicate && e.Value.Text() != r.Type.Name {
				continue
			}
			k := slices.IndexFunc(checks, func(c *ruleCheck) bool { return c.Type == r.Type && slices.Equal(c.Fields, r.Fields) })
			if k < 0 {
				k, checks = len(checks), append(checks, &ruleCheck{boundRule: boundRule{UniqueRule: r}})
			}
			checks[k].nodes = append(checks[k].nodes, e.Subject)
		}
	}
	return checks
}

func (c *ruleCheck) run(ctx context.Context) error {
	rows, err := c.read(ctx, c.b.Resolver, c.nodes)
	if err != nil {
		return err
	}
	// Only new combinations are searched, so that duplicates from other sites do not block other writes.
	claims, wanted := map[UniqueKey]claim{}, [][]types.Value(nil)
	for i, uid := range c.nodes {
		c.addKey(binary.BigEndian.AppendUint64(nil, uint64(uid)))
		before, err := rows.values(i, overlay{})
		if err != nil {
			return err
		}
		after, err := rows.values(i, c.changes)
		if err != nil {
			return err
		}
		if after == nil {
			continue
		}
		key := UniqueKeyOf(after)
		if c.addKey(key[:]); key == UniqueKeyOf(before) {
			continue
		}
		if other, ok := claims[key]; ok {
			return c.duplicate(other, uid)
		}
		claims[key], wanted = claim{uid, after}, append(wanted, after)
	}
	if len(wanted) == 0 {
		return nil
	}
	candidates, err := c.search(ctx, c.b.Resolver, wanted)
	if err != nil {
		return err
	}
	return c.compare(ctx, candidates, claims)
}

// compare returns an error if one of the candidates keeps a key that another graph node claims.
func (c *ruleCheck) compare(ctx context.Context, candidates uidset.Set, claims map[UniqueKey]claim) error {
	for piece := range pieces(candidates, scanNodes) {
		err := c.eachKey(ctx, c.b.Resolver, piece, c.changes, func(other graph.UID, key UniqueKey) error {
			if own, ok := claims[key]; ok && own.uid != other {
				return c.duplicate(own, other)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// addKey adds the conflict key for a graph node or a UniqueKey in this rule.
func (c *ruleCheck) addKey(part []byte) {
	all := binary.BigEndian.AppendUint64(nil, uint64(c.Type.Namespace))
	all = append(all, c.Type.Name...)
	for _, f := range c.Fields {
		all = append(append(all, 0), f...)
	}
	c.keys = append(c.keys, xxhash.Sum64(append(append(all, 0), part...)))
}

// duplicate returns the error for a graph node that would have the same values as another. It shows only the values of the request.
// A user with limited permissions does not learn the other graph node, or the names of hidden fields.
func (c *ruleCheck) duplicate(own claim, other graph.UID) error {
	if slices.ContainsFunc(c.Fields, c.b.hides) { // otherwise one request could test many guesses of a hidden value
		return newDuplicateError(c.Type.Name, "could not insert duplicate value for type [%s]: a node would have the same unique fields as "+
			"another node; change one of the values", c.Type.Name)
	}
	holder, parts := "another node", slices.Clone(c.Fields)
	for i, v := range own.values {
		if set := c.changes.apply(nodeField{c.defs[i].Name, own.uid}, false, nil); len(set) > 0 {
			if c.defs[i].Type == types.Any {
				v = set[0]
			}
			parts[i] += fmt.Sprintf(" [%.100s]", v.Text())
		}
	}
	if slices.ContainsFunc(c.Fields, c.b.Schema.Forbids) {
		parts = []string{"unique fields"}
	}
	if !c.b.Schema.IsLimited() && !c.b.HidesNodes {
		holder = c.b.nameOf(other)
	}
	return newDuplicateError(c.Type.Name,
		"could not insert duplicate value for type [%s]: %s would have the same %s as %s; change one of the values",
		c.Type.Name, c.b.nameOf(own.uid), strings.Join(parts, " and "), holder)
}

// nameOf returns the name of a graph node in an error. A client does not know the uids of new ones.
func (b *Builder) nameOf(uid graph.UID) string {
	for _, u := range b.assigned {
		if u == uid {
			return "a new node"
		}
	}
	return "node " + uid.String()
}
