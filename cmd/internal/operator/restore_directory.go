package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/pflag"

	"dragg/alpha"
	"dragg/bulk"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/serve"
	"dragg/graph"
	"dragg/internal/file"
	"dragg/internal/unfinished"
	"dragg/load/backup"
)

// directoryFlags are the flags of a restore into a new data directory.
type directoryFlags struct {
	dir     string
	groups  int
	memory  cli.Size
	reserve cli.Size
	keyFile string
}

// onlyWithData contains the flags that have no meaning for a running cluster.
var onlyWithData = []string{"groups", "memory-limit", "disk-reserve", "data-encryption-key"}

func (d *directoryFlags) add(f *pflag.FlagSet) {
	f.StringVarP(&d.dir, "data", "d", "", "new data directory to restore into, several times faster than a running cluster")
	f.IntVar(&d.groups, "groups", 1, "with --data: number of groups, among which the predicates are divided by size")
	f.Var(&d.memory, "memory-limit", "with --data: memory limit, such as 2GiB; 0 for 70 % of the container's or machine's memory")
	d.reserve = cli.Size(alpha.DefaultConfig().DiskReserveBytes)
	f.Var(&d.reserve, "disk-reserve", "with --data: free disk space below which the restore fails")
	f.StringVar(&d.keyFile, "data-encryption-key", "", "with --data: file with the key that encrypts the directory; default: --encryption-key")
	for _, name := range []string{"data", "groups", "memory-limit", "disk-reserve"} { // variables such as DRAGG_DATA belong to a server
		f.Lookup(name).Annotations = map[string][]string{cli.EnvKey: {"restore-" + name}}
	}
}

// check returns an error if the flags do not fit together.
func (d *directoryFlags) check(f *pflag.FlagSet, isPartial bool) error {
	switch i := slices.IndexFunc(onlyWithData, f.Changed); {
	case d.dir == "" && f.Changed("data"):
		return errors.New("--data is empty: name a new directory, or omit the flag to restore into a running cluster")
	case d.dir == "" && i >= 0:
		return fmt.Errorf("--%s describes a new data directory: specify it with --data", onlyWithData[i])
	case d.dir != "" && isPartial:
		return errors.New("--data restores everything: to restore only --predicates or a --namespace, start a database and omit --data")
	}
	return serve.CheckBulkGroups(d.groups)
}

// restore restores backups into the directory. It fills the nodes in a subdirectory, so that it can remove them after a failure. nodeLog
// receives the log of these nodes.
func (d *directoryFlags) restore(
	ctx context.Context, from backup.Config, ts graph.Timestamp, nodeLog *slog.Logger,
) (_ backup.Restored, err error) {
	f, a, defaults := &serve.Flags{}, &serve.AlphaFlags{}, pflag.NewFlagSet("", pflag.ContinueOnError)
	f.Add(defaults, "data")
	a.Add(defaults)
	f.Data, f.Memory, f.KeyFile = filepath.Join(d.dir, unfinished.Dir, "nodes"), d.memory, cmp.Or(d.keyFile, from.KeyFile)
	if err := errors.Join(defaults.Set("disk-reserve", d.reserve.String()), f.Check(), a.Check(&f.Security), d.checkEmpty()); err != nil {
		return backup.Restored{}, err
	}
	lock, err := serve.LockDir("--data", filepath.Dir(f.Data))
	if err != nil {
		return backup.Restored{}, err
	}
	defer func() { err = errors.Join(err, lock.Release(), unfinished.Remove(d.dir)) }()
	if err := os.RemoveAll(f.Data); err != nil { // the remains of a restore that was killed
		return backup.Restored{}, err
	}
	cfg := serve.BulkConfig(f, a, d.groups, serve.LimitMemory(ctx, f.Memory), nodeLog)
	cfg.TempDir = filepath.Join(f.Data, "sort")
	if err := os.MkdirAll(cfg.TempDir, 0o700); err != nil {
		return backup.Restored{}, err
	}
	restored, err := bulk.Restore(ctx, cfg, from, ts)
	if err != nil {
		return backup.Restored{}, err
	}
	return restored, d.moveUp(cfg)
}

// checkEmpty returns an error if the directory has anything but an unfinished restore.
func (d *directoryFlags) checkEmpty() error {
	entries, err := os.ReadDir(d.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("--data: %w", err)
	}
	for _, e := range entries {
		if e.Name() != unfinished.Dir && e.Name() != "lost+found" { // a new volume has lost+found
			return fmt.Errorf("--data: %s is not empty, it has %s: specify a new directory", d.dir, e.Name())
		}
	}
	return nil
}

// moveUp moves the complete nodes to their places. The Zero is the last one, because Alphas refuse to start with a new Zero.
func (d *directoryFlags) moveUp(cfg bulk.Config) error {
	if err := d.checkEmpty(); err != nil { // a server of an earlier version does not wait for a restore
		return err
	}
	var dirs []string
	for _, a := range append([]alpha.Config{cfg.Alpha}, cfg.MoreGroups...) {
		dirs = append(dirs, a.Dir)
	}
	for _, dir := range append(dirs, cfg.Zero.Dir) {
		if err := os.Rename(dir, filepath.Join(d.dir, filepath.Base(dir))); err != nil {
			return err
		}
	}
	return file.Sync(d.dir)
}

// startCommand returns the command that starts the restored database.
func (d *directoryFlags) startCommand(backupKey string) string {
	command := "dragg up --data " + quoteForShell(d.dir)
	if d.groups > 1 {
		command += fmt.Sprint(" --groups ", d.groups)
	}
	if key := cmp.Or(d.keyFile, backupKey); key != "" {
		command += " --encryption-key " + quoteForShell(key)
	}
	return command
}
