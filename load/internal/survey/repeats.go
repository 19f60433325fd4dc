package survey

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
)

// repeats finds the statements that have the key of an earlier statement, but another value. Its memory does not depend on their number:
// it divides their hashes into buckets by key, writes the full blocks of each bucket to a temporary file, and compares bucket by bucket.
type repeats struct {
	dir        string // of the temporary file; "" for the default directory
	blockBytes int    // size at which a block is written; 0 to keep all in memory
	maxKeys    int    // approximate number of the keys that are compared in memory

	series  []*series
	buckets [256]bucket
	file    *os.File // nil until a block is written
	size    int64    // of the file
	isNamed bool     // whether the file is still in its directory
	isStale bool     // whether statements were added after the last count
	err     error    // the first error of the file
}

// series describes the statements that are compared with each other, such as the values of one predicate.
type series struct {
	id                 uint32 // position in repeats.series, from 1; 0 before the first statement
	lastKey, lastValue uint64
	// hasRepeat is set as soon as two consecutive statements differ only in their values.
	hasRepeat bool
	// replaced is the number of the statements whose value differs from the previous one of their key. It is set by repeats.count.
	replaced int
}

// bucket contains the entries whose keys begin with the same byte, in order.
type bucket struct {
	blocks []int64 // positions in the file
	rest   []byte
}

const (
	// entryBytes is the size of an entry: the hashes of the key and the value, and the id of the series.
	entryBytes = 8 + 8 + 4
	// blockBytes and maxKeys limit the memory to about 12 MiB for the buckets, and 40 MiB for the comparison.
	blockBytes = 2048 * entryBytes
	maxKeys    = 1 << 19
)

// add adds the hashes of a statement to a series. An error of the file is returned by count.
func (r *repeats) add(to *series, key, value uint64) {
	if to.id == 0 {
		r.series = append(r.series, to)
		to.id = uint32(len(r.series))
	} else if to.lastKey == key && to.lastValue != value {
		to.hasRepeat = true
	}
	to.lastKey, to.lastValue, r.isStale = key, value, true
	b, order := &r.buckets[key>>56], binary.LittleEndian
	if b.rest = order.AppendUint32(order.AppendUint64(order.AppendUint64(b.rest, key), value), to.id); len(b.rest) != r.blockBytes {
		return
	}
	if r.err == nil {
		r.err = r.write(b)
	}
	b.rest = b.rest[:0]
}

// write appends the rest of a bucket to the file, as a block.
func (r *repeats) write(b *bucket) (err error) {
	if r.file == nil {
		if r.file, err = os.CreateTemp(r.dir, "dragg-check-"); err != nil {
			return err
		}
		r.isNamed = os.Remove(r.file.Name()) != nil // so that a killed load leaves nothing; Windows cannot remove an open file
	}
	b.blocks, r.size = append(b.blocks, r.size), r.size+int64(len(b.rest))
	_, err = r.file.Write(b.rest)
	return err
}

// seriesKey is a key within its series.
type seriesKey struct{ key, series uint64 }

// count sets the result of each series.
func (r *repeats) count() error {
	if r.isStale {
		for _, s := range r.series {
			s.replaced = 0
		}
		values, block := map[seriesKey]uint64{}, make([]byte, min(int64(r.blockBytes), r.size))
		for i := 0; i < len(r.buckets) && r.err == nil; i++ {
			r.err = r.countBucket(&r.buckets[i], values, block)
		}
	}
	if r.isStale = false; r.err != nil {
		return fmt.Errorf("cannot check for statements that replace each other: %w; set TMPDIR to a directory with %d bytes of "+
			"free space for each statement", r.err, entryBytes)
	}
	return nil
}

// countBucket compares the entries of a bucket. It reads a large bucket several times, each time for a share of its keys. values and block
// are reused memory.
func (r *repeats) countBucket(b *bucket, values map[seriesKey]uint64, block []byte) error {
	shares := uint64(1 + (len(b.blocks)*r.blockBytes+len(b.rest))/entryBytes/r.maxKeys)
	for share := range shares {
		compare := func(entries []byte) {
			for order := binary.LittleEndian; len(entries) > 0; entries = entries[entryBytes:] {
				k, value := seriesKey{order.Uint64(entries), uint64(order.Uint32(entries[16:]))}, order.Uint64(entries[8:])
				if k.key%shares != share {
					continue
				}
				if previous, ok := values[k]; ok && previous != value {
					r.series[k.series-1].replaced++
				}
				values[k] = value
			}
		}
		clear(values)
		for _, at := range b.blocks {
			if _, err := r.file.ReadAt(block, at); err != nil {
				return err
			}
			compare(block)
		}
		compare(b.rest)
	}
	return nil
}

// close releases the file and the buckets. The results of the last count remain.
func (r *repeats) close() (err error) {
	if r.file != nil {
		if err = r.file.Close(); r.isNamed {
			err = errors.Join(err, os.Remove(r.file.Name()))
		}
	}
	r.file, r.size, r.buckets, r.isStale = nil, 0, [len(r.buckets)]bucket{}, false
	return err
}
