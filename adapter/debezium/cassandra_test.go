package debezium

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"dragg/adapter"
	"dragg/internal/seed"
)

// Three replicas of Cassandra write messages about the same changes in different orders. The rows must be as if each change had arrived
// once, in the order of the times.
func TestReplicasOfCassandra(t *testing.T) {
	type write struct {
		row     string
		at      int64
		deleted bool
		column  string
	}
	apply := func(rows map[string]map[string]string, r *adapter.Row) {
		if r.Op == adapter.Delete {
			delete(rows, r.Key[0])
			return
		}
		if rows[r.Key[0]] == nil {
			rows[r.Key[0]] = map[string]string{}
		}
		for column, v := range r.Values {
			if rows[r.Key[0]][column] = v.Text; v.Null {
				delete(rows[r.Key[0]], column)
			}
		}
	}
	rowOf := func(w write) *adapter.Row {
		if w.deleted {
			return &adapter.Row{Key: []string{w.row}, Op: adapter.Delete}
		}
		return &adapter.Row{Key: []string{w.row}, Values: map[string]adapter.Value{"id": {Text: w.row}, w.column: {Text: fmt.Sprint(w.at)}}}
	}
	for _, seed := range seed.Series(t, seed.Rounds(2000, 20_000)) {
		rng := rand.New(rand.NewPCG(seed, 1))
		var messages []write
		want := map[string]map[string]string{}
		for at := range int64(1 + rng.IntN(12)) {
			w := write{fmt.Sprint(rng.IntN(2)), at + 1, rng.IntN(4) == 0, string(rune('a' + rng.IntN(3)))}
			messages = append(messages, w, w, w)
			apply(want, rowOf(w))
		}
		rng.Shuffle(len(messages), func(i, j int) { messages[i], messages[j] = messages[j], messages[i] })
		got, latest := map[string]map[string]string{}, latestWrites{}
		for _, w := range messages {
			if r := rowOf(w); latest.filter(r, w.at) {
				apply(got, r)
			}
		}
		if !maps.EqualFunc(got, want, maps.Equal[map[string]string, map[string]string]) {
			t.Fatalf("seed %d: got %v, want %v after %+v", seed, got, want, messages)
		}
	}
}

// If Read continues after an interruption, it still omits writes that are older than those before the interruption. If it starts at an
// earlier position, it sends all changes again.
func TestReadCassandraAgain(t *testing.T) {
	c, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "shop.visits"))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	client, err := kgo.NewClient(kgo.SeedBrokers(c.ListenAddrs()...), kgo.DefaultProduceTopic("shop.visits"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	write := func(op string, id, at int) {
		t.Helper()
		r := &kgo.Record{Key: fmt.Appendf(nil, `{"id":%d}`, id), Value: fmt.Appendf(nil,
			`{"op":"%s","after":{"id":{"value":%d,"set":true},"page":{"value":"at %d","set":true}},"source":{"connector":"cassandra","ts_ms":%d}}`, op, id, at, at)}
		if err := client.ProduceSync(t.Context(), r).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	db, err := New("kafka://"+strings.Join(c.ListenAddrs(), ",")+"/shop", []adapter.Table{{Name: "visits", Key: []string{"id"}}})
	if err != nil {
		t.Fatal(err)
	}
	errEnd := errors.New("interrupted")
	read := func(after string, want ...string) (position string) {
		t.Helper()
		var got []string
		err := db.Read(t.Context(), []string{"visits"}, after, func(r *adapter.Transaction) error {
			for _, row := range r.Rows {
				got = append(got, row.Key[0]+" "+row.Values["page"].Text)
			}
			if position = r.Position; len(got) < len(want) || position == "" {
				return nil
			}
			return errEnd
		})
		if !errors.Is(err, errEnd) || !slices.Equal(got, want) {
			t.Fatalf("after %s: got %q, want %q: %v", after, got, want, err)
		}
		return position
	}
	write("r", 1, 20)
	read("", "1 at 20")
	copied := read("", "1 at 20")
	write("i", 1, 10) // of a replica that is behind
	write("i", 2, 40)
	changed := read(copied, "2 at 40")
	write("i", 2, 30)
	write("i", 1, 50)
	read(changed, "1 at 50")
	read(copied, "1 at 10", "2 at 40", "1 at 50") // the graph may lack what was sent after this position
}
