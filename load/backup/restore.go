package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/protos/pb"
	"dragg/schema"
)

var errNoBackup = errors.New("there is no complete backup")

// Check reads all backups of a store and returns them. An error names the file that is damaged or missing, or
// the content that a restore would refuse.
func Check(ctx context.Context, s Store, keyFile string) ([]*Manifest, error) {
	c, err := openCodec(ctx, s, keyFile, false)
	if err != nil {
		return nil, err
	}
	all, _, err := Manifests(ctx, s)
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, errNoBackup
	}
	for _, m := range all {
		if chainOf(all, m) == nil {
			return nil, fmt.Errorf("%s: an earlier backup that it needs is missing", m.dir)
		}
	}
	_, err = surveyOf(ctx, s, c, all, graph.MaxTimestamp)
	return all, err
}

// read returns the content of a backup file. It returns an error if the size or the checksum differs from the manifest.
func read(ctx context.Context, s Store, c *codec, f *File) (content, error) {
	b, err := readEncoded(ctx, s, f)
	if err != nil {
		return nil, err
	}
	out, err := c.decode(f.Name, b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.Name, err)
	}
	return out, nil
}

// readEncoded returns a file as it is stored, after it has compared the checksum.
func readEncoded(ctx context.Context, s Store, f *File) ([]byte, error) {
	b, err := s.Get(ctx, f.Name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.Name, err)
	}
	if len(b) != f.Bytes || checksum(b) != f.SHA256 {
		return nil, fmt.Errorf("%s: the file is damaged: its checksum differs from the manifest", f.Name)
	}
	return b, nil
}

// isComplete reports whether a chain exists and has all its files. names are the files of the store, in ascending order.
func isComplete(chain []*Manifest, names []string) bool {
	for _, m := range chain {
		for _, f := range m.Files {
			if _, found := slices.BinarySearch(names, f.Name); !found {
				return false
			}
		}
	}
	return chain != nil
}

// chainTo returns the backups that contain the data as of a timestamp: a full backup and the incremental backups after it.
func chainTo(all []*Manifest, ts graph.Timestamp) ([]*Manifest, error) {
	if len(all) == 0 {
		return nil, errNoBackup
	}
	for _, m := range all {
		if m.Upto == ts || m.After < ts && ts < m.Upto && !m.IsFull() {
			if chain := chainOf(all, m); chain != nil {
				return chain, nil
			}
		}
	}
	for _, m := range slices.Backward(all) {
		if m.Upto < ts {
			if m != all[len(all)-1] {
				return nil, fmt.Errorf("the backups before %s end at %s: choose an earlier time, or that of a later backup", timeOf(ts), timeOf(m.Upto))
			}
			return nil, fmt.Errorf("the backups before %s end at %s: if the cluster still runs, add its later commits with dragg backup, and "+
				"repeat this command; an earlier time would lose them", timeOf(ts), timeOf(m.Upto))
		}
	}
	return nil, fmt.Errorf("there is no full backup before %s", timeOf(ts))
}

// chainOf returns a full backup and the incremental ones after it up to m, or nil if one is missing. Several backups can have the same
// previous one, if they were made at the same time.
func chainOf(all []*Manifest, m *Manifest) []*Manifest {
	chain := []*Manifest{m}
	for !m.IsFull() {
		i := slices.IndexFunc(all, func(o *Manifest) bool { return o.Upto == m.After && o.Cluster == m.Cluster })
		if i < 0 {
			return nil
		}
		m = all[i]
		chain = append(chain, m)
	}
	slices.Reverse(chain)
	return chain
}

func timeOf(ts graph.Timestamp) string { return ts.Time().UTC().Format(time.RFC3339Nano) }

// Restore writes data to an empty cluster or, if only a selection is restored, to any cluster. The data is as of ts or, if ts is
// 0, as of the newest backup. Restore first checks the files that it needs. It returns the timestamp of the data.
//
// If the target is a ResumableTarget, Restore continues after a lost connection. It also continues an interrupted restore of the same data,
// unless clients have changed that data in the target since.
func Restore(ctx context.Context, cfg Config, ts graph.Timestamp) (graph.Timestamp, error) {
	r, err := RestoreAndReport(ctx, cfg, ts)
	return r.At, err
}

// Restored describes a complete restore.
type Restored struct {
	At graph.Timestamp // moment of the data
	// Jobs contains the feeds and schedules of backups that a full restore has left out. They would write to the destinations of the old
	// cluster. KnowsJobs is false if the backup does not list them.
	Jobs      []*pb.Follower
	KnowsJobs bool
}

// RestoreAndReport is like Restore, and also reports what it has left out.
func RestoreAndReport(ctx context.Context, cfg Config, ts graph.Timestamp) (Restored, error) {
	c, err := openCodec(ctx, cfg.Store, cfg.KeyFile, false)
	if err != nil {
		return Restored{}, err
	}
	all, _, err := Manifests(ctx, cfg.Store)
	if err == nil {
		all, err = ofCluster(all, cfg.Cluster)
	}
	if err != nil {
		return Restored{}, err
	}
	if ts == 0 {
		ts = endOf(all)
	}
	r := &restorer{cfg: cfg, codec: c}
	if r.chain, err = chainTo(all, ts); err == nil {
		r.survey, err = surveyOf(ctx, cfg.Store, c, r.chain, ts)
	}
	if err == nil && cfg.Only != nil {
		err = r.survey.check(cfg.Only)
	}
	if err == nil {
		err = r.run(ctx)
	}
	if err != nil {
		return Restored{}, err
	}
	if r.survey.hasUnique && r.survey.defined[definedName{predicate: schema.SiteState}].exists {
		cfg.Logger.Warn("the backup of a site may contain duplicates of @unique values; list them with dragg schema --violations")
	}
	if b := r.survey.last; cfg.Only == nil && b.GetJobsFormat() == jobsFormat {
		return Restored{At: ts, Jobs: b.Jobs, KnowsJobs: true}, nil
	}
	return Restored{At: ts}, nil
}

// restorer writes backups to a cluster.
type restorer struct {
	cfg     Config
	codec   *codec
	chain   []*Manifest
	survey  *survey
	out     *stageWriter // of the current attempt
	changes int
	// deferred contains the definitions whose indexes are built after the data of the full backup.
	deferred []*pb.SchemaChange
	// types contains the last definition of each type that a selection names.
	types []*pb.SchemaChange
}

// run writes everything. After a lost connection, it continues in the same way as a repeated command.
func (r *restorer) run(ctx context.Context) error {
	var hasBegun bool
	var reached uint64
	policy := targetPolicy()
	policy.If = func(err error) bool { return hasBegun && isInterruption(err) }
	err := policy.Do(ctx, func(a *retry.Attempt) error {
		err := r.attempt(ctx)
		hasBegun = hasBegun || r.out.isRecorded
		if r.out.step.Stage > reached {
			a.Failures, reached = 0, r.out.step.Stage
		}
		if policy.If(err) && ctx.Err() == nil {
			r.cfg.Logger.Warn("restore interrupted; continuing", "err", err)
		}
		return err
	})
	switch {
	case err == nil && r.cfg.Only == nil:
		return r.out.end(ctx, restoredAccess(r.survey, r.cfg.Logger))
	case err == nil:
		return r.out.end(ctx, nil)
	case r.out.isRecorded && fault.ClassOf(err) == fault.Invalid: // a repetition would fail too, so the cluster need not keep its history
		return errors.Join(err, r.out.end(ctx, nil))
	case hasBegun && fault.ClassOf(err) != fault.Invalid && fault.ClassOf(err) != fault.Conflict:
		return fmt.Errorf("%w; the restore is incomplete: repeat it to continue, before clients write", err)
	}
	return err
}

// attempt writes the stages that the target does not have yet.
func (r *restorer) attempt(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	r.out, r.changes, r.deferred, r.types = newStageWriter(r.cfg, r.survey, cancel), 0, nil, nil
	first := &pb.BackupPart{Begin: proto.CloneOf(r.survey.first)}
	r.sift(first)
	if err := r.out.begin(ctx, first); err != nil {
		return err
	}
	err := r.writeChain(ctx)
	if err == nil {
		err = r.out.finishStage(ctx)
	}
	cancel(err)
	r.out.wait()
	if err != nil {
		return context.Cause(ctx) // the error of a concurrent write, if that was the first
	}
	return nil
}

// writeChain passes the content of all backups to r.out.
func (r *restorer) writeChain(ctx context.Context) error {
	namesTypes := r.cfg.Only != nil && len(r.cfg.Only.Predicates) > 0
	for _, m := range r.chain {
		for i := range m.Files {
			hasDeferred := namesTypes || m.IsFull() && i == 0 // the file may have definitions that are written later
			if isWritten := r.out.nextSection(); isWritten && !hasDeferred {
				continue
			}
			f, err := read(ctx, r.cfg.Store, r.codec, &m.Files[i])
			if err != nil {
				return err
			}
			if err := r.writeAll(ctx, f, m); err != nil {
				return err
			}
			r.cfg.Logger.Info("restore in progress", "file", m.Files[i].Name, "values", r.changes)
		}
		r.out.nextSection()
		if err := r.endBackup(ctx, m); err != nil {
			return err
		}
	}
	return r.defineTypes(ctx)
}

// endBackup lets the target build what it has deferred while it received the data of m.
func (r *restorer) endBackup(ctx context.Context, m *Manifest) error {
	target, isBulk := r.cfg.Target.(BulkTarget)
	if !isBulk || !m.IsFull() {
		return r.buildIndexes(ctx)
	}
	if err := r.out.finishStage(ctx); err != nil {
		return err
	}
	return target.EndFull(ctx)
}

// writeAll writes the parts of a file in their order. In a full backup, each value occurs only once, so the parts after the first one are
// written concurrently.
func (r *restorer) writeAll(ctx context.Context, parts content, m *Manifest) error {
	return parts.each(func(part *pb.BackupPart) error {
		if err := r.writeBlocks(ctx, part); err != nil {
			return err
		}
		r.sift(part)
		for _, t := range part.Transactions {
			r.changes += len(t.Changes)
		}
		if part.Begin == nil && len(part.Transactions) == 0 {
			return nil
		}
		isLarge := len(m.Files) > 1 || r.survey.blockEdges > maxIndexedEdges
		_, isBulk := r.cfg.Target.(BulkTarget)
		if part.Begin != nil && m.IsFull() && isLarge && !isBulk && r.cfg.Only == nil {
			r.deferIndexes(part) // not for a selection, because other sites would copy the definitions without indexes
		}
		return r.write(ctx, part, part.Begin == nil && m.IsFull())
	})
}

// writeBlocks writes the blocks of a part, which only a full backup has. A partial restore selects single changes, so writeBlocks then
// converts the blocks to transactions of the part.
func (r *restorer) writeBlocks(ctx context.Context, part *pb.BackupPart) error {
	only := r.cfg.Only
	part.Blocks = slices.DeleteFunc(part.Blocks, func(b *pb.EdgeBlock) bool {
		return schema.IsOfSites(b.Predicate) || only != nil && !only.has(b.Namespace, b.Predicate)
	})
	if only != nil || len(part.Blocks) == 0 {
		return expand(part)
	}
	r.changes += wire.CountEdges(part.Blocks)
	return r.out.write(ctx, &pb.BackupPart{Blocks: part.Blocks}, true)
}

// sift removes from a part what must not be restored. The states of sites describe the old cluster.
func (r *restorer) sift(part *pb.BackupPart) {
	part.Transactions = slices.DeleteFunc(part.Transactions, func(t *pb.Transaction) bool {
		t.Changes = slices.DeleteFunc(t.Changes, func(c *pb.Change) bool { return schema.IsOfSites(c.Predicate) })
		t.Schema = slices.DeleteFunc(t.Schema, func(c *pb.SchemaChange) bool { return schema.IsOfSites(c.Predicate) || isRuleChange(c) })
		if r.cfg.Only != nil {
			r.selectFrom(t)
			r.deferTypes(t)
		}
		return graph.Timestamp(t.CommitTs) > r.survey.at || len(t.Changes)+len(t.Schema) == 0
	})
	if b := part.Begin; b != nil {
		b.UidBounds, b.Jobs = r.survey.uids, nil
		if only := r.cfg.Only; only != nil {
			b.Partial, b.Namespace, b.Predicates = true, uint64(only.Into), only.Predicates
		}
	}
}

// selectFrom removes from a transaction what a partial restore does not write. This includes drops and everything before them, because
// clients and other sites would receive the dropped data, but other sites not the drop.
func (r *restorer) selectFrom(t *pb.Transaction) {
	only := r.cfg.Only
	t.Changes = slices.DeleteFunc(t.Changes, func(c *pb.Change) bool {
		omit := !only.has(c.Namespace, c.Predicate) || r.survey.isDropped(definedName{namespace: c.Namespace, predicate: c.Predicate}, t.CommitTs)
		if c.Predicate == schema.TypePredicate { // omit the types of users and groups, too
			typ := string(c.Edge.Value.GetData())
			omit = omit || schema.IsOfSystem(typ) && (typ != graphQLNodeType || len(only.Predicates) > 0)
			// The types are added to the present ones. Their history would meet the present values, and could violate @unique on its way.
			omit = omit || len(only.Predicates) > 0 && r.survey.isPastType(c, t.CommitTs)
		}
		c.Namespace = uint64(only.Into)
		return omit
	})
	t.Schema = slices.DeleteFunc(t.Schema, func(c *pb.SchemaChange) bool {
		omit := !only.has(c.Namespace, c.Predicate+c.Type) || c.Predicate == schema.TypePredicate || schema.ShowsGraphQL(c.Predicate) ||
			c.Definition == "" || r.survey.isDropped(definedName{c.Namespace, c.Predicate, c.Type}, t.CommitTs)
		c.Namespace = uint64(only.Into)
		return omit
	})
}

// deferTypes takes the types that a selection names out of a transaction. They are defined after the data, and only in their last form,
// because the cluster checks each @unique against its data.
func (r *restorer) deferTypes(t *pb.Transaction) {
	if len(r.cfg.Only.Predicates) == 0 || graph.Timestamp(t.CommitTs) > r.survey.at {
		return
	}
	t.Schema = slices.DeleteFunc(t.Schema, func(c *pb.SchemaChange) bool {
		if c.Type != "" {
			r.types = append(slices.DeleteFunc(r.types, func(old *pb.SchemaChange) bool { return old.Type == c.Type }), c)
		}
		return c.Type != ""
	})
}

// defineTypes restores the deferred types.
func (r *restorer) defineTypes(ctx context.Context) error {
	if len(r.types) == 0 {
		return nil
	}
	return r.write(ctx, &pb.BackupPart{Transactions: []*pb.Transaction{{Schema: r.types}}}, false)
}

// graphQLNodeType is the type of the graph node that shows the GraphQL schema.
const graphQLNodeType = graph.Reserved + "graphql"

// has reports whether a predicate or type is selected.
func (s *Selection) has(namespace uint64, name string) bool {
	if of, ok := schema.MergedPredicate(name); ok { // belongs to a predicate with a CRDT
		name = of
	}
	name, _ = schema.Accompanied(name)
	switch {
	case graph.Namespace(namespace) != s.Namespace:
		return false
	case len(s.Predicates) > 0:
		return slices.Contains(s.Predicates, name)
	}
	return name == schema.TypePredicate || !schema.IsReserved(name) || schema.ShowsGraphQL(name) // also names the type with the GraphQL schema
}

// write writes a part without its state of access control, in pieces that the cluster accepts. Earlier versions wrote parts of any size.
func (r *restorer) write(ctx context.Context, part *pb.BackupPart, isConcurrent bool) error {
	begin := part.Begin
	for _, run := range separateDefinitions(part.Transactions) {
		for _, transactions := range wire.TransactionPieces(run) {
			if only := r.cfg.Only; begin == nil && only != nil && len(only.Predicates) > 0 {
				// The cluster must know of each piece that it meets other data. After marks a continuation.
				begin = &pb.BackupBegin{After: 1, Partial: true, Namespace: uint64(only.Into), Predicates: only.Predicates}
			}
			if err := r.out.write(ctx, &pb.BackupPart{Begin: begin, Transactions: transactions}, isConcurrent); err != nil {
				return err
			}
			begin = nil
		}
	}
	return nil
}

// separateDefinitions divides transactions into at least one run. A run has either data, or the definitions of one transaction.
func separateDefinitions(all []*pb.Transaction) (runs [][]*pb.Transaction) {
	var data []*pb.Transaction
	for _, t := range all {
		if len(t.Schema) > 0 {
			if len(data) > 0 {
				runs, data = append(runs, data), nil
			}
			runs = append(runs, []*pb.Transaction{{CommitTs: t.CommitTs, Schema: t.Schema}})
		}
		if len(t.Changes) > 0 {
			data = append(data, &pb.Transaction{CommitTs: t.CommitTs, Changes: t.Changes})
		}
	}
	if len(data) > 0 || len(runs) == 0 {
		runs = append(runs, data)
	}
	return runs
}
