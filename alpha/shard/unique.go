package shard

import (
	"context"
	"fmt"
	"hash/maphash"
	"slices"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting/record"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// seenEntryBytes is the memory of one entry of uniqueSearch.seen, including the overhead of the map.
const seenEntryBytes = 64

// uniqueSearch searches for two graph nodes with the same value. It stores a hash of each value. If the hashes do not fit in
// memory, it reads the values several times, and each pass stores another part of the hashes.
type uniqueSearch struct {
	def       *schema.Predicate
	maxHashes int // maximum number of hashes in memory
	seeds     [2]maphash.Seed
	part      uint64
	parts     uint64
	seen      map[[2]uint64]graph.UID
}

func newUniqueSearch(def *schema.Predicate, most int) *uniqueSearch {
	return &uniqueSearch{def: def, maxHashes: most, parts: 1, seeds: [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}}
}

// checkUnique returns an error with an example if two graph nodes have the same value under definition def.
func (s *Shard) checkUnique(ctx context.Context, t *tablet, def *schema.Predicate) error {
	return s.searchDuplicates(ctx, t, newUniqueSearch(def, int(max(s.cfg.CacheBytes/8, 1<<20))/seenEntryBytes))
}

// findsValues reports whether an index of p finds the graph nodes with a value of type id.
func findsValues(p *schema.Predicate, id types.ID) bool {
	return p.Type == id && slices.ContainsFunc(p.Index, func(t tok.Tokenizer) bool {
		return slices.Contains([]string{tok.Exact, tok.Hash, tok.Int, tok.Value}, t.Name()) && p.IndexReady(t.Name())
	})
}

// checkChangedUnique is like checkUnique, but searches only for the values of graph nodes that changed after sinceTs. It needs an index.
func (s *Shard) checkChangedUnique(ctx context.Context, t *tablet, def *schema.Predicate, sinceTs graph.Timestamp) error {
	memory := new(lookup.Scratch)
	state, view := s.State(), memory.View(s.store, s.Watermark(), nil)
	defer view.Close()
	return s.eachChanged(ctx, t, sinceTs, func(node graph.UID, p record.Posting) error {
		defer memory.Reset()
		converted, err := types.Convert(p.Value, def.Type)
		if err != nil {
			return err
		}
		text := converted.Text()
		search := task.Task{
			Kind: task.Match, Root: true, Predicate: t.def.Name, Func: task.Func{Name: task.Eq, Args: []string{def.EqArgument(converted)}},
		}
		if p.Lang != "" {
			search.Langs = []string{p.Lang}
		}
		found, err := lookup.Run(ctx, memory, view, state, []task.Task{search})
		if err != nil {
			return err
		}
		for other := range found[0].Set.All() {
			if other != node {
				return newUniqueSearch(def, 0).duplicate(other, node, text, p.Lang)
			}
		}
		return nil
	})
}

func (s *Shard) searchDuplicates(ctx context.Context, t *tablet, u *uniqueSearch) error {
	for ; u.part < u.parts; u.part++ {
		u.seen = map[[2]uint64]graph.UID{}
		err := s.eachValue(ctx, t, func(node graph.UID, p record.Posting) error { return u.add(node, p.Value, p.Lang) })
		if err != nil {
			return err
		}
	}
	return nil
}

// add stores the hash of a graph node's value, or returns an error if another graph node has the same value.
func (u *uniqueSearch) add(node graph.UID, v types.Value, lang string) error {
	converted, err := types.Convert(v, u.def.Type)
	if err != nil {
		return err // rare, because checkValue has checked the stored values before
	}
	text := lang + "\x00" + u.def.EqArgument(converted)
	hash := [2]uint64{maphash.String(u.seeds[0], text), maphash.String(u.seeds[1], text)}
	if hash[0]%u.parts != u.part {
		return nil
	}
	if other, ok := u.seen[hash]; ok && other != node {
		return u.duplicate(other, node, converted.Text(), lang)
	}
	u.seen[hash] = node
	for len(u.seen) > u.maxHashes {
		u.parts *= 2
		for h := range u.seen {
			if h[0]%u.parts != u.part {
				delete(u.seen, h)
			}
		}
	}
	return nil
}

func (u *uniqueSearch) duplicate(a, b graph.UID, text, lang string) error {
	name := "<" + u.def.Name.Name + ">"
	if lang != "" {
		name += "@" + lang
	}
	return fault.New(fault.Invalid, "predicate %s cannot be @unique: nodes %s and %s both have the value %s. Change or delete the duplicates "+
		"first; this query counts the nodes of each value: { q(func: has(<%s>)) @groupby(%s) { count(uid) } }",
		u.def.Name, a, b, fmt.Sprintf("%.100q", text), u.def.Name.Name, name)
}
