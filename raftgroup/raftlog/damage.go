package raftlog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"slices"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// ErrDamaged is returned by Open if committed entries are damaged or missing.
var ErrDamaged = errors.New("raftlog: committed entries are damaged")

// checkTail returns ErrDamaged if the newest segment is damaged, and nil if it only ends with an incomplete write. Both make
// the segment unreadable from some offset on. Nothing follows an incomplete write. A damaged entry that was committed is followed by a
// record with a higher commit index, because Save writes the commit index of an entry later than the entry.
func checkTail(dir string) error {
	names, err := segmentFiles(dir)
	if err != nil || len(names) == 0 {
		return err
	}
	slices.Sort(names)
	path := names[len(names)-1]
	end, err := readSegment(path)
	if err != nil {
		return err
	}
	// If the length of a frame's padding is damaged, the decoder stops between two frames. Frames begin at multiples of eight bytes.
	end.offset &^= 7
	rest, err := readFrom(path, end.offset)
	if err != nil {
		return err
	}
	if at, commit := newestCommit(rest); commit > end.index {
		return fmt.Errorf("%w: %s is readable up to byte %d and entry %d, but byte %d records that entry %d was committed",
			ErrDamaged, path, end.offset, end.index, end.offset+int64(at), commit)
	}
	return nil
}

// segmentEnd describes where a segment becomes unreadable.
type segmentEnd struct {
	offset int64
	index  uint64 // highest commit index that was read before
}

// readSegment reads a segment up to its first unreadable record.
func readSegment(path string) (end segmentEnd, err error) {
	f, err := os.Open(path)
	if err != nil {
		return end, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	decoder, rec := wal.NewDecoder(fileutil.NewFileReader(f)), &walpb.Record{}
	for decoder.Decode(rec) == nil { // Open reports the error when it reads the log
		end.offset = decoder.LastOffset()
		switch rec.GetType() {
		case wal.CrcType:
			decoder.UpdateCRC(rec.GetCrc())
		case wal.EntryType:
			e := &raftpb.Entry{}
			if proto.Unmarshal(rec.Data, e) == nil {
				end.index = e.GetIndex()
			}
		case wal.StateType:
			end.index = max(end.index, commitOf(rec.Data))
		case wal.SnapshotType:
			s := &walpb.Snapshot{}
			if proto.Unmarshal(rec.Data, s) == nil {
				end.index = max(end.index, s.GetIndex())
			}
		}
	}
	return end, nil
}

func commitOf(data []byte) uint64 {
	h := &raftpb.HardState{}
	if proto.Unmarshal(data, h) != nil {
		return 0
	}
	return h.GetCommit()
}

func readFrom(path string, offset int64) (b []byte, err error) {
	b, err = os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return b[min(offset, int64(len(b))):], nil
}

// newestCommit searches unreadable bytes for records with a commit index. It returns the highest index and its offset. A record
// is in a frame: its length, then its content. Frames begin at multiples of eight bytes.
func newestCommit(b []byte) (offset int, commit uint64) {
	for i := 0; i+8 <= len(b); i += 8 {
		field := binary.LittleEndian.Uint64(b[i:])
		n := field &^ (0xff << 56)
		if n == 0 || n > maxStateBytes || n > uint64(len(b)-i-8) {
			continue
		}
		rec := &walpb.Record{}
		if proto.Unmarshal(b[i+8:i+8+int(n)], rec) != nil || rec.GetType() != wal.StateType {
			continue
		}
		if c := commitOf(rec.Data); c > commit {
			offset, commit = i, c
		}
	}
	return offset, commit
}

// maxStateBytes is an upper limit for the size of a record with a commit index.
const maxStateBytes = 64
