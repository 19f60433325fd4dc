package feed

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"dragg/alpha/changes"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// row describes a graph node in the format of Debezium, as values by predicate. It contains only the changed predicates.
type row map[string]any

// debeziumEvent is the value of a message in the format of Debezium. It is sent without the schema that Debezium can add.
type debeziumEvent struct {
	Before      row                 `json:"before"`
	After       row                 `json:"after"`
	Source      debeziumSource      `json:"source"`
	Op          string              `json:"op"`
	TsMs        int64               `json:"ts_ms"`
	Transaction debeziumTransaction `json:"transaction"`
}

type debeziumSource struct {
	Connector string `json:"connector"`
	Name      string `json:"name"`
	DB        string `json:"db"` // the namespace
	TsMs      int64  `json:"ts_ms"`
	TsUs      uint64 `json:"ts_us"`
	TxID      string `json:"txId"`
}

type debeziumTransaction struct {
	ID         string `json:"id"`
	TotalOrder int    `json:"total_order"`
}

// nodeEvent is the event of one graph node.
type nodeEvent struct {
	uid graph.UID
	debeziumEvent
}

// debezium returns one message for each changed graph node.
func (f *encoder) debezium(t *pb.Transaction) (all []message, err error) {
	byNode := slices.Clone(t.Changes)
	slices.SortStableFunc(byNode, func(a, b *pb.Change) int { return cmp.Compare(a.Uid, b.Uid) })
	var events []*nodeEvent
	for len(byNode) > 0 {
		end := slices.IndexFunc(byNode, func(c *pb.Change) bool { return c.Uid != byNode[0].Uid })
		if end < 0 {
			end = len(byNode)
		}
		events, byNode = append(events, f.update(byNode[:end], t.CommitTs, len(events)+1)), byNode[end:]
	}
	if len(events) == 0 {
		return nil, nil
	}
	if err := f.setOperations(events, graph.Namespace(t.Changes[0].Namespace), graph.Timestamp(t.CommitTs)); err != nil {
		return nil, err
	}
	for _, e := range events {
		m, err := e.message()
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	return all, nil
}

// update returns the changes of one graph node as an update.
func (f *encoder) update(all []*pb.Change, ts uint64, order int) *nodeEvent {
	e := debeziumEvent{
		Before: row{}, After: row{}, Op: "u", TsMs: f.now().UnixMilli(),
		Source: debeziumSource{
			Connector: "dragg", Name: f.feed, DB: strconv.FormatUint(all[0].Namespace, 10),
			TsMs: graph.Timestamp(ts).Time().UnixMilli(), TsUs: ts, TxID: strconv.FormatUint(ts, 10),
		},
		Transaction: debeziumTransaction{strconv.FormatUint(ts, 10), order},
	}
	for _, c := range all {
		if c.GetAfter().GetType() == types.Password.String() || c.GetBefore().GetType() == types.Password.String() {
			continue // other systems cannot use a password hash
		}
		name := c.Predicate
		if c.Lang != "" {
			name += "@" + c.Lang
		}
		def, ok := f.schema().Predicate(graph.Predicate{Namespace: graph.Namespace(c.Namespace), Name: c.Predicate})
		isList := ok && def.List
		e.Before.add(name, c.Before, isList)
		e.After.add(name, c.After, isList)
	}
	return &nodeEvent{graph.UID(all[0].Uid), e}
}

// setOperations changes an update to a creation if the graph node gets its first type, and to a deletion if it loses a type and has
// nothing left. The changes alone do not show this, because they lack the types and values that stay.
func (f *encoder) setOperations(events []*nodeEvent, ns graph.Namespace, ts graph.Timestamp) error {
	var gaining, losing []*nodeEvent
	for _, e := range events {
		switch {
		case e.After[schema.TypePredicate] != nil && !e.Before.hasValues():
			gaining = append(gaining, e)
		case e.Before[schema.TypePredicate] != nil && !e.After.hasValues():
			losing = append(losing, e)
		}
	}
	created, err := f.lacking(gaining, ts-1, []graph.Predicate{{Namespace: ns, Name: schema.TypePredicate}})
	if err != nil {
		return err
	}
	for _, e := range created {
		e.Op, e.Before = "c", nil
	}
	if len(losing) == 0 {
		return nil
	}
	var predicates []graph.Predicate
	for _, p := range f.schema().Predicates() {
		if p.Name.Namespace == ns && !schema.IsInternal(p.Name.Name) {
			predicates = append(predicates, p.Name)
		}
	}
	deleted, err := f.lacking(losing, ts, predicates)
	for _, e := range deleted {
		e.Op, e.After = "d", nil
	}
	return err
}

// lacking returns the events whose graph nodes have none of the predicates at ts. If that snapshot cannot be read any more, it returns
// no event: an update describes the changes too, and the feed must go on.
func (f *encoder) lacking(events []*nodeEvent, ts graph.Timestamp, predicates []graph.Predicate) ([]*nodeEvent, error) {
	if len(events) == 0 {
		return nil, nil
	}
	uids := make([]graph.UID, len(events))
	for i, e := range events {
		uids[i] = e.uid
	}
	having, err := f.nodesWith(ts, predicates, uids)
	switch {
	case fault.ClassOf(err) == fault.Aborted:
		return nil, nil
	case err != nil:
		return nil, err
	}
	return slices.DeleteFunc(events, func(e *nodeEvent) bool {
		_, found := slices.BinarySearch(having, e.uid)
		return found
	}), nil
}

func (e *nodeEvent) message() (message, error) {
	for _, r := range []row{e.Before, e.After} {
		if r != nil {
			r["uid"] = e.uid.String()
		}
	}
	key, err := json.Marshal(row{"uid": e.uid.String()})
	if err != nil {
		return message{}, err
	}
	value, err := json.Marshal(e.debeziumEvent)
	return message{key, value}, err
}

// add adds a value or edge of the predicate name to the row. If o is nil, the predicate has no value. It then becomes null, unless it
// is a list or the row has another value of it.
func (r row) add(name string, o *pb.Object, isList bool) {
	switch {
	case o == nil && isList:
	case o == nil:
		if _, ok := r[name]; !ok {
			r[name] = nil
		}
	case isList:
		list, _ := r[name].([]any)
		r[name] = append(list, changes.ValueJSON(o))
	default:
		r[name] = changes.ValueJSON(o)
	}
}

func (r row) hasValues() bool {
	for _, v := range r {
		if v != nil {
			return true
		}
	}
	return false
}
