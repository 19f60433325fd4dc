package serve

import (
	"context"
	"log/slog"
	"net"
	"path/filepath"
	"strconv"

	"github.com/spf13/pflag"

	"dragg/alpha"
	"dragg/cmd/internal/cli"
	"dragg/internal/metrics"
	"dragg/raftgroup/raftlog"
	"dragg/storage/badgerkv"
	"dragg/storage/diskspace"
	"dragg/zero"
)

// Flags are the flags that zero, alpha and up share.
type Flags struct {
	Log        cli.LogFlags
	Data       string
	ownAddress string
	Security   securityFlags
	audit      auditFlags
	Offset     int
	Memory     cli.Size
	reserve    cli.Size
	KeyFile    string
	Profile    string
	collector  string
	Parent     reporter
}

// Add adds the flags to a set. data is the default of --data.
func (f *Flags) Add(flags *pflag.FlagSet, data string) {
	f.Log.Add(flags)
	flags.StringVarP(&f.Data, "data", "d", data, "data directory; created if necessary")
	f.Security.add(flags)
	f.audit.add(flags)
	flags.IntVarP(&f.Offset, "port-offset", "o", 0, "number added to every port")
	flags.Var(&f.Memory, "memory-limit", "memory limit of the process, such as 2GiB; 0 for 70 % of the container's or machine's memory")
	cli.AddKeyFile(flags, &f.KeyFile)
	flags.StringVar(&f.Profile, "cpu-profile", "", "file for a CPU profile of the whole run, for pprof")
	flags.StringVar(&f.collector, "otlp", "",
		"URL of an OpenTelemetry collector, such as http://collector:4317, or port 4318 for HTTP; default OTEL_EXPORTER_OTLP_ENDPOINT")
	f.reserve = cli.Size(alpha.DefaultConfig().DiskReserveBytes)
	flags.Var(&f.reserve, "disk-reserve", "free disk space below which writes are rejected")
}

// startBytes is the free disk space that a server needs to start, in addition to the space for opening the store. It is for the
// Raft logs, each of which preallocates its next segment. Segments that already exist reduce the needed space.
const startBytes = 72 << 20

// waitForSpace waits until the disk has enough free space to open the data directory.
func (f *Flags) waitForSpace(ctx context.Context, lg *slog.Logger) error {
	need := int64(startBytes)
	for _, dir := range []string{"wal", "alpha/wal", "zero/wal"} {
		spare, err := raftlog.PreallocatedBytes(filepath.Join(f.Data, dir))
		if err != nil {
			return err
		}
		need -= spare
	}
	for _, dir := range []string{"p", "alpha/p"} {
		store, err := badgerkv.OpenBytes(filepath.Join(f.Data, dir))
		if err != nil {
			return err
		}
		need += store
	}
	return diskspace.WaitForSpace(ctx, f.Data, need, lg)
}

// Port returns the address on which the server listens for the default port p.
func (f *Flags) Port(p int) string {
	return net.JoinHostPort(f.Security.bind, strconv.Itoa(p+f.Offset))
}

// address returns the address at which other nodes reach port p of this server.
func (f *Flags) address(p int) string {
	if f.ownAddress != "" {
		return f.ownAddress
	}
	return net.JoinHostPort("localhost", strconv.Itoa(p+f.Offset))
}

// nodeMessageBytes is the maximum size of a message between nodes. A message can contain the largest client request, or several
// of the largest log entries.
const nodeMessageBytes = 256 << 20

// Zero returns c with the settings that all servers share, for a Zero with its data in dir.
func (f *Flags) Zero(c zero.Config, dir string, lg *slog.Logger) zero.Config {
	c.Dir, c.EncryptionKey, c.My, c.DiskReserveBytes = dir, f.KeyFile, f.address(cli.ZeroNodePort), int64(f.reserve)
	c.Metrics, c.Logger, c.Warnings, c.Audit, c.Hosts = metrics.New(cli.Version()), lg, f.Security.warnings, f.audit.log, f.Security.hosts
	c.Version = cli.Version()
	return c
}
