package fsck

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/posting/keys"
	"dragg/storage"
)

// Config configures a check. Zero values select the defaults.
type Config struct {
	// KeyFile is the file with the encryption key of the data. It is empty if the data is not encrypted.
	KeyFile string
	// MaxFindings is the maximum number of findings passed to Report. All findings are counted. Default 100.
	MaxFindings int
	// MaxEntries is the maximum number of derived entries (index entries, reverse edges and counts) that are held in memory to
	// identify differences. Default 1 million.
	MaxEntries int
	// Report receives the findings; it may be nil.
	Report func(Finding)
	// Progress is called periodically with the current predicate and statistics; it may be nil. ProgressInterval is the time
	// between two calls. Default 2 s.
	Progress         func(predicate graph.Predicate, s Summary)
	ProgressInterval time.Duration
}

func (c *Config) setDefaults() {
	if c.MaxFindings == 0 {
		c.MaxFindings = 100
	}
	if c.MaxEntries == 0 {
		c.MaxEntries = 1_000_000
	}
	if c.ProgressInterval == 0 {
		c.ProgressInterval = 2 * time.Second
	}
	if c.Report == nil {
		c.Report = func(Finding) {}
	}
	if c.Progress == nil {
		c.Progress = func(graph.Predicate, Summary) {}
	}
}

// checker contains the state of one check.
type checker struct {
	cfg        Config
	s          *shard.Shard
	engine     storage.Engine
	sum        Summary
	reportedAt time.Time
}

// Check checks all data of a replica as of its watermark. There must be no concurrent writes. engine is the storage engine with
// which s was opened. If Check returns an error, the check is incomplete. Damage is not an error, but part of the summary.
func Check(ctx context.Context, cfg Config, s *shard.Shard, engine storage.Engine) (Summary, error) {
	c := newChecker(cfg, s, engine)
	err := c.everything(ctx)
	return c.sum, err
}

func newChecker(cfg Config, s *shard.Shard, engine storage.Engine) *checker {
	cfg.setDefaults()
	return &checker{cfg: cfg, s: s, engine: engine, reportedAt: time.Now(), sum: Summary{Watermark: s.State().Watermark()}}
}

func (c *checker) everything(ctx context.Context) error {
	if err := c.layout(ctx); err != nil {
		return err
	}
	for _, t := range c.s.State().Copies() {
		c.sum.Tablets++
		if err := c.tablet(ctx, t); err != nil {
			return err
		}
		if err := c.companion(ctx, t); err != nil {
			return err
		}
	}
	c.transactions()
	return nil
}

// addFinding counts a finding, and reports it unless MaxFindings were reported before.
func (c *checker) addFinding(f Finding) {
	if c.sum.Findings++; c.sum.Findings <= int64(c.cfg.MaxFindings) {
		c.cfg.Report(f)
	}
}

// step must be called for every key that is read. It reports the progress from time to time, and returns the error of ctx.
func (c *checker) step(ctx context.Context, p graph.Predicate) error {
	if now := time.Now(); now.Sub(c.reportedAt) >= c.cfg.ProgressInterval {
		c.reportedAt = now
		c.cfg.Progress(p, c.sum)
	}
	return ctx.Err()
}

// layout checks that every key on disk can be parsed and belongs to a known incarnation.
func (c *checker) layout(ctx context.Context) (err error) {
	known := map[graph.Incarnation]bool{0: true}
	for _, t := range c.s.State().Copies() {
		known[t.Incarnation] = true
	}
	retired := c.s.RetiredCopies()
	c.sum.Retired = len(retired)
	here, away := c.s.State().MovingCopies()
	for _, inc := range slices.Concat(retired, here, away) {
		known[inc] = true
	}
	r := c.engine.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	it := r.Scan(nil, nil)
	defer func() { err = errors.Join(err, it.Close()) }()
	for it.Next() {
		c.sum.Keys++
		if err := c.step(ctx, graph.Predicate{}); err != nil {
			return err
		}
		inc := keys.IncarnationOf(it.Key())
		if !known[inc] {
			c.addFinding(Finding{Damage: Orphan, Detail: "keys of incarnation " + graph.UID(inc).String() + ", which belongs to no tablet"})
			it.SeekGE(nextIncarnation(inc))
			continue
		}
		if _, err := keys.Parse(it.Key()); err != nil {
			c.addFinding(Finding{Damage: Malformed, Detail: err.Error()})
		}
	}
	return nil
}

// nextIncarnation returns the first key above every key of inc.
func nextIncarnation(inc graph.Incarnation) []byte {
	if end := keys.PrefixEnd(keys.Prefix(inc)); end != nil {
		return end
	}
	return slices.Repeat([]byte{0xFF}, 1<<10) // this key is above every possible key of the highest incarnation
}

// transactions reports transactions that have pending changes although this replica has applied their decisions.
func (c *checker) transactions() {
	pending, ended := c.s.UndecidedTxns()
	c.sum.Pending = len(pending)
	for _, startTs := range ended {
		c.addFinding(Finding{
			Damage: StalePending, Detail: transaction(startTs) + " has pending changes, but the replica has applied its decision",
		})
	}
}

func sortedEntries(m map[entry]*entryState) []entry {
	return slices.SortedFunc(maps.Keys(m), func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.key, b.key), cmp.Compare(a.uid, b.uid))
	})
}
