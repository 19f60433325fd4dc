package sim

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/systest/history"
)

const (
	bankSchema = `
		amount0: int @index(int) .
		amount1: int .
		amount2: int @index(int) .
		amount3: int .`
	predicates = 4
	accounts   = 8
	balance    = 100 // initial balance of each account
	clients    = 4
)

// bank has accounts whose predicates are distributed over the groups and move between them. It transfers money between the
// accounts and records a history.
type bank struct {
	txns  []*history.Txn
	acked int
}

func predicate(account int) graph.Predicate {
	return graph.Pred(fmt.Sprintf("amount%d", account%predicates))
}
func register(account int) string { return fmt.Sprintf("%s/%d", predicate(account).Name, account) }
func uid(account int) graph.UID   { return graph.UID(account + 1) }

// end records the outcome of a transaction.
func (b *bank) end(c *cluster, t *history.Txn, err error, commitTs graph.Timestamp) {
	t.Return, t.Commit, t.ID = c.w.now, commitTs, len(b.txns)+1
	switch class := fault.ClassOf(err); {
	case err == nil:
		t.Outcome = history.OK
		b.acked++
		c.counts["ok"]++
	case class == fault.Aborted:
		t.Outcome = history.Fail
		c.counts["aborted"]++
	case class == fault.Internal || class == fault.Invalid:
		c.w.fail("transaction %d of client %d: %w", t.ID, t.Process, err)
	default:
		t.Outcome = history.Unknown
		c.counts["unknown"]++
	}
	b.txns = append(b.txns, t)
}

// deposit sets the initial balances. It retries until it succeeds.
func (b *bank) deposit(c *cluster, t *fiber) {
	for n := c.anyOf(1); ; n = c.anyOf(1) {
		x := &txn{c: c, t: t, n: n, rec: &history.Txn{Invoke: c.w.now}}
		err := x.begin()
		for a := range accounts {
			x.set(a, balance)
		}
		if err == nil {
			err = x.commit()
		}
		b.end(c, x.rec, err, x.committed)
		if err == nil {
			return
		}
	}
}

// runClient runs random transactions until the end of the run.
func (b *bank) runClient(c *cluster, t *fiber, process int) {
	for !c.closed {
		t.sleep(c.w.between(0, 2*longDelay))
		g := graph.GroupID(1 + c.w.rng.IntN(len(c.groups)))
		x := &txn{c: c, t: t, n: c.anyOf(g), rec: &history.Txn{Process: process, Invoke: c.w.now}}
		if !x.n.up {
			continue
		}
		var err error
		if c.w.chance(3) {
			err = b.checkBalances(c, x)
		} else {
			err = x.transfer()
		}
		if x.n.startCount != x.startCount { // the node crashed, so the response is lost
			err = errResponseLost
		}
		b.end(c, x.rec, err, x.committed)
		if err != nil {
			t.sleep(c.w.between(0, callTimeout))
		}
	}
}

// checkBalances reads all balances in one snapshot and checks their sum. Sometimes it sleeps first, so that tablets can move in the
// meantime.
func (b *bank) checkBalances(c *cluster, x *txn) error {
	if err := x.begin(); err != nil {
		return err
	}
	if !c.closed && c.w.chance(4) {
		x.t.sleep(c.w.between(0, c.consts.horizon))
	}
	sum := 0
	all := make([]int, accounts)
	for a := range all {
		all[a] = a
	}
	got, err := x.read(all)
	if err != nil {
		return err
	}
	for _, n := range got {
		sum += n
	}
	if len(got) != accounts || sum != accounts*balance {
		c.w.fail("at %d the accounts hold %v, a total of %d", x.startTs, got, sum)
	}
	c.counts["audits"]++
	return x.match()
}

// txn is one transaction at one Alpha.
type txn struct {
	c                    *cluster
	t                    *fiber
	n                    *node
	startCount           int
	rec                  *history.Txn
	startTs, maxCommitTs graph.Timestamp
	edges                []graph.Edge
	committed            graph.Timestamp
}

func (x *txn) begin() error {
	x.startCount = x.n.startCount
	err := x.c.zeroCall(x.t, x.n, false, func(t *fiber, z *node) (err error) {
		x.startTs, x.maxCommitTs, err = x.c.startTimestamp(t, z)
		return err
	})
	if err != nil {
		return fault.New(fault.Unavailable, "%w", err) // the transaction has not started
	}
	x.rec.Start = x.startTs
	if !x.t.wait(time.Second, func() bool { return x.n.alpha.State().Watermark() >= x.maxCommitTs || !x.n.up }) || !x.n.up {
		return errUnreachable
	}
	return nil
}

// route runs tasks on the groups that serve their tablets at the snapshot.
func (x *txn) route(batch []task.Task) ([]task.Result, error) {
	if x.n.startCount != x.startCount {
		return nil, errResponseLost
	}
	results := make([]task.Result, len(batch))
	parts := make([][]int, len(x.c.groups))
	for i := range batch {
		if group, ok := x.n.alpha.State().Route(batch[i].Predicate, x.startTs); ok {
			parts[group-1] = append(parts[group-1], i)
		} else if batch[i].IsPart { // like peers.Reader
			parts[x.n.alpha.group-1] = append(parts[x.n.alpha.group-1], i)
		}
	}
	for g, places := range parts {
		if len(places) == 0 {
			continue
		}
		var tasks []task.Task
		for _, place := range places {
			tasks = append(tasks, batch[place])
		}
		to := x.n
		if x.n.g != x.c.groups[g] {
			to = x.c.anyOf(graph.GroupID(g + 1))
		}
		var answers []task.Result
		err := x.c.w.call(x.t, x.n, to, true, func(t *fiber) error {
			got, err := x.c.read(t, to, x.startTs, x.maxCommitTs, tasks)
			if err == nil { // a repeated call may fail although the first succeeded
				answers = got
			}
			return err
		})
		if err != nil {
			return nil, err
		}
		for i, place := range places {
			results[place] = answers[i]
		}
	}
	return results, nil
}

// read returns the balances of the given accounts and records them in the history.
func (x *txn) read(accounts []int) (map[int]int, error) {
	var batch []task.Task
	for _, a := range accounts {
		batch = append(batch, task.Task{Kind: task.Values, Predicate: predicate(a), Frontier: []graph.UID{uid(a)}})
	}
	results, err := x.runTasks(batch)
	if err != nil {
		return nil, err
	}
	got := map[int]int{}
	for i, a := range accounts {
		text := ""
		if len(results[i].Values) == 1 {
			text = results[i].Values[0].Text()
			if got[a], err = strconv.Atoi(text); err != nil {
				return nil, err
			}
		}
		x.rec.Read(register(a), text)
	}
	return got, nil
}

// match searches an index for the accounts with a random balance.
func (x *txn) match() error {
	p := 2 * x.c.w.rng.IntN(predicates/2)
	text := strconv.Itoa(balance - 3 + x.c.w.rng.IntN(6))
	results, err := x.runTasks([]task.Task{{
		Kind: task.Match, Root: true, Predicate: predicate(p), Func: task.Func{Name: task.Eq, Args: []string{text}},
	}})
	if err != nil {
		return err
	}
	var those []string
	for a := range accounts {
		if a%predicates == p {
			those = append(those, register(a))
		}
	}
	x.rec.Match(those, []string{text}, results[0].Set.Len())
	return nil
}

func (x *txn) set(account, amount int) {
	x.rec.Write(register(account), strconv.Itoa(amount))
	v, err := types.Parse(strconv.Itoa(amount), types.Int)
	if err != nil {
		x.c.w.fail("%w", err)
	}
	x.edges = append(x.edges, graph.Edge{Op: graph.Set, Subject: uid(account), Predicate: predicate(account), Value: v})
}

func (x *txn) transfer() error {
	if err := x.begin(); err != nil {
		return err
	}
	rng := x.c.w.rng
	from := rng.IntN(accounts)
	to := (from + 1 + rng.IntN(accounts-1)) % accounts
	got, err := x.read([]int{from, to})
	if err != nil {
		return err
	}
	n := 1 + rng.IntN(5)
	x.set(from, got[from]-n)
	x.set(to, got[to]+n)
	if x.c.plan.Careless && x.c.w.chance(2) {
		return (&carelessTxn{txn: x}).commit()
	}
	return x.commit()
}

// commit prewrites the changes at the leaders of their groups and requests the decision.
func (x *txn) commit() error {
	if x.n.startCount != x.startCount {
		return errResponseLost
	}
	r := &pb.CommitRequest{StartTs: uint64(x.startTs)}
	parts, known, err := x.divide(x.edges)
	if err != nil {
		return err
	}
	for g, part := range parts {
		if len(part) == 0 {
			continue
		}
		leader := x.c.groups[g].leader
		if leader == nil {
			return errUnreachable
		}
		err := x.c.w.call(x.t, x.n, leader, false, func(t *fiber) error {
			w, err := x.prewrite(t, leader, shard.PrewriteRequest{Steps: [][]graph.Edge{part}, TabletTs: known, Final: true})
			r.Keys, r.Epochs = append(r.Keys, w.Keys...), append(r.Epochs, w.Epochs...)
			return err
		})
		if err != nil {
			return notCommitted(err)
		}
		r.Groups = append(r.Groups, uint32(g+1))
	}
	var reply *pb.CommitReply
	err = x.c.zeroCall(x.t, x.n, true, func(_ *fiber, z *node) error {
		got, err := x.c.commit(z, r)
		if reply == nil { // a repeated call may return another reply
			reply = got
		}
		return err
	})
	switch {
	case err != nil && x.c.planted(bugRetry) && fault.ClassOf(err) == fault.Unknown && x.begin() == nil:
		return x.commit()
	case err != nil:
		return err
	case reply.CommitTs == 0:
		return fault.New(fault.Aborted, "%v", reply.Reason)
	}
	x.committed = graph.Timestamp(reply.CommitTs)
	return nil
}

// divide returns the edges for each group, and the timestamp of the last change of their tablets.
func (x *txn) divide(edges []graph.Edge) (parts [][]graph.Edge, known graph.Timestamp, err error) {
	parts = make([][]graph.Edge, len(x.c.groups))
	for _, e := range x.n.alpha.State().Locate([][]graph.Edge{edges})[0] {
		g, ok := x.n.alpha.State().Route(e.Predicate, graph.MaxTimestamp)
		if !ok {
			return nil, 0, fault.New(fault.Aborted, "predicate %s does not exist", e.Predicate)
		}
		parts[g-1] = append(parts[g-1], e)
		known = max(known, x.n.alpha.State().TabletChangedAt(e.Predicate))
	}
	return parts, known, nil
}

// notCommitted converts an error that occurred before the request for the decision to class Aborted, because the transaction
// cannot commit.
func notCommitted(err error) error {
	if class := fault.ClassOf(err); class == fault.Internal || class == fault.Invalid {
		return err
	}
	return fault.New(fault.Aborted, "%w", err)
}

// prewrite adds the timestamps of the transaction to p, and executes it at the leader n.
func (x *txn) prewrite(t *fiber, n *node, p shard.PrewriteRequest) (shard.WriteSet, error) {
	life, maxCommitTs := n.startCount, x.maxCommitTs
	if x.c.planted(bugUnapplied) {
		maxCommitTs = 0
	}
	open := func() bool {
		for _, e := range p.Steps[0] {
			if tb, ok := n.alpha.State().TabletInZero(e.Predicate); ok && tb.Group == uint32(n.alpha.group) && tb.Move.GetFence() != 0 {
				return false
			}
		}
		return n.alpha.State().Watermark() >= max(p.TabletTs, maxCommitTs) && !n.alpha.writing[x.startTs]
	}
	if !t.wait(2*time.Second, func() bool { return open() || n.startCount != life }) || n.startCount != life {
		return shard.WriteSet{}, errUnreachable
	}
	p.StartTs, p.MaxCommitTs = x.startTs, maxCommitTs
	n.alpha.writing[x.startTs] = true
	defer delete(n.alpha.writing, x.startTs)
	return n.alpha.Prewrite(x.c.ctx, p)
}

var errImpossible = errors.New("history violates snapshot isolation")

// check resolves unknown outcomes and checks the history. All transactions must have ended.
func (b *bank) check(c *cluster) (*history.Report, error) {
	z := c.zeros.members[0].zero
	for _, t := range b.txns {
		if t.Outcome != history.Unknown || t.Start == 0 {
			continue
		}
		commitTs, known := z.Outcome(t.Start)
		switch {
		case known && commitTs == 0:
			t.Outcome = history.Fail
		case known:
			t.Commit = commitTs
		}
	}
	r := history.Check(b.txns)
	if len(r.Violations) > 0 {
		return r, fmt.Errorf("%w: %v", errImpossible, r)
	}
	return r, nil
}
