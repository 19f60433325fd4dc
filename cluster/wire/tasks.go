package wire

import (
	"bytes"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/protos/pb"
	"dragg/query/task"
)

// EncodeTasks returns the messages for a batch of tasks.
func EncodeTasks(batch []task.Task) []*pb.Task {
	out, memory := make([]*pb.Task, len(batch)), make([]pb.Task, len(batch))
	var frontier []byte
	var edgeQuota, byteQuota *pb.TaskQuota
	for i := range batch {
		t := &batch[i]
		if i == 0 || !slices.Equal(t.Frontier, batch[i-1].Frontier) {
			frontier = fromUIDs(t.Frontier)
		}
		if i == 0 || t.Limits != batch[i-1].Limits {
			edgeQuota, byteQuota = fromQuota(t.Limits.Edges), fromQuota(t.Limits.Bytes)
		}
		out[i] = &memory[i]
		memory[i] = pb.Task{
			Kind: uint32(t.Kind), Namespace: uint64(t.Predicate.Namespace), Predicate: t.Predicate.Name, Reverse: t.Reverse,
			Frontier: frontier, Root: t.Root, Langs: t.Langs,
			First: int64(t.Page.First), Offset: int64(t.Page.Offset), After: uint64(t.Page.After),
			TopN: fromTopN(t.TopN), Optional: t.Optional, Distinct: t.Distinct, IsPart: t.IsPart, CountsWords: t.CountsWords,
			Edges: edgeQuota, Bytes: byteQuota, Summary: uint32(t.Summary),
		}
		if f := &t.Func; f.Name != "" || f.Count || len(f.Args)+len(f.UIDs) > 0 {
			out[i].Func = &pb.TaskFunc{Name: string(f.Name), Args: f.Args, Count: f.Count, Uids: fromUIDs(f.UIDs)}
		} else if !t.Within.IsEmpty() {
			out[i].Func = &pb.TaskFunc{Name: string(task.UIDIn), Uids: t.Within.AppendBinary(nil)}
		}
		for lang, counts := range t.Frequencies {
			if out[i].Frequencies == nil {
				out[i].Frequencies = map[string]*pb.TextFrequencies{}
			}
			out[i].Frequencies[lang] = &pb.TextFrequencies{Counts: counts}
		}
		if s := t.Search; s != nil {
			out[i].Search = &pb.VectorSearch{K: uint64(s.K), Vector: s.Vector, Node: uint64(s.Node), MaxDistance: s.MaxDistance}
		}
		if t.Facets != nil {
			out[i].Facets = &pb.FacetSelection{All: t.Facets.All, Keys: t.Facets.Keys, Filter: fromFilter(t.Facets.Filter)}
		}
	}
	return out
}

func fromTopN(b task.TopN) *pb.TaskTopN {
	if b == (task.TopN{}) {
		return nil
	}
	return &pb.TaskTopN{N: uint64(b.N), Desc: b.Desc, ByUid: b.ByUID, AsPrefix: b.AsPrefix}
}

func toTopN(m *pb.TaskTopN) task.TopN {
	return task.TopN{N: int(m.GetN()), Desc: m.GetDesc(), ByUID: m.GetByUid(), AsPrefix: m.GetAsPrefix()}
}

func fromQuota(b task.Quota) *pb.TaskQuota {
	if b == (task.Quota{}) {
		return nil
	}
	return &pb.TaskQuota{Limit: uint64(b.Limit), Used: uint64(b.Used)}
}

func toQuota(m *pb.TaskQuota) task.Quota {
	return task.Quota{Limit: int(m.GetLimit()), Used: int(m.GetUsed())}
}

// fromUIDs encodes uids as a set. They must be ascending and unique.
func fromUIDs(uids []graph.UID) []byte {
	if len(uids) == 0 {
		return nil
	}
	return uidset.FromSorted(uids).AppendBinary(nil)
}

func fromFilter(f *task.FacetFilter) *pb.FacetTree {
	if f == nil {
		return nil
	}
	m := &pb.FacetTree{Op: uint32(f.Op), Func: string(f.Func), Key: f.Key, Arg: f.Arg}
	for _, c := range f.Children {
		m.Children = append(m.Children, fromFilter(c))
	}
	return m
}

// DecodeTasks is the inverse of EncodeTasks.
func DecodeTasks(messages []*pb.Task) ([]task.Task, error) {
	out := make([]task.Task, len(messages))
	for i, m := range messages {
		t, err := toTask(m)
		if i > 0 && bytes.Equal(m.GetFrontier(), messages[i-1].GetFrontier()) {
			t.Frontier = out[i-1].Frontier
		} else if err == nil {
			t.Frontier, err = toUIDs(m.GetFrontier())
		}
		if err != nil {
			return nil, fault.New(fault.Invalid, "task %d: %w", i, err)
		}
		out[i] = t
	}
	return out, nil
}

// toTask decodes a task without its frontier.
func toTask(m *pb.Task) (task.Task, error) {
	t := task.Task{
		Kind: task.Kind(m.GetKind()), Reverse: m.GetReverse(), Root: m.GetRoot(), Langs: m.GetLangs(),
		Predicate: graph.Predicate{Namespace: graph.Namespace(m.GetNamespace()), Name: m.GetPredicate()},
		Func:      task.Func{Name: task.FuncName(m.GetFunc().GetName()), Args: m.GetFunc().GetArgs(), Count: m.GetFunc().GetCount()},
		Page:      graph.Page{First: int(m.GetFirst()), Offset: int(m.GetOffset()), After: graph.UID(m.GetAfter())},
		TopN:      toTopN(m.GetTopN()),
		Optional:  m.GetOptional(), Distinct: m.GetDistinct(), IsPart: m.GetIsPart(), CountsWords: m.GetCountsWords(),
		Limits: task.Limits{Edges: toQuota(m.GetEdges()), Bytes: toQuota(m.GetBytes())}, Summary: task.Summary(m.GetSummary()),
	}
	if m.GetKind() < uint32(task.Edges) || m.GetKind() > uint32(task.Search) {
		return t, fault.New(fault.Invalid, "task has unknown kind %d", m.GetKind())
	}
	if s := m.GetSummary(); s > uint32(task.Size) && s != uint32(task.Groups) {
		t.Summary = 0 // a runner may ignore the summaries that it does not know
	}
	for lang, f := range m.GetFrequencies() {
		if t.Frequencies == nil {
			t.Frequencies = task.Frequencies{}
		}
		t.Frequencies[lang] = f.GetCounts()
	}
	if s := m.GetSearch(); s != nil {
		t.Search = &task.VectorSearch{K: int(s.K), Vector: s.Vector, Node: graph.UID(s.Node), MaxDistance: s.MaxDistance}
	}
	if (t.Kind == task.Nearest) != (t.Search != nil) || t.Search != nil && t.Search.K < 1 {
		return t, fault.New(fault.Invalid, "task of kind %d has search %v", t.Kind, t.Search)
	}
	if t.Kind == task.Search && t.Page.First < 1 {
		return t, fault.New(fault.Invalid, "search for %d texts", t.Page.First)
	}
	var err error
	if t.Func.UIDs, err = toUIDs(m.GetFunc().GetUids()); err != nil {
		return t, err
	}
	if f := m.GetFacets(); f != nil {
		t.Facets = &task.Facets{All: f.All, Keys: f.Keys}
		t.Facets.Filter, err = toFilter(f.Filter, 0)
	}
	return t, err
}

func toUIDs(b []byte) ([]graph.UID, error) {
	set, err := toSet(b)
	if err != nil || set.Len() == 0 {
		return nil, err
	}
	return set.AppendTo(make([]graph.UID, 0, set.Len())), nil
}

func toSet(b []byte) (uidset.Set, error) {
	if len(b) == 0 {
		return uidset.Set{}, nil
	}
	return uidset.FromBinary(b)
}

// maxFilterDepth limits the nesting of a facet filter. The limit of the query language is lower.
const maxFilterDepth = 1000

func toFilter(m *pb.FacetTree, depth int) (*task.FacetFilter, error) {
	if m == nil {
		return nil, nil
	}
	if m.Op > uint32(task.Not) || depth > maxFilterDepth {
		return nil, fault.New(fault.Invalid, "facet filter has operator %d at depth %d", m.Op, depth)
	}
	f := &task.FacetFilter{Op: task.FilterOp(m.Op), Func: task.FuncName(m.Func), Key: m.Key, Arg: m.Arg}
	for _, c := range m.Children {
		child, err := toFilter(c, depth+1)
		if err != nil {
			return nil, err
		}
		f.Children = append(f.Children, child)
	}
	return f, nil
}
