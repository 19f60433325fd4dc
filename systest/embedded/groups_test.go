package embedded

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// watched is a database with three groups whose first Alpha has its calls counted and disturbed.
type watched struct {
	*Groups
	*testing.T

	mu      sync.Mutex
	calls   map[string]int                             // guarded by mu
	disturb func(request any, send func() error) error // replaces a call unless it is nil; guarded by mu
	replies []*pb.ForwardedReply                       // guarded by mu
	log     bytes.Buffer                               // guarded by mu
}

func (w *watched) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.log.Write(p)
}

func (w *watched) intercept(
	ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, invoker grpc.UnaryInvoker, opts ...grpc.CallOption,
) error {
	w.mu.Lock()
	if strings.HasPrefix(method, "/dragg.Peer") {
		w.calls[path.Base(method)]++
	}
	if r, ok := reply.(*pb.ForwardedReply); ok {
		w.replies = append(w.replies, r)
	}
	disturb := w.disturb
	w.mu.Unlock()
	send := func() error { return invoker(ctx, method, request, reply, conn, opts...) }
	if disturb != nil {
		return disturb(request, send)
	}
	return send()
}

func (w *watched) setDisturb(f func(request any, send func() error) error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.disturb = f
}

// withGroups runs a test in which group 2 has the predicates key, name and knows, and group 3 has age.
func withGroups(t *testing.T, cfg alpha.Config, test func(w *watched)) {
	simtime.Test(t, func(t *testing.T) {
		w := &watched{T: t, calls: map[string]int{}}
		cfg.Logger = slog.New(slog.NewTextHandler(w, nil))
		w.Groups = GroupsForTest(t, cfg, 3, w.intercept)
		const schema = "key: string @index(exact) @unique .\nname: string .\nknows: [uid] @count .\nage: int ."
		if err := w.Executor().Alter(w.Context(), access.System(0), &api.Operation{Schema: schema}); err != nil {
			t.Fatal(err)
		}
		w.Place(t, func(p string) uint32 { return map[string]uint32{"key": 2, "name": 2, "knows": 2, "age": 3}[p] })
		var quads strings.Builder
		for i := range 4 {
			fmt.Fprintf(&quads, "_:n%d <key> \"k%[1]d\" .\n_:n%[1]d <name> \"n%[1]d\" .\n_:n%[1]d <age> \"%[1]d\" .\n_:n%[1]d <knows> _:n%d .\n", i, (i+1)%4)
		}
		if _, err := w.Executor().Execute(w.Context(), access.System(0), upsert("", quads.String()), txn.Options{}); err != nil {
			t.Fatal(err)
		}
		test(w)
	})
}

func upsert(query, set string) *api.Request {
	return &api.Request{Query: query, Mutations: []*api.Mutation{{SetNquads: []byte(set)}}, CommitNow: true}
}

func (w *watched) do(r *api.Request, opts txn.Options) (*api.Response, error) {
	return w.Executor().Execute(w.Context(), access.Client(""), proto.CloneOf(r), opts)
}

func (w *watched) must(r *api.Request) *api.Response {
	w.Helper()
	resp, err := w.do(r, txn.Options{})
	if err != nil {
		w.Fatal(err)
	}
	return resp
}

// expect checks the response of a request, and the calls that it needs.
func (w *watched) expect(r *api.Request, json string, calls map[string]int) *api.Response {
	w.Helper()
	w.mu.Lock()
	clear(w.calls)
	w.mu.Unlock()
	resp := w.must(r)
	w.mu.Lock()
	defer w.mu.Unlock()
	if string(resp.Json) != json || !maps.Equal(w.calls, calls) {
		w.Errorf("%s\ngot  %s with the calls %v\nwant %s with %v", r.Query, resp.Json, w.calls, json, calls)
	}
	return resp
}

const (
	findK0  = `{ n as var(func: eq(key, "k0")) }`
	nameK0  = `{ q(func: eq(key, "k0")) { name } }`
	twoHops = `{ q(func: eq(key, "k0")) { age knows { name age count(knows) knows { name age } } } }`
	hopped  = `{"q":[{"age":0,"knows":[{"name":"n1","age":1,"count(knows)":1,"knows":[{"name":"n2","age":2}]}]}]}`
)

// A request calls each group as seldom as its tablets permit.
func TestFewCalls(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		once := map[string]int{"Execute": 1}
		w.expect(&api.Request{Query: `{ q(func: has(key), orderdesc: name, first: 1) @filter(gt(count(knows), 0)) { knows { name } } }`},
			`{"q":[{"knows":[{"name":"n0"}]}]}`, once)
		if r := w.expect(upsert(findK0, `uid(n) <name> "new" .`+"\n"+`_:m <name> "m" .`), "{}", once); r.Txn.CommitTs == 0 || r.Uids["m"] == "" {
			t.Errorf("response of an upsert: %v", r)
		}
		w.expect(&api.Request{Query: twoHops, ReadOnly: true}, hopped, map[string]int{"Run": 2})
		w.expect(&api.Request{Query: `{ q(func: uid(1)) { uid } }`}, `{"q":[{"uid":"0x1"}]}`, map[string]int{})
	})
}

// A transaction of several forwarded requests reads its own writes, commits, and conflicts with others.
func TestForwardedTransaction(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		var open [2]*api.TxnContext
		for i := range open {
			r := upsert(findK0, fmt.Sprintf(`uid(n) <name> "t%d" .`, i))
			r.CommitNow = false
			tx := w.expect(r, "{}", map[string]int{"Execute": 1}).Txn
			w.expect(&api.Request{Query: nameK0, StartTs: tx.StartTs, Hash: tx.Hash}, fmt.Sprintf(`{"q":[{"name":"t%d"}]}`, i), map[string]int{"Execute": 1})
			open[i] = &api.TxnContext{StartTs: tx.StartTs, Hash: tx.Hash} // the token alone names the groups
		}
		for i, want := range []error{nil, txn.ErrAborted} {
			if _, err := w.Executor().CommitOrAbort(w.Context(), access.Client(""), open[i]); !errors.Is(err, want) {
				t.Errorf("commit %d: %v, want %v", i, err, want)
			}
		}
		w.expect(&api.Request{Query: nameK0}, `{"q":[{"name":"t0"}]}`, map[string]int{"Execute": 1})
	})
}

// A forwarded request has the errors and limits of the client's Alpha, and appears in its log of slow queries.
func TestForwardedErrors(t *testing.T) {
	withGroups(t, alpha.Config{Limits: txn.Limits{SlowQuery: time.Nanosecond}}, func(w *watched) {
		_, err := w.do(&api.Request{Query: `{ q(func: has(key)) { knows { name } } }`}, txn.Options{Limits: txn.QueryLimits{Edges: 2}})
		if fault.ClassOf(err) != fault.Invalid && fault.ClassOf(err) != fault.Exhausted || !strings.Contains(err.Error(), "limit of 2 edges") {
			t.Errorf("a query above its limit: %v", err)
		}
		if _, err := w.do(upsert(findK0, `uid(n) <key> "k1" .`), txn.Options{}); !strings.Contains(fmt.Sprint(err), "duplicate") {
			t.Errorf("a second k1: %v", err)
		}
		w.setDisturb(func(_ any, send func() error) error { time.Sleep(time.Second); return send() })
		_, err = w.do(&api.Request{Query: nameK0}, txn.Options{Limits: txn.QueryLimits{Timeout: time.Millisecond}})
		if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "limit of 1ms") {
			t.Errorf("a query after its timeout: %v", err)
		}
		w.must(&api.Request{Query: nameK0})
		w.mu.Lock()
		defer w.mu.Unlock()
		if n := strings.Count(w.log.String(), `msg="slow query"`); n != 2 {
			t.Errorf("%d slow queries in the log, want 2:\n%s", n, &w.log)
		}
	})
}

// If the reply to a forwarded mutation is lost, the mutation is not repeated, and its transaction is aborted.
func TestLostForwardedReply(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		var sent []*pb.ForwardedRequest
		w.setDisturb(func(request any, send func() error) error {
			if r, ok := request.(*pb.ForwardedRequest); ok {
				sent = append(sent, r)
			}
			_ = send()
			return status.Error(codes.Unavailable, "connection lost")
		})
		_, err := w.do(upsert(findK0, `uid(n) <name> "lost" .`), txn.Options{})
		w.setDisturb(nil)
		if err == nil || len(sent) != 1 {
			t.Fatalf("%d requests were sent: %v", len(sent), err)
		}
		if commitTs, known, err := w.Zero().Outcome(w.Context(), graph.Timestamp(sent[0].StartTs)); commitTs != 0 || !known {
			t.Errorf("the outcome is %d, known: %v, %v", commitTs, known, err)
		}
		w.expect(&api.Request{Query: nameK0}, `{"q":[{"name":"n0"}]}`, map[string]int{"Execute": 1})
	})
}

// Groups of version 0.1 know neither forwarded requests, nor reading ahead, nor packed values.
func TestOlderGroups(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		w.setDisturb(func(request any, send func() error) error {
			switch r := request.(type) {
			case *pb.ForwardedRequest:
				return status.Error(codes.Unimplemented, "unknown method")
			case *pb.TaskRequest:
				r.Ahead, r.Parents, r.Packed = nil, nil, false
			}
			return send()
		})
		w.expect(upsert(findK0, `uid(n) <name> "new" .`), "{}", map[string]int{"Execute": 1, "Run": 1, "Prewrite": 1})
		w.expect(&api.Request{Query: nameK0}, `{"q":[{"name":"new"}]}`, map[string]int{"Run": 2})
		w.expect(&api.Request{Query: twoHops}, hopped, map[string]int{"Run": 5})
	})
}
