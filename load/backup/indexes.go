package backup

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
	"dragg/schema"
)

// A large backup is restored without its indexes, reverse edges and counts, which are built afterwards. A build sorts its keys and writes
// each list once. Transactions would write a version of a list for each element, and read lists all over the disk for the counts.

// maxIndexedEdges is the number of values and edges in blocks above which a backup with a single file is large.
const maxIndexedEdges = 100_000

// deferIndexes removes the indexes from the definitions in the first part of a full backup.
func (r *restorer) deferIndexes(first *pb.BackupPart) {
	for _, t := range first.Transactions {
		for _, c := range t.Schema {
			u, err := schema.ParseStored(c.Definition)
			if err != nil || len(u.Predicates) != 1 || !hasDeferrableIndex(u.Predicates[0]) { // the survey has reported errors
				continue
			}
			if r.survey.unfit[definedName{namespace: c.Namespace, predicate: c.Predicate}] { // the cluster would refuse to add the index
				continue
			}
			r.deferred = append(r.deferred, proto.CloneOf(c))
			p := u.Predicates[0]
			plain := schema.Predicate{Name: p.Name, Type: p.Type, List: p.List, Lang: p.Lang, NoConflict: p.NoConflict, Owns: p.Owns}
			c.Definition = string(plain.AppendText(nil))
		}
	}
}

// hasDeferrableIndex reports whether a predicate has derived keys, and adding them later cannot be refused.
func hasDeferrableIndex(p *schema.Predicate) bool {
	return (p.Indexed() || p.Reverse || p.Count) && !p.Unique && p.Vector == nil && p.CRDT == schema.LastWriterWins &&
		!schema.IsReserved(p.Name.Name)
}

// buildIndexes restores the deferred definitions. The cluster responds when it has built their indexes.
func (r *restorer) buildIndexes(ctx context.Context) error {
	all := r.deferred
	r.deferred = nil
	for i, c := range all {
		r.cfg.Logger.Info("building indexes", "predicate", c.Predicate, "namespace", c.Namespace, "remaining", len(all)-i)
		if err := r.write(ctx, &pb.BackupPart{Transactions: []*pb.Transaction{{Schema: []*pb.SchemaChange{c}}}}, false); err != nil {
			return fmt.Errorf("building the indexes of predicate %s: %w", c.Predicate, err)
		}
	}
	return nil
}
