package audit

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"dragg/internal/neighbors"

	"dragg/internal/fault"
)

func open(t *testing.T, dir string, opts Options) *Log {
	t.Helper()
	opts.Logger = slog.New(slog.DiscardHandler)
	l, err := Open(dir, opts)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func record(t *testing.T, l *Log, n int) {
	t.Helper()
	for i := range n {
		if err := l.Record(Event{User: "ann", What: "login", On: fmt.Sprint(i)}, nil); err != nil {
			t.Fatal(err)
		}
	}
}

func verify(t *testing.T, dir string) Summary {
	t.Helper()
	s, err := Verify(dir, 0, "")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// The chain of hashes continues over files and restarts, and after a power loss.
func TestChain(t *testing.T) {
	dir := t.TempDir()
	for round := 1; round <= 3; round++ {
		l := open(t, dir, Options{Node: "n1", MaxBytes: 1000})
		record(t, l, 10)
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		s := verify(t, dir)
		if s.Lines != 10*round || s.First != 1 || s.Last != uint64(10*round) || s.Files < 2*round || len(s.Problems) > 0 {
			t.Fatalf("after %d rounds: %+v", round, s)
		}
		files, _ := list(dir)
		last, err := os.OpenFile(files[len(files)-1].path, os.O_APPEND|os.O_WRONLY, 0)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := last.WriteString(`{"time":"2026-`); err != nil {
			t.Fatal(err)
		}
		if err := last.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// While the log is in use, its lines can be read in pieces. A piece can begin in any file.
func TestLines(t *testing.T) {
	l := open(t, t.TempDir(), Options{Node: "n1", MaxBytes: 1000})
	defer func() { _ = l.Close() }()
	record(t, l, 20)
	for _, c := range []struct{ from, most, first, count int }{{0, 100, 1, 20}, {1, 3, 1, 3}, {7, 6, 7, 6}, {19, 9, 19, 2}, {21, 9, 0, 0}} {
		text, err := l.Lines(uint64(c.from), c.most)
		if err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
		if c.count == 0 {
			if len(text) > 0 {
				t.Errorf("%+v: %s", c, text)
			}
			continue
		}
		if len(lines) != c.count || !strings.Contains(lines[0], fmt.Sprintf(`"seq":%d,`, c.first)) {
			t.Errorf("%+v: %d lines, the first is %s", c, len(lines), lines[0])
		}
	}
}

// Verify finds changes to the log, but accepts that old files were deleted.
func TestVerifyFindsChanges(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(lines []string) []string
		want   string
	}{
		{"nothing", func(l []string) []string { return l }, ""},
		{"other user", func(l []string) []string { l[3] = strings.Replace(l[3], "ann", "bob", 1); return l }, ":5: the line before this one was changed"},
		{"first line", func(l []string) []string {
			l[0] = strings.Replace(l[0], `"previous":""`, `"previous":"x"`, 1)
			return l
		}, ":1: the first line was changed"},
		{"removed line", func(l []string) []string { return append(l[:3], l[4:]...) }, ":4: 1 lines before this one are missing, from line 4"},
		{"swapped lines", func(l []string) []string { l[3], l[4] = l[4], l[3]; return l }, ":5: line 4 follows line 5"},
		{"repeated line", func(l []string) []string { return append(l[:4], l[3:]...) }, ":5: line 4 follows line 4"},
		{"damaged line", func(l []string) []string { l[3] = "x" + l[3]; return l }, ":4: the line is damaged"},
		{"old files deleted", func(l []string) []string { return l[4:] }, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			l := open(t, dir, Options{})
			record(t, l, 8)
			if err := l.Close(); err != nil {
				t.Fatal(err)
			}
			path := filepath.Join(dir, "audit-000000000001.jsonl")
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			lines := c.change(strings.SplitAfter(strings.TrimSpace(string(text))+"\n", "\n"))
			if err := os.WriteFile(path, []byte(strings.Join(lines, "")), 0o600); err != nil {
				t.Fatal(err)
			}
			problems := verify(t, dir).Problems
			if found := strings.Join(problems, "\n"); (c.want == "") != (found == "") || !strings.Contains(found, c.want) {
				t.Errorf("problems: %q, want %q", found, c.want)
			}
		})
	}
}

// If the hash of a line is known from the ordinary log, Verify detects that the newest lines were removed or replaced.
func TestVerifyKnownLine(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	for _, d := range []string{dir, other} {
		l := open(t, d, Options{})
		record(t, l, 5)
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
	newest := verify(t, dir)
	for _, c := range []struct {
		name  string
		dir   string
		known uint64
		want  string
	}{
		{"unchanged", dir, newest.Last, ""},
		{"written anew", other, newest.Last, "was changed after it was written"},
		{"cut off", dir, newest.Last + 1, "the last line is 5, although line 6 was written"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := Verify(c.dir, c.known, newest.Hash)
			if found := strings.Join(s.Problems, "\n"); err != nil || (found == "") != (c.want == "") || !strings.Contains(found, c.want) {
				t.Errorf("problems %q, want %q; error %v", found, c.want, err)
			}
		})
	}
}

// Many refusals add only a few lines to the log, but the lines contain the number of all refusals.
func TestRefusalsAreCounted(t *testing.T) {
	dir, began := t.TempDir(), time.Now()
	l := open(t, dir, Options{})
	refused := fault.New(fault.Unauthenticated, "wrong password")
	for i := range 100_000 {
		l.Note(Event{User: fmt.Sprint("user", i%5000), From: "10.0.0.7", What: "login"}, refused)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	s := verify(t, dir)
	windows := 1 + int(time.Since(began)/repeatWindow)
	if s.Lines > windows*2*(maxRepeats+1) || len(s.Problems) > 0 {
		t.Errorf("%+v", s)
	}
	total := 0
	eventsIn(t, dir, func(e Event) { total += max(e.Times, 1) })
	if total != 100_000 {
		t.Errorf("%d refusals are counted", total)
	}
}

// While the disk fails, Check and Record return errors. Afterwards, the log contains all events.
func TestDiskFails(t *testing.T) {
	dir := t.TempDir()
	failed := 0
	l := open(t, dir, Options{Failed: func() { failed++ }})
	record(t, l, 1)
	good := l.file
	broken, err := os.Open(good.Name()) // a file that can only be read, so that writing fails
	if err != nil {
		t.Fatal(err)
	}
	l.mu.Lock()
	l.file = broken
	l.mu.Unlock()
	if err := l.Record(Event{What: "drop everything"}, nil); err == nil {
		t.Error("an event was recorded without a disk")
	}
	if err := l.Check(); err == nil || failed == 0 {
		t.Errorf("Check returns %v after %d failures", err, failed)
	}
	l.mu.Lock()
	l.file = good
	l.mu.Unlock()
	record(t, l, 1)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if s := verify(t, dir); s.Lines != 3 || len(s.Problems) > 0 {
		t.Errorf("%+v", s)
	}
}

func TestOldFilesAreDeleted(t *testing.T) {
	dir := t.TempDir()
	neighbors.Plant(t, dir, "audit-0.jsonl", "audit-20261201.jsonl", "audit.log")
	l := open(t, dir, Options{MaxBytes: 500, MaxAge: time.Hour})
	record(t, l, 20)
	l.deleteOld(time.Now().Add(2 * time.Hour))
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	if s := verify(t, dir); s.Files != 1 || s.Last != 20 || s.First == 1 || len(s.Problems) > 0 {
		t.Errorf("%+v", s)
	}
}

// eventsIn calls visit with every event of a log.
func eventsIn(t *testing.T, dir string, visit func(Event)) {
	t.Helper()
	files, err := list(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		text, err := os.ReadFile(f.path)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range bytes.Split(bytes.TrimSpace(text), []byte{'\n'}) {
			var e Event
			if err := json.Unmarshal(line, &e); err != nil {
				t.Fatal(err)
			}
			visit(e)
		}
	}
}

// FuzzVerify checks that Verify does not panic, whatever a log contains.
func FuzzVerify(f *testing.F) {
	f.Add([]byte("{}\n{}\n"))
	f.Add(bytes.Repeat([]byte("x\n"), 30))
	f.Fuzz(func(t *testing.T, content []byte) {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "audit-000000000001.jsonl"), content, 0o600); err != nil {
			t.Fatal(err)
		}
		if s := verify(t, dir); len(s.Problems) > maxProblems {
			t.Errorf("%d problems", len(s.Problems))
		}
	})
}
