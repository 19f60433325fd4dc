// Package raftlog is the durable log of one member of a Raft group. It uses etcd's write-ahead log, with one directory for each
// member.
//
// The caller decides when to sync, and when to record a checkpoint, which deletes older entries. If a crash interrupted a
// write, the log has an incomplete end, which Open removes. If the log has other damage, Open returns an error and changes
// nothing, so that the damage can be examined.
package raftlog

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"

	"dragg/internal/file"
	"dragg/storage/keyring"
)

// segmentBytes is the size of a preallocated segment file.
const segmentBytes = 32 << 20

// setSegmentBytes sets the size once for the process, because the size is a global variable of package wal.
var setSegmentBytes = sync.OnceFunc(func() { wal.SegmentSizeBytes = segmentBytes })

// ErrIdentity is returned if the log belongs to another node, group or cluster.
var ErrIdentity = errors.New("raftlog: the log belongs to another node")

// Identity identifies the owner of a log. It is written when the log is created and never changes.
type Identity struct {
	Cluster string `json:"cluster"`
	Group   uint32 `json:"group"` // 0 for the group of Zeros
	Node    uint64 `json:"node"`
}

// Checkpoint is a position in the log, with the members of the group at that position. The state machine has durably stored
// everything up to this position.
type Checkpoint struct {
	Index, Term uint64
	ConfState   *raftpb.ConfState
}

// metadata is the first record of a segment.
type metadata struct {
	Identity
	Encrypted bool `json:"encrypted,omitempty"` // the data of the entries is encrypted
}

// State is the content of a log when it was opened, with which Raft starts. Entries contains the entries after Checkpoint.
type State struct {
	// Initialized is false if a crash interrupted the creation of the log. The caller must then call Initialize. The log of a
	// member that waits until its group adds it is initialized, but has the zero Checkpoint.
	Initialized bool
	Checkpoint  Checkpoint
	HardState   *raftpb.HardState
	Entries     []*raftpb.Entry
}

// Log is an open log. It is safe for concurrent use.
type Log struct {
	wal   *wal.WAL
	dir   string
	group uint32
	keys  *keyring.Keyring // encrypts the data of the entries; nil if they are not encrypted

	mu        sync.Mutex
	postponed *raftpb.HardState // hard state that the next write must include; nil if there is none; guarded by mu
	deferred  *deferral         // a pointer, so that Log stays comparable; guarded by mu
}

// deferral has the entries of Defer that the next write must include.
type deferral struct {
	entries []*raftpb.Entry
	err     error // why earlier ones were not written
}

// ReadIdentity returns the owner of the log in dir. exists is false if there is no log.
func ReadIdentity(dir string) (id Identity, exists bool, err error) {
	defer recoverToError(dir, &err)
	if !wal.Exist(dir) {
		return Identity{}, false, nil
	}
	checkpoint, _, err := newestCheckpoint(dir)
	if err != nil {
		return Identity{}, false, err
	}
	w, err := wal.OpenForRead(zap.NewNop(), dir, checkpoint)
	if err != nil {
		return Identity{}, false, fmt.Errorf("opening the log in %s: %w", dir, err)
	}
	return identityOf(w, dir)
}

// identityOf reads the metadata of a log that is open for reading. It need not close the log, because ReadAll closes it.
func identityOf(w *wal.WAL, dir string) (Identity, bool, error) {
	meta, _, _, err := w.ReadAll()
	// An incomplete end does not matter here: Open removes it, and every segment begins with the metadata.
	if err != nil && meta == nil {
		return Identity{}, false, fmt.Errorf("reading the log in %s: %w", dir, err)
	}
	id := Identity{}
	if err := json.Unmarshal(meta, &id); err != nil {
		return Identity{}, false, fmt.Errorf("the log in %s has no identity: %w", dir, err)
	}
	return id, true, nil
}

// Create creates an empty log for a new member. checkpoint is the first checkpoint of the group, with index ≥ 1 and all members. For
// a member that waits until its group adds it, checkpoint is the zero Checkpoint. The directory must not contain a log. keys encrypts
// the data of the entries; nil means that they are not encrypted.
func Create(dir string, id Identity, keys *keyring.Keyring, checkpoint Checkpoint) (*Log, *State, error) {
	setSegmentBytes()
	meta, err := json.Marshal(metadata{Identity: id, Encrypted: keys != nil})
	if err != nil {
		return nil, nil, err
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
		return nil, nil, err
	}
	w, err := wal.Create(zap.NewNop(), dir, meta)
	if err != nil {
		return nil, nil, fmt.Errorf("creating the log in %s: %w", dir, err)
	}
	l := &Log{wal: w, dir: dir, group: id.Group, keys: keys, deferred: new(deferral)}
	st, err := l.Initialize(checkpoint)
	if err != nil {
		return nil, nil, errors.Join(err, l.Close())
	}
	return l, st, nil
}

// Initialize writes the first checkpoint of an empty log. Create also writes it, so Initialize is needed only if a crash
// interrupted Create.
func (l *Log) Initialize(checkpoint Checkpoint) (*State, error) {
	hard := &raftpb.HardState{Term: &checkpoint.Term, Vote: new(uint64), Commit: &checkpoint.Index}
	if err := l.writeCheckpoint(checkpoint); err != nil {
		return nil, err
	}
	if err := l.wal.Save(hard, nil); err != nil {
		return nil, err
	}
	return &State{Initialized: true, Checkpoint: checkpoint, HardState: hard}, nil
}

// Open opens the log in dir and reads the entries after its newest checkpoint. It removes an incomplete write from the end, and
// reports this to lg. keys must be the keyring with which the log was created.
func Open(dir string, id Identity, keys *keyring.Keyring, lg *slog.Logger) (l *Log, st *State, err error) {
	defer recoverToError(dir, &err)
	setSegmentBytes()
	checkpoint, begun, err := newestCheckpoint(dir)
	if err != nil {
		return nil, nil, err
	}
	if err := checkTail(dir); err != nil {
		return nil, nil, fmt.Errorf("keep the directory for diagnosis and add this node again: %w", err)
	}
	if err := removePreallocated(dir); err != nil {
		return nil, nil, err
	}
	for repaired := false; ; repaired = true {
		w, err := wal.Open(zap.NewNop(), dir, checkpoint)
		if err != nil {
			return nil, nil, fmt.Errorf("opening the log in %s: %w", dir, err)
		}
		meta, hard, entries, err := w.ReadAll()
		if err == nil {
			if entries, err = dropSuperseded(dir, checkpoint, entries); err != nil {
				return nil, nil, errors.Join(err, w.Close())
			}
			return opened(w, dir, id, keys, meta, &State{
				Initialized: begun,
				Checkpoint:  Checkpoint{Index: checkpoint.GetIndex(), Term: checkpoint.GetTerm(), ConfState: checkpoint.GetConfState()},
				HardState:   hard, Entries: entries,
			})
		}
		if cerr := w.Close(); cerr != nil {
			return nil, nil, errors.Join(err, cerr)
		}
		if repaired || !errors.Is(err, io.ErrUnexpectedEOF) || !wal.Repair(zap.NewNop(), dir) {
			return nil, nil, fmt.Errorf("the log in %s is damaged; keep the directory for diagnosis and add this node again: %w", dir, err)
		}
		lg.Warn("removed an incomplete write from the end of the Raft log after a crash", "dir", dir)
	}
}

// recoverToError converts a panic of package wal to an error. The package panics if a record has a valid checksum but invalid
// content.
func recoverToError(dir string, err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("the log in %s is damaged; keep the directory for diagnosis and add this node again: %v", dir, p)
	}
}

// PreallocatedBytes returns the size of the segments in dir that a killed process has allocated but not used. Open deletes them
// before it allocates new ones.
func PreallocatedBytes(dir string) (bytes int64, err error) {
	return bytes, eachPreallocated(dir, func(_ string, size int64) error {
		bytes += size
		return nil
	})
}

// removePreallocated deletes a segment that a killed process has allocated but not used. The new process would not use it,
// because its own segment has another name.
func removePreallocated(dir string) error {
	return eachPreallocated(dir, func(path string, _ int64) error { return os.Remove(path) })
}

func eachPreallocated(dir string, fn func(path string, size int64) error) error {
	names, err := file.Glob(dir, "[01].tmp") // the names that the library uses
	if err != nil {
		return err
	}
	for _, name := range names {
		info, err := os.Stat(name)
		if err != nil {
			return err
		}
		if err := fn(name, info.Size()); err != nil {
			return err
		}
	}
	return nil
}

func opened(w *wal.WAL, dir string, id Identity, keys *keyring.Keyring, meta []byte, st *State) (*Log, *State, error) {
	var got metadata
	if err := json.Unmarshal(meta, &got); err != nil {
		return nil, nil, errors.Join(fmt.Errorf("the log in %s has no identity: %w", dir, err), w.Close())
	}
	if got.Identity != id {
		err := fmt.Errorf("%w: %s belongs to %+v, this node is %+v", ErrIdentity, dir, got.Identity, id)
		return nil, nil, errors.Join(err, w.Close())
	}
	if err := got.checkKeys(dir, keys); err != nil {
		return nil, nil, errors.Join(err, w.Close())
	}
	for _, e := range st.Entries {
		if err := unsealEntry(keys, id.Group, e); err != nil {
			err = fmt.Errorf("the log in %s is damaged; keep the directory for diagnosis and add this node again: %w", dir, err)
			return nil, nil, errors.Join(err, w.Close())
		}
	}
	return &Log{wal: w, dir: dir, group: id.Group, keys: keys, deferred: new(deferral)}, st, nil
}

// newestCheckpoint returns the newest valid checkpoint. A checkpoint is valid if the commit index on disk is not lower. begun is
// false if the only checkpoint is the one that wal.Create writes, with index 0.
func newestCheckpoint(dir string) (checkpoint *walpb.Snapshot, begun bool, err error) {
	marks, err := wal.ValidSnapshotEntries(zap.NewNop(), dir)
	if err != nil {
		return nil, false, fmt.Errorf("reading the checkpoints of the log in %s: %w", dir, err)
	}
	if len(marks) == 0 {
		return nil, false, fmt.Errorf("the log in %s has no checkpoint", dir)
	}
	checkpoint = marks[len(marks)-1]
	return checkpoint, checkpoint.GetIndex() > 0 || len(marks) > 1, nil
}

// Save appends entries and the hard state (term, vote and commit index). It syncs them if Raft requires this. After an error,
// the content of the disk is unknown, and the log must no longer be used.
func (l *Log) Save(hardState *raftpb.HardState, entries []*raftpb.Entry) error {
	if hardState == nil && len(entries) == 0 {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.save(hardState, entries)
}

// save is like Save. The caller holds mu.
func (l *Log) save(hardState *raftpb.HardState, entries []*raftpb.Entry) (err error) {
	if l.deferred.err != nil {
		return l.deferred.err // the log would have a gap
	}
	if len(l.deferred.entries) > 0 {
		entries, l.deferred.entries = append(l.deferred.entries, entries...), nil
		defer func() { l.deferred.err = err }()
	}
	if hardState == nil {
		hardState = &raftpb.HardState{}
	}
	if raft.IsEmptyHardState(hardState) && l.postponed != nil {
		hardState = l.postponed
	}
	l.postponed = nil
	if len(entries) > 0 && hardState.GetCommit() >= entries[0].GetIndex() {
		// A follower may receive entries together with a commit index that covers them. The entries and the commit index must not
		// be in the same write. If a power loss made this write incomplete, checkTail would report that committed entries are
		// damaged. So the next write contains the commit index.
		l.postponed = proto.CloneOf(hardState)
		hardState = proto.CloneOf(hardState)
		hardState.Commit = new(uint64)
		*hardState.Commit = entries[0].GetIndex() - 1
	}
	return l.wal.Save(hardState, sealEntries(l.keys, l.group, entries))
}

// Defer is like Save, but keeps its arguments in memory until the next write or Flush. A crash loses them. The entries must continue the
// log, and the hard state may differ from the previous one only in the commit index.
func (l *Log) Defer(hardState *raftpb.HardState, entries []*raftpb.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.deferred.entries = append(l.deferred.entries, entries...)
	if !raft.IsEmptyHardState(hardState) {
		l.postponed = proto.CloneOf(hardState)
	}
}

// Flush makes the deferred entries durable, if there are any.
func (l *Log) Flush() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.flush()
}

func (l *Log) flush() error {
	if len(l.deferred.entries) == 0 {
		return l.deferred.err
	}
	return l.save(nil, nil)
}

// savePostponed writes the deferred entries and the postponed hard state. The caller holds mu.
func (l *Log) savePostponed() error {
	if err := l.flush(); err != nil {
		return err
	}
	hard := l.postponed
	if l.postponed = nil; hard == nil {
		return nil
	}
	return l.wal.Save(hard, nil)
}

// SaveCheckpoint records a checkpoint, and deletes the segments that only contain older entries. Before that, the caller must
// make the state machine durable up to checkpoint.
func (l *Log) SaveCheckpoint(checkpoint Checkpoint) error {
	if err := l.writeCheckpoint(checkpoint); err != nil {
		return err
	}
	return l.release(checkpoint.Index)
}

func (l *Log) writeCheckpoint(checkpoint Checkpoint) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.savePostponed(); err != nil { // a checkpoint is valid only if the hard state contains its index as committed
		return err
	}
	return l.wal.SaveSnapshot(record(checkpoint))
}

// Restore durably replaces the log after this member has received a Raft snapshot. The state machine must be durable up to
// checkpoint. All existing entries become invalid. The new log contains the given entries, which follow checkpoint. The commit index in
// hardState must not be below checkpoint.
func (l *Log) Restore(checkpoint Checkpoint, hardState *raftpb.HardState, entries []*raftpb.Entry) error {
	if err := l.writeCheckpoint(checkpoint); err != nil {
		return err
	}
	if err := l.Save(hardState, entries); err != nil {
		return err
	}
	// The new checkpoint is valid only after the hard state with its index is on disk. Until then, the older segments are
	// needed.
	if err := l.wal.Sync(); err != nil {
		return err
	}
	return l.release(checkpoint.Index)
}

// Sync makes everything that was saved durable. This includes a new commit index, which Save does not sync.
func (l *Log) Sync() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.savePostponed(); err != nil {
		return err
	}
	return l.wal.Sync()
}

// release unlocks and deletes the segments that only contain entries below index.
func (l *Log) release(index uint64) error {
	if err := l.wal.ReleaseLockTo(index); err != nil {
		return err
	}
	return l.deleteBelow(index)
}

// segmentFiles returns the paths of the segments in dir, in order. Like the library, it ignores other files, such as a user's copies.
func segmentFiles(dir string) ([]string, error) {
	number := strings.Repeat("[0-9a-f]", 16)
	return file.Glob(dir, number+"-"+number+".wal")
}

// deleteBelow deletes the segment files that only contain entries below index.
func (l *Log) deleteBelow(index uint64) error {
	names, err := segmentFiles(l.dir)
	if err != nil {
		return err
	}
	for i := 0; i+1 < len(names); i++ {
		var seq, first uint64
		if _, err := fmt.Sscanf(filepath.Base(names[i+1]), "%016x-%016x.wal", &seq, &first); err != nil {
			return fmt.Errorf("unexpected file in the log directory: %s", names[i+1])
		}
		if first > index {
			return nil
		}
		if err := os.Remove(names[i]); err != nil {
			return err
		}
	}
	return nil
}

// Close syncs and closes the log. It discards deferred entries.
func (l *Log) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.deferred.entries) > 0 {
		l.deferred.entries, l.deferred.err = nil, errors.New("the Raft log is closed")
	}
	return l.wal.Close()
}

func record(m Checkpoint) *walpb.Snapshot {
	return &walpb.Snapshot{Index: &m.Index, Term: &m.Term, ConfState: m.ConfState}
}
