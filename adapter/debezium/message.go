package debezium

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/adapter"
	"dragg/adapter/document"
)

// event is a message of a connector.
type event struct {
	row         *adapter.Row // nil if the message changes no row; it still counts as a message of its transaction
	transaction string       // "" if the message has no transaction metadata
	order       int64        // in the transaction
	isSnapshot  bool         // the connector has read the row in a snapshot
	source      source
	written     time.Time // when Kafka has received it
	offset      int64
	from        *partition

	tombstone *tombstone           // set if the message deletes several rows of Cassandra; row then has the key of their partition
	expires   map[string]time.Time // by column
}

// source is the place of a change in the log of the database. Connectors set different fields.
type source struct {
	Connector string
	TsMs      int64 `json:"ts_ms"`
	TsNs      int64 `json:"ts_ns"`
	LSN       int64
	File      string
	Pos       int64
	Row       int64
	Ord       int64
}

// compare compares the order of two changes.
func (s *source) compare(t *source) int {
	return cmp.Or(cmp.Compare(s.time(), t.time()), cmp.Compare(s.LSN, t.LSN), strings.Compare(s.File, t.File), cmp.Compare(s.Pos, t.Pos),
		cmp.Compare(s.Row, t.Row), cmp.Compare(s.Ord, t.Ord))
}

func (s *source) time() int64 { return max(s.TsNs, s.TsMs*1e6) }

// envelope is the value of a message.
type envelope struct {
	Op          string
	After       json.RawMessage
	Source      source
	Transaction *struct {
		ID    string
		Order int64 `json:"total_order"`
	}
}

// decoder decodes the messages of a topic. It parses a schema only if it differs from that of the message before.
type decoder struct {
	key, value parsedSchema
	isKeyOnly  bool // see ReadKeys
}

type parsedSchema struct {
	text []byte
	*connectSchema
}

// split returns the payload of a JSON message, which may have a schema.
func (p *parsedSchema) split(message []byte) (json.RawMessage, *connectSchema, error) {
	if !bytes.HasPrefix(message, []byte("{")) {
		return nil, nil, errors.New("the message is not in JSON: use org.apache.kafka.connect.json.JsonConverter in the connector")
	}
	var m struct{ Schema, Payload json.RawMessage }
	if err := json.Unmarshal(message, &m); err != nil {
		return nil, nil, err
	}
	if m.Schema == nil || m.Payload == nil {
		return message, nil, nil
	}
	if !bytes.Equal(m.Schema, p.text) {
		s := &connectSchema{}
		if err := json.Unmarshal(m.Schema, s); err != nil {
			return nil, nil, fmt.Errorf("schema: %w", err)
		}
		p.text, p.connectSchema = bytes.Clone(m.Schema), s
	}
	return m.Payload, p.connectSchema, nil
}

// Names of the headers that connect the two messages about an update of a key.
const (
	newKeyHeader = "__debezium.newkey"
	oldKeyHeader = "__debezium.oldkey"
)

// decode returns the change of a row of t. It returns nil for a tombstone, which follows each deletion for the compaction of the topic.
func (d *decoder) decode(t *adapter.Table, r *kgo.Record) (*event, error) {
	if len(r.Value) == 0 || r.Attrs.IsControl() {
		return nil, nil
	}
	e := &event{written: r.Timestamp, offset: r.Offset}
	payload, schema, err := d.value.split(r.Value)
	if err != nil {
		return nil, err
	}
	var m envelope
	if err := json.Unmarshal(payload, &m); err != nil {
		return nil, err
	}
	if e.source = m.Source; m.Source.Connector == cassandra && e.source.TsMs > maxMillis {
		e.source.TsNs, e.source.TsMs = e.source.TsMs*1000, 0 // the connector writes microseconds
	}
	if m.Transaction != nil {
		e.transaction, e.order = transactionID(m.Transaction.ID), m.Transaction.Order
	}
	if d.isKeyOnly {
		e.row = changedKey(t, m.After)
		return e, nil
	}
	if m.Source.Connector == cassandra && !isNull(m.After) {
		if isTombstone, err := e.decodeCells(t, &m, schema.child("after")); isTombstone || err != nil {
			return e, err
		}
	}
	e.isSnapshot = m.Op == "r"
	e.row, err = d.rowOf(t, r, &m, schema.child("after"))
	return e, err
}

// rowOf returns the change of a message, or nil if it has none. schema is that of the row.
func (d *decoder) rowOf(t *adapter.Table, r *kgo.Record, m *envelope, schema *connectSchema) (row *adapter.Row, err error) {
	row = &adapter.Row{Table: t.Name}
	switch m.Op {
	case "c", "i", "r", "u": // compaction can remove the message that has created a row, so an update may create it
		row.Op = adapter.Insert
	case "d":
		row.Op = adapter.Delete
	case "t":
		row.Op = adapter.Truncate
		return row, nil
	case "m": // a message that a client has written to the log of PostgreSQL; it has no row
		return nil, nil
	default:
		return nil, fmt.Errorf("unknown operation %q: remove transformations such as ExtractNewRecordState from the connector", m.Op)
	}
	if row.Key, err = d.keyOf(t, r.Key); err != nil {
		return nil, err
	}
	if row.Op == adapter.Delete {
		if d.headerKey(t, r, newKeyHeader) != nil { // the next message changes the key of the row
			row = nil
		}
		return row, nil
	}
	row.OldKey = d.headerKey(t, r, oldKeyHeader)
	fields, err := columnsOf(m.After, schema, m.Source.Connector)
	if err != nil { // if the connector has not found a document because it was deleted, the deletion follows and ends the problem
		row.Op, row.Problem = adapter.Update, err.Error()
		return row, nil //nolint:nilerr // the row is set aside
	}
	row.Values = document.Row(t, fields)
	if m.Source.Connector != mongodb { // a missing column has not changed
		maps.DeleteFunc(row.Values, func(name string, _ adapter.Value) bool {
			_, ok := fields[name]
			return !ok
		})
	}
	for name, f := range fields {
		if _, ok := row.Values[name]; !ok && m.Source.Connector != mongodb {
			row.Values[name] = f.Value
		}
	}
	return row, nil
}

const (
	mongodb   = "mongodb" // name of the connector
	maxMillis = 1e14      // a time after the year 5000
)

// columnsOf returns the columns of a row, without those whose values the connector does not know.
func columnsOf(after json.RawMessage, schema *connectSchema, connector string) (map[string]document.Field, error) {
	if connector == mongodb {
		var text string
		if err := json.Unmarshal(after, &text); err != nil || text == "" {
			return nil, errors.New("the message has no document: set capture.mode=change_streams_update_full in the connector")
		}
		var d bson.D
		if err := bson.UnmarshalExtJSON([]byte(text), false, &d); err != nil {
			return nil, fmt.Errorf("document: %w", err)
		}
		return document.Flatten(d), nil
	}
	var values map[string]json.RawMessage
	var err error
	if connector == cassandra {
		values, err = cellsOf(after)
	} else {
		err = json.Unmarshal(after, &values)
	}
	if err != nil {
		return nil, fmt.Errorf("row: %w", err)
	}
	out := make(map[string]document.Field, len(values))
	for name, raw := range values {
		if !isUnavailable(raw) {
			out[name] = schema.column(name, connector).fieldOf(raw)
		}
	}
	return out, nil
}

// keyOf returns the key of a message, in the order of the table's key.
func (d *decoder) keyOf(t *adapter.Table, message []byte) ([]string, error) {
	payload, schema, err := d.key.split(message)
	if err != nil {
		return nil, fmt.Errorf("key: %w", err)
	}
	var values map[string]json.RawMessage
	if err := json.Unmarshal(payload, &values); err != nil {
		return nil, fmt.Errorf("key: %w", err)
	}
	if id, ok := values["id"]; ok && slices.Equal(t.Key, []string{"_id"}) { // MongoDB
		return []string{withoutSchema(json.RawMessage(textOf(id))).Text}, nil
	}
	key := make([]string, len(t.Key))
	for i, name := range t.Key {
		raw, ok := values[name]
		if !ok {
			return nil, fmt.Errorf("the key of the message has no column %s: correct primary_key in the mapping file", name)
		}
		key[i] = schema.child(name).fieldOf(raw).Text
	}
	return key, nil
}

// headerKey returns the key in a header, or nil. The header is in JSON, or in the form Struct{id=1}, depending on the connector's
// header.converter.
func (d *decoder) headerKey(t *adapter.Table, r *kgo.Record, name string) []string {
	i := slices.IndexFunc(r.Headers, func(h kgo.RecordHeader) bool { return h.Key == name })
	if i < 0 {
		return nil
	}
	rest, isText := strings.CutPrefix(string(r.Headers[i].Value), "Struct{")
	if !isText {
		key, err := d.keyOf(t, r.Headers[i].Value)
		if err != nil {
			return nil // the change of the key is then sent as a deletion and an insertion
		}
		return key
	}
	rest = "," + strings.TrimSuffix(rest, "}")
	key := make([]string, len(t.Key))
	for i := len(key) - 1; i >= 0; i-- {
		at := strings.LastIndex(rest, ","+t.Key[i]+"=")
		if at < 0 {
			return nil
		}
		raw := json.RawMessage(rest[at+len(t.Key[i])+2:])
		if !json.Valid(raw) {
			raw, _ = json.Marshal(string(raw)) // a string always has a JSON form
		}
		key[i], rest = d.key.child(t.Key[i]).textOr(raw), rest[:at]
	}
	return key
}

// textOr returns a value as text, also without a schema.
func (s *connectSchema) textOr(raw json.RawMessage) string {
	if s == nil {
		return textOf(raw)
	}
	text, _ := s.text(raw)
	return text
}

var postgresID = regexp.MustCompile(`^(\d+):\d+$`)

// transactionID returns the part of an id that all messages of a transaction have. The ids of PostgreSQL also contain the
// position of the message.
func transactionID(id string) string {
	if m := postgresID.FindStringSubmatch(id); m != nil {
		return m[1]
	}
	return id
}

// end is the message at the end of a transaction in the topic for transaction metadata.
type end struct {
	Status      string
	ID          string
	TsMs        int64 `json:"ts_ms"`
	Collections []struct {
		Name  string `json:"data_collection"`
		Count int    `json:"event_count"`
	} `json:"data_collections"`

	written time.Time
	offset  int64
}

// decodeEnd returns the end of a transaction, or nil for other messages.
func (d *decoder) decodeEnd(r *kgo.Record) (*end, error) {
	if len(r.Value) == 0 || r.Attrs.IsControl() {
		return nil, nil
	}
	payload, _, err := d.value.split(r.Value)
	if err != nil {
		return nil, err
	}
	e := &end{written: r.Timestamp, offset: r.Offset}
	if err := json.Unmarshal(payload, e); err != nil || e.Status != "END" {
		return nil, err
	}
	e.ID = transactionID(e.ID)
	return e, nil
}

// add adds the columns of a message to a sample.
func (s *sample) add(r *kgo.Record) error {
	if len(r.Value) == 0 || r.Attrs.IsControl() {
		return nil
	}
	payload, schema, err := s.decoder.value.split(r.Value)
	if err != nil {
		return err
	}
	var m envelope
	if err := json.Unmarshal(payload, &m); err != nil {
		return err
	}
	if m.Source.Connector == cassandra {
		s.table.Notes = []string{"if a client adds to a collection or removes from it, the message lacks the other elements; use cassandra://."}
	}
	if len(r.Key) > 0 && m.Op != "m" {
		if s.table.Key, err = s.decoder.keyNames(r.Key, m.Source.Connector); err != nil {
			return err
		}
	}
	if after := schema.child("after"); after != nil && m.Source.Connector != mongodb {
		s.latest = map[string]document.Field{}
		for i := range after.Fields {
			c := after.column(after.Fields[i].Field, m.Source.Connector)
			if c != nil { // the bounds of a range of Cassandra are no columns
				s.latest[after.Fields[i].Field] = document.Field{Type: c.graphType(), IsList: c.isList()}
			}
		}
		return nil
	}
	if isNull(m.After) {
		return nil
	}
	fields, err := columnsOf(m.After, nil, m.Source.Connector)
	s.columns.Add(fields)
	return err
}

// keyNames returns the names of the key columns, in their order.
func (d *decoder) keyNames(message []byte, connector string) ([]string, error) {
	payload, _, err := d.key.split(message)
	if err != nil {
		return nil, fmt.Errorf("key: %w", err)
	}
	if connector == mongodb {
		return []string{"_id"}, nil
	}
	var ordered bson.D
	if err := bson.UnmarshalExtJSON(payload, false, &ordered); err != nil {
		return nil, fmt.Errorf("key: %w", err)
	}
	var out []string
	for _, e := range ordered {
		out = append(out, e.Key)
	}
	return out, nil
}
