package client

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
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
	"dragg/cmd/internal/cli"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/load/convert"
	"dragg/load/live"
	"dragg/schema"
)

// clientMessageBytes is the maximum size of a request or response.
const clientMessageBytes = 1 << 30

// Client is a connection to the client API of an Alpha.
type Client struct {
	Conn   *grpc.ClientConn
	Dgraph api.DgraphClient
	// Leases requests uids from Zero. If it is nil, the client requests them from the Alpha.
	Leases   *cluster.Client
	hasLogin bool
}

// Dial returns a connection to a server, with TLS unless secure is nil. Of several addresses with commas, it uses the first that responds,
// and another one when this one fails.
func Dial(address string, secure *tls.Config, opts ...grpc.DialOption) (*grpc.ClientConn, error) {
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
		grpc.WithDisableServiceConfig(), // otherwise gRPC waits for a TXT record from DNS, even for localhost
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: time.Second},
			MinConnectTimeout: ReachTimeout,
		}),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(clientMessageBytes), grpc.MaxCallSendMsgSize(clientMessageBytes)))...)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", address, err)
	}
	return conn, nil
}

func (c *Client) close() error { return c.Conn.Close() }

// Query implements live.Client.
func (c *Client) Query(ctx context.Context, r *api.Request) (*api.Response, error) {
	resp, err := c.Dgraph.Query(ctx, r)
	return resp, fault.FromGRPC(err)
}

// Snapshot returns a function that runs queries in one snapshot. They return the hashes of passwords if the user may read secrets.
func (c *Client) Snapshot() convert.QueryFunc {
	at := uint64(0)
	return func(ctx context.Context, text string, maxBytes int) ([]byte, error) {
		ctx = metadata.AppendToOutgoingContext(ctx, txn.FloatFacetsWord, "true", txn.PasswordHashesWord, "true", txn.TypedValuesWord, "true")
		if maxBytes > 0 {
			ctx = metadata.AppendToOutgoingContext(ctx, "response-size", strconv.Itoa(maxBytes))
		}
		resp, err := c.Query(ctx, &api.Request{Query: text, ReadOnly: true, StartTs: at})
		if err != nil {
			return nil, err
		}
		// A dropped predicate would appear to be empty. Those of the GraphQL schema are unknown only to a user who may not read them.
		if unknown := slices.DeleteFunc(resp.Hdrs[txn.UnknownPredicatesKey].GetValue(), schema.ShowsGraphQL); len(unknown) > 0 {
			return nil, fault.New(fault.Aborted, "predicate %s was dropped in the meantime: repeat the command", unknown[0])
		}
		at = resp.GetTxn().GetStartTs()
		return resp.GetJson(), nil
	}
}

// Alter implements live.Client.
func (c *Client) Alter(ctx context.Context, op *api.Operation) error {
	_, err := c.Dgraph.Alter(ctx, op)
	return fault.FromGRPC(err)
}

// LeaseUIDs implements live.Client.
func (c *Client) LeaseUIDs(ctx context.Context, n uint64) (uint64, error) {
	if c.Leases != nil {
		first, err := c.Leases.LeaseUIDs(ctx, n)
		return uint64(first), err
	}
	r, err := c.Dgraph.AllocateIDs(ctx, &api.AllocateIDsRequest{HowMany: n, LeaseType: api.LeaseType_UID})
	return r.GetStart(), fault.FromGRPC(err)
}

// ReserveUIDs implements live.UIDReserver. A user who leases from Zero need not have the permission to allocate uids at an Alpha.
func (c *Client) ReserveUIDs(ctx context.Context, used graph.UIDBounds) error {
	err := live.ReserveUIDs(ctx, c.Dgraph, used)
	if c.Leases != nil && fault.ClassOf(err) == fault.Denied {
		return nil
	}
	return err
}

// Define implements live.Definer.
func (c *Client) Define(ctx context.Context, text string) error {
	return c.Alter(metadata.AppendToOutgoingContext(ctx, live.SchemaModeKey, live.SchemaModeDefine), &api.Operation{Schema: text})
}

// UploadGraphQL implements live.GraphQLUploader.
func (c *Client) UploadGraphQL(ctx context.Context, text string) error {
	return c.Alter(metadata.AppendToOutgoingContext(ctx, live.SchemaModeKey, live.SchemaModeGraphQL), &api.Operation{Schema: text})
}

// InNamespace implements live.NamespaceSelector. A server without access control would ignore the selection.
func (c *Client) InNamespace(ctx context.Context, ns graph.Namespace) (context.Context, error) {
	if !c.hasLogin && ns != 0 {
		return nil, fmt.Errorf("--namespaces: to load into namespace %d, enable access control, create the namespace, "+
			"and log in as a superadmin with --creds", ns)
	}
	return metadata.AppendToOutgoingContext(ctx, "galaxy-operation", "true", "force-namespace", strconv.FormatUint(uint64(ns), 10)), nil
}

// DescribeServer sets the id of the cluster and the limit of requests, unless the server does not report them, such as one of Dgraph.
func (c *Client) DescribeServer(ctx context.Context, cfg *live.Config) error {
	var header metadata.MD
	_, err := c.Dgraph.CheckVersion(ctx, &api.Check{}, grpc.Header(&header))
	cfg.Cluster = strings.Join(header.Get(server.ClusterKey), "")
	cfg.RequestBytes, _ = strconv.Atoi(strings.Join(header.Get(live.RequestBytesKey), ""))
	if cfg.XIDDir == "" { // only the progress needs the id
		return nil
	}
	return fault.FromGRPC(err)
}

// ClusterID returns the id of the cluster, or "" if the server does not report it.
func (c *Client) ClusterID(ctx context.Context) (string, error) {
	var header metadata.MD
	_, err := c.Dgraph.CheckVersion(ctx, &api.Check{}, grpc.Header(&header))
	return strings.Join(header.Get(server.ClusterKey), ""), fault.FromGRPC(err)
}

// ReachTimeout is the time to wait until a server accepts a connection.
const ReachTimeout = 5 * time.Second

// WithClient connects to the Alpha of a target and calls fn with the client. If the Alpha is unavailable, WithClient fails after
// the first attempt to connect or, if wait is set, after ReachTimeout.
func WithClient(ctx context.Context, dst *Target, wait bool, fn func(c *Client) error) error {
	address := dst.alphaAddress()
	secure, err := dst.TLS()
	if err != nil {
		return err
	}
	auth := &login{userCredentials: dst.Creds}
	conn, err := Dial(address, secure, grpc.WithUnaryInterceptor(auth.authenticate), grpc.WithStreamInterceptor(auth.authenticateStream),
		grpc.WithPerRPCCredentials(dst.metadata()))
	if err != nil {
		return fmt.Errorf("--alpha: %w", err)
	}
	c := &Client{Conn: conn, Dgraph: api.NewDgraphClient(conn), hasLogin: dst.Creds.user != ""}
	if !IsReachable(ctx, conn, wait) {
		if ctx.Err() != nil {
			return errors.Join(ctx.Err(), c.close())
		}
		if advice := dst.adviceForTLS(ctx, address); advice != "" {
			return errors.Join(errors.New(advice), c.close())
		}
		return errors.Join(fmt.Errorf("no Alpha responds at %s: check that dragg up or dragg alpha runs there, and give the address of "+
			"its gRPC service (port 9080) with --alpha, or --port-offset as for the server", address), c.close())
	}
	return errors.Join(dst.Creds.explain(fn(c)), c.close())
}

// IsReachable reports whether a gRPC server accepts the connection. Without wait, it tries only once, otherwise for
// ReachTimeout.
func IsReachable(ctx context.Context, conn *grpc.ClientConn, wait bool) bool {
	ctx, cancel := context.WithTimeout(ctx, ReachTimeout)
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

// Mutate returns the command that changes data.
func Mutate() *cobra.Command {
	dst, in := &Target{}, &input{}
	cmd := &cobra.Command{
		Use: "mutate [DOCUMENT | -]", Short: "Change data: { set { N-Quads } delete { N-Quads } }, an upsert block, or JSON",
		Args: cobra.MaximumNArgs(1),
		Example: `  dragg mutate '{ set { _:a <name> "Ada" . } }'` + "\n" +
			`  dragg mutate '{ "set": { "name": "Ada" } }'       # also delete, query, cond, mutations`,
		RunE: func(cmd *cobra.Command, args []string) error {
			text, err := in.read(cmd, args)
			if err != nil {
				return err
			}
			return WithClient(cmd.Context(), dst, false, func(c *Client) error {
				return c.mutate(cmd.Context(), in.path(), text, cmd.OutOrStdout(), func(text string) { note(cmd, "%s", text) })
			})
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	dst.AddIsolation(cmd.Flags())
	dst.AddStrict(cmd.Flags())
	in.addFlags(cmd, "the document")
	return cli.Configurable(cmd)
}

// mutate commits the document in the file at path, and prints the response.
func (c *Client) mutate(ctx context.Context, path, text string, to io.Writer, warn func(text string)) error {
	if err := c.checkTypes(ctx, text); err != nil {
		return err
	}
	resp, err := c.Dgraph.RunDQL(ctx, &api.RunDQLRequest{DqlQuery: text})
	if err != nil {
		return withAdvice(withExcerpt(fault.FromGRPC(err), text), func() string { return mutationAdvice(path, text) })
	}
	for _, w := range resp.Hdrs[txn.WarningsKey].GetValue() {
		warn(w)
	}
	if ignored := ignoredFields(text); len(ignored) > 0 {
		warn("these fields are ignored, because they are outside of set and delete: " + strings.Join(ignored, ", "))
	}
	out, err := json.Marshal(struct {
		CommitTs uint64            `json:"commit_ts,omitempty"`
		Uids     map[string]string `json:"uids,omitempty"`
		Queries  json.RawMessage   `json:"queries,omitempty"`
	}{resp.GetTxn().GetCommitTs(), resp.Uids, resp.Json})
	if err != nil {
		return err
	}
	return cli.PrintJSON(to, out)
}

// Schema returns the command that prints or changes the schema.
func Schema() *cobra.Command {
	dst, in := &Target{}, &input{}
	var background, violations bool
	cmd := &cobra.Command{
		Use: "schema [TEXT | -]", Short: "Show or change the schema", Args: cobra.MaximumNArgs(1),
		Example: "  dragg schema                                  # show it\n" +
			"  dragg schema 'name: string @index(term) .'    # change it\n" +
			"  dragg schema --violations                     # list the data that violates @unique",
		RunE: func(cmd *cobra.Command, args []string) error {
			if violations && (len(args) > 0 || in.file != "") {
				return errors.New("--violations checks the current schema: omit the schema text")
			}
			return WithClient(cmd.Context(), dst, false, func(c *Client) error {
				if violations {
					return c.listViolations(cmd.Context(), cmd.OutOrStdout())
				}
				if len(args) == 0 && in.file == "" {
					resp, err := c.Query(cmd.Context(), &api.Request{Query: "schema {}", ReadOnly: true})
					if err != nil {
						return err
					}
					return cli.PrintJSON(cmd.OutOrStdout(), resp.Json)
				}
				text, err := in.read(cmd, args)
				if err != nil {
					return err
				}
				err = c.Alter(cmd.Context(), &api.Operation{Schema: text, RunInBackground: background})
				if parsed, _ := schema.Parse(text); err == nil && len(parsed.Predicates)+len(parsed.Types) == 0 {
					note(cmd, "the text has no definitions, so nothing has changed")
				}
				return withAdvice(withExcerpt(err, text), func() string { return schemaAdvice(in.path(), text) })
			})
		},
	}
	dst.AddAlpha(cmd.Flags())
	dst.AddOffset(cmd.Flags())
	in.addFlags(cmd, "schema text")
	cmd.Flags().BoolVar(&background, "background", false, "return before the indexes are built")
	cmd.Flags().BoolVar(&violations, "violations", false, "list the data that violates @unique, and fail if there is any")
	return cli.Configurable(cmd)
}
