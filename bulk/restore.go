package bulk

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"dragg/cluster/wire"
	"dragg/embedded/nodes"
	"dragg/graph"
	"dragg/load/backup"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// Restore restores backups as of ts into the new directories of a Zero and of an Alpha for each group; see [backup.Restore]. It loads the
// full backup in the same way as files, and commits the incremental ones. It ignores cfg.Live and from.Target.
func Restore(ctx context.Context, cfg Config, from backup.Config, ts graph.Timestamp) (_ backup.Restored, err error) {
	if from.Only != nil {
		return backup.Restored{}, errors.New("a part of a backup can only be restored into a running cluster")
	}
	t := &restoreTarget{cfg: cfg, from: from, loader: posting.NewBulkLoader(cfg.TempDir, cfg.Alpha.MemoryBytes/3)}
	defer func() { err = errors.Join(err, t.loader.Close()) }()
	t.nodes, err = startNodes(ctx, cfg)
	defer func() { err = errors.Join(err, t.stop()) }()
	if err != nil {
		return backup.Restored{}, err
	}
	from.Target, from.Blocks = t, true
	return backup.RestoreAndReport(ctx, from, ts)
}

// restoreTarget implements backup.BulkTarget.
type restoreTarget struct {
	cfg    Config
	from   backup.Config
	loader *posting.BulkLoader
	nodes  *nodes.Nodes // nil while they are stopped
	// isBuilt is set when the lists of the full backup are written. From then on, all parts are committed.
	isBuilt bool
}

// Write implements backup.Target.
func (t *restoreTarget) Write(ctx context.Context, part *pb.BackupPart) (err error) {
	if !t.isBuilt {
		if part, err = t.collect(part); err != nil {
			return err
		}
		if part.Begin == nil && len(part.Blocks)+len(part.Transactions) == 0 {
			return nil
		}
	}
	return t.nodes.Alphas[0].Restore(ctx, part)
}

// collect passes the values and edges of a part of the full backup to the loader. It returns the part with everything else.
func (t *restoreTarget) collect(part *pb.BackupPart) (*pb.BackupPart, error) {
	rest := &pb.BackupPart{Begin: part.Begin}
	edges := make([]graph.Edge, 0, wire.CountEdges(part.Blocks))
	for _, b := range part.Blocks {
		if t.needsCommits(b.Namespace, b.Predicate) {
			rest.Blocks = append(rest.Blocks, b)
			continue
		}
		var err error
		if edges, err = wire.AppendBlockEdges(edges, b); err != nil {
			return nil, err
		}
	}
	for _, tx := range part.Transactions { // the full backups of earlier versions have their data here
		kept := &pb.Transaction{CommitTs: tx.CommitTs, Schema: tx.Schema}
		for _, c := range tx.Changes {
			if t.needsCommits(c.Namespace, c.Predicate) {
				kept.Changes = append(kept.Changes, c)
				continue
			}
			e, err := wire.DecodeEdge(c.Edge)
			if err != nil {
				return nil, err
			}
			e.Subject, e.Predicate = graph.UID(c.Uid), graph.Predicate{Namespace: graph.Namespace(c.Namespace), Name: c.Predicate}
			edges = append(edges, e)
		}
		if len(kept.Schema)+len(kept.Changes) > 0 {
			rest.Transactions = append(rest.Transactions, kept)
		}
	}
	if i := slices.IndexFunc(edges, func(e graph.Edge) bool { return e.Op != graph.Set }); i >= 0 {
		return nil, fmt.Errorf("the full backup deletes predicate %s of node %s: restore it into a running cluster", edges[i].Predicate,
			edges[i].Subject)
	}
	return rest, t.client().add(edges)
}

// needsCommits reports whether the data of a predicate is committed instead of loaded. The nodes themselves write to built-in predicates,
// whose lists may therefore exist already.
func (t *restoreTarget) needsCommits(namespace uint64, name string) bool {
	if schema.IsOfSystem(name) {
		return name != schema.TypePredicate
	}
	p, ok := t.nodes.Alphas[0].Schema().Predicate(graph.Predicate{Namespace: graph.Namespace(namespace), Name: name})
	return ok && p.CRDT != schema.LastWriterWins // stays in one group with the built-in predicate that has its state
}

// EndFull implements backup.BulkTarget.
func (t *restoreTarget) EndFull(ctx context.Context) error {
	to, err := t.client().prepareGroups(ctx, t.cfg, t.nodes)
	if err = errors.Join(err, t.stop()); err != nil {
		return err
	}
	for i, a := range t.cfg.alphas() {
		t.from.Logger.Info("writing the data and its indexes", "group", i+1)
		err := write(ctx, a, t.loader, posting.BulkWrite{
			Ts: to.ts, Workers: t.cfg.Workers, Copies: to.groups[i], IsAccepted: true,
			Progress: func(p *schema.Predicate, edges int64) {
				t.from.Logger.Info("restored a predicate", "predicate", p.Name.Name, "namespace", p.Name.Namespace, "values", edges)
			},
		})
		if err != nil {
			return err
		}
	}
	t.isBuilt = true
	t.nodes, err = restartNodes(ctx, t.cfg)
	return err
}

func (t *restoreTarget) client() *client {
	return &client{node: t.nodes.Alphas[0], zero: t.nodes.Zero, loader: t.loader}
}

func (t *restoreTarget) stop() error {
	if t.nodes == nil {
		return nil
	}
	defer func() { t.nodes = nil }()
	return t.nodes.Stop()
}
