package serve

import (
	"cmp"
	"log/slog"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"

	"dragg/alpha"
	"dragg/cmd/internal/cli"
	"dragg/internal/metrics"
)

// securityPrefix is the beginning of the value of --security.
const securityPrefix = "token="

// AlphaFlags are the flags of an Alpha. Most of them set a field of cfg, and have its default.
type AlphaFlags struct {
	cfg           alpha.Config
	security      string
	introspection bool
	extensions    bool
	console       bool
	siteAddress   string
	Bolt          BoltFlags
}

// Add adds the flags to a set.
func (f *AlphaFlags) Add(flags *pflag.FlagSet) {
	f.cfg = alpha.DefaultConfig()
	c := &f.cfg
	flags.DurationVar(&c.TxnAbortAfter, "txn-abort-after", c.TxnAbortAfter,
		"time after which an idle transaction is aborted and old snapshots become unreadable")
	flags.DurationVar(&c.History, "history", c.History,
		"time for which queries of the past and change streams are available, if longer than --txn-abort-after; keeps all old versions on disk")
	flags.DurationVar(&c.MaxHistory, "max-history", c.MaxHistory,
		"time for which named followers keep the history, if longer than --history; 0 for not at all")
	flags.IntVar(&c.MaxHistoryDisk, "max-history-disk", c.MaxHistoryDisk,
		"disk usage in percent above which named followers no longer keep the history")
	flags.BoolVar(&c.Limits.Strict, "strict", false, "refuse requests that would get a warning, as for a list or number that is cut")
	flags.Var(&c.Limits.Isolation, "isolation", "isolation level of the transactions that choose none: snapshot or serializable")
	flags.DurationVar(&c.MaxStaleness, "max-staleness", c.MaxStaleness,
		"maximum staleness of best-effort reads, at least 1s; a staler replica rejects them; 0 for no limit")
	flags.IntVar(&c.Limits.MutationEdges, "limit-mutation-quads", c.Limits.MutationEdges, "maximum number of N-Quads per request")
	f.addQuery(flags)
	flags.DurationVar(&c.Limits.SlowQuery, "slow-query", c.Limits.SlowQuery,
		"duration from which a query is logged with its plan, such as 500ms; 0 for none")
	flags.IntVar(&c.Limits.InFlight, "limit-in-flight", c.Limits.InFlight, "maximum number of concurrent requests")
	flags.Var((*cli.IntSize)(&c.Limits.RequestBytes), "limit-request-size", "maximum size of a request, up to 128MiB")
	flags.Var((*cli.IntSize)(&c.MoveBytesPerSecond), "move-rate", "maximum bytes per second that a group receives for moved predicates")
	flags.BoolVar(&c.Access, "access", false, "enable access control in a new cluster; see dragg access for a running one")
	flags.DurationVar(&c.AccessTokenLifetime, "access-token-lifetime", c.AccessTokenLifetime,
		"time after which clients must renew their login, at least 1m")
	flags.StringVar(&f.security, "security", "",
		`"token=SECRET": clients must also send this secret to log in, to change the schema and to use /admin`)
	flags.StringVar(&c.RootPasswordFile, "root-password-file", "",
		"file with the first password of the user groot; default a random password, written to groot-password in the data directory")
	flags.StringSliceVar(&c.GraphQL.Hosts, "graphql-host", nil,
		"host:port that custom GraphQL fields may call; default all hosts without access control, and none with it")
	flags.Var((*httpURL)(&c.GraphQL.LambdaURL), "lambda-url",
		"address of the lambda server for GraphQL fields with @lambda, such as http://lambda:8686/graphql-worker")
	flags.BoolVar(&f.introspection, "graphql-introspection", true, "let GraphQL clients read the schema")
	flags.BoolVar(&f.extensions, "graphql-extensions", true, "add the number of read uids to GraphQL responses")
	flags.BoolVar(&f.console, "console", true, "serve the web console at / of the HTTP port")
	f.Bolt.add(flags)
	flags.StringVar(&f.siteAddress, "site-address", "",
		"Kafka topic through which other sites reach this Alpha, such as kafka://broker:9092/eu-west; needs --certs or --insecure")
	flags.StringVar(&c.Limits.ImportDir, "import-dir", "", "directory in which LOAD CSV of Cypher may read file:/// URLs; default none")
	flags.StringVar(&c.Limits.ImportHosts, "import-hosts", "", "hosts whose https:// URLs LOAD CSV may read, with commas; default none")
	flags.StringVar(&c.ExportDir, "export", "", "directory for exports that the server writes; default the directory export in --data")
	flags.DurationVar(&c.CompareInterval, "compare-interval", c.CompareInterval,
		"time between two comparisons of a predicate's replicas, and of the data with another site; 0 disables them")
}

// addQuery adds the flags for the limits of queries. A request can set a lower limit with the parameter that has the name of
// the flag without "limit-".
func (f *AlphaFlags) addQuery(flags *pflag.FlagSet) {
	q := &f.cfg.Limits.Query
	flags.DurationVar(&q.Timeout, "limit-query-timeout", q.Timeout, "maximum duration of a query; negative for the client's timeout only")
	flags.IntVar(&q.Edges, "limit-query-edges", q.Edges, "maximum number of edges that a query traverses")
	flags.Var((*cli.IntSize)(&q.MemoryBytes), "limit-query-memory",
		"maximum memory of a query's results; 0 for a quarter of the memory, shared by all queries")
	flags.Var((*cli.IntSize)(&q.ResponseBytes), "limit-response-size",
		"maximum size of a response; 0 for an eighth of the memory, up to 256MiB")
	flags.IntVar(&q.RecurseDepth, "limit-query-recurse-depth", q.RecurseDepth, "maximum depth of @recurse")
	flags.IntVar(&q.Depth, "limit-query-depth", q.Depth, "maximum nesting of blocks, filters and formulas in a query")
	flags.Var((*cli.IntSize)(&q.TextBytes), "limit-query-text", "maximum size of a query text")
}

// maxRequestBytes is the maximum of --limit-request-size. A message between nodes must have space for a request.
const maxRequestBytes = nodeMessageBytes / 2

// requestLimit returns the maximum size of a request. It lowers a limit that is too high instead of refusing it, because earlier
// versions accepted every limit.
func requestLimit(limit int, lg *slog.Logger) int {
	if limit > maxRequestBytes {
		lg.Warn("--limit-request-size is above its maximum; using the maximum", "limit", cli.FormatSize(int64(limit)),
			"maximum", cli.FormatSize(maxRequestBytes))
		return maxRequestBytes
	}
	return cmp.Or(limit, alpha.DefaultConfig().Limits.RequestBytes)
}

// Config returns the configuration of an Alpha with its data in dir.
func (f *AlphaFlags) Config(s *Flags, dir string, memory int64, lg *slog.Logger) alpha.Config {
	c := f.cfg
	// In these flags, 0 means none. In the configuration, it would select the default.
	c.CompareInterval, c.MaxHistory, c.MaxStaleness = cmp.Or(c.CompareInterval, -1), cmp.Or(c.MaxHistory, -1), cmp.Or(c.MaxStaleness, -1)
	c.Limits.RequestBytes = requestLimit(c.Limits.RequestBytes, lg)
	c.MoveBytesPerSecond = max(c.MoveBytesPerSecond, 1<<20)
	c.AdminToken = strings.TrimPrefix(f.security, securityPrefix)
	c.GraphQL.HideSchema, c.GraphQL.HideExtensions = !f.introspection, !f.extensions
	c.Dir, c.ExportDir, c.EncryptionKey = dir, cmp.Or(c.ExportDir, filepath.Join(s.Data, "export")), s.KeyFile
	c.Address, c.MemoryBytes, c.DiskReserveBytes = s.address(cli.AlphaNodePort), memory, int64(s.reserve)
	c.Version, c.Logger, c.Metrics = cli.Version(), lg, metrics.New(cli.Version())
	c.Warnings, c.Audit, c.AuditRequests = s.Security.warnings, s.audit.log, s.audit.requests
	return c
}
