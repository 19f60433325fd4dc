package command

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/spf13/cobra"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/resolver"
	"google.golang.org/grpc/resolver/manual"

	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/textfile"
	"dragg/load/convert"
	"dragg/load/live"
)

// clientMessageBytes is the maximum size of a request or response.
const clientMessageBytes = 1 << 30

// client is a connection to the client API of an Alpha.
type client struct {
	conn   *grpc.ClientConn
	dgraph api.DgraphClient
	// leases requests uids from Zero. If it is nil, the client requests them from the Alpha.
	leases   *cluster.Client
	hasLogin bool
}

// dial returns a connection to a server, with TLS unless secure is nil. Of several addresses with commas, it uses the first that responds,
// and another one when this one fails.
func dial(address string, secure *tls.Config, opts ...grpc.DialOption) (*grpc.ClientConn, error) {
	transport := insecure.NewCredentials()
	if secure != nil {
		transport = credentials.NewTLS(secure)
	}
	name := address
	if strings.Contains(address, ",") {
		var all resolver.State
		for one := range strings.SplitSeq(address, ",") {
			all.Addresses = append(all.Addresses, resolver.Address{Addr: one, ServerName: one})
		}
		servers := manual.NewBuilderWithScheme("servers")
		servers.InitialState(all)
		name, opts = "servers:///", append(opts, grpc.WithResolvers(servers))
	}
	conn, err := grpc.NewClient(name, append(opts, grpc.WithTransportCredentials(transport),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: time.Second},
			MinConnectTimeout: reachTimeout,
		}),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(clientMessageBytes), grpc.MaxCallSendMsgSize(clientMessageBytes)))...)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", address, err)
	}
	return conn, nil
}

func (c *client) close() error { return c.conn.Close() }

// Query implements live.Client.
func (c *client) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	resp, err := c.dgraph.Query(ctx, r)
	return resp, fault.FromGRPC(err)
}

// snapshot returns a function that runs queries in one snapshot.
func (c *client) snapshot() convert.QueryFunc {
	at := uint64(0)
	return func(ctx context.Context, text string, maxBytes int) ([]byte, error) {
		ctx = metadata.AppendToOutgoingContext(ctx, txn.FloatFacetsWord, "true")
		if maxBytes > 0 {
			ctx = metadata.AppendToOutgoingContext(ctx, "response-size", strconv.Itoa(maxBytes))
		}
		resp, err := c.Query(ctx, &api.Request{Query: text, ReadOnly: true, StartTs: at})
		if err != nil {
			return nil, err
		}
		if unknown := resp.Hdrs[txn.UnknownPredicatesKey].GetValue(); len(unknown) > 0 { // would appear to be empty
			return nil, fault.New(fault.Aborted, "predicate %s was dropped in the meantime: repeat the command", unknown[0])
		}
		at = resp.GetTxn().GetStartTs()
		return resp.GetJson(), nil
	}
}

// Alter implements live.Client.
func (c *client) Alter(ctx context.Context, op *api.Operation) error {
	_, err := c.dgraph.Alter(ctx, op)
	return fault.FromGRPC(err)
}

// LeaseUIDs implements live.Client.
func (c *client) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	if c.leases != nil {
		first, err := c.leases.LeaseUIDs(ctx, n)
		return uint64(first), err
	}
	r, err := c.dgraph.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: n, LeaseType: api.LeaseType_UID})
	return r.GetStart(), fault.FromGRPC(err)
}

// ReserveUIDs implements live.UIDReserver. A user who leases from Zero need not have the permission to allocate uids at an Alpha.
func (c *client) ReserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	err := live.ReserveUIDs(ctx, c.dgraph, used)
	if c.leases != nil && fault.ClassOf(err) == fault.Denied {
		return nil
	}
	return err
}

// Define implements live.Definer.
func (c *client) Define(ctx context.Context, text string) error {
	return c.Alter(metadata.AppendToOutgoingContext(ctx, live.SchemaModeKey, live.SchemaModeDefine), &api.Operation{Schema: text})
}

// UploadGraphQL implements live.GraphQLUploader.
func (c *client) UploadGraphQL(ctx context.Context, text string) error {
	return c.Alter(metadata.AppendToOutgoingContext(ctx, live.SchemaModeKey, live.SchemaModeGraphQL), &api.Operation{Schema: text})
}

// InNamespace implements live.NamespaceSelector. A server without access control would ignore the selection.
func (c *client) InNamespace(ctx context.Context, ns graph.Namespace) (context.Context, error) {
	if !c.hasLogin && ns != 0 {
		return nil, fmt.Errorf("--namespaces: to load into namespace %d, enable access control, create the namespace, "+
			"and log in as a superadmin with --creds", ns)
	}
	return metadata.AppendToOutgoingContext(ctx, "galaxy-operation", "true", "force-namespace", strconv.FormatUint(uint64(ns), 10)), nil
}

// describeServer sets the id of the cluster and the limit of requests, unless the server does not report them, such as one of Dgraph.
func (c *client) describeServer(ctx context.Context, cfg *live.Config) error {
	var header metadata.MD
	_, err := c.dgraph.CheckVersion(ctx, &api.Check{}, grpc.Header(&header))
	cfg.Cluster = strings.Join(header.Get(server.ClusterKey), "")
	cfg.RequestBytes, _ = strconv.Atoi(strings.Join(header.Get(live.RequestBytesKey), ""))
	if cfg.XIDDir == "" { // only the progress needs the id
		return nil
	}
	return fault.FromGRPC(err)
}

// reachTimeout is the time to wait until a server accepts a connection.
const reachTimeout = 5 * time.Second

// withClient connects to the Alpha of a target and calls fn with the client. If the Alpha is unavailable, withClient fails after
// the first attempt to connect or, if wait is set, after reachTimeout.
func withClient(ctx context.Context, dst *target, wait bool, fn func(c *client) error) error {
	address := dst.alphaAddress()
	secure, err := dst.tls()
	if err != nil {
		return err
	}
	auth := &login{userCredentials: dst.creds}
	conn, err := dial(address, secure, grpc.WithUnaryInterceptor(auth.authenticate), grpc.WithStreamInterceptor(auth.authenticateStream))
	if err != nil {
		return fmt.Errorf("--alpha: %w", err)
	}
	c := &client{conn: conn, dgraph: api.NewDgraphClient(conn), hasLogin: dst.creds.user != ""}
	if !isReachable(ctx, conn, wait) {
		if ctx.Err() != nil {
			return errors.Join(ctx.Err(), c.close())
		}
		return errors.Join(fmt.Errorf("no Alpha responds at %s: check that dragg up or dragg alpha runs there, and give the address of "+
			"its gRPC service (port 9080) with --alpha, or --port-offset as for the server", address), c.close())
	}
	return errors.Join(dst.creds.explain(fn(c)), c.close())
}

// isReachable reports whether a gRPC server accepts the connection. Without wait, it tries only once, otherwise for
// reachTimeout.
func isReachable(ctx context.Context, conn *grpc.ClientConn, wait bool) bool {
	ctx, cancel := context.WithTimeout(ctx, reachTimeout)
	defer cancel()
	for {
		state := conn.GetState()
		switch {
		case state == connectivity.Ready:
			return true
		case state == connectivity.TransientFailure && !wait:
			return false
		case state == connectivity.Idle:
			conn.Connect()
		}
		if !conn.WaitForStateChange(ctx, state) {
			return false
		}
	}
}

// input returns the text that a command processes. It is the argument, or the content of the file. If there is neither, or the
// file is "-", it is the standard input.
func input(cmd *cobra.Command, args []string, file string) (string, error) {
	switch {
	case file != "" && len(args) > 0:
		return "", errors.New("specify either the text or --file, not both")
	case file != "" && file != "-":
		b, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		text, err := textfile.ReadAll(bytes.NewReader(b))
		if err != nil {
			return "", fmt.Errorf("%s: %w", file, err)
		}
		return text, nil
	case len(args) > 0 && args[0] != "-":
		return args[0], nil
	}
	return textfile.ReadAll(cmd.InOrStdin())
}

// printJSON prints indented JSON.
func printJSON(out io.Writer, raw []byte) error {
	var b bytes.Buffer
	if err := json.Indent(&b, raw, "", "  "); err != nil {
		return err
	}
	b.WriteByte('\n')
	_, err := out.Write(b.Bytes())
	return err
}

// Mutate returns the command that changes data.
func Mutate() *cobra.Command {
	dst, file := &target{}, ""
	cmd := &cobra.Command{
		Use: "mutate [DOCUMENT | -]", Short: "Change data: { set { N-Quads } delete { N-Quads } }, an upsert block, or JSON",
		Args: cobra.MaximumNArgs(1),
		Example: `  dragg mutate '{ set { _:a <name> "Ada" . } }'` + "\n" +
			`  dragg mutate '{ "set": { "name": "Ada" } }'       # also delete, query, cond, mutations`,
		RunE: func(cmd *cobra.Command, args []string) error {
			text, err := input(cmd, args, file)
			if err != nil {
				return err
			}
			return withClient(cmd.Context(), dst, false, func(c *client) error {
				resp, err := c.dgraph.RunDQL(cmd.Context(), &api.RunDQLRequest{DqlQuery: text})
				if err != nil {
					return withExcerpt(fault.FromGRPC(err), text)
				}
				out, err := json.Marshal(struct {
					CommitTs uint64            `json:"commit_ts,omitempty"`
					Uids     map[string]string `json:"uids,omitempty"`
					Queries  json.RawMessage   `json:"queries,omitempty"`
				}{resp.GetTxn().GetCommitTs(), resp.Uids, resp.Json})
				if err != nil {
					return err
				}
				return printJSON(cmd.OutOrStdout(), out)
			})
		},
	}
	dst.addAlpha(cmd.Flags())
	dst.addOffset(cmd.Flags())
	cmd.Flags().StringVarP(&file, "file", "f", "", "file with the document; - for standard input")
	return configurable(cmd)
}

// Schema returns the command that prints or changes the schema.
func Schema() *cobra.Command {
	dst, file := &target{}, ""
	var background bool
	cmd := &cobra.Command{
		Use: "schema [TEXT | -]", Short: "Show or change the schema", Args: cobra.MaximumNArgs(1),
		Example: "  dragg schema                                  # show it\n" +
			"  dragg schema 'name: string @index(term) .'    # change it",
		RunE: func(cmd *cobra.Command, args []string) error {
			return withClient(cmd.Context(), dst, false, func(c *client) error {
				if len(args) == 0 && file == "" {
					resp, err := c.Query(cmd.Context(), &api.Request{Query: "schema {}", ReadOnly: true})
					if err != nil {
						return err
					}
					return printJSON(cmd.OutOrStdout(), resp.Json)
				}
				text, err := input(cmd, args, file)
				if err != nil {
					return err
				}
				return withExcerpt(c.Alter(cmd.Context(), &api.Operation{Schema: text, RunInBackground: background}), text)
			})
		},
	}
	dst.addAlpha(cmd.Flags())
	dst.addOffset(cmd.Flags())
	cmd.Flags().StringVarP(&file, "file", "f", "", "file with schema text; - for standard input")
	cmd.Flags().BoolVar(&background, "background", false, "return before the indexes are built")
	return configurable(cmd)
}
