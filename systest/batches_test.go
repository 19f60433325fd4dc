//go:build systest

package systest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
)

// batches is a workload that writes batches of graph nodes, records the outcomes, and checks that each batch exists completely
// or not at all. A batch has batchNodes graph nodes with the same batch.id. The first has an edge to each of the others. All
// have an edge to a common root, so the reverse edges of the root list every graph node.
type batches struct {
	root string
	ids  atomic.Int64

	mu   sync.Mutex
	want map[string]batchState // guarded by mu
	uids map[string][]string   // guarded by mu; uids of the batches that may exist, starting with the first graph node
}

// batchNodes is the number of graph nodes in a batch.
const batchNodes = 8

// batchState is the expected state of a batch.
type batchState int

const (
	absent           batchState = iota // never committed, or deleted
	present                            // acknowledged
	completeOrAbsent                   // unknown outcome: complete or absent
)

const batchSchema = `
batch.id: string @index(exact) .
batch.n: int @index(int) .
batch.tag: string @index(term) .
batch.member: [uid] @reverse @count .
batch.root: uid @reverse .
`

// newBatches creates the schema and the root.
func newBatches(ctx context.Context, c *Client) (*batches, error) {
	b := &batches{want: map[string]batchState{}, uids: map[string][]string{}}
	if err := c.Alter(ctx, &api.Operation{Schema: batchSchema}); err != nil {
		return nil, err
	}
	resp, err := c.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`_:r <batch.tag> "root" .`), CommitNow: true})
	if err != nil {
		return nil, err
	}
	b.root = resp.Uids["r"]
	return b, nil
}

func (b *batches) set(id string, f batchState, uids []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.want[id] = f
	if uids != nil {
		b.uids[id] = uids
	}
}

// counts returns the number of batches in each expected state.
func (b *batches) counts() (n [3]int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, f := range b.want {
		n[f]++
	}
	return n
}

// stateAfter returns the expected state of a batch after a request. It returns ifSucceeded or ifRejected if the result is certain,
// and otherwise completeOrAbsent.
func stateAfter(err error, ifSucceeded, ifRejected batchState) batchState {
	switch {
	case err == nil:
		return ifSucceeded
	case status.Code(err) == codes.Aborted, status.Code(err) == codes.ResourceExhausted, status.Code(err) == codes.InvalidArgument:
		return ifRejected
	}
	return completeOrAbsent
}

// write writes a batch in one or two requests, or discards it. It returns the error of the server.
func (b *batches) write(ctx context.Context, c *Client, rng *rand.Rand) error {
	id := fmt.Sprintf("b%06d", b.ids.Add(1))
	var q strings.Builder
	for i := range batchNodes {
		fmt.Fprintf(&q, "_:n%d <batch.id> %q .\n_:n%d <batch.n> \"%d\" .\n_:n%d <batch.tag> \"common %s %d\" .\n_:n%d <batch.root> <%s> .\n",
			i, id, i, i, i, id, i, i, b.root)
		if i > 0 {
			fmt.Fprintf(&q, "_:n0 <batch.member> _:n%d (n=%d) .\n", i, i)
		}
	}
	kind := rng.IntN(8)
	b.set(id, completeOrAbsent, nil)
	txn := c.NewTxn()
	resp, err := txn.Mutate(ctx, &api.Mutation{SetNquads: []byte(q.String()), CommitNow: kind < 5})
	var uids []string
	if err == nil {
		for i := range batchNodes {
			uids = append(uids, resp.Uids[fmt.Sprintf("n%d", i)])
		}
	}
	switch {
	case kind < 5:
		b.set(id, stateAfter(err, present, absent), uids)
	case err != nil:
		b.set(id, absent, nil) // no commit was requested
	case kind < 7:
		err = txn.Commit(ctx)
		b.set(id, stateAfter(err, present, absent), uids)
	default:
		err = txn.Discard(ctx)
		b.set(id, absent, nil)
	}
	return err
}

// remove deletes a random batch that exists. If no batch exists, it does nothing.
func (b *batches) remove(ctx context.Context, c *Client, rng *rand.Rand) error {
	id, uids := b.choose(rng)
	if id == "" {
		return nil
	}
	var q strings.Builder
	for i, u := range uids {
		for _, p := range []string{"batch.id", "batch.n", "batch.tag", "batch.root"} {
			fmt.Fprintf(&q, "<%s> <%s> * .\n", u, p)
		}
		if i == 0 {
			fmt.Fprintf(&q, "<%s> <batch.member> * .\n", u)
		}
	}
	_, err := c.NewTxn().Mutate(ctx, &api.Mutation{DelNquads: []byte(q.String()), CommitNow: true})
	b.set(id, stateAfter(err, absent, present), nil)
	return err
}

// choose returns a random batch to delete, and marks it so that no other writer selects it.
func (b *batches) choose(rng *rand.Rand) (string, []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	last := int(b.ids.Load())
	for range 20 {
		id := fmt.Sprintf("b%06d", rng.IntN(last+1))
		if b.want[id] == present {
			b.want[id] = completeOrAbsent
			return id, b.uids[id]
		}
	}
	return "", nil
}

// run starts n writers. If onError is not nil, the writers call it for each error. After an error a writer pauses briefly.
// stop ends them, and waits for their requests. It cancels none, because a canceled request can still commit after verify has read.
func (b *batches) run(d *Dragg, n int, onError func(error)) (stop func(), err error) {
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	for i := range n {
		c, err := d.Client()
		if err != nil {
			cancel()
			wg.Wait()
			return nil, err
		}
		rng := rand.New(rand.NewPCG(uint64(i), uint64(b.ids.Load())))
		wg.Go(func() {
			defer c.Close()
			for ctx.Err() == nil {
				do := b.write
				if rng.IntN(10) == 0 {
					do = b.remove
				}
				request, release := context.WithTimeout(context.Background(), await.Limit)
				err := do(request, c, rng)
				release()
				if err != nil && ctx.Err() == nil {
					if onError != nil {
						onError(err)
					}
					select {
					case <-ctx.Done():
					case <-time.After(20 * time.Millisecond):
					}
				}
			}
		})
	}
	return func() { cancel(); wg.Wait() }, nil
}

// queryResponse is the response to the query of verify.
type queryResponse struct {
	Data []struct {
		UID   string `json:"uid"`
		ID    string `json:"batch.id"`
		N     int    `json:"batch.n"`
		Tag   string `json:"batch.tag"`
		Edges int    `json:"edges"`
	}
	Root []struct {
		In []struct{ UID string } `json:"~batch.root"`
	}
	Hubs []struct {
		UID string
		ID  string                 `json:"batch.id"`
		To  []struct{ UID string } `json:"batch.member"`
	}
	Members []struct{ C int }
	Tagged  []struct{ C int }
	Numbers []struct{ C int }
}

// awaitMore waits until n more batches were acknowledged.
func (b *batches) awaitMore(t testing.TB, n int) {
	t.Helper()
	want := b.counts()[present] + n
	await.Until(t, "more batches", func() bool { return b.counts()[present] >= want })
}

// verify reads all batches in one query. It compares the data, indexes, reverse edges and counts with each other and with the
// expected states. If the outcome of a batch is unknown, verify accepts both states and expects the same state from then on.
func (b *batches) verify(ctx context.Context, c *Client) error {
	resp, err := c.NewReadOnlyTxn().Query(ctx, fmt.Sprintf(`{
		data(func: has(batch.id)) { uid batch.id batch.n batch.tag edges: count(batch.member) }
		root(func: uid(%s)) { ~batch.root { uid } }
		hubs(func: eq(count(batch.member), %d)) { uid batch.id batch.member { uid } }
		members(func: eq(count(~batch.member), 1)) { c: count(uid) }
		tagged(func: anyofterms(batch.tag, "common")) { c: count(uid) }
		numbers(func: le(batch.n, %d)) { c: count(uid) }
	}`, b.root, batchNodes-1, batchNodes))
	if err != nil {
		return fmt.Errorf("read batches: %w", err)
	}
	var s queryResponse
	if err := json.Unmarshal(resp.Json, &s); err != nil {
		return err
	}
	complete, problems := b.compareData(&s)
	problems = append(problems, b.compareDerived(&s, len(complete))...)
	problems = append(problems, b.resolveStates(complete)...)
	lookups, err := b.lookUp(ctx, c, complete)
	if err != nil {
		return err
	}
	problems = append(problems, lookups...)
	if len(problems) > 20 {
		problems = append(problems[:20], fmt.Sprintf("and %d more", len(problems)-20))
	}
	if len(problems) > 0 {
		return errors.New(strings.Join(problems, "\n"))
	}
	return nil
}

// compareData returns the uids of the existing batches by id, and reports incomplete batches.
func (b *batches) compareData(s *queryResponse) (complete map[string][]string, problems []string) {
	complete = map[string][]string{}
	for _, n := range s.Data {
		if complete[n.ID] == nil {
			complete[n.ID] = make([]string, batchNodes)
		}
		want := 0
		if n.N == 0 {
			want = batchNodes - 1
		}
		if n.N < 0 || n.N >= batchNodes || complete[n.ID][n.N] != "" || n.Edges != want || n.Tag != fmt.Sprintf("common %s %d", n.ID, n.N) {
			problems = append(problems, fmt.Sprintf("batch %s: unexpected graph node %+v", n.ID, n))
			continue
		}
		complete[n.ID][n.N] = n.UID
	}
	for id, uids := range complete {
		if i := slices.Index(uids, ""); i >= 0 {
			problems = append(problems, fmt.Sprintf("batch %s is incomplete: graph node %d is missing", id, i))
		}
	}
	return complete, problems
}

// compareDerived compares reverse edges, counts and indexes with the data.
func (b *batches) compareDerived(s *queryResponse, batches int) (problems []string) {
	nodes := map[string]bool{}
	for _, n := range s.Data {
		nodes[n.UID] = true
	}
	in := 0
	for _, r := range s.Root {
		for _, n := range r.In {
			in++
			if !nodes[n.UID] {
				problems = append(problems, fmt.Sprintf("reverse edge from %s, which belongs to no batch", n.UID))
			}
		}
	}
	if in != len(nodes) {
		problems = append(problems, fmt.Sprintf("%d reverse edges to the root, %d nodes", in, len(nodes)))
	}
	if len(s.Hubs) != batches {
		problems = append(problems, fmt.Sprintf("%d nodes with %d edges by count, %d batches", len(s.Hubs), batchNodes-1, batches))
	}
	for _, h := range s.Hubs {
		if len(h.To) != batchNodes-1 {
			problems = append(problems, fmt.Sprintf("batch %s: the count index has %d edges, the data %d", h.ID, batchNodes-1, len(h.To)))
		}
	}
	for what, x := range map[string]struct {
		got  []struct{ C int }
		want int
	}{
		"nodes by reverse count": {s.Members, batches * (batchNodes - 1)},
		"nodes by term":          {s.Tagged, len(nodes)},
		"nodes by number":        {s.Numbers, len(nodes)},
	} {
		if len(x.got) != 1 || x.got[0].C != x.want {
			problems = append(problems, fmt.Sprintf("%s: %v, want %d", what, x.got, x.want))
		}
	}
	return problems
}

// resolveStates compares the existing batches with the expected states, and resolves unknown outcomes.
func (b *batches) resolveStates(complete map[string][]string) (problems []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for id, f := range b.want {
		uids, there := complete[id]
		switch {
		case f == present && !there:
			problems = append(problems, fmt.Sprintf("batch %s is lost although it was acknowledged", id))
		case f == absent && there:
			problems = append(problems, fmt.Sprintf("batch %s exists, but was never committed or was deleted", id))
		case there:
			b.want[id], b.uids[id] = present, uids
		default:
			b.want[id] = absent
		}
	}
	for id := range complete {
		if _, ok := b.want[id]; !ok {
			problems = append(problems, fmt.Sprintf("batch %s was never written", id))
		}
	}
	return problems
}

// lookUp checks the exact index for the 500 newest batches.
func (b *batches) lookUp(ctx context.Context, c *Client, complete map[string][]string) (problems []string, err error) {
	ids := slices.Sorted(maps.Keys(complete))
	slices.Reverse(ids)
	ids = ids[:min(len(ids), 500)]
	for chunk := range slices.Chunk(ids, 100) {
		list, err := json.Marshal(chunk)
		if err != nil {
			return nil, err
		}
		resp, err := c.NewReadOnlyTxn().Query(ctx, `{ q(func: eq(batch.id, `+string(list)+`)) { uid batch.id } }`)
		if err != nil {
			return nil, err
		}
		var out struct {
			Q []struct {
				UID string
				ID  string `json:"batch.id"`
			}
		}
		if err := json.Unmarshal(resp.Json, &out); err != nil {
			return nil, err
		}
		if len(out.Q) != len(chunk)*batchNodes {
			problems = append(problems, fmt.Sprintf("the exact index has %d nodes of the batches %s to %s, want %d",
				len(out.Q), chunk[0], chunk[len(chunk)-1], len(chunk)*batchNodes))
		}
		for _, n := range out.Q {
			if !slices.Contains(complete[n.ID], n.UID) {
				problems = append(problems, fmt.Sprintf("the exact index returns %s for %s, which does not belong to it", n.ID, n.UID))
			}
		}
	}
	return problems, nil
}

// fsckData runs dragg fsck on the data of a stopped server, with additional flags.
func fsckData(d *Dragg, args ...string) error {
	out, err := exec.Command(d.Bin, append([]string{"fsck", "--data", d.Data}, args...)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("dragg fsck: %w\n%s", err, out)
	}
	return nil
}
