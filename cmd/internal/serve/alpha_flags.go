package serve

import (
	"cmp"
	"context"
	"log/slog"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"dragg/alpha"
	"dragg/alpha/graphql"
	"dragg/alpha/txn"
	"dragg/cmd/internal/cli"
	"dragg/internal/metrics"
)

// securityPrefix is the beginning of the value of --security.
const securityPrefix = "token="

// AlphaFlags are the flags of an Alpha.
type AlphaFlags struct {
	txnAbortAfter time.Duration
	history       time.Duration
	maxHistory    time.Duration
	historyDisk   int
	limits        txn.Limits
	requestBytes  cli.Size
	moveRate      cli.Size
	compare       time.Duration
	maxStaleness  time.Duration
	queryMemory   cli.Size
	responseSize  cli.Size
	queryText     cli.Size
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
	ShutDown      context.CancelFunc // stops the process
}

// Add adds the flags to a set.
func (f *AlphaFlags) Add(flags *pflag.FlagSet) {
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
func (f *AlphaFlags) addQuery(flags *pflag.FlagSet) {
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
func (f *AlphaFlags) requestLimit(lg *slog.Logger) int {
	if f.requestBytes > maxRequestBytes {
		lg.Warn("--limit-request-size is above its maximum; using the maximum", "limit", f.requestBytes.String(),
			"maximum", cli.FormatSize(maxRequestBytes))
		return maxRequestBytes
	}
	return int(cmp.Or(f.requestBytes, defaultRequestBytes))
}

// Config returns the configuration of an Alpha with its data in dir.
func (f *AlphaFlags) Config(s *Flags, dir string, memory int64, lg *slog.Logger) alpha.Config {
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
		Dir: dir, EncryptionKey: s.KeyFile, Address: s.address(cli.AlphaNodePort), Version: cli.Version(),
		MemoryBytes: memory, DiskReserveBytes: int64(s.reserve),
		TxnAbortAfter: f.txnAbortAfter, History: f.history, MaxHistory: f.maxHistory, MaxHistoryDisk: f.historyDisk,
		MaxStaleness: staleness, Limits: f.limits,
		Group: f.group, Learner: f.learner, Logger: lg,
		ExportDir: cmp.Or(f.exports, filepath.Join(s.Data, "export")), ShutDown: f.ShutDown,
		Access: f.access, RootPasswordFile: f.rootPassword, AccessTokenLifetime: f.tokenLifetime,
		AdminToken: strings.TrimPrefix(f.security, securityPrefix),
		GraphQL:    graphql.Options{Hosts: f.graphQLHosts, HideSchema: !f.introspection, HideExtensions: !f.extensions},
		Metrics:    metrics.New(cli.Version()), Warnings: s.Security.warnings, Audit: s.audit.log, AuditRequests: s.audit.requests,
	}
}
