package cypher_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/peers"
	"dragg/internal/fault"
	"dragg/systest/embedded"
)

// A failure of the server or of the login ends IN TRANSACTIONS despite ON ERROR, with an error that no client repeats.
func TestTransactionsEndAfterFailures(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	for _, failure := range []error{
		peers.ErrNotReady, context.Canceled, fault.New(fault.Exhausted, "the disk is full"), fault.New(fault.Unauthenticated, "Token is expired"),
	} {
		for _, onError := range []string{"FAIL", "CONTINUE", "BREAK"} {
			calls := 0
			fail := &procedure.Procedure{Name: "test.fail", Call: func(*procedure.Context, []value.Value, procedure.Emit) error {
				if calls++; calls > 2 {
					return failure
				}
				return nil
			}}
			s := cypher.New(cypher.Config{Runner: d.Executor().Runner(), Procedures: []*procedure.Procedure{fail}})
			text := "UNWIND range(1, 5) AS i CALL () { CALL test.fail() CREATE (:A) } IN TRANSACTIONS OF 1 ROW ON ERROR " + onError
			_, err := s.Run(t.Context(), access.System(0), &cypher.Request{Text: text, CommitsWrites: true}, &textRows{})
			switch message := fmt.Sprint(err); {
			case !strings.Contains(message, "(transactions committed: 2)"):
				t.Errorf("%v with %s: got %v, want an error that counts the commits", failure, onError, err)
			case status.Of(err).Code != status.ExecutionFailed || fault.ClassOf(err) != fault.Internal:
				t.Errorf("%v with %s: got the code %s and the class %s", failure, onError, status.Of(err).Code, fault.ClassOf(err))
			case strings.Contains(message, "Please retry") || strings.Contains(message, "Token is expired"):
				t.Errorf("clients repeat a request after %q", message)
			}
		}
	}
}

func TestSkippedRowsGiveWarning(t *testing.T) {
	t.Parallel()
	s := serviceOf(embedded.ForTest(t))
	text := "UNWIND [1, 0, 2] AS i CALL (i) { CREATE (:A {x: 2 / i}) } IN TRANSACTIONS OF 1 ROW ON ERROR CONTINUE"
	failure, summary := answerOf(t, s, access.System(0), &cypher.Request{Text: text, CommitsWrites: true})
	if failure != "" || summary.Counters.NodesCreated != 2 {
		t.Errorf("got %d nodes and the error %q, want 2 nodes", summary.Counters.NodesCreated, failure)
	}
	if got := fmt.Sprint(summary.Notifications); !strings.Contains(got, "has skipped rows") || !strings.Contains(got, "/ by zero") {
		t.Errorf("got the notifications %s, want one with the cause", got)
	}
}

// Wherever a timeout interrupts IN TRANSACTIONS, its error has the right number of commits, or says that an outcome is unknown.
func TestTimeoutHidesNoCommit(t *testing.T) {
	t.Parallel()
	s := serviceOf(embedded.ForTest(t))
	expectWrites(t, s, access.System(0), "CREATE (:A {round: -1}) =>")
	for round := range 100 {
		req := &cypher.Request{CommitsWrites: true}
		req.Text = fmt.Sprintf("UNWIND range(1, 3) AS i CALL () { CREATE (:A {round: %d}) } IN TRANSACTIONS OF 1 ROW", round)
		req.Options.Limits.Timeout = time.Duration(1+round) * 10 * time.Microsecond
		failure, _ := answerOf(t, s, access.System(0), req)
		count, _ := answerOf(t, s, access.System(0), readOnly(fmt.Sprintf("MATCH (n:A {round: %d}) RETURN count(n)", round)))
		if failure == "" || strings.HasPrefix(failure, "TransactionCommitFailed") || count == "0" {
			continue
		}
		if !strings.Contains(failure, "(transactions committed: "+count+")") {
			t.Errorf("%s transactions have committed, but the error is %s", count, failure)
		}
	}
}

// S * * of DQL leaves the edges to its node. A later transaction of IN TRANSACTIONS must still know that the node is deleted.
func TestTransactionsKnowDeletionsOfDQL(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, "R: [uid] @reverse .\ntitle: any .", `<0x1> <dgraph.type> "Doc" .`+"\n<0x2> <R> <0x1> .")
	remove := &procedure.Procedure{Name: "test.delete", Call: func(*procedure.Context, []value.Value, procedure.Emit) error {
		mutate(t, d, true, &api.Mutation{DelNquads: []byte("<0x1> * * .")})
		return nil
	}}
	expectWrites(t, cypher.New(cypher.Config{Runner: d.Executor().Runner(), Procedures: []*procedure.Procedure{remove}}), access.System(0), `
		MATCH (n:Doc) CALL test.delete() CALL (n) { SET n.title = 'secret' } IN TRANSACTIONS => EntityNotFound
		MATCH (n)-[:R]->() CALL (n) { SET n.title = 'never had a type' } IN TRANSACTIONS RETURN n.title => 'never had a type'`)
}
