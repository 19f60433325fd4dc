package posting

import (
	"cmp"
	"slices"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
	"dragg/posting/uidset"
	"dragg/storage"
)

// writeComplete writes the pieces of a list as its complete version at ts. The complete version is one record, or parts and their
// directory.
func writeComplete(parts, lists *storage.Batch, key []byte, pieces []record.Piece, ts graph.Timestamp) {
	if len(pieces) == 1 {
		lists.SetRolledUp(key, record.Append(nil, true, &pieces[0].Content, uidset.Set{}), ts)
		return
	}
	lists.SetRolledUp(key, record.AppendDirectory(nil, writePieces(parts, parts, key, pieces, 0, ts)), ts)
}

// writePieces writes the pieces that replace one part, and returns their directory entries. next is the first element of the part after
// them. The first piece becomes the new version of the part, in the batch parts. The others become new parts, in the batch newParts. The
// caller writes newParts first, so that no part refers to a missing one.
func writePieces(
	parts, newParts *storage.Batch, key []byte, pieces []record.Piece, next uint64, ts graph.Timestamp,
) (entries []record.Part) {
	for i := range pieces {
		p := &pieces[i]
		link, batch := next, parts
		if i+1 < len(pieces) {
			link = pieces[i+1].First
		}
		if i > 0 {
			batch = newParts
		}
		batch.SetRolledUp(keys.Part(key, p.First), record.AppendPart(nil, &p.Content, link), ts)
		entries = append(entries, record.Part{First: p.First, Elements: uint64(p.Content.Len())})
	}
	return entries
}

// rollupParts merges changes into a split list. It neither reads nor writes parts without changes.
func (s *Store) rollupParts(
	out *rollupWrites, r storage.Reader, key []byte, versions []mvcc.Version,
) (mvcc.DeltaChain, error) {
	ts := versions[0].Ts
	st, ch := mvcc.FromVersions(record.Content{}, 0, versions[:len(versions)-1])
	changes := st.Changes(ts)
	entries := versions[len(versions)-1].Parts
	var writes rollupWrites
	for len(changes) > 0 {
		p, first, err := partOf(r, key, entries, changes[0].ID)
		if err != nil {
			return mvcc.DeltaChain{}, err
		}
		n := len(changes)
		if p.Next != 0 {
			n, _ = slices.BinarySearchFunc(changes, p.Next, func(o mvcc.Change, id uint64) int { return cmp.Compare(o.ID, id) })
		}
		c := mvcc.ApplyChanges(&p.Added, changes[:n], ts)
		changes = changes[n:]
		pieces := record.Split(&c, first, s.cfg.SplitBytes)
		entries = replaceEntries(entries, first, writePieces(&writes.parts, &writes.newParts, key, pieces, p.Next, ts))
	}
	joined, err := s.joinParts(out, r, key, versions, entries)
	if err != nil || joined {
		return ch, err
	}
	out.newParts.Ops = append(out.newParts.Ops, writes.newParts.Ops...)
	out.parts.Ops = append(out.parts.Ops, writes.parts.Ops...)
	out.lists.SetRolledUp(key, record.AppendDirectory(nil, entries), ts)
	return ch, nil
}

// partOf returns the part that contains the given element, and the first element of the part. It looks up the directory and
// then follows the links, because the part may have been split since.
func partOf(r storage.Reader, key []byte, entries []record.Part, id uint64) (mvcc.Version, uint64, error) {
	i, found := slices.BinarySearchFunc(entries, id, func(l record.Part, id uint64) int { return cmp.Compare(l.First, id) })
	if !found {
		i--
	}
	for first := entries[i].First; ; {
		p, err := readPart(r, key, first)
		if err != nil || p.Next == 0 || id < p.Next {
			return p, first, err
		}
		first = p.Next
	}
}

// replaceEntries returns a copy of the directory in which the given entries replace the entry of one part. first is the first
// element of this part.
func replaceEntries(entries []record.Part, first uint64, replacements []record.Part) []record.Part {
	i, found := slices.BinarySearchFunc(entries, first, func(l record.Part, id uint64) int { return cmp.Compare(l.First, id) })
	out := append(slices.Clone(entries[:i]), replacements...)
	if found {
		i++
	}
	return append(out, entries[i:]...)
}

// maxJoinedParts is the maximum number of parts of a split list that a rollup joins into one record.
const maxJoinedParts = 4

// joinParts writes a split list as one record again if it is small. The limit is half of SplitBytes, so that the list is not split
// again soon.
func (s *Store) joinParts(
	out *rollupWrites, r storage.Reader, key []byte, versions []mvcc.Version, entries []record.Part,
) (joined bool, err error) {
	total, limit := uint64(0), s.cfg.SplitBytes/2
	for _, l := range entries {
		total += l.Elements
	}
	if total > 0 && (len(entries) > maxJoinedParts || total > uint64(limit)) {
		return false, nil
	}
	st, _, err := stateOf(r, key, versions)
	if err != nil {
		return false, err
	}
	ts := versions[0].Ts
	c := st.Content(ts)
	rec := record.Append(nil, true, &c, uidset.Set{})
	if len(rec) > limit && c.Len() > 0 {
		return false, nil
	}
	out.lists.SetRolledUp(key, rec, ts)
	for _, l := range entries {
		out.obsoleteParts.DeleteRolledUp(keys.Part(key, l.First), ts)
	}
	return true, nil
}
