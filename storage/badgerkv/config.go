package badgerkv

import (
	"fmt"
	"log/slog"
	"strings"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"dragg/storage/keyring"
)

// Config configures an Engine. The zero Config selects the defaults.
type Config struct {
	// MemoryBytes is the memory limit of the engine. Default: 256 MiB. A third is for the memtables and Badger's other buffers; each
	// memtable has a thirty-second of the limit, but at least 4 and at most 16 MiB. A quarter is for cached table indexes and filters, a
	// thirty-second for cached blocks. Hot data is cached above the engine, and by the operating system's page cache.
	MemoryBytes int64
	// ReserveBytes is the free disk space below which writes fail. Default: 256 MiB.
	ReserveBytes int64
	// DeletesPerSecond is the maximum rate at which DeletePrefix deletes versions. Default: 50,000.
	DeletesPerSecond int
	// Keys encrypts the files. Default: none, and the files are plain.
	Keys *keyring.Keyring
	// Logger receives Badger's log. Default: none.
	Logger *slog.Logger
}

func (c Config) withDefaults() Config {
	if c.MemoryBytes <= 0 {
		c.MemoryBytes = 256 << 20
	}
	if c.ReserveBytes <= 0 {
		c.ReserveBytes = 256 << 20
	}
	if c.DeletesPerSecond <= 0 {
		c.DeletesPerSecond = 50_000
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c
}

// valueThreshold is the size in bytes from which values are stored in the value log instead of the tables. Posting lists and
// their parts are smaller, large texts are not.
const valueThreshold = 600 << 10

// memtables is the maximum number of memtables in addition to the active one.
const memtables = 3

// minMemtable and maxMemtable limit the size of a memtable in bytes. Badger keeps eight buffers to build tables, and each grows
// to three times the size of a memtable.
const (
	minMemtable = 4 << 20
	maxMemtable = 16 << 20
)

// memtable returns the configured size of a memtable in bytes.
func (c Config) memtable() int64 { return min(max(c.MemoryBytes/32, minMemtable), maxMemtable) }

// newTables is the number of tables, each written from one memtable, that a compaction merges into the first sorted level. Every
// compaction also rewrites the part of this level that the new tables overlap, which is nearly all of it. So the level may only
// become as large as the new tables. With Badger's defaults of 5 tables and 10 MiB, a load rewrites three times as many entries.
// A larger number would slow down readers, which check the filter of each new table.
const newTables = 16

// table returns the configured size of a table in bytes. A compaction builds several tables concurrently.
func (c Config) table() int64 { return min(max(c.MemoryBytes/128, minMemtable/2), maxMemtable/2) }

// options returns Badger's options for memtables of the given size.
func (c Config) options(dir string, memtable int64) badger.Options {
	o := badger.DefaultOptions(dir).
		WithLogger(logger{c.Logger}).
		WithMetricsEnabled(false).
		WithNumVersionsToKeep(1<<31 - 1).
		WithDetectConflicts(false).
		WithSyncWrites(false).
		WithVerifyValueChecksum(true).
		WithChecksumVerificationMode(options.OnBlockRead). // verifyTables has already read all blocks
		WithMemTableSize(memtable).
		WithNumMemtables(memtables).
		WithNumCompactors(2).
		WithNumLevelZeroTables(newTables).
		WithNumLevelZeroTablesStall(2 * newTables).
		WithBaseLevelSize(newTables * memtable).
		WithBaseTableSize(c.table()).
		WithBlockCacheSize(c.MemoryBytes / 32).
		WithIndexCacheSize(c.MemoryBytes / 4).
		WithValueThreshold(min(valueThreshold, memtable*15/100)).
		WithValueLogFileSize(256 << 20).
		WithEncryptionKey(c.Keys.EngineKey())
	// By default, tables double in size from level to level. A compaction builds about twelve tables concurrently, and each needs
	// several times its size in memory.
	o.TableSizeMultiplier = 1
	return o
}

// logger forwards Badger's log to slog.
type logger struct{ l *slog.Logger }

func line(format string, args []any) string {
	return "badger: " + strings.TrimSpace(fmt.Sprintf(format, args...))
}

func (g logger) Errorf(format string, args ...any)   { g.l.Error(line(format, args)) }
func (g logger) Warningf(format string, args ...any) { g.l.Warn(line(format, args)) }
func (g logger) Infof(format string, args ...any)    { g.l.Debug(line(format, args)) }
func (g logger) Debugf(string, ...any)               {}
