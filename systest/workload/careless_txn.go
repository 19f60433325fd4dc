package workload

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"

	"dragg/systest/history"
)

// increment is a mutation of the workload Careless.
type increment struct {
	number         int64
	counter        uint64
	predicates     []string
	isAcknowledged bool
}

// request returns the upsert of the mutation.
func (m *increment) request() *api.Request {
	r := &api.Request{}
	for _, p := range m.predicates {
		r.Query += fmt.Sprintf("found_%s as var(func: uid(%#x)) @filter(has(%[1]s)) { old_%[1]s as %[1]s\nnew_%[1]s as math(old_%[1]s + 1) }\n",
			p, m.counter)
		for found, value := range []string{`"1"`, "val(new_" + p + ")"} {
			r.Mutations = append(r.Mutations, &api.Mutation{
				Cond:      fmt.Sprintf("@if(eq(len(found_%s), %d))", p, found),
				SetNquads: fmt.Appendf(nil, "<%#x> <%s> %s .\n_:receipt <%[2]s> \"%[4]d\" .", m.counter, p, value, m.number),
			})
		}
	}
	r.Query = "{" + r.Query + "}"
	return r
}

// carelessTxn is a transaction whose client does all that the API does not forbid. It sends each request to a random Alpha, over gRPC or
// HTTP. It returns the first token, the newest one or none, and right, incomplete, invented or no predicates. It sends requests at the same
// time, also the commit. It commits after a failed mutation, and repeats the commit.
type carelessTxn struct {
	client *Client

	mu        sync.Mutex
	responses []*api.TxnContext // guarded by mu
	commitTs  uint64            // from the first commit that has succeeded; guarded by mu
	isAborted bool              // the last commit has reported an abort; guarded by mu
}

// run sends the mutations, commits, and returns the outcome.
func (x *carelessTxn) run(ctx context.Context, mutations []*increment) history.Outcome {
	rng := x.client.RNG
	if rng.IntN(2) == 0 {
		x.mutation(ctx, mutations[0], false)()
		mutations = mutations[1:]
	} else {
		resp, err := x.client.anySender().do(ctx, &api.Request{Query: "{ q(func: uid(1)) { uid } }"})
		x.receive(resp, err, false)
	}
	if len(x.responses) == 0 {
		return history.Fail
	}
	var running sync.WaitGroup
	isParallel, commitsNow := rng.IntN(2) == 0, rng.IntN(3) == 0
	for i, m := range mutations {
		running.Go(x.mutation(ctx, m, commitsNow && i == len(mutations)-1))
		if !isParallel {
			running.Wait()
		}
	}
	if commitsNow || rng.IntN(4) > 0 {
		running.Wait()
	}
	for range rng.IntN(3) + 1 {
		if commitsNow { // that was the first commit
			commitsNow = false
			continue
		}
		x.commit(ctx)
	}
	running.Wait()
	switch {
	case x.commitTs != 0:
		return history.OK
	case x.isAborted:
		return history.Fail
	}
	return history.Unknown
}

// carried returns what the client passes with its next request.
func (x *carelessTxn) carried() *api.TxnContext {
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.responses) == 0 {
		return &api.TxnContext{}
	}
	rng, first, last := x.client.RNG, x.responses[0], x.responses[len(x.responses)-1]
	t := &api.TxnContext{StartTs: first.StartTs, Hash: []string{first.Hash, first.Hash, first.Hash, last.Hash, ""}[rng.IntN(5)]}
	switch rng.IntN(8) {
	case 0, 1:
		t.Keys, t.Preds = last.Keys, last.Preds
	case 2:
		t.Preds = []string{fmt.Sprintf("%d-0-%s", 1+rng.IntN(2), carelessPredicate(rng.IntN(carelessPredicates)))}
	case 3:
		for _, r := range x.responses {
			t.Keys, t.Preds = slices.Concat(t.Keys, r.Keys), slices.Concat(t.Preds, r.Preds)
		}
	}
	return t
}

// mutation returns a function that sends a mutation. The function can run in any goroutine.
func (x *carelessTxn) mutation(ctx context.Context, m *increment, commitNow bool) func() {
	to, carried, r := x.client.anySender(), x.carried(), m.request()
	r.StartTs, r.Hash, r.CommitNow = carried.StartTs, carried.Hash, commitNow
	return func() {
		resp, err := to.do(ctx, r)
		m.isAcknowledged = err == nil
		x.receive(resp, err, r.StartTs != 0 && r.Hash == "")
		if commitNow {
			x.receiveDecision(resp, err)
		}
	}
}

func (x *carelessTxn) commit(ctx context.Context) {
	carried := x.carried()
	resp, err := x.client.anySender().commit(ctx, carried)
	x.receive(nil, err, carried.Hash == "")
	x.receiveDecision(resp, err)
}

// receive records a response or an error. With a login, only the Alpha that has begun a transaction accepts a request without its token.
func (x *carelessTxn) receive(resp *api.TxnContext, err error, lackedToken bool) {
	if !lackedToken || !x.client.Web.hasLogin() || !refused(err) {
		x.client.Errors.classify(err)
	}
	if resp != nil {
		x.mu.Lock()
		defer x.mu.Unlock()
		x.responses = append(x.responses, resp)
	}
}

// receiveDecision records the result of a commit, which must agree with an earlier success.
func (x *carelessTxn) receiveDecision(resp *api.TxnContext, err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	code, _ := codeOf(err)
	x.isAborted = code == codes.Aborted
	switch {
	case x.commitTs == 0:
		x.commitTs = resp.GetCommitTs()
	case x.isAborted || err == nil && resp.CommitTs != x.commitTs:
		x.client.Errors.addUnexpected(fmt.Sprintf("the commit at %d was repeated, and returned %v, %v", x.commitTs, resp, err))
	}
}
