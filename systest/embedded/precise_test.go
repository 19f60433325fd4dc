package embedded

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/simtime"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/query/plan"
	"dragg/raftgroup/fsm"
)

// scores is a database with 500 fractions in each of its predicates.
type scores struct {
	*Database
	t *testing.T
}

const scoreCount = 500

func (d scores) alter(text string) {
	d.t.Helper()
	if err := d.Executor().Alter(d.t.Context(), access.System(0), &api.Operation{Schema: text}); err != nil {
		d.t.Fatal(err)
	}
}

// fill sets the values of a predicate, and returns the commit timestamp.
func (d scores) fill(name string) graph.Timestamp {
	d.t.Helper()
	var b strings.Builder
	for i := range scoreCount {
		fmt.Fprintf(&b, "<%d> <%s> \"0.%03d\" .\n", i+1, name, i)
	}
	request := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(b.String())}}}
	resp, err := d.Executor().Execute(d.t.Context(), access.System(0), request, txn.Options{})
	if err != nil {
		d.t.Fatal(err)
	}
	return graph.Timestamp(resp.Txn.CommitTs)
}

// expect checks the result and the cost of a narrow range as of a timestamp, and the indexes of the predicate.
func (d scores) expect(name string, asOf graph.Timestamp, isCheap bool, indexes int) {
	d.t.Helper()
	request := &api.Request{ReadOnly: true, Query: fmt.Sprintf(`{ q(func: between(%s, 0.25, 0.252)) { count(uid) } }`, name)}
	resp, err := d.Executor().Execute(d.t.Context(), access.System(0), request, txn.Options{Profile: true, AsOf: asOf})
	if err != nil {
		d.t.Fatal(err)
	}
	var steps []plan.Step
	if err := json.Unmarshal(txn.PlanHeader(resp, txn.ProfileWord), &steps); err != nil {
		d.t.Fatal(err)
	}
	if lists := steps[0].Cost.Lists; string(resp.Json) != `{"q":[{"count":3}]}` || lists < 10 != isCheap {
		d.t.Errorf("%s: got %s from %d lists, want few: %v", name, resp.Json, lists, isCheap)
	}
	def, _ := d.Schema().Predicate(graph.Pred(name))
	want := fmt.Sprintf("%s: %s @index(%[2]s) .", name, def.Type)
	if text := string(def.AppendText(nil)); text != want || len(def.TokenizerNames()) != 1 || len(def.Index) != indexes {
		d.t.Errorf("got %s with %d indexes, want %s with %d", text, len(def.Index), want, indexes)
	}
}

func (d scores) pass(duration time.Duration) {
	if err := sleep.For(d.t.Context(), duration); err != nil {
		d.t.Fatal(err)
	}
}

// An index of floats is coarse while an older program runs. It becomes precise when its schema is set again, or after an hour. Queries,
// also of the past, have an index all the time.
func TestFloatIndexesBecomePrecise(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		d := scores{ForTest(t), t}
		d.alter("new: float @index(float) .\nnewbig: bigfloat @index(bigfloat) .")
		for _, name := range []string{"new", "newbig"} {
			d.fill(name)
			d.expect(name, 0, true, 1)
		}

		if err := d.Zero().Report(t.Context(), &pb.GroupReport{Group: 1, Leader: 1, LogFormat: fsm.SplitFormat}); err != nil {
			t.Fatal(err)
		}
		d.alter("asked: float @index(float) .\nunasked: bigfloat @index(bigfloat) .\nnew: float @index(float) .")
		before := d.fill("asked")
		d.fill("unasked")
		d.expect("asked", 0, false, 1)
		d.expect("new", 0, true, 1)

		d.pass(10 * time.Second) // the group reports its real version
		d.alter("asked: float @index(float) .")
		d.expect("asked", 0, true, 2)
		d.expect("asked", before, false, 2)
		d.pass(30 * time.Minute)
		d.expect("asked", 0, true, 1)
		d.expect("unasked", 0, false, 1)
		d.pass(45 * time.Minute)
		d.expect("unasked", 0, true, 1)
	})
}
