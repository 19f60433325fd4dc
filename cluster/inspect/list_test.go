package inspect

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/memkv"
)

func content(elems ...record.Element) *record.Content {
	c := record.NewContent(elems)
	return &c
}

// testData returns data with one posting list of every kind.
func testData() *storage.Batch {
	b := &storage.Batch{}
	text := func(lang, s string, facets ...graph.Facet) record.Element {
		return record.Element{
			ID: record.LangValueID(lang), Payload: record.AppendValue(nil, lang, types.OfString(s), record.AppendFacets(nil, facets)),
		}
	}
	edge := record.Element{ID: 3, Payload: record.AppendFacets(nil, []graph.Facet{{Key: "w", Value: types.OfInt(7)}})}
	none := uidset.Set{}

	name := keys.Data(5, 1)
	b.SetComplete(name, record.Append(nil, true, content(text("", "Jena")), none), 10)
	b.Set(name, record.Append(nil, false, content(text("de", "Jena", graph.Facet{Key: "since", Value: types.OfInt(1945)})), none), 12)
	b.SetRolledUp(name, record.Append(nil, true, content(text("", "Jena"), text("de", "Jena")), none), 12)
	b.Set(name, record.Append(nil, false, content(), uidset.FromSorted([]graph.UID{0})), 14)

	friend := keys.Data(6, 1)
	b.Set(friend, record.Append(nil, false, content(record.Element{ID: 2}, edge), uidset.FromSorted([]graph.UID{9})), 11)
	b.Delete(keys.Reverse(6, 3), 13)
	b.SetComplete(keys.Reverse(6, 3), record.Append(nil, true, content(record.Element{ID: 1, Payload: edge.Payload}), none), 11)
	b.Set(keys.Count(6, false, 2), record.Append(nil, false, content(record.Element{ID: 1}), none), 11)
	b.Set(keys.Count(6, true, 1), record.Append(nil, false, content(record.Element{ID: 3}), none), 11)

	index := keys.Index(5, 9, "de", "Jena")
	b.SetRolledUp(index, record.AppendDirectory(nil, []record.Part{{First: 0, Elements: 2}, {First: 0x100, Elements: 1}}), 12)
	b.SetRolledUp(keys.Part(index, 0), record.AppendPart(nil, content(record.Element{ID: 1}, record.Element{ID: 2}), 0x100), 12)
	b.SetRolledUp(keys.Part(index, 0x100), record.AppendPart(nil, content(record.Element{ID: 0x100}), 0), 12)
	b.Set(keys.Data(5, 66), []byte{9, 9, 9, 9}, 12)
	return b
}

// testReplica returns a replica that contains testData and its predicates.
func testReplica(t *testing.T) (*shard.Shard, *memkv.Engine) {
	t.Helper()
	engine := memkv.New(memkv.Config{})
	if err := engine.Write(t.Context(), testData()); err != nil {
		t.Fatal(err)
	}
	s, err := shard.Open(shard.Config{Group: 1}, engine)
	if err != nil {
		t.Fatal(err)
	}
	u, err := schema.Parse("name: string @index(exact, term) @lang .\nfriend: [uid] @reverse @count .\nfar: int .")
	if err != nil {
		t.Fatal(err)
	}
	b := &pb.StreamBatch{Watermark: 20}
	for i, p := range u.Predicates {
		b.Events = append(b.Events, &pb.Event{Seq: uint64(i + 1), TabletSet: &pb.TabletSet{Ts: 9, Tablet: &pb.Tablet{
			Predicate: p.Name.Name, Schema: p.AppendBinary(nil), Group: uint32(1 + i/2), Incarnation: uint64(5 + i), Epoch: 1,
		}}})
	}
	cmd := marshal(t, &pb.GroupEntry{Stream: b})
	if _, err := s.Apply([]fsm.Command{{Index: 1, Term: 1, Data: cmd}}); err != nil {
		t.Fatal(err)
	}
	return s, engine
}

// list returns the output of List, or the text of its error.
func list(t *testing.T, s *shard.Shard, query string) string {
	t.Helper()
	params, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	err = s.Read(t.Context(), func(ctx context.Context, r storage.Reader) error { return List(ctx, &b, params, s.State(), r) })
	if err != nil {
		return fault.ClassOf(err).String() + ": " + err.Error()
	}
	return b.String()
}

// List prints all versions of lists of every kind, newest first, with the parts of split lists. Damaged records do not end the
// output.
func TestList(t *testing.T) {
	s, _ := testReplica(t)
	for query, want := range map[string]string{
		"predicate=name&uid=0x1": `
data of 0x1, incarnation 5
key 0000000000000005010000000000000001
at 14: changes, 5 bytes
  delete 0x0
at 12: complete, 29 bytes, from a rollup or an index build
  set string "Jena"
  set string "Jena"@de with id 0xd054f5dd4302379e
at 12: changes, 34 bytes
  set string "Jena"@de with id 0xd054f5dd4302379e (since=int "1945")
at 10: complete, 10 bytes
  set string "Jena"
`,
		"predicate=friend&uid=1": `
data of 0x1, incarnation 6
key 0000000000000006010000000000000001
at 11: changes, 16 bytes
  set 0x2
  set 0x3 (w=int "7")
  delete 0x9
`,
		"predicate=friend&uid=3&reverse=true": `
reverse edges of 0x3, incarnation 6
key 0000000000000006020000000000000003
at 13: deletion
at 11: complete, 11 bytes
  set 0x1 (w=int "7")
`,
		"predicate=friend&count=2": `
count 2, incarnation 6
key 00000000000000060400000002
at 11: changes, 4 bytes
  set 0x1
`,
		"predicate=friend&count=1&reverse=true": `
reverse count 1, incarnation 6
key 00000000000000060500000001
at 11: changes, 4 bytes
  set 0x3
`,
		"predicate=name&token=exact:Jena&lang=de": `
index exact, token "Jena"@de, incarnation 5
key 000000000000000503096465004a656e61
at 12: complete, 21 bytes, from a rollup or an index build
  part from 0x0: 2 elements
  part from 0x100: 1 elements

part from 0x0 of index exact, token "Jena"@de, incarnation 5
key 00000000000000050603096465004a656e610000000000000000
at 12: complete, 13 bytes, from a rollup or an index build
  next part: 0x100
  set 0x1 0x2

part from 0x100 of index exact, token "Jena"@de, incarnation 5
key 00000000000000050603096465004a656e610000000000000100
at 12: complete, 13 bytes, from a rollup or an index build
  next part: none
  set 0x100
`,
		"predicate=name&token=term:a+b": `
index term, token "a", incarnation 5
key 0000000000000005030c0061
no stored versions

index term, token "b", incarnation 5
key 0000000000000005030c0062
no stored versions
`,
		"key=0000000000000005+01+0000000000000042": `
data of 0x42, incarnation 5
key 0000000000000005010000000000000042
at 12: damaged: posting: corrupt record: unknown version 9: 09090909
`,
		"key=00": `
keys: malformed key: 1 bytes
key 00
no stored versions
`,
	} {
		if got := list(t, s, query); got != strings.TrimPrefix(want, "\n") {
			t.Errorf("%s:\ngot  %s\nwant %s", query, got, want)
		}
	}
}

// List returns errors that explain why a selection does not exist.
func TestListErrors(t *testing.T) {
	s, engine := testReplica(t)
	for query, want := range map[string]string{
		"predicate=nope&uid=1":                 "not found: there is no predicate nope",
		"predicate=far&uid=1":                  "not found: group 2 stores predicate far",
		"predicate=name":                       "invalid: specify one of a uid, a token and a count",
		"predicate=name&uid=1&count=1":         "invalid: specify one of",
		"predicate=name&uid=x":                 "invalid: uid \"x\"",
		"predicate=name&uid=1&reverse=true":    "invalid: predicate name has no @reverse",
		"predicate=name&count=1":               "invalid: predicate name has no @count",
		"predicate=friend&count=0":             "invalid: count \"0\"",
		"predicate=name&uid=1&lang=de":         "invalid: a language selects an index key",
		"predicate=name&token=x":               "invalid: token \"x\" does not have the form TOKENIZER:VALUE",
		"predicate=name&token=hash:x":          "invalid: predicate name has no index hash; its indexes are [exact term]",
		"predicate=name&token=term:":           "invalid: value \"\" has no tokens",
		"predicate=name&token=term:x&lang=%00": "invalid: ",
		"key=xy":                               "invalid: key \"xy\" is not hexadecimal",
		"key=00&uid=1":                         "invalid: a key cannot be combined",
		"":                                     "invalid: specify a predicate or a key",
	} {
		if got := list(t, s, query); !strings.HasPrefix(got, want) {
			t.Errorf("%s:\ngot  %s\nwant %s", query, got, want)
		}
	}
	r := engine.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	err := List(t.Context(), &strings.Builder{}, url.Values{ParamPredicate: {"name"}, ParamUID: {"1"}}, nil, r)
	if fault.ClassOf(err) != fault.Unavailable {
		t.Errorf("without the tablets: error %v", err)
	}
}

// The output has a limited number of elements and versions.
func TestListLimits(t *testing.T) {
	s, engine := testReplica(t)
	b := &storage.Batch{}
	var many []record.Element
	for i := range uint64(maxElements + 5) {
		many = append(many, record.Element{ID: i + 1})
	}
	b.Set(keys.Data(6, 7), record.Append(nil, false, content(many...), uidset.FromSorted([]graph.UID{5000, 5001})), 15)
	for ts := range graph.Timestamp(maxVersions + 5) {
		b.Set(keys.Data(6, 8), record.Append(nil, false, content(), uidset.Set{}), ts+15)
	}
	if err := engine.Write(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	if got := list(t, s, "predicate=friend&uid=7"); !strings.HasSuffix(got, " 0x3e8\n  … 5 more\n  … 2 more\n") {
		t.Errorf("many elements: %s", got)
	}
	if got := list(t, s, "predicate=friend&uid=8"); strings.Count(got, "\nat ") != maxVersions || !strings.HasSuffix(got, "\n… older versions\n") {
		t.Errorf("many versions: %s", got)
	}
}
