package raftlog

import (
	"errors"
	"os"
	"slices"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// dropSuperseded returns the entries after the given checkpoint that are still valid. A checkpoint that Restore has written
// replaces the whole log. If the log contained an entry of another term at the same index, the entries after that entry were never
// committed and are invalid. wal.ReadAll returns them nevertheless.
func dropSuperseded(dir string, checkpoint *walpb.Snapshot, entries []*raftpb.Entry) (_ []*raftpb.Entry, err error) {
	if len(entries) == 0 || checkpoint.GetIndex() == 0 {
		return entries, nil
	}
	names, err := segmentFiles(dir)
	if err != nil {
		return nil, err
	}
	slices.Sort(names)
	readers := make([]fileutil.FileReader, 0, len(names))
	for _, name := range names {
		f, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, f.Close()) }()
		readers = append(readers, fileutil.NewFileReader(f))
	}
	if areSuperseded(wal.NewDecoder(readers...), checkpoint) {
		return nil, nil
	}
	return entries, nil
}

// areSuperseded reports whether all entries after checkpoint were written before it, and follow an entry that has the index of the
// checkpoint but another term.
func areSuperseded(decoder wal.Decoder, checkpoint *walpb.Snapshot) (superseded bool) {
	var term uint64 // term of the entry at the checkpoint's index; 0 if there is no such entry
	rec := &walpb.Record{}
	for decoder.Decode(rec) == nil { // errors do not matter, because ReadAll has already checked the log
		switch rec.GetType() {
		case wal.CrcType:
			decoder.UpdateCRC(rec.GetCrc())
		case wal.EntryType:
			e := &raftpb.Entry{}
			if proto.Unmarshal(rec.Data, e) != nil {
				return false
			}
			switch {
			case e.GetIndex() < checkpoint.GetIndex():
				term = 0
			case e.GetIndex() == checkpoint.GetIndex():
				term = e.GetTerm()
			case e.GetIndex() == checkpoint.GetIndex()+1:
				superseded = false // an entry was written after the checkpoint, so the log continues from there
			}
		case wal.SnapshotType:
			m := &walpb.Snapshot{}
			if proto.Unmarshal(rec.Data, m) == nil && m.GetIndex() == checkpoint.GetIndex() {
				superseded = term != 0 && term != checkpoint.GetTerm()
			}
		}
	}
	return superseded
}
