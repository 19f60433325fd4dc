package alpha

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/logattr"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/raftgroup/raftlog"
	"dragg/storage/keyring"
)

// joinResult is what a node learns from Zero when it starts.
type joinResult struct {
	txnSecret      []byte
	foundsGroup    bool         // this node is the first member of its group
	initialMembers []*pb.Member // the members of the cluster
}

// join sets the node's id and group. It reads them from the log, or, for a new node, requests them from Zero.
func (n *Node) join(ctx context.Context) error {
	id, exists, err := raftlog.ReadIdentity(n.walDir())
	if err != nil {
		return err
	}
	if !exists {
		if err := n.checkNew(); err != nil {
			return err
		}
	}
	ask := &pb.JoinRequest{Address: n.cfg.Address, NodeId: id.Node, ClusterId: id.Cluster, Group: n.cfg.Group, Learner: n.cfg.Learner}
	if exists && id.Group == 0 {
		return fault.New(fault.Invalid, "%s holds the log of Zero %d, not of an Alpha", n.cfg.Dir, id.Node)
	}
	if exists {
		ask.Group = id.Group
	} else if ask.Nonce, err = joinNonce(n.joinFile(), n.keys); err != nil {
		return fmt.Errorf("preparing to join the cluster: %w", err)
	}
	p := cluster.Retrier{Peer: n.cfg.ZeroName, Logger: n.lg}
	err = p.Do(ctx, func(ctx context.Context) error {
		reply, err := n.zero.JoinAlpha(ctx, ask)
		if err != nil {
			return err
		}
		n.joined.txnSecret = reply.TxnSecret
		if !exists {
			id = raftlog.Identity{Cluster: reply.ClusterId, Group: reply.Group, Node: reply.NodeId}
			n.joined.foundsGroup = reply.FoundsGroup
		}
		st, err := n.zero.State(ctx)
		n.joined.initialMembers = st.GetMembers()
		return err
	})
	if err != nil {
		return fmt.Errorf("joining the cluster: %w", err)
	}
	n.id, n.group = id, graph.GroupID(id.Group)
	n.lg = logattr.WithUint64(n.lg.With("id", id.Node, "group", id.Group), "term", n.term.Load)
	return nil
}

// checkNew returns an error if a node has data but no log, because the log was lost. Without this check, the node would join as a
// new node, start another group, and serve the cluster as if all data were deleted.
func (n *Node) checkNew() error {
	store := filepath.Join(n.cfg.Dir, StoreDir)
	held, err := os.ReadDir(store)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if len(held) == 0 {
		return nil
	}
	if _, err := os.Stat(n.joinFile()); err == nil { // the node was stopped while it joined
		return nil
	}
	return fault.New(fault.Invalid, "%s has data, but the log in %s is missing: restore the log; or, if other members of the group have the "+
		"data, remove this node from the cluster, delete %s and start it again as a new node", store, n.walDir(), n.cfg.Dir)
}

func (n *Node) joinFile() string { return filepath.Join(n.cfg.Dir, "join") }

// deleteNonce deletes the nonce after the node's id is in the log. If the log is lost later, the node must not receive the same
// id again.
func (n *Node) deleteNonce() error {
	if err := os.Remove(n.joinFile()); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// joinNonce returns a random number that identifies the node when it requests its id from Zero. The number is stored in a file.
// If the node fails before its log contains the id, it repeats the request with the same number, and receives the same id.
func joinNonce(path string, keys *keyring.Keyring) (uint64, error) {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		var b [8]byte
		if _, err := rand.Read(b[:]); err != nil {
			return 0, err
		}
		text = []byte(hex.EncodeToString(b[:]))
		if err := os.WriteFile(path, keys.Seal(nil, text, []byte("join")), 0o600); err != nil {
			return 0, err
		}
	} else if err == nil {
		text, err = keys.Unseal(text, []byte("join"))
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, fmt.Errorf("reading %s: %w", path, err)
	}
	b, err := hex.DecodeString(strings.TrimSpace(string(text)))
	if err != nil || len(b) != 8 {
		return 0, fmt.Errorf("%s does not contain 16 hexadecimal digits; delete the file", path)
	}
	return binary.BigEndian.Uint64(b), nil
}

// discoverInterval is the interval at which a node checks for new Zeros.
const discoverInterval = time.Second

// discoverZeros adds the addresses of new Zeros to the client, because the Zeros that were known at the start may all be
// replaced.
func (n *Node) discoverZeros(ctx context.Context) error {
	z, ok := n.zero.(interface{ AddAddress(address string) })
	if !ok {
		return nil
	}
	for sleep.For(ctx, discoverInterval) == nil {
		for _, m := range n.peers.MembersOf(0) {
			z.AddAddress(m.Address)
		}
	}
	return ctx.Err()
}
