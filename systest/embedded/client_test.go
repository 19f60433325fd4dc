package embedded

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/protobuf/proto"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/fault"
)

// route is the way of a request from the first Alpha.
type route string

const (
	kept      route = "not forwarded"
	forwarded route = "forwarded"
	declined  route = "declined"
)

// client sends requests to one Alpha, and records what it learns.
type client struct {
	*watched
	alpha    *txn.Executor
	sender   access.Identity
	opts     txn.Options
	outcomes *[]string
}

// likeLocal runs a script in two databases: with a client of group 2, which has the tablets, and with a client of group 1, which
// forwards. Both must have the same outcomes.
func likeLocal(t *testing.T, config func() alpha.Config, script func(c client)) {
	var local, remote []string
	withGroups(t, config(), func(w *watched) {
		script(client{watched: w, alpha: w.Others[0].Executor(), sender: access.Client(""), outcomes: &local})
	})
	withGroups(t, config(), func(w *watched) {
		script(client{watched: w, alpha: w.Executor(), sender: access.Client(""), outcomes: &remote})
	})
	for i := range min(len(local), len(remote)) {
		if local[i] != remote[i] {
			t.Errorf("request %d\nin group 2: %.600s\nin group 1: %.600s", i+1, local[i], remote[i])
		}
	}
}

func defaults() alpha.Config { return alpha.Config{} }

func (c client) as(sender access.Identity) client { c.sender = sender; return c }
func (c client) with(opts txn.Options) client     { c.opts = opts; return c }

// send sends a request whose outcome must contain want. If the client uses the first Alpha, the request must take the route via.
func (c client) send(via route, r *api.Request, want string) *api.Response {
	c.Helper()
	c.mu.Lock()
	c.replies = nil
	c.mu.Unlock()
	resp, err := c.alpha.Execute(c.Context(), c.sender, proto.CloneOf(r), c.opts)
	outcome := describe(resp, err)
	*c.outcomes = append(*c.outcomes, outcome)
	if !strings.Contains(outcome, want) {
		c.Errorf("got %.600s\nwant %.600s", outcome, want)
	}
	if got := c.lastRoute(); c.alpha == c.Executor() && got != via {
		c.Errorf("the request was %s, but must be %s", got, via)
	}
	return resp
}

func (w *watched) lastRoute() route {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case len(w.replies) == 0:
		return kept
	case w.replies[len(w.replies)-1].Declined:
		return declined
	}
	return forwarded
}

// end commits the transaction of a response, or aborts it. The outcome must contain want.
func (c client) end(resp *api.Response, abort bool, want string) {
	c.Helper()
	_, err := c.alpha.CommitOrAbort(c.Context(), c.sender, &api.TxnContext{StartTs: resp.Txn.StartTs, Hash: resp.Txn.Hash, Aborted: abort})
	if got := fmt.Sprint(err); !strings.Contains(got, want) {
		c.Errorf("end of the transaction: got %s, want %s", got, want)
	}
}

// fieldOfLimit matches the field in the error of a limit. The error has none if another group has read the field ahead.
var fieldOfLimit = regexp.MustCompile(`^[a-z.]+: (the query exceeds)`)

// describe returns the outcome of a request, without the timestamps and new uids, which depend on the Alpha.
func describe(r *api.Response, err error) string {
	if err != nil {
		return fmt.Sprintf("%s: %s", fault.ClassOf(err), fieldOfLimit.ReplaceAllString(err.Error(), "$1"))
	}
	return fmt.Sprintf("%s%s committed=%v token=%v keys=%d preds=%v uids=%q headers=%v metrics=%v", r.Json, r.Rdf, r.Txn.CommitTs != 0,
		r.Txn.Hash != "", len(r.Txn.Keys), r.Txn.Preds, slices.Sorted(maps.Keys(r.Uids)), slices.Sorted(maps.Keys(r.Hdrs)),
		r.Metrics.GetNumUids())
}

func read(query string) *api.Request { return &api.Request{Query: query, ReadOnly: true} }

// uncommitted returns a request without its commit.
func uncommitted(r *api.Request) *api.Request { r.CommitNow = false; return r }

// after returns a request that continues the transaction of a response.
func after(resp *api.Response, r *api.Request) *api.Request {
	r.StartTs, r.Hash = resp.Txn.StartTs, resp.Txn.Hash
	return r
}

func find(key string) string   { return fmt.Sprintf(`{ n as var(func: eq(key, %q)) }`, key) }
func nameOf(key string) string { return fmt.Sprintf(`{ q(func: eq(key, %q)) { name } }`, key) }
