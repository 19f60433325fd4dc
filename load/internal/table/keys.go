package table

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// keySpace contains the keys of the rows of one table, or of one group of ids of Neo4j.
type keySpace struct {
	name  string
	types []string // of the graph nodes; nil if they differ
	key   *column  // the column that stores the key; nil if there is no single one
	// isImplied is set if no file has the rows, because each key in a table of edges stands for a graph node.
	isImplied bool
	// isGuessed is set if the user has not chosen the key, so that it counts only if it is unique.
	isGuessed bool
	areUIDs   bool   // whether the keys are the uids of the graph nodes
	problem   string // why the guessed key is none; "" if it is one

	keys map[string]bool
	// partitions contains the partition of each guessed key, because a later load may have the same key for a row of another one.
	partitions map[string]string
	merged     int                 // number of the rows whose key an earlier row has
	absent     map[string]position // keys that rows refer to, with the first such row; after finish, only those that no row has
}

// position is the position of a row.
type position struct {
	file *File
	line int
}

// node returns the graph node with a key.
func (s *keySpace) node(key string) nquad.Node {
	if s.areUIDs {
		return nquad.Node{Kind: nquad.Named, Name: key}
	}
	return record.Keyed(s.name+s.partitions[key], key)
}

// add adds the key of a row.
func (s *keySpace) add(key, partition string) {
	s.keys[key] = true
	if partition == "" || !s.isGuessed {
		return
	}
	if s.partitions == nil {
		s.partitions = map[string]string{}
	}
	s.partitions[key] = partition
}

// refer records that a row refers to a key.
func (s *keySpace) refer(key string, at position) {
	if _, ok := s.absent[key]; !ok && !s.keys[key] {
		s.absent[strings.Clone(key)] = at
	}
}

// resolve returns the key of a row for a reference. Programs write the key 7 as 7.0 in a column that has empty cells.
func (s *keySpace) resolve(key string) string {
	if whole, zeros, ok := strings.Cut(key, "."); ok && !s.keys[key] && s.keys[whole] && strings.Trim(zeros, "0") == "" {
		return whole
	}
	return key
}

// keepKeysApart makes the keys texts if two of them would become one value. Group.keepCellsApart has compared the numbers of rows.
func (s *keySpace) keepKeysApart(notes *record.Notes) {
	c := s.key
	if c == nil || c.typ != types.Default || c.reading == readText {
		return
	}
	keys := maps.Keys(s.keys)
	if s.isImplied {
		keys = maps.Keys(s.absent)
	}
	if c.reading <= readComma && (!s.isImplied || !c.spellings[c.reading].isMixed) {
		return
	}
	seen := map[string]string{}
	for _, key := range slices.Sorted(keys) {
		v, ok := c.read(c.reading, key)
		if other, isSeen := seen[v.Text()]; ok && isSeen {
			c.reading = readText
			notes.Add("%s: the keys are read as text, because %q and %q would become one value", s.name, other, key)
			return
		}
		seen[v.Text()] = key
	}
}

// keepKeysAsWritten makes the keys of a table of edges texts if one would change, such as 1501.00010. If their type is fixed or comes from
// other rows, it reports the change.
func (s *keySpace) keepKeysAsWritten(notes *record.Notes) {
	c, first := s.key, ""
	if c == nil || c.reading == readText || c.reading >= readTime {
		return
	}
	mark := byte('.')
	if c.reading == readComma {
		mark = ','
	}
	for _, keys := range []iter.Seq[string]{maps.Keys(s.keys), maps.Keys(s.absent)} {
		for key := range keys {
			_, isPlain, isShortest := formOf(key, mark)
			isWhole := isPlain && strings.HasSuffix(strings.TrimRight(key, "0"), string(mark)) // 7.0 is a way to write 7
			if c.reading != readBool && (isShortest || isWhole) || key == "true" || key == "false" || first != "" && key > first {
				continue
			}
			if _, err := c.value(key); err == nil {
				first = key
			}
		}
	}
	switch v, _ := c.value(first); {
	case first == "":
	case s.isImplied && c.typ == types.Default:
		c.reading = readText
		notes.Add("%s: the keys are read as text, because %.60q would become %s", s.name, first, v.Text())
	default:
		notes.Lost("%s: the key %.60q becomes %s; --text or a predicate %s of the type string keeps it", s.name, first, v.Text(), c.predicate)
	}
}

// finish reports the keys that several rows or no row has. All rows must have been read.
func (s *keySpace) finish(notes *record.Notes) {
	first := ""
	for key, at := range s.absent {
		if s.keys[s.resolve(key)] {
			delete(s.absent, key)
		} else if was := s.absent[first]; first == "" || at.isBefore(was) || at == was && key < first {
			first = key
		}
	}
	if s.merged > 0 {
		notes.Lost("%s: %d rows have the same key as an earlier row, and are merged with it", s.name, s.merged)
	}
	if at := s.absent[first]; len(s.absent) > 0 && !s.isImplied {
		notes.Add("%s:%d: no row of %s in this load has the key %.60q; for %d such keys, a node without other values stands in",
			at.file.path, at.line, s.name, first, len(s.absent))
	}
}

func (p position) isBefore(other position) bool {
	return p.file.path < other.file.path || p.file == other.file && p.line < other.line
}
