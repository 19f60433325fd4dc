package embedded

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// A request of up to 1 MiB is forwarded, and so is a response of up to 16 MiB. Larger ones have the same outcome on the client's Alpha,
// and their mutations are executed once.
func TestForwardedSizes(t *testing.T) {
	withGroups(t, alpha.Config{MemoryBytes: 4 << 30}, func(w *watched) {
		c := client{watched: w, alpha: w.Executor(), sender: access.Client(""), outcomes: new([]string)}
		var name string
		for extra, via := range []route{forwarded, kept} {
			set := func() *api.Request { return upsert(findK0, `uid(n) <name> "`+name+`" .`) }
			name = strings.Repeat("x", 1<<19)
			name += strings.Repeat("x", 1<<20+extra-proto.Size(set()))
			c.send(via, set(), "committed=true")
			c.send(forwarded, read(nameK0), `"`+name+`"`)
		}

		// The response has 16 copies of the name. The length of the block's name adds the remaining bytes.
		var fields, values []string
		for i := range 16 {
			fields, values = append(fields, fmt.Sprintf("a%d: name", i)), append(values, fmt.Sprintf(`"a%d":"%s"`, i, name[:1<<20-100]))
		}
		c.send(forwarded, upsert(findK0, `uid(n) <name> "`+name[:1<<20-100]+`" .`), "committed=true")
		rest := `":[{` + strings.Join(values, ",") + `}]}`
		for extra, via := range []route{forwarded, declined} {
			block := strings.Repeat("q", 16<<20+extra-len(`{"`)-len(rest))
			query := fmt.Sprintf(`{ %s(func: eq(key, "k0")) { %s } }`, block, strings.Join(fields, " "))
			if r := c.send(via, upsert(query, `_:m <name> "once" .`), "committed=true"); string(r.GetJson()) != `{"`+block+rest {
				w.Errorf("wrong response of %d bytes, want %d", len(r.GetJson()), 16<<20+extra)
			}
			c.send(forwarded, read(`{ q(func: has(name)) @filter(not has(key)) { count(uid) } }`), fmt.Sprintf(`"count":%d}`, extra+1))
		}
	})
}

// The options and the formats of a request have the same effect if it is forwarded.
func TestForwardedOptions(t *testing.T) {
	likeLocal(t, defaults, func(c client) {
		first := c.with(txn.Options{ReturnPredicates: true}).send(forwarded, upsert(findK0, `uid(n) <name> "new" (w=1.0) .`), "preds=[2-")
		facets := read(`{ q(func: eq(key, "k0")) { name @facets } }`)
		c.send(forwarded, facets, `"name|w":1`)
		c.with(txn.Options{FloatFacets: true}).send(forwarded, facets, `"name|w":1.0`)
		c.with(txn.Options{Debug: true}).send(forwarded, read(nameK0), `"uid":"0x`)
		c.with(txn.Options{Profile: true}).send(forwarded, read(nameK0), txn.ProfileWord)
		c.with(txn.Options{Explain: true}).send(kept, read(nameK0), txn.ExplainWord)
		c.with(txn.Options{AsOf: graph.Timestamp(first.Txn.StartTs)}).send(forwarded, &api.Request{Query: nameK0}, `"n0"`)
		c.send(forwarded, after(first, read(nameK0)), `"n0"`)
		c.send(forwarded, &api.Request{Query: nameK0, RespFormat: api.Request_RDF}, `<name> "new"`)
		c.send(forwarded, &api.Request{Query: nameOf("k1"), ReadOnly: true, BestEffort: true}, `"n1"`)
		const byKey = `query q($k: string) { q(func: eq(key, $k)) { name } }`
		c.send(forwarded, &api.Request{Query: byKey, Vars: map[string]string{"$k": "k2"}}, `"n2"`)
		c.send(forwarded, read(`{ q(func: eq(key, "k0")) { name missing } }`), txn.UnknownPredicatesKey)
		c.send(forwarded, upsert(findK0, `uid(n) <created> "1" .`), "committed=true")

		skipped := upsert(findK0, `uid(n) <name> "skipped" .`)
		skipped.Mutations[0].Cond = "@if(eq(len(n), 0))"
		c.send(forwarded, skipped, "mutation_cost:0")
		skipped.Mutations = append(skipped.Mutations, &api.Mutation{SetJson: []byte(`{"uid":"uid(n)","knows":{"uid":"_:m","name":"m"}}`)})
		c.send(forwarded, skipped, `uids=["m"]`)
	})
}

// Over HTTP, a query can have a comment that is not UTF-8. No message between nodes can contain it.
func TestForwardedInvalidText(t *testing.T) {
	likeLocal(t, defaults, func(c client) {
		c.send(kept, read("# caf\xe9\n"+nameK0), `"n0"`)
		c.send(kept, upsert("# caf\xe9\n"+findK0, `uid(n) <name> "new" .`), "committed=true")
		c.send(kept, upsert(findK0, "uid(n) <name> \"\xff\" ."), "not valid UTF-8")
	})
}

// The limits of a request and of the server have the same effect and error if the request is forwarded.
func TestForwardedLimits(t *testing.T) {
	config := func() alpha.Config { return alpha.Config{Limits: txn.Limits{MutationEdges: 16, MutationBytes: 1000}} }
	likeLocal(t, config, func(c client) {
		limit := func(l txn.QueryLimits) client { return c.with(txn.Options{Limits: l}) }
		const names = `{ q(func: has(key)) { name } }`
		limit(txn.QueryLimits{ResponseBytes: 100}).send(forwarded, read(names), `"n0"`)
		limit(txn.QueryLimits{ResponseBytes: 10}).send(declined, upsert(names, `_:m <key> "m" .`), "limit of 10 bytes")
		limit(txn.QueryLimits{Edges: 2}).send(declined, read(`{ q(func: has(key)) { knows { name } } }`), "limit of 2 edges")
		limit(txn.QueryLimits{MemoryBytes: 1}).send(declined, read(`{ q(func: has(key)) { knows { name } } }`), "limit")
		limit(txn.QueryLimits{RecurseDepth: 2}).send(declined, read(`{ q(func: eq(key, "k0")) @recurse { knows } }`), "limit")

		const all = `{ n as var(func: has(key)) }`
		c.send(forwarded, upsert(all, `uid(n) <knows> uid(n) .`), "mutation_cost:16")
		c.send(declined, upsert(all, "uid(n) <knows> uid(n) .\n_:m <key> \"m\" ."), "more than 16 N-Quads")
		c.send(declined, upsert(all, `uid(n) <name> "`+strings.Repeat("x", 300)+`" .`), "more than 1000 bytes")
		c.send(forwarded, read(`{ q(func: has(key)) { count(uid) } }`), `"count":4`)
	})
}

// A transaction can mix forwarded requests with others. A request that fails before its prewrite does not end it.
func TestMixedTransaction(t *testing.T) {
	likeLocal(t, defaults, func(c client) {
		const both = `{ q(func: eq(key, "k0")) { name age } }`
		r := c.send(kept, uncommitted(upsert(findK0, `uid(n) <age> "7" .`)), "token=true")
		r = c.send(forwarded, after(r, uncommitted(upsert(findK0, `uid(n) <name> "a" .`))), "token=true")
		c.send(declined, after(r, uncommitted(upsert(findK0, `uid(n) <knows> "no uid" .`))), "invalid")
		c.send(kept, after(r, &api.Request{Query: both}), `{"name":"a","age":7}`)
		c.send(forwarded, after(r, read(nameK0)), `"n0"`)
		c.send(forwarded, after(r, upsert(find("k1"), `uid(n) <name> "b" .`)), "committed=true")
		c.send(kept, read(both), `{"name":"a","age":7}`)
		c.send(forwarded, read(nameOf("k1")), `"b"`)

		r = c.send(kept, uncommitted(upsert(findK0, `uid(n) <age> "8" .`)), "token=true")
		c.send(declined, after(r, uncommitted(upsert(findK0, `uid(n) <key> "k1" .`))), "duplicate")
		r = c.send(forwarded, after(r, uncommitted(upsert(findK0, `uid(n) <name> "c" .`))), "token=true")
		c.end(r, true, "<nil>")
		c.send(kept, after(r, upsert(findK0, `uid(n) <name> "d" .`)), "aborted")
		c.send(kept, read(both), `{"name":"a","age":7}`)

		r = c.send(forwarded, &api.Request{Query: nameK0}, "token=true")
		c.send(forwarded, upsert(findK0, `uid(n) <name> "first" .`), "committed=true")
		c.send(forwarded, after(r, upsert(findK0, `uid(n) <name> "second" .`)), "aborted")
		c.send(forwarded, read(nameK0), `"first"`)
	})
}

// The timeout of an upsert limits only its query. If the prewrite ends later, its outcome is that of the request.
func TestForwardedUpsertOutlastsTimeout(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		c := client{watched: w, alpha: w.Executor(), sender: access.Client(""), outcomes: new([]string)}
		c.opts.Limits.Timeout = time.Second
		w.setDisturb(func(_ any, send func() error) error { defer time.Sleep(2 * time.Second); return send() })
		c.send(forwarded, upsert(findK0, `uid(n) <name> "slow" .`), "committed=true")

		open := c.send(forwarded, uncommitted(upsert(findK0, `uid(n) <name> "a" .`)), "token=true")
		w.setDisturb(func(_ any, send func() error) error {
			c.end(open, true, "<nil>")
			time.Sleep(time.Millisecond) // the group applies the abort, and refuses the prewrite
			defer time.Sleep(2 * time.Second)
			return send()
		})
		c.send(forwarded, after(open, upsert(findK0, `uid(n) <name> "b" .`)), "aborted")
	})
}

// If a client or an operator cancels a forwarded upsert, it is aborted, also if the other group receives it afterwards.
func TestCancelForwarded(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		for _, byOperator := range []bool{false, true} {
			ctx, cancel := context.WithCancel(w.Context())
			var late *pb.ForwardedRequest
			w.setDisturb(func(request any, send func() error) error {
				late = request.(*pb.ForwardedRequest)
				if running := &w.Executor().Running; !byOperator {
					cancel()
				} else if err := running.Cancel(running.List()[0].ID); err != nil {
					w.Error(err)
				}
				return send()
			})
			_, err := w.Executor().Execute(ctx, access.Client(""), upsert(findK0, `uid(n) <name> "canceled" .`), txn.Options{})
			cancel()
			w.setDisturb(nil)
			if status.Code(fault.ToGRPC(err)) != codes.Canceled {
				w.Errorf("canceled by an operator: %v; the error is %s: %v", byOperator, fault.ClassOf(err), err)
			}
			w.Others[0].Executor().ExecuteForwarded(w.Context(), late)
			_, err = w.Executor().CommitOrAbort(w.Context(), access.Client(""), &api.TxnContext{StartTs: late.StartTs})
			if !errors.Is(err, txn.ErrAborted) {
				w.Errorf("commit after the cancellation: %v", err)
			}
			w.expect(read(nameK0), `{"q":[{"name":"n0"}]}`, map[string]int{"Execute": 1})
		}
	})
}

// If the tablet moves while an upsert is on its way, the upsert is repeated, and takes effect once.
func TestForwardedDuringMove(t *testing.T) {
	withGroups(t, alpha.Config{}, func(w *watched) {
		w.setDisturb(func(_ any, send func() error) error {
			w.setDisturb(nil)
			w.Place(w.T, func(p string) uint32 { return map[string]uint32{"name": 3}[p] })
			return send()
		})
		w.must(upsert(nameK0, `_:m <name> "m" .`))
		if len(w.replies) == 0 || !w.replies[0].Retryable {
			w.Errorf("replies of group 2: %v", w.replies)
		}
		w.expect(read(`{ q(func: has(name)) { count(uid) } }`), `{"q":[{"count":5}]}`, map[string]int{"Execute": 1})
	})
}
