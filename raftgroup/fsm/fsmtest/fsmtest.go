package fsmtest

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/internal/seed"
	"dragg/raftgroup/fsm"
)

// Subject describes the machine under test.
type Subject struct {
	// Open opens the machine in dir. The first call creates an empty machine. Each later call simulates a restart after a
	// crash. The previous machine is no longer used, and the state that it has not made durable may be lost.
	Open func(t *testing.T, dir string) fsm.Machine
	// Log contains the commands to apply. It should contain some that the machine refuses.
	Log [][]byte
	// Describe returns the complete state as bytes. The bytes must be equal if two machines have the same state.
	Describe func(t *testing.T, m fsm.Machine) []byte
	// Result formats a result of Apply. Default: fmt.Sprint.
	Result func(result any) string
	// Cuts is the approximate number of log positions at which the suite simulates a crash; 0 for all positions.
	Cuts int
}

// Run checks that the machine satisfies the contract of fsm.Machine.
func Run(t *testing.T, s Subject) {
	if s.Result == nil {
		s.Result = func(result any) string { return fmt.Sprint(result) }
	}
	want := s.straight(t)
	for _, c := range []struct {
		name string
		test func(*testing.T, *Subject, expectation)
	}{
		{"same log same state", testDeterminism},
		{"batches do not matter", testBatches},
		{"commands that share an entry", testShared},
		{"crash before a snapshot", testNoSnapshot},
		{"snapshot and crash at each place", testSnapshots},
		{"replay over what survived", testReplay},
		{"snapshot while entries are applied", testConcurrent},
		{"garbage is refused", testGarbage},
		{"a command without data", testEmpty},
		{"sent to another replica", testTransfer},
		{"damaged on the way", testDamage},
		{"broken off and gone on with", testResume},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, &s, want) })
	}
}

// expectation contains the expected states and results. They are from a machine that applied the log without interruption.
type expectation struct {
	states  [][]byte // states[i] is the state before entry i
	results []string
}

func (s *Subject) straight(t *testing.T) expectation {
	t.Helper()
	m := s.Open(t, t.TempDir())
	out := expectation{states: [][]byte{s.Describe(t, m)}}
	for i := range s.Log {
		out.results = append(out.results, s.apply(t, m, i, i+1)...)
		out.states = append(out.states, s.Describe(t, m))
	}
	if d := m.Durable(); d != 0 {
		t.Errorf("durable up to %d without a snapshot", d)
	}
	return out
}

// apply applies the elements [from, to) of s.Log, and returns the results as text.
func (s *Subject) apply(t *testing.T, m fsm.Machine, from, to int) []string {
	t.Helper()
	if from == to {
		return nil
	}
	cmds := make([]fsm.Command, 0, to-from)
	for i := from; i < to; i++ {
		cmds = append(cmds, fsm.Command{Index: indexOf(i), Term: 2, Data: slices.Clone(s.Log[i])})
	}
	return s.applyAll(t, m, cmds)
}

func (s *Subject) applyAll(t *testing.T, m fsm.Machine, cmds []fsm.Command) []string {
	t.Helper()
	results, err := m.Apply(cmds)
	if err != nil {
		t.Fatalf("entries %d to %d: %v", cmds[0].Index, cmds[len(cmds)-1].Index, err)
	}
	if len(results) != len(cmds) {
		t.Fatalf("%d results for %d entries", len(results), len(cmds))
	}
	out := make([]string, len(results))
	for i, r := range results {
		out[i] = s.Result(r)
	}
	return out
}

// first is the index of the first entry in the tests. In a real log, lower indexes belong to entries without commands.
const first = 3

// indexOf returns the log index of an element of Subject.Log.
func indexOf(entry int) uint64 { return uint64(entry) + first }

// replayStart returns the index in Subject.Log of the first entry that the machine must apply after a restart.
func replayStart(m fsm.Machine) int {
	if d := m.Durable(); d >= first {
		return int(d-first) + 1
	}
	return 0
}

// cuts returns the log positions at which to simulate a crash.
func (s *Subject) cuts() []int {
	step := 1
	if s.Cuts > 0 {
		step = max(1, len(s.Log)/s.Cuts)
	}
	var out []int
	for i := 0; i <= len(s.Log); i += step {
		out = append(out, i)
	}
	return out
}

func (s *Subject) same(t *testing.T, name string, m fsm.Machine, want []byte) {
	t.Helper()
	if got := s.Describe(t, m); !bytes.Equal(got, want) {
		t.Errorf("%s: the state differs\n got %s\nwant %s", name, clip(got), clip(want))
	}
}

func clip(b []byte) []byte { return b[:min(len(b), 2000)] }

func testDeterminism(t *testing.T, s *Subject, expected expectation) {
	m := s.Open(t, t.TempDir())
	for i := range s.Log {
		if got := s.apply(t, m, i, i+1); got[0] != expected.results[i] {
			t.Errorf("entry %d returned %s on one replica and %s on another", i, got[0], expected.results[i])
		}
		s.same(t, fmt.Sprintf("after entry %d", i), m, expected.states[i+1])
	}
}

func testBatches(t *testing.T, s *Subject, expected expectation) {
	for _, seed := range seed.Series(t, 5) {
		rng := rand.New(rand.NewPCG(seed, 1))
		m := s.Open(t, t.TempDir())
		var got []string
		for at := 0; at < len(s.Log); {
			n := min(1+rng.IntN(8), len(s.Log)-at)
			got = append(got, s.apply(t, m, at, at+n)...)
			at += n
		}
		if !slices.Equal(got, expected.results) {
			t.Errorf("seed %d: the results depend on the sizes of the batches", seed)
		}
		s.same(t, fmt.Sprintf("seed %d", seed), m, expected.states[len(s.Log)])
	}
}

// testShared applies several commands with the same log index. The results and the state must be the same as with a separate index for
// each. After a snapshot, the index that the method Durable returns must cover all of them.
func testShared(t *testing.T, s *Subject, expected expectation) {
	for _, seed := range seed.Series(t, 5) {
		rng := rand.New(rand.NewPCG(seed, 2))
		dir := t.TempDir()
		m := s.Open(t, dir)
		var got []string
		for at := 0; at < len(s.Log); {
			n := min(1+rng.IntN(8), len(s.Log)-at)
			var cmds []fsm.Command
			for i := at; i < at+n; i++ {
				cmds = append(cmds, fsm.Command{Index: indexOf(at + n - 1), Term: 2, Data: slices.Clone(s.Log[i])})
			}
			got = append(got, s.applyAll(t, m, cmds)...)
			at += n
			if rng.IntN(4) == 0 {
				snapshot(t, m)
				if m = s.Open(t, dir); replayStart(m) != at {
					t.Fatalf("seed %d: reopened at %d after a snapshot at %d", seed, replayStart(m), at)
				}
			}
		}
		if !slices.Equal(got, expected.results) {
			t.Errorf("seed %d: commands that share an entry have different results", seed)
		}
		s.same(t, fmt.Sprintf("seed %d", seed), m, expected.states[len(s.Log)])
	}
}

func testNoSnapshot(t *testing.T, s *Subject, expected expectation) {
	dir := t.TempDir()
	s.apply(t, s.Open(t, dir), 0, len(s.Log))
	m := s.Open(t, dir)
	if d := m.Durable(); d != 0 {
		t.Fatalf("durable up to %d without a snapshot", d)
	}
	s.apply(t, m, 0, len(s.Log))
	s.same(t, "replayed", m, expected.states[len(s.Log)])
}

func testSnapshots(t *testing.T, s *Subject, expected expectation) {
	for _, cut := range s.cuts() {
		dir := t.TempDir()
		m := s.Open(t, dir)
		s.apply(t, m, 0, cut)
		snapshot(t, m)
		if got, want := m.Durable(), uint64(0); cut > 0 && got != indexOf(cut-1) || cut == 0 && got != want {
			t.Fatalf("cut %d: durable up to %d after a snapshot", cut, got)
		}
		m = s.Open(t, dir)
		if got := replayStart(m); got != cut {
			t.Fatalf("cut %d: reopened at %d", cut, got)
		}
		s.same(t, fmt.Sprintf("reopened at cut %d", cut), m, expected.states[cut])
		got := s.apply(t, m, cut, len(s.Log))
		if !slices.Equal(got, expected.results[cut:]) {
			t.Errorf("cut %d: the rest of the log has different results", cut)
		}
		s.same(t, fmt.Sprintf("after cut %d", cut), m, expected.states[len(s.Log)])
	}
}

// testReplay simulates a crash after some entries that follow a Raft snapshot. Effects of these entries may be on disk, and the
// entries are applied again.
func testReplay(t *testing.T, s *Subject, expected expectation) {
	for _, cut := range s.cuts() {
		dir := t.TempDir()
		m := s.Open(t, dir)
		s.apply(t, m, 0, cut)
		snapshot(t, m)
		s.apply(t, m, cut, min(cut+7, len(s.Log)))
		m = s.Open(t, dir)
		if got := replayStart(m); got != cut {
			t.Fatalf("cut %d: reopened at %d: durable may only move by a snapshot", cut, got)
		}
		s.apply(t, m, cut, len(s.Log))
		snapshot(t, m)
		s.same(t, fmt.Sprintf("replayed from cut %d", cut), m, expected.states[len(s.Log)])
		s.same(t, fmt.Sprintf("reopened after the replay from cut %d", cut), s.Open(t, dir), expected.states[len(s.Log)])
	}
}

func snapshot(t *testing.T, m fsm.Machine) {
	t.Helper()
	if _, err := m.Snapshot(); err != nil {
		t.Fatal(err)
	}
}

// testConcurrent takes Raft snapshots while commands are applied. It is most useful with the race detector.
func testConcurrent(t *testing.T, s *Subject, expected expectation) {
	dir := t.TempDir()
	m := s.Open(t, dir)
	stop, done := make(chan struct{}), make(chan error, 1)
	go func() {
		var last uint64
		for {
			select {
			case <-stop:
				done <- nil
				return
			default:
			}
			if _, err := m.Snapshot(); err != nil {
				done <- err
				return
			}
			if d := m.Durable(); d < last {
				done <- errors.New("durable went back")
				return
			} else {
				last = d
			}
		}
	}()
	for i := range s.Log {
		s.apply(t, m, i, i+1)
	}
	close(stop)
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	s.same(t, "at the end", m, expected.states[len(s.Log)])
	m = s.Open(t, dir)
	s.apply(t, m, replayStart(m), len(s.Log))
	s.same(t, "reopened", m, expected.states[len(s.Log)])
}

func testGarbage(t *testing.T, s *Subject, _ expectation) {
	for _, data := range [][]byte{{0xff}, []byte("\x0a\xff\xff\xff\xff\x0f"), bytes.Repeat([]byte{0x12}, 64)} {
		m := s.Open(t, t.TempDir())
		if _, err := m.Apply([]fsm.Command{{Index: first, Term: 2, Data: data}}); err == nil {
			t.Errorf("entry %x was applied", data)
		}
	}
}

// testEmpty inserts a command without data into the log. It must have no effect except on Durable.
func testEmpty(t *testing.T, s *Subject, expected expectation) {
	for _, cut := range s.cuts() {
		dir := t.TempDir()
		m := s.Open(t, dir)
		s.apply(t, m, 0, cut)
		index := indexOf(cut)
		if _, err := m.Apply([]fsm.Command{{Index: index, Term: 2}}); err != nil {
			t.Fatalf("at %d: %v", index, err)
		}
		snapshot(t, m)
		if d := m.Durable(); d != index {
			t.Errorf("durable up to %d after a snapshot at %d", d, index)
		}
		state := s.Describe(t, m)
		m = s.Open(t, dir)
		s.same(t, fmt.Sprintf("reopened after an empty command at %d", index), m, state)
		for i := cut; i < len(s.Log); i++ {
			results, err := m.Apply([]fsm.Command{{Index: indexOf(i + 1), Term: 2, Data: slices.Clone(s.Log[i])}})
			if err != nil {
				t.Fatalf("entry %d: %v", i, err)
			}
			if got := s.Result(results[0]); got != expected.results[i] {
				t.Errorf("entry %d returned %s, but %s after an empty command at %d", i, expected.results[i], got, index)
			}
		}
	}
}
