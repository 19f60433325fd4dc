package query

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/query/output"
	"dragg/query/plan"
	"dragg/query/task"
	"dragg/schema"
)

func TestLimits(t *testing.T) {
	var limit *fault.LimitError
	for name, c := range map[string]struct {
		text string
		opts Options
	}{
		"memory":  {`{ q(func: has(age)) { name friend { name } } }`, Options{MemoryBytes: 300}},
		"recurse": {`{ q(func: uid(1)) @recurse(depth: 9, loop: true) { friend } }`, Options{MaxEdges: 5}},
		"depth":   {`{ q(func: uid(1)) @recurse { friend best } }`, Options{RecurseDepth: 2}},
		"paths":   {`{ shortest(from: 1, to: 4, numpaths: 5) { friend } }`, Options{MaxPaths: 4}},
		"edges":   {`{ q(func: has(age)) { friend { friend { name } } } }`, Options{MaxEdges: 3}},
		"deep":    {`{ q(func: uid(1)) @recurse(depth: 9, loop: true) { friend } }`, Options{RecurseDepth: 3}},
		"vals":    {`{ var(func: has(age)) { a as age } q(func: has(age)) { a: val(a) b: val(a) c: val(a) } }`, Options{MemoryBytes: 600}},
		"path":    {`{ shortest(from: 1, to: 4) { friend } }`, Options{MaxEdges: 1}},
	} {
		if _, err := execute(t, oneGraph(t), c.text, c.opts); !errors.As(err, &limit) {
			t.Errorf("%s: got error %v, want a *fault.LimitError", name, err)
		}
	}
	res, err := execute(t, oneGraph(t), `{ q(func: has(age), orderasc: age) { age } }`, Options{MaxSortedRows: 2})
	if err != nil || !res.Truncated {
		t.Fatal("the sorted list was not truncated", err)
	}
	if b, err := res.Output.AppendJSON(nil, output.Options{}); err != nil || string(b) != `{"q":[{"age":-5},{"age":30}]}` {
		t.Errorf("%s %v", b, err)
	}
	var large *fault.LimitError
	if _, err := res.Output.AppendJSON(nil, output.Options{MaxBytes: 5}); !errors.As(err, &large) {
		t.Errorf("response above MaxBytes: got error %v", err)
	}
	res, err = execute(t, oneGraph(t), `{ q(func: has(age)) @normalize { x: age a: friend { y: age } b: friend { z: age } } }`,
		Options{})
	if err != nil {
		t.Fatal(err)
	}
	var many *fault.LimitError
	if _, err := res.Output.AppendJSON(nil, output.Options{NormalizeNodes: 3}); !errors.As(err, &many) {
		t.Errorf("objects above NormalizeNodes: got error %v", err)
	}
}

func TestCancel(t *testing.T) {
	f := oneGraph(t)
	doc, err := dql.Parse(`{ q(func: has(age)) { friend { friend { name } } } }`, nil)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := plan.Build(doc, f.schema)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Execute(ctx, plan, f, 1, Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("got error %v, want context.Canceled", err)
	}
}

// cancelingRunner is a runner whose client cancels the query during call n. The call itself succeeds.
type cancelingRunner struct {
	*naiveRunner
	n      int
	cancel context.CancelFunc
}

func (q *cancelingRunner) Run(ctx context.Context, ts graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	if q.runs+1 == q.n {
		q.cancel()
	}
	return q.naiveRunner.Run(context.WithoutCancel(ctx), ts, batch)
}

// TestNoTaskAfterCancel checks that a canceled query makes no further calls and returns the cause.
func TestNoTaskAfterCancel(t *testing.T) {
	disconnected := errors.New("client disconnected")
	for _, text := range []string{
		`{ q(func: has(age)) { friend { friend { friend { name } } } } }`,
		`{ q(func: has(age)) @recurse(depth: 9, loop: true) { friend } }`,
		`{ shortest(from: 1, to: 4, numpaths: 3) { friend } }`,
		`{ q(func: has(age), orderasc: age) @filter(has(name)) { friend @filter(has(age)) { name } } }`,
	} {
		f := oneGraph(t)
		plan := planned(t, f, text)
		ctx, cancel := context.WithCancelCause(t.Context())
		if _, err := Execute(ctx, plan, &cancelingRunner{f, 1, func() { cancel(disconnected) }}, 1, Options{}); !errors.Is(err, disconnected) {
			t.Errorf("%s: %v", text, err)
		}
		if f.runs != 1 {
			t.Errorf("%s: got %d calls, want only the canceled one", text, f.runs)
		}
	}
}

// product returns a graph in which one graph node has n targets for each of three predicates, and another graph node leads to
// it.
func product(t *testing.T, n int) *naiveRunner {
	t.Helper()
	f := newNaiveRunner()
	update, err := schema.Parse("to: [uid] .\na: [uid] .\nb: [uid] .\nc: [uid] .\nnone: [uid] .")
	if err != nil {
		t.Fatal(err)
	}
	f.schema = f.schema.With(update)
	f.put(graph.Pred("to"), 1, entry{to: 2})
	for i := range n {
		for p, pred := range []string{"a", "b", "c"} {
			f.put(graph.Pred(pred), 2, entry{to: graph.UID(10 + 1000*p + i)})
		}
	}
	return f
}

// TestGroupMemory checks the memory limit and the cancellation for a @groupby that creates millions of groups from a
// few hundred edges.
func TestGroupMemory(t *testing.T) {
	f := product(t, 200)
	text := `{ q(func: uid(1)) { to @groupby(a, b, c) { count(uid) } } }`
	var limit *fault.LimitError
	budget := NewBudget(1 << 30)
	if _, err := execute(t, f, text, Options{MemoryBytes: 8 << 20, Budget: budget}); !errors.As(err, &limit) || limit.Limit != 8<<20 {
		t.Errorf("8 million groups in 8 MiB: got error %v", err)
	}
	if budget.Used() != 0 {
		t.Errorf("%d bytes were not released", budget.Used())
	}
	plan := planned(t, f, text)
	ctx, cancel := context.WithCancel(t.Context())
	if _, err := Execute(ctx, plan, &cancelingRunner{f, f.runs + 2, cancel}, 1, Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("8 million groups after a cancellation: got error %v", err)
	}
}

// TestHighlightMemory checks the memory limit and the cancellation for highlights, which consist of many more values than the texts.
func TestHighlightMemory(t *testing.T) {
	f := newNaiveRunner()
	update, err := schema.Parse("text: string @index(search) .")
	if err != nil {
		t.Fatal(err)
	}
	f.schema = f.schema.With(update)
	for u := range graph.UID(100) {
		f.put(graph.Pred("text"), u+1, entry{value: types.OfString(strings.Repeat("a b ", 50))})
	}
	text := `{ var(func: search(text, 1, "a* b*")) { uid } q(func: has(text)) { highlight(text) } }`
	opts := Options{MemoryBytes: 100_000}
	var limit *fault.LimitError
	if _, err := execute(t, f, text, opts); !errors.As(err, &limit) {
		t.Errorf("20,000 strings in 100 kB: got error %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	if _, err := Execute(ctx, planned(t, f, text), &cancelingRunner{f, f.runs + 2, cancel}, 1, opts); !errors.Is(err, context.Canceled) {
		t.Errorf("after a cancellation: got error %v", err)
	}
}

// TestTextMemory checks that the memory limit includes the lengths of texts, not only their number.
func TestTextMemory(t *testing.T) {
	f := oneGraph(t)
	f.put(graph.Pred("name"), 1, entry{value: types.OfString(strings.Repeat("x", 1<<20))})
	var limit *fault.LimitError
	if _, err := execute(t, f, `{ q(func: uid(1)) { name } }`, Options{MemoryBytes: 1 << 20}); !errors.As(err, &limit) {
		t.Errorf("text above MemoryBytes: got error %v", err)
	}
}

// TestStopEncoding checks that an error of ReserveBytes stops the encoding.
func TestStopEncoding(t *testing.T) {
	f := product(t, 2000)
	res, err := execute(t, f, `{ q(func: uid(2)) { a { uid } } }`, Options{})
	if err != nil {
		t.Fatal(err)
	}
	disconnected := errors.New("client disconnected")
	if b, err := res.Output.AppendJSON(nil, output.Options{ReserveBytes: func(int) error { return disconnected }}); !errors.Is(err, disconnected) {
		t.Errorf("got %d bytes, error %v", len(b), err)
	}
}

// TestTextUsesBudget checks that the encoded response uses the shared budget, in JSON and RDF.
func TestTextUsesBudget(t *testing.T) {
	f := product(t, 2000)
	b := NewBudget(1 << 20)
	for name, write := range map[string]func(*Result) ([]byte, error){
		"JSON": func(r *Result) ([]byte, error) {
			return r.Output.AppendJSON(nil, output.Options{ReserveBytes: r.ReserveText})
		},
		"RDF": func(r *Result) ([]byte, error) {
			return r.Output.AppendRDF(nil, output.Options{ReserveBytes: r.ReserveText})
		},
	} {
		res, err := execute(t, f, `{ q(func: uid(2)) { a { uid } } }`, Options{Budget: b})
		if err != nil {
			t.Fatal(err)
		}
		before := b.Used()
		if text, err := write(res); err != nil || b.Used() < before+int64(len(text)) {
			t.Errorf("%s: %d bytes reserved after %d bytes of text, %d before; error %v", name, b.Used(), len(text), before, err)
		}
		b.reserve(int(1<<20 - b.Used() - 100))
		other, err := execute(t, f, `{ q(func: uid(2)) { uid } }`, Options{})
		if err != nil {
			t.Fatal(err)
		}
		other.budget = b
		var limit *fault.LimitError
		if err := other.ReserveText(101); !errors.As(err, &limit) {
			t.Errorf("%s: reservation above the budget: got error %v", name, err)
		}
		res.Release()
		b.used.Store(0)
	}
}

// TestReleaseText checks that Release releases the memory of the encoded response.
func TestReleaseText(t *testing.T) {
	f := product(t, 2000)
	b := NewBudget(1 << 20)
	res, err := execute(t, f, `{ q(func: uid(2)) { a { uid } } }`, Options{Budget: b})
	if err == nil {
		_, err = res.Output.AppendJSON(nil, output.Options{ReserveBytes: res.ReserveText})
	}
	if err != nil || b.Used() == 0 {
		t.Fatal(b.Used(), err)
	}
	if res.Release(); b.Used() != 0 {
		t.Errorf("%d bytes are still reserved", b.Used())
	}
}

// TestTasksHaveLimits checks that every task has the remaining limits of the query.
func TestTasksHaveLimits(t *testing.T) {
	f := oneGraph(t)
	seen := &limitRecorder{naiveRunner: f}
	doc, err := dql.Parse(`{ q(func: uid(1)) { friend { friend { name } } } }`, nil)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := plan.Build(doc, f.schema)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Execute(t.Context(), plan, seen, 1, Options{MaxEdges: 50, MemoryBytes: 1 << 20}); err != nil {
		t.Fatal(err)
	}
	if len(seen.list) < 3 {
		t.Fatalf("got %d tasks, want at least 3", len(seen.list))
	}
	for i, limits := range seen.list {
		if limits.Edges.Limit != 50 || limits.Bytes.Limit != 1<<20 || i > 0 && (limits.Edges.Used == 0 || limits.Bytes.Used <= seen.list[i-1].Bytes.Used) {
			t.Error(fmt.Sprint(seen.list))
		}
	}
}

// limitRecorder records the limits of each task.
type limitRecorder struct {
	*naiveRunner
	list []task.Limits
}

func (r *limitRecorder) Run(ctx context.Context, ts graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	for _, t := range batch {
		r.list = append(r.list, t.Limits)
	}
	return r.naiveRunner.Run(ctx, ts, batch)
}

// planned returns the plan of a query.
func planned(t *testing.T, f *naiveRunner, text string) *plan.Plan {
	t.Helper()
	doc, err := dql.Parse(text, nil)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := plan.Build(doc, f.schema)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// hintRunner records the uids to which the tasks limit their edges.
type hintRunner struct {
	*naiveRunner
	within []graph.UID
}

func (h *hintRunner) Run(ctx context.Context, ts graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	for i := range batch {
		h.within = append(h.within, batch[i].Within.Slice()...)
	}
	return h.naiveRunner.Run(ctx, ts, batch)
}

// A filter with a list of uids spares the tablet the other edges, but only if no other edge can pass.
func TestListedUIDsLimitEdges(t *testing.T) {
	for filter, want := range map[string]string{"uid(3, 2, 3)": "[0x2 0x3]", "NOT uid(2)": "[]", "uid(2) OR has(age)": "[]"} {
		h := &hintRunner{naiveRunner: oneGraph(t)}
		p := planned(t, h.naiveRunner, "{ q(func: uid(1)) { friend @filter("+filter+") @facets { uid } } }")
		if _, err := Execute(t.Context(), p, h, 1, Options{}); err != nil || fmt.Sprint(h.within) != want {
			t.Errorf("%s: got %v and error %v, want %s", filter, h.within, err, want)
		}
	}
}
