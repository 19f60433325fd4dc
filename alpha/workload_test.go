package alpha

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/systest/history"
)

// workload runs random transactions on a few graph nodes and records them as a history. The history consists of reads and
// writes of registers. A register is a scalar value ("name/3"), an element of a list ("nick/3/n1") or an edge ("knows/3/5").
type workload struct {
	n             *inProcess
	rec           *history.Recorder
	ctx           context.Context // has a timeout, so that the test fails if the database blocks
	nodes         int
	leavesOpen    bool // clients leave some transactions open
	allowFailures bool // requests may fail, because the schema changes or the database restarts during the workload

	// clock orders the starts and ends of transactions. The clock of the recorder cannot, because simulated time stands still while
	// clients work.
	clock atomic.Int64
	round uint64 // selects the random numbers of the next clients

	mu           sync.Mutex
	actionCounts map[string]int // number of times that each action occurred; guarded by mu
}

const workloadSchema = `
	name: string @index(exact) .
	age: int @index(int) .
	mail: string @index(hash) @upsert .
	tag: string .
	nick: [string] @index(exact) .
	knows: [uid] @reverse @count .
	boss: uid @reverse .
`

func (w *workload) note(what string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.actionCounts == nil {
		w.actionCounts = map[string]int{}
	}
	w.actionCounts[what]++
}

func (w *workload) count(what string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.actionCounts[what]
}

// run runs transactions from several concurrent clients and checks the history.
func (w *workload) run(t *testing.T, clients, perClient int) *history.Report {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), await.Limit)
	defer cancel()
	w.prepare(t, ctx)
	w.clients(t, clients, perClient)
	return w.check(t)
}

func (w *workload) prepare(t *testing.T, ctx context.Context) {
	t.Helper()
	w.ctx, w.rec = ctx, history.NewRecorder()
	w.n.alter(t, workloadSchema)
	w.n.leaseUIDs(t, uint64(w.nodes))
}

func (w *workload) clients(t *testing.T, clients, perClient int) {
	var wg sync.WaitGroup
	w.round++
	for p := range clients {
		wg.Go(func() {
			c := &client{w: w, t: t, process: p, rng: seed.Stream(t, w.round<<8+uint64(p))}
			for i := 0; i < perClient && w.ctx.Err() == nil; i++ {
				c.runTransaction()
			}
		})
	}
	wg.Wait()
}

// check resolves unknown outcomes, reads all data, and checks the history.
func (w *workload) check(t *testing.T) *history.Report {
	t.Helper()
	err := w.rec.Resolve(func(startTs graph.Timestamp) (graph.Timestamp, bool, error) {
		return w.n.zero.Outcome(context.Background(), startTs)
	})
	if err != nil {
		t.Fatal(err)
	}
	last := &client{w: w, t: t, process: 99, rng: seed.Rand(t)}
	last.lookAtAll()
	return history.Check(w.rec.History())
}

// client runs one transaction at a time.
type client struct {
	w       *workload
	t       *testing.T
	process int
	rng     *rand.Rand
	writes  int

	txn           *history.Txn
	ctx           *api.TxnContext
	queryTemplate *api.Request // template for the requests of the transaction
	failed        bool         // a request failed, so the transaction has ended
}

func (c *client) begin() {
	c.txn, c.ctx, c.failed = c.w.rec.Begin(c.process), &api.TxnContext{}, false
	c.txn.Invoke = time.Duration(c.w.clock.Add(1))
	c.queryTemplate = &api.Request{}
}

func (c *client) end(o history.Outcome, commit uint64) {
	c.w.note(string(o))
	c.w.rec.End(c.txn, o, graph.Timestamp(commit))
	c.txn.Return = time.Duration(c.w.clock.Add(1))
}

// do sends a request of the transaction. An error ends the transaction.
func (c *client) do(req *api.Request) *api.Response {
	if c.failed {
		return nil
	}
	req.StartTs, req.ReadOnly, req.BestEffort = c.ctx.StartTs, c.queryTemplate.ReadOnly, c.queryTemplate.BestEffort
	resp, err := c.w.n.txns.Execute(c.w.ctx, access.System(0), req, txn.Options{})
	if err != nil {
		c.fail(err)
		return nil
	}
	c.ctx.StartTs = resp.Txn.StartTs
	c.txn.Start = graph.Timestamp(resp.Txn.StartTs)
	c.ctx.Keys = append(c.ctx.Keys, resp.Txn.Keys...)
	c.ctx.Preds = append(c.ctx.Preds, resp.Txn.Preds...)
	return resp
}

func (c *client) fail(err error) {
	c.failed = true
	switch fault.ClassOf(err) {
	case fault.Aborted, fault.Conflict:
		c.end(history.Fail, 0)
	case fault.Unknown:
		c.end(history.Unknown, 0)
	default:
		if !c.w.allowFailures {
			c.t.Error(err)
		}
		c.end(history.Unknown, 0)
	}
}

// runTransaction runs one random transaction.
func (c *client) runTransaction() {
	c.begin()
	switch c.rng.IntN(10) {
	case 0:
		c.w.note("best effort")
		c.queryTemplate = &api.Request{ReadOnly: true, BestEffort: true}
		c.txn.Stale = true
		if c.runRandomQuery(); !c.failed {
			c.end(history.OK, 0)
		}
	case 1, 2:
		c.w.note("read only")
		c.queryTemplate = &api.Request{ReadOnly: true}
		for range 1 + c.rng.IntN(3) {
			c.runRandomQuery()
		}
		if !c.failed {
			c.end(history.OK, 0)
		}
	case 3, 4:
		c.commitNow()
	default:
		for range 1 + c.rng.IntN(5) {
			if c.rng.IntN(2) == 0 {
				c.runRandomQuery()
			} else {
				c.change(false)
			}
		}
		c.finish()
	}
}

// finish ends an interactive transaction: it commits most, aborts some, and leaves some open.
func (c *client) finish() {
	if c.failed {
		return
	}
	switch n := c.rng.IntN(10); {
	case n == 0 && c.w.leavesOpen:
		c.w.note("abandoned")
		c.end(history.Fail, 0)
		return
	case n == 1:
		c.w.note("discarded")
		c.ctx.Aborted = true
	}
	out, err := c.w.n.txns.CommitOrAbort(c.w.ctx, access.System(0), c.ctx)
	switch {
	case err != nil:
		c.fail(err)
	case c.ctx.Aborted:
		c.end(history.Fail, 0)
	default:
		c.end(history.OK, out.CommitTs)
	}
}

// commitNow runs a transaction of one or two requests, the last of which commits.
func (c *client) commitNow() {
	c.w.note("commit now")
	if c.rng.IntN(2) == 0 {
		c.runRandomQuery()
	}
	if resp := c.change(true); resp != nil {
		c.end(history.OK, resp.Txn.CommitTs)
	}
}

func (c *client) node() int { return 1 + c.rng.IntN(c.w.nodes) }

// change writes random values to random graph nodes.
func (c *client) change(commit bool) *api.Response {
	var set, del []string
	var record []func()
	written := map[string]bool{} // only one statement for each register, because the order of statements is undefined
	for range 1 + c.rng.IntN(2) {
		a, b := c.node(), c.node()
		first := func(register string) bool {
			again := written[register]
			written[register] = true
			return !again
		}
		scalar := func(pred, value string) {
			key := fmt.Sprintf("%s/%d", pred, a)
			if !first(key) {
				return
			}
			record = append(record, func() { c.txn.Write(key, value) })
			if value == "" {
				del = append(del, fmt.Sprintf("<%#x> <%s> * .", a, pred))
				return
			}
			set = append(set, fmt.Sprintf("<%#x> <%s> %q .", a, pred, value))
		}
		element := func(key, object string, add bool) {
			if !first(key) {
				return
			}
			pred, _, _ := strings.Cut(key, "/")
			statement := fmt.Sprintf("<%#x> <%s> %s .", a, pred, object)
			if add {
				set, record = append(set, statement), append(record, func() { c.txn.Write(key, "1") })
				return
			}
			del, record = append(del, statement), append(record, func() { c.txn.Write(key, "") })
		}
		switch c.rng.IntN(10) {
		case 0, 1:
			scalar("name", c.maybe(nameOf(c.rng.IntN(universe))))
		case 2:
			scalar("age", c.maybe(strconv.Itoa(c.rng.IntN(universe))))
		case 3, 4:
			c.writes++
			scalar("tag", fmt.Sprintf("t%d.%d", c.process, c.writes))
		case 5:
			mail := nameOf(c.rng.IntN(universe))
			if !written[fmt.Sprintf("mail/%d", a)] { // if the register was already written, the statement is omitted
				record = append(record, func() { c.txn.Claim("mail " + mail) })
			}
			scalar("mail", mail)
		case 6:
			nick := nameOf(c.rng.IntN(universe))
			element(fmt.Sprintf("nick/%d/%s", a, nick), strconv.Quote(nick), c.rng.IntN(3) > 0)
		case 7, 8:
			element(fmt.Sprintf("knows/%d/%d", a, b), fmt.Sprintf("<%#x>", b), c.rng.IntN(3) > 0)
		default:
			key, value := fmt.Sprintf("boss/%d", a), strconv.Itoa(b)
			if first(key) {
				set = append(set, fmt.Sprintf("<%#x> <boss> <%#x> .", a, b))
				record = append(record, func() { c.txn.Write(key, value) })
			}
		}
	}
	if c.failed {
		return nil
	}
	// Record the writes before they are sent. If the writes are refused, no transaction may ever read them.
	for _, r := range record {
		r()
	}
	return c.do(&api.Request{CommitNow: commit, Mutations: []*api.Mutation{{
		SetNquads: []byte(strings.Join(set, "\n")), DelNquads: []byte(strings.Join(del, "\n")),
	}}})
}

// maybe returns value or, in one of five cases, "".
func (c *client) maybe(value string) string {
	if c.rng.IntN(5) == 0 {
		return ""
	}
	return value
}

// universe is the number of different values that scalars have.
const universe = 5

func nameOf(i int) string { return "v" + strconv.Itoa(i) }

// resultNode is a graph node in a result.
type resultNode struct {
	UID     string       `json:"uid"`
	Name    string       `json:"name"`
	Age     json.Number  `json:"age"`
	Mail    string       `json:"mail"`
	Tag     string       `json:"tag"`
	Nick    []string     `json:"nick"`
	Knows   []resultNode `json:"knows"`
	KnownBy []resultNode `json:"~knows"`
	Boss    *resultNode  `json:"boss"`
	BossOf  []resultNode `json:"~boss"`
	Count   int          `json:"count(knows)"`
	Counted int          `json:"count(~knows)"`
}

func nodesOf(list []resultNode) []int {
	var out []int
	for _, f := range list {
		n, err := strconv.ParseUint(f.UID, 0, 64)
		if err != nil {
			return nil
		}
		out = append(out, int(n))
	}
	return out
}

// query runs a query and returns the block q.
func (c *client) query(text string) ([]resultNode, bool) {
	c.txn.Query = text
	resp := c.do(&api.Request{Query: text})
	if resp == nil {
		return nil, false
	}
	var response struct{ Q []resultNode }
	if err := json.Unmarshal(resp.Json, &response); err != nil {
		c.t.Errorf("%s: %v", resp.Json, err)
		return nil, false
	}
	return response.Q, true
}

// runRandomQuery runs one random query and records the result.
func (c *client) runRandomQuery() {
	switch kind := c.rng.IntN(12); kind {
	case 0, 1, 2, 3:
		c.lookAt(c.node())
	case 4:
		v := nameOf(c.rng.IntN(universe))
		c.searchValues("eq", fmt.Sprintf(`eq(name, %q)`, v), "name", v)
	case 5:
		v := nameOf(c.rng.IntN(universe))
		c.searchValues("eq upsert", fmt.Sprintf(`eq(mail, %q)`, v), "mail", v)
	case 6:
		low := c.rng.IntN(universe)
		var in []string
		for v := low; v < universe; v++ {
			in = append(in, strconv.Itoa(v))
		}
		c.searchValues("range", fmt.Sprintf(`ge(age, %d)`, low), "age", in...)
	case 7:
		in := []string{nameOf(1), nameOf(2), nameOf(3)}
		c.searchValues("between", `between(name, "v1", "v3")`, "name", in...)
	case 8:
		c.has()
	case 9:
		c.searchCounts()
	case 10:
		c.elements()
	default:
		c.filtered()
	}
}

// forEachNode runs a query and calls match for every graph node of the workload. count is 1 if the result contains the graph node,
// otherwise 0.
func (c *client) forEachNode(what, text string, match func(node, count int)) {
	list, ok := c.query(text)
	if !ok {
		return
	}
	c.w.note(what)
	named := nodesOf(list)
	for node := 1; node <= c.w.nodes; node++ {
		count := 0
		if slices.Contains(named, node) {
			count = 1
		}
		match(node, count)
	}
}

// searchValues searches the graph nodes with one of values in a scalar predicate, and records the result.
func (c *client) searchValues(what, function, pred string, values ...string) {
	c.forEachNode(what, fmt.Sprintf(`{q(func: %s) {uid}}`, function), func(node, count int) {
		c.txn.Match([]string{fmt.Sprintf("%s/%d", pred, node)}, values, count)
	})
}

func (c *client) has() {
	pred := []string{"name", "age", "tag", "boss"}[c.rng.IntN(4)]
	c.forEachNode("has", fmt.Sprintf(`{q(func: has(%s)) {uid}}`, pred), func(node, count int) {
		c.txn.Match([]string{fmt.Sprintf("%s/%d", pred, node)}, []string{""}, 1-count)
	})
}

// edges returns the registers of all possible edges from a graph node, or to it if reverse is set.
func (c *client) edges(pred string, node int, reverse bool) []string {
	var out []string
	for other := 1; other <= c.w.nodes; other++ {
		if reverse {
			out = append(out, fmt.Sprintf("%s/%d/%d", pred, other, node))
		} else {
			out = append(out, fmt.Sprintf("%s/%d/%d", pred, node, other))
		}
	}
	return out
}

// searchCounts searches graph nodes by their number of edges, and records the result. It records only the graph nodes that were
// found: for the others, the number of edges remains unknown.
func (c *client) searchCounts() {
	reverse := c.rng.IntN(2) == 0
	n, name := 1+c.rng.IntN(2), "knows"
	if reverse {
		name = "~knows"
	}
	c.forEachNode("count", fmt.Sprintf(`{q(func: eq(count(%s), %d)) {uid}}`, name, n), func(node, count int) {
		if count == 1 {
			c.txn.Match(c.edges("knows", node, reverse), []string{"1"}, n)
		}
	})
}

func (c *client) elements() {
	nick := nameOf(c.rng.IntN(universe))
	c.forEachNode("element", fmt.Sprintf(`{q(func: eq(nick, %q)) {uid}}`, nick), func(node, count int) {
		c.txn.Match([]string{fmt.Sprintf("nick/%d/%s", node, nick)}, []string{"1"}, count)
	})
}

func (c *client) filtered() {
	target := c.node()
	c.forEachNode("uid_in", fmt.Sprintf(`{q(func: has(knows)) @filter(uid_in(knows, %#x)) {uid}}`, target), func(node, count int) {
		c.txn.Match([]string{fmt.Sprintf("knows/%d/%d", node, target)}, []string{"1"}, count)
	})
}

// lookAt reads all data of a graph node.
func (c *client) lookAt(node int) {
	list, ok := c.query(fmt.Sprintf(`{q(func: uid(%#x)) {uid name age mail tag nick knows{uid} ~knows{uid} boss{uid} ~boss{uid}
		count(knows) count(~knows)}}`, node))
	if !ok {
		return
	}
	c.w.note("node")
	f := resultNode{}
	if len(list) > 0 {
		f = list[0]
	}
	for pred, value := range map[string]string{"name": f.Name, "age": f.Age.String(), "mail": f.Mail, "tag": f.Tag} {
		c.txn.Read(fmt.Sprintf("%s/%d", pred, node), value)
	}
	for i := range universe {
		c.presence(fmt.Sprintf("nick/%d/%s", node, nameOf(i)), slices.Contains(f.Nick, nameOf(i)))
	}
	boss := ""
	if f.Boss != nil {
		boss = strconv.Itoa(nodesOf([]resultNode{*f.Boss})[0])
	}
	c.txn.Read(fmt.Sprintf("boss/%d", node), boss)
	for other := 1; other <= c.w.nodes; other++ {
		c.presence(fmt.Sprintf("knows/%d/%d", node, other), slices.Contains(nodesOf(f.Knows), other))
		c.presence(fmt.Sprintf("knows/%d/%d", other, node), slices.Contains(nodesOf(f.KnownBy), other))
		bosses := 0
		if slices.Contains(nodesOf(f.BossOf), other) {
			bosses = 1
		}
		c.txn.Match([]string{fmt.Sprintf("boss/%d", other)}, []string{strconv.Itoa(node)}, bosses)
	}
	c.txn.Match(c.edges("knows", node, false), []string{"1"}, f.Count)
	c.txn.Match(c.edges("knows", node, true), []string{"1"}, f.Counted)
}

func (c *client) presence(register string, there bool) {
	if there {
		c.txn.Read(register, "1")
	} else {
		c.txn.Read(register, "")
	}
}

// lookAtAll reads all data in one transaction.
func (c *client) lookAtAll() {
	c.begin()
	for node := 1; node <= c.w.nodes; node++ {
		c.lookAt(node)
	}
	for range 60 {
		c.runRandomQuery()
	}
	if !c.failed {
		c.end(history.OK, 0)
	}
}
