//go:build systest

package systest

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

// A client may miss the response to a write to two groups. If it commits the transaction with the context from an earlier response,
// the whole write must be committed. While one group is unavailable, transactions that do not use it continue.
func TestTransactionsAndOtherGroups(t *testing.T) {
	c, clients := startCluster(t, 1, 2, 1)
	ctx := guarded(t)
	here, there := servedBy(ctx, t, c, clients, c.Alphas[0]), servedBy(ctx, t, c, clients, c.Alphas[1])
	one := clients[0]
	first, err := one.API.Query(ctx, &api.Request{Mutations: []*api.Mutation{{SetNquads: []byte("<0x2> <" + here + "> \"1\" .")}}})
	if err != nil {
		t.Fatal(err)
	}
	both := fmt.Sprintf("<0x2> <%s> \"2\" .\n<0x2> <%s> \"2\" .", here, there)
	_, err = one.API.Query(ctx, &api.Request{ // the test ignores the response, as if it were lost
		StartTs: first.Txn.StartTs, Hash: first.Txn.Hash, Mutations: []*api.Mutation{{SetNquads: []byte(both)}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := one.API.CommitOrAbort(ctx, first.Txn); err != nil {
		t.Error(err)
	}
	r, err := one.API.Query(ctx, &api.Request{Query: fmt.Sprintf(`{ q(func: uid(0x2)) { %s %s } }`, here, there), ReadOnly: true})
	if want := fmt.Sprintf(`{"q":[{%q:"2",%q:"2"}]}`, here, there); err != nil || string(r.Json) != want {
		t.Errorf("committed %s %v, want %s", r.GetJson(), err, want)
	}

	for change, want := range map[string]string{
		there + ": string @index(exact) .": `"builds":["exact"],"values":1}`,
		there + ": geo .":                  `"node":"0x2"`,
	} {
		if got := preview(t, c.Alphas[0].HTTP(), change); !strings.Contains(got, want) {
			t.Errorf("preview of %s: %s", change, got)
		}
	}

	if err := c.Alphas[1].Kill(); err != nil {
		t.Fatal(err)
	}
	x := one.NewTxn()
	if _, err := x.Query(ctx, `{ q(func: uid(0x2)) { `+here+` } }`); err != nil {
		t.Fatal(err)
	}
	if _, err := x.Mutate(ctx, &api.Mutation{SetNquads: []byte("<0x2> <" + here + "> \"3\" ."), CommitNow: true}); err != nil {
		t.Errorf("a transaction in the available group: %v", err)
	}
	y := one.NewTxn()
	if _, err := y.Mutate(ctx, &api.Mutation{SetNquads: []byte("<0x2> <" + here + "> \"4\" .")}); err != nil {
		t.Fatal(err)
	}
	if err := y.Discard(ctx); err != nil {
		t.Errorf("discard a transaction: %v", err)
	}
}

// preview returns the effect of a schema change that is not made.
func preview(t *testing.T, url, change string) string {
	t.Helper()
	resp, err := http.Post(url+"/alter?dryRun=true", "text/plain", strings.NewReader(change))
	if err != nil {
		t.Fatal(err)
	}
	got, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		t.Fatal(err)
	}
	return string(got)
}
