package raftgroup

import (
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"testing"
	"testing/cryptotest"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"dragg/internal/seed"
	"dragg/raftgroup/raftlog"
)

// The simulation checks the guarantees of Raft for this package. Each term has one leader. Committed entries are never lost or
// changed. The logs of the members match. Acknowledged commands are applied once. A group recovers after faults.
//
// The simulation runs the steppers of a group in one goroutine, controlled by a seed. The network drops, repeats and delays
// messages and has partitions. Members crash at every step of a write and lose unsynced data. There are also Raft snapshots,
// membership changes, reads and leadership transfers.
//
// To replay a failing seed with a trace:
//
//	DRAGG_RAFT_SEED=n go test -run TestSimulation ./raftgroup -v
func TestSimulation(t *testing.T) {
	count := seed.Rounds(200, 2000)
	if testing.Short() {
		count = 5 // the race detector cannot find anything in a single goroutine
	}
	seeds, trace := seed.Series(t, count), false
	if s := os.Getenv("DRAGG_RAFT_SEED"); s != "" {
		n, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		seeds, count, trace = []uint64{n}, 1, true
	}
	total := simCounts{}
	for _, seed := range seeds {
		cryptotest.SetGlobalRandom(t, seed) // makes the random election timeouts of Raft repeatable
		s := newSim(seed)
		if trace {
			s.trace = t.Logf
		}
		if err := s.run(); err != nil {
			t.Fatalf("seed %d, step %d: %v\nreplay: DRAGG_RAFT_SEED=%d go test -run TestSimulation ./raftgroup -v", seed, s.step, err, seed)
		}
		total.add(s.counts)
	}
	t.Logf("%d seeds: %+v", count, total)
	if count >= 200 {
		for what, n := range total.all() {
			if n == 0 {
				t.Errorf("test too weak: no %s in %d seeds", what, count)
			}
		}
	}
}

// simCounts counts the events of a simulation.
type simCounts struct {
	Elections, Proposed, Acknowledged, Crashes, Snapshots, FailedFetches, Changes, Removed, Reads, Transfers, Lost int
}

func (c *simCounts) all() map[string]int {
	return map[string]int{
		"election": c.Elections, "acknowledgement": c.Acknowledged, "crash": c.Crashes, "snapshot": c.Snapshots,
		"failed fetch": c.FailedFetches, "change of members": c.Changes, "removal": c.Removed, "read": c.Reads,
		"transfer": c.Transfers, "proposal proved lost": c.Lost,
	}
}

func (c *simCounts) add(o simCounts) {
	c.Elections += o.Elections
	c.Proposed += o.Proposed
	c.Acknowledged += o.Acknowledged
	c.Crashes += o.Crashes
	c.Snapshots += o.Snapshots
	c.FailedFetches += o.FailedFetches
	c.Changes += o.Changes
	c.Removed += o.Removed
	c.Reads += o.Reads
	c.Transfers += o.Transfers
	c.Lost += o.Lost
}

// simDisk contains what a member has on its simulated disk, and what it has written but not synced.
type simDisk struct {
	checkpoint raftlog.Checkpoint
	hard       *raftpb.HardState
	entries    []*raftpb.Entry // entries after the checkpoint
	pending    []func()        // unsynced writes, as functions that change the other fields
	state      simState        // durable state of the machine
}

func (d *simDisk) write(f func()) { d.pending = append(d.pending, f) }

func (d *simDisk) sync() {
	for _, f := range d.pending {
		f()
	}
	d.pending = nil
}

// crash simulates a power loss: it discards a random number of the last unsynced writes.
func (d *simDisk) crash(rng *rand.Rand) {
	for _, f := range d.pending[:rng.IntN(len(d.pending)+1)] {
		f()
	}
	d.pending = nil
}

func (d *simDisk) append(list []*raftpb.Entry) {
	for _, e := range list {
		if e.GetIndex() > d.checkpoint.Index {
			d.entries = append(d.entries[:e.GetIndex()-d.checkpoint.Index-1], e)
		}
	}
}

func (d *simDisk) begin(m raftlog.Checkpoint) { // writes a checkpoint
	drop := min(m.Index-d.checkpoint.Index, uint64(len(d.entries)))
	d.checkpoint, d.entries = m, slices.Clone(d.entries[drop:])
}

// simState is the state of the simulated machine. It contains a hash of all commands in order, and the set of commands.
type simState struct {
	index uint64
	hash  [32]byte
	seen  map[uint64]uint64 // log index of each command; see apply
}

func (s simState) clone() simState {
	seen := make(map[uint64]uint64, len(s.seen))
	for k, v := range s.seen {
		seen[k] = v
	}
	s.seen = seen
	return s
}

// simMember is a member of the simulated group, which may be stopped.
type simMember struct {
	id        uint64
	disk      *simDisk
	stepper   *stepper // nil while the member is stopped
	machine   simState
	queue     []committedEntry
	processed uint64 // index of the last entry that apply processed
	removed   bool   // the member knows that it was removed
	serving   map[string]simState
	waiters   map[uint64]uint64 // for each pending command, the term in which it was proposed
}

type simMessage struct {
	at int // step at which the message arrives
	m  *raftpb.Message
}

// sim simulates a group in one goroutine.
type sim struct {
	seed         uint64
	rng          *rand.Rand
	step         int
	members      []*simMember
	network      []simMessage
	disconnected map[[2]uint64]bool // disconnected links, by sender and receiver
	faultsEnded  bool               // the phase with faults has ended
	lossRate     int                // probability of losing a message, in 1/1000
	repeat       int                // probability that a message arrives twice, in 1/1000
	delay        int                // maximum delay of a message in steps

	leaders      map[uint64]uint64   // leader of each term
	committed    map[uint64]simEntry // committed entries by index
	maxCommitted uint64              // highest committed index
	acked        map[uint64]bool     // commands with a known outcome: true if acknowledged, false if not executed
	maxAcked     uint64              // highest index of an acknowledged command
	nextCommand  uint64              // number of the next command
	nextID       uint64
	counts       simCounts
	trace        func(string, ...any)
	err          error
}

type simEntry struct{ term, hash uint64 }

func newSim(seed uint64) *sim {
	s := &sim{
		seed: seed, rng: rand.New(rand.NewPCG(seed, 7)), disconnected: map[[2]uint64]bool{}, leaders: map[uint64]uint64{},
		committed: map[uint64]simEntry{}, acked: map[uint64]bool{}, trace: func(string, ...any) {},
	}
	s.lossRate, s.repeat, s.delay = s.rng.IntN(150), s.rng.IntN(100), 1+s.rng.IntN(8)
	n := 3 + 2*s.rng.IntN(2)
	var voters []uint64
	for i := range n {
		voters = append(voters, uint64(i+1))
	}
	s.nextID = uint64(n + 1)
	for _, id := range voters {
		s.join(id, raftlog.Checkpoint{Index: 1, Term: 1, ConfState: &raftpb.ConfState{Voters: voters}})
	}
	return s
}

// join adds a member whose log begins with the given checkpoint and has no entries.
func (s *sim) join(id uint64, checkpoint raftlog.Checkpoint) *simMember {
	m := &simMember{id: id, disk: &simDisk{
		checkpoint: checkpoint, hard: &raftpb.HardState{Term: new(checkpoint.Term), Vote: new(uint64), Commit: new(checkpoint.Index)},
	}}
	s.members = append(s.members, m)
	s.start(m)
	return m
}

func (s *sim) start(m *simMember) {
	d := m.disk
	st := &raftlog.State{Checkpoint: d.checkpoint, HardState: proto.Clone(d.hard).(*raftpb.HardState), Entries: slices.Clone(d.entries)}
	step, err := newStepper(m.id, st, s.rng.Uint64()>>1, slog.New(slog.DiscardHandler))
	if err != nil {
		s.fail("starting %d: %v", m.id, err)
		return
	}
	m.processed = d.checkpoint.Index
	m.stepper, m.machine, m.queue, m.waiters = step, d.state.clone(), nil, map[uint64]uint64{}
	s.trace("%d: member %d starts at checkpoint %d, durable %d", s.step, m.id, d.checkpoint.Index, d.state.index)
}

func (s *sim) fail(format string, args ...any) {
	if s.err == nil {
		s.err = fmt.Errorf(format, args...)
	}
}

func (s *sim) member(id uint64) *simMember {
	for _, m := range s.members {
		if m.id == id {
			return m
		}
	}
	return nil
}

func (s *sim) chance(inThousand int) bool { return !s.faultsEnded && s.rng.IntN(1000) < inThousand }

// run simulates a phase with faults, and then a phase in which the group must recover.
func (s *sim) run() (err error) {
	defer func() {
		if p := recover(); p != nil { // the Raft library panics if an invariant is violated
			err = fmt.Errorf("%v\n%s", p, debug.Stack())
		}
	}()
	for s.step = 0; s.step < 300 && s.err == nil; s.step++ {
		s.causeEvents()
		s.simulateTick()
	}
	s.faultsEnded, s.disconnected = true, map[[2]uint64]bool{}
	for _, m := range s.members {
		if m.stepper == nil && !m.removed {
			s.start(m)
		}
	}
	for end := s.step + 600; s.step < end && s.err == nil; s.step++ {
		if s.step%5 == 0 && s.step < end-4*heartbeatTicks { // followers may apply the last command only after a heartbeat
			s.command()
		}
		s.simulateTick()
		if s.step > end-540 && s.step%10 == 0 && s.agreed() {
			break
		}
	}
	if s.err == nil {
		s.checkEnd()
	}
	return s.err
}

// causeEvents causes random events: faults, proposals, reads and membership changes.
func (s *sim) causeEvents() {
	for _, m := range s.members {
		if m.stepper != nil && s.chance(8) {
			s.crash(m)
		} else if m.stepper == nil && !m.removed && s.chance(60) {
			s.start(m)
		}
		if m.stepper != nil && s.chance(20) {
			s.checkpoint(m)
		}
	}
	if s.chance(15) {
		s.partition()
	}
	if s.chance(25) {
		s.disconnected = map[[2]uint64]bool{}
	}
	if s.chance(300) {
		s.command()
	}
	if s.chance(30) {
		s.readIndex()
	}
	if s.chance(30) {
		s.changeMembers()
	}
	if s.chance(10) {
		if l := s.leader(); l != nil {
			l.stepper.transferLeadership(0, func(err error) {
				if err == nil {
					s.counts.Transfers++
				}
			})
		}
	}
}

// partition disconnects one member, one direction of a connection, or two halves of the group.
func (s *sim) partition() {
	switch s.rng.IntN(3) {
	case 0:
		one := s.members[s.rng.IntN(len(s.members))].id
		for _, m := range s.members {
			s.disconnected[[2]uint64{one, m.id}], s.disconnected[[2]uint64{m.id, one}] = true, true
		}
	case 1:
		a, b := s.members[s.rng.IntN(len(s.members))].id, s.members[s.rng.IntN(len(s.members))].id
		s.disconnected[[2]uint64{a, b}] = true
	case 2:
		side := map[uint64]bool{}
		for _, m := range s.members {
			side[m.id] = s.rng.IntN(2) == 0
		}
		for _, a := range s.members {
			for _, b := range s.members {
				if side[a.id] != side[b.id] {
					s.disconnected[[2]uint64{a.id, b.id}] = true
				}
			}
		}
	}
}

// simulateTick simulates one tick: messages arrive, and the members process them.
func (s *sim) simulateTick() {
	for _, m := range s.members {
		if m.stepper != nil {
			m.stepper.tick()
			s.executeWork(m)
		}
	}
	due := slices.DeleteFunc(slices.Clone(s.network), func(m simMessage) bool { return m.at > s.step })
	s.network = slices.DeleteFunc(s.network, func(m simMessage) bool { return m.at <= s.step })
	if !s.faultsEnded {
		s.rng.Shuffle(len(due), func(i, j int) { due[i], due[j] = due[j], due[i] })
	}
	for _, d := range due {
		to := s.member(d.m.GetTo())
		if to == nil || to.stepper == nil || s.disconnected[[2]uint64{d.m.GetFrom(), d.m.GetTo()}] {
			continue
		}
		fetch, err := to.stepper.receive(d.m, to.disk.state.index)
		if errors.Is(err, ErrRemoved) {
			s.remove(to)
			continue
		}
		if fetch != nil {
			to.queue = append(to.queue, committedEntry{snapshot: fetch})
		}
		s.executeWork(to)
	}
	for _, m := range s.members {
		if m.stepper != nil && (s.faultsEnded || s.rng.IntN(3) > 0) {
			s.apply(m)
		}
	}
	if s.step%10 == 0 {
		s.checkLogs()
	}
}

func (s *sim) leader() *simMember {
	var best *simMember
	for _, m := range s.members {
		if m.stepper != nil && m.stepper.view.leading && (best == nil || m.stepper.view.term > best.stepper.view.term) {
			best = m
		}
	}
	return best
}

// command proposes a command on each member that considers itself the leader.
func (s *sim) command() {
	for _, m := range s.members {
		if m.stepper == nil || !m.stepper.view.leading {
			continue
		}
		s.nextCommand++
		data := binary.BigEndian.AppendUint64(nil, s.nextCommand)
		propose := m.stepper.propose
		if s.rng.IntN(2) == 0 {
			propose = m.stepper.proposeLazy
		}
		if propose([]*raftpb.Entry{{Data: append(data, make([]byte, s.rng.IntN(200))...)}}) == nil {
			m.waiters[s.nextCommand] = m.stepper.view.term
			s.counts.Proposed++
		}
		s.executeWork(m)
	}
}

// readIndex requests a read on a random member. The returned index must not be below any command that was acknowledged before.
func (s *sim) readIndex() {
	m := s.members[s.rng.IntN(len(s.members))]
	if m.stepper == nil {
		return
	}
	before := s.maxAcked
	m.stepper.requestRead(&readRequest{done: func(index uint64, err error) {
		if err != nil {
			return
		}
		s.counts.Reads++
		if index < before {
			s.fail("a read on member %d may miss entry %d, which was acknowledged before: it got %d", m.id, before, index)
		}
	}})
	s.executeWork(m)
}

// changeMembers proposes a random membership change: it adds a learner, makes a learner a voter, replaces a voter by a learner,
// or removes a voter.
func (s *sim) changeMembers() {
	l := s.leader()
	if l == nil {
		return
	}
	single := func(typ raftpb.ConfChangeType, id uint64) *raftpb.ConfChangeSingle {
		return &raftpb.ConfChangeSingle{Type: typ.Enum(), NodeId: &id}
	}
	cc := &raftpb.ConfChangeV2{}
	voters, learners := l.stepper.conf.Voters, l.stepper.conf.Learners
	pick := func(ids []uint64) uint64 { return ids[s.rng.IntN(len(ids))] }
	switch r := s.rng.IntN(4); {
	case len(learners) == 0 && len(voters)+len(learners) < 7:
		cc.Changes = append(cc.Changes, single(raftpb.ConfChangeAddLearnerNode, s.nextID))
	case len(learners) > 0 && r < 2:
		cc.Changes = append(cc.Changes, single(raftpb.ConfChangeAddNode, pick(learners)))
		if r == 0 {
			cc.Changes = append(cc.Changes, single(raftpb.ConfChangeRemoveNode, pick(voters)))
		}
	case len(voters) > 3:
		cc.Changes = append(cc.Changes, single(raftpb.ConfChangeRemoveNode, pick(voters)))
	default:
		return
	}
	data, err := proto.Marshal(cc)
	if err != nil {
		s.fail("%v", err)
		return
	}
	if err := l.stepper.proposeChange(&raftpb.Entry{Type: raftpb.EntryConfChangeV2.Enum(), Data: data}, cc); err != nil {
		return
	}
	s.trace("%d: member %d proposes %v", s.step, l.id, cc)
	if cc.Changes[0].GetNodeId() == s.nextID {
		s.nextID++
		s.join(s.nextID-1, raftlog.Checkpoint{})
	}
	s.executeWork(l)
}
