package debezium

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
)

// customerKey and customerValue have the schemas that the JSON converter adds to the messages about a table of PostgreSQL.
const (
	customerKey   = `{"schema":{"type":"struct","fields":[{"type":"int32","optional":false,"field":"id"}],"optional":false,"name":"shop.public.customers.Key"},"payload":{"id":%d}}`
	customerValue = `{"schema":{"type":"struct","fields":[
		{"type":"struct","fields":[{"type":"int32","optional":false,"field":"id"}],"optional":true,"name":"shop.public.customers.Value","field":"before"},
		{"type":"struct","fields":[
			{"type":"int32","optional":false,"field":"id"},
			{"type":"string","optional":true,"field":"notes"},
			{"type":"bytes","optional":true,"field":"photo"},
			{"type":"bytes","optional":true,"name":"org.apache.kafka.connect.data.Decimal","version":1,"parameters":{"scale":"2","connect.decimal.precision":"8"},"field":"price"},
			{"type":"struct","fields":[{"type":"int32","field":"scale"},{"type":"bytes","field":"value"}],"optional":true,"name":"io.debezium.data.VariableScaleDecimal","version":1,"field":"weight"},
			{"type":"double","optional":true,"field":"size"},
			{"type":"int32","optional":true,"name":"io.debezium.time.Date","version":1,"field":"born"},
			{"type":"int64","optional":true,"name":"io.debezium.time.Timestamp","version":1,"field":"ms"},
			{"type":"int64","optional":true,"name":"io.debezium.time.MicroTimestamp","version":1,"field":"us"},
			{"type":"int64","optional":true,"name":"io.debezium.time.NanoTimestamp","version":1,"field":"ns"},
			{"type":"string","optional":true,"name":"io.debezium.time.ZonedTimestamp","version":1,"field":"zoned"},
			{"type":"int64","optional":true,"name":"io.debezium.time.MicroTime","version":1,"field":"clock"},
			{"type":"array","items":{"type":"string","optional":true},"optional":true,"field":"tags"},
			{"type":"boolean","optional":true,"field":"active"}
		],"optional":true,"name":"shop.public.customers.Value","field":"after"},
		{"type":"string","optional":false,"field":"op"}],"optional":false,"name":"shop.public.customers.Envelope"},
		"payload":{"before":null,"after":%s,"source":{"version":"3.0.0.Final","connector":"postgresql","name":"shop","ts_ms":1559033904863,"snapshot":"%s",
		"db":"postgres","schema":"public","table":"customers","txId":556,"lsn":24023128,"xmin":null},"op":"%s","ts_ms":1465581902461,"transaction":null}}`
)

// visitKey is the key of a row of Cassandra.
const visitKey = `{"schema":{"type":"struct","fields":[{"type":"int64","field":"id"},
	{"type":"int64","name":"io.debezium.time.Timestamp","field":"registered"}]},"payload":{"id":1001,"registered":1562202942545}}`

// visitValue returns a message of the connector for Cassandra. columns are those that are not in the key.
func visitValue(op, columns string) string {
	column := func(name, typ string) string {
		return `{"type":"struct","field":"` + name + `","fields":[{"field":"value",` + typ + `},{"type":"int64","field":"deletion_ts"},{"type":"boolean","field":"set"}]}`
	}
	return `{"schema":{"type":"struct","fields":[{"type":"struct","field":"after","fields":[` + column("id", `"type":"int64"`) + "," +
		column("registered", `"type":"int64","name":"io.debezium.time.Timestamp"`) + "," + column("name", `"type":"string"`) + "," + column("email", `"type":"string"`) +
		`]}]},"payload":{"op":"` + op + `","ts_ms":1562202942832,"after":{"id":{"value":1001,"deletion_ts":null,"set":true},
		"registered":{"value":1562202942545,"deletion_ts":null,"set":true},` + columns + `},"source":{"version":"3.0.0.Final","connector":"cassandra",
		"cluster":"shop","snapshot":false,"keyspace":"inventory","table":"visits","file":"commitlog-6-123456.log","pos":54,"ts_ms":1562202942666382}}}`
}

// sourceOf returns the source of a message without a schema.
func sourceOf(connector string) string {
	return fmt.Sprintf(`"source":{"connector":"%s","name":"shop","ts_ms":1558965508000,"snapshot":false}`, connector)
}

// show returns a row as text.
func show(r *adapter.Row) string {
	if r == nil {
		return "nothing"
	}
	out := []string{[]string{"insert", "update", "delete", "truncate"}[r.Op], strings.Join(r.Key, ",")}
	if r.Problem != "" {
		out = append(out, r.Problem)
	}
	if r.OldKey != nil {
		out = append(out, "was "+strings.Join(r.OldKey, ","))
	}
	for _, name := range slices.Sorted(maps.Keys(r.Values)) {
		v := r.Values[name]
		switch {
		case v.Null:
			out = append(out, name+"=null")
		case v.List != nil:
			out = append(out, fmt.Sprintf("%s=%q", name, v.List))
		default:
			out = append(out, name+"="+v.Text)
		}
	}
	return strings.Join(out, " ")
}

// Each kind of message is decoded to the change that it describes. The messages follow the documentation of the connectors.
func TestMessages(t *testing.T) {
	customers := &adapter.Table{Name: "customers", Key: []string{"id"}}
	items := &adapter.Table{Name: "items", Key: []string{"purchase", "sku"}}
	visits := &adapter.Table{Name: "inventory.visits", Key: []string{"id", "registered"}}
	documents := &adapter.Table{Name: "inventory.customers", Key: []string{"_id"}, Columns: []adapter.Column{
		{Name: "_id", Type: "string"},
		{Name: "name", Type: "string"},
		{Name: "address.city", Type: "string"},
		{Name: "tags", Type: "string", List: true},
		{Name: "seen", Type: "datetime"},
		{Name: "orders", Type: "string"},
		{Name: "price", Type: "bigfloat"},
		{Name: "missing", Type: "int"},
	}}
	key := func(id int) string { return fmt.Sprintf(customerKey, id) }
	value := func(after, snapshot, op string) string { return fmt.Sprintf(customerValue, after, snapshot, op) }
	for _, tt := range []struct {
		name       string
		table      *adapter.Table
		key, value string
		header     string // name and value
		want       string
	}{
		{"create", customers, key(1), value(`{"id":1,"notes":"a \"b\""}`, "false", "c"), "", `insert 1 id=1 notes=a "b"`},
		{"row of a snapshot", customers, key(1), value(`{"id":1}`, "true", "r"), "", "insert 1 id=1"},
		{"last row of a snapshot", customers, key(2), value(`{"id":2}`, "last", "r"), "", "insert 2 id=2"},
		{"update, whose insertion compaction may have removed", customers, key(1), value(`{"id":1,"notes":null}`, "false", "u"), "", "insert 1 id=1 notes=null"},
		{"unchanged value that is not in the log", customers, key(1), value(`{"id":1,"notes":"__debezium_unavailable_value",
			"photo":"X19kZWJleml1bV91bmF2YWlsYWJsZV92YWx1ZQ==","tags":["__debezium_unavailable_value"],"active":true}`, "false", "u"), "", "insert 1 active=true id=1"},
		{"decimal as bytes", customers, key(1), value(`{"price":"AfQ="}`, "false", "c"), "", "insert 1 price=5.00"},
		{"negative decimal as bytes", customers, key(1), value(`{"price":"/w=="}`, "false", "c"), "", "insert 1 price=-0.01"},
		{"decimal with its own scale", customers, key(1), value(`{"weight":{"scale":3,"value":"MDk="}}`, "false", "c"), "", "insert 1 weight=12.345"},
		{"decimal as double", customers, key(1), value(`{"size":4.5}`, "false", "c"), "", "insert 1 size=4.5"},
		{"decimal as string", customers, key(1), value(`{"notes":"4.50"}`, "false", "c"), "", "insert 1 notes=4.50"},
		{
			"times", customers, key(1), value(`{"born":-1,"ms":1529507596945,"us":1529507596945104,"ns":1529507596945104001,"zoned":"2018-06-20T13:37:03Z","clock":3723000001}`,
				"false", "c"), "", "insert 1 born=1969-12-31 clock=01:02:03.000001 ms=2018-06-20T15:13:16.945Z ns=2018-06-20T15:13:16.945104001Z " +
				"us=2018-06-20T15:13:16.945104Z zoned=2018-06-20T13:37:03Z",
		},
		{"infinite time", customers, key(1), value(`{"us":9223372036825200000}`, "false", "c"), "", "insert 1 us=294247-01-10T04:00:25.2Z"}, // the graph reports it
		{"decimal as number", customers, key(1), value(`{"price":12.5}`, "false", "c"), "", "insert 1 price=12.5"},
		{"time beyond a day", customers, key(1), value(`{"clock":108000000000}`, "false", "c"), "", "insert 1 clock=30:00:00"},
		{"negative time", customers, key(1), value(`{"clock":-1500000}`, "false", "c"), "", "insert 1 clock=-00:00:01.5"},
		{"unchanged lists and hstore", customers, key(1), value(`{"id":1,"tags":["b68a35a7-17ad-35b3-af2a-ae46edb4545a"],
			"numbers":[95,95,100,101,98,101,122,105,117,109,95,117,110,97,118,97,105,108,97,98,108,101,95,118,97,108,117,101],
			"notes":"{\"__debezium_unavailable_value\":\"__debezium_unavailable_value\"}"}`, "false", "u"), "", "insert 1 id=1"},
		{"list", customers, key(1), value(`{"tags":["a","b, c"]}`, "false", "c"), "", `insert 1 tags=["a" "b, c"]`},
		{"delete", customers, key(1), value("null", "false", "d"), "", "delete 1"},
		{"tombstone", customers, key(1), "", "", "no message"},
		{"truncate", customers, "", value("null", "false", "t"), "", "truncate "},
		{"old key of an update of the key", customers, key(1), value("null", "false", "d"), "__debezium.newkey Struct{id=2}", "nothing"},
		{"new key of an update of the key", customers, key(2), value(`{"id":2}`, "false", "c"), "__debezium.oldkey Struct{id=1}", "insert 2 was 1 id=2"},
		{"header in JSON", customers, key(2), value(`{"id":2}`, "false", "c"), "__debezium.oldkey " + key(1), "insert 2 was 1 id=2"},
		{
			"without schema", items, `{"purchase":7,"sku":"a,b"}`, `{"op":"c","before":null,"after":{"purchase":7,"sku":"a,b","n":1.5,"ok":false,"none":null},` + sourceOf("mysql") + `}`,
			"", "insert 7,a,b n=1.5 none=null ok=false purchase=7 sku=a,b",
		},
		{
			"old key of two columns", items, `{"purchase":8,"sku":"a"}`, `{"op":"c","after":{"purchase":8},` + sourceOf("mysql") + `}`,
			"__debezium.oldkey Struct{purchase=7,sku=a,b}", "insert 8,a was 7,a,b purchase=8",
		},
		{
			"document", documents, `{"schema":{"type":"struct","fields":[{"type":"string","optional":false,"field":"id"}]},"payload":{"id":"{\"$oid\" : \"596e275826f08b2730779e1f\"}"}}`,
			`{"after":"{\"_id\" : {\"$oid\" : \"596e275826f08b2730779e1f\"},\"name\" : \"Anne\",\"address\" : {\"city\" : \"Ulm\"},\"tags\" : [\"a\",\"b\"],` +
				`\"seen\" : {\"$date\" : 1559033904863},\"orders\" : [{\"n\" : 1}],\"price\" : {\"$numberDecimal\" : \"1.20\"}}","op":"u",` + sourceOf("mongodb") + `}`, "",
			`insert 596e275826f08b2730779e1f _id=596e275826f08b2730779e1f address.city=Ulm missing=null name=Anne orders=[{"n":1}] price=1.20 seen=2019-05-28T08:58:24.863Z tags=["a" "b"]`,
		},
		{"deleted document", documents, `{"id":"1004"}`, `{"op":"d","after":null,` + sourceOf("mongodb") + `}`, "", "delete 1004"},
		{"document without its content", documents, `{"id":"1004"}`, `{"op":"u","updateDescription":{"updatedFields":"{}"},` + sourceOf("mongodb") + `}`, "", "update 1004 the message has no document: set capture.mode=change_streams_update_full in the connector"},
		{
			"inserted row of Cassandra", visits, visitKey, visitValue("c", `"name":{"value":"Anne","deletion_ts":null,"set":true},"email":{"value":"a@b.org","deletion_ts":null,"set":true}`),
			"", "insert 1001,2019-07-04T01:15:42.545Z email=a@b.org id=1001 name=Anne registered=2019-07-04T01:15:42.545Z",
		},
		{
			"updated row of Cassandra, with one changed and one deleted value", visits, visitKey, visitValue("u", `"name":null,"email":{"value":null,"deletion_ts":1562202942666,"set":true}`),
			"", "insert 1001,2019-07-04T01:15:42.545Z email=null id=1001 registered=2019-07-04T01:15:42.545Z",
		},
		{"deleted row of Cassandra", visits, visitKey, visitValue("d", `"name":null,"email":null`), "", "delete 1001,2019-07-04T01:15:42.545Z"},
		{"transformed message", customers, key(1), `{"id":1,"notes":"a"}`, "", "ExtractNewRecordState"},
		{"other format", customers, "\x00\x00\x01", "\x00\x00\x01", "", "JsonConverter"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := &kgo.Record{Key: []byte(tt.key), Value: []byte(tt.value)}
			if name, value, ok := strings.Cut(tt.header, " "); ok {
				r.Headers = []kgo.RecordHeader{{Key: name, Value: []byte(value)}}
			}
			e, err := (&decoder{}).decode(tt.table, r)
			got := "no message"
			if e != nil {
				got = show(e.row)
			}
			if err != nil {
				if !strings.Contains(err.Error(), tt.want) {
					t.Errorf("got the error %v, want %s", err, tt.want)
				}
			} else if got != tt.want {
				t.Errorf("got  %s\nwant %s", got, tt.want)
			}
		})
	}
}

// A message is decoded by its own schema, also after a change of the table.
func TestChangedSchema(t *testing.T) {
	d, table := &decoder{}, &adapter.Table{Name: "customers", Key: []string{"id"}}
	before := fmt.Sprintf(customerValue, `{"id":1,"us":1529507596945104}`, "false", "c")
	after := strings.Replace(strings.Replace(before, "MicroTimestamp", "Timestamp", 1), "1529507596945104", `1529507596945,"added":"x"`, 1)
	for _, tt := range []struct{ value, want string }{
		{before, "insert 1 id=1 us=2018-06-20T15:13:16.945104Z"},
		{after, "insert 1 added=x id=1 us=2018-06-20T15:13:16.945Z"},
		{before, "insert 1 id=1 us=2018-06-20T15:13:16.945104Z"},
	} {
		e, err := d.decode(table, &kgo.Record{Key: fmt.Appendf(nil, customerKey, 1), Value: []byte(tt.value)})
		if err != nil {
			t.Fatal(err)
		}
		if got := show(e.row); got != tt.want {
			t.Errorf("got  %s\nwant %s", got, tt.want)
		}
	}
}
