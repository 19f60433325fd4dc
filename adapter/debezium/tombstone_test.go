package debezium

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
)

// cassandraMessage returns a message about the partition p=1, as the connector writes it with schemas. at is its time in seconds.
func cassandraMessage(op string, at int, cells string) *kgo.Record {
	cell := func(name, typ string) string {
		return `{"type":"struct","field":"` + name + `","fields":[{"field":"value","type":"` + typ + `"}]},`
	}
	return &kgo.Record{Key: []byte(`{"p":1,"c":7}`), Offset: int64(at), Value: fmt.Appendf(nil,
		`{"schema":{"fields":[{"field":"after","fields":[%s{"type":"struct","field":"_range_start","fields":[{"field":"method"}]}]}]},`+
			`"payload":{"op":"%s","source":{"connector":"cassandra","ts_ms":%d},"after":{"p":{"value":1,"set":true},%s}}}`,
		cell("p", "int32")+cell("c", "int32")+cell("v", "string"), op, 1000*at, cells)}
}

// The bounds of ranges in the schema are no columns.
func TestSchemaOfCassandra(t *testing.T) {
	s := &sample{}
	if err := s.add(cassandraMessage("i", 1, `"c":null`)); err != nil || len(s.latest) != 3 {
		t.Errorf("%v: %v", s.latest, err)
	}
}

// Deletions of partitions and ranges reach the rows of the graph and those on their way there. Values expire. A message that cannot be
// decoded is reported, and stops nothing.
func TestDeletionsOfCassandra(t *testing.T) {
	p := &partition{table: &adapter.Table{Name: "t", Key: []string{"p", "c"}}, collection: "t"}
	r := &reader{tables: []*partition{p}, byID: map[kadm.Partition]*partition{{}: p}, latest: &latestWrites{}}
	r.findKeys = func(context.Context, string, []string) ([][]string, error) {
		return [][]string{{"1", "1"}, {"1", "2"}, {"1", "10"}}, nil
	}
	expect := func(m *kgo.Record, now int64, want string) {
		t.Helper()
		if m != nil {
			p.add(m)
		}
		next, err := r.nextTransaction(t.Context(), time.Unix(now, 0))
		var got []string
		for i := 0; next != nil && i < len(next.Rows); i++ {
			got = append(got, show(&next.Rows[i]))
		}
		if text := strings.Join(got, "; "); err != nil || !strings.HasPrefix(text, want) || (text == "") != (want == "") ||
			len(got) > 1+strings.Count(want, ";") {
			t.Errorf("got %s, want %s: %v", text, want, err)
		}
	}
	bound := func(method, value string) string {
		return `{"method":"` + method + `","values":[{"name":"c","value":"` + value + `","type":"org.apache.cassandra.db.marshal.Int32Type"}]}`
	}
	const row = `"c":{"value":7,"set":true},"v":{"value":"a","set":true,"deletion_ts":100000000}`
	expect(cassandraMessage("i", 1, row), 2, "insert 1,7 c=7 p=1 v=a")
	if got := r.position(); got != `{"t/0":2,"t/0 expiring":1}` {
		t.Errorf("the position is %s", got)
	}
	expect(nil, 99, "")
	expect(nil, 101, "update 1,7 v=null")
	expect(cassandraMessage("r", 2, `"c":null,"_range_start":`+bound("EXCL_START_BOUND", "1")+`,"_range_end":`+bound("INCL_END_BOUND", "7")), 102,
		"delete 1,2; delete 1,7")
	expect(cassandraMessage("i", 9, `"c":{"value":7,"set":true}`), 102, "insert 1,7")
	expect(cassandraMessage("d", 3, `"c":{"value":null,"set":true}`), 102, "delete 1,1; delete 1,10; delete 1,2") // of a late replica
	expect(&kgo.Record{Offset: 10, Value: []byte("\x00avro")}, 102, "update (partition 0) the graph lacks the message at offset 10")
}

// No message makes the decoder panic.
func FuzzMessage(f *testing.F) {
	m := cassandraMessage("r", 1, `"c":null,"_range_start":{"method":"INCL_START_BOUND","values":[{"name":"c","value":"1","type":"Int32Type"}]}`)
	f.Add(m.Key, m.Value)
	f.Add(fmt.Appendf(nil, customerKey, 1), fmt.Appendf(nil, customerValue, `{"id":1,"price":"AfQ=","clock":1,"tags":["a"]}`, "false", "c"))
	f.Fuzz(func(_ *testing.T, key, value []byte) {
		r := &kgo.Record{Key: key, Value: value}
		_ = (&sample{}).add(r)
		for _, names := range [][]string{{"id"}, {"p", "c"}} {
			table := &adapter.Table{Key: names}
			if e, _ := (&decoder{}).decode(table, r); e != nil && e.tombstone != nil {
				_, _ = e.tombstone.Start.admits(table, names, 1)
			}
		}
	})
}
