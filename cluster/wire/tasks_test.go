package wire

import (
	"fmt"
	"math"
	"reflect"
	"testing"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/protos/pb"
	"dragg/query/task"
)

func TestTasksRoundTrip(t *testing.T) {
	p := graph.Predicate{Namespace: 1, Name: "p"}
	leaf := &task.FacetFilter{Func: task.Eq, Key: "k", Arg: "v"}
	batch := []task.Task{
		{
			Kind: task.Edges, Predicate: p, Reverse: true, Frontier: []graph.UID{1, 5, graph.MaxUID}, Page: graph.Page{First: -3, Offset: 2, After: 7},
			Limits: task.Limits{Edges: task.Quota{Limit: 1_000, Used: 7}, Bytes: task.Quota{Limit: 1 << 40}}, Optional: true, Distinct: true,
		},
		{
			Kind: task.Values, Predicate: p, Frontier: []graph.UID{9}, Langs: []string{"de", "."},
			Facets: &task.Facets{All: true, Keys: []string{"a"}, Filter: &task.FacetFilter{
				Op: task.And, Children: []*task.FacetFilter{leaf, {Op: task.Not, Children: []*task.FacetFilter{leaf}}},
			}},
		},
		{Kind: task.Match, Predicate: p, Root: true, Func: task.Func{Name: task.Has}, TopN: task.TopN{N: 5, Desc: true, ByUID: true}},
		{Kind: task.Match, Predicate: p, Root: true, Func: task.Func{Name: task.UIDIn, Args: []string{"x", ""}, Count: true, UIDs: []graph.UID{3, 4}}},
		{Kind: task.Nearest, Predicate: p, Root: true, Search: &task.VectorSearch{K: 3, Vector: []float32{1, -2.5}, MaxDistance: math.Inf(1)}},
		{Kind: task.Search, Predicate: p, Root: true, Func: task.Func{Name: task.SearchText, Args: []string{"a b"}}, Page: graph.Page{First: 3}},
		{Kind: task.Nearest, Predicate: p, Frontier: []graph.UID{7}, Search: &task.VectorSearch{K: 1, Node: 9, MaxDistance: 0.5}},
	}
	data, err := proto.Marshal(&pb.TaskRequest{Tasks: EncodeTasks(batch)})
	if err != nil {
		t.Fatal(err)
	}
	var req pb.TaskRequest
	if err := proto.Unmarshal(data, &req); err != nil {
		t.Fatal(err)
	}
	got, err := DecodeTasks(req.Tasks)
	if err != nil || !reflect.DeepEqual(got, batch) {
		t.Errorf("%+v %v\nwant %+v", got, err, batch)
	}
	facets := []graph.Facet{{Key: "a", Value: types.OfInt(1)}}
	results := []task.Result{
		{Offsets: []uint32{0, 2, 2}, Targets: []graph.UID{3, 9}, Facets: [][]graph.Facet{facets, nil}, Lists: 2, CacheHits: 1},
		{
			Offsets: []uint32{0, 1, 3}, Values: []types.Value{types.OfString("x"), types.OfInt(-4), types.OfBool(true)},
			Langs: []string{"", "de", "en"},
		},
		{Offsets: []uint32{0, 0}, Langs: []string{}},
		{Counts: []int64{0, 4, 1 << 40}},
		{Set: uidset.FromSorted([]graph.UID{1, 2, 3, 1 << 50})},
		{},
	}
	checkResults(t, results, EncodeResults(results))
	checkResults(t, results, PackResults(results))
}

func checkResults(t *testing.T, results []task.Result, messages []*pb.TaskResult) {
	data, err := proto.Marshal(&pb.TaskReply{Results: messages})
	if err != nil {
		t.Fatal(err)
	}
	var reply pb.TaskReply
	if err := proto.Unmarshal(data, &reply); err != nil {
		t.Fatal(err)
	}
	back, err := DecodeResults(reply.Results)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range results {
		set := back[i].Set
		if !reflect.DeepEqual(set.AppendTo(nil), want.Set.AppendTo(nil)) {
			t.Errorf("result %d has the set %v", i, set)
		}
		back[i].Set, want.Set = uidset.Set{}, uidset.Set{}
		if got, want := fmt.Sprintf("%+v", back[i]), fmt.Sprintf("%+v", want); got != want { // compared as text, because equal values may have different representations in memory
			t.Errorf("result %d is %s, want %s", i, got, want)
		}
	}
}

// Decoding arbitrary bytes does not panic, and the columns of a decoded result have consistent lengths.
func FuzzResults(f *testing.F) {
	packed, err := proto.Marshal(&pb.TaskReply{Results: PackResults([]task.Result{
		{Offsets: []uint32{0, 2}, Values: []types.Value{types.OfString("x"), types.OfInt(1)}},
	})})
	if err != nil {
		f.Fatal(err)
	}
	f.Add([]byte{})
	f.Add(packed)
	f.Fuzz(func(t *testing.T, data []byte) {
		var reply pb.TaskReply
		if proto.Unmarshal(data, &reply) != nil {
			return
		}
		results, err := DecodeResults(reply.Results)
		if err != nil {
			return
		}
		for _, r := range results {
			for i := 1; i < len(r.Offsets); i++ {
				if len(r.Values) > 0 {
					_ = r.Values[r.Offsets[i-1]:r.Offsets[i]]
				}
			}
		}
	})
}

// Decoding arbitrary bytes does not panic.
func FuzzTasks(f *testing.F) {
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, data []byte) {
		var r pb.TaskRequest
		if proto.Unmarshal(data, &r) == nil {
			_, _ = DecodeTasks(r.Tasks) // an error is fine
		}
	})
}
