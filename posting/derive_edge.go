package posting

import (
	"dragg/graph"
)

// deriveEdgeList derives the changes of a graph node's edges in a list predicate. Adding or removing a given edge does not read the
// store.
func (d *Deriver) deriveEdgeList(edges []graph.Edge) error {
	subject := edges[0].Subject
	key := d.dataKey(subject)
	if err := d.markRevoked(key, edges); err != nil {
		return err
	}
	for i := range edges {
		switch e := &edges[i]; e.Op {
		case graph.Delete:
			d.removeEdge(key, subject, e.Object)
		case graph.DeleteAll:
			// Delete the edges of the snapshot one by one, so that edges that a concurrent transaction adds remain.
			l, err := d.v.ListIfStored(key)
			if err != nil {
				return err
			}
			for u := range l.UIDs().All() {
				d.removeEdge(key, subject, u)
			}
		}
	}
	for i := range edges {
		if e := &edges[i]; e.Op == graph.Set {
			facets := d.encodeFacets(e.Facets)
			d.out.add(key, setElement, uint64(e.Object), facets)
			d.addConflict(onElement, subject, uint64(e.Object), nil)
			if d.p.Reverse {
				d.out.add(d.reverseKey(e.Object), setElement, uint64(subject), facets)
			}
		}
	}
	return nil
}

func (d *Deriver) removeEdge(key []byte, subject, object graph.UID) {
	d.out.add(key, delElement, uint64(object), nil)
	d.addConflict(onElement, subject, uint64(object), nil)
	if d.p.Reverse {
		d.out.add(d.reverseKey(object), delElement, uint64(subject), nil)
	}
}

// deriveSingleEdge derives the changes of the only edge of a graph node. graph.Set replaces the previous edge
// (docs/dql-facts.md, fact 115) and its reverse edge.
func (d *Deriver) deriveSingleEdge(edges []graph.Edge) error {
	subject := edges[0].Subject
	key := d.dataKey(subject)
	d.addConflict(onSubject, subject, 0, nil)
	readsOld := d.p.Reverse
	var set *graph.Edge
	clear := false
	for i := range edges {
		switch e := &edges[i]; e.Op {
		case graph.Set:
			set = e
		case graph.Delete:
			readsOld = true
		case graph.DeleteAll:
			clear = true
		}
	}
	var old List
	if readsOld {
		var err error
		if old, err = d.v.ListIfStored(key); err != nil {
			return err
		}
		for i := range edges {
			e := &edges[i]
			clear = clear || e.Op == graph.Delete && old.Contains(e.Object)
		}
	}
	// Without an edge to delete, nothing changes. But other sites need the deletion, because an edge that it removes may arrive later.
	if set == nil && (!clear || readsOld && old.IsEmpty() && d.Site == 0) {
		return nil
	}
	d.out.add(key, clearAll, 0, nil)
	if d.p.Reverse {
		for u := range old.UIDs().All() {
			if set == nil || u != set.Object {
				d.out.add(d.reverseKey(u), delElement, uint64(subject), nil)
			}
		}
	}
	if set != nil {
		facets := d.encodeFacets(set.Facets)
		d.out.add(key, setElement, uint64(set.Object), facets)
		if d.p.Reverse {
			d.out.add(d.reverseKey(set.Object), setElement, uint64(subject), facets)
		}
	}
	return nil
}
