package table

import (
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

	keys   map[string]bool
	merged int                 // number of the rows whose key an earlier row has
	absent map[string]position // keys that rows refer to, with the first such row; after finish, only those that no row has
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
	return record.Keyed(s.name, key)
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

// keepKeysApart makes the keys texts if two of them would become one value. File.keepCellsApart has compared the numbers of rows.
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
