//go:build systest

package systest

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"dragg/cluster"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/schema"
)

// mover moves tablets between groups, one at a time.
type mover struct {
	z         *cluster.Client
	groups    []uint32
	successes atomic.Int64
	joins     int // number of successes that were joins
	givenUp   int
	splitUpto uint64 // highest uid at which to split tablets; 0 disables splits and joins
	durations []time.Duration
}

// tabletOf returns the tablet of a predicate, or nil if none exists.
func tabletOf(st *pb.ZeroState, predicate string) *pb.Tablet {
	for _, t := range st.GetTablets() {
		if t.Predicate == predicate {
			return t
		}
	}
	return nil
}

// run moves random predicates with one of the given prefixes to other groups until ctx ends.
func (m *mover) run(ctx context.Context, rng *rand.Rand, pause time.Duration, prefixes ...string) {
	for ctx.Err() == nil {
		m.moveOne(ctx, rng, prefixes)
		select {
		case <-ctx.Done():
		case <-time.After(time.Duration(rng.Int64N(int64(pause) + 1))):
		}
	}
}

func (m *mover) moveOne(ctx context.Context, rng *rand.Rand, prefixes []string) {
	st, err := m.z.State(ctx)
	if err != nil {
		return
	}
	var those []*pb.Tablet
	for _, t := range st.Tablets {
		if slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(t.Predicate, p) }) {
			those = append(those, t)
		}
	}
	if len(those) == 0 {
		return
	}
	t := those[rng.IntN(len(those))]
	others := slices.DeleteFunc(slices.Clone(m.groups), func(g uint32) bool { return g == t.Group })
	start := time.Now()
	step := &pb.MoveStep{Predicate: t.Predicate, Kind: pb.MoveKind_MOVE_BEGIN, To: others[rng.IntN(len(others))]}
	if m.splitUpto > 0 && rng.IntN(2) == 0 {
		step.SplitAt = 1 + rng.Uint64N(m.splitUpto)
	}
	later := slices.DeleteFunc(those, func(t *pb.Tablet) bool { return schema.FirstUID(t.Predicate) == 0 })
	if len(later) > 0 && rng.IntN(3) == 0 { // the join fails unless the second part is in the group of the first
		step = &pb.MoveStep{Predicate: schema.PredicateOf(later[rng.IntN(len(later))].Predicate), Kind: pb.MoveKind_MOVE_BEGIN_JOIN}
	}
	r, err := m.z.Move(ctx, step)
	if err != nil {
		return
	}
	id := r.Tablet.Move.GetId()
	for ctx.Err() == nil {
		st, err := m.z.State(ctx)
		if err == nil {
			switch now := tabletOf(st, step.Predicate); {
			case now.GetIncarnation() == id:
				m.successes.Add(1)
				if step.Kind == pb.MoveKind_MOVE_BEGIN_JOIN {
					m.joins++
				}
				m.durations = append(m.durations, time.Since(start))
				return
			case now.GetMove().GetId() != id:
				m.givenUp++
				return
			}
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func (m *mover) String() string {
	slices.Sort(m.durations)
	median := time.Duration(0)
	if len(m.durations) > 0 {
		median = m.durations[len(m.durations)/2]
	}
	return fmt.Sprintf("%d moves including %d joins, %d aborted, median duration %v",
		m.successes.Load(), m.joins, m.givenUp, median.Round(time.Millisecond))
}

// Moves of tablets lose no data and preserve snapshot isolation, and writes continue. The bank workload runs on two groups while
// its tablets move continuously. BenchmarkMove measures how long writes wait.
func TestMoves(t *testing.T) {
	t.Parallel()
	c, clients := startCluster(t, 1, 2, 1)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	b, err := newBank(ctx, clients[0])
	if err != nil {
		t.Fatal(err)
	}
	working, stop := context.WithCancel(ctx)
	defer stop()
	var workers sync.WaitGroup
	const clientCount = 6
	for p := range clientCount {
		workers.Go(func() { b.runClient(working, p+1, clients, seed.Of(t)) })
	}
	m := &mover{z: c.Zero(), groups: []uint32{1, 2}, splitUpto: 100}
	workers.Go(func() { m.run(working, seed.Rand(t), 50*time.Millisecond, "amount", "value") })
	for moves := range int64(2 * *chaosRounds) {
		inserts := b.inserts.Load()
		await.Until(t, "a move and an insert", func() bool { return m.successes.Load() > moves && b.inserts.Load() > inserts })
	}
	stop()
	workers.Wait()
	for i, n := range c.Alphas {
		b.verify(ctx, t, n.Name, clients[i])
	}
	b.check(ctx, t, c)
	p99, longest := b.stall()
	t.Logf("%v; inserts: %d failed, 99th percentile %v, maximum %v", m, b.refused.Load(), p99, longest)
	if m.givenUp > 0 || b.refused.Load() > clientCount+b.inserts.Load()/100 { // the end of the test interrupts each client
		t.Errorf("moves: %v; %d inserts failed", m, b.refused.Load())
	}
	if err := c.Kill(); err != nil {
		t.Fatal(err)
	}
	for _, n := range c.Alphas {
		if err := fsckData(n.Dragg); err != nil {
			t.Errorf("%s: %v", n.Name, err)
		}
	}
}

// groupsOfBank returns the group of each predicate of the bank workload.
func groupsOfBank(ctx context.Context, t *testing.T, z *cluster.Client) map[string]uint32 {
	t.Helper()
	st, err := z.State(ctx)
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]uint32{}
	for _, tb := range st.Tablets {
		if strings.HasPrefix(tb.Predicate, "amount") || tb.Predicate == "value" {
			out[tb.Predicate] = tb.Group
		}
	}
	return out
}

// Operators can move predicates with requests to a Zero and to an Alpha, drain a node and let it serve again. Invalid arguments are
// rejected. An export of both groups succeeds. The bank workload runs at the same time and loses no data.
func TestOperatorMoves(t *testing.T) {
	t.Parallel()
	c, clients := startCluster(t, 1, 2, 1)
	ctx := guarded(t)
	await.Until(t, "uids", func() error { return c.Zeros[0].AssignUIDs(ctx, 100) })
	b, err := newBank(ctx, clients[0])
	if err != nil {
		t.Fatal(err)
	}
	working, stop := context.WithCancel(ctx)
	defer stop()
	var workers sync.WaitGroup
	for p := range 3 {
		workers.Go(func() { b.runClient(working, p+1, clients, seed.Of(t)) })
	}
	z := c.Zero()
	for predicate, from := range groupsOfBank(ctx, t, z) {
		to := 3 - from
		url := fmt.Sprintf("%s/moveTablet?tablet=%s&group=%d", c.Zeros[0].ZeroHTTP(), predicate, to)
		want := fmt.Sprintf("Predicate: [%s] moved from group: [%d] to [%d]", predicate, from, to)
		move := func() string { return string(post(t, url)) }
		if predicate == "value" {
			move = func() string {
				return adminClient{t, c.Alphas[0].HTTP()}.send(
					fmt.Sprintf(`mutation { moveTablet(input: {tablet: "value", groupId: %d}) { response { message } } }`, to))
			}
		}
		if got := move(); !strings.Contains(got, want) {
			t.Errorf("%s: %s, want %s", predicate, got, want)
		}
		if got := refusal(t, url); !strings.Contains(got, fmt.Sprintf("is in group %d already", to)) {
			t.Errorf("moved to its own group: %s", got)
		}
	}
	for query, want := range map[string]string{
		"tablet=nobody&group=1": "there is no predicate", "tablet=value&group=9": "there is no group 9", "tablet=value&group=x": "must name",
		"group=1": "must name", "tablet=value&group=0": "specify the destination group", "tablet=value&group=1&namespace=z": "must be a number",
	} {
		if got := refusal(t, c.Zeros[0].ZeroHTTP()+"/moveTablet?"+query); !strings.Contains(got, want) {
			t.Errorf("/moveTablet?%s: %s, want %q", query, got, want)
		}
	}
	drained := func(group uint32) {
		t.Helper()
		await.Until(t, fmt.Sprintf("group %d to have no tablets", group), func() bool {
			st, err := z.State(ctx)
			return err == nil && !slices.ContainsFunc(st.Tablets, func(tb *pb.Tablet) bool { return tb.Group == group })
		})
	}
	for _, group := range []uint32{2, 1} {
		if _, err := z.SetDrain(ctx, &pb.DrainRequest{Id: uint64(group), Group: group, Draining: true}); err != nil {
			t.Fatal(err)
		}
		drained(group)
		if _, err := z.SetDrain(ctx, &pb.DrainRequest{Id: uint64(group), Group: group}); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := z.SetDrain(ctx, &pb.DrainRequest{Id: 77, Group: 1, Draining: true}); err == nil {
		t.Error("no error for draining a node that does not exist")
	}
	task := adminClient{t, c.Alphas[0].HTTP()}.start(`mutation { export(input: {}) { response { code } taskId } }`)
	adminClient{t, c.Alphas[1].HTTP()}.await(task) // every Alpha knows the state
	stop()
	workers.Wait()
	for i, n := range c.Alphas {
		b.verify(ctx, t, n.Name, clients[i])
	}
	b.check(ctx, t, c)
}

// refusal returns the body of a response, whose status must be 4xx.
func refusal(t *testing.T, url string) string {
	t.Helper()
	resp, err := http.Post(url, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode/100 != 4 {
		t.Errorf("%s: %s %s %v", url, resp.Status, body, err)
	}
	return string(body)
}

// post sends a POST request without a body, and returns the body of the response.
func post(t *testing.T, url string) []byte {
	t.Helper()
	body, err := tryPost(url)
	if err != nil {
		t.Fatal(err)
	}
	return body
}

func tryPost(url string) ([]byte, error) {
	resp, err := http.Post(url, "", nil)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s %s", url, resp.Status, body)
	}
	return body, err
}
