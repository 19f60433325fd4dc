package feed

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"dragg/alpha/changes"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

// message is one record of a Kafka topic, or one line of a file.
type message struct{ key, value []byte }

// A format converts a transaction to messages.
type format func(e *encoder, t *pb.Transaction) ([]message, error)

// Formats returns the names of all formats. The first is the default.
func Formats() []string { return []string{"transactions", "debezium", "dgraph"} }

func formatOf(name string) (format, error) {
	switch name {
	case "", "transactions":
		return (*encoder).transaction, nil
	case "debezium":
		return (*encoder).debezium, nil
	case "dgraph":
		return (*encoder).dgraph, nil
	}
	return nil, fmt.Errorf("format %q: must be one of %s", name, strings.Join(Formats(), ", "))
}

// encoder has the data that the formats need in addition to the transaction.
type encoder struct {
	feed   string
	schema func() schema.Snapshot
	now    func() time.Time
	// nodesWith returns those of the ascending uids that have a value or an edge of one of the predicates at ts.
	nodesWith func(ts graph.Timestamp, predicates []graph.Predicate, uids []graph.UID) ([]graph.UID, error)
}

// transaction returns the whole transaction as one message, in the format of the command dragg changes. All messages have the
// same key, so that a Kafka topic keeps their order.
func (*encoder) transaction(t *pb.Transaction) ([]message, error) {
	line, err := changes.JSON(t)
	return []message{{[]byte("transactions"), line}}, err
}

// dgraphEvent is a message in the format of Dgraph's change data capture.
type dgraphEvent struct {
	Meta struct {
		CommitTs uint64 `json:"commit_ts"`
	} `json:"meta"`
	Type  string `json:"type"`
	Event any    `json:"event"`
}

type dgraphMutation struct {
	Operation string `json:"operation"`
	UID       uint64 `json:"uid"`
	Attr      string `json:"attr"`
	Lang      string `json:"lang,omitempty"`
	Value     any    `json:"value"`
	ValueType string `json:"value_type"`
}

type dgraphDrop struct {
	Operation string `json:"operation"`
	Pred      string `json:"pred,omitempty"`
	Attr      string `json:"attr,omitempty"` // the same as Pred, for consumers of earlier releases
	Type      string `json:"type,omitempty"`
}

// dgraph returns one message for each changed value or edge, and for each dropped predicate or type. As in Dgraph, the key is the
// namespace in eight bytes, and changes of passwords are omitted.
func (*encoder) dgraph(t *pb.Transaction) (all []message, err error) {
	add := func(namespace uint64, kind string, event any) {
		e := dgraphEvent{Type: kind, Event: event}
		e.Meta.CommitTs = t.CommitTs
		value, marshalErr := json.Marshal(e)
		err = errors.Join(err, marshalErr)
		all = append(all, message{binary.BigEndian.AppendUint64(nil, namespace), value})
	}
	for _, s := range t.Schema {
		switch {
		case s.Definition != "": // for a new or changed definition, Dgraph has no event
		case s.Type != "":
			add(s.Namespace, "drop", dgraphDrop{Operation: "type", Type: s.Type})
		default:
			add(s.Namespace, "drop", dgraphDrop{Operation: "predicate", Pred: s.Predicate, Attr: s.Predicate})
		}
	}
	for _, c := range t.Changes {
		operation, o := "set", c.After
		if o == nil {
			operation, o = "del", c.Before
		}
		if o.Type != types.Password.String() {
			add(c.Namespace, "mutation", dgraphMutation{operation, c.Uid, c.Predicate, c.Lang, changes.ValueJSON(o), o.Type})
		}
	}
	return all, err
}
