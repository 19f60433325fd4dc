package fsck

import (
	"context"
	"fmt"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/schema"
)

// companionCheck checks that each edge of a companion has its counterpart in the other companion of the predicate (decision 29).
type companionCheck struct {
	*checker
	own, other       graph.Predicate
	ownKey, otherKey string       // the facets with the other graph node
	parts            []shard.Part // of other
	view             *posting.View
	elsewhere        int // number of edges whose counterparts belong to another group
}

// companion checks a tablet if it belongs to a companion.
func (c *checker) companion(ctx context.Context, t shard.TabletCopy) error {
	own, st := t.Predicate.Name, c.s.State()
	name, ok := schema.Accompanied(own.Name)
	if !ok {
		return nil
	}
	other, to := schema.Companions(graph.Predicate{Namespace: own.Namespace, Name: name})
	if other.Name.Name == schema.PredicateOf(own.Name) {
		other = to
	}
	k := companionCheck{
		checker: c, own: own, other: other.Name, ownKey: schema.OtherEndFacet(own.Name), otherKey: schema.OtherEndFacet(other.Name.Name),
		parts: st.Parts(other.Name, st.Watermark()), view: c.s.Store().View(st.Watermark(), nil),
	}
	defer k.view.Close()
	err := newPass(c, t, nil).scan(ctx, keys.DataPrefix(t.Incarnation), k.list)
	if k.elsewhere > 0 {
		c.sum.Skipped = append(c.sum.Skipped, fmt.Sprintf("%d edges of %s against %s, which another group has", k.elsewhere, own, k.other))
	}
	return err
}

// list checks the edges of one graph node. It leaves unreadable lists to the check of their tablets.
func (k *companionCheck) list(key keys.Key, l posting.List) error {
	for relationship := range l.UIDs().All() {
		facets, err := l.FacetsOf(relationship)
		if err != nil {
			return err
		}
		f := Finding{Damage: Missing, Predicate: k.own, Key: key, UID: relationship, Detail: "the relationship lacks the facet " + k.ownKey}
		node := schema.UIDInFacets(facets, k.ownKey)
		if node != 0 {
			if isFine, err := k.hasCounterpart(node, relationship, key.UID); err != nil || isFine {
				continue
			}
			f.Detail = fmt.Sprintf("node %s lacks this relationship in %s, so Cypher finds it in only one direction", node, k.other.Name)
		}
		k.addFinding(f)
	}
	return nil
}

// hasCounterpart reports whether a graph node has a relationship with another one in k.other, as far as this replica can tell.
func (k *companionCheck) hasCounterpart(node, relationship, with graph.UID) (bool, error) {
	st, tablet := k.s.State(), k.other
	for _, part := range k.parts {
		if part.First <= node {
			tablet = part.Name
		}
	}
	if !st.Schema().Has(k.other) {
		return false, nil
	}
	_, inc, err := st.Copy(tablet)
	if err != nil {
		k.elsewhere++
		return true, nil //nolint:nilerr // the group does not serve the tablet
	}
	l, err := k.view.List(keys.Data(inc, node))
	if err != nil || !l.UIDs().Contains(relationship) {
		return false, err
	}
	facets, err := l.FacetsOf(relationship)
	return schema.UIDInFacets(facets, k.otherKey) == with, err
}
