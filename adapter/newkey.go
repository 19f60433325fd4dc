package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// completeKeys finds the keys of the nodes that had none at the time of the changes. With mayWrite, it stores keys for the rows that
// clients have created without one.
func (x *translation) completeKeys(ctx context.Context, at graph.Timestamp, mayWrite bool) error {
	now, err := x.readLaterKeys(ctx)
	if err != nil || len(now) == 0 {
		return err
	}
	spread := func(s *nodeState, t *TableMapping) {
		for i := range s.refs {
			if to := now[nodeID{t.Edges[i].Table, s.refs[i].uid, 0}]; to != nil && !s.refs[i].hasKey {
				s.refs[i] = to.nodeRef
			}
		}
	}
	var given []*graphChange
	failed := map[string]error{}             // by table
	for _, name := range x.mapping.names() { // a key may consist of references to other new rows
		for _, c := range x.changes {
			n := now[c.nodeID]
			if !mayWrite || c.Table != name || n == nil || n.hasKey || !n.isRow || !x.states[c.nodeID].isRow {
				continue
			}
			spread(x.states[c.nodeID], x.mapping.Tables[name])
			if n.key, err = x.newKey(ctx, c, failed); err != nil {
				return err
			}
			if n.hasKey = x.keyless[c.nodeID] == nil; n.hasKey {
				given = append(given, c)
			}
			c.IsNew = c.IsNew || c.OldKey == nil
		}
	}
	if err := x.withholdTakenKeys(ctx, at, now); err != nil {
		return err
	}
	given = slices.DeleteFunc(given, func(c *graphChange) bool { return !now[c.nodeID].hasKey }) // a node with a key would look like a row
	for part := range slices.Chunk(given, 1000) {
		if err := x.storeKeys(ctx, part, now); err != nil {
			return err
		}
	}
	for id, s := range x.states {
		if n := now[id]; n != nil && !s.hasKey {
			s.nodeRef = n.nodeRef
		}
		for i := range s.refs {
			if x.keyless[nodeID{x.mapping.Tables[id.Table].Edges[i].Table, s.refs[i].uid, 0}] != nil {
				s.refs[i].hasKey = false
			}
		}
		spread(s, x.mapping.Tables[id.Table])
	}
	return nil
}

// withholdTakenKeys removes the later keys that other nodes had at the time of the changes. The database has not yet received the deletion
// or the new key of such a node, which would then hit the new row.
func (x *translation) withholdTakenKeys(ctx context.Context, at graph.Timestamp, now map[nodeID]*nodeState) error {
	var ids []rowID
	for id, n := range now {
		if n.hasKey && !x.isChosen[id] {
			ids = append(ids, rowID{id.Table, n.key})
		}
	}
	others, err := x.reader(at).uids(ctx, ids)
	for id, n := range now {
		if other := others[rowID{id.Table, n.key}]; n.hasKey && other != "" {
			n.hasKey, x.keyless[id] = false, fmt.Errorf("node %s still has the key %s", other, n.key)
		}
	}
	return err
}

// readLaterKeys returns the newest keys and types of the nodes that had no key.
func (x *translation) readLaterKeys(ctx context.Context) (map[nodeID]*nodeState, error) {
	uids := map[string][]graph.UID{}
	for id, s := range x.states {
		if c := x.byID[id]; !s.hasKey && (s.isRow || c != nil && c.IsRemoved && c.OldKey == nil) {
			uids[id.Table] = append(uids[id.Table], id.Node)
		}
		for i, to := range s.refs {
			if table := x.mapping.Tables[id.Table].Edges[i].Table; to.uid != 0 && !to.hasKey {
				uids[table] = append(uids[table], to.uid)
			}
		}
	}
	tables := slices.Sorted(maps.Keys(uids))
	var blocks []block
	for _, name := range tables {
		blocks = append(blocks, byUID(uids[name], fmt.Sprintf("uid t: %s k: <%s>", schema.TypePredicate, x.mapping.Tables[name].Key)))
	}
	found, err := readBlocks[fields](ctx, x.reader(0), blocks)
	out := map[nodeID]*nodeState{}
	for i, nodes := range found {
		for _, f := range nodes {
			s := &nodeState{nodeRef: f.ref(), isRow: slices.Contains(listOf(f["t"]), x.mapping.Tables[tables[i]].Type)}
			out[nodeID{tables[i], s.uid, 0}] = s
		}
	}
	return out, err
}

// newKey returns the key for a new row. If there is none, it records the reason in x.keyless.
func (x *translation) newKey(ctx context.Context, c *graphChange, failed map[string]error) (string, error) {
	t := x.mapping.Tables[c.Table]
	values := t.values(x.states[c.nodeID], c)
	if key, ok := keyIn(values, t.table.Key); ok { // the client has set the columns or edges of the key
		return key, nil
	}
	if chooser, ok := x.cfg.Database.(KeyChooser); ok || failed[c.Table] == nil {
		var key []string
		err := errors.ErrUnsupported
		if ok {
			key, err = chooser.KeyFor(ctx, c.Table, values)
		}
		if errors.Is(err, errors.ErrUnsupported) {
			key, err = x.cfg.Database.NewKey(ctx, c.Table)
		}
		if err == nil {
			x.isChosen[c.nodeID] = true
			return keyText(key), nil
		}
		if _, unavailable := x.cfg.Database.Apply(ctx, nil); unavailable != nil {
			return "", unavailable
		}
		failed[c.Table] = err
	}
	x.keyless[c.nodeID] = fmt.Errorf("the node has no value for %s: %w", t.Key, failed[c.Table])
	return "", nil
}

// storeKeys stores the new keys of some nodes. The graph refuses a key that another node has.
func (x *translation) storeKeys(ctx context.Context, changes []*graphChange, now map[nodeID]*nodeState) error {
	m := &mutation{}
	for _, c := range changes {
		m.value(c.Node.String(), x.mapping.Tables[c.Table].Key, now[c.nodeID].key)
	}
	err := x.stateStore.commit(ctx, m, 0)
	if fault.ClassOf(err) != fault.Invalid {
		return err
	}
	if len(changes) == 1 {
		n := now[changes[0].nodeID]
		n.hasKey, x.keyless[changes[0].nodeID] = false, fmt.Errorf("the node cannot have the key %s: %w", strings.ToValidUTF8(n.key, "?"), err)
		return nil
	}
	if err := x.storeKeys(ctx, changes[:len(changes)/2], now); err != nil {
		return err
	}
	return x.storeKeys(ctx, changes[len(changes)/2:], now)
}
