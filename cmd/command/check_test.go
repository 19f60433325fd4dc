package command

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dragg/internal/await"
	"dragg/internal/ports"
)

// An invalid flag is named in an error before anything is created. No Zero runs at the given address. So if a command accepted
// the flag, it would wait for the Zero.
func TestInvalidFlags(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for args, want := range map[string]string{
		"alpha --zero nonsense":                    `--zero: "nonsense" is not host:port`,
		"alpha --zero z:5080,:5080":                `--zero: ":5080" is not host:port: missing host`,
		"alpha --zero z:5080,z:5080":               "--zero: duplicate address z:5080",
		"alpha --zero=":                            "--zero: specify at least one Zero",
		"alpha --my a:seventy":                     "--my: \"a:seventy\" is not host:port: port must be a number",
		"alpha --my a:0":                           "port must be a number from 1 to 65535",
		"alpha --max-staleness 10ms":               "--max-staleness 10ms: must be at least 1s",
		"alpha --max-staleness -1s":                "--max-staleness -1s: must be at least 1s",
		"alpha --memory-limit 1KiB":                "--memory-limit must be at least 48MiB",
		"alpha --disk-reserve 1KiB":                "--disk-reserve must be at least 128MiB",
		"zero --zeros a,,b":                        `--zeros: "a" is not host:port`,
		"zero --zeros a:1,b:1,a:1":                 "--zeros: duplicate address a:1",
		"zero --peer nonsense":                     `--peer: "nonsense" is not host:port`,
		"zero --idx 0":                             "--idx: must be at least 1",
		"zero --replicas -3":                       "--replicas -3: must not be negative",
		"zero --rebalance-interval -1s":            "--rebalance-interval -1s: must not be negative",
		"zero --idx 0 --replicas -1":               "--replicas -1",
		"up --zeros 2":                             "--zeros 2: use 1, 3 or 5",
		"up --zeros 0":                             "each must be at least 1",
		"up --groups 101":                          "at most 100",
		"up --zeros 3 --cpu-profile " + dir + "/p": "--cpu-profile needs a database in one process",
		"up --zeros 3 --example " + dir:            "--example needs a database in one process",
		"up --small --groups 2":                    "--small needs a database in one process",
		"up --sites 2 --cpu-profile " + dir + "/p": "--cpu-profile needs a database in one process",
		"up --sites 2 --example " + dir:            "--example needs a database in one process",
		"up --max-staleness 10ms":                  "--max-staleness 10ms",
		"up --port-offset 70000":                   "cannot open port 75080",
		"up --data " + file:                        "is not a directory",
	} {
		fields := strings.Fields(args)
		if !slices.Contains(fields, "--data") {
			fields = append(fields, "--data", filepath.Join(dir, "new"))
		}
		ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
		cmd := Root()
		cmd.SetArgs(fields)
		cmd.SilenceUsage, cmd.SilenceErrors = true, true
		if err := cmd.ExecuteContext(ctx); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", args, err, want)
		}
		cancel()
		if _, err := os.Stat(filepath.Join(dir, "new")); err == nil {
			t.Fatalf("%s: the command created files", args)
		}
	}
}

// Of the flags that the user has set for a local cluster, changedAlphaFlags returns those that only Alphas have.
func TestLocalClusterPassesFlagsOn(t *testing.T) {
	cmd := Up()
	if err := cmd.ParseFlags([]string{"--max-staleness", "7s", "--limit-request-size", "1500000", "--log-level", "warn", "--groups", "2"}); err != nil {
		t.Fatal(err)
	}
	got := changedAlphaFlags(cmd.Flags(), &alphaFlags{})
	slices.Sort(got)
	if want := []string{"--limit-request-size=1500000", "--max-staleness=7s"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// If a port is in use, the node reports this before it creates data or calls a Zero. In the test, no Zero is available.
func TestTakenPort(t *testing.T) {
	offset := ports.Offset(t, 1)
	on, err := net.Listen("tcp", fmt.Sprint("localhost:", alphaNodePort+offset))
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
	f := &serverFlags{log: logFlags{"error", "text"}, data: filepath.Join(t.TempDir(), "new"), security: securityFlags{bind: "localhost", clientCerts: "required"}, offset: offset}
	err = runAlpha(ctx, f, &alphaFlags{}, []string{ports.Address(t)}, os.Stderr)
	if err == nil || !strings.Contains(err.Error(), "address already in use") || ctx.Err() != nil {
		t.Error(err)
	}
	if _, err := os.Stat(f.data); err == nil {
		t.Error("the command created a directory")
	}
}

// A second process with the same data directory fails before it calls the cluster. It succeeds after the first process has
// ended.
func TestDirectoryLock(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	first, err := lockDir("--data", dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := lockDir("--data", dir); err == nil || !strings.Contains(err.Error(), "another process runs on "+dir) {
		t.Errorf("second lock: error %v", err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
	defer cancel()
	f := &serverFlags{log: logFlags{"error", "text"}, data: dir, security: securityFlags{bind: "localhost", clientCerts: "required"}, offset: ports.Offset(t, 1)}
	if err := runAlpha(ctx, f, &alphaFlags{}, []string{ports.Address(t)}, os.Stderr); err == nil || !strings.Contains(err.Error(), "another process runs on") {
		t.Errorf("Alpha on a locked directory: error %v", err)
	}
	if err := runZero(ctx, f, &zeroFlags{id: 1}, os.Stderr); err == nil || !strings.Contains(err.Error(), "another process runs on") {
		t.Errorf("Zero on a locked directory: error %v", err)
	}
	if err := first.release(); err != nil {
		t.Fatal(err)
	}
	again, err := lockDir("--data", dir)
	if err := errors.Join(err, again.release()); err != nil {
		t.Error(err)
	}
}

// dragg up refuses a directory with data of another kind of cluster, or of a cluster with more nodes.
func TestUpChecksDataDir(t *testing.T) {
	in := func(names ...string) string {
		dir := t.TempDir()
		for _, name := range names {
			if err := os.Mkdir(filepath.Join(dir, name), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	three := &localFlags{zeros: 3, groups: 1, replicas: 3}
	for _, c := range []struct {
		what string
		err  error
		want string // expected error; "" if the directory is accepted
	}{
		{"new", checkSingleNodeDir(in()), ""},
		{"its own", checkSingleNodeDir(in("zero", "alpha")), ""},
		{"that is not there", checkSingleNodeDir(filepath.Join(in(), "no")), ""},
		{"of a node", checkSingleNodeDir(in("wal", "p")), "a single node"},
		{"of a cluster", checkSingleNodeDir(in("zero1", "alpha1")), "start it with the same --zeros"},
		{"new, for a cluster", three.checkClusterDir(in()), ""},
		{"of that cluster", three.checkClusterDir(in("zero1", "zero2", "zero3", "alpha1", "alpha2", "alpha3")), ""},
		{"of fewer", three.checkClusterDir(in("zero1", "alpha1")), ""},
		{"of more Alphas", three.checkClusterDir(in("zero1", "alpha1", "alpha4")), "must be at least 4"},
		{"of more Zeros", three.checkClusterDir(in("zero1", "zero4")), "--zeros must be at least 4"},
		{"of one process", three.checkClusterDir(in("zero", "alpha")), "omit --zeros"},
	} {
		if c.want == "" && c.err != nil || c.want != "" && (c.err == nil || !strings.Contains(c.err.Error(), c.want)) {
			t.Errorf("directory with %s: error %v, want %q", c.what, c.err, c.want)
		}
	}
}
