package neo4j

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
)

// summary describes the elements of a database without their order.
type summary struct {
	seed   maphash.Seed
	totals map[string]total // by element.pattern
	count  int
}

type total struct {
	count  int
	hashes uint64 // their sum
}

// add adds an element with the uids of its nodes in the target.
func (s *summary) add(pattern string, start, end graph.UID, properties []byte) {
	t := s.totals[pattern]
	hash := maphash.Comparable(s.seed, [3]uint64{uint64(start), uint64(end), maphash.Bytes(s.seed, properties)})
	s.totals[pattern] = total{t.count + 1, t.hashes + hash}
	s.count++
}

// compare reads both databases again, and returns an error that names the labels and types whose elements differ.
func (c *copier) compare(ctx context.Context) error {
	var differences []string
	var counts []int
	for _, k := range []kind{nodes, relationships} {
		seed := maphash.MakeSeed()
		want, got := &summary{seed: seed, totals: map[string]total{}}, &summary{seed: seed, totals: map[string]total{}}
		err := c.source.eachElement(ctx, k, func(e *element) error {
			var end graph.UID
			if k == relationships {
				end = c.nodes[e.end].uid
			}
			want.add(e.pattern, c.nodes[e.start].uid, end, e.properties)
			c.report("comparing: read", want.count, k)
			return nil
		})
		if err == nil {
			err = c.summarizeTarget(ctx, k, got)
		}
		if err != nil {
			return fmt.Errorf("everything is copied, but the %s cannot be compared: %w", k.name, err)
		}
		differences, counts = append(differences, describeDifferences(k, want, got)...), append(counts, want.count)
	}
	if len(differences) > 0 {
		return fmt.Errorf("the copy differs from the source:\n  %s\n"+
			"stop the programs that write to either, drop all data and the schema of the target, and repeat the import",
			strings.Join(differences, "\n  "))
	}
	exception := ""
	if c.omitted > 0 {
		exception = fmt.Sprintf("; properties, indexes and constraints left out: %d", c.omitted)
	}
	c.print("compared %d nodes and %d relationships: the copy equals the source%s", counts[0], counts[1], exception)
	return nil
}

func describeDifferences(k kind, want, got *summary) (lines []string) {
	all := maps.Clone(want.totals)
	maps.Copy(all, got.totals)
	for _, pattern := range slices.Sorted(maps.Keys(all)) {
		switch a, b := want.totals[pattern], got.totals[pattern]; {
		case a.count != b.count:
			lines = append(lines, fmt.Sprintf("%s (%s): the source has %d, and the copy %d", k.name, pattern, a.count, b.count))
		case a != b:
			lines = append(lines, fmt.Sprintf("%s (%s): some of the %d are different", k.name, pattern, a.count))
		}
	}
	return lines
}

// summarizeTarget reads the copied nodes, or their outgoing relationships, in pages of about batchBytes.
func (c *copier) summarizeTarget(ctx context.Context, k kind, s *summary) error {
	all := slices.SortedFunc(maps.Values(c.nodes), func(a, b copiedNode) int { return cmp.Compare(a.uid, b.uid) })
	statement := "UNWIND $rows AS id MATCH (x) WHERE elementId(x) = id RETURN x"
	if k == relationships {
		statement = "UNWIND $rows AS id MATCH (a) WHERE elementId(a) = id MATCH (a)-[x]->() RETURN x"
	}
	ids, size := []byte{'['}, 0
	for i, n := range all {
		ids = fmt.Appendf(ids, `"%s",`, n.uid)
		if k == relationships {
			n.bytes = rowBytes + n.edgeBytes
		}
		if size += n.bytes; size < batchBytes && i < len(all)-1 {
			continue
		}
		ids[len(ids)-1] = ']'
		rows, err := c.query(ctx, statement, ids)
		for r := 0; r < len(rows) && err == nil; r++ {
			err = s.addResult(rows[r][0])
		}
		if err != nil {
			return err
		}
		ids, size = ids[:1], 0
		c.report("compared", s.count, k)
	}
	return nil
}

// addResult adds a node or relationship in a result of the target.
func (s *summary) addResult(text json.RawMessage) error {
	var x struct {
		ID, Type, Start, End string
		Labels               []string
		Properties           json.RawMessage
	}
	if err := json.Unmarshal(text, &x); err != nil {
		return err
	}
	uidOf := func(id string) graph.UID {
		u, _ := strconv.ParseUint(id, 0, 64) // another text is a difference
		return graph.UID(u)
	}
	properties, err := normalize(x.Properties)
	if x.Type == "" {
		s.add(patternOf(x.Labels...), uidOf(x.ID), 0, properties)
	} else {
		s.add(patternOf(x.Type), uidOf(x.Start), uidOf(x.End), properties)
	}
	return err
}
