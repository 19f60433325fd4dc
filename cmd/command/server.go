package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/alpha/graphql"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/rpc"
	"dragg/console"
	"dragg/internal/kafkanet"
	"dragg/internal/metrics"
	"dragg/raftgroup/raftlog"
	"dragg/storage/badgerkv"
	"dragg/storage/diskspace"
	"dragg/zero"
)

// Default ports. The value of --port-offset is added to each of them.
const (
	alphaGRPCPort = 9080
	alphaHTTPPort = 8080
	alphaNodePort = 7080
	zeroHTTPPort  = 6080
	zeroNodePort  = 5080
)

// serverFlags are the flags that zero, alpha and up share.
type serverFlags struct {
	log        logFlags
	data       string
	ownAddress string
	security   securityFlags
	audit      auditFlags
	offset     int
	memory     size
	reserve    size
	keyFile    string
	profile    string
	collector  string
	parent     reporter
}

func (f *serverFlags) add(flags *pflag.FlagSet, data string) {
	f.log.add(flags)
	flags.StringVarP(&f.data, "data", "d", data, "data directory; created if necessary")
	f.security.add(flags)
	f.audit.add(flags)
	flags.IntVarP(&f.offset, "port-offset", "o", 0, "number added to every port")
	flags.Var(&f.memory, "memory-limit", "memory limit of the process, such as 2GiB; 0 for 70 % of the container's or machine's memory")
	addKeyFile(flags, &f.keyFile)
	flags.StringVar(&f.profile, "cpu-profile", "", "file for a CPU profile of the whole run, for pprof")
	flags.StringVar(&f.collector, "otlp", "",
		"URL of an OpenTelemetry collector for traces and metrics, such as http://collector:4317; default OTEL_EXPORTER_OTLP_ENDPOINT")
	f.reserve = 256 << 20
	flags.Var(&f.reserve, "disk-reserve", "free disk space below which writes are rejected")
}

// startBytes is the free disk space that a server needs to start, in addition to the space for opening the store. It is for the
// Raft logs, each of which preallocates its next segment. Segments that already exist reduce the needed space.
const startBytes = 72 << 20

// waitForSpace waits until the disk has enough free space to open the data directory.
func (f *serverFlags) waitForSpace(ctx context.Context, lg *slog.Logger) error {
	need := int64(startBytes)
	for _, dir := range []string{"wal", "alpha/wal", "zero/wal"} {
		spare, err := raftlog.PreallocatedBytes(filepath.Join(f.data, dir))
		if err != nil {
			return err
		}
		need -= spare
	}
	for _, dir := range []string{"p", "alpha/p"} {
		store, err := badgerkv.OpenBytes(filepath.Join(f.data, dir))
		if err != nil {
			return err
		}
		need += store
	}
	return diskspace.WaitForSpace(ctx, f.data, need, lg)
}

func (f *serverFlags) port(p int) string {
	return net.JoinHostPort(f.security.bind, strconv.Itoa(p+f.offset))
}

// address returns the address at which other nodes reach port p of this server.
func (f *serverFlags) address(p int) string {
	if f.ownAddress != "" {
		return f.ownAddress
	}
	return net.JoinHostPort("localhost", strconv.Itoa(p+f.offset))
}

// zero returns the configuration of a Zero with its data in dir.
func (f *serverFlags) zero(dir string, lg *slog.Logger) zero.Config {
	return zero.Config{
		Dir: dir, EncryptionKey: f.keyFile, My: f.address(zeroNodePort), DiskReserveBytes: int64(f.reserve),
		Metrics: metrics.New(Version()), Logger: lg, Warnings: f.security.warnings, Audit: f.audit.log, Hosts: f.security.hosts,
	}
}

// securityPrefix is the beginning of the value of --security.
const securityPrefix = "token="

// alphaFlags are the flags of an Alpha.
type alphaFlags struct {
	txnAbortAfter time.Duration
	history       time.Duration
	maxHistory    time.Duration
	historyDisk   int
	limits        txn.Limits
	requestBytes  size
	moveRate      size
	compare       time.Duration
	maxStaleness  time.Duration
	queryMemory   size
	responseSize  size
	queryText     size
	group         uint32
	learner       bool
	access        bool
	rootPassword  string
	tokenLifetime time.Duration
	security      string
	graphQLHosts  []string
	introspection bool
	extensions    bool
	console       bool
	siteAddress   string
	exports       string
	shutDown      context.CancelFunc // stops the process
}

func (f *alphaFlags) add(flags *pflag.FlagSet) {
	flags.DurationVar(&f.txnAbortAfter, "txn-abort-after", 5*time.Minute,
		"time after which an idle transaction is aborted and old snapshots become unreadable")
	flags.DurationVar(&f.history, "history", 0,
		"time for which queries of the past and change streams are available, if longer than --txn-abort-after; keeps all old versions on disk")
	flags.DurationVar(&f.maxHistory, "max-history", 72*time.Hour,
		"time for which named followers keep the history, if longer than --history; 0 for not at all")
	flags.IntVar(&f.historyDisk, "max-history-disk", 80, "disk usage in percent above which named followers no longer keep the history")
	flags.DurationVar(&f.maxStaleness, "max-staleness", 5*time.Minute,
		"maximum staleness of best-effort reads, at least 1s; a staler replica rejects them; 0 for no limit")
	flags.IntVar(&f.limits.MutationEdges, "limit-mutation-quads", 1_000_000, "maximum number of N-Quads per request")
	f.addQuery(flags)
	flags.DurationVar(&f.limits.SlowQuery, "slow-query", 0, "duration from which a query is logged with its plan, such as 500ms; 0 for none")
	flags.IntVar(&f.limits.InFlight, "limit-in-flight", 10_000, "maximum number of concurrent requests")
	f.requestBytes = defaultRequestBytes
	flags.Var(&f.requestBytes, "limit-request-size", "maximum size of a request, up to 128MiB")
	f.moveRate = 64 << 20
	flags.Var(&f.moveRate, "move-rate", "maximum bytes per second that a group receives for moved predicates")
	flags.BoolVar(&f.access, "access", false, "enable access control in a new cluster; see dragg access for a running one")
	flags.DurationVar(&f.tokenLifetime, "access-token-lifetime", 6*time.Hour, "time after which clients must renew their login, at least 1m")
	flags.StringVar(&f.security, "security", "",
		`"token=SECRET": clients must also send this secret to log in, to change the schema and to use /admin`)
	flags.StringVar(&f.rootPassword, "root-password-file", "",
		"file with the first password of the user groot; default a random password, written to groot-password in the data directory")
	flags.StringSliceVar(&f.graphQLHosts, "graphql-host", nil,
		"host:port that custom GraphQL fields may call; default all hosts without access control, and none with it")
	flags.BoolVar(&f.introspection, "graphql-introspection", true, "let GraphQL clients read the schema")
	flags.BoolVar(&f.extensions, "graphql-extensions", true, "add the number of read uids to GraphQL responses")
	flags.BoolVar(&f.console, "console", true, "serve the web console at / of the HTTP port")
	flags.StringVar(&f.siteAddress, "site-address", "",
		"Kafka topic through which other sites reach this Alpha, such as kafka://broker:9092/eu-west; needs --certs or --insecure")
	flags.StringVar(&f.exports, "export", "", "directory for exports that the server writes; default the directory export in --data")
	flags.DurationVar(&f.compare, "compare-interval", time.Minute,
		"time between two comparisons of a predicate's replicas, and of the data with another site; 0 disables them")
}

// addQuery adds the flags for the limits of queries. A request can set a lower limit with the parameter that has the name of
// the flag without "limit-".
func (f *alphaFlags) addQuery(flags *pflag.FlagSet) {
	q := &f.limits.Query
	flags.DurationVar(&q.Timeout, "limit-query-timeout", time.Minute, "maximum duration of a query; negative for the client's timeout only")
	flags.IntVar(&q.Edges, "limit-query-edges", 10_000_000, "maximum number of edges that a query traverses")
	flags.Var(&f.queryMemory, "limit-query-memory",
		"maximum memory of a query's results; 0 for a quarter of the memory, shared by all queries")
	flags.Var(&f.responseSize, "limit-response-size", "maximum size of a response; 0 for an eighth of the memory, up to 256MiB")
	flags.IntVar(&q.RecurseDepth, "limit-query-recurse-depth", 10_000, "maximum depth of @recurse")
	flags.IntVar(&q.Depth, "limit-query-depth", 64, "maximum nesting of blocks, filters and formulas in a query")
	f.queryText = 4 << 20
	flags.Var(&f.queryText, "limit-query-text", "maximum size of a query text")
}

// The default and the maximum of --limit-request-size. A message between nodes must have space for a request.
const (
	defaultRequestBytes = 64 << 20
	maxRequestBytes     = nodeMessageBytes / 2
)

// requestLimit returns the maximum size of a request. It lowers a limit that is too high instead of refusing it, because earlier
// versions accepted every limit.
func (f *alphaFlags) requestLimit(lg *slog.Logger) int {
	if f.requestBytes > maxRequestBytes {
		lg.Warn("--limit-request-size is above its maximum; using the maximum", "limit", f.requestBytes.String(),
			"maximum", formatSize(maxRequestBytes))
		return maxRequestBytes
	}
	return int(cmp.Or(f.requestBytes, defaultRequestBytes))
}

func (f *alphaFlags) config(s *serverFlags, dir string, memory int64, lg *slog.Logger) alpha.Config {
	f.limits.RequestBytes = f.requestLimit(lg)
	if f.compare == 0 {
		f.compare = -1
	}
	if f.maxHistory == 0 {
		f.maxHistory = -1
	}
	staleness := f.maxStaleness
	if staleness == 0 {
		staleness = -1
	}
	f.limits.Query.MemoryBytes, f.limits.Query.ResponseBytes = int(f.queryMemory), int(f.responseSize)
	f.limits.Query.TextBytes = int(f.queryText)
	return alpha.Config{
		MoveBytesPerSecond: int(max(f.moveRate, 1<<20)), CompareInterval: f.compare,
		Dir: dir, EncryptionKey: s.keyFile, Address: s.address(alphaNodePort), Version: Version(),
		MemoryBytes: memory, DiskReserveBytes: int64(s.reserve),
		TxnAbortAfter: f.txnAbortAfter, History: f.history, MaxHistory: f.maxHistory, MaxHistoryDisk: f.historyDisk,
		MaxStaleness: staleness, Limits: f.limits,
		Group: f.group, Learner: f.learner, Logger: lg,
		ExportDir: cmp.Or(f.exports, filepath.Join(s.data, "export")), ShutDown: f.shutDown,
		Access: f.access, RootPasswordFile: f.rootPassword, AccessTokenLifetime: f.tokenLifetime,
		AdminToken: strings.TrimPrefix(f.security, securityPrefix),
		GraphQL:    graphql.Options{Hosts: f.graphQLHosts, HideSchema: !f.introspection, HideExtensions: !f.extensions},
		Metrics:    metrics.New(Version()), Warnings: s.security.warnings, Audit: s.audit.log, AuditRequests: s.audit.requests,
	}
}

// Zero returns the command that runs a Zero.
func Zero() *cobra.Command {
	f, z := &serverFlags{}, &zeroFlags{}
	cmd := &cobra.Command{
		Use: "zero", Short: "Run a Zero, which coordinates membership, timestamps, commits and placement", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := errors.Join(f.check(), z.check()); err != nil {
				return err
			}
			return untilStopped(cmd.Context(), runZero(cmd.Context(), f, z, cmd.ErrOrStderr()))
		},
	}
	f.add(cmd.Flags(), "zero-data")
	f.parent.add(cmd.Flags())
	cmd.Flags().StringVar(&f.ownAddress, "my", "", "host:port of this node for other nodes; default its entry in --zeros")
	z.add(cmd.Flags())
	return configurable(cmd)
}

// zeroFlags are the flags of a Zero.
type zeroFlags struct {
	id        uint64
	zeros     []string
	peers     []string
	replicas  int
	rebalance time.Duration
}

func (f *zeroFlags) add(flags *pflag.FlagSet) {
	flags.Uint64Var(&f.id, "idx", 1, "id of this Zero: its position in --zeros, starting at 1")
	flags.StringSliceVar(&f.zeros, "zeros", nil,
		"gRPC host:port of every initial Zero of a new cluster, in the same order on each; default only this one")
	flags.StringSliceVar(&f.peers, "peer", nil,
		"gRPC host:port of Zeros of a running cluster to join, with an --idx that was never used there")
	flags.IntVar(&f.replicas, "replicas", 0, "number of voters per group; 0 keeps the cluster's value, initially 1")
	flags.DurationVar(&f.rebalance, "rebalance-interval", 8*time.Minute,
		"time between two moves that rebalance the groups; 0 disables them; a policy set with the API takes precedence")
}

// config returns cfg with the fields that these flags configure.
func (f *zeroFlags) config(cfg zero.Config, pool *rpc.Pool) (zero.Config, error) {
	cfg.ID, cfg.Replicas, cfg.Pool, cfg.RebalanceInterval = f.id, f.replicas, pool, f.rebalance
	if f.rebalance == 0 {
		cfg.RebalanceInterval = -1
	}
	if cfg.JoinAddresses = f.peers; len(f.peers) > 0 && len(f.zeros) > 0 {
		return cfg, errors.New("--peer joins a running cluster and --zeros starts a new one: specify only one of them")
	}
	if len(f.zeros) == 0 {
		return cfg, nil
	}
	if f.id < 1 || f.id > uint64(len(f.zeros)) {
		return cfg, fmt.Errorf("--idx %d: --zeros has only %d entries", f.id, len(f.zeros))
	}
	cfg.Zeros = map[uint64]string{}
	for i, address := range f.zeros {
		cfg.Zeros[uint64(i+1)] = address
	}
	return cfg, nil
}

func runZero(ctx context.Context, f *serverFlags, zf *zeroFlags, stderr io.Writer) error {
	lg, err := f.log.logger(stderr)
	if err != nil {
		return err
	}
	if f.ownAddress == "" && zf.id <= uint64(len(zf.zeros)) {
		f.ownAddress = zf.zeros[zf.id-1] // the address in --zeros, at which the other Zeros call this one
	}
	nodeLog := lg.With("node", "zero", "id", zf.id)
	if err := f.checkOwnAddress(ctx, zeroNodePort, nodeLog); err != nil {
		return err
	}
	if err := checkNodeDir(f.data, "zero"); err != nil {
		return err
	}
	held, err := f.acquireResources(ctx, nodeLog, []string{f.data}, zeroNodePort, zeroHTTPPort)
	if err != nil {
		return err
	}
	limitMemory(ctx, f.memory)
	pool := f.newPool()
	cfg, err := zf.config(f.zero(f.data, lg), pool)
	if err == nil {
		err = serveZero(ctx, f, cfg)
	}
	return errors.Join(err, pool.Close(), held.release())
}

func serveZero(ctx context.Context, f *serverFlags, cfg zero.Config) error {
	stopTelemetry, err := f.startTelemetry(ctx, "zero", cfg.Logger, cfg.Metrics)
	if err != nil {
		return err
	}
	defer stopTelemetry()
	if err := errors.Join(f.security.register(cfg.Metrics), f.audit.register(cfg.Metrics)); err != nil {
		return err
	}
	z, err := zero.Open(ctx, cfg)
	if err != nil {
		return err
	}
	l := &listeners{lg: z.Logger()}
	if err := listenZero(l, f, z); err != nil {
		return errors.Join(err, l.close())
	}
	eg, ctx := errgroup.WithContext(ctx)
	eg.Go(func() error { return z.Run(ctx) })
	eg.Go(func() error { return l.run(ctx) })
	eg.Go(func() error {
		if pollUntil(ctx, z.Healthy) == nil {
			f.parent.report(reportReady)
		}
		return nil
	})
	return eg.Wait()
}

// nodeMessageBytes is the maximum size of a message between nodes. A message can contain the largest client request, or several
// of the largest log entries.
const nodeMessageBytes = 256 << 20

func listenZero(l *listeners, f *serverFlags, z *zero.Server) error {
	s := grpc.NewServer(f.grpcOptions(z.Logger(), nodeMessageBytes, f.security.nodeTLS())...)
	z.Register(s)
	if err := l.listen("zero gRPC", f.port(zeroNodePort), grpcOn(s, z.Healthy)); err != nil {
		return err
	}
	return l.listen("zero HTTP", f.port(zeroHTTPPort), f.httpOn(z.Handler()))
}

// Alpha returns the command that runs an Alpha.
func Alpha() *cobra.Command {
	f, a := &serverFlags{}, &alphaFlags{}
	var zeros []string
	cmd := &cobra.Command{
		Use: "alpha", Short: "Run an Alpha, which stores data and serves clients", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if len(zeros) == 0 {
				return errors.New("--zero: specify at least one Zero")
			}
			if err := errors.Join(f.check(), a.check(&f.security), checkAddresses("zero", zeros...)); err != nil {
				return err
			}
			ctx, shutDown := context.WithCancel(cmd.Context())
			defer shutDown()
			a.shutDown = shutDown
			return untilStopped(ctx, runAlpha(ctx, f, a, zeros, cmd.ErrOrStderr()))
		},
	}
	f.add(cmd.Flags(), "alpha-data")
	f.parent.add(cmd.Flags())
	a.add(cmd.Flags())
	cmd.Flags().StringVar(&f.ownAddress, "my", "", "host:port of this node for other nodes")
	cmd.Flags().Uint32Var(&a.group, "group", 0, "group of a new Alpha; 0 lets Zero choose")
	cmd.Flags().BoolVar(&a.learner, "learner", false, "make a new Alpha a learner, which serves reads and has no vote")
	cmd.Flags().StringSliceVarP(&zeros, "zero", "z", []string{"localhost:5080"}, "gRPC host:port of one or more Zeros")
	return configurable(cmd)
}

func runAlpha(ctx context.Context, f *serverFlags, a *alphaFlags, zeros []string, stderr io.Writer) error {
	lg, err := f.log.logger(stderr)
	if err != nil {
		return err
	}
	nodeLog := lg.With("node", "alpha") // this logger has no id and group, because they are unknown until the node joins
	if err := f.checkOwnAddress(ctx, alphaNodePort, nodeLog); err != nil {
		return err
	}
	if err := checkNodeDir(f.data, "alpha"); err != nil {
		return err
	}
	held, err := f.acquireResources(ctx, nodeLog, []string{f.data}, alphaGRPCPort, alphaHTTPPort, alphaNodePort)
	if err != nil {
		return err
	}
	memory := limitMemory(ctx, f.memory)
	pool := f.newPool()
	z := cluster.NewClient(cluster.ClientConfig{Addresses: zeros, Pool: pool, Logger: nodeLog})
	cfg := a.config(f, f.data, memory, lg)
	cfg.Pool, cfg.SitePool = pool, pool
	cfg.ZeroName = "zero at " + strings.Join(zeros, ", ")
	stopTelemetry, err := f.startTelemetry(ctx, "alpha", nodeLog, cfg.Metrics)
	if err != nil {
		return errors.Join(err, pool.Close(), held.release())
	}
	defer stopTelemetry()
	err = serveAlpha(ctx, f, a, cfg, z, func(ctx context.Context, n *alpha.Node) error {
		if pollUntil(ctx, n.Ready) == nil {
			f.parent.report(reportReady)
		}
		return nil
	})
	return errors.Join(err, pool.Close(), held.release())
}

// serveAlpha waits for Zero, opens an Alpha and serves clients. It calls started when the ports are open.
func serveAlpha(
	ctx context.Context, f *serverFlags, a *alphaFlags, cfg alpha.Config, z cluster.Zero,
	started func(ctx context.Context, n *alpha.Node) error,
) error {
	if err := errors.Join(f.security.register(cfg.Metrics), f.audit.register(cfg.Metrics)); err != nil {
		return err
	}
	n, err := alpha.Open(ctx, cfg, z)
	if err != nil {
		return err
	}
	f.parent.report(reportJoined)
	l := &listeners{lg: n.Logger()}
	eg, ctx := errgroup.WithContext(ctx)
	eg.Go(func() error { return n.Run(ctx) })
	eg.Go(func() error {
		if err := listenAlpha(ctx, l, f, a, n, cfg); err != nil {
			return errors.Join(err, l.close())
		}
		eg.Go(func() error { return started(ctx, n) })
		return l.run(ctx)
	})
	return eg.Wait()
}

func listenAlpha(ctx context.Context, l *listeners, f *serverFlags, a *alphaFlags, n *alpha.Node, cfg alpha.Config) error {
	s := grpc.NewServer(append(f.grpcOptions(n.Logger(), cfg.Limits.RequestBytes, f.security.clientTLS()), n.Server().ServerOptions()...)...)
	n.Server().Register(s)
	admitsClients := func() bool { return n.Ready() && !n.Executor().Draining.Load() }
	if err := l.listen("alpha gRPC", f.port(alphaGRPCPort), grpcOn(s, admitsClients)); err != nil {
		return err
	}
	h := n.Server().Handler()
	if a.console {
		var err error
		if h, err = console.New(h); err != nil {
			return err
		}
	}
	if err := l.listen("alpha HTTP", f.port(alphaHTTPPort), f.httpOn(h)); err != nil {
		return err
	}
	nodes := grpc.NewServer(f.grpcOptions(n.Logger(), nodeMessageBytes, f.security.nodeTLS())...)
	n.RegisterPeer(nodes)
	if err := l.listen("alpha gRPC for nodes", f.port(alphaNodePort), grpcOn(nodes, n.Ready)); err != nil || a.siteAddress == "" {
		return err
	}
	sites := grpc.NewServer(f.grpcOptions(n.Logger(), nodeMessageBytes, f.security.nodeTLS())...)
	n.RegisterSite(sites)
	on, err := kafkanet.Listen(ctx, a.siteAddress, n.Logger())
	if err != nil {
		return err
	}
	l.add("alpha gRPC for sites", on, grpcOn(sites, n.Ready))
	return nil
}
