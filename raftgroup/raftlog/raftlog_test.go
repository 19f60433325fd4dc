package raftlog

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/raft/v3/raftpb"

	"dragg/internal/seed"
)

var me = Identity{Cluster: "c", Group: 1, Node: 2}

func confState() *raftpb.ConfState { return &raftpb.ConfState{Voters: []uint64{2}} }

func create(t *testing.T) (string, *Log) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "wal")
	l, st, err := Create(dir, me, nil, Checkpoint{Index: 1, Term: 1, ConfState: confState()})
	if err != nil {
		t.Fatal(err)
	}
	if st.Checkpoint.Index != 1 || len(st.Entries) != 0 || st.HardState.GetCommit() != 1 {
		t.Fatalf("unexpected state of a new log: %+v", st)
	}
	return dir, l
}

func reopen(t *testing.T, dir string) (*Log, *State) {
	t.Helper()
	l, st, err := Open(dir, me, nil, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return l, st
}

func entries(from, to, term uint64, data string) (out []*raftpb.Entry) {
	for i := from; i < to; i++ {
		out = append(out, &raftpb.Entry{Index: new(i), Term: new(term), Data: fmt.Appendf(nil, "%s %d", data, i)})
	}
	return out
}

func save(t *testing.T, l *Log, term, commit uint64, list []*raftpb.Entry) {
	t.Helper()
	if err := l.Save(&raftpb.HardState{Term: new(term), Vote: new(uint64(2)), Commit: new(commit)}, list); err != nil {
		t.Fatal(err)
	}
}

func closeLog(t *testing.T, l *Log) {
	t.Helper()
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestSaveAndOpen(t *testing.T) {
	dir, l := create(t)
	save(t, l, 1, 1, entries(2, 10, 1, "a"))
	save(t, l, 3, 9, entries(7, 12, 3, "b")) // a new leader replaces the last entries
	if err := l.Save(nil, nil); err != nil {
		t.Error(err)
	}
	if err := l.Save(nil, entries(12, 13, 3, "c")); err != nil {
		t.Error(err)
	}
	closeLog(t, l)
	l, st := reopen(t, dir)
	if st.Checkpoint.Index != 1 || st.HardState.GetTerm() != 3 || st.HardState.GetCommit() != 9 || len(st.Entries) != 11 {
		t.Fatalf("unexpected state: checkpoint %+v, hard state %v, %d entries", st.Checkpoint, st.HardState, len(st.Entries))
	}
	for i, e := range st.Entries {
		want, term := "a", uint64(1)
		if e.GetIndex() >= 7 {
			want, term = "b", 3
		}
		if e.GetIndex() == 12 {
			want = "c"
		}
		if e.GetIndex() != uint64(i+2) || e.GetTerm() != term || string(e.GetData()) != fmt.Sprintf("%s %d", want, i+2) {
			t.Errorf("unexpected entry %d: %v", i, e)
		}
	}
	save(t, l, 3, 12, entries(13, 15, 3, "d"))
	closeLog(t, l)
	l, st = reopen(t, dir)
	if len(st.Entries) != 13 {
		t.Errorf("%d entries after a second restart, want 13", len(st.Entries))
	}
	closeLog(t, l)
}

// After SaveCheckpoint, a log begins with the checkpoint when it is opened again. The older segments are deleted.
func TestCheckpointsTrimTheLog(t *testing.T) {
	dir, l := create(t)
	big := strings.Repeat("x", 1<<20)
	segments := func() int {
		t.Helper()
		names, err := filepath.Glob(filepath.Join(dir, "*.wal"))
		if err != nil {
			t.Fatal(err)
		}
		return len(names)
	}
	for i := uint64(2); i < 80; i++ {
		save(t, l, 1, i, entries(i, i+1, 1, big))
	}
	before := segments()
	if err := l.SaveCheckpoint(Checkpoint{Index: 70, Term: 1, ConfState: confState()}); err != nil {
		t.Fatal(err)
	}
	if after := segments(); before < 3 || after >= before {
		t.Errorf("%d segments before the checkpoint, %d after it; want fewer", before, after)
	}
	closeLog(t, l)
	l, st := reopen(t, dir)
	if st.Checkpoint.Index != 70 || st.Checkpoint.Term != 1 || !slices.Equal(st.Checkpoint.ConfState.GetVoters(), []uint64{2}) || len(st.Entries) != 9 ||
		st.Entries[0].GetIndex() != 71 {
		t.Errorf("unexpected state: checkpoint %+v, %d entries", st.Checkpoint, len(st.Entries))
	}
	if err := l.SaveCheckpoint(Checkpoint{Index: 79, Term: 1, ConfState: confState()}); err != nil {
		t.Fatal(err)
	}
	closeLog(t, l)
	l, st = reopen(t, dir)
	if st.Checkpoint.Index != 79 || len(st.Entries) != 0 {
		t.Errorf("unexpected state: checkpoint %+v, %d entries", st.Checkpoint, len(st.Entries))
	}
	save(t, l, 1, 80, entries(80, 81, 1, "after"))
	closeLog(t, l)
	l, st = reopen(t, dir)
	if len(st.Entries) != 1 || string(st.Entries[0].GetData()) != "after 80" {
		t.Errorf("unexpected entries after the log was truncated: %v", st.Entries)
	}
	closeLog(t, l)
}

// ReadIdentity returns the owner of a log, and Open rejects another owner.
func TestIdentity(t *testing.T) {
	if _, ok, err := ReadIdentity(filepath.Join(t.TempDir(), "none")); ok || err != nil {
		t.Errorf("ReadIdentity of a directory without a log: found %v, error %v", ok, err)
	}
	dir, l := create(t)
	save(t, l, 1, 2, entries(2, 4, 1, "x"))
	closeLog(t, l)
	if id, ok, err := ReadIdentity(dir); !ok || err != nil || id != me {
		t.Errorf("identity %+v, found %v, error %v", id, ok, err)
	}
	for _, other := range []Identity{{"d", 1, 2}, {"c", 2, 2}, {"c", 1, 3}} {
		if _, _, err := Open(dir, other, nil, slog.New(slog.DiscardHandler)); !errors.Is(err, ErrIdentity) {
			t.Errorf("Open with identity %+v: error %v, want ErrIdentity", other, err)
		}
	}
	l, _ = reopen(t, dir) // the log is no longer locked
	closeLog(t, l)
	if _, _, err := Create(dir, me, nil, Checkpoint{Index: 1, Term: 1, ConfState: confState()}); err == nil {
		t.Error("Create replaced an existing log")
	}
}

// tail returns the path, the content and the number of used bytes of the newest segment.
func tail(t *testing.T, dir string) (path string, content []byte, used int) {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	slices.Sort(names)
	path = names[len(names)-1]
	if content, err = os.ReadFile(path); err != nil {
		t.Fatal(err)
	}
	return path, content, len(bytes.TrimRight(content, "\x00"))
}

// If the last write is incomplete, Open removes it and keeps all entries that were synced before. In the test, the write ends
// at any byte, or at the end of a disk sector with zeros after it.
func TestTornTail(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	dir, l := create(t)
	save(t, l, 1, 5, entries(2, 6, 1, "synced"))
	_, _, synced := tail(t, dir)
	save(t, l, 1, 5, entries(6, 10, 1, strings.Repeat("torn", 300)))
	closeLog(t, l)
	path, whole, used := tail(t, dir)
	rng := seed.Rand(t)
	repaired := 0
	for range seed.Rounds(25, 300) {
		cut := synced + rng.IntN(used-synced+1)
		left := slices.Clone(whole[:cut])
		if rng.IntN(2) == 0 {
			cut = max(cut&^511, synced)
			left = append(slices.Clone(whole[:cut]), make([]byte, len(whole)-cut)...)
		}
		if err := os.WriteFile(path, left, 0o600); err != nil {
			t.Fatal(err)
		}
		var said bytes.Buffer
		l, st, err := Open(dir, me, nil, slog.New(slog.NewTextHandler(&said, nil)))
		if err != nil {
			t.Fatalf("log cut at byte %d of %d: %v", cut, used, err)
		}
		if strings.Contains(said.String(), "removed an incomplete write") {
			repaired++
		}
		if len(st.Entries) < 4 || len(st.Entries) > 8 {
			t.Fatalf("log cut at byte %d: %d entries, want 4 to 8", cut, len(st.Entries))
		}
		for i, e := range st.Entries {
			if e.GetIndex() != uint64(i+2) {
				t.Fatalf("log cut at byte %d: entry %d has index %d", cut, i, e.GetIndex())
			}
		}
		save(t, l, 2, 5, entries(uint64(len(st.Entries)+2), uint64(len(st.Entries)+3), 2, "next"))
		closeLog(t, l)
		l, again := reopen(t, dir)
		if len(again.Entries) != len(st.Entries)+1 {
			t.Fatalf("log cut at byte %d: %d entries after another one was saved, want one more than before", cut, len(again.Entries))
		}
		closeLog(t, l)
		if broken, err := filepath.Glob(path + ".broken"); err == nil {
			for _, b := range broken {
				if err := os.Remove(b); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	if repaired == 0 {
		t.Error("test too weak: no log was repaired")
	}
}

// If a log is damaged, Open returns either an error or all committed entries. It must not mistake damage for an incomplete write,
// because it would then remove the committed entries that follow. The test changes single bits.
func TestDamageIsRefused(t *testing.T) {
	const last = 39
	dir, l := create(t)
	for i := uint64(2); i <= last; i++ {
		save(t, l, 1, i-1, entries(i, i+1, 1, "a longer text, so that most bits are those of entries"))
	}
	save(t, l, 1, last, nil)
	closeLog(t, l)
	path, whole, used := tail(t, dir)
	rng := seed.Rand(t)
	refused, flips := 0, 300
	for range flips {
		at := rng.IntN(used)
		b := slices.Clone(whole[:used+4096])
		b[at] ^= 1 << rng.IntN(8)
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		l, st, err := Open(dir, me, nil, slog.New(slog.DiscardHandler))
		if err != nil {
			refused++
			continue
		}
		for i, e := range st.Entries {
			if e.GetIndex() != uint64(i+2) || !strings.HasPrefix(string(e.GetData()), "a longer text") {
				t.Fatalf("bit flipped at %d: unexpected entry %d: %v", at, i, e)
			}
		}
		if len(st.Entries) < last-1 {
			t.Errorf("bit flipped in byte %d of %d: the log opened with %d of %d entries", at, used, len(st.Entries), last-1)
		}
		closeLog(t, l)
	}
	if refused < flips*9/10 {
		t.Errorf("%d of %d damaged logs were refused, want at least 90%%", refused, flips)
	}
}

// After a power loss, the last write of a follower may be incomplete. The follower has not acknowledged it. The first page of the
// write can be missing while later pages are on disk. Open must not report this as damage, even if the leader sent the commit
// index together with the entries.
func TestTornWriteOfCommittedEntries(t *testing.T) {
	dir, l := create(t)
	save(t, l, 1, 5, entries(2, 11, 1, "a"))
	names, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	if err != nil {
		t.Fatal(err)
	}
	end, err := readSegment(names[0])
	if err != nil {
		t.Fatal(err)
	}
	save(t, l, 1, 12, entries(11, 14, 1, strings.Repeat("x", 5000)))
	closeLog(t, l)
	b, err := os.ReadFile(names[0])
	if err != nil {
		t.Fatal(err)
	}
	clear(b[end.offset : (end.offset/4096+1)*4096])
	if err := os.WriteFile(names[0], b, 0o600); err != nil {
		t.Fatal(err)
	}
	reopened, st, err := Open(dir, me, nil, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	if n := len(st.Entries); n == 0 || st.Entries[n-1].GetIndex() != 10 {
		t.Errorf("%d entries remain: %v; want the last one to have index 10", n, st.Entries)
	}
	closeLog(t, reopened)
}
