//go:build unix

package serve

import (
	"syscall"
	"testing"
)

// A released directory is free although its lock file is still open elsewhere, as in a child process that is just starting.
func TestReleaseDoesNotWaitForChildren(t *testing.T) {
	dir := t.TempDir()
	for range 2 {
		lock, err := LockDir("--data", dir)
		if err != nil {
			t.Fatal(err)
		}
		inherited, err := syscall.Dup(int(lock.lock.Fd()))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = syscall.Close(inherited) })
		if err := lock.Release(); err != nil {
			t.Fatal(err)
		}
	}
}
