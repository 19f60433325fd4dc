package mutation

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// UniqueScan checks stored data against a rule before the rule is added. It needs no index, but 24 bytes of memory for each graph node.
type UniqueScan struct {
	rule  boundRule
	first []keyedNode // the keys that CheckAll has read, in ascending order
	// changed contains the present keys of the graph nodes that CheckChanged has read, and holders is its inverse.
	changed map[graph.UID]UniqueKey
	holders map[UniqueKey]graph.UID
}

type keyedNode struct {
	key UniqueKey
	uid graph.UID
}

func (n keyedNode) compareKey(key UniqueKey) int { return bytes.Compare(n.key[:], key[:]) }

// NewUniqueScan returns the scan for a rule whose fields will have the definitions in s.
func NewUniqueScan(s schema.Snapshot, r schema.UniqueRule) (*UniqueScan, error) {
	defs, err := s.UniqueFields(r)
	return &UniqueScan{rule: boundRule{r, defs}, changed: map[graph.UID]UniqueKey{}, holders: map[UniqueKey]graph.UID{}}, err
}

// Rule returns the rule of the scan.
func (s *UniqueScan) Rule() schema.UniqueRule { return s.rule.UniqueRule }

// CheckAll returns an error that names two graph nodes if a snapshot violates the rule.
func (s *UniqueScan) CheckAll(ctx context.Context, from Reader) error {
	res, err := from.Read(ctx, []task.Task{s.rule.members()})
	if err != nil {
		return err
	}
	s.first = make([]keyedNode, 0, res[0].Set.Len())
	err = s.eachKey(ctx, from, res[0].Set, func(uid graph.UID, key UniqueKey) error {
		s.first = append(s.first, keyedNode{key, uid})
		return nil
	})
	if err != nil {
		return err
	}
	slices.SortFunc(s.first, func(a, b keyedNode) int { return cmp.Or(a.compareKey(b.key), cmp.Compare(a.uid, b.uid)) })
	for i := 1; i < len(s.first); i++ {
		if s.first[i].key == s.first[i-1].key {
			return s.duplicate(s.first[i-1].uid, s.first[i].uid)
		}
	}
	return nil
}

// CheckChanged is like CheckAll for a later snapshot, in which only the given graph nodes differ from the last checked one.
func (s *UniqueScan) CheckChanged(ctx context.Context, from Reader, nodes uidset.Set) error {
	for uid := range nodes.All() {
		delete(s.holders, s.changed[uid])
		s.changed[uid] = UniqueKey{}
	}
	return s.eachKey(ctx, from, nodes, func(uid graph.UID, key UniqueKey) error {
		if other, ok := s.holders[key]; ok {
			return s.duplicate(other, uid)
		}
		if i, ok := slices.BinarySearchFunc(s.first, key, keyedNode.compareKey); ok {
			if _, isOutdated := s.changed[s.first[i].uid]; !isOutdated {
				return s.duplicate(s.first[i].uid, uid)
			}
		}
		s.changed[uid], s.holders[key] = key, uid
		return nil
	})
}

// eachKey calls visit for the graph nodes to which the rule applies.
func (s *UniqueScan) eachKey(ctx context.Context, from Reader, nodes uidset.Set, visit func(graph.UID, UniqueKey) error) error {
	for piece := range pieces(nodes, scanNodes) {
		err := s.rule.eachKey(ctx, from, piece, overlay{}, func(uid graph.UID, key UniqueKey) error {
			if key == (UniqueKey{}) {
				return nil
			}
			return visit(uid, key)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *UniqueScan) duplicate(a, b graph.UID) error {
	return fault.Wrap(fault.Invalid, newDuplicateError(s.rule.Type.Name, "there are duplicates in existing data for %s: "+
		"nodes %s and %s have the same values; change or delete one of them first", s.rule.UniqueRule, min(a, b), max(a, b)))
}
