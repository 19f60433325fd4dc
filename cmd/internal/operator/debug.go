package operator

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"dragg/alpha/shard"
	"dragg/cluster/inspect"
	"dragg/cmd/internal/cli"
	"dragg/cmd/internal/client"
	"dragg/cmd/internal/serve"
	"dragg/fsck"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/storage"
	"dragg/storage/keyring"
)

// Debug returns the command that prints the stored data of one node.
func Debug() *cobra.Command {
	cmd := &cobra.Command{
		Use: "debug", Short: "Print the stored data of one node: posting lists, Raft log and state",
		Long: "debug is for engineers who work on Dragg or examine a damaged node. It reads from a running node on this machine, or\n" +
			"with --data from the directory of a stopped one. The output contains data of the database, and passwords as hashes.\n" +
			"Only dragg debug bundle writes neither.",
		Example: "  dragg debug list name 0x1                  # the values of a graph node, with all stored versions\n" +
			"  dragg debug list name --token term:alice   # the graph nodes with this word\n" +
			"  dragg debug log                            # the last entries of an Alpha's Raft log\n" +
			"  dragg debug log 42 --http localhost:6080   # an entry of Zero's Raft log\n" +
			"  dragg debug shard --data ./data            # the state of a stopped Alpha",
		Args: cobra.NoArgs, RunE: cli.ShowHelp, FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
	}
	cmd.AddCommand(debugList(), debugLog(), debugZero(), debugShard(), debugBundle())
	return cmd
}

// debugSource reads the data that a debug command prints, from a running or from a stopped node.
type debugSource struct {
	path    string // path of the node's HTTP endpoint
	port    int    // default HTTP port of the node
	stopped func(ctx context.Context, out io.Writer, params url.Values, node stoppedNode) error

	data, address string
	token         string // token of a superadmin
	keyFile       string
	at            client.Target
	log           cli.LogFlags
}

// stoppedNode is the data directory of a stopped node.
type stoppedNode struct {
	dir     string
	keyFile string
	lg      *slog.Logger
}

func (s *debugSource) add(cmd *cobra.Command) *cobra.Command {
	f := cmd.Flags()
	f.StringVarP(&s.data, "data", "d", "", "data directory of a stopped node or of dragg up; default: read from a running node")
	f.Lookup("data").Annotations = map[string][]string{cli.EnvKey: {"debug-data"}} // DRAGG_DATA is the directory of a server
	cli.AddKeyFile(f, &s.keyFile)
	f.StringVar(&s.address, "http", "localhost",
		fmt.Sprintf("host or host:port of the HTTP service (port %d) of a node on this machine", s.port))
	s.at.AddOffset(f)
	f.StringVar(&s.token, "admin-token", "", "token from dragg login; needed with access control")
	// The flag is not named token, because debug list has another flag with this name. DRAGG_TOKEN still sets it, as in other commands.
	f.Lookup("admin-token").Annotations = map[string][]string{cli.EnvKey: {"token"}}
	s.log.Add(f)
	f.Lookup("log-level").DefValue, s.log.Level = "warn", "warn" // only the requested data should be printed
	return cli.Configurable(cmd)
}

// print prints the stored data that params select.
func (s *debugSource) print(cmd *cobra.Command, params url.Values) error {
	if s.data == "" {
		return s.request(cmd.Context(), cmd.OutOrStdout(), params)
	}
	lg, err := s.log.Logger(cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	return s.stopped(cmd.Context(), cmd.OutOrStdout(), params, stoppedNode{dir: s.data, keyFile: s.keyFile, lg: lg})
}

// request prints the response of a running node to out.
func (s *debugSource) request(ctx context.Context, out io.Writer, params url.Values) (err error) {
	ctx, cancel := context.WithTimeout(ctx, operationTimeout)
	defer cancel()
	secure, err := s.at.TLS()
	if err != nil {
		return err
	}
	scheme := "http"
	if secure != nil {
		scheme = "https"
	}
	at := url.URL{Scheme: scheme, Host: client.WithPort(s.address, s.port+s.at.Offset), Path: s.path, RawQuery: params.Encode()}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, at.String(), nil)
	if err != nil {
		return fmt.Errorf("--http: %w", err)
	}
	dialer := net.Dialer{Timeout: client.ReachTimeout}
	if s.token != "" {
		req.Header.Set("Authorization", "Bearer "+s.token)
	}
	// No proxy is used, because without access control the node accepts only requests from this machine.
	transport := &http.Transport{DialContext: dialer.DialContext, TLSClientConfig: secure}
	defer transport.CloseIdleConnections()
	resp, err := (&http.Client{Transport: transport}).Do(req)
	if err != nil {
		return fmt.Errorf("no node responds: check that it runs, and give its address with --http; for a stopped node, use --data: %w", err)
	}
	defer func() { err = errors.Join(err, resp.Body.Close()) }()
	body := bufio.NewReader(resp.Body)
	start, _ := body.Peek(len(refusalPrefix)) // a shorter response is no refusal
	if resp.StatusCode == http.StatusOK && string(start) != refusalPrefix {
		_, err = io.Copy(out, body)
		return err
	}
	text, err := io.ReadAll(body)
	if err != nil {
		return err
	}
	if err := checkRefusal(text, "--admin-token"); err != nil {
		return err
	}
	reason := strings.TrimSpace(string(text))
	if reason == "404 page not found" {
		return fmt.Errorf("the node at %s does not have this data: give the address of another kind of node with --http", at.Host)
	}
	return errors.New(reason)
}

// refusalPrefix begins the response with which an Alpha refuses a request. Its status is 200, as in Dgraph's API.
const refusalPrefix = `{"errors":[`

// checkRefusal returns the error in a response of an Alpha, or nil if it has none. tokenFlag is the command's flag for a login.
func checkRefusal(response []byte, tokenFlag string) error {
	var refusal struct {
		Errors []struct {
			Message    string
			Extensions struct{ Class string }
		}
	}
	if !bytes.HasPrefix(response, []byte(refusalPrefix)) {
		return nil
	}
	if err := json.Unmarshal(response, &refusal); err != nil || len(refusal.Errors) == 0 {
		return fmt.Errorf("unexpected response: %s", response)
	}
	first := refusal.Errors[0]
	if first.Extensions.Class == fault.Unauthenticated.String() {
		return fmt.Errorf("%s: pass a new token from dragg login with %s or DRAGG_TOKEN", first.Message, tokenFlag)
	}
	return errors.New(first.Message)
}

func debugList() *cobra.Command {
	s := &debugSource{path: "/debug/list", port: cli.AlphaHTTPPort, stopped: listStopped}
	var reverse bool
	var token, count, lang, key string
	cmd := &cobra.Command{
		Use: "list [PREDICATE [UID]]", Short: "Print a posting list with all its stored versions, newest first",
		Long: "list prints the data of a graph node, or the index, reverse or count key that the flags select. For each version it\n" +
			"prints the timestamp, whether it is complete or contains changes, and the elements that it sets and deletes. The parts\n" +
			"of a split list follow. Pending changes are not part of a list; dragg debug shard prints them.",
		Example: "  dragg debug list name 0x1\n" +
			"  dragg debug list name --token exact:Alice --lang en\n" +
			"  dragg debug list friend 0x2 --reverse\n" +
			"  dragg debug list friend --count 3\n" +
			"  dragg debug list --key 0000000000000005010000000000000001",
		Args: cobra.MaximumNArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			params := url.Values{}
			for i, name := range []string{inspect.ParamPredicate, inspect.ParamUID} {
				if i < len(args) {
					params.Set(name, args[i])
				}
			}
			for name, value := range map[string]string{
				inspect.ParamToken: token, inspect.ParamCount: count, inspect.ParamLang: lang, inspect.ParamKey: key,
			} {
				if value != "" {
					params.Set(name, value)
				}
			}
			if reverse {
				params.Set(inspect.ParamReverse, "true")
			}
			return s.print(cmd, params)
		},
	}
	f := cmd.Flags()
	f.StringVar(&token, "token", "", "index key of a value, as TOKENIZER:VALUE")
	f.Lookup("token").Annotations = map[string][]string{cli.EnvKey: {"debug-token"}} // DRAGG_TOKEN is the token of a login
	f.StringVar(&lang, "lang", "", "language tag of the value of --token")
	f.BoolVar(&reverse, "reverse", false, "reverse edges of UID, or with --count the number of reverse edges")
	f.StringVar(&count, "count", "", "count key: the graph nodes with this number of values or edges")
	f.StringVar(&key, "key", "", "any key, in hexadecimal")
	return s.add(cmd)
}

func debugLog() *cobra.Command {
	s := &debugSource{path: "/debug/log", port: cli.AlphaHTTPPort, stopped: logStopped}
	return s.add(&cobra.Command{
		Use: "log [INDEX]", Short: "Print an entry of the Raft log as JSON, or a table of the last entries",
		Long: "log reads the log of an Alpha by default. For that of a Zero, give its address with --http, or its own directory with\n" +
			"--data. It changes nothing, so it can also read a damaged log.",
		Example: "  dragg debug log\n  dragg debug log 42\n  dragg debug log --http localhost:6080\n  dragg debug log --data ./data/zero",
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			params := url.Values{}
			if len(args) > 0 {
				params.Set(inspect.ParamIndex, args[0])
			}
			return s.print(cmd, params)
		},
	})
}

func debugZero() *cobra.Command {
	s := &debugSource{path: "/debug/state", port: cli.ZeroHTTPPort, stopped: zeroStopped}
	return s.add(&cobra.Command{
		Use: "zero", Short: "Print the state of a Zero as JSON",
		Args: cobra.NoArgs, RunE: func(cmd *cobra.Command, _ []string) error { return s.print(cmd, nil) },
	})
}

func debugShard() *cobra.Command {
	s := &debugSource{path: "/debug/shard", port: cli.AlphaHTTPPort, stopped: shardStopped}
	return s.add(&cobra.Command{
		Use: "shard", Short: "Print the state of an Alpha as JSON: tablets, index builds, pending transactions, watermark, horizon",
		Args: cobra.NoArgs, RunE: func(cmd *cobra.Command, _ []string) error { return s.print(cmd, nil) },
	})
}

// lockStopped locks the data directory of a stopped node. It returns an error if the node is running.
func lockStopped(dir string) (serve.DirLock, error) {
	lock, err := serve.LockDir("--data", dir)
	if errors.Is(err, serve.ErrDirInUse) {
		err = fmt.Errorf("--data: a node is running on %s: stop it, or omit --data to read from the running node", dir)
	}
	return lock, err
}

// findNode returns the directory of a node's data. This is dir if it contains a Raft log. Otherwise it is the first
// subdirectory in names that contains one.
func findNode(dir string, names ...string) (string, error) {
	for _, path := range append([]string{""}, names...) {
		path = filepath.Join(dir, path)
		if st, err := os.Stat(filepath.Join(path, "wal")); err == nil && st.IsDir() {
			return path, nil
		}
	}
	return "", fmt.Errorf("--data: there is no Raft log in %s: it contains neither wal nor %s", dir, filepath.Join(names[0], "wal"))
}

func logStopped(ctx context.Context, out io.Writer, params url.Values, node stoppedNode) (err error) {
	dir, err := findNode(node.dir, "alpha", "zero")
	if err != nil {
		return err
	}
	lock, err := lockStopped(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Release()) }()
	keys, err := keyring.Open(dir, node.keyFile)
	if err != nil {
		return err
	}
	return inspect.Log(ctx, out, params, filepath.Join(dir, "wal"), keys)
}

func zeroStopped(_ context.Context, out io.Writer, _ url.Values, node stoppedNode) (err error) {
	dir, err := findNode(node.dir, "zero")
	if err != nil {
		return err
	}
	lock, err := lockStopped(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Release()) }()
	z, err := fsck.OpenZero(dir, node.keyFile, node.lg)
	if err != nil {
		return err
	}
	return inspect.Zero(out, z.Inspect(inspect.MaxEvents))
}

// withReplica opens the replica of a stopped Alpha and calls fn. If the posting lists can be opened, but the state of the
// replica is damaged, fn receives the error.
func withReplica(
	ctx context.Context, node stoppedNode, fn func(s *shard.Shard, engine storage.Engine, err error) error,
) (err error) {
	data, err := fsck.FindData(node.dir)
	if err != nil {
		return fmt.Errorf("--data: %w", err)
	}
	lock, err := lockStopped(data.Alpha)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Release()) }()
	keys, err := keyring.Open(data.Alpha, node.keyFile)
	if err != nil {
		return err
	}
	engine, err := fsck.OpenEngine(data.Alpha, keys, node.lg)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, engine.Close()) }()
	s, _, err := fsck.OpenShard(ctx, data.Alpha, keys, engine, node.lg)
	return fn(s, engine, err)
}

func shardStopped(ctx context.Context, out io.Writer, _ url.Values, node stoppedNode) error {
	return withReplica(ctx, node, func(s *shard.Shard, _ storage.Engine, err error) error {
		if err != nil {
			return err
		}
		return inspect.Shard(ctx, out, s)
	})
}

func listStopped(ctx context.Context, out io.Writer, params url.Values, node stoppedNode) error {
	return withReplica(ctx, node, func(s *shard.Shard, engine storage.Engine, err error) error {
		var st inspect.Tablets
		if err == nil {
			st = s.State()
		} else {
			node.lg.Warn("the state of the replica is damaged; only --key is available", "err", err)
		}
		r := engine.ReaderAt(graph.MaxTimestamp)
		defer r.Close()
		return inspect.List(ctx, out, params, st, r)
	})
}
