package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"dragg/alpha/changes"
	"dragg/fsck"
	"dragg/graph"
	"dragg/load/backup"
	"dragg/protos/pb"
)

// Config has the settings of a recovery.
type Config struct {
	Nodes   []string // data directories of stopped nodes; see FindNodes
	KeyFile string   // the operator's key, if they are encrypted
	TempDir string   // empty directory for a copy of one replica of each group; the caller removes it
	Logger  *slog.Logger
}

// Cluster is what is left of a cluster. It implements backup.Source. Call Close afterwards.
type Cluster struct {
	groups []*group
	// reference is the group whose watermark, schema and users the recovered data has.
	reference *group
	zero      *pb.ZeroState // state of the newest Zero; nil if none is left
}

// maxRewind is the maximum time of commits that are given up, so that all groups are at the same moment.
const maxRewind = time.Minute

// Open reads the directories.
func Open(ctx context.Context, cfg Config) (_ *Cluster, err error) {
	byGroup, err := openNodes(ctx, cfg)
	if err != nil {
		return nil, err
	}
	zeros := byGroup[0]
	if delete(byGroup, 0); len(byGroup) == 0 {
		return nil, errors.New("none of the directories is that of an Alpha, and only Alphas store data")
	}
	c := &Cluster{}
	defer func() {
		if err != nil {
			err = errors.Join(err, c.Close())
		}
	}()
	for _, id := range slices.Sorted(maps.Keys(byGroup)) {
		g, err := openGroup(ctx, byGroup[id], cfg.Logger)
		if err != nil {
			return nil, err
		}
		c.groups = append(c.groups, g)
	}
	if err := c.applyDecisions(ctx, zeros, cfg); err != nil {
		return nil, err
	}
	byWatermark := slices.SortedFunc(slices.Values(c.groups), func(a, b *group) int { return cmp.Compare(a.watermark(), b.watermark()) })
	newest := byWatermark[len(byWatermark)-1]
	c.reference = newest
	for _, g := range byWatermark {
		if g.mayLack(newest) && newest.watermark().Time().Sub(g.watermark().Time()) <= maxRewind && c.canRewindTo(g.watermark()) {
			c.reference = g
			break
		}
	}
	return c, nil
}

// canRewindTo reports whether all groups that are ahead of ts still have the snapshot at ts.
func (c *Cluster) canRewindTo(ts graph.Timestamp) bool {
	return !slices.ContainsFunc(c.groups, func(g *group) bool { return g.watermark() > ts && g.shard.OldestSnapshot() > ts })
}

// openNodes returns the nodes by group. It returns an error if they belong to different clusters.
func openNodes(ctx context.Context, cfg Config) (map[uint32][]*node, error) {
	byGroup := map[uint32][]*node{}
	var first *node
	for i, dir := range cfg.Nodes {
		n, err := openNode(ctx, dir, filepath.Join(cfg.TempDir, fmt.Sprint("node", i)), cfg.KeyFile, cfg.Logger)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", dir, err)
		}
		if first = cmp.Or(first, n); n.id.Cluster != first.id.Cluster {
			return nil, fmt.Errorf("%s and %s belong to different clusters: omit one of them", first.dir, dir)
		}
		byGroup[n.id.Group] = append(byGroup[n.id.Group], n)
	}
	return byGroup, nil
}

// applyDecisions passes the decisions of the newest Zero to the groups that have all changes for them.
func (c *Cluster) applyDecisions(ctx context.Context, zeros []*node, cfg Config) error {
	if len(zeros) == 0 {
		return nil
	}
	newest := slices.MaxFunc(zeros, compareLogs)
	if err := newest.copyFiles(ctx, "zero.snapshot"); err != nil {
		return err
	}
	z, err := fsck.OpenZero(newest.copy, cfg.KeyFile, cfg.Logger)
	if err != nil {
		return fmt.Errorf("%s: %w; if it is damaged, omit this directory", newest.dir, err)
	}
	c.zero = z.State()
	_, voters := countVoters(c.zero.Members, 0, zeros)
	for _, g := range c.groups {
		if !g.hasWholeLog() {
			continue
		}
		complete, err := g.applyDecisions(z)
		if err != nil {
			return fmt.Errorf("%s: %w", g.dir, err)
		}
		g.hasDecisions = complete && voters <= 1 // one of several Zeros may not know that its last entries are committed
	}
	return nil
}

// Close closes the copies of the replicas.
func (c *Cluster) Close() (err error) {
	for _, g := range c.groups {
		g.shard.Stop()
		err = errors.Join(err, g.engine.Close())
	}
	return err
}

// Report describes the data that can be recovered.
type Report struct {
	Cluster string
	At      graph.Timestamp // the data is as of this moment
	Sources []string        // a line for each group
	// Risks describes what may be missing, and Lost the predicates, or parts of them, that certainly are.
	Risks, Lost []string
}

// Report returns what Backup sends, and what it may lack.
func (c *Cluster) Report() Report {
	r := Report{Cluster: c.reference.id.Cluster, At: c.reference.watermark()}
	risk := func(format string, args ...any) { r.Risks = append(r.Risks, fmt.Sprintf(format, args...)) }
	for _, g := range c.groups {
		r.Sources = append(r.Sources, fmt.Sprintf("group %d: %s, as of %s (%d of %d voters are left)", g.id.Group, g.dir,
			textOf(g.watermark()), g.left, g.voters))
		switch {
		case !g.hasWholeLog():
			risk("the commits of group %d after %s, because the lost voters may have been ahead", g.id.Group, textOf(g.watermark()))
		case g.undecided() > 0 && !g.hasDecisions:
			risk("up to %d transactions of group %d that were in progress, because only the Zeros knew their outcome", g.undecided(), g.id.Group)
		}
		if g.mayLack(c.reference) {
			risk("the parts of transactions in group %d after %s, although the other groups have their parts", g.id.Group, textOf(g.watermark()))
		}
		for _, name := range c.redefined(g) {
			risk("values of %s, whose definition has changed after %s; those that no longer fit are omitted", name, textOf(g.watermark()))
		}
		if g.watermark() > r.At {
			risk("the commits of group %d in the last %v, which are omitted so that no transaction is incomplete", g.id.Group,
				g.watermark().Time().Sub(r.At.Time()).Round(time.Millisecond))
		}
	}
	for _, t := range c.reference.shard.State().AllTablets() {
		if !slices.ContainsFunc(c.groups, func(g *group) bool { return g.id.Group == t.Group && (g.watermark() >= r.At || g.serves(t)) }) {
			name := graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate}
			r.Lost = append(r.Lost, fmt.Sprintf("%s (group %d)", name, t.Group))
		}
	}
	slices.Sort(r.Lost)
	return r
}

func textOf(ts graph.Timestamp) string { return ts.Time().Format(time.RFC3339Nano) }

// String returns the report as lines for an operator.
func (r Report) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "The directories have the data of cluster %s as of %s.\n", r.Cluster, textOf(r.At))
	list := func(title string, lines []string) {
		if len(lines) > 0 {
			fmt.Fprintf(&b, "%s  %s\n", title, strings.Join(lines, "\n  "))
		}
	}
	list("", r.Sources)
	list("These predicates are lost, because no directory has them:\n", r.Lost)
	list("This may be missing:\n", r.Risks)
	if len(r.Lost)+len(r.Risks) == 0 {
		b.WriteString("No commit is missing, provided that these directories were in use until the end.\n")
	}
	return b.String()
}

// Backup implements backup.Source. It always sends all data.
func (c *Cluster) Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	if r.After != 0 || r.Upto != 0 {
		return errors.New("the destination already has a backup: choose an empty directory")
	}
	source, at := changes.Source{Shard: c.reference.shard}, c.reference.watermark()
	first := source.BeginBackup(c.reference.id.Cluster, 0)
	if c.zero != nil {
		backup.SetJobs(first.Begin, c.zero.Followers)
	}
	if err := onPart(first); err != nil {
		return err
	}
	for _, g := range c.groups {
		stale := newStaleFilter(c.reference, g)
		err := g.shard.ReadContents(ctx, min(at, g.watermark()), nil, func(list []*pb.Change, _ []byte) error {
			if g.watermark() < at {
				list = slices.DeleteFunc(list, stale.isOutdated)
			}
			return onPart(&pb.BackupPart{Transactions: []*pb.Transaction{{CommitTs: uint64(at), Changes: list}}})
		})
		if err != nil {
			return fmt.Errorf("%s: %w", g.dir, err)
		}
	}
	return nil
}

// Confirm implements backup.Source. There are no later backups, so it does nothing.
func (*Cluster) Confirm(context.Context, string, graph.Timestamp) error { return nil }
