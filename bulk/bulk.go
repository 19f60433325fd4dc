// Package bulk loads files or a backup into a new database, before it serves clients.
//
// A Zero and an Alpha run in this process without open ports, so that predicates, types and uids are created as usual. The loader of
// package live reads the files. Instead of transactions, a posting.BulkLoader receives the edges. At the end the nodes stop, and the
// sorted lists are written directly into the tables of the storage engine.
//
// With several groups, the other Alphas start after the files were read, when the sizes of the predicates are known. Ordinary moves bring
// the empty tablets to their groups.
package bulk

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"time"

	"dragg/alpha"
	"dragg/embedded/nodes"
	"dragg/load/live"
	"dragg/posting"
	"dragg/schema"
	"dragg/storage/badgerkv"
	"dragg/storage/keyring"
	"dragg/zero"
)

// Config configures a load.
type Config struct {
	Live  live.Config
	Zero  zero.Config
	Alpha alpha.Config
	// MoreGroups has an Alpha for each further group. All Alphas then need different addresses.
	MoreGroups []alpha.Config
	// TempDir is the directory for temporary files. They take about as much space as the data without compression.
	TempDir string
	// Workers is the number of goroutines that write lists.
	Workers int
}

func (c Config) alphas() []alpha.Config { return append([]alpha.Config{c.Alpha}, c.MoreGroups...) }

// Run loads files into the new directories of a Zero and of an Alpha for each group.
func Run(ctx context.Context, cfg Config) (err error) {
	start := time.Now()
	cfg.Live.TempDir = cfg.TempDir
	loader := posting.NewBulkLoader(cfg.TempDir, cfg.Alpha.MemoryBytes/3)
	defer func() { err = errors.Join(err, loader.Close()) }()
	in, err := read(ctx, cfg, loader)
	if err != nil || cfg.Live.DryRun {
		return err
	}
	var printing sync.Mutex // the workers report their predicates concurrently
	print := func(format string, args ...any) {
		printing.Lock()
		defer printing.Unlock()
		_, _ = fmt.Fprintf(cfg.Live.Progress, format+"\n", args...)
	}
	for i, a := range cfg.alphas() {
		if len(cfg.MoreGroups) > 0 {
			print("sorting and writing the lists of group %d", i+1)
		} else {
			print("sorting and writing the lists")
		}
		err := write(ctx, a, loader, posting.BulkWrite{
			Ts: in.ts, Workers: cfg.Workers, Copies: in.groups[i],
			Progress: func(p *schema.Predicate, edges int64) { print("wrote %s, %d edges or values", p.Name, edges) },
		})
		if err != nil {
			return err
		}
	}
	if in.rules != "" {
		print("checking @unique of the types")
		if err := addRules(ctx, cfg, in.rules); err != nil {
			return err
		}
	}
	elapsed := time.Since(start)
	print("the database is complete: %d N-Quads in %s (%.0f/s)",
		in.quads, elapsed.Round(time.Millisecond), float64(in.quads)/elapsed.Seconds())
	return nil
}

// input is what the lists are written with, after the files were read.
type input struct {
	destination
	quads int64
	rules string // definitions of the types with @unique
}

// read runs the nodes while it reads the files.
func read(ctx context.Context, cfg Config, loader *posting.BulkLoader) (in input, err error) {
	n, err := startNodes(ctx, cfg)
	defer func() { err = errors.Join(err, n.Stop()) }()
	if err != nil {
		return in, err
	}
	c := &client{node: n.Alphas[0], zero: n.Zero, loader: loader}
	sum, err := live.Run(ctx, cfg.Live, c)
	if in.quads = sum.Quads; err != nil || cfg.Live.DryRun {
		return in, err
	}
	if in.rules, err = c.removeRules(ctx); err != nil {
		return in, err
	}
	in.destination, err = c.prepareGroups(ctx, cfg, n)
	return in, err
}

// startNodes starts the Zero and the first Alpha. The caller must call Stop, also after an error.
func startNodes(ctx context.Context, cfg Config) (*nodes.Nodes, error) {
	var addresses []string
	for _, a := range cfg.MoreGroups {
		addresses = append(addresses, a.Address)
	}
	cfg.Zero.RebalanceInterval = -1 // a tablet must stay where its lists are written
	return nodes.Start(ctx, cfg.Zero, cfg.Alpha, addresses...)
}

// restartNodes is like startNodes for all nodes, after their lists are written.
func restartNodes(ctx context.Context, cfg Config) (*nodes.Nodes, error) {
	cfg.Zero.Metrics, cfg.Alpha.Metrics = nil, nil // these registries contain the metrics of the first start, and refuse them again
	n, err := startNodes(ctx, cfg)
	for _, a := range cfg.MoreGroups {
		if err != nil {
			break
		}
		a.MemoryBytes, a.Metrics = a.MemoryBytes/int64(len(cfg.MoreGroups)), nil
		err = n.AddGroup(ctx, a)
	}
	return n, err
}

// write writes lists into the tables of a stopped Alpha.
func write(ctx context.Context, a alpha.Config, loader *posting.BulkLoader, w posting.BulkWrite) (err error) {
	keys, err := keyring.Open(a.Dir, a.EncryptionKey)
	if err != nil {
		return err
	}
	engine, err := badgerkv.Open(filepath.Join(a.Dir, alpha.StoreDir), badgerkv.Config{
		MemoryBytes: a.MemoryBytes / 4, Keys: keys, Logger: a.Logger,
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, engine.Close()) }()
	return engine.Ingest(ctx, func(in *badgerkv.Ingestion) error {
		w.Open = func() posting.Stream { return in.Stream() }
		return loader.WriteCopies(ctx, w)
	})
}
