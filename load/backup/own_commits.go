package backup

import (
	"context"
	"fmt"
	"hash/maphash"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// checkOwnCommits returns an error of class fault.Invalid unless the pieces of an interrupted stage explain all changes of the restored
// data that the target has committed after since.
func checkOwnCommits(ctx context.Context, cfg Config, since graph.Timestamp, pieces content) error {
	own := &stageChanges{seed: maphash.MakeSeed(), hashes: map[uint64]bool{}}
	if err := pieces.each(own.add); err != nil {
		return err
	}
	advice := "restore into a new cluster, or drop all data"
	if cfg.Only != nil {
		advice = "drop the restored predicates, and restore them again"
	}
	refuse := func(name string, ts uint64) error {
		return fault.New(fault.Invalid, "the interrupted restore cannot continue, because a client has changed %s at %s: %s", name,
			timeOf(graph.Timestamp(ts)), advice)
	}
	target, ok := cfg.Target.(ResumableTarget)
	if !ok {
		return fmt.Errorf("the target %T cannot continue a restore", cfg.Target)
	}
	err := target.Backup(ctx, &pb.BackupRequest{After: uint64(since), Fast: true}, func(part *pb.BackupPart) error {
		for _, t := range part.Transactions {
			for _, c := range t.Schema {
				if name := c.Predicate + c.Type; isWatched(cfg.Only, c.Namespace, name) && !own.hasDefinition(c) {
					return refuse("the definition of "+name, t.CommitTs)
				}
			}
			for _, c := range t.Changes {
				if isWatched(cfg.Only, c.Namespace, c.Predicate) && !isAddedType(cfg.Only, c) && !own.hasChange(c) {
					return refuse(fmt.Sprintf("%s of node %s", c.Predicate, graph.UID(c.Uid)), t.CommitTs)
				}
			}
		}
		return nil
	})
	if fault.ClassOf(err) == fault.Aborted {
		return fault.New(fault.Invalid, "the interrupted restore cannot continue, because the cluster no longer has the history that shows "+
			"whether clients have written since %s: %s", timeOf(since), advice)
	}
	return err
}

// isWatched reports whether clients must leave a predicate or type of the target alone during a restore. The cluster itself changes the
// internal ones.
func isWatched(only *Selection, namespace uint64, name string) bool {
	if schema.IsInternal(name) {
		return false
	}
	return only == nil || (&Selection{Namespace: only.Into, Predicates: only.Predicates}).has(namespace, name)
}

// isAddedType reports whether c changes a type of a graph node that a partial restore only adds to, or leaves alone.
func isAddedType(only *Selection, c *pb.Change) bool {
	return only != nil && c.Predicate == schema.TypePredicate && (len(only.Predicates) > 0 || schema.IsOfSystem(nodeTypeOf(c).name))
}

// stageChanges is the set of the changes of a stage.
type stageChanges struct {
	seed   maphash.Seed
	hashes map[uint64]bool
}

func (s *stageChanges) add(piece *pb.BackupPart) error {
	if err := expand(piece); err != nil {
		return err
	}
	for _, t := range piece.Transactions {
		for _, c := range t.Schema {
			s.hashes[s.hashOfDefinition(c)] = true
		}
		for _, c := range t.Changes {
			s.hashes[s.hashOf(c, c.Edge)] = true
			s.hashes[s.hashOfPlace(c, graph.EdgeOp(c.Edge.Op))] = true
		}
	}
	return nil
}

// hasDefinition reports whether the stage defines or drops what c does. The text may differ, because the cluster completes it.
func (s *stageChanges) hasDefinition(c *pb.SchemaChange) bool { return s.hashes[s.hashOfDefinition(c)] }

// hasChange reports whether the stage causes a change. If one commit replaces a value and then deletes it, the history shows only the
// deletion of the older value.
func (s *stageChanges) hasChange(c *pb.Change) bool {
	return s.hashes[s.hashOf(c, c.Edge)] ||
		graph.EdgeOp(c.Edge.Op) == graph.Delete && s.hashes[s.hashOfPlace(c, graph.Set)] && s.hashes[s.hashOfPlace(c, graph.Delete)]
}

func (s *stageChanges) hashOfDefinition(c *pb.SchemaChange) uint64 {
	return maphash.String(s.seed, fmt.Sprintf("%d %q %q %t", c.Namespace, c.Predicate, c.Type, c.Definition == ""))
}

// hashOfPlace returns the hash of an operation on the element that c changes, without its value.
func (s *stageChanges) hashOfPlace(c *pb.Change, op graph.EdgeOp) uint64 {
	return ^s.hashOf(c, &pb.Edge{Op: uint32(op), Object: c.Edge.Object, Lang: c.Edge.Lang})
}

// hashOf returns the hash of an edge of the predicate and graph node of c.
func (s *stageChanges) hashOf(c *pb.Change, e *pb.Edge) uint64 {
	b, _ := proto.Marshal(&pb.Change{ // cannot fail, because the fields were decoded before
		Namespace: c.Namespace, Predicate: c.Predicate, Uid: c.Uid,
		Edge: &pb.Edge{Op: e.Op, Object: e.Object, Lang: e.Lang, Value: e.Value, Facets: e.Facets},
	})
	return maphash.Bytes(s.seed, b)
}
