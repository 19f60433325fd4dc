package sitesim

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/storage/memkv"
)

// withAccounts runs a test on a site whose predicate checking is in group 1, and savings in group 2. Node 0x1 has 100 in each.
func withAccounts(t *testing.T, test func(w *simulation, s *site)) {
	withSites(t, 1, nil, func(w *simulation) {
		s := w.sites[0]
		w.define(s, "checking: int .\nsavings: int .")
		for name, group := range map[string]uint32{"checking": 1, "savings": 2} {
			if s.groupsOf(name)[0] != group {
				s.step(&pb.MoveStep{Predicate: name, Kind: pb.MoveKind_MOVE_BEGIN, To: group}, group)
			}
		}
		w.commit(s, "<0x1> <checking> \"100\" .\n<0x1> <savings> \"100\" .")
		test(w, s)
	})
}

// send sends a request of a transaction to the Alpha of a group.
func (s *site) send(group int, t *api.TxnContext, quads string, commitNow bool) (*api.Response, error) {
	r := &api.Request{StartTs: t.StartTs, Hash: t.Hash, CommitNow: commitNow, Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}}
	return s.alphas[group-1].Executor().Execute(s.Context(), access.System(0), r, txn.Options{})
}

func (s *site) commitAt(group int, t *api.TxnContext) (*api.TxnContext, error) {
	return s.alphas[group-1].Executor().CommitOrAbort(s.Context(), access.System(0), t)
}

// killAlpha stops an Alpha so that startAlpha can start it again.
func (s *site) killAlpha(index int) {
	s.engines[index] = s.engines[index].Crash(memkv.LoseNothing, 0)
	s.stops[1+index]()
}

// beginTxn returns the context of a new transaction that has written nothing.
func (s *site) beginTxn() *api.TxnContext {
	return retry(s.T, "a query", func() (*api.Response, error) {
		return s.query(s.Context(), &api.Request{Query: "{ q(func: uid(1)) { uid } }"})
	}).Txn
}

func (s *site) wantResult(query, want string) {
	s.Helper()
	got := retry(s.T, "a query", func() (*api.Response, error) { return s.query(s.Context(), &api.Request{Query: query, ReadOnly: true}) })
	if string(got.Json) != want {
		s.Errorf("%s returns %s, want %s", query, got.Json, want)
	}
}

func (s *site) wantBalances(checking, savings int) {
	s.Helper()
	s.wantResult("{ q(func: uid(1)) { checking savings } }", fmt.Sprintf(`{"q":[{"checking":%d,"savings":%d}]}`, checking, savings))
}

// A transfer commits both of its writes, whatever the client returns with the commit, and also after a restart of all nodes.
func TestCommitIncludesAllGroups(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		amount := 0
		for _, restarts := range []bool{false, true} {
			for _, end := range []string{"first token", "no token", "last preds", "commit now"} {
				amount++
				first := s.beginTxn()
				if _, err := s.send(1, first, fmt.Sprintf(`<0x1> <checking> "%d" .`, 100-amount), false); err != nil {
					w.Fatal(err)
				}
				if restarts {
					s.restart()
				}
				last, err := s.send(2, first, fmt.Sprintf(`<0x1> <savings> "%d" .`, 100+amount), end == "commit now")
				if err != nil {
					w.Fatalf("%s: %v", end, err)
				}
				carried := &api.TxnContext{StartTs: first.StartTs}
				switch end {
				case "first token":
					carried.Hash = first.Hash
				case "last preds":
					carried.Preds = last.Txn.Preds
				}
				committed, err := s.commitAt(2, carried)
				if err != nil {
					w.Fatalf("%s: %v", end, err)
				}
				if again, err := s.commitAt(1, carried); err != nil || again.CommitTs != committed.CommitTs {
					w.Errorf("%s: the repeated commit returns %v, %v, want the timestamp %d", end, again, err, committed.CommitTs)
				}
				s.wantBalances(100-amount, 100+amount)
			}
		}
	})
}

// The conflict keys of a group count even if the commit does not name the group.
func TestCommitChecksKeysOfAllGroups(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		first := s.beginTxn()
		if _, err := s.send(1, first, `<0x1> <checking> "90" .`, false); err != nil {
			w.Fatal(err)
		}
		w.commit(s, `<0x1> <checking> "50" .`)
		if _, err := s.send(2, first, `<0x1> <savings> "110" .`, true); fault.ClassOf(err) != fault.Aborted {
			w.Errorf("got %v, want an abort", err)
		}
		s.wantBalances(50, 100)
	})
}

// A commit needs only the groups that the transaction has written to.
func TestCommitWhileAnotherGroupIsDown(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		first := s.beginTxn()
		s.killAlpha(1)
		if _, err := s.send(1, first, `<0x1> <checking> "90" .`, false); err != nil {
			w.Fatal(err)
		}
		if _, err := s.commitAt(1, &api.TxnContext{StartTs: first.StartTs}); err != nil {
			w.Error(err)
		}
		s.startAlpha(1)
		s.wantBalances(90, 100)
	})
}

// A request that has reached only one of its groups never commits, even if Zero has forgotten that it was running.
func TestHalfOfARequestNeverCommits(t *testing.T) {
	for _, restartsZero := range []bool{false, true} {
		withAccounts(t, func(w *simulation, s *site) {
			first := s.beginTxn()
			s.killAlpha(1)
			s.losesAborts.Store(true)
			if _, err := s.send(1, first, "<0x1> <checking> \"90\" .\n<0x1> <savings> \"110\" .", false); err == nil {
				w.Fatal("the mutation has succeeded without group 2")
			}
			s.startAlpha(1)
			if restartsZero {
				s.restart()
			}
			s.losesAborts.Store(false)
			s.awaitReady()
			if _, err := s.commitAt(1, first); fault.ClassOf(err) != fault.Aborted {
				w.Errorf("after a restart of Zero (%t): got %v, want an abort", restartsZero, err)
			}
			s.wantBalances(100, 100)
		})
	}
}

// Parallel requests of one transaction through different Alphas behave as if they had been sent one after the other.
func TestParallelRequestsTakeTurns(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		first, errs := s.beginTxn(), make([]error, 8)
		var requests sync.WaitGroup
		for i := range errs {
			requests.Go(func() { _, errs[i] = s.send(1+i%groups, first, `_:n <email> "ann@example.org" .`, false) })
			requests.Go(func() {
				r := &api.Request{
					StartTs: first.StartTs, Query: "{ var(func: uid(1)) { c as checking\nless as math(c - 1) } }",
					Mutations: []*api.Mutation{{SetNquads: []byte("<0x1> <checking> val(less) .")}},
				}
				if _, err := s.query(w.Context(), r); err != nil {
					w.Error(err)
				}
			})
		}
		requests.Wait()
		refused := 0
		for _, err := range errs {
			if err != nil && strings.Contains(err.Error(), "duplicate") {
				refused++
			}
		}
		if refused != len(errs)-1 {
			w.Errorf("%d of %d equal values were refused as duplicates: %v", refused, len(errs), errs)
		}
		if _, err := s.commitAt(1, first); err != nil {
			w.Fatal(err)
		}
		s.wantResult("{ q(func: has(email)) { count(uid) } }", `{"q":[{"count":1}]}`)
		s.wantBalances(100-len(errs), 100)
	})
}

// A request keeps its turn for as long as it runs, and a commit waits for it.
func TestCommitWaitsForASlowRequest(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		first := s.beginTxn()
		s.killAlpha(1)
		var requests sync.WaitGroup
		requests.Go(func() {
			if _, err := s.send(1, first, `<0x1> <savings> "110" .`, false); err != nil {
				w.Error(err)
			}
		})
		time.Sleep(100 * time.Millisecond)
		requests.Go(func() {
			if _, err := s.commitAt(1, first); err != nil {
				w.Error(err)
			}
		})
		time.Sleep(6500 * time.Millisecond) // longer than a turn lasts without renewal
		s.startAlpha(1)
		await.Until(w.T, "a ready Alpha", s.alphas[1].Ready)
		requests.Wait()
		s.wantBalances(100, 110)
	})
}

// A client that repeats the request that has committed is never told to run its transaction again, also after a restart of Zero.
func TestRepeatedCommitNowIsNoAbort(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		first := s.beginTxn()
		for i, want := range []string{"<nil>", "committed at", "committed at"} {
			if i == 2 {
				s.restart()
			}
			_, err := s.send(1+i%groups, first, `<0x1> <checking> "90" .`, true)
			if !strings.Contains(fmt.Sprint(err), want) || err != nil && fault.ClassOf(err) != fault.Unknown {
				w.Errorf("copy %d: got %v, want %q and no abort", i+1, err, want)
			}
		}
		s.wantBalances(90, 100)
	})
}

// CommitNow commits the earlier mutations, even if its own request has none.
func TestCommitNowWithOnlyAQuery(t *testing.T) {
	withAccounts(t, func(w *simulation, s *site) {
		for group := range groups {
			first := s.beginTxn()
			if _, err := s.send(1, first, fmt.Sprintf(`<0x1> <checking> "%d" .`, group), false); err != nil {
				w.Fatal(err)
			}
			last := &api.Request{StartTs: first.StartTs, CommitNow: true, Query: "{ q(func: uid(1)) { checking } }"}
			resp, err := s.alphas[group].Executor().Execute(w.Context(), access.System(0), last, txn.Options{})
			if err != nil || resp.Txn.CommitTs == 0 {
				w.Errorf("at group %d: got %v, %v, want a commit", group+1, resp, err)
			}
			s.wantBalances(group, 100)
		}
	})
}
