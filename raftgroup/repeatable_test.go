package raftgroup

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"
	"time"

	"dragg/internal/simtime"
)

// A sole member applies repeatable commands before it writes them. A crash removes only such commands, and only from the end of the log.
func TestCrashAfterRepeatableCommands(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "wal")
		g, stop := startGroup(t, dir, openSum(&sumDisk{}), 1<<30)
		repeatable := func(n uint64) {
			if _, err := g.ProposeRepeatable(t.Context(), binary.BigEndian.AppendUint64(nil, n)); err != nil {
				t.Fatal(err)
			}
		}
		check := func(moment string, want uint64) {
			t.Helper()
			crashed := filepath.Join(t.TempDir(), "wal")
			if err := copySegments(crashed, dir); err != nil {
				t.Fatal(err)
			}
			next, stop := startGroup(t, crashed, openSum(&sumDisk{}), 1<<30)
			if got, err := add(t, next, 0), stop(); got != want || err != nil {
				t.Errorf("crash %s: sum %d, want %d; error %v", moment, got, want, err)
			}
		}
		add(t, g, 1)
		repeatable(10)
		repeatable(20)
		check("after repeatable commands", 1)
		add(t, g, 100)
		repeatable(1000)
		check("after a usual command", 131)
		if err := g.Flush(); err != nil {
			t.Fatal(err)
		}
		check("after Flush", 1131)
		repeatable(10_000)
		time.Sleep(2 * g.cfg.TickInterval)
		check("after a tick", 11_131)
		repeatable(100_000)
		if err := stop(); err != nil {
			t.Fatal(err)
		}
		check("after the stop", 111_131)
	})
}

// copySegments copies the beginning of each segment of a log. The rest is only preallocated.
func copySegments(to, from string) error {
	names, err := filepath.Glob(filepath.Join(from, "*.wal"))
	if err == nil {
		err = os.Mkdir(to, 0o700)
	}
	for i := 0; i < len(names) && err == nil; i++ {
		var b []byte
		if b, err = os.ReadFile(names[i]); err == nil {
			err = os.WriteFile(filepath.Join(to, filepath.Base(names[i])), b[:min(len(b), 64<<10)], 0o600)
		}
	}
	return err
}

// With other members, a repeatable command is as durable as any other.
func TestRepeatableCommandsOfAGroup(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		leader := c.awaitLeader()
		c.isolate(leader.cfg.Identity.Node)
		if _, err := leader.ProposeRepeatable(t.Context(), firstOf(1)); err == nil {
			t.Error("a leader without a quorum has applied a command")
		}
	})
}
