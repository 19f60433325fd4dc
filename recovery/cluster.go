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
	"dragg/schema"
	"dragg/zero/state"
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
	// removed contains the groups that had left the cluster. Their tablets had moved to others.
	removed []*group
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
	z, err := openZero(ctx, zeros, cfg)
	if err != nil {
		return nil, err
	}
	if z != nil {
		c.zero = z.State()
	}
	c.compareMembers()
	if err := c.applyDecisions(z); err != nil {
		return nil, err
	}
	c.comparePending()
	c.chooseReference()
	return c, nil
}

func compareWatermarks(a, b *group) int { return cmp.Compare(a.watermark(), b.watermark()) }

// compareMembers counts the voters of each group, and sets aside the groups that were removed. A replica that was stopped before its
// removal still takes itself for a voter, so the newest group and the Zero must agree with it.
func (c *Cluster) compareMembers() {
	newest := slices.MaxFunc(c.groups, compareWatermarks)
	lists := [][]*pb.Member{newest.shard.State().Members()}
	if c.isZeroCurrent(newest.watermark()) {
		lists = append(lists, c.zero.Members)
	}
	for _, g := range c.groups {
		g.countVoters(lists)
		if g.watermark() < newest.watermark() && !slices.ContainsFunc(lists[0], func(m *pb.Member) bool { return m.Group == g.id.Group }) {
			c.removed = append(c.removed, g)
		}
	}
	// A group may also be unknown because it is new. It has no tablets then, but may get one from the decisions of Zero.
	c.removed = slices.DeleteFunc(c.removed, func(g *group) bool {
		return slices.ContainsFunc(lists[len(lists)-1], func(m *pb.Member) bool { return m.Group == g.id.Group })
	})
	c.groups = slices.DeleteFunc(c.groups, func(g *group) bool { return slices.Contains(c.removed, g) })
}

// isZeroCurrent reports whether a Zero is left that has reached ts.
func (c *Cluster) isZeroCurrent(ts graph.Timestamp) bool {
	return c.zero != nil && graph.Timestamp(c.zero.Decided) >= ts
}

// comparePending finds the groups that may lack their part of a transaction. A pending transaction that no other group has ended is
// absent as a whole, so no commit is given up for it.
func (c *Cluster) comparePending() {
	for _, g := range c.groups {
		pending, _ := g.shard.UndecidedTxns()
		g.lacksOutcome = slices.ContainsFunc(pending, func(startTs graph.Timestamp) bool {
			return slices.ContainsFunc(slices.Concat(c.groups, c.removed), func(o *group) bool { return o.hasEnded(startTs) })
		})
	}
}

// chooseReference chooses the recovered moment: that of the oldest group to which all others can return, or else the newest one.
func (c *Cluster) chooseReference() {
	byWatermark := slices.SortedFunc(slices.Values(c.groups), compareWatermarks)
	newest := byWatermark[len(byWatermark)-1]
	c.reference = newest
	for _, g := range byWatermark {
		if g.mayLack(newest) && newest.watermark().Time().Sub(g.watermark().Time()) <= maxRewind && c.canRewindTo(g, newest) {
			c.reference = g
			return
		}
	}
}

// canRewindTo reports whether all groups that are ahead of g still have the snapshot at its watermark. It also reports false if a tablet
// of that moment is incomplete or deleted, and was replaced since: the newer copy may be the only complete one.
func (c *Cluster) canRewindTo(g, newest *group) bool {
	ts := g.watermark()
	if slices.ContainsFunc(c.groups, func(o *group) bool { return o.watermark() > ts && o.shard.OldestSnapshot() > ts }) {
		return false
	}
	later := newest.shard.State().AllTablets()
	for _, t := range g.shard.State().AllTablets() {
		if slices.ContainsFunc(c.groups, func(o *group) bool { return o.id.Group == t.Group && !o.mayLack(g) && o.hasCopy(t) }) {
			continue
		}
		if !slices.ContainsFunc(later, func(o *pb.Tablet) bool { return o.Group == t.Group && o.Incarnation == t.Incarnation }) ||
			countParts(later, t) > countParts(g.shard.State().AllTablets(), t) {
			return false
		}
	}
	return true
}

// countParts returns the number of the tablets of the predicate to which t belongs.
func countParts(all []*pb.Tablet, t *pb.Tablet) (n int) {
	for _, o := range all {
		if o.Namespace == t.Namespace && schema.PredicateOf(o.Predicate) == schema.PredicateOf(t.Predicate) {
			n++
		}
	}
	return n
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

// openZero returns the state of the newest of the Zeros, or nil if there are none.
func openZero(ctx context.Context, zeros []*node, cfg Config) (*state.Machine, error) {
	if len(zeros) == 0 {
		return nil, nil // a recovery needs no Zero
	}
	newest := slices.MaxFunc(zeros, compareLogs)
	if err := newest.copyFiles(ctx, "zero.snapshot"); err != nil {
		return nil, err
	}
	z, err := fsck.OpenZero(newest.copy, cfg.KeyFile, cfg.Logger)
	if err != nil {
		return nil, fmt.Errorf("%s: %w; if it is damaged, omit this directory", newest.dir, err)
	}
	return z, nil
}

// applyDecisions passes the decisions of Zero, which may be nil, to the groups that have all changes for them.
func (c *Cluster) applyDecisions(z *state.Machine) error {
	if z == nil {
		return nil
	}
	voters := len(votersIn(c.zero.Members, 0))
	for _, g := range c.groups {
		if !g.hasWholeLog() {
			continue
		}
		complete, err := g.applyDecisions(z)
		if err != nil {
			return fmt.Errorf("%s: %w", g.dir, err)
		}
		g.isOldCopy = !complete && graph.Timestamp(c.zero.Decided) > g.watermark() // otherwise, the Zero is the older one
		// One of several Zeros may not know that its last entries are committed.
		g.hasDecisions = complete && voters <= 1
	}
	return nil
}

// Close closes the copies of the replicas.
func (c *Cluster) Close() (err error) {
	for _, g := range slices.Concat(c.groups, c.removed) {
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
	// Violations names the constraints that the old values of a lagging group may violate.
	Violations []string
}

// Report returns what Backup sends, and what it may lack.
func (c *Cluster) Report() Report {
	r := Report{Cluster: c.reference.id.Cluster, At: c.reference.watermark()}
	risk := func(format string, args ...any) { r.Risks = append(r.Risks, fmt.Sprintf(format, args...)) }
	for _, g := range c.groups {
		r.Sources = append(r.Sources, fmt.Sprintf("group %d: %s, as of %s (%d of %d voters are left)", g.id.Group, g.dir,
			textOf(g.watermark()), g.left, g.voters))
		switch {
		case g.isOldCopy:
			risk("the commits of group %d after %s, because the Zero shows that the group had continued", g.id.Group, textOf(g.watermark()))
		case !g.hasWholeLog():
			risk("the commits of group %d after %s, because the lost voters may have been ahead", g.id.Group, textOf(g.watermark()))
		case g.undecided() > 0 && !g.hasDecisions:
			risk("up to %d transactions of group %d that were in progress, because only the Zeros knew their outcome", g.undecided(), g.id.Group)
		}
		if g.mayLack(c.reference) {
			risk("the parts of transactions in group %d after %s, although the other groups have their parts", g.id.Group, textOf(g.watermark()))
		}
		for _, name := range c.redefined(g) {
			risk("values of %s, whose definition has changed after %s; those that do not fit its type are omitted", name, textOf(g.watermark()))
		}
		if g.mayLack(c.reference) {
			now := c.reference.shard.State()
			r.Violations = append(r.Violations, constraintsAtRisk(g.shard.State().Schema(), now.Schema(), now.AllTablets(), g.serves)...)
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
	for _, g := range c.removed {
		r.Sources = append(r.Sources, fmt.Sprintf("group %d: %s is not used, because the group was removed", g.id.Group, g.dir))
	}
	if later := c.laterPredicates(); len(later) > 0 {
		risk("the predicates that were created after %s: %s", textOf(r.At), strings.Join(later, ", "))
	}
	slices.Sort(r.Lost)
	slices.Sort(r.Violations)
	r.Violations = slices.Compact(r.Violations)
	return r
}

// laterPredicates returns the predicates that a newer group or the Zero knows, and the recovered moment lacks.
func (c *Cluster) laterPredicates() (names []string) {
	tablets := slices.MaxFunc(c.groups, compareWatermarks).shard.State().AllTablets()
	if c.isZeroCurrent(c.reference.watermark()) {
		tablets = slices.Concat(tablets, c.zero.Tablets)
	}
	for _, t := range tablets {
		name := graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: schema.PredicateOf(t.Predicate)}
		if _, exists := c.reference.shard.State().Schema().Predicate(name); !exists {
			names = append(names, name.String())
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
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
	list("Old values may violate these definitions; list duplicates afterwards with dragg schema --violations:\n", r.Violations)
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
