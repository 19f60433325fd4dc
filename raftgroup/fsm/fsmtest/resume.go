package fsmtest

import (
	"bytes"
	"slices"
	"testing"

	"dragg/internal/seed"
	"dragg/raftgroup/fsm"
)

// testResume interrupts transfers of a Raft snapshot, some of them several times and with a crash of the receiver. The old
// state must remain until the transfer is complete. A machine that does not keep partial data receives everything again.
func testResume(t *testing.T, s *Subject, expected expectation) {
	cut := len(s.Log) * 2 / 3
	source := s.Open(t, t.TempDir())
	s.apply(t, source, 0, cut)
	desc, err := source.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	whole := rest(t, source, desc, nil)
	kept := 0
	for i := range 24 {
		rng := seed.Stream(t, uint64(i))
		dir, before := t.TempDir(), rng.IntN(cut)
		m := s.Open(t, dir)
		s.apply(t, m, 0, before)
		snapshot(t, m)
		stream := whole
		for range 1 + rng.IntN(3) {
			n := rng.IntN(len(stream))
			if err := m.Restore(t.Context(), desc, interruptedReader{bytes.NewReader(stream[:n])}); err == nil {
				t.Fatalf("a stream was restored that broke off after %d of %d bytes", n, len(stream))
			}
			s.checkState(t, "broken off", m, before, expected)
			if rng.IntN(2) == 0 {
				m = s.Open(t, dir)
				s.checkState(t, "broken off and reopened", m, before, expected)
			}
			if m.ResumePoint([]byte("another")) != nil {
				t.Fatal("the receiver reports a resume point for an unknown state")
			}
			stream = rest(t, source, desc, m.ResumePoint(desc))
			if len(stream) < len(whole) {
				kept++
			}
		}
		bad := slices.Clone(stream)
		bad[rng.IntN(len(bad))] ^= 1 << rng.IntN(8)
		if err := m.Restore(t.Context(), desc, bytes.NewReader(bad)); err == nil {
			t.Fatal("a damaged rest was restored")
		}
		s.checkState(t, "with a damaged rest", m, before, expected)
		stream = rest(t, source, desc, m.ResumePoint(desc))
		s.restore(t, "the rest restored", m, cut, desc, stream, expected)
		if m.ResumePoint(desc) != nil {
			t.Fatal("a partial snapshot remains after the restore")
		}
		s.checkRest(t, "the rest restored", m, cut, expected)
	}
	if same := rest(t, source, desc, []byte("no position")); !bytes.Equal(same, whole) {
		t.Error("a receiver with an invalid resume point does not receive everything")
	}
	t.Logf("%d transfers resumed", kept)
}

func rest(t *testing.T, m fsm.Machine, desc, after []byte) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := m.WriteSnapshot(t.Context(), desc, after, &out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
