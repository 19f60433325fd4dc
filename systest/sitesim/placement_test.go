package sitesim

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/schema"
)

// groupsOf returns the group of each part of the predicates, or 0 for a part that is moving.
func (s *site) groupsOf(predicates ...string) (out []uint32) {
	for _, t := range s.state().Tablets {
		switch {
		case t.Namespace != 0 || !slices.Contains(predicates, schema.PredicateOf(t.Predicate)):
		case t.Move != nil:
			out = append(out, 0)
		default:
			out = append(out, t.Group)
		}
	}
	return out
}

// step executes a step of a move as soon as Zero accepts it, and waits until the predicate is in the given groups.
func (s *site) step(step *pb.MoveStep, groups ...uint32) {
	s.Helper()
	retry(s.T, step.String(), func() (*pb.MoveReply, error) { return s.zero.Move(s.Context(), step) })
	await.Until(s.T, "the end of "+step.String(), func() bool { return slices.Equal(s.groupsOf(schema.PredicateOf(step.Predicate)), groups) })
}

// With the default policy, the predicates of a schema change begin in one group. After an operator has separated them, queries and
// mutations gather their own predicates within a minute, in the group of a pinned one. Nothing moves afterwards.
func TestPredicatesAreGathered(t *testing.T) {
	withSites(t, 1, nil, func(w *simulation) {
		s := w.sites[0]
		policy := s.state().Policy
		policy.Off = false
		if err := s.zero.SetPolicy(w.Context(), policy); err != nil {
			w.Fatal(err)
		}
		w.define(s, "key: string @index(exact) .\ncity: string .\nsent: int .\ntext: string .\nunused: int .")
		w.commit(s, `<0x1> <key> "k" .`)
		home := s.groupsOf("key")[0]
		if got := s.groupsOf("city", "sent", "text", "unused"); !slices.Equal(got, []uint32{home, home, home, home}) {
			w.Fatalf("key begins in group %d, and the others in %v", home, got)
		}
		other := 3 - home
		s.step(&pb.MoveStep{Predicate: "city", Kind: pb.MoveKind_MOVE_BEGIN, To: other}, other)
		s.step(&pb.MoveStep{Predicate: "text", Kind: pb.MoveKind_MOVE_PIN, To: other}, other)
		for i := range 1500 {
			if _, err := s.query(w.Context(), &api.Request{Query: `{ q(func: eq(key, "k")) { city } }`, ReadOnly: true}); err != nil {
				w.Fatal(err)
			}
			w.commit(s, fmt.Sprintf("<0x1> <sent> \"%d\" .\n<0x1> <text> \"t\" .", i))
			time.Sleep(10 * time.Millisecond)
		}
		await.Until(w.T, "the moves", func() bool {
			read := s.groupsOf("key", "city")
			return read[0] == read[1] && read[0] != 0 && s.groupsOf("sent")[0] == other
		})
		time.Sleep(time.Minute)
		if st := s.state(); st.MovesStarted != 4 {
			w.Errorf("want 4 moves: %v", st.EndedMoves)
		}
	})
}

// A transaction that has written to a part before a join fails, and so does one that writes after the join with an older snapshot. Such a
// snapshot still reads all parts, also after the predicate is split again at the same uid.
func TestTransactionsAcrossAJoin(t *testing.T) {
	withSites(t, 1, nil, func(w *simulation) {
		s := w.sites[0]
		w.define(s, "knows: [uid] @reverse @count .")
		w.commit(s, "<0x1> <knows> <0x2> .\n<0x9> <knows> <0x2> .")
		from := s.groupsOf("knows")[0]
		s.step(&pb.MoveStep{Predicate: "knows", Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - from, SplitAt: 5}, 3-from, 3-from)
		s.step(&pb.MoveStep{Predicate: "knows", Kind: pb.MoveKind_MOVE_BEGIN, To: from}, from, 3-from)
		send := func(txn *api.TxnContext, r *api.Request) (*api.Response, error) {
			r.StartTs, r.Hash = txn.GetStartTs(), txn.GetHash()
			return s.query(w.Context(), r)
		}
		read := func(txn *api.TxnContext, edges int) *api.TxnContext {
			w.Helper()
			const query = `{ q(func: eq(count(~knows), %d)) { ~knows { to: uid } } r(func: uid(0x9)) { knows { to: uid } } }`
			for range groups { // at each Alpha
				resp, err := send(txn, &api.Request{Query: fmt.Sprintf(query, edges)})
				if err != nil || strings.Count(string(resp.Json), `"to"`) != edges+1 {
					w.Fatalf("want %d incoming edges: %s, %v", edges, resp.GetJson(), err)
				}
				txn = resp.Txn
			}
			return txn
		}
		write := func(subject int, commit bool) *api.Request {
			return &api.Request{Mutations: []*api.Mutation{{SetNquads: fmt.Appendf(nil, "<%d> <knows> <0x2> .", subject)}}, CommitNow: commit}
		}
		reader, late := read(nil, 2), read(nil, 2)
		open, err := send(nil, write(8, false))
		if err != nil {
			w.Fatal(err)
		}
		s.step(&pb.MoveStep{Predicate: "knows", Kind: pb.MoveKind_MOVE_WANT_JOIN}, from)
		for i, txn := range []*api.TxnContext{open.Txn, late} {
			if _, err := send(txn, write(3+i, true)); err == nil {
				w.Errorf("transaction %d has committed across the join", i)
			}
		}
		w.commit(s, "<0x7> <knows> <0x2> .")
		read(reader, 2)
		joined := retry(w.T, "the counts", func() (*api.TxnContext, error) {
			resp, err := send(nil, &api.Request{Query: `{ q(func: eq(count(~knows), 3)) { uid } }`})
			return resp.GetTxn(), err
		})
		s.step(&pb.MoveStep{Predicate: "knows", Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - from, SplitAt: 5}, 3-from, 3-from)
		w.commit(s, "<0x6> <knows> <0x2> .")
		read(reader, 2)
		read(joined, 3)
		read(nil, 4)
	})
}
