package feed

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

func str(s string) *pb.Object { return &pb.Object{Type: "string", Text: s} }

// The messages have the form that consumers of Debezium and of Dgraph's change data capture expect.
func TestFormats(t *testing.T) {
	defs, err := schema.Parse("name: string .\nage: int .\nnick: [string] .\nfriend: [uid] .\npw: password .\n" + schema.TypePredicate + ": [string] .")
	if err != nil {
		t.Fatal(err)
	}
	e := &encoder{
		feed: "f", schema: func() schema.Snapshot { return schema.Snapshot{}.With(defs) },
		now:       func() time.Time { return time.UnixMilli(1_800_000_000_500) },
		nodesWith: func(graph.Timestamp, []graph.Predicate, []graph.UID) ([]graph.UID, error) { return nil, nil },
	}
	txn := &pb.Transaction{
		CommitTs: 1_800_000_000_000_000,
		Schema:   []*pb.SchemaChange{{Predicate: "old"}, {Type: "Old"}, {Predicate: "new", Definition: "new: int ."}},
		Changes: []*pb.Change{
			{Uid: 1, Predicate: "name", Before: str("Ann"), After: str("Anna")},
			{Uid: 1, Predicate: "age", Before: &pb.Object{Type: "int", Text: "30"}},
			{Uid: 1, Predicate: "friend", After: &pb.Object{Type: "uid", Text: "0x2"}},
			{Uid: 1, Predicate: "pw", After: &pb.Object{Type: "password", Text: "hash"}},
			{Uid: 2, Predicate: schema.TypePredicate, After: str("Person")},
			{Uid: 2, Predicate: "name", Lang: "de", After: str("Ben")},
			{Uid: 3, Predicate: schema.TypePredicate, Before: str("Person")},
			{Uid: 3, Predicate: "nick", Before: str("a")},
			{Uid: 3, Predicate: "nick", Before: str("b")},
		},
	}
	source := `"source":{"connector":"dragg","name":"f","db":"0","ts_ms":1800000000000,"ts_us":1800000000000000,"txId":"1800000000000000"}`
	key := strings.Repeat("\x00", 8)
	end := func(n string) string {
		return `"ts_ms":1800000000500,"transaction":{"id":"1800000000000000","total_order":` + n + `}}`
	}
	for name, want := range map[string][]string{
		"debezium": {
			`{"uid":"0x1"} {"before":{"age":30,"name":"Ann","uid":"0x1"},"after":{"age":null,"friend":["0x2"],"name":"Anna","uid":"0x1"},` +
				source + `,"op":"u",` + end("1"),
			`{"uid":"0x2"} {"before":null,"after":{"dgraph.type":["Person"],"name@de":"Ben","uid":"0x2"},` + source + `,"op":"c",` + end("2"),
			`{"uid":"0x3"} {"before":{"dgraph.type":["Person"],"nick":["a","b"],"uid":"0x3"},"after":null,` + source + `,"op":"d",` + end("3"),
		},
		"dgraph": {
			key + ` {"meta":{"commit_ts":1800000000000000},"type":"drop","event":{"operation":"predicate","pred":"old","attr":"old"}}`,
			key + ` {"meta":{"commit_ts":1800000000000000},"type":"drop","event":{"operation":"type","type":"Old"}}`,
			key + ` {"meta":{"commit_ts":1800000000000000},"type":"mutation","event":{"operation":"set","uid":1,"attr":"name","value":"Anna","value_type":"string"}}`,
			key + ` {"meta":{"commit_ts":1800000000000000},"type":"mutation","event":{"operation":"del","uid":1,"attr":"age","value":30,"value_type":"int"}}`,
			key + ` {"meta":{"commit_ts":1800000000000000},"type":"mutation","event":{"operation":"set","uid":1,"attr":"friend","value":"0x2","value_type":"uid"}}`,
		},
	} {
		f, err := formatOf(name)
		if err != nil {
			t.Fatal(err)
		}
		messages, err := f(e, txn)
		if err != nil {
			t.Fatal(err)
		}
		for i, m := range messages {
			if !json.Valid(m.value) {
				t.Errorf("%s: not JSON: %s", name, m.value)
			}
			if got := string(m.key) + " " + string(m.value); i < len(want) && got != want[i] {
				t.Errorf("%s: message %d is\n%s\nnot\n%s", name, i, got, want[i])
			}
			if strings.Contains(string(m.value), "hash") {
				t.Errorf("%s: a message contains a password", name)
			}
		}
		if len(messages) < len(want) {
			t.Errorf("%s: %d messages", name, len(messages))
		}
	}
}

func FuzzDestination(f *testing.F) {
	for _, to := range []string{
		"kafka://a:9092,b:9092/topic?user=ann&password-file=/x&sasl=scram-sha-512&tls=true", "kafka://[::1]:9092/t", "file:///var/x", "kafka:///", "%",
	} {
		f.Add(to)
	}
	f.Fuzz(func(t *testing.T, to string) {
		if err := Check(&pb.Feed{To: to}); err != nil && err.Error() == "" {
			t.Error("an error without a text")
		}
	})
}
