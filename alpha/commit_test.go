package alpha

import (
	"context"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/protos/pb"
)

// repeatedCommits is a Zero that loses its first response to every commit request, so that the request is repeated.
type repeatedCommits struct{ cluster.Zero }

func (z repeatedCommits) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if _, err := z.Zero.Commit(ctx, r); err != nil {
		return nil, err
	}
	return z.Zero.Commit(ctx, r)
}

// A mutation that commits returns its commit timestamp, also if Zero's response was lost and the request repeated.
func TestRepeatedCommitHasItsTimestamp(t *testing.T) {
	db := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return repeatedCommits{z} }}.start(t)
	begun, err := db.txns.Execute(t.Context(), access.System(0), &api.Request{Query: `{ q(func: has(name)) { uid } }`}, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, start := range []uint64{0, begun.Txn.StartTs} {
		r, err := db.txns.Execute(t.Context(), access.System(0), setting(start, `_:n <name> "x" .`, true), txn.Options{})
		if err != nil || r.Txn.CommitTs <= r.Txn.StartTs {
			t.Errorf("started at %d, committed at %d: %v", r.GetTxn().GetStartTs(), r.GetTxn().GetCommitTs(), err)
		}
	}
}

// unreachableGroup is a Zero that loses its first response to every commit request. Afterwards, the transaction has written to a group
// that does not respond.
type unreachableGroup struct{ repeatedCommits }

func (z unreachableGroup) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	reply, err := z.repeatedCommits.Commit(ctx, r)
	r.Groups = append(r.Groups, graph.MaxGroups+1)
	return reply, err
}

// A client repeats a transaction whose error means that it was not executed. So a committed transaction must not return such an error.
func TestCommittedTransactionIsNotReportedAsUnexecuted(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		db := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return unreachableGroup{repeatedCommits{z}} }}.start(t)
		r, err := db.txns.Execute(t.Context(), access.System(0), setting(0, `_:n <name> "x" .`, false), txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := db.txns.CommitOrAbort(t.Context(), access.System(0), r.Txn); fault.ClassOf(err) != fault.Unknown {
			t.Errorf("class %s: %v", fault.ClassOf(err), err)
		}
		if got := db.query(t, `{ q(func: has(name)) { name } }`); got != `{"q":[{"name":"x"}]}` {
			t.Error(got)
		}
	})
}

// staleCommits is a Zero that refuses commits as if a predicate had moved.
type staleCommits struct {
	cluster.Zero
	refusals *int    // number of commits to refuse
	onCommit *func() // called for each commit
}

func (z staleCommits) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if r.Abort {
		return z.Zero.Commit(ctx, r)
	}
	(*z.onCommit)()
	if *z.refusals == 0 {
		return z.Zero.Commit(ctx, r)
	}
	*z.refusals--
	_, err := z.Zero.Commit(ctx, &pb.CommitRequest{StartTs: r.StartTs, Abort: true, Groups: r.Groups})
	return &pb.CommitReply{Reason: pb.AbortReason_STALE_TABLET}, err
}

// A request whose predicate has moved is repeated with a new timestamp, and reserves its memory only once. If the timestamp is fixed,
// as in a GraphQL mutation, the request fails immediately.
func TestRetryNeedsNewTimestamp(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		refusals, onCommit := 0, func() {}
		db := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return staleCommits{z, &refusals, &onCommit} }}.start(t)
		db.set(t, `_:n <text> "x" .`)
		var reserved []int64
		onCommit = func() { reserved = append(reserved, db.txns.RequestMemory().Used()) }
		refusals = 2
		if _, err := db.txns.Execute(t.Context(), access.System(0), setting(0, `_:n <text> "`+strings.Repeat("x", 100_000)+`" .`, true), txn.Options{}); err != nil {
			t.Error(err)
		}
		if len(reserved) != 3 || reserved[0] == 0 || reserved[1] != reserved[0] || reserved[2] != reserved[0] {
			t.Errorf("%d bytes were reserved", reserved)
		}
		start, err := db.txns.NewSnapshot(t.Context(), access.System(0))
		if err != nil {
			t.Fatal(err)
		}
		set, err := nquad.ReadRDF([]byte(`_:n <text> "y" .`))
		if err != nil {
			t.Fatal(err)
		}
		reserved, refusals = nil, 1
		program := &txn.Program{Steps: []mutation.Step{{Set: set}}, Start: start}
		_, err = db.txns.Execute(t.Context(), access.System(0), &api.Request{CommitNow: true}, txn.Options{Program: program})
		if fault.ClassOf(err) != fault.Aborted || len(reserved) != 1 {
			t.Errorf("%v after %d attempts", err, len(reserved))
		}
	})
}
