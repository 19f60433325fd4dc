package recovery

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"dragg/raftgroup/raftlog"
	"dragg/storage/keyring"
)

// node is the directory of a Zero or an Alpha.
type node struct {
	dir, copy   string // the copy has the log and the keys, and later the rest
	id          raftlog.Identity
	keys        *keyring.Keyring
	term, index uint64   // of the last entry of its log
	logVoters   []uint64 // voters of its group at that entry
}

// compareLogs orders two members of a group as an election does: the greater one has every committed entry of the other.
func compareLogs(a, b *node) int {
	return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.index, b.index))
}

// FindNodes returns the directories of nodes among dirs. A directory of dragg up stands for the nodes in it.
func FindNodes(dirs []string) (nodes []string, err error) {
	for _, dir := range dirs {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, err
		}
		candidates, before := []string{dir}, len(nodes)
		for _, e := range entries {
			candidates = append(candidates, filepath.Join(dir, e.Name()))
		}
		for _, c := range candidates {
			if info, err := os.Stat(filepath.Join(c, "wal")); err == nil && info.IsDir() {
				nodes = append(nodes, c)
			}
		}
		if len(nodes) == before {
			return nil, fmt.Errorf("%s is not the data directory of a node or of dragg up: it contains no directory wal", dir)
		}
	}
	return nodes, nil
}

// openNode copies the log of the node in dir to the directory to, and reads where it ends.
func openNode(ctx context.Context, dir, to, keyFile string, lg *slog.Logger) (*node, error) {
	n := &node{dir: dir, copy: to}
	if err := n.copyFiles(ctx, "wal", "keys"); err != nil {
		return nil, err
	}
	var err error
	if n.keys, err = keyring.Open(to, keyFile); err != nil {
		return nil, err
	}
	wal, exists := filepath.Join(to, "wal"), false
	if n.id, exists, err = raftlog.ReadIdentity(wal); err != nil || !exists {
		return nil, cmp.Or(err, errors.New("it has no Raft log"))
	}
	log, st, err := raftlog.Open(wal, n.id, n.keys, lg)
	if err != nil {
		return nil, err
	}
	n.term, n.index = st.Checkpoint.Term, st.Checkpoint.Index
	if last := len(st.Entries) - 1; last >= 0 {
		n.term, n.index = st.Entries[last].GetTerm(), st.Entries[last].GetIndex()
	}
	n.logVoters, err = votersAtEnd(st)
	return n, errors.Join(err, log.Close())
}

// votersAtEnd returns the voters of a group after all changes of members in a log.
func votersAtEnd(st *raftlog.State) ([]uint64, error) {
	voters := slices.Clone(st.Checkpoint.ConfState.GetVoters())
	for _, e := range st.Entries {
		if e.GetType() != raftpb.EntryConfChangeV2 || e.GetIndex() <= st.Checkpoint.Index {
			continue
		}
		var change raftpb.ConfChangeV2
		if err := proto.Unmarshal(e.Data, &change); err != nil {
			return nil, fmt.Errorf("log entry %d: %w", e.GetIndex(), err)
		}
		for _, c := range change.Changes {
			voters = slices.DeleteFunc(voters, func(id uint64) bool { return id == c.GetNodeId() })
			if c.GetType() == raftpb.ConfChangeAddNode {
				voters = append(voters, c.GetNodeId())
			}
		}
	}
	return voters, nil
}

// copyFiles copies the named files and directories of the node, as far as they exist.
func (n *node) copyFiles(ctx context.Context, names ...string) error {
	for _, name := range names {
		if _, err := os.Stat(filepath.Join(n.dir, name)); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		err := fs.WalkDir(os.DirFS(n.dir), name, func(path string, e fs.DirEntry, err error) error {
			if err != nil || e.IsDir() {
				return err
			}
			return copySparse(ctx, filepath.Join(n.dir, path), filepath.Join(n.copy, path))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// copySparse copies a file, and leaves holes for blocks of zeros. Logs are mostly such blocks.
func copySparse(ctx context.Context, from, to string) (err error) {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, in.Close()) }()
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	out, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, out.Close()) }()
	block, zeros := make([]byte, 1<<20), make([]byte, 1<<20)
	for offset := int64(0); ctx.Err() == nil; {
		n, err := in.Read(block)
		if errors.Is(err, io.EOF) {
			return out.Truncate(offset)
		}
		if err == nil && !bytes.Equal(block[:n], zeros[:n]) {
			_, err = out.WriteAt(block[:n], offset)
		}
		if err != nil {
			return err
		}
		offset += int64(n)
	}
	return ctx.Err()
}
