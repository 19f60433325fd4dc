package raftgroup

import (
	"bytes"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"dragg/internal/simtime"
	"dragg/raftgroup/fsm"
)

// batchSizeRecorder is a machine that records the size of the largest batch that it has received.
type batchSizeRecorder struct {
	*sumMachine
	mu       sync.Mutex
	maxBytes int // guarded by mu
}

func (m *batchSizeRecorder) Apply(cmds []fsm.Command) ([]any, error) {
	size := 0
	for _, c := range cmds {
		size += len(c.Data)
	}
	m.mu.Lock()
	m.maxBytes = max(m.maxBytes, size)
	m.mu.Unlock()
	return m.sumMachine.Apply(cmds)
}

// After a restart, the log is applied in several batches, so that progress can be logged between them.
func TestBacklogIsAppliedInPieces(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		dir, disk := filepath.Join(t.TempDir(), "wal"), &sumDisk{}
		g, stop := startGroup(t, dir, openSum(disk), 1<<30)
		for range 12 {
			if _, err := propose(g, 1, 1<<20); err != nil {
				t.Fatal(err)
			}
		}
		if err := stop(); err != nil {
			t.Fatal(err)
		}
		m := &batchSizeRecorder{sumMachine: openSum(disk)}
		g, stop = startGroup(t, dir, m, 1<<30)
		if sum := add(t, g, 1); sum != 13 {
			t.Errorf("sum %d, want 13", sum)
		}
		if err := stop(); err != nil {
			t.Fatal(err)
		}
		if m.maxBytes < 1<<20 || m.maxBytes > maxApplyBytes+2<<20 {
			t.Errorf("the largest batch has %d bytes, want about %d", m.maxBytes, maxApplyBytes)
		}
	})
}

func TestBatchLen(t *testing.T) {
	size := func(n int) committedEntry { return committedEntry{entry: &raftpb.Entry{Data: make([]byte, n)}} }
	for name, c := range map[string]struct {
		commits []committedEntry
		want    int
	}{
		"all":                 {[]committedEntry{size(1), size(2)}, 2},
		"up to a snapshot":    {[]committedEntry{size(1), {snapshot: &raftpb.Message{}}, size(1)}, 1},
		"up to the bound":     {[]committedEntry{size(maxApplyBytes - 1), size(1), size(1)}, 2},
		"one that is too big": {[]committedEntry{size(maxApplyBytes + 1), size(1)}, 1},
	} {
		if got := batchLen(c.commits); got != c.want {
			t.Errorf("%s: batch length %d, want %d", name, got, c.want)
		}
	}
}

func TestReplayReportsProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		entries := []*raftpb.Entry{}
		for i := range uint64(5) {
			index := i + 1
			entries = append(entries, &raftpb.Entry{Index: &index, Data: make([]byte, 10)})
		}
		var b replayProgress
		b.advance(1, 10) // has no effect before start is called
		b.start(entries, 2, slog.New(slog.NewTextHandler(&out, nil)))
		b.advance(3, 10)
		if out.Len() > 0 {
			t.Errorf("unexpected log line at the start: %s", &out)
		}
		b.loggedAt = time.Now().Add(-progressInterval)
		b.advance(4, 10)
		b.advance(5, 10)
		b.advance(6, 10)
		lines := strings.Split(strings.TrimSpace(out.String()), "\n")
		if len(lines) != 2 || !strings.Contains(lines[0], "bytes=20 total=30") || !strings.Contains(lines[1], "entries=3 bytes=30") {
			t.Errorf("unexpected log:\n%s", &out)
		}
	})
}
