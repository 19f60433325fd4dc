package posting

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/schema"
	"dragg/schema/tok"
)

// buildReader derives the entries of indexes, reverse edges and counts from lists in ascending order, and sorts them. The readers of an
// index build run concurrently, each for a range of graph nodes.
type buildReader struct {
	p          *schema.Predicate
	inc        graph.Incarnation
	tokenizers []tok.Tokenizer
	sorted     derivedSorter
	added      int  // number of entries
	omitsLong  bool // a value that is too long for an index is no error

	// The state of deriveCurrent, because a new closure for each list would be allocated.
	visit   func(record.Element) bool
	subject graph.UID
	err     error

	// Reused buffers.
	key    []byte
	tokens []string
}

// divideNodes divides the graph nodes of the keys with a prefix into at most n ranges of the same width.
func (s *Store) divideNodes(ts graph.Timestamp, prefix []byte, n int) (ranges []NodeRange, err error) {
	r := s.engine.ReaderAt(ts)
	defer r.Close()
	var all NodeRange
	it := r.Scan(prefix, keys.PrefixEnd(prefix))
	isEmpty := !it.Next()
	if !isEmpty {
		all.First = keys.UID(it.Key())
	}
	if err := it.Close(); err != nil || isEmpty {
		return nil, err
	}
	all.Last = all.First
	err = r.KeysDown(prefix, keys.PrefixEnd(prefix), func(key []byte) bool {
		all.Last = keys.UID(key)
		return false
	})
	for width := (all.Last-all.First)/graph.UID(n) + 1; all.Last-all.First >= width; all.First += width {
		ranges = append(ranges, NodeRange{all.First, all.First + width - 1})
	}
	return append(ranges, all), err
}

// progressNodes is the number of graph nodes between two reports of progress.
const progressNodes = 1024

// read calls add for the lists of the graph nodes under a prefix, and then finishes the sorter. It calls report after each progressNodes
// lists, with the part of the range that it has read.
func (r *buildReader) read(
	ctx context.Context, v *View, prefix []byte, nodes NodeRange, add func(*buildReader, *Iterator) error, report func(done float64),
) error {
	key := func(uid graph.UID) []byte { return binary.BigEndian.AppendUint64(slices.Clip(prefix), uint64(uid)) }
	it := v.Scan(key(nodes.First), append(key(nodes.Last), 0))
	for n := 1; it.Next(); n++ {
		if err := cmp.Or(add(r, it), ctx.Err()); err != nil {
			return errors.Join(err, it.Close())
		}
		if n%progressNodes == 0 {
			report(float64(keys.UID(it.Key())-nodes.First) / float64(nodes.Last-nodes.First))
		}
	}
	if err := it.Close(); err != nil {
		return err
	}
	return r.sorted.finish()
}

// deriveCurrent adds the index or reverse entries of the iterator's graph node to the sorter.
func (r *buildReader) deriveCurrent(it *Iterator) error {
	if r.visit == nil {
		r.visit = func(e record.Element) bool {
			r.err = r.derive(r.subject, e)
			return r.err == nil
		}
	}
	r.subject = keys.UID(it.Key())
	listErr := it.EachElement(r.visit)
	return cmp.Or(listErr, r.err)
}

// derive adds the index or reverse entries of one value or edge to the sorter.
func (r *buildReader) derive(subject graph.UID, e record.Element) error {
	if r.p.Type == types.UID {
		r.key = keys.AppendReverse(r.key[:0], r.inc, graph.UID(e.ID))
		r.added++
		return r.sorted.add(r.key, uint64(subject), e.Payload)
	}
	p, err := record.DecodePosting(e.ID, e.Payload)
	if err != nil {
		return err
	}
	for _, t := range r.tokenizers {
		if r.tokens, err = tokensOf(r.tokens[:0], t, p.Value, p.Lang); err != nil {
			if errors.Is(err, tok.ErrTooLarge) && !r.omitsLong {
				return fmt.Errorf("predicate %s of %s: %w", r.p.Name, subject, err)
			}
			continue // not indexed, for example because the value has an older type and cannot be converted
		}
		for _, token := range r.tokens {
			r.key = keys.AppendIndex(r.key[:0], r.inc, t.ID(), p.Lang, token)
			r.added++
			if err := r.sorted.addUID(r.key, uint64(subject)); err != nil {
				return err
			}
		}
	}
	return nil
}

// countCurrent calls count for the iterator's list.
func (r *buildReader) countCurrent(it *Iterator) error {
	n, err := it.Len()
	if err != nil {
		return err
	}
	return r.count(it.Key(), n)
}

// count adds the graph node of a key to the count key for n, the length of its list.
func (r *buildReader) count(key []byte, n int) error {
	r.key = keys.AppendCount(r.key[:0], r.inc, keys.KindOf(key) == keys.KindReverse, countOf(n))
	r.added++
	return r.sorted.addUID(r.key, uint64(keys.UID(key)))
}
