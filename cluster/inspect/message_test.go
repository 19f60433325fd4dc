package inspect

import (
	"context"
	"encoding/binary"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/raftgroup/raftlog"
	"dragg/schema"
)

func marshal(t *testing.T, m proto.Message) []byte {
	t.Helper()
	b, err := proto.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// pendingChanges encodes the changes of a transaction in the format of docs/format/posting.md.
func pendingChanges(changes ...[]byte) []byte {
	b := binary.AppendUvarint([]byte{1}, uint64(len(changes)/2))
	for _, c := range changes {
		b = append(binary.AppendUvarint(b, uint64(len(c))), c...)
	}
	return b
}

// testLog creates a Raft log of the given group. Its entries contain one command each, and begin with entry 2. The last entry
// is a membership change.
func testLog(t *testing.T, group uint32, commands ...[]byte) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "wal")
	mark := raftlog.Checkpoint{Index: 1, Term: 1, ConfState: &raftpb.ConfState{Voters: []uint64{3}}}
	l, _, err := raftlog.Create(dir, raftlog.Identity{Cluster: "c", Group: group, Node: 3}, nil, mark)
	if err != nil {
		t.Fatal(err)
	}
	entries := []*raftpb.Entry{}
	for i, c := range commands {
		data := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, 3), 77)
		entries = append(entries, &raftpb.Entry{Index: new(uint64(i + 2)), Term: new(uint64(4)), Data: append(data, c...)})
	}
	change := marshal(t, &raftpb.ConfChangeV2{
		Changes: []*raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeAddLearnerNode.Enum(), NodeId: new(uint64(8))}}, Context: []byte("id"),
	})
	entries = append(entries, &raftpb.Entry{
		Index: new(uint64(len(commands) + 2)), Term: new(uint64(4)), Type: raftpb.EntryConfChangeV2.Enum(), Data: change,
	})
	if err := l.Save(&raftpb.HardState{Term: new(uint64(4)), Vote: new(uint64(3)), Commit: new(uint64(2))}, entries); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
	return dir
}

func printLog(t *testing.T, dir, query string) string {
	t.Helper()
	params, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := Log(t.Context(), &b, params, dir, nil); err != nil {
		return err.Error()
	}
	return b.String()
}

// Log prints a table of the last entries of an open log, and single entries with their changes and events.
func TestLogOfGroup(t *testing.T) {
	none := uidset.Set{}
	age := record.Append(nil, true, content(record.Element{ID: 0, Payload: record.AppendValue(nil, "", types.OfInt(42), nil)}), none)
	pending := pendingChanges(keys.Data(5, 1), age, keys.Index(5, 1, "", "t"), record.Append(nil, false, content(), uidset.FromSorted([]graph.UID{1})))
	def, err := schema.Parse("age: int @index(int) .")
	if err != nil {
		t.Fatal(err)
	}
	dir := testLog(t, 1,
		marshal(t, &pb.GroupEntry{Prewrite: &pb.Prewrite{StartTs: 7, Pending: pending, Epochs: []uint64{6}, Keys: []uint64{255}, Final: true}}),
		marshal(t, &pb.GroupEntry{Stream: &pb.StreamBatch{Watermark: 9, Events: []*pb.Event{
			{Seq: 1, Decision: &pb.Decision{StartTs: 7, CommitTs: 8}},
			{Seq: 2, TabletSet: &pb.TabletSet{Ts: 9, Tablet: &pb.Tablet{Predicate: "age", Schema: def.Predicates[0].AppendBinary(nil)}}},
		}}}),
		[]byte{0xff},
	)
	for query, want := range map[string]string{
		"": `
node 3 of group 1 in cluster c
first 2, last 5, checkpoint 1

INDEX  TERM  BYTES  KIND
2      4     84     prewrite
3      4     58     stream
4      4     17     damaged
5      4     10     members
`,
		"index=2": `
{
  "index": 2,
  "term": 4,
  "bytes": 84,
  "commands": [
    {
      "prewrite": {
        "startTs": 7,
        "pending": [
          {
            "list": "data of 0x1, incarnation 5",
            "key": "0000000000000005010000000000000001",
            "changes": [
              "replace all elements",
              "set int \"42\""
            ]
          },
          {
            "list": "index int, token \"t\", incarnation 5",
            "key": "000000000000000503010074",
            "changes": [
              "delete 0x1"
            ]
          }
        ],
        "epochs": [
          6
        ],
        "keys": [
          "0xff"
        ],
        "final": true
      }
    }
  ]
}
`,
		"index=3": `
{
  "index": 3,
  "term": 4,
  "bytes": 58,
  "commands": [
    {
      "stream": {
        "events": [
          {
            "seq": 1,
            "decision": {
              "startTs": 7,
              "commitTs": 8
            }
          },
          {
            "seq": 2,
            "tabletSet": {
              "tablet": {
                "predicate": "age",
                "schema": "age: int @index(int) ."
              },
              "ts": 9
            }
          }
        ],
        "watermark": 9
      }
    }
  ]
}
`,
		"index=5": `
{
  "index": 5,
  "term": 4,
  "bytes": 10,
  "members": {
    "changes": [
      {
        "type": "ConfChangeAddLearnerNode",
        "nodeId": 8
      }
    ]
  }
}
`,
		"index=6": "\nthe log has no entry 6: it contains the entries 2 to 5",
		"index=x": "\nindex \"x\" is not a number from 1 on",
	} {
		if got := printLog(t, dir, query); got != strings.TrimPrefix(want, "\n") {
			t.Errorf("%s:\ngot  %s\nwant %s", query, got, want)
		}
	}
}

// No output contains the secrets that sign tokens or the hashes of passwords, even if the entry with them is damaged.
func TestSecretIsNotPrinted(t *testing.T) {
	const secret = "sesame!!"
	entry := marshal(t, &pb.ZeroEntry{
		Bootstrap: &pb.Bootstrap{ClusterId: "c", TxnSecret: []byte(secret)},
		Alter:     &pb.AlterRequest{Access: &pb.AccessChange{NewKey: []byte(secret), DefaultPassword: secret}},
	})
	dir := testLog(t, 0, entry, append(entry, 0xff))
	var state strings.Builder
	if err := Zero(&state, &pb.ZeroState{
		ClusterId: "c", TxnSecret: []byte(secret), Access: &pb.Access{
			Keys: []*pb.SigningKey{{Id: 1, Secret: []byte(secret)}}, Namespaces: []*pb.AccessNamespace{{RootPassword: secret}},
		},
	}); err != nil {
		t.Fatal(err)
	}
	for what, got := range map[string]string{
		"the entry": printLog(t, dir, "index=2"), "a damaged entry": printLog(t, dir, "index=3"), "the table": printLog(t, dir, ""),
		"the state": state.String(),
	} {
		if !strings.Contains(got, "c") || strings.Contains(got, secret) || strings.Contains(got, "736573616d65") || strings.Contains(got, "c2VzYW1l") {
			t.Errorf("%s: %s", what, got)
		}
	}
}

// Shard prints the tablets, the watermark and pending transactions. A record omits the changes of transactions beyond its limit.
func TestShard(t *testing.T) {
	s, _ := testReplica(t)
	cmd := marshal(t, &pb.GroupEntry{Prewrite: &pb.Prewrite{StartTs: 21, Epochs: []uint64{1}, Pending: pendingChanges(
		keys.Data(6, 1), record.Append(nil, false, content(record.Element{ID: 4}), uidset.Set{}),
	)}})
	if _, err := s.Apply([]fsm.Command{{Index: 2, Term: 1, Data: cmd}}); err != nil {
		t.Fatal(err)
	}
	meta, err := s.Record(t.Context(), 1)
	if err != nil || len(meta.Pending) != 1 || meta.Pending[0].StartTs != 21 || meta.Pending[0].Pending != nil {
		t.Errorf("with a limit: %v %v", meta, err)
	}
	var b strings.Builder
	if err := Shard(t.Context(), &b, s); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"watermark": 20`, `"schema": "friend: [uid] @reverse @count ."`, `"endedStarts": "no transactions"`, `"set 0x4"`} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("%s is missing in %s", want, b.String())
		}
	}
}

// The endpoints accept requests only from this machine, and not from web pages of other origins.
func TestRegister(t *testing.T) {
	dir := testLog(t, 1)
	mux := http.NewServeMux()
	Register(mux, map[string]Source{"log": func(ctx context.Context, out io.Writer, params url.Values) error {
		return Log(ctx, out, params, dir, nil)
	}})
	for _, c := range []struct {
		from, query string
		want        int
	}{
		{"127.0.0.1:4000", "", http.StatusOK},
		{"[::1]:4000", "index=2", http.StatusOK},
		{"127.0.0.1:4000", "index=9", http.StatusNotFound},
		{"127.0.0.1:4000", "index=x", http.StatusBadRequest},
		{"10.0.0.7:4000", "", http.StatusForbidden},
	} {
		r := httptest.NewRequest(http.MethodGet, "/debug/log?"+c.query, nil)
		r.RemoteAddr = c.from
		w := httptest.NewRecorder()
		w.Header().Set("Access-Control-Allow-Origin", "*")
		mux.ServeHTTP(w, r)
		if w.Code != c.want || w.Header().Get("Access-Control-Allow-Origin") != "" || strings.Contains(w.Body.String(), "node 3") != (c.query == "" && c.want == 200) {
			t.Errorf("%+v: status %d: %s", c, w.Code, w.Body)
		}
	}
}
