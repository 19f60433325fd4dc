package alpha

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"

	"dragg/alpha/access"
	"dragg/alpha/alter"
	"dragg/alpha/changes"
	"dragg/alpha/feed"
	"dragg/alpha/internal/backups"
	"dragg/alpha/internal/bolt"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/jobs"
	"dragg/alpha/leader"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/alpha/server"
	"dragg/alpha/shard"
	"dragg/alpha/site"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/admin"
	"dragg/cluster/vitals"
	"dragg/graph"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/raftgroup"
	"dragg/raftgroup/raftlog"
	"dragg/raftgroup/transport"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/badgerkv"
	"dragg/storage/diskspace"
	"dragg/storage/keyring"
)

// Node is one Alpha.
type Node struct {
	cfg        Config
	lg         *slog.Logger
	zero       cluster.Zero
	id         raftlog.Identity
	group      graph.GroupID
	keys       *keyring.Keyring // encrypts the files of the node; nil if they are not encrypted
	engine     storage.Engine
	guard      storage.Guard
	shard      *shard.Shard
	raft       *raftgroup.Group
	raftSender *transport.Sender // nil for a node without connections to others

	peers   *peers.Peers
	alterer *alter.Alterer
	txns    *txn.Executor
	leader  *leader.Leader
	feeds   *feed.Runner
	sites   *site.Exchange
	clientServices

	joined joinResult
	status chan struct{} // capacity 1: receives a value when the group's status may have changed
	term   atomic.Uint64 // the group's term, for log lines

	runCtx context.Context // ends when the node stops
	stop   context.CancelFunc
}

// clientServices are the parts of a Node that serve clients.
type clientServices struct {
	cypher  *cypher.Service
	server  *server.Server
	bolt    *bolt.Server
	jobs    *jobs.Queue
	backups *backups.Service
}

// Open joins the cluster, for which it waits until Zero responds, and opens the replica in cfg.Dir. It creates the replica if
// there is none. The node is inactive until Run is called.
func Open(ctx context.Context, cfg Config, zero cluster.Zero) (*Node, error) {
	n := newNode(ctx, cfg, zero)
	if err := os.MkdirAll(n.cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("creating the data directory: %w", err)
	}
	var err error
	if n.keys, err = keyring.Open(n.cfg.Dir, n.cfg.EncryptionKey); err != nil {
		return nil, err
	}
	if err := n.join(ctx); err != nil {
		return nil, err
	}
	if err := n.openReplica(); err != nil {
		if n.engine != nil {
			err = errors.Join(err, n.engine.Close())
		}
		return nil, err
	}
	return n, nil
}

// newNode returns a node that has not opened its files.
func newNode(ctx context.Context, cfg Config, zero cluster.Zero) *Node {
	cfg.setDefaults()
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	return &Node{
		cfg: cfg, lg: cfg.Logger.With("node", "alpha"), zero: zero, guard: storage.NewGuard(), status: make(chan struct{}, 1),
		runCtx: life, stop: stop,
	}
}

// build creates the parts of the node that use the replica and the Raft group.
func (n *Node) build() {
	timestamps := cluster.NewTimestampBatcher(n.zero)
	n.peers = peers.New(n.id, n.shard, n.raft, n.cfg.Pool, n.joined.initialMembers, n.lg)
	n.alterer = alter.New(n.group, n.zero, n.shard, n.peers, timestamps, n.lg)
	control := access.New(access.Config{
		State: func() *pb.Access { return n.shard.State().Access() }, WaitTimestamp: n.shard.WaitTimestamp,
		TokenLifetime: n.cfg.AccessTokenLifetime,
		CatchUp: func(ctx context.Context) error {
			newest, err := timestamps.Next(ctx)
			if err != nil {
				return err
			}
			return n.shard.WaitTimestamp(ctx, newest.MaxCommitTs)
		},
		Reader: func(maxCommitTs graph.Timestamp) task.Runner {
			r := n.peers.NewReader(maxCommitTs, false, new(lookup.Scratch))
			return &r
		},
	})
	leases := site.NewLeases(n.shard, n.peers, timestamps)
	n.txns = txn.New(txn.Config{
		Zero: n.zero, Shard: n.shard, Peers: n.peers, Alterer: n.alterer, Access: control, Timestamps: timestamps, Group: n.group,
		Limits: n.cfg.Limits, MemoryBytes: n.cfg.MemoryBytes, MaxStaleness: n.cfg.MaxStaleness, TxnSecret: n.joined.txnSecret,
		TxnAbortAfter: n.cfg.TxnAbortAfter, Guard: n.guard, Context: n.runCtx, Logger: n.lg,
		Audit: n.cfg.Audit, AuditRequests: n.cfg.AuditRequests,
		HomeLease: leases.HomeLease,
	})
	n.cypher = cypher.New(cypher.Config{Runner: n.txns.Runner(), Schema: n.txns.SchemaChanger(), Version: n.cfg.Version})
	source := &changes.Source{
		Peers: n.peers, Shard: n.shard, Guard: n.guard, Gaps: &changes.Gaps{Zero: n.zero},
		MaxBytes: int(min(32<<20, n.cfg.MemoryBytes/32)), // a quarter of what the requests of one client may reserve
	}
	n.backups = &backups.Service{
		ID: n.id, Zero: n.zero, Shard: n.shard, Peers: n.peers, Changes: source, Txns: n.txns, Context: n.runCtx,
		Auditor: admin.Auditor{Log: n.cfg.Audit, Logger: n.lg}, Logger: n.lg,
		LogDir: n.walDir(), ExportDir: n.cfg.ExportDir, KeyFile: n.cfg.EncryptionKey, IsEncrypted: n.keys != nil,
	}
	n.feeds = feed.New(feed.Config{
		Cluster: n.id.Cluster, Zero: n.zero, Follow: source.Follow, NodesWith: source.NodesWith, Logger: n.lg,
		Backup: n.backups.ReadScheduled, CheckSpace: n.backups.CheckSpace,
		Active: func() bool { return n.shard.State().HasFollowers() },
		Schema: n.Schema, Newest: n.shard.Watermark,
	})
	n.sites = site.New(site.Config{
		Cluster: n.id.Cluster, Zero: n.zero, Shard: n.shard, Peers: n.peers, Changes: source, Txns: n.txns, Alterer: n.alterer,
		Group: n.group, Timestamps: timestamps, CompareInterval: n.cfg.CompareInterval,
		Pool: n.cfg.SitePool, Logger: n.lg, Leases: leases,
	})
	n.leader = leader.New(leader.Config{
		Feeds: n.feeds, Sites: n.sites, Txns: n.txns,
		ID: n.id, Zero: n.zero, Shard: n.shard, Raft: n.raft, Peers: n.peers, Status: n.status, Logger: n.lg, ZeroName: n.cfg.ZeroName,
		TxnAbortAfter: n.cfg.TxnAbortAfter, CompareInterval: n.cfg.CompareInterval, MoveBytesPerSecond: n.cfg.MoveBytesPerSecond,
	})
	n.jobs = jobs.NewQueue(n.id.Node, n.lg)
	n.server = server.New(server.Config{
		Backups: n.backups, Jobs: n.jobs, ShutDown: n.cfg.ShutDown, Cypher: n.cypher,
		ID: n.id, Zero: n.zero, Shard: n.shard, Peers: n.peers, Executor: n.txns, Readiness: n.Readiness, Context: n.runCtx, Logger: n.lg,
		Access: control, Audit: n.cfg.Audit, Changes: source,
		Guard: n.guard, Keys: n.keys, Address: n.cfg.Address, AdminToken: n.cfg.AdminToken, GraphQL: n.cfg.GraphQL,
		Version: n.cfg.Version, RequestBytes: n.cfg.Limits.RequestBytes, Pool: n.cfg.Pool, Metrics: n.cfg.Metrics,
	})
	n.bolt = n.newBolt()
}

// StoreDir is the name of the directory of the posting lists.
const StoreDir = "p"

func (n *Node) walDir() string { return filepath.Join(n.cfg.Dir, "wal") }

// maxEngineBytes limits the memory of the storage engine. More memory is better used by the operating system's cache of files.
const maxEngineBytes = 1 << 30

// openReplica opens the files of the node.
//
// The disk reserve has two halves. Client writes are refused if the free space is below the full reserve. Background work and
// changes that were accepted before may use the first half. The second half is for the Raft log, because the process cannot
// continue without it.
func (n *Node) openReplica() error {
	checkSpace, err := n.openEngine()
	if errors.Is(err, storage.ErrDamaged) {
		return fmt.Errorf("opening the posting lists: %w; %s", err, n.replacementHint())
	}
	if err != nil {
		return fmt.Errorf("opening the posting lists: %w", err)
	}
	n.shard, err = shard.Open(shard.Config{
		Group: n.group, CacheBytes: n.cfg.MemoryBytes / 4, PendingBytes: int(n.cfg.MemoryBytes / 8),
		Horizon: n.cfg.TxnAbortAfter, History: n.cfg.History, Logger: n.lg, CheckFreeSpace: checkSpace,
		MaxHistory: max(n.cfg.MaxHistory, 0), HasHistorySpace: n.hasHistorySpace, Processors: runtime.GOMAXPROCS(0),
		FlushLog: func() error { return n.raft.Flush() }, // the group exists before the first checkpoint
	}, n.engine)
	if err != nil {
		return err
	}
	return n.openGroup()
}

// replacementHint returns the instructions to replace a damaged replica.
func (n *Node) replacementHint() string {
	return fmt.Sprintf("if group %d has other replicas, run dragg cluster remove %d and start this node with an empty "+
		"directory instead of %s; otherwise restore a backup", n.group, n.id.Node, n.cfg.Dir)
}

// openEngine opens the storage engine. It returns a function that checks the free disk space, or nil if the engine does not
// write to a disk.
func (n *Node) openEngine() (checkSpace func(bytes int64) error, err error) {
	if n.cfg.Engine != nil {
		n.engine = n.cfg.Engine
		return nil, nil
	}
	engine, err := badgerkv.Open(filepath.Join(n.cfg.Dir, StoreDir), badgerkv.Config{
		MemoryBytes: min(n.cfg.MemoryBytes/4, maxEngineBytes), ReserveBytes: n.cfg.DiskReserveBytes / 2, Keys: n.keys, Logger: n.lg,
	})
	if err != nil {
		return nil, err
	}
	n.engine = engine
	return func(bytes int64) error { return engine.CheckFreeSpace(n.cfg.DiskReserveBytes, bytes) }, nil
}

// hasHistorySpace reports whether the usage of the disk is low enough to keep the history for followers. If the usage is unknown,
// the history is kept, because deleted history cannot be restored.
func (n *Node) hasHistorySpace() bool {
	free, total, err := diskspace.Usage(n.cfg.Dir)
	return err != nil || total-free <= total/100*int64(n.cfg.MaxHistoryDisk)
}

// openGroup opens the Raft group and its connections to the other members.
func (n *Node) openGroup() (err error) {
	group := raftgroup.Config{
		Dir: n.walDir(), Identity: n.id, Join: !n.joined.foundsGroup, TickInterval: n.cfg.TickInterval, OnStatus: n.signalStatus, Logger: n.lg,
		MaxDeferredLogBytes: n.cfg.MemoryBytes / 8, Keys: n.keys,
	}
	if n.cfg.Pool != nil {
		n.raftSender = transport.NewSender(transport.Config{
			Cluster: n.id.Cluster, Group: uint32(n.group), Pool: n.cfg.Pool, Logger: n.lg,
			Address: func(id uint64) (string, bool) {
				return peers.AddressIn(n.group, id, n.shard.State().Members(), n.joined.initialMembers)
			},
			Unreachable: func(uint64) {},
		})
		group.Transport, group.Fetch = n.raftSender, n.raftSender.Fetch
	}
	if n.raft, err = raftgroup.Open(group, n.shard); err != nil {
		return err
	}
	n.build()
	if err := n.cfg.Metrics.Register(n.metrics(), n.raft.Metrics()); err != nil {
		return errors.Join(err, n.raft.Close())
	}
	return n.deleteNonce()
}

// Run runs the node until ctx ends or the log or the disk fails. Then it writes a checkpoint, for a fast restart, and closes
// the engine. Run must be called only once.
func (n *Node) Run(ctx context.Context) error {
	defer n.stop()
	defer context.AfterFunc(ctx, func() { n.transferLeadership(n.runCtx); n.stop() })()
	eg, runCtx := errgroup.WithContext(n.runCtx)
	context.AfterFunc(runCtx, func() { n.stop(); n.shard.Stop() })
	eg.Go(func() error { return n.raft.Run(runCtx) })
	eg.Go(func() error { return n.leader.Run(runCtx) })
	eg.Go(func() error { return n.leader.ReportSamples(runCtx) })
	eg.Go(func() error { return n.leader.ReportDemand(runCtx) })
	if zeros, ok := n.zero.(vitals.Monitor); ok {
		eg.Go(func() error { return vitals.Report(runCtx, zeros, n.cfg.Dir, n.sample) })
	}
	if n.raftSender != nil {
		eg.Go(func() error { return n.raftSender.Run(runCtx) })
	}
	eg.Go(func() error { return n.shard.Maintain(runCtx, n.peers.IsLeader, n.alterer.ReportBuilt) })
	eg.Go(func() error { return n.alterer.RefineIndexes(runCtx, n.peers.IsLeader) })
	eg.Go(func() error { return n.becomeReady(runCtx) })
	eg.Go(func() error { return n.discoverZeros(runCtx) })
	eg.Go(func() error { return n.txns.WatchStaleness(runCtx) })
	eg.Go(func() error {
		if err := n.backups.ReleaseExports(runCtx); err != nil && runCtx.Err() == nil {
			n.lg.Warn("the followers of interrupted exports could not be removed", "err", err)
		}
		return n.jobs.Run(runCtx)
	})
	err := eg.Wait()
	n.peers.SetReady(false)
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		err = nil
	}
	return errors.Join(err, n.close(err != nil))
}

// transferTimeout limits the time that a stopping leader waits for another member to take over.
const transferTimeout = time.Second

// transferLeadership transfers leadership before the node stops, so that the group does not wait for an election.
func (n *Node) transferLeadership(ctx context.Context) {
	if n.raftSender == nil || n.peers.IsSoleMember() || !n.raft.Status().IsLeader {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	if err := n.raft.TransferLeadership(ctx, 0); err != nil {
		n.lg.Warn("could not transfer leadership before stopping", "err", err)
	}
}

// becomeReady creates the built-in predicates and types, waits until the replica has caught up, and then admits requests.
func (n *Node) becomeReady(ctx context.Context) error {
	p := cluster.Retrier{Peer: "the group and " + n.cfg.ZeroName, Logger: n.lg}
	err := p.Do(ctx, func(ctx context.Context) error {
		if err := n.txns.CatchUp(ctx); err != nil {
			return err
		}
		if err := n.alterer.EnsureReserved(ctx); err != nil {
			return err
		}
		return n.enableAccess(ctx)
	})
	if err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return fmt.Errorf("preparing to serve requests: %w", err)
	}
	n.peers.SetReady(true)
	n.lg.Info("ready", "predicates", n.shard.State().Schema().Len(), "watermark", n.shard.State().Watermark())
	return nil
}

// Logger returns the node's logger. Each line has the node's id, group and term.
func (n *Node) Logger() *slog.Logger { return n.lg }

// Group returns the group of the node.
func (n *Node) Group() graph.GroupID { return n.group }

// TabletCopy returns a predicate that this node serves, with the copy of its tablet.
func (n *Node) TabletCopy(p graph.Predicate) (*schema.Predicate, graph.Incarnation, error) {
	return n.shard.State().Copy(p)
}

// Restore writes a part of a backup, without checking permissions. It is for programs that run the node themselves.
func (n *Node) Restore(ctx context.Context, part *pb.BackupPart) error {
	return n.backups.Write(ctx, part)
}

// Schema returns the current schema.
func (n *Node) Schema() schema.Snapshot { return n.shard.State().Schema() }

// drainTimeout limits the wait for requests in flight after the servers have closed their connections.
const drainTimeout = 5 * time.Second

// closeTimeout limits the time to close the store after a failure. On a failed disk, closing may never return.
const closeTimeout = 5 * time.Second

// close waits for the last request and closes the engine, because requests read its memory-mapped files. After a failure, it
// waits for the disk at most for closeTimeout. This loses nothing, because everything that was acknowledged is already durable.
func (n *Node) close(afterFailure bool) error {
	if !n.guard.Close(drainTimeout) {
		return errors.New("requests in flight did not end, so the store was not closed; the next start will take longer")
	}
	if !afterFailure {
		return n.engine.Close()
	}
	closed := make(chan error, 1)
	go func() { closed <- n.engine.Close() }() // if the disk never responds, this goroutine ends with the process
	select {
	case err := <-closed:
		return err
	case <-time.After(closeTimeout):
		return errors.New("the store could not be closed; the next start will take longer")
	}
}

// signalStatus informs the leader package that the group's status may have changed.
func (n *Node) signalStatus(st raftgroup.Status) {
	n.term.Store(st.Term)
	select {
	case n.status <- struct{}{}:
	default:
	}
}

// RegisterPeer adds the services for other nodes to a gRPC server.
func (n *Node) RegisterPeer(r grpc.ServiceRegistrar) {
	r = rpc.WithCallStreams(r, n.lg,
		pb.Peer_Run_FullMethodName, pb.Peer_Prewrite_FullMethodName, pb.Peer_Close_FullMethodName, pb.PeerRequests_Execute_FullMethodName)
	pb.RegisterPeerServer(r, peers.NewService(n.peers))
	pb.RegisterPeerRequestsServer(r, peers.NewRequestService(n.peers, n.txns.ExecuteForwarded))
	pb.RegisterJobsServer(r, jobs.NewService(n.jobs))
	pb.RegisterBoltPortServer(r, bolt.NewPortService(n.bolt))
	n.RegisterSite(r)
	n.sites.RegisterPeer(r)
	transport.NewServer(n.member).Register(r)
}

// RegisterSite adds the service for other sites to a gRPC server.
func (n *Node) RegisterSite(r grpc.ServiceRegistrar) { n.sites.Register(r) }

// member returns the Raft member that receives the messages of a group, which must be this node's group.
func (n *Node) member(group uint32) (name string, id uint64, m transport.Member, ok bool) {
	return n.id.Cluster, n.id.Node, n.raft, group == uint32(n.group) && n.raftSender != nil
}

// Server returns the services for clients.
func (n *Node) Server() *server.Server { return n.server }

// Executor returns the part of the node that executes the requests of clients.
func (n *Node) Executor() *txn.Executor { return n.txns }

// Ready reports whether the node serves requests.
func (n *Node) Ready() bool { return n.peers.Ready() }
