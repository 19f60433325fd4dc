package posting

import (
	"bufio"
	"bytes"
	"cmp"
	"container/heap"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"slices"
)

// indexEntry is an element of the posting list under key. Index builds and bulk loads sort such entries.
type indexEntry struct {
	key     []byte
	id      uint64
	payload []byte
}

// sorter sorts more entries than fit in memory. It writes sorted runs to temporary files and merges them at the end (Knuth,
// volume 3, section 5.4). All keys must belong to the same tablet copy. It must not be used concurrently, and close must be called.
//
// The files are encrypted with a random key that only the sorter has, because they may be outside the data directory, and remain if
// the process is killed.
type sorter struct {
	dir      string
	maxBytes int // maximum bytes in memory; 0 if the caller decides when to call spill
	entries  []entryRef
	chunks   [][]byte // encoded entries, see entryRef
	bytes    int      // size of entries and chunks
	files    []*os.File
	cipher   cipher.Block // encrypts the files; nil until there is one
}

// entryRef refers to an entry in the chunks of a sorter. Entries contain no pointers, because there are millions of them, and the garbage
// collector would follow each. The key and the payload are in a chunk: length of the key (4) | length of the payload (4) | key | payload.
type entryRef struct {
	prefix  uint64 // 8 bytes of the key: at first those after the header, and during the sort later ones
	id      uint64
	offset  uint32
	chunk   uint16
	kind    byte // the last byte of the header
	keyRest byte // number of bytes of the key from the start of prefix, at most longRest
}

// longRest is the value of entryRef.keyRest if the key continues after the prefix.
const longRest = 9

// setPrefix sets the prefix to the 8 bytes of the key that begin at the given position.
func (r *entryRef) setPrefix(key []byte, from int) {
	var prefix [8]byte
	r.keyRest = byte(min(len(key)-from, longRest))
	copy(prefix[:], key[from:])
	r.prefix = binary.BigEndian.Uint64(prefix[:])
}

// The digits by which the radix sort orders entries, from the most to the least significant one: kind, the bytes of prefix, keyRest, and
// the bytes of id.
const (
	restDigit   = 9
	firstID     = restDigit + 1
	entryDigits = firstID + 8
)

// digit returns digit i of the entry.
func (r *entryRef) digit(i int) byte {
	switch {
	case i >= firstID:
		return byte(r.id >> (8 * (entryDigits - 1 - i)))
	case i == restDigit:
		return r.keyRest
	case i > 0:
		return byte(r.prefix >> (8 * (restDigit - 1 - i)))
	}
	return r.kind
}

const (
	sorterChunkBytes = 1 << 20
	maxSorterChunks  = 1 << 16
	entryHeader      = 8
	refBytes         = 24
	keyHeader        = 9 // length of the incarnation and the kind, with which every key begins
)

func (s *sorter) add(key []byte, id uint64, payload []byte) error {
	size := entryHeader + len(key) + len(payload)
	last := len(s.chunks) - 1
	if last < 0 || cap(s.chunks[last])-len(s.chunks[last]) < size {
		if len(s.chunks) == maxSorterChunks {
			if err := s.spill(); err != nil {
				return err
			}
		}
		s.chunks = append(s.chunks, make([]byte, 0, max(size, min(sorterChunkBytes, 2*s.bytes+1024))))
		last = len(s.chunks) - 1
	}
	c := s.chunks[last]
	ref := entryRef{id: id, chunk: uint16(last), offset: uint32(len(c)), kind: key[keyHeader-1]}
	ref.setPrefix(key, keyHeader)
	c = binary.LittleEndian.AppendUint32(c, uint32(len(key)))
	c = binary.LittleEndian.AppendUint32(c, uint32(len(payload)))
	s.chunks[last] = append(append(c, key...), payload...)
	s.entries = append(s.entries, ref)
	if s.bytes += refBytes + size; s.maxBytes == 0 || s.bytes < s.maxBytes {
		return nil
	}
	return s.spill()
}

// entry returns the entry of a reference. It shares the memory of the sorter.
func (s *sorter) entry(r entryRef) indexEntry {
	b := s.chunks[r.chunk][r.offset:]
	keyEnd := entryHeader + binary.LittleEndian.Uint32(b)
	end := keyEnd + binary.LittleEndian.Uint32(b[4:])
	e := indexEntry{key: b[entryHeader:keyEnd:keyEnd], id: r.id}
	if end > keyEnd {
		e.payload = b[keyEnd:end:end]
	}
	return e
}

// sort sorts the entries in memory by key and id. Of several entries for an element, the one that was added last comes first.
func (s *sorter) sort() { s.sortFrom(s.entries, 0, keyHeader) }

// minRadixEntries is the number of entries from which on a radix sort is faster than comparisons.
const minRadixEntries = 64

// sortFrom sorts entries whose digits before the given one are equal. from is the position in the keys at which the prefixes of all
// entries start. It is a radix sort in place (McIlroy, Bostic and McIlroy, Engineering Radix Sort), which reads the keys only if their
// prefixes are equal.
func (s *sorter) sortFrom(entries []entryRef, digit, from int) {
	for len(entries) >= minRadixEntries && digit < entryDigits {
		if digit == firstID && entries[0].keyRest == longRest {
			from += 8
			for i := range entries {
				entries[i].setPrefix(s.entry(entries[i]).key, from)
			}
			digit = 1
		}
		var ends [256]uint32
		for i := range entries {
			ends[entries[i].digit(digit)]++
		}
		if int(ends[entries[0].digit(digit)]) < len(entries) {
			distribute(entries, digit, &ends)
			start := uint32(0)
			for _, end := range ends {
				s.sortFrom(entries[start:end], digit+1, from)
				start = end
			}
			return
		}
		digit++
	}
	slices.SortFunc(entries, s.compare)
}

// distribute orders entries by one digit. The caller sets ends[d] to the number of entries with digit d. distribute replaces it by the
// end of their range.
func distribute(entries []entryRef, digit int, ends *[256]uint32) {
	var next [256]uint32
	sum := uint32(0)
	for d, n := range ends {
		next[d] = sum
		sum += n
		ends[d] = sum
	}
	for d, end := range ends {
		for next[d] < end {
			e := &entries[next[d]]
			to := e.digit(digit)
			if int(to) != d {
				*e, entries[next[to]] = entries[next[to]], *e
			}
			next[to]++
		}
	}
}

// compare compares two entries whose prefixes start at the same position.
func (s *sorter) compare(a, b entryRef) int {
	if c := cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.prefix, b.prefix), cmp.Compare(a.keyRest, b.keyRest)); c != 0 {
		return c
	}
	if a.keyRest == longRest {
		if c := bytes.Compare(s.entry(a).key, s.entry(b).key); c != 0 {
			return c
		}
	}
	return cmp.Or(cmp.Compare(a.id, b.id), cmp.Compare(b.chunk, a.chunk), cmp.Compare(b.offset, a.offset))
}

// spill sorts the entries in memory and writes them to a file.
func (s *sorter) spill() error {
	f, err := os.CreateTemp(s.dir, "build-*.run")
	if err != nil {
		return fmt.Errorf("index build: %w", err)
	}
	s.files = append(s.files, f)
	if s.cipher == nil {
		var key [32]byte
		_, _ = rand.Read(key[:]) // never fails
		if s.cipher, err = aes.NewCipher(key[:]); err != nil {
			return fmt.Errorf("index build: %w", err)
		}
	}
	s.sort()
	w := bufio.NewWriterSize(cipher.StreamWriter{S: s.stream(len(s.files) - 1), W: f}, 1<<18)
	var head [3 * binary.MaxVarintLen64]byte
	for _, r := range s.entries {
		p := s.entry(r)
		b := binary.AppendUvarint(head[:0], uint64(len(p.key)))
		b = binary.AppendUvarint(b, p.id)
		b = binary.AppendUvarint(b, uint64(len(p.payload)))
		for _, piece := range [][]byte{b, p.key, p.payload} {
			if _, err := w.Write(piece); err != nil {
				return fmt.Errorf("index build: %w", err)
			}
		}
	}
	if err := w.Flush(); err != nil {
		return fmt.Errorf("index build: %w", err)
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return fmt.Errorf("index build: %w", err)
	}
	s.release()
	return nil
}

// release frees the memory of the entries.
func (s *sorter) release() { s.entries, s.chunks, s.bytes = nil, nil, 0 }

// stream returns the cipher stream that encrypts or decrypts a file.
func (s *sorter) stream(file int) cipher.Stream {
	var iv [aes.BlockSize]byte
	binary.BigEndian.PutUint64(iv[:], uint64(file)) // the other 8 bytes count the blocks
	return cipher.NewCTR(s.cipher, iv[:])
}

// close removes the temporary files.
func (s *sorter) close() error {
	var errs error
	for _, f := range s.files {
		errs = errors.Join(errs, f.Close(), os.Remove(f.Name()))
	}
	s.files = nil
	s.release()
	return errs
}

// all visits the entries in order. Keys and payloads are valid until the next entry.
func (s *sorter) all() iter.Seq2[indexEntry, error] {
	s.sort()
	return mergeRuns(s)
}

// mergeRuns is like sorter.all for the entries of several sorters, after their method sort was called.
func mergeRuns(sorters ...*sorter) iter.Seq2[indexEntry, error] {
	return func(yield func(indexEntry, error) bool) {
		h := runHeap{}
		for _, s := range sorters {
			for i, f := range s.files {
				h = append(h, &runReader{r: bufio.NewReaderSize(cipher.StreamReader{S: s.stream(i), R: f}, 1<<16), run: len(h)})
			}
			h = append(h, &runReader{s: s, entries: s.entries, run: len(h)})
		}
		live := h[:0]
		for _, r := range h {
			ok, err := r.next()
			if err != nil {
				yield(indexEntry{}, err)
				return
			}
			if ok {
				live = append(live, r)
			}
		}
		h = live
		heap.Init(&h)
		for len(h) > 0 {
			if !yield(h[0].cur, nil) {
				return
			}
			ok, err := h[0].next()
			switch {
			case err != nil:
				yield(indexEntry{}, err)
				return
			case ok:
				heap.Fix(&h, 0)
			default:
				heap.Pop(&h)
			}
		}
	}
}

// runReader reads one sorted run, from memory or from a file.
type runReader struct {
	s       *sorter
	entries []entryRef // entries of a run in memory; nil if the run is in a file
	r       *bufio.Reader
	run     int // later runs have higher numbers
	cur     indexEntry
	buf     []byte
}

func (r *runReader) next() (bool, error) {
	if r.r == nil {
		if len(r.entries) == 0 {
			return false, nil
		}
		r.cur, r.entries = r.s.entry(r.entries[0]), r.entries[1:]
		return true, nil
	}
	var n [3]uint64
	for i := range n {
		var err error
		if n[i], err = binary.ReadUvarint(r.r); err != nil {
			if i == 0 && errors.Is(err, io.EOF) {
				return false, nil
			}
			return false, fmt.Errorf("index build: %w", err)
		}
	}
	size := int(n[0] + n[2])
	r.buf = slices.Grow(r.buf[:0], size)[:size]
	if _, err := io.ReadFull(r.r, r.buf); err != nil {
		return false, fmt.Errorf("index build: %w", err)
	}
	r.cur = indexEntry{key: r.buf[:n[0]], id: n[1]}
	if n[2] > 0 {
		r.cur.payload = r.buf[n[0]:]
	}
	return true, nil
}

// runHeap orders runs by their current entries.
type runHeap []*runReader

func (h runHeap) Len() int { return len(h) }
func (h runHeap) Less(i, j int) bool {
	a, b := h[i], h[j]
	c := cmp.Or(bytes.Compare(a.cur.key, b.cur.key), cmp.Compare(a.cur.id, b.cur.id))
	return c < 0 || c == 0 && a.run > b.run // among entries for the same element, the one that was added last comes first
}
func (h runHeap) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *runHeap) Push(x any)   { *h = append(*h, x.(*runReader)) }

func (h *runHeap) Pop() any {
	old := *h
	last := old[len(old)-1]
	*h = old[:len(old)-1]
	return last
}
