package alpha

import (
	"context"
	"sync/atomic"
	"testing"

	"google.golang.org/grpc/codes"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// countingZero is a Zero in the same process that counts commit requests and can change the responses.
type countingZero struct {
	cluster.Zero
	asks, commits *atomic.Int64
	ask           func(zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool
}

func (z countingZero) CommitAsync(r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
	z.asks.Add(1)
	return z.ask(z.Zero.(cluster.AsyncCommitter), r, callback)
}

func (z countingZero) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	z.commits.Add(1)
	return z.Zero.Commit(ctx, r)
}

var errBroke = fault.New(fault.Unknown, "the connection was closed")

// In a transaction of one request, the prewrite already requests the decision from Zero. The client must receive the same
// outcome as from a separate commit request, even if the request or its response is lost, or the transaction conflicts.
func TestAsyncCommit(t *testing.T) {
	for name, c := range map[string]struct {
		ask     func(n *inProcess, zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool
		code    codes.Code
		commits int64  // number of separate commit requests
		value   string // stored value after the transaction
	}{
		"at once": {
			ask: func(_ *inProcess, zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
				return zero.CommitAsync(r, callback)
			},
			value: "mine",
		},
		"the request is refused": {
			ask: func(*inProcess, cluster.AsyncCommitter, *pb.CommitRequest, func(*pb.CommitReply, error)) bool {
				return false
			},
			commits: 1, value: "mine",
		},
		"the response is lost": {
			ask: func(_ *inProcess, zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
				return zero.CommitAsync(r, func(*pb.CommitReply, error) { callback(nil, errBroke) })
			},
			value: "mine",
		},
		"the request is lost": {
			ask: func(_ *inProcess, _ cluster.AsyncCommitter, _ *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
				go callback(nil, errBroke) // this goroutine ends immediately
				return true
			},
			code: codes.DeadlineExceeded, value: "before",
		},
		"no leader": {
			ask: func(_ *inProcess, _ cluster.AsyncCommitter, _ *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
				go callback(nil, fault.New(fault.Unavailable, "no leader")) // this goroutine ends immediately
				return true
			},
			code: codes.Unavailable, value: "before",
		},
		"a concurrent commit wins": {
			ask: func(n *inProcess, zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
				go func() { // this goroutine ends with its request
					resp, err := n.txns.Execute(context.Background(), access.System(0), setting(0, `<1> <name> "theirs" .`, false), txn.Options{})
					if err == nil {
						_, err = n.txns.CommitOrAbort(context.Background(), access.System(0), resp.Txn)
					}
					if err != nil || !zero.CommitAsync(r, callback) {
						callback(nil, err)
					}
				}()
				return true
			},
			code: codes.Aborted, commits: 1, value: "theirs",
		},
	} {
		t.Run(name, func(t *testing.T) {
			simtime.Test(t, func(t *testing.T) {
				var n *inProcess
				var armed atomic.Bool
				var asks, commits atomic.Int64
				n = testConfig{wrapZero: func(z cluster.Zero) cluster.Zero {
					ask := func(zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
						if !armed.CompareAndSwap(true, false) {
							return zero.CommitAsync(r, callback)
						}
						return c.ask(n, zero, r, callback)
					}
					return countingZero{z, &asks, &commits, ask}
				}}.start(t)
				n.alter(t, "name: string @index(exact) @upsert .")
				n.leaseUIDs(t, 10)
				n.set(t, `<1> <name> "before" .`)
				armed.Store(true)
				asks.Store(0)
				commits.Store(0)
				resp, err := n.txns.Execute(context.Background(), access.System(0), setting(0, `<1> <name> "mine" .`, true), txn.Options{})
				wantCode(t, name, err, c.code, "")
				if err == nil && resp.Txn.CommitTs <= resp.Txn.StartTs {
					t.Errorf("committed at %d, started at %d", resp.Txn.CommitTs, resp.Txn.StartTs)
				}
				if asks.Load() != 1 || commits.Load() != c.commits {
					t.Errorf("%d asynchronous and %d synchronous commit requests, want 1 and %d", asks.Load(), commits.Load(), c.commits)
				}
				if got := n.query(t, `{q(func: uid(1)) {name}}`); got != `{"q":[{"name":"`+c.value+`"}]}` {
					t.Errorf("the value is %s, want %s", got, c.value)
				}
			})
		})
	}
}

// A transaction that began with an earlier request may have written to other groups. So its last request sends a separate
// commit request, with the write sets of all groups.
func TestNoAsyncCommitAfterEarlierRequest(t *testing.T) {
	var asks, commits atomic.Int64
	n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero {
		return countingZero{z, &asks, &commits, cluster.AsyncCommitter.CommitAsync}
	}}.start(t)
	n.alter(t, "name: string .")
	n.leaseUIDs(t, 10)
	resp, err := n.txns.Execute(context.Background(), access.System(0), setting(0, `<1> <name> "x" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := n.txns.Execute(context.Background(), access.System(0), setting(resp.Txn.StartTs, `<1> <name> "y" .`, true), txn.Options{}); err != nil {
		t.Fatal(err)
	}
	if asks.Load() != 0 || commits.Load() != 1 {
		t.Errorf("%d asynchronous and %d synchronous commit requests, want 0 and 1", asks.Load(), commits.Load())
	}
}

// If the client disconnects before the decision arrives, later requests must not block.
func TestClientDisconnectsDuringCommit(t *testing.T) {
	hold := make(chan func())
	var armed atomic.Bool
	var asks, commits atomic.Int64
	n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero {
		ask := func(zero cluster.AsyncCommitter, r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool {
			if !armed.CompareAndSwap(true, false) {
				return zero.CommitAsync(r, callback)
			}
			return zero.CommitAsync(r, func(reply *pb.CommitReply, err error) {
				go func() { hold <- func() { callback(reply, err) } }() // this goroutine ends when the test receives the function
			})
		}
		return countingZero{z, &asks, &commits, ask}
	}}.start(t)
	n.alter(t, "name: string .")
	n.leaseUIDs(t, 10)
	armed.Store(true)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { // this goroutine ends with its request
		_, err := n.txns.Execute(ctx, access.System(0), setting(0, `<1> <name> "x" .`, true), txn.Options{})
		ended <- err
	}()
	answer := <-hold
	cancel()
	err := <-ended
	if codeOfGRPC(err) == codes.Aborted || err == nil {
		t.Errorf("the error for a committed transaction is %v", err)
	}
	answer()
	n.set(t, `<1> <name> "y" .`)
	if got := n.query(t, `{q(func: uid(1)) {name}}`); got != `{"q":[{"name":"y"}]}` {
		t.Error(got)
	}
}
