package backup

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"slices"

	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/mutation"
	"dragg/protos/pb"
	"dragg/schema"
)

// survey is what a restore must know about its backups before it writes.
type survey struct {
	at      graph.Timestamp // the restored moment
	uids    graph.UIDBounds
	defined map[definedName]lifetime
	// indexes contains the latest definitions of the predicates. unfit contains the predicates with a value that an index cannot contain.
	indexes  map[definedName]*schema.Predicate
	unfit    map[definedName]bool
	accesses []*pb.Access // states of access control at the end of each backup
	// laterRules contains the changes of rules after the restored moment, in order.
	laterRules []*pb.SchemaChange
	// hasRuleChanges is set if the last backup has any change of rules. Earlier versions recorded none.
	hasRuleChanges bool
	// removedTypes contains the last commit up to the restored moment that has removed a type from a graph node.
	removedTypes map[nodeType]uint64
	blockEdges   int          // number of values and edges in blocks
	edges        []graph.Edge // buffer of addBlock
	hasUnique    bool         // a definition has @unique
	// first and last are the beginnings of the first and the last backup.
	first, last *pb.BackupBegin
	digest      hash.Hash // of the content of all files
}

// nodeType is a type of a graph node.
type nodeType struct {
	namespace, uid uint64
	name           string
}

func nodeTypeOf(c *pb.Change) nodeType {
	return nodeType{c.Namespace, c.Uid, string(c.Edge.Value.GetData())}
}

// definedName names a predicate or a type.
type definedName struct {
	namespace      uint64
	predicate, typ string
}

// lifetime describes a predicate or type at the restored moment.
type lifetime struct {
	exists bool
	dropTs uint64 // timestamp of the last drop of its data, or 0
}

func newSurvey(at graph.Timestamp) *survey {
	return &survey{
		at: at, defined: map[definedName]lifetime{}, indexes: map[definedName]*schema.Predicate{}, unfit: map[definedName]bool{},
		removedTypes: map[nodeType]uint64{}, digest: sha256.New(),
	}
}

// surveyOf reads backups, and returns an error if a restore cannot write their content.
func surveyOf(ctx context.Context, store Store, c *codec, all []*Manifest, at graph.Timestamp) (*survey, error) {
	s := newSurvey(at)
	for _, m := range all {
		for i := range m.Files {
			parts, err := read(ctx, store, c, &m.Files[i])
			if err != nil {
				return nil, err
			}
			s.digest.Write(binary.AppendUvarint(nil, uint64(len(parts))))
			s.digest.Write(parts)
			if err := parts.each(s.add); err != nil {
				return nil, fmt.Errorf("%s: the backup cannot be restored: %w", m.dir, err)
			}
		}
	}
	return s, nil
}

func (s *survey) add(part *pb.BackupPart) error {
	if b := part.Begin; b != nil {
		s.uids.AddEnds(b.UidBound)
		s.uids.AddEnds(b.UidBounds...)
		s.hasRuleChanges = false
		s.first, s.last = cmp.Or(s.first, b), b
	}
	if part.Access != nil {
		s.accesses = append(s.accesses, part.Access)
	}
	for _, b := range part.Blocks {
		if err := s.addBlock(b); err != nil {
			return err
		}
	}
	for _, t := range part.Transactions {
		for _, c := range t.Schema {
			if err := s.addDefinition(t.CommitTs, c); err != nil {
				return fmt.Errorf("definition of %s%s: %w", c.Predicate, c.Type, err)
			}
		}
		for _, c := range t.Changes {
			if err := s.addChange(c); err != nil {
				return fmt.Errorf("predicate %s of node %s: %w", c.Predicate, graph.UID(c.Uid), err)
			}
			if c.Predicate == schema.TypePredicate && graph.EdgeOp(c.Edge.Op) != graph.Set && graph.Timestamp(t.CommitTs) <= s.at {
				s.removedTypes[nodeTypeOf(c)] = t.CommitTs
			}
		}
	}
	return nil
}

func (s *survey) addDefinition(ts uint64, c *pb.SchemaChange) error {
	name, isLater := definedName{c.Namespace, c.Predicate, c.Type}, graph.Timestamp(ts) > s.at
	switch {
	case isRuleChange(c):
		if s.hasRuleChanges = true; isLater {
			s.laterRules = append(s.laterRules, c)
		}
	case isLater:
	case c.Definition == "":
		s.defined[name] = lifetime{dropTs: ts}
	default:
		s.defined[name] = lifetime{exists: true, dropTs: s.defined[name].dropTs}
		u, err := schema.ParseStored(c.Definition)
		if err == nil && len(u.Predicates) == 1 {
			s.indexes[name] = u.Predicates[0]
		}
		s.hasUnique = s.hasUnique || slices.ContainsFunc(u.Types, func(t *schema.Type) bool { return len(t.Unique) > 0 }) ||
			slices.ContainsFunc(u.Predicates, func(p *schema.Predicate) bool { return p.Unique && !schema.IsReserved(p.Name.Name) })
		return err
	}
	return nil
}

// addChange notes the uids of a change, because a backup has no bounds for the uids that other sites have allocated.
func (s *survey) addChange(c *pb.Change) error {
	if c.Edge == nil {
		return errors.New("the change has no value or edge")
	}
	if s.uids.Add(graph.UID(c.Uid)); c.Edge.Value == nil {
		s.uids.Add(graph.UID(c.Edge.Object))
	}
	e, err := wire.DecodeEdge(c.Edge)
	if err != nil || c.Edge.Value == nil {
		return err
	}
	name := definedName{namespace: c.Namespace, predicate: c.Predicate}
	if isUnfit(s.indexes[name], &e) {
		s.unfit[name] = true
	}
	return nil
}

// addBlock is like addChange, for each value and edge of a block.
func (s *survey) addBlock(b *pb.EdgeBlock) (err error) {
	if s.edges, err = wire.AppendBlockEdges(s.edges[:0], b); err != nil {
		return err
	}
	s.blockEdges += len(s.edges)
	name := definedName{namespace: b.Namespace, predicate: b.Predicate}
	p := s.indexes[name]
	for i := range s.edges {
		e := &s.edges[i]
		s.uids.Add(e.Subject)
		if e.Object != 0 {
			s.uids.Add(e.Object)
		} else if isUnfit(p, e) {
			s.unfit[name] = true
		}
	}
	return nil
}

// isUnfit reports whether an index of p cannot contain the value of e. p may be nil.
func isUnfit(p *schema.Predicate, e *graph.Edge) bool {
	if p == nil || !p.Indexed() {
		return false
	}
	v, err := types.Convert(e.Value, p.Type)
	return err == nil && len(mutation.UnfitIndexes(p, v, e.Lang)) > 0
}

// isDropped reports whether a commit precedes the last drop of a predicate or type.
func (s *survey) isDropped(name definedName, commitTs uint64) bool {
	return commitTs < s.defined[name].dropTs
}

// isPastType reports whether a change of the type predicate removes a type, or adds one that is removed before the restored moment.
func (s *survey) isPastType(c *pb.Change, commitTs uint64) bool {
	return graph.EdgeOp(c.Edge.Op) != graph.Set || commitTs < s.removedTypes[nodeTypeOf(c)]
}

// check returns an error if the backups lack a part of a selection at the restored moment.
func (s *survey) check(only *Selection) error {
	ns := uint64(only.Namespace)
	if ns != 0 && !s.defined[definedName{namespace: ns, predicate: schema.TypePredicate}].exists {
		return fmt.Errorf("the backup has no namespace %d at %s: check its number, or choose another time with --at", ns, timeOf(s.at))
	}
	for _, name := range only.Predicates {
		switch p := s.defined[definedName{namespace: ns, predicate: name}]; {
		case p.exists || s.defined[definedName{namespace: ns, typ: name}].exists:
		case p.dropTs != 0:
			return fmt.Errorf("the predicate %s was dropped at %s: choose an earlier time with --at", name, timeOf(graph.Timestamp(p.dropTs)))
		default:
			return fmt.Errorf("the backup has no predicate %s in namespace %d at %s: check its name%s",
				name, ns, timeOf(s.at), storedname.Hint(name))
		}
	}
	return nil
}
