package raftlog

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"dragg/storage/keyring"
)

// Excerpt is a part of the log on disk. It can contain entries that a checkpoint has made obsolete, and entries that are not
// committed.
type Excerpt struct {
	Identity    Identity
	First, Last uint64 // indexes of the first and the last entry; 0 if there are none
	Checkpoint  uint64 // index of the newest checkpoint
	Entries     []*raftpb.Entry
	Damage      error // reason why the rest of the log is unreadable, such as an incomplete write; nil if everything was read
}

// ReadExcerpt returns the entry at index, or the last n entries if index is 0. It reads every segment, but holds only these
// entries in memory. The log may be damaged or in use by another process, because ReadExcerpt neither locks nor changes it.
func ReadExcerpt(ctx context.Context, dir string, keys *keyring.Keyring, index uint64, n int) (x Excerpt, err error) {
	names, err := segmentFiles(dir)
	if err != nil {
		return x, err
	}
	slices.Sort(names)
	var readers []fileutil.FileReader
	for _, name := range names {
		f, err := os.Open(name)
		if errors.Is(err, fs.ErrNotExist) {
			continue // the segment was deleted in the meantime
		}
		if err != nil {
			return x, err
		}
		defer func() { _ = f.Close() }() // an error does not matter, because the file was only read
		readers = append(readers, fileutil.NewFileReader(f))
	}
	if len(readers) == 0 {
		return x, fmt.Errorf("there is no Raft log in %s", dir)
	}
	decoder, rec := wal.NewDecoder(readers...), &walpb.Record{}
	for ctx.Err() == nil {
		err := decoder.Decode(rec)
		if err == nil {
			if rec.GetType() == wal.CrcType {
				decoder.UpdateCRC(rec.GetCrc())
			}
			err = x.add(rec, index, n)
		}
		if err != nil {
			if !errors.Is(err, io.EOF) {
				x.Damage = err
			}
			return x, x.unseal(keys)
		}
	}
	return x, ctx.Err()
}

// unseal decrypts the entries of the excerpt.
func (x *Excerpt) unseal(keys *keyring.Keyring) error {
	for _, e := range x.Entries {
		if err := unsealEntry(keys, x.Identity.Group, e); err != nil {
			return err
		}
	}
	return nil
}

// add processes a record of the log. It keeps the entry at index, or the last n entries if index is 0.
func (x *Excerpt) add(rec *walpb.Record, index uint64, n int) error {
	switch rec.GetType() {
	case wal.MetadataType:
		return json.Unmarshal(rec.Data, &x.Identity)
	case wal.SnapshotType:
		checkpoint := &walpb.Snapshot{}
		if err := proto.Unmarshal(rec.Data, checkpoint); err != nil {
			return err
		}
		x.Checkpoint = checkpoint.GetIndex()
	case wal.EntryType:
		e := &raftpb.Entry{}
		if err := proto.Unmarshal(rec.Data, e); err != nil {
			return err
		}
		x.addEntry(e, index, n)
	}
	return nil
}

// addEntry adds an entry. It first removes the entries from its index on, which it replaces. If the entry does not follow the
// last one, a Raft snapshot has replaced the log.
func (x *Excerpt) addEntry(e *raftpb.Entry, index uint64, n int) {
	i := e.GetIndex()
	if x.Last == 0 || i > x.Last+1 || i < x.First {
		x.First, x.Entries = i, nil
	}
	x.Last = i
	x.Entries = slices.DeleteFunc(x.Entries, func(old *raftpb.Entry) bool { return old.GetIndex() >= i })
	if index != 0 && index != i {
		return
	}
	x.Entries = append(x.Entries, e)
	if len(x.Entries) > n {
		x.Entries = slices.Delete(x.Entries, 0, 1)
	}
}
