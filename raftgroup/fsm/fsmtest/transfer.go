package fsmtest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"

	"dragg/internal/seed"
	"dragg/raftgroup/fsm"
)

// applyingWriter is a writer that receives a Raft snapshot. At every write, it makes the sending machine apply further entries.
type applyingWriter struct {
	bytes.Buffer
	t    *testing.T
	s    *Subject
	m    fsm.Machine
	at   int // position in the log of the next entry
	step int
}

func (w *applyingWriter) Write(p []byte) (int, error) {
	to := min(w.at+w.step, len(w.s.Log))
	w.s.apply(w.t, w.m, w.at, to)
	w.at = to
	return w.Buffer.Write(p)
}

// snapshotAfter returns the Raft snapshot after the first n entries. The machine applies further entries while it writes the snapshot.
func (s *Subject) snapshotAfter(t *testing.T, n int) (desc, stream []byte) {
	t.Helper()
	m := s.Open(t, t.TempDir())
	s.apply(t, m, 0, n)
	desc, err := m.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if len(desc) > maxDescriptor {
		t.Fatalf("a descriptor of %d bytes is too large for a log record", len(desc))
	}
	w := &applyingWriter{t: t, s: s, m: m, at: n, step: 3}
	if err := m.WriteSnapshot(t.Context(), desc, nil, w); err != nil {
		t.Fatalf("cut %d: sending: %v", n, err)
	}
	var again bytes.Buffer
	if err := m.WriteSnapshot(t.Context(), desc, nil, &again); err != nil {
		t.Fatalf("cut %d: sending again: %v", n, err)
	}
	if !bytes.Equal(w.Bytes(), again.Bytes()) {
		t.Errorf("cut %d: the stream depends on what is applied after the snapshot", n)
	}
	return desc, w.Bytes()
}

// maxDescriptor is the maximum size of a descriptor. It is far below the limit for Raft messages.
const maxDescriptor = 1 << 10

// restore restores a Raft snapshot into m, and compares the resulting state with the expected one.
func (s *Subject) restore(t *testing.T, name string, m fsm.Machine, n int, desc, stream []byte, expected expectation) {
	t.Helper()
	if err := m.Restore(t.Context(), desc, bytes.NewReader(stream)); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	s.checkState(t, name, m, n, expected)
}

// checkState checks that the machine durably contains exactly the first n entries.
func (s *Subject) checkState(t *testing.T, name string, m fsm.Machine, n int, expected expectation) {
	t.Helper()
	if got := replayStart(m); got != n {
		t.Fatalf("%s: durable up to entry %d, want %d", name, got, n)
	}
	s.same(t, name, m, expected.states[n])
}

// checkRest applies the entries after the first n, and compares the results and the final state with the expected ones.
func (s *Subject) checkRest(t *testing.T, name string, m fsm.Machine, n int, expected expectation) {
	t.Helper()
	if got := s.apply(t, m, n, len(s.Log)); !slices.Equal(got, expected.results[n:]) {
		t.Errorf("%s: the rest of the log has different results", name)
	}
	s.same(t, name+", with the rest of the log", m, expected.states[len(s.Log)])
}

// testTransfer sends Raft snapshots to a new machine and to a machine with a different state, and from there to a third
// machine.
func testTransfer(t *testing.T, s *Subject, expected expectation) {
	for _, cut := range s.cuts() {
		desc, stream := s.snapshotAfter(t, cut)
		for _, before := range []int{0, (cut * 13) % (len(s.Log) + 1), len(s.Log)} {
			what := fmt.Sprintf("cut %d restored over %d entries", cut, before)
			dir := t.TempDir()
			m := s.Open(t, dir)
			s.apply(t, m, 0, before)
			if before%2 == 0 {
				snapshot(t, m)
			}
			s.restore(t, what, m, cut, desc, stream, expected)
			m = s.Open(t, dir)
			s.checkState(t, what+" and reopened", m, cut, expected)
			s.checkRest(t, what, m, cut, expected)
			snapshot(t, m)
			s.same(t, what+", reopened at the end", s.Open(t, dir), expected.states[len(s.Log)])
		}
		second := s.Open(t, t.TempDir())
		s.restore(t, "restored", second, cut, desc, stream, expected)
		onward, err := second.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		var again bytes.Buffer
		if err := second.WriteSnapshot(t.Context(), onward, nil, &again); err != nil {
			t.Fatalf("cut %d: sending on: %v", cut, err)
		}
		third := s.Open(t, t.TempDir())
		s.restore(t, "sent on", third, cut, onward, again.Bytes(), expected)
		s.checkRest(t, "sent on", third, cut, expected)
	}
}

// interruptedReader is a reader that returns an error instead of io.EOF.
type interruptedReader struct{ r io.Reader }

var errBroken = errors.New("the connection broke")

func (b interruptedReader) Read(p []byte) (int, error) {
	n, err := b.r.Read(p)
	if errors.Is(err, io.EOF) {
		err = errBroken
	}
	return n, err
}

// testDamage restores from Raft snapshots that are truncated, interrupted or damaged. The old state must remain, even after a
// restart.
func testDamage(t *testing.T, s *Subject, expected expectation) {
	cut := len(s.Log) * 2 / 3
	desc0, stream := s.snapshotAfter(t, cut)
	otherDesc, _ := s.snapshotAfter(t, cut-1)
	rng := seed.Rand(t)
	try := func(name string, desc []byte, r io.Reader) {
		t.Helper()
		dir, before := t.TempDir(), rng.IntN(len(s.Log))
		m := s.Open(t, dir)
		s.apply(t, m, 0, before)
		snapshot(t, m)
		if err := m.Restore(t.Context(), desc, r); err == nil {
			t.Fatalf("%s: restored", name)
		}
		s.checkState(t, name, m, before, expected)
		if rng.IntN(2) == 0 {
			m = s.Open(t, dir)
			s.checkState(t, name+" and reopened", m, before, expected)
		}
		s.restore(t, name+", then whole", m, cut, desc0, stream, expected)
		s.checkRest(t, name, m, cut, expected)
	}
	for i := range 12 {
		n := len(stream) * i / 12
		if i > 9 {
			n = len(stream) - 1 - rng.IntN(40)
		}
		try(fmt.Sprintf("cut off after %d of %d bytes", n, len(stream)), desc0, bytes.NewReader(stream[:n]))
		try(fmt.Sprintf("broken off after %d of %d bytes", n, len(stream)), desc0, interruptedReader{bytes.NewReader(stream[:n])})
	}
	for i := range 40 {
		at := rng.IntN(len(stream))
		if i < 12 {
			at = i
		}
		bad := slices.Clone(stream)
		bad[at] ^= 1 << rng.IntN(8)
		try(fmt.Sprintf("byte %d of %d damaged", at, len(stream)), desc0, bytes.NewReader(bad))
	}
	try("too long", desc0, bytes.NewReader(append(slices.Clone(stream), 0)))
	try("twice", desc0, bytes.NewReader(append(slices.Clone(stream), stream...)))
	try("another descriptor", otherDesc, bytes.NewReader(stream))
	try("no descriptor", nil, bytes.NewReader(stream))
}
