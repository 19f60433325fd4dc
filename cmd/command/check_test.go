package command

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"dragg/cmd/internal/cli"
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
		"alpha --txn-abort-after -1s":              "--txn-abort-after -1s: must not be negative",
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

// If the ports of a local cluster are in use, it fails before it starts a node. Otherwise its nodes would join the cluster that
// uses these ports.
func TestLocalClusterNeedsItsPorts(t *testing.T) {
	port := cli.ZeroNodePort + ports.Offset(t, 3)
	taken, err := net.Listen("tcp", fmt.Sprint("localhost:", port))
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	dir := filepath.Join(t.TempDir(), "data")
	offset := strconv.Itoa(port - cli.ZeroNodePort)
	_, err = runDragg("up", "--zeros", "3", "--data", dir, "--bind", "localhost", "--port-offset", offset)
	if want := "port " + strconv.Itoa(port) + " is taken by another process; shift all ports with --port-offset"; err == nil ||
		!strings.Contains(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Error("a node started")
	}
}

// Zeros and Alphas check --my at their start. For a Zero, its entry in --zeros is the default.
func TestNodesCheckOwnAddress(t *testing.T) {
	offset := ports.Offset(t, 1)
	for _, c := range [][]string{
		{"alpha", "--my", "127.0.0.2:" + strconv.Itoa(cli.AlphaNodePort+offset)},
		{"zero", "--zeros", "127.0.0.2:" + strconv.Itoa(cli.ZeroNodePort+offset)},
	} {
		_, got := run(t, Root(), "", append(c, "--data", t.TempDir(), "--port-offset", strconv.Itoa(offset))...)
		if !strings.Contains(got, "add --bind") {
			t.Errorf("%s: %s", c, got)
		}
	}
}
