package serve

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/cmd/internal/cli"
	"dragg/internal/await"
	"dragg/internal/ports"
	"dragg/zero"
)

// If a port is in use, the node reports this before it creates data or calls a Zero. In the test, no Zero is available.
func TestTakenPort(t *testing.T) {
	offset := ports.Offset(t, 1)
	on, err := net.Listen("tcp", fmt.Sprint("localhost:", cli.AlphaNodePort+offset))
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := on.Close(); err != nil {
			t.Error(err)
		}
	}()
	ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
	defer cancel()
	f := &Flags{Log: cli.LogFlags{Level: "error", Format: "text"}, Data: filepath.Join(t.TempDir(), "new"), Security: securityFlags{bind: "localhost", clientCerts: "required"}, Offset: offset}
	err = runAlpha(ctx, f, &AlphaFlags{}, []string{ports.Address(t)}, os.Stderr)
	if err == nil || !strings.Contains(err.Error(), "address already in use") || ctx.Err() != nil {
		t.Error(err)
	}
	if _, err := os.Stat(f.Data); err == nil {
		t.Error("the command created a directory")
	}
}

// A second process with the same data directory fails before it calls the cluster. It succeeds after the first process has
// ended.
func TestDirectoryLock(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	first, err := LockDir("--data", dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := LockDir("--data", dir); err == nil || !strings.Contains(err.Error(), "another process runs on "+dir) {
		t.Errorf("second lock: error %v", err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
	defer cancel()
	f := &Flags{Log: cli.LogFlags{Level: "error", Format: "text"}, Data: dir, Security: securityFlags{bind: "localhost", clientCerts: "required"}, Offset: ports.Offset(t, 1)}
	if err := runAlpha(ctx, f, &AlphaFlags{}, []string{ports.Address(t)}, os.Stderr); err == nil || !strings.Contains(err.Error(), "another process runs on") {
		t.Errorf("Alpha on a locked directory: error %v", err)
	}
	if err := runZero(ctx, f, &zeroFlags{cfg: zero.DefaultConfig()}, os.Stderr); err == nil || !strings.Contains(err.Error(), "another process runs on") {
		t.Errorf("Zero on a locked directory: error %v", err)
	}
	if err := first.Release(); err != nil {
		t.Fatal(err)
	}
	again, err := LockDir("--data", dir)
	if err := errors.Join(err, again.Release()); err != nil {
		t.Error(err)
	}
}
