package alpha

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/schema"
)

// gate is a lock that lets simulated time advance while a goroutine waits for it, which a mutex does not.
type gate chan struct{}

func newGate() gate    { return make(gate, 1) }
func (g gate) Lock()   { g <- struct{}{} }
func (g gate) Unlock() { <-g }

// pausedEvents is a Zero whose event stream stops while gate is locked.
type pausedEvents struct {
	cluster.Zero
	gate gate
}

func (z pausedEvents) Stream(ctx context.Context, g graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error {
	return z.Zero.Stream(ctx, g, seq, func(b *pb.StreamBatch) error {
		select {
		case z.gate <- struct{}{}:
		case <-ctx.Done():
			return ctx.Err()
		}
		defer z.gate.Unlock()
		return send(b)
	})
}

func codeOfGRPC(err error) codes.Code { return status.Code(fault.ToGRPC(err)) }

func wantCode(t *testing.T, what string, err error, code codes.Code, text string) {
	t.Helper()
	if codeOfGRPC(err) != code || err == nil && code != codes.OK || err != nil && !strings.Contains(err.Error(), text) {
		t.Errorf("%s: %s (%v), want %s with %q", what, codeOfGRPC(err), err, code, text)
	}
}

// Codes and responses of transactions (docs/dql-facts.md, facts 125 to 130).
func TestTransactionCodes(t *testing.T) {
	ctx := context.Background()
	n := testConfig{}.start(t)
	n.alter(t, "name: string .\nage: int .")
	n.leaseUIDs(t, 10)
	begin := func(nquads string) *api.TxnContext {
		t.Helper()
		resp, err := n.txns.Execute(ctx, access.System(0), setting(0, nquads, false), txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return resp.Txn
	}
	a, b, c := begin(`<1> <name> "a" .`), begin(`<1> <name> "b" .`), begin(`<1> <name> "c" .`)
	if len(a.Keys) != 1 || len(a.Preds) != 1 || a.Preds[0] != "1-0-name" {
		t.Errorf("the response has the keys %q and the predicates %q", a.Keys, a.Preds)
	}
	out, err := n.txns.CommitOrAbort(ctx, access.System(0), a)
	if err != nil || out.StartTs != a.StartTs || out.CommitTs <= out.StartTs || out.Aborted {
		t.Errorf("a commit: %v %v", out, err)
	}
	_, err = n.txns.CommitOrAbort(ctx, access.System(0), b)
	wantCode(t, "a commit that conflicts", err, codes.Aborted, "conflict: Transaction has been aborted. Please retry")
	_, err = n.txns.CommitOrAbort(ctx, access.System(0), b)
	wantCode(t, "the same again", err, codes.Aborted, "Please retry")
	_, err = n.txns.Execute(ctx, access.System(0), setting(c.StartTs, `<1> <age> "1" .`, true), txn.Options{})
	wantCode(t, "commit now of what conflicts", err, codes.Aborted, "Please retry")
	_, err = n.txns.Execute(ctx, access.System(0), setting(b.StartTs, `<1> <age> "1" .`, false), txn.Options{})
	wantCode(t, "a mutation after the abort", err, codes.FailedPrecondition, "retry")
	resp, err := n.txns.Execute(ctx, access.System(0), setting(0, `_:x <name> "x" .`, true), txn.Options{})
	if err != nil || len(resp.Txn.Keys)+len(resp.Txn.Preds) > 0 || resp.Txn.CommitTs <= resp.Txn.StartTs || len(resp.Uids) != 1 {
		t.Errorf("commit now: %v %v", resp, err)
	}
	d := begin(`<2> <name> "d" .`)
	d.Aborted = true
	if out, err := n.txns.CommitOrAbort(ctx, access.System(0), d); err != nil || !out.Aborted || out.CommitTs != 0 {
		t.Errorf("a discard: %v %v", out, err)
	}
	if got := n.query(t, `{q(func: uid(2)) {name}}`); got != `{"q":[]}` {
		t.Errorf("an aborted write is visible: %s", got)
	}
	_, err = n.txns.CommitOrAbort(ctx, access.System(0), &api.TxnContext{})
	wantCode(t, "a commit of nothing", err, codes.InvalidArgument, "StartTs cannot be zero")
	for _, bad := range []*api.TxnContext{
		{StartTs: a.StartTs, Keys: []string{"no key!"}}, {StartTs: a.StartTs, Preds: []string{"name"}}, {StartTs: a.StartTs, Preds: []string{"x-0-name"}},
	} {
		_, err = n.txns.CommitOrAbort(ctx, access.System(0), bad)
		wantCode(t, "what no server gave", err, codes.InvalidArgument, "")
	}
	for what, c := range map[string]struct {
		req  *api.Request
		text string
	}{
		"best effort that writes":    {&api.Request{BestEffort: true, Query: `{q(func: uid(1)) {uid}}`}, "best effort"},
		"read only that writes":      {&api.Request{ReadOnly: true, Mutations: setting(0, "<1> <age> \"1\" .", false).Mutations}, "read-only"},
		"a timestamp of the future":  {&api.Request{StartTs: 1 << 52, Query: `{q(func: uid(1)) {uid}}`}, "never allocated"},
		"nothing":                    {&api.Request{}, "empty request"},
		"a variable without a query": {setting(0, `uid(v) <age> "1" .`, true), "not defined"},
		"a query that is wrong":      {&api.Request{Query: "{"}, ""},
	} {
		_, err := n.txns.Execute(ctx, access.System(0), c.req, txn.Options{})
		wantCode(t, what, err, codes.InvalidArgument, c.text)
	}
}

// Requests above the limit fail with a text that clients recognize (docs/dql-facts.md, fact 132).
func TestOverload(t *testing.T) {
	n := testConfig{cfg: Config{Limits: txn.Limits{InFlight: 2}}}.start(t)
	for range 2 {
		if err := n.txns.AcquireSlot(); err != nil {
			t.Fatal(err)
		}
	}
	_, err := n.txns.Execute(context.Background(), access.System(0), &api.Request{Query: `{q(func: uid(1)) {uid}}`}, txn.Options{})
	wantCode(t, "a query", err, codes.ResourceExhausted, "429")
	_, err = n.txns.CommitOrAbort(context.Background(), access.System(0), &api.TxnContext{StartTs: 1})
	wantCode(t, "a commit", err, codes.ResourceExhausted, "429")
	err = n.txns.Alter(context.Background(), access.System(0), &api.Operation{Schema: "x: int ."})
	wantCode(t, "an alter", err, codes.ResourceExhausted, "429")
	n.txns.ReleaseSlot()
	defer n.txns.ReleaseSlot()
	if _, err := n.txns.Execute(context.Background(), access.System(0), &api.Request{Query: `{q(func: uid(1)) {uid}}`}, txn.Options{}); err != nil {
		t.Error(err)
	}
}

// losesOneReply is a Zero that loses one response to a commit. It returns the outcome only if outcomeKnown is true.
type losesOneReply struct {
	cluster.Zero
	lost, outcomeKnown *bool
	losesRequest       bool // lose the request instead of the response
}

func (z losesOneReply) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if *z.lost {
		return z.Zero.Commit(ctx, r)
	}
	*z.lost = true
	if !z.losesRequest {
		if _, err := z.Zero.Commit(ctx, r); err != nil {
			return nil, err
		}
	}
	return nil, fault.New(fault.Unknown, "the connection was closed")
}

func (z losesOneReply) Outcome(ctx context.Context, startTs graph.Timestamp) (graph.Timestamp, bool, error) {
	if !*z.outcomeKnown {
		return 0, false, fault.New(fault.Unavailable, "no response")
	}
	return z.Zero.Outcome(ctx, startTs)
}

// A lost response must not be reported as an abort. The node requests the outcome from Zero, and reports it as unknown only if
// Zero does not return one. A later commit request returns the real outcome.
func TestUnknownOutcome(t *testing.T) {
	for name, c := range map[string]struct {
		outcomeKnown, before bool
		code                 codes.Code
	}{
		"the reply is lost":             {true, false, codes.OK},
		"the reply is lost for good":    {false, false, codes.DeadlineExceeded},
		"the request is lost":           {true, true, codes.DeadlineExceeded},
		"the request is lost, silently": {false, true, codes.DeadlineExceeded},
	} {
		for _, now := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				simtime.Test(t, func(t *testing.T) {
					lost, outcomeKnown := true, c.outcomeKnown
					n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return losesOneReply{z, &lost, &outcomeKnown, c.before} }}.start(t)
					n.alter(t, "name: string .")
					n.leaseUIDs(t, 10)
					resp, err := n.txns.Execute(context.Background(), access.System(0), setting(0, `<1> <name> "x" .`, false), txn.Options{})
					if err != nil {
						t.Fatal(err)
					}
					lost = false
					if now {
						_, err = n.txns.Execute(context.Background(), access.System(0), setting(resp.Txn.StartTs, `<1> <name> "y" .`, true), txn.Options{})
					} else {
						_, err = n.txns.CommitOrAbort(context.Background(), access.System(0), resp.Txn)
					}
					wantCode(t, "the commit", err, c.code, "")
					outcomeKnown = true
					out, err := n.txns.CommitOrAbort(context.Background(), access.System(0), resp.Txn)
					if err != nil || out.CommitTs == 0 {
						t.Errorf("repeated commit: %v %v", out, err)
					}
					want := map[bool]string{false: "x", true: "y"}[now]
					if got := n.query(t, `{q(func: uid(1)) {name}}`); !strings.Contains(got, `"`+want+`"`) {
						t.Errorf("the value is %s, want %s", got, want)
					}
				})
			})
		}
	}
}

// A transaction must not accept writes after its commit request, because the decision does not include them. In the test, the
// group does not receive the decision until the end.
func TestNoWriteAfterTheCommit(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		gate := newGate()
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return pausedEvents{z, gate} }, cfg: Config{TxnAbortAfter: 200 * time.Millisecond}}.start(t)
		n.alter(t, "name: string .\nage: int .")
		n.leaseUIDs(t, 10)
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		wrote, err := n.txns.Execute(ctx, access.System(0), setting(0, `<1> <name> "x" .`, false), txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		looked, err := n.txns.Execute(ctx, access.System(0), &api.Request{Query: `{q(func: uid(1)) {uid}}`}, txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		now, err := n.txns.Execute(ctx, access.System(0), &api.Request{Query: `{q(func: uid(1)) {uid}}`}, txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		gate.Lock()
		for _, txn := range []*api.TxnContext{wrote.Txn, looked.Txn} {
			if _, err := n.txns.CommitOrAbort(ctx, access.System(0), txn); err != nil {
				t.Error(err)
			}
		}
		if _, err := n.txns.Execute(ctx, access.System(0), setting(now.Txn.StartTs, `<2> <name> "y" .`, true), txn.Options{}); err != nil {
			t.Error(err)
		}
		for what, t0 := range map[string]*api.TxnContext{"that wrote": wrote.Txn, "that only read": looked.Txn, "of commit now": now.Txn} {
			for _, commit := range []bool{false, true} {
				_, err := n.txns.Execute(ctx, access.System(0), setting(t0.StartTs, `<3> <age> "7" .`, commit), txn.Options{})
				if c := fault.ClassOf(err); err == nil || c != fault.Aborted && c != fault.Conflict {
					t.Errorf("a late write to a transaction %s: %v", what, err)
				}
			}
		}
		gate.Unlock()
		if got := n.query(t, `{q(func: uid(1, 2, 3)) {name age}}`); got != `{"q":[{"name":"x"},{"name":"y"}]}` {
			t.Errorf("committed: %s", got)
		}
		await.Until(t, "nothing to be pending", func() bool { pending, _ := n.shard.PendingStats(); return pending == 0 })
	})
}

// withoutTurns returns a Zero that has only the methods of the first releases.
func withoutTurns(z cluster.Zero) cluster.Zero { return struct{ cluster.Zero }{z} }

// Pending changes that arrive after the decision can never commit, and are eventually aborted. This can happen with a Zero
// that keeps no turns.
func TestLateWriteIsAborted(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		n := testConfig{wrapZero: withoutTurns, cfg: Config{TxnAbortAfter: 100 * time.Millisecond}}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		ctx := context.Background()
		startTs, _, err := n.zero.Timestamps(ctx, 1)
		if err != nil {
			t.Fatal(err)
		}
		if r, err := n.zero.Commit(ctx, &pb.CommitRequest{StartTs: uint64(startTs)}); err != nil || r.CommitTs == 0 {
			t.Fatal(r, err)
		}
		if _, err := n.txns.Execute(ctx, access.System(0), setting(uint64(startTs), `<1> <name> "late" .`, false), txn.Options{}); err != nil {
			t.Fatal(err)
		}
		await.Until(t, "the late write to go", func() bool { pending, _ := n.shard.PendingStats(); return pending == 0 })
		if got := n.query(t, `{q(func: uid(1)) {name}}`); got != `{"q":[]}` {
			t.Errorf("the late write was committed: %s", got)
		}
	})
}

// Idle transactions are aborted.
func TestIdleTransactionIsAborted(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		n := testConfig{cfg: Config{TxnAbortAfter: 150 * time.Millisecond}}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		ctx := context.Background()
		resp, err := n.txns.Execute(ctx, access.System(0), setting(0, `<1> <name> "x" .`, false), txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		await.Until(t, "the transaction to be aborted", func() bool { pending, _ := n.shard.PendingStats(); return pending == 0 })
		_, err = n.txns.CommitOrAbort(ctx, access.System(0), resp.Txn)
		wantCode(t, "its commit", err, codes.Aborted, "")
	})
}

// A transaction whose write failed cannot commit.
func TestFailedMutationAbortsTheTransaction(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "name: string @index(exact) .")
	n.leaseUIDs(t, 10)
	ctx := context.Background()
	resp, err := n.txns.Execute(ctx, access.System(0), setting(0, `<1> <name> "x" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	n.alter(t, "name: string @index(hash) .")
	_, err = n.txns.CommitOrAbort(ctx, access.System(0), resp.Txn)
	wantCode(t, "a commit under an old schema", err, codes.Aborted, "retry")
	// An invalid request leaves the transaction open.
	resp, err = n.txns.Execute(ctx, access.System(0), setting(0, `<1> <name> "y" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = n.txns.Execute(ctx, access.System(0), setting(resp.Txn.StartTs, `<1> <name> <2> .`, false), txn.Options{})
	wantCode(t, "a mutation that is wrong", err, codes.InvalidArgument, "scalar is uid")
	if out, err := n.txns.CommitOrAbort(ctx, access.System(0), resp.Txn); err != nil || out.CommitTs == 0 {
		t.Errorf("commit after an invalid request: %v %v", out, err)
	}
}

// If the client's context ends before the response, the client receives the error of this context.
func TestCanceledClientGetsItsError(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		gate := newGate()
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return pausedEvents{z, gate} }}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		gate.Lock()
		n.set(t, `<1> <name> "x" .`) // the group does not receive the decision
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Millisecond)
		defer cancel()
		_, err := n.txns.Execute(ctx, access.System(0), &api.Request{Query: `{q(func: uid(1)) {name}}`, ReadOnly: true}, txn.Options{})
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a query that waits: %v", err)
		}
		gate.Unlock()
		if got := n.query(t, `{q(func: uid(1)) {name}}`); got != `{"q":[{"name":"x"}]}` {
			t.Errorf("later: %s", got)
		}
	})
}

// headerRecorder records the header of a response.
type headerRecorder struct {
	grpc.ServerTransportStream
	sent metadata.MD
}

func (r *headerRecorder) SetHeader(md metadata.MD) error {
	r.sent = md
	return nil
}

// AllocateIDs, RunDQL, and unsupported features.
func TestOtherRequests(t *testing.T) {
	n := testConfig{cfg: Config{Version: "v9"}}.start(t)
	s, ctx := server.NewService(n.server), context.Background()
	var header headerRecorder
	v, err := s.CheckVersion(grpc.NewContextWithServerTransportStream(ctx, &header), &api.Check{})
	if err != nil || v.Tag != "v25.0.0+dragg.9" || !slices.Equal(header.sent.Get(server.ClusterKey), []string{n.id.Cluster}) || n.id.Cluster == "" {
		t.Errorf("version %v, header %v, %v", v, header.sent, err)
	}
	a, err := s.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: 10, LeaseType: api.LeaseType_UID})
	if err != nil || a.End-a.Start != 9 {
		t.Errorf("uids %v %v", a, err)
	}
	b, err := s.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: 5, LeaseType: api.LeaseType_TS})
	if err != nil || b.End-b.Start != 4 {
		t.Errorf("timestamps %v %v", b, err)
	}
	for _, bad := range []*api.AllocateIDsRequest{{}, {HowMany: 1 << 40}, {HowMany: 100_000, LeaseType: api.LeaseType_TS}} {
		_, err := s.AllocateIDs(ctx, bad)
		wantCode(t, "too many or no ids", err, codes.InvalidArgument, "cannot allocate")
	}
	end := uint64(1 << 32) // above the ids that CreateNamespace assigns
	for range 2 {
		ids, err := s.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: 5, LeaseType: api.LeaseType_NS})
		if err != nil || ids.Start <= end || ids.End != ids.Start+4 {
			t.Fatalf("ids of namespaces: got %v, %v, want 5 ids above %d", ids, err, end)
		}
		end = ids.End
	}
	_, err = s.Login(ctx, &api.LoginRequest{})
	errs := []error{err}
	_, err = s.CreateNamespace(ctx, &api.CreateNamespaceRequest{})
	errs = append(errs, err)
	for _, err := range errs {
		wantCode(t, "what is not offered", err, codes.Unimplemented, "not enabled")
	}
	resp, err := s.RunDQL(ctx, &api.RunDQLRequest{DqlQuery: `{ set { _:a <name> "x" . } }`})
	if err != nil || resp.Txn.CommitTs == 0 {
		t.Fatal(resp, err)
	}
	resp, err = s.RunDQL(ctx, &api.RunDQLRequest{DqlQuery: `{ q(func: has(name)) { name } }`})
	if err != nil || string(resp.Json) != `{"q":[{"name":"x"}]}` {
		t.Errorf("%s %v", resp.GetJson(), err)
	}
	_, err = s.RunDQL(ctx, &api.RunDQLRequest{DqlQuery: `{ set { nonsense } }`})
	wantCode(t, "a document that is wrong", err, codes.InvalidArgument, "")
}

// A read-only request needs no transaction token. It sees the snapshot of the transaction, but not its uncommitted changes.
func TestReadOnlyRequestsSeeNoPendingChanges(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "name: string .")
	open, err := n.txns.Execute(t.Context(), access.System(0), setting(0, `_:n <name> "a" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for readOnly, want := range map[bool]string{true: `{"q":[]}`, false: `{"q":[{"name":"a"}]}`} {
		r, err := n.txns.Execute(t.Context(), access.System(0), &api.Request{
			Query: `{ q(func: has(name)) { name } }`, StartTs: open.Txn.StartTs, ReadOnly: readOnly,
		}, txn.Options{})
		if err != nil || string(r.Json) != want {
			t.Errorf("read-only %v: %s %v, want %s", readOnly, r.GetJson(), err, want)
		}
	}
}

// A client cannot abort the transaction of another client, or one that never began. After a commit, it cannot continue the transaction,
// even if many others have ended since, and a repeated commit returns the first outcome.
func TestForeignStartTimestamps(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	ctx := context.Background()
	n := testConfig{}.start(t)
	n.alter(t, "name: string .\nage: int .\nother: string .")
	n.leaseUIDs(t, 100_000)
	first, err := n.txns.Execute(ctx, access.System(0), setting(0, `<1> <name> "a" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	victim, err := n.txns.Execute(ctx, access.System(0), setting(0, `<2> <name> "b" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = n.txns.CommitOrAbort(ctx, access.System(0), &api.TxnContext{StartTs: victim.Txn.StartTs, Hash: first.Txn.Hash, Aborted: true})
	wantCode(t, "the abort of another client's transaction", err, codes.InvalidArgument, "hash mismatch")
	for i := range uint64(20) { // transactions with start timestamps in the future
		_, err = n.txns.CommitOrAbort(ctx, access.System(0), &api.TxnContext{StartTs: victim.Txn.StartTs + 3600e6 + i, Aborted: true})
		wantCode(t, "the abort of a transaction that nobody began", err, codes.InvalidArgument, "never allocated")
	}
	if _, err := n.txns.CommitOrAbort(ctx, access.System(0), victim.Txn); err != nil {
		t.Errorf("commit after the refused abort: %v", err)
	}
	done, err := n.txns.CommitOrAbort(ctx, access.System(0), first.Txn)
	if err != nil {
		t.Fatal(err)
	}
	for range 10 { // commits 900 transactions
		var many strings.Builder
		for i := range 10 {
			fmt.Fprintf(&many, "<%d> <other> \"x\" .\n", 1000+i)
		}
		for range 90 {
			n.set(t, many.String())
		}
	}
	_, err = n.txns.Execute(ctx, access.System(0), setting(first.Txn.StartTs, `<3> <age> "1" .`, false), txn.Options{})
	wantCode(t, "a write in a transaction that was committed", err, codes.FailedPrecondition, "has ended")
	if again, err := n.txns.CommitOrAbort(ctx, access.System(0), first.Txn); err != nil || again.CommitTs != done.CommitTs {
		t.Errorf("repeated commit: %v %v, want %v", again, err, done)
	}
}

// A transaction that began before the type of a predicate changed may read a value that the new type cannot represent. The client must try
// again, because the request itself is correct.
func TestTypeChangeDuringTransaction(t *testing.T) {
	ctx := context.Background()
	n := testConfig{}.start(t)
	n.alter(t, "other: string .\nsize: string .")
	n.leaseUIDs(t, 100)
	execute := func(r *api.Request) (*api.Response, error) {
		return n.txns.Execute(ctx, access.System(0), r, txn.Options{})
	}
	_, err := execute(setting(0, `<1> <size> "large" .`, true))
	old, err2 := execute(&api.Request{Query: `{ q(func: uid(1)) { other } }`})
	_, err3 := execute(setting(0, `<1> <size> "5" .`, true))
	if err := errors.Join(err, err2, err3); err != nil {
		t.Fatal(err)
	}
	n.alter(t, "size: int .")
	for _, q := range []string{`{ q(func: uid(1)) { size } }`, `{ q(func: uid(1)) @filter(ge(size, 1)) { uid } }`} {
		_, err := execute(&api.Request{Query: q, StartTs: old.Txn.StartTs, Hash: old.Txn.Hash})
		wantCode(t, q, err, codes.Aborted, "size")
	}
}

// A deletion takes effect even if this replica has not yet applied the creation of its predicate.
func TestDeletionWaitsForNewPredicate(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		gate := newGate()
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return pausedEvents{z, gate} }}.start(t)
		n.leaseUIDs(t, 10)
		gate.Lock()
		def := &schema.Predicate{Name: graph.Pred("fresh"), Type: types.String}
		created := &pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "fresh", Schema: def.AppendBinary(nil)}}}
		if _, err := n.zero.ChangeSchema(t.Context(), created); err != nil { // as if through another Alpha
			t.Fatal(err)
		}
		time.AfterFunc(time.Second, gate.Unlock)
		resp, err := n.txns.Execute(t.Context(), access.System(0), &api.Request{Mutations: mutationOf("-<1> <fresh> * .")}, txn.Options{})
		if err != nil || resp.Metrics.NumUids["mutation_cost"] != 1 {
			t.Errorf("got %v, %v, want one edge", resp, err)
		}
	})
}

// A replica that has not yet applied a new @crdt does not write the value without the state of the counter.
func TestWriteThroughALaggingReplicaKeepsCounter(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		n := testConfig{}.start(t)
		n.alter(t, "views: int .")
		n.leaseUIDs(t, 10)
		stale := n.shard.State().Watermark()
		n.alter(t, "views: int @crdt(gcounter) .")
		start, maxCommitTs, err := n.zero.Timestamps(t.Context(), 1)
		if err != nil {
			t.Fatal(err)
		}
		edges := [][]graph.Edge{{{Subject: 1, Predicate: graph.Pred("views"), Value: types.OfInt(2)}}}
		_, err = n.peers.Write(t.Context(), shard.PrewriteRequest{StartTs: start, MaxCommitTs: maxCommitTs, SchemaTs: stale, Steps: edges})
		if fault.ClassOf(err) != fault.Aborted {
			t.Errorf("got %v for edges that were built with an older definition, want an abort", err)
		}
	})
}
