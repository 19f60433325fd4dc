package lookup

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema/tok"
)

// A search in the index and a test of each value must both compare in the type of the stored value.
func TestFunctionsOnAny(t *testing.T) {
	w := newTestStore(t, "p: any @index(value, term, trigram, geo) .\nplain: any .")
	long := strings.Repeat("x", 300)
	for i, v := range []string{
		"int::1", "float::1", "1", "float::2.5", "bool::true", "true", "float::NaN", "list::[1,2]", "date::2024-02-29", // 1 to 9
		"datetime::2024-02-29T01:00:00+01:00", "zoneddatetime::2024-02-29T00:00Z[Europe/London]", "duration::P1D", // 10 to 12
		long + "a", long + "b", long + "c", "int::9007199254740993", "float::9007199254740992", // 13 to 17
		"geo::{'type':'Point','coordinates':[1,2]}", "binary::dHJ1ZQ==",
	} {
		w.set(fmt.Sprintf("%d p \"%s\"\n%[1]d plain \"%[2]s\"", i+1, v))
	}
	one := tok.Argument(types.OfFloat(1))
	for _, c := range []struct {
		fn   task.FuncName
		args []string
		want []graph.UID
	}{
		{task.Eq, []string{"1"}, []graph.UID{1, 2, 3}},
		{task.Eq, []string{one}, []graph.UID{1, 2}},
		{task.Eq, []string{"true", "[1.0, 2]", "PT24H"}, []graph.UID{5, 6, 8}},
		{task.Eq, []string{"2024-02-29T00:00Z", "P1D"}, []graph.UID{10, 11, 12}},
		{task.Eq, []string{"9007199254740993", long + "b"}, []graph.UID{14, 16}},
		{task.Gt, []string{one}, []graph.UID{4, 16, 17}},
		{task.Le, []string{one}, []graph.UID{1, 2}},
		{task.Lt, []string{"2.5"}, []graph.UID{1, 2, 3}},
		{task.Ge, []string{long + "b"}, []graph.UID{14, 15}},
		{task.Between, []string{"x", long + "b"}, []graph.UID{13, 14}},
		{task.Between, []string{"2024-02-29", "2024-03-01"}, []graph.UID{9, 10, 11}},
		{task.Regexp, []string{"true"}, []graph.UID{6}},
		{task.AnyOfTerms, []string{"true 1"}, []graph.UID{3, 6}},
		{task.Near, []string{"[1,2]", "10"}, []graph.UID{18}},
	} {
		root := task.Task{Kind: task.Match, Root: true, Predicate: graph.Pred("p"), Func: task.Func{Name: c.fn, Args: c.args}}
		filter, scan := root, root
		filter.Root, filter.Frontier = false, upTo(16)
		scan.Predicate, scan.Optional = graph.Pred("plain"), true
		for i, k := range []task.Task{root, filter, scan} {
			if i == 2 && (c.fn == task.AnyOfTerms || c.fn == task.Near) { // they need the index
				continue
			}
			want := slices.DeleteFunc(slices.Clone(c.want), func(u graph.UID) bool { return !k.Root && u > 16 })
			if got := w.answer(nil, k); got != uidText(want) {
				t.Errorf("task %d of %s(%.30q) found %s, want %v", i, c.fn, c.args, got, want)
			}
		}
	}
}

// Long values with a common beginning are not in their order in the index, so the first ones must include all of them.
func TestFirstValuesOfAnyIncludeUnorderedTokens(t *testing.T) {
	w := newTestStore(t, "p: any @index(value) .")
	var quads strings.Builder
	for i := 1; i <= 400; i++ {
		text := fmt.Sprint("int::", i)
		if i <= 20 {
			text = strings.Repeat("x", 300) + text
		}
		fmt.Fprintf(&quads, "%d p \"%s\"\n", i, strings.Replace(text, "xint::", "x", 1))
	}
	w.set(quads.String())
	res, err := w.run(nil, task.Task{Kind: task.Values, Predicate: graph.Pred("p"), Frontier: upTo(400), TopN: task.TopN{N: 2, ByUID: true}})
	if err != nil || len(res[0].Values) != 20 {
		t.Fatalf("got %d values, %v; want the 20 texts", len(res[0].Values), err)
	}
}
