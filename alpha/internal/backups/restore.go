package backups

import (
	"context"
	"slices"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/admission"
	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/load/backup"
	"dragg/protos/pb"
	"dragg/schema"
)

// RestoreRequest selects a backup, and the part of it that is restored.
type RestoreRequest struct {
	From    Location
	Series  string            // "" for the newest
	Number  int               // 0 for the newest
	Only    *backup.Selection // nil for everything
	KeyFile string            // "" for the key of the node
}

// NewRestore returns the job that restores a backup. The cluster must not have any of the restored predicates.
func (s *Service) NewRestore(ctx context.Context, r RestoreRequest) (Job, error) {
	store, err := r.From.Open()
	if err != nil {
		return nil, err
	}
	if err := s.checkPossible(ctx, r.Only); err != nil {
		return nil, err
	}
	b, err := backup.Find(ctx, store, r.Series, r.Number)
	if err != nil {
		return nil, fault.Wrap(fault.NotFound, err)
	}
	target := restoreTarget{backupSource{s, audit.Event{By: "restore"}}}
	cfg := backup.Config{Store: store, Target: target, Only: r.Only, KeyFile: r.KeyFile, Blocks: true, Logger: s.Logger}
	if r.Series != "" { // a series belongs to one cluster
		cfg.Cluster = b.Cluster
	}
	if b.IsEncrypted && cfg.KeyFile == "" {
		cfg.KeyFile = s.KeyFile
	}
	return func(ctx context.Context) error {
		restored, err := backup.RestoreAndReport(ctx, cfg, b.Upto)
		for _, f := range restored.Jobs {
			s.Logger.Warn("a feed or schedule of backups is not restored; add it again", "name", f.Name, "namespace", f.Namespace,
				"to", f.Feed.GetTo()+f.Backup.GetTo())
		}
		return err
	}, nil
}

// checkPossible returns an error if a restore can neither begin nor continue an interrupted one.
func (s *Service) checkPossible(ctx context.Context, only *backup.Selection) error {
	st, err := s.Zero.State(ctx)
	if err != nil {
		return err
	}
	b := &pb.BackupBegin{Partial: only != nil}
	if len(recordsOf(st)) > 0 {
		b.After = 1 // permits existing predicates; the job finds out whether they are its own
	}
	return s.CheckRestore(b)
}

// restoreTarget implements backup.ResumableTarget for a restore that a request has started.
type restoreTarget struct{ backupSource }

// Write implements backup.Target.
func (t restoreTarget) Write(ctx context.Context, part *pb.BackupPart) error {
	return t.service.Write(ctx, part)
}

// BeginRestore implements backup.ResumableTarget.
func (t restoreTarget) BeginRestore(ctx context.Context, part *pb.BackupPart) (*pb.RestoreReply, error) {
	return t.service.Restore(ctx, part)
}

// Write restores a part of a backup. CheckRestore describes the conditions for the first part. The part with the state of access
// control must be the last, because afterwards the cluster refuses further parts.
//
// If part.Begin names predicates, the part meets data that is not in the backup, so Write checks @unique of types. Other restores repeat
// the backup as it is, also with duplicates that sites have merged.
func (s *Service) Write(ctx context.Context, part *pb.BackupPart) error {
	_, err := s.Restore(ctx, part)
	return err
}

// Restore is like Write, and also returns the reply to part.Step.
func (s *Service) Restore(ctx context.Context, part *pb.BackupPart) (*pb.RestoreReply, error) {
	if s.Shard.State().Access() != nil && !isPlainData(part) {
		return nil, errHasUsers
	}
	if err := s.Txns.AcquireSlot(); err != nil {
		return nil, err
	}
	defer s.Txns.ReleaseSlot()
	if err := s.Txns.CatchUp(ctx); err != nil {
		return nil, err
	}
	switch part.Step.GetKind() {
	case pb.RestoreStepKind_RESTORE_BEGIN:
		return s.beginRestore(ctx, part.Begin, part.Step)
	case pb.RestoreStepKind_RESTORE_STAGE:
		return &pb.RestoreReply{}, s.beginStage(ctx, part.Step)
	case pb.RestoreStepKind_RESTORE_END:
		return &pb.RestoreReply{}, s.endRestore(ctx, part)
	default:
		return &pb.RestoreReply{HasBlocks: len(part.Blocks) > 0}, s.writePart(ctx, part)
	}
}

// writePart writes the content of a part.
func (s *Service) writePart(ctx context.Context, part *pb.BackupPart) error {
	commitEdges, defineName := s.Txns.CommitEdges, s.Txns.Alterer().RestoreDefinition
	if len(part.Begin.GetPredicates()) > 0 {
		commitEdges, defineName = s.Txns.CommitUniqueEdges, s.Txns.Alterer().RestoreUniqueDefinition
	}
	// The sender may have given up this request and continued. A late write would then replace newer data.
	commit := func(ctx context.Context, steps [][]graph.Edge) error {
		if err := s.checkRun(ctx, part.Step); err != nil {
			return err
		}
		return commitEdges(ctx, steps)
	}
	define := func(ctx context.Context, c *pb.SchemaChange) error {
		if err := s.checkRun(ctx, part.Step); err != nil {
			return err
		}
		return defineName(ctx, c)
	}
	if part.Begin != nil {
		if err := s.CheckRestore(part.Begin); err != nil {
			return err
		}
		if err := s.reserveRestored(ctx, part.Begin); err != nil {
			return err
		}
	}
	if err := writeBlocks(ctx, part.Blocks, commit); err != nil {
		return err
	}
	w := restoreBatch{schema: s.Shard.State().Schema()}
	for _, t := range part.Transactions {
		if len(t.Schema) > 0 {
			if err := writeEdges(ctx, w.take(), commit); err != nil {
				return err
			}
		}
		for _, c := range t.Schema {
			if err := define(ctx, c); err != nil {
				return err
			}
			w.schema = s.Shard.State().Schema()
		}
		for _, c := range t.Changes {
			w.add(c)
		}
	}
	if err := writeEdges(ctx, w.take(), commit); err != nil || part.Access == nil {
		return err
	}
	return s.Txns.Alterer().ChangeAccess(ctx, &pb.AccessChange{
		Enable: part.Access.Enabled, DefaultPassword: part.Access.DefaultPassword, Restore: part.Access,
	})
}

// reserveRestored reserves the uids of a backup.
func (s *Service) reserveRestored(ctx context.Context, b *pb.BackupBegin) error {
	var used graph.UIDBounds
	used.AddEnds(b.UidBound)
	used.AddEnds(b.UidBounds...)
	if len(used) == 0 && b.After != 0 {
		return nil
	}
	st, err := s.Zero.State(ctx)
	if err != nil {
		return err
	}
	if b.Cluster == st.ClusterId || b.After != 0 { // the uids of this cluster's users mean the same in the backup
		return s.Txns.Alterer().ReserveUIDRanges(ctx, used)
	}
	return s.Txns.ReserveUIDs(ctx, graph.Namespace(b.Namespace), used)
}

// isPlainData reports whether a part has only data and definitions of clients.
func isPlainData(part *pb.BackupPart) bool {
	isPlain := func(name string) bool {
		_, isMerge := schema.MergedPredicate(name)
		return isMerge || !schema.IsOfSystem(name) || schema.ShowsGraphQL(name) // the type that holds the GraphQL schema has such a name, too
	}
	isBuiltIn := func(predicate string) bool { return !isPlain(predicate) && predicate != schema.TypePredicate }
	if part.Access != nil || part.Begin != nil && !part.Begin.Partial ||
		slices.ContainsFunc(part.Blocks, func(b *pb.EdgeBlock) bool { return isBuiltIn(b.Predicate) }) {
		return false
	}
	for _, t := range part.Transactions {
		if slices.ContainsFunc(t.Changes, func(c *pb.Change) bool { return isBuiltIn(c.Predicate) }) ||
			slices.ContainsFunc(t.Schema, func(c *pb.SchemaChange) bool { return !isPlain(c.Predicate + c.Type) }) {
			return false
		}
	}
	return true
}

// errHasUsers is returned if a restore could replace the users of the cluster.
var errHasUsers = fault.New(fault.Invalid, "the cluster already has access control: restore into a new cluster that was started without "+
	"--access, or restore only some predicates")

// CheckRestore returns an error if the cluster has data or users. For a partial restore, it only checks that the restored predicates do
// not exist. A backup of changes since a previous backup needs no check.
func (s *Service) CheckRestore(b *pb.BackupBegin) error {
	st := s.Shard.State()
	if st.Access() != nil && !b.Partial {
		return errHasUsers
	}
	if err := checkRestoreAtSite(st, b); err != nil {
		return err
	}
	if _, exists := access.RootPassword(st.Access(), graph.Namespace(b.Namespace)); !exists && b.Namespace != 0 {
		return fault.New(fault.NotFound, "namespace %d does not exist: create one, and restore into it", b.Namespace)
	}
	for _, p := range st.Schema().Predicates() {
		switch {
		case b.After != 0 || !replaces(b, p.Name):
		case b.Partial:
			return fault.New(fault.Invalid, "the predicate %s exists: drop it, or restore into a new namespace", p.Name)
		default:
			return fault.New(fault.Invalid, "the cluster is not empty, it has the predicate %s: restore into a new cluster, or drop all data",
				p.Name)
		}
	}
	return nil
}

// checkRestoreAtSite returns an error if a restore would make this site differ from the others.
func checkRestoreAtSite(st *shard.State, b *pb.BackupBegin) error {
	own := st.Site()
	isOther := func(s *pb.Site) bool { return s.Id != own.Id && !s.Removed }
	if err := admission.CheckJoined(own); err != nil || own == nil {
		return err
	}
	switch {
	case !b.Partial && slices.ContainsFunc(own.Topology.Sites, isOther):
		return fault.New(fault.Invalid, "the cluster exchanges changes with other sites: restore into a new cluster and connect the sites "+
			"afterwards, or restore only data with --namespace or --predicates")
	case b.Namespace == 0:
		for _, name := range own.Topology.Dropping {
			if replaces(b, graph.Pred(name)) {
				return fault.New(fault.Unavailable, "predicate %s is being dropped at all sites: try again when dragg site topology no "+
					"longer lists it", name)
			}
		}
	}
	return nil
}

// replaces reports whether a restore can replace the predicate p. It never replaces dgraph.type, which always exists.
func replaces(b *pb.BackupBegin, p graph.Predicate) bool {
	name, _ := schema.Accompanied(p.Name)
	if of, ok := schema.MergedPredicate(name); ok {
		name = of
	}
	if b.Partial && uint64(p.Namespace) != b.Namespace || name == schema.TypePredicate {
		return false
	}
	if len(b.Predicates) > 0 {
		return slices.Contains(b.Predicates, name)
	}
	return !schema.IsReserved(name)
}

// restoreBatch collects the changes that one transaction writes.
type restoreBatch struct {
	schema schema.Snapshot
	steps  []*pb.WriteStep
	edgeOf map[element]*pb.Edge // edges of the last step
}

// element identifies a value or edge of a graph node.
type element struct {
	predicate graph.Predicate
	subject   uint64
	object    uint64
	lang      string
	value     string // value of a list predicate, which may have several
}

// add adds a change to the batch. A step contains only one change of an element. A later value replaces the earlier change in the
// same step. A later deletion begins a new step, because it can only delete a value that an earlier step has set.
func (b *restoreBatch) add(c *pb.Change) {
	edge := c.Edge
	edge.Subject, edge.Namespace, edge.Predicate, edge.Accepted = c.Uid, c.Namespace, c.Predicate, true
	id := element{
		predicate: graph.Predicate{Namespace: graph.Namespace(c.Namespace), Name: c.Predicate},
		subject:   c.Uid, object: edge.Object, lang: edge.Lang,
	}
	if p, ok := b.schema.Predicate(id.predicate); ok && p.List {
		id.lang, id.value = "", listValueID(edge.Value, p.Type)
	}
	old := b.edgeOf[id]
	if old != nil && graph.EdgeOp(edge.Op) == graph.Set {
		old.Op, old.Value, old.Facets = edge.Op, edge.Value, edge.Facets
		return
	}
	if old != nil || len(b.steps) == 0 {
		b.steps, b.edgeOf = append(b.steps, &pb.WriteStep{}), map[element]*pb.Edge{}
	}
	b.edgeOf[id] = edge
	step := b.steps[len(b.steps)-1]
	step.Edges = append(step.Edges, edge)
}

// listValueID identifies a value in a list of the given type. A value keeps the type with which it was written, so its bytes do not
// suffice: the int 24 has the same bytes as the text "0", but is the same value as the text "24".
func listValueID(stored *pb.Value, listType types.ID) string {
	id := types.ID(stored.GetType())
	v, err := types.Decode(id, stored.GetData())
	if err == nil {
		v, err = types.Convert(v, listType)
	}
	if err != nil {
		return string(append([]byte{byte(id)}, stored.GetData()...))
	}
	return string(types.AppendCanonical([]byte{byte(listType)}, v))
}

func (b *restoreBatch) take() []*pb.WriteStep {
	steps := b.steps
	b.steps, b.edgeOf = nil, nil
	return steps
}

// writeBlocks commits the edges of blocks in one step. They set each value only once.
//
// Only the first and the last graph node of a block have conflict keys, which cost Zero more than the rest of the commit. No other graph
// node can continue in a concurrent request. These keys also suffice to abort a late request after its repetition has committed.
func writeBlocks(ctx context.Context, blocks []*pb.EdgeBlock, commit func(context.Context, [][]graph.Edge) error) (err error) {
	count := 0
	for _, b := range blocks {
		count += min(int(b.Count), len(b.Edges)/3) // an edge has at least 3 bytes
	}
	edges := make([]graph.Edge, 0, count)
	for _, b := range blocks {
		start := len(edges)
		if edges, err = wire.AppendBlockEdges(edges, b); err != nil {
			return err
		}
		for i := start; i < len(edges); i++ {
			e := &edges[i]
			e.Accepted, e.NoConflict = true, e.Subject != edges[start].Subject && e.Subject != edges[len(edges)-1].Subject
		}
	}
	if len(edges) == 0 {
		return nil
	}
	return commitRepeatedly(ctx, [][]graph.Edge{edges}, commit)
}

// writeEdges commits edges as they are, without the checks and conversions of a mutation.
func writeEdges(ctx context.Context, steps []*pb.WriteStep, commit func(context.Context, [][]graph.Edge) error) error {
	if len(steps) == 0 {
		return nil
	}
	edges, err := wire.DecodeSteps(steps)
	if err != nil {
		return err
	}
	return commitRepeatedly(ctx, edges, commit)
}

// commitRepeatedly repeats failed attempts to commit edges, because writing the same edges again has no effect.
func commitRepeatedly(ctx context.Context, edges [][]graph.Edge, commit func(context.Context, [][]graph.Edge) error) error {
	policy := retry.Policy{
		Delay: 20 * time.Millisecond, MaxDelay: 400 * time.Millisecond, Attempts: 20,
		If: retry.Classes(fault.Aborted, fault.Unknown, fault.Unavailable),
	}
	return policy.Do(ctx, func(*retry.Attempt) error { return commit(ctx, edges) })
}
