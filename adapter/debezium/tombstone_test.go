package debezium

import (
	"context"
	"fmt"
	"maps"
	"slices"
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
	if err := s.add(cassandraMessage("i", 1, `"c":null`)); err != nil {
		t.Fatal(err)
	}
	if got, want := slices.Sorted(maps.Keys(s.latest)), []string{"c", "p", "v"}; !slices.Equal(got, want) {
		t.Errorf("got the columns %q, want %q", got, want)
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
	bound := func(method, value string) string {
		return `{"method":"` + method + `","values":[{"name":"c","value":"` + value + `","type":"org.apache.cassandra.db.marshal.Int32Type"}]}`
	}
	const row = `"c":{"value":7,"set":true},"v":{"value":"a","set":true,"deletion_ts":100000000}`
	inRange := `"c":null,"_range_start":` + bound("EXCL_START_BOUND", "1") + `,"_range_end":` + bound("INCL_END_BOUND", "7")
	for _, step := range []struct { // each continues the previous one
		name     string
		message  *kgo.Record
		now      int64
		want     []string // the beginning of each row
		position string   // "" if it is not checked
	}{
		{"insertion with a TTL", cassandraMessage("i", 1, row), 2, []string{"insert 1,7 c=7 p=1 v=a"}, `{"t/0":2,"t/0 expiring":1}`},
		{"before the expiry", nil, 99, nil, ""},
		{"after the expiry", nil, 101, []string{"update 1,7 v=null"}, ""},
		{"deletion of a range", cassandraMessage("r", 2, inRange), 102, []string{"delete 1,2", "delete 1,7"}, ""},
		{"insertion after the deletion", cassandraMessage("i", 9, `"c":{"value":7,"set":true}`), 102, []string{"insert 1,7"}, ""},
		{
			"earlier deletion from a late replica", cassandraMessage("d", 3, `"c":{"value":null,"set":true}`), 102,
			[]string{"delete 1,1", "delete 1,10", "delete 1,2"},
			"",
		},
		{
			"message in Avro", &kgo.Record{Offset: 10, Value: []byte("\x00avro")}, 102,
			[]string{"update (partition 0) the graph lacks the message at offset 10"},
			"",
		},
	} {
		t.Run(step.name, func(t *testing.T) {
			if step.message != nil {
				p.add(step.message)
			}
			next, err := r.nextTransaction(t.Context(), time.Unix(step.now, 0))
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for i := 0; next != nil && i < len(next.Rows); i++ {
				got = append(got, show(&next.Rows[i]))
			}
			if !slices.EqualFunc(got, step.want, strings.HasPrefix) {
				t.Errorf("got the rows %q, want %q", got, step.want)
			}
			if got := r.position(); step.position != "" && got != step.position {
				t.Errorf("got the position %s, want %s", got, step.position)
			}
		})
	}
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
