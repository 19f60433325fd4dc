package sim

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/storage/memkv"
	"dragg/systest/history"
)

// cluster is the simulated cluster with its clients.
type cluster struct {
	w       *scheduler
	ctx     context.Context // never canceled
	plan    Plan
	zeros   *group
	groups  []*group
	bank    *bank
	drops   drops
	consts  constants
	decided []decidedAt    // history of Zero's decisions; see discardEvents
	counts  map[string]int // number of events by name, to verify that the simulation covers them
	closed  bool           // clients begin no new transactions

	turns         uint64   // number of turns that were requested
	ignoredEpochs []uint64 // see bugUnfencedUpperPart
}

// Plan configures a simulation. Zero values mean the defaults.
type Plan struct {
	Seed uint64
	// Dir is the directory for the snapshots of the Zeros.
	Dir string
	// Zeros, Groups and Replicas are the sizes of the cluster. The defaults are random.
	Zeros, Groups, Replicas int
	// Lasting is the simulated time during which faults occur; the default is 3 s.
	Lasting time.Duration
	// Parts adds splits and joins to the moves.
	Parts bool
	// Removals adds drains, pins and removals of nodes and groups to the moves.
	Removals bool
	// Careless makes half of the transfers careless.
	Careless bool
	// Trace receives a line for each event; it may be nil.
	Trace func(string)
	// Bug is a bug to inject.
	Bug Bug
}

// Bug identifies an injected bug.
type Bug int

// Bugs that the simulation must detect.
const (
	noBug                Bug = iota
	bugNoEpochs              // Zero ignores the epochs of a transaction, so a move has no fence
	bugLastChunk             // the last chunk of a transfer is lost, and Zero does not compare the copies
	bugNoWait                // reads do not wait for the decisions in their snapshot
	bugUnconfirmed           // a deposed Zero allocates timestamps
	bugAllocatedFence        // a move uses the timestamp requested for its fence, although the fence took effect later
	bugLostConflicts         // a new leader of the Zeros does not know the conflict keys of transactions that began before its term
	bugLostDecision          // a group misses a decision
	bugRetry                 // a commit with an unknown outcome is retried as a new transaction
	bugUnapplied             // index changes are derived before the snapshot is complete
	bugDurable               // a replica overestimates its durable log index
	bugLostLog               // a leader acknowledges entries that are not on its disk
	bugRepeatedDrop          // a schema change whose response was lost is retried as a new change
	bugEmptyUpperPart        // a split copies nothing to the upper part, and Zero does not compare the copies
	bugUnfencedUpperPart     // a join has no fence on its upper part
	bugTrustedToken          // a commit includes only the groups that the client names
	bugForgottenGroups       // a new leader of the Zeros does not name all groups for a transaction of an earlier term
	bugIgnoredShares         // a transaction of an earlier term commits although a request has reached only some of its groups
	bugUncheckedRemoval      // the destination of a move can be removed
	bugs
)

func (c *cluster) planted(b Bug) bool { return c.plan.Bug == b }

func newCluster(ctx context.Context, w *scheduler, p Plan) (*cluster, error) {
	c := &cluster{w: w, ctx: ctx, plan: p, counts: map[string]int{}, consts: randomConstants(w.rng)}
	or := func(n, low, high int) int {
		if n != 0 {
			return n
		}
		return low + w.rng.IntN(high-low+1)
	}
	c.zeros = &group{w: w, name: "zero", open: c.openZero, leading: c.leadZero}
	for i := range 1 + 2*or((p.Zeros-1)/2, 0, 1) {
		n := &node{name: fmt.Sprintf("zero%d", i+1), g: c.zeros}
		n.zero = &zero{dir: filepath.Join(p.Dir, n.name)}
		if err := os.MkdirAll(n.zero.dir, 0o700); err != nil {
			return nil, err
		}
		c.zeros.members = append(c.zeros.members, n)
	}
	replicas := 1 + 2*or((p.Replicas-1)/2, 0, 1)
	for g := range or(p.Groups, 2, 3) {
		group := &group{w: w, name: fmt.Sprintf("group%d", g+1), open: c.openAlpha, leading: c.leadAlpha}
		for i := range replicas {
			n := &node{name: fmt.Sprintf("alpha%d.%d", g+1, i+1), g: group}
			n.alpha = &alpha{group: graph.GroupID(g + 1), engine: memkv.New(memkv.Config{Crashable: true})}
			group.members = append(group.members, n)
		}
		c.groups = append(c.groups, group)
	}
	for _, g := range c.groups {
		g.losesEntries = c.planted(bugLostLog)
		if c.planted(bugDurable) {
			g.durableExcess = 2
		}
	}
	return c, c.begin()
}

// all returns the Zeros and the groups of Alphas that were not removed.
func (c *cluster) all() []*group {
	return slices.DeleteFunc(append([]*group{c.zeros}, c.groups...), func(g *group) bool { return g.isRemoved })
}

func (c *cluster) nodes() (all []*node) {
	for _, g := range c.all() {
		all = append(all, g.members...)
	}
	return all
}

// begin starts every node and creates the predicates.
func (c *cluster) begin() error {
	entries := []*pb.ZeroEntry{
		{Bootstrap: &pb.Bootstrap{ClusterId: "sim", Replicas: uint32(len(c.groups[0].members))}},
		{Lease: &pb.Lease{TsBound: 2, UidCount: 1000}},
	}
	for _, g := range c.groups {
		for i, n := range g.members {
			nonce := uint64(100*int(n.alpha.group) + i + 1)
			entries = append(entries, &pb.ZeroEntry{Join: &pb.JoinRequest{Address: n.name, Group: uint32(n.alpha.group), Nonce: nonce}})
		}
	}
	update, err := schema.Parse(bankSchema + "\n" + droppedPredicate.Name + ": string .")
	if err != nil {
		return err
	}
	alter := &pb.AlterRequest{Ts: 1}
	for i, def := range update.Predicates {
		alter.Predicates = append(alter.Predicates, &pb.PredicateChange{
			Predicate: def.Name.Name, Schema: def.AppendBinary(nil), Group: uint32(1 + i%len(c.groups)),
		})
	}
	for _, e := range append(entries, &pb.ZeroEntry{Alter: alter}) {
		b, err := proto.Marshal(e)
		if err != nil {
			return err
		}
		c.zeros.log = append(c.zeros.log, b)
	}
	for _, g := range c.all() {
		for _, n := range g.members {
			g.boot(n)
		}
		g.elect(g.members[0])
	}
	return c.w.err
}

// anyOf returns a random replica of a group.
func (c *cluster) anyOf(group graph.GroupID) *node {
	members := c.groups[group-1].members
	return members[c.w.rng.IntN(len(members))]
}

// zeroCall calls the leader of the Zeros. If repeat is true, the call may be repeated.
func (c *cluster) zeroCall(t *fiber, from *node, repeat bool, fn func(t *fiber, z *node) error) error {
	z := c.zeros.leader
	if z == nil {
		t.sleep(callTimeout)
		return errUnreachable
	}
	return c.w.call(t, from, z, repeat, func(t *fiber) error { return fn(t, z) })
}

// check checks the history and the data of all groups after the cluster has become idle.
func (c *cluster) check() (*history.Report, error) {
	report, err := c.bank.check(c)
	if err != nil {
		return report, err
	}
	for _, g := range c.all()[1:] {
		if err := c.checkGroup(g); err != nil {
			return report, err
		}
	}
	return report, nil
}
