package adapter

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// nodeID identifies a graph node as a row of a table, or an edge as a row of a join table.
type nodeID struct {
	Table string    `json:"table"`
	Node  graph.UID `json:"node"`
	To    graph.UID `json:"to,omitempty"` // target of the edge
}

// graphChange is the change that some transactions have made to a node or an edge. The graph stores it for a row that is set aside.
type graphChange struct {
	nodeID
	Time       time.Time        `json:"time"`
	IsNew      bool             `json:"new,omitempty"`     // the node had no type or no key before, or the edge is new
	IsRemoved  bool             `json:"removed,omitempty"` // the type or the edge was removed
	OldKey     *string          `json:"old_key,omitempty"` // key before the transactions, if they have changed or deleted it
	Predicates []string         `json:"predicates,omitempty"`
	Leaves     []graph.UID      `json:"leaves,omitempty"` // former targets of the changed edges of a node
	Facets     map[string]Value `json:"facets,omitempty"` // by column
	// IsUpdate reports that the edge was neither created nor removed. Only the columns in Columns have changed then.
	IsUpdate bool     `json:"update,omitempty"`
	Columns  []string `json:"columns,omitempty"`
	// Times has the time of the last write of each column. Time is the latest of them, and applies to the columns that are missing.
	Times map[string]time.Time `json:"times,omitempty"`
	// Former describes the values that the database still has, by column, if it has refused the change; see noteFormerValues.
	Former map[string]formerValue `json:"former,omitempty"`

	further                     []furtherWrite
	hasTypeChange, hasKeyChange bool
	// before is the timestamp before the first change of a stand-in or a further relationship of the pair, or 0.
	before    graph.Timestamp
	isStandIn bool // set for an edge that is older than its row
}

// noteTime records that a transaction has written some columns, or has created or removed the row.
func (c *graphChange) noteTime(txn *pb.Transaction, columns ...string) {
	at := graph.Timestamp(txn.CommitTs).Time()
	if at.After(c.Time) {
		c.Time = at
	}
	for _, name := range columns {
		if at.After(c.Times[name]) {
			c.Times[name] = at
		}
	}
}

// earlierTimes returns the value for Row.Earlier.
func (c *graphChange) earlierTimes() (out map[string]time.Time) {
	for name, at := range c.Times {
		if at.Before(c.Time) {
			if out == nil {
				out = map[string]time.Time{}
			}
			out[name] = at
		}
	}
	return out
}

// dropColumns removes the columns that the database no longer needs. A new key stays.
func (c *graphChange) dropColumns(t *TableMapping, targets map[string]target, isObsolete func(column string) bool) {
	isKept := func(name string) bool { return !isObsolete(name) || slices.Contains(t.table.Key, name) }
	c.Predicates = slices.DeleteFunc(c.Predicates, func(p string) bool { return !slices.ContainsFunc(targets[p].columns, isKept) })
	c.Columns = slices.DeleteFunc(c.Columns, isObsolete)
	remaining := c.columns(targets)
	maps.DeleteFunc(c.Former, func(name string, _ formerValue) bool { return !slices.Contains(remaining, name) })
}

// columns returns the changed columns.
func (c *graphChange) columns(targets map[string]target) (out []string) {
	for _, p := range c.Predicates {
		out = append(out, targets[p].columns...)
	}
	return append(out, c.Columns...)
}

// follow adds an earlier change that the database has not received.
func (c *graphChange) follow(earlier *graphChange, targets map[string]target) {
	c.Former = maps.Clone(earlier.Former)
	for _, name := range earlier.columns(targets) {
		c.Times[name] = cmp.Or(c.Times[name], earlier.Times[name], earlier.Time)
	}
	if c.To != 0 {
		c.OldKey, c.IsNew = earlier.OldKey, earlier.IsNew
		c.IsRemoved = c.IsRemoved || c.IsUpdate && c.Facets == nil && earlier.IsRemoved
		c.IsUpdate = c.IsUpdate && earlier.IsUpdate
		c.addColumns(earlier.Columns)
		return
	}
	c.IsNew, c.IsRemoved = earlier.IsNew, c.IsRemoved || earlier.IsRemoved
	if earlier.OldKey != nil {
		c.OldKey = earlier.OldKey
	}
	c.Predicates = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Predicates, earlier.Predicates))))
	c.Leaves = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Leaves, earlier.Leaves))))
}

// changesOf groups the changes of some transactions by their row.
func (sd *sides) changesOf(txns []*pb.Transaction) (out []*graphChange) {
	byID := map[nodeID]*graphChange{}
	for _, txn := range txns {
		touch := func(id nodeID) *graphChange {
			if byID[id] == nil {
				byID[id] = &graphChange{nodeID: id, IsUpdate: id.To != 0, Times: map[string]time.Time{}}
				byID[id].noteTime(txn)
				out = append(out, byID[id])
			}
			return byID[id]
		}
		for _, c := range txn.Changes {
			uid := graph.UID(c.Uid)
			to, isMapped := sd.targets[c.Predicate]
			switch {
			case c.Predicate == schema.TypePredicate:
				for name, t := range sd.mapping.Tables {
					if t.Edge == "" && (c.Before.GetText() == t.Type || c.After.GetText() == t.Type) {
						touch(nodeID{name, uid, 0}).changeType(txn, c)
					}
				}
			case schema.IsCompanion(c.Predicate):
				if id, ok := sd.rowOfFurther(c); ok {
					touch(id).noteFurther(txn, c, sd.mapping.Tables[id.Table])
				}
			case !isMapped || c.Lang != "":
			case to.columns != nil:
				row := touch(nodeID{to.table, uid, 0})
				row.changeValue(c, sd.mapping.Tables[to.table])
				row.noteTime(txn, to.columns...)
			case c.After == nil:
				row := touch(nodeID{to.table, uid, parseUID(c.Before.GetText())})
				row.IsRemoved, row.IsUpdate = true, false
				row.noteTime(txn)
			default:
				touch(nodeID{to.table, uid, parseUID(c.After.Text)}).setEdge(txn, c, sd.mapping.Tables[to.table])
			}
		}
	}
	return out
}

func (c *graphChange) changeType(txn *pb.Transaction, of *pb.Change) {
	c.noteTime(txn)
	c.IsNew = c.IsNew || !c.hasTypeChange && of.Before == nil
	c.IsRemoved, c.hasTypeChange = c.IsRemoved || of.After == nil, true
}

func (c *graphChange) changeValue(of *pb.Change, t *TableMapping) {
	if !slices.Contains(c.Predicates, of.Predicate) {
		c.Predicates = append(c.Predicates, of.Predicate)
	}
	if of.Before.GetType() == "uid" {
		c.Leaves = append(c.Leaves, parseUID(of.Before.Text))
	}
	if of.Predicate != t.Key || c.hasKeyChange {
		return
	}
	if c.hasKeyChange = true; of.Before == nil {
		c.IsNew = true
	} else {
		c.OldKey = &of.Before.Text
	}
}
