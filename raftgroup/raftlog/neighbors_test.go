package raftlog

import (
	"path/filepath"
	"testing"

	"dragg/internal/neighbors"
)

// A log deletes only its own files, also if the name of its directory is a pattern that matches another one.
func TestNeighborsStay(t *testing.T) {
	root := t.TempDir()
	dir := filepath.Join(root, "wal[1]")
	l, _, err := Create(dir, me, nil, Checkpoint{Index: 1, Term: 1, ConfState: confState()})
	if err != nil {
		t.Fatal(err)
	}
	neighbors.Plant(t, root, "wal1/0000000000000000-0000000000000000.wal", "wal1/0000000000000001-0000000000000002.wal", "wal1/0.tmp",
		"wal[1]/0-copy.wal", "wal[1]/notes.tmp")
	save(t, l, 1, 4, entries(2, 5, 1, "entry"))
	if err := l.SaveCheckpoint(Checkpoint{Index: 4, Term: 1, ConfState: confState()}); err != nil {
		t.Fatal(err)
	}
	closeLog(t, l)
	l, _ = reopen(t, dir)
	closeLog(t, l)
}
