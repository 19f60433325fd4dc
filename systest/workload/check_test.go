package workload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/systest/depgraph"
	"dragg/systest/history"
)

// txn returns a transaction with the given times in nanoseconds.
func txn(start, end int, o history.Outcome, ops ...depgraph.Op) *depgraph.Txn {
	return &depgraph.Txn{Invoke: time.Duration(start), Return: time.Duration(end), Outcome: o, Ops: ops}
}

func does(act depgraph.Act, key string, value int64, list ...int64) depgraph.Op {
	return depgraph.Op{Does: act, Key: key, Value: value, List: list}
}

const (
	ok   = history.OK
	fail = history.Fail
	open = history.Unknown
)

func read(key string, list ...int64) depgraph.Op { return does(depgraph.Read, key, 0, list...) }

func write(key string, v int64) depgraph.Op { return does(depgraph.Write, key, v) }

func seen(key string, v int64) depgraph.Op { return does(depgraph.Read, key, v) }

func ups(key string) depgraph.Op { return does(makeNode, key, 1) }

func add(v int64) depgraph.Op { return does(depgraph.Append, "set", v) }

func adds(v int64) depgraph.Op { return does(depgraph.Append, "p", v) }

func drops() depgraph.Op { return does(dropAll, "p", 0) }

func cas(key string, old, next int64) depgraph.Op { return does(compareAndSet, key, 0, old, next) }

func linked(id, start, end int64) depgraph.Op { return does(depgraph.Append, "", id, start, end) }

func refunds(ids ...int64) depgraph.Op { return does(refund, "", 0, ids...) }

func paid(ids ...int64) []depgraph.Op {
	return []depgraph.Op{read(fromStarts, ids...), read(fromEnds, ids...)}
}

func stopsWith(nodes, ends []int64, ids ...int64) []depgraph.Op {
	return append([]depgraph.Op{read(allStops, nodes...), read(endsOfLink, ends...)}, paid(ids...)...)
}

// Every checker detects the violations of its workload and accepts valid histories. An empty finds means that the history is
// valid; otherwise the findings must contain it.
func TestChecks(t *testing.T) {
	for _, c := range []struct {
		name, finds string
		w           func(log) Workload
		txns        []*depgraph.Txn
	}{
		{"delete, one or none", "", del, []*depgraph.Txn{txn(1, 2, ok, read("5", 5)), txn(3, 4, ok, read("5"))}},
		{"delete, two records", "records with the keys [5 5]", del, []*depgraph.Txn{txn(1, 2, ok, read("5", 5, 5))}},
		{"delete, no key", "records with the keys [-1]", del, []*depgraph.Txn{txn(1, 2, ok, read("5", -1))}},
		{"delete, another key", "records with the keys [6]", del, []*depgraph.Txn{txn(1, 2, ok, read("5", 6))}},
		{"delete, by one that failed later", "records with the keys", del, []*depgraph.Txn{txn(1, 2, fail, read("5", 5, 5))}},

		{"upsert, once", "", upsert, []*depgraph.Txn{txn(1, 5, ok, ups("a")), txn(1, 5, open, ups("a")), txn(6, 7, ok, read("a", 9))}},
		{"upsert, read while it is made", "", upsert, []*depgraph.Txn{txn(1, 5, ok, ups("a")), txn(2, 3, ok, read("a"))}},
		{"upsert, unknown", "", upsert, []*depgraph.Txn{txn(1, 5, open, ups("a")), txn(6, 7, ok, read("a", 9))}},
		{"upsert, twice", "created 2 times", upsert, []*depgraph.Txn{txn(1, 5, ok, ups("a")), txn(1, 5, ok, ups("a"))}},
		{"upsert, two nodes", "had 2 graph nodes", upsert, []*depgraph.Txn{txn(1, 5, ok, ups("a")), txn(6, 7, ok, read("a", 8, 9))}},
		{"upsert, lost", "was missing", upsert, []*depgraph.Txn{txn(1, 5, ok, ups("a")), txn(6, 7, ok, read("a"))}},
		{"upsert, another node", "previously", upsert, []*depgraph.Txn{
			txn(1, 5, ok, ups("a")), txn(6, 7, ok, read("a", 8)), txn(8, 9, ok, read("a", 9)),
		}},
		{"upsert, from nowhere", "no transaction created it", upsert, []*depgraph.Txn{txn(1, 5, fail, ups("a")), txn(6, 7, ok, read("a", 8))}},

		{"detach, gone with its node", "", detach, []*depgraph.Txn{txn(1, 2, ok, linked(5, 1, 2)), txn(3, 4, ok, stopsWith([]int64{1}, nil)...)}},
		{"detach, lost", "5 was missing", detach, []*depgraph.Txn{txn(1, 2, ok, linked(5, 1, 2)), txn(3, 4, ok, stopsWith([]int64{1, 2}, nil)...)}},
		{"detach, outlived", "deleted graph node 0x2", detach, []*depgraph.Txn{txn(3, 4, ok, stopsWith([]int64{1}, []int64{1, 2}, 5)...)}},
		{"detach, damaged", "only a stand-in", detach, []*depgraph.Txn{txn(1, 2, ok, does(damaged, "only a stand-in", 0))}},

		{"payments, unknown", "", payments, []*depgraph.Txn{
			txn(1, 2, open, add(1)), txn(1, 2, open, add(2)), txn(1, 2, ok, add(3)), txn(3, 4, open, refunds(3)), txn(5, 6, ok, paid(1)...),
		}},
		{"payments, repeated", "1 existed twice", payments, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, ok, paid(1, 1)...)}},
		{"payments, lost", "1 was missing", payments, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, fail, refunds(1)), txn(5, 6, ok, paid()...)}},
		{"payments, failed", "no transaction created it", payments, []*depgraph.Txn{txn(1, 2, fail, add(1)), txn(3, 4, ok, paid(1)...)}},
		{"payments, back again", "it was deleted", payments, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, ok, refunds(1)), txn(5, 6, ok, paid(1)...)}},
		{"payments, two refunds", "deleted twice", payments, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, ok, refunds(1)), txn(3, 4, ok, refunds(1))}},
		{"payments, one direction", "and the ends []", payments, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, ok, read(fromStarts, 1), read(fromEnds))}},

		{"set, all there", "", set1, []*depgraph.Txn{
			txn(1, 2, ok, add(1)), txn(1, 2, open, add(2)), txn(1, 2, open, add(3)), txn(1, 2, fail, add(4)), txn(3, 4, ok, read("set", 1, 3)),
		}},
		{"set, lost", "1 of 2 acknowledged", set1, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(1, 2, ok, add(2)), txn(3, 4, ok, read("set", 1))}},
		{"set, acknowledged too late to count", "", set1, []*depgraph.Txn{txn(1, 4, ok, add(1)), txn(3, 5, ok, read("set"))}},
		{"set, twice", "more than once", set1, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, ok, read("set", 1, 1))}},
		{"set, failed", "never added", set1, []*depgraph.Txn{txn(1, 2, fail, add(1)), txn(3, 4, ok, read("set", 1))}},
		{"set, unexpected", "never added", set1, []*depgraph.Txn{txn(3, 4, ok, read("set", 7))}},
		{"set, never read", "never read", set1, []*depgraph.Txn{txn(1, 2, ok, add(1))}},
		{"uid-set, lost", "acknowledged numbers were missing", uidSet, []*depgraph.Txn{txn(1, 2, ok, add(1)), txn(3, 4, ok, read("set"))}},

		{"sequential, counting", "", sequential, []*depgraph.Txn{
			txn(1, 2, ok, seen("a", 0), write("a", 1)), txn(3, 6, ok, seen("a", 1), write("a", 2)), txn(4, 5, ok, seen("a", 2)),
			txn(5, 6, ok, seen("a", 2)),
		}},
		{"sequential, overlapping reads", "", sequential, []*depgraph.Txn{
			txn(1, 9, ok, seen("a", 0), write("a", 1)), txn(2, 5, ok, seen("a", 1)), txn(3, 6, ok, seen("a", 0)),
		}},
		{"sequential, backwards", "read a = 1", sequential, []*depgraph.Txn{txn(1, 2, ok, seen("a", 2)), txn(3, 4, ok, seen("a", 1))}},
		{"sequential, a write forgotten", "read a = 0", sequential, []*depgraph.Txn{
			txn(1, 2, ok, seen("a", 0), write("a", 1)), txn(3, 4, ok, seen("a", 0)),
		}},
		{"sequential, an unknown count is nothing seen", "", sequential, []*depgraph.Txn{
			txn(1, 2, open, seen("a", 0), write("a", 1)), txn(3, 4, ok, seen("a", 0)),
		}},
		{"sequential, a count taken twice", "twice", sequential, []*depgraph.Txn{
			txn(1, 9, ok, seen("a", 0), write("a", 1)), txn(1, 9, ok, seen("a", 0), write("a", 1)),
		}},
		{"sequential, two counters", "was duplicated", sequential, []*depgraph.Txn{txn(1, 2, ok, seen("a", -1))}},

		{"register, one after the other", "", register, []*depgraph.Txn{
			txn(1, 2, ok, write("1", 3)), txn(3, 4, ok, cas("1", 3, 4)), txn(5, 6, ok, seen("1", 4)),
		}},
		{"register, stale", "register 1", register, []*depgraph.Txn{
			txn(1, 2, ok, write("1", 3)), txn(3, 4, ok, write("1", 4)), txn(5, 6, ok, seen("1", 3)),
		}},
		{"register, an unknown write comes late", "", register, []*depgraph.Txn{
			txn(1, 2, open, write("1", 3)), txn(3, 4, ok, seen("1", 0)), txn(5, 6, ok, seen("1", 3)),
		}},
		{"register, an unknown write comes and goes", "register 1", register, []*depgraph.Txn{
			txn(1, 2, open, write("1", 3)), txn(3, 4, ok, seen("1", 3)), txn(5, 6, ok, seen("1", 0)),
		}},
		{"register, both swapped", "register 1", register, []*depgraph.Txn{
			txn(1, 2, ok, write("1", 3)), txn(3, 9, ok, cas("1", 3, 4)), txn(3, 9, ok, cas("1", 3, 5)),
		}},
		{"register, an unknown swap that could not be", "", register, []*depgraph.Txn{
			txn(1, 2, ok, write("1", 3)), txn(3, 9, open, cas("1", 2, 4)), txn(10, 11, ok, seen("1", 3)),
		}},
		{"register, two of one name", "register 1", register, []*depgraph.Txn{txn(1, 2, ok, write("1", 3)), txn(3, 4, ok, seen("1", -1))}},
		{"registers are apart", "", uidRegister, []*depgraph.Txn{txn(1, 2, ok, write("1", 3)), txn(3, 4, ok, seen("2", 0))}},
		{"register, a failed write is seen", "register 1", uidRegister, []*depgraph.Txn{txn(1, 2, fail, write("1", 3)), txn(3, 4, ok, seen("1", 3))}},

		{"long fork, growing", "", longFork, []*depgraph.Txn{
			txn(1, 9, ok, write("0", 1)), txn(1, 9, ok, write("1", 1)), txn(2, 9, ok, seen("0", 1), seen("1", 0), seen("2", 0)),
			txn(2, 9, ok, seen("0", 1), seen("1", 1), seen("2", 0)),
		}},
		{"long fork", "long fork:", longFork, []*depgraph.Txn{
			txn(1, 9, ok, write("0", 1)), txn(1, 9, ok, write("1", 1)), txn(2, 9, ok, seen("0", 1), seen("1", 0), seen("2", 0)),
			txn(2, 9, ok, seen("0", 0), seen("1", 1), seen("2", 0)),
		}},
		{"long fork, a key without value", "no value", longFork, []*depgraph.Txn{txn(2, 9, ok, seen("0", -1), seen("1", 0), seen("2", 0))}},

		{"wr, lost update", "lost-update", readWrite, []*depgraph.Txn{
			txn(1, 9, ok, seen("0", 0), write("0", 1)), txn(1, 9, ok, seen("0", 0), write("0", 2)),
		}},
		{"list-append, read skew", "G-single", listAppend, []*depgraph.Txn{
			txn(1, 9, ok, does(depgraph.Append, "0", 1), does(depgraph.Append, "1", 2)), txn(2, 9, ok, read("0"), read("1", 2)),
			txn(10, 11, ok, read("0", 1), read("1", 2)),
		}},

		{"types, the same", "", types, []*depgraph.Txn{txn(1, 2, ok, write("-5", 0), seen("-5", 0)), txn(1, 2, fail, write("7", 0))}},
		{"types, rounded", "wrote 9007199254740993, read 9007199254740992", types, []*depgraph.Txn{
			txn(1, 2, ok, write("9007199254740993", 0), seen("9007199254740992", 0)),
		}},

		{"index, the same", "", index, []*depgraph.Txn{txn(1, 2, ok, read("edges", 401, 502), read("index", 401, 502))}},
		{"index, an entry is missing", "the index found [401], the edges [401 502]", index, []*depgraph.Txn{
			txn(1, 2, ok, read("edges", 401, 502), read("index", 401)),
		}},
		{"index, two owners", "the token 4 had two owners", index, []*depgraph.Txn{txn(1, 2, ok, read("edges", 401, 402), read("count", 401, 402))}},

		{"retype, the same", "", retype, []*depgraph.Txn{txn(1, 2, ok, write("1", -3)), txn(3, 4, fail, write("1", 4)), txn(5, 6, ok, seen("1", -3))}},
		{"retype, lost", "was 0, but its client had written 3", retype, []*depgraph.Txn{txn(1, 2, ok, write("1", 3)), txn(3, 4, ok, seen("1", 0))}},

		{"drop, everything before it", "", drop, []*depgraph.Txn{
			txn(1, 2, ok, adds(1)), txn(3, 6, ok, drops()), txn(4, 5, ok, adds(2)), txn(4, 5, ok, adds(3)), txn(7, 8, ok, read("p", 3)),
		}},
		{"drop, lost without one", "not dropped", drop, []*depgraph.Txn{txn(1, 2, ok, drops()), txn(3, 4, ok, adds(1)), txn(5, 6, ok, read("p"))}},
		{"drop, still there", "which was dropped", drop, []*depgraph.Txn{txn(1, 2, ok, adds(1)), txn(3, 4, ok, drops()), txn(5, 6, ok, read("p", 1))}},
		{"drop, unknown", "", drop, []*depgraph.Txn{
			txn(1, 2, ok, adds(1)), txn(3, 4, open, drops()), txn(5, 6, ok, read("p", 1)), txn(7, 8, ok, read("p")),
		}},
		{"drop, twice", "2 was missing", drop, []*depgraph.Txn{ // occurs if the response is lost and the request is repeated
			txn(1, 2, ok, adds(1)), txn(3, 20, ok, drops()), txn(4, 5, ok, read("p")), txn(6, 7, ok, adds(2)), txn(8, 9, ok, read("p", 2)),
			txn(10, 11, ok, read("p")),
		}},
		{"drop, without effect", "no moment", drop, []*depgraph.Txn{
			txn(1, 2, ok, adds(1)), txn(3, 4, ok, adds(2)), txn(3, 8, ok, drops()), txn(5, 6, ok, read("p", 1, 2)), txn(10, 11, ok, read("p", 2)),
		}},

		{"long, the same", "", long, []*depgraph.Txn{txn(1, 2, ok, read("first", 3, 3), read("again", 3, 3)), txn(1, 2, ok, write("both", 3))}},
		{"long, half", "found [3 4]", long, []*depgraph.Txn{txn(1, 2, ok, read("best effort", 3, 4))}},
		{"long, another snapshot", "a transaction read [4 4], but [3 3] before", long, []*depgraph.Txn{txn(1, 2, ok, read("first", 3, 3), read("again", 4, 4))}},
	} {
		l := log{depgraph.NewRecorder()}
		w := c.w(l)
		for _, x := range c.txns {
			l.rec.Add(x)
		}
		violations, summary := w.Check()
		found := strings.Join(violations, "\n")
		if (c.finds == "") != (found == "") || !strings.Contains(found, c.finds) || summary == "" {
			t.Errorf("%s: want %q, found %q; %s", c.name, c.finds, found, summary)
		}
	}
}

func del(l log) Workload         { return &Delete{log: l} }
func upsert(l log) Workload      { return &Upsert{log: l} }
func set1(l log) Workload        { return &Set{log: l} }
func uidSet(l log) Workload      { return &UIDSet{log: l} }
func sequential(l log) Workload  { return &Sequential{log: l} }
func register(l log) Workload    { return &Register{log: l} }
func uidRegister(l log) Workload { return &UIDRegister{log: l} }
func longFork(l log) Workload    { return &LongFork{log: l} }
func readWrite(l log) Workload   { return newReadWrite(l, isolation{}) }
func listAppend(l log) Workload  { return newListAppend(l, isolation{}, 1) }
func types(l log) Workload       { return &Types{log: l} }
func index(l log) Workload       { return &Index{log: l} }
func retype(l log) Workload      { return &Retype{log: l} }
func drop(l log) Workload        { return &Drop{log: l} }
func detach(l log) Workload      { return &Detach{log: l} }
func payments(l log) Workload    { return &Payments{log: l} }
func long(l log) Workload        { return &Long{log: l} }

// An operation may count as failed only if it had no effect and never will.
func TestOutcomes(t *testing.T) {
	e := NewErrors()
	for _, c := range []struct {
		err  error
		want history.Outcome
	}{
		{nil, ok},
		{errDeclined, fail},
		{dgo.ErrAborted, fail},
		{status.Error(codes.Aborted, ""), fail},
		{status.Error(codes.Unavailable, "connection reset"), open},
		{status.Error(codes.DeadlineExceeded, ""), open},
		{context.Canceled, open},
		{fmt.Errorf("query: %w", context.DeadlineExceeded), open},
		{notCommitted(status.Error(codes.Unavailable, "connection reset")), fail},
		{notCommitted(context.DeadlineExceeded), fail},
		{status.Error(codes.Internal, "bug"), open},
		{errors.New("no code"), open},
		{ofDriver(&neo4j.Neo4jError{Code: "Neo.DatabaseError.Transaction.TransactionCommitFailed"}), open},
		{ofDriver(&neo4j.Neo4jError{Code: "Neo.TransientError.General.DatabaseUnavailable"}), fail},
		{ofDriver(&neo4j.ConnectivityError{Inner: context.Canceled}), open},
	} {
		if got := e.classify(c.err); got != c.want {
			t.Errorf("%v: %s, want %s", c.err, got, c.want)
		}
	}
	if s := e.Unexpected(); len(s) != 2 {
		t.Errorf("unexpected errors: %q", s)
	}
	if n := e.Counts(); n[codes.Aborted] != 2 || n[codes.DeadlineExceeded] != 3 {
		t.Errorf("error counts: %v", n)
	}
}

// The names and predicates of all workloads are different.
func TestDisjoint(t *testing.T) {
	predicates, names := map[string]string{}, map[string]bool{}
	for _, w := range slices.Concat(All(1), Serializable(1), Cypher()) {
		if names[w.Name()] {
			t.Errorf("duplicate workload name %s", w.Name())
		}
		names[w.Name()] = true
		for _, line := range w.Schema() {
			predicate, _, _ := strings.Cut(line, ":")
			if by := predicates[predicate]; by != "" {
				t.Errorf("predicate %s belongs to both %s and %s", predicate, by, w.Name())
			}
			predicates[predicate] = w.Name()
		}
	}
}
