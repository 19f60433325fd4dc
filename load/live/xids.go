package live

import (
	"bufio"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/internal/file"
)

// xids maps external ids to uids. With a directory, it stores them in a log of blocks:
//
//	length (4, big endian) ‖ crc32c of the block (4) ‖ { length of the id (uvarint) ‖ id ‖ uid (uvarint) }…
//
// An incomplete last block is removed. Another file stores the progress of incomplete loads.
type xids struct {
	lease    func(ctx context.Context, n uint64) (uint64, error)
	ids      idTable
	next     uint64
	leaseEnd uint64        // end of the leased uids, exclusive
	made     *atomic.Int64 // counts the allocated uids

	dir   string
	log   *os.File
	block []byte // new ids that are not in the log yet

	progress map[string]position // positions in the files of incomplete loads
}

// position is the progress of a load in one file. It has no effect if the file has changed or belongs to a load into another cluster.
type position struct {
	Cluster  string    `json:"cluster"`
	Size     int64     `json:"size"`
	Modified time.Time `json:"modified"`
	Line     int       `json:"line"` // all lines up to this one are loaded
}

// maxBlockBytes is the maximum size of a block.
const maxBlockBytes = 128 << 20

// leaseBlock is the number of uids per lease.
const leaseBlock = 10_000

func openXIDs(dir string, lease func(ctx context.Context, n uint64) (uint64, error)) (*xids, error) {
	x := &xids{lease: lease, dir: dir, made: new(atomic.Int64), progress: map[string]position{}}
	if dir == "" {
		return x, nil
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	if err := x.load(); err != nil {
		return nil, fmt.Errorf("cannot load the ids in %s: %w", dir, err)
	}
	return x, nil
}

func (x *xids) progressPath() string { return filepath.Join(x.dir, "progress.json") }

func (x *xids) load() error {
	f, err := os.OpenFile(filepath.Join(x.dir, "xids.log"), os.O_RDWR|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	x.log = f
	validBytes, err := x.readBlocks(bufio.NewReaderSize(f, 1<<20))
	if err != nil {
		return err
	}
	if err := f.Truncate(validBytes); err != nil {
		return err
	}
	if _, err := f.Seek(validBytes, io.SeekStart); err != nil {
		return err
	}
	b, err := os.ReadFile(x.progressPath())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return json.Unmarshal(b, &x.progress)
}

// readBlocks reads the log and returns the size of its valid part.
func (x *xids) readBlocks(r *bufio.Reader) (validBytes int64, err error) {
	for {
		var head [8]byte
		if _, err := io.ReadFull(r, head[:]); err != nil {
			return validBytes, ignoreTornTail(err)
		}
		n := binary.BigEndian.Uint32(head[:])
		if n > maxBlockBytes && validBytes == 0 {
			return 0, errors.New("xids.log is damaged, or is the file of another program: move it away, or use another directory")
		}
		if n > maxBlockBytes {
			return validBytes, nil
		}
		block := make([]byte, n)
		if _, err := io.ReadFull(r, block); err != nil {
			return validBytes, ignoreTornTail(err)
		}
		if crc32.Checksum(block, crc32.MakeTable(crc32.Castagnoli)) != binary.BigEndian.Uint32(head[4:]) {
			return validBytes, nil
		}
		x.readBlock(block)
		validBytes += int64(len(head)) + int64(n)
	}
}

func ignoreTornTail(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	return err
}

func (x *xids) readBlock(b []byte) {
	for len(b) > 0 {
		n, k := binary.Uvarint(b)
		if k <= 0 || n > uint64(len(b)-k) {
			return
		}
		id := b[k : k+int(n)]
		b = b[k+int(n):]
		uid, k := binary.Uvarint(b)
		if k <= 0 {
			return
		}
		x.ids.set(id, uid)
		b = b[k:]
	}
}

// highestUID returns the highest uid that a site has leased, or 0.
func (x *xids) highestUID(site graph.SiteID) (highest uint64) {
	for u := range x.ids.uids() {
		if graph.UID(u).Site() == site {
			highest = max(highest, u)
		}
	}
	return highest
}

// uid returns the uid of an external id. It allocates a uid for a new id.
func (x *xids) uid(ctx context.Context, id []byte) (uint64, error) {
	if u := x.ids.get(id); u != 0 {
		return u, nil
	}
	if x.next == x.leaseEnd {
		first, err := x.lease(ctx, leaseBlock)
		if err != nil {
			return 0, fmt.Errorf("cannot lease uids: %w", err)
		}
		x.next, x.leaseEnd = first, first+leaseBlock
	}
	u := x.next
	x.next++
	x.made.Add(1)
	x.set(id, u)
	return u, nil
}

// set sets the uid of an external id.
func (x *xids) set(id []byte, u uint64) {
	x.ids.set(id, u)
	if x.log != nil {
		x.block = binary.AppendUvarint(x.block, uint64(len(id)))
		x.block = append(x.block, id...)
		x.block = binary.AppendUvarint(x.block, u)
	}
}

// flush writes the new ids to the log, so that a later run finds them.
func (x *xids) flush() error {
	if len(x.block) == 0 {
		return nil
	}
	b := binary.BigEndian.AppendUint32(nil, uint32(len(x.block)))
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(x.block, crc32.MakeTable(crc32.Castagnoli)))
	if _, err := x.log.Write(append(b, x.block...)); err != nil {
		return fmt.Errorf("cannot write the ids: %w", err)
	}
	x.block = x.block[:0]
	return nil
}

func (x *xids) saveProgress() error {
	b, err := json.Marshal(x.progress)
	if err != nil {
		return err
	}
	if err := x.log.Sync(); err != nil { // after a power loss, loaded lines must not refer to ids that the log lacks
		return err
	}
	_, err = file.ReplaceWithMode(x.progressPath(), b, 0o644)
	return err
}

func (x *xids) close() error {
	if x.log == nil {
		return nil
	}
	return errors.Join(x.flush(), x.log.Sync(), x.log.Close())
}
