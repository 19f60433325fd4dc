package sitesim

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/txn"
	"dragg/internal/await"
	"dragg/protos/pb"
)

// Reads stay protected while their predicate moves, is split and is joined, while nodes are replaced, and against the writes of another
// site. For each operation, two transactions read before it, and the data of one is changed after it. Their requests go to changing Alphas
// without a token.
func TestSerializableThroughOperations(t *testing.T) {
	withSites(t, 2, nil, func(w *simulation) {
		s := w.sites[0]
		w.define(s, "key: int @index(int) .\nfriend: [uid] @reverse .\nown: int .")
		w.commit(s, "<0x1> <key> \"-1\" .\n<0x9> <key> \"-1\" .\n<0x1> <friend> <0x9> .\n<0x9> <friend> <0x1> .\n<0x1> <own> \"0\" .")
		move := func(predicate string, splitAt uint64) {
			from := s.groupsOf(predicate)[0]
			step := &pb.MoveStep{Predicate: predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: 3 - from, SplitAt: splitAt}
			if splitAt == 0 {
				s.step(step, 3-from)
				return
			}
			s.step(step, 3-from, 3-from)
			s.step(&pb.MoveStep{Predicate: predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: from}, from, 3-from)
		}
		for round, c := range []struct {
			name       string
			operate    func()
			writer     *site
			abortsBoth bool
		}{
			{"move", func() { move("key", 0); move("friend", 0) }, s, false},
			{"split", func() { move("key", 5); move("friend", 5) }, s, false},
			{"other site", func() {}, w.sites[1], false},
			{"replaced node", func() { s.replace(0) }, s, false},
			{"join", func() {
				retry(w.T, "the join", func() (*pb.MoveReply, error) {
					return s.zero.Move(w.Context(), &pb.MoveStep{Predicate: "key", Kind: pb.MoveKind_MOVE_WANT_JOIN})
				})
				await.Until(w.T, "the join", func() bool { g := s.groupsOf("key"); return len(g) == 1 && g[0] != 0 })
			}, s, false},
			{"restart", s.restart, s, true},
		} {
			isChanged := map[string]bool{
				fmt.Sprintf("eq(key, %d)) { uid }", round): true, "uid(0x9)) { key }": true, fmt.Sprintf("uid(%d)) { ~friend { uid } }", 2+round): true,
				"eq(key, 100)) { uid }": false, "uid(0x1)) { key }": false, "uid(0x1)) { ~friend { uid } }": false,
			}
			starts := map[string]uint64{}
			for q := range isChanged {
				ctx := metadata.AppendToOutgoingContext(w.Context(), txn.IsolationWord, "serializable")
				starts[q] = retry(w.T, "the begin", func() (*api.Response, error) {
					return api.NewDgraphClient(s.client()).Query(ctx, &api.Request{Query: "{ q(func: uid(1)) { uid } }"})
				}).Txn.StartTs
				if _, err := s.query(w.Context(), &api.Request{Query: "{ q(func: " + q + " }", StartTs: starts[q]}); err != nil {
					w.Fatal(err)
				}
			}
			c.operate()
			w.commit(c.writer, fmt.Sprintf("<0x9> <key> \"%d\" .\n<0x9> <friend> <%#x> .", round, 2+round))
			await.Until(w.T, "the write", func() bool {
				r, _ := s.query(w.Context(), &api.Request{Query: fmt.Sprintf("{ q(func: eq(key, %d)) { uid } }", round), ReadOnly: true})
				return strings.Contains(string(r.GetJson()), "0x9")
			})
			for q, start := range starts {
				write := []*api.Mutation{{SetNquads: []byte(`_:n <own> "1" .`)}}
				_, err := s.query(w.Context(), &api.Request{StartTs: start, Mutations: write, CommitNow: true})
				switch mustAbort := isChanged[q] || c.abortsBoth; {
				case mustAbort && !strings.Contains(fmt.Sprint(err), txn.ErrAborted.Error()):
					w.Errorf("%s, after the read %s: got %v, want an abort", c.name, q, err)
				case !mustAbort && err != nil:
					w.Errorf("%s, after the read %s: got %v, want a commit", c.name, q, err)
				}
			}
		}
	})
}
